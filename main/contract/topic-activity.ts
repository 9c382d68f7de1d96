// The last write, the growth and the retention of a topic. The list of topics, the Delete dialog and the
// check of disks state these figures in the same words.

import { formatAge, formatBytes, formatPeriod } from '../core/text/format.ts';
import type { RetentionConfigs } from './retention-configs.ts';

/** A request for the activity of topics may name this many. */
export const activityTopicsMax = 200;
const minuteMs = 60_000;
export const dayMs = 86_400_000;

export type UnknownFigure = { readonly kind: 'unknown'; readonly reason: string };

export type LastWrite =
  /** `observed`: a log end advanced. `timestamp`: the largest record timestamp, which a producer can set to any time. */
  { readonly kind: 'observed' | 'timestamp'; readonly wallMs: number } | { readonly kind: 'empty' } | UnknownFigure;

/** The bytes that were added to the leaders' logs. Removed records are not subtracted. */
export type TopicGrowth = {
  readonly bytes: number;
  readonly periodMs: number;
  /** The number of bursts, if the bytes arrived in too few of them to give a rate. */
  readonly isolatedBursts?: number;
};

export type KeptRecords = Pick<RetentionConfigs, 'deletes' | 'compacts' | 'retentionMs' | 'retentionBytes'>;

export type TopicActivity = {
  readonly topic: string;
  readonly lastWrite: LastWrite;
  /** Null until enough has been observed, and while the size of a partition is unknown. */
  readonly growth: TopicGrowth | null;
  /** Present only for the topics that the request named. */
  readonly keeps?: ({ readonly kind: 'known' } & KeptRecords) | UnknownFigure;
};

/** Isolated bursts are not extrapolated. */
export const bytesPerDay = ({ bytes, periodMs, isolatedBursts }: TopicGrowth): number =>
  isolatedBursts ? 0 : (bytes / periodMs) * dayMs;

export function formatGrowth(growth: TopicGrowth | null): string {
  if (growth === null) return 'unknown';
  const { bytes, isolatedBursts } = growth;
  if (isolatedBursts) return `${formatBytes(bytes)} ${isolatedBursts === 1 ? 'once' : `in ${isolatedBursts} bursts`}`;
  return bytes === 0 ? 'none' : `${formatBytes(bytesPerDay(growth))} per day`;
}

export function formatGrowthPeriod(periodMs: number): string {
  const unitMs = periodMs < minuteMs ? 1000 : minuteMs;
  return formatPeriod(Math.round(periodMs / unitMs) * unitMs);
}

/** Returns a phrase that follows the name of a topic. */
export function describeGrowth(growth: TopicGrowth): string {
  const period = formatGrowthPeriod(growth.periodMs);
  if (growth.isolatedBursts) return `grew by ${formatGrowth(growth)} in the last ${period}, so its rate is unknown`;
  return growth.bytes === 0
    ? `did not grow in the last ${period}`
    : `grows by ${formatGrowth(growth)} in each copy, at the rate of the last ${period}`;
}

export function formatLastWrite(lastWrite: LastWrite, nowMs: number): string {
  if (lastWrite.kind === 'unknown') return 'unknown';
  if (lastWrite.kind === 'empty') return 'no records';
  const ageMs = nowMs - lastWrite.wallMs;
  if (ageMs < -minuteMs) return 'in the future';
  // A topic that is written continuously must not count the seconds between two polls.
  return ageMs < 15_000 ? 'now' : formatAge(ageMs);
}

export function formatKeptRecords({ deletes, compacts, retentionMs, retentionBytes }: KeptRecords): string {
  const limits = [
    ...(deletes && retentionMs >= 0 && Number.isSafeInteger(retentionMs) ? [formatPeriod(retentionMs)] : []),
    ...(deletes && retentionBytes >= 0 ? [`${formatBytes(retentionBytes)} per partition`] : []),
  ].join(' or ');
  if (compacts) return limits === '' ? 'latest per key' : `latest per key, ${limits}`;
  return limits === '' ? 'forever' : limits;
}
