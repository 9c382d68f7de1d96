import { expect, test } from 'vitest';
import { isValidDrillMetricName } from './measures.ts';

test.each([
  ['lost', true],
  ['lost.checkout', true],
  ['lost.billing', false],
  ['lost.checkout.x', false],
  ['elections.checkout', false],
])('isValidMeasureName(%s) is %s', (name, isValid) => {
  expect(isValidDrillMetricName(name, ['checkout'])).toBe(isValid);
});
