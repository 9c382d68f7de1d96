import { expect, test } from 'vitest';
import { parseImportedTimestamp } from './import-times.ts';

test('parseImportedTimestamp returns null if the seconds are out of range', () => {
  expect(parseImportedTimestamp('2026-01-01T12:30:99Z', null)).toBeNull();
  expect(parseImportedTimestamp('2026-01-01T12:30:59Z', null)).toBe(Date.UTC(2026, 0, 1, 12, 30, 59));
});

test('a leap second at the end of a day becomes the start of the next day', () => {
  expect(parseImportedTimestamp('2016-12-31T23:59:60Z', null)).toBe(Date.UTC(2017, 0, 1));
});
