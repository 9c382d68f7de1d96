// `npm run campaign -- results` causes every failure of the broker's menu and every kind of fault, each on a new cluster
// with librdkafka, Java and kafkajs producers. The result of the failure must agree with the producers' own counts and
// with the logs. It needs a JDK, and a Python with confluent-kafka.
//
//   --only NAMES       runs only these scenarios, separated by commas; `error` selects all variants of that fault
//   --clients NAMES    some of librdkafka, java and kafkajs (default: all)
//   --python PATH      the Python that has confluent-kafka (default: python3)
//   --kafka-libs DIR   Kafka's jars (default: those of the apache-kafka engine)
//   --verbose          also prints the checks that agree

import { parseArgs } from 'node:util';
import { errorMessage } from '../../../main/core/error-message.ts';
import type { Check } from './compare.ts';
import { prepareLibrary } from './libraries.ts';
import { runScenario } from './run-scenario.ts';
import { scenarios } from './scenarios.ts';

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    clients: { type: 'string', default: 'librdkafka,java,kafkajs' },
    python: { type: 'string', default: 'python3' },
    'kafka-libs': { type: 'string' },
    verbose: { type: 'boolean', default: false },
  },
});

function tally(checks: readonly Check[]): string {
  const count = (outcome: Check['outcome']) => `${checks.filter((each) => each.outcome === outcome).length} ${outcome}`;
  return (['exact', 'bound', 'unknown', 'wrong'] as const).map(count).join(', ');
}

const wanted = values.only?.split(',');
const selected = scenarios.filter(({ name }) => wanted?.some((each) => `${name}:`.startsWith(`${each}:`)) ?? true);
if (selected.length === 0) throw new Error(`--only must name some of ${scenarios.map(({ name }) => name).join(', ')}`);
const libraries = await Promise.all(values.clients.split(',').map((name) => prepareLibrary(name, values)));
const all: Check[] = [];
for (const scenario of selected) {
  try {
    const { results, witnesses, checks } = await runScenario(scenario, libraries);
    // No broker sees a write that waits for an unreachable leader, so only a pause may be unknown.
    const failed = checks.filter(
      ({ outcome, subject }) => outcome === 'wrong' || (outcome === 'unknown' && subject !== 'pause'),
    );
    const total = (name: 'lost' | 'duplicated' | 'rejected') => witnesses.reduce((sum, each) => sum + each[name][0], 0);
    const slowestMs = Math.max(...witnesses.map((each) => each.slowestMs));
    // The failure does not touch the bystanders, so their slowest write shows the delay that a busy machine adds.
    const noiseMs = Math.max(...witnesses.map((each) => (each.writer.role === 'bystander' ? each.slowestMs : 0)));
    console.log(`${failed.length === 0 ? 'ok    ' : 'FAILED'} ${scenario.name}: ${tally(checks)}`);
    console.log(
      `  clients: ${total('lost')} lost, ${total('duplicated')} duplicated, ${total('rejected')} rejected, slowest write ${slowestMs} ms, of a bystander ${noiseMs} ms`,
    );
    for (const { summary } of results) console.log(`  result: ${summary}`);
    for (const each of values.verbose ? checks : failed)
      console.log(`    ${each.outcome} ${each.clientId} ${each.text}`);
    if (failed.length > 0) process.exitCode = 1;
    all.push(...checks);
  } catch (error) {
    console.log(`FAILED ${scenario.name}: ${errorMessage(error)}`);
    process.exitCode = 1;
  }
}
for (const name of new Set(all.map(({ subject }) => subject)))
  console.log(`${name}: ${tally(all.filter(({ subject }) => subject === name))}`);
