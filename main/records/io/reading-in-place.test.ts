// Compares the search and the lines that work on a batch's bytes with a plain decode of every record.

import { isUtf8 } from 'node:buffer';
import { describe, expect, test } from 'vitest';
import type { InputOf } from '../../contract/contract.ts';
import type { PartitionOffset, RecordView } from '../../contract/endpoints/records.ts';
import { sumDecodeFailureCounts } from '../../contract/undecoded.ts';
import { assertDefined } from '../../core/assert.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { hasGuessedDecoding } from '../common/decoded-parts.ts';
import { createExportEncoder } from '../common/export-records.ts';
import { mergeRecordsInLogOrder } from '../common/log-order.ts';
import { createSearchOf, generatePartition, type GeneratedPartition } from './generated-log.test-kit.ts';
import { compileRecordMatcher } from './match.ts';
import { emptyDecodedKeyAndValue } from './record-decoder.ts';
import { SearchableRecord } from './record-scope.ts';
import { buildRecordView } from './record-view.ts';
import { avroTextSchema, generateDisguisedRecords, generateVariedRecords } from './varied-records.test-kit.ts';

const topic = 'orders';
const start = [0, 1, 2].map((partition) => ({ partition, offset: 0 }));
const range = { topic, until: [], waitMs: 0, expression: '' };
const registry = () => ({
  'schemas.resolve': ({ reference }: InputOf<'schemas.resolve'>) =>
    reference === 1
      ? { id: 1, kind: 'AVRO' as const, text: avroTextSchema, subject: 'orders-value', version: 1 }
      : null,
});
type Isolation = InputOf<'messages.read'>['isolation'];

function generateLog(seed: number) {
  const random = seededRandom(seed, 'log');
  return [generateVariedRecords, generateDisguisedRecords, generateDisguisedRecords].map((generate) =>
    generatePartition(random, generate(random, 400)),
  );
}

async function decodeEveryRecord(log: readonly GeneratedPartition[], isolation: Isolation, hasControl = false) {
  const all = log.flatMap((batches, partition) =>
    batches
      .filter(({ batch, transaction }) =>
        batch.isControl ? hasControl : isolation === 'read_uncommitted' || !['aborted', 'open'].includes(transaction),
      )
      .flatMap(({ batch, transaction }) =>
        Array.from(readBatchRecords(batch), (record) => ({ partition, batch, transaction, record })),
      ),
  );
  const decoder = await createSearchOf(log, registry).decoderFor(
    topic,
    all.map(({ record }) => record),
  );
  const views: RecordView[] = all.map(({ batch, record, ...context }) => ({
    ...buildRecordView({ topic, ...context }, batch, record, Infinity),
    decoded: batch.isControl ? emptyDecodedKeyAndValue : decoder.view(record, Infinity),
  }));
  return { all, decoder, views };
}

async function readToEnd<Response extends { positions: readonly PartitionOffset[] }>(
  read: (positions: PartitionOffset[]) => Promise<Response>,
) {
  const responses: Response[] = [];
  for (let positions = start; ;) {
    const response = await read(positions);
    responses.push(response);
    if (response.positions.every(({ offset }, at) => offset === positions[at]?.offset)) return responses;
    positions = [...response.positions];
  }
}

const sum = <Item>(items: readonly Item[], count: (item: Item) => number) =>
  items.reduce((total, item) => total + count(item), 0);
const toByteString = (parts: readonly (string | Uint8Array)[]) =>
  Buffer.concat(parts.map((part) => Buffer.from(part))).toString('latin1');

describe.each([
  [1, 'read_uncommitted'],
  [2, 'read_committed'],
] as const)('with seed %i and %s', (seed, isolation) => {
  test('a text search finds and counts what a decode of every record does', async () => {
    const log = generateLog(seed);
    const { all, decoder } = await decodeEveryRecord(log, isolation);
    const texts = ['needle', 'istanbul', 'STRASSE', 'straße', 'müller', 'οδοσ', '"a":7', '0a5c', 'text', 'absent'];
    let matchCount = 0;
    for (const [index, text] of texts.entries()) {
      const match = compileRecordMatcher({ text, expression: '' });
      const judged = all.map(({ partition, record }) => {
        const searchable = new SearchableRecord(partition, record, decoder);
        const isMatch = match(searchable) === 'yes';
        const { failure } = isMatch ? decoder.view(record, Infinity) : searchable;
        return { place: `${partition} ${record.offset}`, isMatch, failure };
      });
      const search = createSearchOf(log, registry);
      const limits = index % 2 === 0 ? { limit: 7, scanMax: 100_000 } : { limit: 1000, scanMax: 90 };
      const input = { ...range, ...limits, isolation, text, control: false, previewBytes: 1_000_000 };
      const responses = await readToEnd((positions) => search.read({ ...input, positions }));
      expect({
        places: responses.flatMap(({ messages }) => messages.map((each) => `${each.partition} ${each.offset}`)).sort(),
        scanned: sum(responses, ({ scanned }) => scanned),
        scannedBytes: sum(responses, ({ scannedBytes }) => scannedBytes),
        undecoded: sum(responses, ({ undecoded }) => sumDecodeFailureCounts(undecoded)),
      }).toEqual({
        places: judged.flatMap(({ place, isMatch }) => (isMatch ? [place] : [])).sort(),
        scanned: all.length,
        scannedBytes: sum(all, ({ record }) => record.sizeInBytes),
        undecoded: judged.filter(({ failure }) => failure !== null).length,
      });
      expect(Math.max(...responses.map(({ scanned }) => scanned))).toBeLessThanOrEqual(limits.scanMax);
      matchCount += judged.filter(({ isMatch }) => isMatch).length;
    }
    expect(matchCount).toBeGreaterThan(200);
  });

  test.each(['json', 'csv', 'raw', 'values'] as const)('the format %s gives the same bytes', async (format) => {
    const log = generateLog(seed);
    const control = format === 'json' || format === 'csv';
    const { views } = await decodeEveryRecord(log, isolation, control);
    const encode = (some: readonly RecordView[]) =>
      format === 'values'
        ? toByteString(some.flatMap((view) => [valueLineOf(view), '\n']))
        : toByteString(createExportEncoder(format === 'json' ? 'ndjson' : format, true, true).encodeChunk(some));
    const input = { ...range, isolation, format, control, csvColumns: { decoded: true, transaction: true } };
    for (const countMax of [null, 50]) {
      const search = createSearchOf(log, registry);
      const responses = await readToEnd((positions) => search.readLines({ ...input, countMax, positions }));
      const expected = responses.map(({ positions }, at) => {
        const before = responses[at - 1]?.positions ?? start;
        const isRead = ({ partition, offset }: RecordView) =>
          offset >= (before[partition]?.offset ?? 0) && offset < (positions[partition]?.offset ?? 0);
        return mergeRecordsInLogOrder(views.filter(isRead));
      });
      expect(responses.map(({ lines }) => toByteString([lines]))).toEqual(expected.map(encode));
      expect(responses.map(({ count }) => count)).toEqual(expected.map(({ length }) => length));
      expect(expected.flat()).toHaveLength(views.length);
      expect(responses).toMatchObject(
        expected.map((some) => ({
          tombstones: some.filter(({ value }) => value === null).length,
          uncommitted: some.filter(({ transaction }) => transaction === 'aborted' || transaction === 'open').length,
          guessed: control ? some.filter(hasGuessedDecoding).length : 0,
        })),
      );
    }
  });

  test('a partition is read up to its corrupt batch, which is reported, and the others are read to their end', async () => {
    const random = seededRandom(seed, 'damage');
    const log = generateLog(seed);
    const { all } = await decodeEveryRecord(log, isolation);
    const { batch } = assertDefined(log[1]?.[5 + random.below(10)], 'a batch');
    const { baseOffset } = batch;
    // The checksum covers everything from the attributes on. This spares the last offset, which the test's log reads.
    const at = 27 + random.below(batch.sizeInBytes - 27);
    batch.buffer[at] = batch.buffer.readUInt8(at) ^ (1 << random.below(8));
    const search = createSearchOf(log, registry);
    const input = { ...range, isolation, format: 'raw', countMax: null } as const;
    const responses = await readToEnd((positions) => search.readLines({ ...input, positions }));
    expect(sum(responses, ({ count }) => count)).toBe(
      all.filter(({ partition, record }) => partition !== 1 || record.offset < baseOffset).length,
    );
    const message = `the batch at offset ${baseOffset} is corrupt (its length or its checksum is wrong)`;
    expect(responses.at(-1)).toMatchObject({ atEnd: false, problems: [{ partition: 1, message, isCorrupt: true }] });
  });
});

/** `consume` prints text as it is, unless a header names its schema. It decodes every other value. */
function valueLineOf({ value, headers, decoded }: RecordView): string | Uint8Array {
  const bytes = Buffer.from(value ?? '', 'base64');
  const isText = isUtf8(bytes) && !bytes.includes(0) && !headers.some(({ key }) => key === '__value_schema_id');
  return isText ? bytes : (decoded.value?.exactText ?? decoded.value?.text ?? '');
}
