// Filters a fetch response as a read_committed consumer does. For each aborted transaction in the response, it drops
// the producer's batches from the transaction's first offset up to the abort marker.

import { readEndTransactionMarker } from '../../../main/wire/records/control-records.ts';
import type { RecordBatch } from '../../../main/wire/records/record-batch.ts';

type Aborted = { readonly producerId: number; readonly firstOffset: number };

export function dropAbortedBatches(batches: readonly RecordBatch[], aborted: readonly Aborted[]): RecordBatch[] {
  const waiting = [...aborted].sort((a, b) => a.firstOffset - b.firstOffset);
  const aborting = new Set<number>();
  return batches.filter((batch) => {
    while ((waiting[0]?.firstOffset ?? Infinity) <= batch.lastOffset) aborting.add(waiting.shift()?.producerId ?? -1);
    if (!batch.isTransactional || !aborting.has(batch.producerId)) return true;
    if (batch.isControl && readEndTransactionMarker(batch)?.type === 'ABORT') aborting.delete(batch.producerId);
    return batch.isControl;
  });
}
