// `npm run campaign -- engines [DRILL…]`: runs the drill library and some random drills on Highwater's brokers and on
// Apache Kafka, and writes the outcomes side by side to tests/campaigns/figures.
// Needs `npm run build` and Java 17.
//
//   DRILL…          runs these drills even if they have a result; `random-N` is the random drill with seed N,
//                   and `NAME-remedy` is a drill with its remedy
//   --engine NAME   an engine to run, as for `highwater drill run`; repeatable (default: highwater and apache-kafka@4.3.1)
//   --results FILE  the saved results (default: tests/campaigns/engines/results.jsonl)
//   --minutes N     starts no run after this time; 0 only writes the report
//
// Without names, the campaign resumes: it skips a drill that has a result for an engine. Delete the results when the
// code has changed, so that the report describes one version. Clusters run one at a time, and test-results/engines keeps
// each run for `highwater drill replay`. The exit code is 1 if a failure or a difference has no entry in
// explanations.ts.

import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { brokerEngineNameOf, defaultKafkaVersion } from '../../../main/core/settings/broker-engine.ts';
import { findDrillEngineProblem } from '../../../main/drills/planning/drill-engine.ts';
import { DrillLibrary } from '../../../main/drills/drill-library.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { findProjectRoot } from '../benchmarks/clusters/cluster.ts';
import { planRemedy } from '../../simulation/drills/library/library.ts';
import { requirePositiveNumber } from '../../support/campaign-options.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { explanations } from './explanations.ts';
import { runLibraryDrill, runRandomDrill } from './run-drill.ts';
import { formatEngineReport, listUnexplainedDrills, type EngineResult } from './table.ts';

const root = findProjectRoot();
const randomSeeds = [1, 2, 3, 4];
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    engine: { type: 'string', multiple: true, default: ['highwater', `apache-kafka@${defaultKafkaVersion}`] },
    results: { type: 'string', default: join(root, 'tests/campaigns/engines/results.jsonl') },
    minutes: { type: 'string', default: 'Infinity' },
  },
});
const minutes = values.minutes === '0' ? 0 : requirePositiveNumber('--minutes', values.minutes);
const deadlineMs = Date.now() + minutes * 60_000;
const library = new DrillLibrary(nodeRuntime().disk, join(root, 'dist/drills'));
const remedies = new Map(
  library
    .drills()
    .flatMap(planRemedy)
    .map((plan) => [plan.name, plan]),
);
const allDrills = [
  ...library
    .drills()
    .flatMap((plan) => [plan, ...planRemedy(plan)])
    .map(({ name }) => name),
  ...randomSeeds.map((seed) => `random-${seed}`),
];
const saved = existsSync(values.results) ? readFileSync(values.results, 'utf8').split('\n').filter(Boolean) : [];
const results = saved.map((line) => JSON.parse(line) as EngineResult);
const runsDirectory = join(root, 'test-results/engines');

const seedOf = (drill: string): number | null => (/^random-\d+$/.test(drill) ? Number(drill.split('-')[1]) : null);

/** Returns the engine on which the drill starts for this column, or null if it cannot run there. */
function engineFor(drill: string, column: string): string | null {
  if (seedOf(drill) !== null) return column;
  const plan = remedies.get(drill) ?? library.find(drill);
  if (plan.engine !== undefined)
    return brokerEngineNameOf(column) === brokerEngineNameOf(plan.engine) ? plan.engine : null;
  return findDrillEngineProblem(plan, brokerEngineNameOf(column)) === null ? column : null;
}

mkdirSync(runsDirectory, { recursive: true });
for (const drill of positionals.length === 0 ? allDrills : positionals) {
  for (const column of values.engine) {
    const engine = engineFor(drill, column);
    const attempts = results.filter((each) => each.drill === drill && each.engine === column).length;
    if (engine === null || Date.now() >= deadlineMs || (attempts > 0 && positionals.length === 0)) continue;
    const file = join(runsDirectory, `${drill}.${column.replaceAll(/[^\w.-]/g, '-')}.${attempts + 1}.hwrun.jsonl`);
    const seed = seedOf(drill);
    const remedy = remedies.get(drill);
    const nameOrPath = remedy === undefined ? drill : join(runsDirectory, `${drill}.yaml`);
    if (remedy !== undefined) writeFileSync(nameOrPath, remedy.source);
    const outcome = await (seed === null
      ? runLibraryDrill(nameOrPath, engine, file)
      : runRandomDrill(seed, engine, file));
    const result = { drill, engine: column, ...outcome };
    results.push(result);
    appendFileSync(values.results, `${JSON.stringify(result)}\n`);
    console.log(`${drill} on ${engine}: ${result.passed ? 'passed' : `failed: ${result.problems.join('; ')}`}`);
  }
}
const report = formatEngineReport({
  drills: [...new Set([...allDrills, ...results.map(({ drill }) => drill)])],
  results,
  explanations,
  isSupported: (drill, column) => engineFor(drill, column) !== null,
});
writeFiguresToReport('npm run campaign -- engines', report, 'engines');
const unexplained = listUnexplainedDrills(results, explanations);
console.log(`Updated tests/campaigns/figures. Unexplained: ${unexplained.join(', ') || 'none'}.`);
process.exitCode = unexplained.length === 0 ? 0 : 1;
