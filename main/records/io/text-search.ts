// Finds text as a person reads it, regardless of case, JSON escapes and Unicode normalization. The module does no I/O.

import { parseHexText } from '../../serde/schemas/byte-text.ts';

/** Each level of JSON inside a JSON string adds one level of escapes. */
const escapeLevelsMax = 5;
const nonAscii = /[\u0080-\uffff]/;
const jsonEscape = /\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g;
const leadingJsonEscape = new RegExp(`^${jsonEscape.source}`);
const escapedControls: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' };
const lenientUtf8 = new TextDecoder();

/** Converts text to the form in which a search compares it. */
export function foldText(text: string): string {
  if (!nonAscii.test(text)) return text.toLowerCase();
  // Lower case depends on the language for Turkish İ and ı, and on the position in the word for Greek Σ.
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/i\u0307|ı/g, 'i')
    .replaceAll('ς', 'σ')
    .normalize('NFC');
}

/** Whether the text contains `wanted`, as it is stored or with its escapes resolved. `wanted` must be folded. */
export function containsText(text: string, wanted: string): boolean {
  let current = text;
  for (let level = 0; !foldText(current).includes(wanted); level++) {
    if (level === escapeLevelsMax || !current.includes('\\')) return false;
    const unescaped = current.replace(jsonEscape, resolveEscape);
    if (unescaped.length === current.length) return false;
    current = unescaped;
  }
  return true;
}

/** Returns the character of the JSON escape with which the text starts, or null if it starts with none. */
export function resolveEscapeAtStart(text: string): string | null {
  return leadingJsonEscape.test(text) ? resolveEscape(text) : null;
}

function resolveEscape(escape: string): string {
  const kind = escape.charAt(1);
  return kind === 'u' ? String.fromCharCode(parseInt(escape.slice(2, 6), 16)) : (escapedControls[kind] ?? kind);
}

/** Whether a bytes field contains `wanted` as UTF-8. `json` is a decoded value, which shows such fields as "0x…". */
export function containsTextInBytes(json: string, wanted: string): boolean {
  if (!json.includes('"0x')) return false;
  return (json.match(/(?<=")0x[\da-f]+(?=")/g) ?? []).some((hex) =>
    containsText(lenientUtf8.decode(parseHexText(hex) ?? new Uint8Array()), wanted),
  );
}
