// Opens the files of one partition after a clean or unclean stop, as Kafka's LogLoader does: finishes or undoes what
// was under way, rebuilds indexes, cuts the tail after the last whole batch, reloads the producers.

import { maxOffset, toOffset, type Offset, type PartitionId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import { corruptRecord, RecordsError } from '../../wire/records/errors.ts';
import { forEachStoredBatch } from './log-file.ts';
import type { LogConfig } from './log-config.ts';
import type { EpochEntry } from './log-types.ts';
import { LeaderEpochs } from './leader-epochs.ts';
import { ProducerSnapshots, snapshotOffsets } from './producer-snapshots.ts';
import { endsAsCheckpointed, recoverSegment } from './segment-recovery.ts';
import { Segment, type SegmentEnvironment } from './segment.ts';
import {
  cleanedSuffix,
  deletedSuffix,
  joinPath,
  logSuffix,
  offsetInName,
  offsetIndexSuffix,
  offsetName,
  swapSuffix,
  timeIndexSuffix,
  transactionIndexSuffix,
} from './segment-names.ts';
import { UnsyncedMarks } from './unsynced-marks.ts';

export type RecoveryOptions = {
  readonly environment: SegmentEnvironment;
  readonly directory: string;
  readonly config: LogConfig;
  readonly recoveryPoint: Offset;
  readonly logStartOffset: Offset;
  readonly hadCleanShutdown: boolean;
  /** The machine has run on since the process before opened the log. */
  readonly hasKeptPower?: boolean;
};

/** What is known of the log when its small files have been read. */
export type FoundLog = {
  /** `topic-3`, for messages. */
  readonly name: string;
  readonly epochs: LeaderEpochs;
  /** The directory was made just now. */
  readonly isNew: boolean;
};

export type LoadedLog = {
  readonly segments: Segment[];
  readonly producers: ProducerSnapshots;
  readonly marks: UnsyncedMarks;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly recoveryPoint: Offset;
  /** Files renamed `.deleted`, to be removed later. */
  readonly deletedPaths: string[];
  /** What recovery cut away, and why; empty when nothing was wrong. */
  readonly truncatedBytes: number;
  readonly findings: string[];
};

export function loadLog(options: RecoveryOptions, found: FoundLog): LoadedLog {
  return new Recovery(options, found).load();
}

/** Silent where nothing was wrong. */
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
  readonly #found: FoundLog;
  /** What the directory holds, with no compaction under way. */
  readonly #names: readonly string[];
  readonly #marks: UnsyncedMarks;
  readonly #segments: Segment[] = [];
  readonly #deletedPaths: string[] = [];
  readonly #findings: string[] = [];
  /** Snapshots now in the directory. */
  #snapshots: readonly number[] = [];
  #truncatedBytes = 0;
  #wasDamaged = false;
  /** As of the log's end, where recovery came that far. */
  #producers: ProducerSnapshots | null = null;

  constructor(options: RecoveryOptions, found: FoundLog) {
    this.#options = options;
    this.#found = found;
    this.#names = found.isNew ? [] : this.#finishInterrupted(this.#list());
    this.#marks = new UnsyncedMarks(options.environment.pool.disk, options.directory, this.#names);
  }

  load(): LoadedLog {
    const { hadCleanShutdown, logStartOffset } = this.#options;
    const { epochs } = this.#found;
    const checkpointed = epochs.entries.slice();
    // A segment without an index is walked as it is loaded, the others below.
    this.#forgetUncertainEpochs();
    if (hadCleanShutdown) this.#marks.clear();
    this.#loadSegments(this.#names);
    if (!hadCleanShutdown) this.#recoverUnflushed(checkpointed);
    else this.#recoverDamagedEnd();
    const end = this.#endOfSegments();
    const active = this.#segments.at(-1) ?? this.#addFirstSegment();
    const logEndOffset = end ?? active.nextOffset();
    this.#settleMarks(active);
    const newStart = maxOffset(logStartOffset, this.#segments[0]?.baseOffset ?? logStartOffset);
    epochs.truncateFromEnd(logEndOffset);
    epochs.truncateFromStart(logStartOffset);
    const isKnown = this.#producers?.mapEndOffset === logEndOffset;
    const producers = (isKnown ? this.#producers : null) ?? this.#newProducers();
    producers.removeStray(this.#segments.map((segment) => segment.baseOffset));
    if (!isKnown) this.#rebuild(producers, newStart, logEndOffset, hadCleanShutdown);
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

  /** Removes the marks of segments that are synced or gone, and sets one where recovery has cut. */
  #settleMarks(active: Segment): void {
    const { environment, directory, recoveryPoint } = this.#options;
    // What was dropped must not come back behind what is written from now on.
    if (this.#deletedPaths.length > 0) environment.pool.disk.syncDirectory(directory);
    this.#marks.removeEnds(0, recoveryPoint);
    this.#marks.removeEnds(active.baseOffset);
    if (this.#truncatedBytes > 0) this.#marks.noteCut();
    if (this.#marks.hasCut) active.noteUnsynced();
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

  /** Undoes or completes a compaction that a stop cut short; returns what the directory holds then. */
  #finishInterrupted(names: readonly string[]): readonly string[] {
    if (!names.some(isTemporary)) return names;
    this.#finishSwaps(this.#removeTemporaryFiles(names));
    return this.#list();
  }

  /** Returns the `.swap` files that stand for a finished compaction. */
  #removeTemporaryFiles(names: readonly string[]): string[] {
    const cleaned = names.filter((name) => name.endsWith(cleanedSuffix));
    const firstCleaned = Math.min(...cleaned.map((name) => offsetInName(name) ?? Number.POSITIVE_INFINITY));
    for (const name of names) {
      if (name.endsWith(deletedSuffix) || name.endsWith(cleanedSuffix)) this.#remove(name);
    }
    return names.filter((name) => {
      if (!name.endsWith(swapSuffix)) return false;
      // A swap beside a half-written segment comes from a split that never finished.
      const isFinished = (offsetInName(name) ?? 0) < firstCleaned;
      if (!isFinished) this.#remove(name);
      return isFinished;
    });
  }

  /** A compacted segment had begun to replace its sources: remove those, then take its own name. */
  #finishSwaps(swaps: readonly string[]): void {
    if (swaps.length === 0) return;
    const { environment, directory, config } = this.#options;
    let from = Number.POSITIVE_INFINITY;
    let to = -1;
    for (const name of swaps) {
      const baseOffset = offsetInName(name);
      if (baseOffset === null || !name.endsWith(logSuffix + swapSuffix)) continue;
      const segment = new Segment({ environment, directory, baseOffset, config, suffix: swapSuffix });
      from = Math.min(from, baseOffset);
      to = Math.max(to, segment.nextOffset());
      segment.release();
    }
    for (const name of this.#list()) {
      const offset = offsetInName(name);
      if (!name.endsWith(swapSuffix) && offset !== null && offset >= from && offset < to) this.#remove(name);
    }
    for (const name of swaps) {
      environment.pool.disk.rename(this.#path(name), this.#path(name.slice(0, -swapSuffix.length)));
    }
    this.#findings.push(`took over the compacted segments from ${from} on`);
  }

  #loadSegments(listed: readonly string[]): void {
    const { environment, directory, config } = this.#options;
    this.#snapshots = snapshotOffsets(listed);
    const names = new Set(listed);
    const newest = listed.findLast((name) => name.endsWith(logSuffix));
    for (const name of listed) {
      const baseOffset = offsetInName(name);
      if (baseOffset === null) continue;
      const stem = offsetName(baseOffset);
      const isIndex =
        name === stem + offsetIndexSuffix || name === stem + timeIndexSuffix || name === stem + transactionIndexSuffix;
      if (isIndex && !names.has(stem + logSuffix)) this.#remove(name);
      if (name !== stem + logSuffix) continue;
      const segment = new Segment({ environment, directory, baseOffset, config, names });
      const isIndexed = names.has(stem + offsetIndexSuffix);
      // As Kafka: a time index alone is made empty, without an offset index both are rebuilt.
      if (isIndexed && !names.has(stem + timeIndexSuffix)) segment.timeIndex.entries.reset();
      // The end of a killed log is recovered anyway. A new one may not have had its indexes yet.
      const isRecoveredLater = !isIndexed && !this.#options.hadCleanShutdown && name === newest;
      if (!isRecoveredLater && (!isIndexed || !segment.transactionIndex.isSane())) {
        this.#findings.push(`rebuilt the indexes of segment ${stem}`);
        this.#recoverSegment(segment);
      }
      this.#segments.push(segment);
    }
  }

  /**
   * After an unclean stop the checkpoint of epochs can have reached the device before the batches that replaced what was
   * cut away: from the recovery point on, only the batches tell, each time that they are walked. A log that misnames its
   * epochs is taken for its leader's and differs.
   */
  #forgetUncertainEpochs(): void {
    const { hadCleanShutdown, recoveryPoint } = this.#options;
    const { epochs } = this.#found;
    if (!hadCleanShutdown) epochs.truncateFromEnd(recoveryPoint);
  }

  #recoverUnflushed(checkpointed: readonly EpochEntry[]): void {
    const { recoveryPoint } = this.#options;
    this.#forgetUncertainEpochs();
    const floor = this.#segments.findLastIndex((segment) => segment.baseOffset <= recoveryPoint);
    for (let index = this.#passRolled(Math.max(0, floor), checkpointed); index < this.#segments.length; index++) {
      const segment = this.#segments[index];
      if (segment === undefined) continue;
      const isCut = this.#recoverSegment(segment) > 0;
      if (!isCut && !this.#hasLostEnd(segment, this.#segments[index + 1])) continue;
      this.#findings.push(
        `log segment ${offsetName(segment.baseOffset)} ended early: cut to its last whole batch, end ${segment.nextOffset()}`,
      );
      this.#deleteSegments(this.#segments.splice(index + 1));
      return;
    }
  }

  /** Whole batches are missing between the two. A gap alone does not tell: compaction leaves those too. */
  #hasLostEnd(segment: Segment, next: Segment | undefined): boolean {
    if (next === undefined) return false;
    return this.#marks.hasEndWithin(Math.max(segment.nextOffset(), this.#options.recoveryPoint), next.baseOffset);
  }

  /**
   * On a machine that has run on, a segment that was rolled need not be read again. The snapshot at its end is the proof: a roll
   * writes it after the indexes, and a recovery removes it before it changes them. Returns the first segment that must be read.
   */
  #passRolled(from: number, checkpointed: readonly EpochEntry[]): number {
    const { hasKeptPower, recoveryPoint } = this.#options;
    const { epochs } = this.#found;
    for (let index = from; ; index++) {
      const segment = this.#segments[index];
      const end = this.#segments[index + 1]?.baseOffset;
      if (hasKeptPower !== true || segment === undefined || end === undefined) return index;
      if (!this.#snapshots.includes(end) || !endsAsCheckpointed(segment, end, new LeaderEpochs(checkpointed)))
        return index;
      const start = Math.max(recoveryPoint, segment.baseOffset);
      for (const { epoch, startOffset } of checkpointed) {
        if (startOffset >= start && startOffset < end) epochs.assign(epoch, startOffset);
      }
      segment.noteUnsynced();
    }
  }

  /** Appends behind bytes that are no batch would never be read: such an end is cut even after a clean stop. */
  #recoverDamagedEnd(): void {
    const last = this.#segments.at(-1);
    if (last === undefined || last.endsWhole) return;
    this.#recoverSegment(last);
    this.#wasDamaged = true;
    this.#findings.push(
      `log segment ${offsetName(last.baseOffset)} was damaged after a clean stop: cut to its last whole batch, end ${last.nextOffset()}`,
    );
  }

  /** Rebuilds what can be told from the batches and cuts the rest; returns how many bytes were cut. */
  #recoverSegment(segment: Segment): number {
    const { hadCleanShutdown, recoveryPoint } = this.#options;
    // What is damaged after a clean stop was damaged by somebody else.
    const hasKeptPower = !hadCleanShutdown && this.#options.hasKeptPower === true;
    const producers = this.#newProducers();
    this.#rebuild(producers, this.#options.logStartOffset, segment.baseOffset, false);
    const isActive = hasKeptPower && segment === this.#segments.at(-1);
    const cut = recoverSegment(segment, {
      hasKeptPower,
      isActive,
      onBatch: (batch) => {
        const epoch = batch.partitionLeaderEpoch;
        const latest = this.#found.epochs.latestEpoch;
        if (!hadCleanShutdown && epoch >= 0 && epoch < (latest ?? -1) && batch.baseOffset >= recoveryPoint) {
          throw corruptRecord(`a batch of epoch ${epoch} stands where epoch ${latest ?? -1} has begun`);
        }
        if (epoch >= 0 && (latest === null || epoch > latest)) {
          this.#found.epochs.assign(epoch, batch.baseOffset);
        }
        const aborted = producers.state.replay(batch, this.#found.name);
        if (aborted !== null) segment.transactionIndex.append(aborted);
        producers.mapEndOffset = batch.nextOffset;
      },
    });
    if (isActive) this.#producers = producers;
    // Its checksum tells a torn snapshot from a whole one: no need to wait for the device.
    else producers.take({ syncNow: false });
    this.#snapshots = producers.offsets;
    this.#truncatedBytes += cut;
    return cut;
  }

  #deleteSegments(segments: readonly Segment[]): void {
    for (const segment of segments) {
      this.#truncatedBytes += segment.sizeBytes;
      this.#findings.push(`dropped segment ${offsetName(segment.baseOffset)} behind it`);
      this.#deletedPaths.push(...segment.markDeleted());
    }
  }

  /** Null when there is no segment, or none that reaches the log start. */
  #endOfSegments(): Offset | null {
    const { logStartOffset } = this.#options;
    const { epochs } = this.#found;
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
    const { isNew } = this.#found;
    const names = isNew ? new Set<string>() : undefined;
    const segment = new Segment({ environment, directory, baseOffset: logStartOffset, config, names });
    if (isNew) segment.createLogFile();
    else segment.createFiles();
    this.#segments.push(segment);
    return segment;
  }

  #rebuild(producers: ProducerSnapshots, start: Offset, end: Offset, isClean: boolean): void {
    rebuildProducers({
      producers,
      segments: this.#segments,
      name: this.#found.name,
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

export type RebuildOptions = {
  readonly producers: ProducerSnapshots;
  readonly segments: readonly Segment[];
  readonly name: string;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly nowMs: number;
  readonly hadCleanShutdown: boolean;
};

/** Brings the producer state to `logEndOffset`: from the newest snapshot, then from the batches behind it. */
export function rebuildProducers(options: RebuildOptions): void {
  const { producers, segments, logStartOffset, logEndOffset } = options;
  const last = segments.at(-1);
  const snapshotAt = [segments.at(-2)?.baseOffset, last?.baseOffset].filter((offset) => offset !== undefined);
  if (producers.latestOffset === null && options.hadCleanShutdown) {
    // As Kafka: a clean log without snapshots is taken to have no producers, rather than scanned from its start.
    for (const offset of [...snapshotAt, logEndOffset]) {
      producers.mapEndOffset = offset;
      producers.take({ syncNow: false });
    }
    return;
  }
  const wasEmpty = producers.state.isEmpty && producers.mapEndOffset >= logEndOffset;
  producers.truncateAndReload(logStartOffset, logEndOffset, options.nowMs);
  if (logEndOffset > producers.mapEndOffset && !wasEmpty) {
    const from = producers.mapEndOffset;
    const first = Math.max(
      0,
      segments.findLastIndex((segment) => segment.baseOffset <= from),
    );
    for (const segment of segments.slice(first)) {
      if (segment.baseOffset >= logEndOffset) break;
      producers.mapEndOffset = Math.max(segment.baseOffset, producers.mapEndOffset, logStartOffset);
      if (snapshotAt.includes(segment.baseOffset)) producers.take({ syncNow: false });
      replayProducers(segment, producers, logEndOffset, options.name);
    }
  }
  producers.mapEndOffset = logEndOffset;
  producers.take({ syncNow: false });
}

function replayProducers(segment: Segment, producers: ProducerSnapshots, logEndOffset: number, name: string): void {
  const start = segment.findBatch(producers.mapEndOffset);
  if (start === null) return;
  try {
    forEachStoredBatch(segment.log, start.position, segment.sizeBytes, (batch) => {
      if (batch.lastOffset >= logEndOffset) return false;
      producers.state.replay(batch, name);
      return true;
    });
  } catch (error) {
    // Under a clean stop the batches were not checked; what a reader could not read has no producers either.
    if (!(error instanceof RecordsError)) throw error;
  }
}
