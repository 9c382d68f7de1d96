// Holds the simulation to the figures that Java clients counted on Apache Kafka in the witness campaign.

import { expect, test } from 'vitest';
import { assertDefined } from '../../../main/core/assert.ts';
import { matchesSample } from '../../campaigns/witness/compare.ts';
import { scenarios } from '../../campaigns/witness/scenarios.ts';
import { simulateScenario } from '../../campaigns/witness/simulate.ts';
import { checkScenario, isLongVariant } from './witnesses/check-scenario.ts';

test.each(scenarios.filter((scenario) => !isLongVariant(scenario)))(
  'the simulated drill $name agrees with Java clients on Apache Kafka',
  checkScenario,
);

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
