// `npm run campaign -- witness` runs each scenario as a simulated drill, and compares its verdict with the figures that
// Java clients counted on Apache Kafka (observed.jsonl). A run of all scenarios writes tests/campaigns/figures.
//
//   --only NAMES       runs only these scenarios, separated by commas. `deployments` names those of deployments.ts,
//                      which take three minutes on Kafka and replace observed-deployments.json.
//                      `outcomes` names those of outcomes.ts, which take two and replace observed-outcomes.json.
//   --seeds RANGE      the seeds of the simulation (default: 1..3)
//   --observe          first runs the scenarios on Apache Kafka, and adds the figures to observed.jsonl. It takes about
//                      75 minutes, and needs a JDK and a Python with confluent-kafka.
//   --python PATH      the Python that has confluent-kafka (default: python3)
//   --kafka-libs DIR   Kafka's jars (default: those of the apache-kafka engine)
//   --keep             keeps the logs of the brokers and clients, as a failed observation does

import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { installApacheKafka } from '../../../main/host/apache-kafka/installation.ts';
import { requireSeedRange } from '../../support/campaign-options.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { compareScenario, listNewDisagreements, type Comparison } from './compare.ts';
import { compareDeployment, deploymentNames } from './deployments.ts';
import { observeDeployments } from './observe-deployments.ts';
import { observeOutcomes } from './observe-outcomes.ts';
import { observeOnKafka } from './observe.ts';
import { compareOutcome, outcomeNames } from './outcomes.ts';
import { formatComparisons } from './report.ts';
import { scenarios } from './scenarios.ts';
import { simulateScenario } from './simulate.ts';

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    seeds: { type: 'string', default: '1..3' },
    observe: { type: 'boolean', default: false },
    python: { type: 'string', default: 'python3' },
    'kafka-libs': { type: 'string' },
    keep: { type: 'boolean', default: false },
  },
});

const { first, last } = requireSeedRange('--seeds', values.seeds);
const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);
const names = [...scenarios.map(({ name }) => name), 'deployments', 'outcomes'];
const wanted = values.only?.split(',') ?? names;
if (!wanted.every((name) => names.includes(name))) throw new Error(`--only must name some of ${names.join(', ')}`);
const selected = scenarios.filter(({ name }) => wanted.includes(name));

if (values.observe) {
  // A frozen broker cannot handle Ctrl-C. Exiting normally runs the hooks that kill it.
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
  const libs = values['kafka-libs'] ?? (await installApacheKafka('apache-kafka')).libs;
  const directory = createTemporaryDirectory();
  if (wanted.includes('deployments')) await observeDeployments(libs, directory.path);
  if (wanted.includes('outcomes')) await observeOutcomes(libs, join(directory.path, 'outcomes'));
  const isComplete = await observeOnKafka(selected, { libs, python: values.python, directory: directory.path });
  if (isComplete && !values.keep) directory.remove();
  else console.log(`The logs are in ${directory.path}.`);
  if (!isComplete) process.exit(1);
}

const all: Comparison[] = [];
for (const scenario of selected) {
  const verdicts = [];
  for (const seed of seeds) verdicts.push(await simulateScenario(scenario, seed));
  const comparisons = compareScenario(scenario, verdicts);
  const disagreements = listNewDisagreements(comparisons);
  console.log([`${disagreements.length === 0 ? 'ok    ' : 'FAILED'} ${scenario.name}`, ...disagreements].join('\n  '));
  if (disagreements.length > 0) process.exitCode = 1;
  all.push(...comparisons);
}
const cases = [
  ...(wanted.includes('deployments') ? deploymentNames : []).map((name) => ({ name, compare: compareDeployment })),
  ...(wanted.includes('outcomes') ? outcomeNames : []).map((name) => ({ name, compare: compareOutcome })),
];
for (const { name, compare } of cases) {
  const differences = [];
  for (const seed of seeds) differences.push(...(await compare(name, seed)));
  console.log([`${differences.length === 0 ? 'ok    ' : 'FAILED'} ${name}`, ...differences].join('\n  '));
  if (differences.length > 0) process.exitCode = 1;
}
if (values.only === undefined)
  writeFiguresToReport(`npm run campaign -- witness --seeds ${values.seeds}`, formatComparisons(all), 'witness');
