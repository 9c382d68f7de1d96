// A short subset of `npm run campaign -- fuzz`. To reproduce a finding, use its target and seed: `npm run campaign -- fuzz --target NAME
// --seeds SEED`.

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { fuzzTargets } from './targets.ts';

/** The number of seeds for targets that do not use `seedsDefault`. Expensive targets get fewer. */
const seedCountByTarget: Readonly<Record<string, number>> = {
  'decode:messages': 3,
  'decode:every-version': 5,
  'decode:raw-bytes': 5,
  'records:bombs': 1,
  'recovery:log-directory': 60,
  'wire:broker': 10,
  'answers:drills': 1,
  'answers:brokers': 1,
  'answers:doctor': 2,
  'answers:kafkajs': 1,
};
const seedsDefault = 4;

describe('fuzz targets', () => {
  // Skip the targets that compare timings, which are unreliable while other tests are running.
  for (const target of fuzzTargets.filter(({ name }) => !name.startsWith('cost:'))) {
    const seeds = seedCountByTarget[target.name] ?? seedsDefault;
    test(`the fuzz target ${target.name} finds no bug in ${seeds} seeds`, async () => {
      let cases = 0;
      for (let seed = 1; seed <= seeds; seed++) cases += await target.run(seededRandom(seed, target.name));
      expect(cases).toBeGreaterThanOrEqual(seeds);
    });
  }
});
