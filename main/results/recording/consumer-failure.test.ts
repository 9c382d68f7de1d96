import { expect, test } from 'vitest';
import type { JournalEntry, JournalEvent } from '../../contract/views.ts';
import { findConsumerFailure, isAfterEpisode, isFollowedByReset } from './consumer-failure.ts';

const buildTestJournalEvent = (sequence: number, atMs: number, entry: JournalEntry): JournalEvent => ({
  id: `broker-1:${sequence}`,
  source: 'broker-1',
  sequence,
  wallMs: atMs,
  monotonicMs: atMs,
  cause: null,
  entry,
});

const groupId = 'billing';
const holds = (clientId: string, partitions: number[]): JournalEntry => ({
  kind: 'group.memberHolds',
  groupId,
  memberId: `${clientId}-id`,
  clientId,
  epoch: 1,
  told: 'assigned',
  partitions: [{ topic: 'orders', partitions }],
});

function findAfter(cause: { reason?: string; expiredSessionMs?: number }, ...later: JournalEntry[]) {
  const { reason = 'no heartbeat' } = cause;
  const entries: JournalEntry[] = [
    holds('a', [0]),
    holds('b', [1, 2]),
    { kind: 'group.memberRemoved', groupId, memberId: 'b-id', ...cause, reason },
    { kind: 'group.rebalancing', groupId, generation: 2, reason },
    ...later,
  ];
  return findConsumerFailure(entries.map((entry, index) => buildTestJournalEvent(index, index * 500, entry)));
}

test.each([
  [groupId, 0, true],
  [groupId, -10_000, false],
  ['audit', 0, false],
])('a reset of group %s at %i ms settles the failure: %s', (resetGroupId, atMs, expected) => {
  const failure = findAfter({ expiredSessionMs: 6000 });
  const reset = buildTestJournalEvent(9, atMs, { kind: 'group.offsetsReset', groupId: resetGroupId, partitions: 1 });
  expect(failure && isFollowedByReset(failure, [reset])).toBe(expected);
});

test('names the consumer whose session expired, its successor and the pause', () => {
  expect(findAfter({ expiredSessionMs: 6000 }, holds('a', [0, 1, 2]))?.sentences).toEqual([
    'Consumer “b” of group billing crashed or stopped responding.',
    '“a” took over its 2 partitions.',
    'They had a new owner at most 7.0 s after the failure.',
  ]);
});

test('gives no duration while a partition has no new owner', () => {
  expect(findAfter({ expiredSessionMs: 6000 }, holds('a', [0, 1]))).toMatchObject({
    isRepaired: false,
    sentences: [expect.any(String), 'No member has taken over 1 of its 2 partitions.'],
  });
});

test('the failure is repaired only when another member joins', () => {
  const takeover = holds('a', [0, 1, 2]);
  const joined = {
    kind: 'group.memberJoined',
    groupId,
    memberId: 'c-id',
    clientId: 'c',
    protocol: 'classic',
    replaces: null,
  } as const;
  expect(findAfter({ expiredSessionMs: 6000 }, takeover)).toMatchObject({ isRepaired: false, topic: 'orders' });
  expect(findAfter({ expiredSessionMs: 6000 }, takeover, joined)?.isRepaired).toBe(true);
});

test('a session that began before the brokers had recovered belongs to their episode', () => {
  const failure = findAfter({ expiredSessionMs: 45000 });
  expect([null, -30_000, -60_000].map((endMs) => isAfterEpisode(failure, endMs))).toEqual([false, false, true]);
});

test('a member that leaves its group has not failed', () => {
  expect(findAfter({ reason: 'left the group' }, holds('a', [0, 1, 2]))).toBeNull();
});

test('a session that expired because Highwater was paused is not blamed on the consumer', () => {
  const suspended = { kind: 'cluster.suspended', durationMs: 60_000 } as const;
  expect(findAfter({ expiredSessionMs: 6000 }, suspended)).toMatchObject({
    sentences: [expect.stringMatching(/^Highwater was paused for at least /)],
    isRepaired: true,
  });
  const expiry = {
    kind: 'group.memberRemoved',
    groupId,
    memberId: 'b',
    reason: 'no heartbeat within 6000 ms',
    expiredSessionMs: 6000,
  } as const;
  const muchLater = [buildTestJournalEvent(0, 0, suspended), buildTestJournalEvent(1, 30_000, expiry)];
  expect(findConsumerFailure(muchLater)?.sentences[0]).toContain('crashed or stopped responding');
});

test('names only the group if the client id of the member is unknown', () => {
  const memberId = 'rdkafka-213277cd-9367-451a-a5a6-b4c27bf7e892';
  const removal = { kind: 'group.memberRemoved', groupId, memberId, reason: '', expiredSessionMs: 6000 } as const;
  expect(findConsumerFailure([buildTestJournalEvent(0, 0, removal)])?.sentences).toEqual([
    'A consumer of group billing crashed or stopped responding.',
  ]);
});
