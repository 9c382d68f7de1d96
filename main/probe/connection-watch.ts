// Warns as soon as a probed program is late to connect, because the probe itself waits for minutes before it gives up.

import type { ProbeProgress } from '../contract/probe-views.ts';
import { addressAdvice } from '../drills/program-under-test/not-ready.ts';

type WatchedProgram = { readonly isConnected: boolean; readonly instances: { readonly running: number } };

/** Most programs connect within this time. One that compiles first gets a warning, and the probe continues to wait. */
const connectMsMax = 5000;

export class ConnectionWatch {
  readonly #report: (progress: ProbeProgress) => void;
  #state: 'waiting' | 'overdue' | 'connected' = 'waiting';
  #startedMs: number | null = null;

  constructor(report: (progress: ProbeProgress) => void) {
    this.#report = report;
  }

  get isOverdue(): boolean {
    return this.#state === 'overdue';
  }

  poll(program: WatchedProgram, nowMs: number): void {
    if (this.#state === 'connected' || (this.#startedMs === null && program.instances.running === 0)) return;
    this.#startedMs ??= nowMs;
    const progress = { tried: 0, planned: 0, text: 'starting the program' };
    if (program.isConnected) {
      if (this.isOverdue) this.#report(progress);
      this.#state = 'connected';
    } else if (!this.isOverdue && nowMs - this.#startedMs >= connectMsMax) {
      this.#state = 'overdue';
      const warning = `The program has not connected yet. Unless it is still starting, ${addressAdvice}.`;
      this.#report({ ...progress, warning });
    }
  }
}
