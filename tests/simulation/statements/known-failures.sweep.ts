// The scenarios in which the check is known to reject a true result. Move a seed to services.test.ts once it passes.

import { expect, test, vi } from 'vitest';
import { runScenario } from './run-scenario.ts';
import { generateUntidyScenario } from './untidy-scenario.ts';
import { withServices } from './with-services.ts';

// This is the limit of the suite's simulations.
vi.setConfig({ testTimeout: 120_000 });

// A connection whose process was not found has a row under its client id. The check expects that only after a failed
// lookup, a short script or a long freeze.
test.each([9133, 9148])('only the row of an unresolved connection is rejected in untidy world %i', async (seed) => {
  const { problems } = await runScenario(seed, withServices(generateUntidyScenario(seed), seed));
  expect(problems).not.toEqual([]);
  for (const problem of problems) expect(problem).toMatch(/^\[a row names a producer that exists\] (rdkafka|kafkajs) /);
});
