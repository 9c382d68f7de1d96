import { expect, test } from 'vitest';
import { buildClusterModel } from '../../state/cluster-model.ts';
import { clusterStatus } from '../../state/cluster-status.ts';
import { buildTestPartitionView, buildTestClusterView } from '../../state/fixtures.test-data.ts';
import { isUnderReplicated } from '../../../main/contract/partition-health.ts';
import { computeReassignmentProgress, describeReassignmentProgress } from './partition-moves.ts';

const replica = (brokerId: number, sizeBytes: number | null) => ({
  brokerId,
  sizeBytes,
  logEndOffset: null,
  highWatermark: null,
  state: brokerId === 1 ? ('leader' as const) : ('lagging' as const),
});
const moving = buildTestPartitionView('orders', 0, {
  replicas: [replica(1, 100), replica(2, 100), replica(3, 25)],
  inSyncReplicas: [1, 2],
  move: { adding: [3], removing: [2] },
});

test("reports the fraction of a reassignment's bytes that has been copied", () => {
  expect(computeReassignmentProgress([moving, buildTestPartitionView('orders', 1)])).toEqual({
    partitions: 1,
    share: 0.25,
  });
  expect(describeReassignmentProgress({ partitions: 3, share: 0.624 })).toBe('3 partitions moving, 62 %');
  expect(computeReassignmentProgress([{ ...moving, move: { adding: [], removing: [2] } }])).toEqual({
    partitions: 1,
    share: null,
    obstacle: 'The move of orders-0 cannot finish while the replica on broker 3 is out of sync.',
  });
});

test('a partition being reassigned is not under-replicated while its original replicas are in sync', () => {
  expect(isUnderReplicated(moving)).toBe(false);
  expect(isUnderReplicated({ ...moving, inSyncReplicas: [1] })).toBe(true);
  expect(clusterStatus(buildClusterModel(buildTestClusterView({ partitions: [moving] })))).toBe('ready');
});
