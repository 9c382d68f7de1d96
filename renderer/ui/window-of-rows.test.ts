import { expect, test } from 'vitest';
import { computeScrollTopForRow, visibleRowWindow } from './window-of-rows.ts';

test('returns the visible rows plus a few beyond each edge', () => {
  expect(visibleRowWindow(2_600, 520, 26, 10_000)).toEqual({ first: 94, end: 126 });
});

test('clamps the rendered row range to the length of the list', () => {
  expect(visibleRowWindow(0, 520, 26, 3)).toEqual({ first: 0, end: 3 });
  expect(visibleRowWindow(90_000, 520, 26, 3)).toEqual({ first: 3, end: 3 });
});

test('scrolls by the minimum distance that reveals a row', () => {
  expect(computeScrollTopForRow(5, 0, 600, 26, 100)).toBeNull();
  expect(computeScrollTopForRow(2, 260, 600, 26, 100)).toBe(52);
  expect(computeScrollTopForRow(30, 0, 600, 26, 100)).toBe(306);
});
