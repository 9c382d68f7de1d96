// A guard file is a file that the operating system keeps locked for as long as the locking process exists, even while
// that process is frozen. The guard file shows whether the holder of a lock is alive without relying on the holder's
// pid, which Windows reuses within seconds. Node can take such a lock only on Windows and macOS, through the flags of
// `open`. On Linux, processes are identified through /proc instead.

import { closeSync, constants, openSync, rmSync } from 'node:fs';
import { systemErrorCode } from './disk-errors.ts';
import { retryWhileInUse } from './files-in-use.ts';

/**
 * Whether a guard file is locked by a live process. `unknown` means that the file is missing or cannot be opened, or
 * that the system has no such locks.
 */
export type GuardFileState = 'held' | 'abandoned' | 'unknown';

export type GuardFileLocks = {
  /** Creates and locks the file. Returns null where the system or the file system can't lock it. */
  hold(path: string): { release(): void } | null;
  stateOf(path: string): GuardFileState;
};

/**
 * The `open` flags that lock a file on each platform. Node passes them to the system, but has no constants for most of
 * them.
 */
const locking = {
  // UV_FS_O_EXLOCK opens the file without sharing it, so that any other open fails.
  win32: { holdFlags: 0x1000_0000, probeFlags: 0, heldCode: 'EBUSY' },
  // O_EXLOCK and O_SHLOCK, each with O_NONBLOCK. Probes take a shared lock so that they don't exclude each other.
  darwin: { holdFlags: 0x20 | 0x4, probeFlags: 0x10 | 0x4, heldCode: 'EAGAIN' },
} as const;

const system = process.platform === 'win32' || process.platform === 'darwin' ? locking[process.platform] : null;

export const systemGuardFileLocks: GuardFileLocks = { hold, stateOf };

function hold(path: string): { release(): void } | null {
  if (system === null) return null;
  let descriptor: number | null = null;
  const release = (): void => {
    if (descriptor !== null) closeSync(descriptor);
    descriptor = null;
    retryWhileInUse(() => rmSync(path, { force: true }));
  };
  try {
    descriptor = openSync(path, constants.O_CREAT | constants.O_RDWR | system.holdFlags, 0o600);
  } catch {
    // Continue without a guard file, since the file system may not support locks. Any other problem is reported when
    // the lock file is written to the same directory.
  }
  // Verify that the guard file really is locked. Some file systems ignore the lock flag, and an unlocked guard file
  // would make this process look dead.
  if (descriptor !== null && stateOf(path) === 'held') return { release };
  release();
  return null;
}

function stateOf(path: string): GuardFileState {
  if (system === null) return 'unknown';
  try {
    closeSync(openSync(path, constants.O_RDONLY | system.probeFlags));
    return 'abandoned';
  } catch (error) {
    return systemErrorCode(error) === system.heldCode ? 'held' : 'unknown';
  }
}
