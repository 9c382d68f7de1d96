// `npm run campaign -- probes` tests `highwater probe`, the command that injects faults to find delivery bugs in a
// user's service. It probes services that are known to be correct or defective, and checks the verdicts and the saved
// drills (replayable fault scenarios).
//
// Every finished run is appended to a results file, so repeating the command resumes after an interruption.
// Use a new `--results` directory after changing the probe. The totals are written to tests/campaigns/figures.
//
// Needs Go, Python 3, a JDK with Maven, curl, kcat and PostgreSQL, and skips the services whose tools are missing.
//
//   --runs N        probes each service N times (default 1)
//   --drills N      runs each saved drill N times before the fix and N times after it (default: as --runs)
//   --parallel N    runs N services at the same time (default 1)
//   --load          keeps every core busy meanwhile; these runs are counted separately
//   --only TEXT,…   selects the services whose name contains one of these texts
//   --for DURATION  is passed to the probe
//   --cache DIR     holds the builds and the Python environment
//   --results DIR   holds results.jsonl and the output and drills of each run (default: probe/results in the cache)

import { spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { MissingPrerequisiteError } from '../compatibility/clients.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { abortOnSignals, parseIntegerOption, readCommit } from './campaign-setup.ts';
import { startPostgres, type PostgresServer } from './postgres.ts';
import { buildProgram } from './programs.ts';
import {
  appendResult,
  formatResults,
  isSameRun,
  readResults,
  type ServiceTestOutcome,
  type ServiceTestRun,
} from './results.ts';
import { findService, probedServices, type ProbedService } from './services.ts';
import { findSavedDrill, runDrill, runProbe, type ProbedServiceSetup } from './trials.ts';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '1' },
    drills: { type: 'string' },
    parallel: { type: 'string', default: '1' },
    load: { type: 'boolean', default: false },
    only: { type: 'string', default: '' },
    for: { type: 'string' },
    cache: { type: 'string', default: join(tmpdir(), 'highwater-clients') },
    results: { type: 'string' },
  },
});

const runs = parseIntegerOption('runs', values.runs, 0);
const drills = parseIntegerOption('drills', values.drills ?? values.runs, 0);
const parallel = parseIntegerOption('parallel', values.parallel, 1);
const isLoaded = values.load;
const install = { cache: resolve(values.cache), kafkaLibs: null, schemaRegistry: null };
const resultsDirectory = resolve(values.results ?? join(install.cache, 'probe', 'results'));
const resultsFile = join(resultsDirectory, 'results.jsonl');
const results = readResults(resultsFile);
const commit = await readCommit();
const selected = probedServices.filter(({ name }) => values.only.split(',').some((text) => name.includes(text)));
if (selected.length === 0) throw new Error(`no service has "${values.only}" in its name`);

const stopping = abortOnSignals(parallel);

const prepared = new Map<string, ProbedServiceSetup>();
/** The command that starts each sample service, by service name. */
const commands = new Map<string, readonly string[]>();
const servers: { postgres: PostgresServer | null } = { postgres: null };

async function prepare(service: ProbedService): Promise<void> {
  for (const each of [service, ...(service.fixedBy === undefined ? [] : [findService(service.fixedBy)])]) {
    commands.set(each.name, [...(await buildProgram(each.program, install)), ...each.args]);
  }
  const postgres = service.program === 'postgres' ? (servers.postgres ??= await startPostgres()) : null;
  const env = (await postgres?.createDatabase(service.name)) ?? {};
  const directory = join(resultsDirectory, service.name);
  mkdirSync(directory, { recursive: true });
  prepared.set(service.name, { service, command: commands.get(service.name) ?? [], directory, env });
}

type Job = { readonly run: ServiceTestRun; readonly start: () => Promise<ServiceTestOutcome> };

/**
 * Lists the test jobs for one sample service. The `highwater probe` runs come first. If a probe has already found the
 * service's deliberate bug, the remaining jobs replay the drill that exposed it.
 */
function listJobs(setup: ProbedServiceSetup): Job[] {
  const { name, truth, fixedBy, runsMin = 0 } = setup.service;
  const { signal } = stopping;
  const series = (
    kind: ServiceTestRun['kind'],
    length: number,
    start: (run: ServiceTestRun) => Promise<ServiceTestOutcome>,
  ): Job[] =>
    Array.from({ length }, (_, index) => {
      const run = { service: name, kind, isLoaded, number: index + 1 };
      return { run, start: () => start(run) };
    });
  const probes = series('probe', runs === 0 ? 0 : Math.max(runs, runsMin), (run) =>
    runProbe(setup, run, values.for, signal),
  );
  const broken = results.filter((each) => each.service === name && each.kind === 'probe' && each.verdict === 'broken');
  if (truth !== 'weak' || broken.length === 0) return probes;
  const saved = broken.map((probe) => findSavedDrill(setup, probe)).find((file) => file !== null) ?? null;
  if (saved === null) {
    const missing: ServiceTestOutcome = { verdict: 'error', detail: '', wrong: 'the probe saved no drill' };
    return [...probes, ...series('drill', Math.min(drills, 1), () => Promise.resolve(missing))];
  }
  const fixed = fixedBy === undefined ? null : { service: findService(fixedBy), command: commands.get(fixedBy) ?? [] };
  return [
    ...probes,
    ...series('drill', drills, (run) => runDrill(setup, run, saved, null, signal)),
    ...series('fixed-drill', fixed === null ? 0 : drills, (run) => runDrill(setup, run, saved, fixed, signal)),
  ];
}

/**
 * The names of the sample services that are being tested right now. Two tests of one service must not overlap, because
 * they share a working directory and any database.
 */
const busyServices = new Set<string>();

/**
 * Picks the next test to run, skipping sample services that are already being tested. First runs take priority over
 * repeat runs, so that an interrupted script still covers as many services as possible.
 */
function nextJob(): Job | undefined {
  const rank = ({ run }: Job): number => run.number * 2 + (run.kind === 'probe' ? 0 : 1);
  return [...prepared.values()]
    .flatMap((each) => (busyServices.has(each.service.name) ? [] : listJobs(each)))
    .filter(({ run }) => !results.some((result) => isSameRun(result, run)))
    .sort((a, b) => rank(a) - rank(b))[0];
}

async function runWorker(): Promise<void> {
  for (let job = nextJob(); job !== undefined && !stopping.signal.aborted; job = nextJob()) {
    const { service, kind, number } = job.run;
    const startMs = performance.now();
    busyServices.add(service);
    const observation = await job.start();
    busyServices.delete(service);
    if (stopping.signal.aborted) return;
    const result = { ...job.run, ...observation, seconds: Math.round((performance.now() - startMs) / 1000), commit };
    results.push(result);
    appendResult(resultsFile, result);
    const { verdict, seconds, detail, wrong } = result;
    const mark = wrong !== null ? '✗' : verdict === 'undecided' ? '?' : '✓';
    const notes = [detail, wrong ?? ''].filter((note) => note !== '').map((note) => `; ${note}`);
    console.log(`${mark} ${service}, ${kind} ${number}: ${verdict} in ${seconds} s${notes.join('')}`);
  }
}

/**
 * Starts one busy-looping process per core, and returns functions that kill them. Each process also exits when its
 * parent pid changes, so none survives if this script is killed.
 */
function startLoad(): (() => void)[] {
  const spin = `while (process.ppid === ${process.pid}) for (let i = 0; i < 1e8; i++);`;
  return Array.from({ length: availableParallelism() }, () => {
    const child = spawn(process.execPath, ['-e', spin], { stdio: 'ignore' });
    return () => void child.kill('SIGKILL');
  });
}

const stopLoad: (() => void)[] = [];
try {
  for (const service of selected) {
    if (stopping.signal.aborted) break;
    await prepare(service).catch((error: unknown) => {
      if (!(error instanceof MissingPrerequisiteError)) throw error;
      console.log(`· ${service.name} cannot run here: ${error.message}`);
    });
  }
  if (isLoaded) stopLoad.push(...startLoad());
  await Promise.all(Array.from({ length: parallel }, runWorker));
} finally {
  stopping.abort();
  for (const stop of stopLoad) stop();
  await servers.postgres?.stop();
}

const limit = values.for === undefined ? '' : ` --for ${values.for}`;
const command = `npm run campaign -- probes --runs ${runs} --drills ${drills} --parallel ${parallel}${limit}${isLoaded ? ' --load' : ''}`;
if (results.length > 0) writeFiguresToReport(command, formatResults(results), 'services');
const wrongResults = results.filter(
  (each) => each.wrong !== null && selected.some(({ name }) => name === each.service),
);
const unfinishedNote = nextJob() === undefined ? '' : ' The campaign is not finished; the same command continues it.';
console.log(
  `${results.length} results in ${resultsFile}; ${wrongResults.length} of the selected are wrong.${unfinishedNote}`,
);
process.exitCode = wrongResults.length === 0 && unfinishedNote === '' ? 0 : 1;
