// Tracks transactions during compaction, to decide which batches belong to aborted transactions and which transaction
// markers have no data left. Batches must be passed in offset order. A marker must be kept as long as its transaction
// has data in the log, because consumers need the marker to determine whether that data was committed. No I/O.

import { readEndTransactionMarker } from '../../wire/records/control-records.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import type { AbortedTransaction } from './log-types.ts';

type Aborted = { readonly transaction: AbortedTransaction; hasBatches: boolean };

export class CompactionTransactionTracker {
  /** Aborted transactions that the scan has not reached yet, sorted by first offset. */
  #upcoming: AbortedTransaction[] = [];
  readonly #aborted = new Map<number, Aborted>();
  readonly #committed = new Set<number>();
  readonly #onKeptMarker: (transaction: AbortedTransaction) => void;

  /**
   * Creates a tracker. `onKeptMarker` is called for each abort marker that must be kept because its transaction still
   * has batches in the log. The caller must then also keep the transaction's entry in the transaction index.
   */
  constructor(onKeptMarker: (transaction: AbortedTransaction) => void = () => undefined) {
    this.#onKeptMarker = onKeptMarker;
  }

  add(transactions: readonly AbortedTransaction[]): void {
    this.#upcoming = [...this.#upcoming, ...transactions].sort((a, b) => a.firstOffset - b.firstOffset);
  }

  /**
   * Whether the batch's records may be discarded: they are aborted data, or the marker of a transaction with no data
   * left.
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
