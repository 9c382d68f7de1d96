// Text out of the bytes of a file, as people's programs write them: UTF-8 with or without a byte-order mark, UTF-16 from
// Excel and PowerShell, and the older one-byte encodings of Windows. Pure.

export const textEncodings = ['utf-8', 'utf-16le', 'utf-16be', 'windows-1252'] as const;
export type TextEncoding = (typeof textEncodings)[number];

/** Enough to tell UTF-16 without a mark from text that holds a zero byte now and then. */
const sampleBytes = 4096;

/** A file's text without its byte-order mark. Bytes that are no UTF-8 are read as Windows-1252, which refuses nothing. */
export function textOfFile(bytes: Uint8Array): string {
  const encoding = wideEncoding(bytes);
  if (encoding !== null) return new TextDecoder(encoding).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

/** UTF-16, by the mark at its beginning, or by the zero beside nearly every letter of Western text. Null: one-byte text. */
export function wideEncoding(beginning: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [first, second] = beginning;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const length = Math.min(beginning.length, sampleBytes) & ~1;
  let evenZeros = 0;
  let oddZeros = 0;
  for (let at = 0; at < length; at += 2) {
    if (beginning[at] === 0) evenZeros += 1;
    if (beginning[at + 1] === 0) oddZeros += 1;
  }
  const most = length * 0.35;
  if (oddZeros > most && evenZeros === 0) return 'utf-16le';
  return evenZeros > most && oddZeros === 0 ? 'utf-16be' : null;
}
