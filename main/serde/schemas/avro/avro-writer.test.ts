import { expect, test } from 'vitest';
import { seededRandom } from '../../../runtime/simulated/seeded-random.ts';
import { parseJson } from '../../json/json-tree.ts';
import { printDecodedValue } from '../value-json.ts';
import { parseAvroDocument } from './avro-document.ts';
import { createAvroReader } from './avro-reader.ts';
import { randomAvroSchemaAndValue } from './avro.test-data.ts';
import { createAvroWriter } from './avro-writer.ts';

const write = (schema: unknown, json: string): Uint8Array =>
  createAvroWriter(parseAvroDocument(JSON.stringify(schema)))(parseJson(json));
const hexOf = (schema: unknown, json: string): string => Buffer.from(write(schema, json)).toString('hex');
const record = (...fields: object[]) => ({ type: 'record', name: 'R', namespace: 'shop', fields });

test('round-trips random values of random schemas', () => {
  for (let seed = 1; seed <= 400; seed++) {
    const { schema, json } = randomAvroSchemaAndValue(seededRandom('avro', seed));
    const type = parseAvroDocument(JSON.stringify(schema));
    const bytes = createAvroWriter(type)(parseJson(json));
    const context = `seed ${seed}: ${JSON.stringify(schema)}`;
    expect(printDecodedValue(createAvroReader(type)(bytes, 0)), context).toBe(json);
  }
});

test.each([
  ['a string', ['null', 'string'], '"a"', '020261'],
  ['null', ['null', 'string'], 'null', '00'],
  ['a value wrapped in its branch name', ['null', 'string'], '{"string":"a"}', '020261'],
  ['a number without a fraction', ['null', 'double', 'long'], '3', '0406'],
  ['a number too large for int', ['int', 'long'], '2147483648', '028080808010'],
  ['a record by its name', ['null', record({ name: 'a', type: 'int' })], '{"shop.R":{"a":1}}', '0202'],
  ['a record by its fields', ['null', record({ name: 'a', type: 'int' })], '{"a":1}', '0202'],
  ['a date given as a string', ['null', { type: 'int', logicalType: 'date' }], '"1970-01-03"', '0204'],
])('selects the union branch for %s', (_name, schema, json, hex) => {
  expect(hexOf(schema, json)).toBe(hex);
});

test('writes the default for an omitted field, and null for an omitted nullable field without a default', () => {
  const schema = record(
    { name: 'a', type: 'int', default: 7 },
    { name: 'b', type: 'bytes', default: '\u00ff0x' },
    { name: 'c', type: ['string', 'null'] },
  );
  expect(hexOf(schema, '{}')).toBe('0e06ff307802');
});

const decimal = { type: 'bytes', logicalType: 'decimal', precision: 4, scale: 2 };
const items = record({ name: 'items', type: { type: 'array', items: record({ name: 'price', type: decimal }) } });
items.name = 'Order';
const at = (logicalType: string) => record({ name: 'at', type: { type: 'long', logicalType } });

test.each([
  [
    items,
    '{"items":[{"price":1},{"price":1.234}]}',
    'items[1].price: 1.234 has more than 2 digits after the decimal point',
  ],
  [items, '{"items":[{"price":"100.00"}]}', 'items[0].price: 100.00 has more than 4 digits'],
  [items, '{"items":[{"cost":1}]}', 'items[0]: R has no field "cost". It has price'],
  [items, '{"items":{}}', 'items: a list is needed, not {}'],
  [items, '{}', 'items: this field is missing, and has no default'],
  [
    at('timestamp-millis'),
    '{"at":"2026-01-31"}',
    'at: 2026-01-31 needs a time and its zone, like 2026-01-31T12:00:00Z',
  ],
  [
    at('timestamp-millis'),
    '{"at":"2026-02-30T00:00:00Z"}',
    'at: a time like "2026-01-31T12:30:00Z" is needed, not "2026-02-30T00:00:00Z"',
  ],
  [
    at('timestamp-millis'),
    '{"at":"2026-01-31T00:00:00.0001Z"}',
    'at: 2026-01-31T00:00:00.0001Z is more precise than the schema, which stores milliseconds',
  ],
  [at('time-micros'), '{"at":-1}', 'at: -1 microseconds after midnight is not a time of day'],
  [
    record({ name: 'id', type: ['null', { type: 'string', logicalType: 'uuid' }] }),
    '{"id":"order-1"}',
    'id: a UUID like "123e4567-e89b-42d3-a456-426614174000" is needed, not "order-1"',
  ],
  [at('local-timestamp-micros'), '{"at":"2026-01-31T00:00:00Z"}', 'at: this is a local time: remove Z'],
  [record({ name: 'n', type: 'int' }), '{"n":2147483648}', 'n: 2147483648 does not fit into 32 bits'],
  [record({ name: 'n', type: 'long' }), '{"n":1.5}', 'n: a whole number is needed, not 1.5'],
  [record({ name: 'n', type: ['null', 'long'] }), '{"n":"x"}', 'n: a whole number is needed, not "x"'],
  [
    record({ name: 'n', type: ['null', 'long', 'boolean'] }),
    '{"n":[]}',
    'n: a value of null or long or boolean is needed, not []',
  ],
  [
    record({ name: 'e', type: { type: 'enum', name: 'E', symbols: ['A', 'B'] } }),
    '{"e":"C"}',
    'e: one of A, B is needed, not "C"',
  ],
])('the schema %j rejects the value %s with the error: %s', (schema, json, message) => {
  expect(() => write(schema, json)).toThrow(message);
});

test('accepts a quoted long, bytes given as a Latin-1 string, and a timestamp with a zone offset', () => {
  expect(hexOf('long', '"9007199254740993"')).toBe('8280808080808020');
  expect(hexOf('bytes', '"\\u00ffA"')).toBe('04ff41');
  const millis = { type: 'long', logicalType: 'timestamp-millis' };
  expect(hexOf(millis, '"1970-01-01T01:00:00.001+01:00"')).toBe('02');
  expect(hexOf(millis, '5')).toBe('0a');
});

test('applies logical types to later fields after a union branch fails on an invalid default', () => {
  const id = { name: 'id', type: 'int' };
  const invalid = { type: 'record', name: 'A', fields: [id, { name: 'note', type: 'string', default: null }] };
  const valid = { type: 'record', name: 'B', fields: [id] };
  const schema = record({ name: 'event', type: [invalid, valid] }, { name: 'price', type: decimal });
  expect(hexOf(schema, '{"event":{"id":1},"price":"19.99"}')).toBe('02020407cf');
});

test.each([
  [['long', 'int'], 0, '0000'],
  [['string', { type: 'enum', name: 'E', symbols: ['A'] }], 'A', '000241'],
  [['bytes', 'string'], 'A', '000241'],
  [['long', 'string'], '5', '020235'],
])('writes the default of the union %j with the first matching branch', (type, value, hex) => {
  expect(hexOf(record({ name: 'a', type, default: value }), '{}')).toBe(hex);
});

test('a float that needs nine digits is read back with nine digits', () => {
  const read = createAvroReader(parseAvroDocument('"float"'));
  expect(printDecodedValue(read(write('float', '10.0000105'), 0))).toBe('10.0000105');
});

test('a branch name that is needed is not mistaken for the key of a map', () => {
  const union = ['int', 'double', { type: 'map', values: ['int', 'string'] }];
  const values = ['{"double":5}', '{"int":5}', '{"double":"x"}', '{"map":{"double":5}}'];
  expect(values.map((json) => hexOf(union, json).slice(0, 2))).toEqual(['02', '04', '04', '04']);
});
