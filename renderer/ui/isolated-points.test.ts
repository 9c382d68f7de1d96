import { expect, test } from 'vitest';
import { findIsolatedPointIndexes } from './isolated-points.ts';

test('finds values that have no neighbor on either side', () => {
  expect(findIsolatedPointIndexes([5, null, 0, null, 1, 2, null, 7])).toEqual([0, 2, 7]);
});

test('finds values whose neighbors are too far away in time to be joined by a line', () => {
  expect(findIsolatedPointIndexes([1, 2, 3, 4], [0, 60, 180, 300], 90)).toEqual([2, 3]);
});
