// Reconstructs the history of a lost record: when it was sent, when the consumer committed its offset, and when the
// fault was injected.

import type { LostRecordHistory, ProbeFaultResult, RecordOutcome } from '../contract/probe-views.ts';
import type { InputRecord } from '../drills/program-under-test/input/input-record-feed.ts';
import { findFirstCommit } from '../drills/program-under-test/requests/observed-commits.ts';
import type { ProgramUnderTest } from '../drills/program-under-test/program-under-test.ts';
import type { FaultTrialResult } from '../drills/program-under-test/trial-result.ts';

type LostRecordEvidence = {
  readonly lost: readonly RecordOutcome[];
  readonly records: ReadonlyMap<string, InputRecord>;
  /** Returns the wall-clock time of the first commit past a record, or null if none was observed. */
  readonly committedMs: (record: InputRecord) => number | null;
  /**
   * The wall-clock time at which the tested program was killed. For a fault that does not kill it, the time at which
   * the fault began.
   */
  readonly disturbedMs: number;
};

/**
 * Builds the timeline of one of the lost records, or returns null if there is none. The clearest example is preferred:
 * a record whose offset the consumer had already committed when the fault was injected.
 */
export function buildLostRecordHistory({
  lost,
  records,
  committedMs,
  disturbedMs,
}: LostRecordEvidence): LostRecordHistory | null {
  const histories = lost.flatMap(({ id, copies }) => {
    const record = records.get(id);
    if (record === undefined) return [];
    const { topic, partition, offset, sentMs } = record;
    const commitMs = committedMs(record);
    const committedAfterMs = commitMs === null ? null : Math.round(commitMs - sentMs);
    return {
      id,
      topic,
      partition,
      offset,
      copies,
      committedAfterMs,
      disturbedAfterMs: Math.round(disturbedMs - sentMs),
    };
  });
  const clearest = histories.find(
    ({ committedAfterMs, disturbedAfterMs }) => (committedAfterMs ?? Infinity) <= disturbedAfterMs,
  );
  return clearest ?? histories[0] ?? null;
}

export function findLostRecordHistory(
  { feed, requestLog }: ProgramUnderTest,
  attempts: readonly FaultTrialResult[],
): Pick<ProbeFaultResult, 'story'> {
  const [history] = attempts.flatMap(
    ({ count, lastMs }) =>
      buildLostRecordHistory({
        lost: count().lost,
        records: feed.records,
        committedMs: (record) => findFirstCommit(requestLog.commits, record)?.atMs ?? null,
        disturbedMs: lastMs,
      }) ?? [],
  );
  return history === undefined ? {} : { story: history };
}

export const mayBeLate = ({ refusal }: RecordOutcome): boolean => refusal === undefined;

/** Measures from the last fault that left records without results to `checkedMs`, when they were last looked for. */
export function measureMissingTime(
  attempts: readonly FaultTrialResult[],
  checkedMs: number,
): Pick<ProbeFaultResult, 'missingAfterMs'> {
  const faultsMs = attempts.flatMap(({ count, lastMs }) => (count().lost.some(mayBeLate) && lastMs > 0 ? lastMs : []));
  return faultsMs.length === 0 ? {} : { missingAfterMs: Math.round(checkedMs - Math.max(...faultsMs)) };
}
