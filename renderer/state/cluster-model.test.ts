import { expect, test } from 'vitest';
import { packPartitionMetrics } from '../../main/contract/partition-metrics.ts';
import { maxRetainedJournalEvents } from '../../main/contract/views.ts';
import { ownedByDrill } from '../../main/contract/ownership.test-kit.ts';
import { buildClusterModel, applyDelta } from './cluster-model.ts';
import {
  buildTestJournalEvent,
  buildTestPartitionView,
  buildTestTopicView,
  buildTestClusterView,
} from './fixtures.test-data.ts';

test('sorts partitions by number and lists user topics first', () => {
  const names = ['drill-payments', 'lab-compaction', 'orders', 'drill-bits'];
  const topics = [
    buildTestTopicView('__consumer_offsets', 1, true),
    ...names.map((name) => buildTestTopicView(name, 1)),
  ];
  const owned = [ownedByDrill('topic', 'payments'), { kind: 'topic', name: 'lab-compaction', owner: 'lab' } as const];
  const model = applyDelta(buildClusterModel(buildTestClusterView({ topics })), { number: 1, cluster: { owned } });
  expect(model.topics.map((topic) => topic.topic)).toEqual([
    'drill-bits',
    'orders',
    'drill-payments',
    'lab-compaction',
    '__consumer_offsets',
  ]);
  expect(model.partitions.get('orders')?.map((partition) => partition.partition)).toEqual([0, 1]);
});

test('reuses the objects that a delta does not change', () => {
  const before = buildClusterModel(
    buildTestClusterView({
      topics: [buildTestTopicView('orders', 2), buildTestTopicView('payments', 1)],
      partitions: [
        buildTestPartitionView('orders', 0),
        buildTestPartitionView('orders', 1),
        buildTestPartitionView('payments', 0),
      ],
    }),
  );
  const after = applyDelta(before, {
    number: 1,
    partitions: [buildTestPartitionView('orders', 1, { leader: 2, leaderEpoch: 1 })],
  });
  expect(after.partitions.get('orders')?.[1]?.leader).toBe(2);
  expect(after.partitions.get('orders')?.[0]).toBe(before.partitions.get('orders')?.[0]);
  expect(after.partitions.get('payments')).toBe(before.partitions.get('payments'));
  expect(after.topics).toBe(before.topics);
  expect(after.events).toBe(before.events);
});

test("applies a partition's metrics update only to that partition, and ignores unknown topics", () => {
  const before = buildClusterModel(buildTestClusterView());
  const moved = buildTestPartitionView('orders', 1, {
    logEndOffset: 120,
    highWatermark: 110,
    messagesInPerSecond: 4.26,
  });
  const after = applyDelta(before, {
    number: 1,
    figures: [
      { topic: 'orders', partitions: [[1, packPartitionMetrics(moved)]] },
      { topic: 'gone', partitions: [[0, []]] },
    ],
  });
  expect(after.partitions.get('orders')?.[1]).toEqual({ ...moved, messagesInPerSecond: 4.3 });
  expect(after.partitions.get('orders')?.[0]).toBe(before.partitions.get('orders')?.[0]);
  expect(after.partitions.has('gone')).toBe(false);
});

test('does not mutate the previous model', () => {
  const before = buildClusterModel(buildTestClusterView());
  applyDelta(before, {
    number: 1,
    partitions: [buildTestPartitionView('orders', 0, { leader: 3 })],
    cluster: { state: 'degraded' },
  });
  expect(before.partitions.get('orders')?.[0]?.leader).toBe(1);
  expect(before.facts.state).toBe('ready');
});

test('removes the partitions of a removed topic', () => {
  const model = applyDelta(buildClusterModel(buildTestClusterView()), { number: 1, removedTopics: ['orders'] });
  expect(model.topics).toEqual([]);
  expect(model.partitions.has('orders')).toBe(false);
});

test('keeps only the new partitions of a topic that is deleted and recreated in one delta', () => {
  const model = applyDelta(buildClusterModel(buildTestClusterView()), {
    number: 1,
    removedTopics: ['orders'],
    topics: [buildTestTopicView('orders', 1)],
    partitions: [buildTestPartitionView('orders', 0, { leader: 3 })],
  });
  expect(model.topics.map((topic) => topic.partitionCount)).toEqual([1]);
  expect(model.partitions.get('orders')?.map((partition) => partition.leader)).toEqual([3]);
});

test('applyDelta removes a partition whose topic name contains dashes', () => {
  const model = applyDelta(
    buildClusterModel(
      buildTestClusterView({
        topics: [buildTestTopicView('a-1', 2)],
        partitions: [buildTestPartitionView('a-1', 0), buildTestPartitionView('a-1', 1)],
      }),
    ),
    { number: 1, removedPartitions: ['a-1-0'] },
  );
  expect(model.partitions.get('a-1')?.map((partition) => partition.partition)).toEqual([1]);
});

test('sorts partitions that arrive out of order', () => {
  const model = applyDelta(buildClusterModel(buildTestClusterView({ topics: [], partitions: [] })), {
    number: 1,
    partitions: [buildTestPartitionView('x', 2), buildTestPartitionView('x', 0), buildTestPartitionView('x', 1)],
  });
  expect(model.partitions.get('x')?.map((partition) => partition.partition)).toEqual([0, 1, 2]);
});

test('drops the oldest event when the event limit is exceeded', () => {
  const events = Array.from({ length: maxRetainedJournalEvents }, (_, index) =>
    buildTestJournalEvent(index, index, { kind: 'cluster.ready', readyMs: 1 }),
  );
  const model = applyDelta(buildClusterModel(buildTestClusterView({ events })), {
    number: 1,
    events: [
      buildTestJournalEvent(maxRetainedJournalEvents, maxRetainedJournalEvents, { kind: 'cluster.ready', readyMs: 2 }),
    ],
  });
  expect(model.events).toHaveLength(maxRetainedJournalEvents);
  expect(model.events[0]?.sequence).toBe(1);
  expect(model.events.at(-1)?.sequence).toBe(maxRetainedJournalEvents);
});

test('merges events from several processes in time order', () => {
  const ready = { kind: 'cluster.ready', readyMs: 1 } as const;
  const model = buildClusterModel(
    buildTestClusterView({
      events: [buildTestJournalEvent(1, 100, ready, 'broker-1'), buildTestJournalEvent(2, 300, ready, 'broker-1')],
    }),
  );
  const after = applyDelta(model, {
    number: 1,
    events: [buildTestJournalEvent(1, 200, ready, 'broker-2'), buildTestJournalEvent(2, 400, ready, 'broker-2')],
  });
  expect(after.events.map((event) => event.wallMs)).toEqual([100, 200, 300, 400]);
});
