// Compares the CPU time of `highwater produce`, `consume` and `search` with kcat's on a new one-broker cluster, in
// alternating rounds. It checks how many records every command wrote or printed. Needs Linux, kcat, jq, a build, and
// 0.6 GB of temporary space per million records.
//
// npm run campaign -- bench-terminal [--records N]… [--rounds N] [--only TITLE | --write-docs]

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatCount } from '../../../main/core/text/format.ts';
import { median } from '../benchmarks/parts/figures.ts';
import { formatSamples } from '../benchmarks/report.ts';
import { cliPath, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { orderSchema, writeOrders } from './benchmark-files.ts';
import { type Measurement, measureCommand, requireCount } from './measure-command.ts';

const { values: options } = parseArgs({
  options: {
    records: { type: 'string', multiple: true, default: ['1000', '300000', '3000000'] },
    /** The title of one write, such as `produce JSON lines`. */
    only: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    'write-docs': { type: 'boolean', default: false },
  },
});
if (options.only !== undefined && options['write-docs'])
  throw new Error('--write-docs needs all cases, so omit --only');

/** Both commands are shell text. `{topic}` is a new topic for a write, and the topic of the case `reads` for a read. */
type Case = {
  readonly title: string;
  readonly highwater: string;
  readonly kcat?: string;
  readonly reads?: 'json' | 'avro';
  /** The name under which later cases read what Highwater wrote. */
  readonly keptAs?: 'json' | 'avro';
  /** Infinity means that one record is printed. */
  readonly printsOneIn?: number;
};

const kcatWrite = (file: string): string => `-P -X enable.idempotence=true -t {topic} -l ${file}`;
const kcatRead = '-C -e -q -t {topic}';
const filter = { highwater: "consume {topic} --filter 'value.amount == 7'", printsOneIn: 1000 };
const wantedOrder = 'ORDER-00000777';
const cases: readonly Case[] = [
  {
    title: 'produce JSON lines',
    highwater: 'produce {topic} --file in.jsonl',
    kcat: kcatWrite('in.jsonl'),
    keptAs: 'json',
  },
  {
    title: 'produce --format lines',
    highwater: 'produce {topic} --file in.jsonl --format lines',
    kcat: kcatWrite('in.jsonl'),
  },
  { title: 'produce CSV as JSON', highwater: 'produce {topic} --file in.csv', kcat: kcatWrite('<(tail -n +2 in.csv)') },
  { title: 'produce JSON lines as Avro', highwater: 'produce {topic} --file in.jsonl', keptAs: 'avro' },
  { title: 'consume', highwater: 'consume {topic}', kcat: kcatRead, reads: 'json' },
  { title: 'consume --json', highwater: 'consume {topic} --json', kcat: `${kcatRead} -J`, reads: 'json' },
  {
    title: 'consume --filter, kcat with jq',
    ...filter,
    kcat: `${kcatRead} | jq -c 'select(.amount == 7)'`,
    reads: 'json',
  },
  {
    title: 'search, kcat with grep -i',
    highwater: `search ${wantedOrder} --topic {topic} --json`,
    kcat: `${kcatRead} | grep -i ${wantedOrder}`,
    reads: 'json',
    printsOneIn: Infinity,
  },
  { title: 'consume Avro as JSON', highwater: 'consume {topic}', reads: 'avro' },
  {
    title: 'search Avro',
    highwater: `search ${wantedOrder} --topic {topic} --json`,
    reads: 'avro',
    printsOneIn: Infinity,
  },
];

const folder = createTemporaryDirectory();
const cluster = await TestCluster.up('--ephemeral', '--brokers', '1', '--profile', 'kafka', '--schema-registry');
const highwater = (args: string): string =>
  `"${process.execPath}" "${cliPath}" ${args} --data "${cluster.ready.dataDir}"`;
const kcat = (args: string): string => `kcat -b ${cluster.ready.bootstrap} ${args}`;

const measure = (command: string, count?: string): Promise<Measurement> => measureCommand(folder.path, command, count);

async function measureWrite(command: string, topic: string, records: number): Promise<Measurement> {
  await measure(highwater(`topic delete ${topic} --if-exists --yes`));
  await measure(highwater(`topic create ${topic} --partitions 6`));
  const result = await measure(command.replace('{topic}', topic));
  const ends = [0, 1, 2, 3, 4, 5].map((partition) => `-t ${topic}:${partition}:-1`).join(' ');
  requireCount(command, (await measure(kcat(`-Q ${ends}`), "awk '{ sum += $NF } END { print sum }'")).lines, records);
  return result;
}

async function measureCase(each: Case, command: string, topic: string, records: number): Promise<Measurement> {
  if (each.reads === undefined) return measureWrite(command, topic, records);
  const result = await measure(command.replace('{topic}', each.reads));
  requireCount(command, result.lines, Math.max(1, Math.ceil(records / (each.printsOneIn ?? 1))));
  return result;
}

async function measureSize(records: number): Promise<readonly string[]> {
  for (const format of ['jsonl', 'csv'] as const) await writeOrders(join(folder.path, `in.${format}`), format, records);
  const results = cases
    .filter(({ title }) => title === (options.only ?? title))
    .map((each) => ({ each, ours: [] as Measurement[], theirs: [] as Measurement[] }));
  for (let round = 0; round < Number(options.rounds); round++) {
    for (const { each, ours, theirs } of results) {
      ours.push(await measureCase(each, highwater(each.highwater), each.keptAs ?? 'scratch', records));
      if (each.kcat !== undefined) theirs.push(await measureCase(each, kcat(each.kcat), 'scratch', records));
      console.error(
        `${each.title}: ${ours.at(-1)?.cpuSeconds.toFixed(1)} s, kcat ${theirs.at(-1)?.cpuSeconds.toFixed(1) ?? 'not run'}`,
      );
    }
  }
  return results.map(({ each, ours, theirs }) => {
    const [ourTimes = [], theirTimes = []] = [ours, theirs].map((all) => all.map(({ cpuSeconds }) => cpuSeconds));
    const comparison =
      theirs.length === 0 ? ['', ''] : [formatSamples(theirTimes), (median(ourTimes) / median(theirTimes)).toFixed(2)];
    const peak = Math.max(...ours.map(({ peakMegabytes }) => peakMegabytes)).toFixed(0);
    return `| ${[each.title, formatCount(records), formatSamples(ourTimes), ...comparison, peak].join(' | ')} |`;
  });
}

try {
  writeFileSync(join(folder.path, 'order.avsc'), JSON.stringify(orderSchema));
  await measure(highwater('schema register avro-value order.avsc'));
  const rows = [
    '| command | records | Highwater, CPU s | kcat, CPU s | ratio | peak MB |',
    '| - | -: | -: | -: | -: | -: |',
  ];
  for (const records of options.records) rows.push(...(await measureSize(Number(records))));
  console.log(rows.join('\n'));
  const args = process.argv.slice(2).filter((arg) => arg !== '--write-docs');
  const command = ['npm run campaign -- bench-terminal', ...args].join(' ');
  if (options['write-docs']) writeFiguresToReport(command, rows.join('\n'), 'terminal');
} finally {
  await cluster.down();
  folder.remove();
}
