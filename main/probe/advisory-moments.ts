// Lists the advisory moments, whose findings are only warnings unless a loss is repeated. They run after all others,
// because a record that blocks the program or changes its totals stays in the log, and would otherwise be blamed on a
// later moment.

import { isLogMomentKind } from '../contract/moment-kinds.ts';
import type { DeliveryGuarantee, ProbeFaultResult, ProbeMoment, ProbeWarning } from '../contract/probe-views.ts';
import { plural } from '../core/text/format.ts';
import type { FaultTrialResult } from '../drills/program-under-test/trial-result.ts';
import { hasUniqueKeys, type ProgramPlan } from '../drills/program-under-test/program-plan.ts';
import type { FaultSelectionInput } from './select-faults.ts';

export type AdvisorySelectionInput = Pick<FaultSelectionInput, 'steps'> & {
  readonly plan: Pick<ProgramPlan, 'inputs' | 'outputs' | 'key'>;
  readonly keepsOwnPositions: boolean;
  readonly advisoryErrorsOf: (api: string) => readonly string[];
};

type AdvisoryContext = {
  readonly promise: DeliveryGuarantee;
  readonly isStallKnown: boolean;
  readonly usesTransactions: boolean;
};

/** Errors that only a member's second JoinGroup can get, so a rebalance must come first. */
const rejoinErrors = ['UNKNOWN_MEMBER_ID', 'REBALANCE_IN_PROGRESS'];

/** The number of attempts that must lose a record for an advisory moment to break the guarantee. */
const confirmingLosses = 2;
const attemptsMax = 3;

/** Quick moments come first. A `verify` command cannot judge anything that follows a null value. */
export function listAdvisoryMoments(input: AdvisorySelectionInput): readonly ProbeMoment[] {
  const { steps, plan, keepsOwnPositions, advisoryErrorsOf } = input;
  const uses = (name: string): boolean => steps.some(({ api }) => api === name);
  const api = ['Fetch', 'ShareFetch', 'Produce'].find(uses);
  if (api === undefined) return [];
  const canCompact = hasUniqueKeys(plan) || !keepsOwnPositions;
  const kinds = (['marker', 'gap', 'aborted', 'null-value', 'null-key', 'leaderless'] as const).filter((kind) =>
    kind === 'leaderless'
      ? plan.inputs.length + plan.outputs.length > 0
      : plan.inputs.length > 0 && (kind !== 'gap' || canCompact),
  );
  const errorAt = (request: string, code: string): ProbeMoment => ({
    disturbance: 'error',
    api: request,
    when: 'before',
    code,
  });
  const errorsIn = (phase: 'start' | 'work'): readonly ProbeMoment[] =>
    steps.flatMap((step) =>
      step.phase === phase ? advisoryErrorsOf(step.api).map((code) => errorAt(step.api, code)) : [],
    );
  const rejoins = rejoinErrors.map((code) => ({
    ...errorAt('Heartbeat', 'REBALANCE_IN_PROGRESS'),
    followedBy: { api: 'JoinGroup', code },
  }));
  return [
    ...errorsIn('work'),
    ...kinds.map((disturbance): ProbeMoment => ({ disturbance, api, when: 'after' })),
    ...(uses('JoinGroup') ? rejoins : []),
    ...errorsIn('start'),
  ];
}

function countLosses(attempts: readonly FaultTrialResult[], promise: DeliveryGuarantee): number {
  return promise === 'at-most-once' ? 0 : attempts.filter(({ count }) => count().lost.length > 0).length;
}

/** An advisory moment is repeated only to confirm a loss. */
export function needsAdvisoryAttempt(attempts: readonly FaultTrialResult[], promise: DeliveryGuarantee): boolean {
  const last = attempts.at(-1);
  if (last === undefined) return true;
  const losses = countLosses(attempts, promise);
  return last.isHealthy && attempts.length < attemptsMax && losses > 0 && losses < confirmingLosses;
}

/** Turns everything that would break the guarantee at another moment into a warning, except for a repeated loss. */
export function toAdvisoryResult(
  result: ProbeFaultResult,
  attempts: readonly FaultTrialResult[],
  { promise, isStallKnown, usesTransactions }: AdvisoryContext,
): ProbeFaultResult {
  const attempt = attempts.find(({ isHealthy }) => !isHealthy) ?? attempts[0];
  if (attempt === undefined || countLosses(attempts, promise) >= confirmingLosses) return result;
  const { moment, lost, twice, verifyFailure, ended } = result;
  const { disturbance } = moment;
  const isLogMoment = isLogMomentKind(disturbance);
  const { abortedHandled = 0, hasStalled, isHealthy } = attempt;
  const violations = [
    ...(lost > 0 && promise !== 'at-most-once' ? [`left ${plural(lost, 'record')} without a result`] : []),
    ...(twice > 0 && promise !== 'at-least-once' ? [`handled ${plural(twice, 'record')} twice`] : []),
    ...(verifyFailure === undefined ? [] : ['failed its verify command']),
  ];
  // Once a stall is known, the wait for a recovery is too short to prove another one.
  const isStalled = !isHealthy || (hasStalled && (isLogMoment || !isStallKnown));
  const hasCrashed = isLogMoment && ended > 0;
  const stop = hasCrashed ? (isStalled ? 'kept exiting' : 'exited') : 'stalled';
  const symptoms = [...(hasCrashed || isStalled ? [stop] : []), ...violations];
  const isAbortedRead = disturbance === 'aborted' && verifyFailure !== undefined && !hasCrashed && !isStalled;
  const logKind = disturbance.startsWith('null-') ? 'null-record' : isAbortedRead ? 'aborted' : 'offset-gap';
  const found: ProbeWarning[] = [
    ...(result.warnings ?? []).filter(({ kind }) => kind !== 'stall'),
    ...(symptoms.length === 0
      ? []
      : [{ kind: isLogMoment ? logKind : 'recovery', text: symptoms.join(' and ') } as const]),
    ...(abortedHandled === 0
      ? []
      : [{ kind: 'aborted', text: `processed ${plural(abortedHandled, 'aborted record')}` } as const]),
  ];
  if (found.length === 0) return result;
  // Most clients read aborted records by default, which is a mistake only in a program that relies on transactions.
  const notes = found.filter(({ kind }) => kind === 'aborted' && !usesTransactions);
  const warnings = found.filter((each) => !notes.includes(each));
  const { note: _note, warnings: _warnings, ...rest } = result;
  return {
    ...rest,
    ...(attempt.note === null ? {} : { note: attempt.note }),
    ...(attempt.trace === undefined ? {} : { trace: attempt.trace }),
    ...(violations.length > 0 ? { isGuaranteeMissed: true } : {}),
    outcome: 'sound',
    ...(warnings.length === 0 ? {} : { warnings }),
    ...(notes.length === 0 ? {} : { notes }),
    failedAttempts: 0,
    stoodStill: false,
    cause: null,
  };
}
