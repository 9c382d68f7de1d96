import { expect, test } from 'vitest';
import type { PartitionView, ReplicaView } from '../../../main/contract/views.ts';
import { totalBytesText, totalRecordsText } from './deletion-sums.ts';

const replica = (sizeBytes: number | null): ReplicaView => ({
  brokerId: 1,
  state: sizeBytes === null ? 'offline' : 'in-sync',
  logEndOffset: null,
  highWatermark: null,
  sizeBytes,
});
const partition = (logEndOffset: number | null): PartitionView => ({
  topic: 'orders',
  partition: 0,
  leader: logEndOffset === null ? -1 : 1,
  leaderEpoch: 0,
  partitionEpoch: 0,
  replicas: [],
  inSyncReplicas: [],
  logStartOffset: logEndOffset === null ? null : 10,
  highWatermark: logEndOffset,
  logEndOffset,
  messagesInPerSecond: 0,
});

test('marks record and byte totals as partial or unknown when values are missing', () => {
  expect(totalRecordsText([partition(1010), partition(10)])).toBe('≈ 1,000 records');
  expect(totalRecordsText([partition(1010), partition(null)])).toBe('at least 1,000 records');
  expect(totalRecordsText([partition(null)])).toBe('an unknown number of records');
  expect(totalRecordsText([])).toBe('0 records');
  expect(totalBytesText([replica(2000), replica(1000)])).toBe('3 KB');
  expect(totalBytesText([replica(2000), replica(null)])).toBe('at least 2 KB');
  expect(totalBytesText([replica(null)])).toBe('an unknown size');
});
