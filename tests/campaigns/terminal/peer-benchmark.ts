// Compares the CPU time of `highwater produce`, `consume` and `search` on Avro with that of a short script, which uses
// KafkaJS with avsc or csv-parse. The sides alternate on a new one-broker cluster, and every command's number of records
// is checked. --beside adds another built checkout as a third side. Needs Linux, a build, and npm's registry.
//
// npm run campaign -- bench-peer [--records N]… [--rounds N] [--beside DIR] [--write-docs]

import { writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatCount } from '../../../main/core/text/format.ts';
import { cliPath, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { median } from '../benchmarks/parts/figures.ts';
import { formatSamples } from '../benchmarks/report.ts';
import { orderSchema, writeOrders } from './benchmark-files.ts';
import { measureCommand, requireCount } from './measure-command.ts';

const { values: options } = parseArgs({
  options: {
    records: { type: 'string', multiple: true, default: ['1000', '100000', '1000000'] },
    rounds: { type: 'string', default: '3' },
    beside: { type: 'string' },
    'write-docs': { type: 'boolean', default: false },
  },
});
const peerPackages = 'kafkajs@2.2.4 avsc@5.7.9 csv-parse@7.0.3';
const wantedOrder = 'order-00000777';

/** All sides read the topic `avro` as this checkout wrote it, because it writes last. */
const jobs = [
  {
    title: '`produce` from JSON Lines',
    topic: 'avro',
    ours: 'produce avro --file in.jsonl',
    peer: 'produce order.avsc in.jsonl',
  },
  {
    title: '`produce` from CSV, without a schema',
    topic: 'plain',
    ours: 'produce plain --file in.csv',
    peer: 'csv - in.csv',
  },
  { title: '`consume`', topic: 'avro', ours: 'consume avro', peer: 'consume order.avsc' },
  {
    title: '`search`',
    topic: 'avro',
    ours: `search ${wantedOrder} --topic avro --json`,
    peer: `consume order.avsc ${wantedOrder}`,
  },
] as const;
type Job = (typeof jobs)[number];

const folder = createTemporaryDirectory();
const cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--profile', 'kafka', '--schema-registry');
const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
const measure = (command: string) => measureCommand(folder.path, command);
const highwater = (args: string, path = cliPath): string =>
  `"${process.execPath}" "${path}" ${args} --data "${cluster.ready.dataDir}"`;
const peerScript = `env NODE_PATH=node_modules "${process.execPath}" "${join(import.meta.dirname, 'peer.cjs')}"`;

async function measureJob({ topic, ours }: Job, command: string, records: number): Promise<number> {
  const isWrite = ours.startsWith('produce');
  if (isWrite) {
    await measure(highwater(`topic delete ${topic} --if-exists --yes`));
    await measure(highwater(`topic create ${topic} --partitions 6`));
  }
  const { cpuSeconds, lines } = await measure(command);
  const ends = isWrite ? await admin.fetchTopicOffsets(topic) : [];
  const count = isWrite ? ends.reduce((sum, { high }) => sum + Number(high), 0) : lines;
  requireCount(command, count, ours.startsWith('search') ? 1 : records);
  return cpuSeconds;
}

async function measureSize(records: number): Promise<readonly string[]> {
  for (const format of ['jsonl', 'csv'] as const) await writeOrders(join(folder.path, `in.${format}`), format, records);
  const results = jobs.map((job) => ({ job, ours: [] as number[], peer: [] as number[], other: [] as number[] }));
  for (let round = 0; round < Number(options.rounds); round++) {
    for (const { job, ours, peer, other } of results) {
      peer.push(await measureJob(job, `${peerScript} ${cluster.ready.bootstrap} ${job.topic} ${job.peer}`, records));
      if (options.beside !== undefined)
        other.push(await measureJob(job, highwater(job.ours, join(options.beside, 'dist/cli/main.js')), records));
      ours.push(await measureJob(job, highwater(job.ours), records));
    }
  }
  return results.map(({ job, ours, peer, other }) => {
    const cells = [job.title, formatCount(records), formatSamples(ours), formatSamples(peer)];
    const besideCells = other.length === 0 ? [] : [formatSamples(other)];
    const ratio = (median(ours) / median(peer)).toFixed(2);
    return `| ${[...cells, ratio, ...besideCells, loadavg()[0]?.toFixed(1)].join(' | ')} |`;
  });
}

try {
  await measure(`npm install --silent --no-audit --no-fund --prefix . ${peerPackages}`);
  writeFileSync(join(folder.path, 'order.avsc'), JSON.stringify(orderSchema));
  await measure(highwater('schema register avro-value order.avsc'));
  const besideTitles = options.beside === undefined ? [] : ['other checkout, CPU s'];
  const titles = ['records', 'Highwater, CPU s', 'script, CPU s', 'ratio', ...besideTitles, 'load average'];
  const rows = [`| job | ${titles.join(' | ')} |`, `| - |${' -: |'.repeat(titles.length)}`];
  for (const records of options.records) rows.push(...(await measureSize(Number(records))));
  console.log(rows.join('\n'));
  const args = process.argv.slice(2).map((arg) => (arg === options.beside ? 'DIR' : arg));
  const command = ['npm run campaign -- bench-peer', ...args.filter((arg) => arg !== '--write-docs')].join(' ');
  if (options['write-docs']) writeFiguresToReport(command, rows.join('\n'), 'peer');
} finally {
  await admin.disconnect();
  await cluster.down();
  folder.remove();
}
