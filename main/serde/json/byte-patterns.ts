// Recognizes common text and JSON without decoding it. The input is a byte string, which has one character per byte, as
// Latin-1 decoding gives. One regular expression checks the UTF-8 and the JSON syntax in a single pass, at several times
// the speed of decoding and then parsing. The module does no I/O.
//
// The patterns accept only a subset of what is valid. If a function rejects its input, the caller must decode the bytes
// and use the general functions.

/** Longer input is rejected, because a regular expression has a limited backtracking stack. */
const lengthMax = 65_536;
/** Each level of nesting doubles the size of a pattern. */
const depthMax = 4;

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
const string = String.raw`"${unescapedRun}(?:(?:\\["\\/bfnrt]|\\u[\da-fA-F]{4}|${nonAscii})${unescapedRun})*"`;
const scalar = String.raw`${string}|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null`;
/** A member's name must be ASCII without escapes, so that each name has only one spelling. */
const name = `"${unescapedRun}": ?`;
const memberEnd = String.raw`(?:, ?(?=")|(?=\}))`;
const itemEnd = String.raw`(?:, ?(?!\])|(?=\]))`;

function containerSource(depth: number): string {
  const value = valueSource(depth - 1);
  return String.raw`\{(?:${name}${value}${memberEnd})*\}|\[(?:${value}${itemEnd})*\]`;
}

function valueSource(depth: number): string {
  return depth === 0 ? `(?:${scalar})` : `(?:${scalar}|${containerSource(depth)})`;
}

const containerPattern = new RegExp(`^(?:${containerSource(depthMax)})$`);

/** Whether the bytes are UTF-8 text without control characters other than whitespace. */
export function isPlainText(bytes: string): boolean {
  return bytes.length <= lengthMax && readableTextPattern.test(bytes);
}

/** Whether the bytes are a JSON object or array whose only whitespace is one space after a comma or colon. */
export function isCompactJsonContainer(bytes: string): boolean {
  return bytes.length <= lengthMax && containerPattern.test(bytes);
}

/**
 * Returns the bytes of one member's value, or undefined if the object lacks the member. Returns null if the bytes are
 * not recognized as a compact JSON object, or if the member occurs twice.
 */
export type JsonMemberFinder = (bytes: string) => string | undefined | null;

export function createJsonMemberFinder(wanted: string): JsonMemberFinder {
  if (!/^\w+$/.test(wanted)) return () => null;
  const value = valueSource(depthMax - 2);
  const others = `(?:(?!"${wanted}")${name}${value}${memberEnd})*`;
  const pattern = new RegExp(String.raw`^\{${others}(?:"${wanted}": ?(${value})${memberEnd}${others})?\}$`);
  return (bytes) => {
    const match = bytes.length <= lengthMax ? pattern.exec(bytes) : null;
    return match && match[1];
  };
}
