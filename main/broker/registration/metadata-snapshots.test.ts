import { expect, test } from 'vitest';
import { toLeaderEpoch, toOffset } from '../../core/ids.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { MetadataLoader } from '../metadata/metadata-loader.ts';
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
