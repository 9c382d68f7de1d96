// `npm run campaign -- slow-stop` tests cluster shutdown when every fsync takes 20 ms, as on a Mac. The cluster has 100
// partitions with three replicas. Each shutdown must be clean and take at most 10 s, and no records may be missing
// after a restart. Requires Linux and a C compiler.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { writeFiguresToReport } from '../../../support/reports.ts';
import { findProjectRoot } from '../clusters/cluster.ts';
import { SlowSyncs } from './slow-syncs.ts';

const topic = 'slow-stop';
const partitionCount = 100;
const brokerCount = 3;
const recordsPerPartition = 20;
const stopSecondsMax = 10;

const root = findProjectRoot();
const directory = mkdtempSync(join(tmpdir(), 'highwater-slow-stop-'));
const slowSyncs = new SlowSyncs(directory);
const data = join(directory, 'data');

type Stop = { readonly seconds: number; readonly syncs: number; readonly isClean: boolean };

/**
 * Starts the cluster, runs `work` on it, and then shuts it down. Returns the shutdown's duration, its number of syncs,
 * and whether it was clean.
 */
async function measureStop(work: (kafka: Kafka) => Promise<void>): Promise<Stop> {
  const env = { HOME: directory, ...slowSyncs.environment };
  const args = [join(root, 'dist/cli/main.js'), 'up', '--json', '--port', '0', '--data', data];
  const cluster = spawn(process.execPath, args, { env, cwd: directory, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(cluster, 'exit');
  try {
    const [line] = await Promise.race([once(createInterface(cluster.stdout), 'line'), exited]);
    const { bootstrap } = JSON.parse(String(line)) as { readonly bootstrap: string };
    await work(new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.NOTHING, retry: { retries: 10 } }));
  } finally {
    cluster.kill('SIGTERM');
  }
  const [startedMs, syncsBefore] = [performance.now(), slowSyncs.count];
  const [exitCode] = await exited;
  const seconds = (performance.now() - startedMs) / 1000;
  const markers = readdirSync(data, { recursive: true }).filter((path) => `${path}`.endsWith('.kafka_cleanshutdown'));
  return {
    seconds,
    syncs: slowSyncs.count - syncsBefore,
    isClean: exitCode === 0 && markers.length === brokerCount,
  };
}

async function createTopic(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  const topics = [{ topic, numPartitions: partitionCount, replicationFactor: brokerCount }];
  await admin.createTopics({ topics, timeout: 30_000 }).finally(() => admin.disconnect());
}

async function writeEveryPartition(kafka: Kafka): Promise<void> {
  const producer = kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  const messages = Array.from({ length: partitionCount }, (_, partition) => ({ partition, value: 'x'.repeat(1000) }));
  for (let round = 0; round < recordsPerPartition; round++) await producer.send({ topic, messages });
  await producer.disconnect();
}

async function expectRecords(kafka: Kafka, perPartition: number): Promise<void> {
  const admin = kafka.admin();
  const offsets = await admin.fetchTopicOffsets(topic).finally(() => admin.disconnect());
  const completeCount = offsets.filter(({ high }) => Number(high) === perPartition).length;
  if (completeCount !== partitionCount) throw new Error(`only ${completeCount} partitions have all their records`);
}

const cases: Readonly<Record<string, (kafka: Kafka) => Promise<void>>> = {
  'a new topic, every partition written': async (kafka) => {
    await createTopic(kafka);
    await writeEveryPartition(kafka);
  },
  'restarted, every partition written again': async (kafka) => {
    await expectRecords(kafka, recordsPerPartition);
    await writeEveryPartition(kafka);
  },
  'restarted, nothing written': (kafka) => expectRecords(kafka, 2 * recordsPerPartition),
};

try {
  const rows = ['| before the stop | stop | syncs per replica | clean |', '| - | -: | -: | - |'];
  for (const [title, work] of Object.entries(cases)) {
    const { seconds, syncs, isClean } = await measureStop(work);
    const perReplica = syncs / (partitionCount * brokerCount);
    rows.push(`| ${title} | ${seconds.toFixed(1)} s | ${perReplica.toFixed(2)} | ${isClean ? 'yes' : 'no'} |`);
    console.log(rows.at(-1));
    if (!isClean || seconds > stopSecondsMax) process.exitCode = 1;
  }
  if (process.argv.includes('--write-docs'))
    writeFiguresToReport('npm run campaign -- slow-stop', rows.join('\n'), 'slow stop');
} finally {
  rmSync(directory, { recursive: true, force: true });
}
