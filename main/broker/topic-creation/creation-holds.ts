// The topics that a broker must not create automatically, because Start clean is replacing them. A hold is kept only in
// memory and expires, so an interrupted Start clean leaves nothing behind.

import type { Clock } from '../../runtime/runtime.ts';

export class CreationHolds {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #untilMs = new Map<string, number>();

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** A duration of 0 releases the topic. */
  hold(topic: string, forMs: number): void {
    if (forMs === 0) this.#untilMs.delete(topic);
    else this.#untilMs.set(topic, this.#clock.monotonicMs() + forMs);
  }

  has(topic: string): boolean {
    return this.#clock.monotonicMs() < (this.#untilMs.get(topic) ?? -Infinity);
  }
}
