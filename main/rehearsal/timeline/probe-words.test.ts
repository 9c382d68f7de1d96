import { expect, test } from 'vitest';
import type { ProbeMomentResult, ProbeReport } from '../../contract/probe-views.ts';
import { probeVerdictText } from './probe-words.ts';

test('probeVerdictText counts only the trials whose request the program actually sent', () => {
  const verdict = (...outcomes: ProbeMomentResult['outcome'][]): string =>
    probeVerdictText({
      moments: outcomes.map((outcome) => ({ outcome })),
      notTried: [],
      promise: 'exactly-once',
    } as unknown as ProbeReport);
  expect(verdict('not reached', 'not reached')).toBe('No moment was reached.');
  expect(verdict('not reached', 'sound')).toBe('Kept exactly-once at the only moment reached.');
  expect(verdict('sound', 'sound')).toBe('Kept exactly-once at all 2 moments.');
  expect(verdict('sound', 'broken')).toBe('1 of 2 moments break exactly-once.');
});
