import { expect, test } from 'vitest';
import { judgeGroup } from './judge-group.ts';

test.each([
  ['has not committed yet', {}, 'restarted'],
  ['commits in its other partitions', { sinceCommitMs: 2000, sinceBacklogCommitMs: 2000, trend: 'growing' }, 'growing'],
] as const)('judges the partition of a disconnected consumer whose successor %s', (_title, commits, cause) => {
  const member = { memberId: 'b', overdueMs: 15_000, stallMs: 60_000, ...commits };
  const waiting = { name: 'orders-0', member, unread: 'records', waitedMs: 30_000, sinceHandoverMs: 20_000 } as const;
  const partitions = [{ ...waiting, wasInterrupted: true }];
  expect(judgeGroup({ partitions, coverage: 'complete' }).judgment.cause).toBe(cause);
});
