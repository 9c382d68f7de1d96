// The recorded probes. A real test injects each of these faults into another program, so only the verdict is new here.

import { expect } from 'vitest';
import type { DeliveryGuarantee, ProbeMoment } from '../../../../main/contract/probe-views.ts';
import { judgeRecording, type Recording } from './recording.ts';

type RecordedCase = {
  readonly name: string;
  readonly title: string;
  readonly program: 'service' | 'job';
  readonly variant: string;
  readonly moment: ProbeMoment;
  readonly promise: DeliveryGuarantee;
  readonly check: (recording: Recording) => void;
};

const rollingRestart: ProbeMoment = { disturbance: 'rolling', api: 'Fetch', when: 'after' };

function expectSound(recording: Recording) {
  const judgment = judgeRecording(recording, 'at-least-once');
  expect(judgment).toMatchObject({ result: { outcome: 'sound', lost: 0 }, findings: [], isComplete: true });
  expect(judgment.result.records).toBeGreaterThan(0);
  return judgment.result;
}

export const recordedCases: readonly RecordedCase[] = [
  {
    name: 'two-writes',
    title: 'a program that writes its output before it commits is at-least-once, but not exactly-once',
    program: 'service',
    variant: 'writes-first',
    moment: { disturbance: 'kill', api: 'OffsetCommit', when: 'before' },
    promise: 'exactly-once',
    check(recording) {
      expect(expectSound(recording).twice).toBeGreaterThan(0);
      expect(judgeRecording(recording, 'exactly-once')).toMatchObject({
        result: { outcome: 'broken', failedAttempts: 2 },
        findings: [{ cause: 'two-writes' }],
        isComplete: true,
      });
    },
  },
  {
    name: 'ordered-pool',
    title: 'a pool of workers that commits only up to its oldest unfinished record passes',
    program: 'service',
    variant: 'ordered-pool',
    moment: { disturbance: 'kill', api: 'OffsetCommit', when: 'after' },
    promise: 'at-least-once',
    check: expectSound,
  },
  {
    name: 'late-checkpoints',
    title: 'a killed job that saves its positions after its writes loses nothing',
    program: 'job',
    variant: 'checkpoints-late',
    moment: { disturbance: 'kill', api: 'Produce', when: 'before' },
    promise: 'at-least-once',
    check(recording) {
      expect(recording.traits.keepsOwnPositions).toBe(true);
      expect(expectSound(recording).note).toMatch(/^writes held for /);
    },
  },
  {
    name: 'rolling-restart',
    title: 'a sound program passes a rolling restart, whose result has its longest pause',
    program: 'service',
    variant: 'writes-first',
    moment: rollingRestart,
    promise: 'at-least-once',
    check: (recording) => expect(expectSound(recording).longestPauseMs).toBeTypeOf('number'),
  },
  {
    name: 'rolling-stall',
    title: 'a program that stalls after two rolling restarts is broken, and the result has its last requests',
    program: 'service',
    variant: 'stalls',
    moment: rollingRestart,
    promise: 'at-least-once',
    check(recording) {
      const { result, findings } = judgeRecording(recording, 'at-least-once');
      expect(findings).toMatchObject([{ cause: 'stands-still' }]);
      expect(result.longestPauseMs).toBeGreaterThan(15_000);
      expect(result.trace?.summary).toMatch(/^After .*, it /);
    },
  },
];
