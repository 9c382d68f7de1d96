import { expect, it } from 'vitest';
import { planOffsetReset, type PartitionOffsetsForReset } from './offset-reset.ts';

const partition: PartitionOffsetsForReset = {
  topic: 'orders',
  partition: 0,
  committed: 50,
  logStartOffset: 10,
  logEndOffset: 80,
  atTime: 60,
};
const plan = (target: Parameters<typeof planOffsetReset>[1], offsets: Partial<PartitionOffsetsForReset> = {}) => {
  const [row] = planOffsetReset([{ ...partition, ...offsets }], target, null).rows;
  return [row?.after, row?.skipped, row?.readAgain];
};

it('a reset plan counts the records that are skipped or consumed again, for each kind of target', () => {
  expect(plan({ to: 'earliest' })).toEqual([10, 0, 40]);
  expect(plan({ to: 'latest' })).toEqual([80, 30, 0]);
  expect(plan({ to: 'offset', offset: 55 })).toEqual([55, 5, 0]);
  expect(plan({ to: 'shift', by: -7 })).toEqual([43, 0, 7]);
  expect(plan({ to: 'timestamp', timestampMs: 1 })).toEqual([60, 10, 0]);
});

it('out-of-range offsets are clamped to the log, as in kafka-consumer-groups', () => {
  expect(plan({ to: 'offset', offset: 3 })).toEqual([10, 0, 40]);
  expect(plan({ to: 'shift', by: 1000 })).toEqual([80, 30, 0]);
  expect(plan({ to: 'duration', durationMs: 5 }, { atTime: null })).toEqual([80, 30, 0]);
});

it('a reset plan excludes deleted records from its counts of skipped and reconsumed records', () => {
  expect(plan({ to: 'latest' }, { committed: 4 })).toEqual([80, 70, 0]);
  expect(plan({ to: 'earliest' }, { committed: 4 })).toEqual([10, 0, 0]);
});

it('a reset plan counts the skipped records of a partition without a committed offset from the log start', () => {
  expect(plan({ to: 'latest' }, { committed: null })).toEqual([80, 70, 0]);
  expect(plan({ to: 'earliest' }, { committed: null })).toEqual([10, 0, 0]);
});

it('a reset plan does not count offsets beyond the log end as reconsumed', () => {
  expect(plan({ to: 'earliest' }, { committed: 1000 })).toEqual([10, 0, 70]);
  expect(plan({ to: 'latest' }, { committed: 1000 })).toEqual([80, 0, 0]);
});

it.each([1, -1])('a shift by %i is refused for a partition without a committed offset', (by) => {
  expect(() => plan({ to: 'shift', by }, { committed: null })).toThrow("orders-0 can't be shifted");
});
