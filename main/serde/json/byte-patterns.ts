// Recognizes common text and JSON without decoding it. The input is a byte string, which has one character per byte, as
// Latin-1 decoding gives. One regular expression checks the UTF-8 and the JSON syntax in a single pass, at several times
// the speed of decoding and then parsing. The module does no I/O.
//
// The patterns accept only a subset of what is valid. If a function rejects its input, the caller must decode the bytes
// and use the general functions.

import {
  containerSource,
  createMemberFinder,
  escapeSource,
  patternInputLengthMax,
  type JsonMemberFinder,
} from './json-grammar.ts';

const depthMax = 4;
const tailBytesMax = 3;

const tail = String.raw`[\x80-\xbf]`;
/** A valid UTF-8 sequence of two to four bytes (RFC 3629), other than the line separators U+2028 and U+2029. */
const multiByte = [
  String.raw`[\xc2-\xdf]`,
  String.raw`\xe0[\xa0-\xbf]`,
  String.raw`(?!\xe2\x80[\xa8\xa9])[\xe1-\xec\xee\xef]${tail}`,
  String.raw`\xed[\x80-\x9f]`,
  String.raw`(?:\xf0[\x90-\xbf]|[\xf1-\xf3]${tail}|\xf4[\x80-\x8f])${tail}`,
].join('|');
const nonAscii = `(?:${multiByte})${tail}`;

const readableRun = String.raw`[\t-\r -\x7f]*`;
const readableTextPattern = new RegExp(`^${readableRun}(?:${nonAscii}${readableRun})*$`);

const unescapedRun = String.raw`[ !#-[\]-\x7f]*`;
const tokens = {
  string: `"${unescapedRun}(?:(?:${escapeSource}|${nonAscii})${unescapedRun})*"`,
  name: `"${unescapedRun}"`,
};
const containerPattern = new RegExp(`^(?:${containerSource(tokens, depthMax)})$`);

/** Whether the bytes are UTF-8 text without control characters other than whitespace. */
export function isPlainText(bytes: string): boolean {
  if (bytes.length <= patternInputLengthMax) return readableTextPattern.test(bytes);
  // Longer input is split between two characters, and tested in halves.
  let middle = bytes.length >> 1;
  for (let step = 0; step < tailBytesMax && (bytes.charCodeAt(middle) & 0xc0) === 0x80; step++) middle -= 1;
  return isPlainText(bytes.slice(0, middle)) && isPlainText(bytes.slice(middle));
}

/** Whether the bytes are a JSON object or array whose only whitespace is one space after a comma or colon. */
export function isCompactJsonContainer(bytes: string): boolean {
  return bytes.length <= patternInputLengthMax && containerPattern.test(bytes);
}

export function createJsonMemberFinder(wanted: string): JsonMemberFinder {
  return /^\w+$/.test(wanted) ? createMemberFinder(tokens, wanted, depthMax - 2) : () => null;
}
