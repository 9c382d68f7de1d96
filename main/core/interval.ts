// A figure that may be uncertain. The true value is at least `least` and at most `most`.

import { assert } from './assert.ts';

/** `most` is null if nothing limits the value. */
export type Interval = { readonly least: number; readonly most: number | null };

export function between(least: number, most: number | null): Interval {
  assert(least >= 0 && (most === null || most >= least), `${least} to ${most} is not an interval`);
  return { least, most };
}

export const exactly = (value: number): Interval => between(value, value);
export const atLeast = (value: number): Interval => between(value, null);
export const upTo = (value: number): Interval => between(0, value);
export const none = exactly(0);
export const unknown = atLeast(0);

export const isExact = ({ least, most }: Interval): boolean => least === most;
export const isUnknown = ({ least, most }: Interval): boolean => least === 0 && most === null;
export const mayBePositive = ({ most }: Interval): boolean => most !== 0;

const combine = (intervals: readonly Interval[], operator: (one: number, other: number) => number): Interval =>
  intervals.reduce(
    (result, { least, most }) =>
      between(
        operator(result.least, least),
        result.most === null || most === null ? null : operator(result.most, most),
      ),
    none,
  );

export const sumIntervals = (intervals: readonly Interval[]): Interval =>
  combine(intervals, (one, other) => one + other);
export const largestInterval = (intervals: readonly Interval[]): Interval => combine(intervals, Math.max);

/** Returns a phrase such as `52 records`, `at least 52 records`, `up to 55 records` or `52 to 55 records`. */
export function formatInterval(
  { least, most }: Interval,
  format: (value: number) => string,
  formatLeast = format,
): string {
  if (most === null) return `at least ${format(least)}`;
  if (format(least) === format(most)) return format(most);
  return least === 0 ? `up to ${format(most)}` : `${formatLeast(least)} to ${format(most)}`;
}
