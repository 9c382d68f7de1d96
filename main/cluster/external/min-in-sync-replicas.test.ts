import { expect, test, vi } from 'vitest';
import { fetchMinInSyncReplicas } from './min-in-sync-replicas.ts';
import { MissingDataReasons } from './missing-data-reasons.ts';

test.each([
  [500, undefined],
  [501, 'requested for only 500 of 501 under-replicated topics'],
])(
  'looks up min.insync.replicas for at most 500 under-replicated topics (with %i topics, the warning is: %s)',
  async (count, gap) => {
    const partitions = [
      { partition: 0, leader: 1, leaderEpoch: 0, partitionEpoch: 0, replicas: [1, 2], inSyncReplicas: [1] },
    ];
    const names = Array.from({ length: count }, (_, index) => `topic-${index}`);
    const topics = new Map(names.map((topic) => [topic, { topic, topicId: topic, internal: false, partitions }]));
    const gaps = new MissingDataReasons();
    await fetchMinInSyncReplicas({ sendToAny: vi.fn().mockResolvedValue({ results: [] }) }, topics, gaps);
    expect(gaps.get('min.insync.replicas')).toBe(gap);
  },
);
