// Installs the `highwater` command, which is the single executable that the packaged app carries. Electron cannot serve
// as the command: it removes NODE_OPTIONS from the environment, and on Windows it gets no console input.
//
// The command runs from a copy outside the app's directory. That directory is temporary for an AppImage, and on Windows
// an update kills every process that runs from it.

import { existsSync, lstatSync, readFileSync, readlinkSync } from 'node:fs';
import { chmod, copyFile, mkdir, readdir, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { randomUUID } from 'node:crypto';
import { delimiter, dirname, join, posix, resolve, win32 } from 'node:path';
import { renameWhenFree } from '../../main/runtime/node/files-in-use.ts';

export type CommandInstallation = {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
  readonly home: string;
  readonly resourcesDir: string;
  readonly localDataDir: string;
  readonly version: string;
};

/** Identifies the file as ours. Any other file of the same name is never replaced. */
const marker = 'Installed by the Highwater app.';

/** Returns the paths of the executable, of its copy and of the command, which is a link unless it has a `batchText`. */
export function planCommand({ platform, env, home, resourcesDir, localDataDir }: CommandInstallation) {
  const executableIn = (directory: string): string =>
    platform === 'win32'
      ? win32.join(directory, 'command', 'highwater.exe')
      : posix.join(directory, 'command', 'highwater');
  const [source, copy] = [executableIn(resourcesDir), executableIn(localDataDir)];
  if (platform !== 'win32')
    return { source, copy, path: posix.join(home, '.local', 'bin', 'highwater'), batchText: null };
  // cmd.exe reads a batch file in the OEM code page, which would garble a user name such as José. Variables are Unicode.
  const local = env['LOCALAPPDATA'] ?? win32.join(home, 'AppData', 'Local');
  const program = copy.replace(local, '%LOCALAPPDATA%').replace(env['APPDATA'] ?? local, '%APPDATA%');
  const batchText = ['@echo off', `rem ${marker}`, `"${program}" %*`, ''].join('\r\n');
  // Windows puts this directory on every user's PATH.
  return { source, copy, path: win32.join(local, 'Microsoft', 'WindowsApps', 'highwater.cmd'), batchText };
}

/** Installs the command, and returns its location and any advice about the PATH. Throws if it cannot be written. */
export async function installCommand(installation: CommandInstallation): Promise<string> {
  const { source, copy, path, batchText } = planCommand(installation);
  if (!existsSync(source)) throw new Error(`This app was packaged without ${source}. Install a released version.`);
  if (isForeignFile(path, copy))
    throw new Error(`${path} exists, and this app did not write it. Remove that file, and try again.`);
  await copyExecutable(installation);
  await mkdir(dirname(path), { recursive: true });
  await rm(path, { force: true });
  await (batchText === null ? symlink(copy, path) : writeFile(path, batchText));
  return `It is at ${path}.${adviseOnSearchPath(dirname(path), installation)}`;
}

/** Brings an installed command to the app's version. Does nothing if the user has not installed it. */
export async function updateCommand(installation: CommandInstallation): Promise<void> {
  if (existsSync(planCommand(installation).copy)) await copyExecutable(installation);
}

function isForeignFile(path: string, copy: string): boolean {
  const existing = lstatSync(path, { throwIfNoEntry: false });
  if (existing === undefined) return false;
  if (existing.isSymbolicLink()) return readlinkSync(path) !== copy;
  return !(existing.isFile() && readFileSync(path).includes(marker));
}

async function copyExecutable(installation: CommandInstallation): Promise<void> {
  const { source, copy } = planCommand(installation);
  const directory = dirname(copy);
  const { size, mtimeMs } = await stat(source);
  const [buildFile, build] = [join(directory, 'build'), `${installation.version} ${size} ${mtimeMs}`];
  if (existsSync(copy) && existsSync(buildFile) && readFileSync(buildFile, 'utf8') === build) return;
  await mkdir(directory, { recursive: true });
  // A running executable cannot be overwritten. Windows cannot replace or delete it either, but can rename it.
  await copyFile(source, `${copy}.new`);
  await chmod(`${copy}.new`, 0o755);
  if (installation.platform === 'win32' && existsSync(copy)) await renameWhenFree(copy, `${copy}.${randomUUID()}.old`);
  await renameWhenFree(`${copy}.new`, copy);
  await writeFile(buildFile, build);
  // An old executable that is still running stays until the next update.
  const outdated = (await readdir(directory)).filter((name) => name.endsWith('.old'));
  await Promise.allSettled(outdated.map((name) => rm(join(directory, name))));
}

/** Another `highwater` may come first, such as the Debian package's link to the desktop app. */
function adviseOnSearchPath(directory: string, { platform, env }: CommandInstallation): string {
  const searched = (env['PATH'] ?? '').split(delimiter).map((each) => resolve(each));
  if (!searched.includes(directory)) return ` Add ${directory} to the start of your PATH.`;
  const names = platform === 'win32' ? ['highwater.exe', 'highwater.cmd'] : ['highwater'];
  const earlier = searched.slice(0, searched.indexOf(directory));
  const other = earlier.flatMap((each) => names.map((name) => join(each, name))).find((each) => existsSync(each));
  return other === undefined ? '' : ` Move ${directory} to the start of your PATH, because ${other} is found first.`;
}
