// Builds the ledger of a service: every input that it has worked through, its results, and the failure that it met.

import { partitionName } from '../../core/ids.ts';
import { viewLagMs } from './comes-back.ts';
import type { InputLog, PartitionHistory, ServiceHistory, Timeline } from './history.ts';
import {
  commitsRegularly,
  countLeading,
  findFailureAt,
  findFirstPosition,
  largestOf,
  listUnpassed,
  selectSteps,
  strikes,
} from './progress.ts';

export type Result = { readonly sink: string; readonly atMs: number };

export type Entry = {
  readonly log: InputLog;
  readonly offset: number;
  readonly writtenMs: number;
  /** See `InputLog.idCounts`. */
  readonly idCount: number;
  /** The times of its first two deliveries. */
  readonly fetchesMs: number[];
  /** The time at which the service's commit, or without commits its fetch, moved past it. */
  passedMs: number;
  /** In the order of their times. */
  readonly results: Result[];
  /** Null if it was handled in a calm time. */
  failure: number | null;
};

export type Ledger = {
  readonly entries: readonly Entry[];
  /** The longest time by which a result has followed the commit of its input. */
  readonly lagMs: number;
};

/** A result that was due this long before a failure can still have been in its producer's buffer. */
const inFlightMs = 1000;

function listEntries(log: InputLog, partition: PartitionHistory, usesCommits: boolean): Entry[] {
  const entries = log.offsets.map((offset, index): Entry => {
    const [writtenMs = 0, idCount = 0] = [log.writtenMs[index], log.idCounts[index]];
    return { log, offset, writtenMs, idCount, fetchesMs: [], passedMs: Infinity, results: [], failure: null };
  });
  const indexOf = (offset: number): number => countLeading(log.offsets, (each) => each < offset);
  for (const [atMs, until, from] of partition.fetches)
    for (const { fetchesMs } of entries.slice(indexOf(from), indexOf(until)))
      if (fetchesMs.length < 2) fetchesMs.push(atMs);
  let passedCount = 0;
  for (const [atMs, offset] of selectSteps(partition, usesCommits)) {
    for (const entry of entries.slice(passedCount, indexOf(offset))) entry.passedMs = atMs;
    passedCount = Math.max(passedCount, indexOf(offset));
  }
  for (const [sink, { offsets, atMs }] of Object.entries(log.results))
    for (const [index, offset] of offsets.entries())
      entries[indexOf(offset)]?.results.push({ sink, atMs: atMs[index] ?? 0 });
  for (const { results } of entries) results.sort((one, other) => one.atMs - other.atMs);
  return entries.slice(indexOf(findFirstPosition(partition)), passedCount);
}

/** Returns for each failure of the service the time at which it had passed the mark, and Infinity if there is none. */
function listEndsMs(timeline: Timeline, service: ServiceHistory, logs: readonly (readonly Entry[])[]): number[] {
  return timeline.failures.map((_, failure) => {
    const mark = timeline.marks.find((each) => each.failure === failure);
    if (!strikes(timeline, failure, service)) return -Infinity;
    if (mark === undefined) return Infinity;
    if (listUnpassed(timeline, service, mark, mark.untilMs).length > 0) return mark.untilMs;
    const passesMs = logs.map((own) => {
      const { topic = '', partition = 0 } = own[0]?.log ?? {};
      const end = mark.offsets[partitionName(topic, partition)] ?? 0;
      return own[countLeading(own, ({ offset }) => offset < end) - 1]?.passedMs ?? -Infinity;
    });
    return largestOf(passesMs, mark.atMs + viewLagMs);
  });
}

/**
 * An input belongs to the latest failure that had begun when its result was due, unless the service had already
 * recovered from that failure when it received the input. The waits of calm times show when a result is due.
 */
function assignFailures(timeline: Timeline, service: ServiceHistory, logs: readonly (readonly Entry[])[]): void {
  const entries = logs.flat();
  const endsMs = listEndsMs(timeline, service, logs);
  const findFailure = (fromMs: number, untilMs: number): number | null => {
    const failure = findFailureAt(timeline, service, untilMs);
    return fromMs <= (endsMs[failure] ?? -Infinity) ? failure : null;
  };
  let [afterFetchMs, afterCommitMs] = [0, 0];
  for (const { fetchesMs, passedMs, results } of entries) {
    const [fetchedMs = passedMs, resultMs] = [fetchesMs[0], results[0]?.atMs];
    if (resultMs === undefined || findFailure(fetchedMs, resultMs) !== null) continue;
    afterFetchMs = Math.max(afterFetchMs, resultMs - fetchedMs);
    afterCommitMs = Math.max(afterCommitMs, resultMs - passedMs);
  }
  for (const own of logs) {
    // An input that was never fetched was left out when the next one was.
    let reachedMs = Infinity;
    for (const entry of own.toReversed()) {
      const [fetchedMs] = entry.fetchesMs;
      reachedMs = fetchedMs ?? Math.min(reachedMs, entry.passedMs);
      const dueMs = Math.min(reachedMs + afterFetchMs, entry.passedMs + afterCommitMs) + inFlightMs;
      entry.failure =
        fetchedMs === undefined
          ? findFailure(Math.min(entry.writtenMs, reachedMs), reachedMs)
          : findFailure(fetchedMs, Math.max(dueMs, fetchedMs));
    }
  }
}

export function buildLedger(timeline: Timeline, service: ServiceHistory): Ledger {
  const usesCommits = commitsRegularly(timeline, service);
  const isInView = ({ results, fetchesMs: [fetchedMs = Infinity] }: Entry): boolean =>
    results.length > 0 || fetchedMs >= (service.reading?.sinceMs ?? 0);
  const logs = (service.reading?.logs ?? []).map((log) => {
    const partition = service.partitions[partitionName(log.topic, log.partition)];
    return partition === undefined ? [] : listEntries(log, partition, usesCommits).filter(isInView);
  });
  assignFailures(timeline, service, logs);
  const entries = logs.flat();
  const lagsMs = entries.values().map(({ results, passedMs }) => (results[0]?.atMs ?? 0) - passedMs);
  return { entries, lagMs: largestOf(lagsMs, 0) };
}
