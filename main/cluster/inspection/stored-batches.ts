// Reads a replica's batches by offset, so that the responses to producers can be compared with the logs.

import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { readEndTransactionMarker } from '../../wire/records/control-records.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { identifyRecords } from '../../wire/records/record-ids.ts';
import { iterateBatches, type RecordBatch } from '../../wire/records/record-batch.ts';
import { findIndexEntry } from './index-entries.ts';
import { PartitionFiles } from './partition-files.ts';
import { readBytes, withOpenFile } from './read-file.ts';
import { readBatch, scanForOffset } from './segment-batches.ts';

export type ReplicaId = { readonly brokerId: number; readonly topic: string; readonly partition: number };

export type StoredBatch = {
  readonly from: number;
  readonly to: number;
  readonly leaderEpoch: number;
  readonly bytes: number;
  readonly isIdempotent: boolean;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Only an idempotent batch has a sequence number. */
  readonly baseSequence?: number;
  /** Set if the batch belongs to a transaction. A marker has the decision with which it ends its transaction. */
  readonly transaction?: 'records' | 'commit' | 'abort';
  /** A hash of each record's key and value. It is empty for a transaction marker, and null if it cannot be read. */
  readonly ids: readonly number[] | null;
};

/**
 * Returns the batches from the one that holds `offset` on, as far as they fit into `bytesMax` and into that batch's
 * segment. It returns at least one batch unless the log ends before the offset, and null if the log cannot be read.
 */
export type ReadStoredBatches = (replica: ReplicaId, offset: number, bytesMax: number) => readonly StoredBatch[] | null;

export function createBatchReader(disk: Disk, logDirsOf: (brokerId: number) => readonly string[]): ReadStoredBatches {
  const read = createWholeBatchReader(disk, logDirsOf);
  return (replica, offset, bytesMax) => {
    try {
      return read(replica, offset, bytesMax)?.map(toStoredBatch) ?? null;
    } catch (error) {
      if (error instanceof RecordsError) return null;
      throw error;
    }
  };
}

/** Like `createBatchReader`, but the batches keep their records. */
export function createWholeBatchReader(
  disk: Disk,
  logDirsOf: (brokerId: number) => readonly string[],
): (...request: Parameters<ReadStoredBatches>) => readonly RecordBatch[] | null {
  // A failover reads from many partitions at once, and a log directory can have thousands of entries.
  const listings = new Map<string, string[]>();
  const findFiles = ({ brokerId, topic, partition }: ReplicaId): PartitionFiles | undefined =>
    logDirsOf(brokerId)
      .map((logDir) => {
        const files = new PartitionFiles(disk, logDir, topic, partition, listings.get(logDir) ?? []);
        if (files.exists || !disk.isDirectory(logDir)) return files;
        listings.set(logDir, disk.list(logDir));
        return new PartitionFiles(disk, logDir, topic, partition, listings.get(logDir));
      })
      .find(({ exists }) => exists);
  return (replica, offset, bytesMax) => {
    try {
      const files = findFiles(replica);
      return files === undefined ? null : readFrom(disk, files, offset, bytesMax);
    } catch (error) {
      // The broker may be truncating, compacting or deleting the log.
      if (error instanceof DiskError || error instanceof RecordsError) return null;
      throw error;
    }
  };
}

function readFrom(disk: Disk, files: PartitionFiles, offset: number, bytesMax: number): readonly RecordBatch[] | null {
  const bases = files.baseOffsets();
  const first = bases.findLastIndex((base) => base <= offset);
  for (const base of bases.slice(Math.max(0, first))) {
    const path = files.path(base, 'log');
    const { entry } = findIndexEntry(disk, files.path(base, 'index'), base, offset);
    const position = scanForOffset(disk, path, entry?.position ?? 0, offset);
    if (position === null) continue;
    const bytes = withOpenFile(disk, path, (file) =>
      readBytes(file, position, Math.max(0, Math.min(bytesMax, file.size() - position))),
    );
    const batches = [...iterateBatches(bytes)];
    if (batches.length > 0) return batches;
    const large = readBatch(disk, path, position);
    return typeof large === 'string' ? null : [large];
  }
  return [];
}

/** Compaction can leave an empty control batch, which ends nothing. */
function readTransactionPart(batch: RecordBatch): NonNullable<StoredBatch['transaction']> {
  const marker = readEndTransactionMarker(batch);
  if (marker === null) return 'records';
  return marker.type === 'COMMIT' ? 'commit' : 'abort';
}

function toStoredBatch(batch: RecordBatch): StoredBatch {
  return {
    from: batch.baseOffset,
    to: batch.nextOffset,
    leaderEpoch: batch.partitionLeaderEpoch,
    bytes: batch.sizeInBytes,
    isIdempotent: batch.hasProducerId,
    producerId: batch.producerId,
    producerEpoch: batch.producerEpoch,
    ...(batch.hasProducerId && { baseSequence: batch.baseSequence }),
    ...(batch.isTransactional && { transaction: readTransactionPart(batch) }),
    ids: batch.isControl ? [] : identifyRecords(batch, false),
  };
}
