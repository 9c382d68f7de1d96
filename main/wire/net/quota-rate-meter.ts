// Measures a per-second rate over a sliding window of samples, as Kafka's quota metrics do. The rate is computed over
// at least `sampleCount - 1` sample periods, even if less time has passed. Otherwise a small burst right after the
// start would look like a very high rate.

export class QuotaRateMeter {
  readonly #sampleCount: number;
  readonly #sampleMs: number;
  readonly #samples: { readonly startMs: number; value: number }[] = [];
  lastUsedMs = 0;

  constructor(sampleCount: number, sampleMs: number) {
    this.#sampleCount = sampleCount;
    this.#sampleMs = sampleMs;
  }

  /** Adds `value` to the current sample. Pass a negative value to undo an earlier call. */
  record(value: number, nowMs: number): void {
    this.lastUsedMs = nowMs;
    const current = this.#samples.at(-1);
    if (current !== undefined && nowMs - current.startMs < this.#sampleMs) {
      current.value += value;
      return;
    }
    this.#samples.push({ startMs: nowMs, value });
    if (this.#samples.length > this.#sampleCount) this.#samples.shift();
  }

  /** Returns how long to wait for the rate to fall to `bound`, or 0 if it does not exceed `bound`. */
  throttleMs(bound: number, nowMs: number): number {
    this.#purge(nowMs);
    let total = 0;
    for (const { value } of this.#samples) total += value;
    const windowMs = this.#windowMs(nowMs);
    const rate = (total * 1000) / windowMs;
    return rate <= bound ? 0 : Math.round(((rate - bound) / bound) * windowMs);
  }

  #purge(nowMs: number): void {
    const oldestMs = nowMs - this.#sampleCount * this.#sampleMs;
    while ((this.#samples[0]?.startMs ?? nowMs) < oldestMs) this.#samples.shift();
  }

  #windowMs(nowMs: number): number {
    const elapsedMs = nowMs - (this.#samples[0]?.startMs ?? nowMs);
    const fullWindows = Math.floor(elapsedMs / this.#sampleMs);
    const missing = Math.max(0, this.#sampleCount - 1 - fullWindows);
    return Math.max(elapsedMs + missing * this.#sampleMs, 1);
  }
}
