import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { decodeWithSchema } from '../../serde/decoders/registry-decoder.ts';
import type { InputSchema } from '../running/drill-environment.ts';
import { createRecordEncoder } from './input/input-records.ts';
import { buildCommand } from './placeholders.ts';
import { createProgramPlan, type ProgramUnderTestSettings } from './program-plan.ts';
import { createRecordIdGenerator, type RecordIdGenerator } from './input/record-ids.ts';

const noSettings = { env: {}, directory: null };
const record = `{"name":"O'Neil  & $(echo x) \`echo y\` *"}`;

test('fills {name} placeholders in env values, but leaves dollar-prefixed variables and unknown names unchanged', () => {
  const plan = { env: { BROKERS: '{bootstrap}', OWN: '${port} {constructor}' }, directory: null };
  expect(buildCommand(['service', '--port={port}'], plan, { bootstrap: 'b:1', port: '80' })).toMatchObject({
    command: ['service', '--port=80'],
    env: { BROKERS: 'b:1', OWN: '${port} {constructor}', HIGHWATER_PORT: '80' },
  });
});

test('gives a program the address in the variables of `highwater run`, unless its plan sets them', () => {
  const plan = { env: { SPRING_KAFKA_BOOTSTRAP_SERVERS: 'own:2' }, directory: null };
  const { env } = buildCommand(['service'], plan, { bootstrap: 'b:1' });
  expect(env).toMatchObject({ KAFKA_BOOTSTRAP_SERVERS: 'b:1', SPRING_KAFKA_CONSUMER_BOOTSTRAP_SERVERS: 'own:2' });
  expect(env).not.toHaveProperty('SCHEMA_REGISTRY_URL');
});

test.skipIf(process.platform === 'win32').each(['{record}', '"{record}"', "'{record}'", '"$(printf %s {record})"'])(
  'the placeholder %s reaches a shell command as a single literal argument',
  (word) => {
    const { command, env } = buildCommand(['/bin/sh', '-c', `printf '<%s>' ${word}`], noSettings, { record });
    expect(execFileSync('/bin/sh', command.slice(1), { env, encoding: 'utf8' })).toBe(`<${record}>`);
  },
);

test('passes placeholder values with special characters to cmd.exe as !NAME! variables', () => {
  expect(
    buildCommand(['cmd.exe', '/c', 'post {record} "{record}" {id}'], noSettings, { record: '"a"&b', id: '7' }),
  ).toMatchObject({
    command: ['cmd.exe', '/v:on', '/c', 'post "!HIGHWATER_RECORD_ESCAPED!" "!HIGHWATER_RECORD_ESCAPED!" 7'],
    env: { HIGHWATER_RECORD_ESCAPED: '\\"a\\"&b' },
  });
});

const firstIds = (idOf: RecordIdGenerator): string[] => [idOf(1, null), idOf(2, null)];

test.each([
  ['text', /^record-\d+$/],
  ['uuid', /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/],
  ['integer', /^[1-9]\d+$/],
] as const)('record ids in the %s format do not repeat those generated earlier', (kind, form) => {
  const first = firstIds(createRecordIdGenerator(kind, 1_800_000_000_000, []));
  const second = firstIds(createRecordIdGenerator(kind, 1_800_000_000_001, first));
  expect(new Set([...first, ...second]).size).toBe(4);
  for (const id of second) expect(id).toMatch(form);
});

test.each([0, 6_999_000, 1_800_000_123_456])(
  'the numeric part of a text record id fits in 32 bits when the clock reads %i',
  (wallMs) => {
    const digits = Number(createRecordIdGenerator('text', wallMs, [])(99_999, null).slice('record-'.length));
    expect(digits).toBeLessThan(2 ** 31);
    expect(digits % 100_000).toBe(99_999);
  },
);

test('a resent record gets a new id with the same remainders as the original, such as id % 10', () => {
  const idOf = createRecordIdGenerator('integer', 1_800_000_000_000, []);
  const ids = [idOf(16, null), idOf(17, 16), idOf(18, 16)].map(Number);
  expect(new Set(ids).size).toBe(3);
  for (const id of ids) expect([id % 10, id % 15, id % 100_000]).toEqual([6, 1, 16]);
});

test('does not reuse a record id that appears inside the key of an existing record', () => {
  const earlier = createRecordIdGenerator('text', 0, [])(1, null);
  expect(createRecordIdGenerator('text', 0, [`eu:${earlier}:v1`])(1, null)).not.toBe(earlier);
});

test('sequential ids start at record-00001, and createRecordIdGenerator throws if an earlier run used such ids', () => {
  expect(firstIds(createRecordIdGenerator('sequential', 5, ['record-300001']))).toEqual([
    'record-00001',
    'record-00002',
  ]);
  expect(() => createRecordIdGenerator('sequential', 5, ['record-00007'])).toThrow('record-00007 from an earlier run');
});

function roundTrip(
  kind: InputSchema['kind'],
  text: string,
  settings: Partial<ProgramUnderTestSettings>,
  id: string,
): unknown {
  const value = { subject: 'orders-value', id: 5, kind, text, message: null };
  const encode = createRecordEncoder(createProgramPlan('program', { ...settings, command: [] }), { key: null, value });
  return JSON.parse(decodeWithSchema({ ...value, version: 1 }, encode({ id, number: 3, partition: 0 }).value).text);
}

const avro = (idType: unknown): string =>
  JSON.stringify({
    type: 'record',
    name: 'Order',
    fields: [
      { name: 'id', type: idType },
      { name: 'city', type: 'string' },
    ],
  });

test('the default template sets the id field of an Avro value and generates the remaining fields', () => {
  expect(roundTrip('AVRO', avro('string'), {}, 'record-1')).toEqual({ id: 'record-1', city: expect.any(String) });
  expect(roundTrip('AVRO', avro('int'), { ids: 'integer' }, '17')).toMatchObject({ id: 17 });
  expect(roundTrip('AVRO', avro('string'), { ids: 'integer' }, '17')).toMatchObject({ id: '17' });
});

test('a template overrides fields of Protobuf and JSON Schema values', () => {
  const settings = { record: '{"ref":"{id}"}' };
  const proto = 'syntax = "proto3"; message Order { string ref = 1; string city = 2; }';
  const json =
    '{"type":"object","required":["ref","city"],"properties":{"ref":{"type":"string"},"city":{"type":"string"}}}';
  expect(roundTrip('PROTOBUF', proto, settings, 'a')).toMatchObject({ ref: 'a' });
  expect(roundTrip('JSON', json, settings, 'a')).toEqual({ ref: 'a', city: expect.any(String) });
});

test("throws if a record's id does not match the type of the schema's id field", () => {
  expect(() => roundTrip('AVRO', avro('int'), {}, 'record-1')).toThrow('does not match the schema orders-value: id');
});
