// Runs the second half of the seeds. They are split across two files so that they run on two cores.

import { defineSimulationTestPerSeed } from './seed-tests.ts';
import { testedSeeds } from './tested-seeds.ts';

defineSimulationTestPerSeed(testedSeeds.slice(testedSeeds.length / 2));
