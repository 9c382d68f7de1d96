// Holds the simulation to the figures that Java clients counted on Apache Kafka in the witness campaign.

import { expect, test } from 'vitest';
import { assertDefined } from '../../main/core/assert.ts';
import { compareScenario, listNewDisagreements, matchesSample } from '../campaigns/witness/compare.ts';
import { scenarios } from '../campaigns/witness/scenarios.ts';
import { simulateScenario } from '../campaigns/witness/simulate.ts';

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

test.each(scenarios)('the simulated drill $name agrees with Java clients on Apache Kafka', async (scenario) => {
  const verdict = await simulateScenario(scenario, 1);
  expect(listNewDisagreements(compareScenario(scenario, [verdict]))).toEqual([]);
  const mentioning = (text: string) => verdict.assumptions?.filter((sentence) => sentence.includes(text));
  const phrase = librdkafkaPhrases[scenario.name];
  if (phrase !== undefined)
    expect(mentioning('librdkafka')).toEqual(phrase === null ? [] : [expect.stringContaining(phrase)]);
  const warning = warningPhrases[scenario.name];
  if (warning !== undefined) expect(mentioning(warning)).toHaveLength(1);
});

test('a running consumer can skip the first records of a recreated topic', async () => {
  const scenario = assertDefined(
    scenarios.find(({ name }) => name === 'recreated-topic'),
    'the scenario',
  );
  expect((await simulateScenario(scenario, 2)).measures['skipped']).toBeGreaterThan(0);
});

test.each([
  ['lost.app', 0, [3, 5], false],
  ['lost.app', 1, [0, 0], false],
  ['lost.app', NaN, [0, 5], false],
  ['lost.app', 1, [3, 5], true],
  ['lost.app', 18, [138, 150], false],
  ['lost.app', 110, [138, 150], true],
  ['writesUnavailableMs.app', 22_000, [9000, 30_000], false],
  ['writesUnavailableMs.app', 23_000, [9000, 30_000], true],
  ['writesUnavailableMs.app', 0, [1900], true],
])('%s of %d against %j agrees: %s', (measure, value, observed, agrees) => {
  expect(matchesSample(measure, value, observed)).toBe(agrees);
});
