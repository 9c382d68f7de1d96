import { expect, test } from 'vitest';
import { CommitTrend } from './commit-trend.ts';

/** Returns the trend after each commit of a consumer that commits every 5 s, while 29 records per second arrive. */
function listTrends(positionAt: (seconds: number) => number) {
  const trend = new CommitTrend(5000, 29 * 5);
  return [5, 10, 15, 20].map((seconds) => {
    trend.add(seconds * 1000, positionAt(seconds), 29 * seconds);
    return trend.trend;
  });
}

test('a slow consumer does not count as keeping up in its first seconds', () => {
  expect(listTrends((seconds) => 16 * seconds)).toEqual([null, null, 'growing', 'growing']);
});

test('a consumer with a constant delay keeps up from its second commit', () => {
  expect(listTrends((seconds) => 29 * (seconds - 3))).toEqual([null, 'keeping-up', 'keeping-up', 'keeping-up']);
});
