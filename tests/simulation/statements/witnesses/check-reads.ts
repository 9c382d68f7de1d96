// Compares the waits and the repeated fetches in results with the responses that the simulated consumers received.

import { sumIntervals, largestInterval, unknown } from '../../../../main/core/interval.ts';
import { timesOf, type ActRecord, type ReaderTruth, type Row } from './act-record.ts';
import { forEachGroup, listWritersFor } from './check-pauses.ts';
import { sum, type Rules } from './rules.ts';

/** A wait begins at a sample of the cluster, which follows a broker's report. */
const toleranceMs = 400;
const transitMs = 20;
/** A result covers at least this time after the recovery. */
const coveredMs = 5000;

const findStatedWait = (rows: readonly Row[]) => largestInterval(rows.map((row) => row.pauseMs));
const findStatedRepeats = (rows: readonly Row[]) => sumIntervals(rows.map((row) => row.fetchedAgain ?? unknown));

/** Returns the longest time in which the group received nothing, although a record may have been readable. */
function findPossibleWaitMs(reader: ReaderTruth, act: ActRecord): number {
  const writers = listWritersFor(reader, act);
  const isBusy = (reader.plan.workPerRecordMs ?? 0) > 0;
  const waitsMs = [...new Set(writers.flatMap(({ partitions }) => partitions))].flatMap((partition) => {
    const timesMs = [writers[0]?.sinceMs ?? 0, ...timesOf(reader.fetches, partition), writers[0]?.untilMs ?? 0];
    // Only a record with acks=all is known to have been readable when it was acknowledged.
    const unread = writers.flatMap(({ plan, writes }) =>
      writes
        .filter((each) => (each.partition ?? each.acknowledgedPartition) === partition)
        .map(({ sentMs, doneMs, outcome }) => ({
          sentMs,
          readableMs: plan.acks === -1 && outcome === 'acknowledged' ? doneMs : Infinity,
        })),
    );
    return timesMs.slice(1).map((toMs, index) => {
      const fromMs = timesMs[index] ?? toMs;
      if (isBusy || toMs - fromMs <= toleranceMs) return toMs - fromMs;
      const sentMs = unread.flatMap((each) => (each.readableMs >= fromMs - toleranceMs ? each.sentMs : []));
      return toMs - Math.max(fromMs, Math.min(toMs, ...sentMs));
    });
  });
  return Math.max(0, ...waitsMs);
}

/** Returns the longest time in which a replicated record waited during a result, while the group received nothing. */
function findCertainWaitMs(reader: ReaderTruth, act: ActRecord): number {
  // The records of a group that is busy wait even while nothing fails.
  if ((reader.plan.workPerRecordMs ?? 0) > 0) return 0;
  const isCovered = (atMs: number): boolean =>
    act.results.some(
      ({ episode }) => atMs >= episode.startMs && atMs <= (episode.endMs ?? Infinity) + coveredMs - toleranceMs,
    );
  const waitsMs = listWritersFor(reader, act).flatMap(({ plan, writes, untilMs }) =>
    writes
      .filter(
        (each) => plan.acks === -1 && each.copies > 0 && each.outcome === 'acknowledged' && isCovered(each.doneMs),
      )
      .map(({ partition, sentMs, doneMs }) => {
        const nextMs = timesOf(reader.fetches, partition).find((each) => each >= sentMs) ?? untilMs;
        const nextFailureMs = act.results.find(({ episode }) => episode.startMs > doneMs)?.episode.startMs ?? Infinity;
        return Math.min(nextMs, nextFailureMs, reader.closingMs) - doneMs;
      }),
  );
  return Math.max(0, ...waitsMs);
}

function countRepeats({ repeats }: ReaderTruth, isCounted: (atMs: number) => boolean): number {
  return repeats.reduce((total, { atMs, count }) => total + (isCounted(atMs) ? count : 0), 0);
}

/** The consumer does not decode a response that it discards, which can have held any record since the previous one. */
function countDiscardedMax(reader: ReaderTruth, act: ActRecord): number {
  const counts = reader.discarded.flatMap(({ partition, atMs }) => {
    const previousMs = timesOf(reader.fetches, partition).findLast((each) => each < atMs) ?? -Infinity;
    return listWritersFor(reader, act).flatMap(({ plan, writes }) =>
      writes
        .filter((each) => each.partition === partition && each.sentMs < atMs)
        .filter(({ doneMs }) => doneMs > previousMs - (plan.acks === -1 ? transitMs : Infinity))
        .map(({ copies }) => copies),
    );
  });
  return sum(counts);
}

export const readRules = {
  'reads waited no longer than a record may have been readable': forEachGroup((reader, rows, act) => {
    const [{ least }, possibleMs] = [findStatedWait(rows), findPossibleWaitMs(reader, act)];
    return least > possibleMs + toleranceMs && `stated at least ${least}, but no record waited over ${possibleMs} ms`;
  }),
  'reads waited no shorter than a readable record did': forEachGroup((reader, rows, act) => {
    const most = rows.length === 0 ? Infinity : (findStatedWait(rows).most ?? Infinity);
    const waitMs = findCertainWaitMs(reader, act);
    return most < waitMs - toleranceMs && `stated at most ${most}, but a record waited ${waitMs} ms`;
  }),
  'a group fetched at least the stated records again': forEachGroup((reader, rows, act) => {
    const sinceMs = listWritersFor(reader, act)[0]?.sinceMs ?? 0;
    const [{ least }, count] = [findStatedRepeats(rows), countRepeats(reader, (atMs) => atMs >= sinceMs)];
    return least > count + countDiscardedMax(reader, act) && `stated at least ${least}, but it fetched ${count} again`;
  }),
  'a group fetched at most the stated records again': forEachGroup((reader, rows, act) => {
    const count = countRepeats(reader, (atMs) =>
      act.results.some(
        ({ episode }) => atMs >= episode.startMs && atMs <= (episode.endMs ?? Infinity) + coveredMs - toleranceMs,
      ),
    );
    const { most } = findStatedRepeats(rows);
    return (most ?? Infinity) < count && `stated at most ${most}, but it fetched ${count} again`;
  }),
  'a group without a wait has no periods': forEachGroup((_reader, rows) =>
    rows.map(
      ({ pauseMs, periods = [] }) =>
        pauseMs.most === 0 &&
        periods.some(({ mayBeIdle }) => !mayBeIdle) &&
        'it has periods of waiting, although no read waited',
    ),
  ),
} satisfies Rules;
