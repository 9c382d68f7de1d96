import { expect, test } from 'vitest';
import { clearLogBasedMetrics } from './metrics.ts';

test('clearLogBasedMetrics reports metrics that need the final logs as unknown, in total and per client', () => {
  const figures = { lost: 0, 'lost.checkout': 0, 'duplicated.checkout': 0, violations: 0, 'consumed.billing': 7 };
  expect(clearLogBasedMetrics(figures)).toEqual({
    lost: null,
    'lost.checkout': null,
    'duplicated.checkout': null,
    violations: null,
    'consumed.billing': 7,
  });
});
