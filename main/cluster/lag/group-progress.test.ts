import { expect, test } from 'vitest';
import type { GroupStatus, GroupView } from '../../contract/views.ts';
import { GroupStatusTracker } from './group-progress.ts';

type Offsets = readonly [committed: number, end: number, start?: number];
type Options = { readonly hasMembers?: boolean; readonly hasUnreadRecord?: boolean | null; readonly isRead?: boolean };

/** Observes a simulated group once per second, and returns the status after each observation. */
function observe(seconds: number, offsetsAt: (second: number) => readonly Offsets[], options: Options = {}) {
  const { hasMembers = true, hasUnreadRecord = true } = options;
  const found = hasUnreadRecord
    ? ({ kind: 'record', offset: 0, timestamp: 0, batchMaxTimestamp: 0 } as const)
    : ({ kind: 'none', untilOffset: Infinity } as const);
  const lookUp = () => (hasUnreadRecord === null ? null : found);
  const progress = new GroupStatusTracker();
  return Array.from({ length: seconds + 1 }, (_, second): GroupStatus | null => {
    const group: GroupView = {
      groupId: 'billing',
      protocolType: 'consumer',
      state: hasMembers ? 'Stable' : 'Empty',
      generation: 1,
      coordinator: 1,
      members: hasMembers ? [{ memberId: 'a', clientId: 'a', host: '', partitionCount: 1 }] : [],
      partitions: offsetsAt(second).map(([committedOffset, logEndOffset, start = 0], partition) => {
        const lag = logEndOffset - committedOffset;
        const deleted = start > committedOffset ? { deletedUnread: start - committedOffset } : {};
        const memberId = hasMembers ? 'a' : null;
        return { topic: 'orders', partition, committedOffset, logEndOffset, lag, memberId, ...deleted };
      }),
      totalLag: null,
    };
    return progress.observe(group, second * 1000, { lookUp, isRead: options.isRead }).status;
  });
}

const lastCommit = (second: number, interval = 5): number => second - (second % interval);

test('a group that commits every 5 s is reported as caught up despite a lag that is never zero', () => {
  const statuses = observe(120, (second) => [[lastCommit(second) * 100, second * 100 + 20]]);
  expect(new Set(statuses.slice(10))).toEqual(new Set(['caught-up']));
});

test('a group is "catching-up" if the lag shrinks from commit to commit, and "falling-behind" if the lag grows', () => {
  const statusesAt = (rate: number) => observe(60, (second) => [[lastCommit(second) * rate, 50_000 + second * 100]]);
  expect(new Set(statusesAt(150).slice(10))).toEqual(new Set(['catching-up']));
  expect(new Set(statusesAt(50).slice(10))).toEqual(new Set(['falling-behind']));
});

test('the group is reported as stalled when one partition has not advanced for a minute, even if another advances', () => {
  const statuses = observe(60, (second) => [
    [5, 10],
    [second, second],
  ]);
  expect(statuses.indexOf('stalled')).toBe(60);
});

test('the stall timeout starts only when the group has unread records', () => {
  expect(observe(400, (second) => [[5, second < 300 ? 5 : 6]]).indexOf('stalled')).toBe(360);
});

test('a group that commits every two minutes is not reported as stalled once the commit interval is known', () => {
  const statuses = observe(900, (second) => [[lastCommit(second, 120), second + 1]]);
  expect(statuses.slice(120)).not.toContain('stalled');
});

test('a lagging group is reported as caught up once its lag is known to be only transaction markers', () => {
  expect(observe(90, () => [[5, 6]], { hasUnreadRecord: false }).at(-1)).toBe('caught-up');
  expect(observe(90, () => [[5, 6]], { hasUnreadRecord: null }).at(-1)).toBeNull();
});

test("when unread records were deleted, the group's status is null until its next commit", () => {
  const statuses = observe(90, (second) => [[second < 90 ? 100 : 1000, 1000, 1000]], { hasUnreadRecord: false });
  expect(new Set(statuses.slice(0, 90))).toEqual(new Set([null]));
  expect(statuses[90]).toBe('caught-up');
});

test('a group without members is reported as stopped unless offsets are still being committed', () => {
  const options = { hasMembers: false };
  expect(observe(20, () => [[5, 10]], options).indexOf('stopped')).toBe(10);
  expect(observe(20, (second) => [[second < 15 ? 5 : 8, 10]], options).at(-1)).toBe('stopped');
  expect(observe(20, (second) => [[lastCommit(second) * 10, 1000]], options).at(-1)).toBe('catching-up');
});

test('a group has the status "rewound" for a minute after a committed offset decreases', () => {
  const statuses = observe(80, (second) => [[second < 10 ? 1000 : second, 1000]]);
  expect([statuses[9], statuses[10], statuses[69], statuses[70]]).toEqual([
    'caught-up',
    'rewound',
    'rewound',
    'catching-up',
  ]);
});

test('a group that is read without membership is never stopped or stalled between its rare commits', () => {
  const offsetsAt = (second: number) => [[lastCommit(second, 90) * 10, second * 10 + 5]] as const;
  expect(observe(80, offsetsAt, { hasMembers: false })).toContain('stopped');
  const statuses = observe(400, offsetsAt, { hasMembers: false, isRead: true });
  expect(statuses[80]).toBe('reading');
  expect(statuses.filter((status) => status !== 'reading' && status !== 'caught-up')).toEqual([]);
});

test('a busy partition does not hide one that falls behind', () => {
  const statuses = observe(120, (second) => [
    [lastCommit(second) * 200, second * 200],
    [Math.floor(lastCommit(second) / 2), second * 2],
  ]);
  expect(new Set(statuses.slice(15))).toEqual(new Set(['falling-behind']));
});

test('a member that drains one partition at a time is catching up', () => {
  const statuses = observe(430, (second) =>
    [0, 1500, 3000].map((before) => [Math.max(0, Math.min(1500, lastCommit(second) * 10 - before)), 1500]),
  );
  expect(statuses.slice(10).filter((status) => status !== 'catching-up')).toEqual([]);
});
