// Tests how `produce` chooses a subject, a codec, the branch of a union and the partition of a tombstone.

import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { eventually, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { createCommandRunner, type CommandRunner } from '../../support/terminal-commands.ts';
import { createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';

let cluster: TestCluster;
let run: CommandRunner;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry');
  run = createCommandRunner('--data', cluster.ready.dataDir);
});
afterAll(() => cluster.down());

/** Runs a command that must succeed. */
async function succeed(...args: Parameters<CommandRunner>) {
  const result = await run(...args);
  expect(result.code, result.stderr).toBe(0);
  return result;
}
const schemaOf = (doc: string) =>
  JSON.stringify({ type: 'record', name: 'Doc', doc, fields: [{ name: 'id', type: 'int' }] });

test('produce names a subject that it does not use, and --subject encodes with it', async () => {
  await succeed('topic create docs --partitions 1');
  await succeed('schema register docs-Doc -', { stdin: schemaOf('first') });
  expect((await succeed('produce docs --value {"id":1}')).stderr).toContain('the registry has docs-Doc. --subject');
  expect((await succeed('produce docs --subject docs-Doc --value {"id":2}')).stdout).toContain('encoded with docs-Doc');
  const [plain, encoded] = (await succeed('consume docs --json')).stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line).value);
  expect([plain, Buffer.from(encoded.base64, 'base64').toString('hex')]).toEqual([{ id: 1 }, '000000000104']);
  const misspelled = await run('produce docs --subject docs-Dog --value {"id":3}');
  expect(misspelled).toMatchObject({ code: 1, stderr: expect.stringContaining('no subject docs-Dog') });
});

test('produce warns when librdkafka would put the key of a tombstone in another partition', async () => {
  await succeed('topic create users --partitions 3');
  // kcat writes the key user-0 to partition 2 of 3.
  const { stdout, stderr } = await succeed('produce users --key user-0 --tombstone');
  expect([stdout, stderr]).toEqual([expect.stringContaining('users-1'), expect.stringContaining('to partition 2')]);
  expect((await succeed('produce users --key user-0 --tombstone --partition 2')).stderr).toBe('');
});

test('produce warns about a tombstone if the key schema has changed, and its advice keeps the stored key', async () => {
  await succeed('topic create keyed --partitions 1');
  await succeed('schema register keyed-key -', { stdin: schemaOf('second') });
  expect((await succeed('produce keyed --key {"id":1} --tombstone')).stderr).toBe('');
  await succeed('schema register keyed-key -', { stdin: schemaOf('third') });
  const stored = JSON.parse((await succeed('consume keyed --json')).stdout);
  expect((await succeed('produce keyed --key {"id":1} --tombstone')).stderr).toContain('latest version of keyed-key');
  await succeed('produce keyed --keep-partitions', { stdin: JSON.stringify({ ...stored, value: null }) });
  expect(JSON.parse((await succeed('consume keyed --json --last 1')).stdout).key).toEqual(stored.key);
});

test('kafkajs reads the records of produce and generate without a codec package', async () => {
  await succeed('topic create plain --partitions 1');
  await succeed('produce plain --value {"id":1}');
  await succeed('schema register plain-value -', { stdin: schemaOf('plain') });
  await succeed('generate plain --count 2');
  expect(await readAllRecords(createKafkaJsClient(cluster.ready.bootstrap), 'plain')).toHaveLength(3);
});

test('a record that fits only with lz4 is still written', async () => {
  await succeed('topic create distant --partitions 1 --config max.message.bytes=38000');
  const random = seededRandom('distant', 1);
  const value = Array.from({ length: 33_000 }, () => random.below(36).toString(36))
    .join('')
    .repeat(2);
  expect((await run(['produce', 'distant', '--compression', 'gzip'], { stdin: value })).stderr).toContain(
    'MESSAGE_TOO_LARGE',
  );
  await succeed('produce distant', { stdin: value });
});

test('a record that is too large without compression is written with gzip, unless --compression names a codec', async () => {
  await succeed('topic create large --partitions 1 --config max.message.bytes=60000');
  const random = seededRandom('large', 1);
  const value = Array.from({ length: 100_000 }, () => random.below(10)).join('');
  const refused = await run(['produce', 'large', '--compression', 'lz4', '--value', value]);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('MESSAGE_TOO_LARGE') });
  await succeed(['produce', 'large', '--value', value]);
  await succeed(['produce', 'large', '--compression', 'zstd', '--value', value]);
  expect((await succeed('consume large')).stdout).toBe(`${value}\n${value}\n`);
});

test('consume names the branch of a union only where it is needed, so that --reencode writes the same bytes', async () => {
  const event = (name: string, field: string) => ({ type: 'record', name, fields: [{ name: field, type: 'int' }] });
  const branches = [
    event('Paid', 'id'),
    event('Refunded', 'id'),
    event('Sent', 'box'),
    'int',
    'long',
    'double',
    'string',
    'bytes',
  ];
  const values = [
    '{"Paid":{"id":1}}',
    '{"Refunded":{"id":1}}',
    '{"box":1}',
    '5',
    '{"long":5}',
    '{"double":5}',
    '"0x01"',
    '{"bytes":"0x01"}',
    '{"double":"NaN"}',
  ];
  await succeed('topic create payments --partitions 1');
  await succeed('schema register payments-value -', { stdin: JSON.stringify(branches) });
  await succeed('produce payments --format lines', { stdin: values.join('\n') });
  expect((await succeed('consume payments')).stdout.trim().split('\n')).toEqual(values);
  const stdin = (await succeed('consume payments --json')).stdout;
  await succeed('produce payments --reencode', { stdin });
  await succeed('produce payments', { stdin });
  const lines = (await succeed('consume payments --json')).stdout.trim().split('\n');
  const stored = lines.map((line) => JSON.parse(line).value.base64);
  const originals = stored.slice(0, values.length);
  expect(stored).toEqual([...originals, ...originals, ...originals]);
});

test.each([
  // fastavro wrote the long 5, the double 5.0, the byte 01 and the double NaN.
  ['union', ['040a', '060000000000001440', '0a0201', '06000000000000f87f']],
  ['doc', [expect.stringMatching(/0401ff$/)]],
])('the records of %s.avro keep their bytes', async (name, expected) => {
  const path = (extension: string) => fileURLToPath(new URL(`avro-files/${name}.${extension}`, import.meta.url));
  await succeed(`topic create ${name} --partitions 1`);
  await succeed(['schema', 'register', `${name}-value`, path('avsc')]);
  await succeed(['produce', name, '--file', path('avro')]);
  const lines = (await succeed(`consume ${name} --json`)).stdout.trim().split('\n');
  expect(lines.map((line) => Buffer.from(JSON.parse(line).value.base64, 'base64').toString('hex', 5))).toEqual(
    expected,
  );
});

test("produce reads the console consumer's headers, and warns when it writes null as text", async () => {
  await succeed('topic create console --partitions 1');
  const stamp = `CreateTime:${Date.now()}`;
  const stdin = `${stamp}\ttrace:a1\tk1\t{"n":1}\n${stamp}\ttrace:a3\tk1\tnull\n`;
  expect(await run('produce console', { stdin })).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('add --console-headers yes|no'),
  });
  await succeed('produce console --console-headers yes', { stdin });
  const lines = (await succeed('consume console --json')).stdout.trim().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { headers: { trace: 'a1' }, key: 'k1', value: { n: 1 } },
    { headers: { trace: 'a3' }, key: 'k1', value: null },
  ]);
  const { stderr } = await succeed('produce console', { stdin: 'k1\t{"n":1}\nk2\t{"n":2}\nk1\tnull\n' });
  expect(stderr).toContain('the value on line 3 is written as the text "null"');
});

test('produce reports a key column that first appears after a pause in the pipe', async () => {
  await succeed('topic create late --partitions 1');
  async function* input(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('{"a":1}\n');
    await eventually('the first record is written', async () => (await succeed('consume late')).stdout !== '');
    yield Buffer.from('{"id":"x","a":2}\n');
  }
  expect((await succeed('produce late', { input })).stderr).toContain('line 2 has "id", but the first rows did not');
});

test("produce writes nothing until --avro-json decides whether decimals are in Avro's JSON encoding", async () => {
  const decimal = { type: 'bytes', logicalType: 'decimal', precision: 8, scale: 2 };
  const schema = { type: 'record', name: 'P', fields: [{ name: 'price', type: ['null', decimal] }] };
  await succeed('topic create prices --partitions 1');
  await succeed('schema register prices-value -', { stdin: JSON.stringify(schema) });
  const stdin = '{"price": "2"}\n{"price": {"bytes": "17"}}\n{"price": "\\u0007\\u00cf"}\n';
  expect(await run('produce prices', { stdin })).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/line 1.*where it means 0\.50; add --avro-json yes/),
  });
  await succeed('produce prices --avro-json yes', { stdin });
  await succeed('produce prices --avro-json no', { stdin: '{"price": "2"}\n' });
  await succeed('produce prices', { stdin: '{"price": "3.5"}\n{"price": 4}\n' });
  await succeed('produce prices --value {"price":"5"}');
  const prices = (await succeed('consume prices')).stdout.match(/[\d.]+/g);
  expect(prices).toEqual(['0.50', '125.99', '19.99', '2.00', '3.50', '4.00', '5.00']);
});

test('produce warns when a text tombstone misses a Long key, and its advice deletes the record', async () => {
  await succeed('topic create longs --partitions 1');
  await succeed('produce longs', { stdin: '{"key":{"base64":"AAAAAAAAACo="},"value":"v"}\n' });
  const { stderr } = await succeed('produce longs --key 42 --tombstone');
  expect(stderr).toContain('whose key is the Long 42');
  await succeed('produce longs --partition 0', { stdin: /\{.*\}/.exec(stderr)?.[0] ?? '' });
  expect((await succeed('produce longs --key 42 --tombstone')).stderr).toBe('');
});

test('produce warns when a tombstone misses a record that was written before partitions were added', async () => {
  await succeed('topic create grown --partitions 1');
  await succeed('produce grown --key user-1 --value v');
  await succeed('topic alter grown --partitions 6 --yes');
  expect((await succeed('produce grown --key user-1 --tombstone')).stderr).toContain('again with --partition 0');
  expect((await succeed('produce grown --key user-1 --tombstone --partition 0')).stderr).toBe('');
});

test('produce names a subject of RecordNameStrategy, except for a topic of plain values', async () => {
  for (const topic of ['typed', 'untyped']) await succeed(`topic create ${topic} --partitions 1`);
  await succeed('schema register shop.Doc -', { stdin: schemaOf('record name') });
  await succeed('produce typed --subject shop.Doc --value {"id":1}');
  expect((await succeed('produce typed --value {"id":2}')).stderr).toContain('the registry has shop.Doc. --subject');
  expect((await succeed('produce untyped --value {"id":1}')).stderr).toContain('shop.Doc');
  expect((await succeed('produce untyped --value {"id":2}')).stderr).toBe('');
});

test('produce encodes with the chosen versions, and refuses a version that does not exist', async () => {
  await succeed('topic create versions --partitions 1');
  const register = async (part: string, doc: string) =>
    JSON.parse((await succeed(`schema register versions-${part} - --json`, { stdin: schemaOf(doc) })).stdout).id;
  const ids = [await register('key', 'old key'), await register('value', 'old value')];
  for (const part of ['key', 'value']) await register(part, 'new');
  await succeed('produce versions --key {"id":1} --value {"id":1} --schema-version 1 --key-schema-version 1');
  expect((await run('produce versions --value {"id":1} --schema-version 3')).code).toBe(1);
  const { key, value } = JSON.parse((await succeed('consume versions --json')).stdout);
  expect([key, value].map(({ base64 }) => Buffer.from(base64, 'base64').readInt32BE(1))).toEqual(ids);
});

test('a refused schema names the import that needs a reference, or the new field inside a union', async () => {
  const stdin = 'syntax = "proto3"; import "buyer.proto"; message Sale { Buyer buyer = 1; }';
  const { stderr } = await run('schema register sales -', { stdin });
  expect(stderr).toContain('--reference buyer.proto=SUBJECT:VERSION');
  const item = (...fields: object[]) => ({ stdin: JSON.stringify(['null', { type: 'record', name: 'Item', fields }]) });
  await succeed('schema register carts -', item());
  const { stdout } = await run('schema check carts -', item({ name: 'price', type: 'int' }));
  expect(stdout).toContain('field "price" has no default');
});
