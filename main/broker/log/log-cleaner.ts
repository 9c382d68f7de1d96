// Compacts the logs of one log directory, like Kafka's LogCleaner.CleanerThread: one log at a time, the dirtiest first,
// a few chunks per call to `step`. Between compaction passes, the cleaner also applies retention to compacted logs.
// LogDirectory applies retention to non-compacted logs on a separate schedule.

import { loadCompressionCodec } from '../../wire/records/compression/compression.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { CodecNotLoadedError } from '../../wire/records/compression/codec-not-loaded.ts';
import type { RunningCompactionPass } from './cleaning.ts';
import type { CleaningRange } from './cleaning-range.ts';
import type { PartitionLog } from './partition-log.ts';

/** The maximum number of chunks that one call to `step` compacts before control returns to the event loop. */
const chunksPerStepMax = 8;
/** How often the cleaner polls while a compaction pass waits for a disk sync. */
const syncPollMs = 20;

/** The cleaner's settings, which are read again on every step. */
export type CleanerSettings = {
  /** `log.cleaner.enable`. If false, compacted logs get neither compaction nor retention. */
  readonly isEnabled: boolean;
  /** The cleaner's pause when no log needs compaction (`log.cleaner.backoff.ms`). */
  readonly backoffMs: number;
  /** The cleaner's I/O limit (`log.cleaner.io.max.bytes.per.second`), which counts reads and writes together. */
  readonly bytesPerSecondMax: number;
};

export const cleanerDefaults: CleanerSettings = {
  isEnabled: true,
  backoffMs: 15_000,
  bytesPerSecondMax: Number.MAX_VALUE,
};

type RunningPass = {
  readonly log: PartitionLog;
  readonly steps: RunningCompactionPass;
  /** The state of the compaction pass: `ready` to continue, `waiting` for a disk sync, or the failure of that sync. */
  state: 'ready' | 'waiting' | { readonly failure: unknown };
};

export type LogCleanerOptions = {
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

  /** Performs one step of work, if any is due. Returns the time at which to call again. */
  step(logs: readonly PartitionLog[], nowMs: number): number {
    const settings = this.#options.settings();
    if (this.#work === null) {
      const nextCheckMs = this.#idleSinceMs + settings.backoffMs;
      if (nowMs < nextCheckMs) return nextCheckMs;
      this.#work = settings.isEnabled ? this.#chooseWork(logs, nowMs) : null;
      if (settings.isEnabled) this.#deleteOldSegments(logs, nowMs);
      if (this.#work === null) {
        this.#idleSinceMs = nowMs;
        return nowMs + settings.backoffMs;
      }
    }
    if (this.#work.state === 'waiting') return nowMs + syncPollMs;
    if (nowMs < this.#throttledUntilMs) return this.#throttledUntilMs;
    const bytes = this.#advance(this.#work);
    this.#throttledUntilMs = nowMs + (bytes / settings.bytesPerSecondMax) * 1000;
    return this.#throttledUntilMs;
  }

  /** Advances the current compaction pass and returns the number of bytes read and written. */
  #advance(work: RunningPass): number {
    const { log, steps, state } = work;
    let bytes = 0;
    try {
      for (let chunkCount = 0; chunkCount < chunksPerStepMax; chunkCount++) {
        const step = typeof state === 'object' ? steps.throw(state.failure) : steps.next();
        if (step.done !== true) {
          if (typeof step.value === 'number') {
            bytes += step.value;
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
      if (error instanceof CodecNotLoadedError) {
        // Load the missing compression codec, so that the compaction pass can be retried. If the codec cannot be
        // loaded, mark the log as uncleanable.
        loadCompressionCodec(error.codec).catch(() => this.#uncleanable.add(log.name));
        this.#idleSinceMs = Number.NEGATIVE_INFINITY;
        return bytes;
      }
      if (!(error instanceof RecordsError)) throw error;
      this.#uncleanable.add(log.name);
    }
    return bytes;
  }

  /**
   * Applies retention to compacted logs, even those without the `delete` policy, because segments below the log start
   * offset are deleted under any policy.
   */
  #deleteOldSegments(logs: readonly PartitionLog[], nowMs: number): void {
    for (const log of logs) {
      const isSkipped = log === this.#work?.log || this.#uncleanable.has(log.name);
      if (log.config.isCompacted && !isSkipped) log.deleteOldSegments(nowMs);
    }
  }

  #chooseWork(logs: readonly PartitionLog[], nowMs: number): RunningPass | null {
    let best: { readonly log: PartitionLog; readonly range: CleaningRange } | null = null;
    for (const log of logs) {
      if (!log.config.isCompacted || this.#uncleanable.has(log.name)) continue;
      const range = log.cleaningRange(this.cleanedTo(log), nowMs);
      if (range === null || !(range.isOverdue || range.dirtyRatio > log.config.minCleanableDirtyRatio)) continue;
      if (best === null || range.dirtyRatio > best.range.dirtyRatio) best = { log, range };
    }
    return best === null ? null : { log: best.log, steps: best.log.clean(best.range, nowMs), state: 'ready' };
  }
}

function suspendUntilSynced(syncDone: Promise<void>, work: RunningPass): void {
  work.state = 'waiting';
  syncDone.then(
    () => (work.state = 'ready'),
    (failure: unknown) => (work.state = { failure }),
  );
}
