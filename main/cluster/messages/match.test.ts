// Checks that a search finds any text that the message list displays.

import { expect, test } from 'vitest';
import { decoderNamed } from '../../serde/decoders/schema-decoders.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { compileMatch } from './match.ts';
import { decodersOf } from './record-scope.ts';

const place = { topic: 'orders', partition: 0 };
const record = (value: Buffer | string, key: Buffer | null = null): StoredRecord => ({
  offset: 0,
  exactTimestamp: 0,
  timestamp: 0,
  sequence: -1,
  key,
  value: Buffer.from(value),
  headers: [{ key: 'Trace', value: Buffer.from([0, 0, 0, 7]) }],
  sizeInBytes: 0,
});

test('text search matches both the raw and the displayed form', () => {
  const escaped = record('{"city":"\\u5317\\u4eac","id":1669859068457630241}');
  for (const wanted of ['北京', '\\u5317', '1669859068457630241', 'trace', '7']) {
    expect([wanted, compileMatch(wanted, '')(place, escaped)]).toEqual([wanted, 'yes']);
  }
  expect(compileMatch('上海', '')(place, escaped)).toBe('no');
  expect(compileMatch('', 'value.city == "北京" and value.id == 1669859068457630241')(place, escaped)).toBe('yes');
  const long = Buffer.alloc(8);
  long.writeBigInt64BE(1_669_859_068_457_630_241n);
  expect(compileMatch('1669859068457630241', 'key == 1669859068457630241')(place, record('', long))).toBe('yes');
});

test('JSON with a leading byte-order mark is parsed', () => {
  expect(compileMatch('', 'value.id == 7')(place, record('\ufeff{"id":7}'))).toBe('yes');
});

test('values are decoded with their schema before they are searched', () => {
  const schema = {
    name: 'city',
    kind: 'avro',
    text: '{"type":"record","name":"City","fields":[{"name":"name","type":"string"},{"name":"people","type":"int"}]}',
    message: null,
  } as const;
  // Confluent framing with schema id 5, followed by the Avro encoding of "Bonn" and 300.
  const value = Buffer.from([0, 0, 0, 0, 5, 8, ...Buffer.from('Bonn'), 216, 4]);
  const decoders = decodersOf({
    key: { id: 'auto', schema: null },
    value: { id: 'schema:city', schema },
    registered: [],
  });
  expect(decoderNamed('schema:city', [schema]).decode(value).text).toBe('{"name":"Bonn","people":300}');
  expect(compileMatch('"people":300', 'value.people > 200', decoders)(place, record(value))).toBe('yes');
  expect(compileMatch('', 'value.people > 300', decoders)(place, record(value))).toBe('no');
  const auto = { id: 'auto', schema: null };
  const registered = [{ id: 5, kind: 'AVRO', text: schema.text, subject: 'cities-value', version: 1 } as const];
  const byId = decodersOf({ key: auto, value: auto, registered });
  expect(compileMatch('"people":300', 'value.people > 200', byId)(place, record(value))).toBe('yes');
});

test('JSON after a Confluent schema id prefix is parsed', () => {
  const framed = record(Buffer.from([0, 0, 0, 0, 5, ...Buffer.from('{"total":1.10}')]));
  expect(compileMatch('', 'value.total == 1.1')(place, framed)).toBe('yes');
});

test('text search matches Avro union type names, and expressions omit them', () => {
  const event = (name: string) => ({ type: 'record', name, fields: [{ name: 'id', type: 'int' }] });
  const text = JSON.stringify([event('Placed'), event('Cancelled')]);
  const schema = { name: 'event', kind: 'avro', text, message: null } as const;
  const value = { id: 'schema:event', schema };
  const decoders = decodersOf({ key: { id: 'auto', schema: null }, value, registered: [] });
  const cancelled = record(Buffer.from([2, 14]));
  const answers = ['Cancelled', '{"id":7}', 'Placed'].map((wanted) =>
    compileMatch(wanted, 'value.id == 7', decoders)(place, cancelled),
  );
  expect(answers).toEqual(['yes', 'yes', 'no']);
});
