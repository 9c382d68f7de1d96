// Tests `highwater search`, and the filter that finds a message's related records, on a real broker.

import type { Message } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildRelatedFilter } from '../../../renderer/features/records/search/related-filter.ts';
import { runHighwaterCli, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient, createTopic, startRetryingProducer } from '../../support/kafkajs.ts';
import { createTestMessageHandlers } from '../../support/messages.ts';

const traceId = '4bf92f3577b34da6a3ce929d0e0e4736';
const startMs = Date.now() - 60_000;
const keys = [
  'plain "key" \\ ü',
  '1234',
  '007',
  '7',
  '1.10',
  '1.1',
  '2026',
  '{"id": "008", "tags": ["a", {"b": -1.50}]}',
  '12345678901234567891',
  '12345678901234567892',
  '"quoted"',
  '{"id": 7, "tags": ["a", {"b": -1.50}]}',
  '{"id": 8, "tags": ["a", {"b": -1.50}]}',
  Buffer.from([0, 0, 0, 0, 0, 0, 4, 1]),
  Buffer.from([0xff, 0xfe, 0x01]),
];
const related: readonly (readonly [Message, Message])[] = [
  ...keys.map(
    (key) =>
      [
        { key, value: 'cause' },
        { key, value: 'effect' },
      ] as const,
  ),
  [
    { value: 'cause', headers: { traceparent: `00-${traceId}-00f067aa0ba902b7-01` } },
    { value: 'effect', headers: { other: 'x', b3: `${traceId}-e457b5a2e4d86bd1-1` } },
  ],
  [
    { value: 'cause', headers: { kafka_correlationId: Buffer.alloc(16, 0xf1) } },
    { value: 'effect', headers: { kafka_correlationId: Buffer.alloc(16, 0xf1) } },
  ],
];

let cluster: TestCluster;
const search = (...args: string[]) => runHighwaterCli('search', ...args, '--bootstrap', cluster.ready.bootstrap);

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1');
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  for (const topic of ['orders', 'invoices', 'causes', 'effects']) await createTopic(kafka, topic, 1, 1);
  const producer = await startRetryingProducer(kafka);
  const at = (ms: number, value: string): Message => ({ value, timestamp: String(startMs + ms) });
  await producer.send({ topic: 'orders', messages: [at(1, '{"id":"A-77"}'), at(2, 'other'), at(30, 'a-77 paid')] });
  await producer.send({ topic: 'invoices', messages: [at(20, '{"order":"A-77"}')] });
  await producer.disconnect();
  const admin = kafka.admin();
  await admin.connect();
  await admin.setOffsets({ groupId: 'billing', topic: 'orders', partitions: [{ partition: 0, offset: '2' }] });
  await admin.disconnect();
});

afterAll(() => cluster.down());

test('search lists the matches of all topics in time order, with the groups that have committed past them', async () => {
  const { code, stdout, stderr } = await search('a-77', '--json');
  const lines = stdout.trimEnd().split('\n');
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { topic: 'orders', offset: 0, value: { id: 'A-77' }, committedPast: ['billing'], notCommitted: [] },
    { topic: 'invoices', offset: 0, committedPast: [], notCommitted: [] },
    { topic: 'orders', offset: 2, value: 'a-77 paid', committedPast: [], notCommitted: ['billing'] },
  ]);
  expect(stderr).toContain('Internal topics are searched only if you choose them: __consumer_offsets.');
  expect(code).toBe(0);
});

test('search applies its topics and start time, and fails if one of the topics could not be searched', async () => {
  const since = `@${startMs + 2}`;
  const { code, stdout, stderr } = await search('a-77', '--topic', 'orders', '--topic', 'ordres', '--since', since);
  expect(stdout.trimEnd().split('\n').slice(1)).toEqual([
    expect.stringMatching(/orders +0 +2 +– +billing +null +a-77/),
  ]);
  expect(stderr).toContain('Could not search ordres: there is no topic ordres.');
  expect(code).toBe(1);
});

test('search suggests --filter if a text that looks like an expression is not found', async () => {
  expect((await search('value.n == 3', '--topic', 'orders')).stderr).toContain('pass it with --filter');
  expect((await search('no such value', '--topic', 'orders')).stderr).not.toContain('--filter');
});

test('the filter for related records finds exactly the record with the same key, trace id or correlation id', async () => {
  const producer = await startRetryingProducer(createKafkaJsClient(cluster.ready.bootstrap));
  await producer.send({ topic: 'causes', messages: related.map(([cause]) => cause) });
  await producer.send({ topic: 'effects', messages: related.map(([, effect]) => effect) });
  await producer.disconnect();
  const { messages, close } = createTestMessageHandlers(cluster);
  try {
    for (const offset of related.keys()) {
      const cause = await messages['messages.one']({ topic: 'causes', partition: 0, offset });
      const expression = buildRelatedFilter(cause) ?? '';
      const range = { positions: [{ partition: 0, offset: 0 }], until: [], isolation: 'read_committed' as const };
      const limits = { limit: 100, scanMax: 100, waitMs: 0, control: false, previewBytes: 100 };
      const read = await messages['messages.read']({ topic: 'effects', text: '', expression, ...range, ...limits });
      expect({ expression, offsets: read.messages.map((each) => each.offset), failed: read.failed }).toEqual({
        expression,
        offsets: [offset],
        failed: 0,
      });
    }
  } finally {
    close();
  }
});
