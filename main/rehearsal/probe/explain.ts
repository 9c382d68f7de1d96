// Determines why a program violated its delivery guarantee, from the times of its commits and writes as the brokers saw
// them. A loss that the evidence does not explain is reported as unknown.

import type { Finding, Moment, MomentResult, RecordFate } from '../../contract/probe-views.ts';
import type { Commit } from '../program/request-log.ts';
import { explainCause, type CauseName } from './advice.ts';
import { momentText } from '../timeline/probe-words.ts';
import type { InputRecord } from '../program/record-feed.ts';
import type { ProgramResult } from '../program/results.ts';

/** The order in which the undisturbed program writes results and commits offsets. */
export type CommitOrder = 'commits first' | 'writes first' | 'in transactions' | 'never commits';

export type Evidence = {
  readonly habit: CommitOrder;
  readonly from: string;
  readonly commits: readonly Commit[];
  readonly copies: ReadonlyMap<string, readonly ProgramResult[]>;
  /** The wall-clock time at which the program was killed, or otherwise at which the request was caught. */
  readonly lastMs: number;
};

/** Record timestamps have a resolution of one millisecond. */
const clockGrainMs = 1;

export function detectCommitOrder(
  records: Iterable<InputRecord>,
  copies: ReadonlyMap<string, readonly ProgramResult[]>,
  commits: readonly Commit[],
  from: string,
): CommitOrder {
  if (commits.some(({ isTransactional }) => isTransactional)) return 'in transactions';
  let [first, after] = [0, 0];
  for (const { id, partition, offset } of records) {
    const copy = copies.get(id)?.[0];
    const commit = coveringCommit(commits, from, partition, offset);
    if (copy === undefined || commit === null) continue;
    if (commit.atMs < copy.atMs) first += 1;
    else after += 1;
  }
  if (first + after === 0) return 'never commits';
  return first > after ? 'commits first' : 'writes first';
}

/** Returns the first commit beyond the given offset, or null. */
export function coveringCommit(
  commits: readonly Commit[],
  topic: string,
  partition: number,
  offset: number | null,
): Commit | null {
  if (offset === null) return null;
  const covers = (each: Commit): boolean =>
    each.topic === topic && each.partition === partition && each.offset > offset;
  return commits.find(covers) ?? null;
}

type Broken = Pick<MomentResult, 'moment' | 'stoodStill'> & {
  readonly lost: readonly RecordFate[];
  readonly twice: readonly RecordFate[];
};

export function causeOf({ moment, stoodStill, lost, twice }: Broken, evidence: Evidence): CauseName {
  const { habit } = evidence;
  if (stoodStill) return habit === 'in transactions' && hasDied(moment) ? 'open-transaction' : 'stands-still';
  const [missing] = lost;
  if (missing !== undefined) return causeOfLoss(moment, missing, evidence);
  const isSameWrite = twice.some(({ id }) => evidence.copies.get(id)?.every(({ producerId }) => producerId < 0));
  if (moment.api === 'Produce' && !hasDied(moment) && isSameWrite) return 'not-idempotent';
  return habit === 'in transactions' ? 'not-fenced' : 'two-writes';
}

function causeOfLoss(moment: Moment, { partition, offset }: RecordFate, evidence: Evidence): CauseName {
  const { habit, commits, from, lastMs } = evidence;
  const commit = coveringCommit(commits, from, partition, offset);
  const before = commits.some((each) => each.topic === from && each.partition === partition && each.atMs <= lastMs);
  if (commit === null) return 'unknown-loss';
  const wasCommitted = commit.atMs <= lastMs + clockGrainMs;
  if (hasDied(moment)) {
    if (wasCommitted) return 'commits-first';
    return before ? 'unknown-loss' : 'starts-at-end';
  }
  return habit === 'commits first' ? 'commits-first' : 'goes-on-after-errors';
}

function hasDied({ disturbance }: Moment): boolean {
  return disturbance === 'kill';
}

/** Returns one finding per cause, starting with the one that affects the most moments. */
export function findingsOf(moments: readonly MomentResult[], clients: readonly string[]): readonly Finding[] {
  const byCause = new Map<CauseName, number[]>();
  moments.forEach(({ outcome, cause }, index) => {
    if (outcome !== 'broken' || cause === null) return;
    const name = cause as CauseName;
    byCause.set(name, [...(byCause.get(name) ?? []), index]);
  });
  const found = [...byCause].map(([cause, indexes]): Finding => {
    const first = moments[indexes[0] ?? 0];
    const when = first === undefined ? '' : momentText(first.moment);
    return {
      cause,
      moments: indexes,
      ...explainCause(cause, { when, clients, lastWords: first?.lastWords ?? null }),
    };
  });
  return found.sort((a, b) => b.moments.length - a.moments.length);
}
