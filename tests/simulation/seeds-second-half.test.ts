// See seeds-first-half.test.ts.

import { defineSeedTests } from './seed-tests.ts';
import { testedSeeds } from './tested-seeds.ts';

defineSeedTests(testedSeeds.slice(testedSeeds.length / 2));
