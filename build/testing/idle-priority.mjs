// Starts processes that yield the CPU to all others.
import { spawn } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';

/**
 * With autogroups, Linux divides the CPU among sessions first, and a nice value counts only within its session. Brokers
 * and browsers have their own sessions, so the process needs one too, with its own nice value.
 */
const hasAutogroups = existsSync('/proc/self/autogroup');

/**
 * Like `spawn`, but with the lowest priority that the system allows.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 */
export function spawnWithIdlePriority(command, args, options) {
  const child = spawn(command, args, { ...options, detached: hasAutogroups });
  if (child.pid === undefined) return child;
  // Ctrl-C does not reach another session.
  const stop = () => void child.kill();
  process.once('exit', stop);
  child.once('exit', () => process.off('exit', stop));
  try {
    setPriority(child.pid, constants.priority.PRIORITY_LOW);
    if (hasAutogroups) writeFileSync(`/proc/${child.pid}/autogroup`, String(constants.priority.PRIORITY_LOW));
  } catch (error) {
    console.warn(`Could not lower the priority of process ${child.pid}: ${String(error)}`);
  }
  return child;
}
