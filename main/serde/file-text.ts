// Decodes text files in the encodings that common programs write: UTF-8 with or without a byte-order mark, UTF-16 from
// Excel and PowerShell, and Windows-1252. The module does no I/O.

export const textEncodings = ['utf-8', 'utf-16le', 'utf-16be', 'windows-1252'] as const;
export type TextEncoding = (typeof textEncodings)[number];

/**
 * The number of bytes inspected to detect UTF-16 without a byte-order mark. It is large enough that an occasional zero
 * byte in other text is not mistaken for UTF-16.
 */
const sampleBytes = 4096;

/**
 * Returns a file's text without its byte-order mark. Invalid UTF-8 is decoded as Windows-1252, which accepts any bytes.
 */
export function decodeTextFile(bytes: Uint8Array): string {
  const encoding = detectUtf16(bytes);
  if (encoding !== null) return new TextDecoder(encoding).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const hasUtf8Mark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
    return new TextDecoder('windows-1252').decode(bytes.subarray(hasUtf8Mark ? 3 : 0));
  }
}

/**
 * Detects UTF-16 from a byte-order mark or from the pattern of zero bytes. In Western UTF-16 text, every second byte is
 * usually zero. Returns null if neither is found.
 */
export function detectUtf16(beginning: Uint8Array): 'utf-16le' | 'utf-16be' | null {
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
  const zeroCountThreshold = length * 0.35;
  if (oddZeros > zeroCountThreshold && evenZeros === 0) return 'utf-16le';
  return evenZeros > zeroCountThreshold && oddZeros === 0 ? 'utf-16be' : null;
}

/** Restores the CRLF line endings of `original`, which an editor converts to LF. Mixed endings are not restored. */
export function keepLineEndings(original: string, edited: string): string {
  return original.includes('\r\n') && !/(?<!\r)\n/.test(original) ? edited.replaceAll(/\r?\n/g, '\r\n') : edited;
}
