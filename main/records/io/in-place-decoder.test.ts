// Compares the lines, the search and the filters that read schemas in place with a plain decode of every record. Each
// batch mixes several schemas, and some of its keys and values are damaged.

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import type { SchemaLookupResult } from '../../serde/decoders/registry-decoder.ts';
import { damagePayload, generateSchemasWithPayloads } from '../../serde/schemas/payloads.test-kit.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import { readBatchRecords, RecordCursor } from '../../wire/records/record.ts';
import { formatDecodedLine } from './decoded-lines.ts';
import { LineBuffer } from './line-buffer.ts';
import { compileRecordMatcher } from './match.ts';
import { RecordDecoder } from './record-decoder.ts';
import { RecordLines } from './record-lines.ts';
import { SearchableRecord } from './record-scope.ts';
import { canOccurOnlyInStrings } from './schema-screen.ts';
import { TextScreen } from './text-screen.ts';
import { wordsForSearch } from './varied-records.test-kit.ts';
import { matchRecords } from './verdicts.ts';

const topic = 'orders';
const words = [...wordsForSearch, '\next', '\\u006eeedle', '0x6e6565646c65', '"0x6e6565646c65', '\x1b'];
const filters = ['value.count > 500000', 'value.title == "k"', 'value.state == "OPEN"', 'value.either == 5'];

function generateBatch(seed: number) {
  const random = seededRandom(seed, 'schemas');
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
  const phrase = () => (random.below(3) > 0 ? 'plain words' : pick(words) + pick(['', '', ...words]));
  const notes = () => Buffer.from(JSON.stringify({ title: phrase(), count: random.below(1e6) }, null, pick([0, 0, 1])));
  const schemas = [
    { kind: 'JSON' as const, text: '{}', valid: Array.from({ length: 20 }, notes) },
    ...generateSchemasWithPayloads(random, 20, phrase),
  ];
  const known = new Map<number, SchemaLookupResult>(
    schemas.map(({ kind, text }, index) => [
      index + 1,
      { status: 'found', schema: { id: index + 1, kind, text, subject: `${topic}-value`, version: index + 1 } },
    ]),
  );
  const others = { status: 'unknown', reason: 'it is not in the registry' } as const;
  const table = { key: { known, others }, value: { known, others } };
  const framed = (): Buffer => {
    const index = random.below(random.below(3) === 0 ? schemas.length : 4);
    const { kind, valid } = schemas[index] ?? { kind: 'JSON', valid: [] };
    const indexes = kind === 'PROTOBUF' ? pick([[0], [0], [0], [0], [2, 0], [4, 0, 0], [2, 8], []]) : [];
    const payload = random.below(5) === 0 ? damagePayload(random, pick(valid), pick(valid)) : pick(valid);
    return Buffer.concat([Buffer.from([0, 0, 0, 0, random.below(40) === 0 ? 99 : index + 1, ...indexes]), payload]);
  };
  const headers = [
    { key: '__value_schema_id', value: Buffer.from([0, 0, 0, 0, 3]) },
    { key: 'trace', value: Buffer.from('abc') },
    { key: 'attempt', value: Buffer.from([0, 0, 0, 1]) },
  ];
  const records = Array.from({ length: 250 }, () => ({
    key: pick([null, Buffer.from('key'), Buffer.from('key'), framed()]),
    value: random.below(30) === 0 ? null : framed(),
    headers: random.below(6) === 0 ? [pick(headers)] : [],
    timestamp: 0,
  }));
  const batch = new RecordBatch(buildBatch({ baseOffset: 0, compression: 'none' }, records));
  const decoder = new RecordDecoder(topic, undefined, table);
  return { random, table, batch, decoder, records: [...readBatchRecords(batch)] };
}

describe.each([1, 2])('with seed %i', (seed) => {
  const { random, table, batch, decoder, records } = generateBatch(seed);

  test.each(['values', 'json'] as const)('the format %s gives the same bytes and the same failures', (format) => {
    const context = { topic, partition: 0, transaction: 'none' } as const;
    const lines = new RecordLines({ format, countMax: null }, decoder, new LineBuffer());
    for (const cursor = new RecordCursor(batch); cursor.next();) lines.add(context, batch, cursor);
    const { timestampType } = batch;
    const expected = records.map((record) =>
      formatDecodedLine({ ...context, record, timestampType, isControl: false }, { format }, decoder),
    );
    const finished = lines.finish();
    const toLines = (bytes: Uint8Array) => Buffer.from(bytes).toString('latin1').split('\n');
    const expectedBytes = Buffer.concat(expected.flatMap(({ line }) => [Buffer.from(line), Buffer.from('\n')]));
    expect(toLines(finished.lines)).toEqual(toLines(expectedBytes));
    const failures = expected.filter(({ failure }) => failure !== null).length;
    expect(finished.undecoded.reduce((sum, { count }) => sum + count, 0)).toBe(failures);
    expect(failures).toBeGreaterThan(10);
  });

  test('a search and a filter find and report the same records', async () => {
    const excerpts = Array.from({ length: 30 }, () => {
      const record = records[random.below(records.length)];
      const decoded = record && decoder.decode('value', record);
      const text = decoded?.typed?.() ?? decoded?.text ?? 'null';
      const from = random.below(text.length);
      return text.slice(from, from + 1 + random.below(9));
    });
    const texts = [
      'needle',
      'next',
      'u001b',
      'müller',
      'istanbul',
      'shut',
      'shop.st',
      'rue,',
      ':00z',
      '6e65',
      'absent',
    ];
    const queries = [
      ...[...texts, ...excerpts].map((text) => ({ text, expression: '' })),
      ...filters.map((expression) => ({ text: '', expression })),
    ];
    let matchCount = 0;
    for (const query of queries) {
      const match = compileRecordMatcher(query);
      const expected = records.flatMap((record) => {
        const searchable = new SearchableRecord(0, record, decoder);
        const verdict = match(searchable);
        const { failure, hasFailedLookup } = searchable;
        if (verdict === 'yes') matchCount++;
        return verdict === 'no' && failure === null ? [] : [[record.offset, { verdict, failure, hasFailedLookup }]];
      });
      const pieces = [{ partition: 0, fromOffset: 0, records: batch.buffer }];
      const request = { ...query, id: 1, topic, decoders: undefined, schemas: table, pieces };
      const { verdicts } = await matchRecords({ ...request, wantedMax: Infinity, budgetMs: 1 }, () => 0);
      expect({ query, outcomes: [...(verdicts.get(0)?.outcomes ?? [])] }).toEqual({ query, outcomes: expected });
    }
    expect(matchCount).toBeGreaterThan(500);
  });

  test.each(['absent', '98765432'])('most records are ruled out of a search for %s without a full decode', (text) => {
    const screen = new TextScreen(text, decoder);
    let ruledOut = 0;
    for (const cursor = new RecordCursor(batch); cursor.next();) if (screen.rulesOut(cursor)) ruledOut++;
    expect(ruledOut).toBeGreaterThan(records.length * 0.4);
  });
});

test.each([
  ['order-17', true],
  ['müller', true],
  ['a, b', true],
  ['tatus', false],
  ['paid', false],
  ['-17.5', false],
  ['2026-01-31t12:30', false],
  ['6f2c1b1e-0000', false],
  ['ull},{', false],
  ['x","y', false],
  ['one\\ntwo', false],
])('%s can occur only inside a string: %s', (text, expected) => {
  expect(canOccurOnlyInStrings(text, ['status', 'PAID'])).toBe(expected);
});
