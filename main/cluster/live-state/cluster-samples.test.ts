import { expect, it } from 'vitest';
import { maxRetainedMetricsSamples } from '../../contract/sample-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { ClusterSampler } from './cluster-samples.ts';

const group = (committedOffset: number, logEndOffset: number): GroupView => ({
  groupId: 'billing',
  protocolType: 'consumer',
  state: 'Stable',
  generation: 1,
  coordinator: 1,
  members: [{ memberId: 'member-1', clientId: 'billing', host: '', partitionCount: 1 }],
  partitions: [
    {
      topic: 'orders',
      partition: 0,
      committedOffset,
      logEndOffset,
      lag: logEndOffset - committedOffset,
      memberId: null,
    },
  ],
  totalLag: logEndOffset - committedOffset,
});
const add = (samples: ClusterSampler, second: number, view: GroupView) =>
  samples.add({ brokers: [], groups: [view] }, second * 1000, second * 1000).groups['billing'];

it('time to drain is the lag divided by the net consumption rate, or null if the group is falling behind', () => {
  const catching = new ClusterSampler();
  add(catching, 0, group(0, 5000));
  // One commit is not enough for a rate, because the time between commits is still unknown.
  expect(add(catching, 1, group(300, 5100))).toMatchObject({ consumedPerSecond: null, timeToDrainMs: null });
  expect(add(catching, 2, group(600, 5200))).toMatchObject({
    lag: 4600,
    consumedPerSecond: 300,
    producedPerSecond: 100,
    timeToDrainMs: 23_000,
  });
  const losing = new ClusterSampler();
  for (const second of [0, 1, 2]) add(losing, second, group(50 * second, 500 + 100 * second));
  expect(add(losing, 3, group(150, 800))?.timeToDrainMs).toBeNull();
});

it('a group that commits every 5 s has a steady consumption rate, which drops to zero without commits', () => {
  const samples = new ClusterSampler();
  const seen = Array.from({ length: 40 }, (_, second) =>
    add(samples, second, group(Math.floor(second / 5) * 500, second * 100)),
  );
  for (const sample of seen.slice(11)) {
    expect(sample).toMatchObject({ consumedPerSecond: 100, producedPerSecond: 100, timeToDrainMs: 0 });
  }
  const stopped = Array.from({ length: 20 }, (_, second) =>
    add(samples, 40 + second, group(3500, 4000 + second * 100)),
  );
  expect(stopped.at(-1)).toMatchObject({ consumedPerSecond: 0, producedPerSecond: 100, timeToDrainMs: null });
});

it('a caught-up group with 45 s commits has an unknown rate until its second commit, and nothing to drain', () => {
  const samples = new ClusterSampler();
  const assessment = { status: 'caught-up', judgment: { coverage: 'complete', cause: 'keeping-up' } } as const;
  for (let second = 0; second < 200; second++) {
    const sample = add(samples, second, { ...group(Math.floor(second / 45) * 180, second * 4), ...assessment });
    expect(sample).toMatchObject({ consumedPerSecond: second < 90 ? null : 4, timeToDrainMs: 0 });
  }
});

it('rates are null for a group that commits no offsets', () => {
  const samples = new ClusterSampler();
  const sharing: GroupView = {
    ...group(0, 0),
    protocolType: 'share',
    partitions: [
      { topic: 'orders', partition: 0, committedOffset: null, logEndOffset: 500, lag: null, memberId: 'member-1' },
    ],
    totalLag: null,
  };
  add(samples, 0, sharing);
  expect(add(samples, 1, sharing)).toMatchObject({
    lag: null,
    consumedPerSecond: null,
    producedPerSecond: null,
    timeToDrainMs: null,
  });
});

it('a partition’s first commit does not count as consumption', () => {
  const samples = new ClusterSampler();
  const [before] = group(0, 9000).partitions;
  add(samples, 0, {
    ...group(0, 9000),
    partitions: before === undefined ? [] : [{ ...before, committedOffset: null }],
  });
  expect(add(samples, 1, group(9000, 9000))?.consumedPerSecond).toBeNull();
  add(samples, 2, group(9100, 9150));
  expect(add(samples, 3, group(9200, 9300))).toMatchObject({ consumedPerSecond: 100, producedPerSecond: 150 });
});

it('offset resets in either direction do not count as consumption', () => {
  const samples = new ClusterSampler();
  const empty = (committed: number, end: number): GroupView => ({ ...group(committed, end), members: [] });
  for (const second of [0, 1, 2, 3, 4, 5, 6]) add(samples, second, empty(0, 9000));
  expect(add(samples, 7, empty(8000, 9000))).toMatchObject({ lag: 1000, consumedPerSecond: 0, timeToDrainMs: null });
  expect(add(samples, 8, empty(9000, 9000))).toMatchObject({ lag: 0, consumedPerSecond: 0 });
  expect(add(samples, 9, empty(100, 9000))).toMatchObject({ lag: 8900, consumedPerSecond: null, timeToDrainMs: null });
  // A consumer that uses assign() leaves the group without members, but its repeated commits count as consumption.
  for (const second of [10, 11, 12]) add(samples, second, empty(100 * (second - 8), 9000));
  expect(add(samples, 13, empty(500, 9000))).toMatchObject({ consumedPerSecond: 100 });
});

it('resetting an empty group’s offsets does not inflate its consumption rate after members rejoin', () => {
  const samples = new ClusterSampler();
  const empty = (committed: number): GroupView => ({ ...group(committed, 90_000), members: [] });
  for (const second of [0, 1, 2, 3]) add(samples, second, group(100 * second, 90_000));
  const rates = [
    add(samples, 4, empty(300)),
    add(samples, 5, empty(80_000)),
    add(samples, 6, group(80_000, 90_000)),
    add(samples, 7, group(80_100, 90_000)),
    add(samples, 8, group(80_200, 90_000)),
  ].map((sample) => sample?.consumedPerSecond ?? 0);
  expect(Math.max(...rates)).toBe(100);
});

it('the history returns each sample unchanged, also after a lag became unknown or the partitions changed', () => {
  const samples = new ClusterSampler();
  const withLags = (lags: Record<number, number | null>): GroupView => ({
    ...group(0, 0),
    partitions: Object.entries(lags).flatMap(([partition, lag]) =>
      group(0, 0).partitions.map((each) => ({ ...each, partition: Number(partition), lag })),
    ),
  });
  const views = [{ 0: 0, 1: 2 ** 40 }, { 0: null, 1: 7 }, { 0: 3, 2: 4 }, { 2: 5 }, {}].map(withLags);
  const added = views.map((view, second) => ({ ...add(samples, second, view), wallMs: second * 1000 }));
  expect(added[1]?.partitionLags).toEqual({ 'orders-0': null, 'orders-1': 7 });
  expect(samples.groupHistory('billing')).toEqual(added);
});

it('a group’s sample history has a maximum length, and is deleted when the group disappears', () => {
  const samples = new ClusterSampler();
  for (let second = 0; second < maxRetainedMetricsSamples + 5; second++) add(samples, second, group(second, second));
  expect(samples.groupHistory('billing')).toHaveLength(maxRetainedMetricsSamples);
  expect(samples.groupHistory('billing')[0]?.wallMs).toBe(5000);
  samples.add({ brokers: [], groups: [] }, 0, 0);
  expect(samples.groupHistory('billing')).toEqual([]);
});

it('a move of the offset to a new log start does not count as consumption', () => {
  const samples = new ClusterSampler();
  for (const second of [0, 1, 2]) add(samples, second, group(second, 1000));
  const cleaned = group(900, 1000);
  const partitions = cleaned.partitions.map((each) => ({ ...each, logStartOffset: 900 }));
  expect(add(samples, 3, { ...cleaned, partitions })).toMatchObject({ consumedPerSecond: null, timeToDrainMs: null });
});
