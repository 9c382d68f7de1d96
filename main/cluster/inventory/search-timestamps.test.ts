import { expect, test } from 'vitest';
import { searchLargestTimestamps } from './search-timestamps.ts';

test('a search by time finds the largest timestamp in few rounds, and omits a partition that fails', async () => {
  const nowMs = 1_800_000_000_000;
  const logs = [[nowMs - 9e8, nowMs - 5e6, nowMs - 7e8], [-1, -1], null];
  let rounds = 0;
  const partitions = logs.map((_, partition) => ({ topic: 'audit', partition }));
  const found = await searchLargestTimestamps(partitions, nowMs, async (queries) => {
    rounds++;
    const rows = queries.flatMap(({ partition, timestamp }) => {
      const log = logs[partition];
      const offset = log?.findIndex((each) => each >= timestamp) ?? -1;
      return log ? [[`audit-${partition}`, { offset, timestamp: log[offset] ?? -1 }] as const] : [];
    });
    return new Map(rows);
  });
  expect(Object.fromEntries(found)).toEqual({ 'audit-0': nowMs - 5e6, 'audit-1': -1 });
  expect(rounds).toBeLessThan(20);
});
