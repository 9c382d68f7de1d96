// Tests the administration of an external cluster: throttled reassignments, the records that an unclean election would
// lose, logger levels, and deleting several topics at once.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import { isCopying, type MoveRequest } from '../../../main/contract/move-views.ts';
import type { ClusterEndpoint, InputOf, OutputOf } from '../../../main/contract/contract.ts';
import type { PartitionView } from '../../../main/contract/views.ts';
import { ExternalCluster } from '../../../main/host/connected-cluster/external-cluster.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { eventually, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { createTopic, createKafkaJsClient } from '../../support/kafkajs.ts';
import { createCommandRunner } from '../../support/terminal-commands.ts';

const directory = createTemporaryDirectory();
let externalCluster: TestCluster;
let connected: ExternalCluster;
let unsubscribe: () => void;

async function callEndpoint<Name extends ClusterEndpoint>(
  endpoint: Name,
  input: InputOf<Name>,
): Promise<OutputOf<Name>> {
  const handler = connected.api().handlers[endpoint] as (
    input: InputOf<Name>,
  ) => OutputOf<Name> | Promise<OutputOf<Name>>;
  return handler(input);
}

async function partitionOf(topic: string, partition = 0): Promise<PartitionView | undefined> {
  const { view } = await callEndpoint('cluster.snapshot', {});
  return view.partitions.find((each) => each.topic === topic && each.partition === partition);
}

async function write(topic: string, count: number, bytes: number, acks: -1 | 1 = -1): Promise<void> {
  const value = Buffer.alloc(bytes, 'x').toString('base64');
  const record = { topic, partition: 0, key: null, value, headers: [], compression: 'none' as const, acks };
  await callEndpoint('messages.produce', { ...record, count });
}

const replicaConfigs = ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'];
const rateConfigs = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];

async function throttleOfTopic(topic: string): Promise<readonly (string | null)[]> {
  const { configs } = await callEndpoint('topic.configs', { topic });
  return replicaConfigs.map(
    (name) => configs.find((each) => each.name === name && each.source === 'topic')?.value ?? null,
  );
}

async function ratesOf(brokerId: number): Promise<readonly (string | null)[]> {
  const { configs } = await callEndpoint('broker.configs', { brokerId });
  return rateConfigs.map(
    (name) => configs.find((each) => each.name === name && each.source === 'broker')?.value ?? null,
  );
}

beforeAll(async () => {
  mkdirSync(join(directory.path, 'highwater'));
  externalCluster = await TestCluster.up('--ephemeral', '--config', 'min.insync.replicas=1');
  const { bootstrap } = externalCluster.ready;
  const admin = createKafkaJsClient(bootstrap).admin();
  await admin.connect();
  await admin.createTopics({
    waitForLeaders: true,
    topics: ['orders', 'payments', 'audit'].map((topic) => ({
      topic,
      replicaAssignment: [{ partition: 0, replicas: topic === 'audit' ? [2, 3] : [1, 2] }],
    })),
  });
  await admin.disconnect();
  await externalCluster.untilMetadataPropagated();
  connected = await ExternalCluster.open({
    runtime: nodeRuntime(),
    settings: {
      bootstrap,
      protocol: 'PLAINTEXT',
      mechanism: 'PLAIN',
      user: '',
      authority: null,
      certificate: null,
      environment: 'test',
      readOnly: false,
    },
    secrets: { password: null, privateKey: null },
    path: directory.path,
  });
  unsubscribe = connected.api().subscribe('cluster.delta', () => undefined);
});

afterAll(async () => {
  unsubscribe();
  await connected.stop();
  await externalCluster.down();
  directory.remove();
});

test('a reassignment in progress does not change the displayed replication factor, and can be cancelled', async () => {
  for (let batch = 0; batch < 3; batch++) await write('orders', 9, 100_000);
  const move = { topic: 'orders', partition: 0, replicas: [1, 3] };
  expect(await callEndpoint('partitions.move', { moves: [move], bytesPerSecond: 1000 })).toEqual({
    refused: [],
    limitedBefore: [],
  });
  await eventually('the move is seen', async () => (await partitionOf('orders'))?.move !== undefined);
  expect(await partitionOf('orders')).toMatchObject({ move: { adding: [3], removing: [2] }, inSyncReplicas: [1, 2] });
  const { view } = await callEndpoint('cluster.snapshot', {});
  expect(view.topics.find(({ topic }) => topic === 'orders')?.replicationFactor).toBe(2);
  await externalCluster.untilMetadataPropagated();
  const run = createCommandRunner('--data', externalCluster.ready.dataDir);
  expect((await run('topic list')).stdout).toMatch(/^orders .* \d+ +1 moving$/m);
  expect((await run('topic describe orders')).stdout).toContain('Partition 0 is moving from 1,2 to 1,3.');
  expect((await run('topic alter orders --partitions 2 --dry-run')).stdout).toContain('new partition gets 3 replicas');
  expect(await throttleOfTopic('orders')).toEqual(['0:1,0:2', '0:3']);
  expect(await ratesOf(3)).toEqual(['1000', '1000']);
  await callEndpoint('partitions.move', { moves: [{ ...move, replicas: null }], bytesPerSecond: null });
  await eventually('it is as it was', async () => {
    const partition = await partitionOf('orders');
    return partition?.move === undefined && partition?.replicas.map(({ brokerId }) => brokerId).join() === '1,2';
  });
  await eventually('its throttle is gone', async () =>
    (await throttleOfTopic('orders')).every((each) => each === null),
  );
  for (const id of [1, 2, 3]) {
    await eventually(`broker ${id} has no limit`, async () => (await ratesOf(id)).every((each) => each === null));
  }
});

test('the throttle of a job can be changed while it runs and when it is continued, and is removed afterwards', async () => {
  const { dataDir } = externalCluster.ready;
  const run = createCommandRunner('--data', dataDir);
  await run('topic create busy --partitions 1 --replicas 1');
  await eventually('the topic is seen', async () => (await partitionOf('busy')) !== undefined);
  for (let batch = 0; batch < 4; batch++) await write('busy', 9, 100_000);
  expect((await run('topic throttle busy 1')).stderr).toContain('no partition of busy is moving');
  const leader = (await partitionOf('busy'))?.leader ?? -1;
  const follower = (leader % 3) + 1;
  const start = async (request: MoveRequest, bytesPerSecond: number) => {
    const { conclusions } = await sendRequestToRunningCluster(dataDir, 'moves.preview', { request, bytesPerSecond });
    return sendRequestToRunningCluster(dataDir, 'moves.start', { request, bytesPerSecond, confirmed: conclusions });
  };
  const readJobs = () => sendRequestToRunningCluster(dataDir, 'jobs.list', {});
  const topics = [await callEndpoint('messages.checkAccess', { topic: 'busy', operation: 'read' })];
  const moves = [{ topic: 'busy', partition: 0, before: [leader], replicas: [leader, follower] }];
  const { jobId } = await start({ kind: 'new', plan: { topics, isFix: true, moves, settings: [] } }, 1000);
  await eventually('the job copies', async () =>
    (await readJobs()).some((job) => job.kind === 'move' && isCopying(job)),
  );
  await externalCluster.untilMetadataPropagated();

  expect(await run('topic throttle busy 0.002')).toMatchObject({ code: 0 });
  await externalCluster.untilMetadataPropagated();
  expect(await ratesOf(follower)).toEqual(['2000', '2000']);
  expect(await readJobs()).toMatchObject([{ state: 'running', bytesPerSecond: 2000 }]);

  await sendRequestToRunningCluster(dataDir, 'jobs.stop', { jobId });
  await start({ kind: 'continue', jobId }, 3000);
  await externalCluster.untilMetadataPropagated();
  expect(await ratesOf(leader)).toEqual(['3000', '3000']);

  expect(await run('topic throttle busy 0')).toMatchObject({ code: 0 });
  await eventually('the job is done', async () => (await readJobs())[0]?.state === 'done');
  await externalCluster.untilMetadataPropagated();
  expect(await throttleOfTopic('busy')).toEqual([null, null]);
  for (const id of [leader, follower]) expect(await ratesOf(id)).toEqual([null, null]);
});

test('a finished reassignment removes its own throttle and keeps a throttle set by another tool', async () => {
  // Set the throttle configs that kafka-reassign-partitions leaves behind until it is run with --verify.
  const listed = Object.fromEntries(replicaConfigs.map((name) => [name, '0:1,0:2']));
  await callEndpoint('topic.alterConfigs', { topic: 'payments', set: listed, unset: [], validateOnly: false });
  for (const name of rateConfigs) {
    await callEndpoint('broker.alterConfig', { brokerId: 2, name, value: '7000000', validateOnly: false });
  }
  const moves = [{ topic: 'orders', partition: 0, replicas: [2, 3] }];
  const response = await callEndpoint('partitions.move', { moves, bytesPerSecond: 50_000_000 });
  expect(response.limitedBefore).toEqual([{ brokerId: 2, bytesPerSecond: 7_000_000 }]);
  await eventually('it has moved, and its throttle is gone', async () => {
    const partition = await partitionOf('orders');
    const replicas = partition?.replicas.map(({ brokerId }) => brokerId).join();
    return replicas === '2,3' && (await throttleOfTopic('orders')).every((each) => each === null);
  });
  await eventually('broker 3 has no limit', async () => (await ratesOf(3)).every((each) => each === null));
  expect(await throttleOfTopic('payments')).toEqual(['0:1,0:2', '0:1,0:2']);
  expect(await ratesOf(2)).toEqual(['7000000', '7000000']);
});

test('`topic alter` reports what a higher minimum ISR makes worse, without asking a script to confirm', async () => {
  const run = createCommandRunner('--data', externalCluster.ready.dataDir);
  const { stdout, stderr } = await run('topic alter payments --config min.insync.replicas=2');
  expect(stderr).toContain('Losing broker 1 or broker 2 would then stop writes to payments-0.');
  expect(stdout).toContain('Changed payments');
});

test('logger levels can be read, changed and reset', async () => {
  const levelOf = async (logger: string): Promise<string | undefined> =>
    (await callEndpoint('broker.loggers', { brokerId: 1 })).find(({ name }) => name === logger)?.level;
  expect(await levelOf('kafka.request.logger')).toBe('WARN');
  await callEndpoint('broker.setLogLevel', { brokerId: 1, logger: 'kafka.request.logger', level: 'DEBUG' });
  expect(await levelOf('kafka.request.logger')).toBe('DEBUG');
  await callEndpoint('broker.setLogLevel', { brokerId: 1, logger: 'kafka.request.logger', level: null });
  expect(await levelOf('kafka.request.logger')).toBe(await levelOf('root'));
});

test('deletes several topics in one request and reports the one that fails', async () => {
  const kafka = createKafkaJsClient(externalCluster.ready.bootstrap);
  for (const topic of ['old-1', 'old-2']) await createTopic(kafka, topic, 1);
  const { refused } = await callEndpoint('topics.delete', { topics: ['old-1', 'never-was', 'old-2'] });
  expect(refused).toMatchObject([{ topic: 'never-was', code: 'UNKNOWN_TOPIC_OR_PARTITION' }]);
  const admin = kafka.admin();
  await admin.connect();
  await eventually('they are gone', async () => !(await admin.listTopics()).some((name) => name.startsWith('old-')));
  await admin.disconnect();
});

test('reports what an unclean election may lose', async () => {
  await write('audit', 10, 100);
  expect(await callEndpoint('topic.electionLosses', { topic: 'audit' })).toEqual({ losses: [] });
  await externalCluster.broker('kill', 3);
  await eventually(
    'broker 3 has left the ISR',
    async () => (await partitionOf('audit'))?.inSyncReplicas.join() === '2',
  );
  await write('audit', 32, 100);
  await eventually('the end was seen', async () => (await partitionOf('audit'))?.highWatermark === 42);
  await externalCluster.broker('kill', 2);
  await externalCluster.broker('start', 3);
  await eventually('nobody leads it', async () => (await partitionOf('audit'))?.leader === -1);
  await eventually('broker 3 lives again and says how far its log goes', async () => {
    const { losses } = await callEndpoint('topic.electionLosses', { topic: 'audit' });
    return (losses[0]?.logEndOffset ?? null) !== null;
  });
  expect(await callEndpoint('topic.electionLosses', { topic: 'audit' })).toEqual({
    losses: [{ partition: 0, brokerId: 3, logEndOffset: 10, lastEndOffset: 42 }],
  });
});
