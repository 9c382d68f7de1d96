// Checks each broker of an external cluster with one small request on a dedicated connection. The checks run separately
// from the poll of the whole cluster, because one frozen broker stalls that poll and would delay the status of all
// other brokers.

import type { Clock, Timer } from '../../runtime/runtime.ts';
import { congestedWaitMsMax, congestionRecheckMs } from '../../wire/net/link-monitor.ts';

export type BrokerHealthCheckOptions = {
  readonly clock: Clock;
  /** Sends a cheap request to the broker. Rejects if it does not respond in time. */
  ping(brokerId: number, timeoutMs: number): Promise<unknown>;
  /** Whether the link or the route may be delaying a check that began at `sinceMs`. Its deadline is then extended. */
  readonly isLinkBusy?: ((sinceMs: number) => boolean) | undefined;
  /** Returns the pause between two health checks of a broker. */
  intervalMs(): number;
  /** Called when the result of `isUnresponsive` changes for a broker. */
  onChange(brokerId: number): void;
};

/**
 * The timeout of a health check, once the broker has responded at least once. A frozen broker is detected within this
 * time plus the check interval.
 */
const responseTimeoutMs = 3000;
/**
 * The timeout of a broker's first health check. It is longer because it includes TCP, TLS and SASL setup over a
 * possibly slow link.
 */
const firstResponseTimeoutMs = 10_000;
/**
 * The delay before retrying a health check that failed without timing out. One such failure does not prove that the
 * broker is down, because connections close for many reasons.
 */
const retryDelayMs = 200;

type BrokerHealth = {
  lastResponseWallMs: number | null;
  /**
   * The monotonic start time of the oldest unanswered health check, or null if there is none. Any response resets it to
   * null.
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
  setBrokers(brokerIds: readonly number[]): void {
    for (const [id, health] of this.#healthByBroker) {
      if (brokerIds.includes(id)) continue;
      const wasUnresponsive = this.isUnresponsive(id);
      health.timer?.cancel();
      this.#healthByBroker.delete(id);
      // A broker stops counting as unresponsive when it is removed from monitoring. Call `onChange` now, because there
      // will be no further health check of this broker.
      if (wasUnresponsive) this.#options.onChange(id);
    }
    for (const id of brokerIds) {
      if (this.#healthByBroker.has(id)) continue;
      const health: BrokerHealth = { lastResponseWallMs: null, unansweredSinceMs: null, misses: 0, timer: null };
      this.#healthByBroker.set(id, health);
      this.#check(id, health);
    }
  }

  /**
   * Reschedules the checks that are not in progress, using the current `intervalMs()`. Call it when that interval has
   * changed, for example after the user has opened a page.
   */
  reschedule(): void {
    for (const [id, health] of this.#healthByBroker)
      if (health.timer !== null) this.#scheduleCheck(id, health, this.#options.intervalMs());
  }

  /** Checks every broker now, unless its check is in progress. */
  checkNow(): void {
    for (const [id, health] of this.#healthByBroker) {
      if (health.timer === null) continue;
      health.timer.cancel();
      this.#check(id, health);
    }
  }

  /** Whether the broker's latest check has ended, either with a response or by marking it as unresponsive. */
  isDecided(brokerId: number): boolean {
    const health = this.#healthByBroker.get(brokerId);
    return health === undefined || (health.timer !== null && (health.misses === 0 || this.isUnresponsive(brokerId)));
  }

  isUnresponsive(brokerId: number): boolean {
    return (this.#healthByBroker.get(brokerId)?.misses ?? 0) >= missesMax;
  }

  /** Returns the wall-clock time of the broker's last response, or null if it has never responded. */
  lastResponseWallMs(brokerId: number): number | null {
    return this.#healthByBroker.get(brokerId)?.lastResponseWallMs ?? null;
  }

  stop(): void {
    this.setBrokers([]);
  }

  #check(id: number, health: BrokerHealth): void {
    const { clock, ping, intervalMs, onChange, isLinkBusy } = this.#options;
    const nowMs = clock.monotonicMs();
    const wasUnresponsive = this.isUnresponsive(id);
    health.timer = null;
    health.unansweredSinceMs ??= nowMs;
    // A retry keeps the deadline of the failed attempt, so an unresponsive broker is detected without extra delay.
    // After the broker is marked as unresponsive, each check gets a new deadline.
    const attemptTimeoutMs =
      health.lastResponseWallMs === null && !wasUnresponsive ? firstResponseTimeoutMs : responseTimeoutMs;
    const deadlineMs = (wasUnresponsive ? nowMs : health.unansweredSinceMs) + attemptTimeoutMs;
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
      const isUnresponsive = this.isUnresponsive(id);
      this.#scheduleCheck(id, health, responded || isUnresponsive ? intervalMs() : retryDelayMs);
      if (isUnresponsive !== wasUnresponsive) onChange(id);
    };
    const onDeadline = (): void => {
      const mayWait = clock.monotonicMs() - nowMs < congestedWaitMsMax;
      if (mayWait && isLinkBusy?.(nowMs) === true)
        deadline = clock.at(clock.monotonicMs() + congestionRecheckMs, onDeadline);
      else settle(false);
    };
    let deadline = clock.at(deadlineMs, onDeadline);
    ping(id, attemptTimeoutMs).then(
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
