// Determines whether the program lost, duplicated or reordered each input record.
//
// A record's output is compared with the output counts seen without faults. If the counts differ, the program may
// simply filter or fan out this record. The record is then sent again under a new id after the fault is over, and the
// output of that copy shows what to expect. The code calls this copy a "control", as in an experiment. It is unrelated
// to Kafka's control records.

import type { DeliveryGuarantee, RecordOutcome } from '../../contract/probe-views.ts';

export type OutputRecordPosition = {
  /** The topic of the result, or null for a result outside Kafka. */
  readonly topic: string | null;
  readonly partition: number;
  readonly offset: number;
  readonly atMs: number;
};

export type RecordEvidence = {
  readonly id: string;
  readonly topic: string;
  readonly partition: number;
  /** Null if the record was never acknowledged, in which case the program may never see it. */
  readonly offset: number | null;
  readonly sentMs: number;
  /**
   * The output that the program wrote for this record. Copies in intermediate topics, such as retry topics, are
   * excluded.
   */
  readonly results: readonly OutputRecordPosition[];
  /**
   * True once no more output is expected: the program has moved past the record, and all output up to that point has
   * been read.
   */
  readonly isFinished: boolean;
  readonly control: RecordEvidence | null;
};

/** The number of output records that one input record produced, by topic. The null key counts output outside Kafka. */
export type ResultCounts = ReadonlyMap<string | null, number>;

export type OutputCheckRules = {
  /** The distinct output counts that input records produced in the run without faults. */
  readonly patterns: readonly ResultCounts[];
  /**
   * Whether duplicates must be counted exactly. This can require sending an input record again, to learn its normal
   * number of outputs.
   */
  readonly countsDuplicates: boolean;
};

export type RecordVerdict =
  | { readonly state: 'waiting' | 'needs control' }
  | { readonly state: 'handled' | 'lost'; readonly expected: number; readonly duplicates: number };

export type OutcomeCounts = {
  readonly records: number;
  readonly lost: readonly RecordOutcome[];
  readonly twice: readonly RecordOutcome[];
  /**
   * The number of records that cannot be judged yet, because more output may still arrive for them or for their resent
   * copies.
   */
  readonly waiting: number;
  readonly outOfOrder: number;
  readonly slowestMs: number | null;
};

export function judgeRecord(record: RecordEvidence, rules: OutputCheckRules): RecordVerdict {
  const actual = countByTopic(record.results);
  if (record.offset === null && actual.size === 0) return { state: 'handled', expected: 0, duplicates: 0 };
  const complete = findCompletePattern(actual, rules.patterns);
  if (complete !== null && !(rules.countsDuplicates && mayHaveDuplicates(actual, rules.patterns))) {
    return compare(actual, complete);
  }
  if (complete === null && !record.isFinished) return { state: 'waiting' };
  const { control } = record;
  if (control === null) return { state: 'needs control' };
  const expected = countByTopic(control.results);
  if (!control.isFinished && findCompletePattern(expected, rules.patterns) === null) return { state: 'waiting' };
  // If the resent copy produced no output, the program may deduplicate by content. Prefer the matching output counts
  // from the run without faults in that case.
  return compare(actual, expected.size === 0 ? (complete ?? expected) : expected);
}

/**
 * Counts the lost and duplicated records of a trial. `before` maps the records of earlier trials to their number of
 * duplicates so far. For those records, only new duplicates are counted.
 */
export function countOutcomes(
  records: readonly RecordEvidence[],
  rules: OutputCheckRules,
  before: ReadonlyMap<string, number>,
): OutcomeCounts {
  const lost: RecordOutcome[] = [];
  const twice: RecordOutcome[] = [];
  let waiting = 0;
  for (const record of records) {
    const verdict = judgeRecord(record, rules);
    const known = before.get(record.id);
    if (!('expected' in verdict)) {
      if (known === undefined) waiting += 1;
      continue;
    }
    if (verdict.state === 'lost' && known === undefined) lost.push(describeRecord(record, verdict.expected));
    if (verdict.duplicates > (known ?? 0)) twice.push(describeRecord(record, verdict.expected));
  }
  const own = records.filter(({ id }) => !before.has(id));
  const times = own.flatMap((record) => handlingMs(record) ?? []);
  const slowestMs = times.length === 0 ? null : Math.max(...times);
  return { records: own.length, lost, twice, waiting, slowestMs, outOfOrder: countOutOfOrder(own) };
}

export function meetsGuarantee(
  promise: DeliveryGuarantee,
  { lost, twice }: Pick<OutcomeCounts, 'lost' | 'twice'>,
): boolean {
  if (promise !== 'at-most-once' && lost.length > 0) return false;
  return promise === 'at-least-once' || twice.length === 0;
}

export function countByTopic(results: readonly OutputRecordPosition[]): ResultCounts {
  const counts = new Map<string | null, number>();
  for (const { topic } of results) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return counts;
}

export function isSamePattern(one: ResultCounts, other: ResultCounts): boolean {
  return covers(one, other) && covers(other, one);
}

/**
 * Whether some of a record's expected output is missing. A record with output in an unexpected topic, such as a
 * dead-letter topic, counts as diverted rather than lost.
 */
export function lacksResults(actual: ResultCounts, expected: ResultCounts): boolean {
  const isDiverted = [...actual.keys()].some((topic) => !expected.has(topic));
  return !isDiverted && !covers(actual, expected);
}

/** Returns the time from writing the record to its first result, or null if it has none. */
export function handlingMs({ results: [first], sentMs }: RecordEvidence): number | null {
  return first === undefined ? null : Math.max(0, first.atMs - sentMs);
}

function covers(more: ResultCounts, fewer: ResultCounts): boolean {
  return [...fewer].every(([topic, count]) => (more.get(topic) ?? 0) >= count);
}

/**
 * Returns a pattern of normal output counts that `actual` reaches or exceeds, or null. Empty patterns and those
 * contained in a larger pattern are skipped, because matching them does not prove that the output is complete.
 */
function findCompletePattern(actual: ResultCounts, patterns: readonly ResultCounts[]): ResultCounts | null {
  const isPart = (pattern: ResultCounts): boolean =>
    patterns.some((other) => covers(other, pattern) && !covers(pattern, other));
  return patterns.find((pattern) => pattern.size > 0 && covers(actual, pattern) && !isPart(pattern)) ?? null;
}

function mayHaveDuplicates(actual: ResultCounts, patterns: readonly ResultCounts[]): boolean {
  return patterns.some((pattern) => countDuplicates(actual, pattern) > 0);
}

function countDuplicates(actual: ResultCounts, expected: ResultCounts): number {
  return [...expected].reduce((sum, [topic, count]) => sum + Math.max(0, (actual.get(topic) ?? 0) - count), 0);
}

function compare(actual: ResultCounts, expected: ResultCounts): RecordVerdict {
  return {
    state: lacksResults(actual, expected) ? 'lost' : 'handled',
    expected: [...expected.values()].reduce((sum, count) => sum + count, 0),
    duplicates: countDuplicates(actual, expected),
  };
}

function describeRecord(record: RecordEvidence, expected: number): RecordOutcome {
  const { id, topic, partition, offset, results } = record;
  return { id, topic, partition, offset, copies: results.length, expected, handledMs: handlingMs(record) };
}

/**
 * Counts the input records whose output was written before that of an earlier record. Only records with the same input
 * partition and output partition are compared.
 */
function countOutOfOrder(records: readonly RecordEvidence[]): number {
  const last = new Map<string, number>();
  let count = 0;
  for (const { topic, partition, results } of records) {
    const [first] = results;
    if (first === undefined || first.partition < 0) continue;
    const route = `${topic} ${partition} ${first.topic} ${first.partition}`;
    const newest = last.get(route) ?? -1;
    if (first.offset < newest) count += 1;
    last.set(route, Math.max(newest, first.offset));
  }
  return count;
}
