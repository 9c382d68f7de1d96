// Counts the records that could not be decoded, by reason. The engine counts them per read, and clients add reads up.

export type UndecodedCount = { readonly reason: string; readonly count: number };

/** Further reasons are counted together, so that the list stays short however many records fail. */
const reasonsMax = 5;
const otherReasons = 'other reasons';

export function addUndecoded(
  counts: readonly UndecodedCount[],
  more: readonly UndecodedCount[],
): readonly UndecodedCount[] {
  const sums = new Map<string, number>();
  for (const { reason, count } of [...counts, ...more]) {
    const name = sums.has(reason) || sums.size < reasonsMax ? reason : otherReasons;
    sums.set(name, (sums.get(name) ?? 0) + count);
  }
  return Array.from(sums, ([reason, count]) => ({ reason, count }));
}

export function undecodedTotal(counts: readonly UndecodedCount[]): number {
  return counts.reduce((sum, { count }) => sum + count, 0);
}
