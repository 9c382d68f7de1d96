// An exclusive lock, implemented as a file that identifies the process holding the lock. A stale lock is taken over
// (lock-holder.ts decides which locks are stale). This file is not Kafka's `.lock` file, which stays empty.
//
// A full disk has no room for that content. The lock is then an empty file with a second hard link, whose name holds it.
// If the disk refuses even an empty file, both names are links to a JSON file beside the lock, which is never written
// through them.

import { linkSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { DiskError, LockHeldError } from '../runtime.ts';
import { blockProcess } from './block.ts';
import { systemErrorCode, toDiskError } from './disk-errors.ts';
import { retryWhileInUse } from './files-in-use.ts';
import { nativeGuardFileOperations } from './lock-guard.ts';
import {
  buildGuardFilePath,
  parseGuardFilePath,
  liveLockHolderPid,
  formatLockFileContent,
  type ProcessLivenessChecks,
} from './lock-holder.ts';
import { cachedProcessStartMs, getProcessStartTimeMs } from './process-table.ts';

const takeOverTriesMax = 5;
/**
 * How long to wait for an empty lock file to get its content. On a file system without hard links, a lock file is
 * created empty and then written. A lock file that stays empty for this long was left by a process that crashed.
 */
const emptyLockWaitMs = 300;

const holderInfix = '.holder.';

const holderPathOf = (path: string, content: string): string => `${path}${holderInfix}${encodeURIComponent(content)}`;

/**
 * Returns the content in the name of a lock file's second link, or an empty string if there is no such link. A borrowed
 * file can also have the links of dead processes, which must not make a live holder's lock look stale.
 */
function readFromHolderLink(path: string): string {
  const { ino } = statSync(path, { bigint: true });
  const isLink = (name: string) =>
    statSync(join(dirname(path), name), { bigint: true, throwIfNoEntry: false })?.ino === ino;
  const prefix = basename(path).replace(/\.stale\.\d+$/, '') + holderInfix;
  const links = readdirSync(dirname(path)).filter((name) => name.startsWith(prefix) && isLink(name));
  const contents = links.map((link) => decodeURIComponent(link.split(holderInfix)[1] ?? ''));
  const isLive = (content: string): boolean => liveLockHolderPid(content, path, systemOperations) !== null;
  return (contents.length > 1 ? contents.find(isLive) : undefined) ?? contents[0] ?? '';
}

function readIfPresent(path: string): string | null {
  try {
    const text = retryWhileInUse(() => readFileSync(path, 'utf8'));
    return /^\d/.test(text) ? text : readFromHolderLink(path) || text;
  } catch (error) {
    if (systemErrorCode(error) === 'ENOENT') return null;
    throw toDiskError(error, path, 'read lock');
  }
}

/** Returns the pid of the live process that holds the lock, or null if there is none. */
export function readLockHolderPid(path: string): number | null {
  const content = readIfPresent(path);
  return content === null
    ? null
    : liveLockHolderPid(content, path, { guards: nativeGuardFileOperations, startedMs: cachedProcessStartMs });
}

/**
 * Returns the pid in a lock file, or null if the file cannot be read. Unlike `readLockHolderPid`, this does not check
 * that the process is alive, which can block for half a second.
 */
export function readRecordedLockPid(path: string): number | null {
  try {
    const pid = Number.parseInt(readFileSync(path, 'utf8'));
    return pid > 0 ? pid : null;
  } catch {
    return null;
  }
}

/** The system operations that tests replace. */
export type LockFileDependencies = ProcessLivenessChecks & {
  readonly link: (from: string, to: string) => void;
  readonly write: (path: string, content: string) => void;
  readonly wait: (ms: number) => void;
};

const systemOperations: LockFileDependencies = {
  link: linkSync,
  write: (path, content) => writeFileSync(path, content, { mode: 0o600 }),
  wait: blockProcess,
  guards: nativeGuardFileOperations,
  startedMs: getProcessStartTimeMs,
};

export function acquireLockFile(path: string, replaced: Partial<LockFileDependencies> = {}): { release(): void } {
  const operations = { ...systemOperations, ...replaced };
  const temporaryPath = `${path}.${process.pid}`;
  const guardId = Math.random().toString(16).slice(2);
  let guard: { release(): void } | null = null;
  let holderPath: string | null = null;
  try {
    // On Windows and macOS, an OS-level lock on a second file (the "guard file") proves that this process is alive.
    // Acquire it first, because the lock file's content refers to it. See lock-guard.ts.
    guard = operations.guards.hold(buildGuardFilePath(path, guardId));
    const content = formatLockFileContent(guard === null ? null : guardId);
    // Remove any leftover temporary file first. A dead process with the same pid may have left one that is still
    // hard-linked to its stale lock file. Writing to that temporary file would put this process's identity into the
    // stale lock, which would then look live.
    remove(temporaryPath);
    // Write the content to a temporary file and then hard-link it to the lock path, so that other processes never see a
    // partly written lock file. Without hard links, it is copied instead.
    try {
      operations.write(temporaryPath, content);
    } catch (error) {
      if (toDiskError(error, path, 'lock').code !== 'no-space') throw error;
      // If this process holds the lock already, the link below exists and must not be replaced.
      removeIfStale(path, operations);
      createWithoutSpace(temporaryPath, operations);
      holderPath = holderPathOf(path, content);
      operations.link(temporaryPath, holderPath);
    }
    for (let tries = 0; tries < takeOverTriesMax; tries++) {
      if (linkIfFree(temporaryPath, path, operations)) return createLockHandle(path, content, guard, holderPath);
      removeIfStale(path, operations);
    }
    throw new DiskError('busy', path, `${path}: several processes are competing for this lock; try again`);
  } catch (error) {
    if (holderPath !== null) remove(holderPath);
    guard?.release();
    throw toDiskError(error, path, 'lock');
  } finally {
    remove(temporaryPath);
  }
}

/** Creates an empty file or, if that is refused too, another name for an existing file. Nothing may be written to it. */
function createWithoutSpace(path: string, operations: LockFileDependencies): void {
  try {
    operations.write(path, '');
  } catch (error) {
    const borrowed = readdirSync(dirname(path)).find((name) => name.endsWith('.json'));
    if (borrowed === undefined || toDiskError(error, path, 'lock').code !== 'no-space') throw error;
    remove(path);
    operations.link(join(dirname(path), borrowed), path);
  }
}

function remove(path: string): void {
  retryWhileInUse(() => rmSync(path, { force: true }));
}

function linkIfFree(temporaryPath: string, path: string, operations: LockFileDependencies): boolean {
  try {
    linkOrCopy(temporaryPath, path, operations);
    return true;
  } catch (error) {
    if (systemErrorCode(error) === 'EEXIST') return false;
    throw error;
  }
}

/**
 * Hard-links the lock file into place, or falls back to creating it exclusively, because exFAT and many shared folders
 * have no hard links. Platforms report that with different error codes, so any error except EEXIST triggers the
 * fallback.
 */
function linkOrCopy(temporaryPath: string, path: string, operations: LockFileDependencies): void {
  try {
    operations.link(temporaryPath, path);
  } catch (error) {
    if (systemErrorCode(error) === 'EEXIST') throw error;
    writeFileSync(path, readFileSync(temporaryPath), { flag: 'wx', mode: 0o600 });
  }
}

function readOnceFilled(path: string, operations: LockFileDependencies): string | null {
  const content = readIfPresent(path);
  if (content !== '') return content;
  operations.wait(emptyLockWaitMs);
  return readIfPresent(path);
}

/** Removes the lock if its holder is dead. Throws a 'busy' DiskError if the holder is alive. */
function removeIfStale(path: string, operations: LockFileDependencies): void {
  const content = readOnceFilled(path, operations);
  if (content === null) return;
  const pid = liveLockHolderPid(content, path, operations);
  if (pid !== null) throw new LockHeldError(path, pid);
  // Another process may have replaced the stale lock with its own since the check above. Move the lock file aside
  // instead of deleting it, and put it back if its content has changed.
  const stalePath = `${path}.stale.${process.pid}`;
  try {
    retryWhileInUse(() => renameSync(path, stalePath));
  } catch (error) {
    if (systemErrorCode(error) === 'ENOENT') return;
    throw error;
  }
  if (readIfPresent(stalePath) !== content) linkIfFree(stalePath, path, operations);
  else if (readFromHolderLink(stalePath) === content) remove(holderPathOf(path, content));
  remove(stalePath);
  const guard = parseGuardFilePath(content, path);
  if (guard !== null) remove(guard);
}

function createLockHandle(
  path: string,
  content: string,
  guard: { release(): void } | null,
  holderPath: string | null,
): { release(): void } {
  const release = (): void => {
    process.removeListener('exit', release);
    if (readIfPresent(path) === content) remove(path);
    if (holderPath !== null) remove(holderPath);
    guard?.release();
  };
  process.once('exit', release);
  return { release };
}
