// `npm run campaign -- inputs [--seeds 1..50] [--only KIND]` drills simulated services, and compares their inputs with
// their results. Each seed has four harmless services and one that drops results. The campaign fails if a harmless
// service is accused, or if a dropping one passes or is charged with results that it did not give up on.

import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { drillSystems, type DrilledSystem } from '../../simulation/inputs/drill-systems.ts';
import { droppingKinds, harmlessKinds } from '../../simulation/inputs/service-kinds.ts';

const { values } = parseArgs({ options: { seeds: { type: 'string' }, only: { type: 'string' } } });

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

const harmlessPerSeed = 4;
const take = (kinds: object, from: number, length: number): readonly string[] =>
  Array.from({ length }, (_, index) => Object.keys(kinds).at((from + index) % Object.keys(kinds).length) ?? '');

function describeOutcome({ comparison, count }: DrilledSystem): string {
  if (comparison === null) return 'not checked';
  const isInDoubt = count > 0 || comparison.failures.some(({ awaited, surplus = 0 }) => awaited + surplus > 0);
  if (!isInDoubt) return comparison.isByCount ? 'passed by count' : 'passed by key';
  return comparison.isCertain ? 'accused' : 'undecided';
}

function summarize(label: string, list: readonly DrilledSystem[]): string {
  const outcomes = [...Map.groupBy(list, describeOutcome)].map(([outcome, own]) => `${own.length} ${outcome}`);
  return `${label}: ${list.length} systems, ${outcomes.join(', ')}`;
}

const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(50));
const systems: DrilledSystem[] = [];
let failed = 0;
for (let seed = first; seed <= last; seed++) {
  const mixed = [...take(harmlessKinds, seed * harmlessPerSeed, harmlessPerSeed), ...take(droppingKinds, seed, 1)];
  for (const system of await drillSystems(seed, values.only === undefined ? mixed : [values.only])) {
    const { kind, comparison, count, unstoredSends, wronglyListed } = system;
    const isMisjudged =
      wronglyListed.length > 0 ||
      count > unstoredSends ||
      (unstoredSends > 0 && describeOutcome(system).startsWith('passed'));
    const hasFailed = kind in harmlessKinds ? comparison?.isCertain === true : isMisjudged;
    if (hasFailed) failed += 1;
    systems.push(system);
    const figures = `${count} inputs without a result, ${unstoredSends} sends that were not stored`;
    console.log(`seed ${seed}${hasFailed ? ' FAILED' : ''}, ${kind}: ${describeOutcome(system)}, ${figures}`);
  }
}
for (const [kind, own] of Map.groupBy(systems, (each) => each.kind)) console.log(summarize(kind, own));
for (const [label, own] of Map.groupBy(systems, ({ kind }) =>
  kind in harmlessKinds ? 'All harmless' : 'All dropping',
))
  console.log(summarize(label, own));
process.exit(failed === 0 ? 0 : 1);
