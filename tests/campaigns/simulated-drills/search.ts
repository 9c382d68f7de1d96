// `npm run campaign -- explore [--seeds 1..50]` compares the stopped writes that a search finds on generated clusters
// with the check's predictions.
//
// With `--engine apache-kafka` or `--engine highwater`, it runs the nine known cases on real brokers instead, or those
// whose name contains `--only TEXT`. That needs `npm run build`.

import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import type { PlannedStep } from '../../../main/drills/planning/drill-plan.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { writeCaseDrill } from '../../../main/drills/common/explore/case-drill.ts';
import { judgeRun, type Outcome, describeConsequence } from '../../../main/drills/common/explore/outcome.ts';
import { searchSeed } from '../../../main/drills/common/explore/subject.ts';
import { runDrillOnFreshCluster } from '../../../main/host/run-drill.ts';
import { prepareSearch, trySchedule } from '../../../main/host/simulation/prepare-search.ts';
import { findPatience } from '../../../main/host/simulation/search-clients.ts';
import { chooseNewSeeds, requireSeedRange } from '../../support/campaign-options.ts';
import { brokerScript } from '../../support/cluster.ts';
import { knownCases } from '../../simulation/drills/searches/search-cases.ts';
import { compareSearchWithCheck } from '../../simulation/drills/searches/search-clusters.ts';

const text = { type: 'string' } as const;
const { values } = parseArgs({ options: { seeds: text, engine: text, only: text } });
await (values.engine === undefined ? compareWithCheck() : runKnownCases(values.engine));

async function compareWithCheck(): Promise<void> {
  const { first, last } = requireSeedRange('--seeds', values.seeds ?? chooseNewSeeds(50));
  const totals = { outages: 0, stops: 0, differences: 0 };
  for (let seed = first; seed <= last; seed++) {
    const { outages, stops, differences } = await compareSearchWithCheck(seed);
    for (const difference of differences) console.log(`seed ${seed}, ${difference}`);
    totals.outages += outages;
    totals.stops += stops;
    totals.differences += differences.length;
  }
  console.log(`${totals.stops} of ${totals.outages} outages stopped writes, with ${totals.differences} differences.`);
  if (totals.differences > 0) process.exitCode = 1;
}

async function runKnownCases(engine: string): Promise<void> {
  for (const { name, source, schedule, harm, measure } of knownCases) {
    if (!name.includes(values.only ?? '')) continue;
    const subject = await prepareSearch(source);
    const found = writeCaseDrill(subject, schedule);
    // Apache Kafka has longer timeouts, and cannot lose power here. A kill and emptied segments represent the loss of
    // unflushed records, and a frozen process represents a silent host.
    const file = writeCaseDrill(
      { ...subject, patience: findPatience({ ...planDrill(found, name), engine }) },
      schedule,
    );
    const verb = engine === 'highwater' ? 'powerOff' : harm === 'lost' ? 'kill' : 'freeze';
    const plan = planDrill(file.replace('powerOff:', `${verb}:`), name);
    const dataDir = makeTemporaryDirectory('highwater-drill-');
    const losesLog = verb === 'kill' && file.includes('powerOff:');
    const steps = losesLog ? plan.steps.toSpliced(-1, 0, emptyLeaderSegments(dataDir)) : plan.steps;
    const run = await runDrillOnFreshCluster({
      plan: { ...plan, steps, engine },
      seed: searchSeed,
      dataDir,
      brokerScript,
    });
    const real = judgeRun(run);
    const agrees = real.harms.some((each) => each.name === measure);
    const describe = ({ harms, problem }: Outcome) =>
      [...harms.map(describeConsequence), problem ?? []].flat().join('; ');
    console.log(
      `${agrees ? 'agrees ' : 'differs'} ${name}\n  simulated: ${describe(await trySchedule(found))}\n  real: ${describe(real)}`,
    );
    if (!agrees) process.exitCode = 1;
  }
}

function emptyLeaderSegments(dataDir: string): PlannedStep {
  const run = async () => {
    const paths = readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).filter((path) =>
      /-1\Worders-0\W\d+\.log$/.test(path),
    );
    if (paths.length === 0) throw new Error('broker 1 has no segment of orders-0');
    for (const path of paths) truncateSync(join(dataDir, path));
    return paths.join();
  };
  return { action: { kind: 'measure', text: 'Empty the segments', run }, as: null, text: 'Empty the segments' };
}
