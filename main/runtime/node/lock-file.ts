// An exclusive lock held by a process, as a file that names it. A holder that is dead (or whose pid another program
// has now) is recognised and its lock taken over. Kafka's own `.lock` stays empty: this is a file of ours beside it.

import { linkSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { uptime } from 'node:os';
import { DiskError } from '../runtime.ts';
import { block } from './block.ts';
import { systemCode, toDiskError } from './disk-errors.ts';
import { onceFree } from './held-files.ts';
import { hasFiles, processEntry, startedMs, startedMsByPs } from './process-table.ts';

const takeOverTriesMax = 5;
/** Between making a lock and filling it, where that takes two steps. One that stays empty is left by a crash. */
const fillingMs = 300;

/** A process that began so much later than the holder of a lock is another one. `ps` tells seconds. */
const laterMs = 1000;
/** Where the kernel's count is not to be had: by the clock, as this process itself knows it. */
const byClock = '@';

/** When the process began, in the kernel's own count; null where that is not cheap to know. */
function processStart(pid: number): string | null {
  if (!hasFiles) return null;
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The name in parentheses may hold blanks; field 22 counts from the one after it.
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? null;
  } catch {
    return null;
  }
}

/** Whether a process with this pid exists and can still do something: a killed one that nobody has reaped can't. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    return systemCode(error) === 'EPERM';
  }
  if (!hasFiles) return true;
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return stat[stat.lastIndexOf(')') + 2] !== 'Z';
  } catch {
    // It ended just now, or /proc hides it.
    return true;
  }
}

function readIfPresent(path: string): string | null {
  try {
    return onceFree(() => readFileSync(path, 'utf8'));
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return null;
    throw toDiskError(error, path, 'read lock');
  }
}

/** Written before this machine or the process started: its holder is gone, whoever has the pid now. */
function isOlderThan(path: string, pid: number): boolean {
  const modifiedMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (modifiedMs < Date.now() - uptime() * 1000) return true;
  const beganMs = startedMsByPs(pid);
  // A clock that was set back makes a holder look younger than its lock: one of ours is believed in any case.
  return beganMs !== null && modifiedMs < beganMs && !/highwater/i.test(processEntry(pid)?.commandLine ?? '');
}

/**
 * The pid of the living holder, or null when the lock is stale. Windows gives the pids of a cluster that was killed to the next
 * processes that start, which may be its brokers again.
 */
function livingHolder(content: string, path: string): number | null {
  const [pidText, start] = content.trim().split(' ');
  const pid = Number(pidText);
  if (!Number.isSafeInteger(pid) || pid <= 0 || !isRunning(pid)) return null;
  if (start?.startsWith(byClock) === true) {
    return (startedMs(pid) ?? 0) > Number(start.slice(byClock.length)) + laterMs ? null : pid;
  }
  const startNow = processStart(pid);
  if (start === undefined || start === '-' || startNow === null) return isOlderThan(path, pid) ? null : pid;
  return start === startNow ? pid : null;
}

/** The living process that holds the lock; null: nobody does. */
export function lockHolder(path: string): number | null {
  const content = readIfPresent(path);
  return content === null ? null : livingHolder(content, path);
}

/** Tests replace these. */
export type LockMeans = { readonly link: (from: string, to: string) => void; readonly wait: (ms: number) => void };

export function takeLock(path: string, means: LockMeans = { link: linkSync, wait: block }): { release(): void } {
  const start = processStart(process.pid) ?? `${byClock}${Math.round(performance.timeOrigin)}`;
  const content = `${process.pid} ${start}\n`;
  const own = `${path}.${process.pid}`;
  try {
    // Linked into place with its content, so that nobody sees an empty lock where there are hard links.
    writeFileSync(own, content, { mode: 0o600 });
    for (let tries = 0; tries < takeOverTriesMax; tries++) {
      if (linkIfFree(own, path, means)) return heldLock(path, content);
      removeIfStale(path, means);
    }
    throw new DiskError('busy', path, `${path}: several processes try to take this lock at once; try again`);
  } catch (error) {
    throw toDiskError(error, path, 'lock');
  } finally {
    remove(own);
  }
}

function remove(path: string): void {
  onceFree(() => rmSync(path, { force: true }));
}

function linkIfFree(own: string, path: string, means: LockMeans): boolean {
  try {
    linkOrCopy(own, path, means);
    return true;
  } catch (error) {
    if (systemCode(error) === 'EEXIST') return false;
    throw error;
  }
}

/** exFAT and many shared folders have no hard links, and each system has its own error for that. */
function linkOrCopy(own: string, path: string, means: LockMeans): void {
  try {
    means.link(own, path);
  } catch (error) {
    if (systemCode(error) === 'EEXIST') throw error;
    writeFileSync(path, readFileSync(own), { flag: 'wx', mode: 0o600 });
  }
}

function readOnceFilled(path: string, means: LockMeans): string | null {
  const content = readIfPresent(path);
  if (content !== '') return content;
  means.wait(fillingMs);
  return readIfPresent(path);
}

/** Removes a lock whose holder is dead; throws 'busy' when it lives. */
function removeIfStale(path: string, means: LockMeans): void {
  const content = readOnceFilled(path, means);
  if (content === null) return;
  const pid = livingHolder(content, path);
  if (pid !== null) throw new DiskError('busy', path, `${path}: locked by process ${pid}, which is running`);
  // Another process may do the same at this moment: what was moved away must be what was judged.
  const aside = `${path}.stale.${process.pid}`;
  try {
    onceFree(() => renameSync(path, aside));
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return;
    throw error;
  }
  if (readIfPresent(aside) !== content) linkIfFree(aside, path, means);
  remove(aside);
}

function heldLock(path: string, content: string): { release(): void } {
  const release = (): void => {
    process.removeListener('exit', release);
    if (readIfPresent(path) === content) remove(path);
  };
  process.once('exit', release);
  return { release };
}
