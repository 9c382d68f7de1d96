import { expect, test } from 'vitest';
import { defaultOffsetMapLimits, OffsetMap } from './offset-map.ts';

const keyOf = (index: number): Buffer => Buffer.from(String(index).padStart(36, '0'));

test('a buffer holds as many keys as in Kafka, and a full map still updates them', () => {
  const map = new OffsetMap({ bytesMax: 240_000, loadFactor: 0.9 }, 1_000_000, 1);
  let count = 0;
  while (map.put(keyOf(count), count)) count++;
  expect([count, map.latestOffset, map.sizeBytes]).toEqual([9000, 8999, 240_000]);
  expect(Array.from({ length: count }).every((_, index) => map.get(keyOf(index)) === index)).toBe(true);
  expect([map.put(keyOf(5), 2 ** 40), map.get(keyOf(5)), map.get(keyOf(count))]).toEqual([true, 2 ** 40, -1]);
});

test('a small pass allocates only the slots that it can use', () => {
  expect(new OffsetMap(defaultOffsetMapLimits, 100, 1).sizeBytes).toBe(3000);
});

test('keys that differ in one bit or only in their length are distinct', () => {
  const keys: Buffer[] = [];
  for (let length = 0; length <= 40; length++) {
    keys.push(Buffer.alloc(length));
    for (let bit = 0; bit < length * 8; bit++)
      keys.push(Buffer.alloc(length).fill(1 << (bit % 8), bit >> 3, (bit >> 3) + 1));
  }
  const map = new OffsetMap(defaultOffsetMapLimits, keys.length, 0);
  keys.forEach((key, offset) => map.put(key, offset));
  expect(keys.map((key) => map.get(key))).toEqual([...keys.keys()]);
});
