// Previews what compaction would keep and remove in the closed segments of a replica, without changing the log.

import type { SegmentEndpointOutputs } from '../../contract/endpoints/segments.ts';
import { type RecordBatch, iterateBatches } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { previewBytesAsText } from './batch-fields.ts';
import type { AbortedTransaction, PartitionFiles } from './partition-files.ts';
import { readBytes, withOpenFile } from './read-file.ts';

/**
 * The maximum number of bytes that a preview scans in the closed segments. If they hold more, the result has
 * `scannedAll: false`.
 */
const scannedBytesMax = 64 * 1_048_576;
export const compactionPreviewRecordsMax = 500;

type Preview = SegmentEndpointOutputs['partition.compaction'];
type LatestRecord = { readonly offset: number; readonly isTombstone: boolean };

export function previewCompaction(
  disk: Disk,
  files: PartitionFiles,
  cleanedTo: number | null,
  bytesMax = scannedBytesMax,
): Preview {
  const bases = files.baseOffsets();
  const segments: Buffer[] = [];
  let scannedBytes = 0;
  let scannedAll = true;
  // The active segment is never cleaned.
  for (const baseOffset of bases.slice(0, -1)) {
    const { bytes, isWhole } = readBeginning(disk, files.path(baseOffset, 'log'), bytesMax - scannedBytes);
    scannedBytes += bytes.length;
    segments.push(bytes);
    scannedAll = isWhole;
    if (!isWhole) break;
  }
  const isAborted = createAbortedBatchPredicate(bases.flatMap((baseOffset) => files.abortedTransactions(baseOffset)));
  // Return null if the scan is partial. Any transaction that is still open is then assumed to end in the unread data.
  const readActiveSegment = (): Buffer | null => {
    if (!scannedAll) return null;
    const { bytes, isWhole } = readBeginning(disk, files.path(bases.at(-1) ?? 0, 'log'), bytesMax);
    return isWhole ? bytes : null;
  };
  const cleanableCount = countCleanableSegments(segments, isAborted, readActiveSegment);
  const latest = latestByKey(segments.slice(0, cleanableCount), isAborted);
  const counts = { records: 0, stay: 0, stayBytes: 0, superseded: 0, tombstones: 0, withoutKey: 0, aborted: 0 };
  const sample: Preview['sample'][number][] = [];
  for (const [index, bytes] of segments.entries()) {
    forEachRecord(bytes, isAborted, (batch, cursor, aborted) => {
      const classified = classifyRecord(batch, cursor, aborted ? null : latest);
      const one: typeof classified = index < cleanableCount ? classified : { ...classified, fate: 'stays', by: null };
      counts.records += 1;
      if (one.fate === 'aborted') counts.aborted += 1;
      else if (one.fate === 'no key') counts.withoutKey += 1;
      else if (one.fate === 'superseded') counts.superseded += 1;
      else {
        counts.stay += 1;
        counts.stayBytes += cursor.endPosition - cursor.position;
        if (one.fate === 'tombstone') counts.tombstones += 1;
      }
      if (sample.length < compactionPreviewRecordsMax) sample.push(one);
    });
  }
  return {
    cleanedTo,
    activeBaseOffset: bases.at(-1) ?? 0,
    scannedBytes,
    scannedAll,
    keys: (cleanableCount === segments.length ? latest : latestByKey(segments, isAborted)).size,
    ...counts,
    sample,
  };
}

/** Reads at most the first `bytesMax` bytes of a file, because a segment may be a gigabyte. */
function readBeginning(
  disk: Disk,
  path: string,
  bytesMax: number,
): { readonly bytes: Buffer; readonly isWhole: boolean } {
  return withOpenFile(disk, path, (file) => {
    const size = file.size();
    return { bytes: readBytes(file, 0, Math.min(size, bytesMax)), isWhole: size <= bytesMax };
  });
}

/**
 * Returns a predicate that tests whether a batch belongs to an aborted transaction.
 *
 * `transactions` must come from the indexes of all segments. A transaction is indexed in the segment that holds the
 * abort marker, and the marker may be in a later segment than the data.
 */
function createAbortedBatchPredicate(transactions: readonly AbortedTransaction[]): (batch: RecordBatch) => boolean {
  const byProducer = Map.groupBy(transactions, ({ producerId }) => producerId);
  return ({ isTransactional, producerId, baseOffset }) => {
    const producerTransactions = isTransactional ? (byProducer.get(producerId) ?? []) : [];
    return producerTransactions.some(
      ({ firstOffset, lastOffset }) => firstOffset <= baseOffset && baseOffset <= lastOffset,
    );
  };
}

/**
 * Returns how many of the closed segments the cleaner may rewrite. The cleaner stops before the segment in which the
 * oldest open transaction starts (the last stable offset).
 *
 * If a transaction has no marker in the closed segments, `readActiveSegment` is called to look for one. If that call
 * returns null, all transactions are treated as complete.
 */
function countCleanableSegments(
  segments: readonly Buffer[],
  isAborted: (batch: RecordBatch) => boolean,
  readActiveSegment: () => Buffer | null,
): number {
  /**
   * The open transactions, oldest first. Maps each producer id to the index of the segment in which its transaction
   * starts.
   */
  const open = new Map<number, number>();
  const track = (bytes: Buffer, index: number): void => {
    for (const batch of iterateBatches(bytes)) {
      if (batch.isLegacy || !batch.isTransactional) continue;
      if (batch.isControl || isAborted(batch)) open.delete(batch.producerId);
      else if (!open.has(batch.producerId)) open.set(batch.producerId, index);
    }
  };
  segments.forEach(track);
  const active = open.size === 0 ? null : readActiveSegment();
  if (active === null) return segments.length;
  track(active, segments.length);
  const [oldest = segments.length] = open.values();
  return oldest;
}

function latestByKey(
  segments: readonly Buffer[],
  isAborted: (batch: RecordBatch) => boolean,
): ReadonlyMap<string, LatestRecord> {
  const latest = new Map<string, LatestRecord>();
  for (const bytes of segments) {
    forEachRecord(bytes, isAborted, (_batch, cursor, aborted) => {
      const key = aborted ? null : cursor.key();
      if (key !== null)
        latest.set(key.toString('base64'), { offset: cursor.offset, isTombstone: cursor.valueLength < 0 });
    });
  }
  return latest;
}

/**
 * Calls `visit` for each data record. It skips control batches, which follow their own compaction rules, and batches in
 * legacy message formats.
 */
function forEachRecord(
  bytes: Buffer,
  isAborted: (batch: RecordBatch) => boolean,
  visit: (batch: RecordBatch, cursor: RecordCursor, aborted: boolean) => void,
): void {
  for (const batch of iterateBatches(bytes)) {
    if (batch.isControl || batch.isLegacy) continue;
    const aborted = isAborted(batch);
    const cursor = new RecordCursor(batch);
    while (cursor.next()) visit(batch, cursor, aborted);
  }
}

/**
 * Determines whether compaction keeps a record, and why. `latest` maps each key to its last record. For a record of an
 * aborted transaction, `latest` must be null.
 */
function classifyRecord(
  batch: RecordBatch,
  cursor: RecordCursor,
  latest: ReadonlyMap<string, LatestRecord> | null,
): Preview['sample'][number] {
  const key = cursor.key();
  const facts = {
    offset: cursor.offset,
    timestamp: cursor.timestamp,
    key: key === null ? null : previewBytesAsText(key),
    valueBytes: cursor.valueLength < 0 ? null : cursor.valueLength,
    deleteHorizonMs: batch.hasDeleteHorizon ? batch.deleteHorizonMs : null,
  };
  if (latest === null) return { ...facts, fate: 'aborted', by: null };
  if (key === null) return { ...facts, fate: 'no key', by: null };
  const last = latest.get(key.toString('base64'));
  if (last !== undefined && last.offset > cursor.offset) return { ...facts, fate: 'superseded', by: last.offset };
  return { ...facts, fate: last?.isTombstone === true ? 'tombstone' : 'stays', by: null };
}
