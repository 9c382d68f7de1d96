// Remembers how transactions ended, because a record that leaves the log is lost only if it was committed. The log cannot
// show that, since it loses the transaction's marker together with its records.

import type { TransactionEnd } from '../../broker/contract.ts';
import type { StoredBatch } from '../inspection/stored-batches.ts';

/** Returns the batches of a part of a log whose transactions have been aborted, or have no marker in that part. */
export function findUncommitted(batches: readonly StoredBatch[]): ReadonlyMap<StoredBatch, 'aborted' | 'open'> {
  const uncommitted = new Map<StoredBatch, 'aborted' | 'open'>();
  const nextMarkers = new Map<number, 'commit' | 'abort'>();
  for (const batch of batches.toReversed()) {
    const { producerId, transaction } = batch;
    if (transaction === 'commit' || transaction === 'abort') nextMarkers.set(producerId, transaction);
    else if (transaction === 'records' && nextMarkers.get(producerId) !== 'commit')
      uncommitted.set(batch, nextMarkers.has(producerId) ? 'aborted' : 'open');
  }
  return uncommitted;
}

export class TransactionEnds {
  /** The ends of each transactional id, oldest first. */
  readonly #ends = new Map<string, TransactionEnd[]>();
  #interruptionsMs: number[] = [];
  size = 0;

  add(end: TransactionEnd): void {
    const ends = this.#ends.get(end.transactionalId) ?? [];
    this.#ends.set(end.transactionalId, ends);
    // A former coordinator can report after its successor.
    ends.splice(ends.findLastIndex(({ endedMs }) => endedMs <= end.endedMs) + 1, 0, end);
    this.size += 1;
  }

  /** Takes the exit of a broker, which may have ended transactions without reporting them. */
  addInterruption(atMs: number): void {
    this.#interruptionsMs.push(atMs);
  }

  /** Returns the outcome of the transaction that was open when a write arrived. */
  findOutcome(transactionalId: string, writtenMs: number): TransactionEnd['outcome'] {
    const ends = this.#ends.get(transactionalId) ?? [];
    let [low, high] = [0, ends.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle]?.endedMs ?? Infinity) <= writtenMs) low = middle + 1;
      else high = middle;
    }
    const end = ends[low];
    if (end === undefined) return 'unknown';
    return this.#interruptionsMs.some((atMs) => atMs >= writtenMs && atMs <= end.endedMs) ? 'unknown' : end.outcome;
  }

  release(beforeMs: number): void {
    this.#interruptionsMs = this.#interruptionsMs.filter((atMs) => atMs >= beforeMs);
    for (const [transactionalId, ends] of this.#ends) {
      this.size -= ends.splice(0, ends.findLastIndex(({ endedMs }) => endedMs < beforeMs) + 1).length;
      if (ends.length === 0) this.#ends.delete(transactionalId);
    }
  }
}
