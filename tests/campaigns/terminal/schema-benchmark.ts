// Measures the CPU time of importing, exporting, searching, filtering and opening a topic, in the terminal and in the
// app. Each FILE is a schema (.avsc, .proto or .json), from which 1,000 values are generated and then repeated. A .proto
// file is used with its first message. The app's figures cover its engine without the broker and without a window, except
// that `preview` is the page's scan of the file. --beside also runs the terminal's commands of another built checkout.
// Needs Linux and a build.
//
// npm run campaign -- bench-schemas FILE… [--records N]… [--beside DIR] [--write-docs]

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { basename, extname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { formatCount } from '../../../main/core/text/format.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { createValueGenerator } from '../../../main/serde/generator/value-generator.ts';
import { isObject, printJson } from '../../../main/serde/json/json-tree.ts';
import { cliPath, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { readCpuSeconds } from '../benchmarks/processes.ts';
import { exportTopic, firstPageRecords, importFile, previewImport, readFirstPage, searchTopic } from './app-jobs.ts';
import { measureCommand, requireCount } from './measure-command.ts';

const { values: options, positionals: files } = parseArgs({
  allowPositionals: true,
  options: {
    records: { type: 'string', multiple: true, default: ['1000', '1000000'] },
    beside: { type: 'string' },
    'write-docs': { type: 'boolean', default: false },
  },
});
if (files.length === 0) throw new Error('name at least one schema file');
if (options.records.some((count) => !/^[1-9]\d*000$/.test(count))) throw new Error('--records needs whole thousands');
const valueCount = 1000;
const kindsByExtension: Readonly<Record<string, 'AVRO' | 'PROTOBUF'>> = { '.avsc': 'AVRO', '.proto': 'PROTOBUF' };
/** No record contains these texts. The second one could also be a number, so a search cannot skip the numbers. */
const [absentWord, absentNumber] = ['no-such-order', '9876543210123'];

const folder = createTemporaryDirectory();
const inputPath = join(folder.path, 'in.jsonl');
const cluster = await TestCluster.app('--no-demo', '--brokers', '1', '--profile', 'kafka', '--schema-registry');
const app = await WebSocketApiClient.connect(cluster.uiUrl);
const highwater = (args: string, path = cliPath) =>
  measureCommand(folder.path, `"${process.execPath}" "${path}" ${args} --data "${cluster.ready.dataDir}"`);

/** Returns a filter that reads the first field of the values, and matches none of them. */
function writeInput(file: string, records: number): string {
  const schema = { kind: kindsByExtension[extname(file)] ?? 'JSON', text: readFileSync(file, 'utf8') } as const;
  const [generate, random] = [createValueGenerator(schema, null), seededRandom(1, 'values')];
  const values = Array.from({ length: valueCount }, () => generate(random));
  const lines = values.map((value) => `${printJson(value)}\n`).join('');
  writeFileSync(inputPath, '');
  for (let written = 0; written < records; written += valueCount) appendFileSync(inputPath, lines);
  const [field] = isObject(values[0]) ? values[0].keys() : [];
  return `${field === undefined ? 'value' : `value.${field}`} == "${absentWord}"`;
}

async function emptyTopic(topic: string): Promise<void> {
  await highwater(`topic delete ${topic} --if-exists --yes`);
  await highwater(`topic create ${topic} --partitions 6`);
}

async function measureTerminal(topic: string, records: number, expression: string, path: string): Promise<number[]> {
  await emptyTopic(topic);
  const commands = [
    [`produce ${topic} --file in.jsonl --whole-row yes`, 1],
    [`consume ${topic}`, records],
    [`consume ${topic} --json`, records],
    [`search ${absentWord} --topic ${topic} --json`, 0],
    [`search ${absentNumber} --topic ${topic} --json`, 0],
    [`consume ${topic} --filter '${expression}'`, 0],
    [`consume ${topic} --count ${firstPageRecords}`, firstPageRecords],
  ] as const;
  const times = [];
  for (const [command, expectedLines] of commands) {
    const { cpuSeconds, lines } = await highwater(command, path);
    requireCount(command, lines, expectedLines);
    times.push(cpuSeconds);
  }
  return times;
}

async function measureApp(topic: string, records: number, expression: string): Promise<(number | null)[]> {
  await emptyTopic(topic);
  const measure = async (job: () => Promise<number>, expected = records, pid = cluster.ready.supervisorPid) => {
    const before = readCpuSeconds([pid]);
    requireCount(`a job of the app on ${topic}`, await job(), expected);
    return readCpuSeconds([pid]) - before;
  };
  return [
    await measure(() => previewImport(app, topic, inputPath), records, process.pid),
    await measure(() => importFile(app, topic, inputPath, records)),
    null,
    await measure(() => exportTopic(app, topic, cluster.uiUrl)),
    await measure(() => searchTopic(app, topic, { text: absentWord, expression: '' })),
    await measure(() => searchTopic(app, topic, { text: absentNumber, expression: '' })),
    await measure(() => searchTopic(app, topic, { text: '', expression })),
    await measure(() => readFirstPage(app, topic), firstPageRecords),
  ];
}

try {
  const jobs = ['preview', 'import', 'values', 'export', 'search for a word', 'for a number', 'filter', 'first page'];
  const titles = ['records', ...jobs, 'load average'];
  const rows = [`| schema | CPU seconds of | ${titles.join(' | ')} |`, `| - | - |${' -: |'.repeat(titles.length)}`];
  for (const [index, file] of files.entries()) {
    const topic = `topic-${index}`;
    await highwater(`schema register ${topic}-value "${resolve(file)}"`);
    for (const records of options.records.map(Number)) {
      const expression = writeInput(file, records);
      const addRow = (side: string, times: readonly (number | null)[]): void => {
        const cells = [basename(file), side, formatCount(records), ...times.map((time) => time?.toFixed(2) ?? '')];
        rows.push(`| ${cells.join(' | ')} | ${loadavg()[0]?.toFixed(1)} |`);
        console.error(rows.at(-1));
      };
      if (options.beside !== undefined) {
        const path = join(options.beside, 'dist/cli/main.js');
        addRow('the other checkout', [null, ...(await measureTerminal(topic, records, expression, path))]);
      }
      addRow('the terminal', [null, ...(await measureTerminal(topic, records, expression, cliPath))]);
      addRow('the app', await measureApp(topic, records, expression));
    }
    await highwater(`topic delete ${topic} --yes`);
  }
  console.log(rows.join('\n'));
  const args = process.argv.slice(2).map((arg) => (arg === options.beside ? 'DIR' : basename(arg)));
  const command = ['npm run campaign -- bench-schemas', ...args.filter((arg) => arg !== '--write-docs')].join(' ');
  if (options['write-docs']) writeFiguresToReport(command, rows.join('\n'), 'schemas');
} finally {
  app.close();
  await cluster.down();
  folder.remove();
}
