import { expect, test } from 'vitest';
import type { ProbeMoment } from '../contract/probe-views.ts';
import { describeTimeNeeded, estimateMomentsMs, suggestLimitMs } from './time-budget.ts';

const term: ProbeMoment = { disturbance: 'term', api: 'Produce', when: 'before' };
const timings = { startMs: 8000, handlingMs: 100, paceMs: 10, commitDelayMs: 100 };
const estimate = (...elapsed: number[]): number =>
  estimateMomentsMs([term], {
    timings,
    startupApis: [],
    results: elapsed.map((elapsedMs) => ({ moment: term, elapsedMs, outcome: 'sound' })),
  });

test('the estimate includes the program’s restart, and follows the finished moments but not a single long wait', () => {
  expect(estimate()).toBeGreaterThan(timings.startMs);
  expect(estimate(20_000, 20_000)).toBeCloseTo(20_000);
  expect(estimate(20_000, 20_000, 20_000, 90_000)).toBeCloseTo(20_000);
});

test('a suggested limit is in whole minutes, and above the limit that ran out', () => {
  expect(suggestLimitMs(240_000, 240_000, 0)).toBe(300_000);
  expect(suggestLimitMs(60_000, 60_000, 100_000)).toBe(240_000);
});

test('the estimate names a longer limit only if the moments do not fit', () => {
  const describe = (forMs: number) =>
    describeTimeNeeded({ count: 9, kind: 'decisive' }, { forMs, elapsedMs: 20_000, neededMs: 112_000 });
  expect(describe(300_000)).toBe('The 9 decisive moments need about 120 s (2 minutes).');
  expect(describe(90_000)).toMatch(/use --for 4m\.$/);
});

test('the estimate includes the holds of a program that keeps its own positions', () => {
  const kill: ProbeMoment = { ...term, disturbance: 'kill' };
  const input = { timings, startupApis: [], results: [], keepsOwnPositions: true };
  expect(estimateMomentsMs([kill], input)).toBeGreaterThan(100_000);
});

test('the estimate for selected moments warns that their number can shrink', () => {
  expect(describeTimeNeeded({ count: 9, kind: 'selected' }, { forMs: 300_000, elapsedMs: 0, neededMs: 60_000 })).toBe(
    'The 9 selected moments need about 60 s. Some may be left out, if the program does not send their requests again.',
  );
});
