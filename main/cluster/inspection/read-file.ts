// Helpers for reading a broker's files while the broker may be changing or deleting them.

import { DiskError, type Disk, type File } from '../../runtime/runtime.ts';

export function withOpenFile<Result>(disk: Disk, path: string, action: (file: File) => Result): Result {
  const file = disk.open(path, 'read');
  try {
    return action(file);
  } finally {
    file.close();
  }
}

/** Reads `length` bytes, or fewer if the file ends before that. */
export function readBytes(file: File, position: number, length: number): Buffer {
  const target = Buffer.alloc(length);
  const count = file.read(target, 0, length, position);
  return count === length ? target : target.subarray(0, count);
}

/** Returns the result of `read`, or `fallback` if the file does not exist. Retention may delete a file at any time. */
export function withMissingFileFallback<Result>(fallback: Result, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof DiskError && error.code === 'not-found') return fallback;
    throw error;
  }
}
