// Changes long-lived clusters at random, and compares each with a model after every change. It needs a build.
//
//   --seeds A..B   one cluster per seed (default: 130 new seeds, which make about 2,000 changes)
//   --steps N      the most changes per cluster (default 40)
//   --jobs N       the clusters that run at the same time (default 2)
//   --shrink       reduces a failure to its fewest steps, and ends the run
//   --only TEXT    counts only the differences that start with TEXT, such as "login"
//   --cli PATH     tests another build's dist/cli/main.js

import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { chooseNewSeeds, requirePositiveNumber, requireSeedRange } from '../../support/campaign-options.ts';
import { cliPath } from '../../support/cluster.ts';
import { stopIdleTimers } from '../../../main/drills/clients/kafkajs.ts';
import { runLife } from './cluster-life.ts';
import { lives, type Step } from './steps.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    steps: { type: 'string', default: '40' },
    jobs: { type: 'string', default: '2' },
    shrink: { type: 'boolean', default: false },
    only: { type: 'string' },
    cli: { type: 'string', default: cliPath },
  },
});
const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(130));
const generated = lives(requirePositiveNumber('--steps', values.steps));
const counts = new Map<Step['kind'], number>();
let nextSeed = first;
let failures = 0;

async function runSeed(seed: number): Promise<void> {
  let changes = 0;
  const onStep = ({ kind }: Step): void => {
    changes += 1;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  };
  const property = fc.property(generated, (life) => runLife(life, { cli: values.cli, only: values.only, onStep }));
  const difference = await fc
    .assert(property, { seed, numRuns: 1, plugins: [fc.unbiased()], endOnFailure: !values.shrink })
    .then(
      () => null,
      (error: unknown) => error,
    );
  console.log(`seed ${seed}: ${changes} changes, ${difference === null ? 'no difference' : 'a difference'}`);
  if (difference === null) return;
  failures += 1;
  console.log(difference);
  if (values.shrink) nextSeed = Infinity;
}

async function work(): Promise<void> {
  while (nextSeed <= last) await runSeed(nextSeed++);
}

await stopIdleTimers();
await Promise.all(Array.from({ length: requirePositiveNumber('--jobs', values.jobs) }, work));
const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
console.log(`${total} changes, ${failures} failed clusters: ${JSON.stringify(Object.fromEntries(counts))}`);
process.exit(failures === 0 ? 0 : 1);
