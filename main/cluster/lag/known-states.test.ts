import { expect, test } from 'vitest';
import type { GroupJudgment, GroupView } from '../../contract/views.ts';
import { explainMissingCommits } from '../common/group-status-words.ts';
import { KnownStates } from './known-states.ts';

const subject = { memberId: 'one', partitions: ['orders-0'], partitionCount: 1, otherPartitionCount: 0 };
const judgment: GroupJudgment = { coverage: 'complete', cause: 'no-commit', subject, observedCommits: 'earlier' };

function follow() {
  const states = new KnownStates();
  return (
    nowMs: number,
    { coordinator = 1, committedOffset = 5, state = 'Stable', isCut = false, exitsMs = [] as number[] } = {},
  ) => {
    const group = { coordinator, state, partitions: [{ committedOffset }] } as unknown as GroupView;
    const evidence = { nowMs, isCoordinatorFailing: isCut, listExitsMs: () => exitsMs };
    return explainMissingCommits(states.explain(judgment, group, evidence));
  };
}

test('the handler is suspected only if no known state explains the missing commits', () => {
  expect(follow()(0)).toContain('its handler may be hung');
  expect(follow()(0, { exitsMs: [0] })).toBe(' Its process has exited.');
  expect(follow()(0, { state: 'CompletingRebalance' })).toBe(
    ' The group is rebalancing, so its members have no partitions to read.',
  );
});

test('a coordinator that was cut off explains the missing commits until the group commits again', () => {
  const explain = follow();
  expect(explain(0, { isCut: true })).toContain('coordinator');
  expect(explain(1000, { coordinator: 2 })).toContain('coordinator');
  expect(explain(30_000, { coordinator: 2 })).toContain('coordinator');
  expect(explain(40_000, { coordinator: 2, committedOffset: 9 })).toContain('its handler may be hung');
});

test('a member that was never seen to fetch or commit may not be fetching at all', () => {
  const uncommitted = { coverage: 'complete', cause: 'no-commit', subject } as const;
  expect(explainMissingCommits(uncommitted)).toContain('it may not be fetching at all');
  expect(explainMissingCommits({ ...uncommitted, isFetchObserved: true })).not.toContain('fetching');
});
