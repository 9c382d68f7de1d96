// Inspects the record batches that were read for a share fetch, to find their offset ranges and the batches of aborted
// transactions.

import { readEndTransactionMarker } from '../../wire/records/control-records.ts';
import { iterateBatches, type RecordBatch } from '../../wire/records/record-batch.ts';

export type BatchOffsetRange = { readonly firstOffset: number; readonly lastOffset: number };

type AbortedTransaction = { readonly producerId: number; readonly firstOffset: number };

export function readBatchOffsetRanges(records: readonly Buffer[]): BatchOffsetRange[] {
  const bounds: BatchOffsetRange[] = [];
  for (const batch of eachBatch(records)) {
    bounds.push({ firstOffset: batch.baseOffset, lastOffset: batch.lastOffset });
  }
  return bounds;
}

/** Returns the batches of aborted transactions, in log order. */
export function findAbortedBatches(
  records: readonly Buffer[],
  aborted: readonly AbortedTransaction[],
): BatchOffsetRange[] {
  if (aborted.length === 0) return [];
  const waiting = [...aborted].sort((a, b) => a.firstOffset - b.firstOffset);
  const open = new Set<number>();
  const found: BatchOffsetRange[] = [];
  for (const batch of eachBatch(records)) {
    const { producerId } = batch;
    if (producerId < 0) continue;
    for (let next = waiting[0]; next !== undefined && next.firstOffset <= batch.lastOffset; next = waiting[0]) {
      open.add(next.producerId);
      waiting.shift();
    }
    if (batch.isControl) {
      if (readEndTransactionMarker(batch)?.type === 'ABORT') open.delete(producerId);
    } else if (batch.isTransactional && open.has(producerId)) {
      found.push({ firstOffset: batch.baseOffset, lastOffset: batch.lastOffset });
    }
  }
  return found;
}

/** Returns the batches that overlap the offsets from `first` to `last`. */
export function selectBatchesInOffsetRange(records: readonly Buffer[], first: number, last: number): Buffer[] {
  const needed: Buffer[] = [];
  for (const batch of eachBatch(records)) {
    if (batch.lastOffset >= first && batch.baseOffset <= last) needed.push(batch.bytes);
  }
  return needed;
}

function* eachBatch(records: readonly Buffer[]): Generator<RecordBatch, void, undefined> {
  for (const buffer of records) yield* iterateBatches(buffer);
}
