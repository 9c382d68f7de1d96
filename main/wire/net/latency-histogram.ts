// A histogram of response latencies. There are twelve buckets per doubling, so recording costs one logarithm and one
// increment, and quantiles are accurate to 6 %. It keeps two windows so that old samples expire.

const bucketsPerDoubling = 12;
/**
 * The number of buckets, which cover latencies from one microsecond to 36 minutes. Longer latencies go into the last
 * bucket.
 */
const bucketCount = 31 * bucketsPerDoubling + 1;
/**
 * The minimum length of a window. Five minutes approximates Kafka's histograms, which give almost no weight to older
 * samples.
 */
const windowMs = 300_000;

export class LatencyHistogram {
  #recent = new Uint32Array(bucketCount);
  #former: Uint32Array | null = null;
  #recentSinceMs = -Infinity;

  record(latencyMs: number): void {
    const bucket = latencyMs <= 0.001 ? 0 : Math.round(Math.log2(latencyMs * 1000) * bucketsPerDoubling);
    const index = Math.min(bucket, bucketCount - 1);
    this.#recent[index] = (this.#recent[index] ?? 0) + 1;
  }

  /**
   * Returns the sample count of each bucket, summed over the current and the previous window. A window lasts at least
   * five minutes. Windows rotate only when this method is called, so rotation costs nothing while the histogram is not
   * read.
   */
  counts(nowMs: number): number[] {
    if (nowMs - this.#recentSinceMs > windowMs) {
      this.#former = this.#recent;
      this.#recent = new Uint32Array(bucketCount);
      this.#recentSinceMs = nowMs;
    }
    return Array.from(this.#recent, (count, index) => count + (this.#former?.[index] ?? 0));
  }
}

/** Returns the `wanted` quantiles (each 0..1) of the merged histograms in milliseconds, or zeros if all are empty. */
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
