// The promises that need no comparison of ids, and the count of repeated results.

import type { MissingCause } from '../../contract/unanswered-inputs.ts';
import { partitionName } from '../../core/ids.ts';
import { atLeast, exactly, none, sumIntervals, type Interval } from '../../core/interval.ts';
import { countIn } from './every-result.ts';
import { checkSink, type Hold, type ServiceHistory, type Timeline } from './history.ts';
import type { Entry, Ledger } from './ledger.ts';
import { commitsRegularly, countLeading, findFailureAt, largestOf } from './progress.ts';

/** An instance is idle if it has been given no input for this long. */
export const idleMs = 1000;

/** Returns the inputs that the service was never given, because it came back at a later offset. */
export function checkSkipsNothing({ failures }: Timeline, service: ServiceHistory, { entries }: Ledger): Entry[] {
  const hasFetches = ({ log }: Entry): boolean =>
    (service.partitions[partitionName(log.topic, log.partition)]?.fetches.length ?? 0) > 0;
  // A killed broker may not have reported its last responses.
  const isObserved = ({ failure }: Entry): boolean =>
    failure !== null && failures[failure]?.kind !== 'crash' && failures[failure]?.kind !== 'rack';
  if (!service.isDeclared) return [];
  return entries.filter(
    (entry) => entry.fetchesMs.length + entry.results.length === 0 && isObserved(entry) && hasFetches(entry),
  );
}

export type HoldOutcome = { readonly failure: number; readonly committedAhead: number };

/**
 * Returns the holds that count, each with the inputs that the service first fetched in it and also committed. A hold
 * without such a commit counts only if the service was idle at its start, and then fetched an input and tried a write.
 */
export function checkCommitsOnlySafe(timeline: Timeline, service: ServiceHistory, { entries }: Ledger): HoldOutcome[] {
  const judge = ({ failure, partitions, startMs, writeMs, endMs }: Hold): HoldOutcome | [] => {
    const own = entries.filter(({ log }) => partitions.includes(partitionName(log.topic, log.partition)));
    const listFetched = (fromMs: number, untilMs: number): Entry[] =>
      own.filter(({ fetchesMs: [fetchedMs = -Infinity] }) => fetchedMs >= fromMs && fetchedMs <= untilMs);
    if (writeMs === null) return [];
    const committedAhead = listFetched(startMs, endMs).filter(({ passedMs }) => passedMs <= endMs).length;
    const wasIdle = listFetched(startMs - idleMs, startMs - 1).length === 0;
    const counts = committedAhead > 0 || (wasIdle && listFetched(startMs, writeMs).length > 0);
    return counts ? { failure, committedAhead } : [];
  };
  return commitsRegularly(timeline, service) ? service.holds.flatMap(judge) : [];
}

export type Repeat = { readonly entry: Entry; readonly failure: number; readonly isEffect: boolean };

/**
 * Returns the results beyond the number that an input gets in calm times. If that number varies, a surplus counts only
 * for an input that was delivered again.
 */
export function listRepeats(timeline: Timeline, service: ServiceHistory, { entries }: Ledger): Repeat[] {
  const sinks = new Set(service.reading?.logs.flatMap(({ results }) => Object.keys(results)));
  return [...sinks].flatMap((sink) => {
    const calmCounts = new Set<number>();
    for (const { failure, idCount, results, fetchesMs } of entries) {
      if (failure !== null || idCount !== 1) continue;
      calmCounts.add(countIn({ results: results.filter(({ atMs }) => atMs < (fetchesMs[1] ?? Infinity)) }, sink));
    }
    calmCounts.delete(0);
    const usualCount = largestOf(calmCounts, 1);
    return entries.flatMap((entry) => {
      if (entry.results.length <= usualCount || (calmCounts.size > 1 && entry.fetchesMs.length < 2)) return [];
      const surplus = entry.results.filter((each) => each.sink === sink).slice(usualCount * entry.idCount);
      return surplus
        .map(({ atMs }) => ({ entry, failure: findFailureAt(timeline, service, atMs), isEffect: sink === checkSink }))
        .filter(({ failure }) => failure >= 0);
    });
  });
}

/** Returns the events that preceded the missing result of an input. */
export function findCause(
  timeline: Timeline,
  service: ServiceHistory,
  entry: Entry,
  sinks: readonly string[],
): MissingCause {
  const [fetchedMs] = entry.fetchesMs;
  const { startMs = 0 } = timeline.failures[entry.failure ?? -1] ?? {};
  const exit = service.exits.find(
    ({ atMs }) => atMs >= Math.max(startMs, fetchedMs ?? 0) && findFailureAt(timeline, service, atMs) === entry.failure,
  );
  if (exit !== undefined && entry.passedMs <= exit.atMs)
    return exit.how === 'stop' ? 'exitedWithWork' : 'committedFirst';
  if (exit !== undefined && entry.fetchesMs.length > 1) return 'ignoredAgain';
  const lacksEffect = sinks.includes(checkSink) && countIn(entry, checkSink) === 0;
  return lacksEffect || !service.writesResults ? 'unstored' : 'unsent';
}

/** Returns for each failure, by its index, the number of inputs that were sent to the service once more. */
export function countFetchedAgain(timeline: Timeline, service: ServiceHistory): ReadonlyMap<number, Interval> {
  const counts = new Map<number, Interval>();
  for (const { topic, partition, offsets } of service.reading?.logs ?? []) {
    const { fetches = [] } = service.partitions[partitionName(topic, partition)] ?? {};
    const countBelow = (offset: number): number => countLeading(offsets, (each) => each < offset);
    const firstOffset = fetches[0]?.[2] ?? 0;
    let reached = firstOffset;
    for (const [atMs, until, from] of fetches) {
      if (from < reached) {
        const failure = findFailureAt(timeline, service, atMs);
        const count = countBelow(Math.min(until, reached)) - countBelow(from);
        // The history does not show which of the records before its first position it had received.
        counts.set(
          failure,
          sumIntervals([counts.get(failure) ?? none, from < firstOffset ? atLeast(count) : exactly(count)]),
        );
      }
      reached = Math.max(reached, until);
    }
  }
  return counts;
}
