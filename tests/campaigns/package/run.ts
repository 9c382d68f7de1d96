// `npm run campaign -- package` tests three ways to install the last commit: a tarball packed from a fresh clone, the
// single executable, and a git URL. It needs git and npm's registry or cache. Add `-- --node PATH`, once or several
// times, to also run the installed package on other versions of Node.

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import {
  checkoutRoot,
  typeCheckProject,
  createProject,
  leaderCrashDrillArguments,
  extractDrillSummary,
  buildCommandEnvironment,
  installPackage,
  moduleResolutions,
  packTarball,
  runCommand,
} from '../../package/consumer.ts';

const { values } = parseArgs({ options: { node: { type: 'string', multiple: true } } });
const nodes = [process.execPath, ...(values.node ?? []).map((path) => resolve(path))];
const repository = pathToFileURL(resolve(checkoutRoot)).href;
const folder = mkdtempSync(join(tmpdir(), 'highwater-package-'));
let passed = 0;
const failures: string[] = [];

async function check(name: string, work: () => Promise<string | void>): Promise<void> {
  const startMs = performance.now();
  const elapsed = () => `${((performance.now() - startMs) / 1000).toFixed(1)} s`;
  try {
    const result = await work();
    passed += 1;
    console.log(`✓ ${name}${result ? `: ${result}` : ''} (${elapsed()})`);
  } catch (error) {
    failures.push(name);
    console.log(`✗ ${name} (${elapsed()})\n${String(error)}`);
  }
}

/**
 * Starts the installed CLI with `args`, and waits until its output matches `pattern`. Then passes the text of the
 * pattern's first capture group to `use`, and stops the CLI afterwards.
 */
async function whileRunning(
  cwd: string,
  node: string,
  args: readonly string[],
  pattern: RegExp,
  use: (found: string) => string | Promise<string>,
): Promise<string> {
  const child = spawn(node, [join(cwd, 'node_modules/highwater/dist/cli/main.js'), ...args], {
    cwd,
    env: buildCommandEnvironment(cwd, node),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = new Promise<number | null>((resolve) => child.on('exit', resolve));
  try {
    const found = await new Promise<string>((resolve, reject) => {
      let output = '';
      child.stdout.on('data', (part: Buffer) => {
        output += part.toString();
        const match = pattern.exec(output);
        if (match !== null) resolve(match[1] ?? match[0]);
      });
      void exited.then((code) => reject(new Error(`exited with code ${code}: ${output}`)));
    });
    return await use(found);
  } finally {
    child.kill('SIGTERM');
    const code = await exited;
    if (code !== 0) failures.push(`${args.join(' ')} exited with code ${code}`);
  }
}

async function useInstalledPackage(project: string, node: string): Promise<void> {
  const nodeLabel = `Node ${await runCommand(project, node, ['--version'])}`;
  const highwater = (args: readonly string[]) => runCommand(project, 'npx', ['--no', 'highwater', ...args], node);
  await check(`${nodeLabel}: npx highwater version`, () => highwater(['version']));
  await check(`${nodeLabel}: highwater up`, () =>
    whileRunning(project, node, ['up', '--json', '--ephemeral', '--port', '0'], /^(\{.*\})\n/m, (line) => {
      const { readyMs, brokers } = JSON.parse(line) as { readyMs: number; brokers: unknown[] };
      return `${brokers.length} brokers in ${readyMs} ms`;
    }),
  );
  const appArguments = ['app', '--no-open', '--ephemeral', '--port', '0', '--cluster-port', '0'];
  await check(`${nodeLabel}: highwater app`, () =>
    whileRunning(project, node, appArguments, /Highwater is at (http\S+)/, async (url) => {
      const page = await fetch(url);
      const text = await page.text();
      if (!page.ok || !text.includes('<title>Highwater')) throw new Error(`no page: ${page.status} ${text}`);
      return 'the page is served';
    }),
  );
  await check(`${nodeLabel}: highwater drill run`, async () =>
    extractDrillSummary(await highwater(leaderCrashDrillArguments)),
  );
  await check(`${nodeLabel}: startCluster() by import`, () => runCommand(project, node, ['import.mjs'], node));
  await check(`${nodeLabel}: startCluster() by require`, () => runCommand(project, node, ['require.cjs'], node));
}

/** Drills a copy of the example project with the installed command, which must find its one defect. */
async function drillExample(project: string): Promise<string> {
  cpSync(join(checkoutRoot, 'docs/examples/shop'), join(project, 'shop'), { recursive: true });
  const command = join(project, 'node_modules/highwater/dist/cli/main.js');
  const args = [command, 'drill', 'services', '--file', 'shop/highwater.yaml', '--json'];
  const env = buildCommandEnvironment(project, process.execPath);
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: project, env, encoding: 'utf8' });
  const { services } = JSON.parse(stdout) as { services: { name: string; verdict: string }[] };
  const verdicts = services.map(({ name, verdict }) => `${name} ${verdict}`).join(', ');
  if (status !== 1 || verdicts !== 'billing failed, shipping passed')
    throw new Error(`exit code ${status}: ${verdicts}`);
  return verdicts;
}

async function checkInstall(name: string, source: string, nodesToUse: readonly string[]): Promise<void> {
  const project = createProject(join(folder, name));
  await check(`npm install from ${name}`, () => installPackage(project, source));
  for (const node of nodesToUse) await useInstalledPackage(project, node);
  await check('highwater drill services on the example', () => drillExample(project));
  // The suite checks the declarations with TypeScript 7, but many users still have version 6.
  await check('npm install typescript@6', () => installPackage(project, 'typescript@6'));
  for (const resolution of moduleResolutions)
    await check(`types under ${resolution}`, () => typeCheckProject(project, resolution, project));
}

async function checkSingleExecutable(clone: string): Promise<string> {
  await runCommand(clone, process.execPath, ['build/releasing/binary.mjs', '--built']);
  const binary = join(clone, 'release', `highwater-${process.platform}-${process.arch}`);
  const env = { PATH: join(folder, 'nothing'), HOME: folder };
  const output = execFileSync(binary, leaderCrashDrillArguments, { env, encoding: 'utf8' });
  const programs = join(folder, '.highwater/program');
  for (const name of ['LICENSE', 'NOTICE']) {
    const file = join(programs, readdirSync(programs)[0] ?? '', name);
    if (!readFileSync(file, 'utf8').includes('Apache License')) throw new Error(`${file} does not name the license`);
  }
  return extractDrillSummary(output);
}

try {
  const clone = join(folder, 'clone');
  let tarball = '';
  await check('git clone into an empty folder', () =>
    runCommand(folder, 'git', ['clone', '-q', '--depth=1', repository, clone]),
  );
  await check('npm pack', async () => {
    const { path, bytes, files } = await packTarball(clone);
    tarball = path;
    return `${(bytes / 1e6).toFixed(2)} MB, ${files.length} files`;
  });
  if (tarball !== '') await checkInstall('tarball', tarball, nodes);
  await check('npm run binary: a drill without Node on the path', () => checkSingleExecutable(clone));
  await checkInstall('git', `git+${repository}`, [process.execPath]);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
if (failures.length > 0) console.log(`\nfailed:\n${failures.map((each) => `  ${each}`).join('\n')}`);
console.log(`\n${passed} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;
