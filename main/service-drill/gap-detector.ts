// Notices gaps in a drill's own observations. During one, a working service looks silent. No clock is read.

import type { ClusterView } from '../contract/views.ts';
import { suspensionMsMin } from '../runtime/awake-clock.ts';

/** A broker's first report after a restart or a freeze can be this late on a machine that is merely busy. */
const behindMsMax = 3000;

export class GapDetector {
  readonly #startMs: number;
  #observedMs: number;
  #behindSinceMs: number | null = null;
  hasGap = false;

  constructor(nowMs: number) {
    this.#startMs = nowMs;
    this.#observedMs = nowMs;
  }

  /** Call this for each poll. */
  observe({ events }: ClusterView, isViewBehind: boolean, nowMs: number): void {
    this.#behindSinceMs = isViewBehind ? (this.#behindSinceMs ?? nowMs) : null;
    this.hasGap ||=
      nowMs - this.#observedMs >= suspensionMsMin ||
      nowMs - (this.#behindSinceMs ?? nowMs) >= behindMsMax ||
      // On some systems, the monotonic clock stops while the computer sleeps.
      events.some(({ entry, monotonicMs }) => entry.kind === 'cluster.suspended' && monotonicMs > this.#startMs);
    this.#observedMs = nowMs;
  }
}
