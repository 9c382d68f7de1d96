// Tests importing compressed and binary files.

import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, test, vi } from 'vitest';
import { buildAvroFile, encodeAvroValues } from './avro-container.test-kit.ts';
import { openFileContents } from './file-contents.ts';
import { fixtureSource, scanToEnd, importedRecords, importedTextRecords } from './import.test-kit.ts';
import type { ImportSource } from './read-file.ts';

const sourceOf = (bytes: Uint8Array | string, fileName = 'data'): ImportSource => ({
  fileName,
  blob: new Blob([typeof bytes === 'string' ? Buffer.from(bytes, 'latin1') : new Uint8Array(bytes)]),
});
const recordOf = (fields: Record<string, unknown>) => ({
  type: 'record',
  name: 'R',
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});
const order = recordOf({ id: 'long', name: 'string' });
const blocks = [
  { count: 2, bytes: encodeAvroValues(1, 'Zoë', 2, 'two\nlines') },
  { count: 1, bytes: encodeAvroValues(3, '') },
];
const orders = [
  { key: '1', value: '{"id":1,"name":"Zoë"}' },
  { key: '2', value: '{"id":2,"name":"two\\nlines"}' },
  { key: '3', value: '{"id":3,"name":""}' },
];
const megabyte = 1_048_576;

test('imports an Avro container file that another library wrote', async () => {
  const records = await importedTextRecords(fixtureSource('orders.avro'));
  expect(records).toHaveLength(300);
  expect(records[299]).toEqual({ key: '299', value: '{"id":299,"name":"customer 299","amount":373.75}' });
  expect((await scanToEnd(fixtureSource('orders.avro'))).notes[0]?.text).toMatch(/^format Avro, read as JSON lines;/);
});

test.each(['null', 'deflate', 'snappy'])(
  'imports an Avro file with the codec %s, with or without gzip around it',
  async (codec) => {
    const bytes = buildAvroFile(order, codec, blocks);
    expect(await importedTextRecords(sourceOf(bytes))).toEqual(orders);
    expect(await importedTextRecords(sourceOf(gzipSync(bytes)))).toEqual(orders);
  },
);

test('keeps the exact bytes of Avro fields that are mapped to the key and value', async () => {
  const bytes = encodeAvroValues(0, Uint8Array.of(0, 255));
  const backup = buildAvroFile(recordOf({ key: ['null', 'bytes'], value: 'bytes' }), 'null', [{ count: 1, bytes }]);
  const [record] = await importedRecords(sourceOf(backup));
  expect([record?.key, [...(record?.value ?? [])]]).toEqual([null, [0, 255]]);
});

test('imports a whole array as one record when an Avro file’s schema is an array', async () => {
  const arrays = buildAvroFile({ type: 'array', items: 'int' }, 'null', [
    { count: 1, bytes: encodeAvroValues(2, 7, 8, 0) },
  ]);
  expect(await importedTextRecords(sourceOf(arrays))).toEqual([{ key: null, value: '[7,8]' }]);
});

test('imports a large gzip file, and detects the format from the file name without .gz', async () => {
  const lines = Array.from({ length: 3000 }, (_, id) => JSON.stringify({ id, note: 'é'.repeat(400) }));
  const records = await importedTextRecords(sourceOf(gzipSync(lines.join('\n')), 'orders.jsonl.gz'));
  expect(records.map(({ value }) => value)).toEqual(lines);
  const table = await scanToEnd(sourceOf(gzipSync('name\nAnn\nBob\n'), 'names.csv.gz'));
  expect(table).toMatchObject({ isComplete: true, view: { questions: ['head'], packaging: { isGzip: true } } });
});

afterEach(() => void vi.unstubAllGlobals());

/** Makes the platform's decompressor fail after `text`, as browsers and Node.js do after the first gzip member. */
function failDecompressionAfter(text: string): void {
  vi.stubGlobal('DecompressionStream', function createStream() {
    let isFirst = true;
    const pull = (controller: ReadableStreamDefaultController<Uint8Array>): void => {
      if (isFirst) controller.enqueue(Buffer.from(text));
      else controller.error(new TypeError('Trailing junk found after the end of the compressed stream'));
      isFirst = false;
    };
    return { writable: new WritableStream(), readable: new ReadableStream({ pull }, { highWaterMark: 0 }) };
  });
}

test('reads concatenated gzip members on any platform, and verifies the checksum of each', async () => {
  const lines = Array.from({ length: 400 }, (_, n) => `x${createHash('sha256').update(`${n}`).digest('hex')}`);
  const members = [...lines.map((line) => gzipSync(`${line}\n`)), gzipSync(''), gzipSync(lines.join('\n'))];
  const file = Buffer.concat(members);
  const values = async (bytes: Uint8Array) => (await importedTextRecords(sourceOf(bytes))).map(({ value }) => value);
  expect(await values(file)).toEqual([...lines, ...lines]);
  failDecompressionAfter(`${lines[0]}\n`);
  expect(await values(file)).toEqual([...lines, ...lines]);
  const flipped = (at: number) => file.with(at, (file.at(at) ?? 0) ^ 1);
  for (const damaged of [
    flipped((members[0]?.length ?? 0) - 8),
    flipped(-8),
    file.subarray(0, -3),
    file.subarray(0, -500),
  ])
    await expect(values(damaged)).rejects.toThrow('gzip file is damaged');
});

const snappy = buildAvroFile(order, 'snappy', blocks);
const noise = Buffer.concat(Array.from({ length: 64 }, (_, n) => createHash('sha256').update(`${n}`).digest()));

test.each<[string, Uint8Array | string]>([
  ['an Excel workbook', 'PK\x03\x04\x14\0\0\0xl/worksheets/sheet1.xml'],
  ['a ZIP archive', 'PK\x03\x04\x14\0\0\0orders.csv'],
  ['a Parquet file', 'PAR1\x15\x04\x15\0'],
  ['compressed with Zstandard', '\x28\xb5\x2f\xfd\x04\0'],
  ['a tar archive', gzipSync(`${'orders.csv'.padEnd(257, '\0')}ustar`)],
  ['binary, and its format is not known', noise],
  ['gzip file is damaged', gzipSync('a\nb\n'.repeat(100)).subarray(0, -6)],
  ['compressed with xz', buildAvroFile(order, 'xz', blocks)],
  ['ends inside the block after record 2', buildAvroFile(order, 'null', blocks).subarray(0, -3)],
  ['damaged: record 3', buildAvroFile(order, 'null', [{ count: 3, bytes: encodeAvroValues(1, 'a', 2, 'b') }])],
  ['bytes follow it', buildAvroFile(order, 'null', [{ count: 1, bytes: encodeAvroValues(1, 'a', 2, 'b') }])],
  ['checksum of a block is wrong', snappy.with(-17, (snappy.at(-17) ?? 0) ^ 1)],
  ['schema of this Avro file cannot be used', buildAvroFile('unknown', 'null', [])],
])('rejects a file with the reason "%s"', async (reason, bytes) => {
  await expect(scanToEnd(sourceOf(bytes))).rejects.toThrow(reason);
});

test('imports text that begins like a binary format or has a stray control character', async () => {
  for (const text of ['ORCHARD one\nORCHARD two', 'PAR1 is a format', 'a line with one zero \0 byte in it']) {
    expect((await importedTextRecords(sourceOf(text))).map(({ value }) => value)).toEqual(text.split('\n'));
  }
});

// The decompressor is replaced with one that repeats a buffer without end. This checks the real limits to the megabyte,
// without the seconds that inflating as much data would take.
test.each([
  { fileMegabytes: 1, limitMegabytes: 256 },
  { fileMegabytes: 2, limitMegabytes: 400 },
])('a gzip file of $fileMegabytes MB may expand to $limitMegabytes MB', async ({ fileMegabytes, limitMegabytes }) => {
  const chunk = Buffer.alloc(megabyte, 'x');
  vi.stubGlobal('DecompressionStream', function createStream() {
    const pull = (controller: ReadableStreamDefaultController<Uint8Array>): void => controller.enqueue(chunk);
    return { writable: new WritableStream(), readable: new ReadableStream({ pull }, { highWaterMark: 0 }) };
  });
  const { bytes } = await openFileContents(sourceOf(Buffer.alloc(fileMegabytes * megabyte, gzipSync(''))).blob);
  for (let read = 0; read < limitMegabytes; read++) expect((await bytes.read(megabyte)).length).toBe(megabyte);
  await expect(bytes.read(1)).rejects.toThrow('more than 200 times its size');
});

test('rejects a gzip file with an oversized line', async () => {
  const text = Buffer.alloc(67 * megabyte, 'x').fill('\n', 1, 2);
  await expect(scanToEnd(sourceOf(gzipSync(text, { level: 1 })))).rejects.toThrow('a line of more than 64 MB');
});

test('rejects an Avro file with an oversized block', async () => {
  const block = buildAvroFile('bytes', 'deflate', [{ count: 1, bytes: Buffer.alloc(65 * megabyte) }]);
  await expect(scanToEnd(sourceOf(block))).rejects.toThrow('a block of more than 64 MB');
});
