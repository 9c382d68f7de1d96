// A lease that limits how long a broker's coordinators may assume that the broker still leads their partitions.
//
// The lease ends one session timeout after the last acknowledged heartbeat was sent. The controller cannot expire the
// broker's session before that time. The coordinators of a broker that was frozen or cut off from the network therefore
// stop trusting its leadership even before it learns of new leaders.

import type { Clock } from '../../runtime/runtime.ts';

export class SessionLease {
  readonly #clock: Clock;
  readonly #sessionTimeoutMs: number;
  #endMs: number | null = null;
  /**
   * A lease that is renewed after it expired stays invalid until this time, one session timeout after the renewal.
   * Leadership may have moved in the meantime, and the broker needs time to learn that from the metadata log.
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
