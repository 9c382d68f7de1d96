import { expect, test } from 'vitest';
import { parseJson, printJson } from './json-tree.ts';

test('round-trips numbers, key order and strings', () => {
  const text = '{"b":9007199254740993,"1":[-0.50,1e3,true,null],"a":"ä\\u0001\\u001F\\n\\"/"}';
  expect(printJson(parseJson(text))).toBe(text);
});

test('a duplicate key keeps its first position and its last value', () => {
  expect(printJson(parseJson('{"a":1,"b":2,"a":3}'))).toBe('{"a":3,"b":2}');
});

test.each([
  ['{"a":1,}', 'line 1, column 8: a quoted string is missing or not closed'],
  ['{"a"\n 1}', 'line 2, column 2: ":" is missing after "a"'],
  ['[1 2]', 'line 1, column 4: "," or "]" is missing'],
  ['"a\nb"', 'line 1, column 1: a quoted string is missing or not closed'],
  ['{} {}', 'line 1, column 4: unexpected text after the JSON value'],
  ['01', 'line 1, column 2: unexpected text after the JSON value'],
  ['', 'line 1, column 1: a JSON value is missing'],
  ['1 // one', 'line 1, column 3: unexpected text after the JSON value'],
])('rejects %j with the line and column', (text, message) => {
  expect(() => parseJson(text)).toThrow(expect.objectContaining({ name: 'JsonParseError', message }));
});

test('skips comments when they are enabled', () => {
  expect(printJson(parseJson('/* a */ [1, // one\n 2]', { comments: true }))).toBe('[1,2]');
});

test('rejects deep nesting but accepts long strings', () => {
  expect(() => parseJson('['.repeat(100_000))).toThrow(/nested more than/);
  const long = JSON.stringify('\\"x'.repeat(500_000));
  expect(printJson(parseJson(long))).toBe(long);
});

test('round-trips a string in which an escaped backslash is followed by u0000', () => {
  const text = String.raw`"[\\u0000-\\u001f] \\\u001F"`;
  expect(printJson(parseJson(text))).toBe(text);
});
