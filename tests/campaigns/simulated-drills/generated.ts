// Simulates generated drills, and compares their counts, labels, captions and blamed settings with witnesses of the
// simulated network and disk. Prints each false statement, and the number of statements of each kind,
// and how many it could not check.
//
//   --seeds 1..200   the seeds to run (by default, 200 new ones)
//   --operators      generates an operator's actions instead of failures
//   --causes         generates drills as people write them, and checks each stated cause with control runs
//   --print          prints the drill files instead. `highwater drill run FILE --engine simulation --seed N` repeats one.
//   --unchecked      also lists the sentences that no witness covers, and the harms without a cause

import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { checkSeed } from '../../simulation/drills/witnesses/check-seed.ts';
import { checkCauses } from '../../simulation/drills/controls/witnesses/check-causes.ts';
import { formatCasualDrill, generateCasualDrill } from '../../simulation/drills/controls/generate-casual-drill.ts';
import { generateSimulatedDrill } from '../../simulation/drills/generate-drill.ts';
import { checkOperatorSeed, generateOperatorDrill } from '../../simulation/drills/operator-drills.ts';

// The simulation throws this error on purpose when code resumes on a node that has stopped.
process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    operators: { type: 'boolean' },
    causes: { type: 'boolean' },
    print: { type: 'boolean' },
    unchecked: { type: 'boolean' },
  },
});
const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(200));
const generators = {
  failures: { generate: generateSimulatedDrill, check: checkSeed },
  operators: { generate: generateOperatorDrill, check: checkOperatorSeed },
  causes: { generate: (seed: number) => formatCasualDrill(generateCasualDrill(seed)), check: checkCauses },
};
const { generate, check } = generators[values.causes ? 'causes' : values.operators ? 'operators' : 'failures'];
const counts = new Map<string, number>();
let falseCount = 0;
let uncheckedCount = 0;

for (let seed = first; seed <= last; seed++) {
  if (values.print === true) {
    console.log(generate(seed));
    continue;
  }
  await check(seed, (kind, isTrue, statement) => {
    const isUnchecked = kind.startsWith('unchecked ');
    if (isUnchecked) uncheckedCount += 1;
    const key = values.unchecked === true && isUnchecked ? `${kind}: ${statement.replaceAll(/\d+/g, 'N')}` : kind;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    if (values.unchecked === true && kind === 'harm without a cause')
      console.log(`seed ${seed}, ${kind}: ${statement}`);
    if (isTrue) return;
    falseCount += 1;
    console.log(`FALSE seed ${seed}, ${kind}: ${statement}`);
  });
}
if (values.print !== true) {
  for (const kind of [...counts.keys()].sort()) console.log(`${String(counts.get(kind)).padStart(7)}  ${kind}`);
  const { user, system } = process.cpuUsage();
  console.log(
    `${falseCount} false and ${uncheckedCount} unchecked statements in ${last - first + 1} seeds, after ${Math.round((user + system) / 1e6)} CPU s.`,
  );
}
process.exitCode = falseCount === 0 ? 0 : 1;
