// Determines why a program violated its delivery guarantee, from the times of its commits and writes as the brokers saw
// them. A loss that the evidence does not explain is reported as unknown.

import type { ProbeFinding, ProbeMoment, ProbeMomentResult, RecordOutcome } from '../../contract/probe-views.ts';
import type { ObservedCommit } from '../program/request-log.ts';
import { explainCause, type ProbeFailureCause } from './advice.ts';
import { describeProbeTrial } from '../timeline/probe-words.ts';
import type { InputRecord } from '../program/record-feed.ts';
import type { ProgramResult } from '../program/results.ts';

/** The order in which the undisturbed program writes results and commits offsets. */
export type CommitOrder = 'commits first' | 'writes first' | 'in transactions' | 'never commits';

export type ProbeEvidence = {
  readonly habit: CommitOrder;
  readonly from: string;
  readonly commits: readonly ObservedCommit[];
  readonly copies: ReadonlyMap<string, readonly ProgramResult[]>;
  /**
   * The wall-clock time at which the program was killed. If it was not killed, the time at which its request was
   * intercepted.
   */
  readonly lastMs: number;
};

/** Record timestamps have a resolution of one millisecond. */
const clockGrainMs = 1;

export function detectCommitOrder(
  records: Iterable<InputRecord>,
  copies: ReadonlyMap<string, readonly ProgramResult[]>,
  commits: readonly ObservedCommit[],
  from: string,
): CommitOrder {
  if (commits.some(({ isTransactional }) => isTransactional)) return 'in transactions';
  let [first, after] = [0, 0];
  for (const { id, partition, offset } of records) {
    const copy = copies.get(id)?.[0];
    const commit = firstCommitPastOffset(commits, from, partition, offset);
    if (copy === undefined || commit === null) continue;
    if (commit.atMs < copy.atMs) first += 1;
    else after += 1;
  }
  if (first + after === 0) return 'never commits';
  return first > after ? 'commits first' : 'writes first';
}

/** Returns the first commit beyond the given offset, or null. */
export function firstCommitPastOffset(
  commits: readonly ObservedCommit[],
  topic: string,
  partition: number,
  offset: number | null,
): ObservedCommit | null {
  if (offset === null) return null;
  const covers = (each: ObservedCommit): boolean =>
    each.topic === topic && each.partition === partition && each.offset > offset;
  return commits.find(covers) ?? null;
}

type Broken = Pick<ProbeMomentResult, 'moment' | 'stoodStill'> & {
  readonly lost: readonly RecordOutcome[];
  readonly twice: readonly RecordOutcome[];
};

export function diagnoseCause({ moment, stoodStill, lost, twice }: Broken, evidence: ProbeEvidence): ProbeFailureCause {
  const { habit } = evidence;
  if (stoodStill) return habit === 'in transactions' && hasDied(moment) ? 'open-transaction' : 'stands-still';
  const [missing] = lost;
  if (missing !== undefined) return causeOfLoss(moment, missing, evidence);
  const isSameWrite = twice.some(({ id }) => evidence.copies.get(id)?.every(({ producerId }) => producerId < 0));
  if (moment.api === 'Produce' && !hasDied(moment) && isSameWrite) return 'not-idempotent';
  return habit === 'in transactions' ? 'not-fenced' : 'two-writes';
}

function causeOfLoss(
  moment: ProbeMoment,
  { partition, offset }: RecordOutcome,
  evidence: ProbeEvidence,
): ProbeFailureCause {
  const { habit, commits, from, lastMs } = evidence;
  const commit = firstCommitPastOffset(commits, from, partition, offset);
  const before = commits.some((each) => each.topic === from && each.partition === partition && each.atMs <= lastMs);
  if (commit === null) return 'unknown-loss';
  const wasCommitted = commit.atMs <= lastMs + clockGrainMs;
  if (hasDied(moment)) {
    if (wasCommitted) return 'commits-first';
    return before ? 'unknown-loss' : 'starts-at-end';
  }
  return habit === 'commits first' ? 'commits-first' : 'goes-on-after-errors';
}

function hasDied({ disturbance }: ProbeMoment): boolean {
  return disturbance === 'kill';
}

/** Returns one finding per cause, starting with the cause of the most failed trials. */
export function buildFindings(
  moments: readonly ProbeMomentResult[],
  clients: readonly string[],
): readonly ProbeFinding[] {
  const byCause = new Map<ProbeFailureCause, number[]>();
  moments.forEach(({ outcome, cause }, index) => {
    if (outcome !== 'broken' || cause === null) return;
    const name = cause as ProbeFailureCause;
    byCause.set(name, [...(byCause.get(name) ?? []), index]);
  });
  const found = [...byCause].map(([cause, indexes]): ProbeFinding => {
    const first = moments[indexes[0] ?? 0];
    const when = first === undefined ? '' : describeProbeTrial(first.moment);
    return {
      cause,
      moments: indexes,
      ...explainCause(cause, { when, clients, lastWords: first?.lastWords ?? null }),
    };
  });
  return found.sort((a, b) => b.moments.length - a.moments.length);
}
