// The simulation tests in `npm test`. Each runs a cluster under one seed's faults and expects no violations.

import { expect, it } from 'vitest';
import { runSeed } from './run-seed.ts';

/**
 * The timeout is long although a seed takes only seconds on an idle machine, because the simulation runs at low CPU
 * priority alongside real-time tests (build/testing/test.mjs).
 */
export const seedsTimeoutMs = 600_000;

/** Defines one test per seed. */
export function defineSeedTests(seeds: readonly number[]): void {
  it.each(seeds)(
    'seed %i has no violations',
    async (seed) => {
      const { violations } = await runSeed({ seed });
      expect(violations, `npm run simulate -- --seed ${seed} --trace`).toEqual([]);
    },
    seedsTimeoutMs,
  );
}
