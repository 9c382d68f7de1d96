// Detects the format of an import file and streams its rows. If a later byte contradicts the detected encoding, the
// first pass corrects it before any record is written.

import { decodeFile, EncodingError, guessEncoding, type FileEncoding } from './decode-file.ts';
import { readerOf } from './import-format.ts';
import { rowCharactersMax, type Row } from './rows.ts';
import { analyzeSample, type Choices, type FileAnalysis } from './analyze-sample.ts';

export type FileChoices = Choices & { readonly encoding?: FileEncoding };

export type Source = { readonly blob: Blob; readonly fileName: string | null };

export type FileView = FileAnalysis & { readonly encoding: FileEncoding };

/** Sample sizes to try in order. The first is nearly always enough, but the first record may be longer. */
const beginningsBytes = [64 * 1024, 16 * 1024 * 1024, rowCharactersMax] as const;

export async function inspectFile({ blob, fileName }: Source, choices: FileChoices): Promise<FileView> {
  let encoding = choices.encoding ?? (await guessEncoding(blob));
  let view: FileView | null = null;
  for (const bytes of beginningsBytes) {
    const isWhole = blob.size <= bytes;
    let text = '';
    try {
      text = await firstPiece(blob, encoding, bytes);
    } catch (error) {
      if (!(error instanceof EncodingError)) throw error;
      encoding = error.likely;
      text = await firstPiece(blob, encoding, bytes);
    }
    view = { ...analyzeSample(text, isWhole, fileName, choices), encoding };
    if (isWhole || view.hasRows) break;
  }
  if (view === null) throw new Error('a file has a beginning');
  return view;
}

async function firstPiece(blob: Blob, encoding: FileEncoding, bytes: number): Promise<string> {
  for await (const { text } of decodeFile(blob, encoding, bytes)) return text;
  return '';
}

export type RowsRead = { readonly rows: readonly Row[]; readonly readBytes: number };

/** Throws EncodingError if a file assumed to be UTF-8 is not. */
export async function* readRows({ blob }: Source, view: FileView): AsyncGenerator<RowsRead> {
  const reader = readerOf(view.form, view.layout);
  for await (const { text, readBytes, isLast } of decodeFile(blob, view.encoding)) {
    const rows = reader.take(text, isLast);
    yield { rows: view.encoding === 'utf-8-damaged' ? rows.map(withoutDamage) : rows, readBytes };
  }
}

function withoutDamage(row: Row): Row {
  return row.text.includes('\ufffd') ? { ...row, problem: 'it holds bytes that are not UTF-8 text' } : row;
}
