// Tries what-ifs on every bundled drill. library-tests.ts and offered-changes.test.ts do the same with a fixed sample.

import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'vitest';
import { checkWhatIfs, hasWhatIfs } from '../witnesses/check-what-ifs.ts';
import { listSimulatedPlans } from '../library/library.ts';
import { expectValidChanges } from './offered-changes.ts';
import { simulateBundledDrill } from '../shared-runs.ts';

test.each(listSimulatedPlans().filter(hasWhatIfs))(
  'a what-if of $name changes only what it is asked to',
  async (plan) => checkWhatIfs(plan, await simulateBundledDrill(plan)),
  600_000,
);

const catalog = new URL('../../../../main/drills/catalog/', import.meta.url);

test.each(readdirSync(catalog))('every offered change of %s is valid', (file) => {
  expectValidChanges(readFileSync(new URL(file, catalog), 'utf8'));
});
