// Decides which transactional batches compaction may discard. Aborted data can always be discarded. A commit or abort
// marker must stay as long as its transaction has data in the log, because consumers need the marker to know whether
// that data was committed. Batches must be passed in offset order. No I/O.

import { readEndTransactionMarker } from '../../wire/records/control-records.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import type { AbortedTransaction } from './log-types.ts';

type AbortedTransactionState = { readonly transaction: AbortedTransaction; hasBatches: boolean };

export class CompactionTransactionTracker {
  /** Aborted transactions that the scan has not reached yet, sorted by first offset. */
  #upcoming: AbortedTransaction[] = [];
  readonly #aborted = new Map<number, AbortedTransactionState>();
  readonly #committed = new Set<number>();
  readonly #onKeptMarker: (transaction: AbortedTransaction) => void;

  /**
   * `onKeptMarker` is called for each abort marker whose transaction still has batches in the log. The callback must
   * copy the aborted transaction into the new segment's transaction index.
   */
  constructor(onKeptMarker: (transaction: AbortedTransaction) => void = () => undefined) {
    this.#onKeptMarker = onKeptMarker;
  }

  add(transactions: readonly AbortedTransaction[]): void {
    this.#upcoming = [...this.#upcoming, ...transactions].sort((a, b) => a.firstOffset - b.firstOffset);
  }

  /**
   * Whether compaction may discard the batch's records. True for aborted data, and for a marker whose transaction has
   * no data left.
   */
  canDiscard(batch: RecordBatch): boolean {
    this.#beginUpTo(batch.lastOffset);
    if (batch.isControl) return this.#canDiscardMarker(batch);
    if (!batch.isTransactional) return false;
    const aborted = this.#aborted.get(batch.producerId);
    if (aborted === undefined) {
      this.#committed.add(batch.producerId);
      return false;
    }
    aborted.hasBatches = true;
    return true;
  }

  #canDiscardMarker(batch: RecordBatch): boolean {
    if (batch.recordCount === 0) return true;
    const marker = readEndTransactionMarker(batch);
    if (marker === null) return false;
    if (marker.type === 'COMMIT') return !this.#committed.delete(batch.producerId);
    const aborted = this.#aborted.get(batch.producerId);
    this.#aborted.delete(batch.producerId);
    if (aborted === undefined || !aborted.hasBatches) return true;
    this.#onKeptMarker(aborted.transaction);
    return false;
  }

  #beginUpTo(offset: number): void {
    for (;;) {
      const next = this.#upcoming[0];
      if (next === undefined || next.firstOffset > offset) return;
      this.#upcoming.shift();
      if (!this.#aborted.has(next.producerId)) {
        this.#aborted.set(next.producerId, { transaction: next, hasBatches: false });
      }
    }
  }
}
