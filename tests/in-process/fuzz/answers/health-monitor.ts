// Detects unhandled rejections, event-loop stalls and retry loops without backoff while the code under test reads
// corrupted responses.

import { readProcessCpuMs, FuzzFinding } from '../fuzz-target.ts';
import type { ResponseCorrupter } from './response-corrupter.ts';

/** A simulated event that takes more CPU time than this counts as a stall. */
const stallMsMax = 1000;
/**
 * If the event count reaches this limit within one second of virtual time, the monitor reports a retry loop without
 * backoff.
 */
const eventsPerSecondMax = 100_000;

export function formatErrorWithStack(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

export class CrashAndStallMonitor {
  readonly #problems: string[] = [];
  #busyFromMs = readProcessCpuMs();
  #secondFromMs = 0;
  #events = 0;

  recordError(label: string, error: unknown): void {
    this.#problems.push(`${label}: ${formatErrorWithStack(error)}`);
  }

  /** Call this after each simulated event, with the current virtual time. It detects stalls and retry loops. */
  afterEvent(worldMs: number): void {
    this.#events++;
    if (worldMs - this.#secondFromMs >= 1000) [this.#secondFromMs, this.#events] = [worldMs, 0];
    if (this.#events === eventsPerSecondMax) throw new FuzzFinding('something tries again and again without a pause');
    const nowMs = readProcessCpuMs();
    const tookMs = nowMs - this.#busyFromMs;
    this.#busyFromMs = nowMs;
    if (tookMs > stallMsMax) this.#problems.push(`stalled for ${Math.round(tookMs)} ms`);
  }

  /**
   * Excludes the CPU time used so far from the next `afterEvent` check, so that the test's own work is not reported as
   * an event-loop stall.
   */
  begin(): void {
    this.#busyFromMs = readProcessCpuMs();
  }

  /** Runs `work` and records unhandled rejections, which would crash a Node.js process. */
  async monitor<T>(work: () => Promise<T>): Promise<T> {
    const note = (error: unknown): void => this.recordError('an unhandled rejection', error);
    process.on('unhandledRejection', note);
    try {
      return await work();
    } finally {
      // Node reports an unhandled rejection only after the microtask queue has drained, so wait before removing the
      // listener.
      await new Promise((resolve) => setImmediate(resolve));
      process.off('unhandledRejection', note);
    }
  }

  /** Throws a FuzzFinding if any problem has been recorded, such as a stall or an unhandled rejection. */
  check(corrupter: ResponseCorrupter): void {
    if (this.#problems.length === 0) return;
    throw new FuzzFinding(`${this.#problems.slice(0, 3).join('\n')}\nafter ${corrupter.last.join('\n')}`);
  }
}
