// Reports a probed program that is late to start its work.

import { defaultProbeMs, type ProbeProgress } from '../contract/probe-views.ts';
import { addressAdvice, explainWhyProgramNotReady, messageWithAdvice } from '../drills/program-under-test/not-ready.ts';
import type { ProgramUnderTest } from '../drills/program-under-test/program-under-test.ts';
import { formatTimeLimit } from '../results/words/probe-words.ts';

type WatchedProgram = { readonly isConnected: boolean; readonly instances: { readonly running: number } };

/** Most programs connect within this time. One that compiles first gets a warning, and the probe continues to wait. */
const connectMsMax = 5000;

/** Warns as soon as the program is late to connect, because the probe itself waits for minutes before it gives up. */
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

/** Explains a time limit that ended the undisturbed run. A program that never worked needs more than time. */
export function explainEarlyTimeout(
  program: ProgramUnderTest,
  forMs: number,
  elapsedMs: number,
  isUnconnected: boolean,
): string {
  const limit = formatTimeLimit(Math.max(defaultProbeMs, 2 * forMs));
  const text = `time ran out before the program was disturbed: use --for ${limit}`;
  if (program.isWorking) return text;
  const reason = messageWithAdvice(explainWhyProgramNotReady(program, elapsedMs, null));
  return isUnconnected ? reason : `${text}\n${reason}`;
}
