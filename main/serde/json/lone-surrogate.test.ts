import { expect, test } from 'vitest';
import { createFramedEncoder } from '../import/schema-encoding.ts';
import { jsonFieldToBytes, parseJsonHeaders } from '../records/record-text.ts';

const fields = [
  { name: 'note', type: ['null', 'string', 'bytes'], default: null },
  { name: 'tags', type: { type: 'map', values: 'int' }, default: {} },
];
const avro = JSON.stringify({ type: 'record', name: 'Order', fields });
const protobuf = 'syntax = "proto3"; message Order { string note = 1; map<string, int32> tags = 2; }';
const reason = 'the text has \\ud800, which is half of a surrogate pair and cannot be written as UTF-8';

test.each([
  ['AVRO', avro, '{"note":"a\\ud800"}', 'note: '],
  ['AVRO', avro, '{"tags":{"\\ud800":1}}', 'tags: '],
  ['AVRO', '"string"', '"\\ud800"', ''],
  ['PROTOBUF', protobuf, '{"note":"a\\ud800"}', 'note: '],
  ['PROTOBUF', protobuf, '{"tags":{"\\ud800":1}}', 'tags["\\ud800"]: '],
] as const)('%s refuses a lone surrogate, and accepts a pair (%#)', (kind, text, json, place) => {
  const encode = createFramedEncoder({ kind, text, message: null, id: 1 });
  expect(() => encode(Buffer.from(json), false)).toThrow(`${place}${reason}`);
  const paired = encode(Buffer.from(json.replace('\\ud800', '\\ud83d\\ude00')), false);
  expect(Buffer.from(paired ?? []).includes('😀')).toBe(true);
});

test('a plain key or value with a lone surrogate is refused', () => {
  expect(() => jsonFieldToBytes('"a\\ud800"', 'key')).toThrow(`key: ${reason}`);
});

test.each(['{"a\\ud800":"b"}', '[{"key":"a\\ud800","value":"b"}]'])(
  'the name of the header in %s is refused',
  (json) => {
    expect(() => parseJsonHeaders(json)).toThrow(`the name of a header: ${reason}`);
  },
);
