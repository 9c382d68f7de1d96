import { expect, test } from 'vitest';
import type { ProbeFaultResult, ProbeReport } from '../contract/probe-views.ts';
import { ProbePrinter } from './report-text.ts';

const sound: ProbeFaultResult = {
  moment: { disturbance: 'kill', api: 'OffsetCommit', when: 'after' },
  outcome: 'sound',
  elapsedMs: 2000,
  records: 9,
  lost: 0,
  twice: 0,
  outOfOrder: 0,
  slowestMs: null,
  stoodStill: false,
  attempts: 1,
  ended: 0,
  lastWords: null,
  examples: [],
  cause: null,
};
const broken: ProbeFaultResult = { ...sound, outcome: 'broken', lost: 1, cause: 'commits-first' };
const finding = { cause: 'commits-first', title: 'It commits early', why: 'Why.', advice: 'Advice.', moments: [2] };
const moments = [sound, sound, broken];
const report = {
  moments,
  conversation: [],
  warnings: [],
  notes: [],
  notTried: [sound.moment],
  failure: null,
  promise: 'at-least-once',
};

function printUntilFinding() {
  const lines: string[] = [];
  const printer = new ProbePrinter((text) => lines.push(...text.split('\n').filter(Boolean)), { foldsRows: true });
  for (const result of moments) printer.printResult(result);
  printer.printFindings([finding], moments);
  return { lines, printer };
}

test('folds passing rows, explains a finding once and before the report, and ends with the verdict', () => {
  const { lines, printer } = printUntilFinding();
  expect(lines).toEqual([
    '✓  4.0 s  2 moments passed',
    expect.stringMatching(/^✗/),
    finding.title,
    '  Why.',
    '  Advice.',
  ]);
  printer.printFindings([finding], moments);
  printer.printReport({ ...report, outcome: 'broken', findings: [finding] } as unknown as ProbeReport);
  expect(lines.slice(5)).toEqual(['1 more moment was not tried.', '1 of 3 moments break at-least-once.']);
});

test('withdraws an explained finding that the final report does not have', () => {
  const { lines, printer } = printUntilFinding();
  printer.printReport({ ...report, outcome: 'passed', findings: [] } as unknown as ProbeReport);
  expect(lines).toContain('Later results overturned this finding: It commits early');
});
