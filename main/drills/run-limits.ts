// The limits that keep a run within the memory of one process. A run that reaches one ends with an error that names it,
// because its remaining steps would not be tested.

import type { PacedProducer } from '../clients/paced-producer.ts';
import type { ClusterView } from '../contract/views.ts';
import { formatCount, formatPeriod } from '../core/format.ts';

export const defaultRunLimits = {
  recordsPerProducer: 500_000,
  /** A simulated disk is in memory. */
  simulatedLogMegabytes: 600,
  /** The run keeps ten samples per second. */
  durationMs: 4 * 3_600_000,
};
export type RunLimits = Readonly<typeof defaultRunLimits>;

type RunUsage = {
  readonly producers: Iterable<PacedProducer>;
  /** Empty unless the run is simulated. */
  readonly simulatedPartitions: ClusterView['partitions'];
  readonly elapsedMs: number;
};

/** Returns a phrase about a limit that the run has reached and the way to avoid it, or null if it has reached none. */
export function findReachedLimit(
  { producers, simulatedPartitions, elapsedMs }: RunUsage,
  limits: RunLimits,
): string | null {
  for (const { plan, sentRecords } of producers) {
    if (sentRecords.length >= limits.recordsPerProducer)
      return `producer ${plan.name} reached a drill’s limit of ${formatCount(limits.recordsPerProducer)} records; lower its rate or shorten the drill`;
  }
  const bytes = simulatedPartitions
    .flatMap(({ replicas }) => replicas)
    .reduce((sum, each) => sum + (each.sizeBytes ?? 0), 0);
  if (bytes >= limits.simulatedLogMegabytes * 1e6)
    return `the logs reached the simulation’s limit of ${limits.simulatedLogMegabytes} MB; lower rate or valueBytes, or run the drill on real brokers`;
  return elapsedMs >= limits.durationMs
    ? `the run reached a drill’s limit of ${formatPeriod(limits.durationMs)}; shorten its waits`
    : null;
}
