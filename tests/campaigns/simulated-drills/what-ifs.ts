// `npm run campaign -- branches [--seeds 1..50]` tries a random what-if of a bundled drill for each seed, and runs the
// what-if's file on real brokers. Both must agree on whether records were lost, duplicated or refused. Needs `npm run build`.
//
// A difference counts as a timing race if the simulation has the real outcome with another seed.

import { parseArgs } from 'node:util';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { isWaitStep } from '../../../main/contract/drill-views.ts';
import { runDrillOnFreshCluster } from '../../../main/host/run-drill.ts';
import { simulateRequest } from '../../../main/host/simulation/simulate-request.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import {
  findStepsEndMs,
  writeWhatIfFile,
  type WhatIfChange,
  type SimulatedRun,
} from '../../../main/drills/common/what-if/what-ifs.ts';
import { compareWithReality } from '../../../main/drills/common/what-if/agreement.ts';
import { listDrillSettings } from '../../../main/drills/common/what-if/drill-variants.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { brokerScript } from '../../support/cluster.ts';
import { library } from '../../simulation/drills/library/library.ts';

const { values } = parseArgs({ options: { seeds: { type: 'string' } } });
const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(50));
// prettier-ignore
const drills = [
  'leader-crash', 'acks-one-loses', 'controller-crash', 'frozen-leader', 'unclean-election-loses', 'clean-election-waits',
  'min-isr-refuses', 'minority-partition', 'leader-and-controller', 'lost-answers',
];
const otherSeeds = 8;

function generateChange({ run, presets }: SimulatedRun, below: (limit: number) => number): WhatIfChange {
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)] as Item;
  const { index } = pick(run.steps.filter((step) => !isWaitStep(step)));
  const startMs = Math.ceil(run.steps[0]?.startMs ?? 0);
  const act = (): WhatIfChange => ({
    kind: 'act',
    atMs: startMs + below(findStepsEndMs(run.steps) - startMs),
    step: `${pick(['kill', 'kill', 'freeze', 'stop', 'cutOff', 'cutClientsOff', 'slowDown'])}: broker ${1 + below(3)}`,
  });
  const setting = pick(listDrillSettings(run.source).filter(({ kind }) => kind === 'preset'));
  const value = pick(presets.filter(({ name }) => name !== setting.value)).name;
  return pick([
    act(),
    act(),
    { kind: 'skip', index },
    { kind: 'delay', index, byMs: pick([200, 1000, 5000]) },
    { kind: 'setting', setting, value, definition: null },
  ]);
}

const totals = { agrees: 0, race: 0, differs: 0, unknown: 0 };
for (let seed = first; seed <= last; seed++) {
  const { below } = seededRandom('branches', seed);
  const { source } = library.find(drills[seed % drills.length] ?? '');
  const parent = await simulateRequest({ source, seed });
  const simulatedRun = await simulateRequest({
    source,
    seed,
    whatIf: { change: generateChange(parent, below), steps: parent.run.steps },
  });
  const file = writeWhatIfFile(simulatedRun);
  const dataDir = makeTemporaryDirectory('highwater-drill-');
  const { verdict } = await runDrillOnFreshCluster({
    plan: planDrill(file, 'the what-if'),
    seed,
    dataDir,
    brokerScript,
  });
  const compare = ({ run }: SimulatedRun) =>
    compareWithReality(run.verdict, verdict ?? { measures: {}, failure: 'no verdict' }, 'the real run');
  const { kind, sentence } = compare(simulatedRun);
  let outcome: keyof typeof totals = kind;
  for (let other = 1; outcome === 'differs' && other <= otherSeeds; other++)
    if (compare(await simulateRequest({ source: file, seed: seed + 1000 * other })).kind === 'agrees') outcome = 'race';
  totals[outcome] += 1;
  console.log(`${outcome.padEnd(8)}seed ${seed}, ${simulatedRun.run.drill} ${simulatedRun.fork?.opening}. ${sentence}`);
}
console.log(
  `${totals.agrees} agree, ${totals.race} are timing races, ${totals.differs} differ, and ${totals.unknown} cannot be compared.`,
);
process.exitCode = totals.differs + totals.unknown === 0 ? 0 : 1;
