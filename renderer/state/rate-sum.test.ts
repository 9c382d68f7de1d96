import { expect, test } from 'vitest';
import { sumTotalRecordRates, sumKnownRates, formatRateSum } from './rate-sum.ts';

test.each([
  ['40', [30, 10]],
  ['≥ 30', [30, null]],
  ['> 0', [0.01, null]],
  ['—', [null, null]],
  ['—', [0, null]],
  ['0', []],
])('the sum is shown as %s for the rates %j', (text, rates) => {
  expect(formatRateSum(sumKnownRates(rates))).toBe(text);
});

test('sumTotalRecordRates gives a lower bound if some rates are unknown, and no total if all are unknown', () => {
  expect(formatRateSum(sumTotalRecordRates([sumKnownRates([30, null]), sumKnownRates([12])]))).toBe('≥ 42');
  expect(formatRateSum(sumTotalRecordRates([sumKnownRates([null]), sumKnownRates([null])]))).toBe('—');
});
