// `npm run campaign -- consumer-mistakes --kafka-libs DIR` runs librdkafka and Java consumers with common mistakes side
// by side on one cluster, with both group protocols. Each group must reach its expected status and keep it.

import { spawn, type ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { connectToRunningCluster } from '../../../app/cli/running.ts';
import { startHighwater } from '../benchmarks/clusters/highwater-cluster.ts';
import { buildClusterOptions } from '../compatibility/answers/settings.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const settledAfterSeconds = 100;
const runSeconds = 130;
const expectations = {
  healthy: /^caught-up /,
  latest: /^reading started-at-end$/,
  short: /^reading one-short$/,
  crashing: /^stalled restarting$/,
  slow: /^stalled rejoining$/,
  blocked: /^stalled left-group$/,
  hung: /^stalled commits-ended$/,
  refused: /^stalled commits-refused$/,
};
/** Each group reads the topic with its own name. */
const cases = ['librdkafka', 'java'].flatMap((client) =>
  ['classic', 'consumer'].flatMap((protocol) =>
    Object.entries(expectations).map(([behavior, expected]) => ({
      client,
      behavior,
      // Java commits its position even in a partition from which it has received nothing.
      expected: client === 'java' && behavior === 'latest' ? expectations.healthy : expected,
      name: `${client}.${protocol}.${behavior}`,
      samples: [] as string[],
    })),
  ),
);

function startConsumers(bootstrap: string, jars: string): ChildProcess[] {
  const argumentsOf = (file: string, client: string) => [
    fileURLToPath(new URL(file, import.meta.url)),
    bootstrap,
    ...cases.filter((each) => each.client === client).map(({ name }) => name),
  ];
  const java = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', `${jars}/*`];
  return [
    spawn('python3', argumentsOf('consumers.py', 'librdkafka'), { stdio: 'inherit' }),
    spawn('java', [...java, ...argumentsOf('Consumers.java', 'java')], { stdio: ['ignore', 'ignore', 'inherit'] }),
  ];
}

async function sampleStatuses(jars: string): Promise<void> {
  const cluster = await startHighwater({ ...buildClusterOptions('one node'), nodeCount: 2 });
  const kafka = createKafkaJsClient(cluster.bootstrap);
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  const connection = await connectToRunningCluster(cluster.dataDir);
  const write = (topics: readonly string[], length: number) => {
    const messages = Array.from({ length }, (_, index) => ({ value: 'x', partition: index % 2 }));
    return producer.sendBatch({ topicMessages: topics.map((topic) => ({ topic, messages })) });
  };
  let consumers: ChildProcess[] = [];
  try {
    const topics = ['other', ...cases.map(({ name }) => name)];
    await Promise.all([admin.connect(), producer.connect()]);
    await admin.createTopics({
      topics: topics.map((topic) => ({ topic, numPartitions: 2, replicationFactor: 1 })),
      waitForLeaders: false,
    });
    await write(topics, 20);
    consumers = startConsumers(cluster.bootstrap, jars);
    console.log(`The consumers run for ${runSeconds} s on the cluster in ${cluster.dataDir}.`);
    for (let second = 0; second < runSeconds; second++) {
      // Only partition 0 gets new records.
      await Promise.all([
        write(
          cases.filter(({ behavior }) => behavior !== 'short').map(({ name }) => name),
          1,
        ),
        sleep(1000),
      ]);
      const { view } = await connection.request('cluster.snapshot', {});
      for (const { name, samples } of cases) {
        const group = view.groups.find(({ groupId }) => groupId === name);
        samples.push(`${group?.status ?? 'unknown'} ${group?.judgment?.cause ?? 'not-listed'}`);
      }
    }
  } finally {
    for (const each of consumers) each.kill('SIGKILL');
    await Promise.all([admin.disconnect(), producer.disconnect()]);
    connection.close();
    await cluster.stop();
  }
}

const jars = parseArgs({ options: { 'kafka-libs': { type: 'string' } } }).values['kafka-libs'];
if (jars === undefined) {
  console.error(
    "usage: npm run campaign -- consumer-mistakes --kafka-libs DIR (needs a JDK and Python's confluent-kafka)",
  );
  process.exitCode = 2;
} else {
  await sampleStatuses(jars);
  for (const { name, expected, samples } of cases) {
    const steadyFrom = samples.findLastIndex((each) => !expected.test(each)) + 1;
    const hasPassed = steadyFrom <= settledAfterSeconds;
    const changes = samples
      .slice(0, steadyFrom + 1)
      .flatMap((each, second) => (each === samples[second - 1] ? [] : `${second} s: ${each}`));
    console.log(`${hasPassed ? 'ok' : 'FAILED'} ${name}: ${changes.join(', ')}`);
    if (!hasPassed) process.exitCode = 1;
  }
}
