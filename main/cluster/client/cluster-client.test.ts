// Tests how ClusterClient handles timeouts, a replaced cluster, stale leader metadata and SASL re-authentication.

import { expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { describeQuorumApi } from '../../wire/protocol/messages/describe-quorum.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { BatchBuilder } from '../../wire/records/batch-builder.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import { listGroupsApi } from '../../wire/protocol/messages/list-groups.ts';
import { ClusterClient } from './cluster-client.ts';

const clientNode = 200;
const apiKeyOffset = 4;

test('a non-idempotent request is not resent to another broker after a timeout', async () => {
  const cluster = new SimulatedCluster(3);
  await cluster.startAll();
  const { world } = cluster;
  const bootstrap = cluster.ids.map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  const client = new ClusterClient({ runtime: world.runtimeFor(clientNode), bootstrap, clientId: 'screens' });
  let sent = 0;
  world.network.onData = (from, to, bytes) => {
    if (from !== clientNode || bytes.length < 6 || bytes.readInt16BE(apiKeyOffset) !== createTopicsApi.key) return;
    sent++;
    world.network.setDelay(to, clientNode, { minMs: 5000, maxMs: 5000 });
  };
  const topics = [{ name: 'late', numPartitions: 1, replicationFactor: 3 }];
  const created = client.sendToAny(createTopicsApi, { topics, timeoutMs: 2000 }, 2000);
  await expect(world.settle(created)).rejects.toMatchObject({ code: 'REQUEST_TIMED_OUT' });
  expect(sent).toBe(1);
  expect((await cluster.metadata(1, 'late')).partitions).toHaveLength(1);
});

test('a request forwarded to the controller fails with CONTROLLER_UNREACHABLE after two brokers time out', async () => {
  const cluster = new SimulatedCluster(5);
  await cluster.startAll();
  const { world } = cluster;
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const runtime = world.runtimeFor(clientNode);
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'screens' });
  await world.settle(client.refresh(null));
  for (const id of cluster.ids) world.pause(id);
  const startedMs = runtime.clock.monotonicMs();
  const request = client.sendViaBrokerToController(describeQuorumApi, { topics: [] }, 1000);
  await expect(world.settle(request, 30_000)).rejects.toMatchObject({ code: 'CONTROLLER_UNREACHABLE' });
  expect(runtime.clock.monotonicMs() - startedMs).toBeLessThan(4500);
});

test('requests are rejected when a different cluster responds at the same address', async () => {
  const cluster = new SimulatedCluster(4, 1);
  await cluster.startAll();
  const { world } = cluster;
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime: world.runtimeFor(clientNode), bootstrap, clientId: 'screens' });
  await world.settle(client.refresh(null));
  world.kill(1);
  cluster.clusterId = 'simulated-cluster-id-2';
  await world.settle(cluster.launch(1, { 'log.dirs': '/other' }), 30_000);
  await world.runFor(2000);
  const refusal = { code: 'DIFFERENT_CLUSTER' };
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  const creation = client.sendToAny(createTopicsApi, { topics, timeoutMs: 2000 }, 2000);
  await expect(world.settle(creation)).rejects.toMatchObject(refusal);
  await expect(world.settle(client.send(1, listGroupsApi, {}))).rejects.toMatchObject(refusal);
  const unacknowledged = client.post(1, produceApi, { acks: 0, timeoutMs: 1000, topicData: [] });
  await expect(world.settle(unacknowledged)).rejects.toMatchObject(refusal);
  await expect(world.settle(client.refresh(null))).rejects.toMatchObject(refusal);
  expect((await cluster.metadata(1, 'orders')).partitions).toHaveLength(0);
});

test('a full refresh keeps a cached leader whose epoch is newer than the epoch in the response', async () => {
  const cluster = new SimulatedCluster(6, 1);
  await cluster.startAll();
  const { world } = cluster;
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(1, 'orders', ([partition]) => partition?.leaderId === 1);
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime: world.runtimeFor(clientNode), bootstrap, clientId: 'screens' });
  expect(await world.settle(client.refresh(null))).toBe(true);
  client.updateLeader('orders', 0, { leader: 2, leaderEpoch: 5 });
  expect(await world.settle(client.refresh(null))).toBe(false);
  expect(client.leaderOf('orders', 0)).toBe(2);
});

/** Starts five brokers and a client that uses the leader of `orders-0`, and then cuts that leader off from the others. */
async function cutOffPreferredBroker(isolated: number) {
  const cluster = new SimulatedCluster(8, 5);
  await cluster.startAll();
  const { world } = cluster;
  const others = cluster.ids.filter((id) => id !== isolated);
  const assignments = [{ partitionIndex: 0, brokerIds: [isolated, ...others] }];
  const topics = [{ name: 'orders', numPartitions: -1, replicationFactor: -1, assignments }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(isolated, 'orders', ([partition]) => partition?.leaderId === isolated);
  const bootstrap = [{ host: `node-${isolated}`, port: 19091 + isolated }];
  const client = new ClusterClient({ runtime: world.runtimeFor(clientNode), bootstrap, clientId: 'app' });
  await world.settle(client.refresh(['orders']));
  for (const id of others) world.network.cut(id, isolated);
  await cluster.waitForPartitions(others[0] ?? 0, 'orders', ([partition]) => partition?.leaderId !== isolated, 60_000);
  await world.runFor(1000);
  return { world, client, others };
}

test.each([1, 3])('refreshes after a failure leave broker %i when it is cut off, and skip a dead one', async (id) => {
  const { world, client, others } = await cutOffPreferredBroker(id);
  world.kill(others[0] ?? 0);
  expect(await world.settle(client.refreshAfterFailure(['orders']))).toBe(false);
  expect(await world.settle(client.refreshAfterFailure(['orders']))).toBe(true);
  expect(client.leaderOf('orders', 0)).not.toBe(id);
});

test('after a change has timed out on a cut-off broker, the next change goes to another broker', async () => {
  const { world, client } = await cutOffPreferredBroker(1);
  const create = (name: string) => {
    const topics = [{ name, numPartitions: 1, replicationFactor: 1 }];
    return world.settle(client.sendToAny(createTopicsApi, { topics, timeoutMs: 2000 }, 2000));
  };
  await expect(create('invoices')).rejects.toMatchObject({ code: 'REQUEST_TIMED_OUT' });
  expect((await create('refunds')).topics).toMatchObject([{ errorCode: 0 }]);
});

test('re-authenticates before the SASL session expires, so that no acks=0 write is dropped', async () => {
  const login = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
  const settings = {
    'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'sasl.enabled.mechanisms': 'PLAIN',
    'sasl.mechanism.inter.broker.protocol': 'PLAIN',
    'listener.name.plaintext.plain.sasl.jaas.config': `${login} username="app" password="secret" user_app="secret";`,
    'connections.max.reauth.ms': '3000',
  };
  const credentials = { mechanism: 'PLAIN', user: 'app', password: 'secret' } as const;
  const cluster = new SimulatedCluster(7, 1, settings, credentials);
  await cluster.startAll();
  const { world } = cluster;
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(1, 'orders', (partitions) => partitions[0]?.leaderId === 1);
  const { topicId } = await cluster.metadata(1, 'orders');
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime: world.runtimeFor(clientNode), bootstrap, clientId: 'app', credentials });
  await world.settle(client.refresh(null));

  for (let second = 0; second < 10; second++) {
    const batch = new BatchBuilder({});
    batch.append({ timestamp: 1, key: null, value: Buffer.from('order'), headers: [] });
    const topicData = [{ name: 'orders', topicId, partitionData: [{ index: 0, records: batch.build() }] }];
    expect(await world.settle(client.post(1, produceApi, { acks: 0, timeoutMs: 1000, topicData }))).toBe(true);
    await world.runFor(1000);
  }

  const latest = [{ name: 'orders', partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const offsets = await cluster.sendWithRetry(1, listOffsetsApi, { replicaId: -1, topics: latest });
  expect(offsets.topics[0]?.partitions[0]?.offset).toBe(10);
});

test('the placeholder id of a starting Redpanda is not taken for another cluster', async () => {
  const runtime = new SimulatedCluster(4, 1).world.runtimeFor(clientNode);
  const client = new ClusterClient({ runtime, bootstrap: [], clientId: 'screens' });
  for (const clusterId of ['redpanda.initializing', 'redpanda.final', 'redpanda.initializing']) {
    vi.spyOn(client, 'sendToAny').mockResolvedValueOnce({ clusterId, controllerId: 1, brokers: [], topics: [] });
    await client.refresh([]);
  }
  expect(client.clusterId).toBe('redpanda.final');
});

test('the client remembers that a broker rejected its login', async () => {
  const login = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
  const settings = {
    'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
    'sasl.enabled.mechanisms': 'PLAIN',
    'sasl.mechanism.inter.broker.protocol': 'PLAIN',
    'listener.name.plaintext.plain.sasl.jaas.config': `${login} username="app" password="new" user_app="new";`,
  };
  const credentials = { mechanism: 'PLAIN', user: 'app', password: 'old' } as const;
  const cluster = new SimulatedCluster(7, 1, settings, { ...credentials, password: 'new' });
  await cluster.startAll();
  const client = new ClusterClient({
    runtime: cluster.world.runtimeFor(clientNode),
    bootstrap: [],
    clientId: 'app',
    credentials,
  });
  client.replaceNodes([{ id: 1, host: 'node-1', port: 19092 }]);
  expect(client.isLoginRejectedBy(1)).toBe(false);
  await expect(cluster.world.settle(client.send(1, listGroupsApi, {}))).rejects.toMatchObject({ code: 'refused' });
  expect(client.isLoginRejectedBy(1)).toBe(true);
});
