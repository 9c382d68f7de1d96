// Which part of a log is safe from power loss: the recovery point, and how it advances. Everything below it is on disk,
// with the small files that it needs. Recovery starts there after an unclean stop.

import { maxOffset, minOffset, type Offset } from '../../core/ids.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import type { PartitionDirectory } from './partition-directory.ts';
import type { ProducerSnapshots } from './producer-snapshots.ts';
import type { Segment } from './segment.ts';
import type { SegmentList } from './segment-list.ts';
import type { UnsyncedMarks } from './unsynced-marks.ts';

export type DurabilityOptions = {
  readonly segments: SegmentList;
  readonly directory: PartitionDirectory;
  readonly producers: ProducerSnapshots;
  readonly marks: UnsyncedMarks;
  readonly clock: Clock;
  readonly recoveryPoint: Offset;
};

export class Durability {
  readonly #options: DurabilityOptions;
  #recoveryPoint: Offset;
  /** Rises whenever batches go: a sync that overlaps one proves nothing. */
  #removalCount = 0;
  #lastFlushMs: number;
  #failure: DiskError | null = null;
  #isClosed = false;

  constructor(options: DurabilityOptions) {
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

  get lastFlushMs(): number {
    return this.#lastFlushMs;
  }

  /** A background flush failed: what it should have made safe may not be. */
  get failure(): DiskError | null {
    return this.#failure;
  }

  flush(logEndOffset: Offset): void {
    const { segments, directory, marks } = this.#options;
    const { unsynced, active } = segments;
    if (unsynced.length === 0 && this.#recoveryPoint >= logEndOffset) return;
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
   * Before an append. Pages reach the device in any order: after a power loss a batch that was cut away could stand before those
   * that followed the cut, with a valid checksum and a lower epoch, and nobody would notice that this replica differs. The whole
   * log is flushed: the cut segment alone could outlive the end of the one before it.
   */
  secureCut(logEndOffset: Offset): void {
    if (this.#options.marks.hasCut) this.flush(logEndOffset);
  }

  /** Without blocking; records appended meanwhile are not waited for. */
  async sync(logEndOffset: Offset): Promise<void> {
    const { unsynced } = this.#options.segments;
    if (this.#isClosed || (unsynced.length === 0 && this.#recoveryPoint >= logEndOffset)) return;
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

  /** Makes all but the active segment, which begins at `baseOffset`, safe soon: Kafka's scheduled flush. */
  flushRolled(baseOffset: Offset): void {
    const { segments, producers, marks } = this.#options;
    const { active } = segments;
    const rolled = segments.unsynced.filter((segment) => segment !== active);
    const flush = async (): Promise<void> => {
      const isSynced = await this.#syncSegments(rolled, () => {
        marks.removeEnds(0, baseOffset);
        this.#recoveryPoint = maxOffset(this.#recoveryPoint, baseOffset);
      });
      if (isSynced) await producers.sync(baseOffset);
    };
    flush().catch((error: unknown) => this.#noteFailure(error));
  }

  /** Batches or whole segments are gone. */
  noteRemoval(): void {
    this.#removalCount++;
  }

  /** The log now ends at `offset`; true when that is below what was safe. */
  lowerTo(offset: Offset): boolean {
    const isLower = offset < this.#recoveryPoint;
    this.#recoveryPoint = minOffset(this.#recoveryPoint, offset);
    return isLower;
  }

  /** What is not in the log any more, or never was, needs no recovery. */
  raiseTo(offset: Offset): void {
    this.#recoveryPoint = maxOffset(this.#recoveryPoint, offset);
  }

  /** Everything is safe, and the log is done. */
  close(logEndOffset: Offset): void {
    this.#options.marks.noteSynced(logEndOffset);
    this.raiseTo(logEndOffset);
    this.#isClosed = true;
  }

  /** Nothing is written any more. */
  abandon(): void {
    this.#isClosed = true;
  }

  #noteFailure(error: unknown): DiskError {
    const place = this.#options.directory.path;
    const failure =
      error instanceof DiskError ? error : new DiskError('io', place, `${place}: ${String(error)}`, error);
    this.#failure ??= failure;
    return failure;
  }

  /** False, and `onSynced` is not called, when batches went meanwhile: what was synced is not what is in the log now. */
  async #syncSegments(segments: readonly Segment[], onSynced: () => void): Promise<boolean> {
    const removals = this.#removalCount;
    const isStale = (): boolean => this.#isClosed || removals !== this.#removalCount;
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
