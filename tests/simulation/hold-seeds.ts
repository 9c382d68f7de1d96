// What `npm test` runs of the simulation: whole clusters under trouble from seeds, nothing promised is broken.

import { expect, it } from 'vitest';
import { runSeed } from './run-seed.ts';

/** Seconds a seed on an idle machine; what waits for real time goes first (build/testing/test.mjs). */
export const seedsTimeoutMs = 600_000;

/** A test for each. */
export function holdSeeds(seeds: readonly number[]): void {
  it.each(seeds)(
    'seed %i',
    async (seed) => {
      const { violations } = await runSeed({ seed });
      expect(violations, `npm run simulate -- --seed ${seed} --trace`).toEqual([]);
    },
    seedsTimeoutMs,
  );
}
