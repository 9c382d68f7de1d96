// Controls when a client may attempt a login. All connection pools that use the same credentials share one gate, so
// that together they neither exceed a broker's connection rate nor repeat a rejected password.

import { RateLimiter, type RateLimit } from '../../runtime/rate-limiter.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { LoginError } from './sasl/sasl-client.ts';

/** A rejected login is not repeated for this long, because some clusters lock a user out after repeated failures. */
export const rejectedLoginBackoffMs = 60_000;
/** Amazon MSK's smallest brokers accept four new IAM connections per second, from all clients together. */
const loginsPerBroker: RateLimit = { perSecond: 2, burst: 2 };
/** AWS recommends a reconnect backoff of at least one second after "Too many connects". */
const transientBackoffMs = 1000;
/** Longer than the pause between two attempts, so that it covers a series of retries without gaps. */
const recentFailureMs = 3000;
const addressesMax = 1000;

export class LoginGate {
  readonly #clock: Clock;
  readonly #limiters = new Map<string, RateLimiter>();
  readonly #transientFailures = new Map<string, { readonly error: LoginError; readonly untilMs: number }>();
  #refusal: { readonly error: LoginError; readonly untilMs: number } | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Resolves when a connection to `address` may be opened. Throws the LoginError of a recently rejected login. With
   * `failsFast`, it also throws that of a recent transient failure, instead of waiting behind other clients' retries.
   */
  async admit(address: string, { failsFast = false } = {}): Promise<void> {
    this.#requireNoRefusal();
    if (failsFast) this.#requireNoRecentFailure(address);
    await this.#limiterOf(address).acquire();
    this.#requireNoRefusal();
  }

  noteFailure(address: string, error: LoginError): void {
    const nowMs = this.#clock.monotonicMs();
    if (error.code !== 'transient') {
      this.#refusal = { error, untilMs: nowMs + rejectedLoginBackoffMs };
      return;
    }
    this.#limiterOf(address).block(transientBackoffMs);
    if (this.#transientFailures.size >= addressesMax) this.#transientFailures.clear();
    this.#transientFailures.set(address, { error, untilMs: nowMs + recentFailureMs });
  }

  #requireNoRecentFailure(address: string): void {
    const failure = this.#transientFailures.get(address);
    if (failure !== undefined && this.#clock.monotonicMs() < failure.untilMs) throw failure.error;
  }

  #requireNoRefusal(): void {
    if (this.#refusal !== null && this.#clock.monotonicMs() < this.#refusal.untilMs) throw this.#refusal.error;
  }

  #limiterOf(address: string): RateLimiter {
    const limiter = this.#limiters.get(address) ?? new RateLimiter(this.#clock, loginsPerBroker);
    if (this.#limiters.size >= addressesMax) this.#limiters.clear();
    this.#limiters.set(address, limiter);
    return limiter;
  }
}
