// Compacts the logs of one log directory, like Kafka's LogCleaner.CleanerThread: one log at a time, the dirtiest first,
// a few chunks per call to `work`. Between compaction passes, the cleaner also applies retention to compacted logs.
// LogDirectory applies retention to non-compacted logs on a separate schedule.

import { RecordsError } from '../../wire/records/errors.ts';
import type { RunningCompactionPass } from './cleaning.ts';
import type { CleaningRange } from './cleaning-range.ts';
import { taskPollMs, type Housekeeping } from './housekeeping.ts';
import { defaultOffsetMapLimits, type OffsetMapLimits } from './offset-map.ts';
import type { PartitionLog } from './partition-log.ts';

/** The maximum number of chunks that one call to `work` compacts. The I/O limit is applied between calls. */
const chunksPerCallMax = 8;

/** The cleaner's settings, which are read again on every step. */
export type CleanerSettings = {
  /** `log.cleaner.enable`. If false, compacted logs get neither compaction nor retention. */
  readonly isEnabled: boolean;
  /** The cleaner's pause when no log needs compaction (`log.cleaner.backoff.ms`). */
  readonly backoffMs: number;
  /** The cleaner's I/O limit (`log.cleaner.io.max.bytes.per.second`), which counts reads and writes together. */
  readonly bytesPerSecondMax: number;
  readonly mapLimits: OffsetMapLimits;
};

export const cleanerDefaults: CleanerSettings = {
  isEnabled: true,
  backoffMs: 15_000,
  bytesPerSecondMax: Number.MAX_VALUE,
  mapLimits: defaultOffsetMapLimits,
};

type RunningPass = {
  readonly log: PartitionLog;
  readonly steps: RunningCompactionPass;
  /** The state of the compaction pass: `ready` to continue, `waiting` for a disk sync, or the failure of that sync. */
  state: 'ready' | 'waiting' | { readonly failure: unknown };
};

export type LogCleanerOptions = {
  readonly housekeeping: Housekeeping;
  readonly settings: () => CleanerSettings;
  /** The offset at which each log's last compaction pass ended, from cleaner-offset-checkpoint. */
  readonly cleanedTo: ReadonlyMap<string, number>;
  /** Called after each completed compaction pass. */
  readonly onCleaned: () => void;
};

export class LogCleaner {
  readonly #options: LogCleanerOptions;
  readonly #cleanedTo: Map<string, number>;
  /** The names of the logs that the cleaner could not read. They are skipped until the broker restarts. */
  readonly #uncleanable = new Set<string>();
  #work: RunningPass | null = null;
  /** The last time at which no log needed compaction. */
  #idleSinceMs = Number.NEGATIVE_INFINITY;
  /** The I/O throttle pauses the cleaner until this time. */
  #throttledUntilMs = 0;

  constructor(options: LogCleanerOptions) {
    this.#options = options;
    this.#cleanedTo = new Map(options.cleanedTo);
  }

  cleanedTo(log: PartitionLog): number | null {
    return this.#cleanedTo.get(log.name) ?? null;
  }

  /**
   * Moves the start of the log's next compaction pass back to `offset`, like Kafka's maybeTruncateCheckpoint. Returns
   * true if it moved.
   *
   * Without this, records appended after a truncation would count as already compacted, so older values of their keys
   * would not be removed. If such a record is a tombstone, the deleted value would reappear once the tombstone expires.
   */
  lowerCleanedTo(name: string, offset: number): boolean {
    if ((this.#cleanedTo.get(name) ?? 0) <= offset) return false;
    this.#cleanedTo.set(name, offset);
    return true;
  }

  /** Drops all state about a deleted log, including a pass in progress. */
  forget(name: string): void {
    this.#cleanedTo.delete(name);
    this.#uncleanable.delete(name);
    if (this.#work?.log.name === name) this.#work = null;
  }

  /** The steps of the work that is due now. Returns the time at which to call again. */
  *work(logs: () => readonly PartitionLog[], nowMs: number): Generator<unknown, number> {
    const settings = this.#options.settings();
    if (this.#work === null) {
      const nextCheckMs = this.#idleSinceMs + settings.backoffMs;
      if (nowMs < nextCheckMs) return nextCheckMs;
      if (settings.isEnabled) {
        const compacted = logs().filter((log) => log.config.isCompacted);
        this.#work = yield* this.#chooseWork(compacted, nowMs, settings.mapLimits);
        yield* this.#deleteOldSegments(compacted, nowMs);
      }
      if (this.#work === null) {
        this.#idleSinceMs = nowMs;
        return nowMs + settings.backoffMs;
      }
    }
    if (this.#work.state === 'waiting') return nowMs + taskPollMs;
    if (nowMs < this.#throttledUntilMs) return this.#throttledUntilMs;
    const bytes = yield* this.#advance(this.#work);
    this.#throttledUntilMs = nowMs + (bytes / settings.bytesPerSecondMax) * 1000;
    return this.#throttledUntilMs;
  }

  /** Advances the current compaction pass and returns the number of bytes read and written. */
  *#advance(work: RunningPass): Generator<void, number> {
    const { log, steps, state } = work;
    let bytes = 0;
    try {
      for (let chunkCount = 0; chunkCount < chunksPerCallMax && this.#work === work; chunkCount++) {
        const step = typeof state === 'object' ? steps.throw(state.failure) : steps.next();
        if (step.done !== true) {
          if (typeof step.value === 'number') {
            bytes += step.value;
            yield;
            continue;
          }
          suspendUntilSynced(step.value, work);
          break;
        }
        this.#work = null;
        if (step.value === null) break;
        this.#cleanedTo.set(log.name, step.value);
        this.#options.onCleaned();
        break;
      }
    } catch (error) {
      this.#work = null;
      if (!(error instanceof RecordsError)) throw error;
      this.#uncleanable.add(log.name);
    }
    return bytes;
  }

  /**
   * Applies retention to compacted logs, even those without the `delete` policy, because segments below the log start
   * offset are deleted under any policy.
   */
  #deleteOldSegments(logs: readonly PartitionLog[], nowMs: number): Generator {
    return this.#options.housekeeping.applyRetention(
      logs,
      nowMs,
      (log) => log !== this.#work?.log && this.#isCleanable(log),
    );
  }

  #isCleanable(log: PartitionLog): boolean {
    return log.config.isCompacted && !log.shutdown.isClosed && !this.#uncleanable.has(log.name);
  }

  *#chooseWork(
    logs: readonly PartitionLog[],
    nowMs: number,
    mapLimits: OffsetMapLimits,
  ): Generator<void, RunningPass | null> {
    let best: { readonly log: PartitionLog; readonly dirtyRatio: number } | null = null;
    for (const log of logs) {
      const range = this.#dueRange(log, nowMs);
      if (range !== null && (best === null || range.dirtyRatio > best.dirtyRatio))
        best = { log, dirtyRatio: range.dirtyRatio };
      yield;
    }
    if (best === null) return null;
    // The log may have been truncated or deleted since its step, so its range is computed again.
    const range = this.#dueRange(best.log, nowMs);
    return range === null ? null : { log: best.log, steps: best.log.clean(range, nowMs, mapLimits), state: 'ready' };
  }

  #dueRange(log: PartitionLog, nowMs: number): CleaningRange | null {
    const range = this.#isCleanable(log) ? log.cleaningRange(this.cleanedTo(log), nowMs) : null;
    return range !== null && (range.isOverdue || range.dirtyRatio > log.config.minCleanableDirtyRatio) ? range : null;
  }
}

function suspendUntilSynced(syncDone: Promise<void>, work: RunningPass): void {
  work.state = 'waiting';
  syncDone.then(
    () => (work.state = 'ready'),
    (failure: unknown) => (work.state = { failure }),
  );
}
