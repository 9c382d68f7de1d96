// Checks the results of generated scenarios that reach rare situations. They are too long for the quick tier.

import { expect, test } from 'vitest';
import { rareSituations } from './rare-situations.ts';
import { runScenario } from './run-scenario.ts';
import { generateScenario } from './scenario.ts';

test.each(rareSituations.map((each) => [each.seed, each.situation, each] as const))(
  'the results of seed %i are true, in which %s',
  async (seed, _situation, { occursIn, adjustWriter = (plan) => plan }) => {
    const scenario = generateScenario(seed);
    const outcome = await runScenario(seed, { ...scenario, writers: scenario.writers.map(adjustWriter) });
    expect(outcome.problems).toEqual([]);
    const hasOccurred = outcome.truths.some((truth) => occursIn(truth, outcome));
    expect(hasOccurred, 'The situation no longer occurs. Choose another seed in rare-situations.ts').toBe(true);
  },
);
