// `npm run campaign -- inputs [--seeds 1..50] [--only KIND] [--no-copies]` drills simulated services through failures of
// brokers. Each seed has four harmless services and one that drops results. The campaign fails if a harmless service
// fails, or if a dropping one passes or is charged with results that it did not give up on.

import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { drillSystems } from '../../simulation/inputs/drill-systems.ts';
import { droppingKinds, harmlessKinds } from '../../simulation/inputs/service-kinds.ts';

const { values } = parseArgs({
  options: { seeds: { type: 'string' }, only: { type: 'string' }, 'no-copies': { type: 'boolean' } },
});

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

const harmlessPerSeed = 4;
const take = (kinds: object, from: number, length: number): readonly string[] =>
  Array.from({ length }, (_, index) => Object.keys(kinds).at((from + index) % Object.keys(kinds).length) ?? '');

type Outcome = { readonly kind: string; readonly verdict: string };

function summarize(label: string, list: readonly Outcome[]): string {
  const verdicts = [...Map.groupBy(list, ({ verdict }) => verdict)].map(([verdict, own]) => `${own.length} ${verdict}`);
  return `${label}: ${list.length} systems, ${verdicts.join(', ')}`;
}

const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(50));
const outcomes: Outcome[] = [];
let failed = 0;
for (let seed = first; seed <= last; seed++) {
  const mixed = [...take(harmlessKinds, seed * harmlessPerSeed, harmlessPerSeed), ...take(droppingKinds, seed, 1)];
  const kinds = values.only === undefined ? mixed : [values.only];
  const { systems } = await drillSystems(seed, kinds, { allowsCopies: values['no-copies'] !== true });
  for (const { kind, verdict, reason, withoutResult, unstoredSends, wronglyListed } of systems) {
    const count = withoutResult?.least ?? 0;
    const isMisjudged =
      wronglyListed.length > 0 || count > unstoredSends || (unstoredSends > 0 && verdict === 'passed');
    const hasFailed = kind in harmlessKinds ? verdict === 'failed' : isMisjudged;
    if (hasFailed) failed += 1;
    outcomes.push({ kind, verdict });
    const figures = `${count} inputs without a result, ${unstoredSends} sends that were not stored`;
    console.log(`seed ${seed}${hasFailed ? ' FAILED' : ''}, ${kind}: ${verdict}, ${figures}. ${reason}`);
  }
}
for (const [kind, own] of Map.groupBy(outcomes, (each) => each.kind)) console.log(summarize(kind, own));
for (const [label, own] of Map.groupBy(outcomes, ({ kind }) =>
  kind in harmlessKinds ? 'All harmless' : 'All dropping',
))
  console.log(summarize(label, own));
process.exit(failed === 0 ? 0 : 1);
