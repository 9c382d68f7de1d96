// Tracks the directory entries that a power loss would undo: everything created, renamed or removed since the last sync
// of any file. Journaling file systems (ext4, XFS, APFS) commit name changes in order, so every sync makes all earlier
// ones durable, and a power loss undoes a suffix of the list.

import type { Disk, Random } from '../runtime.ts';

type NameChange =
  | { readonly kind: 'made-file' | 'made-directory'; readonly path: string }
  | { readonly kind: 'renamed'; readonly from: string; readonly to: string; readonly replaced: Uint8Array | null }
  | { readonly kind: 'removed'; readonly path: string; readonly contents: Uint8Array };

/**
 * Beyond this many unsynced directory changes, or `keptBytesMax` bytes of saved file contents, all pending changes are
 * treated as durable, as if the OS had flushed them.
 */
const changesMax = 10_000;
const keptBytesMax = 16 * 1024 * 1024;

export class UnsyncedDirectoryChanges {
  #changes: NameChange[] = [];
  #settledCount = 0;
  #keptBytes = 0;

  /** The current position in the list of changes. A sync that starts now makes every change before it durable. */
  get mark(): number {
    return this.#settledCount + this.#changes.length;
  }

  add(change: NameChange): void {
    this.#changes.push(change);
    this.#keptBytes += bytesOf(change);
    if (this.#changes.length > changesMax || this.#keptBytes > keptBytesMax) this.settle(this.mark);
  }

  /** Makes all changes before `mark`, a position in the list of changes, durable. */
  settle(mark: number): void {
    const count = mark - this.#settledCount;
    if (count <= 0) return;
    for (const change of this.#changes.slice(0, count)) this.#keptBytes -= bytesOf(change);
    this.#changes = this.#changes.slice(count);
    this.#settledCount = mark;
  }

  /** Undoes the changes, newest first, and returns how many. With `torn`, only a random suffix is undone. */
  rollBack(disk: Disk, torn: Random | null): number {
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
      if (change.replaced !== null) writeWhole(disk, change.to, change.replaced);
      return;
    case 'removed':
      writeWhole(disk, change.path, change.contents);
      return;
  }
}

function writeWhole(disk: Disk, path: string, bytes: Uint8Array): void {
  const file = disk.open(path, 'create');
  file.truncate(0);
  file.write(bytes, 0);
  file.close();
}
