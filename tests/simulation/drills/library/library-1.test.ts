import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hasWhatIfs, sampledDrills } from '../witnesses/check-what-ifs.ts';
import { listSimulatedPlans, planRemedy } from './library.ts';
import { defineLibraryTests } from './library-tests.ts';

defineLibraryTests(1);

test('every transcript belongs to a bundled drill', () => {
  const plans = listSimulatedPlans().flatMap((plan) => [plan, ...planRemedy(plan)]);
  const files = readdirSync(new URL('transcripts', import.meta.url));
  expect(files.filter((file) => !plans.some(({ name }) => file === `${name}.txt`))).toEqual([]);
});

test('every drill in the sample of what-ifs exists and has what-ifs', () => {
  const plans = listSimulatedPlans().filter(hasWhatIfs);
  expect(sampledDrills.filter((name) => !plans.some((plan) => plan.name === name))).toEqual([]);
});
