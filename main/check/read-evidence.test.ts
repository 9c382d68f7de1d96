// Runs the whole check against Highwater's brokers in a simulation.

import { expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../broker/simulated/simulated-cluster.test-kit.ts';
import { AccessAdmin } from '../cluster/admin/access-admin.ts';
import { ClusterClient } from '../cluster/client/cluster-client.ts';
import type { AclView } from '../contract/endpoints/access.ts';
import type { CheckReport } from '../contract/findings.ts';
import { RpcClient } from '../wire/net/rpc-client.ts';
import { createTopicsApi } from '../wire/protocol/messages/create-topics.ts';
import { offsetCommitApi } from '../wire/protocol/messages/offset-commit.ts';
import { produceApi } from '../wire/protocol/messages/produce.ts';
import { buildBatch } from '../wire/records/batch-builder.ts';
import { CheckEndpointHandlers } from './check-endpoint-handlers.ts';

const alice = { mechanism: 'SCRAM-SHA-256', user: 'alice', password: 'secret' } as const;
const loginPort = 9500;

/** Each broker has its own rack, and a second listener that requires a login. */
function brokerProperties(id: number): Record<string, string> {
  const forClients = `PLAINTEXT://node-${id}:${19091 + id},LOGIN://node-${id}:${loginPort + id}`;
  return {
    'broker.rack': 'abc'.charAt(id - 1),
    listeners: `${forClients},CONTROLLER://node-${id}:${19191 + id}`,
    'advertised.listeners': forClients,
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT',
    'sasl.enabled.mechanisms': alice.mechanism,
  };
}

async function startCluster(properties: Record<string, string> = {}) {
  const cluster = new SimulatedCluster(5, 3, { 'offsets.topic.num.partitions': '3', ...properties });
  const settle = <T>(work: Promise<T> | T): Promise<T> => cluster.world.settle(Promise.resolve(work), 60_000);
  await settle(Promise.all(cluster.ids.map((id) => cluster.launch(id, brokerProperties(id)))));
  const runtime = cluster.world.runtimeFor(101);
  const connect = (credentials: typeof alice | null = null) => {
    const bootstrap = cluster.ids.map((id) => ({ host: `node-${id}`, port: (credentials ? loginPort : 19091) + id }));
    return new ClusterClient({ runtime, bootstrap, clientId: 'check', credentials });
  };
  const client = connect();
  return {
    cluster,
    settle,
    access: new AccessAdmin(client, runtime).handlers(),
    checkHandlers: () => new CheckEndpointHandlers(runtime.clock, () => connect()).handlers(),
    check: (credentials: typeof alice | null = null) =>
      settle(new CheckEndpointHandlers(runtime.clock, () => connect(credentials)).handlers()['check.run']({})),
    async create(name: string, numPartitions: number, settings: Record<string, string> = {}) {
      const configs = Object.entries(settings).map(([key, value]) => ({ name: key, value }));
      const topics = [{ name, numPartitions, replicationFactor: 3, assignments: [], configs }];
      await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
      for (const id of cluster.ids) await cluster.waitForPartitions(id, name, (all) => all.length === numPartitions);
    },
    async write(name: string, timestamps: readonly number[], header: Parameters<typeof buildBatch>[0] = {}) {
      await settle(client.refresh([name]));
      const records = buildBatch(
        header,
        timestamps.map((timestamp) => ({ key: null, value: Buffer.from('x'), timestamp })),
      );
      const topicData = [{ name, partitionData: [{ index: 0, records }] }];
      const body = { transactionalId: header.isTransactional ? 'lost' : null, acks: -1, timeoutMs: 2000, topicData };
      const response = await settle(client.send(client.leaderOf(name, 0), produceApi, body, { version: 11 }));
      expect(response.responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
    },
    async commit(groupId: string, name: string, committedOffset: number) {
      const topics = [{ name, partitions: [{ partitionIndex: 0, committedOffset }] }];
      const body = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
      // Retry the commit until `__consumer_offsets` has been created and loaded.
      for (let errorCode: number | undefined = -1; errorCode !== 0; await cluster.world.runFor(100)) {
        const coordinator = await settle(client.coordinatorOf(groupId).catch(() => null));
        if (coordinator === null) continue;
        const response = await settle(client.send(coordinator, offsetCommitApi, body, { version: 9 }));
        errorCode = response.topics[0]?.partitions[0]?.errorCode;
      }
    },
  };
}

const ids = ({ findings }: CheckReport) => findings.map(({ id }) => id);

test('a healthy cluster passes, and the check sends only read-only requests and creates no topic', async () => {
  const { cluster, create, check } = await startCluster({ 'max.request.partition.size.limit': '2' });
  await create('orders', 5, { 'retention.ms': '86400000' });
  const send = vi.spyOn(RpcClient.prototype, 'send');
  const report = await check();
  const sent = new Set(send.mock.calls.map(([api]) => api.name));
  send.mockRestore();
  expect(report).toMatchObject({ findings: [], notChecked: [] });
  expect(report.shape).toMatchObject({
    isElrEnabled: true,
    brokers: ['a', 'b', 'c'].map((rack) => ({ rack, isFenced: false })),
    quorum: { voters: cluster.ids.map((id) => ({ id, isCaughtUp: true })) },
    topics: [{ name: 'orders', minInSyncReplicas: 2 }],
  });
  const [orders] = report.shape.topics;
  expect(orders?.explicitSettings).toEqual({ 'retention.ms': '86400000' });
  expect(orders?.partitions.map(({ eligibleLeaderReplicas }) => eligibleLeaderReplicas)).toEqual([[], [], [], [], []]);
  expect(sent).toContain('DescribeTopicPartitions');
  expect(
    [...sent].filter((name) => !/^(Describe|List|Metadata|ApiVersions|Fetch|BrokerHeartbeat|Envelope)/.test(name)),
  ).toEqual([]);
  expect((await check()).shape.topics.map(({ name }) => name)).toEqual(['orders']);
});

test('reports a fenced broker’s rack and ELR membership, and reports quorum loss after a second broker fails', async () => {
  const { cluster, create, check } = await startCluster();
  await create('orders', 1, { 'min.insync.replicas': '3' });
  await cluster.stop(3);
  await cluster.world.runFor(4000);
  const report = await check();
  expect(report.shape.brokers[2]).toMatchObject({ id: 3, rack: 'c', isFenced: true });
  expect(report.shape.topics[0]?.partitions[0]?.eligibleLeaderReplicas).toEqual([3]);
  expect(ids(report)).toEqual(['unsafe-to-stop:below-minimum', 'fragile-quorum:node', 'restart-stops-writes']);
  cluster.world.kill(2);
  await cluster.world.runFor(2000);
  const frozen = await check();
  expect(ids(frozen)).toContain('fragile-quorum:no-leader');
  expect(frozen.notChecked.map(({ id }) => id)).toEqual(expect.arrayContaining(['quorum', 'moves']));
});

test('a hung broker delays the check by only one timeout, and that broker’s groups are reported as not checked', async () => {
  const { cluster, create, check } = await startCluster({ 'broker.session.timeout.ms': '600000' });
  await create('orders', 3);
  const hung = (await check()).shape.quorum?.leaderId === 3 ? 2 : 3;
  cluster.world.pause(hung);
  const startMs = cluster.world.nowMs;
  const { notChecked } = await check();
  expect(notChecked).toContainEqual(expect.objectContaining({ id: 'groups', subjects: [`broker ${hung}`] }));
  expect(cluster.world.nowMs - startMs).toBeLessThan(15_000);
});

test('finds a hanging transaction, stalled groups, expiring records and future timestamps on simulated brokers', async () => {
  const { cluster, create, write, commit, check } = await startCluster({
    'transaction.partition.verification.enable': 'false',
    'transaction.max.timeout.ms': '60000',
  });
  const nowMs = cluster.world.runtimeFor(101).clock.wallMs();
  await create('aging', 1, { 'retention.ms': '1000000' });
  await write('aging', [nowMs - 900_000, nowMs - 900_000]);
  // The old record of this batch is kept as long as the new one, so the group that waits for it is in no danger.
  await write('aging', [nowMs - 900_000, nowMs]);
  await commit('late', 'aging', 1);
  await commit('timely', 'aging', 2);
  await create('ahead', 1, { 'message.timestamp.after.max.ms': '999999999999' });
  await write('ahead', [nowMs + 86_400_000]);
  const transactional = { producerEpoch: 0, baseSequence: 0, isTransactional: true };
  await create('ledger', 1);
  await write('ledger', [nowMs - 120_000], { ...transactional, producerId: 7 });
  await write('ledger', [nowMs], { ...transactional, producerId: 8 });
  const { findings, notChecked } = await check();
  expect(notChecked).toEqual([]);
  expect(findings).toMatchObject([
    { id: 'hanging-transaction', fix: { actions: [{ topic: 'ledger', producerId: 7 }] } },
    { id: 'retention-overtakes-group:time', affected: { groups: ['late'] } },
    { id: 'stalled-group:no-members', affected: { groups: ['late', 'timely'] } },
    { id: 'timestamps-defeat-retention:future', affected: { topics: ['ahead'] } },
    { id: 'offsets-expire' },
  ]);
});

test('data that the user has no permission to read is reported as not checked', async () => {
  const { cluster, create, commit, check, access, settle } = await startCluster({
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  });
  await create('orders', 1, { 'min.insync.replicas': '3' });
  await create('secret', 1);
  await commit('billing', 'orders', 0);
  await settle(access['access.setPassword']({ user: alice.user, password: alice.password }));
  const checkWith = async (
    ...rules: readonly Pick<AclView, 'permission' | 'resourceType' | 'resourceName' | 'operation'>[]
  ) => {
    const acls = rules.map(
      (rule) => ({ ...rule, patternType: 'literal', principal: 'User:alice', host: '*' }) as const,
    );
    await settle(access['access.createAcls']({ acls }));
    await cluster.world.runFor(500);
    return check(alice);
  };
  const blind = await checkWith({
    permission: 'allow',
    resourceType: 'topic',
    resourceName: 'orders',
    operation: 'Describe',
  });
  expect(blind).toMatchObject({ findings: [], passed: [] });
  expect(blind.notChecked.map(({ id }) => id).sort()).toEqual([
    'broker-settings',
    'groups',
    'log-dirs',
    'moves',
    'quorum',
    'topic-settings',
    'topics',
  ]);
  const denied = await checkWith(
    { permission: 'allow', resourceType: 'topic', resourceName: '*', operation: 'All' },
    { permission: 'allow', resourceType: 'group', resourceName: '*', operation: 'Describe' },
    { permission: 'allow', resourceType: 'cluster', resourceName: 'kafka-cluster', operation: 'All' },
    { permission: 'deny', resourceType: 'topic', resourceName: 'secret', operation: 'All' },
  );
  expect(ids(denied)).toContain('restart-stops-writes');
  expect(denied.notChecked).toMatchObject([{ id: 'topics', subjects: ['secret'] }]);
});

test('the HTML export still shows the last full check after a rehearsal has run its own quick check', async () => {
  const { create, settle, checkHandlers } = await startCluster();
  const handlers = checkHandlers();
  const exportHtml = () => settle(handlers['check.report']({ clusterName: 'local', without: [] }));
  await settle(handlers['check.run']({}));
  const before = await exportHtml();
  await create('orders', 1, { 'unclean.leader.election.enable': 'true' });
  await settle(handlers['check.run']({ observeMs: 0 }));
  expect(await exportHtml()).toEqual(before);
});
