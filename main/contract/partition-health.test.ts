import { expect, test } from 'vitest';
import { findMoveObstacle, listLastCopies } from './partition-health.ts';
import type { BrokerView, PartitionView, ReplicaView } from './views.ts';

/** Builds a partition whose replicas are on brokers 1, 2 and so on. */
function partitionWith(states: readonly ReplicaView['state'][], rest: Partial<PartitionView> = {}): PartitionView {
  const offsets = { logEndOffset: 10, highWatermark: 10 };
  return {
    topic: 'orders',
    partition: 0,
    leader: states.includes('leader') ? states.indexOf('leader') + 1 : -1,
    leaderEpoch: 0,
    partitionEpoch: 0,
    replicas: states.map((state, index) => ({ ...offsets, brokerId: index + 1, state, sizeBytes: 100 })),
    inSyncReplicas: states.flatMap((state, index) => (state === 'leader' || state === 'in-sync' ? [index + 1] : [])),
    inSyncMin: 2,
    logStartOffset: 0,
    messagesInPerSecond: 0,
    ...offsets,
    ...rest,
  };
}

test.each<[ReplicaView['state'][], number[], number[], string | null]>([
  [['leader', 'in-sync', 'lagging'], [3], [2], null],
  [['leader', 'offline', 'lagging'], [3], [2], null],
  [['leader', 'in-sync', 'offline'], [3], [2], 'the replica on broker 3 is offline'],
  [['offline', 'leader', 'in-sync'], [], [3], 'the replica on broker 1 is offline'],
  [['lagging', 'leader', 'in-sync'], [], [3], 'the replica on broker 1 is out of sync'],
  [['offline', 'leader', 'in-sync', 'lagging'], [4], [3], null],
  [['offline', 'leader', 'lagging'], [3], [2], null],
  [['offline', 'lagging'], [2], [1], 'the partition has no leader'],
])('a move of %j that adds %j and removes %j is blocked by: %s', (states, adding, removing, obstacle) => {
  expect(findMoveObstacle(partitionWith(states, { move: { adding, removing } }))).toBe(obstacle);
});

test('the last copy is the last in-sync replica on a live broker, unless the partition is empty', () => {
  const isLast = (ids: number[], partition: PartitionView, second: BrokerView['process'] = 'running'): boolean => {
    const brokers = [1, 2, 3].map((id) => ({ id, process: id === 2 ? second : ('running' as const) }));
    return listLastCopies(ids, [partition], brokers).length > 0;
  };
  const healthy = partitionWith(['leader', 'in-sync']);
  expect([isLast([1], healthy), isLast([3], healthy), isLast([1], healthy, 'paused')]).toEqual([false, false, false]);
  expect([isLast([1, 2], healthy), isLast([1], healthy, 'killed')]).toEqual([true, true]);
  expect(isLast([1], partitionWith(['leader', 'lagging']))).toBe(true);
  expect(isLast([1], partitionWith(['leader'], { logEndOffset: 0 }))).toBe(false);
  expect(isLast([1], partitionWith(['leader'], { logStartOffset: null, logEndOffset: null }))).toBe(true);
});
