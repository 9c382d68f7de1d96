// Tests `highwater generate` on a real cluster: the message count, reproducibility by seed, and schemas from the
// registry or from a file.

import { join } from 'node:path';
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runHighwaterCli, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { createTopic, createKafkaJsClient } from '../../support/kafkajs.ts';
import { createTestMessageHandlers, readPartition } from '../../support/messages.ts';
import { registerSchema } from '../../support/schema-registry.ts';

const directory = createTemporaryDirectory();
const schema =
  '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"city","type":"string"}]}';
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--data', join(directory.path, 'data'), '--brokers', '1', '--schema-registry');
  await registerSchema(cluster.ready.schemaRegistryUrl ?? '', 'orders-value', { schema });
  for (const topic of ['orders', 'again', 'bare', 'plain'])
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), topic, 1, 1);
});

afterAll(async () => {
  await cluster.down();
  directory.remove();
});

const generate = (...args: string[]) => runHighwaterCli('generate', ...args, '--data', join(directory.path, 'data'));

async function valuesOf(topic: string): Promise<readonly string[]> {
  const { messages, close } = createTestMessageHandlers(cluster);
  const records = await readPartition(messages, topic);
  close();
  return records.map(({ key, value }) => `${textOf(key)} ${Buffer.from(value ?? []).toString('hex')}`);
}
const textOf = (bytes: Uint8Array | null): string => Buffer.from(bytes ?? []).toString('utf8');

test('generates messages from the topic’s schema, identically for the same seed', async () => {
  const much = ['--rate', '1000', '--count', '700', '--seed', '7', '--skew', 'one', '--keys', '50'];
  const first = await generate('orders', ...much, '--json');
  expect(first).toMatchObject({ code: 0, stderr: '' });
  expect(JSON.parse(first.stdout)).toMatchObject({ topic: 'orders', written: 700, failed: 0, problem: null });
  const values = await valuesOf('orders');
  expect(values).toHaveLength(700);
  expect(values.every((value) => / 0000000001/.test(value))).toBe(true);
  expect(values.filter((value) => value.startsWith('key-1 ')).length).toBeGreaterThan(500);

  expect(await generate('again', '--subject', 'orders-value', ...much)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^700 messages written to again in \d\.\d s\n$/),
  });
  expect(await valuesOf('again')).toEqual(values);
});

test('messages generated from a schema file carry no schema id', async () => {
  const file = join(directory.path, 'order.avsc');
  writeFileSync(file, schema);
  const { ready } = cluster;
  const given = ['--schema', file, '--count', '5', '--key-field', 'city', '--bootstrap', ready.bootstrap];
  expect(await runHighwaterCli('generate', 'bare', ...given)).toMatchObject({ code: 0 });
  const values = await valuesOf('bare');
  expect(values).toHaveLength(5);
  for (const each of values) {
    const [, city = '', value = ''] = /^(.*) ([\da-f]+)$/.exec(each) ?? [];
    expect(value.endsWith(Buffer.from(city).toString('hex'))).toBe(true);
    expect(value.startsWith('00000000')).toBe(false);
  }
});

test('`highwater generate` leaves the cluster’s saved reassignment throttles unchanged', async () => {
  const file = join(directory.path, 'data/highwater/throttles.json');
  const remembered = JSON.stringify({ topics: { plain: [null, null] }, rates: { 1: '1000' } });
  writeFileSync(file, remembered);
  expect(await generate('plain', '--rate', '2', '--count', '5')).toMatchObject({ code: 0 });
  expect(readFileSync(file, 'utf8')).toBe(remembered);
});

test.each([
  [['_schemas', '--count', '1'], 2, '_schemas is an internal topic'],
  [['plain', '--count', '0'], 2, '--count must be at least 1'],
  [['plain', '--skew', 'hot'], 2, '--skew must be even, some, one, not "hot"'],
  [['plain', '--subject', 'nothing-value'], 1, 'nothing-value'],
  [['no-such-topic', '--count', '1'], 1, 'no-such-topic'],
  [['plain', '--schema', '/no/such/file'], 2, '--schema: '],
])('generate rejects the arguments %j', async (args, code, message) => {
  expect(await generate(...args)).toMatchObject({ code, stderr: expect.stringContaining(message) });
});

test.each(['--schema', '--template'])('generate refuses a %s file that is larger than 8 MB', async (option) => {
  const file = join(directory.path, 'large.json');
  writeFileSync(file, `{"description":"${'x'.repeat(8 * 1024 * 1024)}"}`);
  expect(await generate('plain', option, file, '--count', '1')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('is too large: a schema or template can have at most 8 MB'),
  });
});

test('--allow-internal writes to an internal topic', async () => {
  const before = await valuesOf('_schemas');
  expect(await generate('_schemas', '--count', '1', '--allow-internal')).toMatchObject({ code: 0 });
  expect(await valuesOf('_schemas')).toHaveLength(before.length + 1);
});
