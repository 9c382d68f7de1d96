// Notices gaps in a drill's own observations. During one, a working service looks silent. No clock is read.

import type { ClusterView } from '../contract/views.ts';

/**
 * Reports that are merely late still arrive in full, and a large cluster delays them by seconds in every failure. This
 * limit stays far below the minute for which a service must be missing before it is blamed.
 */
const delayMsMax = 20_000;

export class GapDetector {
  readonly #startMs: number;
  /** The time of the latest poll whose view was current. */
  #currentMs: number;
  hasGap = false;

  constructor(nowMs: number) {
    this.#startMs = nowMs;
    this.#currentMs = nowMs;
  }

  /** Call this for each poll. */
  observe({ events }: Pick<ClusterView, 'events'>, isViewBehind: boolean, nowMs: number): void {
    this.hasGap ||=
      nowMs - this.#currentMs >= delayMsMax ||
      // Sessions expire while the computer sleeps, however briefly, and on some systems the monotonic clock stops.
      events.some(({ entry, monotonicMs }) => entry.kind === 'cluster.suspended' && monotonicMs > this.#startMs);
    if (!isViewBehind) this.#currentMs = nowMs;
  }
}
