import { deflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { encodeHex } from '../../core/encoding/bytes.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { createValueGenerator } from '../generator/value-generator.ts';
import { createMessageWriter, encodeJsonText, type WriterSchema } from '../schemas/message-writer.ts';
import { DecimalValue, TimeValue } from '../schemas/typed-values.ts';
import { decodeWithSchemaLookup, decodeWithSchema } from './registry-decoder.ts';
import { findDecoder, type SavedSchema } from './schema-decoders.ts';

const decode = (hex: string, id = 'auto') => findDecoder(id, []).decode(Buffer.from(hex, 'hex'));
const decodeWithSavedSchema = (kind: SavedSchema['kind'], text: string, hex: string) =>
  findDecoder('schema:s', [{ name: 's', kind, text, message: null }]).decode(Buffer.from(hex, 'hex'));
const hexOfText = (text: string): string => encodeHex(Buffer.from(text));

// Python's msgpack and cbor2 wrote these bytes.
test.each([
  ['MessagePack', '82a463697479a44f736c6fa16e05', '{"city":"Oslo","n":5}'],
  ['MessagePack', '82a16101a162ccc8', '{"a":1,"b":200}'],
  ['MessagePack', '81a16101', '{"a":1}'],
  [
    'MessagePack',
    '85a3626967cfffffffffffffffffa3726177c401ffa26174d6ff66bb2ea00792c0cb3ff8000000000000a3657874d40561',
    '{"big":18446744073709551615,"raw":"0xff","at":"2024-08-13T10:00:00.000Z","7":[null,1.5],"ext":{"extension 5":"0x61"}}',
  ],
  ['CBOR', 'a26463697479644f736c6f616e05', '{"city":"Oslo","n":5}'],
  ['MessagePack', '950102030405', '[1,2,3,4,5]'],
  ['CBOR', '850102030405', '[1,2,3,4,5]'],
  ['CBOR', 'a1626174c11a66bb2ea0', '{"at":"2024-08-13T10:00:00.000Z"}'],
  [
    'CBOR',
    'a663626967c2494000000000000000006372617741ff626174c074323032342d30382d31335431303a30303a30305a0782f6fb3ff8000000000000657072696365c482211907cf656f74686572d903e76178',
    '{"big":1180591620717411303424,"raw":"0xff","at":"2024-08-13T10:00:00Z","7":[null,1.5],"price":"19.99","other":{"tag 999":"x"}}',
  ],
])('auto-detects %s and reports that the format was inferred (%#)', (format, hex, text) => {
  expect(decode(hex)).toMatchObject({ text, format, guess: expect.stringContaining(format) });
});

test('explicitly chosen MessagePack and CBOR decoders accept scalars and report invalid bytes', () => {
  expect(decode('ccc8', 'msgpack').text).toBe('200');
  expect(decode('18c8', 'cbor').text).toBe('200');
  expect(decode('82a1', 'msgpack').problem).toContain('not MessagePack');
  expect(decode('a261', 'cbor').problem).toContain('not CBOR');
});

test.each([
  ['msgpack', '8201a161a131a162', '{"1":"a","1 (2)":"b"}'],
  ['cbor', 'a201616161316162', '{"1":"a","1 (2)":"b"}'],
  ['msgpack', '83a16101a16102a5612028322903', '{"a":1,"a (3)":2,"a (2)":3}'],
  ['msgpack', '8181a1610102', '{"{\\"a\\":1}":2}'],
])('%s keeps both map entries if their keys print as the same text (%#)', (id, hex, text) => {
  expect(decode(hex, id).text).toBe(text);
});

test('reports a repeated CBOR key instead of dropping an entry', () => {
  expect(decode('a2616101616102', 'cbor').problem).toContain('repeat map key "a"');
});

test('reports the source format, such as Avro, of bytes that are displayed as JSON', () => {
  const schemaOf = (kind: 'AVRO' | 'PROTOBUF', text: string) => ({ id: 1, kind, text, subject: 's', version: 1 });
  const framed = (hex: string) => Buffer.from(`0000000001${hex}`, 'hex');
  const proto = 'syntax = "proto3"; message A { int32 n = 1; }';
  expect(decodeWithSchema(schemaOf('AVRO', '"int"'), framed('02')).format).toBe('Avro');
  expect(decodeWithSchema(schemaOf('PROTOBUF', proto), framed('000801')).format).toBe('Protobuf');
  expect(decode('0801', 'protobuf').format).toBe('Protobuf');
  expect(decodeWithSavedSchema('avro', '"string"', 'ff').format).toBeUndefined();
});

test('decodes MessagePack that is nested more deeply than its library allows by default', () => {
  expect(decode(`${'91'.repeat(150)}00`, 'msgpack').problem).toBeNull();
});

test('rejects excessive nesting, and array lengths that exceed the input', () => {
  expect(decode('dcffff'.repeat(100_000), 'msgpack').problem).toContain('not exactly one value');
  expect(decode(`${'91'.repeat(100_000)}00`, 'msgpack').problem).toContain('nested too deeply');
  expect(decode(`${'81'.repeat(100_000)}00`, 'cbor').problem).toContain('not CBOR');
});

test.each([4, 5, 6, 7, 8, 16, 32])(
  'rarely mistakes %i random bytes for MessagePack, CBOR or a windowed key',
  (length) => {
    const random = seededRandom('formats', length);
    const guesses = Array.from({ length: 2000 }, () => decode(encodeHex(random.bytes(length))));
    expect(guesses.filter(({ value }) => value !== undefined).length).toBeLessThan(10);
  },
);

const uuid = 'b7b4a7f09c964e4aa687fb5de9ef0c63';
const note = 'AWS Glue schema version b7b4a7f0-9c96-4e4a-a687-fb5de9ef0c63';

test('decodes JSON in Glue’s framing, compressed or not', () => {
  const text = '{"id":7,"city":"Oslo"}';
  expect(decode(`0300${uuid}${hexOfText(text)}`)).toMatchObject({ text, note });
  expect(decode(`0305${uuid}${encodeHex(deflateSync(text))}`)).toMatchObject({ text, note });
  expect(decode(`0305${uuid}${encodeHex(deflateSync(Buffer.alloc(20_000_000)))}`).problem).toContain('more than 16 MB');
});

test('decodes Glue-framed Avro and Protobuf with a pasted schema, and names the required schema if none was pasted', () => {
  const avro = '{"type":"record","name":"G","fields":[{"name":"id","type":"long"},{"name":"city","type":"string"}]}';
  expect(decode(`0300${uuid}0e084f736c6f`).problem).toContain(`it needs ${note}`);
  expect(decodeWithSavedSchema('avro', avro, `0300${uuid}0e084f736c6f`)).toMatchObject({
    text: '{"id":7,"city":"Oslo"}',
    note,
  });
  const proto = 'syntax = "proto3"; message B { int32 b = 1; } message A { map<string, string> tags = 1; }';
  expect(decodeWithSavedSchema('protobuf', proto, `0300${uuid}020807`).text).toBe('{"b":7}');
});

test('Glue message indexes sort a map entry type by its name without underscores', () => {
  // The order is A, A.TagsEntry, A.TagsList.
  const proto = 'syntax = "proto3"; message A { map<string, string> tags_ = 1; message TagsList { int32 b = 1; } }';
  expect(decodeWithSavedSchema('protobuf', proto, `0300${uuid}020807`).text).toBe('{"b":7}');
});

const [ten, eleven] = ['000001914b2e2100', '000001914b650f80'];
const windowStart = '"windowStart":"2024-08-13T10:00:00.000Z"';

test.each([
  ['time-window', `${hexOfText('alice')}${ten}`, `{"key":"alice",${windowStart}}`],
  ['time-window', `000000000000002a${ten}`, `{"key":42,${windowStart}}`],
  ['window-store', `${hexOfText('alice')}${ten}00000000`, `{"key":"alice",${windowStart}}`],
  ['session-window', `61${eleven}${ten}`, `{"key":"a",${windowStart},"windowEnd":"2024-08-13T11:00:00.000Z"}`],
])('decodes and recognizes a %s key (%#)', (id, hex, text) => {
  expect(decode(hex, id).text).toBe(text);
  expect(decode(hex)).toMatchObject({ text, guess: expect.stringContaining('windowed key') });
});

test('decodes a windowed key that has a registry schema', () => {
  const schema = { id: 1, kind: 'AVRO', text: '"string"', subject: 'counts-key', version: 1 } as const;
  const bytes = Buffer.from(`00000000010261${ten}`, 'hex');
  const { text } = decodeWithSchemaLookup(
    { topic: 'counts', part: 'key', bytes, header: null },
    { status: 'found', schema },
  );
  expect(text).toBe(`{"key":"a",${windowStart}}`);
});

const row = '{"price":"9.50","qty":"12.5","born":"2024-08-13","changed":"2024-08-13T09:42:00.000"}';
const rowTypes = [DecimalValue, DecimalValue, TimeValue, TimeValue].map((type) => expect.any(type));
const valuesOf = (value: unknown): readonly unknown[] => (value instanceof Map ? [...value.values()] : []);

function expectWritable(schema: WriterSchema, json: string, hex: string): void {
  const writer = createMessageWriter(schema).writerFor(null);
  expect(encodeHex(encodeJsonText(writer, json))).toBe(hex);
  expect(() => writer.write(createValueGenerator(schema, null)(seededRandom('connect')))).not.toThrow();
}

test('decodes and encodes Debezium’s decimals and dates in Avro', () => {
  const parts = [
    { name: 'scale', type: 'int' },
    { name: 'value', type: 'bytes' },
  ];
  const decimal = { 'connect.name': 'org.apache.kafka.connect.data.Decimal', 'connect.parameters': { scale: '2' } };
  const fields = [
    { name: 'price', type: { type: 'bytes', ...decimal } },
    { name: 'qty', type: ['null', { type: 'record', name: 'io.debezium.data.VariableScaleDecimal', fields: parts }] },
    { name: 'born', type: { type: 'int', 'connect.name': 'io.debezium.time.Date' } },
    { name: 'changed', type: [{ type: 'long', 'connect.name': 'io.debezium.time.MicroTimestamp' }, 'null'] },
  ];
  const schema = { kind: 'AVRO', text: JSON.stringify({ type: 'record', name: 'Value', fields }) } as const;
  const raw = '{"price":9.5,"qty":{"scale":1,"value":"0x7d"},"born":19948,"changed":1723542120000000}';
  const hex = encodeHex(encodeJsonText(createMessageWriter(schema).writerFor(null), raw));
  const { text, value } = decodeWithSavedSchema('avro', schema.text, hex);
  expect([text, valuesOf(value)]).toEqual([row, rowTypes]);
  expectWritable(schema, row, hex);
});

test('decodes Debezium’s decimals and dates in the JSON converter’s envelope', () => {
  const fields = [
    { field: 'price', type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal', parameters: { scale: '2' } },
    { field: 'qty', type: 'struct', name: 'io.debezium.data.VariableScaleDecimal' },
    { field: 'born', type: 'int32', name: 'io.debezium.time.Date' },
    { field: 'changed', type: 'int64', name: 'io.debezium.time.MicroTimestamp' },
  ];
  const payload = { price: 'A7Y=', qty: { scale: 1, value: 'fQ==' }, born: 19948, changed: 1723542120000000 };
  const { text, value } = decode(hexOfText(JSON.stringify({ schema: { fields }, payload })), 'connect-json');
  expect([text, valuesOf(value)]).toEqual([row, rowTypes]);
});

test('decodes and encodes Confluent’s decimals, dates and times in Protobuf', () => {
  const text = `syntax = "proto3";
    message Order { google.type.Date on = 1; google.type.TimeOfDay at = 2; confluent.type.Decimal price = 17; }`;
  const hex = '0a0708e80f1008180d1204080b102a8a01080a0207cf10041802';
  const json = '{"on":"2024-08-13","at":"11:42:00.000","price":"19.99"}';
  expect(decodeWithSavedSchema('protobuf', text, hex).text).toBe(json);
  expectWritable({ kind: 'PROTOBUF', text }, json, hex);
  expect(decodeWithSavedSchema('protobuf', text, '0a041008180d').text).toBe('{"on":{"month":8,"day":13}}');
});
