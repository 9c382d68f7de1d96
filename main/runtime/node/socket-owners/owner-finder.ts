// Combines a system's sockets and processes with the names of their programs.

import { setBounded } from '../../../core/collections/set-bounded.ts';
import type { ClientSocket, OwningProcess, SocketOwner } from '../../socket-owners.ts';
import { isProcessRunning } from '../process-table.ts';
import { hasRewrittenTitle, identifyProgram } from './identify-program.ts';
import { LinuxReader } from './linux-reader.ts';
import { LsofReader } from './lsof-reader.ts';
import { createProgramFiles } from './program-files.ts';
import { isForwarder } from './runtimes.ts';
import type { ProcessDescription, SystemReader } from './system-reader.ts';
import { WindowsReader } from './windows-reader.ts';

const knownProcessesMax = 1000;
const ancestorsMax = 16;
/** The processes that have exited are forgotten at this interval, because Windows soon reuses their pids. */
const exitCheckIntervalMs = 1000;

type KnownOwner = { readonly image: string; readonly owner: Promise<SocketOwner> };

function createSystemReader(): SystemReader {
  if (process.platform === 'linux') return new LinuxReader();
  return process.platform === 'win32' ? new WindowsReader() : new LsofReader();
}

export class OwnerFinder {
  readonly #isOwnProcess: (pid: number) => boolean;
  readonly #reader: SystemReader;
  /** A process is described once, so that its later connections do not wait for a slow tool. */
  readonly #known = new Map<number, KnownOwner>();
  /** `find` returns the same object for every connection of a process. */
  readonly #ancestors = new WeakMap<OwningProcess, Promise<readonly number[]>>();
  #exitCheck: NodeJS.Timeout | null = null;

  constructor(isOwnProcess: (pid: number) => boolean, reader = createSystemReader()) {
    this.#isOwnProcess = isOwnProcess;
    this.#reader = reader;
  }

  async find(sockets: readonly ClientSocket[]): Promise<readonly Promise<SocketOwner>[]> {
    if (sockets.length === 0) return [];
    const holders = await this.#reader.findHolders(sockets);
    const pids = [...new Set(holders.filter((holder) => typeof holder === 'number'))].filter(
      (pid) => !this.#isOwnProcess(pid),
    );
    const owners = pids.length === 0 ? null : await this.#findOwners(pids);
    return holders.map((holder) =>
      typeof holder === 'number'
        ? (owners?.get(holder) ?? Promise.resolve({ kind: 'hidden' }))
        : Promise.resolve({ kind: holder }),
    );
  }

  /** Takes a process that `find` has returned. The list ends below Highwater's own process. */
  listAncestors(owner: OwningProcess): Promise<readonly number[]> {
    const ancestors = this.#ancestors.get(owner) ?? this.#readAncestors(owner.pid);
    this.#ancestors.set(owner, ancestors);
    ancestors.catch(() => this.#ancestors.delete(owner));
    return ancestors;
  }

  async #readAncestors(pid: number): Promise<readonly number[]> {
    const ancestors: number[] = [];
    while (ancestors.length < ancestorsMax) {
      const child = ancestors.at(-1) ?? pid;
      const parentPid = (await this.#reader.describe([child])).get(child)?.parentPid ?? 0;
      if (parentPid <= 1 || this.#isOwnProcess(parentPid)) break;
      ancestors.push(parentPid);
    }
    return ancestors;
  }

  async #findOwners(pids: readonly number[]): Promise<ReadonlyMap<number, Promise<SocketOwner>>> {
    const images = await this.#reader.readImages(pids);
    const isCurrent = (pid: number): boolean => images.has(pid) && this.#known.get(pid)?.image === images.get(pid);
    const newPids = pids.filter((pid) => !isCurrent(pid));
    const descriptions = newPids.length === 0 ? null : this.#reader.describe(newPids);
    return new Map(
      pids.map((pid) => {
        const known = this.#known.get(pid)?.owner;
        if (known !== undefined && !newPids.includes(pid)) return [pid, known];
        const owner = Promise.resolve(descriptions).then((all) => this.#toOwner(pid, all?.get(pid), known));
        this.#remember(pid, { image: images.get(pid) ?? '', owner });
        return [pid, owner];
      }),
    );
  }

  #remember(pid: number, entry: KnownOwner): void {
    setBounded(this.#known, pid, entry, knownProcessesMax);
    const forget = (): void => void (this.#known.get(pid) === entry && this.#known.delete(pid));
    entry.owner.then(({ kind }) => kind === 'missing' && forget(), forget);
    this.#exitCheck ??= setTimeout(() => this.#forgetExited(), exitCheckIntervalMs).unref();
  }

  #forgetExited(): void {
    for (const pid of this.#known.keys()) if (!isProcessRunning(pid)) this.#known.delete(pid);
    if (this.#known.size > 0) this.#exitCheck?.refresh();
    else this.#exitCheck = null;
  }

  async #toOwner(
    pid: number,
    description: ProcessDescription | undefined,
    earlier: Promise<SocketOwner> | undefined,
  ): Promise<SocketOwner> {
    if (description === undefined) return { kind: isProcessRunning(pid) ? 'hidden' : 'missing' };
    const { executable, argv, startTime, parentPid } = description;
    // The brokers of the Apache Kafka engine are JVMs with this main class.
    if (isForwarder(executable) || argv.includes('kafka.Kafka')) return { kind: 'hidden' };
    const describeParent = async (): Promise<ProcessDescription | null> =>
      (await this.#reader.describe([parentPid])).get(parentPid) ?? null;
    const program = await identifyProgram({ description, files: createProgramFiles(), describeParent });
    // A process that has rewritten its title looks replaced on macOS, but keeps its name.
    const before = hasRewrittenTitle(description) ? await earlier?.catch(() => null) : null;
    if (before?.kind === 'process' && before.startTime === startTime) return before;
    return { kind: 'process', pid, startTime, program };
  }
}
