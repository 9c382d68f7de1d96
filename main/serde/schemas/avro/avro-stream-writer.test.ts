import { expect, test } from 'vitest';
import { seededRandom } from '../../../runtime/simulated/seeded-random.ts';
import { decodeUtf8 } from '../../../core/encoding/bytes.ts';
import { JsonParseError, parseJson } from '../../json/json-tree.ts';
import { SchemaValueError } from '../value-problem.ts';
import { parseAvroDocument } from './avro-document.ts';
import { AvroStreamWriter } from './avro-stream-writer.ts';
import { createAvroWriter } from './avro-writer.ts';
import { randomAvroSchemaAndValue } from './avro.test-data.ts';

/** Returns the hex of both writers' results, with null for a value that is refused or declined. */
function createWriters(fields: readonly object[]) {
  const type = parseAvroDocument(JSON.stringify({ type: 'record', name: 'Root', fields }));
  const [write, stream] = [createAvroWriter(type), new AvroStreamWriter(type, 'plain')];
  return (json: Buffer) => {
    const streamed = stream.write(json, new Uint8Array())?.toHex() ?? null;
    try {
      return { streamed, expected: write(parseJson(decodeUtf8(json) ?? '')).toHex() };
    } catch (error) {
      if (error instanceof JsonParseError || error instanceof SchemaValueError) return { streamed, expected: null };
      throw error;
    }
  };
}

const damage = [...'{}[],:"\\ -.019e\0\n\x80\xc3\xff', 'null', '\xed\xa0\x80', '"first":1,', ''];

test.each([1, 2])('with seed %i, JSON gives the bytes of the tree writer, or is declined if it is damaged', (seed) => {
  const random = seededRandom(seed, 'stream');
  let damagedButWritten = 0;
  for (let round = 0; round < 150; round++) {
    const [first, second] = [randomAvroSchemaAndValue(random), randomAvroSchemaAndValue(random)];
    const write = createWriters([
      { name: 'first', type: first.schema },
      { name: 'absent', type: ['null', 'double'] },
      { name: 'preset', type: 'string', default: 'none' },
      {
        name: 'second',
        type: Array.isArray(second.schema)
          ? second.schema
          : [second.schema, 'null'].slice(second.schema === 'null' ? 1 : 0),
      },
    ]);
    const json = Buffer.from(`{"first":${first.json}, "second": ${second.json}}\r`);
    const whole = write(json);
    expect(whole.streamed).toBe(whole.expected);
    for (let attempt = 0; attempt < 20; attempt++) {
      const at = random.below(json.length);
      const inserted = Buffer.from(damage[random.below(damage.length)] ?? '', 'latin1');
      const { streamed, expected } = write(
        Buffer.concat([json.subarray(0, at), inserted, json.subarray(at + random.below(3))]),
      );
      if (streamed === null) continue;
      expect(streamed).toBe(expected);
      damagedButWritten++;
    }
  }
  expect(damagedButWritten).toBeGreaterThan(100);
});

test.each([
  ['double', ['0', '-0', '-0.0', '0.1', '123456789.012345', '0.1234567890123456789', '1e3', '01', '1.', '.5', '-']],
  ['float', ['1.1', '16777217', '"NaN"']],
  ['long', ['-0', '999999999999999', '-999999999999999', '9223372036854775807', '5.0', '5.5', '"7"']],
  ['int', ['2147483647', '-2147483648', '2147483648']],
  [{ type: 'array', items: 'int' }, ['[]', `[${Array.from({ length: 70 }, (_, index) => index).join()}]`, '[1,]']],
])('the edges of %j are written or refused like the tree writer does', (type, values) => {
  const write = createWriters([{ name: 'value', type }]);
  const results = values.map((value) => write(Buffer.from(`{"value":${value}}`)));
  expect(results.map(({ streamed }) => streamed)).toEqual(results.map(({ expected }) => expected));
});

test('members in another order are declined, even if the skipped field has a default', () => {
  const write = createWriters([
    { name: 'a', type: 'int', default: 1 },
    { name: 'b', type: 'int' },
  ]);
  expect(write(Buffer.from('{"b":2,"a":3}'))).toEqual({ streamed: null, expected: '0604' });
});
