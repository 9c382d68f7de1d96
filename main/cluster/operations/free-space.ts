// Refuses a copy that would fill the disk, because a broker stops when it cannot write.

import { formatBytes } from '../../core/format.ts';
import { directorySizeBytes } from '../../runtime/copy-tree.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';

/** The space that a copy must leave for indexes, metadata and application logs. */
const reserveBytes = 4 * 1024 * 1024;

export const freeSpaceAdvice = 'free some disk space, for example by deleting a checkpoint';

export const isDiskFull = (disk: Disk, path: string): boolean => disk.volume(path).usableBytes < reserveBytes;

export function requireFreeSpace(disk: Disk, path: string, copiedBytes: number): void {
  const { usableBytes } = disk.volume(path);
  const neededBytes = copiedBytes + reserveBytes;
  if (usableBytes >= neededBytes) return;
  const message = `the copy needs ${formatBytes(neededBytes)} of disk space, but only ${formatBytes(usableBytes)} is free`;
  throw new ClusterError('NO_SPACE', `${message}, so it was not started`, freeSpaceAdvice);
}

/** Estimates the size of a copy of log directories. It leaves out the indexes, which are preallocated but sparse. */
export function estimateCopyBytes(disk: Disk, paths: readonly string[]): number {
  const measure = (path: string): number => {
    try {
      if (!disk.isDirectory(path)) return /\.(time)?index$/.test(path) ? 0 : directorySizeBytes(disk, path);
      return disk.list(path).reduce((sum, name) => sum + measure(`${path}/${name}`), 0);
    } catch (error) {
      // A running broker may delete a segment at any time.
      if (error instanceof DiskError && error.code === 'not-found') return 0;
      throw error;
    }
  };
  return paths.reduce((sum, path) => sum + measure(path), 0);
}
