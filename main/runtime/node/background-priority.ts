// Lowers the CPU priority of Highwater's own experiments, so that the user's cluster gets a core first.

import { readdirSync, writeFileSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import { systemErrorCode } from './disk-errors.ts';

/**
 * On Linux, this nice value gives a third of the normal share of a contended core. A smaller share would distort the
 * times that a drill measures. On Windows, a lower priority gets no share of a contended core, so it stays normal there.
 */
export const chooseBackgroundPriority = (platform: NodeJS.Platform): number =>
  platform === 'win32' ? constants.priority.PRIORITY_NORMAL : 5;
export const backgroundPriority = chooseBackgroundPriority(process.platform);
/** Linux accepts only one change of a session's priority per 100 ms from unprivileged processes. */
const sessionRetryMs = 110;
const sessionAttemptsMax = 50;

/** Lowers the priority of a child that leads its own session. If the system refuses, the child keeps its priority. */
export function moveToBackground(pid: number, isRunning: () => boolean): void {
  lowerPriority(pid);
  if (process.platform !== 'linux') return;
  // On Linux, each thread has its own priority, and only threads that start later inherit it.
  attempt(() => readdirSync(`/proc/${pid}/task`).map(Number).forEach(lowerPriority));
  // Linux may also divide the cores between sessions first, and then a nice value counts only within its session.
  const lowerSession = (attemptsLeft: number): void => {
    if (attemptsLeft === 0 || !isRunning()) return;
    const refusal = attempt(() => writeFileSync(`/proc/${pid}/autogroup`, String(backgroundPriority)));
    if (refusal === 'EAGAIN') setTimeout(lowerSession, sessionRetryMs, attemptsLeft - 1).unref();
  };
  lowerSession(sessionAttemptsMax);
}

function lowerPriority(pid: number): void {
  attempt(() => setPriority(pid, Math.max(getPriority(pid), backgroundPriority)));
}

/** Returns the code of the system's refusal, or null if the action succeeded. */
function attempt(action: () => void): string | null {
  try {
    action();
    return null;
  } catch (error) {
    return systemErrorCode(error) ?? 'unknown';
  }
}
