// Tracks the files that a simulated power loss would affect, by path. A broker with many partitions can have tens of
// thousands of closed files that were never synced. To save memory, `#prune` stores such a file as a
// `NeverSyncedFile`, instead of as an `UnsyncedFile`.

import { PathTree } from './path-tree.ts';
import { UnsyncedFile, type NeverSyncedFile } from './unsynced-file.ts';

/**
 * The memory limit for saved copies of overwritten or truncated bytes. See `addSavedBytes` for what happens when it is
 * exceeded.
 */
const keptBytesMax = 64 * 1024 * 1024;
/** `#prune` does not run until this many files are tracked. */
const pruneFilesMin = 1024;
/** `#prune` runs again whenever the number of tracked files has grown by this factor. */
const pruneGrowth = 1.25;

export class UnsyncedFileTracker {
  /** The tracked files. A file that was never synced may be stored in its compact form. */
  readonly #files = new PathTree<UnsyncedFile | NeverSyncedFile>();
  /** The approximate number of tracked files. Removed files stay in the count until `#prune` next runs. */
  #count = 0;
  #pruneAtCount = pruneFilesMin;
  /**
   * An upper bound on the memory used by copies of overwritten or truncated data. A simulated power loss restores the
   * data from these copies.
   */
  #keptBytes = 0;
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  has(path: string): boolean {
    return this.#files.get(path) !== undefined;
  }

  /**
   * Returns a file's unsynced state, or undefined if the file is not tracked. `size` supplies the file's current
   * length.
   */
  get(path: string, size: () => number): UnsyncedFile | undefined {
    const known = this.#files.get(path);
    if (known === undefined || known instanceof UnsyncedFile) return known;
    const file = UnsyncedFile.neverSynced(size(), known);
    this.#files.set(path, file);
    return file;
  }

  add(path: string, file: UnsyncedFile): void {
    // Prune first and add the file afterwards. The new file has no unsynced writes yet, so `#prune` would drop it.
    if (++this.#count >= this.#pruneAtCount) this.#prune();
    this.#files.set(path, file);
  }

  delete(path: string): void {
    this.#files.delete(path);
  }

  move(from: string, to: string): void {
    this.#files.move(from, to);
  }

  /** Yields the paths of the files with unsynced changes, some of which may have been written back. */
  *unsyncedPaths(): Generator<string> {
    for (const [path, file] of this.#files.entries())
      if (!(file instanceof UnsyncedFile) || !file.isDurable) yield path;
  }

  /**
   * Adds to the running total of memory used for undo data. Undo data is the old file contents that are kept to
   * simulate a power loss.
   *
   * The total can be too high, because a sync frees undo data without subtracting it. The total is therefore recounted
   * when it exceeds `keptBytesMax`. If the new count is over half that limit, all files are treated as synced, which
   * frees the memory.
   */
  addSavedBytes(addedBytes: number): void {
    this.#keptBytes += addedBytes;
    if (this.#keptBytes <= keptBytesMax) return;
    this.#keptBytes = 0;
    for (const [, file] of this.#files.entries()) this.#keptBytes += file instanceof UnsyncedFile ? file.keptBytes : 0;
    if (this.#keptBytes <= keptBytesMax / 2) return;
    this.#count = this.#files.replaceAll((file) => {
      if (!(file instanceof UnsyncedFile)) return null;
      file.markDurable();
      return file;
    });
    this.#keptBytes = 0;
  }

  #prune(): void {
    this.#count = this.#files.replaceAll((file) => {
      if (!(file instanceof UnsyncedFile) || file.openCount > 0) return file;
      file.writeBack(this.#nowMs());
      return file.isDurable ? null : (file.compact() ?? file);
    });
    this.#pruneAtCount = Math.max(pruneFilesMin, Math.ceil(this.#count * pruneGrowth));
  }
}
