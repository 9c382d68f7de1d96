// Formats dates and times in the time zone that the user selected.

import { formatTimeOfDayWithMillis, unknownValueText } from './format.ts';
import { shiftToSelectedZone } from './time-zone.ts';

/** Formats the date and time to the second, for example for the start of a drill run. */
export function formatDateTimeWithoutMillis(wallMs: number): string {
  return formatDateTime(wallMs).replace(/\.\d{3}$/, '');
}

/** Formats the time of day to the second, adding the date if it is not today. */
export function formatTime(wallMs: number): string {
  return isToday(wallMs) ? formatTimeOfDayWithMillis(wallMs).slice(0, -'.000'.length) : formatTimestamp(wallMs);
}

/**
 * Formats a timestamp. Today's times are shown with milliseconds and without a date. Other times are shown with a date
 * and without milliseconds.
 */
export function formatTimestamp(wallMs: number): string {
  if (isToday(wallMs)) return formatTimeOfDayWithMillis(wallMs);
  const at = shiftToSelectedZone(wallMs);
  if (wallMs < 0 || Number.isNaN(at.getTime())) return formatDateTime(wallMs);
  const isThisYear = at.getUTCFullYear() === shiftToSelectedZone(Date.now()).getUTCFullYear();
  return formatDateTimeWithoutMillis(wallMs).slice(isThisYear ? 'YYYY-'.length : 0);
}

export function isToday(wallMs: number): boolean {
  const day = (at: Date): number => Math.floor(at.getTime() / 86_400_000);
  return day(shiftToSelectedZone(wallMs)) === day(shiftToSelectedZone(Date.now()));
}

/** Formats a time as the value of a `datetime-local` input. */
export function formatForDateTimeInput(wallMs: number): string {
  return shiftToSelectedZone(wallMs).toISOString().slice(0, 19);
}

/**
 * Formats the date and time with milliseconds. A negative time is shown as a dash, and one beyond the Date range as a
 * plain number.
 */
export function formatDateTime(wallMs: number): string {
  if (wallMs < 0) return unknownValueText;
  const at = shiftToSelectedZone(wallMs);
  if (Number.isNaN(at.getTime())) return String(wallMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  return `${at.getUTCFullYear()}-${two(at.getUTCMonth() + 1)}-${two(at.getUTCDate())} ${formatTimeOfDayWithMillis(wallMs)}`;
}
