import { expect, test } from 'vitest';
import { BacklogTrend } from './move-backlog.ts';

const megabyte = 1024 * 1024;

test.each([
  ['a steady increase', [90, 100, 110, 120], 30],
  ['an increase for less than the window', [90, 100, 110], undefined],
  ['a decrease in bursts', [90, 70, 75, 80], undefined],
  ['an increase that has ended', [10, 50, 90, 130, 120, 110, 100], undefined],
  ['an increase of less than one fetch', [90, 90, 90, 90.5], undefined],
  ['an unknown size at the start', [null, 100, 100, 100], undefined],
])('after %s, measured every 10 s as %j MB, the reported growth is %s', (_, sizes, growth) => {
  const trend = new BacklogTrend(0);
  const reports = sizes.map((size, index) => trend.add(index * 10_000, size && size * megabyte));
  expect(reports.at(-1)?.addedBytes).toBe(growth && growth * megabyte);
});
