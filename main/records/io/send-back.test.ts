// Tests Send back against a simulated broker. The fixtures were written by Spring for Apache Kafka 3.3.10 and Kafka
// Streams 4.3.1, and lack only the stack traces.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { SendBackRisk } from '../../contract/planned-return.ts';
import { encodeBase64 } from '../../core/encoding/bytes.ts';
import { importedRecords, pastedSource } from '../../serde/import/import.test-kit.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { RecordEndpointHandlers } from './record-handlers.ts';
import type { SentLetterStore } from '../../cluster/client/sent-letters.ts';

type Records = InputOf<'messages.produceMany'>['records'];
const source = 'dead-letters';

async function readFixture(name: string): Promise<Records> {
  const text = readFileSync(new URL(`fixtures/${name}.jsonl`, import.meta.url), 'utf8');
  return (await importedRecords(pastedSource(text))).map(({ key, value, headers }) => ({
    partition: 0,
    timestamp: null,
    key: key && encodeBase64(key),
    value: value && encodeBase64(value),
    headers: headers.map((header) => ({ key: header.key, value: header.value && encodeBase64(header.value) })),
  }));
}

const record = (key: string, value: string | null, headers: Record<string, string> = {}): Records[number] => ({
  partition: 0,
  timestamp: null,
  key: btoa(key),
  value: value === null ? null : btoa(value),
  headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: btoa(text) })),
});
const origin = (topic: string, offset: number, partition = 0, prefix = '__streams.errors.') => ({
  [`${prefix}topic`]: topic,
  [`${prefix}partition`]: String(partition),
  [`${prefix}offset`]: String(offset),
});

async function setUp(topic: string, letters: Records, configs: Record<string, string> = {}) {
  const cluster = new SimulatedCluster(1, 1, { 'min.insync.replicas': '1', 'default.replication.factor': '1' });
  await cluster.startAll();
  const settings = Object.entries(configs).map(([name, value]) => ({ name, value }));
  const topics = [
    { name: source, numPartitions: 1, replicationFactor: 1 },
    { name: topic, numPartitions: 3, replicationFactor: 1, configs: settings },
  ];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  for (const { name } of topics)
    await cluster.waitForPartitions(1, name, (all) => all.every(({ leaderId }) => leaderId === 1));
  const runtime = cluster.world.runtimeFor(200);
  const client = new ClusterClient({ runtime, bootstrap: [{ host: 'node-1', port: 19092 }], clientId: 'page' });
  let saved: ReturnType<SentLetterStore['read']> = [];
  const store: SentLetterStore = { read: () => saved, write: (sent) => void (saved = sent) };
  const launch = () => new RecordEndpointHandlers(client, runtime, () => null, store).handlers();
  let handlers = launch();
  const settle = <Result>(result: Result | Promise<Result>) => cluster.world.settle(Promise.resolve(result), 60_000);
  const produce = (name: string, records: Records) =>
    settle(handlers['messages.produceMany']({ topic: name, records, acks: -1, compression: 'none' }));
  await produce(source, letters);
  const places = letters.map((_, offset) => ({ partition: 0, offset }));
  const startSend = (acceptedRisks: SendBackRisk[] = [], selected = places) =>
    Promise.resolve(
      handlers['messages.sendBack']({ topic: source, places: selected, removesHeaders: true, acceptedRisks }),
    );
  return {
    settle,
    startSend,
    produce: (...records: Records) => produce(topic, records),
    relaunch: () => void (handlers = launch()),
    preview: () => settle(handlers['messages.previewSendBack']({ topic: source, places })),
    send: (...args: Parameters<typeof startSend>) => settle(startSend(...args)),
    async stored(): Promise<string[]> {
      const positions = [0, 1, 2].map((partition) => ({ partition, offset: 0 }));
      const limits = { limit: 100, scanMax: 100, waitMs: 0, previewBytes: 1000 };
      const query = { isolation: 'read_committed', text: '', expression: '', control: false } as const;
      const { messages } = await settle(
        handlers['messages.read']({ topic, positions, until: [], ...limits, ...query }),
      );
      return messages.map(({ partition, decoded, headers }) =>
        [partition, decoded.key?.text, decoded.value?.text, ...headers.map(({ key }) => key)].join(' '),
      );
    },
  };
}

const sale = '2 s-1 {"sale":1,"note":"bad"}';

test('a record on which two groups failed is sent back once', async () => {
  const { preview, send, stored } = await setUp('sales', await readFixture('sales-dlt'));
  expect((await preview()).returns).toMatchObject([
    {
      target: 'sales',
      targetPartition: 2,
      originalOffset: 0,
      letterCount: 2,
      groups: ['billing', 'mailing'],
      risks: [],
    },
  ]);
  await send();
  expect(await stored()).toEqual([sale]);
});

test('a sent record is remembered across a relaunch, and is sent again only with consent', async () => {
  const { preview, send, stored, relaunch } = await setUp('sales', await readFixture('sales-dlt'));
  await send([], [{ partition: 0, offset: 0 }]);
  relaunch();
  expect((await preview()).returns).toMatchObject([{ risks: ['sent'], sentAtMs: expect.any(Number) }]);
  expect((await send([], [{ partition: 0, offset: 1 }])).results).toMatchObject([{ code: 'SKIPPED' }]);
  expect(await stored()).toEqual([sale]);
  await send(['sent']);
  expect(await stored()).toEqual([sale, sale]);
});

test('two simultaneous sends write one copy', async () => {
  const { settle, startSend, stored } = await setUp('sales', await readFixture('sales-dlt'));
  await settle(Promise.all([startSend(), startSend()]));
  expect(await stored()).toEqual([sale]);
});

test('a letter that the broker rejected does not count as sent', async () => {
  const letters = [record('k', 'v'.repeat(100), origin('small', 0))];
  const { preview, send } = await setUp('small', letters, { 'max.message.bytes': '20' });
  expect((await send()).results).toMatchObject([{ code: 'MESSAGE_TOO_LARGE' }]);
  expect((await preview()).returns).toMatchObject([{ risks: [], sentAtMs: null }]);
});

test.each(['{"level":9}', null])('a letter does not replace the newer value %s without consent', async (newer) => {
  const compacted = { 'cleanup.policy': 'compact' };
  const { preview, produce, send, stored } = await setUp('levels', await readFixture('levels-dlt'), compacted);
  await produce(record('A', '{"sku": "A", "level": 5, "note": "bad"}'), record('B', 'another key'));
  expect((await preview()).returns).toMatchObject([{ risks: [] }]);
  await produce(record('A', newer));
  expect((await send()).results).toMatchObject([{ code: 'SKIPPED' }]);
  expect((await preview()).returns).toMatchObject([{ risks: ['newer-value'] }]);
  expect(await stored()).toHaveLength(3);
  await send(['newer-value']);
  expect(await stored()).toHaveLength(4);
});

test('a letter that holds Base64 text is held back', async () => {
  const { preview, send, stored } = await setUp('picks', await readFixture('picks-dlt'));
  expect((await preview()).returns).toMatchObject([{ risks: ['base64'], error: 'failed to deserialize' }]);
  await send(['sent', 'newer-value']);
  expect(await stored()).toEqual([]);
});

test('a letter of Kafka Streams returns to its partition', async () => {
  const { send, stored } = await setUp('clicks', await readFixture('clicks-dlq'));
  await send();
  expect(await stored()).toEqual(['2 k-1 bad click']);
});

test('letters return in the order of their original offsets', async () => {
  const { send, stored } = await setUp(
    'orders',
    [7, 3, 7, 5].map((at) => record('k', `v${at}`, origin('orders', at))),
  );
  await send();
  expect(await stored()).toEqual(['0 k v3', '0 k v5', '0 k v7']);
});

test('letters without an original offset are not merged, and a missing partition is chosen by key', async () => {
  const { preview } = await setUp('orders', [
    ...[1, 2].map(() => record('k', 'v', { 'dead-letter-topic': 'orders' })),
    record('k', 'v', origin('orders', 0, 3)),
  ]);
  expect((await preview()).returns.map(({ targetPartition }) => targetPartition)).toEqual([null, null, null]);
});

test('a letter without a value or a usable topic is never sent', async () => {
  const { preview, send, stored } = await setUp('orders', [
    record('k', null, origin('orders', 0, 0, '__dlq.errors.')),
    ...['', source, 'gone', '_schemas'].map((topic) => record('k', 'v', origin(topic, 0))),
  ]);
  expect((await preview()).skipped.map(({ reason }) => reason)).toEqual([
    'the dead letter has no value, so its copy would be a tombstone',
    'no header names an original topic',
    'dead-letters is already the original topic',
    'this cluster has no topic gone',
    '_schemas is an internal topic',
  ]);
  await send(['sent', 'newer-value', 'unchecked', 'base64']);
  expect(await stored()).toEqual([]);
});
