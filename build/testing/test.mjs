// `npm test`: everything that must hold. Every stage runs even when an earlier one failed, so that one run tells all. The last
// line is `N passed, N failed`.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { constants, freemem, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { installIfNeeded } from '../starting/install.mjs';
import { playwrightOutcome, vitestOutcome } from './test-outcomes.mjs';
import { root } from '../root.mjs';

installIfNeeded(root);
const results = join(root, 'test-results');
rmSync(results, { recursive: true, force: true });
mkdirSync(results, { recursive: true });
const bin = (name) => join(root, 'node_modules/.bin', process.platform === 'win32' ? `${name}.cmd` : name);

/** Clusters, profiles of browsers and all else that tests leave lies here, and goes with it. */
const files = mkdtempSync(join(isMemoryRoomy() ? '/dev/shm' : tmpdir(), 'hw-'));
process.on('exit', () => rmSync(files, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(130));

/** On a disk each sync waits for it, and a cluster makes and removes hundreds of directories. Linux only. */
function isMemoryRoomy() {
  const enough = 8 * 2 ** 30;
  if (!existsSync('/dev/shm') || freemem() < enough) return false;
  const { bavail, bsize } = statfsSync('/dev/shm');
  // Some tests write programs.
  const isExecutable = !/ \/dev\/shm \S+ \S*noexec/.test(readFileSync('/proc/mounts', 'utf8'));
  return bavail * bsize > enough && isExecutable;
}

/** With their causes they fit into the end of the output that CI keeps. */
const namedFailuresMax = 12;
let passed = 0;
const failures = [];

/**
 * With `print` the output is handed to it in pieces instead of going where ours goes. `isPatient`: it takes the time that
 * others leave.
 */
function run(command, args, { env = {}, print, isPatient = false } = {}) {
  return new Promise((resolve) => {
    const output = print === undefined ? 'inherit' : 'pipe';
    const child = spawn(command, args, {
      cwd: root,
      stdio: ['ignore', output, output],
      env: { ...process.env, TMPDIR: files, PWTEST_CACHE_DIR: join(root, 'node_modules/.cache/playwright'), ...env },
      shell: process.platform === 'win32',
    });
    // Before it starts processes of its own: they take after it.
    if (isPatient && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
    child.stdout?.on('data', print);
    child.stderr?.on('data', print);
    child.on('error', () => resolve(127));
    child.on('close', (code) => resolve(code ?? 1));
  });
}

function note(ok, name) {
  if (ok) passed += 1;
  else failures.push({ name, cause: [] });
}

/** A stage that either holds or not: counts as one test. Several may run at once: each is told of when it is over. */
async function check(name, command, args) {
  const output = [];
  const code = await run(command, args, { isPatient: true, print: (part) => output.push(part) });
  console.log(`\n── ${name}\n${Buffer.concat(output).toString().trimEnd()}`);
  note(code === 0, name);
}

/** A stage with a report of its own tests; a crash without a report is one failure. A patient one is told of at its end. */
async function suite(name, command, args, reportFile, outcomeOf, { env, isPatient = false } = {}) {
  const output = [];
  if (!isPatient) console.log(`\n── ${name}`);
  const code = await run(command, args, isPatient ? { env, isPatient, print: (part) => output.push(part) } : { env });
  if (isPatient) console.log(`\n── ${name}\n${Buffer.concat(output).toString().trimEnd()}`);
  if (!existsSync(reportFile)) return note(false, `${name}: no report`);
  const outcome = outcomeOf(JSON.parse(readFileSync(reportFile, 'utf8')), root);
  passed += outcome.passed;
  failures.push(...outcome.failures);
  if (outcome.failures.length > 0) return;
  if (code !== 0) note(false, `${name}: exit code ${code}`);
  if (outcome.passed === 0) note(false, `${name}: no test ran`);
}

const vitest = async (name, reportName, options, how) => {
  const report = join(results, `${reportName}.json`);
  await suite(
    name,
    bin('vitest'),
    ['run', ...options, '--reporter=default', '--reporter=json', `--outputFile.json=${report}`],
    report,
    vitestOutcome,
    how,
  );
};

const playwright = async (name, reportName, options) => {
  const report = join(results, `${reportName}.json`);
  await suite(
    name,
    bin('playwright'),
    ['test', ...options, `--output=${join(results, reportName)}`, '--reporter=line,json'],
    report,
    playwrightOutcome,
    { env: { PLAYWRIGHT_JSON_OUTPUT_NAME: report } },
  );
};

const only = process.argv.slice(2);
/** The halves of the stage `pages`: on a made-up cluster, and on real ones. */
const halves = { page: ['--project=page'], browser: ['--project=browser', '--project=electron*'] };
const isWanted = (name) =>
  only.length === 0 || only.includes(name) || (name === 'pages' && only.some((each) => each in halves));
const stages = {
  format: () => check('formatting (prettier)', bin('prettier'), ['--check', '--cache', '--log-level=warn', '.']),
  // TypeScript 7: the same rules in a tenth of the time. What reads its API (lint) has TypeScript 6.
  types: () => check('types (tsc)', process.execPath, ['node_modules/@typescript/native/bin/tsc', '-p', '.']),
  // It writes what it makes of Svelte files to .svelte-check, for TypeScript 7 to read.
  'renderer-types': () =>
    check('types of the renderer (svelte-check)', bin('svelte-check'), [
      '--tsgo',
      '--tsconfig',
      'renderer/tsconfig.json',
      '--fail-on-warnings',
    ]),
  lint: async () => {
    await check('lint (oxlint)', bin('oxlint'), []);
    await check('lint of Svelte files', process.execPath, ['build/testing/lint-svelte.mjs']);
  },
  imports: () =>
    check('who may import whom (dependency-cruiser)', bin('depcruise'), [
      '--config',
      'build/testing/dependency-rules.cjs',
      'main',
      'app',
      'renderer',
    ]),
  unused: () => check('dead code (knip)', bin('knip'), []),
  build: () => check('build', process.execPath, ['build/building/build.mjs']),
  // By itself vitest leaves one core to others.
  unit: () =>
    vitest('unit and data-driven tests', 'unit', [
      ...['--project', 'unit', '--exclude', 'tests/simulation/**', '--maxWorkers=100%'],
    ]),
  renderer: () => vitest('renderer tests', 'renderer', ['--project', 'renderer', '--maxWorkers=100%']),
  // Three clusters at once: they wait more than they work.
  processes: () =>
    vitest('real processes', 'processes', ['--project', 'processes', '--fileParallelism', '--maxWorkers=3']),
  simulation: () =>
    vitest('simulated clusters', 'simulation', ['--project', 'unit', 'tests/simulation/', '--maxWorkers=100%'], {
      isPatient: true,
    }),
  // In one go: reading what the tests import takes as long as several of them.
  pages: () => {
    const projects = Object.entries(halves).flatMap(([name, half]) => (isWanted(name) ? half : []));
    return playwright('the app in a browser', 'pages', [...projects, '--workers=2']);
  },
};

/**
 * One after another; what stands in rows runs beside each other. Real clusters wait more than they work: what has no clock, or
 * another one than ours, makes do with the time in which they wait.
 */
const steps = [
  [['build'], ['types', 'renderer-types']],
  [['unit', 'renderer']],
  [
    ['processes', 'pages'],
    ['lint', 'format', 'imports', 'unused', 'simulation'],
  ],
];
const took = [];
const inOrder = async (names) => {
  for (const name of names.filter(isWanted)) {
    const startMs = performance.now();
    await stages[name]();
    took.push(`${name} ${((performance.now() - startMs) / 1000).toFixed(0)} s`);
  }
};
for (const rows of steps) await Promise.all(rows.map(inOrder));
console.log(`\ntook: ${took.join(', ')}`);
if (failures.length > 0) console.log('\nfailed:');
for (const { name, cause } of failures.slice(0, namedFailuresMax))
  console.log([`  ${name}`, ...cause].join('\n      '));
if (failures.length > namedFailuresMax) console.log(`  and ${failures.length - namedFailuresMax} more`);
console.log(`\n${passed} passed, ${failures.length} failed`);
process.exit(failures.length === 0 ? 0 : 1);
