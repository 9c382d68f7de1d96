import { expect, test } from 'vitest';
import { findLatestSampleIndexes } from './samples-at.ts';

test('finds the latest sample at each requested time, or null if there is no recent sample', () => {
  const at = (atMs: number) => ({ atMs, producers: {}, groups: {} });
  const samples = [150, 260, 900].map(at);
  expect(findLatestSampleIndexes([100, 200, 300, 400, 600, 900, 1000], samples)).toEqual([null, 0, 1, 1, null, 2, 2]);
});
