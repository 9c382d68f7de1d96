import { expect, test } from 'vitest';
import { JsonProblem, parseJson, printJson } from './json-tree.ts';

test('numbers, the order of keys and texts come back as they were', () => {
  const text = '{"b":9007199254740993,"1":[-0.50,1e3,true,null],"a":"ä\\u0001\\u001F\\n\\"/"}';
  expect(printJson(parseJson(text))).toBe(text);
});

test('a key that is there twice has its last value at its first place', () => {
  expect(printJson(parseJson('{"a":1,"b":2,"a":3}'))).toBe('{"a":3,"b":2}');
});

test.each([
  ['{"a":1,}', 'line 1, column 8: a text in quotes is missing or not closed'],
  ['{"a"\n 1}', 'line 2, column 2: ":" is missing after "a"'],
  ['[1 2]', 'line 1, column 4: "," or "]" is missing'],
  ['"a\nb"', 'line 1, column 1: a text in quotes is missing or not closed'],
  ['{} {}', 'line 1, column 4: something follows the JSON value'],
  ['01', 'line 1, column 2: something follows the JSON value'],
  ['', 'line 1, column 1: a JSON value is missing'],
  ['1 // one', 'line 1, column 3: something follows the JSON value'],
])('%j is refused with its place', (text, message) => {
  expect(() => parseJson(text)).toThrow(new JsonProblem(message));
});

test('comments are passed over where they are allowed', () => {
  expect(printJson(parseJson('/* a */ [1, // one\n 2]', { comments: true }))).toBe('[1,2]');
});

test('deep nesting is refused, and long texts are not', () => {
  expect(() => parseJson('['.repeat(100_000))).toThrow(/nested more than/);
  const long = JSON.stringify('\\"x'.repeat(500_000));
  expect(printJson(parseJson(long))).toBe(long);
});
