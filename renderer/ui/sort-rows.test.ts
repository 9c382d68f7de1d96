import { expect, test } from 'vitest';
import { sortRows } from './sort-rows.ts';

test('sorts names in natural order, with null last in both directions', () => {
  const rows = ['topic-10', null, 'topic-9'];
  expect(sortRows(rows, (row) => row, false)).toEqual(['topic-9', 'topic-10', null]);
  expect(sortRows(rows, (row) => row, true)).toEqual(['topic-10', 'topic-9', null]);
});

test('keeps the original order of equal rows', () => {
  const rows = [
    { name: 'a', value: 1 },
    { name: 'b', value: 1 },
    { name: 'c', value: 0 },
  ];
  expect(sortRows(rows, (row) => row.value, true).map((row) => row.name)).toEqual(['a', 'b', 'c']);
});
