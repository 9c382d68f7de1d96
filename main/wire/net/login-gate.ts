// Controls when a client may attempt a login. All connection pools that use the same credentials share one gate, so
// that together they neither exceed a broker's connection rate nor repeat a rejected password.

import { RateLimiter, type RateLimit } from '../../runtime/rate-limiter.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { LoginError } from './sasl/sasl-client.ts';

/** A rejected login is not repeated for this long, because some clusters lock a user out after repeated failures. */
export const refusedLoginMs = 60_000;
/** Amazon MSK's smallest brokers accept four new IAM connections per second, from all clients together. */
const loginsPerBroker: RateLimit = { perSecond: 2, burst: 2 };
/** AWS recommends a reconnect backoff of at least one second after "Too many connects". */
const transientBackoffMs = 1000;
const addressesMax = 1000;

export class LoginGate {
  readonly #clock: Clock;
  readonly #limiters = new Map<string, RateLimiter>();
  #refusal: { readonly error: LoginError; readonly untilMs: number } | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves when a connection to `address` may be opened. Throws the LoginError of a recently rejected login. */
  async admit(address: string): Promise<void> {
    this.#requireNoRefusal();
    await this.#limiterOf(address).acquire();
    this.#requireNoRefusal();
  }

  noteFailure(address: string, error: LoginError): void {
    if (error.code === 'transient') this.#limiterOf(address).block(transientBackoffMs);
    else this.#refusal = { error, untilMs: this.#clock.monotonicMs() + refusedLoginMs };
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
