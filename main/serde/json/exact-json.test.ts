import { expect, test } from 'vitest';
import { indentJson, parseJsonWithExactNumbers } from './exact-json.ts';
import { JsonNumber } from './json-tree.ts';

test('indentJson stops only after exceeding lengthMax, so callers can detect truncated output by its length', () => {
  const items = Array.from({ length: 40 }, (_, index) => ({ index, inner: { deeper: [index] } }));
  for (const given of [JSON.stringify(items), JSON.stringify(items, null, 8)]) {
    const whole = indentJson(given);
    expect(JSON.parse(whole)).toEqual(items);
    for (let lengthMax = whole.length - 40; lengthMax < whole.length; lengthMax++) {
      expect(indentJson(given, lengthMax).length).toBeGreaterThan(lengthMax);
    }
    expect(indentJson(given, whole.length)).toBe(whole);
  }
});

test('a long number keeps all its digits wherever the decimal point is', () => {
  const digits = '1234567891234567891';
  for (let point = 1; point < digits.length; point++) {
    const text = `${digits.slice(0, point)}.${digits.slice(point)}`;
    expect(parseJsonWithExactNumbers(`[${text}]`)).toEqual([new JsonNumber(text)]);
  }
});
