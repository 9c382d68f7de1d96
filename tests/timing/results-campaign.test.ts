// A short version of the results campaign, with kafkajs. It leaves out the pauses, which depend on the machine's speed.

import { expect, test } from 'vitest';
import { assertDefined } from '../../main/core/assert.ts';
import { runScenario } from '../campaigns/results/run-scenario.ts';
import { scenarios } from '../campaigns/results/scenarios.ts';
import { kafkaJs } from '../campaigns/results/writers.ts';

test.for([
  ['cut-off', 'lost'],
  ['error:NOT_ENOUGH_REPLICAS:response', 'duplicated'],
  ['error:MESSAGE_TOO_LARGE:request', 'rejected'],
] as const)(
  'the result of %s agrees with the records that kafkajs counts as %s',
  { timeout: 300_000 },
  async ([name, count]) => {
    const scenario = assertDefined(
      scenarios.find((each) => each.name === name),
      `the scenario ${name}`,
    );
    const { witnesses, checks } = await runScenario(scenario, [kafkaJs]);
    expect(witnesses.some((each) => each[count][0] > 0)).toBe(true);
    const counts = checks.filter(({ subject }) => subject !== 'pause');
    expect(counts.filter(({ outcome }) => outcome === 'wrong' || outcome === 'unknown')).toEqual([]);
  },
);
