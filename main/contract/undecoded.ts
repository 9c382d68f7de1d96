// Counts the records that could not be decoded, by reason. Each read response carries its own counts, and these helpers
// sum them across responses.

export type DecodeFailureCount = { readonly reason: string; readonly count: number };

/** Counts of the records that a read has formatted as lines. */
export type LineCounts = {
  readonly count: number;
  /** The number of records with a null value. */
  readonly tombstones: number;
  /** The number of records of aborted and open transactions. */
  readonly uncommitted: number;
  /** The number of records that were decoded to JSON from a guessed format. */
  readonly guessed: number;
  /** The number of records that were not decoded because a schema lookup failed. */
  readonly failedLookups: number;
  /** The records that have a `flaw`. */
  readonly flawed: readonly DecodeFailureCount[];
};

/** The maximum number of distinct failure reasons that are listed. Further reasons are counted in one shared entry. */
const reasonsMax = 5;
const otherReasons = 'other reasons';

export function mergeDecodeFailureCounts(
  counts: readonly DecodeFailureCount[],
  additionalCounts: readonly DecodeFailureCount[],
): readonly DecodeFailureCount[] {
  const sums = new Map<string, number>();
  for (const { reason, count } of [...counts, ...additionalCounts]) {
    const name = sums.has(reason) || sums.size < reasonsMax ? reason : otherReasons;
    sums.set(name, (sums.get(name) ?? 0) + count);
  }
  return Array.from(sums, ([reason, count]) => ({ reason, count }));
}

export function sumDecodeFailureCounts(counts: readonly DecodeFailureCount[]): number {
  return counts.reduce((sum, { count }) => sum + count, 0);
}
