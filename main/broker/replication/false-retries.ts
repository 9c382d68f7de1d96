// Detects a batch that has the sequence numbers of an earlier one, but other records. Like Kafka, the broker takes it for
// a retry, acknowledges it and stores nothing. The comparison only serves the report, and never changes the response.

import { DiskError } from '../../runtime/runtime.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import { identifyRecords } from '../../wire/records/record-ids.ts';
import type { PartitionLog } from '../log/partition-log.ts';

/**
 * Counts the records of a supposed retry that the original batch at `offset` lacks. Returns null if the original can no
 * longer be compared. Timestamps are ignored, because some libraries stamp each attempt again.
 */
export function countDiscardedRecords(log: PartitionLog, offset: number, records: Buffer): number | null {
  const [original, retry] = [readBatch(log, offset), new RecordBatch(records)];
  // Compaction may have removed the batch or some of its records.
  if (original?.baseOffset !== offset || original.recordCount !== retry.recordCount) return null;
  const [storedIds, sentIds] = [identifyRecords(original, false), identifyRecords(retry, false)];
  if (storedIds === null || sentIds === null) return null;
  const stored = new Set(storedIds);
  return sentIds.filter((id) => !stored.has(id)).length;
}

function readBatch(log: PartitionLog, offset: number): RecordBatch | null {
  if (offset < log.logStartOffset || offset >= log.logEndOffset) return null;
  try {
    const [bytes] = log.read(offset, 1, 'log-end', true).records;
    return bytes === undefined ? null : new RecordBatch(bytes);
  } catch (error) {
    // Kafka does not read the log for a retry, so a failed read must not fail the request.
    if (error instanceof DiskError) return null;
    throw error;
  }
}
