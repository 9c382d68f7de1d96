// Runs `highwater probe` or `highwater drill run`, and checks that the verdict is correct for the sample service, which
// may have a known bug. A probe injects faults into the service, and a drill run replays a saved failure scenario.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, readlinkSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parse, stringify } from 'yaml';
import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
import type { ProbeReport } from '../../../main/contract/probe-views.ts';
import { ProbePrinter } from '../../../main/probe/report-text.ts';
import { cliPath } from '../../support/cluster.ts';
import { findFreePort } from './postgres.ts';
import {
  explainWrongVerdict,
  type ServiceTestOutcome,
  type ServiceTestRun,
  type ServiceTestVerdict,
} from './results.ts';
import { fixedPortPlaceholder, type ProbedService } from './services.ts';

export type ProbedServiceSetup = {
  readonly service: ProbedService;
  readonly command: readonly string[];
  /** The working directory for every test run of this sample service. It also holds each run's output files. */
  readonly directory: string;
  /**
   * The environment variables, such as PGDATABASE, that point the program under test at its PostgreSQL database. Empty
   * if it uses none.
   */
  readonly env: Readonly<Record<string, string>>;
};

type Finished = {
  readonly verdict: ServiceTestVerdict;
  readonly stdout: string;
  readonly stderr: string;
  readonly survivors: number;
};
type SavedDrill = { programs: Record<string, { command: readonly string[]; env?: Record<string, string> }> };

const verdictsByExitCode: Readonly<Record<number, ServiceTestVerdict>> = { 0: 'passed', 1: 'broken', 3: 'undecided' };
/** A `highwater` command that runs longer than this is killed. */
const runMsMax = 60 * 60_000;
const exitGraceMs = 10_000;

const nameOf = ({ kind, isLoaded, number }: ServiceTestRun): string =>
  `${kind}-${isLoaded ? 'loaded' : 'idle'}-${number}`;
const fileOf = ({ directory }: ProbedServiceSetup, run: ServiceTestRun, extension: string): string =>
  join(directory, `${nameOf(run)}.${extension}`);

/**
 * Returns the path of the YAML failure scenario that `highwater probe --save` wrote in the given run, or null if there
 * is none.
 */
export function findSavedDrill(prepared: ProbedServiceSetup, probe: ServiceTestRun): string | null {
  const file = fileOf(prepared, probe, 'yaml');
  return existsSync(file) ? file : null;
}

export async function runProbe(
  prepared: ProbedServiceSetup,
  run: ServiceTestRun,
  duration: string | undefined,
  signal: AbortSignal,
): Promise<ServiceTestOutcome> {
  const { service, command } = prepared;
  const port = String(await findFreePort());
  const env = Object.entries(service.env ?? {}).flatMap(([name, value]) => [
    '--env',
    `${name}=${value.replace(fixedPortPlaceholder, port)}`,
  ]);
  const limit = duration === undefined ? [] : ['--for', duration];
  const options = [...service.options, ...env, ...limit, '--save', fileOf(prepared, run, 'yaml'), '--json'];
  const startedWallMs = Date.now();
  const { verdict, stdout, stderr, survivors } = await runHighwater(
    prepared,
    nameOf(run),
    ['probe', ...options, '--', ...command],
    signal,
  );
  if (verdict === 'error')
    return { verdict, detail: firstLine(stderr), wrong: explainWrongVerdict(service.truth, verdict) };
  const report = JSON.parse(stdout) as ProbeReport & { readonly undecided?: string };
  const causes = report.findings.map(({ cause }) => cause);
  const isBroken = verdict === 'broken';
  const problems = [
    explainWrongVerdict(service.truth, verdict),
    isBroken && causes.length === 0 ? 'called broken without a finding' : null,
    survivors === 0 ? null : `${survivors} processes survived the probe`,
    isBroken && service.cause !== undefined && !causes.includes(service.cause)
      ? `the cause ${service.cause} was not found`
      : null,
    service.prints?.test(stdout + stderr) === false ? `the output lacks ${service.prints.source}` : null,
  ];
  const reason = isBroken ? causes.join(', ') : (report.failure ?? report.undecided ?? '');
  const problem = problems.find((each) => each !== null) ?? null;
  return {
    verdict,
    detail: `${report.moments.length} moments${reason === '' ? '' : `; ${firstLine(reason)}`}`,
    wrong: problem,
    ...(isBroken ? { explanation: measureExplanation(report, startedWallMs) } : {}),
  };
}

/** Prints a report as the command does without `--json`, and measures when the first finding appears. */
function measureExplanation(report: ProbeReport, startedWallMs: number): { seconds: number; lines: number } {
  const { moments, findings } = report;
  const output: string[] = [];
  const printer = new ProbePrinter((text) => output.push(text), { foldsRows: report.only === undefined });
  for (const [index, result] of moments.entries()) {
    printer.printResult(result);
    printer.printFindings(
      findings.filter((finding) => finding.moments.includes(index)),
      moments,
    );
  }
  printer.printReport(report);
  const first = Math.min(...findings.flatMap((finding) => finding.moments));
  const laterMs = moments.reduce((sum, { elapsedMs }, index) => sum + (index > first ? elapsedMs : 0), 0);
  const explainedWallMs = report.startedWallMs + report.elapsedMs - laterMs;
  return { seconds: Math.ceil((explainedWallMs - startedWallMs) / 1000), lines: output.join('\n').split('\n').length };
}

/**
 * Replays the drill (failure scenario) that is stored in the file `saved`. If `fixed` is null, the drill must reproduce
 * the sample service's bug. Otherwise the drill runs against `fixed`, a version of the service without the bug, and
 * must pass.
 */
export async function runDrill(
  prepared: ProbedServiceSetup,
  run: ServiceTestRun,
  saved: string,
  fixed: Pick<ProbedServiceSetup, 'service' | 'command'> | null,
  signal: AbortSignal,
): Promise<ServiceTestOutcome> {
  const file = fixed === null ? saved : join(prepared.directory, 'fixed.yaml');
  if (fixed !== null) {
    const drill = parse(readFileSync(saved, 'utf8')) as SavedDrill;
    for (const program of Object.values(drill.programs)) {
      program.command = fixed.command;
      program.env = { ...program.env, ...fixed.service.env };
    }
    writeFileSync(file, stringify(drill));
  }
  // A saved drill has only the names of the program's variables.
  const port = String(await findFreePort());
  const values = Object.entries(prepared.service.env ?? {}).map(
    ([name, value]) => [name, value.replace(fixedPortPlaceholder, port)] as const,
  );
  const setup = { ...prepared, env: { ...prepared.env, ...Object.fromEntries(values) } };
  const finished = await runHighwater(setup, nameOf(run), ['drill', 'run', file, '--json'], signal);
  const { survivors } = finished;
  // Exit code 1 means either that the drill found a bug or that it could not finish. In the second case the report has
  // a `failure`, and the run must not count as having reproduced the bug.
  const failure =
    finished.verdict === 'error'
      ? finished.stderr
      : (JSON.parse(finished.stdout) as { verdict: DrillVerdict | null }).verdict?.failure;
  const verdict = finished.verdict === 'broken' && typeof failure === 'string' ? 'undecided' : finished.verdict;
  const expected = fixed === null ? 'broken' : 'passed';
  const problem =
    verdict !== expected
      ? `expected ${expected}, but was ${verdict}`
      : survivors > 0
        ? `${survivors} processes survived the drill`
        : null;
  return { verdict, detail: firstLine(failure ?? ''), wrong: problem };
}

export const firstLine = (text: string): string => text.trim().split('\n')[0] ?? '';

/** Runs the CLI in the service's directory, and stores its output there, in files that are named after `outputName`. */
export async function runHighwater(
  prepared: Pick<ProbedServiceSetup, 'directory' | 'env'>,
  outputName: string,
  args: readonly string[],
  signal: AbortSignal,
): Promise<Finished> {
  const earlier = listProcessesIn(prepared.directory);
  const child = spawn(process.execPath, [cliPath, ...args], {
    cwd: prepared.directory,
    env: { ...process.env, PYTHONDONTWRITEBYTECODE: '1', ...prepared.env },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: runMsMax,
    killSignal: 'SIGKILL',
  });
  const stop = (): void => void child.kill('SIGTERM');
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  await once(child, 'close');
  signal.removeEventListener('abort', stop);
  writeFileSync(join(prepared.directory, `${outputName}.json`), stdout);
  writeFileSync(join(prepared.directory, `${outputName}.log`), stderr);
  // Derive the verdict from the exit code only if the command printed a JSON report, because Node also exits with code
  // 1 after a crash.
  const verdict = stdout.startsWith('{') ? verdictsByExitCode[child.exitCode ?? -1] : undefined;
  return { verdict: verdict ?? 'error', stdout, stderr, survivors: await countSurvivors(prepared.directory, earlier) };
}

/**
 * Counts the leftover processes whose working directory is `directory`, after giving them time to exit. The pids in
 * `earlier` existed before the run and are ignored. Always returns 0 on systems other than Linux.
 */
async function countSurvivors(directory: string, earlier: readonly string[]): Promise<number> {
  const count = (): number => listProcessesIn(directory).filter((pid) => !earlier.includes(pid)).length;
  const deadlineMs = performance.now() + exitGraceMs;
  while (count() > 0 && performance.now() < deadlineMs) await pause(200);
  return count();
}

function listProcessesIn(directory: string): string[] {
  const realDirectory = realpathSync(directory);
  const entries = process.platform === 'linux' ? readdirSync('/proc') : [];
  return entries.filter((pid) => /^\d+$/.test(pid) && directoryOf(pid) === realDirectory);
}

function directoryOf(pid: string): string | null {
  try {
    return readlinkSync(`/proc/${pid}/cwd`);
  } catch {
    // The process has exited, or belongs to another user.
    return null;
  }
}
