// Runs the Windows build of Node.js under Wine on Linux, which gives Windows semantics for file names, signals, pipes
// and native modules. Node.js (from conda-forge) and the Wine prefix are set up once, in their own folder. When run as
// root, it installs Wine system-wide with apt-get if Wine is missing.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import type { SystemUnderTest } from './system.ts';

export const defaultWineFolder = join(
  process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
  'highwater',
  'windows',
);
const nodeVersion = '22';
/** A Windows library that native modules written in Rust need for random bytes. Wine 8 does not include it. */
const randomLibrary = 'bcryptprimitives.dll';
const compiler = 'x86_64-w64-mingw32-gcc';

export function setUpWineSystem(given: string): SystemUnderTest {
  const folder = resolve(given);
  const prefix = join(folder, 'prefix');
  const node = join(folder, 'node', 'node.exe');
  const environment = { WINEPREFIX: prefix, WINEDEBUG: '-all', DISPLAY: '', NODE_SKIP_PLATFORM_CHECK: '1' };
  mkdirSync(folder, { recursive: true });
  requireWine();
  if (!existsSync(node)) fetchNode(join(folder, 'node'));
  const wine = (...args: string[]): void =>
    void execFileSync('wine', args, { env: { ...process.env, ...environment }, stdio: 'ignore' });
  if (!existsSync(join(prefix, 'drive_c'))) {
    console.log(`Creating the Wine prefix in ${prefix}`);
    wine('wineboot', '--init');
    wine('winecfg', '-v', 'win10');
  }
  addRandomLibrary(join(prefix, 'drive_c/windows/system32', randomLibrary));
  const here = mkdtempSync(join(prefix, 'drive_c', 'highwater-'));
  const windowsPath = `C:\\${basename(here)}`;
  installApp(join(here, 'app'));
  const hasNative = existsSync(join(prefix, 'drive_c/windows/system32', randomLibrary));
  return {
    name: `Windows' Node.js ${nodeVersion} under Wine, ${hasNative ? 'with' : 'without'} native modules`,
    command: ['wine', node, `${windowsPath}\\app\\dist\\cli\\main.js`],
    toLocalPath: (path) => join(prefix, 'drive_c', ...path.split('\\').slice(1)),
    nodePath: `Z:${node.replaceAll('/', '\\')}`,
    canEndTrees: false,
    environment,
    folder: { here, there: windowsPath },
  };
}

const isInstalled = (program: string): boolean =>
  spawnSync(program, ['--version'], { stdio: 'ignore' }).error === undefined;

function requireWine(): void {
  if (isInstalled('wine')) return;
  const install = ['install', '-y', '--no-install-recommends', 'wine', 'wine64'];
  if (process.getuid?.() !== 0 || !isInstalled('apt-get')) {
    throw new Error(`Wine is missing. Install it, on Debian and Ubuntu with: sudo apt-get ${install.join(' ')}`);
  }
  console.log('Installing Wine');
  execFileSync('apt-get', ['update', '-qq'], { stdio: 'ignore' });
  execFileSync('apt-get', install, { stdio: 'ignore' });
}

function fetchNode(target: string): void {
  const program = ['micromamba', 'mamba', 'conda'].find(isInstalled);
  if (program === undefined) {
    throw new Error('micromamba is missing: it fetches Node.js for Windows. Or unpack that into the folder as node/');
  }
  console.log(`Downloading Node.js ${nodeVersion} for Windows`);
  const args = [
    'create',
    '-y',
    '-q',
    '--platform',
    'win-64',
    '-p',
    target,
    '-c',
    'conda-forge',
    `nodejs=${nodeVersion}`,
  ];
  execFileSync(program, args, { stdio: ['ignore', 'ignore', 'inherit'] });
}

/**
 * Cross-compiles a replacement for bcryptprimitives.dll, which native modules need and Wine 8 lacks. Does nothing if
 * the cross-compiler is not installed. The native modules then fail to load, and Highwater uses its fallbacks.
 */
function addRandomLibrary(target: string): void {
  if (existsSync(target) || !isInstalled(compiler)) return;
  const source = join(process.cwd(), 'tests/campaigns/systems/process-prng.c');
  execFileSync(compiler, ['-shared', '-o', target, source, '-ladvapi32'], { stdio: 'inherit' });
}

/** Copies the build to `target` and installs its Windows dependencies. */
function installApp(target: string): void {
  mkdirSync(target);
  for (const each of ['package.json', 'package-lock.json', 'dist'])
    cpSync(each, join(target, each), { recursive: true });
  const args = ['ci', '--os=win32', '--cpu=x64', '--omit=dev', '--ignore-scripts', '--no-audit', '--no-fund'];
  execFileSync('npm', args, { cwd: target, stdio: ['ignore', 'ignore', 'inherit'] });
  rmSync(join(target, 'package-lock.json'));
}
