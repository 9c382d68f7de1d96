// A histogram of response latencies with logarithmic buckets. There are twelve buckets for each doubling of the
// latency, so quantiles are accurate to 6 %. Samples are kept for two time windows and then expire.

const bucketsPerDoubling = 12;
/**
 * The number of buckets, which cover latencies from one microsecond to 36 minutes. Longer latencies go into the last
 * bucket.
 */
const bucketCount = 31 * bucketsPerDoubling + 1;
/**
 * The minimum length of a sampling window. Five minutes approximates Kafka's histograms, which give almost no weight to
 * older samples.
 */
const windowMs = 300_000;

export class LatencyHistogram {
  #recent = new Uint32Array(bucketCount);
  #previous: Uint32Array | null = null;
  #recentSinceMs = -Infinity;

  record(latencyMs: number): void {
    const bucket = latencyMs <= 0.001 ? 0 : Math.round(Math.log2(latencyMs * 1000) * bucketsPerDoubling);
    const index = Math.min(bucket, bucketCount - 1);
    this.#recent[index] = (this.#recent[index] ?? 0) + 1;
  }

  /**
   * Returns the sample count of each bucket, summed over the current and the previous time window. If the current
   * window is older than `windowMs`, this call starts a new one. There is no timer, so windows do not rotate while the
   * histogram is not read.
   */
  counts(nowMs: number): number[] {
    if (nowMs - this.#recentSinceMs > windowMs) {
      this.#previous = this.#recent;
      this.#recent = new Uint32Array(bucketCount);
      this.#recentSinceMs = nowMs;
    }
    return Array.from(this.#recent, (count, index) => count + (this.#previous?.[index] ?? 0));
  }
}

/**
 * Merges the histograms and returns the `wanted` quantiles, such as 0.99, in milliseconds. Returns zeros if all
 * histograms are empty.
 */
export function computeLatencyQuantiles(
  histograms: readonly (readonly number[])[],
  wanted: readonly number[],
): number[] {
  const counts = Array.from({ length: bucketCount }, (_, index) =>
    histograms.reduce((sum, histogram) => sum + (histogram[index] ?? 0), 0),
  );
  const total = counts.reduce((sum, count) => sum + count, 0);
  return wanted.map((quantile) => valueAt(counts, Math.max(1, Math.ceil(quantile * total))));
}

function valueAt(counts: readonly number[], rank: number): number {
  let seen = 0;
  for (const [index, count] of counts.entries()) {
    seen += count;
    if (seen >= rank) return index === 0 ? 0 : 2 ** (index / bucketsPerDoubling) / 1000;
  }
  return 0;
}
