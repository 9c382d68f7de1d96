// Tests `highwater reset` on a real cluster, under running clients and with a kill in the middle.

import { existsSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { fetchRunningClusterView, sendRequestToRunningCluster } from '../../../app/cli/running.ts';
import type { CleanResult } from '../../../main/contract/clean-views.ts';
import type { ClusterEndpoint, InputOf } from '../../../main/contract/contract.ts';
import { createTemporaryDirectory, eventually, runHighwaterCli, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient, createTopic, startRetryingProducer } from '../../support/kafkajs.ts';
import { createTestMessageHandlers, readPartition } from '../../support/messages.ts';
import { ShareMember } from '../../support/share-member.ts';

const directory = createTemporaryDirectory();
const dataDir = join(directory.path, 'data');
let cluster: TestCluster;

const write = (name: string, text: string) => writeFileSync(join(directory.path, name), text);
const request = <Name extends ClusterEndpoint>(endpoint: Name, input: InputOf<Name>) =>
  sendRequestToRunningCluster(dataDir, endpoint, input);
const reset = (...args: string[]) => runHighwaterCli('reset', '--data', dataDir, ...args);
const kafka = () => createKafkaJsClient(cluster.ready.bootstrap);
const up = (...args: string[]) => TestCluster.up('--data', dataDir, ...args);

function writeProject(more = ''): void {
  const topics = `  orders: { partitions: 1, seed: seed.jsonl }
  rates: { partitions: 1, seed: seed.jsonl, configs: { cleanup.policy: compact } }\n${more}`;
  write('highwater.yaml', `cluster: { brokers: 1 }\ntopics:\n${topics}`);
}

async function resetNow(...args: string[]): Promise<CleanResult> {
  const { code, stdout, stderr } = await reset('--yes', '--json', ...args);
  expect(code, stdout + stderr).toBe(0);
  return JSON.parse(stdout) as CleanResult;
}

async function produce(topic: string, ...values: string[]): Promise<void> {
  const producer = await startRetryingProducer(kafka());
  for (const value of values) await producer.send({ topic, messages: [{ key: value, value, partition: 0 }] });
  await producer.disconnect();
}

async function valuesOf(topic: string): Promise<string[]> {
  const { messages, close } = createTestMessageHandlers(cluster);
  return (await readPartition(messages, topic).finally(close)).map(({ value }) => Buffer.from(value ?? []).toString());
}

async function overridesOf(topic: string): Promise<string[]> {
  const { configs } = await request('topic.configs', { topic });
  return configs.filter(({ source }) => source === 'topic').map(({ name, value }) => `${name}=${value}`);
}

const findGroup = async (groupId: string) =>
  (await fetchRunningClusterView(dataDir)).groups.find((each) => each.groupId === groupId);

beforeAll(async () => {
  write('seed.jsonl', '{"key":"eur","value":"seed"}\n');
  writeProject('  wide: { partitions: 3 }\n');
  cluster = await up('--file', join(directory.path, 'highwater.yaml'), '--offsets-topic');
});

afterAll(async () => {
  await cluster.down();
  directory.remove();
});

test('a reset without --yes, with a malformed seed or with an outdated preview deletes nothing', async () => {
  await produce('orders', 'old');
  const refused = await reset();
  expect(refused.code).toBe(2);
  expect(refused.stderr).toContain(`Cluster: data (${dataDir})`);
  expect(refused.stderr).toContain('About 3 records will be deleted from orders and rates.');

  const { token } = await request('cluster.previewClean', {});
  await expect(request('cluster.clean', { token, deletedTopics: ['orders'] })).rejects.toThrow('nothing was deleted');
  await createTopic(kafka(), 'scratch', 1, 1);
  await expect(request('cluster.clean', { token, deletedTopics: [] })).rejects.toThrow('changed after the preview');

  write('seed.jsonl', '{"value":"seed"}\n');
  expect((await reset('--yes')).stderr).toContain('which a compacted topic needs');
  write('seed.jsonl', '{"key":"eur","value":"seed"}\n');
  expect(await valuesOf('orders')).toEqual(['seed', 'old']);
});

test('a reset applies the current file, and moves stopped groups to the new start', async () => {
  await createTopic(kafka(), 'connect-offsets', 1, 1);
  for (const topic of ['scratch', 'connect-offsets', 'rates', 'wide']) await produce(topic, 'old');
  const toEarliest = { groupId: 'stopped', partitions: null, target: { to: 'earliest' } } as const;
  for (const topic of ['orders', 'wide']) await request('groups.reset', { ...toEarliest, topic });
  await (await ShareMember.join(cluster.ready.bootstrap, 'queue', 'orders')).leave();
  await eventually('the share group lists orders', async () => (await findGroup('queue'))?.partitions.length === 1);
  await request('topic.alterConfigs', {
    topic: 'orders',
    set: { 'retention.ms': '-1' },
    unset: [],
    validateOnly: false,
  });
  write('seed.jsonl', '{"key":"eur","value":"new seed"}\n');
  writeProject('  wide: { partitions: 2 }\n  refunds: { seed: seed.jsonl }\n');

  const { warnings, ...result } = await resetNow();
  expect(result).toMatchObject({ deletedRecords: 6, emptiedTopics: 4 });
  // The test's own producer is named for as long as its write counts as recent.
  expect(warnings.filter((each) => !/^topic wide was created again after recent use by producer /.test(each))).toEqual(
    [],
  );
  for (const topic of ['orders', 'rates', 'refunds']) expect(await valuesOf(topic)).toEqual(['new seed']);
  expect([await valuesOf('scratch'), await valuesOf('connect-offsets')]).toEqual([[], ['old']]);
  expect([await overridesOf('orders'), await overridesOf('rates')]).toEqual([[], ['cleanup.policy=compact']]);
  const offsetsOf = async (groupId: string) =>
    (await findGroup(groupId))?.partitions.map((each) => `${each.topic} ${each.startOffset ?? each.committedOffset}`);
  await expect.poll(() => offsetsOf('stopped')).toEqual(['orders 2', 'wide 0', 'wide 0']);
  await expect.poll(() => offsetsOf('queue')).toEqual(['orders 2']);

  expect((await resetNow('--delete-unlisted')).changes).toContain('deleted topic scratch');
});

test('the seeds wait for a lagging consumer that would skip them', async () => {
  const consumer = kafka().consumer({ groupId: 'lagging', maxBytesPerPartition: 1, maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  await request('groups.reset', { groupId: 'lagging', topic: 'orders', partitions: null, target: { to: 'latest' } });
  await produce('orders', 'first', 'second', 'third');
  const received: string[] = [];
  await consumer.subscribe({ topic: 'orders', fromBeginning: false });
  await consumer.run({
    eachMessage: async ({ message }) => {
      received.push(String(message.value));
      if (received.length > 1) return;
      await eventually('the records are deleted', async () => !(await valuesOf('orders')).includes('third'));
    },
  });
  await eventually('the consumer is busy', () => received.length === 1);
  expect((await resetNow()).warnings).toEqual([]);
  await produce('orders', 'later');
  await eventually('the consumer continues', () => received.includes('later'));
  expect(received).toEqual(['first', 'new seed', 'later']);
});

test('a running group and a producer are named if their topic must be created again', async () => {
  const member = await ShareMember.join(cluster.ready.bootstrap, 'workers', 'wide');
  onTestFinished(() => member.leave());
  await eventually('the group lists wide', async () => (await findGroup('workers'))?.partitions.length === 2);
  writeProject('  wide: { partitions: 1 }\n');
  const producer = await startRetryingProducer(kafka());
  onTestFinished(() => producer.disconnect());
  await eventually('the preview names both', async () => {
    await producer.send({ topic: 'wide', messages: [{ value: 'running', partition: 0 }] });
    const { topics } = await request('cluster.previewClean', {});
    return topics.some(({ clients }) => /^producer .*,group workers$/.test(clients?.join() ?? ''));
  });
  expect((await resetNow()).warnings).toEqual([
    expect.stringMatching(/^topic wide was created again.* group workers;/),
  ]);
  // This is the second replacement of the topic, and each one continues the leader epochs.
  const readEpochs = async () =>
    (await fetchRunningClusterView(dataDir)).partitions.flatMap((each) =>
      each.topic === 'wide' ? each.leaderEpoch : [],
    );
  await expect.poll(readEpochs).toEqual([2]);
});

test('a transaction that stays open is named, and its producer is not fenced', async () => {
  const producer = kafka().producer({ transactionalId: 'billing', maxInFlightRequests: 1 });
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'orders', messages: [{ value: 'open' }] });
  expect((await reset('--dry-run')).stdout).toContain('and billing has one now');
  expect((await resetNow()).warnings).toEqual([expect.stringContaining('the transaction of billing is still open')]);
  await transaction.commit();
  expect(await valuesOf('orders')).toEqual(['new seed']);
});

test('the start after a killed reset reports it, and restores the cleanup policy', async () => {
  // The reset waits for an open transaction, so it cannot finish even if the kill is late.
  const producer = kafka().producer({ transactionalId: 'late', maxInFlightRequests: 1 });
  await producer.connect();
  await (await producer.transaction()).send({ topic: 'orders', messages: [{ value: 'open' }] });
  await producer.disconnect();
  const watcher = watch(join(dataDir, 'highwater'));
  const isPolicySaved = new Promise<void>((resolve) =>
    watcher.on('change', (_, name) => name === 'cleanup-policies.json' && resolve()),
  );
  const killed = reset('--yes');
  await isPolicySaved.finally(() => watcher.close());
  await cluster.end('SIGKILL');
  expect((await killed).code).not.toBe(0);

  cluster = await up();
  expect(cluster.output).toContain('starting clean was interrupted, and is unfinished');
  expect(await overridesOf('rates')).toEqual(['cleanup.policy=compact']);
  expect(existsSync(join(dataDir, 'highwater', 'cleanup-policies.json'))).toBe(false);
  await request('transactions.fence', { transactionalId: 'late' });
  expect((await resetNow()).warnings).toEqual([]);
  expect(await valuesOf('rates')).toEqual(['new seed']);
});

test('a start with the project file restores a cleanup policy that a reset had left changed', async () => {
  const topicId = (await fetchRunningClusterView(dataDir)).topics.find(({ topic }) => topic === 'rates')?.topicId;
  const set = { 'cleanup.policy': 'compact,delete' };
  await request('topic.alterConfigs', { topic: 'rates', set, unset: [], validateOnly: false });
  await cluster.down();
  write('data/highwater/cleanup-policies.json', JSON.stringify([{ topic: 'rates', topicId, policy: 'compact' }]));
  cluster = await up('--file', join(directory.path, 'highwater.yaml'));
  expect(cluster.output).not.toContain('is not applied');
  expect(await overridesOf('rates')).toEqual(['cleanup.policy=compact']);
});
