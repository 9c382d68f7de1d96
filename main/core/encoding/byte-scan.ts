// Scans bytes several at a time, for the readers that must not decode every record. The module does no I/O.

const backslash = 0x5c;
const blockBytes = 16;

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

function isPlainBlock(view: DataView, at: number): boolean {
  const first = flagSpecialBytes(view.getInt32(at, true)) | flagSpecialBytes(view.getInt32(at + 4, true));
  const second = flagSpecialBytes(view.getInt32(at + 8, true)) | flagSpecialBytes(view.getInt32(at + 12, true));
  return ((first | second) & 0x80808080) === 0;
}

/** Sets the high bit of each special byte of a word, and possibly of others. The subtractions do so by underflow. */
function flagSpecialBytes(word: number): number {
  return word | (word - 0x20202020) | ((word ^ 0x5c5c5c5c) - 0x01010101);
}
