// Finds the files that have changed in a checkout, and the tests that belong to them.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const sourceFolders = ['app', 'build', 'main', 'renderer'];
/** The tests in docs/ are examples for users and belong to no test project. */
const isTest = (file) => /\.(test|spec)\.ts$/.test(file) && !file.startsWith('docs/');

/** Lists the files that `git ARGS` prints, leaving out deleted ones. */
function gitFiles(root, command, ...args) {
  const output = execFileSync('git', [command, '-z', ...args], { cwd: root, encoding: 'utf8' });
  return output.split('\0').filter((file) => file !== '' && existsSync(join(root, file)));
}

/**
 * Returns the commit at which the current branch diverged from its upstream or from the remote's default branch.
 * Returns HEAD if neither exists.
 */
function branchPoint(root) {
  for (const branch of ['@{upstream}', 'origin/HEAD']) {
    const { status, stdout } = spawnSync('git', ['merge-base', 'HEAD', branch], { cwd: root, encoding: 'utf8' });
    if (status === 0) return stdout.trim();
  }
  return 'HEAD';
}

/**
 * Lists the files that differ from the revision `since`, including uncommitted and untracked ones, but not deleted
 * ones.
 */
export function listChangedFiles(root, since = branchPoint(root)) {
  return [
    ...gitFiles(root, 'diff', '--name-only', since, '--'),
    ...gitFiles(root, 'ls-files', '--others', '--exclude-standard'),
  ];
}

/**
 * Selects the tests to run for the changed files:
 * - A changed test file selects itself.
 * - A changed source file selects the unit tests that import it directly.
 * - If no unit test imports it, it selects the unit tests in its folder.
 *
 * The tests under tests/ are slow, so they are selected only by the first rule.
 */
export function selectTestsForChangedFiles(root, changed) {
  const unitTests = sourceFolders
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((file) => join(folder, file)))
    .filter(isTest)
    .map((file) => file.replaceAll('\\', '/'))
    .map((file) => ({ file, imports: relativeImports(root, file) }));
  const selected = changed.flatMap((path) => {
    if (isTest(path)) return [path];
    if (!/\.(ts|mjs|svelte)$/.test(path)) return [];
    const importers = unitTests.filter(({ imports }) => imports.includes(path));
    const neighbors = unitTests.filter(({ file }) => posix.dirname(file) === posix.dirname(path));
    return (importers.length > 0 ? importers : neighbors).map(({ file }) => file);
  });
  return [...new Set(selected)].sort();
}

function relativeImports(root, file) {
  const matches = readFileSync(join(root, file), 'utf8').matchAll(/(?:from |import\()'(\.[^']+)'/g);
  return [...matches].map(([, specifier]) => posix.join(posix.dirname(file), specifier));
}
