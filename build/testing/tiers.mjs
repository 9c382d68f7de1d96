// Divides the test files between the two tiers. `npm test` runs the quick tier, and `npm run test:all` runs both. The
// remainder is defined as everything that the quick tier leaves out, so that no test can be missing from both.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../root.mjs';
import { recordedDurations, sortLongestFirst } from './durations.mjs';

/** A count, unlike a limit in seconds, does not depend on the speed of the machine that recorded the durations. */
const slowUnitFileCount = 45;

/** The slowest unit test files, which the quick tier leaves out. They take most of the time of all unit tests. */
export const slowUnitFiles = sortLongestFirst(recordedDurations.files)
  .map(([file]) => file)
  .filter(
    (file) => !/^(renderer|tests\/(e2e|package|processes|simulation))\//.test(file) && existsSync(join(root, file)),
  )
  .slice(0, slowUnitFileCount);

/** The short simulations of the quick tier: one checks the results of failures, and one that a seed repeats exactly. */
export const quickSimulationFiles = [
  'tests/simulation/statements/statements.test.ts',
  'tests/simulation/simulation.test.ts',
];

/** The main journeys on real broker processes: a client's day, a failover, a restart, and the demo. */
export const journeyFiles = [
  'tests/processes/kafkajs-day.test.ts',
  'tests/processes/failover.test.ts',
  'tests/processes/full-restart.test.ts',
  'tests/processes/demo-workload.test.ts',
];

/** The Vitest stages that both tiers share. Each lists either its `quick` files or its `slow` ones. */
const dividedStages = {
  unit: { project: 'unit', slow: slowUnitFiles, foreign: ['tests/simulation/**'] },
  simulation: { project: 'unit', folder: 'tests/simulation/', quick: quickSimulationFiles },
  processes: { project: 'processes', quick: journeyFiles },
};

/**
 * Returns the Vitest arguments and environment that select a stage's files in a tier. Exclusions reach vitest.config.ts
 * through the environment, because Vitest ignores `--exclude` in a project that has its own `exclude`.
 * @param {'quick' | 'remainder' | 'all'} tier
 * @param {keyof typeof dividedStages} stage
 */
export function selectFiles(tier, stage) {
  const { project, folder, quick, slow, foreign = [] } = dividedStages[stage];
  const listed = tier === 'all' ? [] : (quick ?? slow);
  const isListedTier = tier === (quick === undefined ? 'remainder' : 'quick');
  const filters = isListedTier ? listed : folder === undefined ? [] : [folder];
  const excluded = [...foreign, ...(isListedTier ? [] : listed)];
  return { args: [...filters, `--project=${project}`], env: { HIGHWATER_EXCLUDED_TESTS: excluded.join(',') } };
}
