import { expect, test } from 'vitest';
import type { BrokerView } from '../../../main/contract/views.ts';
import { buildTestPartitionView } from '../../state/fixtures.test-data.ts';
import {
  type ReassignmentPlan,
  planReassignments,
  setPreferredLeader,
  toggleReplica,
  targetReplicas,
  estimateReassignmentCost,
} from './move-plan.ts';

const replicaWithSize = (brokerId: number, sizeBytes: number) => ({
  brokerId,
  state: brokerId === 1 ? ('leader' as const) : ('in-sync' as const),
  logEndOffset: 1,
  highWatermark: 1,
  sizeBytes,
});
const partition = buildTestPartitionView('orders', 0, {
  replicas: [replicaWithSize(1, 100), replicaWithSize(2, 100)],
  inSyncReplicas: [1, 2],
});
const emptyPlan: ReassignmentPlan = new Map();
const broker = (id: number, process: BrokerView['process'] = 'running') =>
  ({ id, rack: null, process, registration: 'active' }) as BrokerView;

test('toggleReplica adds and removes a broker, but never removes the last replica', () => {
  const added = toggleReplica(emptyPlan, partition, 3);
  expect(targetReplicas(added, partition)).toEqual([1, 2, 3]);
  expect(toggleReplica(added, partition, 3).size).toBe(0);
  const one = toggleReplica(emptyPlan, partition, 1);
  expect(targetReplicas(one, partition)).toEqual([2]);
  expect(toggleReplica(one, partition, 2)).toBe(one);
  expect(targetReplicas(setPreferredLeader(emptyPlan, partition, 2), partition)).toEqual([2, 1]);
});

test('counts only added replicas as bytes to copy', () => {
  const moved = toggleReplica(toggleReplica(emptyPlan, partition, 3), partition, 2);
  expect(estimateReassignmentCost(moved, [partition])).toEqual({
    bytes: 100,
    byBroker: new Map([[3, 100]]),
    isPartial: false,
  });
  expect(estimateReassignmentCost(setPreferredLeader(emptyPlan, partition, 2), [partition]).bytes).toBe(0);
});

test('a plan to move all replicas off a broker covers all topics and lists the partitions that cannot move', () => {
  const other = buildTestPartitionView('payments', 3, {
    replicas: [replicaWithSize(2, 7)],
    leader: 2,
    inSyncReplicas: [2],
  });
  const onAllBrokers = buildTestPartitionView('audit', 0, {
    replicas: [replicaWithSize(1, 1), replicaWithSize(2, 1), replicaWithSize(3, 1)],
  });
  const brokers = [broker(1), broker(2), broker(3), broker(4, 'unreachable')];
  const { plan, stuck } = planReassignments({ kind: 'empty', brokerId: 2 }, [partition, other, onAllBrokers], brokers);
  expect(plan.get('orders-0')).toEqual([1, 3]);
  expect(plan.get('payments-3')).not.toContain(4);
  expect(stuck).toEqual(['audit-0']);
});

test('a plan to raise the replication factor lists the partitions that have too few running brokers to reach it', () => {
  const single = buildTestPartitionView('payments', 0, { replicas: [replicaWithSize(1, 1)] });
  const onStopped = buildTestPartitionView('audit', 0, { replicas: [replicaWithSize(1, 1), replicaWithSize(3, 1)] });
  const brokers = [broker(1), broker(2), broker(3, 'unreachable')];
  const { plan, stuck } = planReassignments({ kind: 'factor', factor: 3 }, [partition, single, onStopped], brokers);
  expect(Object.fromEntries(plan)).toEqual({ 'payments-0': [1, 2], 'audit-0': [1, 3, 2] });
  expect(stuck).toEqual(['orders-0', 'payments-0']);
});
