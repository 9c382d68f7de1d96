// The queue of appends waiting for a partition's high watermark. Appends arrive in offset order, so a new high
// watermark releases a prefix of the queue without a search.

/** One partition of an acks=all request, waiting for the high watermark. */
export type HighWatermarkWaiter = {
  /** The high watermark at which this waiter completes: the last appended offset plus one. */
  readonly requiredOffset: number;
  /** True once the waiter has completed or timed out. The queue drops such a waiter when it reaches the front. */
  readonly isSettled: boolean;
  settle(errorCode: number): void;
};

/**
 * The number of consumed slots at the front of the queue's array at which the array is compacted, provided that they
 * also make up half of the array.
 */
const consumedSlotsToCompactMin = 1024;

export class HighWatermarkWaitQueue {
  private waits: (HighWatermarkWaiter | undefined)[] = [];
  private head = 0;

  get size(): number {
    return this.waits.length - this.head;
  }

  add(wait: HighWatermarkWaiter): void {
    this.dropSettled();
    this.waits.push(wait);
  }

  /** Completes, with `errorCode`, the waiters whose required offset is at most `highWatermark`. */
  release(highWatermark: number, errorCode: number): void {
    for (;;) {
      const first = this.waits[this.head];
      if (first === undefined || first.requiredOffset > highWatermark) break;
      this.shift();
      if (!first.isSettled) first.settle(errorCode);
    }
  }

  failAll(errorCode: number): void {
    const waits = this.waits.slice(this.head);
    this.waits = [];
    this.head = 0;
    for (const wait of waits) if (wait !== undefined && !wait.isSettled) wait.settle(errorCode);
  }

  /** Drops timed-out waiters, which would otherwise accumulate while the high watermark is stalled. */
  private dropSettled(): void {
    while (this.waits[this.head]?.isSettled === true) this.shift();
  }

  private shift(): void {
    this.waits[this.head] = undefined;
    this.head++;
    if (this.head === this.waits.length) {
      this.waits = [];
      this.head = 0;
    } else if (this.head >= consumedSlotsToCompactMin && this.head * 2 >= this.waits.length) {
      this.waits = this.waits.slice(this.head);
      this.head = 0;
    }
  }
}
