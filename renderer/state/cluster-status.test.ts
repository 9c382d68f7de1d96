import { expect, test } from 'vitest';
import { modelOf } from './cluster-model.ts';
import { clusterStatus } from './cluster-status.ts';
import { aPartition, aView } from './fixtures.test-data.ts';

test('the cluster is degraded if under-replicated, and unavailable without a controller or partition leader', () => {
  expect(clusterStatus(modelOf(aView()))).toBe('ready');
  expect(clusterStatus(modelOf(aView({ partitions: [aPartition('orders', 0, { inSyncReplicas: [1] })] })))).toBe(
    'degraded',
  );
  expect(clusterStatus(modelOf(aView({ quorum: { leaderId: null, epoch: 1, highWatermark: null, nodes: [] } })))).toBe(
    'unavailable',
  );
  expect(clusterStatus(modelOf(aView({ partitions: [aPartition('orders', 0, { leader: -1 })] })))).toBe('unavailable');
});

test('the cluster is unavailable with a leaderless partition, even if the engine reports only degraded', () => {
  const partitions = [aPartition('orders', 0, { leader: -1 })];
  expect(clusterStatus(modelOf(aView({ state: 'degraded', partitions })))).toBe('unavailable');
  expect(clusterStatus(modelOf(aView({ state: 'degraded' })))).toBe('degraded');
});

test('keeps the starting state that the engine reports, regardless of partition health', () => {
  expect(
    clusterStatus(
      modelOf(aView({ state: 'starting', partitions: [aPartition('orders', 0, { inSyncReplicas: [1] })] })),
    ),
  ).toBe('starting');
});
