import { expect, test } from 'vitest';
import { between } from '../../core/interval.ts';
import { formatPause } from './claim-words.ts';

test.each([
  [3000, 4000, '≈ 3.5 s'],
  [40_000, 43_000, '≈ 41.5 s'],
  [900, 2000, '≤ 2.0 s'],
  [1000, 2000, '1.0 s to 2.0 s'],
  [20_000, 28_000, '20.0 s to 28.0 s'],
])('a pause of %i to %i ms is stated as %s', (least, most, text) => {
  expect(formatPause(between(least, most))).toBe(text);
});
