// Records the inputs and outputs of a complete build, so that `npm start` can skip the next one. This file imports no
// packages, because `npm start` loads it before node_modules exists.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../root.mjs';

/** The page includes a part of the manual. npm rewrites its hidden lock file whenever it changes a package. */
const inputs = [
  'app',
  'build',
  'main',
  'renderer',
  'docs/DRILLS.md',
  'package.json',
  'tsconfig.json',
  'node_modules/.package-lock.json',
];
/** Tests, caches and hidden files, such as the Finder's and the record itself, do not affect a build. */
const ignoredNames = /^\.|^node_modules$|\.test\.ts$/;
const recordFile = join(root, 'dist/.build-record');

/** Hashes the names, sizes and modification times of all files under `paths`. */
function hashFiles(/** @type {readonly string[]} */ paths) {
  const hash = createHash('sha256');
  const visit = (/** @type {string} */ path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (!stats?.isDirectory()) hash.update(`${path} ${stats?.size} ${stats?.mtimeMs}\n`);
    else for (const name of readdirSync(path).sort()) if (!ignoredNames.test(name)) visit(join(path, name));
  };
  for (const path of paths) visit(join(root, path));
  return hash.digest('hex');
}

/** Identifies the current inputs. Node.js is one of them, because bytecode works with only one version. */
export function identifyInputs() {
  return `${process.version} ${process.arch} ${hashFiles(inputs)}`;
}

/** `inputsId` must be from before the build, so that a file that was edited during the build causes another one. */
export function recordBuild(/** @type {string} */ inputsId) {
  writeFileSync(recordFile, `${inputsId} ${hashFiles(['dist'])}`);
}

/** Also checks the outputs, which `npm pack`, `npm run dev` and an interrupted build all replace in part. */
export function isBuildCurrent() {
  return existsSync(recordFile) && readFileSync(recordFile, 'utf8') === `${identifyInputs()} ${hashFiles(['dist'])}`;
}
