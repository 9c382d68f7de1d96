// What the system tells of any process: Linux in /proc, macOS by `ps`. Windows has no cheap way.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

export type ProcessEntry = {
  readonly parent: number;
  readonly commandLine: string;
};

/** On Windows the path may lead to another system's: that of Linux below Wine. */
export const hasFiles = process.platform !== 'win32' && existsSync('/proc/self/stat');

/** Null: there is none, or the system does not tell. */
export function processEntry(pid: number): ProcessEntry | null {
  return hasFiles ? entryInFiles(pid) : entryByPs(pid);
}

function entryInFiles(pid: number): ProcessEntry | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The name in parentheses may hold blanks and parentheses.
    const parent = Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1]);
    return { parent, commandLine: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ').trim() };
  } catch {
    return null;
  }
}

/** 5 ms a call. */
export function entryByPs(pid: number): ProcessEntry | null {
  const line = ps(pid, 'ppid=,command=');
  const found = /^\s*(\d+)\s+(.*)$/.exec(line ?? '');
  return found === null ? null : { parent: Number(found[1]), commandLine: found[2] ?? '' };
}

/** Of processes that were asked for before: on Windows each answer takes half a second. */
const startsOnWindows = new Map<number, number | null>();
const startsKeptMax = 100;

/** When a process that runs now began; null: the system does not tell. */
export function startedMs(pid: number): number | null {
  if (pid === process.pid) return performance.timeOrigin;
  if (process.platform !== 'win32') return startedMsByPs(pid);
  const known = startsOnWindows.get(pid);
  if (known !== undefined) return known;
  if (startsOnWindows.size >= startsKeptMax) startsOnWindows.clear();
  const found = startedMsByPowerShell(pid);
  startsOnWindows.set(pid, found);
  return found;
}

function startedMsByPowerShell(pid: number): number | null {
  const question = `(Get-Process -Id ${pid}).StartTime.ToUniversalTime().ToString('o')`;
  try {
    const answer = execFileSync('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', question], {
      encoding: 'utf8',
      windowsHide: true,
      timeout: 10_000,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const beganMs = Date.parse(answer.trim());
    return Number.isNaN(beganMs) ? null : beganMs;
  } catch {
    return null;
  }
}

/** When a process began, to the second; null as above. */
export function startedMsByPs(pid: number): number | null {
  const startedMs = Date.parse(ps(pid, 'lstart=') ?? '');
  return Number.isNaN(startedMs) ? null : startedMs;
}

function ps(pid: number, columns: string): string | null {
  if (process.platform === 'win32') return null;
  try {
    return execFileSync('ps', ['-ww', '-o', columns, '-p', String(pid)], {
      encoding: 'utf8',
      env: { ...process.env, LC_ALL: 'C' },
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim();
  } catch {
    // It ends with 1 for a process that is gone.
    return null;
  }
}
