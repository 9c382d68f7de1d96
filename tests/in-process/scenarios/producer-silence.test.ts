// Checks which partitions a result names when a producer stops writing.

import { expect, test } from 'vitest';
import { ProducerGaps } from '../../../main/cluster/live-state/producer-gaps.ts';
import type { ClientResult } from '../../../main/contract/episode-views.ts';
import { none, unknown } from '../../../main/core/interval.ts';
import { describeGaps } from '../../../main/results/episodes/gap-sentences.ts';
import { locateGaps } from '../../../main/results/episodes/producer-pauses.ts';
import { buildFailureTables } from '../../../main/results/words/failure-card.ts';

const failureMs = 1000;
const endMs = 9000;
const accepted = {
  kind: 'accepted',
  connectionId: 0,
  records: 1,
  error: null,
  isFirstError: false,
  ids: null,
} as const;

test.each([
  { obstructed: [2], continued: [0, 1], target: 't-2' },
  { obstructed: [1, 2], continued: [0], target: '2 partitions of t' },
  { obstructed: [2], continued: [], target: 't' },
])('a producer that continues on $continued has not written to $target', ({ obstructed, continued, target }) => {
  const gaps = new ProducerGaps({ clientId: 'shop', topic: 't', instance: 0 }, 0);
  for (let atMs = 0; atMs <= endMs; atMs += 200) {
    const partitions = atMs <= failureMs ? [0, 1, 2] : continued;
    for (const partition of partitions) gaps.add(1, { ...accepted, partition, receivedMs: atMs, atMs }, -Infinity);
  }
  for (const partition of obstructed) gaps.obstruct(partition, failureMs);

  const observations = locateGaps({ gaps: [...gaps.listOpen(endMs)], instances: [] }, failureMs, []);
  const counts = { failed: 0, retried: 0, rejected: none, lost: none, duplicated: none };
  const clients: ClientResult[] = [{ name: 'shop', role: 'producer', pauseMs: unknown, ...counts, ...observations }];
  expect(describeGaps(clients)).toEqual([
    `“shop” has not written to ${target} since the failure; it usually writes every 200 ms.`,
  ]);
  expect(buildFailureTables(clients)[0]?.rows[0]?.detail).toBe(`has not written to ${target} again`);
});
