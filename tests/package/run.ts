// `npm run package-check`: the npm package as its users get it. Clones the last commit into an empty folder, packs it there,
// installs the package in a project elsewhere and does the main jobs, then the same from a git URL. Needs git, and npm's
// registry or cache. `-- --node PATH…` runs the installed package on further versions of Node.

import { execFileSync, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const packedBytesMax = 2.5e6;
const { values } = parseArgs({ options: { node: { type: 'string', multiple: true } } });
const nodes = [process.execPath, ...(values.node ?? []).map((path) => resolve(path))];
const checkout = process.cwd();
const folder = mkdtempSync(join(tmpdir(), 'highwater-package-'));
let passed = 0;
const failures: string[] = [];

async function check(name: string, work: () => string | void | Promise<string | void>): Promise<void> {
  const beganMs = performance.now();
  try {
    const found = await work();
    passed += 1;
    console.log(`✓ ${name}${found === undefined ? '' : `: ${found}`} (${seconds(beganMs)})`);
  } catch (error) {
    failures.push(name);
    const { stderr, stdout } = error as { stderr?: string; stdout?: string };
    console.log(`✗ ${name} (${seconds(beganMs)})\n${String(error)}\n${stdout ?? ''}${stderr ?? ''}`);
  }
}

const seconds = (sinceMs: number) => `${((performance.now() - sinceMs) / 1000).toFixed(1)} s`;

/** The environment of somebody who has nothing to do with this checkout. */
function environment(node = process.execPath): NodeJS.ProcessEnv {
  const own = Object.entries(process.env).filter(([name]) => !/^npm_|^NODE_PATH$|^INIT_CWD$/i.test(name));
  return {
    ...Object.fromEntries(own),
    PATH: `${dirname(node)}${delimiter}${process.env['PATH'] ?? ''}`,
    HIGHWATER_HOME: join(folder, 'home'),
  };
}

function run(cwd: string, command: string, args: readonly string[], node?: string): string {
  return execFileSync(command, args, { cwd, env: environment(node), encoding: 'utf8', stdio: 'pipe' });
}

/** An empty project with the programs of `project/` in it. */
function project(name: string): string {
  const path = join(folder, name);
  mkdirSync(path);
  cpSync(join(checkout, 'tests/package/project'), path, { recursive: true });
  writeFileSync(join(path, 'package.json'), JSON.stringify({ name: 'some-service', version: '1.0.0', private: true }));
  return path;
}

/** Starts a command that stays, hands its first output that matches to `use`, and ends it in order. */
async function whileRunning(
  cwd: string,
  node: string,
  args: readonly string[],
  pattern: RegExp,
  use: (found: string) => string | Promise<string>,
): Promise<string> {
  const child = spawn(node, [join(cwd, 'node_modules/highwater/dist/cli/main.js'), ...args], {
    cwd,
    env: environment(node),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise<number | null>((end) => child.on('exit', end));
  try {
    const found = await new Promise<string>((take, fail) => {
      let output = '';
      child.stdout.on('data', (part: Buffer) => {
        output += part.toString();
        const match = pattern.exec(output);
        if (match !== null) take(match[1] ?? match[0]);
      });
      void ended.then((code) => fail(new Error(`ended with ${code}: ${output}`)));
    });
    return await use(found);
  } finally {
    child.kill('SIGTERM');
    const code = await ended;
    if (code !== 0) failures.push(`${args.join(' ')} ended with ${code}`);
  }
}

async function mainJobs(path: string, node: string): Promise<void> {
  const version = run(path, node, ['--version']).trim();
  const on = `Node ${version}`;
  await check(`${on}: npx highwater version`, () => run(path, 'npx', ['--no', 'highwater', 'version'], node).trim());
  await check(`${on}: highwater up`, () =>
    whileRunning(path, node, ['up', '--json', '--ephemeral', '--port', '0'], /^(\{.*\})\n/m, (line) => {
      const { readyMs, brokers } = JSON.parse(line) as { readyMs: number; brokers: unknown[] };
      return `${brokers.length} brokers in ${readyMs} ms`;
    }),
  );
  await check(`${on}: highwater app`, () =>
    whileRunning(
      path,
      node,
      ['app', '--no-open', '--ephemeral', '--cluster-port', '0'],
      /Highwater is at (http\S+)/,
      async (url) => {
        const page = await fetch(url);
        const text = await page.text();
        if (!page.ok || !text.includes('<title>Highwater')) throw new Error(`no page: ${page.status} ${text}`);
        return 'the page is there';
      },
    ),
  );
  await check(`${on}: highwater drill run`, () => {
    const args = ['--no', 'highwater', 'drill', 'run', 'leader-crash', '--json'];
    const { verdict } = JSON.parse(run(path, 'npx', args, node)) as { verdict: { passed: boolean; summary: string } };
    if (!verdict.passed) throw new Error(verdict.summary);
    return verdict.summary;
  });
  await check(`${on}: startCluster() by import`, () => run(path, node, ['import.mjs'], node).trim());
  await check(`${on}: startCluster() by require`, () => run(path, node, ['require.cjs'], node).trim());
}

async function installed(path: string, what: string): Promise<void> {
  await check(`npm install ${what.startsWith('git') ? 'git+file://…' : 'highwater.tgz'}`, () => {
    run(path, 'npm', ['install', '--no-audit', '--no-fund', what]);
    const tree = JSON.parse(readFileSync(join(path, 'package-lock.json'), 'utf8')) as { packages: object };
    const names = Object.keys(tree.packages).map((each) => each.replace(/^.*node_modules\//, ''));
    const bundled = ['valibot', 'ws', 'yaml', 'snappyjs', 'electron', 'svelte'].filter((each) => names.includes(each));
    if (bundled.length > 0) throw new Error(`bundled already, and installed again: ${bundled.join(', ')}`);
    return `${names.length - 1} packages named in the lock file`;
  });
}

try {
  const clone = join(folder, 'clone');
  let tarball = '';
  await check(
    'git clone into an empty folder',
    () => void run(folder, 'git', ['clone', '-q', '--depth=1', `file://${checkout}`, clone]),
  );
  await check('npm pack', () => {
    const [pack] = JSON.parse(run(clone, 'npm', ['pack', '--json'])) as [
      { filename: string; files: { path: string }[] },
    ];
    tarball = join(clone, pack.filename);
    const { size } = statSync(tarball);
    const foreign = pack.files.filter(({ path }) => /\.(map|bytecode)$|^(main|tests|docs)\//.test(path));
    if (foreign.length > 0) throw new Error(`these do not belong there: ${foreign.map(({ path }) => path).join(', ')}`);
    if (size > packedBytesMax) throw new Error(`${size} bytes are too many`);
    return `${(size / 1e6).toFixed(2)} MB, ${pack.files.length} files`;
  });
  if (existsSync(tarball)) {
    const path = project('from-tarball');
    await installed(path, tarball);
    for (const node of nodes) await mainJobs(path, node);
    for (const resolution of ['node16', 'nodenext', 'bundler']) {
      const tsc = join(checkout, 'node_modules/typescript/bin/tsc');
      await check(
        `types under ${resolution}`,
        () => void run(path, process.execPath, [tsc, '-p', `tsconfig.${resolution}.json`]),
      );
    }
  }
  await check('npm run binary: a drill without Node on the path', () => {
    run(clone, process.execPath, ['build/releasing/binary.mjs', '--built']);
    const binary = join(clone, 'release', `highwater-${process.platform}-${process.arch}`);
    const env = { PATH: join(folder, 'nothing'), HOME: folder };
    const output = execFileSync(binary, ['drill', 'run', 'leader-crash', '--json'], { env, encoding: 'utf8' });
    const programs = join(folder, '.highwater/program');
    const licence = join(programs, readdirSync(programs)[0] ?? '', 'LICENSE');
    if (!readFileSync(licence, 'utf8').includes('Apache License')) throw new Error(`${licence} is not the licence`);
    return (JSON.parse(output) as { verdict: { summary: string } }).verdict.summary;
  });
  const path = project('from-git');
  await installed(path, `git+file://${checkout}`);
  await check('from git: startCluster()', () => run(path, process.execPath, ['import.mjs']).trim());
} finally {
  rmSync(folder, { recursive: true, force: true });
}
if (failures.length > 0) console.log(`\nfailed:\n${failures.map((each) => `  ${each}`).join('\n')}`);
console.log(`\n${passed} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;
