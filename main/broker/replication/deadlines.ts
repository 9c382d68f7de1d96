// Schedules many deadlines with a single timer. Deadlines are rounded up to 5 ms ticks, and those in the same tick
// share a bucket. Most deadlines are cancelled before they expire, so cancelling is designed to take constant time.

import type { Clock, Timer } from '../../runtime/runtime.ts';

/** The timer resolution. A deadline may fire this much late, but never early. A larger value means fewer buckets. */
const deadlineTickMs = 5;

export type Deadline = {
  readonly tick: number;
  action: (() => void) | null;
  previous: Deadline | null;
  next: Deadline | null;
};

export class DeadlineQueue {
  private readonly clock: Clock;
  /** Deadlines grouped by the 5 ms tick in which they expire. Maps a tick number to the head of a linked list. */
  private readonly buckets = new Map<number, Deadline>();
  /**
   * A min-heap of the keys of `buckets`, which are expiry times in 5 ms ticks. Cancelling a deadline does not update
   * the heap, so it may hold stale keys, which `fire` skips.
   */
  private readonly ticks: number[] = [];
  private timer: Timer | null = null;
  private armedTick = Infinity;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Runs `action` once the monotonic clock reaches `deadlineMs`, unless it is cancelled first. */
  schedule(deadlineMs: number, action: () => void): Deadline {
    const tick = Math.ceil(deadlineMs / deadlineTickMs);
    const head = this.buckets.get(tick) ?? null;
    const deadline: Deadline = { tick, action, previous: null, next: head };
    if (head === null) this.pushTick(tick);
    else head.previous = deadline;
    this.buckets.set(tick, deadline);
    if (tick < this.armedTick) this.arm(tick);
    return deadline;
  }

  /** Cancels a deadline. It is safe to cancel a deadline twice, or after it has fired. */
  cancel(deadline: Deadline): void {
    if (deadline.action === null) return;
    deadline.action = null;
    if (deadline.previous !== null) deadline.previous.next = deadline.next;
    else if (deadline.next !== null) this.buckets.set(deadline.tick, deadline.next);
    else this.buckets.delete(deadline.tick);
    if (deadline.next !== null) deadline.next.previous = deadline.previous;
    deadline.previous = null;
    deadline.next = null;
  }

  close(): void {
    this.timer?.cancel();
    this.timer = null;
    this.armedTick = Infinity;
    this.buckets.clear();
    this.ticks.length = 0;
  }

  private arm(tick: number): void {
    this.timer?.cancel();
    this.armedTick = tick;
    this.timer = this.clock.at(tick * deadlineTickMs, () => this.fire());
  }

  private fire(): void {
    this.timer = null;
    this.armedTick = Infinity;
    const nowMs = this.clock.monotonicMs();
    for (;;) {
      const tick = this.ticks[0];
      if (tick === undefined) return;
      const first = this.buckets.get(tick);
      if (first === undefined) {
        this.popTick();
        continue;
      }
      if (tick * deadlineTickMs > nowMs) {
        if (tick < this.armedTick) this.arm(tick);
        return;
      }
      // Remove and run one action at a time, because an action may cancel or add other deadlines in the same bucket.
      const action = first.action;
      this.cancel(first);
      if (action !== null) action();
    }
  }

  private pushTick(tick: number): void {
    const heap = this.ticks;
    let index = heap.length;
    heap.push(tick);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const above = heap[parent] ?? 0;
      if (above <= tick) break;
      heap[index] = above;
      index = parent;
    }
    heap[index] = tick;
  }

  private popTick(): void {
    const heap = this.ticks;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && (heap[child + 1] ?? Infinity) < (heap[child] ?? Infinity)) child++;
      const below = heap[child] ?? Infinity;
      if (below >= last) break;
      heap[index] = below;
      index = child;
    }
    heap[index] = last;
  }
}
