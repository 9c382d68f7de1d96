// Finds the periods in which a run's clients could not write or read. The timeline and the charts both draw them.

import type { ClientOutage, DrillSample } from '../../contract/drill-views.ts';
import { formatDuration } from './format.ts';

export type ClientGap = {
  readonly fromMs: number;
  /** Null while the gap lasts. */
  readonly toMs: number | null;
  /** The affected partitions. Empty while the run is in progress, because samples cover a client as a whole. */
  readonly partitions: readonly string[];
  /** The longest outage of one partition within the gap, which is the figure that the verdict reports. */
  readonly longestMs: number | null;
};

export type GapInput = {
  readonly samples: readonly DrillSample[];
  /** The client outages from the run's verdict, or null while the run is in progress. */
  readonly gaps: readonly ClientOutage[] | null;
};

/** A producer counts as blocked once a record has been pending for this long. */
export const blockedFromMs = 250;
/** A group counts as blocked once it has read nothing for this long despite a backlog. */
const unreadFromMs = 500;
/** A gap is labeled with its longest outage only if that outage covers at least this share of it. */
const coveredShareMin = 0.9;

/** Returns the gaps of the given clients in time order, with overlapping outages merged. */
export function findClientGaps(
  kind: ClientOutage['kind'],
  clients: readonly string[],
  { samples, gaps }: GapInput,
): readonly ClientGap[] {
  const sampled = kind === 'writes' ? sampleWriteGaps : sampleReadGaps;
  const found =
    gaps === null
      ? clients.flatMap((client) => sampled(client, samples))
      : gaps
          .filter((gap) => gap.kind === kind && clients.includes(gap.client))
          .map(({ fromMs, toMs, partition }) => ({ fromMs, toMs, partitions: [partition], longestMs: toMs - fromMs }));
  const merged: ClientGap[] = [];
  for (const gap of found.toSorted((one, other) => one.fromMs - other.fromMs)) {
    const last = merged.at(-1);
    if (last === undefined || gap.fromMs > (last.toMs ?? Infinity)) merged.push(gap);
    else merged[merged.length - 1] = joinGaps(last, gap);
  }
  return merged;
}

function joinGaps(first: ClientGap, second: ClientGap): ClientGap {
  const longer = (one: number | null, other: number | null) =>
    one === null || other === null ? null : Math.max(one, other);
  return {
    fromMs: first.fromMs,
    toMs: longer(first.toMs, second.toMs),
    partitions: [...new Set([...first.partitions, ...second.partitions])],
    longestMs: longer(first.longestMs, second.longestMs),
  };
}

/** Returns a label such as `writes blocked 1.2 s`. */
export function gapLabel(kind: ClientOutage['kind'], { fromMs, toMs, longestMs }: ClientGap): string {
  const state = kind === 'writes' ? 'writes blocked' : 'backlog unread';
  const isCovered = toMs !== null && longestMs !== null && longestMs >= (toMs - fromMs) * coveredShareMin;
  return isCovered ? `${state} ${formatDuration(longestMs)}` : state;
}

function sampledGap(fromMs: number, toMs: number | null): ClientGap {
  return { fromMs, toMs, partitions: [], longestMs: toMs === null ? null : toMs - fromMs };
}

function sampleWriteGaps(name: string, samples: readonly DrillSample[]): readonly ClientGap[] {
  const gaps: ClientGap[] = [];
  let open: { readonly fromMs: number; untilMs: number } | null = null;
  let before = { atMs: 0, acknowledged: 0, failed: 0 };
  for (const { atMs, producers } of samples) {
    const { acknowledged = 0, failed = 0, unansweredMs = 0 } = producers[name] ?? {};
    // A record that is rejected immediately is never pending, but its failure still counts as an outage.
    const isRefused = failed > before.failed && acknowledged === before.acknowledged;
    if (unansweredMs >= blockedFromMs || isRefused) {
      open ??= { fromMs: isRefused ? before.atMs : atMs - unansweredMs, untilMs: atMs };
      open.untilMs = atMs;
    } else if (open !== null && acknowledged > before.acknowledged) {
      gaps.push(sampledGap(open.fromMs, atMs));
      open = null;
    }
    before = { atMs, acknowledged, failed };
  }
  // End the outage if the producer was stopped before it recovered.
  if (open !== null) gaps.push(sampledGap(open.fromMs, open.untilMs < before.atMs ? open.untilMs : null));
  return gaps;
}

function sampleReadGaps(name: string, samples: readonly DrillSample[]): readonly ClientGap[] {
  const gaps: ClientGap[] = [];
  let sinceMs: number | null = null;
  const close = (toMs: number | null, nowMs: number): void => {
    if (sinceMs !== null && nowMs - sinceMs >= unreadFromMs) gaps.push(sampledGap(sinceMs, toMs));
    sinceMs = null;
  };
  for (const { atMs, groups } of samples) {
    const group = groups[name];
    if (group !== undefined && group.consumedPerSecond === 0 && (group.lag ?? 0) > 0) sinceMs ??= atMs;
    else close(atMs, atMs);
  }
  close(null, samples.at(-1)?.atMs ?? 0);
  return gaps;
}

/** Returns the names of the producers, groups or topics that appear in any sample. */
export function sampledNames(of: 'producers' | 'groups' | 'topics', samples: readonly DrillSample[]): string[] {
  return [...new Set(samples.flatMap((sample) => Object.keys(sample[of] ?? {})))];
}
