// Finds the "gaps" of a run: the periods in which its clients could not write or read. The timeline and the charts both
// draw them.

import type { ClientOutage, DrillSample, DrillStepRecord, DrillVerdict } from '../../contract/drill-views.ts';
import { aftermathMs, pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { formatDuration, plural } from '../../core/text/format.ts';
import { formatMeasureKey } from '../../contract/measures.ts';

/** A shorter outage has too few records to show whether writes were merely slow. */
export const slowWriteThresholdMs = 2000;

export type ClientInterruption = {
  readonly fromMs: number;
  /** The end of the interruption, or null while it is ongoing. */
  readonly toMs: number | null;
  /**
   * The affected partitions. Empty while the run is in progress, because the live samples have no per-partition data.
   */
  readonly partitions: readonly string[];
  /** The overlapping outages that the interruption combines, longest first. Empty while it is ongoing. */
  readonly parts: readonly InterruptionPart[];
  /** True if writes were only slow during this period, rather than blocked. */
  readonly isSlow?: boolean;
  /** True if it comes from the samples. Its label then has no length, which the result could contradict. */
  readonly isEstimated?: boolean;
};

/** `partition` is empty if the whole client paused, or if the partition is unknown. */
type InterruptionPart = { readonly partition: string; readonly ms: number; readonly isSlow?: boolean | undefined };

export type ClientActivityHistory = {
  readonly samples: readonly DrillSample[];
  /**
   * The periods in which clients could not write or read, as computed at the end of the run. Null while the run is in
   * progress.
   */
  readonly gaps: readonly ClientOutage[] | null;
};

/**
 * The fraction of a duration that another must reach for a label to treat the two as equal. Overlapping outages are
 * drawn as one bar, so an outage's duration may match neither the bar's width nor that of the other outages.
 */
export const coveredShareMin = 0.9;

/** Whether a period overlaps the longest one, and is about as long. A result and a chart's label count these together. */
export function coversMostOf(
  gap: Pick<ClientOutage, 'fromMs' | 'toMs'>,
  longest: Pick<ClientOutage, 'fromMs' | 'toMs'>,
): boolean {
  const overlaps = gap.fromMs <= longest.toMs && gap.toMs >= longest.fromMs;
  return overlaps && gap.toMs - gap.fromMs >= (longest.toMs - longest.fromMs) * coveredShareMin;
}

/**
 * Returns the gaps of a finished run with the lengths that its result states: a pause that only the clean-up ended
 * counts up to the last step. Returns null if the run has no measured gaps.
 */
export function listReportedGaps(
  verdict: Partial<Pick<DrillVerdict, 'gaps' | 'unresolvedMs' | 'stepsEndMs'>> | null,
): readonly ClientOutage[] | null {
  const { gaps = null, unresolvedMs = {}, stepsEndMs } = verdict ?? {};
  if (gaps === null || stepsEndMs === undefined) return gaps;
  return gaps.map((gap) => {
    const lastedMs =
      unresolvedMs[formatMeasureKey(`${gap.kind}UnavailableMs`, gap.client)] ??
      unresolvedMs[formatMeasureKey('copiesUnavailableMs', gap.client)];
    if (lastedMs === undefined || gap.fromMs >= stepsEndMs) return gap;
    // A series of rejected writes ends with its last record, which is sent shortly before the last step.
    const isSeries =
      gap.kind === 'writes' && gap.toMs >= stepsEndMs - aftermathMs && stepsEndMs - gap.fromMs === lastedMs;
    const isUnresolved = gap.toMs >= stepsEndMs || isSeries;
    return isUnresolved ? { ...gap, toMs: stepsEndMs } : gap;
  });
}

/**
 * Returns the periods in which any of the given clients could not write or read, depending on `kind`. They are in time
 * order, with overlapping periods merged.
 */
export function findClientInterruptions(
  kind: ClientOutage['kind'],
  clients: readonly string[],
  { samples, gaps }: ClientActivityHistory,
): readonly ClientInterruption[] {
  // The samples do not show whether a program had input, so its pauses are known only at the end of the run.
  const sampled = { writes: sampleWriteGaps, reads: sampleReadGaps, results: () => [] }[kind];
  const found =
    gaps === null
      ? clients.flatMap((client) => sampled(client, samples))
      : gaps
          .filter((gap) => gap.kind === kind && clients.includes(gap.client))
          .map(({ fromMs, toMs, partition, isSlow }) => ({
            fromMs,
            toMs,
            partitions: partition === '' ? [] : [partition],
            parts: [{ partition, ms: toMs - fromMs, isSlow }],
          }));
  const merged: ClientInterruption[] = [];
  for (const gap of found.toSorted((one, other) => one.fromMs - other.fromMs)) {
    const last = merged.at(-1);
    if (last === undefined || gap.fromMs > (last.toMs ?? Infinity)) merged.push(gap);
    else merged[merged.length - 1] = joinGaps(last, gap);
  }
  const marked = gaps === null ? merged.map((gap) => ({ ...gap, isEstimated: true })) : merged;
  if (kind !== 'writes') return marked;
  return marked.map((gap) => ({ ...gap, isSlow: gap.parts[0]?.isSlow ?? areWritesSlow(gap, clients, samples) }));
}

function joinGaps(first: ClientInterruption, second: ClientInterruption): ClientInterruption {
  const toMs = first.toMs === null || second.toMs === null ? null : Math.max(first.toMs, second.toMs);
  const parts = toMs === null ? [] : [...first.parts, ...second.parts].sort((one, other) => other.ms - one.ms);
  // If a whole program paused for most of the time, a count of the partitions that resumed late would understate it.
  const isWholeClient = parts.some(({ partition, ms }) => partition === '' && ms >= (parts[0]?.ms ?? 0) / 2);
  const partitions = isWholeClient ? [] : [...new Set([...first.partitions, ...second.partitions])];
  return { fromMs: first.fromMs, toMs, partitions, parts };
}

/**
 * Returns a label such as `writes paused 6.1 s on 1 partition, up to 2.0 s on 2 more`. A duration is stated only for
 * the partitions that had an outage of about that length.
 */
export function formatInterruptionLabel(kind: ClientOutage['kind'], gap: ClientInterruption): string {
  const { fromMs, toMs, parts, partitions, isSlow = false } = gap;
  const stateOf = (isPartSlow: boolean): string => (isPartSlow ? 'slow' : 'paused');
  const state = { reads: 'reads paused', results: 'no results', writes: `writes ${stateOf(isSlow)}` }[kind];
  const [longest] = parts;
  if (longest === undefined || toMs === null || gap.isEstimated) return state;
  const stretch = longest.ms >= (toMs - fromMs) * coveredShareMin ? '' : ' at a stretch';
  const head = `${state} ${formatDuration(longest.ms)}${stretch}`;
  if (partitions.length === 0) return head;
  const longestOfEach = partitions.flatMap((name) => parts.find(({ partition }) => partition === name) ?? []);
  const others = longestOfEach
    .filter((part) => part.ms < longest.ms * coveredShareMin || part.isSlow !== longest.isSlow)
    .sort((one, other) => other.ms - one.ms);
  const label = `${head} on ${plural(longestOfEach.length - others.length, 'partition')}`;
  if (others[0] === undefined) return label;
  const otherStates = [...new Set(others.map((part) => stateOf(part.isSlow ?? isSlow)))].sort().join(' or ');
  const otherState = otherStates === stateOf(isSlow) ? '' : `${otherStates} `;
  return `${label}, ${otherState}up to ${formatDuration(others[0].ms)} on ${others.length} more`;
}

/**
 * Estimates from samples whether writes were slow rather than blocked during `gap`, for a run whose outages do not
 * record it. They count as slow only if no record failed and the longest wait was less than half of the gap. If writes
 * were blocked, the oldest record would have waited for the whole gap.
 */
function areWritesSlow(gap: ClientInterruption, clients: readonly string[], samples: readonly DrillSample[]): boolean {
  const toMs = gap.toMs ?? samples.at(-1)?.atMs ?? gap.fromMs;
  const lengthMs = gap.parts[0]?.ms ?? toMs - gap.fromMs;
  const during = samples.filter(({ atMs }) => atMs >= gap.fromMs && atMs <= toMs);
  const producers = clients.map((name) => during.flatMap((sample) => sample.producers[name] ?? []));
  if (lengthMs < slowWriteThresholdMs || producers.some((each) => each.at(-1)?.failed !== each[0]?.failed))
    return false;
  const longestWaitMs = producers.flat().reduce((maxMs, { unansweredMs = 0 }) => Math.max(maxMs, unansweredMs), 0);
  return longestWaitMs >= pauseMsMin && longestWaitMs < lengthMs / 2;
}

function sampledGap(fromMs: number, toMs: number | null): ClientInterruption {
  return { fromMs, toMs, partitions: [], parts: toMs === null ? [] : [{ partition: '', ms: toMs - fromMs }] };
}

function sampleWriteGaps(name: string, samples: readonly DrillSample[]): readonly ClientInterruption[] {
  const gaps: ClientInterruption[] = [];
  let open: { readonly fromMs: number; untilMs: number } | null = null;
  let before = { atMs: 0, acknowledged: 0, failed: 0 };
  for (const { atMs, producers } of samples) {
    const { acknowledged = 0, failed = 0, unansweredMs = 0 } = producers[name] ?? {};
    // A sample also counts as an outage if it has new failures and no new acknowledgements. This detects writes that
    // are rejected immediately, which the wait time (`unansweredMs`) does not show.
    const isRefused = failed > before.failed && acknowledged === before.acknowledged;
    if (unansweredMs >= pauseMsMin || isRefused) {
      open ??= { fromMs: isRefused ? before.atMs : atMs - unansweredMs, untilMs: atMs };
      open.untilMs = atMs;
    } else if (open !== null && acknowledged > before.acknowledged) {
      gaps.push(sampledGap(open.fromMs, atMs));
      open = null;
    }
    before = { atMs, acknowledged, failed };
  }
  // The last outage was not followed by an acknowledgement. If the latest sample shows blocked writes, the outage is
  // still ongoing. Otherwise it ends at `untilMs`, for example because the producer was stopped.
  if (open !== null) gaps.push(sampledGap(open.fromMs, open.untilMs < before.atMs ? open.untilMs : null));
  return gaps;
}

function sampleReadGaps(name: string, samples: readonly DrillSample[]): readonly ClientInterruption[] {
  const gaps: ClientInterruption[] = [];
  let sinceMs: number | null = null;
  const close = (toMs: number | null, nowMs: number): void => {
    if (sinceMs !== null && nowMs - sinceMs >= stallMsMin) gaps.push(sampledGap(sinceMs, toMs));
    sinceMs = null;
  };
  for (const { atMs, groups } of samples) {
    const group = groups[name];
    // A group that has not read anything yet is still starting.
    if (group !== undefined && group.consumed > 0 && group.consumedPerSecond === 0 && (group.lag ?? 0) > 0)
      sinceMs ??= atMs;
    else close(atMs, atMs);
  }
  close(null, samples.at(-1)?.atMs ?? 0);
  return gaps;
}

/** Returns the names of the producers, groups, copiers, programs or topics that appear in any sample. */
export function listNamesInSamples(
  kind: 'producers' | 'groups' | 'copiers' | 'programs' | 'topics',
  samples: readonly DrillSample[],
): string[] {
  return [...new Set(samples.flatMap((sample) => Object.keys(sample[kind] ?? {})))];
}

/**
 * Returns the longest of a client's gaps. One failure pauses several partitions for about the same time, so a partition
 * that a step names is preferred to one whose gap was slightly longer by chance.
 */
export function findMainGap(
  gaps: readonly ClientOutage[],
  steps: readonly DrillStepRecord[],
): ClientOutage | undefined {
  const lengthOf = ({ fromMs, toMs }: ClientOutage): number => toMs - fromMs;
  const sorted = gaps.toSorted((one, other) => lengthOf(other) - lengthOf(one));
  const [longest] = sorted;
  if (longest === undefined) return undefined;
  const named = steps.flatMap((step) => (step.startMs <= longest.toMs ? (step.leadersOf ?? []) : []));
  const isAlike = (gap: ClientOutage): boolean =>
    gap.isSlow === longest.isSlow &&
    gap.fromMs <= longest.toMs &&
    gap.toMs >= longest.fromMs &&
    lengthOf(gap) >= lengthOf(longest) * coveredShareMin;
  return sorted.find((gap) => isAlike(gap) && named.includes(gap.partition)) ?? longest;
}

/** Returns a producer's longest pause if a period of slow writes was longer, so that its measure does not show it. */
export function findShorterPause(client: string, gaps: readonly ClientOutage[]): ClientOutage | undefined {
  const own = gaps.filter((gap) => gap.client === client && gap.kind === 'writes');
  own.sort((one, other) => other.toMs - other.fromMs - (one.toMs - one.fromMs));
  if (own[0]?.isSlow !== true) return undefined;
  return own.find(({ isSlow, fromMs, toMs }) => isSlow === false && toMs - fromMs >= pauseMsMin);
}

/** Returns the key of that pause in the verdict's `causes`. */
export const formatShorterPauseKey = (client: string, kind: ClientOutage['kind'] = 'writes'): string =>
  `${kind === 'reads' ? 'pauseAfterStartUp' : 'shorterWritePause'}.${client}`;

export function findForShorterPause<Value>(
  entries: Readonly<Record<string, Value>> | undefined,
  { client, kind }: ClientOutage,
): Value | undefined {
  return entries?.[formatShorterPauseKey(client, kind)];
}
