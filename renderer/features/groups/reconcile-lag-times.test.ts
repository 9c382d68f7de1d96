import { expect, test } from 'vitest';
import { summarizeLagTimes, type PartitionLagTimes } from '../../../main/contract/lag-views.ts';
import type { GroupView } from '../../../main/contract/views.ts';
import { formatTimeBehind, formatTimeUntilRecordDeletion, mayExpireSoon } from './lag-text.ts';
import { reconcileLagTimes } from './reconcile-lag-times.ts';

const groupAt = (committedOffset: number, logEndOffset: number | null): GroupView => {
  const lag = logEndOffset === null ? null : logEndOffset - committedOffset;
  return {
    groupId: 'billing',
    protocolType: 'consumer',
    state: 'Stable',
    generation: 1,
    coordinator: 1,
    members: [],
    partitions: [{ topic: 'orders', partition: 0, committedOffset, logEndOffset, lag, memberId: null }],
    totalLag: lag,
  };
};
const nothingUnread: PartitionLagTimes = {
  topic: 'orders',
  partition: 0,
  oldestUnread: null,
  timeBehindMs: 0,
  expiresInMs: 'never',
  hasSizeLimit: false,
  problem: null,
};
const behind: PartitionLagTimes = { ...nothingUnread, oldestUnread: { offset: 5, timestamp: 0 }, timeBehindMs: 500 };

function shown(current: GroupView, measuredAt: GroupView, times: PartitionLagTimes): string[] {
  const reconciled = reconcileLagTimes(current, summarizeLagTimes(measuredAt, [times]));
  return [formatTimeBehind(reconciled), formatTimeUntilRecordDeletion(reconciled)];
}

test('the times are unknown if records arrived after a measurement that found nothing unread', () => {
  expect(shown(groupAt(5, 9), groupAt(5, 5), nothingUnread)).toEqual(['—', '—']);
});

test('a lag of only transaction markers counts as nothing unread until the offsets change', () => {
  expect(shown(groupAt(5, 6), groupAt(5, 6), nothingUnread)).toEqual(['0 s', 'nothing unread']);
  expect(shown(groupAt(7, 8), groupAt(5, 6), nothingUnread)).toEqual(['—', '—']);
});

test('a measured time behind is shown only while the partition is known to have lag', () => {
  expect(shown(groupAt(5, 12), groupAt(5, 9), behind)).toEqual(['< 1 s', 'no time limit']);
  expect(shown(groupAt(9, 9), groupAt(5, 9), behind)).toEqual(['0 s', 'nothing unread']);
  expect(shown(groupAt(5, null), groupAt(5, 9), behind)).toEqual(['—', '—']);
});

test.each([
  [0, true],
  [3_600_000, true],
  [null, true],
  [6 * 86_400_000, false],
  ['never', false],
] as const)('a group’s summary shows an expiry of %s: %s', (expiresInMs, isShown) => {
  expect(mayExpireSoon({ expiresInMs })).toBe(isShown);
});
