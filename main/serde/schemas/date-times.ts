// Parses and formats dates, times and durations. Values are represented in nanoseconds. The module does no I/O.

import { formatIsoTime, parseIsoTimeMs } from '../../core/time/iso-time.ts';

export const nanosecondsPerSecond = 1_000_000_000n;
export const nanosecondsPerDay = 86_400n * nanosecondsPerSecond;

/**
 * Formats nanoseconds since the epoch as ISO 8601, with 3, 6 or 9 fractional digits as needed. `isLocal` omits the "Z".
 * Returns null if the time is outside the range of JavaScript dates.
 */
export function formatEpochNanoseconds(nanoseconds: bigint, isLocal = false): string | null {
  const part = ((nanoseconds % nanosecondsPerSecond) + nanosecondsPerSecond) % nanosecondsPerSecond;
  const seconds = (nanoseconds - part) / nanosecondsPerSecond;
  const date = formatIsoTime(Number(seconds) * 1000);
  if (date === null) return null;
  const digits = part
    .toString()
    .padStart(9, '0')
    .replace(/(?:000){1,2}$/, '');
  return `${date.slice(0, -5)}.${digits}${isLocal ? '' : 'Z'}`;
}

const secondsPerDay = 86_400;
/** The first second of the year 10000, from which a year has more than four digits. */
const secondsLimit = 253_402_300_800;
const cachedDaysMax = 4096;
/** The text up to the "T" for recently formatted days, because formatting a Date takes longer than reading a record. */
const dayPrefixes = new Map<number, string>();
const twoDigits = Array.from({ length: 60 }, (_, number) => String(number).padStart(2, '0'));

/**
 * Like `formatEpochNanoseconds`, but without bigints. `nanoseconds` must be a fraction of a second. Returns null for a time
 * outside the years 1970 to 9999.
 */
export function formatEpochSeconds(seconds: number, nanoseconds: number, isLocal: boolean): string | null {
  if (seconds < 0 || seconds >= secondsLimit) return null;
  const day = Math.floor(seconds / secondsPerDay);
  let prefix = dayPrefixes.get(day);
  if (prefix === undefined) {
    if (dayPrefixes.size >= cachedDaysMax) dayPrefixes.clear();
    prefix = formatIsoTime(day * secondsPerDay * 1000)?.slice(0, 11) ?? '';
    dayPrefixes.set(day, prefix);
  }
  const ofDay = seconds - day * secondsPerDay;
  const clock = `${twoDigits[Math.floor(ofDay / 3600)]}:${twoDigits[Math.floor(ofDay / 60) % 60]}:${twoDigits[ofDay % 60]}`;
  const unit = nanoseconds % 1e6 === 0 ? 1e6 : nanoseconds % 1000 === 0 ? 1000 : 1;
  return `${prefix}${clock}.${String((1e9 + nanoseconds) / unit).slice(1)}${isLocal ? '' : 'Z'}`;
}

/** Like `formatEpochSeconds`, for a safe integer that counts days or fractions of a second. */
export function formatEpochUnits(count: number, unitNanoseconds: number, isLocal: boolean): string | null {
  if (count < 0) return null;
  if (unitNanoseconds >= 1e9) return formatEpochSeconds(count * (unitNanoseconds / 1e9), 0, isLocal);
  const unitsPerSecond = 1e9 / unitNanoseconds;
  const fraction = count % unitsPerSecond;
  return formatEpochSeconds((count - fraction) / unitsPerSecond, fraction * unitNanoseconds, isLocal);
}

const datePattern = /^((?:[+-]\d{6}|\d{4})-\d\d-\d\d)(?:[T ]([\d:.]+)(Z|[+-]\d\d:?\d\d)?)?$/i;
const timePattern = /^(\d\d):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?$/;

/** A parsed date with an optional time. `zone` is null if the text has no time zone. */
export type ParsedDateTime = { readonly nanoseconds: bigint; readonly hasTime: boolean; readonly zone: string | null };

/** Parses a date with an optional time. Returns null if the text is invalid. */
export function parseDateTime(text: string): ParsedDateTime | null {
  const [, date = '', time, zone = null] = datePattern.exec(text.trim()) ?? [];
  const dayMs = parseIsoTimeMs(`${date}T00:00:00.000Z`);
  // Reject dates such as February 30, which JavaScript would roll over into March.
  if (dayMs === null || formatIsoTime(dayMs)?.startsWith(date) !== true) return null;
  const ofDay = time === undefined ? 0n : parseTimeOfDay(time);
  if (ofDay === null) return null;
  const [, sign, hours, minutes] = /^([+-])(\d\d):?(\d\d)$/.exec(zone ?? '') ?? [];
  const offset = BigInt(Number(hours ?? 0) * 3600 + Number(minutes ?? 0) * 60) * (sign === '-' ? -1n : 1n);
  const nanoseconds = BigInt(dayMs) * 1_000_000n + ofDay - offset * nanosecondsPerSecond;
  return { nanoseconds, hasTime: time !== undefined, zone };
}

/** Returns nanoseconds since midnight, or null if the text is not a time of day. */
export function parseTimeOfDay(text: string): bigint | null {
  const match = timePattern.exec(text.trim());
  if (match === null) return null;
  const [hours, minutes, seconds] = [match[1], match[2], match[3] ?? '0'].map(Number);
  if (hours === undefined || minutes === undefined || seconds === undefined) return null;
  if (hours > 23 || minutes > 59 || seconds > 59) return null;
  return BigInt(hours * 3600 + minutes * 60 + seconds) * nanosecondsPerSecond + BigInt((match[4] ?? '').padEnd(9, '0'));
}

/** Formats a duration in seconds without trailing zeros, such as "1.5s". Protobuf's JSON mapping accepts this form. */
export function formatProtoDuration(nanoseconds: bigint): string {
  const size = nanoseconds < 0n ? -nanoseconds : nanoseconds;
  const fraction = (size % nanosecondsPerSecond).toString().padStart(9, '0').replace(/0+$/, '');
  return `${nanoseconds < 0n ? '-' : ''}${size / nanosecondsPerSecond}${fraction === '' ? '' : `.${fraction}`}s`;
}

export function parseDuration(text: string): bigint | null {
  const match = /^(-?)(\d{1,12})(?:\.(\d{1,9}))?s$/.exec(text.trim());
  if (match === null) return null;
  const size = BigInt(match[2] ?? 0) * nanosecondsPerSecond + BigInt((match[3] ?? '').padEnd(9, '0'));
  return match[1] === '-' ? -size : size;
}
