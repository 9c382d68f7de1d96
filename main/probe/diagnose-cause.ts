// Determines why a program failed a fault test. The evidence is the kind of fault, the program's commits and its
// producer settings. If the evidence does not explain a loss, the cause is reported as unknown.

import { hasTrait } from '../contract/moment-kinds.ts';
import {
  defaultProbeMs,
  type ProbeFinding,
  type ProbeMoment,
  type ProbeFaultResult,
  type RecordOutcome,
} from '../contract/probe-views.ts';
import type { Resumption } from '../drills/program-under-test/trial-result.ts';
import { isBelow } from '../drills/program-under-test/requests/fetch-positions.ts';
import { findFirstCommit, type ObservedCommit } from '../drills/program-under-test/requests/observed-commits.ts';
import type { ProducerSettings } from '../drills/program-under-test/requests/request-log.ts';
import { plural } from '../core/text/format.ts';
import { describeInjectedFault, describeMissing, formatTimeLimit } from '../results/words/probe-words.ts';
import { explainProgramFailure, type ProgramFailureCause } from './advice.ts';
import type { TestedProgramTraits } from './common/program-library.ts';

export type ProgramFailureEvidence = {
  /**
   * True if the program committed input offsets before it wrote their output. Every commit of the run is
   * checked. It is reset to false if the program later recovers a committed record after a crash.
   */
  readonly commitsEarly: boolean;
  readonly commits: readonly ObservedCommit[];
  /** The producer settings with which the program under test writes its output. */
  readonly producers: readonly ProducerSettings[];
  /**
   * The wall-clock time at which the tested program was killed. For a fault that does not kill it, the time at which
   * the fault began.
   */
  readonly lastMs: number;
  readonly resumption?: Resumption | undefined;
};

type FailedTrial = Pick<ProbeFaultResult, 'moment' | 'stoodStill'> & {
  /** The records that were lost. Empty under at-most-once, which allows losses. */
  readonly lost: readonly RecordOutcome[];
  readonly missedFailover?: boolean;
  readonly hasOpenTransaction?: boolean;
};

/**
 * Wall-clock times have a resolution of one millisecond. Allow this much error when comparing the time of a commit with
 * the time of the kill.
 */
const clockResolutionMs = 1;

export function hasProducerWithoutAcksAll(producers: readonly ProducerSettings[]): boolean {
  return producers.some(({ acks }) => acks !== -1);
}

export function diagnoseCause(
  { moment, stoodStill, lost, missedFailover, hasOpenTransaction = false }: FailedTrial,
  evidence: ProgramFailureEvidence,
): ProgramFailureCause {
  const [missing] = lost;
  if (missing !== undefined) return causeOfLoss(moment, missing, evidence);
  const usesTransactions = evidence.commits.some(({ isTransactional }) => isTransactional);
  if (stoodStill && missedFailover === true) return 'no-failover';
  if (stoodStill)
    return usesTransactions && hasOpenTransaction && hasTrait(moment.disturbance, 'endsProcess')
      ? 'open-transaction'
      : 'stands-still';
  const mayResend =
    moment.disturbance === 'rolling' ||
    moment.followedBy?.api === 'Produce' ||
    (moment.api === 'Produce' && hasTrait(moment.disturbance, 'causesResend'));
  if (mayResend && evidence.producers.some(({ isIdempotent }) => !isIdempotent)) return 'not-idempotent';
  if (!usesTransactions) return 'two-writes';
  return hasTrait(moment.disturbance, 'addsInstance') ? 'not-fenced' : 'unknown-duplicates';
}

function causeOfLoss(
  moment: ProbeMoment,
  record: RecordOutcome,
  evidence: ProgramFailureEvidence,
): ProgramFailureCause {
  const { commitsEarly, commits, producers, lastMs, resumption } = evidence;
  const { disturbance, api } = moment;
  if (record.refusal !== undefined) return 'refused-dead-letter';
  if (hasTrait(disturbance, 'stopsBroker') && hasProducerWithoutAcksAll(producers)) return 'weak-acks';
  // With acks=0 the program cannot notice that a write has failed.
  if (api === 'Produce' && producers.some(({ acks }) => acks === 0)) return 'weak-acks';
  if (['poison', 'null-key', 'null-value'].includes(disturbance)) return commitsEarly ? 'commits-first' : 'drops-batch';
  const { topic = '', partition, offset } = record;
  const commit = findFirstCommit(commits, { topic, partition, offset });
  if (!hasTrait(disturbance, 'endsProcess')) {
    if (commitsEarly) return 'commits-first';
    return api === 'Produce' ? 'goes-on-after-errors' : 'unknown-loss';
  }
  // A record without an input topic was acknowledged by the `send` command.
  if (record.topic === '') return 'confirms-first';
  if (resumption?.isAtLogEnd === true) return 'starts-at-end';
  if (resumption !== undefined && !commitsEarly) {
    return isBelow({ topic, partition, offset }, resumption.offsets) ? 'saves-position-first' : 'unknown-loss';
  }
  if (commitsEarly || (commit !== null && commit.atMs <= lastMs + clockResolutionMs)) return 'commits-first';
  const hadCommitted = commits.some(
    (each) => each.topic === topic && each.partition === partition && each.atMs <= lastMs,
  );
  return commit === null || hadCommitted ? 'unknown-loss' : 'starts-at-end';
}

/**
 * Groups the failed fault tests by cause and returns one finding per cause, most frequent first. A finding is a bug
 * with advice. `hasUnsafeOrder` means that the program commits before it writes its output. That is reported as a bug
 * even if no record was lost.
 */
export function buildFindings(
  moments: readonly ProbeFaultResult[],
  traits: TestedProgramTraits,
  hasUnsafeOrder: boolean,
): readonly ProbeFinding[] {
  const byCause = new Map<ProgramFailureCause, number[]>();
  moments.forEach(({ outcome, cause }, index) => {
    if (outcome !== 'broken' || cause === null) return;
    const name = cause as ProgramFailureCause;
    byCause.set(name, [...(byCause.get(name) ?? []), index]);
  });
  if (hasUnsafeOrder && !byCause.has('commits-first')) byCause.set('commits-first', []);
  const rate = (index: number): number => estimateFailureRate(moments[index] ?? { attempts: 1 });
  const found = [...byCause].map(([cause, all]): ProbeFinding => {
    const indexes = all.toSorted((a, b) => compareByLength(moments[a], moments[b]) || rate(b) - rate(a));
    const first = moments[indexes[0] ?? -1];
    const faultText = first === undefined ? null : describeInjectedFault(first.moment);
    const { title, why, advice } = explainProgramFailure(cause, {
      when: faultText,
      traits,
      refusal: first?.examples.find(({ refusal }) => refusal !== undefined)?.refusal,
      lastWords: (cause === 'verify-failed' ? first?.verifyFailure : first?.lastWords) ?? null,
    });
    return { cause, moments: indexes, title, why: why + explainWait(first), advice };
  });
  return found.sort((a, b) => b.moments.length - a.moments.length);
}

export function explainWait(result: ProbeFaultResult | undefined): string {
  if (result?.missingAfterMs === undefined) return '';
  const { lost, missingAfterMs, moment } = result;
  const limit = formatTimeLimit(defaultProbeMs * (2 + Math.floor((2 * missingAfterMs) / defaultProbeMs)));
  return ` The results of ${plural(lost, 'record')} were ${describeMissing(missingAfterMs)}. To wait longer, use --only "${describeInjectedFault(moment)}" --for ${limit}.`;
}

/** Orders single faults before pairs, so that a finding is explained and saved as its shortest drill. */
export function compareByLength(
  ...results: readonly [ProbeFaultResult | undefined, ProbeFaultResult | undefined]
): number {
  const [one = 0, other = 0] = results.map((result) => Number(result?.moment.followedBy !== undefined));
  return one - other;
}

/**
 * Estimates the probability that one more injection of a fault reproduces a bug in the tested program. The estimate is
 * deliberately low: a bug seen in 1 of 1 attempts gives 1/3, and in 2 of 2 gives 1/2.
 */
export function estimateFailureRate({
  attempts,
  failedAttempts = 1,
}: Pick<ProbeFaultResult, 'attempts' | 'failedAttempts'>): number {
  return failedAttempts / (attempts + 2);
}
