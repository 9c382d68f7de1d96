// Windows can refuse to open, rename or remove a file that another program has open, and virus scanners and search
// indexers briefly open new files. Such failures are retried, and are thrown to the caller only if they persist.

import { rename } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { blockProcess } from './block.ts';
import { systemErrorCode } from './disk-errors.ts';

const waitsMs = [1, 2, 5, 10, 20, 50, 100, 200, 300, 300];
/** A scanner needs longer for a large file, and a caller that does not block can afford to wait for it. */
const patientWaitsMs = [...waitsMs, ...Array.from({ length: 18 }, () => 500)];

/**
 * Whether the error has one of the codes that Windows reports for a file that is in use. On other platforms, EPERM and
 * EACCES are permanent permission errors.
 */
export function isFileInUse(error: unknown): boolean {
  const code = systemErrorCode(error);
  return code === 'EPERM' || code === 'EACCES' || code === 'EBUSY';
}

/**
 * Runs the action, retrying on Windows while the file is in use. Blocks the process while it waits, for up to a second.
 */
export function retryWhileInUse<Result>(
  action: () => Result,
  isWindows = process.platform === 'win32',
  wait = blockProcess,
): Result {
  for (const waitMs of isWindows ? waitsMs : []) {
    try {
      return action();
    } catch (error) {
      if (!isFileInUse(error)) throw error;
      wait(waitMs);
    }
  }
  return action();
}

/** Like `retryWhileInUse`, but it waits for up to ten seconds without blocking. Shared folders report EBUSY on any system. */
export async function retryWhileInUseAsync(
  action: () => Promise<void>,
  isWindows = process.platform === 'win32',
  wait: (ms: number) => Promise<void> = pause,
): Promise<void> {
  for (const waitMs of patientWaitsMs) {
    try {
      return await action();
    } catch (error) {
      if (isWindows ? !isFileInUse(error) : systemErrorCode(error) !== 'EBUSY') throw error;
      await wait(waitMs);
    }
  }
  return action();
}

export const renameWhenFree = (from: string, to: string): Promise<void> => retryWhileInUseAsync(() => rename(from, to));
