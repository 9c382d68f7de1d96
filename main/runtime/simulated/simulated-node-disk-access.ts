// The Disk interface for one incarnation of a simulated node, backed by a SimulatedDisk. It checks for faults, free
// space, and whether the node is still alive.

import type { Clock, Disk, File, OpenMode } from '../runtime.ts';
import { pause } from '../pause.ts';
import { DiskError } from '../runtime.ts';
import type { SimulatedDisk } from './simulated-disk.ts';
import { SimulatedDirectory, directorySize } from './simulated-disk.ts';
import { SimulatedFile } from './simulated-file.ts';

/** The parts of a simulated node that its disk needs: the clock, and a check that the node is still alive. */
export type SimulatedDiskOwner = { readonly isAlive: boolean; requireAlive(): void; readonly clock: Clock };

type Operation = 'read' | 'write' | 'sync';

export class SimulatedNodeDiskAccess implements Disk {
  readonly #disk: SimulatedDisk;
  readonly #owner: SimulatedDiskOwner;

  constructor(disk: SimulatedDisk, user: SimulatedDiskOwner) {
    this.#disk = disk;
    this.#owner = user;
  }

  open(path: string, mode: OpenMode): File {
    this.#check(path, mode === 'create' ? 'write' : 'read');
    this.#checkOpenFileLimit(path);
    const found = this.#disk.find(path);
    if (found?.kind === 'directory') throw new DiskError('io', path, `${path} is a directory, not a file`);
    if (found !== null) return this.#fileHandle(path, found, mode !== 'read');
    if (mode !== 'create') throw new DiskError('not-found', path, `${path} does not exist`);
    const { directory, name } = this.#disk.parentOf(path);
    const file = new SimulatedFile(this.#disk.nowMs);
    file.modifiedMs = this.#owner.clock.wallMs();
    directory.saveDurableEntries(this.#disk.nowMs());
    directory.names.set(name, file);
    return this.#fileHandle(path, file, true);
  }

  exists(path: string): boolean {
    this.#owner.requireAlive();
    return this.#disk.find(path) !== null;
  }

  isDirectory(path: string): boolean {
    this.#owner.requireAlive();
    return this.#disk.find(path)?.kind === 'directory';
  }

  list(path: string): string[] {
    this.#checkOpenFileLimit(path);
    return [...this.#directory(path).names.keys()].sort();
  }

  makeDirectory(path: string): string | null {
    this.#check(path, 'write');
    let directory = this.#disk.root;
    let prefix = '';
    let first: string | null = null;
    for (const part of path.split('/').filter((each) => each !== '')) {
      prefix += `/${part}`;
      let entry = directory.names.get(this.#disk.nameIn(directory, part));
      if (entry === undefined) {
        entry = new SimulatedDirectory();
        entry.modifiedMs = this.#owner.clock.wallMs();
        directory.saveDurableEntries(this.#disk.nowMs());
        directory.names.set(part, entry);
        first ??= prefix;
      }
      if (entry.kind === 'file') throw new DiskError('exists', path, `${path}: ${part} is a file, not a directory`);
      directory = entry;
    }
    return first;
  }

  remove(path: string): void {
    this.#check(path, 'write');
    this.#disk.powerMarks.delete(path);
    const entry = this.#disk.find(path);
    if (entry === null) return;
    if (entry.kind === 'directory' && entry.names.size > 0) {
      throw new DiskError('io', path, `${path}: the directory is not empty`);
    }
    this.#unlink(path);
  }

  removeTree(path: string): void {
    this.#check(path, 'write');
    if (this.#disk.find(path) !== null) this.#unlink(path);
  }

  async discard(path: string): Promise<void> {
    this.removeTree(path);
    await Promise.resolve();
  }

  rename(from: string, to: string): void {
    this.#check(from, 'write');
    const entry = this.#disk.find(from);
    if (entry === null) throw new DiskError('not-found', from, `${from} does not exist, so it can't become ${to}`);
    const target = this.#disk.find(to);
    if (target === entry) return this.#changeNameCase(to);
    if (target?.kind === 'directory' && (entry.kind === 'file' || target.names.size > 0)) {
      throw new DiskError('exists', to, `${to} is a directory that ${from} can't replace`);
    }
    const source = this.#disk.parentOf(from);
    const destination = this.#disk.parentOf(to);
    source.directory.saveDurableEntries(this.#disk.nowMs());
    destination.directory.saveDurableEntries(this.#disk.nowMs());
    source.directory.names.delete(source.name);
    if (target?.kind === 'file') this.#disk.usedBytes -= target.size;
    destination.directory.names.set(destination.name, entry);
  }

  /** Handles a rename that changes only the case of a name. */
  #changeNameCase(path: string): void {
    const { directory, name } = this.#disk.parentOf(path);
    const entry = directory.names.get(name);
    const spelling = path.slice(path.lastIndexOf('/') + 1);
    if (entry === undefined || spelling === name) return;
    directory.saveDurableEntries(this.#disk.nowMs());
    directory.names.delete(name);
    directory.names.set(spelling, entry);
  }

  syncDirectory(path: string): void {
    this.#check(path, 'sync');
    this.#checkOpenFileLimit(path);
    this.#directory(path).history.clear();
    this.#disk.syncNamesTo(path);
  }

  async syncDirectoryAsync(path: string): Promise<void> {
    this.#check(path, 'sync');
    const { clock } = this.#owner;
    await pause(clock, this.#disk.syncDelayMs);
    this.syncDirectory(path);
  }

  readFile(path: string): Uint8Array {
    this.#check(path, 'read');
    this.#checkOpenFileLimit(path);
    const entry = this.#disk.find(path);
    if (entry?.kind !== 'file') throw new DiskError('not-found', path, `${path} does not exist`);
    return entry.contents();
  }

  writeFileAtomic(path: string, bytes: Uint8Array): void {
    const temporary = `${path}.tmp`;
    const file = this.open(temporary, 'create');
    file.truncate(0);
    file.write(bytes, 0);
    file.syncNow();
    file.close();
    this.rename(temporary, path);
    this.syncDirectory(path.slice(0, Math.max(path.lastIndexOf('/'), 0)));
  }

  modifiedMs(path: string): number {
    this.#check(path, 'read');
    const entry = this.#disk.find(path);
    if (entry === null) throw new DiskError('not-found', path, `${path} does not exist`);
    return entry.modifiedMs;
  }

  setModifiedMs(path: string, ms: number): void {
    this.#check(path, 'write');
    const entry = this.#disk.find(path);
    if (entry === null) throw new DiskError('not-found', path, `${path} does not exist`);
    entry.modifiedMs = ms;
  }

  markPower(path: string): void {
    this.#check(path, 'write');
    this.#disk.powerMarks.add(path);
  }

  hasKeptPower(path: string): boolean {
    this.#owner.requireAlive();
    return this.#disk.powerMarks.has(path);
  }

  volume(): { totalBytes: number; usableBytes: number } {
    this.#owner.requireAlive();
    const { capacityBytes, usedBytes } = this.#disk;
    return { totalBytes: capacityBytes, usableBytes: Math.max(0, capacityBytes - usedBytes) };
  }

  lock(path: string): { release(): void } {
    this.#check(path, 'write');
    if (this.#disk.locks.get(path)?.isAlive === true) throw new DiskError('busy', path, `${path} is locked already`);
    this.open(path, 'create').close();
    this.#disk.locks.set(path, this.#owner);
    const release = (): void => {
      this.#disk.locks.delete(path);
      if (this.#disk.find(path) !== null) this.#unlink(path);
    };
    return { release };
  }

  #fileHandle(path: string, file: SimulatedFile, isWritable: boolean): File {
    const disk = this.#disk;
    let isOpen = true;
    const check = (operation: Operation): void => {
      this.#check(path, operation);
      if (!isOpen) throw new DiskError('io', path, `${path} is closed`);
      if (!isWritable && operation !== 'read') throw new DiskError('denied', path, `${path} is open for reading only`);
    };
    const resize = (change: () => void, end: number): void => {
      const growth = end - file.size;
      if (growth > disk.capacityBytes - disk.usedBytes) {
        throw new DiskError('no-space', path, `${path}: no space for ${growth} more bytes on the disk`);
      }
      const before = file.size;
      change();
      disk.usedBytes += file.size - before;
      file.modifiedMs = this.#owner.clock.wallMs();
    };
    const write = (source: Uint8Array, position: number): void => {
      check('write');
      resize(() => file.write(source, position), Math.max(file.size, position + source.length));
    };
    const finish = (syncStart: ReturnType<SimulatedFile['beginSync']>): void => {
      file.finishSync(syncStart);
      disk.syncNamesTo(path);
    };
    return {
      path,
      size: () => {
        check('read');
        return file.size;
      },
      read: (target, targetStart, length, position) => {
        check('read');
        return file.read(target, targetStart, length, position);
      },
      write,
      writeAll: (sources, position) => {
        let next = position;
        for (const source of sources) {
          write(source, next);
          next += source.length;
        }
      },
      truncate: (length) => {
        check('write');
        resize(() => file.truncate(length), length);
      },
      syncNow: () => {
        check('sync');
        finish(file.beginSync());
      },
      sync: async () => {
        check('sync');
        const syncStart = file.beginSync();
        const { clock } = this.#owner;
        await pause(clock, disk.syncDelayMs);
        this.#check(path, 'sync');
        finish(syncStart);
      },
      close: () => {
        isOpen = false;
      },
    };
  }

  #unlink(path: string): void {
    const { directory, name } = this.#disk.parentOf(path);
    const entry = directory.names.get(name);
    if (entry === undefined) return;
    this.#disk.usedBytes -= entry.kind === 'directory' ? directorySize(entry) : entry.size;
    directory.saveDurableEntries(this.#disk.nowMs());
    directory.names.delete(name);
  }

  #directory(path: string): SimulatedDirectory {
    this.#check(path, 'read');
    const entry = this.#disk.find(path);
    if (entry === null) throw new DiskError('not-found', path, `${path} does not exist`);
    if (entry.kind === 'file') throw new DiskError('io', path, `${path} is a file, not a directory`);
    return entry;
  }

  /**
   * Throws if the `too-many-files` fault is active for the path, as a real process does when it has no file descriptors
   * left.
   */
  #checkOpenFileLimit(path: string): void {
    if (this.#disk.fault !== 'too-many-files' || !this.#isUnderFault(path)) return;
    throw new DiskError('exhausted', path, `${path}: too many open files in this process: raise \`ulimit -n\` (open)`);
  }

  #isUnderFault(path: string): boolean {
    const { faultUnder } = this.#disk;
    return faultUnder === null || `${path}/`.startsWith(`${faultUnder}/`);
  }

  #check(path: string, operation: Operation): void {
    this.#owner.requireAlive();
    const { fault } = this.#disk;
    if (fault === null || fault === 'too-many-files' || !this.#isUnderFault(path)) return;
    // An `io` fault fails reads, writes and syncs. A full or read-only disk fails only writes.
    if (fault === 'io' || operation === 'write')
      throw new DiskError(fault, path, `${path}: disk fault '${fault}' at ${operation}`);
  }
}
