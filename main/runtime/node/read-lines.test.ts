import { once } from 'node:events';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { readLines } from './read-lines.ts';

async function linesOf(chunks: readonly Buffer[], lengthMax = Infinity): Promise<string[]> {
  const stream = Readable.from(chunks, { objectMode: false, highWaterMark: 1 });
  const lines: string[] = [];
  readLines(stream, lengthMax, (line) => void lines.push(line));
  await once(stream, 'end');
  return lines;
}

test('line ends and characters may be split between chunks', async () => {
  const bytes = [...Buffer.from('Zürich\r\n\n10 %\r20 %\nlast')].map((byte) => Buffer.of(byte));
  expect(await linesOf(bytes)).toEqual(['Zürich', '', '10 %', '20 %', 'last']);
});

test('a long line is cut, and the next one is whole', async () => {
  const chunks = ['abc', 'defgh', 'ijk\nnext\n'].map((text) => Buffer.from(text));
  expect(await linesOf(chunks, 4)).toEqual(['abcd…', 'next']);
});
