import { expect, test, vi } from 'vitest';
import { formatDateTime, formatDateTimeWithoutMillis, formatTimestamp, formatTime } from './date-time.ts';

test('formats a timestamp outside the Date range as a plain number', () => {
  expect(formatDateTime(1_767_225_600_000_000_000)).toBe('1767225600000000000');
  expect(formatDateTime(new Date(2026, 0, 1, 10, 0, 0, 7).getTime())).toBe('2026-01-01 10:00:00.007');
});

test('includes the date for times that are not today', () => {
  vi.useFakeTimers({ now: new Date(2026, 5, 2, 0, 10) });
  try {
    const [today, yesterday] = [new Date(2026, 5, 2, 0, 5, 1, 7), new Date(2026, 5, 1, 23, 59, 1, 7)];
    expect(formatTimestamp(today.getTime())).toBe('00:05:01.007');
    expect(formatTimestamp(yesterday.getTime())).toBe('06-01 23:59:01');
    expect(formatTime(today.getTime())).toBe('00:05:01');
    expect(formatTime(yesterday.getTime())).toBe('06-01 23:59:01');
    expect(formatTimestamp(new Date(2025, 11, 31, 8, 0, 0).getTime())).toBe('2025-12-31 08:00:00');
    // A batch without a timestamp reports −1.
    expect(formatTimestamp(-1)).toBe('—');
  } finally {
    vi.useRealTimers();
  }
});

test('formatDateTimeWithoutMillis omits milliseconds, shows a missing timestamp as a dash and an out-of-range one as a number', () => {
  expect(formatDateTimeWithoutMillis(new Date(2026, 0, 1, 10, 0, 0, 7).getTime())).toBe('2026-01-01 10:00:00');
  expect(formatDateTimeWithoutMillis(-1)).toBe('—');
  expect(formatDateTimeWithoutMillis(1_767_225_600_000_000_000)).toBe('1767225600000000000');
});
