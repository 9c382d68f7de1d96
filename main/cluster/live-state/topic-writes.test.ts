import { expect, test } from 'vitest';
import { formatGrowth } from '../../contract/topic-activity.ts';
import type { ObservedReplica } from './cluster-report.ts';
import { TopicWrites } from './topic-writes.ts';

/** Reports one partition of `orders`, as its leader does. */
function createReporter() {
  const writes = new TopicWrites(() => true);
  let previous: ObservedReplica | undefined;
  const report = (
    wallMs: number,
    logEndOffset: number | null,
    sizeBytes: number | null,
    { topicId = 'first', brokerId = 1, logStartOffset = 0 } = {},
  ): void => {
    const replica: ObservedReplica = {
      topic: 'orders',
      topicId,
      partition: 0,
      leaderEpoch: 0,
      logStartOffset,
      inSyncReplicas: [1],
      role: 'leader',
      logEndOffset,
      highWatermark: logEndOffset,
      sizeBytes,
    };
    writes.apply(brokerId, [replica], () => (previous?.topicId === topicId ? previous : undefined), wallMs);
    writes.confirmSizes(wallMs);
    previous = replica;
  };
  return { writes, report };
}

test('existing records are neither a write nor growth, and growth is unknown at first', () => {
  const { writes, report } = createReporter();
  report(0, 500, 9000);
  report(10_000, 500, 9000);
  expect([writes.lastWriteWallMs('orders'), writes.growth('orders')]).toEqual([null, null]);
  report(20_000, 500, 9000);
  expect(writes.growth('orders')).toEqual({ bytes: 0, periodMs: 20_000 });
});

test('growth covers at most the last 15 minutes, and a deleted segment does not make it negative', () => {
  const { writes, report } = createReporter();
  for (let second = 0; second <= 3600; second += 10)
    report(second * 1000, Math.min(second, 1800), Math.min(second, 1800) * 50);
  expect(writes.growth('orders')).toEqual({ bytes: 0, periodMs: 900_000 });
  report(3_610_000, 1800, 100);
  report(3_620_000, 1810, 600);
  expect(writes.growth('orders')?.bytes).toBe(500);
});

test('a write during a sleep or an outage has no known time', () => {
  const { writes, report } = createReporter();
  report(0, 1, 10);
  report(2000, 2, 20);
  expect(writes.lastWriteWallMs('orders')).toBe(2000);
  report(8 * 3_600_000, 3, 30);
  expect([writes.lastWriteWallMs('orders'), writes.growth('orders')]).toEqual([null, null]);
  report(8 * 3_600_000 + 2000, null, null);
  report(8 * 3_600_000 + 4000, 4, 40);
  expect(writes.lastWriteWallMs('orders')).toBeNull();
});

test('a recreated topic starts again', () => {
  const { writes, report } = createReporter();
  report(0, 1, 10);
  report(20_000, 2, 20);
  report(22_000, 7, 70, { topicId: 'second' });
  expect([writes.lastWriteWallMs('orders'), writes.growth('orders')]).toEqual([null, null]);
});

test('one write is not extrapolated to a day, but repeated writes are', () => {
  const { writes, report } = createReporter();
  report(0, 0, 0);
  report(10_000, 1, 80);
  report(20_000, 1, 80);
  expect(formatGrowth(writes.growth('orders'))).toBe('80 B once');
  report(30_000, 2, 160);
  expect(formatGrowth(writes.growth('orders'))).toContain('per day');
});

test.each([
  ['the seeds of three starts', (second: number) => [5, 30, 70].includes(second), 90, /^240 B in 3 bursts$/],
  ['continuous writes', () => true, 16, /per day/],
  ['a write in every minute', (second: number) => second % 60 === 0, 600, /per day/],
])('only frequent writes give a rate (%s)', (_, isWritten, seconds, text) => {
  const { writes, report } = createReporter();
  let count = 0;
  for (let second = 0; second <= seconds; second++) {
    if (isWritten(second)) count++;
    report(second * 1000, count, count * 80);
  }
  expect(formatGrowth(writes.growth('orders'))).toMatch(text);
});

test('the end of a replica’s copy is not growth', () => {
  const { writes, report } = createReporter();
  report(0, 2000, 200_000);
  report(10_000, 2000, 150_000, { brokerId: 2 });
  report(20_000, 2000, 200_000, { brokerId: 2 });
  expect(writes.growth('orders')).toEqual({ bytes: 0, periodMs: 20_000 });
});

test('writes that a deletion hides are estimated from the offsets, or are unknown without a record size', () => {
  const { writes, report } = createReporter();
  report(0, 100, 10_000);
  report(300_000, 6100, 130_000, { logStartOffset: 6000 });
  expect(writes.growth('orders')).toEqual({ bytes: 600_000, periodMs: 300_000 });

  const purged = createReporter();
  purged.report(0, 100, 10_000, { logStartOffset: 90 });
  purged.report(100_000, 6100, 130_000, { logStartOffset: 6000 });
  expect(purged.writes.growth('orders')).toBeNull();
});
