// Tests the app's connection to an external cluster, using a second Highwater cluster over SASL_SSL. Covers the cluster
// view, changes made through the connection, events derived from polling, and refused operations.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ExternalSettings } from '../../../main/contract/connection-views.ts';
import type { ClusterView } from '../../../main/contract/views.ts';
import { ExternalCluster } from '../../../main/host/connected-cluster/external-cluster.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { authorizerConfig, eventually, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { createTopic, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

const password = 'pa,ss=w"ord';
const topic = 'orders';
const directory = createTemporaryDirectory();
let externalCluster: TestCluster;
let connected: ExternalCluster;
let unsubscribe: () => void;

function settings(changes: Partial<ExternalSettings> = {}): ExternalSettings {
  return {
    bootstrap: externalCluster.ready.securedBootstrap ?? '',
    protocol: 'SASL_SSL',
    mechanism: 'SCRAM-SHA-512',
    user: 'alice',
    authority: readFileSync(join(externalCluster.ready.dataDir, 'highwater', 'tls', 'ca.pem'), 'utf8'),
    certificate: null,
    environment: 'test',
    readOnly: false,
    ...changes,
  };
}

function open(changes: Partial<ExternalSettings> = {}, given = password): Promise<ExternalCluster> {
  const secrets = { password: given, privateKey: null };
  return ExternalCluster.open({ runtime: nodeRuntime(), settings: settings(changes), secrets, path: directory.path });
}

async function view(): Promise<ClusterView> {
  return (await connected.api().handlers['cluster.snapshot']({})).view;
}

beforeAll(async () => {
  externalCluster = await TestCluster.up('--ephemeral', '--tls', '--user', `alice:${password}`);
  await createTopic(createKafkaJsClient(externalCluster.ready.bootstrap), topic, 3);
  connected = await open();
  // Subscribe as an open page would, so that the cluster is polled frequently.
  unsubscribe = connected.api().subscribe('cluster.delta', () => undefined);
});

afterAll(async () => {
  unsubscribe();
  await connected.stop();
  await externalCluster.down();
  directory.remove();
});

test('the view of an external cluster shows its brokers, quorum and partitions, but no process details', async () => {
  const seen = await view();
  expect(seen).toMatchObject({
    clusterId: externalCluster.ready.clusterId,
    state: 'ready',
    dataDir: null,
    profile: null,
  });
  expect(seen.external?.gaps).toEqual([]);
  expect(seen.brokers).toHaveLength(3);
  for (const broker of seen.brokers) {
    expect(broker).toMatchObject({ process: 'running', registration: 'active', pid: null, residentBytes: null });
  }
  expect(seen.quorum).toMatchObject({ leaderId: expect.any(Number) as number });
  expect(seen.quorum.nodes).toHaveLength(3);
  expect(seen.quorum.voterIds?.toSorted()).toEqual([1, 2, 3]);
  const partitions = seen.partitions.filter((each) => each.topic === topic);
  expect(partitions.map(({ partition, replicas }) => [partition, replicas.length])).toEqual([
    [0, 3],
    [1, 3],
    [2, 3],
  ]);
});

test('produced records are visible to other clients and advance the high watermark that the app shows', async () => {
  const { handlers } = connected.api();
  const value = Buffer.from('from afar').toString('base64');
  const record = {
    topic,
    partition: 1,
    key: null,
    value,
    headers: [],
    compression: 'none' as const,
    acks: -1 as const,
  };
  const { baseOffset } = await handlers['messages.produce']({ ...record, count: 5 });
  expect(baseOffset).toBe(0);
  expect(
    (await readAllRecords(createKafkaJsClient(externalCluster.ready.bootstrap), topic)).map((each) => each.value),
  ).toEqual(Array(5).fill('from afar'));
  await eventually('the end that readers see has moved', async () => {
    const partition = (await view()).partitions.find((each) => each.topic === topic && each.partition === 1);
    return partition?.highWatermark === 5 && partition.logStartOffset === 0;
  });
  await eventually('every replica reports its log end', async () => {
    const partition = (await view()).partitions.find((each) => each.topic === topic && each.partition === 1);
    return partition?.replicas.map(({ logEndOffset }) => logEndOffset).join() === '5,5,5';
  });
});

test('a consumer group is shown with its lag, and its offsets can be reset after a preview', async () => {
  const { handlers } = connected.api();
  const consumer = createKafkaJsClient(externalCluster.ready.bootstrap, 'reader').consumer({ groupId: 'billing' });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  await eventually('its member is seen with what it holds', async () => {
    const group = (await view()).groups.find(({ groupId }) => groupId === 'billing');
    return group?.members[0]?.partitionCount === 3 && group.totalLag === 0;
  });
  await consumer.disconnect();
  const reset = { groupId: 'billing', target: { to: 'earliest' as const }, topic, partitions: null };
  await eventually('it is empty', async () => (await handlers['groups.previewReset'](reset)).blocked === null);
  expect(await handlers['groups.previewReset'](reset)).toMatchObject({ readAgain: 5, skipped: 0 });
  await handlers['groups.reset'](reset);
  // The lag must reflect the offset reset immediately, without waiting for the next poll of the cluster.
  const lag = async () => (await view()).groups.find(({ groupId }) => groupId === 'billing')?.totalLag;
  expect(await lag()).toBe(5);
  const change = await handlers['groups.lastOffsetChange']({ groupId: 'billing' });
  expect(change).toMatchObject({ kind: 'reset', problem: null });
  await handlers['groups.undoOffsetChange']({ groupId: 'billing', number: change?.number ?? -1 });
  expect(await lag()).toBe(0);
});

test('detects a broker failure, the resulting elections and ISR changes, and the broker’s return', async () => {
  await externalCluster.broker('kill', 1);
  const kinds = async (): Promise<readonly string[]> => (await view()).events.map(({ entry }) => entry.kind);
  await eventually('it is gone, and its partitions have other leaders', async () => {
    const { brokers, partitions } = await view();
    const broker = brokers.find(({ id }) => id === 1);
    const isDown = broker?.process === 'absent' || broker?.registration === 'fenced';
    return isDown && partitions.every(({ leader, inSyncReplicas }) => leader > 1 && !inSyncReplicas.includes(1));
  });
  expect(await kinds()).toEqual(
    expect.arrayContaining(['broker.fenced', 'partition.leaderElected', 'partition.isrShrunk']),
  );
  expect((await view()).events.every(({ source }) => source === 'observer')).toBe(true);
  await externalCluster.broker('start', 1);
  await eventually('it is back in sync', async () =>
    (await view()).partitions.every(({ inSyncReplicas }) => inSyncReplicas.length === 3),
  );
  expect(await kinds()).toContain('broker.unfenced');
});

test('killing a broker of an external cluster fails with NEEDS_LOCAL_CLUSTER', async () => {
  const { handlers } = connected.api();
  const kill = async (): Promise<unknown> => handlers['broker.kill']({ brokerId: 1 });
  await expect(kill()).rejects.toMatchObject({ code: 'NEEDS_LOCAL_CLUSTER' });
});

test('a read-only connection allows reads and refuses changes', async () => {
  const reading = await open({ readOnly: true });
  try {
    const { handlers } = reading.api();
    const remove = async (): Promise<unknown> => handlers['topics.delete']({ topics: [topic] });
    await expect(remove()).rejects.toMatchObject({ code: 'READ_ONLY' });
    expect((await handlers['topic.configs']({ topic })).configs.length).toBeGreaterThan(10);
  } finally {
    await reading.stop();
  }
});

test('schema changes are refused if the registry connection is read-only, but topic changes are still allowed', async () => {
  const registryRequests: string[] = [];
  const server = createServer((request, response) => {
    registryRequests.push(`${request.method} ${request.url}`);
    response.end('[]');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const cluster = await open({ registry: { url, login: 'none', user: '', readOnly: true } });
  try {
    const { handlers } = cluster.api();
    const schema = { subject: 'orders-value', kind: 'AVRO' as const, text: '"long"', references: [] };
    for (const change of [
      async () => handlers['schemas.register'](schema),
      async () => handlers['schemas.setLevel']({ subject: null, level: 'NONE' }),
      async () => handlers['schemas.delete']({ subject: 'orders-value' }),
    ])
      await expect(change()).rejects.toMatchObject({ code: 'READ_ONLY' });
    expect(registryRequests).toEqual([]);
    expect((await handlers['schemas.list']({})).subjects).toEqual([]);
    await handlers['topic.alterConfigs']({ topic, set: { 'retention.ms': '3600000' }, unset: [], validateOnly: true });
  } finally {
    await cluster.stop();
    await new Promise((resolve) => server.close(resolve));
  }
});

test('a wrong password fails with LOGIN_REFUSED', async () => {
  await expect(open({}, 'guessed')).rejects.toMatchObject({ code: 'LOGIN_REFUSED' });
});

test('data that the user is not authorized to see is reported as unavailable, with the reason', async () => {
  const strict = await TestCluster.up(
    ...['--ephemeral', '--brokers', '1', '--user', 'eve:secret'],
    ...['--config', authorizerConfig, '--config', 'super.users=User:ANONYMOUS'],
  );
  const bootstrap = strict.ready.securedBootstrap ?? '';
  const reading = await open({ bootstrap, protocol: 'SASL_PLAINTEXT', user: 'eve' }, 'secret');
  try {
    const { view: seen } = await reading.api().handlers['cluster.snapshot']({});
    expect(seen.brokers).toHaveLength(1);
    expect(seen).toMatchObject({ state: 'ready', topics: [], quorum: { leaderId: null } });
    expect(seen.external?.loginScope).toEqual({ topics: 'partial', groups: 'partial' });
    const gaps = (seen.external?.gaps ?? []).map(({ what, reason }) => [what, /authorization.failed/i.test(reason)]);
    expect(gaps.toSorted()).toEqual([
      ['partition reassignments', true],
      ['sizes on disk', true],
      ['the metadata quorum', true],
    ]);
  } finally {
    await reading.stop();
    await strict.down();
  }
});
