// Runs the background work on the logs of one directory without blocking the broker. After a week without use,
// thousands of logs expire at once, and a broker that handled them in one event-loop iteration would miss its heartbeats.
//
// A task is a sequence of short steps, none of which waits for the disk to sync. Its first time slice runs at once, so a
// small cluster finishes it within the call. Requests run between slices, so each step must check that its log is open.

import type { Clock } from '../../runtime/runtime.ts';
import { runInTimeSlices, stepsWhile } from '../../runtime/time-slices.ts';
import type { PartitionLog } from './partition-log.ts';

/** How often the maintenance loop checks whether a task has ended. */
export const taskPollMs = 20;
/** The limit of a slice in the simulation, whose clock does not advance while code runs. */
const stepsPerSliceMax = 512;
const segmentsPerStepMax = 16;

export class Housekeeping {
  readonly #clock: Clock;
  readonly #onFailure: (error: unknown) => void;
  /** The logs that retention has emptied, and whose new segment is not yet synced. The first one is being synced. */
  readonly #emptiedLogs = new Set<PartitionLog>();
  #runningCount = 0;
  #isStopped = false;

  /** `onFailure` receives the error of any slice but a task's first, whose error is thrown to the caller. */
  constructor(clock: Clock, onFailure: (error: unknown) => void) {
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  get isBusy(): boolean {
    return this.#runningCount > 0;
  }

  run(steps: Iterable<unknown>): void {
    const rest = runInTimeSlices(
      this.#clock,
      stepsWhile(() => !this.#isStopped, steps),
      stepsPerSliceMax,
    );
    if (rest === undefined) return;
    this.#runningCount++;
    void rest.catch(this.#onFailure).finally(() => this.#runningCount--);
  }

  /** Ends every task before its next step. The next start finds the work that is left. */
  stop(): void {
    this.#isStopped = true;
  }

  /** The steps that apply retention to the logs for which `isSelected` returns true. */
  *applyRetention(logs: readonly PartitionLog[], nowMs: number, isSelected: (log: PartitionLog) => boolean): Generator {
    for (const log of logs) {
      let hasMore = true;
      while (hasMore && !log.shutdown.isClosed && isSelected(log)) {
        const { activeBaseOffset } = log;
        hasMore = log.deleteOldSegments(nowMs, segmentsPerStepMax) === segmentsPerStepMax;
        if (log.activeBaseOffset !== activeBaseOffset) this.#syncLater(log);
        yield;
      }
    }
  }

  #syncLater(log: PartitionLog): void {
    const isIdle = this.#emptiedLogs.size === 0;
    this.#emptiedLogs.add(log);
    if (isIdle) void this.#syncEmptiedLogs();
  }

  /**
   * Syncs one log at a time, which leaves the disk free for the syncs that requests wait for. A power loss before a
   * log's sync only restores its expired segments, which then expire again.
   */
  async #syncEmptiedLogs(): Promise<void> {
    for (const log of this.#emptiedLogs) {
      if (!this.#isStopped) await log.syncRolled();
      this.#emptiedLogs.delete(log);
    }
  }
}
