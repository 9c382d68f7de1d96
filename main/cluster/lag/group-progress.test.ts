import { expect, test } from 'vitest';
import type { GroupStatus, GroupView } from '../../contract/views.ts';
import { OwnCommits } from '../groups/own-commits.ts';
import { MonitoredGroups } from './monitored-groups.ts';

type Offsets = readonly [committed: number, end: number, start?: number];
type Options = {
  readonly hasMembers?: boolean;
  readonly hasUnreadRecord?: boolean | null;
  readonly isRead?: boolean;
  readonly ownCommits?: OwnCommits;
  readonly ownerAt?: (second: number, partition: number) => string;
  /** Returns null while no coordinator lists the group. */
  readonly coordinatorAt?: (second: number) => number | null;
};

/** Observes a simulated group once per second, and returns the status after each observation. */
function observe(seconds: number, offsetsAt: (second: number) => readonly Offsets[], options: Options = {}) {
  const { hasMembers = true, hasUnreadRecord = true, coordinatorAt = () => 1 } = options;
  const found = hasUnreadRecord
    ? ({ kind: 'record', offset: 0, timestamp: 0, batchMaxTimestamp: 0 } as const)
    : ({ kind: 'none', untilOffset: Infinity } as const);
  const lookUp = () => (hasUnreadRecord === null ? null : found);
  const groups = new MonitoredGroups();
  return Array.from({ length: seconds + 1 }, (_, second): GroupStatus | null => {
    const group: GroupView = {
      groupId: 'billing',
      protocolType: 'consumer',
      state: hasMembers ? 'Stable' : 'Empty',
      generation: 1,
      coordinator: coordinatorAt(second) ?? -1,
      members: hasMembers ? [{ memberId: 'a', clientId: 'a', host: '', partitionCount: 1 }] : [],
      partitions: offsetsAt(second).map(([committedOffset, logEndOffset, start = 0], partition) => {
        const lag = logEndOffset - committedOffset;
        const deleted = start > committedOffset ? { deletedUnread: start - committedOffset } : {};
        const memberId = hasMembers ? (options.ownerAt?.(second, partition) ?? 'a') : null;
        return {
          topic: 'orders',
          partition,
          committedOffset,
          logStartOffset: start,
          logEndOffset,
          lag,
          memberId,
          ...deleted,
        };
      }),
      totalLag: null,
    };
    groups.update(group.coordinator < 0 ? [] : [group], second * 1000);
    const progress = groups.get('billing')?.progress;
    const isOwnCommit = options.ownCommits?.take(group);
    return progress?.observe(group, second * 1000, { lookUp, isRead: options.isRead, isOwnCommit }).status ?? null;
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

test('a member whose whole backlog shrinks is not falling behind while one of its partitions gets a small share', () => {
  const endAt = (second: number): number => second * 25 + (second > 20 ? 1000 : 0);
  const backlogCommits = new Map([
    [25, [510, 1481, 1025]],
    [30, [1502, 1528, 1550]],
  ]);
  const statuses = observe(45, (second) =>
    [0, 1, 2].map((partition) => {
      const committed = backlogCommits.get(lastCommit(second))?.[partition] ?? endAt(lastCommit(second));
      return [committed, endAt(second)];
    }),
  );
  expect(statuses).not.toContain('falling-behind');
  expect([statuses[32], statuses[45]]).toEqual(['catching-up', 'caught-up']);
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

test('a group whose rare commits cover the log is caught up from its second commit on', () => {
  const statuses = observe(100, (second) => [[second < 1 ? 0 : 20 + lastCommit(second - 1, 30), 21 + second]]);
  expect(statuses).not.toContain('falling-behind');
  expect(new Set(statuses.slice(31))).toEqual(new Set(['caught-up']));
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

test('two resets in a row are not taken for a consumer that then stops committing', () => {
  const ownCommits = new OwnCommits();
  const offsetsAt = (second: number): Offsets[] => {
    const committedOffset = second < 15 ? 5 : second < 20 ? 8 : 9;
    if (second === 15 || second === 20)
      ownCommits.record('billing', [{ topic: 'orders', partition: 0, committedOffset }]);
    return [[committedOffset, 10 + second]];
  };
  expect(observe(120, offsetsAt, { hasMembers: false, ownCommits }).slice(10)).toEqual(Array(111).fill('stopped'));
  expect(observe(120, offsetsAt, { hasMembers: false })).toContain('falling-behind');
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

test('a group that commits records that it had fetched before Start clean is not rewound', () => {
  const statuses = observe(30, (second) => [
    second < 10 ? [second, 1000] : [second === 10 ? 1000 : second, 1000, 1000],
  ]);
  expect(statuses).not.toContain('rewound');
});

test.each([
  ['has read everything', (second: number) => second - (second % 2)],
  ['commits everything that was written until a moment ago', (second: number) => lastCommit(second, 2) - 1],
])('a rewound group that %s is not rewound again between its commits', (_, committedAt) => {
  const statuses = observe(70, (second) => [[second === 10 ? 0 : Math.max(0, committedAt(second)), second]]);
  expect(statuses[10]).toBe('rewound');
  expect(statuses.slice(20)).not.toContain('rewound');
  expect(statuses.at(-1)).toBe('caught-up');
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

const failover = (from: number, to: number, next = 2): Options => ({
  coordinatorAt: (second) => (second < from ? 1 : second < to ? null : next),
});

test.each([0, 20, 42])('a group that is first seen %i s into a 45 s commit interval never falls behind', (phase) => {
  const statuses = observe(200, (second) => [[lastCommit(second + phase, 45) * 2, (second + phase) * 2 + 1]]);
  expect(new Set(statuses)).toEqual(new Set([null, 'caught-up']));
});

test('a group with 45 s commits does not fall behind if a coordinator change makes it miss one', () => {
  const committed = (second: number) => (lastCommit(second, 45) === 225 ? 180 : lastCommit(second, 45));
  const statuses = observe(400, (second) => [[committed(second) * 2, second * 2 + 1]], failover(190, 200));
  expect(new Set(statuses)).toEqual(new Set([null, 'caught-up']));
  expect(statuses[270]).toBe('caught-up');
});

test('a stalled partition is still stalled after a coordinator change', () => {
  const statuses = observe(
    120,
    (second) => [
      [5, 10],
      [lastCommit(second), second + 1],
    ],
    failover(90, 100),
  );
  expect(new Set(statuses.slice(100))).toEqual(new Set(['stalled']));
});

test('the wait of a healthy group starts again after a time without a coordinator', () => {
  const statuses = observe(200, (second) => [[lastCommit(Math.min(second, 30)), second + 1]], failover(34, 130));
  expect(new Set(statuses.slice(130, 145))).toEqual(new Set([null]));
  expect([statuses.indexOf('falling-behind'), statuses.indexOf('stalled')]).toEqual([145, 190]);
});

test('a group that is deleted and created again does not inherit the earlier offsets', () => {
  const options = { ...failover(10, 20, 1), hasMembers: false };
  expect(observe(30, (second) => [[second < 10 ? 10 : 5, 10]], options)).not.toContain('rewound');
});

test('the new owner of a partition falls behind only after it has had time to commit', () => {
  const statuses = observe(
    90,
    (second) => [
      [lastCommit(second), second + 1],
      [lastCommit(Math.min(second, 30)), second + 1],
    ],
    { ownerAt: (second, partition) => (partition === 1 && second < 43 ? 'killed' : 'a') },
  );
  expect([statuses.indexOf('falling-behind'), statuses.indexOf('stalled')]).toEqual([58, 90]);
});

test('a group whose lag grows after a few commits is not catching up, and restarts do not delay its stall', () => {
  const offsetsAt = (second: number) => [[Math.min(second, 2) * 10, 300 + second * 2]] as const;
  const restarting = observe(70, offsetsAt, { ownerAt: (second) => `member-${Math.floor(second / 3)}` });
  expect([restarting.lastIndexOf('catching-up'), restarting.indexOf('stalled')]).toEqual([2, 62]);
  expect(observe(30, offsetsAt).lastIndexOf('catching-up')).toBe(7);
});

test('a consumer without membership is unknown once its only commit is old, until it commits again', () => {
  const statuses = observe(900, (second) => [[lastCommit(second + 295, 300), second + 300]], {
    hasMembers: false,
    isRead: true,
  });
  expect(statuses[94]).toBe('reading');
  expect(new Set(statuses.slice(95, 305))).toEqual(new Set([null]));
  expect(statuses.slice(305).filter((status) => status !== 'reading' && status !== 'caught-up')).toEqual([]);
});

test('a partition stays stalled while its member recovers from an outage of its other partition', () => {
  const committedAt = (second: number): number => (second >= 90 && second < 115 ? 90 : lastCommit(second)) * 10;
  const statuses = observe(200, (second) => [
    [11, 12 + second],
    [committedAt(second), second * 10],
  ]);
  expect(new Set(statuses.slice(80))).toEqual(new Set(['stalled']));
});
