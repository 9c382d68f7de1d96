// Runs the `check` command of a service throughout a drill, and notes when each id appeared. These ids take the place of an
// output topic. They have no timestamps, so the times of two checks bound the time of each result.

import type { CheckObstacle } from '../../contract/unanswered-inputs.ts';
import type { CommandOutcome } from '../../drills/program-under-test/helper-command-runner.ts';
import { listPrintedIds, toPlainId } from '../../drills/program-under-test/record-ids.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { FailurePeriod } from './judge-inputs.ts';

/** The result was stored after `absentMs`, and before `seenMs`. */
type Sighting = { readonly absentMs: number; readonly seenMs: number };
type RunCheck = (timeoutMs: number, signal: AbortSignal) => Promise<CommandOutcome>;

const timeoutMs = 30_000;
const intervalMsMin = 2000;
/** A slow check runs for at most a quarter of the time. */
const restFactor = 3;

export class CheckedResults {
  /** The expression that gives the id of an input. */
  readonly match: string;
  readonly #clock: Clock;
  readonly #run: RunCheck;
  readonly #closing = new AbortController();
  readonly #signal: AbortSignal;
  readonly #sightings = new Map<string, Sighting[]>();
  #latest: Promise<unknown> = Promise.resolve();
  #pendingCount = 0;
  #dueMs = -Infinity;
  /** The wall-clock time at which the latest successful check began. */
  #checkedMs = -Infinity;
  /** Null if the latest check succeeded. */
  obstacle: Exclude<CheckObstacle, 'checkMatchesNothing'> | null = null;
  /** The longest time that one of the sightings leaves open. */
  resolutionMs = 0;

  constructor(clock: Clock, match: string, signal: AbortSignal, run: RunCheck) {
    this.#clock = clock;
    this.match = match;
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

  /** Whether an id was already there at this time. */
  wasPresent(id: string, atMs: number): boolean {
    return (this.#sightings.get(id)?.[0]?.seenMs ?? Infinity) < atMs;
  }

  /** Returns the earliest possible time of each result of an id, whose inputs were written at `inputsMs`. */
  dateResults(id: string, inputsMs: readonly number[], periods: readonly FailurePeriod[]): number[] {
    const own = (this.#sightings.get(id) ?? [])
      .filter(({ seenMs }) => seenMs >= (inputsMs[0] ?? Infinity))
      // A further result that the first check printed is from an earlier failure, and is no habit of the service.
      .filter(({ absentMs }, index) => index < inputsMs.length || absentMs > -Infinity);
    return own.map(({ absentMs, seenMs }, index) => {
      const earliestMs = Math.max(absentMs, inputsMs[index] ?? inputsMs.at(-1) ?? 0);
      // A further result belongs to a failure if it can.
      const period = periods.find(({ fromMs, untilMs }) => fromMs <= seenMs && untilMs >= earliestMs);
      return index < inputsMs.length ? earliestMs : Math.max(earliestMs, period?.fromMs ?? 0);
    });
  }

  async #check(): Promise<void> {
    if (this.#signal.aborted) return;
    const clock = this.#clock;
    const [startMs, startWallMs] = [clock.monotonicMs(), clock.wallMs()];
    const outcome = await this.#run(timeoutMs, this.#signal).catch(() => null);
    const durationMs = clock.monotonicMs() - startMs;
    this.#dueMs = clock.monotonicMs() + Math.max(intervalMsMin, restFactor * durationMs);
    this.obstacle = outcome?.failure === null ? null : durationMs >= timeoutMs ? 'checkHangs' : 'checkFails';
    if (outcome === null || this.obstacle !== null) return;
    const sighting = { absentMs: this.#checkedMs, seenMs: clock.wallMs() };
    const counts = new Map<string, number>();
    for (const id of listPrintedIds(outcome.lines).map(toPlainId)) counts.set(id, (counts.get(id) ?? 0) + 1);
    for (const [id, count] of counts) {
      const known = this.#sightings.get(id) ?? [];
      this.#sightings.set(id, known);
      while (known.length < count) known.push(sighting);
    }
    if (this.#checkedMs > -Infinity) this.resolutionMs = Math.max(this.resolutionMs, sighting.seenMs - this.#checkedMs);
    this.#checkedMs = startWallMs;
  }
}
