import { expect, test } from 'vitest';
import { alignSamplesToTimes } from './samples-at.ts';

test('aligns samples to the times of another run with a different sampling schedule', () => {
  const at = (atMs: number) => ({ atMs, producers: {}, groups: {} });
  const samples = [150, 260, 900].map(at);
  expect(alignSamplesToTimes([100, 200, 300, 400, 600, 900, 1000], samples).map((each) => each?.atMs ?? null)).toEqual([
    null,
    150,
    260,
    260,
    null,
    900,
    900,
  ]);
});
