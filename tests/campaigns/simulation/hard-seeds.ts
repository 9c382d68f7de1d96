// `npm run campaign -- hard-seeds [SCENARIO…] [--seeds 1..100]` checks that each hard seed still reaches its rare
// situation. If one does not, it runs the same scenario with other timing seeds, and writes the first one that does into
// hard-seeds.ts.

import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { requireSeedRange } from '../../support/campaign-options.ts';
import { hardSeeds, type HardSeed } from '../../simulation/statements/hard-seeds.ts';
import { findFalseStatements } from '../../simulation/statements/switchable-rules.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '1..100' } },
});
const { first, last } = requireSeedRange('--seeds', values.seeds);
const candidates = Array.from({ length: last - first + 1 }, (_, index) => first + index);
const chosen = hardSeeds.filter(
  ({ scenarioSeed }) => positionals.length === 0 || positionals.includes(`${scenarioSeed}`),
);
if (chosen.length < positionals.length) {
  console.error(`Unknown scenario. The scenarios are ${hardSeeds.map(({ scenarioSeed }) => scenarioSeed).join(', ')}.`);
  process.exit(2);
}

process.on('unhandledRejection', (error) => {
  // The bundle has its own copy of the class.
  if (!(error instanceof Error && error.name === NodeStoppedError.name)) throw error;
});

function saveTimingSeed({ scenarioSeed, timingSeed }: HardSeed): void {
  const file = new URL('../../simulation/statements/hard-seeds.ts', import.meta.url);
  const pattern = new RegExp(`(?<=scenarioSeed: ${scenarioSeed},\\s+timingSeed: )\\d+`);
  writeFileSync(file, readFileSync(file, 'utf8').replace(pattern, `${timingSeed}`));
}

async function search(known: HardSeed): Promise<void> {
  for (const timingSeed of [known.timingSeed, ...candidates]) {
    const seed = { ...known, timingSeed };
    const [prevented] = await findFalseStatements(seed, 'disabled');
    if (prevented === undefined) continue;
    const problems = await findFalseStatements(seed, 'enabled');
    const label = `Scenario ${seed.scenarioSeed} with timing seed ${timingSeed}`;
    if (problems.length === 0) {
      console.log(`${label} needs its rule, which prevents “${prevented}”.`);
      return saveTimingSeed(seed);
    }
    console.log(`${label} FAILED even with its rule: ${problems.join('; ')}`);
    process.exitCode = 1;
    // Replacing a seed that has begun to fail would hide a regression.
    if (timingSeed === known.timingSeed) return;
  }
  console.log(`Scenario ${known.scenarioSeed} did not need its rule with the timing seeds ${values.seeds}.`);
  process.exitCode = 1;
}

for (const seed of chosen) await search(seed);
