// `npm run probes` probes every sample program and checks that the findings match its known defect, if it has one.

import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { ProbeReport } from '../../main/contract/probe-views.ts';
import { MissingPrerequisiteError, type InstallOptions } from '../compatibility/clients.ts';
import { cliPath } from '../support/cluster.ts';
import { extractRowKey, readReportRows, writeReportResults } from '../support/reports.ts';
import { prepareSampleProgramCommand, samplePrograms, type SampleProgram } from './programs.ts';

const { values } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    for: { type: 'string', default: '2m' },
    cache: { type: 'string', default: join(tmpdir(), 'highwater-clients') },
  },
});

type Outcome = { readonly isRight: boolean; readonly found: string; readonly figures: string };

async function probe(program: SampleProgram, setting: InstallOptions): Promise<Outcome> {
  const what = ['--in', 'orders', '--out', 'invoices', '--expect', program.promise, '--for', values.for, '--json'];
  const command = await prepareSampleProgramCommand(program, setting);
  const report = await probed([cliPath, 'probe', ...what, '--', ...command]);
  const found = report.findings.map(({ cause }) => cause).join(', ');
  return {
    isRight: report.failure === null && found === (program.cause ?? ''),
    found: report.failure?.split('\n')[0] ?? (found === '' ? 'sound' : found),
    figures: `${report.moments.length} moments in ${Math.round(report.elapsedMs / 1000)} s`,
  };
}

function probed(args: readonly string[]): Promise<ProbeReport> {
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let [output, errors] = ['', ''];
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
  return new Promise((done, fail) => {
    child.on('close', () => (output === '' ? fail(new Error(errors)) : done(JSON.parse(output) as ProbeReport)));
  });
}

const cache = resolve(values.cache);
mkdirSync(cache, { recursive: true });
let wrong = 0;
/** The number of leading columns that identify a row of the report: client, program variant and delivery guarantee. */
const keyColumns = 3;
const rows = readReportRows('probes', keyColumns);
for (const program of samplePrograms.filter(({ client, way }) => `${client} ${way}`.includes(values.only))) {
  const name = `${program.client} ${program.way}, ${program.promise}`;
  try {
    const { isRight, found, figures } = await probe(program, { cache, kafkaLibs: null, schemaRegistry: null });
    if (!isRight) wrong += 1;
    console.log(`${isRight ? '✓' : '✗'} ${name}: ${found} (${figures})`);
    const { client, way, promise, cause } = program;
    const row = `| ${client} | ${way} | ${promise} | ${cause ?? 'sound'} | ${isRight ? found : `**${found}**`} | ${figures} |`;
    rows.set(extractRowKey(row, keyColumns), row);
  } catch (error) {
    if (!(error instanceof MissingPrerequisiteError)) throw error;
    console.log(`· ${name}: not here: ${error.message}`);
  }
}
const head = '| client | program | expected of it | known | found | |\n|---|---|---|---|---|---|';
writeReportResults('probes', `npm run probes -- --for ${values.for}`, [head, ...rows.values()].join('\n'));
process.exitCode = wrong === 0 ? 0 : 1;
