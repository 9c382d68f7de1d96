// Counts the results that a service wrote again during each failure. The module does no I/O.

import type { FailurePeriod } from './judge-inputs.ts';

/** The timestamps of the results, divided by whether their input already had one in the same topic. */
export type ResultTimes = { readonly firstMs: readonly number[]; readonly repeatedMs: readonly number[] };

/** With fewer results outside the failures, nothing shows that the service writes only one for each input. */
const healthyResultsMin = 10;

/** Returns a count for each failure's number, or null if the service may write several results for an input by design. */
export function countRepeatedResults(
  { firstMs, repeatedMs }: ResultTimes,
  periods: readonly FailurePeriod[],
): number[] | null {
  const isWithin = (atMs: number, { fromMs, untilMs }: FailurePeriod): boolean => atMs >= fromMs && atMs <= untilMs;
  const isHealthy = (atMs: number): boolean => !periods.some((period) => isWithin(atMs, period));
  if (firstMs.filter(isHealthy).length < healthyResultsMin || repeatedMs.some(isHealthy)) return null;
  const counts = Array.from({ length: (periods.at(-1)?.failure ?? -1) + 1 }, () => 0);
  for (const period of periods) counts[period.failure] = repeatedMs.filter((atMs) => isWithin(atMs, period)).length;
  return counts;
}
