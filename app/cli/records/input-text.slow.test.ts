// Checks that the records of an input do not depend on its size, its chunks or a pause in the pipe.

import { expect, test } from 'vitest';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { rowToRecord } from '../../../main/serde/import/import-records.ts';
import type { FileImportChoices } from '../../../main/serde/import/read-file.ts';
import { createStdioConsole } from '../console.ts';
import { withInputRows } from './input-rows.ts';

async function read(
  pieces: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  choices: FileImportChoices = {},
  note = (_: string): void => undefined,
) {
  async function* input(): AsyncGenerator<Uint8Array> {
    for await (const piece of pieces) yield piece;
  }
  const io = { ...createStdioConsole(), input, isInputTerminal: false, note, progress: () => undefined };
  const result = { values: [] as string[], rejectedLines: [] as number[], largestBatch: 0 };
  await withInputRows(undefined, choices, io, async ({ plan, chunks }) => {
    for await (const { rows } of chunks) {
      result.largestBatch = Math.max(result.largestBatch, rows.length);
      for (const { value, problem, line } of rows.map((row) => rowToRecord(row, plan))) {
        if (problem === null) result.values.push(Buffer.from(value ?? []).toString());
        else result.rejectedLines.push(line);
      }
    }
  });
  return result;
}

/** Some letters of each encoding and their bytes, copied from the tables of the Unicode Consortium. */
const alphabets = {
  'windows-1252': { '€': [0x80], '“': [0x93], '”': [0x94], '–': [0x96], Œ: [0x8c], é: [0xe9] },
  'windows-1251': { М: [0xcc], о: [0xee], '€': [0x88], ё: [0xb8] },
  shift_jis: { 東: [0x93, 0x8c], 表: [0x95, 0x5c], あ: [0x82, 0xa0] },
  'utf-8': { '€': [0xe2, 0x82, 0xac], é: [0xc3, 0xa9], '😀': [0xf0, 0x9f, 0x98, 0x80] },
} as const;

test.each(Object.entries(alphabets))(
  'a table in %s gives the same records at any size and in any chunks',
  async (name, alphabet) => {
    const letters: [string, readonly number[]][] = Object.entries(alphabet);
    for (let seed = 0; seed < 12; seed++) {
      const random = seededRandom(name, seed);
      const bytes = [...Buffer.from('id,note\r\n')];
      const expected = Array.from({ length: [1, 3, 9000][seed % 3] ?? 0 }, (_, id) => {
        const [letter = '', encoded = []] = letters[random.below(letters.length)] ?? [];
        const rest = random.below(4) === 0 ? 'a\n"b"' : 'a';
        bytes.push(...Buffer.from(`${id},"x`), ...encoded, ...Buffer.from(`${rest.replaceAll('"', '""')}"\r\n`));
        return JSON.stringify({ id, note: `x${letter}${rest}` });
      });
      const pieces: Uint8Array[] = [];
      for (let at = 0; at < bytes.length; at += pieces.at(-1)?.length ?? 0)
        pieces.push(Uint8Array.from(bytes.slice(at, at + 1 + random.below(seed % 2 === 0 ? 40 : 90_000))));
      const isDetected = name === 'windows-1252' || name === 'utf-8';
      const choices = isDetected ? {} : ({ encoding: name } as FileImportChoices);
      expect((await read(pieces, choices)).values, `seed ${seed}`).toEqual(expected);
    }
  },
);

test('no other encoding is guessed if the user chose UTF-8', async () => {
  const table = Buffer.from('id,note\n1,ok\n2,caf\xe9\n', 'latin1');
  expect(await read([table], { encoding: 'utf-8' })).toMatchObject({
    values: ['{"id":1,"note":"ok"}'],
    rejectedLines: [3],
  });
});

test('a header that is followed by a pause still names the columns', async () => {
  let resume = (_: string): void => undefined;
  const noted = new Promise<string>((resolve) => (resume = resolve));
  async function* pieces(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('id,name,qty\n');
    await noted;
    yield Buffer.from('1,bolt,5\n2,nut,7\n');
  }
  const { values } = await read(pieces(), {}, resume);
  expect(values).toEqual(['{"id":1,"name":"bolt","qty":5}', '{"id":2,"name":"nut","qty":7}']);
  expect(await noted).toContain('--format lines sends each line at once');
});

test('an unclosed quote rejects its own line, and the rows after it arrive in small batches', async () => {
  const rows = Buffer.from('3,some ordinary words\n'.repeat(1000));
  const pieces = [Buffer.from('id,note\n1,ok\n2,"open quote\n'), ...Array.from({ length: 30 }, () => rows)];
  const { values, rejectedLines, largestBatch } = await read(pieces, { kind: 'table', head: true });
  expect([values.length, rejectedLines]).toEqual([30_001, [3]]);
  expect(largestBatch).toBeLessThanOrEqual(2000);
});

test('a line with bytes that are invalid in the chosen encoding is rejected', async () => {
  const table = Buffer.from('id,note\n1,ok\n2,a\x82\n', 'latin1');
  expect((await read([table], { encoding: 'shift_jis' })).rejectedLines).toEqual([3]);
});

test('a column whose first text comes late in a pipe holds only strings, as in a file', async () => {
  const pieces = ['id,zip\n', '1,10115\n'.repeat(20_000), '2,N1 9GU\n'].map((text) => Buffer.from(text));
  expect([...new Set((await read(pieces)).values)]).toEqual(['{"id":1,"zip":"10115"}', '{"id":2,"zip":"N1 9GU"}']);
});

test('Windows-1252 that comes late in a pipe is converted, even if a chunk ends with its first byte', async () => {
  const pieces = ['plain\n'.repeat(20_000), 'caf\xe9', ' 4 \x80\n'].map((text) => Buffer.from(text, 'latin1'));
  const { values, rejectedLines } = await read(pieces);
  expect([values.at(-1), rejectedLines]).toEqual(['café 4 €', []]);
});

test.each([
  ['utf8', 'windows-1251'],
  ['utf16le', 'utf-16be'],
  ['utf16le', 'utf-8'],
] as const)('a byte-order mark of %s rejects the encoding %s', async (actual, encoding) => {
  await expect(read([Buffer.from('\ufeffМосква\n', actual)], { encoding })).rejects.toThrow('byte-order mark');
});

test('UTF-16 without a byte-order mark is read in any script if the user names it', async () => {
  expect((await read([Buffer.from('Москва\n東京\n', 'utf16le')], { encoding: 'utf-16le' })).values).toEqual([
    'Москва',
    '東京',
  ]);
});

test('binary values in the output of kcat -J are rejected, not read as Windows-1252', async () => {
  const line = (payload: string) =>
    `{"topic":"t","partition":0,"offset":0,"tstype":"create","ts":1,"broker":1,"key":null,"payload":"${payload}"}\n`;
  const { values, rejectedLines } = await read([Buffer.from(line('plain') + line('\xa0@'), 'latin1')]);
  expect([values, rejectedLines]).toEqual([['plain'], [2]]);
});
