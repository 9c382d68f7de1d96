import { expect, test } from 'vitest';
import { withoutLogs } from './figures.ts';

test('without the logs nobody says that nothing was lost, neither of all clients nor of one', () => {
  const figures = { lost: 0, 'lost.checkout': 0, 'duplicated.checkout': 0, violations: 0, 'consumed.billing': 7 };
  expect(withoutLogs(figures)).toEqual({
    lost: null,
    'lost.checkout': null,
    'duplicated.checkout': null,
    violations: null,
    'consumed.billing': 7,
  });
});
