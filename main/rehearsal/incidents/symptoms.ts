// Uses periodic health samples to track the periods in which clients were affected by a fault.

/** A client stall shorter than this is not a symptom, because a busy machine also causes short stalls. */
const symptomMsMin = 400;
/** The clients must stay healthy for this long to count as recovered. */
const steadyMs = 2500;

type Span = { readonly fromMs: number; toMs: number };

export class SymptomTracker {
  readonly #spans: Span[] = [];
  #isHealthy = true;
  #lastMs = 0;

  note(nowMs: number, isHealthy: boolean): void {
    const span = this.#spans.at(-1);
    if (!isHealthy && (span === undefined || this.#isHealthy)) this.#spans.push({ fromMs: nowMs, toMs: nowMs });
    else if (!isHealthy && span !== undefined) span.toMs = nowMs;
    this.#isHealthy = isHealthy;
    this.#lastMs = nowMs;
  }

  /**
   * Returns the time at which the clients were first affected, or null if they were not. Symptoms that ended before
   * `sinceMs` are ignored.
   */
  firstSymptomAt(sinceMs: number): number | null {
    return this.#symptomsSince(sinceMs)[0]?.fromMs ?? null;
  }

  /**
   * Returns the last time at which the clients were affected, or null if they were not affected since `sinceMs` or have
   * not recovered.
   */
  recoveredAt(sinceMs: number): number | null {
    const last = this.#symptomsSince(sinceMs).at(-1);
    return last === undefined || !this.isSteady ? null : last.toMs;
  }

  /** Whether no sample in the last `steadyMs` was unhealthy. */
  get isSteady(): boolean {
    return this.#isHealthy && this.#lastMs - (this.#spans.at(-1)?.toMs ?? -Infinity) >= steadyMs;
  }

  #symptomsSince(sinceMs: number): readonly Span[] {
    return this.#spans.filter(({ fromMs, toMs }) => toMs >= sinceMs && toMs - fromMs >= symptomMsMin);
  }
}
