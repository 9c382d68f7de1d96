// Runs the second half of the seeds. They are split across two files so that they run on two cores.

import { defineSeedTests } from './seed-tests.ts';
import { testedSeeds } from './tested-seeds.ts';

defineSeedTests(testedSeeds.slice(testedSeeds.length / 2));
