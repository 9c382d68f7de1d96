// Checks the health of each external broker independently, with one small request on a dedicated connection. A full
// poll can be slow and waits for many brokers, so one frozen or dead broker would otherwise delay the status of the
// others.

import type { Clock, Timer } from '../../runtime/runtime.ts';

export type BrokerHealthCheckOptions = {
  readonly clock: Clock;
  /** Sends a cheap request to the broker. Rejects if it does not respond in time. */
  ask(brokerId: number, timeoutMs: number): Promise<unknown>;
  /** Returns the delay between a health check's response and the next health check. */
  everyMs(): number;
  /** Called when a broker stops responding or responds again. */
  onChange(brokerId: number): void;
};

/**
 * The response timeout of a health check. A frozen broker appears alive for at most this time plus the check interval.
 */
const responseTimeoutMs = 3000;
/** Timeout until a broker's first response, which includes TCP, TLS and SASL setup over a possibly slow link. */
const firstResponseTimeoutMs = 10_000;
/**
 * The delay before a failed health check is retried. One failure does not prove that the broker is down, because
 * connections close for many reasons.
 */
const retryDelayMs = 200;

type BrokerHealth = {
  lastResponseWallMs: number | null;
  /**
   * The monotonic time of the first health check since the broker's last response, or null if no check is outstanding.
   */
  unansweredSinceMs: number | null;
  misses: number;
  timer: Timer | null;
};

export class BrokerHealthCheck {
  readonly #options: BrokerHealthCheckOptions;
  readonly #healthByBroker = new Map<number, BrokerHealth>();

  constructor(options: BrokerHealthCheckOptions) {
    this.#options = options;
  }

  /** Replaces the set of monitored brokers. */
  follow(brokerIds: readonly number[]): void {
    for (const [id, health] of this.#healthByBroker) {
      if (brokerIds.includes(id)) continue;
      const wasSilent = this.isSilent(id);
      health.timer?.cancel();
      this.#healthByBroker.delete(id);
      // A removed broker that was unresponsive now loses that status, so notify the listener. No later health check
      // would do so, because the broker is no longer monitored.
      if (wasSilent) this.#options.onChange(id);
    }
    for (const id of brokerIds) {
      if (this.#healthByBroker.has(id)) continue;
      const health: BrokerHealth = { lastResponseWallMs: null, unansweredSinceMs: null, misses: 0, timer: null };
      this.#healthByBroker.set(id, health);
      this.#check(id, health);
    }
  }

  /** Reschedules the pending checks with the current interval, for example after a page has opened. */
  soon(): void {
    for (const [id, health] of this.#healthByBroker)
      if (health.timer !== null) this.#scheduleCheck(id, health, this.#options.everyMs());
  }

  isSilent(brokerId: number): boolean {
    return (this.#healthByBroker.get(brokerId)?.misses ?? 0) >= missesMax;
  }

  /** Returns when the broker last responded, or null if it never has. */
  lastResponseWallMs(brokerId: number): number | null {
    return this.#healthByBroker.get(brokerId)?.lastResponseWallMs ?? null;
  }

  stop(): void {
    this.follow([]);
  }

  #check(id: number, health: BrokerHealth): void {
    const { clock, ask, everyMs, onChange } = this.#options;
    const nowMs = clock.monotonicMs();
    const wasSilent = this.isSilent(id);
    health.timer = null;
    health.unansweredSinceMs ??= nowMs;
    // The retry of a failed health check shares the deadline of the first attempt. Once a broker is marked as
    // unresponsive, each health check gets a new deadline.
    const attemptTimeoutMs =
      health.lastResponseWallMs === null && !wasSilent ? firstResponseTimeoutMs : responseTimeoutMs;
    const deadlineMs = (wasSilent ? nowMs : health.unansweredSinceMs) + attemptTimeoutMs;
    let isSettled = false;
    const settle = (responded: boolean): void => {
      if (isSettled || this.#healthByBroker.get(id) !== health) return;
      isSettled = true;
      deadline.cancel();
      if (responded) {
        health.lastResponseWallMs = clock.wallMs();
        health.unansweredSinceMs = null;
      }
      health.misses = responded ? 0 : clock.monotonicMs() >= deadlineMs ? missesMax : health.misses + 1;
      const isSilent = this.isSilent(id);
      this.#scheduleCheck(id, health, responded || isSilent ? everyMs() : retryDelayMs);
      if (isSilent !== wasSilent) onChange(id);
    };
    const deadline = clock.at(deadlineMs, () => settle(false));
    ask(id, attemptTimeoutMs).then(
      () => settle(true),
      () => settle(false),
    );
  }

  #scheduleCheck(id: number, health: BrokerHealth, inMs: number): void {
    const { clock } = this.#options;
    health.timer?.cancel();
    health.timer = clock.at(clock.monotonicMs() + inMs, () => this.#check(id, health));
  }
}

const missesMax = 2;
