import { expect, test } from 'vitest';
import type { GroupView } from '../../contract/views.ts';
import { CommitRates } from './commit-rates.ts';

test('a commit that is first seen after an outage is no evidence of a running consumer', () => {
  const rates = new CommitRates();
  const observe = (committedOffset: number | null, nowMs: number) => {
    const partitions = [{ topic: 'parcels', partition: 0, committedOffset, logEndOffset: 100 }];
    rates.observe({ members: [], partitions } as unknown as GroupView, nowMs);
  };
  observe(10, 0);
  observe(12, 1000);
  observe(null, 2000);
  observe(14, 62_000);
  expect(rates.earlierAdvanceMs).toBe(1000);
  observe(16, 63_000);
  expect(rates.earlierAdvanceMs).toBe(62_000);
});
