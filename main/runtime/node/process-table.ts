// Looks up other processes, through /proc on Linux and `ps` on macOS. On Windows, only a process's existence and start
// time are available.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { SchedulerReading } from '../processes.ts';
import { systemErrorCode } from './disk-errors.ts';
import { PsSchedulingReader, toSchedulerState } from './ps-scheduling.ts';
import { readCommandOutputSync } from './spawn-command.ts';
import { locateSystemTool } from './system-tools.ts';

export type ProcessEntry = {
  readonly parent: number;
  readonly commandLine: string;
};

/**
 * Whether /proc can be used to look up processes. Always false on Windows, because under Wine /proc could belong to the
 * Linux host.
 */
const hasProcFileSystem = process.platform !== 'win32' && existsSync('/proc/self/stat');

/** Whether a process with this pid exists. On Linux, a zombie process does not count. */
export function isProcessRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    return systemErrorCode(error) === 'EPERM';
  }
  return statFields(pid)?.[0] !== 'Z';
}

/** Returns the start time of a process in clock ticks since boot, or null if /proc does not provide it. */
export function readProcessStartTicks(pid: number): string | null {
  return statFields(pid)?.[19] ?? null;
}

/** Returns a process's start time and the addresses of its code, stack and arguments, which `exec` changes. */
export function readProcessImage(pid: number): string | null {
  const fields = statFields(pid);
  return fields && [19, 23, 24, 25, 45, 46].map((index) => fields[index]).join(' ');
}

/** Returns the pid of a process's parent, or null if /proc does not provide it. */
export function readParentPid(pid: number): number | null {
  const field = statFields(pid)?.[1];
  return field === undefined ? null : Number(field);
}

/** Lists every process with its parent and its group. Returns null if there is no /proc. */
export function listProcEntries(): { pid: number; parent: number; group: number }[] | null {
  if (!hasProcFileSystem) return null;
  return readdirSync('/proc').flatMap((name) => {
    const fields = /^\d+$/.test(name) ? statFields(Number(name)) : null;
    return fields === null ? [] : [{ pid: Number(name), parent: Number(fields[1]), group: Number(fields[2]) }];
  });
}

/** An id that changes with every boot. Null on systems other than Linux. */
export function bootId(): string | null {
  return readProcFile('sys/kernel/random/boot_id')?.trim() ?? null;
}

/**
 * Returns the fields of /proc/PID/stat that follow the process name. The name is in parentheses, and may itself contain
 * spaces and parentheses.
 */
function statFields(pid: number): string[] | null {
  const stat = readProcFile(`${pid}/stat`);
  return stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? null;
}

/** Reads a file under /proc. Returns null if there is no /proc, the process has ended, or /proc hides the process. */
function readProcFile(name: string): string | null {
  if (!hasProcFileSystem) return null;
  try {
    return readFileSync(`/proc/${name}`, 'utf8');
  } catch {
    return null;
  }
}

/** Looks up a process by pid. Returns null if there is no such process or the platform cannot look it up. */
export function lookUpProcess(pid: number): ProcessEntry | null {
  return hasProcFileSystem ? readProcEntry(pid) : lookUpProcessWithPs(pid);
}

function readProcEntry(pid: number): ProcessEntry | null {
  const fields = statFields(pid);
  const commandLine = readProcFile(`${pid}/cmdline`);
  if (fields === null || commandLine === null) return null;
  return { parent: Number(fields[1]), commandLine: commandLine.replaceAll('\0', ' ').trim() };
}

/** Looks up a process with `ps`, which takes about 5 ms. */
export function lookUpProcessWithPs(pid: number): ProcessEntry | null {
  const line = ps(pid, 'ppid=,command=');
  const found = /^\s*(\d+)\s+(.*)$/.exec(line ?? '');
  return found === null ? null : { parent: Number(found[1]), commandLine: found[2] ?? '' };
}

const psScheduling = new PsSchedulingReader();

/** Returns null if the process does not exist or the platform cannot look it up. It never waits for another process. */
export function readScheduling(pid: number): SchedulerReading | null {
  if (!hasProcFileSystem) return process.platform === 'win32' ? null : psScheduling.read(pid);
  const state = statFields(pid)?.[0];
  // These two times are those of the main thread, which sends the heartbeats.
  const [cpuNs, waitedNs] = readProcFile(`${pid}/schedstat`)?.split(' ').map(Number) ?? [];
  // A kernel that keeps no such statistics reports zeros.
  if (state === undefined || cpuNs === undefined || cpuNs === 0 || waitedNs === undefined) return null;
  return { state: toSchedulerState(state), cpuMs: cpuNs / 1e6, waitedMs: waitedNs / 1e6 };
}

/** The wall-clock start time of a running process, or null if the system does not report it. */
export function getProcessStartTimeMs(pid: number): number | null {
  if (pid === process.pid) return performance.timeOrigin;
  return process.platform === 'win32' ? startedMsByPowerShell(pid) : readProcessStartTimeWithPs(pid);
}

const cachedStarts = new Map<number, { readonly startMs: number | null; readonly expiresMs: number }>();
const cachedStartsMax = 100;
/**
 * How long a cached process start time stays valid. Entries must expire, because the pid may be reused by another
 * process.
 */
const cachedStartMaxAgeMs = 10_000;

/**
 * A cached version of `getProcessStartTimeMs` for callers that poll, because each lookup takes half a second on
 * Windows.
 */
export function cachedProcessStartMs(pid: number): number | null {
  const cached = cachedStarts.get(pid);
  if (cached !== undefined && performance.now() < cached.expiresMs) return cached.startMs;
  if (cachedStarts.size >= cachedStartsMax) cachedStarts.clear();
  const startMs = getProcessStartTimeMs(pid);
  cachedStarts.set(pid, { startMs, expiresMs: performance.now() + cachedStartMaxAgeMs });
  return startMs;
}

function startedMsByPowerShell(pid: number): number | null {
  const script = `(Get-Process -Id ${pid}).StartTime.ToUniversalTime().ToString('o')`;
  const command = [locateSystemTool('powershell.exe'), '-NoProfile', '-NonInteractive', '-Command', script];
  const startMs = Date.parse(readCommandOutputSync(command, { timeout: 10_000 }) ?? '');
  return Number.isNaN(startMs) ? null : startMs;
}

/** Returns a process's start time from `ps`, with one-second resolution, or null if it is unknown. */
export function readProcessStartTimeWithPs(pid: number): number | null {
  const startMs = Date.parse(ps(pid, 'lstart=') ?? '');
  return Number.isNaN(startMs) ? null : startMs;
}

function ps(pid: number, columns: string): string | null {
  if (process.platform === 'win32') return null;
  // `ps` exits with code 1 if the process does not exist.
  return readCommandOutputSync([locateSystemTool('ps'), '-ww', '-o', columns, '-p', String(pid)], {
    env: { ...process.env, LC_ALL: 'C' },
  });
}
