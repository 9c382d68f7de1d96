// Tests the CLI's client commands, such as `produce` and `consume`, on a real cluster. Most commands run inside the
// test's process.

import { isAscii } from 'node:buffer';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { run as completeNames } from '../../../app/cli/complete-names.ts';
import { runAndCaptureOutput } from '../../../app/cli/console.test-kit.ts';
import { connectInProcess } from '../../../app/cli/in-process.ts';
import { readRecords } from '../../../app/cli/mcp/find-records.ts';
import type { EndpointHandlers } from '../../../main/contract/host.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { RecordPacker } from '../../../main/serde/records/packed-records.ts';
import { randomRecord } from '../../../main/serde/records/records.test-data.ts';
import {
  authorizerConfig,
  cliPath,
  eventually,
  runHighwaterCli,
  longTimeouts,
  TestCluster,
} from '../../support/cluster.ts';
import { serveJson } from '../../support/loopback-http.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import { createTestMessageHandlers, readPartition } from '../../support/messages.ts';
import { createCommandRunner, type CommandRunner } from '../../support/terminal-commands.ts';

const orderSchema = '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}';
let cluster: TestCluster;
let run: CommandRunner;
let direct: ReturnType<typeof createTestMessageHandlers>;

beforeAll(async () => {
  const settings = [authorizerConfig, 'offsets.topic.num.partitions=1', 'transaction.state.log.num.partitions=1'];
  const configs = settings.flatMap((setting) => ['--config', setting]);
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry', ...configs);
  run = createCommandRunner('--data', cluster.ready.dataDir);
  direct = createTestMessageHandlers(cluster);
});

afterAll(async () => {
  direct.close();
  await cluster.down();
});

/** Runs a command that must succeed, and returns its output. */
async function output(...args: Parameters<CommandRunner>): Promise<string> {
  const { code, stdout, stderr } = await run(...args);
  expect(code, stderr).toBe(0);
  return stdout;
}
const json = async (line: string): Promise<unknown> => JSON.parse(await output(`${line} --json`));
const values = async (line: string): Promise<string> => (await output(`consume ${line}`)).replaceAll('\n', ' ').trim();

test.each([1, 2, 3])('piping consume --json into produce copies random records exactly (seed %i)', async (seed) => {
  const random = seededRandom('terminal', seed);
  const [source, copy] = [`source-${seed}`, `copy-${seed}`];
  const timestamps = 'message.timestamp.after.max.ms=9223372036854775807';
  for (const topic of [source, copy])
    await output(`topic create ${topic} --partitions 2 --config retention.ms=-1 --config ${timestamps}`);
  const packer = new RecordPacker();
  for (let index = 0; index < 150; index++) {
    const record = randomRecord(random);
    // Replace negative timestamps with −1, which means "no timestamp".
    packer.add({ ...record, partition: index % 2, timestamp: Number(record.timestamp) < 0 ? -1 : record.timestamp });
  }
  const records = Buffer.from(packer.take()).toString('base64');
  expect(await direct.messages['messages.import']({ topic: source, records, firstTold: 0 })).toMatchObject({
    written: 150,
  });

  const { bytes } = await run(`consume ${source} --json`);
  const pieces = new PassThrough({ objectMode: true });
  for (let at = 0; at < bytes.length;) pieces.write(bytes.subarray(at, (at += 1 + random.below(20_000))));
  await output(`produce ${copy} --keep-partitions`, { input: () => pieces.end() });

  const stored = async (topic: string) => {
    const positions = [0, 1].map((partition) => ({ partition, offset: 0 }));
    const query = { until: [], limit: 1000, scanMax: 1000, waitMs: 0, text: '', expression: '', control: false };
    const read = await direct.messages['messages.read']({
      ...query,
      topic,
      positions,
      isolation: 'read_committed',
      previewBytes: 2 ** 30,
    });
    expect(read.messages.filter(({ batch }) => batch.producerId >= 0)).toHaveLength(150);
    return read.messages.map(({ partition, offset, timestamp, key, value, headers }) => ({
      partition,
      offset,
      timestamp,
      key,
      value,
      headers,
    }));
  };
  expect(await stored(copy)).toEqual(await stored(source));
});

test('consume selects records by offset, time, count and filter, and --last counts across all partitions', async () => {
  await output('topic create ranges --partitions 3 --config retention.ms=-1');
  const lines = Array.from({ length: 9 }, (_, n) =>
    JSON.stringify({ partition: n % 3, offset: 0, timestamp: `2020-01-0${n + 1}T00:00:00Z`, key: null, value: { n } }),
  );
  await output('produce ranges --keep-partitions', { stdin: lines.join('\n') });
  const numbers = async (options: string) => (await values(`ranges ${options}`)).replaceAll(/\D/g, '');
  expect(await numbers('--last 2')).toBe('78');
  expect(await numbers('--last 2 --filter value.n<4')).toBe('23');
  expect(await numbers('--count 4')).toBe('0123');
  expect(await numbers('--from 1 --until 2')).toBe('345');
  expect(await numbers('--from 2020-01-03T00:00Z --until 2020-01-05T00:00Z')).toBe('23');
  expect(await numbers('--partition 1 --until 1h')).toBe('147');
  expect(await numbers('--from latest')).toBe('');

  const { request } = connectInProcess({
    handlers: direct.messages as EndpointHandlers,
    subscribe: () => () => undefined,
  });
  const query = { topic: 'ranges', count: 1, expression: '', partition: 2 };
  expect((await readRecords(request, { ...query, offset: 1 })).records).toMatchObject([{ value: '{"n":5}' }]);
  expect((await readRecords(request, { ...query, time: '2020-01-07' })).records).toMatchObject([{ value: '{"n":8}' }]);
});

test.each([
  ['consume ranges --from 999', 1, 'offset 999 is beyond the end of ranges'],
  ['consume ranges --partition 3', 1, 'ranges has no partition 3'],
  ['consume ranges --filter value.n<', 2, '--filter: '],
  ['consume ranges --from 2 --until 1', 2, '--until is before --from'],
  ['consume ranges --from @1767225600', 2, 'write @1767225600000'],
  ['consume ranges --until 1767225600000', 2, 'write @1767225600000'],
  ['consume typo', 1, 'there is no topic typo'],
  ['produce typo --value a', 1, 'there is no topic typo'],
  ['topic describe typo', 1, 'there is no topic typo'],
  ['group describe typo', 1, 'there is no group typo'],
  ['topic delete _schemas --yes', 2, '--allow-internal'],
])('the command "%s" fails and creates nothing', async (line, code, message) => {
  expect(await run(line)).toMatchObject({ code, stdout: '', stderr: expect.stringContaining(message) });
  expect(await output('topic list')).not.toContain('typo');
});

test('consume exits when a partition ends in a transaction marker, and --last counts only committed records', async () => {
  await output('topic create ledger --partitions 1');
  const producer = createKafkaJsClient(cluster.ready.bootstrap).producer({
    transactionalId: 'ledger',
    idempotent: true,
  });
  await producer.connect();
  for (const value of ['a', 'b', 'aborted']) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: 'ledger', messages: [{ value }] });
    await (value === 'aborted' ? transaction.abort() : transaction.commit());
  }
  await producer.disconnect();
  expect(await values('ledger')).toBe('a b');
  expect(await values('ledger --last 2')).toBe('a b');
  expect(await values('ledger --uncommitted')).toBe('a b aborted');
  const { request } = connectInProcess({
    handlers: direct.messages as EndpointHandlers,
    subscribe: () => () => undefined,
  });
  const { records } = await readRecords(request, { topic: 'ledger', count: 1, expression: '' });
  expect(records).toMatchObject([{ value: 'b' }]);
});

test('produce writes each input line immediately, and consume --follow prints the new records', async () => {
  await output('topic create live --partitions 1');
  const input = new PassThrough();
  let printed = '';
  const write = (bytes: Uint8Array) => Promise.resolve(Boolean((printed += Buffer.from(bytes).toString())));
  const consumed = output('consume live --follow --count 2', { write, isOutputTerminal: true });
  const produced = output('produce live', { input: () => input, isInputTerminal: true });
  input.write('first\n');
  await eventually('the first record is printed', () => printed === 'first\n');
  input.end('\u001b[2J\n');
  await Promise.all([consumed, produced]);
  expect(printed).toBe('first\n\\u001b[2J\n');
});

test('produce accepts a --key-column that first appears late in a file, and rejects one that no row has', async () => {
  await output('topic create late-key --partitions 1');
  const file = join(cluster.ready.dataDir, 'late-key.jsonl');
  writeFileSync(file, `${JSON.stringify({ text: 'x'.repeat(20_000) })}\n`.repeat(60) + '{"id":"a"}\n');
  expect((await run(`produce late-key --file ${file} --key-column di`)).stderr).toContain('the input has no "di"');
  await output(`produce late-key --file ${file} --key-column id`);
  const keys = (await readPartition(direct.messages, 'late-key')).map(({ key }) => key && Buffer.from(key).toString());
  expect(keys).toEqual([...Array.from({ length: 60 }, () => null), 'a']);
});

test('produce keeps tombstones, empty values and "null" distinct, reads gzipped CSV, and exits with code 1 if a record fails', async () => {
  await output('topic create mixed --partitions 1');
  for (const value of ['--tombstone', '--value=', '--value=null']) await output(`produce mixed --key k ${value}`);
  await output('produce mixed --header h=1 --header h', { stdin: gzipSync('key,value\na,1\n') });
  const partly = await run('produce mixed --json', { stdin: '{"n":1}\n{"n":\n{"n":3}\n' });
  expect([partly.code, JSON.parse(partly.stdout)]).toMatchObject([
    1,
    { written: 2, failed: 1, problems: [{ line: 2 }] },
  ]);
  expect((await run('produce mixed --key-column kye', { stdin: 'key,value\na,1\n' })).stderr).toContain('has no "kye"');
  const records = await readPartition(direct.messages, 'mixed');
  expect(records.map(({ value }) => value && Buffer.from(value).toString())).toEqual([
    null,
    '',
    'null',
    '1',
    '{"n":1}',
    '{"n":3}',
  ]);
  expect(records[3]?.headers.map(({ key, value }) => [key, value?.length])).toEqual([
    ['h', 1],
    ['h', undefined],
  ]);
  expect((await run('consume mixed')).stderr).toContain('1 null value printed as an empty line');
});

test('`produce`, `consume` and `generate` use the schemas that `schema register` stored', async () => {
  await output('topic create orders --partitions 1');
  await output('schema register orders-value -', { stdin: orderSchema });
  await output('schema register orders-key -', { stdin: '"string"' });
  expect(await json('schema list')).toMatchObject([
    { subject: 'orders-key', id: 2 },
    { subject: 'orders-value', version: 1 },
  ]);
  expect(await output('schema get orders-value')).toBe(`${orderSchema}\n`);
  expect(await json('schema get --id 2')).toMatchObject({ subject: 'orders-key' });
  const incompatible = await run('schema check orders-value -', { stdin: orderSchema.replace('long', 'string') });
  expect(incompatible).toMatchObject({ code: 1, stdout: expect.stringContaining('Incompatible with version 1') });

  await output('produce orders --key a --value {"id":9007199254740993}');
  expect(await run('produce orders --value {"id":"x"}')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('orders-value'),
  });
  await output('produce orders', { stdin: await output('consume orders --json') });
  expect(await values('orders')).toBe('{"id":9007199254740993} {"id":9007199254740993}');
  const foreign = await run('produce orders', { stdin: '{"key":null,"value":{"base64":"AAAAAGMC"}}' });
  expect(foreign.stderr).toContain('schema 99, which this registry does not have');

  await output('generate orders --count 1 --key-subject orders-key');
  const keys = (await readPartition(direct.messages, 'orders')).map(({ key }) =>
    Buffer.from(key ?? []).toString('hex', 0, 5),
  );
  expect(keys).toEqual(['0000000002', '0000000002', '0000000002']);
  expect((await run('generate orders --count 1')).stderr).toContain('keys are plain text');
  const withoutRegistry = await createCommandRunner('--bootstrap', cluster.ready.bootstrap)('consume orders');
  expect(withoutRegistry.stderr).toContain('records not decoded');
  const refusing = await serveJson(() => ({ status: 401 }));
  const withRefusingRegistry = createCommandRunner('--bootstrap', cluster.ready.bootstrap, '--registry', refusing);
  expect(await withRefusingRegistry('consume orders --filter value=="none"')).toMatchObject({ code: 1, stdout: '' });
});

test('`consume` and `search` count the Protobuf records that lack their message index, on standard error', async () => {
  await output('topic create unindexed --partitions 1');
  await output('schema register unindexed-value - --type protobuf', {
    stdin: 'syntax = "proto3"; message Item { int32 qty = 1; }',
  });
  await output('produce unindexed --value {"qty":7}');
  const [whole] = await readPartition(direct.messages, 'unindexed');
  const bytes = Buffer.from(whole?.value ?? []);
  const base64 = Buffer.concat([bytes.subarray(0, 5), bytes.subarray(6)]).toString('base64');
  await output('produce unindexed', { stdin: `${JSON.stringify({ key: null, value: { base64 } })}\n`.repeat(2) });
  const note =
    '2 records decoded despite a defect. The message index after the schema id is missing, so Confluent’s deserializers will refuse such a record.';
  const printed = await run('consume unindexed');
  expect(printed).toMatchObject({ code: 0, stdout: '{"qty":7}\n'.repeat(3) });
  expect(printed.stderr.trim()).toBe(`highwater: ${note}`);
  for (const line of ['consume unindexed --json', 'search qty --topic unindexed'])
    expect(await run(line)).toMatchObject({ code: 0, stderr: expect.stringContaining(note) });
  expect((await run('consume unindexed --count 1')).stderr).toBe('');
});

test('produce rejects an input record whose "base64" and "decoded" fields disagree, unless --reencode is given', async () => {
  for (const topic of ['payments', 'schemaless']) await output(`topic create ${topic} --partitions 1`);
  await output('schema register payments-value -', { stdin: orderSchema.replace('"id"', '"cents"') });
  // The value's "base64" field encodes {"id":1}, which does not match its "decoded" field. The bytes refer to schema id
  // 1, which an earlier test registered.
  const stdin = '{"key":null,"value":{"base64":"AAAAAAEC","decoded":{"cents":9007199254740993}}}';
  for (const topic of ['payments', 'schemaless']) {
    const rejected = await run(`produce ${topic}`, { stdin });
    expect(rejected).toMatchObject({ code: 1, stderr: expect.stringContaining('differs from "decoded"') });
  }
  expect((await run('produce schemaless --reencode', { stdin })).stderr).toContain('needs the subject');
  await output('produce payments --reencode', { stdin });
  const rounded = JSON.stringify(JSON.parse(await output('consume payments --json')));
  expect(await output('produce payments', { stdin: rounded })).not.toContain('encoded with');
  expect(await values('payments')).toBe('{"cents":9007199254740993} {"cents":9007199254740993}');
});

test.each([
  ['{"key":"a","value":1,"timestamp":"2020-01-01T00:00:00Z"}', 'older than the retention of schemaless (7 d)'],
  ['{"key":"a","value":1,"unit":"m"}', 'not written: unit'],
  ['caf\u00e9\n', 'read as Windows-1252'],
])('produce succeeds with a warning for the input %j', async (text, warning) => {
  const result = await run('produce schemaless', { stdin: Buffer.from(text, 'latin1') });
  expect(result).toMatchObject({ code: 0, stderr: expect.stringContaining(warning) });
});

test('topic alter changes only the given configs, and destructive changes require confirmation', async () => {
  await output('topic create settings --partitions 1 --config retention.ms=60000');
  expect(await json('topic create settings --if-not-exists')).toMatchObject({ created: false });
  await output('topic alter settings --config max.message.bytes=2000');
  for (const line of ['alter settings --config retention.ms=1', 'alter settings --partitions 2', 'delete settings']) {
    expect(await run(`topic ${line}`)).toMatchObject({ code: 2, stderr: expect.stringContaining('add --yes') });
    expect((await run(`topic ${line}`, { ask: () => Promise.resolve('') })).code).toBe(2);
    expect(await json(`topic ${line} --dry-run --yes`)).toMatchObject({ dryRun: true });
  }
  expect(await json('topic describe settings')).toMatchObject({
    partitions: [{ partition: 0, leader: 1 }],
    configs: [
      { name: 'max.message.bytes', value: '2000' },
      { name: 'retention.ms', value: '60000' },
    ],
  });
  await output('topic delete settings', { ask: () => Promise.resolve('y') });
  expect(await output('topic list')).not.toContain('settings');
});

test('consume creates no group, and the group command lists, resets and deletes groups', async () => {
  expect(await json('group list')).toEqual([]);
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.setOffsets({ groupId: 'billing', topic: 'ranges', partitions: [{ partition: 0, offset: '2' }] });
  await admin.disconnect();
  expect((await run('group reset billing --to earliest')).code).toBe(2);
  expect(await json('group reset billing --shift=-1 --topic ranges --partition 0 --yes')).toMatchObject({
    partitions: [{ before: 2, after: 1, error: null }],
  });
  await output('group reset billing --topic ranges --to latest --yes');
  expect(await json('group describe')).toMatchObject([{ groupId: 'billing', members: [], totalLag: 0 }]);
  const words = ['group', 'delete', '--bootstrap', ...`"${cluster.ready.bootstrap}"`.split(/(:)/)];
  expect((await runAndCaptureOutput(completeNames, words)).stdout).toBe('billing\n');
  // An interrupted command is repeated with groups that it has already deleted.
  const repeated = await run('group delete gone billing --yes --json');
  expect(repeated.code).toBe(1);
  expect(JSON.parse(repeated.stdout)).toMatchObject({ deleted: ['billing'], refused: [{ groupId: 'gone' }] });
  expect(await json('group list')).toEqual([]);
});

test('topic alter warns before it adds partitions to an internal topic', async () => {
  expect(await output('topic alter __consumer_offsets --partitions 51 --dry-run')).toContain(
    'lose their committed offsets',
  );
});

test('acl remove keeps DENY ACLs unless --deny is given', async () => {
  const first = await run('acl add --principal ann --consumer --topic orders --group billing');
  expect(first).toMatchObject({ code: 0, stderr: expect.stringContaining('the first ACL for topic orders') });
  await output('acl add --principal ann --topic secret --operation read --deny --yes');
  expect(await json('acl list --principal User:ann')).toHaveLength(4);
  expect((await run('acl remove --yes')).code).toBe(2);
  const last = await run('acl remove --principal ann --yes');
  expect(last).toMatchObject({ code: 0, stderr: expect.stringContaining('the last ACL for') });
  expect(await json('acl list')).toMatchObject([{ permission: 'deny', resourceName: 'secret', operation: 'Read' }]);
});

test('acl add warns about an unknown principal type, and acl list names the patterns that also apply', async () => {
  const added = await run('acl add --principal svc:billing --topic shop. --prefix --operation read --deny --yes');
  expect(added.stderr).toContain('write --principal User:svc:billing');
  for (const topic of ['*', 'other']) await output(`acl add --principal bob --topic ${topic} --operation read`);
  const listed = await run('acl list --topic shop.a --json');
  expect(listed.stdout).toBe('[]\n');
  expect(listed.stderr).toMatch(/also apply.*\n.*\nUser:bob .* \* +literal.*\nsvc:billing .* shop\. +prefixed[^\n]*$/);
});

test('group reset creates a group, refuses an epoch time as an offset, and escapes the name', async () => {
  const reset = (...args: string[]) => run(['group', 'reset', 'new\nforged', '--topic', 'ranges', '--yes', ...args]);
  const nowMs = Date.now();
  expect(await reset('--to', `${nowMs}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`write @${nowMs}`),
  });
  expect(await reset('--to', 'earliest')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('creates the group'),
  });
  for (const line of ['group list', 'group describe']) expect(await output(line)).toMatch(/^new\\u000aforged/m);
  expect((await run('group reset typo --to earliest --yes')).stderr).toContain('there is no group typo');
});

test('group describe reports a group as caught up if only aborted records and markers remain', async () => {
  await output('topic create aborted --partitions 1');
  await output('group reset idle --topic aborted --to latest --yes');
  const producer = createKafkaJsClient(cluster.ready.bootstrap).producer({ transactionalId: 'tx', idempotent: true });
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'aborted', messages: Array.from({ length: 20 }, () => ({ value: 'bad' })) });
  await transaction.abort();
  await producer.disconnect();
  await eventually('the marker is written', async () => (await output('group describe idle')).includes('lag 21'));
  expect(await json('group describe idle')).toMatchObject([{ totalLag: 21, status: 'caught-up' }]);
});

test('consume finds the records of a period if timestamps are out of order, and --last follows offsets', async () => {
  await output('topic create late --partitions 1 --config retention.ms=-1');
  const lines = ['09:50', '09:20', '09:30'].map((value) =>
    JSON.stringify({ value, timestamp: `2020-12-27T${value}:00Z` }),
  );
  await output('produce late', { stdin: lines.join('\n') });
  const period = 'late --from 2020-12-27T09:15Z --until 2020-12-27T09:40Z';
  expect(await run(`consume ${period}`)).toMatchObject({
    stdout: '09:20\n09:30\n',
    stderr: expect.stringContaining('out of order'),
  });
  expect(await values(`${period} --filter value!="09:20"`)).toBe('09:30');
  expect(await values('late --last 1')).toBe('09:30');
});

test('produce writes a line that fits the schema as the value, and stops at an unclear tombstone', async () => {
  const stdin = '{"key":"theme","value":null,"owner":"ops"}\n';
  await output('topic create setting --partitions 1');
  expect(await run('produce setting', { stdin })).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--whole-row yes'),
  });
  const fields = Object.entries({ key: 'string', value: ['null', 'string'], owner: 'string' }).map(([name, type]) => ({
    name,
    type,
  }));
  await output('schema register setting-value -', {
    stdin: JSON.stringify({ type: 'record', name: 'Setting', fields }),
  });
  await output('produce setting', { stdin });
  await output('produce setting', { stdin: 'Settings\n\nKey,Value,Owner\nsize,12,ops\n' });
  expect(await output('consume setting')).toBe(`${stdin}{"key":"size","value":"12","owner":"ops"}\n`);
});

test('produce splits lines at --key-separator, and names that option if the separator is missing', async () => {
  await output('topic create colons --partitions 1');
  const stdin = 'k1:v1\nk2:v:2\n';
  expect(await run('produce colons --format keyed', { stdin })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('--key-separator'),
  });
  await output('produce colons --format keyed --key-separator :', { stdin });
  expect(await output('consume colons --json')).toMatch(/"key":"k1","value":"v1".*\n.*"key":"k2","value":"v:2"/);
});

test('produce warns about an exported schema id, with or without a registry that lacks it', async () => {
  const stdin = '{"key":null,"value":{"base64":"AAAAAGMC","decoded":{"id":1}}}';
  for (const runner of [run, createCommandRunner('--bootstrap', cluster.ready.bootstrap)])
    expect(await runner('produce schemaless', { stdin })).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('encoded with schema 99'),
    });
});

test('piping plain consume into produce keeps the number of records, or a warning gives the reason', async () => {
  const families = [
    ['[1,2,3]', '[4,5]', '[]', '[{"id":1},{"id":2}]'],
    ['plain', 'two words', '[INFO] started', '42', 'null', '# note'],
    ['{"n":1}', '{"n":1} {"n":2}', '{\n"n": 1\n}', '{"key":"k","value":null,"owner":"o"}'],
    ['key,value', 'a,1', 'b,"2', 'c,3"', ',', 'a\tb'],
    ['text', '', ' ', '\u00a0', 'a\rb', null],
  ];
  const reason = /line breaks|blank lines|empty line|format table|becomes one record|line \d+|header row/;
  await output('topic create plain-source --partitions 1');
  await output('topic create plain-copy --partitions 1');
  let [offset, exactCopies] = [0, 0];
  for (let seed = 0; seed < 30; seed++) {
    const random = seededRandom('plain-copy', seed);
    const pool = seed < 20 ? (families[seed % families.length] ?? []) : families.flat();
    const sent =
      seed === 0
        ? pool.slice(0, 3)
        : Array.from({ length: 1 + random.below(5) }, () => pool[random.below(pool.length)] ?? null);
    await output('produce plain-source', {
      stdin: sent.map((value) => JSON.stringify({ key: null, value })).join('\n'),
    });
    const consumed = await run(`consume plain-source --from ${offset}`);
    offset += sent.length;
    const produced = await run('produce plain-copy --json', { stdin: consumed.bytes });
    const isExact = produced.stdout.includes(`"written":${sent.length},`);
    if (isExact) exactCopies += 1;
    expect(isExact || (seed > 0 && reason.test(consumed.stderr + produced.stderr)), JSON.stringify(sent)).toBe(true);
  }
  expect(exactCopies).toBeGreaterThan(10);
});

test('consume --follow exits without an error when the downstream process closes the pipe', async () => {
  const child = spawn(process.execPath, [cliPath, 'consume', 'ranges', '--follow', '--data', cluster.ready.dataDir]);
  child.stdout.destroy();
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  expect([(await once(child, 'close'))[0], stderr]).toEqual([0, '']);
});

test.skipIf(process.platform === 'win32')('produce reports how many records it wrote before Ctrl-C', async () => {
  await output('topic create interrupted --partitions 1');
  const child = spawn(process.execPath, [cliPath, 'produce', 'interrupted', '--json', '--data', cluster.ready.dataDir]);
  let stdout = '';
  child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
  child.stdin.write('line\n'.repeat(14_000));
  await output('consume interrupted --follow --count 1');
  child.kill('SIGINT');
  expect(await once(child, 'close')).toEqual([null, 'SIGINT']);
  const written = (await values('interrupted')).split(' ').length;
  expect(JSON.parse(stdout)).toMatchObject({ written, unconfirmed: 0, stoppedBy: 'interrupted' });
});

test.each(['consume ranges', 'topic list'])('%s exits with code 1 if its output cannot be written', async (line) => {
  const readOnly = openSync(cliPath, 'r');
  const args = [cliPath, ...line.split(' '), '--data', cluster.ready.dataDir];
  const child = spawn(process.execPath, args, { stdio: ['ignore', readOnly, 'pipe'] });
  closeSync(readOnly);
  let stderr = '';
  child.stderr?.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  expect((await once(child, 'close'))[0]).toBe(1);
  expect(stderr).toMatch(/^highwater: the output could not be written: .*\n$/);
});

test('the CLI bundle contains only ASCII, because its launcher reads the file as Latin-1', () => {
  expect(isAscii(readFileSync(cliPath.replace(/\.js$/, '.cjs')))).toBe(true);
});

test('`highwater status --bootstrap` reports the cluster id and the brokers', async () => {
  const { stdout } = await runHighwaterCli('status', '--bootstrap', cluster.ready.bootstrap, '--json');
  expect(JSON.parse(stdout)).toMatchObject({
    clusterId: cluster.ready.clusterId,
    brokers: [{ alive: true, rss: null }],
  });
});

test('`schema get` finds an old version of a subject and lists all its version numbers', async () => {
  for (const symbols of [['A'], ['A', 'B'], ['A', 'B', 'C'], ['A', 'B', 'C', 'D']])
    await output('schema register grades-value -', { stdin: JSON.stringify({ type: 'enum', name: 'Grade', symbols }) });
  expect(await json('schema get grades-value --version 1')).toMatchObject({ version: 1, versions: [1, 2, 3, 4] });
  expect(await json('schema get grades-value')).toMatchObject({ version: 4, versions: [1, 2, 3, 4] });
  expect((await run('schema get grades-value --version 9')).stderr).toContain('has no version 9; it has 1, 2, 3, 4');
});
