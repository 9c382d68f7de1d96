// The generated drills on which the control test once found a false statement. The suite runs only a sample of its seeds.

import { expect, test, vi } from 'vitest';
import { checkCauses } from './witnesses/check-causes.ts';

// This is the limit of the suite's simulations.
vi.setConfig({ testTimeout: 120_000 });

test.each([
  5013, 5036, 5041, 5052, 60099, 60288, 70130, 70133, 70134, 70140, 70142, 70214, 70245, 80059, 80108, 80119, 80207,
  90039, 90091, 90125, 110079, 110111, 110249, 120042, 130008, 140044, 140057, 140259, 140289, 150112, 150146, 150174,
  160086, 160259, 170201,
])('the causes of casual drill %i survive their control runs', async (seed) => {
  const statements: { isTrue: boolean; kind: string; text: string }[] = [];
  await checkCauses(seed, (kind, isTrue, text) => statements.push({ isTrue, kind, text }));
  expect(statements.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(statements.map(({ kind }) => kind)).toContain('harm with a cause');
});
