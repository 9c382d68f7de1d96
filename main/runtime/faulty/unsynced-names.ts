// Tracks the directory changes that a power loss would undo: the creations, renames and removals that are not durable
// yet. The model assumes that the file system commits these changes in order, as a journaling one does. Syncing any
// file therefore makes all earlier changes durable, and a power loss undoes only the most recent ones.

import type { Disk, Random } from '../runtime.ts';
import { DirtyHistory } from '../writeback.ts';

type NameChange =
  | { readonly kind: 'made-file' | 'made-directory'; readonly path: string }
  | { readonly kind: 'renamed'; readonly from: string; readonly to: string; readonly replaced: Uint8Array | null }
  | { readonly kind: 'removed'; readonly path: string; readonly contents: Uint8Array };

/**
 * Directory changes are kept in memory so that a simulated power loss can undo them. These constants limit the number
 * of changes and the total size of the saved copies of removed or replaced files. Beyond either limit, all changes are
 * treated as synced and forgotten.
 */
const changesMax = 10_000;
const keptBytesMax = 16 * 1024 * 1024;

export class UnsyncedDirectoryChanges {
  #changes: NameChange[] = [];
  #settledCount = 0;
  #keptBytes = 0;
  /** The earlier values of `mark`. */
  readonly #history = new DirtyHistory<number>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /**
   * The number of directory changes recorded so far. A sync saves this number when it starts, and passes it to
   * `markDurableUpTo` when it finishes. Changes made during the sync therefore stay unsynced.
   */
  get mark(): number {
    return this.#settledCount + this.#changes.length;
  }

  add(change: NameChange): void {
    this.#history.beforeChange(this.#nowMs(), () => this.mark);
    this.#changes.push(change);
    this.#keptBytes += bytesOf(change);
    if (this.#changes.length > changesMax || this.#keptBytes > keptBytesMax) this.markDurableUpTo(this.mark);
  }

  /** Treats the first `mark` directory changes as durable. Pass a value read earlier from the `mark` getter. */
  markDurableUpTo(mark: number): void {
    const count = mark - this.#settledCount;
    if (count <= 0) return;
    for (const change of this.#changes.slice(0, count)) this.#keptBytes -= bytesOf(change);
    this.#changes = this.#changes.slice(count);
    this.#settledCount = mark;
  }

  /**
   * Simulates a power loss by undoing the unsynced directory changes, newest first. Returns how many were undone. If a
   * random generator is passed as `torn`, a random number of the oldest changes survives.
   */
  rollBack(disk: Disk, torn: Random | null): number {
    this.markDurableUpTo(this.#history.stateOnDisk(this.#nowMs()) ?? this.mark);
    const kept = torn === null ? 0 : torn.below(this.#changes.length + 1);
    const lost = this.#changes.slice(kept).reverse();
    for (const change of lost) undo(disk, change);
    return lost.length;
  }
}

function bytesOf(change: NameChange): number {
  if (change.kind === 'removed') return change.contents.length;
  return change.kind === 'renamed' ? (change.replaced?.length ?? 0) : 0;
}

function undo(disk: Disk, change: NameChange): void {
  switch (change.kind) {
    case 'made-file':
      disk.remove(change.path);
      return;
    case 'made-directory':
      disk.removeTree(change.path);
      return;
    case 'renamed':
      if (disk.exists(change.to)) disk.rename(change.to, change.from);
      if (change.replaced !== null) overwriteFile(disk, change.to, change.replaced);
      return;
    case 'removed':
      overwriteFile(disk, change.path, change.contents);
      return;
  }
}

function overwriteFile(disk: Disk, path: string, bytes: Uint8Array): void {
  const file = disk.open(path, 'create');
  file.truncate(0);
  file.write(bytes, 0);
  file.close();
}
