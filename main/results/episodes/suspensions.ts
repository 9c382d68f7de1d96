// Ends the measurement of pauses when the computer sleeps or Highwater is suspended. Clocks jump, sessions expire and
// clients reconnect afterwards, and none of that is an effect of the failure.

import type { Episode, Period } from '../../contract/episode-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { clipPeriods } from './periods.ts';

/** A suspension is recorded at most this long after its end. */
const detectionMsMax = 2500;
/** A running cluster is sampled more often than this. */
const jumpMsMin = 4000;
const suspensionsMax = 100;

export class Suspensions {
  #startsMs: readonly number[] = [];
  #sampledMs = Infinity;
  #jump = { fromMs: -Infinity, toMs: -Infinity };

  observe(nowMs: number, events: readonly JournalEvent[]): void {
    if (nowMs - this.#sampledMs >= jumpMsMin) this.#jump = { fromMs: this.#sampledMs, toMs: nowMs };
    this.#sampledMs = nowMs;
    for (const { entry, monotonicMs } of events) {
      if (entry.kind !== 'cluster.suspended') continue;
      // The event's duration does not give the start, because some monotonic clocks stop while the computer sleeps.
      const startMs = this.#jump.toMs >= monotonicMs - detectionMsMax ? this.#jump.fromMs : monotonicMs;
      this.#startsMs = [...this.#startsMs, startMs].slice(-suspensionsMax);
    }
  }

  /** Returns the periods from each suspension until the episode's next failure, apart from the fencings that follow it. */
  findUnmeasured({ startMs, failures }: Episode, untilMs: number): readonly Period[] {
    return this.#startsMs
      .filter((fromMs) => fromMs >= startMs - 1 && fromMs < untilMs)
      .map((fromMs) => ({
        fromMs,
        toMs: failures.find(({ kind, atMs }) => kind !== 'unresponsive' && atMs > fromMs + 1)?.atMs ?? null,
      }));
  }
}

export const overlapsAny = (period: Period, others: readonly Period[]): boolean =>
  clipPeriods(others, period).length > 0;
