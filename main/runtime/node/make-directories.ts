// Creates a directory and its missing parents. Node's own recursive mkdir loops forever if a parent exists but cannot
// have children, as under /proc or in a deleted working directory.

import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { systemErrorCode } from './disk-errors.ts';

/** Returns the outermost directory that was created, or null if all of them existed. Throws Node's system errors. */
export function makeDirectories(path: string, mode = 0o777): string | null {
  try {
    return makeOne(path, mode);
  } catch (error) {
    if (systemErrorCode(error) !== 'ENOENT' || dirname(path) === path) throw error;
  }
  const first = makeDirectories(dirname(path), mode);
  const createdPath = makeOne(path, mode);
  return first ?? createdPath;
}

function makeOne(path: string, mode: number): string | null {
  try {
    mkdirSync(path, mode);
    return path;
  } catch (error) {
    // Check whether the directory exists after any error, not only EEXIST. For an existing drive root or a directory on
    // a read-only volume, mkdir fails with other error codes.
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return null;
    throw error;
  }
}
