import { expect, test } from 'vitest';
import { mergeGaps, findTimeGaps } from './time-gaps.ts';

test('finds a gap between samples that are too far apart', () => {
  expect(findTimeGaps([0, 1000, 2050, 9000, 10_000], 3000)).toEqual([[2050, 9000]]);
  expect(findTimeGaps([], 3000)).toEqual([]);
});

test('merges gaps that touch or overlap', () => {
  expect(
    mergeGaps([
      [20, 30],
      [0, 10],
      [2, 5],
      [10, 12],
    ]),
  ).toEqual([
    [0, 12],
    [20, 30],
  ]);
});
