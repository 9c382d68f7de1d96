// Fences every transactional producer in a restored copy, and aborts the transactions that were open in it.
//
// A running producer could otherwise commit a restored transaction in place of its own, or be issued an epoch that an
// older instance still holds. Each record of `__transaction_state` therefore gets the highest epoch, which no producer
// is ever given. The coordinator of either engine then fences the old producers, writes the abort markers, and gives
// the next instance a new producer id because the epochs of the old one are exhausted.
//
// Every record is changed, not only the last of each id, because replicas may end at different offsets and must stay
// identical up to there.

import { transactionsTopic } from '../../broker/coordinators/transaction/transaction-coordinator.ts';
import { producerEpochMax, transactionStates } from '../../broker/coordinators/transaction/transaction-metadata.ts';
import { logSuffix, offsetIndexSuffix } from '../../broker/log/segment-names.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { BatchBuilder } from '../../wire/records/batch-builder.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import { listReplicaDirectories, listReplicaFiles, readValidBatches } from './stored-batches.ts';

/** The positions of two fixed-size fields in all versions of TransactionLogValue, including its version prefix. */
const producerEpochAt = 10;
const statusAt = 16;
const ongoing = transactionStates.indexOf('Ongoing');
const prepareAbort = transactionStates.indexOf('PrepareAbort');

/** `root` holds the copied log directories. */
export async function fenceTransactions(disk: Disk, root: string): Promise<void> {
  for (const directory of listReplicaDirectories(disk, root, transactionsTopic)) {
    for (const path of listReplicaFiles(disk, directory)) {
      const batches = readValidBatches(disk, path);
      if (batches.length === 0) continue;
      // Decompression moves the batches. Both engines rebuild a missing index when they load the segment.
      if (batches.some((batch) => batch.isCompressed))
        disk.remove(path.slice(0, -logSuffix.length) + offsetIndexSuffix);
      const modifiedMs = disk.modifiedMs(path);
      disk.writeFileAtomic(path, Buffer.concat(batches.map(fenceBatch)));
      disk.setModifiedMs(path, modifiedMs);
    }
  }
}

function fenceBatch(stored: RecordBatch): Buffer {
  const batch = stored.isCompressed ? withoutCompression(stored) : stored;
  for (const cursor = new RecordCursor(batch); cursor.next();) {
    // The value is a view of the batch, so these writes change the batch.
    const value = cursor.value();
    if (value === null || value.length <= statusAt) continue;
    value.writeInt16BE(producerEpochMax, producerEpochAt);
    if (value.readInt8(statusAt) === ongoing) value.writeInt8(prepareAbort, statusAt);
  }
  batch.updateChecksum();
  return batch.bytes;
}

function withoutCompression(batch: RecordBatch): RecordBatch {
  const builder = new BatchBuilder({ baseOffset: batch.baseOffset, partitionLeaderEpoch: batch.partitionLeaderEpoch });
  for (const cursor = new RecordCursor(batch); cursor.next();) builder.appendFrom(cursor);
  return new RecordBatch(builder.build(batch.lastOffset));
}
