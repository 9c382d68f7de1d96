import { expect, test } from 'vitest';
import type { GroupView } from '../../contract/views.ts';
import { CommitRates } from './commit-rates.ts';

function createGroup(committedOffset: number, logEndOffset: number, hasMember: boolean): GroupView {
  const lag = logEndOffset - committedOffset;
  return {
    groupId: 'billing',
    protocolType: 'consumer',
    state: hasMember ? 'Stable' : 'Empty',
    generation: 1,
    coordinator: 1,
    members: hasMember ? [{ memberId: 'a', clientId: 'a', host: '', partitionCount: 1 }] : [],
    partitions: [
      { topic: 'orders', partition: 0, committedOffset, logEndOffset, lag, memberId: hasMember ? 'a' : null },
    ],
    totalLag: lag,
  };
}

test('records that were skipped while the group had no member do not count as read', () => {
  const rates = new CommitRates();
  for (let second = 0; second <= 20; second++) {
    const skippedCount = second < 10 ? 0 : 5000;
    const hasMember = second < 9 || second > 11;
    rates.observe(createGroup(10 * second + skippedCount, 10_000 + 20 * second, hasMember), second * 1000);
  }
  expect(rates.rates).toEqual({ readPerSecond: 10, writtenPerSecond: 20 });
});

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
