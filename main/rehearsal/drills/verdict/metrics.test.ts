import { expect, test } from 'vitest';
import { clearLogBasedMetrics } from './metrics.ts';

test('clearLogBasedMetrics sets the total and per-client metrics that depend on the logs to null', () => {
  const figures = { lost: 0, 'lost.checkout': 0, 'duplicated.checkout': 0, violations: 0, 'consumed.billing': 7 };
  expect(clearLogBasedMetrics(figures)).toEqual({
    lost: null,
    'lost.checkout': null,
    'duplicated.checkout': null,
    violations: null,
    'consumed.billing': 7,
  });
});
