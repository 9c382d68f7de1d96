// Runs the `check` command of a service throughout a drill, and notes when each id appeared.

import type { CommandOutcome } from '../../drills/program-under-test/helper-command-runner.ts';
import { listPrintedIds, toPlainId } from '../../drills/program-under-test/record-ids.ts';
import type { Clock } from '../../runtime/runtime.ts';

type RunCheck = (timeoutMs: number, signal: AbortSignal) => Promise<CommandOutcome>;

export const commandMsMax = 30_000;
const intervalMsMin = 2000;
/** A slow check runs for at most a quarter of the time. */
const restFactor = 3;

export class CheckedResults {
  /** The monotonic time at which each copy of an id was first printed. */
  readonly sightings = new Map<string, number[]>();
  readonly #clock: Clock;
  readonly #run: RunCheck;
  readonly #closing = new AbortController();
  readonly #signal: AbortSignal;
  #latest: Promise<unknown> = Promise.resolve();
  #pendingCount = 0;
  #dueMs = -Infinity;
  /** The time at which the first successful check ended. */
  firstMs = Infinity;
  /** Null if the latest check succeeded. */
  obstacle: 'checkFails' | 'checkHangs' | null = null;

  constructor(clock: Clock, signal: AbortSignal, run: RunCheck) {
    this.#clock = clock;
    this.#signal = AbortSignal.any([signal, this.#closing.signal]);
    this.#run = run;
  }

  runIfDue(): void {
    if (this.#pendingCount === 0 && this.#clock.monotonicMs() >= this.#dueMs) void this.refresh();
  }

  /** Runs a check that begins after this call. It never rejects. */
  async refresh(): Promise<void> {
    this.#pendingCount += 1;
    await (this.#latest = this.#latest.then(() => this.#check()));
    this.#pendingCount -= 1;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#latest;
  }

  async #check(): Promise<void> {
    if (this.#signal.aborted) return;
    const clock = this.#clock;
    const startMs = clock.monotonicMs();
    const outcome = await this.#run(commandMsMax, this.#signal).catch(() => null);
    const durationMs = clock.monotonicMs() - startMs;
    this.#dueMs = clock.monotonicMs() + Math.max(intervalMsMin, restFactor * durationMs);
    this.obstacle = outcome?.failure === null ? null : durationMs >= commandMsMax ? 'checkHangs' : 'checkFails';
    if (outcome === null || this.obstacle !== null) return;
    const seenMs = clock.monotonicMs();
    this.firstMs = Math.min(this.firstMs, seenMs);
    const counts = new Map<string, number>();
    for (const id of listPrintedIds(outcome.lines).map(toPlainId)) counts.set(id, (counts.get(id) ?? 0) + 1);
    for (const [id, count] of counts) {
      const known = this.sightings.get(id) ?? [];
      this.sightings.set(id, known);
      while (known.length < count) known.push(seenMs);
    }
  }
}
