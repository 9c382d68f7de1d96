import { expect, test } from 'vitest';
import { addRates, rateSum, rateText } from './rate-sum.ts';

test.each([
  ['40', [30, 10]],
  ['≥ 30', [30, null]],
  ['—', [null, null]],
  ['—', [0, null]],
  ['0', []],
])('the sum is shown as %s for the rates %j', (text, rates) => {
  expect(rateText(rateSum(rates))).toBe(text);
});

test('addRates returns a partial or unknown total if its inputs are partial or unknown', () => {
  expect(rateText(addRates([rateSum([30, null]), rateSum([12])]))).toBe('≥ 42');
  expect(rateText(addRates([rateSum([null]), rateSum([null])]))).toBe('—');
});
