import { expect, test } from 'vitest';
import { buildBatch } from './batch-builder.ts';
import { RecordsError } from './errors.ts';
import { iterateBatches, forEachBatch, incrementSequence, RecordBatch, sizeOfCompleteBatch } from './record-batch.ts';
import { readBatchRecords } from './record.ts';

const record = { key: Buffer.from('k'), value: Buffer.from('v'), timestamp: 1000 };

function threeBatches(): Buffer {
  return Buffer.concat([0, 1, 2].map((baseOffset) => buildBatch({ baseOffset }, [record])));
}

test('forEachBatch skips a truncated last batch and returns its start position', () => {
  const buffer = threeBatches();
  const size = buffer.length / 3;
  for (let end = 2 * size; end < 3 * size; end++) {
    const offsets: number[] = [];
    expect(forEachBatch(buffer, (batch) => void offsets.push(batch.baseOffset), 0, end)).toBe(2 * size);
    expect(offsets).toEqual([0, 1]);
  }
  expect([...iterateBatches(buffer)].map((batch) => batch.position)).toEqual([0, size, 2 * size]);
});

test('forEachBatch stops after the batch for which the visitor returns false', () => {
  const buffer = threeBatches();
  expect(forEachBatch(buffer, (batch) => batch.baseOffset < 1)).toBe((buffer.length / 3) * 2);
});

test('sizeOfCompleteBatch reports an invalid magic or length as corruption, not truncation', () => {
  const buffer = threeBatches();
  buffer.writeInt8(3, 16);
  expect(() => sizeOfCompleteBatch(buffer, 0)).toThrow(RecordsError);
  buffer.writeInt8(2, 16);
  buffer.writeInt32BE(-7, 8);
  expect(() => sizeOfCompleteBatch(buffer, 0)).toThrow('Record size -7 is less than the minimum record overhead (14)');
});

test('setting the offsets and the leader epoch keeps the checksum valid', () => {
  const batch = new RecordBatch(buildBatch({}, [record, record]));
  batch.setLastOffset(2 ** 40 + 1);
  batch.setPartitionLeaderEpoch(7);
  expect([batch.baseOffset, batch.lastOffset, batch.partitionLeaderEpoch]).toEqual([2 ** 40, 2 ** 40 + 1, 7]);
  batch.ensureValid();
});

test('setting the log append time updates the checksum and applies to every record', () => {
  const batch = new RecordBatch(buildBatch({}, [record, { ...record, timestamp: 2000 }]));
  batch.setMaxTimestamp('LogAppendTime', 5000);
  batch.ensureValid();
  expect([...readBatchRecords(batch)].map((each) => each.timestamp)).toEqual([5000, 5000]);
});

test('setMaxTimestamp leaves the batch unchanged if the type and value already match', () => {
  const bytes = buildBatch({}, [record]);
  bytes.writeInt16BE(0x4000, 21);
  const batch = new RecordBatch(bytes);
  batch.updateChecksum();
  const before = Buffer.from(bytes);
  batch.setMaxTimestamp('CreateTime', 1000);
  expect(bytes.equals(before)).toBe(true);
});

test('sequences wrap to 0 after 2^31 − 1', () => {
  expect(incrementSequence(0x7fff_ffff, 1)).toBe(0);
  expect(incrementSequence(0x7fff_fffe, 1)).toBe(0x7fff_ffff);
  const batch = new RecordBatch(
    buildBatch({ producerId: 1, producerEpoch: 0, baseSequence: 0x7fff_ffff }, [record, record]),
  );
  expect(batch.lastSequence).toBe(0);
});
