// Reads the CPU time and memory of processes from /proc (Linux only).

import { readdirSync, readFileSync } from 'node:fs';
import { pause } from './clusters/cluster.ts';

/** USER_HZ, fixed at 100 on every Linux that Node runs on. */
const ticksPerSecond = 100;

/** Returns the fields after the process name, which is in parentheses and may contain spaces. */
function readStatFields(pid: number): readonly string[] {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** Returns a process and all its descendants. */
export function listProcessTree(root: number): readonly number[] {
  const parents = new Map<number, number>();
  for (const pid of readdirSync('/proc').map(Number).filter(Number.isInteger)) {
    try {
      parents.set(pid, Number(readStatFields(pid)[1]));
    } catch {
      // The process has exited since the directory was listed.
    }
  }
  const tree = [root];
  for (const member of tree) for (const [pid, parent] of parents) if (parent === member) tree.push(pid);
  return tree;
}

/** Returns the total user and system time of the processes, across all threads. */
export function readCpuSeconds(pids: Iterable<number>): number {
  let ticks = 0;
  for (const pid of pids) {
    // utime and stime are fields 14 and 15, the 12th and 13th after the name.
    const fields = readStatFields(pid);
    ticks += Number(fields[11]) + Number(fields[12]);
  }
  return ticks / ticksPerSecond;
}

/** Returns the CPU time of the processes' current threads. It is more precise than `readCpuSeconds`. */
export function readThreadCpuMs(pids: readonly number[]): number {
  return pids
    .flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}/schedstat`))
    .reduce((sum, path) => sum + Number.parseInt(readFileSync(path, 'utf8'), 10) / 1e6, 0);
}

/** Returns the total proportional set size (PSS), which divides each shared page among the processes that share it. */
export function readPssBytes(pids: Iterable<number>): number {
  let kilobytes = 0;
  for (const pid of pids) {
    const rollup = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8');
    kilobytes += Number(/^Pss:\s+(\d+) kB/m.exec(rollup)?.[1] ?? Number.NaN);
  }
  return kilobytes * 1024;
}

/**
 * Measures the whole machine's CPU use over an interval, in percent of one core. While the benchmark is idle, this is
 * the background load.
 */
export async function measureMachineCpuPercent(overMs: number): Promise<number> {
  const before = readMachineTicks().busy;
  const startedMs = performance.now();
  await pause(overMs);
  return (100 * (readMachineTicks().busy - before)) / ticksPerSecond / ((performance.now() - startedMs) / 1000);
}

/**
 * Returns a function that states how much CPU time a virtual machine has lost to its host since this call. No local
 * process shows that load, but it distorts every duration.
 */
export function trackStealTime(): () => string {
  const before = readMachineTicks();
  return () => {
    const { stolen, total } = readMachineTicks();
    const percent = (100 * (stolen - before.stolen)) / (total - before.total);
    return `CPU steal time was ${percent.toFixed(0)} %.`;
  };
}

function readMachineTicks(): { readonly busy: number; readonly stolen: number; readonly total: number } {
  const [line = ''] = readFileSync('/proc/stat', 'utf8').split('\n');
  const fields = line.trim().split(/\s+/).slice(1).map(Number);
  const [user = 0, nice = 0, system = 0, idle = 0, ioWait = 0, irq = 0, softIrq = 0, stolen = 0] = fields;
  const busy = user + nice + system + irq + softIrq;
  return { busy, stolen, total: busy + idle + ioWait + stolen };
}
