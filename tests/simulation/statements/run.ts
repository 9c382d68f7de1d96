// `npm run campaign -- statements [--seeds 1..200] [--show] [--stop-at-first] [--wipes]` generates clusters, clients and
// overlapping failures, runs them on the simulated engine, and compares each result with the truth. `--show` prints the
// scenario, the results and the truth of each seed. `--wipes` replaces a disk instead of each kill or power loss.

import { parseArgs } from 'node:util';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import type { Count } from './check-statements.ts';
import { runScenario } from './run-scenario.ts';
import { generateScenario, withWipes } from './scenario.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    wipes: { type: 'boolean', default: false },
    show: { type: 'boolean', default: false },
    'stop-at-first': { type: 'boolean', default: false },
  },
});

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

const counts: Count[] = [];
const totals = { seeds: 0, failed: 0, results: 0, rows: 0, waits: 0, needlessRows: 0 };
const seeds = (values.seeds ?? chooseNewSeeds(200)).split(',').flatMap((range) => {
  const { first, last } = requireSeedRange('--seeds', range);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});
for (const seed of seeds) {
  const scenario = values.wipes ? withWipes(generateScenario(seed)) : generateScenario(seed);
  const outcome = await runScenario(seed, scenario);
  const { problems, results, truths } = outcome;
  counts.push(...outcome.counts);
  totals.seeds += 1;
  totals.results += results.length;
  totals.waits += outcome.waits;
  totals.rows += outcome.rows;
  totals.needlessRows += outcome.needlessRows;
  if (totals.seeds % 25 === 0) console.log(`${totals.seeds} seeds have run.`);
  if (values.show) {
    for (const each of [...scenario.topics, ...(scenario.readers ?? []), ...scenario.acts])
      console.log(JSON.stringify(each));
    for (const { summary, clients } of results)
      console.log([summary, ...clients.map((row) => JSON.stringify(row))].join('\n  '));
    for (const { plan, lost, duplicated } of truths) console.log(JSON.stringify({ ...plan, lost, duplicated }));
  }
  if (problems.length === 0) continue;
  totals.failed += 1;
  console.log(`seed ${seed} FAILED: ${problems.join('; ')}\n  ${results.map(({ summary }) => summary).join(' | ')}`);
  if (values['stop-at-first']) break;
}

function describeCounts(label: string, list: readonly Count[]): string {
  const widths = list
    .flatMap(({ width }) => (width === null || width === 0 ? [] : width))
    .sort((one, other) => one - other);
  const [exact, unbounded] = [0, null].map((value) => list.filter(({ width }) => width === value).length);
  const at = (share: number): number => widths[Math.floor((widths.length - 1) * share)] ?? 0;
  const share = ((100 * (exact ?? 0)) / list.length).toFixed(1);
  return `${label}: ${exact} of ${list.length} exact (${share} %), ${unbounded} without an upper bound, ${widths.length} with a width of ${at(0.5)} (median), ${at(0.9)} (90th percentile), ${at(1)} (largest)`;
}

console.log(describeCounts('All counts', counts));
for (const name of ['lost', 'duplicated'])
  console.log(
    describeCounts(
      `Counts of ${name} records above zero`,
      counts.filter(({ figure, truth }) => figure === name && truth > 0),
    ),
  );
console.log(`${totals.needlessRows} of ${totals.rows} rows were of unharmed clients, and stated only bounds.`);
console.log(`${totals.waits} clients waited for more than a second.`);
console.log(`${totals.seeds} seeds with ${totals.results} results: ${totals.failed} failed.`);
process.exit(totals.failed === 0 ? 0 : 1);
