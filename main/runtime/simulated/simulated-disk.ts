// An in-memory disk that models power loss by tracking which file contents and directory entries are synced. It
// survives its node's crashes. Each run of the node accesses it through a `SimulatedNodeDiskAccess`.

import type { Random } from '../runtime.ts';
import { DiskError } from '../runtime.ts';
import { DirtyHistory } from '../writeback.ts';
import type { SimulatedFile } from './simulated-file.ts';

export class SimulatedDirectory {
  readonly kind = 'directory';
  modifiedMs = 0;
  names = new Map<string, Entry>();
  /** The earlier values of `names` since the directory was last synced. */
  readonly history = new DirtyHistory<Map<string, Entry>>();

  /**
   * Saves a copy of the entries, so that a simulated power loss can roll back to them. Call it before every
   * change to this directory's entries.
   */
  saveDurableEntries(nowMs: number): void {
    this.history.beforeChange(nowMs, () => new Map(this.names));
  }
}

type Entry = SimulatedFile | SimulatedDirectory;

/** A fault of a simulated disk. With `too-many-files`, opening a file fails (EMFILE) but open files keep working. */
export type DiskFault = 'no-space' | 'io' | 'denied' | 'too-many-files';

export function splitPath(path: string): string[] {
  return path.split('/').filter((part) => part !== '' && part !== '.');
}

export class SimulatedDisk {
  readonly root = new SimulatedDirectory();
  /** The holder of each lock file, by path. A lock is free again once its holder has died. */
  readonly locks = new Map<string, { readonly isAlive: boolean }>();
  /**
   * Paths of the marker files that a node writes to detect a later power loss. A power loss or disk replacement clears
   * the set, so that `Disk.hasKeptPower` returns false.
   */
  readonly powerMarks = new Set<string>();
  capacityBytes = 1024 ** 4;
  usedBytes = 0;
  /** How long an asynchronous sync takes, in virtual time. */
  syncDelayMs = 0;
  /**
   * The active fault. `io` fails reads, writes and syncs, `too-many-files` fails opening files, and the others fail
   * writes.
   */
  fault: DiskFault | null = null;
  /** Restricts the fault to this directory. Null applies it to the whole disk. */
  faultUnder: string | null = null;
  /** Makes names case-insensitive but case-preserving, as on Windows and, by default, macOS. */
  ignoresCase = false;
  /**
   * Selects, by file name and position, the unsynced bytes that a power loss may corrupt. The default is all of them.
   */
  mayFlip: (name: string, bytes: Buffer, at: number) => boolean = () => true;
  /** Returns the world's virtual time. Writeback follows it, because it continues while the node is dead or paused. */
  readonly nowMs: () => number;

  constructor(nowMs: () => number) {
    this.nowMs = nowMs;
  }

  find(path: string): Entry | null {
    let entry: Entry = this.root;
    for (const part of splitPath(path)) {
      if (entry.kind !== 'directory') return null;
      const next: Entry | undefined = entry.names.get(this.nameIn(entry, part));
      if (next === undefined) return null;
      entry = next;
    }
    return entry;
  }

  /**
   * Returns the stored name of the entry that matches `name`, such as "Orders" for "orders" if `ignoresCase` is set.
   * Returns `name` if no entry matches.
   */
  nameIn(directory: SimulatedDirectory, name: string): string {
    if (!this.ignoresCase || directory.names.has(name)) return name;
    const lower = name.toLowerCase();
    for (const known of directory.names.keys()) if (known.toLowerCase() === lower) return known;
    return name;
  }

  /** Returns the parent directory of `path` and the name within it. */
  parentOf(path: string): { readonly directory: SimulatedDirectory; readonly name: string } {
    const parts = splitPath(path);
    const last = parts.pop();
    if (last === undefined) throw new DiskError('denied', path, `${path}: the root can't be changed`);
    const directory = this.find(parts.join('/'));
    if (directory?.kind !== 'directory') {
      throw new DiskError('not-found', path, `${path}: directory ${parts.join('/')} does not exist`);
    }
    return { directory, name: this.nameIn(directory, last) };
  }

  /**
   * Makes each directory entry along `path` durable, as syncing a file does on a journaling file system (ext4, XFS,
   * APFS). Other renames and removals are not durable until their directory is synced.
   */
  syncNamesTo(path: string): void {
    let directory: SimulatedDirectory = this.root;
    for (const part of splitPath(path)) {
      const name = this.nameIn(directory, part);
      const entry: Entry | undefined = directory.names.get(name);
      if (entry === undefined) return;
      for (const names of directory.history.states) names.set(name, entry);
      if (entry.kind !== 'directory') return;
      directory = entry;
    }
  }

  /**
   * Discards everything that was neither synced nor written back. With `torn`, some unsynced file pages and directory changes survive at
   * random.
   */
  losePower(torn: Random | null): void {
    this.locks.clear();
    this.powerMarks.clear();
    this.#applyPowerLoss(this.root, torn);
    this.usedBytes = directorySize(this.root);
  }

  /** Simulates replacing the disk with an empty one. */
  replace(): void {
    this.locks.clear();
    this.powerMarks.clear();
    this.root.names = new Map();
    this.root.history.clear();
    this.usedBytes = 0;
  }

  #applyPowerLoss(directory: SimulatedDirectory, torn: Random | null): void {
    // Keep or discard a directory's unsynced changes as a whole, so that a rename within the directory stays atomic.
    const isKept = torn !== null && torn.below(2) === 0;
    if (!isKept) directory.names = directory.history.stateOnDisk(this.nowMs()) ?? directory.names;
    directory.history.clear();
    for (const [name, entry] of directory.names) {
      if (entry.kind === 'directory') this.#applyPowerLoss(entry, torn);
      else entry.losePower(torn, (bytes, at) => this.mayFlip(name, bytes, at));
    }
  }
}

export function directorySize(directory: SimulatedDirectory): number {
  let bytes = 0;
  for (const entry of directory.names.values()) bytes += entry.kind === 'directory' ? directorySize(entry) : entry.size;
  return bytes;
}
