// Compares the pauses in results with the times at which the simulated clients received acknowledgements and records.

import type { GapStart } from '../../../../main/contract/episode-views.ts';
import { largestInterval, type Interval } from '../../../../main/core/interval.ts';
import { burstMs } from '../../../../main/core/clients/pauses.ts';
import { findLongestGap } from '../../../support/longest-gap.ts';
import { listRows, timesOf, type ActRecord, type ReaderTruth, type Row, type Truth } from './act-record.ts';
import {
  forEachProducer,
  listProblems,
  sum,
  type Problems,
  type Producer,
  type RowsAndTruths,
  type Rule,
  type Rules,
} from './rules.ts';

const toleranceMs = 500;
/** A client that has waited longer than this must have a row. */
const waitMsMax = 1000;
/** A result covers at least this time after the recovery. */
const coveredMs = 5000;
/** A broker and a client time the same acknowledgement this far apart on a healthy link. */
const transitMs = 20;
const recentIntervals = 64;
const meanIntervalsMin = 10;

/** Returns the longest period in which a producer always had a write that waited, or that had failed without a success since. */
function findLongestWaitMs({ plan, writes, acknowledgements, exitedMs, untilMs }: Truth): number {
  let [fromMs, toMs, longestMs] = [0, -Infinity, 0];
  for (const { partition, rejectedPartition, sentMs, doneMs, outcome } of writes) {
    const nextSuccessMs =
      timesOf(acknowledgements, rejectedPartition ?? partition).find((each) => each >= doneMs) ?? Infinity;
    // A transactional producer sends one record at a time, so its usual rest lies between two of its waits.
    const restMs = plan.transactions && doneMs - sentMs > toleranceMs ? 1.2 * plan.intervalMs : 0;
    if (sentMs > toMs + restMs) fromMs = sentMs;
    toMs = Math.max(toMs, outcome === 'acknowledged' ? doneMs : Math.min(nextSuccessMs, exitedMs, untilMs));
    longestMs = Math.max(longestMs, toMs - fromMs);
  }
  return longestMs;
}

/** Returns the longest time between two acknowledgements on a partition. A producer that has exited is not paused. */
function findLongestSilenceMs({ partitions, acknowledgements, sinceMs, untilMs, exitedMs }: Truth): number {
  const endMs = Math.min(untilMs, exitedMs);
  return Math.max(...partitions.map((each) => findLongestGap(timesOf(acknowledgements, each), sinceMs, endMs)));
}

/** With acks=0, a client gets no acknowledgements to compare with. */
const listAcknowledged = ({ truths }: Producer): Truth[] => truths.filter(({ plan }) => plan.acks !== 0);

/** The rows of a client id state the longest pause of any of its processes. An estimate is held to the truth too. */
export const findStatedPause = (rows: readonly Row[]): Interval =>
  largestInterval(rows.map(({ pauseMs: { least, estimate = least, most } }) => ({ least: estimate, most })));

/** Returns the longest time without any acknowledgement of each process that had a slow write. */
export function listLongWaits(producer: Producer): { readonly truth: Truth; readonly stuckMs: number }[] {
  return listAcknowledged(producer).flatMap((truth) => {
    const { plan, writes, acknowledgements } = truth;
    // A result covers only the producers that reached a broker, and a script can give up before it does.
    if (plan.script !== undefined && acknowledgements.length === 0) return [];
    if (writes.every(({ sentMs, doneMs }) => doneMs - sentMs <= waitMsMax)) return [];
    const gapsMs = writes.map(({ partition, sentMs, doneMs }) =>
      findLongestGap(timesOf(acknowledgements, partition), sentMs, doneMs),
    );
    return { truth, stuckMs: Math.max(...gapsMs) };
  });
}

/** A row's statement that no write of its client id was acknowledged in a period. */
type StatedSilence = GapStart & { readonly fromMs: number; readonly toMs: number };

function listStatedSilences({ gap, silence, episode }: Row): StatedSilence[] {
  if (episode === undefined) return [];
  const { startMs, endMs } = episode;
  const ended = gap ? [{ ...gap, fromMs: startMs + gap.startMs, toMs: startMs + gap.startMs + gap.durationMs }] : [];
  if (silence === undefined) return ended;
  const period = { fromMs: startMs + silence.startMs, toMs: (endMs ?? NaN) + coveredMs };
  const partitions = silence.partitions ?? [silence.partition];
  return [...ended, ...partitions.map((partition) => ({ ...silence, ...period, partition }))];
}

/** `check` gets the times of the acknowledgements that the statement is about. */
const forEachSilence = (check: (silence: StatedSilence, timesMs: readonly number[]) => Problems) =>
  forEachProducer((producer) =>
    producer.rows.flatMap(listStatedSilences).flatMap((silence) => {
      const own = producer.truths.filter(({ plan }) => plan.topic === silence.topic);
      if (own.length === 0) return `it does not write to ${silence.topic}`;
      const acknowledgements = own.flatMap((each) => (each.plan.acks === 0 ? [] : each.acknowledgements));
      const timesMs = timesOf(acknowledgements, silence.partition).toSorted((one, other) => one - other);
      return timesMs.length === 0 ? [] : listProblems(check(silence, timesMs));
    }),
  );

/** A usual interval is not at either extreme of the real ones. It can also be a mean that one long rest has raised. */
function isUsualInterval(statedMs: number, intervalsMs: readonly number[]): boolean {
  // The records of one batch are acknowledged together.
  const recentMs = intervalsMs.filter((each) => each >= Math.min(burstMs, statedMs)).slice(-recentIntervals);
  const isCommon = (matches: readonly number[]): boolean => matches.length > 0 && matches.length >= recentMs.length / 5;
  const meansMs = recentMs
    .slice(0, -meanIntervalsMin)
    .map((_, index) => sum(recentMs.slice(index)) / (recentMs.length - index));
  return (
    isCommon(recentMs.filter((each) => each <= statedMs + transitMs)) &&
    (isCommon(recentMs.filter((each) => each >= statedMs - transitMs)) ||
      meansMs.some((each) => each >= statedMs - transitMs))
  );
}

export const producerPauseRules = {
  'no write is acknowledged in a gap': forEachSilence(({ fromMs, toMs }, timesMs) => {
    const inside = timesMs.find((each) => each > fromMs + toleranceMs && each < toMs - toleranceMs);
    return inside !== undefined && `a write was acknowledged at ${inside}, between ${fromMs} and ${toMs}`;
  }),
  'a usual interval lies between the real ones': forEachSilence(({ usualIntervalMs, fromMs }, timesMs) => {
    if (usualIntervalMs === null) return false;
    const earlierMs = timesMs.filter((each) => each <= fromMs + transitMs);
    const intervalsMs = earlierMs.slice(1).map((each, index) => each - (earlierMs[index] ?? NaN));
    const isUsual = isUsualInterval(usualIntervalMs, intervalsMs);
    return !isUsual && `it did not write every ${usualIntervalMs} ms, but after ${intervalsMs.slice(-5).join(', ')} ms`;
  }),
  'a pause is no longer than the longest wait': forEachProducer((producer) => {
    const waitMs = Math.max(0, ...listAcknowledged(producer).map(findLongestWaitMs));
    const { least } = findStatedPause(producer.rows);
    return least > waitMs + toleranceMs && `stated at least ${least}, but no wait exceeds ${waitMs}`;
  }),
  'a pause is no longer than the longest gap': forEachProducer((producer) => {
    const silenceMs = Math.max(0, ...listAcknowledged(producer).map(findLongestSilenceMs));
    const { least } = findStatedPause(producer.rows);
    return least > silenceMs + toleranceMs && `stated at least ${least}, but no gap exceeds ${silenceMs}`;
  }),
  'a producer that waited has a row': forEachProducer(
    (producer) => producer.rows.length === 0 && listLongWaits(producer).length > 0 && 'it has none',
  ),
  'a pause is no shorter than the longest wait': forEachProducer((producer) => {
    const most = producer.rows.length === 0 ? Infinity : (findStatedPause(producer.rows).most ?? Infinity);
    return listLongWaits(producer).map(
      ({ stuckMs }) =>
        most < stuckMs - toleranceMs &&
        `stated at most ${most}, but it waited ${stuckMs} ms without any acknowledgement`,
    );
  }),
} satisfies Rules<RowsAndTruths>;

export const listWritersFor = ({ plan }: ReaderTruth, { truths }: ActRecord): Truth[] =>
  truths.filter((each) => each.plan.topic === (plan.topic ?? 'orders'));

/** Returns the longest time for which a stored record waited for a group, or 0 if none waited long enough for a row. */
export function findLongRecordWaitMs(reader: ReaderTruth, act: ActRecord): number {
  const { plan, reads, closingMs } = reader;
  // The records of a group that is busy wait even while nothing fails.
  if ((plan.workPerRecordMs ?? 0) > 0) return 0;
  const waitsMs = listWritersFor(reader, act).flatMap(({ writes, untilMs }) =>
    writes
      .filter((each) => each.copies > 0 && each.outcome === 'acknowledged')
      .map(({ partition, sentMs, doneMs }) => {
        const nextReadMs = timesOf(reads, partition).find((each) => each >= sentMs) ?? untilMs;
        return Math.min(nextReadMs, closingMs) - doneMs;
      }),
  );
  return waitsMs.reduce((longest, each) => (each > waitMsMax ? Math.max(longest, each) : longest), 0);
}

export const forEachGroup =
  (check: (reader: ReaderTruth, rows: readonly Row[], act: ActRecord) => Problems): Rule =>
  (act) =>
    act.readers.flatMap((reader) => {
      const { groupId } = reader.plan;
      const rows = listRows(act).filter(({ role, name }) => role === 'group' && name === groupId);
      return listProblems(check(reader, rows, act)).map((text) => `group ${groupId}: ${text}`);
    });

export const groupPauseRules = {
  'a row names a group that has a consumer': (act) =>
    listRows(act)
      .filter(({ role, name }) => role === 'group' && !act.readers.some(({ plan }) => plan.groupId === name))
      .map(({ name }) => `group ${name} has none`),
  'a group’s pause is no longer than its longest gap': forEachGroup((reader, rows, act) => {
    const { reads, fetches, closingMs } = reader;
    const partitions = [...new Set(reads.map(({ partition }) => partition))];
    const { sinceMs = 0, untilMs = 0 } = listWritersFor(reader, act)[0] ?? {};
    // If the coordinator did not get the request to leave, the consumer remains a member until its session expires.
    const removal = act.events.findLast(
      ({ entry, monotonicMs }) => entry.kind === 'group.memberRemoved' && monotonicMs >= closingMs,
    );
    const endMs = removal?.monotonicMs ?? untilMs;
    const longestMs = Math.max(0, ...partitions.map((each) => findLongestGap(timesOf(fetches, each), sinceMs, endMs)));
    const { least } = findStatedPause(rows);
    return least > longestMs + toleranceMs && `stated at least ${least}, but no gap exceeds ${longestMs}`;
  }),
  'a group whose records waited has a row': forEachGroup(
    (reader, rows, act) => rows.length === 0 && findLongRecordWaitMs(reader, act) > 0 && 'it has none',
  ),
} satisfies Rules;
