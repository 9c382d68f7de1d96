import { expect, test } from 'vitest';
import { listOffsetWarnings } from './lag-views.ts';

test.each([
  [null, '90 records were deleted before the group read them (orders-0). The lag includes deleted records.'],
  ['member-1', 'The lag of orders-0 includes deleted records.'],
])('a commit before the log start is a loss only without a member (member: %s)', (memberId, warning) => {
  const offsets = { committedOffset: 10, logStartOffset: 100, logEndOffset: 130, lag: 120, deletedUnread: 90 };
  expect(listOffsetWarnings({ partitions: [{ topic: 'orders', partition: 0, memberId, ...offsets }] })).toEqual([
    warning,
  ]);
});
