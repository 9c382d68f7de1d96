// Finds values that plain `consume` prints, but that a reader of lines, such as `produce`, does not count as one record.

const lineFeed = 0x0a;

/**
 * Counts the lines of `consume`'s output, and those of them that are blank. Only a line whose first byte could begin
 * whitespace is decoded.
 */
export function countOutputLines(bytes: Uint8Array): { readonly lines: number; readonly blank: number } {
  const output = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  let [lines, blank] = [0, 0];
  for (let at = 0, end = output.indexOf(lineFeed); end >= 0; at = end + 1, end = output.indexOf(lineFeed, at)) {
    lines += 1;
    const first = output[at] ?? 0;
    const mayBeBlank = first <= 0x20 || first === 0xc2 || (first >= 0xe1 && first <= 0xe3) || first === 0xef;
    if (mayBeBlank && output.toString('utf8', at, end).trim() === '') blank += 1;
  }
  return { lines, blank };
}
