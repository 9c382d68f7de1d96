import { expect, test } from 'vitest';
import { ErrorCode } from '../protocol/errors.ts';
import { buildBatch } from './batch-builder.ts';
import { buildEndTransactionMarker, readControlRecord, readEndTransactionMarker } from './control-records.ts';
import { RecordsError } from './errors.ts';
import { RecordBatch } from './record-batch.ts';

const marker = { baseOffset: 4, partitionLeaderEpoch: 2, timestampMs: 9, producerId: 77, producerEpoch: 3 };

test('round-trips the producer, type and coordinator epoch of a transaction marker', () => {
  const batch = new RecordBatch(buildEndTransactionMarker({ ...marker, type: 'ABORT', coordinatorEpoch: 5 }));
  expect([batch.isControl, batch.isTransactional, batch.producerId, batch.baseSequence]).toEqual([true, true, 77, -1]);
  expect(readEndTransactionMarker(batch)).toEqual({ type: 'ABORT', coordinatorEpoch: 5 });
});

test('readEndTransactionMarker returns null for a data batch', () => {
  const batch = new RecordBatch(buildBatch({ isTransactional: true }, [{ key: null, value: null, timestamp: 0 }]));
  expect(readEndTransactionMarker(batch)).toBeNull();
});

test('reads an unknown control type as UNKNOWN instead of rejecting it', () => {
  expect(readControlRecord({ key: Buffer.from('00000063', 'hex'), value: null })).toEqual({ type: 'UNKNOWN', id: 99 });
});

test.each([
  ['0000007a', 'UNKNOWN'],
  ['00000002', 'LEADER_CHANGE'],
])('readEndTransactionMarker rejects the control record key %s, using Kafka’s error message', (key, name) => {
  const record = { key: Buffer.from(key, 'hex'), value: Buffer.from('junk'), timestamp: 9 };
  const batch = new RecordBatch(buildBatch({ producerId: 77, isTransactional: true, isControl: true }, [record]));
  const message = `Invalid control record type for end transaction marker ${name}`;
  expect(() => readEndTransactionMarker(batch)).toThrow(new RecordsError(ErrorCode.INVALID_RECORD, message));
});

test('accepts trailing bytes in a newer version of a transaction marker', () => {
  const value = Buffer.from('00010000000dffff', 'hex');
  expect(readControlRecord({ key: Buffer.from('00000001', 'hex'), value })).toMatchObject({ coordinatorEpoch: 13 });
});

test.each([
  ['', '00000000000d'],
  ['0000', '00000000000d'],
  ['ffff0001', '00000000000d'],
  ['00000001', '0000'],
  ['00000001', 'ffff0000000d'],
  ['00000002', ''],
  ['00000002', '000000'],
  ['00000003', 'ffff'],
  ['00000006', '0000ff'],
])('throws RecordsError for a malformed control record with key %s and value %s', (key, value) => {
  const record = { key: Buffer.from(key, 'hex'), value: Buffer.from(value, 'hex') };
  expect(() => readControlRecord(record)).toThrow(RecordsError);
});
