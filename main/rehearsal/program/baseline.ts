// Analyzes the program's run without faults: how many results each input record has, how long the program takes, and
// whether it commits offsets before their results exist.

import { countByTopic, handlingMs, isSamePattern, lacksResults } from './judge.ts';
import type { RecordEvidence, ResultCounts } from './judge.ts';
import { findFirstCommit, type ObservedCommit } from './observed-commits.ts';

export type ProgramTimes = {
  /** The time from starting the process to its first result. */
  readonly startMs: number;
  /** The longest time from writing a record to its first result. */
  readonly handlingMs: number;
  /** The typical time between the results of two records. */
  readonly paceMs: number;
  /** The longest time from a record's result to its commit. */
  readonly commitDelayMs: number;
};

/** A record whose result did not exist yet when the broker received the commit of its offset. */
export type EarlyCommit = { readonly id: string; readonly committedMs: number; readonly aheadMs: number };

const controlsPerPattern = 4;
/** Record timestamps are whole milliseconds, and request times are converted from another clock. */
const clockErrorMs = 2;
/** One early commit may be a measuring error on a busy machine, so evidence requires this many separate commits. */
const earlyCommitsMin = 2;

/**
 * Chooses the input records to resend as control copies, which show whether the program's results are repeatable.
 * Returns a few records for each distinct combination of result counts, or none if all records had the same counts.
 */
export function chooseControls(records: readonly RecordEvidence[]): readonly RecordEvidence[] {
  const patterns = distinct(records.map(({ results }) => countByTopic(results)));
  if (patterns.length <= 1) return [];
  return patterns.flatMap((pattern) =>
    records.filter(({ results }) => isSamePattern(countByTopic(results), pattern)).slice(0, controlsPerPattern),
  );
}

/**
 * Returns the "patterns": the distinct combinations of result counts per topic that one input record can produce.
 * `irregularity` describes a record whose results were not repeatable, in which case a missing result does not prove a
 * loss.
 */
export function learnPatterns(records: readonly RecordEvidence[]): {
  readonly patterns: readonly ResultCounts[];
  readonly irregularity: string | null;
} {
  const controlled = records.flatMap(({ control, ...record }) => (control === null ? [] : [{ record, control }]));
  const odd = controlled.find(
    ({ record, control }) =>
      lacksResults(countByTopic(record.results), countByTopic(control.results)) ||
      (control.results.length === 0 && record.results.length > 0),
  );
  // Prefer the results of the resent control copies, because a rebalance at startup may have duplicated the results of
  // the original records.
  const sample = controlled.length === 0 ? records : controlled.map(({ control }) => control);
  const patterns = distinct(sample.map(({ results }) => countByTopic(results)));
  if (odd === undefined) return { patterns, irregularity: null };
  const { record, control } = odd;
  const counts = `${record.results.length} and ${control.results.length} results`;
  return { patterns, irregularity: `${record.id} and ${control.id} differ only in their ids, but had ${counts}` };
}

export function measureTimes(
  records: readonly RecordEvidence[],
  commits: readonly ObservedCommit[],
  startMs: number,
): ProgramTimes {
  const times = records.flatMap(({ results }) => results[0]?.atMs ?? []).sort((a, b) => a - b);
  const gaps = times.slice(1).map((atMs, index) => atMs - (times[index] ?? atMs));
  const commitDelays = records.map((record) => {
    const resultMs = record.results[0]?.atMs ?? Infinity;
    return (findFirstCommit(commits, record)?.atMs ?? 0) - resultMs;
  });
  return {
    startMs,
    handlingMs: Math.max(0, ...records.map((record) => handlingMs(record) ?? 0)),
    paceMs: gaps.sort((a, b) => a - b)[Math.floor(gaps.length / 2)] ?? 0,
    commitDelayMs: Math.max(0, ...commitDelays),
  };
}

/**
 * Returns the records that were committed before their last result existed, or none if there are too few to be sure.
 * `absentUntilMs` is the latest time at which that result is known not to have existed. Commits in transactions are
 * ignored, because they take effect together with the results.
 */
export function findEarlyCommits(
  records: readonly (Pick<RecordEvidence, 'id' | 'topic' | 'partition' | 'offset'> & { absentUntilMs: number })[],
  commits: readonly ObservedCommit[],
): readonly EarlyCommit[] {
  const early = records.flatMap((record) => {
    const commit = findFirstCommit(commits, record);
    if (commit === null || commit.isTransactional) return [];
    const aheadMs = record.absentUntilMs - commit.atMs;
    return aheadMs > clockErrorMs ? [{ id: record.id, committedMs: commit.atMs, aheadMs }] : [];
  });
  return new Set(early.map(({ committedMs }) => committedMs)).size >= earlyCommitsMin ? early : [];
}

/**
 * Whether the committed offsets repeatedly move backwards, which means that concurrent workers each commit their own
 * record when they finish it. Such a program can commit past an unfinished record, even if none of the observed commits
 * did.
 */
export function commitsOutOfOrder(commits: readonly ObservedCommit[]): boolean {
  const latest = new Map<string, number>();
  let regressions = 0;
  for (const { group, topic, partition, firstOffset, offset } of commits.toSorted((a, b) => a.atMs - b.atMs)) {
    // A share group acknowledges single records, in any order.
    if (firstOffset > 0) continue;
    const place = `${group} ${topic} ${partition}`;
    if (offset < (latest.get(place) ?? 0)) regressions += 1;
    latest.set(place, offset);
  }
  return regressions >= earlyCommitsMin;
}

function distinct(patterns: readonly ResultCounts[]): readonly ResultCounts[] {
  return patterns.filter((one, index) => patterns.findIndex((other) => isSamePattern(one, other)) === index);
}
