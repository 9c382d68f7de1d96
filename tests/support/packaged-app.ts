// Packages the app for Linux with electron-builder, using either real Electron or a stub. The stub works offline and
// contains only the fuses (Electron's build-time feature switches). That is enough for tests to check the
// configuration, the packaged files and the fuse values.

import { spawn } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * The sentinel before the fuses in Electron's executable. It is followed by a version, a count and one byte per fuse.
 */
const fuseSentinel = 'dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX';
const fuseNames = [
  'runAsNode',
  'enableCookieEncryption',
  'enableNodeOptionsEnvironmentVariable',
  'enableNodeCliInspectArguments',
  'enableEmbeddedAsarIntegrityValidation',
  'onlyLoadAppFromAsar',
  'loadBrowserProcessSpecificV8Snapshot',
  'grantFileProtocolExtraPrivileges',
] as const;

type AsarEntry = {
  readonly files?: Readonly<Record<string, AsarEntry>>;
  readonly offset?: string;
  readonly size?: number;
  readonly unpacked?: boolean;
};

export type PackagedApp = {
  readonly log: string;
  /** Paths stored inside the asar archive. */
  readonly packed: readonly string[];
  /** Paths that the archive lists but stores in app.asar.unpacked. */
  readonly unpacked: readonly string[];
  readonly resourcesDir: string;
  /** The entries of the resources directory. */
  readonly resources: readonly string[];
  readonly fuses: Readonly<Record<string, boolean>>;
  /** The arguments passed to fpm, which builds the Debian package. */
  readonly debian: readonly string[];
  /**
   * The path of the main bundle after extracting the asar archive. The target directory is named app.asar, so paths
   * look as they do inside Electron.
   */
  readonly main: string;
};

export async function packageAppWithStubElectron(directory: string): Promise<PackagedApp> {
  const stub = writeStub(join(directory, 'electron'));
  const { argumentsFile, env } = writeDebianStub(directory);
  // A script represents the single executable, which not every build of Node.js can make.
  const command = `#!/bin/sh\nexec '${process.execPath}' '${join(directory, 'app/app.asar/dist/cli/main.js')}' "$@"\n`;
  writeFileSync(join(directory, 'highwater-linux-x64'), command);
  const { built, log } = await runElectronBuilder(stub, directory, ['deb'], {
    ...env,
    HIGHWATER_EXECUTABLES: directory,
    // In a workflow, the app would otherwise check the repository for updates.
    GITHUB_REPOSITORY: '',
  });
  const resources = join(built, 'resources');
  const extractedApp = join(directory, 'app', 'app.asar');
  const { packed, unpacked } = extract(join(resources, 'app.asar'), extractedApp);
  cpSync(join(resources, 'app.asar.unpacked'), `${extractedApp}.unpacked`, { recursive: true });
  return {
    log,
    packed,
    unpacked,
    resourcesDir: resources,
    resources: readdirSync(resources),
    fuses: readFuses(join(built, 'highwater')),
    debian: readFileSync(argumentsFile, 'utf8').split('\n'),
    main: join(extractedApp, 'dist/electron/main.cjs'),
  };
}

/** Packages the app with the Electron distribution in `electronDist`, and returns the path of its executable. */
export async function packageAppWithElectron(electronDist: string, directory: string): Promise<string> {
  return join((await runElectronBuilder(electronDist, directory)).built, 'highwater');
}

async function runElectronBuilder(
  electronDist: string,
  directory: string,
  target: readonly string[] = ['--dir'],
  env: Readonly<Record<string, string>> = {},
): Promise<{ built: string; log: string }> {
  const output = join(directory, 'release');
  const config = [`-c.electronDist=${electronDist}`, `-c.directories.output=${output}`];
  const log = await runBuilder(['--linux', ...target, '--x64', ...config], env);
  return { built: join(output, 'linux-unpacked'), log };
}

function writeStub(directory: string): string {
  mkdirSync(join(directory, 'locales'), { recursive: true });
  mkdirSync(join(directory, 'resources'));
  for (const name of ['LICENSE', 'LICENSES.chromium.html', 'version', 'chrome_crashpad_handler', 'locales/en-US.pak'])
    writeFileSync(join(directory, name), 'stub');
  // In the fake Electron executable, each fuse (build-time feature switch) starts at the opposite of its desired value,
  // so that the test notices if packaging leaves it unchanged.
  const fuses = Buffer.concat([Buffer.from([1, 9]), Buffer.from('001100110')]);
  writeFileSync(join(directory, 'electron'), Buffer.concat([Buffer.from(`stub ${fuseSentinel}`), fuses]));
  chmodSync(join(directory, 'electron'), 0o755);
  return directory;
}

/** Writes an fpm stub that records its arguments. Without it, electron-builder would download fpm. */
function writeDebianStub(directory: string): { argumentsFile: string; env: Readonly<Record<string, string>> } {
  const [argumentsFile, program] = [join(directory, 'debian-arguments'), join(directory, 'fpm')];
  writeFileSync(program, `#!/bin/sh\nprintf '%s\\n' "$@" > '${argumentsFile}'\n`, { mode: 0o755 });
  return { argumentsFile, env: { CUSTOM_FPM_PATH: program } };
}

function runBuilder(options: readonly string[], env: Readonly<Record<string, string>>): Promise<string> {
  const args = [join(root, 'build/releasing/package.mjs'), '--built', ...options];
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let log = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (log += chunk.toString()));
    child.on('error', reject);
    child.on('exit', (code) => (code === 0 ? resolve(log) : reject(new Error(`electron-builder: ${code}\n${log}`))));
  });
}

/** Extracts an asar archive, which is a length-prefixed JSON header followed by the concatenated file contents. */
function extract(archive: string, target: string): { packed: string[]; unpacked: string[] } {
  const bytes = readFileSync(archive);
  const headerBytes = bytes.readUInt32LE(12);
  const header = JSON.parse(bytes.toString('utf8', 16, 16 + headerBytes)) as AsarEntry;
  const base = 8 + bytes.readUInt32LE(4);
  const packed: string[] = [];
  const unpacked: string[] = [];
  const visit = (entry: AsarEntry, path: string) => {
    for (const [name, child] of Object.entries(entry.files ?? {})) visit(child, path === '' ? name : `${path}/${name}`);
    if (entry.files !== undefined) return;
    const file = join(target, path);
    mkdirSync(dirname(file), { recursive: true });
    if (entry.unpacked === true) {
      unpacked.push(path);
      cpSync(join(`${archive}.unpacked`, path), file);
      return;
    }
    packed.push(path);
    const start = base + Number(entry.offset);
    writeFileSync(file, bytes.subarray(start, start + (entry.size ?? 0)));
  };
  visit(header, '');
  return { packed, unpacked };
}

function readFuses(executable: string): Record<string, boolean> {
  const bytes = readFileSync(executable);
  const start = bytes.indexOf(fuseSentinel) + fuseSentinel.length + 2;
  return Object.fromEntries(fuseNames.map((name, index) => [name, bytes[start + index] === 0x31]));
}
