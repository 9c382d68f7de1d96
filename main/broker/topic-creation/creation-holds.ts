// The topics that a broker must not create automatically, because Start clean is replacing them. A hold is kept only in
// memory and expires, so an interrupted Start clean leaves nothing behind.

import type { Clock } from '../../runtime/runtime.ts';

export class CreationHolds {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #holds = new Map<string, { readonly untilMs: number; readonly leaderEpoch: number }>();

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** A duration of 0 releases the topic. */
  hold(topic: string, forMs: number, leaderEpoch = 0): void {
    if (forMs === 0) this.#holds.delete(topic);
    else this.#holds.set(topic, { untilMs: this.#clock.monotonicMs() + forMs, leaderEpoch });
  }

  has(topic: string): boolean {
    return this.#clock.monotonicMs() < (this.#holds.get(topic)?.untilMs ?? -Infinity);
  }

  /**
   * Returns the leader epoch with which a new topic starts. It is 0, as in Kafka, unless the topic replaces a held one.
   * A running librdkafka producer ignores a leader with a lower epoch than it knows, and would stall on that partition.
   */
  readonly firstLeaderEpochOf = (topic: string): number =>
    this.has(topic) ? (this.#holds.get(topic)?.leaderEpoch ?? 0) : 0;
}
