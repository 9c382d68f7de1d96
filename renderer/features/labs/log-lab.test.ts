import { expect, test } from 'vitest';
import {
  keyCount,
  cleanupScenarios,
  tombstoneRecord,
  sampleRecordsPerWrite,
  generateKeyedSampleRecords,
} from './log-lab.ts';

test('generateKeyedSampleRecords repeats a fixed set of keys, and generates enough data to fill a log segment', () => {
  const records = generateKeyedSampleRecords(3000);
  expect(records).toHaveLength(sampleRecordsPerWrite);
  expect(new Set(records.map(({ key }) => key)).size).toBe(keyCount);
  const values = records.map(({ value }) => atob(value ?? ''));
  expect(JSON.parse(values[7] ?? '')).toMatchObject({ update: 3007 });
  const bytes = values.reduce((sum, value) => sum + value.length, 0);
  for (const { configs } of cleanupScenarios) expect(bytes).toBeGreaterThan(Number(configs['segment.bytes']));
});

test('a tombstone has a null value and the key of an earlier update', () => {
  expect(generateKeyedSampleRecords(0).map(({ key }) => key)).toContain(tombstoneRecord(23).key);
  expect(tombstoneRecord(23).value).toBeNull();
});
