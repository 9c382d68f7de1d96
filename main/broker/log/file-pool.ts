// A bounded pool of open files. Files are opened on first use and closed when too many are open, so thousands of idle
// partitions need no file descriptors. Callers must not keep a file handle, because the pool may close it.

import { assert } from '../../core/assert.ts';
import type { Disk, File } from '../../runtime/runtime.ts';
import { joinPath } from './segment-names.ts';

/**
 * The default maximum number of open log files per node. The limit is low because all brokers on the machine share the
 * system's file descriptors.
 */
export const defaultMaxOpenFiles = 768;

export class FilePool {
  readonly disk: Disk;
  readonly #openFilesMax: number;
  /**
   * The open files, in eviction order. Eviction gives a recently used file a second chance by moving it to the back.
   */
  readonly #open = new Set<PooledFile>();

  constructor(disk: Disk, openFilesMax: number = defaultMaxOpenFiles) {
    this.disk = disk;
    this.#openFilesMax = openFilesMax;
  }

  get openCount(): number {
    return this.#open.size;
  }

  /** Called by PooledFile after it opens its file. */
  onFileOpened(file: PooledFile): void {
    this.#open.add(file);
    if (this.#open.size > this.#openFilesMax) this.#evict(file);
  }

  /** Called by PooledFile after it closes its file. */
  onFileClosed(file: PooledFile): void {
    this.#open.delete(file);
  }

  /** Closes the files that were not used since the previous call, except those that are being synced. */
  closeIdle(): void {
    for (const file of this.#open) {
      if (file.wasUsed) file.wasUsed = false;
      else if (!file.isPinned) file.close();
    }
  }

  /**
   * Closes files until the pool is within its limit. Skips files that are being synced, and `newest`, which the caller
   * is about to use.
   */
  #evict(newest: PooledFile): void {
    let rounds = this.#open.size * 2;
    for (const file of this.#open) {
      if (this.#open.size <= this.#openFilesMax || rounds-- <= 0) return;
      if (file.wasUsed || file.isPinned || file === newest) {
        file.wasUsed = false;
        this.#open.delete(file);
        this.#open.add(file);
      } else file.close();
    }
  }
}

/** The read-only operations of a file. */
export type ReadableFile = Pick<File, 'read' | 'size'>;

/**
 * An open file and its number of syncs in progress. If the file is released during a sync, it is closed when the last
 * sync ends.
 */
type OpenHandle = { readonly file: File; syncs: number; isReleased: boolean };

export class PooledFile {
  readonly #pool: FilePool;
  /**
   * The file's directory. Storing the directory and the file name separately saves memory, because both strings are
   * usually shared with other files.
   */
  #directory: string;
  #name: string;
  #openHandle: OpenHandle | null = null;
  #isRemoved = false;
  /** True if the file appeared in a directory listing, which saves an existence check before the first open. */
  #isKnownToExist: boolean;
  /**
   * Counts the calls to `getForWrite`. The file needs a sync while this count differs from `#syncedChangeCount`. The
   * count starts at 1, because an earlier process may have left unsynced writes.
   */
  #changeCount = 1;
  #syncedChangeCount = 0;
  wasUsed = false;

  constructor(pool: FilePool, directory: string, name: string, isKnownToExist = false) {
    this.#pool = pool;
    this.#directory = directory;
    this.#name = name;
    this.#isKnownToExist = isKnownToExist;
  }

  get directory(): string {
    return this.#directory;
  }

  get path(): string {
    return joinPath(this.#directory, this.#name);
  }

  get isPinned(): boolean {
    return this.#openHandle !== null && this.#openHandle.syncs > 0;
  }

  /** Opens the file for reading, creating it if missing. Do not keep the result: opening another file may close it. */
  get(): ReadableFile {
    this.wasUsed = true;
    return this.#openHandle?.file ?? this.#open().file;
  }

  /** Like `get`, but allows writes and marks the file as needing a sync. */
  getForWrite(): Pick<File, 'read' | 'size' | 'write' | 'truncate'> {
    this.wasUsed = true;
    this.#changeCount++;
    return this.#openHandle?.file ?? this.#open().file;
  }

  exists(): boolean {
    return this.#openHandle !== null || this.#isKnownToExist || this.#pool.disk.exists(this.path);
  }

  /** Returns the file's size in bytes, or 0 if the file does not exist. */
  sizeBytes(): number {
    return this.exists() ? this.get().size() : 0;
  }

  /** Records that the previous process synced the file. Call this before the first write. */
  noteDurable(): void {
    this.#syncedChangeCount = this.#changeCount;
  }

  get isUnsynced(): boolean {
    return this.#syncedChangeCount !== this.#changeCount;
  }

  /** Syncs the file, blocking. Skips the system call if nothing was written since the last sync. */
  syncNow(): void {
    if (this.#syncedChangeCount === this.#changeCount) return;
    if (this.exists()) (this.#openHandle ?? this.#open()).file.syncNow();
    this.#syncedChangeCount = this.#changeCount;
  }

  async sync(): Promise<void> {
    if (this.#syncedChangeCount === this.#changeCount) return;
    // Capture the change count before the sync starts, because the sync does not cover writes made while it runs.
    const covered = this.#changeCount;
    if (this.exists()) await this.#syncHandle(this.#openHandle ?? this.#open());
    this.#syncedChangeCount = Math.max(this.#syncedChangeCount, covered);
  }

  async #syncHandle(opening: OpenHandle): Promise<void> {
    opening.syncs++;
    try {
      await opening.file.sync();
    } finally {
      opening.syncs--;
      if (opening.isReleased && opening.syncs === 0) opening.file.close();
    }
  }

  close(): void {
    const opening = this.#openHandle;
    if (opening === null) return;
    this.#openHandle = null;
    this.#pool.onFileClosed(this);
    opening.isReleased = true;
    if (opening.syncs === 0) opening.file.close();
  }

  /** Closes the file and renames it. A missing file is not an error. */
  rename(to: string): void {
    this.close();
    this.#isKnownToExist = false;
    if (this.#pool.disk.exists(this.path)) this.#pool.disk.rename(this.path, to);
    const end = to.lastIndexOf('/');
    this.#directory = to.slice(0, end);
    this.#name = to.slice(end + 1);
  }

  remove(): void {
    this.close();
    this.#isRemoved = true;
    this.#pool.disk.remove(this.path);
  }

  #open(): OpenHandle {
    assert(!this.#isRemoved, `${this.path} is used after it was removed`);
    const file = this.#pool.disk.open(this.path, this.#isKnownToExist ? 'write' : 'create');
    this.#isKnownToExist = false;
    const opening = { file, syncs: 0, isReleased: false };
    this.#openHandle = opening;
    this.#pool.onFileOpened(this);
    return opening;
  }
}
