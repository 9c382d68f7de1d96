// Captures the changes of the cluster view during a run with timestamps, so that the view can be replayed for any point
// in time.

import type { DrillRunRecord } from '../../contract/drill-views.ts';
import type { ClusterDelta, JournalEvent } from '../../contract/views.ts';

/**
 * An event that arrives more than this long after it happened is assumed to come from a broker that was unreachable.
 * Its timestamp is not used to estimate the time of the cluster view change that delivered it.
 */
const telemetryMsMax = 400;
const deltasMax = 6000;
const eventsMax = 20_000;

export class ClusterRecording {
  readonly deltas: DrillRunRecord['deltas'][number][] = [];
  readonly events: JournalEvent[] = [];
  /** The monotonic time to which all `atMs` values are relative. */
  readonly originMs: number;

  constructor(originMs: number) {
    this.originMs = originMs;
  }

  add(delta: ClusterDelta, nowMs: number): void {
    const atMs = this.#momentOf(delta, nowMs);
    if (this.deltas.length < deltasMax) this.deltas.push({ atMs, delta });
    for (const event of delta.events ?? []) if (this.events.length < eventsMax) this.events.push(event);
  }

  timedEvents(): DrillRunRecord['events'] {
    return this.events.map((event) => ({ ...event, atMs: Math.round(event.monotonicMs - this.originMs) }));
  }

  /**
   * Estimates when a delta's changes happened, since telemetry arrives up to 100 ms late. Successive results never
   * decrease.
   */
  #momentOf(delta: ClusterDelta, nowMs: number): number {
    let happenedMs = nowMs;
    for (const { monotonicMs } of delta.events ?? []) {
      if (monotonicMs >= nowMs - telemetryMsMax) happenedMs = Math.min(happenedMs, monotonicMs);
    }
    return Math.max(this.deltas.at(-1)?.atMs ?? 0, Math.floor(happenedMs - this.originMs));
  }
}
