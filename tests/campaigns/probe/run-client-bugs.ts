// `npm run campaign -- client-bugs` runs `highwater probe` on correct services whose client library has a published
// bug, and again with the release that fixes it. It stores each JSON report, and writes a table into
// tests/campaigns/figures. Repeating the command skips the runs that already have a result. Needs Python 3 and Go.
//
//   --only TEXT,…   selects the bugs whose name contains one of these texts
//   --parallel N    runs N probes at the same time
//   --engine NAME   is passed to the probe
//   --for DURATION  is passed to the probe
//   --cache DIR     holds the installed releases
//   --results DIR   holds the reports (default: probe/client-bug-results in the cache)
//   --install       only installs the services, and prints the commands that start them

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { ProbeReport } from '../../../main/contract/probe-views.ts';
import { MissingPrerequisiteError } from '../compatibility/clients.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { abortOnSignals, parseIntegerOption, readCommit } from './campaign-setup.ts';
import {
  clientBugs,
  clientLibraries,
  judgeBug,
  releases,
  type ClientBug,
  type Release,
  type ReleaseOutcome,
} from './client-bugs.ts';
import { buildClientBug } from './programs.ts';
import { row, table } from './results.ts';
import { firstLine, runHighwater } from './trials.ts';

type Job = { readonly bug: ClientBug; readonly release: Release; readonly command: readonly string[] };
type Result = ReleaseOutcome & { readonly summary: string; readonly commit: string };

const engines = ['highwater', 'apache-kafka'];
const { values } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    parallel: { type: 'string', default: '1' },
    engine: { type: 'string', default: 'highwater' },
    for: { type: 'string' },
    cache: { type: 'string', default: join(tmpdir(), 'highwater-clients') },
    results: { type: 'string' },
    install: { type: 'boolean', default: false },
  },
});
if (!engines.includes(values.engine))
  throw new Error(`--engine must be ${engines.join(' or ')}, not "${values.engine}"`);
const parallel = parseIntegerOption('parallel', values.parallel, 1);
const install = { cache: resolve(values.cache), kafkaLibs: null, schemaRegistry: null };
const resultsDirectory = resolve(values.results ?? join(install.cache, 'probe', 'client-bug-results'));
const limit = values.for === undefined ? [] : ['--for', values.for];
const selected = clientBugs.filter(({ name }) => values.only.split(',').some((text) => name.includes(text)));
if (selected.length === 0) throw new Error(`no bug has "${values.only}" in its name`);
const commit = await readCommit();
const { signal } = abortOnSignals(parallel);

const directoryOf = (bug: ClientBug, release: Release, engine: string): string =>
  join(resultsDirectory, engine, `${bug.name}-${release}`);

function readResult(bug: ClientBug, release: Release, engine: string): Result | null {
  const file = join(directoryOf(bug, release, engine), 'result.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Result) : null;
}

const listTitles = (entries: readonly { readonly title: string }[] = []): string[] => entries.map(({ title }) => title);

function summarize(verdict: string, report: ProbeReport): string {
  const { findings, warnings = [], failure, undecided, moments, notTried } = report;
  const reasons = [...findings.map(({ title }) => title), firstLine(failure ?? undecided ?? '')];
  const reason = reasons.filter((each) => each !== '').join('; ');
  const tried = `${verdict} after ${moments.length} of ${moments.length + notTried.length} moments`;
  const outcome = reason === '' ? tried : `${tried}: ${reason}`;
  return [outcome, ...warnings.map(({ title }) => `warning: ${title}`)].join('; ');
}

async function probe({ bug, release, command }: Job): Promise<void> {
  const directory = directoryOf(bug, release, values.engine);
  mkdirSync(directory, { recursive: true });
  const options = ['--in', 'orders', '--out', 'invoices', '--engine', values.engine, ...limit];
  const args = ['probe', ...options, '--save', join(directory, 'drill.yaml'), '--json', '--', ...command];
  const { verdict, stdout, stderr } = await runHighwater({ directory, env: {} }, 'report', args, signal);
  if (signal.aborted) return;
  if (verdict === 'error') return console.log(`✗ ${bug.name}, ${release}: no report: ${firstLine(stderr)}`);
  const report = JSON.parse(stdout) as ProbeReport;
  const [findings, warnings] = [listTitles(report.findings), listTitles(report.warnings)];
  const result: Result = { verdict, findings, warnings, summary: summarize(verdict, report), commit };
  writeFileSync(join(directory, 'result.json'), JSON.stringify(result));
  console.log(`${bug.name}, ${release}: ${result.summary}`);
}

function judge(bug: ClientBug): ReturnType<typeof judgeBug> | 'not run' {
  const [buggy, fixed] = [readResult(bug, 'buggy', 'highwater'), readResult(bug, 'fixed', 'highwater')];
  return buggy === null || fixed === null ? 'not run' : judgeBug(bug.symptom, buggy, fixed);
}

function formatHeadline(): string {
  const count = (found: ReturnType<typeof judge>): number => clientBugs.filter((bug) => judge(bug) === found).length;
  const probed = clientBugs.length - count('not run');
  return `**Of ${probed} bugs that were known when the probe was tuned, it fails the service for ${count('verdict')}, and only warns about ${count('warning')} more.**`;
}

/** Formats one row for each bug, from the results on Highwater. Returns null if no bug has results for both releases. */
function formatTable(): string | null {
  if (clientBugs.every((bug) => judge(bug) === 'not run')) return null;
  const rows = clientBugs.map((bug) => {
    const link = `[${bug.issue}](https://github.com/${clientLibraries[bug.library].repository}/issues/${bug.issue})`;
    return row([`${bug.library} ${link} ${bug.about}`, `${bug.buggy}, ${bug.fixed}`, judge(bug)]);
  });
  return `${formatHeadline()}\n\n${table(['bug', 'releases with and without it', 'found by'], rows)}`;
}

const runs = selected.flatMap((bug) => releases.map((release) => ({ bug, release })));
const jobs: Job[] = [];
for (const { bug, release } of runs) {
  if (signal.aborted) break;
  try {
    const command = await buildClientBug(bug, release, install);
    if (values.install) console.log(`${bug.name} ${release}: ${command.join(' ')}`);
    else if (readResult(bug, release, values.engine) === null) jobs.push({ bug, release, command });
  } catch (error) {
    if (!(error instanceof MissingPrerequisiteError)) throw error;
    console.log(`· ${bug.name} cannot run here: ${error.message}`);
  }
}

async function runWorker(): Promise<void> {
  for (let job = jobs.shift(); job !== undefined && !signal.aborted; job = jobs.shift()) await probe(job);
}

if (!values.install) {
  await Promise.all(Array.from({ length: parallel }, runWorker));
  const figures = formatTable();
  const command = ['npm run campaign -- client-bugs --parallel', parallel, ...limit].join(' ');
  if (figures !== null) writeFiguresToReport(command, figures, 'client bugs');
  const missing = runs.filter(({ bug, release }) => readResult(bug, release, values.engine) === null).length;
  console.log(`${runs.length - missing} of ${runs.length} runs have a report in ${resultsDirectory}.`);
  process.exitCode = missing === 0 ? 0 : 1;
}
