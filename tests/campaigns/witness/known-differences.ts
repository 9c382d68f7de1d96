// The measures in which the simulation is known to differ from Java on Apache Kafka. They count as disagreements in the
// report, which explains each cause, but they do not fail the campaign.

type KnownDifference = { readonly cause: string; readonly measures: readonly string[] };

const writePause = 'writesUnavailableMs.idempotent';

const byScenario: Readonly<Record<string, KnownDifference>> = {
  'added-partitions': { cause: 'skipped records', measures: ['readsUnavailableMs.latest'] },
  'leader-isolated-quiet': {
    cause: 'isolated leader',
    measures: [writePause, 'writesUnavailableMs.no-retries', 'failed.no-retries'],
  },
  'leader-isolated-long': { cause: 'isolated leader', measures: [writePause, 'readsUnavailableMs.earliest'] },
  'retry-after-five-batches': { cause: 'old batches', measures: [writePause, 'failed.idempotent'] },
  'last-replica-loses-power': { cause: 'slow start', measures: [writePause] },
  'last-replica-loses-power-3-9': { cause: 'slow start', measures: [writePause, 'writesUnavailableMs.acks-one'] },
  'two-replicas-rolling-restart': { cause: 'slow start', measures: [writePause] },
  'copier-without-coordinator': { cause: 'slow start', measures: ['copiesUnavailableMs.job'] },
  'only-replica-wiped': { cause: 'slow start', measures: [writePause] },
};

/** Returns the cause under which the report explains a disagreement, or null if the disagreement is new. */
export function findKnownDifference(scenario: string, measure: string): string | null {
  const difference = byScenario[scenario];
  return difference?.measures.includes(measure) === true ? difference.cause : null;
}
