// Conversions between bytes and text: Base64, UTF-8, hex and UUIDs. Fast enough for records of many megabytes. The
// module does no I/O.

/** Throws SyntaxError if the text is not Base64. Whitespace is ignored, and the padding may be missing. */
export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.fromBase64(text);
}

export function encodeBase64(bytes: Uint8Array): string {
  return bytes.toBase64();
}

export function encodeHex(bytes: Uint8Array): string {
  return bytes.toHex();
}

/** Formats 16 bytes as a UUID in its usual 8-4-4-4-12 form. */
export function formatUuid(bytes: Uint8Array): string {
  return encodeHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const strictUtf8Decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Decodes UTF-8, or returns null if it is invalid. A byte-order mark is kept, so that the text round-trips. With
 * `isCut`, the bytes are a truncated prefix, and an incomplete last character is dropped.
 */
export function decodeUtf8(bytes: Uint8Array, isCut = false): string | null {
  try {
    if (!isCut) return strictUtf8Decoder.decode(bytes);
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, { stream: true });
  } catch {
    return null;
  }
}

const encoder = new TextEncoder();

export function encodeUtf8(text: string): Uint8Array<ArrayBuffer> {
  return encoder.encode(text);
}

const poolBytes = 64 * 1024;
/** UTF-8 needs at most this many bytes for one UTF-16 code unit. */
const bytesPerCodeUnitMax = 3;
/** Up to this length, copying ASCII in a loop is faster than calling the encoder. */
const loopedLengthMax = 32;
let pool = new ArrayBuffer(0);
let poolView = new Uint8Array(pool);
let poolEnd = 0;

/**
 * Like `encodeUtf8`, but several times faster for many short texts, because their bytes share buffers. Use it for bytes
 * that are soon copied elsewhere: each result keeps its whole buffer in memory.
 */
export function encodeUtf8Pooled(text: string): Uint8Array {
  const lengthMax = text.length * bytesPerCodeUnitMax;
  if (lengthMax > poolBytes / 4) return encodeUtf8(text);
  reservePool(lengthMax);
  const start = poolEnd;
  let length = 0;
  if (text.length <= loopedLengthMax) {
    for (; length < text.length && text.charCodeAt(length) < 0x80; length++)
      poolView[start + length] = text.charCodeAt(length);
  }
  if (length < text.length) length = encoder.encodeInto(text, new Uint8Array(pool, start, lengthMax)).written;
  poolEnd += length;
  return new Uint8Array(pool, start, length);
}

/** Returns space in the buffers of `encodeUtf8Pooled`, which is faster than allocating a buffer for them. */
export function allocatePooled(length: number): Uint8Array<ArrayBuffer> {
  if (length > poolBytes / 4) return new Uint8Array(length);
  reservePool(length);
  poolEnd += length;
  return new Uint8Array(pool, poolEnd - length, length);
}

function reservePool(length: number): void {
  if (poolEnd + length <= poolView.length) return;
  pool = new ArrayBuffer(poolBytes);
  poolView = new Uint8Array(pool);
  poolEnd = 0;
}

const controls = /[\u0000-\u0008\u000e-\u001f]/g;

/**
 * Returns the bytes as text if they are readable UTF-8, and null otherwise. In a text of more than 16 characters, up to
 * a quarter may be control characters, because FIX protocol messages and logs with ANSI colors contain them. A zero
 * byte always makes the value binary.
 */
export function decodeIfReadableText(bytes: Uint8Array, isCut = false): string | null {
  const text = decodeUtf8(bytes, isCut);
  if (text === null) return null;
  const count = text.match(controls)?.length ?? 0;
  if (count === 0) return text;
  return text.length > 16 && count * 4 <= text.length && !text.includes('\0') ? text : null;
}
