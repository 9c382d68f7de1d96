import { expect, test } from 'vitest';
import type { ClusterView, GroupView } from '../contract/views.ts';
import { ServiceExposure } from './service-exposure.ts';
import { WatchedGroup, WatchedService } from './watched-service.ts';

const failureMs = 20_000;
const recoveredMs = 35_000;
const partitions = [0, 1, 2];

/** Each partition gets two records per second. `stopsAtMs` has the time at which the group stops reading each. */
function follow(stopsAtMs: readonly number[], { writesTopic = false } = {}) {
  const toGroup = (nowMs: number): GroupView => {
    const rows = partitions.map((partition) => {
      const offset = Math.floor(Math.min(nowMs, stopsAtMs[partition] ?? Infinity) / 500);
      return { topic: 'entries', partition, committedOffset: offset, fetchedOffset: offset, logEndOffset: nowMs / 500 };
    });
    return {
      groupId: 'ledger',
      coordinator: 2,
      members: [{ memberId: 'm' }],
      partitions: rows,
    } as unknown as GroupView;
  };
  const leaders = partitions.map((partition) => ({ topic: 'entries', partition, leader: partition + 1 }));
  const view = { partitions: leaders } as unknown as ClusterView;
  const [service, group] = [new WatchedService(1, 'ledger', 0), new WatchedGroup(toGroup(0))];
  service.groups.set('ledger', group);
  if (writesTopic) service.writtenTopics.add('entries');
  let nowMs = 0;
  const runUntil = (untilMs: number, visit = (): unknown => null): void => {
    for (; nowMs < untilMs; visit()) group.observe(toGroup((nowMs += 1000)), nowMs);
  };
  runUntil(failureMs);
  const exposure = new ServiceExposure(service, [1], view, failureMs);
  return {
    findAbsence(readable: number) {
      let absence: unknown;
      runUntil(recoveredMs);
      runUntil(recoveredMs + 120_000, () => (absence = exposure.findAbsence(recoveredMs, nowMs, () => readable)));
      return absence;
    },
    worksAgain({ memberAt = 2, writes = [] as object[] } = {}) {
      runUntil(failureMs + 5000);
      const now = { ...view, serviceWrites: writes } as unknown as ClusterView;
      return exposure.worksAgain(failureMs + 2000, now, (_, brokerId) => brokerId === memberAt);
    },
  };
}

test('a group that abandons one partition has not come back, although it reads the others', () => {
  expect(follow([failureMs]).findAbsence(3)).toEqual({
    kind: 'reads',
    isCertain: true,
    abandonedPartitions: ['entries-0'],
  });
  expect(follow([failureMs, failureMs, failureMs]).findAbsence(3)).not.toHaveProperty('abandonedPartitions');
  expect(follow([failureMs - 4000]).findAbsence(3)).toMatchObject({ earlierStopMs: failureMs - 4000 });
  expect(follow([]).findAbsence(3)).toBeNull();
});

test('a partition is not abandoned if it has nothing readable, was never read steadily, or holds delayed retries', () => {
  expect(follow([failureMs]).findAbsence(0)).toBeNull();
  expect(follow([1000]).findAbsence(3)).toBeNull();
  expect(follow([failureMs], { writesTopic: true }).findAbsence(3)).toBeNull();
});

test('a service works again only in all its partitions, at its current coordinator, and away from a replaced leader', () => {
  expect(follow([]).worksAgain()).toBe(true);
  expect(follow([Infinity, failureMs]).worksAgain()).toBe(false);
  expect(follow([]).worksAgain({ memberAt: 1 })).toBe(false);
  for (const trouble of [{ blockedMs: 900 }, { blockedMs: 0, staleLeaders: [{ partition: 0, brokerId: 1 }] }])
    expect(follow([]).worksAgain({ writes: [{ clientId: 'ledger', ...trouble }] })).toBe(false);
});
