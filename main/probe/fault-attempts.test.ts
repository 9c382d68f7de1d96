import { expect, test } from 'vitest';
import type { ProbeMoment } from '../contract/probe-views.ts';
import type { FaultTrialResult } from '../drills/program-under-test/trial-result.ts';
import { combineFaultAttempts, needsAnotherAttempt, type FaultAttemptContext } from './fault-attempts.ts';

const killed: ProbeMoment = { disturbance: 'kill', api: 'OffsetCommit', when: 'after' };
const context: FaultAttemptContext = {
  promise: 'at-least-once',
  commitsEarly: false,
  commits: [],
  producers: [],
  hasSeveralPatterns: false,
  isOrderOpen: false,
  commitsOnTimer: false,
  knownCauses: new Set(),
  habits: { reorders: false, exits: false },
  isStallKnown: false,
};
const counts = { records: 9, lost: [], twice: [], waiting: 0, outOfOrder: 0, slowestMs: 5 };
const passed: FaultTrialResult = {
  injectedMs: 1,
  lastMs: 1,
  hasStalled: false,
  missedFailover: false,
  isRareStall: false,
  replayed: 0,
  isHealthy: true,
  inconclusiveReason: null,
  note: null,
  hasRecoveredCommitted: false,
  longestPauseMs: 0,
  ended: 0,
  lastOutputLine: null,
  count: () => counts,
};
const lost = [{ id: 'r1', topic: 'orders', partition: 0, offset: 1, copies: 0, expected: 1, handledMs: null }];
const withLoss = { ...passed, count: () => ({ ...counts, lost }) };
const stalled = { ...passed, hasStalled: true };
const outcomeOf = (...attempts: FaultTrialResult[]) => combineFaultAttempts(killed, attempts, context, 0).outcome;

test('runs the test that kills the program after OffsetCommit twice, or more if early commits are suspected', () => {
  expect(needsAnotherAttempt(killed, [passed], context)).toBe(true);
  expect(needsAnotherAttempt(killed, [passed, passed], context)).toBe(false);
  expect(needsAnotherAttempt(killed, [passed, passed], { ...context, isOrderOpen: true })).toBe(true);
});

test('repeats a failing test until it has failed twice, unless the bug is already known', () => {
  expect(needsAnotherAttempt(killed, [withLoss, passed], context)).toBe(true);
  expect(needsAnotherAttempt(killed, [withLoss, passed, withLoss], context)).toBe(false);
  expect(needsAnotherAttempt(killed, [withLoss], { ...context, knownCauses: new Set(['unknown-loss']) })).toBe(false);
});

test('one lost record is enough to report a bug, but a stall must occur twice', () => {
  expect(outcomeOf(passed, withLoss, passed)).toBe('broken');
  expect(outcomeOf(stalled, passed, passed)).toBe('undecided');
  expect(outcomeOf(stalled, stalled)).toBe('broken');
});

test('a fault test passes even if the tested program exited and was restarted during the test', () => {
  expect(outcomeOf({ ...passed, ended: 7 })).toBe('sound');
});

test('the outcome is "undecided" if an attempt found no failure but was inconclusive', () => {
  expect(outcomeOf({ ...passed, inconclusiveReason: 'an instance exited' })).toBe('undecided');
});

test('losing no record when the leader dies is inconclusive for a program that uses acks=1', () => {
  const moment: ProbeMoment = { disturbance: 'unreplicated', api: 'Produce', when: 'before' };
  const producers = [{ acks: 1, isIdempotent: false }];
  expect(combineFaultAttempts(moment, [passed], { ...context, producers }, 0).outcome).toBe('undecided');
});

test('a rolling restart reports the longest pause of its attempts, but a kill does not', () => {
  const attempts = [900, 2400].map((longestPauseMs) => ({ ...passed, longestPauseMs }));
  const rolling: ProbeMoment = { disturbance: 'rolling', api: 'Fetch', when: 'after' };
  expect(combineFaultAttempts(rolling, attempts, context, 0).longestPauseMs).toBe(2400);
  expect(combineFaultAttempts(killed, attempts, context, 0)).not.toHaveProperty('longestPauseMs');
});

test('a replay, reordered results and an exit are warnings, unless the fault or the program’s habits explain them', () => {
  const odd = { ...passed, ended: 1, replayed: 40, count: () => ({ ...counts, outOfOrder: 3 }) };
  const warningsOf = (disturbance: ProbeMoment['disturbance'], habits = context.habits) =>
    combineFaultAttempts({ ...killed, disturbance }, [odd], { ...context, habits }, 0).warnings?.map(
      ({ kind }) => kind,
    );
  expect(warningsOf('error')).toEqual(['replay', 'reordered', 'exit']);
  expect(warningsOf('refuse')).toEqual(['replay', 'reordered']);
  expect(warningsOf('kill')).toEqual(['replay']);
  expect(warningsOf('freeze')).toBeUndefined();
  expect(warningsOf('error', { reorders: true, exits: true })).toEqual(['replay']);
});

test('a program that works only after a dead broker has returned does not fail over', () => {
  const waited = { ...stalled, missedFailover: true };
  expect(needsAnotherAttempt(killed, [waited], context)).toBe(false);
  expect(combineFaultAttempts({ ...killed, disturbance: 'broker' }, [waited], context, 0).cause).toBe('no-failover');
});

test('a stall is not repeated once another fault has confirmed one', () => {
  expect(needsAnotherAttempt(killed, [stalled], context)).toBe(true);
  expect(needsAnotherAttempt(killed, [stalled], { ...context, isStallKnown: true })).toBe(false);
});

test('a stall after a rare coincidence is a warning, and is not repeated', () => {
  const moved: ProbeMoment = { disturbance: 'move', api: 'OffsetFetch', when: 'before' };
  const attempts = [{ ...stalled, isRareStall: true }];
  expect(needsAnotherAttempt(moved, attempts, context)).toBe(false);
  expect(combineFaultAttempts(moved, attempts, context, 0)).toMatchObject({
    outcome: 'sound',
    warnings: [{ kind: 'stall' }],
  });
});
