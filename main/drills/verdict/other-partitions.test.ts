import { expect, test } from 'vitest';
import type { ClientOutage } from '../../contract/drill-views.ts';
import { explainOtherPartitions } from './other-partitions.ts';

const gapOf = (partition: number, toMs = 5000): ClientOutage => ({
  client: 'shop',
  kind: 'writes',
  partition: `pay-${partition}`,
  fromMs: 0,
  toMs,
});
const failover = (partition: number): string =>
  `Partition pay-${partition} had no working leader until broker ${partition + 1} took over.`;

function explain(causes: readonly (string | false)[], gaps = causes.map((_, index) => gapOf(index))): string {
  return explainOtherPartitions(gapOf(0), gaps, ({ partition }) => [causes[Number(partition.at(-1))] ?? false]);
}

test('partitions that paused for the same reason need no further sentence', () => {
  expect(explain([failover(0), failover(1), failover(2)])).toBe('');
});

test('a partition that paused together with the first for another reason gets its own cause', () => {
  const refusal = 'The leader refused writes.';
  expect(explain([failover(0), refusal, refusal])).toBe(
    'On pay-1, the leader refused writes. The cause was similar on pay-2.',
  );
  expect(explain([refusal, failover(1)])).toBe(failover(1));
  expect(explain([failover(0), false])).toBe('The run shows no cause for the pause on pay-1.');
});

test('a much shorter pause is not explained, because the result does not count its partition', () => {
  expect(explain([failover(0), false], [gapOf(0), gapOf(1, 1000)])).toBe('');
});
