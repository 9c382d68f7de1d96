// The content of a lock file, and whether the process that it names still holds it. A pid alone is not enough, because
// the system reuses pids.
//
// The content is `PID START [guard=ID] [boot=ID]`. Earlier versions write and read only the first two fields. START is
// the kernel's start time of the process on Linux, `@` and wall-clock milliseconds elsewhere, or `-` in the oldest
// locks.

import { statSync } from 'node:fs';
import { uptime } from 'node:os';
import type { LockGuards } from './lock-guard.ts';
import { bootId, isRunning, processEntry, startTicks } from './process-table.ts';

/** A process that started this much later than the holder is another process. `ps` reports whole seconds. */
const startToleranceMs = 1000;
const wallClockPrefix = '@';

export type HolderChecks = {
  readonly guards: LockGuards;
  /** The wall-clock start time of a running process, or null if the system does not report it. */
  readonly startedMs: (pid: number) => number | null;
};

export function ownLockContent(guardId: string | null): string {
  const start = startTicks(process.pid) ?? `${wallClockPrefix}${Math.round(performance.timeOrigin)}`;
  const boot = bootId();
  return `${process.pid} ${start}${guardId === null ? '' : ` guard=${guardId}`}${boot === null ? '' : ` boot=${boot}`}\n`;
}

export function guardPath(lockPath: string, guardId: string): string {
  return `${lockPath}.guard.${guardId}`;
}

/** The guard file that the content names, if any. */
export function guardPathIn(content: string, lockPath: string): string | null {
  const guardId = namedField(content, 'guard');
  return guardId === null ? null : guardPath(lockPath, guardId);
}

/** The pid of the living holder, or null if the lock is stale. An uncertain holder is treated as alive. */
export function livingHolder(content: string, path: string, checks: HolderChecks): number | null {
  const [pidText, start = '-'] = content.trim().split(' ');
  const pid = Number(pidText);
  if (!Number.isSafeInteger(pid) || pid <= 0 || !isRunning(pid)) return null;

  const guard = guardPathIn(content, path);
  const state = guard === null ? 'unknown' : checks.guards.stateOf(guard);
  if (state !== 'unknown') return state === 'held' ? pid : null;

  // Start ticks count from the boot, so a service can get the same pid at the same tick after a reboot.
  const [boot, bootNow] = [namedField(content, 'boot'), bootId()];
  if (boot !== null && bootNow !== null && boot !== bootNow) return null;
  return hasStartedLater(pid, start, path, checks) ? null : pid;
}

function namedField(content: string, name: 'guard' | 'boot'): string | null {
  return new RegExp(` ${name}=([0-9a-f-]+)\\s`).exec(content)?.[1] ?? null;
}

/** Whether the process that has the pid now started after the one that wrote the lock. */
function hasStartedLater(pid: number, start: string, path: string, checks: HolderChecks): boolean {
  const isWallClock = start.startsWith(wallClockPrefix);
  const ticksNow = start === '-' || isWallClock ? null : startTicks(pid);
  if (ticksNow !== null) return ticksNow !== start;

  const startNowMs = checks.startedMs(pid);
  if (isWallClock && startNowMs !== null) {
    return startNowMs > Number(start.slice(wallClockPrefix.length)) + startToleranceMs;
  }
  const writtenMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (writtenMs < Date.now() - uptime() * 1000) return true;
  if (startNowMs === null || startNowMs <= writtenMs + startToleranceMs) return false;
  // A clock that was set back makes a holder look younger than its lock, so a Highwater process is always trusted.
  return !/highwater/i.test(processEntry(pid)?.commandLine ?? '');
}
