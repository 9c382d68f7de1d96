import { afterEach, expect, test } from 'vitest';
import { formatForDateTimeInput, formatDateTime, formatTime } from './date-time.ts';
import { setTimeZoneSource, parseDateTimeInput } from './time-zone.ts';

const wallMs = Date.UTC(2026, 0, 31, 23, 30, 0, 7);

afterEach(() => setTimeZoneSource(() => 'local'));

test.each(['local', 'utc'] as const)('round-trips a time through a datetime-local field in the zone "%s"', (zone) => {
  setTimeZoneSource(() => zone);
  expect(parseDateTimeInput(formatForDateTimeInput(wallMs))).toBe(wallMs - 7);
  expect(parseDateTimeInput('')).toBeNaN();
});

test('formats times in UTC when UTC is selected', () => {
  setTimeZoneSource(() => 'utc');
  expect(formatDateTime(wallMs)).toBe('2026-01-31 23:30:00.007');
  expect(formatTime(wallMs)).toContain('23:30:00');
  expect(formatForDateTimeInput(wallMs)).toBe('2026-01-31T23:30:00');
});
