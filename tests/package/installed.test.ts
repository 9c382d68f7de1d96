// Packs the working tree, installs the package in an empty project, and uses it there. The build runs in a copy of the
// sources, because other tests use this checkout's dist/ at the same time. `npm run campaign -- package` covers the
// slower ways to install.

import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  checkoutRoot,
  typeCheckProject,
  createProject,
  leaderCrashDrillArguments,
  extractDrillSummary,
  installPackage,
  moduleResolutions,
  packTarball,
  pinDependencies,
  runCommand,
  type Tarball,
} from './consumer.ts';

const sourceFolders = ['app', 'build', 'docs', 'main', 'renderer'];
const sourceFiles = ['LICENSE', 'NOTICE', 'README.md', 'package.json', 'package-lock.json', 'tsconfig.json'];

const directory = mkdtempSync(join(tmpdir(), 'highwater-package-'));
const project = join(directory, 'project');
let tarball: Tarball;

beforeAll(async () => {
  const source = join(directory, 'source');
  for (const name of [...sourceFolders, ...sourceFiles])
    cpSync(join(checkoutRoot, name), join(source, name), { recursive: true });
  symlinkSync(join(checkoutRoot, 'node_modules'), join(source, 'node_modules'), 'junction');
  tarball = await packTarball(source);
  pinDependencies(createProject(project));
  await installPackage(project, tarball.path);
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

test('the package includes the built UI, LICENSE, NOTICE and the licenses of bundled code', () => {
  expect(tarball.files).toEqual(expect.arrayContaining(['LICENSE', 'NOTICE', 'dist/renderer/index.html']));
  const licenses = readFileSync(join(project, 'node_modules/highwater/dist/THIRD-PARTY-LICENSES.txt'), 'utf8');
  expect(licenses).toMatch(/^svelte \d/m);
  expect(licenses).toMatch(/^ws \d/m);
  expect(licenses).toMatch(/^@fontsource-variable\/inter \d/m);
});

test('the package includes only those files from docs/ that generated files refer to', () => {
  expect(tarball.files.filter((path) => path.startsWith('docs/')).sort()).toEqual([
    'docs/DRILLS.md',
    'docs/drill.schema.json',
    'docs/highwater.schema.json',
  ]);
});

test('the installed CLI runs the leader-crash drill, which passes', async () => {
  expect(
    extractDrillSummary(await runCommand(project, 'npx', ['--no', 'highwater', ...leaderCrashDrillArguments])),
  ).toMatch(/lost/);
});

test('an ES module starts a cluster and produces a record', async () => {
  expect(await runCommand(project, process.execPath, ['import.mjs'])).toContain('a record at offset 0');
});

test('a CommonJS module starts a cluster', async () => {
  expect(await runCommand(project, process.execPath, ['require.cjs'])).toMatch(/^1 broker at \S+:\d+$/);
});

test.each(moduleResolutions)('the types compile with moduleResolution %s', async (resolution) => {
  expect(await typeCheckProject(project, resolution)).toBe('');
});
