// A lease that limits how long a broker may assume that it still leads its partitions. The controller fences an
// unresponsive broker only after its session expires, which is at least one session timeout after it sent its last
// acknowledged heartbeat. The lease ends at that time, so a broker that was frozen or partitioned stops trusting its
// leadership even before it learns of new leaders.

import type { Clock } from '../../runtime/runtime.ts';

export class SessionLease {
  readonly #clock: Clock;
  readonly #sessionTimeoutMs: number;
  #endMs: number | null = null;
  /**
   * After the lease expires, it stays invalid for another session timeout, because heartbeat responses may arrive
   * before the metadata that names new leaders.
   */
  #invalidUntilMs = 0;

  constructor(clock: Clock, sessionTimeoutMs: number) {
    this.#clock = clock;
    this.#sessionTimeoutMs = sessionTimeoutMs;
  }

  /**
   * Extends the lease after the controller has acknowledged the heartbeat sent at `sentMs` without fencing this broker.
   */
  renew(sentMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    if (this.#endMs !== null && nowMs >= this.#endMs) this.#invalidUntilMs = nowMs + this.#sessionTimeoutMs;
    this.#endMs = Math.max(this.#endMs ?? 0, sentMs + this.#sessionTimeoutMs);
  }

  get isHeld(): boolean {
    const nowMs = this.#clock.monotonicMs();
    return this.#endMs !== null && nowMs < this.#endMs && nowMs >= this.#invalidUntilMs;
  }
}
