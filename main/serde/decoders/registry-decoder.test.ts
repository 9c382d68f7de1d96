import { expect, test } from 'vitest';
import { findSchemaHeader, withRegistrySchemas, type RegisteredSchema } from './registry-decoder.ts';
import { decoderNamed } from './schema-decoders.ts';

const schema = (kind: RegisteredSchema['kind'], text: string): RegisteredSchema => ({
  kind,
  text,
  subject: 'orders-value',
  version: 2,
});
const schemas = new Map([
  [
    1,
    schema(
      'AVRO',
      '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"note","type":"string"}]}',
    ),
  ],
  [2, schema('PROTOBUF', 'syntax = "proto3"; message A { int32 n = 1; }\nmessage B { string s = 1; }')],
  [3, schema('JSON', '{"type":"object"}')],
  [4, schema('PROTOBUF', 'syntax = "proto3"; message Person { int64 id = 1; string email = 2; }')],
  [5, schema('AVRO', '{"type":"record","name":"Tick","fields":[]}')],
]);
const auto = withRegistrySchemas(decoderNamed('auto', []), (id) => schemas.get(id) ?? null);
const read = (hex: string) => auto.decode(Uint8Array.from(Buffer.from(hex, 'hex')));

test.each([
  ['Avro', '0000000001' + '0a' + '046869', '{"id":5,"note":"hi"}'],
  ['Protobuf, its second message', '0000000002' + '0202' + '0a0178', '{"s":"x"}'],
  [
    'Protobuf of kafkajs’ client, which names no message',
    '0000000004' + '082a' + '1203614062',
    '{"id":42,"email":"a@b"}',
  ],
  ['JSON', '0000000003' + '7b7d', '{}'],
  ['an Avro record without fields', '0000000005', '{}'],
  ['an empty Protobuf message of kafkajs’ client', '0000000004', '{}'],
])('decodes by the schema id in the payload: %s', (_name, hex, text) => {
  expect(read(hex)).toMatchObject({
    text,
    kind: 'json',
    problem: null,
    note: expect.stringContaining('orders-value version 2'),
  });
});

test.each([
  ['its GUID', '01' + '20a526964ec5ece28763134a96fa1a48' + '0202'],
  ['its id', '0000000002' + '0202'],
])('uses a header that identifies the schema by %s in place of the payload prefix', (_name, header) => {
  const guid = '20a52696-4ec5-ece2-8763-134a96fa1a48';
  const decoder = withRegistrySchemas(
    decoderNamed('auto', []),
    (id) => schemas.get(id) ?? null,
    (one) => (one === guid ? 2 : null),
  );
  const bytesOf = (hex: string) => Uint8Array.from(Buffer.from(hex, 'hex'));
  const named = decoder.withHeader?.(bytesOf('0a0178'), bytesOf(header)) ?? bytesOf('');
  expect(decoder.decode(named)).toMatchObject({ text: '{"s":"x"}', problem: null });
  expect(decoder.withHeader?.(bytesOf('0a'), bytesOf('01ff'))).toEqual(bytesOf('0a'));
});

test('uses the last of several schema headers, as Confluent’s deserializers do', () => {
  const headers = [
    { key: '__value_schema_id', value: 'old' },
    { key: '__value_schema_id', value: 'new' },
    { key: '__key_schema_id', value: 'key' },
  ];
  expect(findSchemaHeader('value', headers)).toBe('new');
  expect(findSchemaHeader('value', [])).toBeNull();
});

test.each([
  ['a schema that nobody knows', '00000000090a'],
  ['a number that begins like an id', '0000000001000000'],
  ['text', '7b7d'],
])('falls back to automatic decoding for %s', (_name, hex) => {
  expect(read(hex)).toEqual(decoderNamed('auto', []).decode(Uint8Array.from(Buffer.from(hex, 'hex'))));
});
