import { expect, test } from 'vitest';
import { choosePartitionByKey, detectPartitioner, partitioners, type Partitioner } from './key-placement.ts';

const place = (partitioner: Partitioner, count: number, prefix = 'key') =>
  Array.from({ length: count }, (_, index) => {
    const key = Buffer.from(`${prefix}-${index}`);
    return { key, partition: choosePartitionByKey(partitioner, key, 6) };
  });

test.each(partitioners)('20 distinct keys prove %s, and 19 do not, however often they repeat', (partitioner) => {
  expect(detectPartitioner(place(partitioner, 20), 6)).toBe(partitioner);
  expect(detectPartitioner([...place(partitioner, 19), ...place(partitioner, 19)], 6)).toBeUndefined();
});

test('keys prove nothing if they are in one partition, fit two partitioners, or were placed by two', () => {
  const keys = place('crc32', 1000);
  const inOne = keys.filter(({ partition }) => partition === 2);
  const ambiguous = keys.filter(({ key, partition }) => choosePartitionByKey('murmur2', key, 6) === partition);
  const mixed = [...place('crc32', 50), ...place('fnv1a', 50, 'other')];
  for (const sample of [inOne, ambiguous, mixed]) expect(detectPartitioner(sample, 6)).toBeUndefined();
});
