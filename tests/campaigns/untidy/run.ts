// `npm run campaign -- untidy` opens the app on a temporary cluster that has what users have: long names, shared client
// ids, irregular producers, scripts, lagging groups and leftovers. The clients are librdkafka, Java and kafkajs, so it
// needs a JDK, and a Python with confluent-kafka. When the app quits, it prints each producer's own counts.
//
//   --seed N           the world to start (default: a new one)
//   --check SEEDS      instead causes a failure in each of these worlds, such as 1..20, and checks its result
//   --python PATH      the Python that has confluent-kafka (default: python3)
//   --kafka-libs DIR   Kafka's jars (default: those of the apache-kafka engine)
//   -- OPTIONS         options of `npm start`, such as --browser

import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { fetchRunningClusterView } from '../../../app/cli/running.ts';
import { formatInterval } from '../../../main/core/interval.ts';
import { requireSeedRange } from '../../support/campaign-options.ts';
import { createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { prepareLibrary } from '../results/libraries.ts';
import { RealWorld } from './real-world.ts';
import { runFailure } from './run-failure.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(1_000_000)) },
    check: { type: 'string' },
    python: { type: 'string', default: 'python3' },
    'kafka-libs': { type: 'string' },
  },
});
if (positionals.some((each) => /^--data(=|$)/.test(each)))
  throw new Error('The untidy world always runs in a temporary cluster, so leave out --data.');
const libraries = {
  java: await prepareLibrary('java', values),
  librdkafka: await prepareLibrary('librdkafka', values),
  kafkajs: await prepareLibrary('kafkajs', values),
};

async function checkFailures(seeds: string): Promise<void> {
  const { first, last } = requireSeedRange('--check', seeds);
  for (let seed = first; seed <= last; seed++) {
    const { problems, results, truths, pauses } = await runFailure(seed, libraries);
    const total = (name: 'lost' | 'duplicated'): number => truths.reduce((sum, each) => sum + each[name], 0);
    console.log(`seed ${seed} ${problems.length === 0 ? 'ok' : `FAILED: ${problems.join('; ')}`}`);
    for (const { summary, lossNote = '', explanation } of results)
      console.log(`  result: ${summary} ${lossNote} ${explanation}`);
    console.log(`  clients: ${total('lost')} lost, ${total('duplicated')} duplicated`);
    for (const { isSteady, truthMs, stated } of pauses)
      console.log(
        `  ${isSteady ? 'the service' : 'a producer'} waited ${truthMs} ms, stated as ${formatInterval(stated, String)}`,
      );
    if (problems.length > 0) process.exitCode = 1;
  }
}

async function openApp(seed: number): Promise<void> {
  const home = createTemporaryDirectory();
  const dataDir = join(home.path, 'default');
  const args = ['build/starting/start.mjs', '--no-demo', '--cluster-port', '0', '--data', dataDir, ...positionals];
  const app = spawn(process.execPath, args, { stdio: 'inherit', env: { ...process.env, HIGHWATER_HOME: home.path } });
  const closed = once(app, 'close');
  // The terminal sends Ctrl-C to the app too, which then stops its cluster.
  process.on('SIGINT', () => undefined);
  process.on('SIGTERM', () => app.kill());
  const world = new RealWorld(seed, libraries);
  try {
    const isReady = async (): Promise<boolean> =>
      app.exitCode !== null || (await fetchRunningClusterView(dataDir).catch(() => null))?.state === 'ready';
    await eventually('the app has started its cluster', isReady, 600_000);
    const { bootstrap } = await fetchRunningClusterView(dataDir);
    await world.start(bootstrap);
    console.log(`World ${seed} runs on ${bootstrap}, with its data in ${dataDir}.`);
    for (const client of [...world.plan.producers, ...world.plan.groups]) console.log(JSON.stringify(client));
    await closed;
  } finally {
    world.kill();
    app.kill();
    await closed.finally(home.remove);
  }
  for (const { plan, writes } of world.producers) {
    const acknowledged = writes.filter(({ outcome }) => outcome === 'acknowledged').length;
    const slowestMs = writes.reduce((slowest, { sentMs, doneMs }) => Math.max(slowest, doneMs - sentMs), 0);
    console.log(
      `${plan.application}: ${acknowledged} acknowledged, ${writes.length - acknowledged} failed, slowest ${slowestMs} ms`,
    );
  }
}

await (values.check === undefined
  ? openApp(requireSeedRange('--seed', values.seed).first)
  : checkFailures(values.check));
