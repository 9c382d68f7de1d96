import { expect, test } from 'vitest';
import type { GroupView, JournalEvent } from '../../contract/views.ts';
import { describeGroupTrouble } from '../common/group-trouble-words.ts';
import { GroupStatusTracker } from './group-progress.ts';
import { GroupTroubles } from './group-trouble.ts';

const faultMs = 30_000;
type Fault =
  | 'none'
  | 'hang'
  | 'slow'
  | 'long poll'
  | 'crash'
  | 'unnoticed crash'
  | 'repeated crash'
  | 'expired crash'
  | 'disconnect'
  | 'leave';

/** Writes 20 records per second to a group that commits every 5 s, and returns its card `afterMs` after the fault. */
function showCard(fault: Fault, afterMs: number, rewoundCount = 0): string {
  const [tracker, troubles] = [new GroupStatusTracker(), new GroupTroubles()];
  const removal = { kind: 'group.memberRemoved', groupId: 'billing', memberId: 'one', reason: 'it left' } as const;
  const origin = { id: 'broker-1:1', source: 'broker-1', sequence: 1, wallMs: 0, cause: null } as const;
  let card = '';
  for (let nowMs = 0; nowMs <= faultMs + afterMs; nowMs += 1000) {
    const current = nowMs > faultMs ? fault : 'none';
    const commitMs = nowMs - (nowMs % 5000);
    const lastCommitMs = current === 'long poll' ? Math.min(commitMs, 2 * faultMs) : commitMs;
    const readSince = current === 'slow' || current === 'long poll' ? (lastCommitMs - faultMs) / 250 : 0;
    const committedOffset = current === 'none' ? commitMs / 50 : faultMs / 50 - rewoundCount + readSince;
    const lag = nowMs / 50 - committedOffset;
    const isGone = current === 'crash' || current === 'repeated crash' || current === 'disconnect';
    const hasExpired = current === 'expired crash' && nowMs >= faultMs + 70_000;
    const hasLeft = current === 'leave' || hasExpired;
    const member = { memberId: 'one', clientId: 'app', host: '', partitionCount: 1 };
    const offsets = { committedOffset, logEndOffset: nowMs / 50, lag };
    const group: GroupView = {
      groupId: 'billing',
      protocolType: 'consumer',
      state: hasLeft ? 'Empty' : 'Stable',
      generation: 1,
      coordinator: 1,
      members: hasLeft ? [] : [{ ...member, ...(isGone && { disconnectedMs: faultMs }) }],
      partitions: [{ topic: 'orders', partition: 0, memberId: hasLeft ? null : 'one', ...offsets }],
      totalLag: lag,
      unattendedLag: hasLeft ? 'recent' : undefined,
    };
    const { status, judgment } = tracker.observe(group, nowMs, {
      lookUp: () => ({ kind: 'record', offset: committedOffset, timestamp: 0, batchMaxTimestamp: 0 }),
    });
    const expiry = { monotonicMs: faultMs + 70_000, entry: { ...removal, expiredSessionMs: 10_000 } };
    const events: JournalEvent[] = hasLeft
      ? [{ ...origin, monotonicMs: faultMs, entry: removal, ...(hasExpired && expiry) }]
      : [];
    const crashesMs = current === 'repeated crash' ? [faultMs, faultMs + 8000, faultMs + 16_000] : [faultMs];
    const listExitsMs = () => (current.endsWith('crash') ? crashesMs.filter((atMs) => atMs <= nowMs) : []);
    const trouble = troubles.observe(
      { ...group, status, judgment },
      { nowMs, wait: tracker.longestWait, events, listExitsMs },
    );
    card = trouble === undefined ? `${status}` : describeGroupTrouble(trouble, nowMs).text;
  }
  return card;
}

test.each([
  ['none', 29_000, 'caught-up'],
  ['hang', 12_000, 'No commit for 11 s'],
  ['hang', 29_000, 'No commit for 28 s'],
  ['slow', 30_000, 'Reads 4/s of 20/s'],
  ['long poll', 50_000, 'Slow, last commit 20 s ago'],
  ['crash', 31_000, 'Exited 31 s ago'],
  ['unnoticed crash', 12_000, 'Exited 12 s ago'],
  ['repeated crash', 31_000, 'Exited 3 times, last 15 s ago'],
  ['expired crash', 85_000, 'Exited 1 m ago'],
  ['disconnect', 31_000, 'Disconnected 31 s ago'],
  ['leave', 31_000, 'Left 31 s ago'],
] as const)('after the fault "%s" and %i ms, the card says "%s"', (fault, afterMs, card) => {
  expect(showCard(fault, afterMs)).toBe(card);
});

test.each([
  ['hang', 'No commit for 28 s'],
  ['crash', 'Exited 29 s ago'],
  ['leave', 'Left 29 s ago'],
] as const)('a rewound offset does not hide the fault "%s"', (fault, card) => {
  expect(showCard(fault, 29_000, 100)).toBe(card);
});
