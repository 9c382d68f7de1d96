// One-time codes that let a browser open the UI. Unlike the server's access token, a code may safely appear in the
// browser's history or a redirect URL, because it is invalid after its first use.

import { randomBytes } from 'node:crypto';

/**
 * How long a one-time login code stays valid. It is generous because the browser may be slow to start and load the
 * page.
 */
const codeLifetimeMs = 5 * 60_000;
/** The maximum number of one-time codes kept in memory. Issuing one more drops the oldest. */
const codesMax = 64;

export class OneTimeCodes {
  readonly #endsMs = new Map<string, number>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  issue(): string {
    const code = randomBytes(24).toString('base64url');
    this.#endsMs.set(code, this.#nowMs() + codeLifetimeMs);
    const [oldest] = this.#endsMs.keys();
    if (this.#endsMs.size > codesMax && oldest !== undefined) this.#endsMs.delete(oldest);
    return code;
  }

  /** Consumes a code. Returns false if it is unknown, expired or already used. */
  redeem(code: string): boolean {
    const endsMs = this.#endsMs.get(code) ?? 0;
    this.#endsMs.delete(code);
    return this.#nowMs() < endsMs;
  }
}
