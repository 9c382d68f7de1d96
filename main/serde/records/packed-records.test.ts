import { expect, it } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { type RecordToProduce, RecordPacker, unpackRecords } from './packed-records.ts';
import { randomRecord } from './records.test-data.ts';

function recordsOf(seed: number): readonly RecordToProduce[] {
  const random = seededRandom(seed, 'packed records');
  return Array.from({ length: 1 + random.below(60) }, () => {
    const { partition, timestamp, key, value, headers } = randomRecord(random);
    const hasPartition = random.below(2) === 0;
    return {
      partition: hasPartition ? partition : null,
      timestamp: hasPartition ? timestamp : null,
      key,
      value,
      headers,
    };
  });
}

it.each([1, 2, 3, 4, 5])('round-trips consecutive batches of random records (seed %i)', (seed) => {
  const packer = new RecordPacker();
  for (const records of [recordsOf(seed), recordsOf(seed + 100)]) {
    for (const record of records) packer.add(record);
    expect(packer.count).toBe(records.length);
    expect(unpackRecords(packer.take())).toEqual(records);
  }
  expect(unpackRecords(packer.take())).toEqual([]);
});

it('rejects truncated bytes and invalid lengths', () => {
  const packer = new RecordPacker();
  const long = { partition: 1, timestamp: 5, key: new Uint8Array(70_000).fill(7), value: null };
  packer.add({ ...long, headers: [{ key: 'h', value: Uint8Array.of(1) }] });
  const packedBytes = packer.take().slice();
  expect(unpackRecords(packedBytes)).toHaveLength(1);
  for (const length of [1, 4, 12, 13, 16, 17, 69_999, packedBytes.length - 1]) {
    expect(() => unpackRecords(packedBytes.subarray(0, length)), `${length}`).toThrow(RangeError);
  }
  const corrupted = packedBytes.slice();
  new DataView(corrupted.buffer).setInt32(13, -2);
  expect(() => unpackRecords(corrupted)).toThrow(RangeError);
});

it.each([[['a', '', 'some text', '\0']], [['a', 'é🌊', '\ud800']], [['ends in é']], [['x'.repeat(70_000)]], [[]]])(
  'packs texts like records that have only a value (%#)',
  (texts: readonly string[]) => {
    const [bulk, single] = [new RecordPacker(), new RecordPacker()];
    bulk.addTextValues(texts);
    bulk.addTextValues(texts);
    for (const text of [...texts, ...texts])
      single.add({ partition: null, timestamp: null, key: null, value: new TextEncoder().encode(text), headers: [] });
    expect(bulk.count).toBe(single.count);
    expect(bulk.take().toHex()).toBe(single.take().toHex());
  },
);
