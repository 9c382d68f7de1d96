// The text of a file piece by piece, so that memory does not grow with it. UTF-8 unless its bytes say otherwise.

import { wideEncoding } from '../file-text.ts';

/** `utf-8-damaged`: mostly UTF-8, with bytes in between that are not; they are shown as U+FFFD. */
export const fileEncodings = {
  'utf-8': 'UTF-8',
  'utf-8-damaged': 'UTF-8, damaged',
  'utf-16le': 'UTF-16',
  'utf-16be': 'UTF-16, big-endian',
  'windows-1252': 'Windows-1252 (Western)',
  'windows-1250': 'Windows-1250 (Central European)',
  'windows-1251': 'Windows-1251 (Cyrillic)',
  macintosh: 'Mac Roman',
  shift_jis: 'Shift JIS',
  gb18030: 'GB 18030',
  'euc-kr': 'EUC-KR',
} as const;
export type FileEncoding = keyof typeof fileEncodings;

/** The file is not in UTF-8 as was thought. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
  /** What it is instead, as far as the bytes tell. */
  readonly likely: FileEncoding;
  constructor(likely: FileEncoding) {
    super(`the file is not UTF-8 but ${fileEncodings[likely]}`);
    this.likely = likely;
  }
}

export type Piece = { readonly text: string; readonly readBytes: number; readonly isLast: boolean };

const pieceBytes = 1024 * 1024;

export async function guessEncoding(source: Blob): Promise<FileEncoding> {
  return wideEncoding(new Uint8Array(await source.slice(0, 4096).arrayBuffer())) ?? 'utf-8';
}

/** Throws EncodingError at the first byte that is not UTF-8, when that is what was asked for. */
export async function* decodeFile(
  source: Blob,
  encoding: FileEncoding,
  bytesAtOnce = pieceBytes,
): AsyncGenerator<Piece> {
  const isStrict = encoding === 'utf-8';
  const decoder = new TextDecoder(encoding === 'utf-8-damaged' ? 'utf-8' : encoding, { fatal: isStrict });
  let hasOtherLetters = false;
  let from = 0;
  do {
    const to = Math.min(source.size, from + bytesAtOnce);
    const isLast = to === source.size;
    const bytes = await source.slice(from, to).arrayBuffer();
    let text: string;
    try {
      text = decoder.decode(bytes, { stream: !isLast });
    } catch (error) {
      if (!isStrict || !(error instanceof TypeError)) throw error;
      // Text of one byte a letter is hardly ever valid UTF-8 by chance: what was valid before really is.
      const before = new TextDecoder('utf-8').decode(bytes).replaceAll('\ufffd', '');
      throw new EncodingError(hasOtherLetters || /[^\0-\u007f]/.test(before) ? 'utf-8-damaged' : 'windows-1252');
    }
    hasOtherLetters ||= /[^\0-\u007f]/.test(text);
    from = to;
    yield { text, readBytes: to, isLast };
  } while (from < source.size);
}
