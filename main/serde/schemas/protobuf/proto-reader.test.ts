import { expect, test } from 'vitest';
import { printDecodedValue } from '../value-json.ts';
import { ProtoMessageTypes } from './message-types.ts';
import { ProtoReader } from './proto-reader.ts';

test.each([
  ['merges a message field that occurs twice', 'N n = 1;', '0a0208010a021002', '{"n":{"a":1,"b":2}}'],
  ['keeps only the last member of a oneof', 'oneof o { int32 a = 1; int32 b = 2; }', '08011002', '{"b":2}'],
  ['skips an unknown field in a map entry', 'map<int32, int32> m = 1;', '0a06080110021803', '{"m":{"1":2}}'],
])('the Protobuf decoder %s', (_title, fields, hex, json) => {
  const text = `syntax = "proto3"; message M { ${fields} } message N { int32 a = 1; int32 b = 2; }`;
  const types = new ProtoMessageTypes(text, { isMainFirst: true });
  expect(printDecodedValue(new ProtoReader(types).read(Buffer.from(hex, 'hex'), 0, types.find(null)))).toBe(json);
});
