// The queue of appends that are waiting for a partition's high watermark. The queue is sorted by offset, so waiters are
// released from its front without a search.

/** An append to one partition that is waiting for the high watermark, for example on behalf of an acks=all request. */
export type HighWatermarkWaiter = {
  /** The high watermark at which this waiter completes: the last appended offset plus one. */
  readonly requiredOffset: number;
  /** If true, the queue drops the waiter without calling `settle`. This is how a timed-out waiter leaves the queue. */
  readonly isSettled: boolean;
  settle(errorCode: number): void;
};

/**
 * Removed waiters leave empty slots at the front of the array. The array is compacted once at least this many slots,
 * and at least half of all slots, are empty.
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
    // Keep `waits` sorted by offset. A waiter usually goes last, but an idempotent producer's retry waits for the
    // offset of its original batch, which may be lower.
    let index = this.waits.length;
    while (index > this.head && (this.waits[index - 1]?.requiredOffset ?? 0) > wait.requiredOffset) index--;
    if (index === this.waits.length) this.waits.push(wait);
    else this.waits.splice(index, 0, wait);
  }

  /**
   * Completes the waiters at the front of the queue whose offset the high watermark has reached. Each receives
   * `errorCode`, which is normally NONE.
   */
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

  /**
   * Drops timed-out waiters from the front of the queue. They would otherwise accumulate while the high watermark is
   * stalled.
   */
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
