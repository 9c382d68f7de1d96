// Compares the JSON scanner and parser with JSON.parse, on generated texts and on damaged copies of them.

import { expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { isJson, jsonMembers, quoteJsonString } from './exact-json.ts';
import { JsonParseError, parseJson, printJson } from './json-tree.ts';

const random = seededRandom(1, 'json syntax');
const pick = (items: readonly string[]) => items[random.below(items.length)] ?? '';
const some = (build: () => string) => Array.from({ length: random.below(4) }, build);
const space = () => pick(['', '', '', ' ', '\t', '\r\n']);
const names = [
  '"a"',
  '"a"',
  '"b"',
  '"\\u0061"',
  '"\\\\u0061"',
  '"\\\\"',
  '"\\""',
  '""',
  '"é😀"',
  `"${'long'.repeat(9)}\\n"`,
];
const scalars = [...names, '0', '-1.50', '1e+9', '2E-1', 'true', 'false', 'null'];
const damage = [...'{}[],:"\\ -+.0eut', '\0', '\n', '\u00a0', '\ufeff', '\ud800', ''];

function generate(depth: number): string {
  const padded = (text: string) => `${space()}${text}${space()}`;
  const kind = depth === 0 ? 0 : random.below(4);
  if (kind === 0) return padded(pick(scalars));
  if (kind === 1) return padded(`[${some(() => generate(depth - 1)).join(',')}${space()}]`);
  return padded(`{${some(() => `${padded(pick(names))}:${generate(depth - 1)}`).join(',')}${space()}}`);
}

const toHex = (text: string) => Buffer.from(text, 'utf16le').toString('hex');

/**
 * Parses valid JSON, with every string in hexadecimal. In Node.js 26.10, JSON.parse can return the key `\` of an earlier
 * object in place of an escaped key such as `\"`, so it must decode each string separately.
 */
function parseWithHexStrings(text: string) {
  return JSON.parse(text.replaceAll(/"(?:[^"\\]|\\.)*"/g, (quoted) => `"${toHex(JSON.parse(quoted))}"`));
}

function parse(text: string) {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  return { value: parseWithHexStrings(text) };
}

function reprint(text: string) {
  try {
    return parse(printJson(parseJson(text)));
  } catch (error) {
    if (error instanceof JsonParseError) return null;
    throw error;
  }
}

test('the scanner and the parser accept what JSON.parse accepts, and find the same members', () => {
  const counts = { valid: 0, invalid: 0 };
  for (let round = 0; round < 20_000; round++) {
    let text = generate(3);
    for (let edits = random.below(3); edits > 0; edits--) {
      const at = random.below(text.length + 1);
      text = text.slice(0, at) + pick(damage) + text.slice(at + random.below(2));
    }
    const parsed = parse(text);
    counts[parsed === null ? 'invalid' : 'valid'] += 1;
    const isObject = parsed !== null && text.trimStart().startsWith('{');
    const members = jsonMembers(text)?.map((member) => [toHex(member.name), parseWithHexStrings(member.text)]);
    const found = [isJson(text), members && Object.fromEntries(members), quoteJsonString(text), reprint(text)];
    const expected = [parsed !== null, isObject ? parsed.value : undefined, JSON.stringify(text), parsed];
    if (JSON.stringify(found) !== JSON.stringify(expected)) expect(found, text).toEqual(expected);
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(5000);
});

test('deeply nested JSON does not overflow the stack', () => {
  const depth = 200_000;
  expect(isJson('[{"a":'.repeat(depth) + '1' + '}]'.repeat(depth))).toBe(true);
  expect(isJson('['.repeat(depth) + ']'.repeat(depth - 1))).toBe(false);
});
