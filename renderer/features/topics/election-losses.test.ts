import { expect, test } from 'vitest';
import { formatElectionLoss, describeTotalElectionLoss } from './election-losses.ts';

const loss = (logEndOffset: number | null, lastEndOffset: number | null) => ({
  partition: 0,
  brokerId: 2,
  logEndOffset,
  lastEndOffset,
});

test('an unknown number of lost records is never shown as zero', () => {
  expect(formatElectionLoss(loss(1000, 27_000))).toBe('26,000 records');
  expect(formatElectionLoss(loss(1000, 1000))).toBe('nothing');
  expect(formatElectionLoss(loss(null, 1000))).toBe('unknown');
  expect(formatElectionLoss(loss(1000, null))).toBe('unknown');
  expect(describeTotalElectionLoss([loss(1000, 27_000), loss(5, 5)])).toBe('Up to 26,000 records may be lost');
  expect(describeTotalElectionLoss([loss(1000, 27_000), loss(5, null)])).toBe('At least 26,000 records may be lost');
  expect(formatElectionLoss(loss(7, 8))).toBe('1 record');
  expect(describeTotalElectionLoss([loss(5, null)])).toBe('An unknown number of records may be lost');
  expect(describeTotalElectionLoss([loss(5, 5)])).toBe('No loss is expected');
});
