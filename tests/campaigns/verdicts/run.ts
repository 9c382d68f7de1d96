// `npm run campaign -- verdicts` drills 30 services in six libraries, and compares each verdict with the truth in
// truths.ts and with an independent audit. It exits with 1 if a harmful service passed or a healthy one failed, and
// with 2 if a service got no verdict. It needs a build of Highwater, Maven, Python 3 and Go.
//
//   --project N      drills project 1, 2 or 3 (default: all three, one after another)
//   --only NAME,…    drills these services in one project
//   --healthy        drills the 15 healthy services in one project
//   --decided        adds the keys that should decide the services that may rightly be undecided
//   --saturate       keeps all cores busy meanwhile
//   --smoke          replaces the drill with a deploy, three kills and three failures of brokers, and only audits
//   --port PORT      the client port of the first broker (default: free ports)
//   --keep DIR       keeps the project, its logs and the drill in DIR, which must be new or empty, and the cluster in
//                    DIR/data. With several projects, each gets a folder in DIR.
//   --record NAME    saves the drill's history with the truths as test data, in recorded-histories/NAME.json.gz
//   --cache DIR      holds the built programs
//   -- OPTION…       passes further options to `highwater drill services`

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import { abortOnSignals, parseIntegerOption } from '../probe/campaign-setup.ts';
import { auditService, type TopicRecord } from './audit.ts';
import { buildPrograms } from './programs.ts';
import { listTopics, writeProjectFile } from './project-file.ts';
import { recordHistory } from './record-history.ts';
import { formatOutcomes, isWrong, type Outcome, type Verdict } from './table.ts';
import { services, type JudgingKeys, type Service } from './truths.ts';

const { values, positionals: drillOptions } = parseArgs({
  allowPositionals: true,
  options: {
    project: { type: 'string' },
    only: { type: 'string' },
    healthy: { type: 'boolean', default: false },
    decided: { type: 'boolean', default: false },
    saturate: { type: 'boolean', default: false },
    smoke: { type: 'boolean', default: false },
    port: { type: 'string' },
    keep: { type: 'string' },
    record: { type: 'string' },
    cache: { type: 'string', default: join(tmpdir(), 'highwater-clients') },
  },
});
const cli = join(import.meta.dirname, '../../../dist/cli/main.js');
const port = values.port === undefined ? [] : ['--port', String(parseIntegerOption('port', values.port, 1024))];
const projects = selectProjects();
if (values.record !== undefined && projects.length > 1) throw new Error('--record needs one project.');
const programs = await buildPrograms(resolve(values.cache));
const root = values.keep === undefined ? mkdtempSync(join(tmpdir(), 'highwater-verdicts-')) : resolve(values.keep);
mkdirSync(root, { recursive: true });
if (readdirSync(root).length > 0) throw new Error(`--keep needs a new or empty directory, but ${root} has files.`);
const { signal } = abortOnSignals(1);

const outcomes: Outcome[] = [];
try {
  for (const [index, selected] of projects.entries()) {
    if (signal.aborted) break;
    outcomes.push(...(await runProject(selected, projects.length > 1 ? join(root, `project-${index + 1}`) : root)));
  }
} finally {
  if (outcomes.length > 0) console.log(formatOutcomes(outcomes));
  if (values.keep === undefined) rmSync(root, { recursive: true, force: true });
}
if (outcomes.some(isWrong)) process.exitCode = 1;
else if (signal.aborted || (!values.smoke && outcomes.some(({ stated }) => stated === undefined))) process.exitCode = 2;

function selectProjects(): Service[][] {
  const names = values.only?.split(',');
  const unknown = names?.find((name) => !services.some((service) => service.name === name));
  if (unknown !== undefined) throw new Error(`--only names no service of this campaign: "${unknown}"`);
  const chosen = services.filter(
    ({ name, project, truth }) =>
      (names?.includes(name) ?? true) &&
      (values.project === undefined || values.project === String(project)) &&
      (!values.healthy || truth === 'healthy'),
  );
  if (chosen.length === 0) throw new Error('No service matches these options. The projects are 1, 2 and 3.');
  if (names === undefined && !values.healthy) return [...Map.groupBy(chosen, ({ project }) => project).values()];
  return [services.filter((each) => chosen.includes(each) || chosen.some(({ partner }) => partner === each.name))];
}

function selectKeys({ declared, decidedBy }: Service): JudgingKeys {
  return values.smoke ? {} : { ...declared, ...(values.decided ? decidedBy : {}) };
}

async function runProject(selected: readonly Service[], directory: string): Promise<Outcome[]> {
  mkdirSync(directory, { recursive: true });
  const file = writeProjectFile(directory, selected, programs, selectKeys);
  // The cluster always gets a data directory, because the audit starts it again to read the topics.
  const cluster = ['--data', join(directory, 'data'), ...port];
  const names = selected.map(({ name }) => name);
  const disturb = [process.execPath, join(import.meta.dirname, 'disturb.ts'), directory];
  const command = values.smoke
    ? ['run', '--file', file, '--services', '--quick-rejoin', ...cluster, '--', ...disturb, ...names]
    : ['drill', 'services', '--file', file, '--json', '--copies', ...cluster, ...drillOptions];

  const began = performance.now();
  const spinners = Array.from(
    { length: values.saturate ? availableParallelism() : 0 },
    () => new Worker('for (;;);', { eval: true }),
  );
  const { code, output } = await runHighwater(command, process.cwd()).finally(() =>
    Promise.all(spinners.map((spinner) => spinner.terminate())),
  );
  console.log(`Highwater exited with ${code} after ${Math.round((performance.now() - began) / 1000)} s.`);
  if (values.smoke && code !== 0) process.exitCode = 2;
  if (!values.smoke) writeFileSync(join(directory, 'drill.json'), output);
  if (values.record !== undefined) recordHistory(values.record, join(directory, 'data'));
  const verdicts = output.startsWith('{') ? (JSON.parse(output) as { services?: Verdict[] }).services : undefined;

  const records = signal.aborted ? undefined : await readTopics(listTopics(selected), cluster, directory);
  return selected.map((service) => ({
    service,
    audit: records && auditService(service, directory, records),
    stated: verdicts?.find(({ name }) => name === service.name),
  }));
}

/** Returns undefined if the topics cannot be read, so that the verdicts are still printed. */
async function readTopics(
  topics: readonly string[],
  cluster: readonly string[],
  directory: string,
): Promise<TopicRecord[] | undefined> {
  const { code } = await runHighwater(['run', ...cluster, '--', programs.go, 'dump', ...topics], directory);
  if (code !== 0) return undefined;
  const lines = readFileSync(join(directory, 'records.jsonl'), 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as TopicRecord);
}

/** Waits for the command even after a signal, because it has a cluster and services to stop. */
async function runHighwater(args: readonly string[], cwd: string): Promise<{ code: number | null; output: string }> {
  const child = spawn(process.execPath, [cli, ...args], { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  const stop = (): void => void child.kill();
  signal.addEventListener('abort', stop);
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  signal.removeEventListener('abort', stop);
  return { code: child.exitCode, output };
}
