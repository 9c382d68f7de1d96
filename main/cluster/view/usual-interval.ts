// Learns the usual time between a producer's acknowledged writes.

import { burstMs } from '../../core/pauses.ts';

const samplesMax = 50;
/** With fewer samples, the longest one cannot be recognized as an exception. */
const samplesForOutlierMin = 3;

export class UsualInterval {
  readonly #samplesMs: number[] = [];
  #burstMs = 0;

  /** Adds the time between two acknowledgements. The intervals of a burst are summed, so that they displace few samples. */
  add(intervalMs: number): void {
    this.#burstMs += intervalMs;
    if (this.#burstMs < burstMs) return;
    this.#samplesMs.push(this.#burstMs);
    this.#burstMs = 0;
    if (this.#samplesMs.length > samplesMax) this.#samplesMs.shift();
  }

  /**
   * Returns the median, weighted by time, or null without samples. A plain median would overlook the long rests of a
   * producer that writes in bursts. The longest sample is left out, because a single rest is not usual.
   */
  find(): number | null {
    const samplesMs = this.#samplesMs.toSorted((one, other) => one - other);
    if (samplesMs.length >= samplesForOutlierMin) samplesMs.pop();
    let remainingMs = samplesMs.reduce((sum, each) => sum + each, 0) / 2;
    for (const sampleMs of samplesMs) {
      remainingMs -= sampleMs;
      if (remainingMs <= 0) return Math.round(sampleMs);
    }
    return null;
  }
}
