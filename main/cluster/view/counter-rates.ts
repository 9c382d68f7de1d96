// Rates per second from counters that only rise, over a sliding window. Pure.

const windowMs = 2000;
const samplesMax = 64;

/** What nobody counts is undefined. */
type Counters = Readonly<Record<string, number | undefined>>;

export class CounterRates {
  readonly #samples: { readonly atMs: number; readonly counters: Counters }[] = [];

  add(atMs: number, counters: Counters): void {
    this.#samples.push({ atMs, counters });
    // One sample older than the window stays: it is where the window begins.
    while (
      this.#samples.length > 2 &&
      (this.#samples.length > samplesMax || atMs - (this.#samples[1]?.atMs ?? atMs) >= windowMs)
    ) {
      this.#samples.shift();
    }
  }

  /** Nothing grew within the window, and no samples follow for now: two say as much as all. */
  rest(): void {
    this.#samples.splice(0, this.#samples.length - 2);
  }

  /** Until then a rate of 0 only says that nobody knows. */
  get isKnown(): boolean {
    return (this.#samples.at(-1)?.atMs ?? 0) > (this.#samples[0]?.atMs ?? 0);
  }

  /**
   * Growth of one counter per second over the window; 0 before the first sample. Null when nobody counts it, or only one sample has it.
   */
  perSecond(name: string): number | null {
    // What was unknown for a while did not grow from nothing.
    const first = this.#samples.find(({ counters }) => counters[name] !== undefined);
    const last = this.#samples.at(-1);
    if (last !== undefined && last.counters[name] === undefined) return null;
    if (first !== undefined && first === last) return null;
    if (first === undefined || last === undefined || last.atMs <= first.atMs) return 0;
    return Math.max(0, (((last.counters[name] ?? 0) - (first.counters[name] ?? 0)) * 1000) / (last.atMs - first.atMs));
  }
}
