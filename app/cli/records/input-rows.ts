// Reads the input of `produce` with the app's file importer. UTF-8 text from a pipe is processed as it arrives, so that
// `consume --follow` can be piped into `produce`. Other input from a pipe, such as gzip or UTF-16, is first saved to a
// temporary file. So is a table with columns of numbers, unless the pipe turns out to be a live feed.

import { appendFileSync, createReadStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { decodeUtf8 } from '../../../main/core/encoding/bytes.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { formatPercent } from '../../../main/core/text/format.ts';
import { analyzeSample, type FileAnalysis } from '../../../main/serde/import/analyze-sample.ts';
import { ColumnTypes } from '../../../main/serde/import/column-types.ts';
import { checkFile } from '../../../main/serde/import/import-job.ts';
import type { ImportNote } from '../../../main/serde/import/import-notes.ts';
import {
  readRows,
  splitRows,
  type FileImportChoices,
  type ImportSource,
  type RowBatch,
} from '../../../main/serde/import/read-file.ts';
import { rowCharactersMax } from '../../../main/serde/import/rows.ts';
import type { CommandConsole } from '../console.ts';
import { UsageError } from '../usage.ts';
import { withFileBytes } from './file-bytes.ts';
import { PipeDecoder } from './pipe-decoder.ts';

export type InputRowsToProduce = {
  readonly plan: FileAnalysis;
  /** The notes about the whole input, or null if they must be collected from `chunks`. */
  readonly notes: readonly ImportNote[] | null;
  readonly chunks: AsyncIterable<RowBatch>;
  /** Reads the rows again from the start, independently of `chunks`. Null if the input is processed as it arrives. */
  readonly reread: (() => AsyncIterable<RowBatch>) | null;
  /** The size of the input, or null if it is processed as it arrives. */
  readonly sizeBytes: number | null;
  /** The oldest timestamp of a named file. Null if it has none, and for a pipe. */
  readonly oldestTimestamp: number | null;
};
type RowsCallback = (input: InputRowsToProduce) => Promise<void>;

const sampleBytes = 64 * 1024;
/**
 * How long to wait for more input after the first line from a pipe. After this time, the format is detected from the
 * bytes received so far, even if there are fewer than `sampleBytes`.
 */
const sampleWaitMs = 1000;
/**
 * A column's type depends on its last row too, so a table is saved until its pipe ends. A live feed never ends, and is
 * recognized by these limits on its pauses and its size.
 */
const [tableWaitMs, tableBytesMax] = [3000, 1024 ** 3];
const lineFeed = 0x0a;
const waitingNote =
  'the first line may be the header of a table, so it waits for a second line. --format lines sends each line at once.';

/** Passes the rows of a file, or of standard input, to `use`. Does not call it for empty input. */
export async function withInputRows(
  file: string | undefined,
  choices: FileImportChoices,
  io: CommandConsole,
  use: RowsCallback,
): Promise<void> {
  if (file === undefined || file === '-') return withStreamRows(io.input(), choices, io, use);
  if (isRegularFile(file))
    return withFileBytes(file, (blob) => withFileRows({ blob, fileName: basename(file) }, choices, io, use));
  return withStreamRows(createReadStream(file), choices, io, use);
}

/** Reads a whole file, or standard input for `-`, as the value of one record. */
export async function readValueFile(file: string, io: CommandConsole): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    const input: AsyncIterable<Uint8Array> = file === '-' ? io.input() : createReadStream(file);
    for await (const chunk of input) {
      length += chunk.length;
      if (length > rowCharactersMax) {
        throw new Error(`the value has more than ${rowCharactersMax / 1_048_576} MB, which is the limit`);
      }
      chunks.push(chunk);
    }
  } catch (error) {
    throw new UsageError(`--value-file: ${errorMessage(error)}`);
  }
  return Buffer.concat(chunks);
}

function isRegularFile(file: string): boolean {
  try {
    const stats = statSync(file);
    if (stats.isDirectory()) throw new Error(`${file} is a directory`);
    return stats.isFile();
  } catch (error) {
    throw new UsageError(`--file: ${errorMessage(error)}`);
  }
}

async function withFileRows(
  source: ImportSource,
  choices: FileImportChoices,
  io: CommandConsole,
  use: RowsCallback,
): Promise<void> {
  const sizeBytes = source.blob.size;
  if (sizeBytes === 0) return;
  // Scan the whole file first, to determine its encoding and to detect a corrupted archive before any record is
  // written.
  for await (const { view, notes, readBytes, isComplete, ...found } of checkFile(source, choices)) {
    io.progress(`Checking the input: ${formatPercent(readBytes / sizeBytes)}`);
    if (!isComplete) continue;
    const reread = () => readRows(source, view);
    const oldestTimestamp = source.fileName === null ? null : found.oldestTimestamp;
    await use({ plan: view, notes, chunks: reread(), reread, sizeBytes, oldestTimestamp });
  }
}

async function withStreamRows(
  input: AsyncIterable<Uint8Array>,
  choices: FileImportChoices,
  io: CommandConsole,
  use: RowsCallback,
): Promise<void> {
  const { sample, isWhole, all } = await takeSample(input, io.isInputTerminal ? 0 : sampleWaitMs, (received) => {
    if (isInFirstJsonValue(received.toString(), choices)) return true;
    const mustWait = needsSecondLine(received.toString(), choices);
    if (mustWait) io.note(`highwater: ${waitingNote}`);
    return mustWait;
  });
  if (sample.length === 0) return;
  const text = decodeUtf8(sample, !isWhole);
  const isUtf8 = text !== null && !sample.includes(0) && (choices.encoding ?? 'utf-8') === 'utf-8';
  const plan = isUtf8 ? analyzeSample(text.replace(/^\ufeff/, ''), isWhole, null, choices) : null;
  const stream = (analysis: FileAnalysis, bytes: AsyncIterable<Uint8Array>): Promise<void> => {
    const decoder = new PipeDecoder(choices.encoding === undefined, (note) => io.note(`highwater: ${note}`));
    const chunks = splitRows(decoder.decodeAll(bytes), analysis, () => decoder.isDamaged);
    return use({ plan: analysis, notes: null, chunks, reread: null, sizeBytes: null, oldestTimestamp: null });
  };
  if (plan !== null && (io.isInputTerminal || plan.questions.length > 0 || !new ColumnTypes(plan).mayChange))
    return stream(plan, all);
  const directory = mkdtempSync(join(tmpdir(), 'highwater-input-'));
  const path = join(directory, 'input');
  const remove = (): void => rmSync(directory, { recursive: true, force: true });
  // After a signal, `produce` prints its summary and dies without unwinding.
  process.once('SIGINT', remove).once('SIGTERM', remove);
  try {
    const replay = await saveStream(all, path, plan === null ? null : tableWaitMs);
    if (plan !== null && replay !== null) return await stream(plan, replay);
    return await withFileBytes(path, (blob) => withFileRows({ blob, fileName: null }, choices, io, use));
  } finally {
    process.off('SIGINT', remove).off('SIGTERM', remove);
    remove();
  }
}

/**
 * Saves a stream in a file. Returns null at its end. If the pauses of the stream add up to `waitMs` before that, returns
 * the entire stream, including the saved bytes.
 */
async function saveStream(
  input: AsyncIterable<Uint8Array>,
  path: string,
  waitMs: number | null,
): Promise<AsyncIterable<Uint8Array> | null> {
  const iterator = input[Symbol.asyncIterator]();
  let next = iterator.next();
  async function* replay(): AsyncGenerator<Uint8Array> {
    yield* createReadStream(path);
    for (let result = await next; result.done !== true; result = await iterator.next()) yield result.value;
  }
  for (let [waitedMs, savedBytes] = [0, 0]; ; next = iterator.next()) {
    if (waitMs !== null && savedBytes > tableBytesMax) return replay();
    const startMs = performance.now();
    const timeout = waitMs === null ? [] : [pause(Math.max(0, waitMs - waitedMs), null, { ref: false })];
    const result = await Promise.race([next, ...timeout]);
    if (result === null) return replay();
    if (result.done === true) return null;
    waitedMs += performance.now() - startMs;
    savedBytes += result.value.length;
    appendFileSync(path, result.value);
  }
}

/** Whether the text ends inside its first JSON record. The format and the mapping are unknown until that is complete. */
function isInFirstJsonValue(received: string, choices: FileImportChoices): boolean {
  if ((choices.kind ?? 'json') !== 'json' || choices.keySeparator !== undefined) return false;
  if (/^\s*[[{][\s[{]*$/.test(received)) return true;
  const { form, hasRows } = analyzeSample(received.replace(/^\ufeff/, ''), false, null, choices);
  return form.kind === 'json' && !hasRows;
}

/** Whether the text is a single line that may name the columns of a table. Only the rows below it decide that. */
function needsSecondLine(received: string, { kind, keySeparator, head }: FileImportChoices): boolean {
  if ((kind ?? 'table') !== 'table' || keySeparator !== undefined || head !== undefined) return false;
  const cells = received.replace(/^\ufeff|\r?\n$/g, '').split(/[,;\t|]/);
  return cells.length > 1 && cells.every((cell) => /^ ?"?[\p{L}_][\p{L}\p{N}_ .-]*"?$/u.test(cell));
}

/**
 * Reads a sample from the start of a stream, for detecting its format. The result's `all` yields the entire stream,
 * including the sampled bytes. If `mustWait` returns true when `waitMs` have passed, the sample gets another line.
 */
async function takeSample(
  input: AsyncIterable<Uint8Array>,
  waitMs: number,
  mustWait: (received: Buffer) => boolean,
): Promise<{ readonly sample: Buffer; readonly isWhole: boolean; readonly all: AsyncIterable<Uint8Array> }> {
  const iterator = input[Symbol.asyncIterator]();
  const chunks: Uint8Array[] = [];
  let next = iterator.next();
  let [length, hasLine, endsInFirstLine, isWhole] = [0, false, false, false];
  let deadline: Promise<null> | null = null;
  // Read past the first line, however long it is, because an array is a list of records only if no other line follows.
  while (!isWhole && length < (hasLine && !endsInFirstLine ? sampleBytes : rowCharactersMax)) {
    if (hasLine) deadline ??= pause(waitMs, null, { ref: false });
    const result: IteratorResult<Uint8Array> | null = await (deadline === null ? next : Promise.race([next, deadline]));
    if (result === null) {
      if (!mustWait(Buffer.concat(chunks))) break;
      [hasLine, deadline] = [false, null];
      continue;
    }
    if (result.done === true) isWhole = true;
    else {
      chunks.push(result.value);
      length += result.value.length;
      endsInFirstLine = !hasLine && result.value.indexOf(lineFeed) === result.value.length - 1;
      hasLine ||= result.value.includes(lineFeed);
      next = iterator.next();
    }
  }
  const sample = Buffer.concat(chunks);
  async function* allChunks(): AsyncGenerator<Uint8Array> {
    yield sample;
    for (let result = await next; result.done !== true; result = await iterator.next()) yield result.value;
  }
  return { sample, isWhole, all: allChunks() };
}
