// The dependencies, as package-lock.json names them: installed by `npm start` and `npm test` where they are missing or of
// another version, so that neither a fresh clone nor a pull needs a command before. Uses nothing but Node.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const account = 'node_modules/.package-lock.json';

/** As `engines` in package.json. Older ones fail in the middle of the build, with a stack that does not tell why. */
const oldestNode = [20, 19];

/** Why this Node.js can't build Highwater; null: it can. */
export function nodeProblem(version = process.versions.node) {
  const [major, minor] = version.split('.').map(Number);
  const [oldestMajor, oldestMinor] = oldestNode;
  if (major > oldestMajor || (major === oldestMajor && minor >= oldestMinor)) return null;
  return `Highwater needs Node.js ${oldestNode.join('.')} or later, and this is ${version}. Get it at https://nodejs.org.`;
}

/**
 * Whether `node_modules` below `root` holds what the lock file asks for. npm keeps its own account of what it installed
 * there; optional packages may be absent from it, being for other systems.
 */
export function isInstalled(root) {
  if (!existsSync(join(root, account))) return false;
  const wanted = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
  const present = JSON.parse(readFileSync(join(root, account), 'utf8')).packages;
  return Object.entries(wanted).every(([path, { version, optional }]) => {
    if (path === '') return true;
    return present[path] === undefined ? optional === true : present[path].version === version;
  });
}

/**
 * Ends the process when this Node.js is too old, and with npm's own messages when npm can't install. `isQuiet` keeps stdout free
 * for whoever asked; npm then still installs what builds need, whatever it was told about the package that asks for this one.
 */
export function installIfNeeded(root, { isQuiet = false } = {}) {
  const problem = nodeProblem();
  if (problem !== null) {
    console.error(problem);
    process.exit(1);
  }
  if (isInstalled(root)) return;
  // `npm ci` removes what is there before it asks for anything; `npm install` puts it back when something can't be had.
  const isUpdate = existsSync(join(root, account));
  const command = isUpdate ? ['install', '--no-save'] : ['ci'];
  console.error(`${isUpdate ? 'Updating' : 'Installing'} dependencies (npm ${command[0]})…`);
  const isWindows = process.platform === 'win32';
  const whole = isQuiet ? ['--include=dev', '--include=optional', '--no-dry-run', '--no-global'] : [];
  const result = spawnSync(isWindows ? 'npm.cmd' : 'npm', [...command, '--no-audit', '--no-fund', ...whole], {
    cwd: root,
    stdio: isQuiet ? ['ignore', 2, 2] : 'inherit',
    shell: isWindows,
  });
  if (result.status === 0) return;
  console.error(`\nnpm ${command[0]} failed; see its messages above.`);
  if (isUpdate) {
    console.error('This version of Highwater needs other packages than those installed, which are as they were.');
    console.error('Run the same command again with a network, or go back to the version that ran.');
  }
  process.exit(result.status ?? 1);
}
