// Records the changes of the cluster view during a run, up to a size limit, so that the UI can replay the run.

import type { DrillRunRecord } from '../../contract/drill-views.ts';
import type { ClusterDelta, JournalEvent } from '../../contract/views.ts';

/**
 * Cluster state changes are timestamped with their earliest event, ignoring events older than this. Such an old event
 * was probably held up on an unreachable broker, so its timestamp would put the change too far in the past.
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
   * Estimates when a cluster state change happened. Telemetry arrives with a delay, so the estimate uses the timestamps
   * of the change's events. The result is never earlier than that of the previous change.
   */
  #momentOf(delta: ClusterDelta, nowMs: number): number {
    let happenedMs = nowMs;
    for (const { monotonicMs } of delta.events ?? []) {
      if (monotonicMs >= nowMs - telemetryMsMax) happenedMs = Math.min(happenedMs, monotonicMs);
    }
    return Math.max(this.deltas.at(-1)?.atMs ?? 0, Math.floor(happenedMs - this.originMs));
  }
}
