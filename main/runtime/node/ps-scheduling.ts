// Reads the scheduler's account of processes on macOS. On a busy computer, `ps` must itself wait for a core, and a
// controller that waited for it would lose its quorum. A caller therefore gets the result of the previous call.

import type { SchedulerReading } from '../processes.ts';
import { readCommandOutput } from './spawn-command.ts';
import { locateSystemTool } from './system-tools.ts';

/** An older result belongs to an earlier series of readings. */
const resultAgeMsMax = 2000;
const psTimeoutMs = 5000;

export class PsSchedulingReader {
  readonly #runPs: (pids: readonly number[]) => Promise<string>;
  readonly #nowMs: () => number;
  /** The processes that the next call of `ps` reads. */
  readonly #wanted = new Set<number>();
  readonly #results = new Map<number, { readonly reading: SchedulerReading; readonly atMs: number }>();
  #isRunning = false;

  constructor(runPs = runSystemPs, nowMs = () => performance.now()) {
    this.#runPs = runPs;
    this.#nowMs = nowMs;
  }

  /** Returns the latest reading, or null if there is none yet, and requests the next one. */
  read(pid: number): SchedulerReading | null {
    this.#wanted.add(pid);
    if (!this.#isRunning) void this.#refresh();
    for (const [each, { atMs }] of this.#results) if (this.#nowMs() - atMs > resultAgeMsMax) this.#results.delete(each);
    return this.#results.get(pid)?.reading ?? null;
  }

  async #refresh(): Promise<void> {
    this.#isRunning = true;
    // The caller's other reads of this event-loop iteration share the call.
    await Promise.resolve();
    while (this.#wanted.size > 0) {
      const pids = [...this.#wanted];
      this.#wanted.clear();
      // `ps` exits with code 1 if none of the processes exists.
      const output = await this.#runPs(pids).catch(() => '');
      for (const pid of pids) this.#results.delete(pid);
      // A line is like `4711 Rs 12:03.45`, whose time is in minutes and seconds.
      for (const [, pid, state = '', minutes, seconds] of output.matchAll(/^ *(\d+) +([A-Z])\S* +(\d+):(\d+\.\d+)/gm)) {
        const cpuMs = Math.round((Number(minutes) * 60 + Number(seconds)) * 1000);
        const reading = { state: toSchedulerState(state), cpuMs, waitedMs: null };
        this.#results.set(Number(pid), { reading, atMs: this.#nowMs() });
      }
    }
    this.#isRunning = false;
  }
}

export function toSchedulerState(letter: string): SchedulerReading['state'] {
  if (letter === 'R') return 'runnable';
  return 'TtZX'.includes(letter) ? 'stopped' : 'sleeping';
}

async function runSystemPs(pids: readonly number[]): Promise<string> {
  // Another `ps` on the PATH, such as that of Nix, may refuse the `time` column.
  const program = locateSystemTool('ps');
  const options = { env: { ...process.env, LC_ALL: 'C' }, timeout: psTimeoutMs };
  return (await readCommandOutput([program, '-o', 'pid=,state=,time=', '-p', pids.join(',')], options)).stdout;
}
