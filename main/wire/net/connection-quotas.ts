// Connection counts and creation rates, in total and per address. A node's client listeners share one instance, and its
// controller listener has its own. Modeled on Kafka's ConnectionQuotas.

import type { Clock } from '../../runtime/runtime.ts';
import { QuotaRateMeter } from './quota-rate-meter.ts';

export type ConnectionQuotaLimits = {
  /** The node's maximum number of connections (`max.connections`). Connections beyond it wait to be admitted. */
  readonly connectionCountMax: number;
  /**
   * The maximum number of connections from one address (`max.connections.per.ip`). Connections beyond it are closed.
   */
  readonly connectionsPerAddressMax: number;
  /** Per-address exceptions to `connectionsPerAddressMax` (`max.connections.per.ip.overrides`). */
  readonly connectionsPerAddressOverrides: ReadonlyMap<string, number>;
  /**
   * The node's maximum number of new connections per second (`max.connection.creation.rate`). Connections beyond it
   * wait to be admitted.
   */
  readonly connectionRateMax: number;
  /** Returns the `connection_creation_rate` quota of an address, per second. */
  readonly connectionRateMaxOf: (address: string) => number;
  /**
   * The connection rate is measured over `rateSampleCount` samples (`quota.window.num`). Each sample lasts
   * `rateSampleMs` (`quota.window.size.seconds`).
   */
  readonly rateSampleCount: number;
  readonly rateSampleMs: number;
};

/** Kafka's default value for the connection count and rate limits, which means "no limit". */
export const noConnectionLimit = 2_147_483_647;
const rateIdleMsMax = 3_600_000;
const addressRatesPruneThreshold = 1000;

export class ConnectionQuotas {
  readonly #clock: Clock;
  readonly #rate: QuotaRateMeter;
  readonly #rateOfAddress = new Map<string, QuotaRateMeter>();
  readonly #countOfAddress = new Map<string, number>();
  /** Per-listener callbacks, run when a connection slot frees up or the limits change. */
  readonly #capacityCallbacks: (() => void)[] = [];
  #limits: ConnectionQuotaLimits;
  #count = 0;

  constructor(clock: Clock, limits: ConnectionQuotaLimits) {
    this.#clock = clock;
    this.#limits = limits;
    this.#rate = new QuotaRateMeter(limits.rateSampleCount, limits.rateSampleMs);
  }

  onCapacity(wake: () => void): void {
    this.#capacityCallbacks.push(wake);
  }

  changeLimits(limits: ConnectionQuotaLimits): void {
    this.#limits = limits;
    this.#notifyCapacity();
  }

  get hasCapacity(): boolean {
    return this.#count < this.#limits.connectionCountMax;
  }

  /** The number of open connections above `max.connections`, for example after the limit was lowered. */
  get excessCount(): number {
    return Math.max(0, this.#count - this.#limits.connectionCountMax);
  }

  /**
   * Counts one new connection against the node's rate limit. Returns how long the connection must wait, which is at
   * most `rateSampleMs`.
   */
  throttleMs(): number {
    const { connectionRateMax, rateSampleMs } = this.#limits;
    if (connectionRateMax === noConnectionLimit) return 0;
    const nowMs = this.#clock.monotonicMs();
    this.#rate.record(1, nowMs);
    return Math.min(this.#rate.throttleMs(connectionRateMax, nowMs), rateSampleMs);
  }

  /**
   * Removes one connection from the node's measured connection creation rate. Called when a connection that was already
   * counted is rejected by the rate limit of its IP address.
   */
  undoConnectionCount(): void {
    if (this.#limits.connectionRateMax !== noConnectionLimit) this.#rate.record(-1, this.#clock.monotonicMs());
  }

  /**
   * Returns the throttle time for a new connection from an IP address. The connection counts toward the address's rate
   * only if it is not throttled, because a throttled connection will be closed.
   */
  addressThrottleMs(address: string): number {
    const bound = this.#limits.connectionRateMaxOf(address);
    if (bound === noConnectionLimit) return 0;
    const nowMs = this.#clock.monotonicMs();
    const rate = this.#addressRate(address, nowMs);
    rate.record(1, nowMs);
    const throttleMs = Math.min(rate.throttleMs(bound, nowMs), this.#limits.rateSampleMs);
    if (throttleMs > 0) rate.record(-1, nowMs);
    return throttleMs;
  }

  hasCapacityFor(address: string): boolean {
    const { connectionsPerAddressMax, connectionsPerAddressOverrides } = this.#limits;
    const limit = connectionsPerAddressOverrides.get(address) ?? connectionsPerAddressMax;
    return (this.#countOfAddress.get(address) ?? 0) < limit;
  }

  acquireSlot(address: string): void {
    this.#count++;
    this.#countOfAddress.set(address, (this.#countOfAddress.get(address) ?? 0) + 1);
  }

  releaseSlot(address: string): void {
    this.#count--;
    const count = (this.#countOfAddress.get(address) ?? 1) - 1;
    if (count > 0) this.#countOfAddress.set(address, count);
    else this.#countOfAddress.delete(address);
    this.#notifyCapacity();
  }

  #notifyCapacity(): void {
    for (const wake of this.#capacityCallbacks) wake();
  }

  #addressRate(address: string, nowMs: number): QuotaRateMeter {
    const known = this.#rateOfAddress.get(address);
    if (known !== undefined) return known;
    if (this.#rateOfAddress.size >= addressRatesPruneThreshold) {
      for (const [each, rate] of this.#rateOfAddress) {
        if (nowMs - rate.lastUsedMs > rateIdleMsMax) this.#rateOfAddress.delete(each);
      }
    }
    const rate = new QuotaRateMeter(this.#limits.rateSampleCount, this.#limits.rateSampleMs);
    this.#rateOfAddress.set(address, rate);
    return rate;
  }
}
