// Decodes a file in chunks, so that memory use does not grow with its size. Assumes UTF-8 unless the bytes indicate
// otherwise.

import { detectUtf16 } from '../file-text.ts';
import { openFileContents, type FileBytes, type ImportFilePackaging } from './file-contents.ts';
import { hasMagicBytes, UnreadableFile } from './unreadable-file.ts';

/**
 * The supported encodings and their labels. `utf-8-damaged` is UTF-8 with some invalid bytes, which are decoded as
 * U+FFFD.
 */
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
/** The encodings that an option or a project file can name. */
export const selectableEncodings = (Object.keys(fileEncodings) as FileEncoding[]).filter(
  (name) => name !== 'utf-8-damaged',
);

/** Thrown when a file that was assumed to be UTF-8 is not. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError';
  /** The most likely encoding, judging by the bytes read so far. */
  readonly likely: FileEncoding;
  constructor(likely: FileEncoding) {
    super(`the file is not UTF-8 but ${fileEncodings[likely]}`);
    this.likely = likely;
  }
}

export type TextChunk = { readonly text: string; readonly readBytes: number; readonly isLast: boolean };

/** The encoding is guessed from the block of this size that has the first invalid byte. */
const blockBytesDefault = 128 * 1024;
/** V8 maps new memory for each string of 128 KB or more, which makes decoding four times slower. */
const pieceBytesDefault = 64 * 1024;

const utf8Mark = '\xef\xbb\xbf';
const byteOrderMarks = [
  ['utf-8', utf8Mark],
  ['utf-16le', '\xff\xfe'],
  ['utf-16be', '\xfe\xff'],
] as const;

/**
 * Detects whether a file is gzip-compressed or an Avro container, and its text encoding. Throws UnreadableFile for
 * other binary formats, and if a byte-order mark contradicts the `chosen` encoding.
 */
export async function detectFileTypeAndEncoding(
  source: FileBytes,
  chosen?: FileEncoding,
): Promise<{ packaging: ImportFilePackaging; encoding: FileEncoding }> {
  const { packaging, bytes } = await openFileContents(source, chosen?.startsWith('utf-16'));
  const beginning = await bytes.peek(4096);
  const [marked] = byteOrderMarks.find(([, mark]) => hasMagicBytes(beginning, mark)) ?? [];
  if (chosen !== undefined && marked !== undefined && !chosen.startsWith(marked)) {
    throw new UnreadableFile(
      `This file starts with the byte-order mark of ${marked}, so it cannot be read as ${chosen}. Choose ${marked}.`,
    );
  }
  return { packaging, encoding: chosen ?? detectUtf16(beginning) ?? 'utf-8' };
}

/**
 * Guesses the encoding of text whose `block` has the first byte that is invalid in UTF-8. A valid multi-byte character
 * in or before the block means damaged UTF-8, because Windows-1252 text rarely forms one by chance. So does the output
 * of `kcat -J`, which prints the bytes of a binary value unescaped.
 */
export function guessEncodingOfInvalidText(block: Uint8Array, hadNonAscii: boolean): FileEncoding {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(block);
  return hadNonAscii || /[^\0-\u007f\ufffd]|,"tstype":"|\\u0000/.test(text) ? 'utf-8-damaged' : 'windows-1252';
}

/** Decodes a file to text in chunks. If `encoding` is 'utf-8', throws EncodingError at the first invalid byte. */
export async function* decodeFile(
  source: FileBytes,
  encoding: FileEncoding,
  bytesAtOnce?: number,
): AsyncGenerator<TextChunk> {
  const isStrict = encoding === 'utf-8';
  const decoder = isStrict ? new StrictUtf8Decoder() : new TextDecoder(encoding.replace('-damaged', ''));
  let hasNonAscii = false;
  const contents = await openFileContents(source, encoding.startsWith('utf-16'));
  const pieceBytes = bytesAtOnce ?? pieceBytesDefault;
  let block: Uint8Array = new Uint8Array();
  for (let at = 0, isLastBlock = false, isLast = false; !isLast; at += pieceBytes) {
    if (at >= block.length) {
      block = await contents.bytes.read(bytesAtOnce ?? blockBytesDefault);
      isLastBlock = await contents.bytes.isAtEnd();
      at = 0;
    }
    const bytes = block.subarray(at, at + pieceBytes);
    isLast = isLastBlock && at + pieceBytes >= block.length;
    let text: string;
    try {
      text = decoder.decode(bytes, { stream: !isLast });
    } catch (error) {
      if (!isStrict || !(error instanceof TypeError)) throw error;
      throw new EncodingError(guessEncodingOfInvalidText(block, hasNonAscii));
    }
    hasNonAscii ||= text.length !== bytes.length && (/[^\0-\u007f]/.test(text) || hasMagicBytes(bytes, utf8Mark));
    yield { text, readBytes: contents.readBytes(), isLast };
  }
}

/**
 * Decodes a stream of UTF-8, drops its byte-order mark, and throws a TypeError at an invalid byte. It behaves like a
 * TextDecoder with `fatal`, whose streaming mode is several times slower in Node.js.
 */
class StrictUtf8Decoder {
  readonly #decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  readonly #streamDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  #isAtStart = true;
  #isBetweenCharacters = true;

  decode(bytes: Uint8Array, { stream }: { readonly stream: boolean }): string {
    const endsWithAscii = (bytes.at(-1) ?? 0x80) < 0x80;
    const isWhole = this.#isBetweenCharacters && endsWithAscii;
    const text = isWhole ? this.#decoder.decode(bytes) : this.#streamDecoder.decode(bytes, { stream });
    this.#isBetweenCharacters = endsWithAscii;
    const hasMark = this.#isAtStart && text.startsWith('\ufeff');
    this.#isAtStart &&= text === '';
    return hasMark ? text.slice(1) : text;
  }
}
