// `npm run campaign -- statements [--seeds 1..200] [--show] [--stop-at-first] [--untidy] [--wipes]` generates clusters,
// clients and overlapping failures, runs them on the simulated engine, and compares each result with the truth. `--show`
// prints the scenario, the results and the truth of each seed. `--wipes` replaces a disk instead of each kill or power
// loss. `--untidy` takes the topics and clients from the untidy world, where a drill causes every fifth failure.
// `--rename` then runs each seed again with other names, which must change no figure. A sentence can have several
// statements. Those that could not be checked are listed at the end. `--services` turns the clients into programs with
// default client ids, whose processes are found promptly, slowly, too late or not at all.

import { parseArgs } from 'node:util';
import type { Claim } from '../../../main/contract/claims.ts';
import { isUnknown } from '../../../main/core/interval.ts';
import { NodeStoppedError } from '../../../main/runtime/simulated/node-life.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import type { Count, Pause } from '../../simulation/statements/witnesses/findings.ts';
import { runScenario } from '../../simulation/statements/run-scenario.ts';
import { generateScenario, withWipes } from '../../simulation/statements/scenario.ts';
import { checkRenaming, generateUntidyScenario } from '../../simulation/statements/untidy-scenario.ts';
import { withServices } from '../../simulation/statements/with-services.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    untidy: { type: 'boolean', default: false },
    services: { type: 'boolean', default: false },
    rename: { type: 'boolean', default: false },
    wipes: { type: 'boolean', default: false },
    show: { type: 'boolean', default: false },
    'stop-at-first': { type: 'boolean', default: false },
  },
});

process.on('unhandledRejection', (error) => {
  if (!(error instanceof NodeStoppedError)) throw error;
});

const counts: Count[] = [];
const claims: Claim[] = [];
const pauses: Pause[] = [];
const uncheckedClauses: string[] = [];
const totals = { clauses: 0, seeds: 0, failed: 0, results: 0, rows: 0, waits: 0, needlessRows: 0 };
const seeds = (values.seeds ?? chooseNewSeeds(200)).split(',').flatMap((range) => {
  const { first, last } = requireSeedRange('--seeds', range);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});
for (const seed of seeds) {
  const generated = values.untidy ? generateUntidyScenario(seed) : generateScenario(seed);
  const named = values.services ? withServices(generated, seed) : generated;
  const scenario = values.wipes ? withWipes(named) : named;
  const outcome = await runScenario(seed, scenario);
  const { problems, results, truths } = outcome;
  if (values.rename) problems.push(...(await checkRenaming(seed, scenario, outcome)));
  claims.push(...results.flatMap((result) => result.claims ?? []));
  counts.push(...outcome.counts);
  pauses.push(...outcome.pauses);
  uncheckedClauses.push(...outcome.uncheckedClauses);
  totals.clauses += outcome.clauses;
  totals.seeds += 1;
  totals.results += results.length;
  totals.waits += outcome.waits;
  totals.rows += outcome.rows;
  totals.needlessRows += outcome.needlessRows;
  if (totals.seeds % 25 === 0) console.log(`${totals.seeds} seeds have run.`);
  if (values.show) {
    for (const each of [...scenario.topics, ...(scenario.readers ?? []), ...scenario.acts])
      console.log(JSON.stringify(each));
    for (const { headline, cause, summary, clients } of results)
      console.log([summary, `${headline} ${cause}`, ...clients.map((row) => JSON.stringify(row))].join('\n  '));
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

function describePauses(label: string, list: readonly Pause[]): string {
  const narrow = list.filter(({ stated }) => (stated.most ?? Infinity) - stated.least <= 500).length;
  const close = list.filter(({ stated, truthMs }) => stated.least >= truthMs - 500).length;
  const unbounded = list.filter(({ stated }) => stated.most === null);
  const unknown = unbounded.filter(({ stated }) => stated.least === 0).length;
  return `${label}: ${close} of ${list.length} with a lower bound within 0.5 s, ${narrow} with bounds at most 0.5 s apart, ${unbounded.length} without an upper bound, of which ${unknown} unknown`;
}

const ofClients = claims.filter(({ subject }) => 'name' in subject);
for (const [measure, own] of Map.groupBy(ofClients, (claim) => claim.measure)) {
  const unknown = own.filter(({ bounds }) => isUnknown(bounds));
  const reasons = [...Map.groupBy(unknown, ({ coverage }) => coverage)].map(
    ([reason, each]) => `, ${each.length} ${reason}`,
  );
  console.log(`Claims of ${measure}: ${unknown.length} of ${own.length} unknown${reasons.join('')}`);
}
console.log(
  describePauses(
    'Pauses of the steady service',
    pauses.filter(({ isSteady }) => isSteady),
  ),
);
console.log(
  describePauses(
    'Pauses of other producers',
    pauses.filter(({ isSteady }) => !isSteady),
  ),
);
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
console.log(`${uncheckedClauses.length} of ${totals.clauses} statements could not be checked:`);
for (const [text, own] of [...Map.groupBy(uncheckedClauses, (each) => each)].sort(
  ([, one], [, other]) => other.length - one.length,
))
  console.log(`  ${own.length} × ${text}`);
console.log(`${totals.seeds} seeds with ${totals.results} results: ${totals.failed} failed.`);
process.exit(totals.failed === 0 ? 0 : 1);
