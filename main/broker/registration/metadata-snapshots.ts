// After each committed batch and at a stop, writes a snapshot of the loader's metadata image if one is due and no metadata
// transaction is open.

import { imageToRecords } from '../metadata/metadata-image.ts';
import type { MetadataLoader } from '../metadata/metadata-loader.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import type { RaftListener } from '../raft/contract.ts';
import type { RaftNode } from '../raft/raft-node.ts';

/**
 * Returns a raft listener that writes a metadata snapshot when one is due. Register it after `loader`, so that the
 * loader's image already includes each committed batch.
 */
export function createMetadataSnapshotListener(
  raft: Pick<RaftNode<MetadataRecord>, 'snapshotDue' | 'latestSnapshotId' | 'createSnapshot'>,
  loader: MetadataLoader,
  log: (text: string) => void,
): RaftListener<MetadataRecord> {
  const snapshotIfDue = (isStopping: boolean): void => {
    // The loader keeps a transaction's records out of the image until the transaction ends, but the image's offset
    // may already be past some of them. A snapshot taken now would lose those records.
    if (loader.isInTransaction) return;
    const reason = raft.snapshotDue(isStopping);
    if (reason === null) return;
    const { provenance } = loader.image;
    // Take the snapshot at the image's own offset rather than at the high watermark. The image lags behind the
    // committed log until the loader has received every batch.
    const id = { offset: provenance.lastContainedOffset + 1, epoch: provenance.lastContainedEpoch };
    if (id.offset <= (raft.latestSnapshotId()?.offset ?? 0)) return;
    raft.createSnapshot(id, provenance.lastContainedLogTimeMs, imageToRecords(loader.image));
    log(`snapshot of the metadata up to offset ${id.offset}: ${reason}`);
  };
  return {
    onCommit: () => snapshotIfDue(false),
    onSnapshot() {},
    onLeaderChange() {},
    onShutdown: () => snapshotIfDue(true),
  };
}
