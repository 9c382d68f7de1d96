// Tests that an import reports its guesses, and asks where two readings are equally likely.

import { expect, test } from 'vitest';
import { collectRowErrors, importedTextRecords, pastedSource, scanToEnd } from './import.test-kit.ts';
import type { FileImportChoices } from './read-file.ts';
import type { ImportSchema } from './schema-encoding.ts';
import { decodeAutomatically } from '../decoders/format-decoders.ts';
import { buildAvroFile, encodeAvroValues } from './avro-container.test-kit.ts';

const recordsOf = (text: string, choices?: FileImportChoices) => importedTextRecords(pastedSource(text), choices);
const valuesOf = async (text: string, choices?: FileImportChoices) =>
  (await recordsOf(text, choices)).map(({ value }) => value);
const questionsOf = async (text: string, choices?: FileImportChoices) =>
  (await scanToEnd(pastedSource(text), choices)).view.questions;
const notesOf = async (text: string, choices?: FileImportChoices) =>
  (await scanToEnd(pastedSource(text), choices)).notes
    .filter(({ kind }) => kind !== 'mapping')
    .map((note) => note.text);

const schemaOf = (kind: ImportSchema['kind'], schema: unknown): ImportSchema => ({
  kind,
  text: typeof schema === 'string' ? schema : JSON.stringify(schema),
  message: null,
});
const setting = '{"key":"theme","value":null,"owner":"ops"}';
const fields = [
  { name: 'key', type: 'string' },
  { name: 'value', type: ['null', 'string'] },
  { name: 'owner', type: 'string' },
];

test.each([
  schemaOf('AVRO', { type: 'record', name: 'Setting', fields }),
  schemaOf('JSON', { type: 'object', properties: { key: {}, value: {} }, required: ['owner'] }),
  schemaOf('PROTOBUF', 'syntax = "proto3"; message S { string key = 1; string value = 2; string owner = 3; }'),
])('a line that fits a $kind schema is the value, and a record around it is not', async (valueSchema) => {
  expect(await questionsOf(setting, { valueSchema })).toEqual([]);
  expect(await recordsOf(setting, { valueSchema })).toEqual([{ key: 'theme', value: setting }]);
  const exported = `{"partition":0,"offset":0,"key":"k","value":${setting}}\n{"partition":0,"offset":1,"key":"k","value":null}`;
  expect(await valuesOf(exported, { valueSchema })).toEqual([setting, null]);
  expect(await questionsOf(`${setting}\n{"key":"k","value":${setting}}`, { valueSchema })).toEqual(['row']);
});

test('a schema that accepts any object does not turn records into values', async () => {
  const valueSchema = schemaOf('JSON', { type: 'object' });
  expect(await valuesOf('{"key":"a","value":{"n":1}}\n{"key":"a","value":null}', { valueSchema })).toEqual([
    '{"n":1}',
    null,
  ]);
});

test.each([setting, '{"value":null}', 'key,value,unit\ns1,,C\n'])(
  'asks before %j becomes a tombstone',
  async (text) => {
    expect(await questionsOf(text)).toEqual(['row']);
    expect(await valuesOf(text, { isWholeRow: false })).toEqual([null]);
    expect(await valuesOf(text, { isWholeRow: true })).toEqual([expect.stringContaining('"value":null')]);
  },
);

test('rejects an unclear tombstone, and names an omitted field, that first appear after the sample', async () => {
  const text = `${'{"key":"a","value":1}\n'.repeat(5000)}${setting}\n{"key":"a","value":1,"unit":"m"}`;
  expect(await collectRowErrors(pastedSource(text))).toEqual([expect.stringMatching(/^5001: .* tombstone/)]);
  expect(await notesOf(text)).toEqual(['not written: unit']);
});

test('reads an array on each line as one record, and reports that a single array is split', async () => {
  expect(await valuesOf('[1,2,3]\n[4,5]\n[]\n')).toEqual(['[1,2,3]', '[4,5]', '[]']);
  expect(await valuesOf('[1,2,3]\n')).toEqual(['1', '2', '3']);
  expect(await notesOf('[1,2,3]\n')).toEqual([expect.stringContaining('each item of a top-level array')]);
});

test('splits lines at the first occurrence of a chosen separator', async () => {
  expect(await recordsOf('k1=>v=>1\n', { keySeparator: '=>' })).toEqual([{ key: 'k1', value: 'v=>1' }]);
  expect(await recordsOf('a,b\tc\n', { keySeparator: '\\t' })).toEqual([{ key: 'a,b', value: 'c' }]);
});

test('gives a column one type, even if its only text is on the last line', async () => {
  const text = `id,zip\n${'1,10115\n'.repeat(1100)}2,01234\n`;
  const { shown, notes } = await scanToEnd(pastedSource(text));
  expect(shown[0]?.value).toBe('{"id":1,"zip":"10115"}');
  expect(notes.at(-1)?.text).toContain('"zip" has numbers, but also text or digits with a leading zero');
  expect(new Set(await valuesOf(text))).toEqual(new Set(['{"id":1,"zip":"10115"}', '{"id":2,"zip":"01234"}']));
});

test.each([
  ['{"id":"a"}\n{"n":1}\n{"n":2}', 'too few rows have "id"'],
  ['key,value\na,1\nb,\n', 'as on line 3, is written as a tombstone'],
  ['{"key":"a","value":1,"payload":2}', 'not written: payload'],
])('reports the guess about %j', async (text, note) => {
  expect(await notesOf(text)).toEqual([expect.stringContaining(note)]);
});

test('does not report fields that the user declined, or the details that Kafka tools print', async () => {
  const mapping = { key: null, timestamp: null };
  expect(await notesOf('{"key":"a","value":1,"time":1767225600}', { mapping })).toEqual([]);
  expect(await notesOf('{"topic":"t","partition":0,"offset":1,"key":"a","payload":"b"}')).toEqual([]);
});

test.each(['1234,50', '1.234,50', '$1234.50', '12,50 €'])('a column with %s stays text, with a note', async (price) => {
  const text = `id;name;price\n1;a,b;${price}\n2;c;${price}\n`;
  expect((await notesOf(text)).filter((note) => note.includes('strings'))).toEqual([
    `"price" has numbers with a comma or a currency sign, such as ${price}, so its cells stay strings`,
  ]);
  expect(await valuesOf(text)).toContain(`{"id":2,"name":"c","price":"${price}"}`);
});

test.each([
  ['12', '12,50'],
  ['12,50', '12'],
])('a column with %s and then %s gets one note, which names the decimal comma', async (first, second) => {
  const notes = await notesOf(`id;name;price\n1;a;${first}\n2;c;${second}\n`);
  expect(notes.filter((note) => note.includes('strings'))).toEqual([
    '"price" has numbers with a comma or a currency sign, such as 12,50, so its cells stay strings',
  ]);
});

test.each([
  ['name;price\nLamp;19,99\nDesk;120,50\n', '{"name":"Desk","price":"120,50"}'],
  ['net;gross\n1,00;1,19\n2,00;2,38\n', '{"net":"2,00","gross":"2,38"}'],
  ['name;note\nLamp;red, small\nDesk;oak, large\n', '{"name":"Desk","note":"oak, large"}'],
  ['Prices, March 2026\nitem,price\napple,1.5\npear,2.75\n', '{"item":"pear","price":2.75}'],
  ['item, price\napple,1.5\npear,2.75\n', '{"item":"pear","price":2.75}'],
  ['n,tags\n1,2|3\n4,5|6\n', '{"n":4,"tags":"5|6"}'],
])('a narrow table %j is split at its separator, and not inside its cells', async (text, last) => {
  expect((await valuesOf(text, { head: true })).at(-1)).toBe(last);
});

test.each(['null', 'deflate', 'snappy'])('a record that holds an Avro file with the codec %s is decoded', (codec) => {
  const schema = { type: 'record', name: 'Alert', fields: [{ name: 'source', type: 'string' }] };
  const block = { count: 1, bytes: encodeAvroValues('north') };
  const file = buildAvroFile(schema, codec, [block]);
  expect(decodeAutomatically(file).text).toBe('{"source":"north"}');
  expect(JSON.parse(decodeAutomatically(buildAvroFile(schema, codec, [block, block])).text)).toHaveLength(2);
  for (let length = 5; length < file.length; length++)
    expect(decodeAutomatically(file.subarray(0, length)).text).not.toContain('north');
});
