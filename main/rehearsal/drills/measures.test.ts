import { expect, test } from 'vitest';
import { isValidDrillMetricName } from './measures.ts';

test.each([
  ['lost', true],
  ['lost.checkout', true],
  ['lost.billing', false],
  ['lost.checkout.x', false],
  ['elections.checkout', false],
])('reports whether %s is a valid drill metric name (%s)', (name, isValid) => {
  expect(isValidDrillMetricName(name, ['checkout'])).toBe(isValid);
});
