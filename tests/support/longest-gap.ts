/** Returns the longest part of a period that contains none of `timesMs`, which must be in ascending order. */
export function findLongestGap(timesMs: readonly number[], fromMs: number, toMs: number): number {
  const boundsMs = [fromMs, ...timesMs.filter((each) => each > fromMs && each < toMs), toMs];
  return Math.max(...boundsMs.map((each, index) => each - (boundsMs[index - 1] ?? each)));
}
