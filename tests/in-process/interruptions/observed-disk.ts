// Lets a test end or fail a simulated process between any two of its disk writes.

import type { Disk } from '../../../main/runtime/runtime.ts';

/** `needsSpace` is false for the changes that a full disk permits: a rename, a removal and a new empty file. */
export type WriteObserver = (needsSpace: boolean) => void;

/** Calls `beforeWrite` ahead of every change. An atomic write and the removal of a tree count as their single steps. */
export function observeWrites(disk: Disk, beforeWrite: WriteObserver): void {
  const open = disk.open.bind(disk);
  const makeDirectory = disk.makeDirectory.bind(disk);
  const remove = disk.remove.bind(disk);
  const rename = disk.rename.bind(disk);
  disk.open = (path, mode) => {
    // The simulation writes the brokers' application logs through the supervisor's disk.
    if (path.includes('/highwater/logs/')) return open(path, mode);
    if (mode === 'create' && !disk.exists(path)) beforeWrite(false);
    const file = open(path, mode);
    return {
      ...file,
      write(source, position) {
        beforeWrite(true);
        file.write(source, position);
      },
    };
  };
  disk.makeDirectory = (path) => {
    if (!disk.exists(path)) beforeWrite(true);
    return makeDirectory(path);
  };
  disk.remove = (path) => {
    if (disk.exists(path)) beforeWrite(false);
    remove(path);
  };
  disk.rename = (from, to) => {
    beforeWrite(false);
    rename(from, to);
  };
  disk.removeTree = (path) => {
    for (const name of disk.isDirectory(path) ? disk.list(path) : []) disk.removeTree(`${path}/${name}`);
    disk.remove(path);
  };
}
