import { expect, test } from 'vitest';
import { formatRecordsAtRisk, describeTotalRecordsAtRisk } from './election-losses.ts';

const loss = (logEndOffset: number | null, lastEndOffset: number | null) => ({
  partition: 0,
  brokerId: 2,
  logEndOffset,
  lastEndOffset,
});

test('an unknown number of lost records is never shown as zero', () => {
  expect(formatRecordsAtRisk(loss(1000, 27_000))).toBe('26,000 records');
  expect(formatRecordsAtRisk(loss(1000, 1000))).toBe('nothing');
  expect(formatRecordsAtRisk(loss(null, 1000))).toBe('unknown');
  expect(formatRecordsAtRisk(loss(1000, null))).toBe('unknown');
  expect(describeTotalRecordsAtRisk([loss(1000, 27_000), loss(5, 5)])).toBe('About 26,000 records may be lost');
  expect(describeTotalRecordsAtRisk([loss(1000, 27_000), loss(5, null)])).toBe('At least 26,000 records may be lost');
  expect(formatRecordsAtRisk(loss(7, 8))).toBe('1 record');
  expect(describeTotalRecordsAtRisk([loss(5, null)])).toBe('An unknown number of records may be lost');
  expect(describeTotalRecordsAtRisk([loss(5, 5)])).toBe('No loss is expected');
});
