import { expect, test } from 'vitest';
import { buildTestClusterView } from '../../../state/fixtures.test-data.ts';
import { buildClusterModel } from '../../../state/cluster-model.ts';
import type { DrillSample } from '../../../../main/contract/drill-views.ts';
import type { GroupReading, PartitionReading } from '../../../../main/contract/reading-views.ts';
import type { GroupPartitionView, GroupView } from '../../../../main/contract/views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { drawCloseUp } from './close-up.ts';
import { type ConsumerPicture, listRows } from './consumer-picture.ts';
import { buildLiveLagHistory, summarizeLines, summarizeLiveLines } from './lag-curve.ts';
import { layOutMembers } from './member-layout.ts';
import { drawObservedGroup, listGroupsOf } from './observed-consumers.ts';
import { historyCells, listRowCells } from './offset-cells.ts';
import { RecordedConsumers } from './recorded-consumers.ts';

const totals = { consumed: 0, consumedPerSecond: 0, lag: 0, members: 1 };

function record(changes: readonly Partial<PartitionReading>[], mode?: GroupReading['mode']): ConsumerPicture {
  const partitions = changes.map((change, partition) => ({
    partition,
    owner: 'billing-1',
    committed: 100,
    processed: 100,
    fetched: 100,
    end: 100,
    ...change,
  }));
  const reading = { topic: 'orders', members: [], partitions, ...(mode && { mode }) };
  const sample: DrillSample = { atMs: 0, producers: {}, groups: { billing: { ...totals, reading } } };
  return assertDefined(new RecordedConsumers([sample]).at(0, 'orders')[0], 'a picture');
}

function groupOf(change: Partial<GroupPartitionView>): GroupView {
  return {
    groupId: 'billing',
    protocolType: 'consumer',
    state: 'Empty',
    generation: null,
    coordinator: 1,
    members: [],
    totalLag: null,
    partitions: [
      { topic: 'orders', partition: 0, committedOffset: 100, logEndOffset: 130, lag: 30, memberId: null, ...change },
    ],
  };
}

function observe(change: Partial<GroupPartitionView>, members: GroupView['members'] = []): ConsumerPicture {
  return drawObservedGroup({ ...groupOf(change), members }, 'orders', {
    partitions: new Map(),
    facts: { monotonicMs: 5000 },
  });
}

/** Returns the cells of ten records each, from the last one before the committed offset. */
const cellsOf = (picture: ConsumerPicture): string =>
  listRows(picture)
    .flatMap((row) => listRowCells(row, historyCells + 4, 10).slice(historyCells - 1))
    .join(' ');

test('a row shows the processed, fetched and waiting records after the committed offset', () => {
  expect(cellsOf(record([{ processed: 110, fetched: 120, end: 121 }]))).toBe(
    'committed processed fetched waiting empty',
  );
});

test('records that were committed before they were processed are drawn as fetched', () => {
  expect(cellsOf(record([{ processed: 50 }]))).toBe('fetched empty empty empty empty');
});

test('a connected cluster shows no fetched or waiting records, and no lag without a commit', () => {
  expect(cellsOf(observe({}))).toBe('committed uncommitted uncommitted uncommitted empty');
  expect(cellsOf(observe({ committedOffset: null, lag: null }))).toBe('empty empty empty empty empty');
});

test('a partition stays with its disconnected consumer, and marks the repeated fetch', () => {
  const lastOwner = { memberId: 'a', clientId: 'renderer', disconnectedMs: 3000 };
  const picture = observe({ lastOwner, fetchedOffset: 120, repeatedFetch: { offset: 100, count: 7 } });
  expect(picture.members).toMatchObject([
    { name: 'renderer', isAbsent: true, status: { text: 'disconnected 2 s ago' } },
  ]);
  expect(cellsOf(picture)).toBe('committed stuck fetched waiting empty');
});

test('records that are newer than the report of the fetches are not drawn as waiting', () => {
  const [row] = listRows(observe({ fetchedOffset: 110 }));
  const cells = row && listRowCells({ ...row, recentFrom: 120 }, historyCells + 3, 10).slice(historyCells);
  expect(cells).toEqual(['fetched', 'waiting', 'uncommitted']);
});

test('partitions without an owner come first', () => {
  expect(record([{}, { owner: null }]).members.map(({ name }) => name)).toEqual(['No owner', 'billing-1']);
});

test('a wide topic folds its healthy partitions and keeps the lagging one', () => {
  const picture = record(
    Array.from({ length: 200 }, (_, index) => ({ owner: `billing-${index % 10}`, end: index === 177 ? 9000 : 101 })),
  );
  const { rows, folds, cards } = layOutMembers(picture, 24, false);
  expect(cards[0]?.member.name).toBe('billing-7');
  expect(rows.map(({ row }) => row.partition)).toEqual([7, 17, 177]);
  expect(folds.flatMap((fold) => fold.rows)).toHaveLength(197);
  expect(layOutMembers(picture, 24, true).rows).toHaveLength(200);
});

test('the gap in a copier’s output lies below the records that it skipped', () => {
  const copies = [
    { from: 0, to: 40, kind: 'once' },
    { from: 45, to: 100, kind: 'once' },
  ] as const;
  expect(drawCloseUp(record([{}, { skipped: [{ from: 40, to: 45 }], copies }], 'at-most-once'), 30)).toMatchObject({
    partition: 1,
    figure: { text: '5 missing' },
    inputMark: { from: 10, to: 15 },
    output: { mark: { from: 10, to: 10, text: 'no copy of offsets 40 to 44' } },
  });
});

test('a copier with a failed write is not reported as copying each record once', () => {
  const picture = record([{ copies: [{ from: 0, to: 100, kind: 'once' }], hasUnknownCopies: true }], 'at-least-once');
  expect(drawCloseUp(picture, 30)?.figure.text).toBe('A write failed');
});

test('a run that was saved without readings has no recorded consumers', () => {
  expect(new RecordedConsumers([{ atMs: 0, producers: {}, groups: { billing: totals } }]).has('orders')).toBe(false);
});

test('the lag curve names the partitions that stand out, and an unknown lag makes the sum unknown', () => {
  const lines = [
    [1, 1],
    [2, null],
    [5, 900],
    [3, 3],
  ].map((values, index) => ({ label: `P${index}`, values }));
  expect(summarizeLines(lines)).toEqual([
    { label: 'P2', values: [5, 900] },
    { label: 'Others', isRest: true, values: [6, null] },
  ]);
});

test('the live lag curve ends on the current lag, and not on that of the newest sample', () => {
  const samples = [10, 20].map((lag) => ({ wallMs: lag * 100, lag, partitionLags: { 'orders-0': lag } }));
  const group = { ...groupOf({ lag: 26 }), totalLag: 26 };
  expect(buildLiveLagHistory(samples, group, 'orders').lines).toEqual([{ label: 'P0', values: [10, 26] }]);
  expect(buildLiveLagHistory(samples, group, 'audit').lines).toEqual([{ label: 'Group', values: [10, 26] }]);
});

test('members with one client id have distinct names, and only the disconnected one is marked', () => {
  const client = { clientId: 'rdkafka', host: '' };
  const { members } = observe({ memberId: 'a' }, [
    { ...client, memberId: 'a', partitionCount: 1, disconnectedMs: 3000 },
    { ...client, memberId: 'b', partitionCount: 0 },
  ]);
  expect(members).toMatchObject([
    { name: 'rdkafka a', status: { text: 'disconnected 2 s ago' } },
    { name: 'rdkafka b', isAbsent: false },
  ]);
});

test('the groups in trouble come first', () => {
  const groups = (['caught-up', 'falling-behind', 'stalled'] as const).map((status) => ({ ...groupOf({}), status }));
  expect(listGroupsOf({ ...buildClusterModel(buildTestClusterView()), groups }, 'orders')).toEqual(groups.toReversed());
});

test('a mark states its share of the records of all partitions', () => {
  const picture = record([{ skipped: [{ from: 0, to: 66 }] }, { skipped: [{ from: 0, to: 59 }] }]);
  expect(drawCloseUp(picture, 30)?.inputMark?.text).toBe('offsets 0 to 65 never processed (66 of the 125)');
});

test('a copier’s count is unknown if the run could not confirm it', () => {
  const picture = { ...record([{ skipped: [{ from: 0, to: 50 }] }], 'at-most-once'), isUnconfirmed: true };
  expect(drawCloseUp(picture, 30)).toMatchObject({ figure: { text: 'Unknown' }, caveat: 'unconfirmed: 50 missing' });
});

test('the live lag curve shows a lower bound while a partition has no commit', () => {
  const lines = [4, null, 5].map((lag, index) => ({ label: `P${index}`, values: [null, lag] }));
  expect(summarizeLiveLines(lines, [null, null])).toEqual([{ label: 'At least', values: [null, 9] }]);
  expect(summarizeLiveLines(lines, [null, 9])).toEqual([{ label: 'Group', values: [null, 9] }]);
});

test('a member that is stuck on one partition keeps its other partitions plain, and is not called hung', () => {
  const group = groupOf({ memberId: 'a' });
  const partitions = [0, 1].flatMap((partition) => group.partitions.map((each) => ({ ...each, partition, lag: 3 })));
  const subject = { memberId: 'a', partitions: ['orders-1'], partitionCount: 1, otherPartitionCount: 0 };
  const judgment = { coverage: 'complete', cause: 'no-commit', observedCommits: 'elsewhere', subject } as const;
  const stuck = { ...group, partitions, judgment, status: 'falling-behind' } as const;
  const [member] = drawObservedGroup(stuck, 'orders', buildClusterModel(buildTestClusterView())).members;
  expect(member?.status.text).toBe('partly stuck');
  expect(member?.rows.map(({ isUnaffected }) => isUnaffected)).toEqual([true, undefined]);
});

test('an incomplete lag is not drawn while it falls', () => {
  const lines = [
    { label: 'P0', values: [null, null, null, null] },
    { label: 'P1', values: [2200, 2219, 2100, 2019] },
  ];
  expect(summarizeLiveLines(lines, [null, null, null, null])[0]?.values).toEqual([2200, 2219, null, null]);
});

test('a member is not called hung while an open transaction explains why it does not commit', () => {
  const subject = { memberId: 'a', partitions: ['orders-0'], partitionCount: 1, otherPartitionCount: 0 };
  const judgment = { coverage: 'complete', cause: 'no-commit', subject } as const;
  const group = { ...groupOf({ memberId: 'a' }), judgment, status: 'falling-behind' } as const;
  const label = (each: GroupView) =>
    drawObservedGroup(each, 'orders', buildClusterModel(buildTestClusterView())).members[0]?.status.text;
  expect(label(group)).toBe('may be hung');
  expect(label({ ...group, diagnosis: { cause: 'transaction', sentence: '' } })).toBe('not committing');
  expect(label({ ...group, judgment: { ...judgment, isHeldBack: true } })).toBe('held back');
});

test('the last owner of a partition shows the latest exit of its service', () => {
  const lastOwner = { memberId: 'm', clientId: 'rdkafka', service: 'billing', disconnectedMs: 1000, exitedMs: 1000 };
  const work = { program: null, processIds: [], clients: [], groupIds: [], writtenTopics: [], readTopics: [] };
  const facts = { monotonicMs: 50_000, services: [{ name: 'billing', exitedMs: 34_000, ...work }] };
  const { members } = drawObservedGroup(groupOf({ lastOwner }), 'orders', { partitions: new Map(), facts });
  expect(members[0]?.status?.text).toBe('exited 16 s ago');
});
