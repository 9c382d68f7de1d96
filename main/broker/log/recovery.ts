// Loads a partition's files after a clean or unclean shutdown, like Kafka's LogLoader. Recovery completes or undoes an
// interrupted compaction, rebuilds indexes, truncates after the last valid batch and rebuilds the producer state.
//
// The recovered log must be a prefix of a log that this replica really had. A follower can fetch missing records at the
// end of its log again. A hole or a stale batch in the middle, however, would never be repaired, because the follower
// compares only its last epoch and end offset with the leader. After an unclean shutdown, recovery therefore stops at
// the first invalid batch and drops all later segments, even intact ones.
//
// Segments below the recovery point were synced, so they are validated only if they show damage, such as a missing
// index. As in Kafka, a corrupted batch found there truncates only its own segment. That leaves a hole, but the later
// segments may hold the only copy of acknowledged records.
//
// Above the recovery point, the leader epochs are rebuilt from the batches, because leader-epoch-checkpoint and the
// batches reach the disk independently.

import { maxOffset, toOffset, type Offset, type PartitionId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import { createCorruptRecordError } from '../../wire/records/errors.ts';
import { restoreEpochsFromBatches } from './epoch-file.ts';
import type { PartitionLogOptions } from './log-environment.ts';
import type { EpochEntry } from './log-types.ts';
import { LeaderEpochs } from './leader-epochs.ts';
import { recallRecentBatches } from './recent-batches.ts';
import { rebuildProducerState } from './producer-replay.ts';
import { ProducerSnapshots, parseSnapshotOffsets } from './producer-snapshots.ts';
import { lastBatchMatchesEpochCheckpoint, recoverSegment } from './segment-recovery.ts';
import { Segment, type SharedSegmentResources } from './segment.ts';
import {
  cleanedSuffix,
  deletedSuffix,
  joinPath,
  logSuffix,
  parseFileNameOffset,
  offsetIndexSuffix,
  zeroPaddedOffset,
  swapSuffix,
  timeIndexSuffix,
  transactionIndexSuffix,
} from './segment-names.ts';
import { UnsyncedChangeMarkerFiles } from './unsynced-markers.ts';

export type RecoveryOptions = Pick<
  PartitionLogOptions,
  'directory' | 'config' | 'recoveryPoint' | 'logStartOffset' | 'hadCleanShutdown' | 'hasSyncedRecords' | 'hasKeptPower'
> & { readonly environment: SharedSegmentResources };

/** The state that is known before recovery starts, including the epochs loaded from leader-epoch-checkpoint. */
export type LogStateBeforeRecovery = {
  /** The partition's name, for error messages. */
  readonly name: string;
  readonly epochs: LeaderEpochs;
  /** True if the directory was just created. */
  readonly isNew: boolean;
};

export type LoadedLog = {
  readonly segments: Segment[];
  readonly producers: ProducerSnapshots;
  readonly marks: UnsyncedChangeMarkerFiles;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly recoveryPoint: Offset;
  /** Files renamed to `.deleted`, which the caller must remove later. */
  readonly deletedPaths: string[];
  /** The number of `.log` bytes that recovery discarded from truncated and deleted segments. */
  readonly truncatedBytes: number;
  readonly findings: string[];
};

export function loadLog(options: RecoveryOptions, found: LogStateBeforeRecovery): LoadedLog {
  return new Recovery(options, found).load();
}

/** Writes a `log.recovered` journal event if recovery discarded any bytes or has findings to report. */
export function reportRecovery(
  journal: Journal | undefined,
  { topic, partition }: { readonly topic: string; readonly partition: PartitionId },
  { truncatedBytes, findings }: LoadedLog,
): void {
  if (truncatedBytes === 0 && findings.length === 0) return;
  journal?.record({ kind: 'log.recovered', topic, partition, truncatedBytes, detail: findings.join('; ') });
}

class Recovery {
  readonly #options: RecoveryOptions;
  readonly #preloaded: LogStateBeforeRecovery;
  /** The directory listing, after any interrupted compaction was resolved. */
  readonly #names: readonly string[];
  readonly #marks: UnsyncedChangeMarkerFiles;
  readonly #segments: Segment[] = [];
  readonly #deletedPaths: string[] = [];
  readonly #findings: string[] = [];
  /** The offsets of the producer snapshots currently in the directory. */
  #snapshots: readonly number[] = [];
  #truncatedBytes = 0;
  #wasDamaged = false;
  /**
   * The producer state at the log end offset, or null if it must still be rebuilt. If the process died without a power
   * loss, this is set while the active segment is recovered.
   */
  #producers: ProducerSnapshots | null = null;

  constructor(options: RecoveryOptions, found: LogStateBeforeRecovery) {
    this.#options = options;
    this.#preloaded = found;
    this.#names = found.isNew ? [] : this.#finishInterrupted(this.#list());
    this.#marks = new UnsyncedChangeMarkerFiles(options.environment.pool.disk, options.directory, this.#names);
  }

  load(): LoadedLog {
    const { hadCleanShutdown, logStartOffset } = this.#options;
    const { epochs } = this.#preloaded;
    const checkpointed = epochs.entries.slice();
    // After a crash, the checkpointed leader epochs above the recovery point may be wrong. Discard them before
    // `#loadSegments`, which may validate batches against the epochs.
    this.#truncateUnflushedEpochs();
    if (hadCleanShutdown) this.#marks.clear();
    this.#loadSegments(this.#names);
    if (checkpointed.length === 0)
      restoreEpochsFromBatches(epochs, this.#segments, hadCleanShutdown ? Infinity : this.#options.recoveryPoint);
    if (!hadCleanShutdown) this.#recoverUnflushed(checkpointed);
    else this.#recoverDamagedEnd();
    const end = this.#endOfSegments();
    const active = this.#segments.at(-1) ?? this.#addFirstSegment();
    const logEndOffset = end ?? active.nextOffset();
    this.#updateMarkers(active);
    const newStart = maxOffset(logStartOffset, this.#segments[0]?.baseOffset ?? logStartOffset);
    epochs.truncateFromEnd(logEndOffset);
    epochs.truncateFromStart(logStartOffset);
    const isKnown = this.#producers?.mapEndOffset === logEndOffset;
    const producers = (isKnown ? this.#producers : null) ?? this.#newProducers();
    producers.removeStray(this.#segments.map((segment) => segment.baseOffset));
    if (hadCleanShutdown && this.#findings.length === 0) producers.noteDurable(logEndOffset);
    if (!isKnown) this.#rebuild(producers, newStart, logEndOffset, hadCleanShutdown);
    const newest = this.#segments.at(-1);
    if (newest !== undefined) recallRecentBatches(producers.state, newest, logEndOffset);
    const isClean = hadCleanShutdown && end !== null && !this.#wasDamaged;
    return {
      segments: this.#segments,
      producers,
      marks: this.#marks,
      logStartOffset: newStart,
      logEndOffset,
      recoveryPoint: isClean ? logEndOffset : toOffset(Math.min(this.#options.recoveryPoint, logEndOffset)),
      deletedPaths: this.#deletedPaths,
      truncatedBytes: this.#truncatedBytes,
      findings: this.#findings,
    };
  }

  /**
   * Updates the hidden files that flag unsynced segment rolls and truncations (see UnsyncedChangeMarkerFiles) to match
   * the recovered log.
   */
  #updateMarkers(active: Segment): void {
    const { environment, directory, recoveryPoint } = this.#options;
    // Sync the deletions, so that a second power loss cannot restore the dropped segments after new appends.
    if (this.#deletedPaths.length > 0) environment.pool.disk.syncDirectory(directory);
    this.#marks.removeEnds(0, recoveryPoint);
    this.#marks.removeEnds(active.baseOffset);
    if (this.#truncatedBytes > 0) this.#marks.noteTruncation();
    if (this.#marks.hasTruncation) active.noteUnsynced();
  }

  #list(): string[] {
    return this.#options.environment.pool.disk.list(this.#options.directory);
  }

  #path(name: string): string {
    return joinPath(this.#options.directory, name);
  }

  #remove(name: string): void {
    this.#options.environment.pool.disk.remove(this.#path(name));
  }

  #newProducers(): ProducerSnapshots {
    const { environment, directory, config } = this.#options;
    const { producerIdExpirationMs } = config;
    return new ProducerSnapshots({ disk: environment.pool.disk, directory, producerIdExpirationMs }, this.#snapshots);
  }

  /** Undoes or completes an interrupted compaction and returns the resulting directory listing. */
  #finishInterrupted(names: readonly string[]): readonly string[] {
    if (!names.some(isTemporary)) return names;
    this.#finishSwaps(this.#removeTemporaryFiles(names));
    return this.#list();
  }

  /** Removes the `.deleted` and `.cleaned` files. Returns the `.swap` files of completed compactions. */
  #removeTemporaryFiles(names: readonly string[]): string[] {
    const cleaned = names.filter((name) => name.endsWith(cleanedSuffix));
    const firstCleaned = Math.min(...cleaned.map((name) => parseFileNameOffset(name) ?? Number.POSITIVE_INFINITY));
    for (const name of names) {
      if (name.endsWith(deletedSuffix) || name.endsWith(cleanedSuffix)) this.#remove(name);
    }
    return names.filter((name) => {
      if (!name.endsWith(swapSuffix)) return false;
      // Compaction renames its output files from `.cleaned` to `.swap`. Discard this `.swap` file if a `.cleaned` file
      // with the same or a lower offset was found, because the renaming was then interrupted.
      const isFinished = (parseFileNameOffset(name) ?? 0) < firstCleaned;
      if (!isFinished) this.#remove(name);
      return isFinished;
    });
  }

  /**
   * Completes an interrupted swap: removes the source segments that the `.swap` files cover, then renames those files
   * into place.
   */
  #finishSwaps(swaps: readonly string[]): void {
    if (swaps.length === 0) return;
    const { environment, directory, config } = this.#options;
    let from = Number.POSITIVE_INFINITY;
    let to = -1;
    for (const name of swaps) {
      const baseOffset = parseFileNameOffset(name);
      if (baseOffset === null || !name.endsWith(logSuffix + swapSuffix)) continue;
      const segment = new Segment({ environment, directory, baseOffset, config, suffix: swapSuffix });
      from = Math.min(from, baseOffset);
      to = Math.max(to, segment.nextOffset());
      segment.release();
    }
    for (const name of this.#list()) {
      const offset = parseFileNameOffset(name);
      if (!name.endsWith(swapSuffix) && offset !== null && offset >= from && offset < to) this.#remove(name);
    }
    for (const name of swaps) {
      environment.pool.disk.rename(this.#path(name), this.#path(name.slice(0, -swapSuffix.length)));
    }
    // The start offset (`from`) is unknown if the crash happened between renaming the log file and renaming its
    // indexes.
    this.#findings.push(`completed an interrupted compaction${Number.isFinite(from) ? ` from offset ${from}` : ''}`);
  }

  #loadSegments(listed: readonly string[]): void {
    const { environment, directory, config } = this.#options;
    this.#snapshots = parseSnapshotOffsets(listed);
    const names = new Set(listed);
    const newest = listed.findLast((name) => name.endsWith(logSuffix));
    for (const name of listed) {
      const baseOffset = parseFileNameOffset(name);
      if (baseOffset === null) continue;
      const stem = zeroPaddedOffset(baseOffset);
      const isIndex =
        name === stem + offsetIndexSuffix || name === stem + timeIndexSuffix || name === stem + transactionIndexSuffix;
      if (isIndex && !names.has(stem + logSuffix)) this.#remove(name);
      if (name !== stem + logSuffix) continue;
      const segment = new Segment({ environment, directory, baseOffset, config, names });
      this.#noteDurableFiles(segment);
      const isIndexed = names.has(stem + offsetIndexSuffix);
      // As in Kafka, recreate a missing time index as an empty file instead of rebuilding it.
      if (isIndexed && !names.has(stem + timeIndexSuffix)) segment.timeIndex.entries.reset();
      // After an unclean shutdown, do not rebuild the last segment's missing index here, because that segment is
      // recovered later anyway. Do not report the missing index as damage either. A new log creates its index files
      // after a delay, so it may have crashed before they existed.
      const isRecoveredLater = !isIndexed && !this.#options.hadCleanShutdown && name === newest;
      // The empty segment that retention leaves behind gets its index files with its first record.
      const isUnused =
        segment.sizeBytes === 0 && !names.has(stem + timeIndexSuffix) && !names.has(stem + transactionIndexSuffix);
      const isDamaged = isIndexed ? !segment.transactionIndex.isSane() : !isRecoveredLater && !isUnused;
      if (isDamaged) this.#rebuildIndexes(segment);
      this.#segments.push(segment);
    }
  }

  /** Marks the files that the last shutdown synced. A killed process leaves no such guarantee for any file. */
  #noteDurableFiles(segment: Segment): void {
    if (this.#options.hasSyncedRecords !== true || segment.sizeBytes === 0) return;
    segment.log.noteDurable();
    if (!this.#options.hadCleanShutdown) return;
    segment.offsetIndex.entries.file.noteDurable();
    segment.timeIndex.entries.file.noteDurable();
    segment.transactionIndex.file.noteDurable();
  }

  #rebuildIndexes(segment: Segment): void {
    const stem = zeroPaddedOffset(segment.baseOffset);
    const truncatedBefore = this.#truncatedBytes;
    this.#findings.push(`rebuilt the indexes of segment ${stem}`);
    segment.rebuildAtomically(() => this.#recoverSegment(segment));
    if (this.#truncatedBytes === truncatedBefore) return;
    this.#findings.push(
      `log segment ${stem} was damaged: truncated after its last valid batch, at offset ${segment.nextOffset()}`,
    );
  }

  /**
   * After an unclean shutdown, discards the leader epochs that start at or above the recovery point, so that recovery
   * rebuilds them from the batches. leader-epoch-checkpoint may describe batches that never reached the disk. With such
   * epochs, a diverged log would appear to match the leader's.
   */
  #truncateUnflushedEpochs(): void {
    const { hadCleanShutdown, recoveryPoint } = this.#options;
    const { epochs } = this.#preloaded;
    if (!hadCleanShutdown) epochs.truncateFromEnd(recoveryPoint);
  }

  /**
   * Recovers the segments from the recovery point on, oldest first. If a segment turns out to have lost batches, all
   * later segments are deleted, because keeping them would leave a hole in the log.
   */
  #recoverUnflushed(checkpointed: readonly EpochEntry[]): void {
    const { recoveryPoint } = this.#options;
    this.#truncateUnflushedEpochs();
    const floor = this.#segments.findLastIndex((segment) => segment.baseOffset <= recoveryPoint);
    for (
      let index = this.#skipRolledSegments(Math.max(0, floor), checkpointed);
      index < this.#segments.length;
      index++
    ) {
      const segment = this.#segments[index];
      if (segment === undefined) continue;
      const isCut = this.#recoverSegment(segment) > 0;
      if (!isCut && !this.#hasLostEnd(segment, this.#segments[index + 1])) continue;
      this.#findings.push(
        `log segment ${zeroPaddedOffset(segment.baseOffset)} ended early: truncated after its last valid batch, at offset ${segment.nextOffset()}`,
      );
      this.#deleteSegments(this.#segments.splice(index + 1));
      return;
    }
  }

  /**
   * Whether `segment` lost its last batches in a power loss. When a segment is rolled, its end offset is stored in a
   * marker file until the segment is synced. If the segment now ends before that offset, it lost batches.
   *
   * An offset gap before `next` would not prove a loss, because compaction also leaves gaps.
   */
  #hasLostEnd(segment: Segment, next: Segment | undefined): boolean {
    if (next === undefined) return false;
    return this.#marks.hasEndWithin(Math.max(segment.nextOffset(), this.#options.recoveryPoint), next.baseOffset);
  }

  /**
   * Returns the index of the first segment that recovery must read. If the machine has not lost power, a rolled segment
   * is skipped when both of these hold:
   * - A producer snapshot exists at its end offset. The snapshot is written after the indexes, and recovery deletes it
   * before rebuilding them, so the indexes are assumed to be complete.
   * - Its last batch agrees with leader-epoch-checkpoint.
   */
  #skipRolledSegments(from: number, checkpointed: readonly EpochEntry[]): number {
    const { hasKeptPower, recoveryPoint } = this.#options;
    const { epochs } = this.#preloaded;
    for (let index = from; ; index++) {
      const segment = this.#segments[index];
      const end = this.#segments[index + 1]?.baseOffset;
      if (hasKeptPower !== true || segment === undefined || end === undefined) return index;
      if (
        !this.#snapshots.includes(end) ||
        !lastBatchMatchesEpochCheckpoint(segment, end, new LeaderEpochs(checkpointed))
      )
        return index;
      const start = Math.max(recoveryPoint, segment.baseOffset);
      for (const { epoch, startOffset } of checkpointed) {
        if (startOffset >= start && startOffset < end) epochs.assign(epoch, startOffset);
      }
      segment.noteUnsynced();
    }
  }

  /**
   * Truncates malformed bytes at the end of the log, even after a clean shutdown. Otherwise batches appended after
   * those bytes would be unreadable.
   */
  #recoverDamagedEnd(): void {
    const last = this.#segments.at(-1);
    if (last === undefined || last.endsWithCompleteBatch) return;
    last.rebuildAtomically(() => this.#recoverSegment(last));
    this.#wasDamaged = true;
    this.#findings.push(
      `log segment ${zeroPaddedOffset(last.baseOffset)} was damaged after a clean shutdown: truncated after its last valid batch, at offset ${last.nextOffset()}`,
    );
  }

  /**
   * Rebuilds the segment's indexes, epochs and producer state from its batches, and truncates it at the first invalid
   * one. Returns the bytes removed.
   */
  #recoverSegment(segment: Segment): number {
    const { hadCleanShutdown, recoveryPoint } = this.#options;
    // Skip most checksums if the process died but the machine kept power, because only the last write can then be
    // incomplete. If a segment needs recovery after a clean shutdown, the damage could be anywhere, so verify every
    // checksum.
    const hasKeptPower = !hadCleanShutdown && this.#options.hasKeptPower === true;
    const producers = this.#newProducers();
    this.#rebuild(producers, this.#options.logStartOffset, segment.baseOffset, false);
    const isActive = hasKeptPower && segment === this.#segments.at(-1);
    const cut = recoverSegment(segment, {
      hasKeptPower,
      isActive,
      onBatch: (batch) => {
        const epoch = batch.partitionLeaderEpoch;
        const latest = this.#preloaded.epochs.latestEpoch;
        if (!hadCleanShutdown && epoch >= 0 && epoch < (latest ?? -1) && batch.baseOffset >= recoveryPoint) {
          throw createCorruptRecordError(`a batch of epoch ${epoch} follows the start of epoch ${latest ?? -1}`);
        }
        if (epoch >= 0 && (latest === null || epoch > latest)) {
          this.#preloaded.epochs.assign(epoch, batch.baseOffset);
        }
        const aborted = producers.state.replay(batch, this.#preloaded.name);
        if (aborted !== null) segment.transactionIndex.append(aborted);
        producers.mapEndOffset = batch.nextOffset;
      },
    });
    if (isActive) this.#producers = producers;
    // The producer snapshot needs no sync, because a partially written snapshot fails its checksum and is discarded.
    else producers.take({ syncNow: false });
    this.#snapshots = producers.offsets;
    this.#truncatedBytes += cut;
    return cut;
  }

  #deleteSegments(segments: readonly Segment[]): void {
    for (const segment of segments) {
      this.#truncatedBytes += segment.sizeBytes;
      this.#findings.push(`deleted segment ${zeroPaddedOffset(segment.baseOffset)}`);
      this.#deletedPaths.push(...segment.markDeleted());
    }
  }

  /**
   * Returns the log end offset, or null if no segments remain. If the checkpointed log start offset lies beyond the end
   * of the last segment, this method deletes all segments.
   */
  #endOfSegments(): Offset | null {
    const { logStartOffset } = this.#options;
    const { epochs } = this.#preloaded;
    const last = this.#segments.at(-1);
    if (last === undefined) return null;
    const end = this.#producers === null ? last.nextOffset() : toOffset(this.#producers.mapEndOffset);
    if (end >= logStartOffset) return end;
    this.#findings.push(`all segments end at ${end}, before the log start ${logStartOffset}`);
    this.#deleteSegments(this.#segments.splice(0));
    epochs.clear();
    return null;
  }

  #addFirstSegment(): Segment {
    const { environment, directory, config, logStartOffset } = this.#options;
    const { isNew } = this.#preloaded;
    const names = isNew ? new Set<string>() : undefined;
    const segment = new Segment({ environment, directory, baseOffset: logStartOffset, config, names });
    if (isNew) segment.createLogFile();
    else segment.createFiles();
    this.#segments.push(segment);
    return segment;
  }

  #rebuild(producers: ProducerSnapshots, start: Offset, end: Offset, isClean: boolean): void {
    rebuildProducerState({
      producers,
      segments: this.#segments,
      name: this.#preloaded.name,
      logStartOffset: start,
      logEndOffset: end,
      nowMs: this.#options.environment.clock.wallMs(),
      hadCleanShutdown: isClean,
    });
  }
}

function isTemporary(name: string): boolean {
  return name.endsWith(deletedSuffix) || name.endsWith(cleanedSuffix) || name.endsWith(swapSuffix);
}
