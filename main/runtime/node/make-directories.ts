// A directory with those that are missing above it. Node's own recursive mkdir never ends where a parent exists and takes no
// children: below /proc, or in a working directory that was deleted.

import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { systemCode } from './disk-errors.ts';

/** Returns the first directory that it made; null when all were there. Throws the system's errors. */
export function makeDirectories(path: string, mode = 0o777): string | null {
  try {
    return makeOne(path, mode);
  } catch (error) {
    if (systemCode(error) !== 'ENOENT' || dirname(path) === path) throw error;
  }
  const first = makeDirectories(dirname(path), mode);
  const made = makeOne(path, mode);
  return first ?? made;
}

function makeOne(path: string, mode: number): string | null {
  try {
    mkdirSync(path, mode);
    return path;
  } catch (error) {
    // Not only EEXIST: a drive's root, or a directory on a volume that is read-only, is refused for other reasons first.
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return null;
    throw error;
  }
}
