import { expect, test } from 'vitest';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import type { CompressionType } from '../../wire/records/compression-type.ts';
import { buildEndTransactionMarker } from '../../wire/records/control-records.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { previewCompaction } from './compaction-preview.ts';
import { LogLookupReader } from './log-lookup.ts';
import { PartitionFiles } from './partition-files.ts';
import { SegmentInspector } from './segment-inspector.ts';

const location = { topic: 'orders', partition: 0, brokerId: 1, baseOffset: 0 };

function batchOf(baseOffset: number, values: readonly string[], compression: CompressionType = 'none'): Buffer {
  return buildBatch(
    { baseOffset, partitionLeaderEpoch: 3, compression },
    values.map((value, index) => ({
      key: Buffer.from(`k${index}`),
      value: Buffer.from(value),
      headers: [{ key: 'trace', value: Buffer.from('t1') }],
      timestamp: 1_700_000_000_000 + index,
    })),
  );
}

/** Writes a segment with two batches, and a preallocated index whose only entry points to the second batch. */
function createInspector(tail: Buffer = Buffer.alloc(0)): { inspector: SegmentInspector; second: number } {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = '/node-1/orders-0';
  disk.makeDirectory(directory);
  const first = batchOf(0, ['a', 'b']);
  const write = (name: string, bytes: Uint8Array): void => {
    const file = disk.open(`${directory}/${name}`, 'create');
    file.write(bytes, 0);
    file.close();
  };
  write('00000000000000000000.log', Buffer.concat([first, batchOf(2, ['c', 'd', 'e'], 'gzip'), tail]));
  const index = Buffer.alloc(80);
  index.writeInt32BE(4, 0);
  index.writeInt32BE(first.length, 4);
  write('00000000000000000000.index', index);
  const times = Buffer.alloc(24);
  times.writeBigInt64BE(1_700_000_000_002n, 0);
  times.writeInt32BE(4, 8);
  write('00000000000000000000.timeindex', times);
  write('leader-epoch-checkpoint', Buffer.from('0\n2\n0 0\n3 2\n'));
  disk.writeFileAtomic('/node-1/recovery-point-offset-checkpoint', Buffer.from('0\n1\norders 0 2\n'));
  return { inspector: new SegmentInspector(disk, (id) => [`/node-${id}`]), second: first.length };
}

test("a replica's segments, leader epochs and checkpoints are read from its log directory", () => {
  const { inspector: inspect } = createInspector();
  expect(inspect.replica(location)).toMatchObject({
    problem: null,
    segmentCount: 1,
    epochs: [
      { epoch: 0, startOffset: 0 },
      { epoch: 3, startOffset: 2 },
    ],
    checkpoints: { recoveryPoint: 2, logStartOffset: null },
  });
  expect(inspect.segments(location).segments).toMatchObject([
    { baseOffset: 0, indexEntries: 1, timeIndexEntries: 1, largestTimestamp: 1_700_000_000_002, isActive: true },
  ]);
});

test('an offset is found by an index lookup followed by a batch scan', async () => {
  const { inspector, second } = createInspector();
  const query = { ...location, logStartOffset: 0, withKeys: false };
  const find = (offset: number) => inspector.picture({ ...query, lookup: { offset } });
  expect((await find(4)).detail).toMatchObject({
    offsetIndex: { used: 0 },
    found: { batchesScanned: 1, position: second },
  });
  expect((await find(1)).detail).toMatchObject({
    offsetIndex: { used: -1 },
    found: { batchesScanned: 1, position: 0 },
  });
  expect((await find(5)).miss).toContain('no record at or after offset 5');
  const torn = createInspector(Buffer.from('torn')).inspector;
  expect((await torn.picture({ ...query, lookup: { offset: 5 } })).miss).toContain('too few for a batch');
});

test('batches are listed with their CRC status, and trailing garbage is reported', () => {
  const { inspector: inspect, second } = createInspector(Buffer.from('torn'));
  const page = inspect.batches(location, 0, 10);
  expect(page.batches.map(({ position, crcHolds }) => [position, crcHolds])).toEqual([
    [0, true],
    [second, true],
  ]);
  expect(page.problem).toContain('4 bytes');
  expect(inspect.batches(location, 1, 10).problem).toContain('no batch begins at 1');
});

test('the decoded fields cover the whole batch and each record, with and without compression', async () => {
  const { inspector: inspect, second } = createInspector();
  for (const position of [0, second]) {
    const { fields, list, records, bytes, batch } = await inspect.batch({ ...location, position });
    expect(fields.map((field) => field.from).slice(1)).toEqual(fields.map((field) => field.to).slice(0, -1));
    expect(fields.at(-1)?.to).toBe(batch.bytes);
    const area = Buffer.from(records ?? bytes, 'base64');
    expect(list.at(-1)?.to).toBe(area.length);
    for (const record of list) {
      const { fields: parts } = await inspect.record({ ...location, position }, record.index);
      expect(parts[0]?.from).toBe(record.from);
      expect(parts.at(-1)?.to).toBe(record.to);
      expect(parts.find((part) => part.name === 'value')?.value).toBe(record.value);
    }
  }
});

test('a topic name with path traversal is rejected', () => {
  const { inspector: inspect } = createInspector();
  expect(() => inspect.segments({ ...location, topic: '../node-2/orders' })).toThrow('is not a valid topic name');
});

test('the compaction preview keeps the last record per key, and shows which offset supersedes each older one', async () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = '/node-1/orders-0';
  disk.makeDirectory(directory);
  const put = (baseOffset: number, keys: readonly (string | null)[], value: string | null = 'v'): Buffer =>
    buildBatch(
      { baseOffset },
      keys.map((key) => ({
        key: key === null ? null : Buffer.from(key),
        value: value === null ? null : Buffer.from(value),
        timestamp: 1,
      })),
    );
  disk.writeFileAtomic(
    `${directory}/00000000000000000000.log`,
    Buffer.concat([put(0, ['a', 'b', 'a']), put(3, [null])]),
  );
  disk.writeFileAtomic(`${directory}/00000000000000000004.log`, Buffer.concat([put(4, ['b'], null), put(5, ['c'])]));
  // The active segment is never cleaned, and its records do not supersede older ones yet.
  disk.writeFileAtomic(`${directory}/00000000000000000006.log`, put(6, ['a']));
  disk.writeFileAtomic('/node-1/cleaner-offset-checkpoint', Buffer.from('0\n1\norders 0 4\n'));
  const preview = await new SegmentInspector(disk, (id) => [`/node-${id}`]).compaction(location);
  expect(preview).toMatchObject({
    cleanedTo: 4,
    activeBaseOffset: 6,
    scannedAll: true,
    keys: 3,
    records: 6,
    stay: 3,
    superseded: 2,
    tombstones: 1,
    withoutKey: 1,
  });
  expect(preview.sample.map(({ offset, fate, by }) => `${offset} ${fate} ${by ?? ''}`.trim())).toEqual([
    '0 superseded 2',
    '1 superseded 4',
    '2 stays',
    '3 no key',
    '4 tombstone',
    '5 stays',
  ]);
});

test('the compaction preview drops aborted records, and does not let an aborted record supersede an earlier one', async () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = '/node-1/orders-0';
  disk.makeDirectory(directory);
  const put = (baseOffset: number, isTransactional: boolean): Buffer =>
    buildBatch({ baseOffset, isTransactional, producerId: 9, producerEpoch: 0, baseSequence: baseOffset }, [
      { key: Buffer.from('a'), value: Buffer.from('v'), timestamp: 1 },
    ]);
  const records = [put(0, true), put(1, false), put(2, true), put(3, true)];
  disk.writeFileAtomic(`${directory}/00000000000000000000.log`, Buffer.concat(records));
  // The transaction that began at offset 2 was aborted in the next segment.
  disk.writeFileAtomic(`${directory}/00000000000000000004.log`, Buffer.alloc(0));
  const aborted = Buffer.alloc(34);
  [9n, 2n, 4n, 5n].forEach((value, index) => aborted.writeBigInt64BE(value, 2 + 8 * index));
  disk.writeFileAtomic(`${directory}/00000000000000000004.txnindex`, aborted);
  const preview = await new SegmentInspector(disk, () => ['/node-1']).compaction(location);
  expect(preview).toMatchObject({ records: 4, stay: 1, superseded: 1, aborted: 2 });
  expect(preview.sample.map(({ fate }) => fate)).toEqual(['superseded', 'stays', 'aborted', 'aborted']);
});

test('the compaction preview keeps every record from the segment in which an open transaction starts', () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = '/node-1/orders-0';
  disk.makeDirectory(directory);
  const producer = { producerId: 9, producerEpoch: 0 };
  const transactional = buildBatch({ ...producer, baseOffset: 3, isTransactional: true, baseSequence: 0 }, [
    { key: Buffer.from('k0'), value: Buffer.from('d'), timestamp: 1 },
  ]);
  const files = new PartitionFiles(disk, '/node-1', 'orders', 0);
  disk.writeFileAtomic(files.path(0, 'log'), Buffer.concat([batchOf(0, ['a']), batchOf(1, ['b'])]));
  disk.writeFileAtomic(files.path(2, 'log'), Buffer.concat([batchOf(2, ['c']), transactional]));
  disk.writeFileAtomic(files.path(4, 'log'), Buffer.alloc(0));
  const fates = () => previewCompaction(disk, files, null).sample.map(({ fate }) => fate);
  expect(fates()).toEqual(['superseded', 'stays', 'stays', 'stays']);
  const marker = { ...producer, baseOffset: 4, partitionLeaderEpoch: 3, coordinatorEpoch: 0, timestampMs: 1 };
  disk.writeFileAtomic(files.path(4, 'log'), buildEndTransactionMarker({ ...marker, type: 'COMMIT' }));
  expect(fates()).toEqual(['superseded', 'superseded', 'superseded', 'stays']);
});

test('the compaction preview stops at the byte limit and reports partial counts', () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const directory = '/node-1/orders-0';
  disk.makeDirectory(directory);
  const batches = [batchOf(0, ['a']), batchOf(1, ['b']), batchOf(2, ['c'])];
  disk.writeFileAtomic(`${directory}/00000000000000000000.log`, Buffer.concat(batches));
  disk.writeFileAtomic(`${directory}/00000000000000000003.log`, batchOf(3, ['d']));
  disk.writeFileAtomic(`${directory}/00000000000000000004.log`, batchOf(4, ['e']));
  const files = new PartitionFiles(disk, '/node-1', 'orders', 0);
  const batchBytes = batches[0]?.length ?? 0;
  const preview = (bytesMax: number) => previewCompaction(disk, files, null, bytesMax);
  // The limit cuts off the third batch.
  expect(preview(3 * batchBytes - 1)).toMatchObject({ scannedAll: false, records: 2 });
  expect(preview(3 * batchBytes)).toMatchObject({ scannedAll: false, records: 3 });
  expect(preview(4 * batchBytes)).toMatchObject({ scannedAll: true, records: 4, stay: 1, superseded: 3 });
});

test('topics that differ only in case are kept apart on a case-insensitive disk', () => {
  const world = new SimulatedWorld({ seed: 1 });
  world.disk(1).ignoresCase = true;
  const { disk } = world.runtimeFor(1);
  const inspect = new SegmentInspector(disk, () => ['/node-1']);
  disk.makeDirectory('/node-1/Orders-0');
  expect(() => inspect.segments(location)).toThrow('broker 1 has no directory for orders-0');
  disk.makeDirectory('/node-1/orders-00');
  disk.writeFileAtomic('/node-1/orders-00/00000000000000000000.log', batchOf(0, ['a']));
  expect(inspect.replica(location)).toMatchObject({ directory: '/node-1/orders-00', segmentCount: 1 });
  expect(inspect.replica({ ...location, topic: 'Orders' })).toMatchObject({ segmentCount: 0 });
});

test('batches are marked as indexed beyond the listed index entries', () => {
  const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const batches = Array.from({ length: 21 }, (_, offset) => batchOf(offset, ['a']));
  const index = Buffer.alloc(80);
  for (let entry = 0; entry < 10; entry++) {
    const offset = 2 * (entry + 1);
    index.writeInt32BE(offset, entry * 8);
    index.writeInt32BE(Buffer.concat(batches.slice(0, offset)).length, entry * 8 + 4);
  }
  disk.makeDirectory('/node-1/orders-0');
  disk.writeFileAtomic('/node-1/orders-0/00000000000000000000.log', Buffer.concat(batches));
  disk.writeFileAtomic('/node-1/orders-0/00000000000000000000.index', index);
  const reader = new LogLookupReader(disk, new PartitionFiles(disk, '/node-1', 'orders', 0));
  const { detail } = reader.read({ baseOffset: 0, lookup: null, logStartOffset: 0, withKeys: false });
  const marked = detail?.batches.filter(({ isIndexed }) => isIndexed).map(({ baseOffset }) => baseOffset);
  expect(marked).toEqual([2, 4, 6, 8, 10, 12, 14, 16, 18, 20]);
});
