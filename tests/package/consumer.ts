// Packs Highwater, installs it in an empty project and uses it there, as a user of the npm package would.

import { execFile } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { assertDefined } from '../../main/core/assert.ts';

export const checkoutRoot = fileURLToPath(new URL('../..', import.meta.url));
export const moduleResolutions = ['node16', 'nodenext', 'bundler'] as const;

/** The size limit for the npm package. It catches large files that were packed by mistake, such as the desktop app. */
const packedBytesMax = 7e6;
/** The timeout is long because an install from a git URL also installs the build tools and builds the package. */
const commandTimeoutMs = 600_000;
/** The only files from docs/ that the package includes. Generated project and drill files refer to them. */
const packagedDocs = ['docs/DRILLS.md', 'docs/drill.schema.json', 'docs/highwater.schema.json'];
const bundledPackages = ['valibot', 'ws', 'yaml', 'snappyjs', 'electron', 'svelte'];

export type Tarball = { readonly path: string; readonly bytes: number; readonly files: readonly string[] };
type PackedPackage = { readonly filename: string; readonly size: number; readonly files: readonly { path: string }[] };
type LockFile = { readonly packages: Readonly<Record<string, { readonly dev?: boolean }>> };

/**
 * Builds the environment for a command that runs in `directory` with the given Node executable. It omits NODE_PATH and
 * the npm variables that describe this checkout, such as INIT_CWD. The user's npm settings, such as the registry and
 * the cache, are kept.
 */
export function buildCommandEnvironment(directory: string, node: string): NodeJS.ProcessEnv {
  const ofCheckout = /^npm_(?!config_)|^npm_config_local_prefix$|^NODE_PATH$|^INIT_CWD$/i;
  const inherited = Object.entries(process.env).filter(([name]) => !ofCheckout.test(name));
  return {
    ...Object.fromEntries(inherited),
    PATH: `${dirname(node)}${delimiter}${process.env['PATH'] ?? ''}`,
    HIGHWATER_HOME: join(directory, '.highwater'),
  };
}

/** Runs a command and returns its stdout. If the command fails, the error includes both stdout and stderr. */
export async function runCommand(
  cwd: string,
  command: string,
  args: readonly string[],
  node = process.execPath,
): Promise<string> {
  try {
    const options = {
      cwd,
      env: buildCommandEnvironment(cwd, node),
      timeout: commandTimeoutMs,
      maxBuffer: 64 * 2 ** 20,
    };
    return (await promisify(execFile)(command, args, options)).stdout.trim();
  } catch (cause) {
    const { stdout = '' } = cause as { stdout?: string };
    throw new Error(`${String(cause).trim()}\n${stdout}`, { cause });
  }
}

/**
 * Runs `npm pack` in `source`, which also builds dist/. Throws if the package is too large or contains unwanted files:
 * source maps, bytecode, or anything from main/, tests/ or docs/. The files in `packagedDocs` are allowed.
 */
export async function packTarball(source: string): Promise<Tarball> {
  // npm 12 prints an object with one entry per package, and earlier versions print an array.
  const packed = JSON.parse(await runCommand(source, 'npm', ['pack', '--json'])) as Record<string, PackedPackage>;
  const { filename, size, files } = assertDefined(Object.values(packed)[0], 'the packed package');
  const paths = files.map(({ path }) => path);
  const stray = paths.filter(
    (path) => !packagedDocs.includes(path) && /\.(map|bytecode)$|^(main|tests|docs)\//.test(path),
  );
  if (stray.length > 0) throw new Error(`The package must not contain ${stray.join(', ')}`);
  if (size > packedBytesMax) throw new Error(`The package has ${size} bytes; the limit is ${packedBytesMax}`);
  return { path: join(source, filename), bytes: size, files: paths };
}

/** Creates a sample npm project in `directory` from the files in tests/package/project. It has no dependencies yet. */
export function createProject(directory: string): string {
  cpSync(join(checkoutRoot, 'tests/package/project'), directory, { recursive: true });
  const manifest = { name: 'some-service', version: '1.0.0', private: true };
  writeFileSync(join(directory, 'package.json'), JSON.stringify(manifest));
  return directory;
}

/**
 * Writes a lock file into `project` that pins Highwater's runtime dependencies to the versions in this repository's
 * lock file. This keeps a new release of a dependency from changing the test's result.
 */
export function pinDependencies(project: string): void {
  const packages = Object.entries(readLockFile(checkoutRoot).packages).filter(([path, { dev }]) => path !== '' && !dev);
  const lockFile = { lockfileVersion: 3, packages: { '': {}, ...Object.fromEntries(packages) } };
  writeFileSync(join(project, 'package-lock.json'), JSON.stringify(lockFile));
}

/**
 * Installs Highwater from a tarball or a git URL. Throws if npm also installed one of `bundledPackages`, which the
 * built package does not need.
 */
export async function installPackage(project: string, source: string): Promise<void> {
  await runCommand(project, 'npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', source]);
  const { packages } = readLockFile(project);
  const duplicates = bundledPackages.filter((name) => `node_modules/${name}` in packages);
  if (duplicates.length > 0) throw new Error(`Bundled packages were installed again: ${duplicates.join(', ')}`);
}

function readLockFile(directory: string): LockFile {
  return JSON.parse(readFileSync(join(directory, 'package-lock.json'), 'utf8')) as LockFile;
}

export const leaderCrashDrillArguments = ['drill', 'run', 'leader-crash', '--json'];

/**
 * Extracts the summary of the result from the output of `highwater drill run --json`. Throws if the drill did not pass.
 */
export function extractDrillSummary(output: string): string {
  const { verdict } = JSON.parse(output) as { verdict: { passed: boolean; summary: string } };
  if (!verdict.passed) throw new Error(`The drill failed: ${verdict.summary}`);
  return verdict.summary;
}

/**
 * Compiles the project's TypeScript files, including the package's declarations. Resolves with the compiler's output,
 * and rejects if there are type errors. `compilerOwner` is the project whose installed compiler runs.
 */
export function typeCheckProject(
  project: string,
  resolution: (typeof moduleResolutions)[number],
  compilerOwner = checkoutRoot,
): Promise<string> {
  const tsc = join(compilerOwner, 'node_modules/typescript/bin/tsc');
  return runCommand(project, process.execPath, [tsc, '-p', `tsconfig.${resolution}.json`]);
}
