// Tracks a log's recovery point: the offset below which all records are synced to disk. The log's topic id and the
// leader epochs of those records are on disk too.
//
// After a power loss, recovery trusts the segments below the recovery point and validates the rest. A value that is too
// low only slows recovery, but one that is too high would let partially written batches be served.
//
// A flush therefore advances the recovery point only after the segments and the directory are synced. A truncation or
// segment deletion during the sync cancels that advance. A truncation below the recovery point lowers it immediately.

import { maxOffset, minOffset, type Offset } from '../../core/ids.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import type { TruncationCheckpoints } from './log-environment.ts';
import type { PartitionDirectory } from './partition-directory.ts';
import type { ProducerSnapshots } from './producer-snapshots.ts';
import type { Segment } from './segment.ts';
import type { SegmentList } from './segment-list.ts';
import type { UnsyncedChangeMarkerFiles } from './unsynced-markers.ts';

export type RecoveryPointTrackerOptions = {
  readonly segments: SegmentList;
  readonly directory: PartitionDirectory;
  readonly producers: ProducerSnapshots;
  readonly marks: UnsyncedChangeMarkerFiles;
  readonly clock: Clock;
  readonly recoveryPoint: Offset;
  readonly checkpoints: TruncationCheckpoints | undefined;
};

export class RecoveryPointTracker {
  readonly #options: RecoveryPointTrackerOptions;
  #recoveryPoint: Offset;
  /**
   * Incremented by each truncation and segment deletion, but not by compaction. A sync that overlaps such a removal
   * must not advance the recovery point.
   */
  #removalCount = 0;
  #lastFlushMs: number;
  #failure: DiskError | null = null;
  #isClosed = false;
  #isFlushingOnSchedule = false;

  constructor(options: RecoveryPointTrackerOptions) {
    this.#options = options;
    this.#recoveryPoint = options.recoveryPoint;
    this.#lastFlushMs = options.clock.wallMs();
  }

  get recoveryPoint(): Offset {
    return this.#recoveryPoint;
  }

  get removalCount(): number {
    return this.#removalCount;
  }

  get hasPendingTruncation(): boolean {
    return this.#options.marks.hasTruncation;
  }

  /** The first error from a background sync, or null. After such an error, unsynced records may be lost. */
  get failure(): DiskError | null {
    return this.#failure;
  }

  /**
   * Syncs the unsynced segments and the partition directory, and then advances the recovery point to the log end
   * offset. Blocks until done.
   */
  flush(logEndOffset: Offset): void {
    const { segments, directory, marks } = this.#options;
    const { unsynced, active } = segments;
    if (this.#isFlushedTo(logEndOffset)) return;
    if (marks.hasTruncation) this.#options.checkpoints?.syncNow();
    for (const segment of unsynced) {
      if (segment === active) segment.syncLogNow();
      else segment.syncNow();
    }
    if (directory.isUnsynced) directory.syncNow();
    marks.noteSynced(logEndOffset);
    this.#recoveryPoint = logEndOffset;
    this.#lastFlushMs = this.#options.clock.wallMs();
  }

  /**
   * Flushes the log if a truncation has not been synced yet. Called before each append.
   *
   * Writes reach the disk in any order. Without this flush, a power loss could bring back a batch that the truncation
   * removed, followed by newly appended batches. Its checksum would still be valid, so the replica would diverge
   * undetected.
   *
   * Earlier unsynced segments are flushed too. Otherwise a power loss could keep the last segment but lose the end of
   * the previous one, leaving a gap.
   */
  syncPendingTruncation(logEndOffset: Offset): void {
    if (this.#options.marks.hasTruncation) this.flush(logEndOffset);
  }

  /** Like `flush`, but asynchronous. Records appended during the sync are not covered. */
  async sync(logEndOffset: Offset): Promise<void> {
    // The operating system may drop the pages of a failed sync, so a second sync could succeed without storing them.
    if (this.#failure !== null) throw this.#failure;
    const { unsynced } = this.#options.segments;
    if (this.#isClosed || this.#isFlushedTo(logEndOffset)) return;
    this.#lastFlushMs = this.#options.clock.wallMs();
    try {
      await this.#syncSegments(unsynced, () => {
        this.#options.marks.noteSynced(logEndOffset);
        this.#recoveryPoint = maxOffset(this.#recoveryPoint, logEndOffset);
      });
    } catch (error) {
      throw this.#noteFailure(error);
    }
  }

  /** Starts a sync if `intervalMs` (`flush.ms`) has passed since the last one. Returns the time of the next check. */
  flushOnSchedule(logEndOffset: Offset, intervalMs: number, nowMs: number): number {
    const dueMs = this.#lastFlushMs + intervalMs;
    if (nowMs < dueMs) return dueMs;
    if (this.#isFlushingOnSchedule) return Number.POSITIVE_INFINITY;
    this.#isFlushingOnSchedule = true;
    this.sync(logEndOffset).then(
      () => (this.#isFlushingOnSchedule = false),
      (error: unknown) => this.#noteFailure(error),
    );
    return Number.POSITIVE_INFINITY;
  }

  #isFlushedTo(offset: Offset): boolean {
    return this.#recoveryPoint >= offset && !this.hasPendingTruncation && this.#options.segments.unsynced.length === 0;
  }

  /**
   * True if the active segment is the only unsynced segment and no roll or truncation is waiting for a sync. In that
   * case, `syncAppends` is enough to sync all records.
   */
  get hasOnlyUnsyncedAppends(): boolean {
    const { segments, marks } = this.#options;
    const [oldest] = segments.unsynced;
    return oldest === segments.active && !marks.hasTruncation && !marks.hasEndWithin(0, Number.POSITIVE_INFINITY);
  }

  /**
   * Syncs only the active segment's `.log` file. The recovery point does not advance, because that would also require
   * syncing leader-epoch-checkpoint.
   */
  async syncAppends(): Promise<void> {
    try {
      await this.#options.segments.active.log.sync();
    } catch (error) {
      throw this.#noteFailure(error);
    }
  }

  /**
   * Syncs the rolled segments and the directory, and advances the recovery point to the start of the active segment.
   * This is Kafka's scheduled flush after a roll. An error is stored in `failure` and not thrown.
   */
  async syncRolled(): Promise<void> {
    const { segments, producers, marks } = this.#options;
    const { active } = segments;
    const { baseOffset } = active;
    const rolled = segments.unsynced.filter((segment) => segment !== active);
    try {
      const isSynced = await this.#syncSegments(rolled, () => {
        marks.removeEnds(0, baseOffset);
        this.#recoveryPoint = maxOffset(this.#recoveryPoint, baseOffset);
      });
      if (isSynced) await producers.sync(baseOffset);
    } catch (error) {
      this.#noteFailure(error);
    }
  }

  /**
   * Invalidates any sync or compaction pass in progress. Call it when truncating the log or deleting segments, but not
   * when compaction replaces segments.
   */
  noteRemoval(): void {
    this.#removalCount++;
  }

  /** Lowers the recovery point after a truncation to `offset`. Returns true if it moved. */
  lowerTo(offset: Offset): boolean {
    const isLower = offset < this.#recoveryPoint;
    this.#recoveryPoint = minOffset(this.#recoveryPoint, offset);
    return isLower;
  }

  /**
   * Raises the recovery point to `offset` without a sync. The caller must ensure that the log holds no unsynced records
   * below `offset`.
   *
   * A log that was never flushed stays at 0 until its directory is synced, because recovery assumes that
   * partition.metadata is intact whenever the recovery point is above 0.
   */
  raiseTo(offset: Offset): void {
    if (this.#recoveryPoint === 0 && this.#options.directory.isUnsynced) return;
    this.#recoveryPoint = maxOffset(this.#recoveryPoint, offset);
  }

  /**
   * Advances the recovery point to the log end offset on a clean close. Unless the log is empty, the caller must
   * already have synced its files.
   */
  close(logEndOffset: Offset): void {
    this.#options.marks.noteSynced(logEndOffset);
    this.#recoveryPoint = maxOffset(this.#recoveryPoint, logEndOffset);
    this.#isClosed = true;
  }

  /**
   * Cancels background syncs, so that they no longer advance the recovery point. Called when the log is closed without
   * a flush.
   */
  abandon(): void {
    this.#isClosed = true;
  }

  #noteFailure(error: unknown): DiskError {
    const path = this.#options.directory.path;
    const failure = error instanceof DiskError ? error : new DiskError('io', path, `${path}: ${String(error)}`, error);
    this.#failure ??= failure;
    return failure;
  }

  /**
   * Syncs the segments and the directory, then calls `onSynced` and returns true. If batches were removed or the log
   * was closed during the sync, returns false without calling `onSynced`, because the synced data may no longer match
   * the log.
   */
  async #syncSegments(segments: readonly Segment[], onSynced: () => void): Promise<boolean> {
    const removals = this.#removalCount;
    const isStale = (): boolean => this.#isClosed || removals !== this.#removalCount;
    const checkpointed = this.hasPendingTruncation && !isStale() ? this.#options.checkpoints?.sync() : null;
    if (checkpointed) await checkpointed;
    for (const segment of segments) {
      if (isStale()) return false;
      await segment.sync();
    }
    if (isStale()) return false;
    const { directory } = this.#options;
    if (directory.isUnsynced) await directory.sync();
    if (isStale()) return false;
    onSynced();
    return true;
  }
}
