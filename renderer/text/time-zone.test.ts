import { afterEach, expect, test } from 'vitest';
import { fieldTime, formatDateTime, formatTime } from './date-time.ts';
import { followZone, typedTime } from './time-zone.ts';

const wallMs = Date.UTC(2026, 0, 31, 23, 30, 0, 7);

afterEach(() => followZone(() => 'local'));

test.each(['local', 'utc'] as const)('round-trips a time through a datetime-local field in the zone "%s"', (zone) => {
  followZone(() => zone);
  expect(typedTime(fieldTime(wallMs))).toBe(wallMs - 7);
  expect(typedTime('')).toBeNaN();
});

test('formats times in UTC when UTC is selected', () => {
  followZone(() => 'utc');
  expect(formatDateTime(wallMs)).toBe('2026-01-31 23:30:00.007');
  expect(formatTime(wallMs)).toContain('23:30:00');
  expect(fieldTime(wallMs)).toBe('2026-01-31T23:30:00');
});
