import { expect, test } from 'vitest';
import { buildTestPartitionView } from '../../state/fixtures.test-data.ts';
import { computeDeletionOffsets, timestampLookupToDeletionOffsets, countRecordsToDelete } from './delete-cuts.ts';

const partitions = [
  buildTestPartitionView('orders', 0, { logStartOffset: 10, highWatermark: 100 }),
  buildTestPartitionView('orders', 1, { logStartOffset: 0, highWatermark: 50 }),
];

test("clamps the offset to each partition's log start offset and high watermark", () => {
  const cuts = computeDeletionOffsets(partitions, 70);
  expect(cuts.map(({ offset }) => offset)).toEqual([70, 50]);
  expect(countRecordsToDelete(cuts, partitions)).toBe(110);
  expect(countRecordsToDelete(computeDeletionOffsets(partitions, 5), partitions)).toBe(5);
  expect(countRecordsToDelete(computeDeletionOffsets(partitions, null), partitions)).toBe(140);
});

test('deleting up to a time keeps records that were written after the offsets were looked up', () => {
  const cuts = timestampLookupToDeletionOffsets(partitions, [
    { partition: 0, offset: 40 },
    { partition: 1, offset: -1 },
  ]);
  const later = partitions.map((one) => ({ ...one, highWatermark: 1000 }));
  expect(cuts.map(({ offset }) => offset)).toEqual([40, 50]);
  expect(countRecordsToDelete(cuts, later)).toBe(80);
});

test('deleting up to a time skips a partition whose offset was not found', () => {
  expect(timestampLookupToDeletionOffsets(partitions, [{ partition: 0, offset: 40 }])).toEqual([
    { partition: 0, offset: 40 },
  ]);
});
