import { expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { TopicAdmin } from './topic-admin.ts';
import { alterBrokerConfig } from '../admin/alter-broker-config.ts';

test('deleteRecords reports per-partition results when one leader does not respond', async () => {
  const cluster = new SimulatedCluster(11);
  await cluster.startAll();
  const assignments = [1, 2].map((id, partitionIndex) => ({ partitionIndex, brokerIds: [id] }));
  const topic = { name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
  await cluster.sendWithRetry(1, createTopicsApi, { topics: [topic], timeoutMs: 5000 });
  for (const id of cluster.ids) await cluster.waitForPartitions(id, 'orders', (all) => all.length === 2);
  const runtime = cluster.world.runtimeFor(101);
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'admin' });
  const throttles = { read: () => ({ topics: {} }), write: () => undefined };
  const admin = new TopicAdmin({ client, clock: runtime.clock, throttles, lastEndOf: () => null });
  const send = client.send.bind(client) as (...question: unknown[]) => Promise<unknown>;
  client.send = ((nodeId: number, api: unknown, ...rest: unknown[]) =>
    nodeId === 2 && api === deleteRecordsApi
      ? Promise.reject(new NetworkError('timeout', 'no answer'))
      : send(nodeId, api, ...rest)) as typeof client.send;
  const before = [0, 1].map((partition) => ({ partition, offset: -1 }));
  const deleted = Promise.resolve(admin.handlers()['topic.deleteRecords']({ topic: 'orders', before }));
  expect(await cluster.world.settle(deleted, 30_000)).toEqual({
    results: [
      { partition: 0, code: 'NONE', message: null, logStartOffset: 0 },
      { partition: 1, code: 'NO_ANSWER', message: 'broker 2 is not responding', logStartOffset: -1 },
    ],
  });
  admin.close();
});

test('a new minimum ISR is not sent again after a lost response', async () => {
  const lost = new Error('the change may have been made');
  const client = { sendOnce: vi.fn().mockRejectedValue(lost), sendToAny: vi.fn() } as unknown as ClusterClient;
  const { clock } = new SimulatedCluster(1).world.runtimeFor(101);
  const throttles = { read: () => ({ topics: {} }), write: () => undefined };
  const admin = new TopicAdmin({ client, clock, throttles, lastEndOf: () => null });
  const change = { topic: 'orders', set: {}, unset: ['min.insync.replicas'], validateOnly: false };
  await expect(admin.handlers()['topic.alterConfigs'](change)).rejects.toBe(lost);
  await expect(alterBrokerConfig(client, null, { name: 'min.insync.replicas', value: '1' })).rejects.toBe(lost);
  admin.close();
});
