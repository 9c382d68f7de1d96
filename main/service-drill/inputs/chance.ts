// Most of a drill consists of failures, so a rare filter often skips inputs only during failures. A service that loses
// results does more than that: it loses them soon after a failure begins. The module does no I/O.

/**
 * Returns an upper bound of the probability that inputs that were drawn at random lie as close to the starts of
 * failures as the missing ones do.
 *
 * `shares` has, for each missing input, the share of all inputs that are in a failure and at least as close to its
 * start. `failureShare` is the share of all inputs that are in a failure.
 */
export function estimateChance(shares: readonly number[], failureShare: number): number {
  const count = shares.length;
  let logChoices = 0;
  let leastLog = 0;
  // The closest inputs may be the telling ones, so try each number of them, and multiply by the number of tries.
  for (const [index, share] of shares.toSorted((one, other) => one - other).entries()) {
    const closest = index + 1;
    logChoices += Math.log((count - index) / closest);
    leastLog = Math.min(leastLog, logChoices + closest * Math.log(share) + (count - closest) * Math.log(failureShare));
  }
  return Math.min(1, Math.max(1, count) * Math.exp(leastLog));
}
