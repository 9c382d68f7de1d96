// Generates records for the tests that compare a fast path with the general one. Most values are JSON, or nearly so.

import { encode as encodeMessagePack } from '@msgpack/msgpack';
import type { Random } from '../../runtime/runtime.ts';
import type { NewRecord } from '../../wire/records/batch-builder.ts';

const names = ['"a"', '"a"', '"b"', '"c"', '"ab"', '"\\u0061"', '"base64"', '"__proto__"', '"é"', '"1"'];
const strings = [
  '""',
  '"x"',
  '"7"',
  '"é北😀"',
  '"\\"\\\\\\/\\n\\ud800"',
  '"\u2028"',
  '"\x7f"',
  '",\\"a\\":7"',
  '":1e"',
];
const numbers = ['7', '7', '0', '-0', '-3', '1.5', '1.10', '7.0', '1e3', '1e+21', '0.0000001', '9007199254740993'];
const scalars = [...strings, ...numbers, 'true', 'false', 'null'];
/** Byte strings that damage JSON or UTF-8: overlong forms, a surrogate, a code point past U+10FFFF and stray bytes. */
const damage = [
  ...'{}[],:"\\ -.0e\0\x01\x1b\t\n\r\x80\xa0\xc3\xff',
  ...['\xc0\x80', '\xe0\x9f\xbf', '\xed\xa0\x80', '\xf0\x8f\xbf\xbf', '\xf4\x90\x80\x80', '\xef\xbb\xbf', ''],
];
const timestamps = [0, 1_767_225_600_007, -1, 253_402_300_800_000, '9007199254740993'];

export function generateVariedRecords(random: Random, count: number): readonly NewRecord[] {
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
  const json = (depth: number, space: string, kind = depth === 0 ? 0 : random.below(6)): string => {
    if (kind < 4) return pick(scalars);
    const items = Array.from({ length: random.below(4) }, () => json(depth - 1, space));
    if (kind === 4) return `[${items.join(`,${space}`)}]`;
    return `{${items.map((item) => `${pick(names)}:${space}${item}`).join(`,${space}`)}}`;
  };
  const damaged = (text: string): Buffer => {
    const bytes = Buffer.from(text).toString('latin1');
    if (random.below(3) > 0) return Buffer.from(bytes, 'latin1');
    const at = random.below(bytes.length + 1);
    return Buffer.from(bytes.slice(0, at) + pick(damage) + bytes.slice(at + random.below(2)), 'latin1');
  };
  const rare = (): Uint8Array | null =>
    pick([
      null,
      Buffer.alloc(0),
      random.bytes(pick([1, 4, 8, 20])),
      Buffer.from([0, 0, 0, 0, 0, 0, 0, 7]),
      Buffer.concat([Buffer.from([0, 0, 0, 0, 1]), Buffer.from('{"a":7}')]),
      Buffer.from(`{"b":"${'é'.repeat(random.below(50) === 0 ? pick([9000, 40_000]) : 9)}","a":7}`),
    ]);
  const short = (): Uint8Array | null => (random.below(6) === 0 ? rare() : damaged(pick(['k', 'order-1', ...strings])));
  const header = () =>
    random.below(8) === 0
      ? { key: '__value_schema_id', value: Buffer.from([0, 0, 0, 0, 1]) }
      : { key: pick(['h', 'h', 'trace', 'é']), value: short() };
  return Array.from({ length: count }, () => ({
    key: short(),
    value: random.below(10) === 0 ? rare() : damaged(json(6, pick(['', '', '', ' ', '\n ']), pick([0, 4, 5, 5, 5]))),
    headers: Array.from({ length: pick([0, 0, 0, 1, 2]) }, header),
    timestamp: pick(timestamps),
  }));
}

/** Words whose spellings a search treats alike, and characters that join their neighbors or fold to ASCII. */
export const wordsForSearch = [
  ...['\u0301', '\u0323', '\u0345', 'į', 'ï', 'भारत'],
  ...['needle', 'NEEDLE', 'ne', 'edle', 'İstanbul', 'ISTANBUL', 'ıi', 'I', 'Straße', 'STRASSE', 'ẞ', 'Müller'],
  ...['MU\u0308LLER', '\u0308', '\u0307', 'ΟΔΟΣ', 'οδος', '\u212a', 'k', 'ｎｅｅｄｌｅ', 'ﬁ', 'fi', '½', '\u00a0', ' '],
  ...[
    '\u1100',
    '\u1161',
    '가',
    '😀',
    '𝐍',
    '北',
    'e',
    'é',
    '"',
    '/',
    '\\',
    'u',
    '006e',
    '5c',
    '\n',
    '\t',
    '<',
    '0a',
    '7',
  ],
];
export const avroTextSchema = '{"type":"record","name":"Note","fields":[{"name":"text","type":"string"}]}';

/** Generates records whose words are hidden by escapes, by a schema, by MessagePack or by other binary formats. */
export function generateDisguisedRecords(random: Random, count: number): readonly NewRecord[] {
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
  const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const escape = (text: string): string =>
    text.replaceAll(/[^]/g, (unit) => {
      if (random.below(8) === 0) return escapeUnit(unit);
      return unit === '/'
        ? pick(['/', '\\/'])
        : JSON.stringify(unit)
            .slice(1, -1)
            .replace(/^\\ud.*/, unit);
    });
  const phrase = (): string => {
    let text = Array.from({ length: 1 + random.below(3) }, () => pick(wordsForSearch)).join('');
    for (let level = pick([0, 0, 0, 1, 1, 2, 3]); level > 0; level--) text = escape(text);
    return '.'.repeat(random.below(20)) + text + '.'.repeat(random.below(20));
  };
  const part = (): Uint8Array | null => {
    const text = phrase();
    const short = Buffer.from(text).subarray(0, 60);
    const binary = [
      () => null,
      () => encodeMessagePack({ text }),
      () => Buffer.concat([Buffer.from([0, 0, 0, 0, pick([1, 1, 2]), 2 * short.length]), short]),
      () => Buffer.from(text, 'utf16le'),
      () => Buffer.from(text, 'latin1'),
      () => Buffer.from([0, 0, 0, 7]),
      () => Buffer.from([0xff, 0x0a, 0x5c]),
    ];
    return random.below(12) === 0 ? pick(binary)() : Buffer.from(text);
  };
  const rarely = (): Uint8Array | null => (random.below(4) === 0 ? part() : Buffer.from('-'));
  return Array.from({ length: count }, () => ({
    key: rarely(),
    value: part(),
    headers: Array.from({ length: pick([0, 0, 0, 1, 2]) }, () => ({ key: rarely() ?? '-', value: rarely() })),
    timestamp: random.below(1000),
  }));
}
