import { expect, test } from 'vitest';
import { type IncidentReport, causeUnknownText, describeIncidentOutcome } from '../../../contract/incident-views.ts';
import { formatIncidentFeedback } from './incident-lesson.ts';

const report = (
  noticedAtMs: number | null,
  diagnosedAtMs: number | null,
  recoveredAtMs: number | null,
): IncidentReport => ({
  cause: 'wrong-clock',
  at: ['3'],
  why: '',
  cure: '',
  brokeAtMs: 10_000,
  feltAtMs: 10_100,
  wellAtMs: recoveredAtMs,
  signals: [
    { atMs: null, sees: 'nothing', screen: 'Events', metric: null, command: null },
    { atMs: 10_100, sees: 'records fail', screen: 'Requests', metric: null, command: null },
  ],
  onCall: { noticedAtMs, diagnosedAtMs, diagnoses: [], repairs: [] },
});

test('the feedback after an incident reports whether the user spent longest noticing, diagnosing or fixing it', () => {
  expect(formatIncidentFeedback(report(30_000, 40_000, 41_000))).toBe(
    'Most of the time (20.0 s) was spent noticing it. Visible sign: records fail.',
  );
  expect(formatIncidentFeedback(report(12_000, 40_000, 41_000))).toContain('28.0 s) was spent finding the cause');
  expect(formatIncidentFeedback(report(12_000, 13_000, 41_000))).toContain('28.0 s) was spent fixing it');
  expect(formatIncidentFeedback(report(12_000, null, null))).toContain('did not find the cause. Visible sign');
  expect(formatIncidentFeedback(report(30_000, 40_000, null))).toBe(
    'You found the cause, but the clients did not recover.',
  );
  expect(formatIncidentFeedback({ ...report(30_000, 40_000, null), feltAtMs: null })).toContain(
    '20.0 s) was spent noticing it',
  );
  expect(formatIncidentFeedback(report(null, null, null))).toContain('did not report a problem');
  expect(formatIncidentFeedback({ ...report(1, 1, 1), onCall: null })).toBeNull();
});

test("describeIncidentOutcome reports separately whether the user found an incident's cause and whether the user fixed it", () => {
  expect(describeIncidentOutcome(report(11_000, 12_000, 13_000))).toBe('Found and fixed');
  expect(describeIncidentOutcome(report(11_000, 12_000, null))).toBe('Found, not fixed');
  expect(describeIncidentOutcome(report(11_000, null, 13_000))).toBe('Fixed, cause not found');
  expect(describeIncidentOutcome({ ...report(11_000, 12_000, null), feltAtMs: null })).toBe('Found and fixed');
  expect(describeIncidentOutcome({ ...report(null, null, null), feltAtMs: null, brokeAtMs: null })).toBe(
    'Neither found nor fixed',
  );
});

test('the time after the recovery is not blamed for the length of an incident', () => {
  expect(formatIncidentFeedback(report(73_000, 74_000, 58_600))).toContain('had recovered before you submitted');
});

test('closing an incident before its symptom appears fixes nothing', () => {
  const finalState = { leftovers: ['The cause has not been removed.'], risks: [], changes: [] };
  expect(describeIncidentOutcome({ ...report(11_000, 12_000, null), feltAtMs: null, finalState })).toBe(
    'Found, not fixed',
  );
});

test.each([
  [[causeUnknownText], 'Found, fix not checked'],
  [[causeUnknownText, 'Broker 1 is still down.'], 'Found and mitigated'],
])('an exercise that ends with %j is graded “%s”', (leftovers, grade) => {
  const finalState = { leftovers, risks: [], changes: [] };
  expect(describeIncidentOutcome({ ...report(11_000, 12_000, 20_000), finalState })).toBe(grade);
});
