// Compares the JSON that is written without a tree with the printed tree, and Avro's tree with the reference decoder's.

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { parseAvroDocument } from './avro/avro-document.ts';
import { planAvroReading } from './avro/avro-plan.ts';
import { readAvroValue } from './avro/avro-reader.ts';
import { createReferenceAvroReader } from './avro/reference-reader.test-kit.ts';
import { ByteReader, SchemaDecodeError } from './byte-reader.ts';
import { JsonSink } from './json-sink.ts';
import { damagePayload, generateSchemasWithPayloads } from './payloads.test-kit.ts';
import { ProtoMessageTypes } from './protobuf/message-types.ts';
import { ProtoReader } from './protobuf/proto-reader.ts';
import { ProtoStream } from './protobuf/proto-stream.ts';
import { printDecodedValue } from './value-json.ts';
import { treeSink } from './value-sink.ts';

const phrases = ['', 'a', 'b', 'plain text of some length', 'é北😀', '"q"\\', '\0\x1f\x7f\n', '\ufeff\u2028'];
const declined = 'declined';

function print(read: () => unknown): string {
  try {
    return printDecodedValue(read());
  } catch (error) {
    if (error instanceof SchemaDecodeError) return `error ${error.message}`;
    throw error;
  }
}

function write(read: (sink: JsonSink) => void): string {
  const sink = new JsonSink();
  try {
    read(sink);
  } catch (error) {
    if (error instanceof SchemaDecodeError) return declined;
    throw error;
  }
  return sink.isDeclined ? declined : new TextDecoder('utf-8', { fatal: true }).decode(sink.written);
}

function generateCases(seed: number, wantedKind: string) {
  const random = seededRandom(seed, 'payloads');
  const schemas = generateSchemasWithPayloads(random, 60, () => phrases[random.below(phrases.length)] ?? '');
  return schemas
    .filter(({ kind }) => kind === wantedKind)
    .map(({ text, valid }) => {
      const damage = (payload: Buffer) => damagePayload(random, payload, valid[random.below(valid.length)] ?? payload);
      return { text, valid, damaged: valid.flatMap((payload) => Array.from({ length: 8 }, () => damage(payload))) };
    });
}

describe.each([1, 2])('with seed %i', (seed) => {
  test.each(['none', 'alike', 'needed', 'all'] as const)(
    'Avro with %s of its branches named gives the text and the errors of the reference decoder',
    (named) => {
      let placedErrors = 0;
      for (const { text, valid, damaged } of generateCases(seed, 'AVRO')) {
        const type = parseAvroDocument(text);
        const [reference, plan] = [createReferenceAvroReader(type, named), planAvroReading(type, named)];
        for (const payload of [...valid, ...damaged]) {
          const expected = print(() => reference(payload));
          const written = write((sink) => readAvroValue(plan, new ByteReader(payload), sink));
          expect(print(() => readAvroValue(plan, new ByteReader(payload), treeSink))).toBe(expected);
          if (written !== declined || valid.includes(payload)) expect(written).toBe(expected);
          if (/^error at byte \d+ in /.test(expected)) placedErrors++;
        }
      }
      expect(placedErrors).toBeGreaterThan(300);
    },
  );

  test('Protobuf gives the text of its tree, and declines only what a serializer does not write', () => {
    let damagedButWritten = 0;
    for (const { text, valid, damaged } of generateCases(seed, 'PROTOBUF')) {
      const types = new ProtoMessageTypes(text, { isMainFirst: true });
      const reader = new ProtoReader(types);
      const [stream, type] = [new ProtoStream(reader), types.find(null)];
      for (const payload of [...valid, ...damaged]) {
        const written = write((sink) => stream.read(new ByteReader(payload), type, sink));
        if (written === declined && !valid.includes(payload)) continue;
        expect(written).toBe(print(() => reader.read(payload, 0, type)));
        if (!valid.includes(payload)) damagedButWritten++;
      }
    }
    expect(damagedButWritten).toBeGreaterThan(100);
  });
});

test.each([
  ['a repeated key of a map', '{"type":"map","values":"int"}', [4, 2, 97, 2, 2, 97, 4, 0], '{"a":2}'],
  ['a surrogate in UTF-8', '"string"', [6, 0xed, 0xa0, 0x80], 'error at byte 4: a string is not UTF-8 text'],
  ['an overlong form of UTF-8', '"string"', [6, 0xe0, 0x9f, 0xbf], 'error at byte 4: a string is not UTF-8 text'],
])('Avro with %s is left to the tree', (_, schema, bytes, expected) => {
  const plan = planAvroReading(parseAvroDocument(schema), 'none');
  expect(write((sink) => readAvroValue(plan, new ByteReader(Uint8Array.from(bytes)), sink))).toBe(declined);
  expect(print(() => readAvroValue(plan, new ByteReader(Uint8Array.from(bytes)), treeSink))).toBe(expected);
});
