// Measures whether commits keep up with a log. Samples are taken only right after a commit, or when nothing is unread.
// Between commits, the lag grows even if the consumer keeps up, which would distort the trend.

import type { Trend } from './judge-group.ts';

/** A consumer keeps up if its commit covers everything that had been written this long before. */
const keepsUpWithinMs = 5000;
const trendMs = 15_000;

type Sample = { readonly atMs: number; readonly end: number; readonly lag: number | null };

export class CommitTrend {
  #samples: Sample[];
  /** Null until enough commits have been observed. */
  trend: Trend | null = null;

  /** The first observation may fall between two commits, so only its log end is used. */
  constructor(atMs: number, end: number) {
    this.#samples = [{ atMs, end, lag: null }];
  }

  add(atMs: number, position: number, end: number): void {
    const lag = end - position;
    const recent = this.#before(atMs - keepsUpWithinMs);
    const earlierLag = this.#before(atMs - trendMs)?.lag ?? this.#samples[1]?.lag ?? null;
    if (lag <= 0 || position >= (recent?.end ?? Infinity))
      this.trend = this.#mayBeSlow(atMs, lag, end - (recent?.end ?? end)) ? null : 'keeping-up';
    else if (earlierLag === null) this.trend = null;
    // The second comparison covers a burst of writes, after which a shrinking lag is still higher than before.
    else this.trend = lag < earlierLag || lag < 0.9 * (recent?.lag ?? 0) ? 'shrinking' : 'growing';
    // An idle partition needs no further samples.
    const last = this.#samples.at(-1);
    if (lag === 0 && last?.lag === 0 && last.end === end) return;
    this.#samples.push({ atMs, end, lag });
    while (atMs - (this.#samples[1]?.atMs ?? atMs) >= trendMs) this.#samples.shift();
  }

  /** A slow consumer that has only just started is not far behind yet, but its lag grows with every commit. */
  #mayBeSlow(atMs: number, lag: number, recentWrites: number): boolean {
    const isNew = atMs - (this.#samples[0]?.atMs ?? atMs) < trendMs;
    const previousLag = this.#samples.at(-1)?.lag ?? 0;
    return isNew && previousLag > 0 && lag > 1.5 * previousLag && lag > recentWrites / 2;
  }

  #before(timeMs: number): Sample | undefined {
    return this.#samples.findLast(({ atMs }) => atMs <= timeMs) ?? this.#samples[0];
  }
}
