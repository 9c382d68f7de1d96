// Detects the format of an import file and streams its rows. The encoding is guessed from the start of the file. If a
// later byte contradicts the guess, `scanFile` (import-job.ts) corrects it before any record is written.

import {
  decodeFile,
  EncodingError,
  fileEncodings,
  detectFileTypeAndEncoding,
  type FileEncoding,
  type TextChunk,
} from './decode-file.ts';
import type { FileBytes, ImportFilePackaging } from './file-contents.ts';
import { createRowReader, wholeLineColumn } from './import-format.ts';
import { createJsonLineReader } from './json-line-pattern.ts';
import { jsonToRow } from './json-rows.ts';
import { LineReader, rowCharactersMax, rowTooLongError, type ImportRow, type RowReader } from './rows.ts';
import { analyzeSample, type ImportChoices, type FileAnalysis } from './analyze-sample.ts';
import type { TopicSchemasByPart } from './record-encoding.ts';
import { skipIfUncommitted } from './exported-rows.ts';

export type FileImportChoices = ImportChoices & {
  readonly encoding?: FileEncoding;
  /** The schemas with which plain keys and values are encoded. Without them, all records are written unchanged. */
  readonly encodeWith?: TopicSchemasByPart | undefined;
};

export type ImportSource = { readonly blob: FileBytes; readonly fileName: string | null };

export type InspectedFile = FileAnalysis &
  Pick<FileImportChoices, 'encodeWith'> & { readonly encoding: FileEncoding; readonly packaging: ImportFilePackaging };

/**
 * The sample sizes to try, in order, until the sample contains a complete row. The first size is nearly always enough.
 */
const sampleSizes = [64 * 1024, 16 * 1024 * 1024, rowCharactersMax] as const;

/** Detects a file's encoding, format and columns from its beginning. Throws UnreadableFile. */
export async function inspectFile(
  { blob, fileName }: ImportSource,
  choices: FileImportChoices,
): Promise<InspectedFile> {
  const sniffed = await detectFileTypeAndEncoding(blob, choices.encoding);
  const { packaging } = sniffed;
  let { encoding } = sniffed;
  const innerName = fileName?.replace(/\.gz(?:ip)?$/i, '') ?? null;
  const known = packaging.isAvro ? ({ kind: 'json', byLine: true } as const) : null;
  let view: InspectedFile | null = null;
  for (const bytes of sampleSizes) {
    let piece: TextChunk;
    try {
      piece = await firstPiece(blob, encoding, bytes);
    } catch (error) {
      if (!(error instanceof EncodingError)) throw error;
      encoding = chooseFallbackEncoding(error, choices);
      piece = await firstPiece(blob, encoding, bytes);
    }
    view = {
      ...analyzeSample(piece.text, piece.isLast, innerName, choices, known),
      encoding,
      packaging,
      encodeWith: choices.encodeWith,
    };
    if (piece.isLast || view.hasRows) break;
  }
  if (view === null) throw new Error('no sample of the file was read');
  return view;
}

/** Returns the encoding to try after invalid UTF-8. If the user chose UTF-8, no other encoding is guessed. */
export function chooseFallbackEncoding({ likely }: EncodingError, { encoding }: FileImportChoices): FileEncoding {
  return encoding === 'utf-8' ? 'utf-8-damaged' : likely;
}

async function firstPiece(blob: FileBytes, encoding: FileEncoding, bytes: number): Promise<TextChunk> {
  for await (const piece of decodeFile(blob, encoding, bytes)) return piece;
  return { text: '', readBytes: 0, isLast: true };
}

/** Bounds the memory for the rows after an unclosed quote, which all become readable at the same moment. */
const batchRowsMax = 2000;

/** In these encodings, U+FFFD in the decoded text shows that some bytes were invalid. */
const lossyEncodings: ReadonlySet<FileEncoding> = new Set(['utf-8-damaged', 'shift_jis', 'euc-kr']);

export type RowBatch = { readonly rows: readonly ImportRow[]; readonly readBytes: number; readonly isLast: boolean };

/**
 * Streams the rows of a file in batches. Throws EncodingError if a file assumed to be UTF-8 is not, and UnreadableFile
 * if the file is corrupted or exceeds a size limit.
 */
export function readRows({ blob }: ImportSource, view: InspectedFile): AsyncGenerator<RowBatch> {
  const name = fileEncodings[view.encoding === 'utf-8-damaged' ? 'utf-8' : view.encoding];
  return splitRows(decodeFile(blob, view.encoding), view, () => lossyEncodings.has(view.encoding), name);
}

/**
 * Splits decoded text into rows. `isDamaged` reports whether the file is known to contain invalid bytes. If so, each
 * row that contains the replacement character U+FFFD is marked as invalid.
 */
export async function* splitRows(
  chunks: AsyncIterable<TextChunk>,
  view: FileAnalysis,
  isDamaged: () => boolean,
  encodingName = 'UTF-8',
): AsyncGenerator<RowBatch> {
  const reader = createReaderForMapping(view);
  for await (const { text, readBytes, isLast } of limitLineLength(chunks, view)) {
    const toBatch = (read: readonly ImportRow[], isFinal: boolean): RowBatch => {
      const rows = isDamaged() ? read.map((row) => markInvalidIfDamaged(row, encodingName)) : read;
      return { rows: view.skipsUncommitted ? rows.map(skipIfUncommitted) : rows, readBytes, isLast: isFinal };
    };
    let rows = reader.take(text, isLast, batchRowsMax);
    for (; reader.hasBacklog === true; rows = reader.take('', isLast, batchRowsMax)) yield toBatch(rows, false);
    yield toBatch(rows, isLast);
  }
}

/** Splitting this many lines of JSON takes less time than compiling the pattern that reads the later ones. */
const plainLinesMax = 2000;

function createReaderForMapping({ form, layout, mapping }: FileAnalysis): RowReader {
  if (form.kind !== 'json' || !form.byLine || mapping.value !== wholeLineColumn) return createRowReader(form, layout);
  const readQuickly = createJsonLineReader(mapping.key ?? wholeLineColumn);
  return new LineReader(layout.lineEnd, (line, text) => (line > plainLinesMax ? readQuickly : jsonToRow)(line, text));
}

/**
 * Throws UnreadableFile at a line that is too long, because readers buffer an incomplete line and a small compressed
 * file can expand to a huge one. Multi-line JSON is exempt, because its reader limits the length of each value instead.
 */
export async function* limitLineLength(
  chunks: AsyncIterable<TextChunk>,
  view: FileAnalysis,
): AsyncGenerator<TextChunk> {
  let unendedCharacters = 0;
  for await (const chunk of chunks) {
    const { text } = chunk;
    unendedCharacters = text.includes(view.layout.lineEnd) ? 0 : unendedCharacters + text.length;
    if (unendedCharacters > rowCharactersMax && (view.form.kind !== 'json' || view.form.byLine)) {
      throw rowTooLongError('line');
    }
    yield chunk;
  }
}

function markInvalidIfDamaged(row: ImportRow, encodingName: string): ImportRow {
  return row.text.includes('\ufffd') ? { ...row, problem: `it contains bytes that are not ${encodingName} text` } : row;
}
