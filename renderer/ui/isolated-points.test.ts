import { expect, test } from 'vitest';
import { findIsolatedPointIndexes } from './isolated-points.ts';

test('finds values that have no neighbor on either side', () => {
  expect(findIsolatedPointIndexes([5, null, 0, null, 1, 2, null, 7])).toEqual([0, 2, 7]);
});
