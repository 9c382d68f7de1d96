// Compares a simulated scenario of the witness campaign with the figures that Java clients counted on Apache Kafka.

import { expect } from 'vitest';
import { compareScenario, listNewDisagreements } from '../../../campaigns/witness/compare.ts';
import type { Scenario } from '../../../campaigns/witness/scenarios.ts';
import { simulateScenario } from '../../../campaigns/witness/simulate.ts';

/** The sentence about librdkafka in some of the results, or null where it must be absent. */
const librdkafkaPhrases: Readonly<Record<string, string | null>> = {
  'unclean-election': 'fatal error',
  'full-buffer': 'rejects each further record',
  'follower-killed': 'can duplicate records',
  'leader-isolated': 'waits 60 s',
  'no-coordinator': 'stops reading',
  'coordinator-host-dies': 'stops reading',
  'recreated-topic': 'from its start',
  'coordinator-killed': null,
  'clients-cut-off': null,
  'consumer-crash': null,
};

/** The results that must warn of a known difference from Kafka or Java. */
const warningPhrases: Readonly<Record<string, string>> = {
  'leader-isolated-quiet': 'twice its request.timeout.ms',
  'leader-isolated-long': 'twice its request.timeout.ms',
  'retry-after-five-batches': 'held new records back',
  'only-replica-wiped': 'up to five more minutes',
};

/** These scenarios repeat the failure of a shorter one, with a longer outage or more partitions. */
const longVariants = [
  'leader-frozen-45s',
  'leader-isolated-long',
  'three-leaders-host-dies',
  'two-replicas-long-restart',
];

export const isLongVariant = ({ name }: Scenario): boolean => longVariants.includes(name);

export async function checkScenario(scenario: Scenario): Promise<void> {
  const verdict = await simulateScenario(scenario, 1);
  expect(listNewDisagreements(compareScenario(scenario, [verdict]))).toEqual([]);
  const mentioning = (text: string) => verdict.assumptions?.filter((sentence) => sentence.includes(text));
  const phrase = librdkafkaPhrases[scenario.name];
  if (phrase !== undefined)
    expect(mentioning('librdkafka')).toEqual(phrase === null ? [] : [expect.stringContaining(phrase)]);
  const warning = warningPhrases[scenario.name];
  if (warning !== undefined) expect(mentioning(warning)).toHaveLength(1);
}
