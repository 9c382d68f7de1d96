import { expect, test } from 'vitest';
import type { ProbeFaultResult, ProbeMoment } from '../contract/probe-views.ts';
import type { FaultTrialResult } from '../drills/program-under-test/trial-result.ts';
import {
  listAdvisoryMoments,
  needsAdvisoryAttempt,
  toAdvisoryResult,
  type AdvisorySelectionInput,
} from './advisory-moments.ts';
import { isMandatoryFault } from './select-faults.ts';

const input: AdvisorySelectionInput = {
  steps: [{ api: 'Fetch', phase: 'work', subject: '', count: 1 }],
  plan: { inputs: ['orders'], outputs: ['invoices'], key: '{id}' },
  keepsOwnPositions: false,
  advisoryErrorsOf: () => [],
};
const kindsOf = (change: Partial<AdvisorySelectionInput>) =>
  listAdvisoryMoments({ ...input, ...change }).map(({ disturbance }) => disturbance);

test('no advisory moment is decisive, and the records that end the verification follow the other stretches of log', () => {
  expect(listAdvisoryMoments(input).filter((moment) => isMandatoryFault(moment, 'exactly-once'))).toEqual([]);
  expect(kindsOf({})).toEqual(['marker', 'gap', 'aborted', 'null-value', 'null-key', 'leaderless']);
});

test('a program without an input topic gets no stretch of log', () => {
  expect(kindsOf({ plan: { ...input.plan, inputs: [] } })).toEqual(['leaderless']);
});

test('repeated keys are not compacted if the program may read them again', () => {
  expect(kindsOf({ plan: { ...input.plan, key: 'customer' }, keepsOwnPositions: true })).not.toContain('gap');
});

test.each<[ProbeMoment['disturbance'], Partial<ProbeFaultResult>, Partial<FaultTrialResult>, string, string]>([
  ['leaderless', { lost: 2 }, {}, 'recovery', 'left 2 records without a result'],
  ['error', {}, { hasStalled: true }, 'recovery', 'stalled'],
  ['null-value', { ended: 2 }, { isHealthy: false }, 'null-record', 'kept exiting'],
  ['marker', {}, { hasStalled: true }, 'offset-gap', 'stalled'],
  ['aborted', { verifyFailure: 'exit code 1' }, {}, 'aborted', 'failed its verify command'],
])('a failure at the moment "%s" becomes a warning', (disturbance, counts, observed, kind, text) => {
  const moment = { disturbance, api: 'Fetch', when: 'after' };
  const broken = { moment, outcome: 'broken', cause: 'stalls', lost: 0, twice: 0, ended: 0, ...counts };
  const attempt = { isHealthy: true, hasStalled: false, note: null, count: () => ({ lost: [] }), ...observed };
  const context = { promise: 'at-least-once', isStallKnown: false, usesTransactions: true } as const;
  const result = toAdvisoryResult(broken as ProbeFaultResult, [attempt as unknown as FaultTrialResult], context);
  expect(result).toMatchObject({ outcome: 'sound', cause: null, warnings: [{ kind, text }] });
  expect(result.isGuaranteeMissed === true).toBe('lost' in counts || 'verifyFailure' in counts);
});

test.each([
  [false, 'notes', 'warnings'],
  [true, 'warnings', 'notes'],
])('with usesTransactions=%s, reading aborted records is listed under %s', (usesTransactions, present, absent) => {
  const sound = { moment: { disturbance: 'aborted' }, outcome: 'sound', lost: 0, twice: 0, ended: 0 };
  const attempt = { isHealthy: true, hasStalled: false, note: null, abortedHandled: 3, count: () => ({ lost: [] }) };
  const context = { promise: 'at-least-once', isStallKnown: false, usesTransactions } as const;
  const result = toAdvisoryResult(sound as ProbeFaultResult, [attempt as unknown as FaultTrialResult], context);
  expect(result).toHaveProperty(present, [{ kind: 'aborted', text: 'processed 3 aborted records' }]);
  expect(result).not.toHaveProperty(absent);
});

test.each([
  ['at-least-once', [0], 'sound'],
  ['at-least-once', [2, 0, 0], 'sound'],
  ['at-least-once', [2, 1], 'broken'],
  ['at-least-once', [2, 0, 1], 'broken'],
  ['at-most-once', [2], 'sound'],
] as const)('under %s, an advisory moment whose attempts lose %j records is %s', (promise, losses, outcome) => {
  const attempts: FaultTrialResult[] = [];
  while (needsAdvisoryAttempt(attempts, promise)) {
    const lost = Array.from({ length: losses[attempts.length] ?? 0 });
    attempts.push({ isHealthy: true, note: null, count: () => ({ lost }) } as unknown as FaultTrialResult);
  }
  expect(attempts).toHaveLength(losses.length);
  const isBroken = promise === 'at-least-once' && losses[0] > 0;
  const result = { moment: { disturbance: 'leaderless' }, outcome: isBroken ? 'broken' : 'sound', lost: losses[0] };
  const context = { promise, isStallKnown: false, usesTransactions: false };
  expect(toAdvisoryResult(result as ProbeFaultResult, attempts, context).outcome).toBe(outcome);
});
