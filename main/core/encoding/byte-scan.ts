// Scans bytes several at a time, for the readers that must not decode every record. The module does no I/O.

const [quote, backslash] = [0x22, 0x5c];
const blockBytes = 16;
const wordBytes = 4;

/**
 * Returns the position of the first byte in `[from, to)` that is a control character, a backslash or outside ASCII, or
 * `to` if there is none. The bytes before that position mean the same as text and inside a JSON string.
 */
export function findSpecialByte(view: DataView, from: number, to: number): number {
  let at = from;
  while (at + blockBytes <= to && isPlainBlock(view, at)) at += blockBytes;
  // The last block may overlap the one before it.
  if (at + blockBytes > to && to - from >= blockBytes && isPlainBlock(view, to - blockBytes)) return to;
  for (; at < to; at++) {
    const byte = view.getUint8(at);
    if (byte < 0x20 || byte >= 0x80 || byte === backslash) return at;
  }
  return to;
}

/** Whether the four bytes of a word can be copied into a JSON string as they are: none is special or a quote. */
export function isPlainJsonWord(word: number): boolean {
  return ((flagSpecialBytes(word) | ((word ^ 0x22222222) - 0x01010101)) & 0x80808080) === 0;
}

export function isPlainJsonByte(byte: number): boolean {
  return byte >= 0x20 && byte < 0x80 && byte !== quote && byte !== backslash;
}

/** Whether all bytes in `[from, to)` can be copied into a JSON string as they are. */
export function isPlainJsonText(view: DataView, from: number, to: number): boolean {
  if (to - from < wordBytes) {
    for (let at = from; at < to; at++) if (!isPlainJsonByte(view.getUint8(at))) return false;
    return true;
  }
  for (let at = from; at + wordBytes < to; at += wordBytes) if (!isPlainJsonWord(view.getInt32(at, true))) return false;
  // The last word may overlap the one before it.
  return isPlainJsonWord(view.getInt32(to - wordBytes, true));
}

/** Returns the length of the UTF-8 sequence of several bytes at `at`, or 0 if it is invalid or passes `to` (RFC 3629). */
export function measureUtf8Sequence(view: DataView, at: number, to: number): number {
  const first = view.getUint8(at);
  const length = Math.clz32(~first << 24);
  if (first < 0xc2 || first > 0xf4 || at + length > to) return 0;
  let codePoint = first & (0x7f >> length);
  for (let next = at + 1; next < at + length; next++) {
    const byte = view.getUint8(next);
    if ((byte & 0xc0) !== 0x80) return 0;
    codePoint = (codePoint << 6) | (byte & 0x3f);
  }
  if (length === 3) return codePoint >= 0x800 && (codePoint < 0xd800 || codePoint > 0xdfff) ? length : 0;
  return length === 2 || (codePoint >= 0x10000 && codePoint <= 0x10ffff) ? length : 0;
}

function isPlainBlock(view: DataView, at: number): boolean {
  const first = flagSpecialBytes(view.getInt32(at, true)) | flagSpecialBytes(view.getInt32(at + 4, true));
  const second = flagSpecialBytes(view.getInt32(at + 8, true)) | flagSpecialBytes(view.getInt32(at + 12, true));
  return ((first | second) & 0x80808080) === 0;
}

/** Sets the high bit of each special byte of a word, and possibly of others. The subtractions do so by underflow. */
function flagSpecialBytes(word: number): number {
  return word | (word - 0x20202020) | ((word ^ 0x5c5c5c5c) - 0x01010101);
}
