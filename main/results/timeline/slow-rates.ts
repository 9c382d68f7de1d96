// Averages the rate of a slow client for its chart. At ten samples per second, a sample of such a client holds no, one
// or two records, so the plain line would jump between zero and a multiple of the real rate.

import type { Period } from '../../contract/episode-views.ts';

/** A line with at least this many records per sample is drawn as it is. */
const recordsPerSampleMin = 4;
/** An average reaches this many records to each side, but no more than `radiusMax` samples. */
const recordsPerSide = 12;
const radiusMax = 50;
/** A sample with this many records is a backlog that drained at once, and not noise. */
const burstRecordsMin = 8;

/** No average reaches across the start or end of a pause, or across a burst, so these stay where they happened. */
export function averageSlowRate(
  rates: readonly (number | null)[],
  timesMs: readonly number[],
  pauses: readonly Period[],
): readonly (number | null)[] {
  const counts = timesMs.map((atMs, index) => ((rates[index] ?? 0) * (atMs - (timesMs[index - 1] ?? atMs))) / 1000);
  const first = counts.findIndex((count) => count > 0);
  const last = counts.findLastIndex((count) => count > 0);
  const recordsPerSample = counts.reduce((sum, count) => sum + count, 0) / (last - first + 1);
  if (first < 0 || recordsPerSample >= recordsPerSampleMin) return rates;

  const radius = Math.min(radiusMax, Math.ceil(recordsPerSide / recordsPerSample));
  // Neighbors are averaged if they have the same phase: the index of a pause, or −1. A null phase is never averaged.
  const phases = timesMs.map((atMs, index) => {
    if (index < first || index > last || rates[index] === null || (counts[index] ?? 0) >= burstRecordsMin) return null;
    return pauses.findIndex(({ fromMs, toMs }) => (timesMs[index - 1] ?? 0) >= fromMs && atMs < (toMs ?? Infinity));
  });
  return rates.map((rate, index) => {
    if (rate === null || phases[index] === null) return rate;
    // Nearer samples weigh more, so that a record entering the average does not make the line jump.
    let totalWeight = radius;
    let weightedSum = rate * radius;
    for (const direction of [-1, 1]) {
      for (let distance = 1; distance < radius; distance++) {
        const neighbor = index + direction * distance;
        if (phases[neighbor] !== phases[index]) break;
        totalWeight += radius - distance;
        weightedSum += (rates[neighbor] ?? 0) * (radius - distance);
      }
    }
    return weightedSum / totalWeight;
  });
}
