import { expect, test } from 'vitest';
import { planConfirmation } from './plan-failures.ts';

const failures = (['crash', 'cut', 'freeze', 'cut', 'cut'] as const).map((kind) => ({ kind, brokerIds: [2] }));

test.each([
  { missing: [0, 0, 0], repeatCount: 0, kinds: [] },
  { missing: [0, 3, 1], repeatCount: 0, kinds: ['cut'] },
  { missing: [0, 3, 1, 2], repeatCount: 1, kinds: ['cut'] },
  { missing: [0, 3, 1, 0], repeatCount: 1, kinds: [] },
  { missing: [0, 3, 1, 2, 2], repeatCount: 2, kinds: [] },
])(
  'with $missing missing inputs after $repeatCount repetitions, the drill repeats $kinds',
  ({ missing, repeatCount, kinds }) => {
    const counts = missing.map((count, failure) => ({ failure, count, awaited: 0, places: [] }));
    const comparison = { isCertain: false, inputTopics: [], outputTopics: [], failures: counts };
    const planned = planConfirmation([null, comparison], failures.slice(0, missing.length), repeatCount);
    expect(planned.map(({ kind }) => kind)).toEqual(kinds);
  },
);
