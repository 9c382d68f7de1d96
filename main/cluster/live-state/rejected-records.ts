// Follows the records that brokers rejected with a retriable error on one partition, to separate those that the producer sent
// again from those that it gave up on. A record counts once, however often it is rejected. No clock is read.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { WriteRejection } from '../../contract/producer-views.ts';

export type CountedRejection = { -readonly [Name in keyof WriteRejection]: WriteRejection[Name] };

type PendingRecord = {
  /** The rejection in which the record is counted, which is its first. */
  readonly rejection: CountedRejection;
  /** The arrival and the rejection of its latest attempt. */
  receivedMs: number;
  rejectedMs: number;
  isResent: boolean;
  /** Whether a retry is in the log, although its acknowledgement may not have reached the client. */
  isStored?: true;
};

/** Records beyond this number are not followed, and stay counted as possibly final. */
const pendingMax = 20_000;
/** No client library retries a record after a longer silence than this. */
const pendingMsMax = 60_000;
/** The longest expected pause between a retriable error and the retry. */
export const errorRetryMs = 3000;
const acceptedMax = 2000;
/** The id of the records that the broker did not identify. */
const unidentified = -1;

export class RejectedRecords {
  /** Records with the same contents share an id, so each id has a list. */
  readonly #pending = new Map<number, PendingRecord[]>();
  /** When each of the latest accepted records arrived. The rejection of an earlier attempt can be reported later. */
  readonly #accepted = new Map<number, { readonly receivedMs: number; readonly isCounted: boolean }>();
  #count = 0;
  #hasSeenRetry = false;
  /** The records that are no longer followed, and were never seen to be accepted. */
  #droppedCount = 0;
  #reportedCount = 0;

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** Adds the records of a batch that got a retriable error, unless another broker has already reported their retry. */
  reject(outcome: WriteOutcome, rejection: CountedRejection): void {
    const { ids, atMs } = outcome;
    const isAccepted = (id: number): boolean => (this.#accepted.get(id)?.receivedMs ?? -Infinity) > atMs;
    const isRejectedAgain = (id: number): boolean => (this.#pending.get(id)?.at(-1)?.receivedMs ?? -Infinity) > atMs;
    if (ids !== null && ids.length > 0 && ids.every((id) => isAccepted(id) || isRejectedAgain(id))) {
      rejection.retried += ids.filter((id) => isAccepted(id) && this.#accepted.get(id)?.isCounted === false).length;
      return;
    }
    const known = this.#take(outcome);
    const followed = Math.min(outcome.records, pendingMax - this.#count);
    for (let index = 0; index < followed; index++) {
      const record = known[index] ?? { rejection, receivedMs: 0, rejectedMs: 0, isResent: false };
      record.receivedMs = outcome.receivedMs;
      record.rejectedMs = outcome.atMs;
      const id = outcome.ids?.[index] ?? unidentified;
      const list = this.#pending.get(id) ?? [];
      this.#pending.set(id, list);
      list.push(record);
    }
    this.#count += followed;
    rejection.unconfirmed += outcome.records - followed;
    this.#droppedCount += outcome.records - followed;
  }

  /** Resolves the records of a batch that was accepted or finally rejected. */
  resolve(outcome: WriteOutcome): void {
    const taken = this.#take(outcome);
    if (outcome.kind !== 'accepted') return;
    this.#noteAccepted(outcome, taken);
    for (const record of taken) if (record !== undefined) record.rejection.retried += 1;
  }

  /** The records stay pending, because their producer may send them again or report them as failed. */
  markStored({ ids }: WriteOutcome): void {
    for (const id of ids ?? []) {
      const record = this.#pending.get(id)?.find(({ isStored }) => !isStored);
      if (record !== undefined) record.isStored = true;
    }
  }

  /** Stops following the records that will not be sent again. */
  expire(nowMs: number): void {
    for (const [id, list] of this.#pending) {
      while (nowMs - (list[0]?.rejectedMs ?? Infinity) > pendingMsMax) {
        const record = list.shift();
        if (record !== undefined) record.rejection.unconfirmed += 1;
        if (!record?.isStored) this.#droppedCount += 1;
        this.#count -= 1;
      }
      if (list.length === 0) this.#pending.delete(id);
    }
  }

  /** Adds the records whose outcome is still open to copies of their rejections. */
  addPending(copies: ReadonlyMap<CountedRejection, CountedRejection>, nowMs: number, isBlocked: boolean): void {
    for (const { rejection } of this.#listUnconfirmed(nowMs, isBlocked)) {
      const copy = copies.get(rejection);
      if (copy !== undefined) copy.unconfirmed += 1;
    }
  }

  /** Returns the change in the number of unconfirmed records since the last call. An accepted retry lowers it. */
  takeUnconfirmedChange(nowMs: number, isBlocked: boolean): number {
    const previous = this.#reportedCount;
    const missing = this.#listUnconfirmed(nowMs, isBlocked).filter(({ isStored }) => !isStored);
    this.#reportedCount = this.#droppedCount + missing.length;
    return this.#reportedCount - previous;
  }

  /** Returns the pending records that were rejected again, or whose retry is overdue. */
  #listUnconfirmed(nowMs: number, isBlocked: boolean): readonly PendingRecord[] {
    // While a producer retries its oldest batch, the later ones wait without being sent.
    const isRetrying = isBlocked && this.#hasSeenRetry;
    return [...this.#pending.values()]
      .flat()
      .filter(({ isResent, rejectedMs }) => isResent || (!isRetrying && nowMs - rejectedMs > errorRetryMs));
  }

  /** An accepted record that had a known rejection has already been counted as retried. */
  #noteAccepted({ ids, receivedMs }: WriteOutcome, taken: readonly (PendingRecord | undefined)[]): void {
    for (const [index, id] of (ids ?? []).entries())
      this.#accepted.set(id, { receivedMs, isCounted: taken[index] !== undefined });
    for (const id of this.#accepted.keys()) {
      if (this.#accepted.size <= acceptedMax) break;
      this.#accepted.delete(id);
    }
  }

  /** Removes the pending records that a batch contains, and returns them at their positions in the batch. */
  #take({ ids, records, receivedMs }: WriteOutcome): readonly (PendingRecord | undefined)[] {
    if (this.#count === 0) return [];
    const takeOne = (id: number): PendingRecord | undefined => {
      const list = this.#pending.get(id);
      // A request that arrived before the rejection had left cannot be its retry.
      const record = (list?.[0]?.rejectedMs ?? Infinity) <= receivedMs ? list?.shift() : undefined;
      if (record === undefined) return undefined;
      if (list?.length === 0) this.#pending.delete(id);
      this.#count -= 1;
      record.isResent = true;
      this.#hasSeenRetry = true;
      return record;
    };
    if (ids !== null) return ids.map((id) => takeOne(id) ?? takeOne(unidentified));
    // Without ids, the order decides, because a producer sends its oldest records first.
    const taken: PendingRecord[] = [];
    for (const [id, list] of this.#pending) {
      while (taken.length < records && receivedMs - (list[0]?.rejectedMs ?? -Infinity) <= errorRetryMs) {
        const record = takeOne(id);
        if (record === undefined) break;
        taken.push(record);
      }
    }
    return taken;
  }
}
