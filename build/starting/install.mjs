// Installs the dependencies in package-lock.json if they are missing or outdated, so that `npm start` and `npm test`
// work right after a clone or a pull. This file must not import any package.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runNpm } from './run-npm.mjs';

const installedLockFile = 'node_modules/.package-lock.json';

/** These flags override the user's npm settings, NODE_ENV and the options of an outer npm command. */
const installFlags = [
  // The build tools are development dependencies, and their native code is in optional packages.
  '--include=dev',
  '--include=optional',
  '--include=peer',
  // A package that has not declared the newest Node.js yet must not stop the installation.
  '--no-engine-strict',
  // No dependency needs its install script, so the installation satisfies any policy on scripts.
  '--ignore-scripts',
  '--package-lock',
  '--no-dry-run',
  '--no-global',
  '--no-audit',
  '--no-fund',
];

/** Returns an error message if this version of Node.js is too old for Highwater, and null otherwise. */
export function checkNodeVersion(version = process.versions.node) {
  if (Number.parseInt(version) >= 26) return null;
  return `Highwater needs Node.js 26 or later. This is ${version}. Get it at https://nodejs.org.`;
}

/**
 * Whether `node_modules` in `root` matches the lock file, according to npm's own record of installed packages. Optional
 * packages may be missing, because they can be for other platforms. If all of this platform's are missing, they were
 * omitted, and the build tools cannot run.
 */
export function areDependenciesInstalled(root) {
  if (!existsSync(join(root, installedLockFile))) return false;
  const wanted = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
  const present = JSON.parse(readFileSync(join(root, installedLockFile), 'utf8')).packages;
  const native = Object.entries(wanted).filter(
    ([, { os, cpu }]) => os?.includes(process.platform) && cpu?.includes(process.arch),
  );
  if (native.length > 0 && native.every(([path]) => present[path] === undefined)) return false;
  return Object.entries(wanted).every(([path, { version, optional }]) => {
    if (path === '') return true;
    return present[path] === undefined ? optional === true : present[path].version === version;
  });
}

/**
 * Installs missing or outdated dependencies. Exits the process if Node.js is unsupported or npm fails.
 *
 * Pass `isQuiet` when calling from an npm lifecycle script such as `prepare`. It sends npm's output to stderr.
 */
export function installDependenciesIfNeeded(root, { isQuiet = false } = {}) {
  const problem = checkNodeVersion();
  if (problem !== null) {
    console.error(problem);
    process.exit(1);
  }
  if (areDependenciesInstalled(root)) return;
  // Update an existing installation with `npm install`, which restores node_modules if a download fails. `npm ci` would
  // delete node_modules before it downloads anything.
  const isUpdate = existsSync(join(root, installedLockFile));
  const command = isUpdate ? ['install', '--no-save'] : ['ci'];
  console.error(`${isUpdate ? 'Updating' : 'Installing'} dependencies (npm ${command[0]})…`);
  const result = runNpm([...command, ...installFlags], { cwd: root, stdio: isQuiet ? ['ignore', 2, 2] : 'inherit' });
  if (result.status === 0) return;
  console.error(`\nnpm ${command[0]} failed; see its messages above.`);
  if (isUpdate) {
    console.error('This version of Highwater needs different packages. The installed packages were left unchanged.');
    console.error('Run the command again when you are online, or check out the previous version.');
  }
  process.exit(result.status ?? 1);
}
