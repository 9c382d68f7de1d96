// Runs the first half of the seeds, except the one that simulation.test.ts runs. The seeds are split across two files
// so that they run on two cores.

import { defineSimulationTestPerSeed } from './seed-tests.ts';
import { determinismCheckSeed, testedSeeds } from './tested-seeds.ts';

defineSimulationTestPerSeed(
  testedSeeds.slice(0, testedSeeds.length / 2).filter((seed) => seed !== determinismCheckSeed),
);
