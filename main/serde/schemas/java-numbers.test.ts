import { expect, test } from 'vitest';
import { JsonNumber } from '../json/json-tree.ts';
import { normalizeAsBigDecimal, formatJavaDouble } from './java-numbers.ts';

test.each([
  [0, '0.0'],
  [1, '1.0'],
  [0.001, '0.001'],
  [0.0001, '1.0E-4'],
  [9_999_999, '9999999.0'],
  [12_345_678.5, '1.23456785E7'],
  [-1e21, '-1.0E21'],
])('formats the double %d as %s, like Java', (value, text) => {
  expect(formatJavaDouble(value)).toBe(text);
});

test.each([
  ['0.50', '0.50'],
  ['1e3', '1E+3'],
  ['1.5e3', '1.5E+3'],
  ['0.0000001', '1E-7'],
  ['12.5e-1', '1.25'],
  ['-0.0', '0.0'],
  ['-7', '-7'],
])('formats the decimal %s as %s, like Java', (value, text) => {
  expect(normalizeAsBigDecimal(new JsonNumber(value)).text).toBe(text);
});
