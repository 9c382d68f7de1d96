// Writes a snapshot of the loader's metadata image whenever raft reports that one is due.

import { imageToRecords } from '../metadata/metadata-image.ts';
import type { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { RaftListener } from '../raft/contract.ts';
import type { RaftNode } from '../raft/raft-node.ts';

/** Returns a raft listener that must be registered after the metadata loader. */
export function createMetadataSnapshotListener(
  raft: RaftNode<MetadataRecord>,
  loader: MetadataLoader,
  log: (text: string) => void,
): RaftListener<MetadataRecord> {
  return {
    onCommit() {
      const reason = raft.snapshotDue();
      if (reason === null) return;
      const { provenance } = loader.image;
      // Take the snapshot at the image's own offset rather than at the high watermark. While a metadata transaction is
      // open, the image lags behind the committed log.
      const id = { offset: provenance.lastContainedOffset + 1, epoch: provenance.lastContainedEpoch };
      if (id.offset <= (raft.latestSnapshotId()?.offset ?? 0)) return;
      raft.createSnapshot(id, provenance.lastContainedLogTimeMs, imageToRecords(loader.image));
      log(`snapshot of the metadata up to offset ${id.offset}: ${reason}`);
    },
    onSnapshot() {},
    onLeaderChange() {},
    onShutdown() {},
  };
}
