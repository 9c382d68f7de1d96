// The script behind action.yml. It builds Highwater if necessary, starts a cluster that outlives the step, and passes
// the cluster's addresses to later steps. The runner stops the cluster when the job ends.
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync, closeSync, existsSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { splitActionOptions } from './action-options.mjs';
import { checkNodeVersion } from '../starting/install.mjs';
import { root } from '../root.mjs';

const cli = join(root, 'dist/cli/main.js');
const pollIntervalMs = 50;

const versionProblem = checkNodeVersion();
if (versionProblem !== null) {
  console.error(`${versionProblem} Run actions/setup-node before this step.`);
  process.exit(1);
}

if (!existsSync(cli)) {
  const env = { ...process.env, npm_lifecycle_event: 'prepack' };
  const build = spawnSync(process.execPath, [join(root, 'build/releasing/prepare-package.mjs')], {
    stdio: 'inherit',
    env,
  });
  if (build.status !== 0) process.exit(build.status ?? 1);
}

// Send the cluster's output to files, because a pipe would close when this workflow step ends.
const folder = mkdtempSync(join(tmpdir(), 'highwater-action-'));
const [output, errors] = ['ready.json', 'errors.log'].map((name) => join(folder, name));
const files = [openSync(output, 'w'), openSync(errors, 'w')];
const file = process.env.HIGHWATER_FILE ? [`--file=${process.env.HIGHWATER_FILE}`] : [];
const options = splitActionOptions(process.env.HIGHWATER_OPTIONS ?? '');
const args = [cli, 'up', '--json', '--ephemeral', ...file, ...options];
const cluster = spawn(process.execPath, args, { stdio: ['ignore', ...files], detached: true });
files.forEach(closeSync);
cluster.unref();
let hasExited = false;
cluster.on('exit', () => (hasExited = true));

let line = '';
while (!line.endsWith('\n') && !hasExited) {
  await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  line = readFileSync(output, 'utf8');
}
const ready = line === '' ? {} : JSON.parse(line);
if (ready.bootstrap === undefined) {
  console.error(readFileSync(errors, 'utf8'));
  process.exit(1);
}
/** Appends `name=value` lines to the file named by one of GitHub's environment variables. */
const appendToGithubFile = (variable, text) =>
  process.env[variable] && appendFileSync(process.env[variable], `${text}\n`);
appendToGithubFile('GITHUB_OUTPUT', `bootstrap=${ready.bootstrap}\njson=${JSON.stringify(ready)}`);
appendToGithubFile('GITHUB_OUTPUT', `schema-registry-url=${ready.schemaRegistryUrl ?? ''}`);
appendToGithubFile('GITHUB_ENV', `KAFKA_BOOTSTRAP_SERVERS=${ready.bootstrap}`);
for (const warning of ready.project?.warnings ?? []) console.error(`highwater: ${warning}`);
console.log(`Kafka clients connect to ${ready.bootstrap}`);
