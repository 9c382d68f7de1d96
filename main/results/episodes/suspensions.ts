// Ends the measurement of pauses when the computer sleeps or Highwater is suspended. Clocks jump, sessions expire and
// clients reconnect afterwards, and none of that is an effect of the failure.

import type { Episode, Period } from '../../contract/episode-views.ts';
import type { Wait } from '../../contract/producer-views.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { isSeen, possibleWait, seenWait } from '../../contract/waits.ts';
import { clipPeriods, subtractPeriods } from './periods.ts';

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

/** Returns the measured parts of waits. A wait that was cut short has no upper bound. */
export function keepMeasured(waits: readonly Wait[], unmeasured: readonly Period[]): readonly Wait[] {
  return waits.flatMap((wait) =>
    overlapsAny(wait, unmeasured)
      ? subtractPeriods(wait, unmeasured).map(({ fromMs, toMs }) =>
          (isSeen(wait) ? seenWait : possibleWait)(Math.round(fromMs), Math.round(toMs), false),
        )
      : wait,
  );
}
