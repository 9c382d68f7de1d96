// Analyzes how a user's program behaves without faults: how many output records ("results") each input record has, how
// long processing takes, and whether offsets are committed before the output exists.

import { countByTopic, handlingMs, isSamePattern, lacksResults } from './judge.ts';
import type { RecordEvidence, ResultCounts } from './judge.ts';
import { findFirstCommit, type ObservedCommit } from './observed-commits.ts';

export type ProgramTimes = {
  /** The time from starting the process to its first result. */
  readonly startMs: number;
  /** The longest time from writing a record to its first result. */
  readonly handlingMs: number;
  /** The median time between the outputs of consecutive records. */
  readonly paceMs: number;
  /** The longest time from writing a record's output to committing its offset. */
  readonly commitDelayMs: number;
};

/** An input record whose offset the program committed before it had written the record's output. */
export type EarlyCommit = { readonly id: string; readonly committedMs: number; readonly aheadMs: number };

const controlsPerPattern = 4;
/**
 * The tolerance for comparing a commit time with a record timestamp. Timestamps are rounded to milliseconds, and commit
 * times are converted from another clock.
 */
const clockErrorMs = 2;
/**
 * The number of suspicious commits that counts as evidence. A single one may be a measuring error on a busy machine.
 */
const earlyCommitsMin = 2;

/**
 * Chooses input records to send again, in order to check that the program's output is repeatable. Records are grouped
 * by their number of outputs per topic, and a few are taken from each group. Returns none if there is only one group.
 */
export function chooseRecordsToResend(records: readonly RecordEvidence[]): readonly RecordEvidence[] {
  const patterns = distinct(records.map(({ results }) => countByTopic(results)));
  if (patterns.length <= 1) return [];
  return patterns.flatMap((pattern) =>
    records.filter(({ results }) => isSamePattern(countByTopic(results), pattern)).slice(0, controlsPerPattern),
  );
}

/**
 * Learns how many outputs per topic an input record normally produces. Each distinct set of counts is one "pattern".
 * `irregularity` is set if the output is not repeatable, in which case missing output does not prove a loss.
 */
export function learnOutputPatterns(records: readonly RecordEvidence[]): {
  readonly patterns: readonly ResultCounts[];
  readonly irregularity: string | null;
} {
  const controlled = records.flatMap(({ control, ...record }) => (control === null ? [] : [{ record, control }]));
  const odd = controlled.find(
    ({ record, control }) =>
      lacksResults(countByTopic(record.results), countByTopic(control.results)) ||
      (control.results.length === 0 && record.results.length > 0),
  );
  // Learn from the resent records if there are any. The output of the originals may have been duplicated by a rebalance
  // at startup.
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
 * Returns the input records whose offsets were committed before their output was complete. Returns none if there are
 * too few such commits to rule out a measuring error. Transactional commits are ignored, because they take effect
 * together with the output.
 *
 * `absentUntilMs` is the latest time at which a record's output is known to have been incomplete.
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
 * Whether the committed offsets repeatedly move backwards. This happens when concurrent workers each commit their own
 * record, and such a program can commit past a record that is still being processed.
 */
export function commitsOutOfOrder(commits: readonly ObservedCommit[]): boolean {
  const latest = new Map<string, number>();
  let regressions = 0;
  for (const { group, topic, partition, firstOffset, offset } of commits.toSorted((a, b) => a.atMs - b.atMs)) {
    // Skip share group acknowledgements, which may legitimately arrive in any order.
    if (firstOffset > 0) continue;
    const partitionKey = `${group} ${topic} ${partition}`;
    if (offset < (latest.get(partitionKey) ?? 0)) regressions += 1;
    latest.set(partitionKey, offset);
  }
  return regressions >= earlyCommitsMin;
}

function distinct(patterns: readonly ResultCounts[]): readonly ResultCounts[] {
  return patterns.filter((one, index) => patterns.findIndex((other) => isSamePattern(one, other)) === index);
}
