import { expect, test } from 'vitest';
import { GapDetector } from './gap-detector.ts';

test.each([
  { polls: [8, 16, 24, 32], behind: [8, 24], hasGap: false },
  { polls: [8, 16, 24, 32], behind: [8, 16], hasGap: true },
  { polls: [1, 25], behind: [], hasGap: true },
])('polls at $polls s, of which $behind are behind, have a gap: $hasGap', ({ polls, behind, hasGap }) => {
  const detector = new GapDetector(0);
  for (const second of polls)
    detector.observe(
      { events: [] },
      behind.some((each) => each === second),
      second * 1000,
    );
  expect(detector.hasGap).toBe(hasGap);
});
