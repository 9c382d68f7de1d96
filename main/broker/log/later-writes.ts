// Small files whose text may wait a moment: written a few per turn. After a failover thousands of logs note a new leader epoch
// at once; written on the spot, that would keep their new leaders from serving. What a crash takes of them recovery reads from
// the batches.

import type { Clock, Timer } from '../../runtime/runtime.ts';

const delayMs = 1000;
/** Together a few milliseconds. */
const perTurn = 16;
const pauseMs = 20;
/** So many new writers in one delay are a flood of new logs or leaders, which needs the disk more: it is waited out. */
const floodMin = 500;

/** Who has such a file. Must not throw. */
export type LateWriter = { writeLate(): void };

export class LaterWrites {
  readonly #clock: Clock;
  readonly #waiting = new Set<LateWriter>();
  #timer: Timer | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Who is added again while it waits writes once. */
  add(writer: LateWriter): void {
    this.#waiting.add(writer);
    if (this.#timer === null) this.#delay();
  }

  remove(writer: LateWriter): void {
    this.#waiting.delete(writer);
  }

  /** A flood ends at the latest when every log waits. */
  #delay(): void {
    const countBefore = this.#waiting.size;
    this.#after(delayMs, () => (this.#waiting.size - countBefore >= floodMin ? this.#delay() : this.#writeSome()));
  }

  #after(ms: number, action: () => void): void {
    this.#timer = this.#clock.at(this.#clock.monotonicMs() + ms, action);
  }

  #writeSome(): void {
    let count = 0;
    for (const writer of this.#waiting) {
      if (count++ === perTurn) break;
      this.#waiting.delete(writer);
      writer.writeLate();
    }
    if (this.#waiting.size > 0) this.#after(pauseMs, () => this.#writeSome());
    else this.#timer = null;
  }
}
