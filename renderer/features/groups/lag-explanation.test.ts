import { expect, test } from 'vitest';
import type { GroupView } from '../../../main/contract/views.ts';
import { buildHeadline, explainLag, findWaitingRecords } from './group-headline.ts';
import { findHotKey, planKeySample, queryForFirstUnread, withRecentPeak } from './lag-explanation.ts';
import { buildGroupPartitionRows } from './group-rows.ts';
import { listLagWarnings, summarizeLagTimes } from '../../../main/contract/lag-views.ts';

const partitionOf = (lag: number | null, partition = 0, memberId: string | null = null) => {
  return { topic: 'parcels', partition, committedOffset: 5, logEndOffset: null, lag, memberId };
};

/** `owners` has one letter per partition, which names the member that owns it. */
function groupOf(lags: readonly (number | null)[], owners = ''): GroupView {
  return {
    groupId: 'routing',
    state: 'Stable',
    protocolType: 'consumer',
    generation: 1,
    coordinator: 1,
    members: [...new Set(owners)].map((id) => ({ memberId: id, clientId: id, host: '', partitionCount: 1 })),
    partitions: lags.map((lag, index) => partitionOf(lag, index, owners[index] ?? null)),
    totalLag: lags.reduce((sum, lag) => (sum === null || lag === null ? null : sum + lag), 0),
  };
}

const records = (count: number, key: string | null, keyBytes = key?.length ?? 0) =>
  Array.from({ length: count }, () => ({
    key: key && btoa(key),
    keyBytes,
    decoded: { key: key === null ? null : { text: key } },
  }));

test.each([
  [[6, 6, 88], 'aaa', 'Partition 2 holds 88 % of the lag.'],
  [[6, 6, 88], 'aa', 'Partition 2 holds 88 % of the lag, and it is unassigned.'],
  [[null, 0, 88], '', 'Partition 2 holds all of the known lag.'],
  [[30, 30, 30, 4, 3, 3], 'aaabbb', 'The 3 partitions of member a hold 90 % of the lag.'],
  [[40, 30, 30, 0], 'aaaa', 'The lag is spread over 3 partitions, and none of them stands out.'],
  [[55, 45], '', 'The lag is spread over 2 partitions, and the group has no members.'],
  [[1, 1, 1, 0, 0, 0, 0, 0, null], 'aaabbbbbb', 'The known lag is under 10 in every partition.'],
  [[0, 0], 'aa', 'The group has no lag.'],
  [[0, null], 'aa', null],
  [[], '', null],
])('explains the lags %j with the owners "%s"', (lags, owners, sentence) => {
  expect(explainLag(groupOf(lags, owners), null)).toBe(sentence);
});

test('does not blame a partition while the group keeps up', () => {
  expect(
    explainLag(
      { ...groupOf([1, 99], 'aa'), status: 'caught-up', judgment: { coverage: 'complete', cause: 'keeping-up' } },
      null,
    ),
  ).toContain('keep up');
});

test('names a hot key, and states whether all unread records were sampled', () => {
  const sample = [...records(10, 'other'), ...records(80, 'acme'), ...records(10, null)];
  const explain = (isComplete: boolean) => explainLag(groupOf([6, 6, 88]), findHotKey(sample, isComplete));
  expect(explain(true)).toBe('Partition 2 holds 88 % of the lag, and the key acme is 80 % of its unread records.');
  expect(explain(false)).toContain('80 % of a sample of 100 of its unread records');
});

test('the key sample is spread over all unread records', () => {
  const ranges = planKeySample({ ...partitionOf(10_000), logEndOffset: 10_005 }, 1000);
  expect([ranges.length, ranges.at(-1)]).toEqual([20, { from: 9505, to: 10_005, limit: 50 }]);
  expect(planKeySample({ ...partitionOf(85), logEndOffset: 90 }, 1000)).toEqual([{ from: 5, to: 90, limit: 1000 }]);
});

test('finds no hot key among missing keys, truncated keys or very few records', () => {
  for (const sample of [records(50, null), records(50, 'prefix', 900), records(3, 'acme')])
    expect(findHotKey(sample, true)).toBeNull();
});

test('the first unread message is after any records that retention deleted', () => {
  expect(queryForFirstUnread(partitionOf(9, 2), undefined)).toMatchObject({ offset: '5', message: '2-5' });
  expect(queryForFirstUnread({ ...partitionOf(9), logStartOffset: 8 }, undefined)).toMatchObject({ message: '0-8' });
});

test.each([
  [[40, 30, 30], 10, 'The whole group reads 10/s, but 39/s arrive.'],
  [[6, 6, 88], 10, 'The whole group reads 10/s, but 39/s arrive; partition 2 holds 88 % of the lag.'],
  [[6, 6, 88], 38, 'Partition 2 holds 88 % of the lag.'],
  [[6, 6, 88], null, 'Partition 2 holds 88 % of the lag.'],
])('explains the lags %j of a group that reads %s of 39 records per second', (lags, consumedPerSecond, sentence) => {
  expect(explainLag(groupOf(lags, 'aaa'), null, { consumedPerSecond, producedPerSecond: 39 })).toBe(sentence);
});

test('the peak lag includes the samples that are newer than the history', () => {
  const samples = [
    { wallMs: 59_000, lag: 9000 },
    { wallMs: 70_000, lag: 2660 },
    { wallMs: 121_000, lag: 5 },
  ];
  expect(withRecentPeak([{ wallMs: 60_000, lag: 1631, isLowerBound: false }], samples)).toMatchObject([
    { wallMs: 60_000, lag: 2660 },
    { wallMs: 120_000, lag: 5 },
  ]);
});

test('names a topic that no member reads any more, and does not claim that the lag stays low', () => {
  const partitions = [partitionOf(4, 0, 'a'), { ...partitionOf(864), topic: 'orders-v1' }];
  const group: GroupView = { ...groupOf([4], 'a'), partitions, totalLag: 868, status: 'caught-up' };
  expect(listLagWarnings(group)).toEqual([
    "No member reads orders-v1 any more, but the group's old offsets add 864 to its lag.",
  ]);
  expect(explainLag(group, null)).toBe(
    'The group keeps up with the topics that its members read, but the lag of the others does not drain.',
  );
  expect(listLagWarnings({ ...group, state: 'Reconciling' })).toEqual([]);
  expect(listLagWarnings({ ...group, unassignedTopics: ['orders-v1'] })).toEqual([]);
  expect(listLagWarnings(groupOf([4, 5], 'a'))).toEqual([]);
  expect(listLagWarnings(groupOf([4, 5]))).toEqual([]);
});

test('leads with the member that is behind, and lists its partitions after those that no member reads', () => {
  const subject = { memberId: 'b', partitions: ['parcels-1'], partitionCount: 1, otherPartitionCount: 0 };
  const group: GroupView = {
    ...groupOf([900, 40, 0, 0, 0], 'abab'),
    status: 'falling-behind',
    judgment: { coverage: 'complete', cause: 'growing', subject },
  };
  expect(explainLag(group, null)).toBe('It commits, but its lag is not shrinking.');
  expect(buildHeadline(group, 0)).toBe('One member is falling behind on partition 1.');
  expect(buildGroupPartitionRows(group).map(({ partition }) => partition)).toEqual([4, 1, 3, 0, 2]);
});

test('links to the records that a restarting consumer fetches, even if its group lists no partition', () => {
  const subject = { memberId: null, partitions: ['parcels-4', 'parcels-5'], partitionCount: 2, otherPartitionCount: 0 };
  const observation = { clientId: 'rdkafka', count: 7, offset: 5112 };
  const group: GroupView = {
    ...groupOf([]),
    status: 'stalled',
    judgment: { coverage: 'complete', cause: 'restarting', subject, observation },
  };
  expect(buildHeadline(group, 0)).toBe('One consumer is stalled on partitions 4 and 5.');
  expect(explainLag(group, null)).toMatch(/^It fetched the same records and disconnected 7 times/);
  expect(findWaitingRecords(group)).toMatchObject({ topic: 'parcels', partition: 4, committedOffset: 5112 });
});

test('the card of a stopped group names the codec at which its last consumer disconnected', () => {
  const lastFetch = { partition: 'parcels-0', offset: 3, codec: 'snappy' };
  const group: GroupView = {
    ...groupOf([20]),
    status: 'stopped',
    judgment: { coverage: 'complete', cause: 'no-members', lastFetch },
  };
  expect(explainLag(group, null)).toMatch(/\. The last consumer of parcels-0 .* it lacks a library for snappy\.$/);
  const withoutCommits: GroupView = {
    ...group,
    status: null,
    judgment: { coverage: 'complete', cause: 'unknown-lag', lastFetch },
  };
  expect(buildHeadline(withoutCommits, 0)).toBe('The last consumer disconnected without a commit.');
});

test('does not claim that a consumer without membership is reading', () => {
  const group: GroupView = {
    ...groupOf([627]),
    status: 'reading',
    judgment: { coverage: 'complete', cause: 'no-membership' },
  };
  expect(buildHeadline(group, 0)).toBe('A consumer is connected without membership.');
});

test('the warning about missing offsets also counts the partitions without new records', () => {
  const partitions = [8, 7, 7].map((logEndOffset, index) => {
    return { ...partitionOf(null, index, 'a'), committedOffset: null, firstFetchOffset: 7, logEndOffset };
  });
  expect(listLagWarnings({ ...groupOf([], 'a'), partitions })).toEqual([
    'The lag is incomplete: the group has no offset for parcels-0. It also has none for 2 partitions in which no records are waiting.',
  ]);
});

test('a group whose only consumer has crashed is not headed as falling behind', () => {
  const subject = { memberId: null, partitions: ['parcels-0'], partitionCount: 1, otherPartitionCount: 0 };
  const judgment = { coverage: 'complete', cause: 'restarted', subject } as const;
  expect(buildHeadline({ ...groupOf([40]), status: 'falling-behind', judgment }, 0)).toBe('The group has no members.');
});

test('a late commit replaces the headline and the explanation of a caught-up group', () => {
  const group = { ...groupOf([283], 'a'), status: 'caught-up', trouble: { kind: 'lateCommit', sinceMs: 0 } } as const;
  expect(buildHeadline(group, 0)).toBe('Records have waited unusually long for a commit.');
  expect(explainLag(group, null)).toContain('the next one is not overdue yet');
});

test('links to the oldest uncommitted record of a hung consumer, whichever partition has the most lag', () => {
  const subject = { memberId: 'a', partitions: ['parcels-0'], partitionCount: 1, otherPartitionCount: 0 };
  const group: GroupView = {
    ...groupOf([90, 4, 6], 'aaa'),
    status: 'falling-behind',
    judgment: { coverage: 'complete', cause: 'no-commit', subject },
    trouble: { kind: 'noCommit', sinceMs: 0 },
  };
  const rest = { topic: 'parcels', expiresInMs: null, hasSizeLimit: false, problem: null };
  const partitions = [2000, 3000, 1000].map((timestamp, partition) => {
    return { ...rest, partition, oldestUnread: { offset: 5, timestamp }, timeBehindMs: 17_000 - timestamp };
  });
  expect(findWaitingRecords(group, summarizeLagTimes(group, partitions))).toMatchObject({ partition: 2 });
});
