// Finds the processes behind sockets with `lsof` and `ps`, on macOS and other systems without Linux's /proc.

import { hash } from 'node:crypto';
import type { ClientSocket } from '../../socket-owners.ts';
import { clientSocketKey, connectionKey, parseEndpoint } from './connection-key.ts';
import { queryCommand, type QueryCommand } from './query-command.ts';
import type { ProcessDescription, SocketHolder, SystemReader } from './system-reader.ts';

type OpenFile = {
  readonly pid: number;
  readonly parentPid: number;
  readonly uid: number;
  readonly descriptor: string;
  readonly name: string;
};

/**
 * These options avoid the calls that an unresponsive mount blocks, turn off warnings and the resolution of host and port
 * names, and select the fields of `OpenFile`.
 */
const lsof = ['lsof', ...(process.platform === 'linux' ? [] : ['-b']), '-w', '-n', '-P', '-FpRufn'];

export class LsofReader implements SystemReader {
  readonly #query: QueryCommand;
  readonly #uid: number | undefined;

  constructor(query = queryCommand, uid = process.geteuid?.()) {
    this.#query = query;
    this.#uid = uid;
  }

  async findHolders(sockets: readonly ClientSocket[]): Promise<readonly SocketHolder[]> {
    const ports = [...new Set(sockets.map(({ serverPort }) => serverPort))];
    const output = await this.#query([...lsof, `-iTCP:${ports.join(',')}`, '-sTCP:ESTABLISHED']);
    const holders = new Map<string | null, OpenFile[]>();
    const accepted = new Set<string | null>();
    for (const file of parseLsof(output)) {
      const [local = null, remote = null] = file.name.split('->').map(parseEndpoint);
      const key = connectionKey(local, remote);
      if (key !== null) holders.set(key, [...(holders.get(key) ?? []), file]);
      accepted.add(connectionKey(remote, local));
    }
    return sockets.map(clientSocketKey).map((key) => {
      const files = holders.get(key) ?? [];
      // A forked child inherits its parent's sockets, which belong to the process that opened them.
      const oldest = files.find(({ parentPid }) => !files.some(({ pid }) => pid === parentPid));
      // Without privileges, only the broker's end of another account's connection is listed.
      if (oldest === undefined) return accepted.has(key) ? 'hidden' : 'missing';
      return oldest.uid === this.#uid ? oldest.pid : 'hidden';
    });
  }

  async readImages(pids: readonly number[]): Promise<ReadonlyMap<number, string>> {
    const rows = (await this.#listProcesses(pids)).matchAll(psRowPattern);
    return new Map(
      [...rows].map(([, pid, , startTime, command]) => [Number(pid), hash('sha256', `${startTime} ${command}`)]),
    );
  }

  #listProcesses(pids: readonly number[]): Promise<string> {
    return this.#query(['ps', '-ww', '-o', 'pid=,ppid=,lstart=,command=', '-p', pids.join(',')]);
  }

  async describe(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessDescription>> {
    const [table, listing] = await Promise.all([
      this.#listProcesses(pids),
      this.#query([...lsof, '-a', '-d', 'cwd,txt', '-p', pids.join(',')]),
    ]);
    const files = parseLsof(listing);
    const descriptions = new Map<number, ProcessDescription>();
    for (const [, pidText, parentPid, startTime = '', command = ''] of table.matchAll(psRowPattern)) {
      const pid = Number(pidText);
      const pathOf = (descriptor: string): string | null =>
        files.find((file) => file.pid === pid && file.descriptor === descriptor)?.name ?? null;
      // The executable precedes the libraries, which macOS also lists as program text.
      const executable = pathOf('txt');
      if (executable === null || !executable.startsWith('/') || descriptions.has(pid)) continue;
      descriptions.set(pid, {
        parentPid: Number(parentPid),
        startTime,
        executable: executable.replace(/ \(deleted\)$/, ''),
        argv: splitCommand(command, [executable, ...listAncestors(pathOf('cwd'))]),
        hasExactArguments: false,
        workingDirectory: pathOf('cwd'),
      });
    }
    return descriptions;
  }
}

/** Returns a folder and the folders above it. */
function listAncestors(folder: string | null): string[] {
  const parts = folder?.split('/') ?? [];
  return parts.map((_, index) => parts.slice(0, parts.length - index).join('/'));
}

/** `ps` joins the arguments with spaces. Those within a path that is known to exist do not separate words. */
function splitCommand(command: string, knownPaths: readonly string[]): string[] {
  const protect = (text: string, path: string): string =>
    path.includes(' ') ? text.replaceAll(path, () => path.replaceAll(' ', '\0')) : text;
  return knownPaths
    .reduce(protect, command)
    .split(' ')
    .map((word) => word.replaceAll('\0', ' '));
}

const psRowPattern = /^ *(\d+) +(\d+) +(\w{3} \w{3} +\d+ [\d:]{8} \d{4}) +(.*)$/gm;

/** Each line is one field, identified by its first letter. A process's fields precede those of its files. */
function parseLsof(output: string): OpenFile[] {
  const files: OpenFile[] = [];
  let current = { pid: NaN, parentPid: NaN, uid: NaN, descriptor: '' };
  for (const line of output.split('\n')) {
    const value = line.slice(1);
    if (line.startsWith('p')) current = { pid: Number(value), parentPid: NaN, uid: NaN, descriptor: '' };
    else if (line.startsWith('R')) current.parentPid = Number(value);
    else if (line.startsWith('u')) current.uid = Number(value);
    else if (line.startsWith('f')) current.descriptor = value;
    else if (line.startsWith('n') && Number.isInteger(current.pid) && current.pid > 0)
      files.push({ ...current, name: unescapeBytes(value) });
  }
  return files;
}

/** `lsof` prints the bytes that it considers unprintable as `\xNN`. */
const unescapeBytes = (name: string): string =>
  name.replace(/(?:\\x[\da-f]{2})+/g, (bytes) => Buffer.from(bytes.replaceAll('\\x', ''), 'hex').toString());
