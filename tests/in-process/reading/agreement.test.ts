// Tests message searches with random schemas and filters. The Messages screen, an export and the MCP tool must all
// return the expected records. The test computes those from the values that it generated, without using the decoders or
// the filter code.

import { beforeAll, expect, test } from 'vitest';
import type { Random } from '../../../main/runtime/runtime.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import {
  buildAvroRecordSchema,
  buildExpectedOffsetsPerClient,
  collectFoundOffsetsPerClient,
  type MessageSearchHarness,
  startMessageSearchHarness,
  type RecordToWrite,
} from './readers.ts';

/**
 * A field type for the random schemas. `json` and `literal` turn a small integer (the rank) into a value of the type. A
 * higher rank gives a greater value, so the test can compare ranks instead of values.
 */
type FieldType = {
  readonly avro: unknown;
  readonly proto: string | null;
  json(rank: number): unknown;
  literal(rank: number): string;
};
type Field = { readonly name: string; readonly number: number; readonly type: FieldType };
type Ranks = ReadonlyMap<string, number>;
type Filter = { readonly text: string; holds(ranks: Ranks): boolean };

const ranks = 5;
const hourMs = 3_600_000;
const timeOf = (rank: number, offsetHours = 0): string =>
  new Date(Date.UTC(2024, 7, 13, 22) + (rank + offsetHours) * hourMs).toISOString();
const letters = ['', 'a', 'ab', 'b', 'ü'];
/** Decimal amounts whose order as text differs from their numeric order. */
const amounts = ['-20.00', '-3.00', '9.50', '10.00', '100.25'];

const fieldTypes: readonly FieldType[] = [
  { avro: 'int', proto: 'int32', json: (rank) => rank * 7, literal: (rank) => `${rank * 7}` },
  { avro: 'long', proto: 'sint64', json: (rank) => rank * 2 ** 50, literal: (rank) => `${rank * 2 ** 50}` },
  { avro: 'double', proto: 'double', json: (rank) => rank / 4, literal: (rank) => `${rank / 4}` },
  { avro: 'string', proto: 'string', json: (rank) => letters[rank], literal: (rank) => `"${letters[rank]}"` },
  {
    avro: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 },
    proto: null,
    json: (rank) => amounts[rank],
    literal: (rank) => `"${amounts[rank]}"`,
  },
  {
    avro: { type: 'long', logicalType: 'timestamp-millis' },
    proto: 'google.protobuf.Timestamp',
    json: (rank) => timeOf(rank),
    literal: (rank) => `"${timeOf(rank, 2).slice(0, 16)}+02:00"`,
  },
];

const operators: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

function pick<Item>(random: Random, items: readonly Item[]): Item {
  const item = items[random.below(items.length)];
  if (item === undefined) throw new Error('there is nothing to pick from');
  return item;
}

function randomFilter(random: Random, fields: readonly Field[], depth = 2): Filter {
  if (depth > 0 && random.below(2) === 0) {
    const [a, b] = [randomFilter(random, fields, depth - 1), randomFilter(random, fields, depth - 1)];
    return pick<Filter>(random, [
      { text: `(${a.text} and ${b.text})`, holds: (recordRanks) => a.holds(recordRanks) && b.holds(recordRanks) },
      { text: `(${a.text} or ${b.text})`, holds: (recordRanks) => a.holds(recordRanks) || b.holds(recordRanks) },
      { text: `not (${a.text})`, holds: (recordRanks) => !a.holds(recordRanks) },
    ]);
  }
  const { name, type } = pick(random, fields);
  const [operator, compare] = pick(random, Object.entries(operators));
  const rank = random.below(ranks);
  const holds = (recordRanks: Ranks): boolean => {
    const found = recordRanks.get(name);
    return found === undefined ? operator === '!=' : compare(found, rank);
  };
  return { text: `value.${name} ${operator} ${type.literal(rank)}`, holds };
}

function schemaText(kind: 'AVRO' | 'PROTOBUF', fields: readonly Field[]): string {
  if (kind === 'AVRO')
    return buildAvroRecordSchema('Row', Object.fromEntries(fields.map(({ name, type }) => [name, type.avro])));
  const lines = fields.map(({ name, number, type }) => `${type.proto} ${name} = ${number};`);
  return `syntax = "proto3"; import "google/protobuf/timestamp.proto"; message Row { ${lines.join(' ')} }`;
}

let readers: MessageSearchHarness;
beforeAll(async () => {
  readers = await startMessageSearchHarness();
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])(
  'seed %i: the UI, the export and MCP find the same records as a plain scan',
  async (seed) => {
    const random = seededRandom('reading', seed);
    const topic = `random-${seed}`;
    const kind = seed % 2 === 0 ? 'AVRO' : 'PROTOBUF';
    const usable = fieldTypes.filter(({ proto }) => kind === 'AVRO' || proto !== null);
    const fields = Array.from({ length: 5 }, (_, at) => ({
      name: `f${at}`,
      number: at + 1,
      type: pick(random, usable),
    }));
    const context = seed % 3 === 0 ? `:.context${seed}:` : '';
    const versions = [];
    for (let count = 2 + random.below(3); count > 0; count--) {
      const versionFields = fields.filter((_, at) => at === 0 || random.below(3) > 0);
      versions.push({
        own: versionFields,
        write: await readers.register(`${context}${topic}-value`, kind, schemaText(kind, versionFields)),
      });
    }

    const ends = [0, 0, 0];
    const written: (RecordToWrite & { readonly position: string; readonly ranks: Ranks })[] = [];
    for (let count = 0; count < 90; count++) {
      const { own, write } = pick(random, versions);
      const values = own.map((field) => ({ field, rank: random.below(ranks) }));
      const partition = random.below(ends.length);
      const offset = ends[partition] ?? 0;
      ends[partition] = offset + 1;
      written.push({
        partition,
        position: `${partition}-${offset}`,
        ranks: new Map(values.map(({ field, rank }) => [field.name, rank])),
        value: write(Object.fromEntries(values.map(({ field, rank }) => [field.name, field.type.json(rank)]))),
      });
    }
    await readers.createTopic(topic, written, ends.length);

    for (let count = 0; count < 8; count++) {
      const filter = randomFilter(random, fields);
      const expected = written.filter((record) => filter.holds(record.ranks)).map(({ position }) => position);
      const found = await readers.search(topic, filter.text);
      expect(collectFoundOffsetsPerClient(found), filter.text).toEqual(buildExpectedOffsetsPerClient(expected));
      expect([found.feed.undecoded, found.exported.undecoded, found.mcp.undecoded.reasons]).toEqual([[], [], []]);
    }
  },
);
