// Tests copying records between two real clusters: selecting which records to copy, group offsets, topic configs,
// resuming, and schema ids.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectToCluster, type CliClusterConnection } from '../../../app/cli/open-cluster.ts';
import { listCopyableTopics, prepareClone } from '../../../main/project/clone/read-source.ts';
import { copyRecords } from '../../../main/records/copy/copy-records.ts';
import type { CopyOptions } from '../../../main/records/copy/copy-types.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import { SchemaIdTranslator } from '../../../main/records/common/schema-id-translator.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { addConfluentFraming } from '../../../main/serde/schemas/framing.ts';
import { createClusterWithJobs } from '../../../renderer/dev/fixture-jobs.ts';
import { openRecordJobs } from '../../support/record-jobs.ts';
import { tmpdir } from 'node:os';
import { longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import type { RecordSelection } from '../../../main/contract/record-job-views.ts';

let clusters: readonly TestCluster[] = [];
let connections: readonly CliClusterConnection[] = [];
let source: EngineTransport['request'];
/**
 * A read-only connection to the source cluster. It rejects every change, so a successful copy proves that the source
 * was only read.
 */
let readOnlySource: EngineTransport['request'];
let target: EngineTransport['request'];

beforeAll(async () => {
  const small = ['--brokers', '1', '--config', 'transaction.state.log.num.partitions=1'];
  const up = (): Promise<TestCluster> => TestCluster.up('--ephemeral', ...longTimeouts, '--schema-registry', ...small);
  const [from, to] = await Promise.all([up(), up()]);
  clusters = [from, to];
  const open = ({ ready: { dataDir } }: TestCluster, readOnly: boolean): Promise<CliClusterConnection> =>
    connectToCluster(
      { kind: 'local', dataDir, name: dataDir, selector: '', registryUrl: undefined },
      { readOnly, needsView: false },
    );
  const opened = await Promise.all([open(from, false), open(from, true), open(to, false)]);
  connections = opened;
  [source, readOnlySource, target] = [opened[0].client.request, opened[1].client.request, opened[2].client.request];
});

afterAll(async () => {
  await Promise.all(connections.map(({ cluster }) => cluster.stop()));
  await Promise.all(clusters.map((cluster) => cluster.down()));
});

const base64 = (data: string | Uint8Array): string => Buffer.from(data).toString('base64');
const hourMs = 3_600_000;
const startMs = Date.now() - 3 * hourMs;
const masking = { rules: { mode: 'only', paths: ['email'] }, secret: 'a secret for tests' } as const;

/** Creates the topic in both clusters, and writes the values to the source, alternating between its two partitions. */
async function seed(topic: string, values: readonly (string | Uint8Array)[], configs = {}): Promise<void> {
  await source('topic.create', { topic, partitions: 2, configs: {} });
  await target('topic.create', { topic, partitions: 2, configs });
  const records = values.map((value, index) => ({
    partition: index % 2,
    key: base64(`k${index}`),
    value: base64(value),
    headers: [{ key: 'index', value: base64(String(index)) }],
    timestamp: startMs + index,
  }));
  await source('messages.produceMany', { topic, compression: 'none', acks: -1, records });
}

const orders = (count: number): string[] =>
  Array.from({ length: count }, (_, id) => JSON.stringify({ id, email: `customer${id}@example.com` }));

function optionsFor(topic: string, changes: Partial<CopyOptions> = {}): CopyOptions {
  let saved: string | null = null;
  return {
    source: readOnlySource,
    target,
    clock: nodeRuntime().clock,
    topics: [topic],
    slice: { count: null, sinceMs: null, expression: '' },
    masking: null,
    groupOffsets: [],
    bytesPerSecond: null,
    checkpoint: { read: () => saved, write: (text) => void (saved = text) },
    ...changes,
  };
}

async function read(request: EngineTransport['request'], topic: string) {
  const positions = [0, 1].map((partition) => ({ partition, offset: 0 }));
  const limits = { limit: 1000, scanMax: 10_000, waitMs: 0, previewBytes: 1000, control: false };
  const found = [];
  for (let next = positions, atEnd = false; !atEnd;) {
    const query = { topic, positions: next, until: [], text: '', expression: '' };
    const response = await request('messages.read', { ...query, ...limits, isolation: 'read_uncommitted' });
    found.push(...response.messages);
    [next, atEnd] = [[...response.positions], response.atEnd];
  }
  return found
    .sort((a, b) => Number(a.timestamp) - Number(b.timestamp))
    .map(({ partition, timestamp, headers, decoded: { key, value } }) => {
      return { partition, timestamp, headers, key: key?.text, value: value?.text };
    });
}

test('copies the last N committed records unchanged, and translates group offsets to match', async () => {
  const configs = { 'retention.ms': String(hourMs), 'message.timestamp.type': 'LogAppendTime' };
  await seed('slice', orders(20), configs);
  const before = await read(source, 'slice');
  const producer = createKafkaJsClient(clusters[0]?.ready.bootstrap ?? '').producer({ transactionalId: 'aborts' });
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'slice', messages: [{ partition: 0, value: 'aborted' }] });
  await transaction.abort();
  await producer.disconnect();

  const groupOffsets = [2, 8, 12].map((offset) => ({ groupId: `at-${offset}`, topic: 'slice', partition: 0, offset }));
  const slice = { count: 6, sinceMs: null, expression: '' };
  const result = await copyRecords(optionsFor('slice', { slice, groupOffsets }));
  expect(await read(target, 'slice')).toEqual(before.slice(-6));
  expect(result.groupOffsets.map(({ offset }) => offset)).toEqual([0, 1, 3]);
  expect(result.topics[0]?.changedSettings).toEqual({ 'retention.ms': '-1' });
  const overrides = (await target('topic.configs', { topic: 'slice' })).configs.filter((one) => one.source === 'topic');
  expect(Object.fromEntries(overrides.map(({ name, value }) => [name, value]))).toEqual({
    ...configs,
    'retention.ms': '-1',
  });
});

test('a copy filters by start time and expression, masks the records, and counts the records that cannot be masked', async () => {
  await seed('filtered', [...orders(10), '{"id":10,"email":"broken@example.com']);
  const slice = { count: null, sinceMs: startMs + 4, expression: 'key != "k5" && key != "broken@example.com"' };
  const options = optionsFor('filtered', { slice, masking });
  const result = await copyRecords(options);
  const copied = await read(target, 'filtered');
  expect(copied.map(({ key }) => key)).toEqual(['k4', 'k6', 'k7', 'k8', 'k9']);
  expect(result.topics[0]?.skipped).toEqual([{ reason: 'the value is not valid JSON', count: 1 }]);
  expect(JSON.stringify([copied, result, options.checkpoint.read()])).not.toMatch(/example\.com|a secret/);
  const preview = await readOnlySource('copy.previewMask', { topic: 'filtered', places: null, rules: null });
  expect(preview.suggestions.map(({ path }) => path)).toContain('value.email');
});

test('Send to masks a key that repeats a masked field, even in a tombstone that is sent without its record', async () => {
  for (const request of [source, target]) await request('topic.create', { topic: 'sent', partitions: 2, configs: {} });
  const key = base64('ada@mail.example');
  const keysAndValues = [
    { key, value: base64('{"email":"ada@mail.example"}') },
    { key: null, value: base64('{"email":"bo@mail.example"}') },
    { key, value: null },
  ];
  const records = keysAndValues.map((each) => ({ ...each, partition: 0, headers: [], timestamp: null }));
  await source('messages.produceMany', { topic: 'sent', compression: 'none', acks: -1, records });
  const switches = { samePartition: true, sameTimestamp: false, origin: false, registersSchemas: false };
  const ends = {
    topic: 'sent',
    previewed: {},
    target: 'sent',
    previewedTarget: {},
    workspace: { id: 'other', name: 'Other' },
  };
  const jobs = openRecordJobs(createClusterWithJobs(readOnlySource), {
    directory: tmpdir(),
    other: createClusterWithJobs(target),
  });
  const options = {
    ...ends,
    ...switches,
    action: 'send-to',
    partitioner: 'murmur2',
    includesUncommitted: false,
  } as const;
  for (const offsets of [[0], [1, 2]]) {
    const selection: RecordSelection = offsets.map((offset) => [0, offset, 0]);
    const start = { plan: { ...options, selection, masking: { rules: masking.rules } }, total: offsets.length };
    const { account } = await jobs.run({ ...start, secret: masking.secret });
    expect(account.written).toBe(offsets.length);
  }
  const [record, , tombstone] = await read(target, 'sent');
  expect(record?.key).toMatch(/^(?!ada@mail).{3}@/);
  expect([tombstone?.key, record?.value]).toEqual([record?.key, JSON.stringify({ email: record?.key })]);
});

test('recognizes Kafka Connect’s configuration topics by their records', async () => {
  const value = base64('{"properties":{"connection.password":"x"}}');
  const records = [{ partition: 0, key: base64('connector-db'), value, headers: [], timestamp: null }];
  for (const topic of ['debezium_configs', 'connect-configs-eu']) {
    await source('topic.create', { topic, partitions: 1, configs: {} });
    await source('messages.produceMany', { topic, compression: 'none', acks: -1, records });
  }
  await seed('app-configs', ['{"theme":"dark"}']);
  const { plan } = await prepareClone(readOnlySource, { topics: '*configs*', withSchemas: false, withRecords: true });
  expect(listCopyableTopics(plan)).toEqual(['app-configs']);
  const note = plan.notes.find(({ text }) => text.includes('Kafka Connect'));
  expect(note?.subjects.toSorted()).toEqual(['connect-configs-eu', 'debezium_configs']);
});

test('writes nothing if a mask path matches no field', async () => {
  await seed('typo', orders(4));
  const rules = { mode: 'only', paths: ['id', 'emial'] } as const;
  await expect(copyRecords(optionsFor('typo', { masking: { ...masking, rules } }))).rejects.toThrow('emial matches no');
  expect(await read(target, 'typo')).toEqual([]);
});

test('resumes without duplicates after a cancellation, a lost request and a lost response', async () => {
  await seed('resumed', orders(400));
  const groupOffsets = [{ groupId: 'billing', topic: 'resumed', partition: 1, offset: 150 }];
  const options = optionsFor('resumed', { masking, groupOffsets });
  const controller = new AbortController();
  const onProgress: CopyOptions['onProgress'] = ({ copied }) => void (copied > 0 && controller.abort());
  const cancelled = await copyRecords({ ...options, onProgress, signal: controller.signal });
  expect(cancelled.isComplete).toBe(false);
  expect(await read(target, 'resumed')).toHaveLength(cancelled.copied);

  for (const isWritten of [false, true]) {
    const failing: EngineTransport['request'] = async (endpoint, input) => {
      if (endpoint !== 'messages.import') return target(endpoint, input);
      if (isWritten) await target(endpoint, input);
      throw new Error('connection lost');
    };
    await expect(copyRecords({ ...options, target: failing })).rejects.toThrow('connection lost');
  }
  const otherSecret = { ...masking, secret: 'another secret' };
  await expect(copyRecords({ ...options, masking: otherSecret })).rejects.toThrow('masking secret');
  expect(await copyRecords(options)).toMatchObject({ isComplete: true, copied: 400, groupOffsets });
  expect((await read(target, 'resumed')).map(({ key }) => key)).toEqual(orders(400).map((_, index) => `k${index}`));
});

test('reads no faster than the rate limit', async () => {
  await seed('limited', Array<string>(150).fill('x'.repeat(1000)));
  const startedMs = performance.now();
  await copyRecords(optionsFor('limited', { bytesPerSecond: 250_000 }));
  // The first read returns up to 100 records (100 KB). At 250 KB per second, the second read must wait for 400 ms.
  expect(performance.now() - startedMs).toBeGreaterThan(350);
});

test('a schema id is translated to the id of the same schema in the target', async () => {
  const avro = (name: string, fields: readonly (readonly [string, string])[]) =>
    JSON.stringify({ type: 'record', name, fields: fields.map(([field, type]) => ({ name: field, type })) });
  const register = (request: EngineTransport['request'], subject: string, text: string) =>
    request('schemas.register', { subject, kind: 'AVRO', text, references: [] });
  await register(source, 'money', avro('Money', [['cents', 'int']]));
  const { id } = await source('schemas.register', {
    subject: 'payments-value',
    kind: 'AVRO',
    text: avro('Payment', [['amount', 'Money']]),
    references: [{ name: 'Money', subject: 'money', version: 1 }],
  });
  for (const name of ['First', 'Second']) await register(target, name, avro(name, [['age', 'int']]));
  const value = addConfluentFraming(id, null, Uint8Array.of(84));
  await seed('payments', [value]);

  const sides = { source: { request: source, topic: 'payments' }, target: { request: target, topic: 'payments' } };
  // The key is an 8-byte integer that happens to start like a Confluent wire-format header with schema id 2.
  // `SchemaIdTranslator` must not rewrite it.
  const record = { partition: 0, key: Uint8Array.of(0, 0, 0, 0, 2, 9, 9, 9), value, headers: [], timestamp: null };
  const translate = () => new SchemaIdTranslator({ ...sides, registers: false }).translate(record);
  expect(await translate()).toMatch(/target’s registry does not have/);
  await copyRecords(optionsFor('payments'));
  expect((await read(target, 'payments'))[0]?.value).toBe('{"amount":{"cents":42}}');
  expect(await translate()).toEqual({ ...record, value: addConfluentFraming(4, null, Uint8Array.of(84)) });
});
