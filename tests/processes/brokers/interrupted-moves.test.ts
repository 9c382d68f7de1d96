// Interrupts the fix of a topic with one replica at each of its requests, and compares the job's notice with the
// state that kafkajs reads. The job must then continue to the planned result, or restore the earlier settings.

import { cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Admin } from 'kafkajs';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { JobOf } from '../../../main/contract/job-views.ts';
import type { MoveRequest } from '../../../main/contract/move-views.ts';
import { identifyTopics } from '../../../main/contract/previewed.ts';
import { ExternalCluster } from '../../../main/host/connected-cluster/external-cluster.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { alterPartitionReassignmentsApi } from '../../../main/wire/protocol/messages/alter-partition-reassignments.ts';
import { describeClusterApi } from '../../../main/wire/protocol/messages/describe-cluster.ts';
import { incrementalAlterConfigsApi } from '../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { listPartitionReassignmentsApi } from '../../../main/wire/protocol/messages/list-partition-reassignments.ts';
import { summarizeJob } from '../../../main/records/common/job-words.ts';
import { createTemporaryDirectory, eventually, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { InterruptingProxy, type ProxiedRequest } from '../../support/interrupting-proxy.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const directory = createTemporaryDirectory();
let cluster: TestCluster;
let proxy: InterruptingProxy;
let admin: Admin;
let app: ExternalCluster;
let topicCount = 0;
let topic: string;

const handlers = () => app.api().handlers;
const readJob = async () => (await handlers()['jobs.list']({}))[0] as JobOf<'move'>;

async function launch(folder: string, bootstrap = proxy.bootstrap): Promise<void> {
  const path = join(directory.path, folder);
  mkdirSync(join(path, 'highwater'), { recursive: true });
  app = await ExternalCluster.open({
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
    path,
    keepsHistory: true,
  });
}

async function planNewTopic(bootstrap?: string): Promise<MoveRequest> {
  topic = `single-${++topicCount}`;
  await admin.createTopics({
    topics: [{ topic, replicaAssignment: [{ partition: 0, replicas: [1] }] }],
    waitForLeaders: false,
  });
  await cluster.untilMetadataPropagated();
  await launch(topic, bootstrap);
  const topics = identifyTopics((await handlers()['cluster.snapshot']({})).view, [topic]);
  const moves = [{ topic, partition: 0, before: [1], replicas: [1, 2, 3] }];
  return { kind: 'new', plan: { isFix: true, topics, moves, settings: [] } };
}

async function confirm(request: MoveRequest): Promise<void> {
  const { conclusions } = await handlers()['moves.preview']({ request, bytesPerSecond: null });
  await handlers()['moves.start']({ request, bytesPerSecond: null, confirmed: conclusions });
}

async function readTruth() {
  const { resources } = await admin.describeConfigs({
    includeSynonyms: false,
    resources: [{ type: 2, name: topic, configNames: ['min.insync.replicas'] }],
  });
  const entry = resources[0]?.configEntries[0];
  const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
  const replicas = topics[0]?.partitions[0]?.replicas.length;
  return { minimum: entry?.configValue, isOverridden: Number(entry?.configSource) === 1, replicas };
}

/** Waits for the job's end, and requires each sentence of its notice to agree with kafkajs. */
async function expectTrueNotice(): Promise<JobOf<'move'>> {
  await eventually('the job has ended', async () => (await readJob()).state !== 'running');
  await cluster.untilMetadataPropagated();
  const [job, truth] = [await readJob(), await readTruth()];
  const notice = summarizeJob(job).account.join(' ');
  expect(/replicas of \S+ (?:is|was set to) (\d)(?: or (\d))?/.exec(notice)?.slice(1), notice).toContain(truth.minimum);
  if (!notice.includes('unknown whether the move'))
    expect(truth.replicas, notice).toBe(/have moved|was started/.test(notice) ? 3 : 1);
  return job;
}

function refuse(request: ProxiedRequest): Buffer {
  const refusal = { errorCode: ErrorCode.CLUSTER_AUTHORIZATION_FAILED, errorMessage: null };
  if (request.apiName === 'ListPartitionReassignments')
    return request.respond(listPartitionReassignmentsApi, () => refusal);
  if (request.apiName === 'AlterPartitionReassignments')
    return request.respond(alterPartitionReassignmentsApi, () => refusal);
  return request.respond(incrementalAlterConfigsApi, ({ resources }) => ({
    responses: resources.map(({ resourceType, resourceName }) => ({ resourceType, resourceName, ...refusal })),
  }));
}

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', '--config', 'min.insync.replicas=2', ...longTimeouts);
  proxy = await InterruptingProxy.start(cluster.ready.brokers);
  admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
});

afterEach(async () => {
  proxy.intercept = () => 'pass';
  await app.stop();
});

afterAll(async () => {
  await admin.disconnect();
  proxy.close();
  await cluster.down();
  directory.remove();
});

const changes = ['lowering', 'move', 'raising'];
const points = changes.flatMap((change) => [`the ${change}`, `the poll after the ${change}`]);
const ways = ['a refusal', 'a lost response', 'a restarted broker', 'a killed app'] as const;

test.each(ways.flatMap((way) => points.map((point) => [way, point] as const)))(
  'after %s at %s, the notice is true and the fix can be finished',
  async (way, point) => {
    const request = await planNewTopic();
    let changeCount = 0;
    let hasInterrupted = false;
    proxy.intercept = async (sent) => {
      const isChange = sent.apiName.includes('Alter');
      if (isChange) changeCount++;
      else if (sent.apiName !== 'ListPartitionReassignments' || sent.clientId !== 'highwater-moves') return 'pass';
      if (point !== `the ${isChange ? '' : 'poll after the '}${changes[changeCount - 1]}`) return 'pass';
      proxy.intercept = () => 'pass';
      if (way === 'a restarted broker') {
        await cluster.broker('stop', sent.brokerId);
        await cluster.broker('start', sent.brokerId);
      } else if (way === 'a killed app') {
        // The next launch gets the files as they are now, and so nothing that an orderly stop writes.
        cpSync(join(directory.path, topic), join(directory.path, `${topic}-killed`), { recursive: true });
        void app.stop();
      }
      hasInterrupted = true;
      return way === 'a refusal' ? refuse(sent) : 'lose-response';
    };
    await confirm(request);
    await eventually('the job was interrupted', async () => hasInterrupted);
    if (way === 'a killed app') await launch(`${topic}-killed`);
    const { id: jobId, state } = await expectTrueNotice();
    // A slow restart is a new warning, which stops the job.
    if (way !== 'a restarted broker') expect(state).toBe(way === 'a lost response' ? 'done' : 'stopped');
    if (state === 'stopped') {
      await confirm({ kind: 'continue', jobId });
      expect((await expectTrueNotice()).state).toBe('done');
    }
    expect(await readTruth()).toEqual({ minimum: '2', isOverridden: false, replicas: 3 });
  },
);

test('a login that may not move replicas changes nothing', async () => {
  const request = await planNewTopic();
  const onlyDescribe = { clusterAuthorizedOperations: 1 << 8 };
  proxy.intercept = (sent) =>
    sent.apiName === 'DescribeCluster' ? sent.respond(describeClusterApi, () => onlyDescribe) : 'pass';
  await expect(confirm(request)).rejects.toThrow('lacks the permission Alter on the cluster');
  expect(await readTruth()).toEqual({ minimum: '2', isOverridden: false, replicas: 1 });
});

test('a change of the minimum ISR is not sent again once the only replica is down', async () => {
  const request = await planNewTopic();
  let changeCount = 0;
  proxy.intercept = async ({ apiName }) => {
    if (apiName !== 'IncrementalAlterConfigs' || ++changeCount > 1) return 'pass';
    await cluster.broker('stop', 1);
    return 'drop';
  };
  await confirm(request);
  await eventually('the job has stopped', async () => (await readJob()).state === 'stopped');
  await cluster.broker('start', 1);
  expect(changeCount).toBe(1);
  expect((await expectTrueNotice()).problem?.code).toBe('NEEDS_CONFIRMATION');
  expect(await readTruth()).toEqual({ minimum: '2', isOverridden: false, replicas: 1 });
});

test('a cancelled move stops the fix without raising the minimum ISR', async () => {
  const request = await planNewTopic();
  await cluster.broker('stop', 3);
  await cluster.untilMetadataPropagated(1, 2);
  await confirm(request);
  await eventually('the move has started', async () => (await readJob()).moves[0]?.status === 'accepted');
  await handlers()['partitions.move']({ moves: [{ topic, partition: 0, replicas: null }], bytesPerSecond: null });
  expect(await expectTrueNotice()).toMatchObject({ state: 'stopped', problem: { code: 'MOVE_CANCELLED' } });
  expect(await readTruth()).toEqual({ minimum: '1', isOverridden: true, replicas: 1 });
  await cluster.broker('start', 3);
});

test('a blocked move can be stopped and undone, although the saved address is down', async () => {
  const request = await planNewTopic(cluster.brokerAddresses[2]);
  await cluster.broker('stop', 3);
  await cluster.untilMetadataPropagated(1, 2);
  await confirm(request);
  await eventually('the move has started', async () => (await readJob()).moves[0]?.status === 'accepted');
  const { id: jobId } = await readJob();
  await handlers()['jobs.stop']({ jobId });
  expect(summarizeJob(await readJob()).account[0]).toContain('is 1: it was lowered from 2');
  await expect(confirm(request)).rejects.toThrow('An earlier job has yet to set the configs');
  await confirm({ kind: 'restore', jobId });
  await eventually('the job is done', async () => (await readJob()).state === 'done');
  await expect.poll(readTruth).toEqual({ minimum: '2', isOverridden: false, replicas: 1 });
});
