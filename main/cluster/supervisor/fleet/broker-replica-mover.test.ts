// Tests moving replicas off and onto a simulated broker, during concurrent reassignments and with stale metadata.

import { expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../../broker/simulated/simulated-cluster.test-kit.ts';
import { createTopicsApi } from '../../../wire/protocol/messages/create-topics.ts';
import { ClusterClient } from '../../client/cluster-client.ts';
import { alterReassignments } from '../../topics/reassignments.ts';
import { BrokerReplicaMover } from './broker-replica-mover.ts';

const brokers = (...ids: number[]) => ids.map((id) => ({ id, rack: null }));

/**
 * Starts five brokers and stops broker 5, so that any reassignment to broker 5 stays in progress until that broker
 * restarts.
 */
async function startCluster(...placed: number[][]) {
  const cluster = new SimulatedCluster(1, 5);
  await cluster.startAll();
  const assignments = placed.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topics = [{ name: 'orders', numPartitions: -1, replicationFactor: -1, assignments }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.stop(5);
  await cluster.world.runFor(5000);
  const runtime = cluster.world.runtimeFor(200);
  const client = new ClusterClient({ runtime, bootstrap: [{ host: 'node-1', port: 19092 }], clientId: 'test' });
  const settle = <Result>(work: Promise<Result>) => cluster.world.settle(work, 60_000);
  const user = { hasCancelled: false };
  return {
    cluster,
    client,
    settle,
    user,
    handover: new BrokerReplicaMover(client, runtime.clock),
    watch: {
      isCancelled: () => user.hasCancelled,
      onProgress: () => undefined,
      requireSpace: () => undefined,
      isAlive: () => true,
    },
    async move(replicas: number[], partition = 0) {
      await settle(alterReassignments(client, [{ topic: 'orders', partition, replicas }]));
      await cluster.world.runFor(1000);
    },
    async replicas() {
      await cluster.world.runFor(3000);
      const { partitions } = await cluster.metadata(1, 'orders');
      return partitions.map(({ replicaNodes }) => replicaNodes.toSorted());
    },
  };
}

test('emptying the destination broker of an ongoing reassignment keeps the original replication factor', async () => {
  const { handover, watch, settle, move, replicas } = await startCluster([1, 2]);
  await move([1, 5]);
  await settle(handover.drain(5, brokers(1, 2, 3, 4), watch));
  expect(await replicas()).toEqual([[1, 2]]);
});

test('emptying a broker redirects its incoming replica to another broker', async () => {
  const { handover, watch, settle, move, replicas } = await startCluster([1, 2]);
  await move([1, 2, 5]);
  await settle(handover.drain(5, brokers(1, 2, 3, 4), watch));
  expect(await replicas()).toEqual([[1, 2, 3]]);
});

test('emptying a broker waits for a user’s reassignment that already moves a replica off it', async () => {
  const { cluster, handover, watch, settle, move, replicas } = await startCluster([1, 4]);
  await move([1, 5]);
  const emptied = handover.drain(4, brokers(1, 2, 3, 5), watch);
  expect(await replicas()).toEqual([[1, 4, 5]]);
  await cluster.start(5);
  await settle(emptied);
  expect(await replicas()).toEqual([[1, 5]]);
});

test('cancelling a broker removal reverts the removal’s reassignments, but not those started by the user', async () => {
  const { handover, watch, user, settle, move, replicas } = await startCluster([1, 4], [1, 4]);
  await move([1, 5]);
  const emptied = handover.drain(4, brokers(1, 5), watch);
  expect(await replicas()).toEqual([
    [1, 4, 5],
    [1, 4, 5],
  ]);
  user.hasCancelled = true;
  await expect(settle(emptied)).rejects.toMatchObject({ code: 'CANCELLED' });
  expect(await replicas()).toEqual([
    [1, 4, 5],
    [1, 4],
  ]);
});

test('emptying a broker waits until the metadata reflects a finished reassignment', async () => {
  const { cluster, client, handover, watch, settle, replicas } = await startCluster([1, 4]);
  const emptied = handover.drain(4, brokers(1, 5), watch);
  await cluster.world.runFor(1000);
  const old = await settle(client.metadata(5000));
  vi.spyOn(client, 'metadata').mockResolvedValueOnce(old).mockResolvedValueOnce(old);
  await cluster.start(5);
  await settle(emptied);
  expect(await replicas()).toEqual([[1, 5]]);
});

test('a plan based on stale metadata does not change the replication factor', async () => {
  const { client, handover, watch, settle, move, replicas } = await startCluster([1, 2, 4]);
  const old = await settle(client.metadata(5000));
  await move([1, 4]);
  vi.spyOn(client, 'metadata').mockResolvedValueOnce(old);
  await settle(handover.drain(4, brokers(1, 2, 3), watch));
  expect(await replicas()).toEqual([[1, 2]]);
});

test('a joining broker receives no replicas of partitions that are being reassigned', async () => {
  const { cluster, handover, watch, settle, move, replicas } = await startCluster([1, 2], [1, 2], [1, 2], [1, 2]);
  for (const partition of [0, 1, 2, 3]) await move([1, 5], partition);
  const filled = handover.rebalanceOnto({ id: 4, rack: null }, brokers(1, 2, 5), watch);
  await cluster.start(5);
  await settle(filled);
  expect(await replicas()).toEqual(Array.from({ length: 4 }, () => [1, 5]));
});

test('a move to a broker that is not running fails, and its reassignment is cancelled', async () => {
  const { handover, watch, settle, replicas } = await startCluster([1, 4]);
  const emptied = handover.drain(4, brokers(1, 5), { ...watch, isAlive: (id) => id !== 5 });
  await expect(settle(emptied)).rejects.toThrow('broker 5 is not running');
  expect(await replicas()).toEqual([[1, 4]]);
});
