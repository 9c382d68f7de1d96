import { expect, test } from 'vitest';
import { toLeaderEpoch, toOffset } from '../../core/ids.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { MetadataLoader } from '../metadata/metadata-loader.ts';
import { SnapshotPolicy } from '../raft/snapshot-policy.ts';
import { createMetadataSnapshotListener } from './metadata-snapshots.ts';

test('a snapshot that is due during a metadata transaction is written when the transaction ends', () => {
  const loader = new MetadataLoader();
  const snapshots: { offset: number; records: MetadataRecord[] }[] = [];
  const listener = createMetadataSnapshotListener(
    {
      snapshotDue: () => 'enough bytes',
      latestSnapshotId: () => null,
      createSnapshot: ({ offset }, _timestampMs, records) => void snapshots.push({ offset, records: [...records] }),
    },
    loader,
    () => undefined,
  );
  const commit = (baseOffset: number, records: MetadataRecord[]): void => {
    const offsets = { baseOffset: toOffset(baseOffset), lastOffset: toOffset(baseOffset + records.length - 1) };
    const batch = { ...offsets, epoch: toLeaderEpoch(1), appendTimeMs: 0, sizeBytes: 100, records };
    loader.onCommit(batch);
    listener.onCommit(batch);
  };
  const topic: MetadataRecord = {
    name: 'TopicRecord',
    version: 0,
    value: { name: 'a', topicId: 'abcdefghijklmnopqrstug' },
  };
  commit(0, [{ name: 'BeginTransactionRecord', version: 0, value: { name: null } }, topic]);
  expect(snapshots).toEqual([]);
  commit(2, [{ name: 'EndTransactionRecord', version: 0, value: {} }]);
  expect(snapshots).toEqual([{ offset: 3, records: [topic] }]);
});

test.each([
  { sizeBytes: 1000, offsets: [] },
  { sizeBytes: 300_000, offsets: [1] },
])('a stop after $sizeBytes bytes of records takes snapshots at $offsets', ({ sizeBytes, offsets }) => {
  const loader = new MetadataLoader();
  const policy = new SnapshotPolicy({ recordBytesBetweenSnapshotsMax: 20_000_000, snapshotIntervalMaxMs: 0 }, 0);
  const taken: number[] = [];
  const listener = createMetadataSnapshotListener(
    {
      snapshotDue: (isStopping) => policy.dueReason(0, isStopping),
      latestSnapshotId: () => null,
      createSnapshot: ({ offset }) => void taken.push(offset),
    },
    loader,
    () => undefined,
  );
  const records: MetadataRecord[] = [
    { name: 'TopicRecord', version: 0, value: { name: 'a', topicId: 'abcdefghijklmnopqrstug' } },
  ];
  const batch = {
    baseOffset: toOffset(0),
    lastOffset: toOffset(0),
    epoch: toLeaderEpoch(1),
    appendTimeMs: 0,
    sizeBytes,
    records,
  };
  policy.addCommittedBytes(sizeBytes);
  loader.onCommit(batch);
  listener.onCommit(batch);
  expect(taken).toEqual([]);
  listener.onShutdown();
  expect(taken).toEqual(offsets);
});
