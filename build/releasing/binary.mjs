// `npm run binary`: builds one executable for this system that runs without an installed Node. It copies the current
// Node executable and injects the built files into the copy. Brokers run as child processes of the same executable.
//
// Run it with a self-contained Node, such as the one from nodejs.org. Only the executable is copied, so any shared
// libraries that it needs would be missing on other machines.
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';
import { serialize } from 'node:v8';
import { gzipSync } from 'node:zlib';
import { root } from '../root.mjs';
import { removeWindowsSignature } from './windows-executable.mjs';

const isWindows = process.platform === 'win32';
const isMac = process.platform === 'darwin';
const excludedFiles = /\.(map|bytecode|ts|mts|cts|md)$/;

/** The directories of the runtime dependencies, including the native packages that npm installed for this system. */
function packageFolders() {
  const list = execSync('npm ls --omit=dev --all --parseable', { cwd: root });
  return list.toString().trim().split(/\r?\n/).slice(1);
}

/** @returns {string[]} */
function listFiles(/** @type {string} */ folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : listFiles(path);
    return excludedFiles.test(entry.name) ? [] : [path];
  });
}

// `--build-sea` needs the LIEF library, which some distributions leave out of Node.js.
if (!process.config.variables.single_executable_application || !process.config.variables.node_use_lief) {
  console.error(`${process.execPath} cannot be made into a single executable. Use Node.js from https://nodejs.org.`);
  process.exit(1);
}

// `--built` skips the build and uses the existing dist/.
if (!process.argv.includes('--built')) {
  const build = spawnSync(process.execPath, [join(root, 'build/building/build.mjs'), '--package'], {
    stdio: 'inherit',
  });
  if (build.status !== 0) process.exit(build.status ?? 1);
}

const folders = [
  ...['broker', 'cli', 'drills', 'renderer'].map((each) => join(root, 'dist', each)),
  ...packageFolders(),
];
const topLevelFiles = ['package.json', 'LICENSE', 'NOTICE', 'dist/THIRD-PARTY-LICENSES.txt'].map((each) =>
  join(root, each),
);
const paths = [...folders.flatMap(listFiles), ...topLevelFiles];
const files = gzipSync(
  serialize(new Map(paths.map((path) => [relative(root, path).split(sep).join('/'), readFileSync(path)]))),
  { level: 9 },
);
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const id = `${version}-${createHash('sha256').update(files).digest('hex').slice(0, 12)}`;

const workDir = mkdtempSync(join(tmpdir(), 'highwater-binary-'));
try {
  const assets = { id: join(workDir, 'id'), files: join(workDir, 'files') };
  writeFileSync(assets.id, id);
  writeFileSync(assets.files, files);
  const target = join(root, 'release', `highwater-${process.platform}-${process.arch}${isWindows ? '.exe' : ''}`);
  const config = {
    main: join(root, 'build/releasing/binary-main.cjs'),
    executable: isWindows ? join(workDir, 'unsigned.exe') : process.execPath,
    output: target,
    disableExperimentalSEAWarning: true,
    assets,
  };
  if (isWindows) writeFileSync(config.executable, removeWindowsSignature(readFileSync(process.execPath)));
  writeFileSync(join(workDir, 'config.json'), JSON.stringify(config));
  mkdirSync(dirname(target), { recursive: true });
  rmSync(target, { force: true });
  execFileSync(process.execPath, ['--build-sea', join(workDir, 'config.json')], { stdio: 'inherit' });
  // Node removes its own signature from the copy, and Apple silicon runs only signed code.
  if (isMac) execFileSync('codesign', ['--sign', '-', target]);
  console.log(`${relative(root, target)}: ${(readFileSync(target).length / 1e6).toFixed(0)} MB`);
} finally {
  rmSync(workDir, { recursive: true, force: true });
}
