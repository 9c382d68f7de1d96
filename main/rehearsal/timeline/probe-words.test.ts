import { expect, test } from 'vitest';
import type { ProbeMomentResult, ProbeReport } from '../../contract/probe-views.ts';
import { probeOutcome, probeVerdictText, probeVerdictTitle } from './probe-words.ts';

const report = (change: Partial<ProbeReport>, ...outcomes: ProbeMomentResult['outcome'][]): ProbeReport =>
  ({
    moments: outcomes.map((outcome) => ({ outcome })),
    notTried: [],
    findings: [],
    failure: null,
    promise: 'exactly-once',
    ...change,
  }) as unknown as ProbeReport;

test('probeVerdictText counts only the trials that passed or failed in its total', () => {
  const passed = { outcome: 'passed' } as const;
  expect(probeVerdictText(report(passed, 'not reached', 'sound'))).toBe(
    'Kept exactly-once at the only moment reached.',
  );
  expect(probeVerdictText(report(passed, 'sound', 'sound', 'undecided'))).toBe(
    'Kept exactly-once at all 2 moments. 1 more was undecided.',
  );
  expect(probeVerdictText(report({ outcome: 'broken' }, 'sound', 'broken'))).toBe('1 of 2 moments break exactly-once.');
});

test('an undecided report never claims that the guarantee was kept', () => {
  const undecided = report({ outcome: 'undecided', undecided: 'time ran out' }, 'sound', 'sound');
  expect(probeVerdictTitle(undecided)).toBe('Undecided');
  expect(probeVerdictText(undecided)).toBe('Undecided: time ran out. No violation was found at 2 moments.');
});

test('probeOutcome derives the outcome of a report that was saved without one', () => {
  const finding = { cause: 'commits-first', title: '', why: '', advice: '', moments: [0] };
  expect(probeOutcome(report({ passed: true }))).toBe('passed');
  expect(probeOutcome(report({ passed: false, findings: [finding] }))).toBe('broken');
  expect(probeOutcome(report({ passed: false, failure: 'the program keeps exiting' }))).toBe('undecided');
});

test('the text of a passed probe mentions the filter that limited its trials', () => {
  expect(probeVerdictText(report({ outcome: 'passed', only: 'SIGTERM' }, 'sound', 'sound'))).toBe(
    'Kept exactly-once at all 2 moments. The probe was limited to moments that match "SIGTERM".',
  );
});
