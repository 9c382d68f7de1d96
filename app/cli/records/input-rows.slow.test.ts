import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { rowToRecord, type ImportRecord } from '../../../main/serde/import/import-records.ts';
import { formatRecordAsJson } from '../../../main/serde/records/record-text.ts';
import { randomRecord } from '../../../main/serde/records/records.test-data.ts';
import { createStdioConsole } from '../console.ts';
import { readValueFile, withInputRows } from './input-rows.ts';

async function readPipe(pieces: Iterable<string>): Promise<ImportRecord[]> {
  async function* input(): AsyncGenerator<Uint8Array> {
    for (const piece of pieces) yield await Promise.resolve(Buffer.from(piece));
  }
  const records: ImportRecord[] = [];
  const io = { ...createStdioConsole(), input, isInputTerminal: false };
  await withInputRows(undefined, {}, io, async ({ plan, chunks }) => {
    expect(plan.questions).toEqual([]);
    for await (const { rows } of chunks) records.push(...rows.map((row) => rowToRecord(row, plan)));
  });
  return records;
}

test('the JSON lines of random records are read back exactly', async () => {
  const hex = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString('hex');
  const contents = ({
    key,
    value,
    headers,
    timestamp,
  }: Pick<ImportRecord, 'key' | 'value' | 'headers' | 'timestamp'>) => [
    hex(key),
    hex(value),
    headers.map((header) => [header.key, hex(header.value)]),
    timestamp,
  ];
  for (let seed = 0; seed < 300; seed++) {
    const random = seededRandom('pipe', seed);
    const records = Array.from({ length: 1 + random.below(6) }, () => randomRecord(random));
    const read = await readPipe(records.map((record) => `${formatRecordAsJson(record)}\n`));
    expect(read.map(contents), `seed ${seed}`).toEqual(records.map(contents));
  }
});

test.each([
  ['{"text":"', 'x'],
  ['{"items":[', '1234567,'],
  ['', 'word,'],
])('refuses an endless line that starts with %j at the limit', async (start, filler) => {
  const piece = filler.repeat(65_536 / filler.length);
  let sentBytes = 0;
  function* line(): Generator<string> {
    yield start;
    for (; sentBytes < 80 * 1_048_576; sentBytes += piece.length) yield piece;
  }
  await expect(readPipe(line())).rejects.toThrow('more than 64 MB');
  expect(sentBytes).toBeLessThan(66 * 1_048_576);
});

test('--value-file reads a value whole, and refuses an endless one at the limit', async () => {
  const piece = Buffer.alloc(1_048_576);
  const readValue = (megabytes: number) => {
    async function* input(): AsyncGenerator<Uint8Array> {
      for (let sent = 0; sent < megabytes; sent++) yield await Promise.resolve(piece);
    }
    return readValueFile('-', { ...createStdioConsole(), input });
  };
  expect((await readValue(2)).length).toBe(2 * piece.length);
  await expect(readValue(Infinity)).rejects.toThrow('--value-file: the value has more than 64 MB');
});

test('reads a file whole, and refuses it once it has changed after the checks', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'input-rows-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'lines.txt');
  const lines = Array.from({ length: 3000 }, (_, index) => `${index}${'é'.repeat(index % 500)}`);
  writeFileSync(path, lines.join('\n'));
  const read = async (afterChecks: () => void): Promise<string[]> => {
    const texts: string[] = [];
    await withInputRows(
      path,
      { kind: 'lines' },
      { ...createStdioConsole(), progress: () => undefined },
      async ({ chunks }) => {
        afterChecks();
        for await (const { rows } of chunks) texts.push(...rows.map(({ text }) => text));
      },
    );
    return texts;
  };
  expect(await read(() => undefined)).toEqual(lines);
  await expect(read(() => appendFileSync(path, 'more'))).rejects.toThrow('changed while it was being read');
});

test('splits a long array only if no other line follows it', async () => {
  const array = `${JSON.stringify(Array.from({ length: 20_000 }, (_, id) => ({ id })))}\n`;
  expect(await readPipe([array])).toHaveLength(20_000);
  expect(await readPipe([array, '[1]\n'])).toHaveLength(2);
});

test.each([
  [
    ['[\n', '{"id":1},\n{"id":2}]\n'],
    ['{"id":1}', '{"id":2}'],
  ],
  [['{\n', '"key": "a",\n', '"value": "b"\n}\n'], ['b']],
  [
    ['[\n', '1,\n', '2]\n'],
    ['1', '2'],
  ],
])('a pause inside the first JSON record of %j does not split it', async (pieces, values) => {
  async function* input(): AsyncGenerator<Uint8Array> {
    for (const piece of pieces) {
      yield Buffer.from(piece);
      await pause(20);
    }
  }
  const read: string[] = [];
  // A terminal's sample ends at the first pause, as a pipe's does after a second.
  await withInputRows(
    undefined,
    {},
    { ...createStdioConsole(), input, isInputTerminal: true },
    async ({ plan, chunks }) => {
      for await (const { rows } of chunks)
        read.push(...rows.map((row) => Buffer.from(rowToRecord(row, plan).value ?? []).toString()));
    },
  );
  expect(read).toEqual(values);
});
