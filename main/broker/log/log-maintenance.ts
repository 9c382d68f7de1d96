// Decides which background work is due in one log directory, and runs it through `Housekeeping`.

import type { Clock } from '../../runtime/runtime.ts';
import type { DelayedDirectoryRemover } from './deleted-logs.ts';
import type { FilePool } from './file-pool.ts';
import { taskPollMs, type Housekeeping } from './housekeeping.ts';
import type { LogCleaner } from './log-cleaner.ts';
import type { PartitionLog } from './partition-log.ts';

/** The interval at which the idle files in the file pool are closed. */
const idleCheckIntervalMs = 60_000;
/** A log without due work takes less time than the check of the clock after a step, so such logs share a step. */
const idleLogsPerStep = 8;

type LogMaintenanceOptions = {
  readonly clock: Clock;
  readonly housekeeping: Housekeeping;
  readonly cleaner: LogCleaner;
  readonly deletedLogs: DelayedDirectoryRemover;
  /**
   * The file pool, or null if another directory created it. If two directories checked it for idle files, every file
   * would look unused to the second, and busy files would be closed too.
   */
  readonly pool: FilePool | null;
  readonly retentionIntervalMs: number;
  readonly liveLogs: () => readonly PartitionLog[];
  /** Returns the live and the future logs. */
  readonly allLogs: () => readonly PartitionLog[];
  readonly onRetentionChecked: () => void;
};

export class LogMaintenance {
  readonly #options: LogMaintenanceOptions;
  #nextRetentionMs: number;
  #nextIdleCheckMs: number;
  /** The time at which work is due again, according to the last completed round. */
  #nextRoundMs = 0;
  /** True if the last call left a round unfinished, so that its caller does not yet know `#nextRoundMs`. */
  #isRoundUnreported = false;

  constructor(options: LogMaintenanceOptions) {
    this.#options = options;
    const nowMs = options.clock.wallMs();
    this.#nextRetentionMs = nowMs + options.retentionIntervalMs;
    this.#nextIdleCheckMs = options.pool === null ? Number.POSITIVE_INFINITY : nowMs + idleCheckIntervalMs;
  }

  /** Starts a round of the work that is due, unless one is in progress. Returns the time at which to call again. */
  maintain(nowMs: number): number {
    const { housekeeping } = this.#options;
    if (housekeeping.isBusy) return nowMs + taskPollMs;
    // Without this check, a round that always needs several slices would start again as soon as it has ended.
    if (!this.#isRoundUnreported || nowMs >= this.#nextRoundMs) housekeeping.run(this.#round(nowMs));
    this.#isRoundUnreported = housekeeping.isBusy;
    return this.#isRoundUnreported ? nowMs + taskPollMs : this.#nextRoundMs;
  }

  *#round(nowMs: number): Generator {
    const { housekeeping, cleaner, deletedLogs, pool, allLogs, liveLogs } = this.#options;
    const nextRemovalMs = yield* deletedLogs.removeDue(nowMs);
    if (nowMs >= this.#nextRetentionMs) {
      yield* housekeeping.applyRetention(allLogs(), nowMs, (log) => !log.config.isCompacted);
      this.#options.onRetentionChecked();
      this.#nextRetentionMs = nowMs + this.#options.retentionIntervalMs;
    }
    const nextLogMs = yield* maintainEach(allLogs(), nowMs);
    if (nowMs >= this.#nextIdleCheckMs) {
      pool?.closeIdle();
      this.#nextIdleCheckMs = nowMs + idleCheckIntervalMs;
    }
    const nextCleaningMs = yield* cleaner.work(liveLogs, nowMs);
    this.#nextRoundMs = Math.min(
      nextRemovalMs,
      nextLogMs,
      nextCleaningMs,
      this.#nextRetentionMs,
      this.#nextIdleCheckMs,
    );
  }
}

function* maintainEach(logs: readonly PartitionLog[], nowMs: number): Generator<void, number> {
  let nextMs = Number.POSITIVE_INFINITY;
  let count = 0;
  for (const log of logs) {
    if (!log.shutdown.isClosed) nextMs = Math.min(nextMs, log.maintain(nowMs));
    if (++count % idleLogsPerStep === 0 || nextMs <= nowMs) yield;
  }
  return nextMs;
}
