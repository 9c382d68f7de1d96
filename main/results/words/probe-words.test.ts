import { expect, test } from 'vitest';
import type { ProbeFaultResult, ProbeReport } from '../../contract/probe-views.ts';
import { formatProbeVerdict, formatProbeReportTitle, matchesMomentFilter } from './probe-words.ts';

const report = (change: Partial<ProbeReport>, ...outcomes: ProbeFaultResult['outcome'][]): ProbeReport =>
  ({
    moments: outcomes.map((outcome) => ({ outcome, moment: { disturbance: 'kill' } })),
    notTried: [],
    findings: [],
    warnings: [],
    failure: null,
    promise: 'exactly-once',
    ...change,
  }) as unknown as ProbeReport;

test("the probe summary's total excludes faults that could not be injected or had an inconclusive result", () => {
  const passed = { outcome: 'passed' } as const;
  expect(formatProbeVerdict(report(passed, 'not reached', 'sound'))).toBe(
    'Kept exactly-once at the only moment reached.',
  );
  expect(formatProbeVerdict(report(passed, 'sound', 'sound', 'undecided'))).toBe(
    'Kept exactly-once at all 2 moments. 1 more moment was undecided.',
  );
  expect(formatProbeVerdict(report({ outcome: 'broken' }, 'sound', 'broken'))).toBe(
    '1 of 2 moments break exactly-once.',
  );
});

test('an inconclusive probe is reported as "Undecided" even if the program never violated its delivery guarantee', () => {
  const undecided = report({ outcome: 'undecided', undecided: 'time ran out' }, 'sound', 'sound');
  expect(formatProbeReportTitle(undecided)).toBe('Undecided');
  expect(formatProbeVerdict(undecided)).toBe('Undecided: time ran out. No violation was found at 2 moments.');
});

test('the summary of an inconclusive probe accounts for every moment that it tried', () => {
  const stopped = { outcome: 'undecided', undecided: 'it was stopped with 5 selected moments left' } as const;
  expect(formatProbeVerdict(report(stopped, 'sound', 'not reached', 'undecided', 'sound'))).toBe(
    'Undecided: it was stopped with 5 selected moments left. No violation was found at 2 moments. 1 more moment was undecided. 1 more moment was not reached.',
  );
});

test('the summary of a passed probe mentions that --only limited which faults were injected', () => {
  expect(formatProbeVerdict(report({ outcome: 'passed', only: 'SIGTERM' }, 'sound', 'sound'))).toBe(
    'Kept exactly-once at all 2 moments. The probe was limited to moments that match "SIGTERM".',
  );
});

test.each([
  ['kill', 'OffsetFetch', 'killed after it fetched its stored offsets', true],
  ['kill', 'ListOffsets', 'start or end offsets', true],
  ['drop', 'Produce', 'the response to its Produce', true],
  ['kill', 'Produce', 'response', false],
  ['kill', 'OffsetFetch', 'commit', false],
] as const)('--only matches a part of the fault’s description (%s at %s, "%s")', (disturbance, api, only, expected) => {
  expect(matchesMomentFilter({ disturbance, api, when: 'after' }, only)).toBe(expected);
});

test('the title of a probe with --only does not claim the guarantee for all moments', () => {
  const title = formatProbeReportTitle(report({ outcome: 'passed', only: 'killed' }));
  expect(title).toBe('It keeps exactly-once at the selected moments');
});

test('the summary names each warning and the slowest recovery from a failover', () => {
  const moment = { disturbance: 'broker', api: 'OffsetCommit', when: 'after' };
  const moments = [{ outcome: 'sound', moment, longestPauseMs: 31_000 }] as unknown as ProbeFaultResult[];
  const warnings = [{ cause: 'reordered', title: 'It reorders results', why: '', advice: '', moments: [0] }];
  const warned = report({ outcome: 'passed', moments, warnings });
  expect(formatProbeReportTitle(warned)).toBe('It keeps exactly-once, with 1 warning');
  expect(formatProbeVerdict(warned)).toBe(
    'Kept exactly-once at the only moment reached. Warning: it reorders results. It took 31.0 s to recover when the broker dies after it committed its offsets.',
  );
});

test('a pass states how long a write was held back', () => {
  const moments = [{ outcome: 'sound', moment: { disturbance: 'kill', api: 'Produce', when: 'before' } }];
  expect(formatProbeVerdict(report({ outcome: 'passed', moments } as unknown as Partial<ProbeReport>))).toMatch(
    /held back for 12 s/,
  );
});
