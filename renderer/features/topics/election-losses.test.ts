import { expect, test } from 'vitest';
import { lossWords, totalLoss } from './election-losses.ts';

const loss = (logEndOffset: number | null, lastEndOffset: number | null) => ({
  partition: 0,
  brokerId: 2,
  logEndOffset,
  lastEndOffset,
});

test('never reports an unknown loss as no loss', () => {
  expect(lossWords(loss(1000, 27_000))).toBe('26,000 records');
  expect(lossWords(loss(1000, 1000))).toBe('nothing');
  expect(lossWords(loss(null, 1000))).toBe('not known');
  expect(lossWords(loss(1000, null))).toBe('not known');
  expect(totalLoss([loss(1000, 27_000), loss(5, 5)])).toBe('Up to 26,000 records may be lost');
  expect(totalLoss([loss(1000, 27_000), loss(5, null)])).toBe('At least 26,000 records may be lost');
  expect(lossWords(loss(7, 8))).toBe('1 record');
  expect(totalLoss([loss(5, null)])).toBe('An unknown number of records may be lost');
  expect(totalLoss([loss(5, 5)])).toBe('No loss is expected');
});
