// The log of one partition.
//
// Appends, reads and truncations are synchronous, so nothing can change between a check and the write that it guards.
// Only the last segment is appended to. These bounds always hold:
// - logStartOffset ≤ lastStableOffset ≤ highWatermark ≤ logEndOffset. Otherwise consumers could read deleted or
// unreplicated records, or those of an open transaction.
// - recoveryPoint ≤ logEndOffset. Otherwise recovery would trust records appended later, before they are synced.
//
// The leader epochs, the producer state and the tail cache are derived from the batches, so every truncation must
// update all three. Stale producer state, for example, would acknowledge a retry as the duplicate of a batch that no
// longer exists.
//
// An append is not synced by default. As in Kafka, replication provides durability. After a disk error in an append or
// a flush, the log rejects all further appends, because its files and its memory may disagree until recovery runs.

import { assert, assertDefined } from '../../core/assert.ts';
import {
  maxOffset,
  minOffset,
  partitionName,
  toOffset,
  type LeaderEpoch,
  type Offset,
  type PartitionId,
  type TopicId,
} from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { ValidatedAppend } from '../../wire/records/validation.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { applyProducerChanges, prepareAppend, scheduleEpochWrite, type ProducerOptions } from './append-steps.ts';
import { appendInSizeLimitedParts } from './append-parts.ts';
import {
  toDuplicateAppendResult,
  emptyAppendResult,
  toAppendResult,
  validateAsFollower,
  validateAsLeader,
} from './append-validation.ts';
import { compactLog, type CleanableLog, type RunningCompactionPass } from './cleaning.ts';
import { computeCleaningRange, type CleaningRange } from './cleaning-range.ts';
import type { DiscardListener } from './discarded-copy.ts';
import { infiniteDurationMs, type LogConfig } from './log-config.ts';
import type { SharedLogResources, PartitionLogOptions } from './log-environment.ts';
import { DurableLogStart } from './durable-log-start.ts';
import { LogError, OffsetOutOfRangeError, UnexpectedAppendOffsetError } from './log-error.ts';
import { openLogParts, type LogParts } from './log-parts.ts';
import { LogShutdown } from './log-shutdown.ts';
import type {
  AbortedTransaction,
  ActiveProducer,
  AppendAsLeaderOptions,
  AppendResult,
  EpochEndOffset,
  EpochEntry,
  ReadUpperBound,
  ReadResult,
  SegmentSummary,
  TimestampAndOffset,
  TimestampQuery,
  VerificationGuard,
} from './log-types.ts';
import { defaultOffsetMapLimits } from './offset-map.ts';
import type { BackgroundErrorListener } from './partition-directory.ts';
import type { BatchMetadata, BatchOrigin } from './producer-entry.ts';
import { checkNotFenced, type ProducerStateChanges } from './producer-checks.ts';
import { reportRecovery } from './recovery.ts';
import { countDeletableSegments } from './retention.ts';
import { findOffsetForTimestamp } from './timestamp-search.ts';
import { prepareTruncation, rollBackProducers, type PreparedTruncation } from './truncation-steps.ts';

export class PartitionLog implements BackgroundErrorListener {
  static open(options: PartitionLogOptions): PartitionLog {
    return new PartitionLog(options);
  }

  readonly topic: string;
  readonly partition: PartitionId;
  /** The partition's name, such as `topic-3`. */
  readonly name: string;
  readonly shutdown: LogShutdown;
  readonly durableStart: DurableLogStart;
  readonly #environment: SharedLogResources;
  readonly #parts: LogParts;
  #topicId: TopicId | null;
  readonly #checkpoints: PartitionLogOptions['checkpoints'];
  #config: LogConfig;
  #logStartOffset: Offset;
  #logEndOffset: Offset;
  #highWatermark: Offset;
  #failure: DiskError | null = null;

  private constructor(options: PartitionLogOptions) {
    const { environment } = options;
    this.topic = options.topic;
    this.partition = options.partition;
    this.name = partitionName(options.topic, options.partition);
    this.#environment = environment;
    this.#config = options.config;
    this.#checkpoints = options.checkpoints;
    const { parts, topicId, loaded } = openLogParts(options, this);
    this.#parts = parts;
    this.#topicId = topicId;
    this.#logStartOffset = loaded.logStartOffset;
    this.#logEndOffset = loaded.logEndOffset;
    this.#highWatermark = loaded.logStartOffset;
    this.shutdown = new LogShutdown(parts, this);
    this.durableStart = new DurableLogStart(this, parts.segments, options);
    reportRecovery(environment.journal, this, loaded);
  }

  get directory(): string {
    return this.#parts.directory.path;
  }

  get topicId(): TopicId | null {
    return this.#topicId;
  }

  /**
   * If the log has no topic id, sets it and rewrites partition.metadata. The id can be missing because a power loss
   * damaged that file.
   *
   * Call this before the first flush. After a flush, a damaged partition.metadata causes an error at the next start.
   */
  adoptTopicId(topicId: TopicId): void {
    this.#topicId ??= this.#parts.directory.openTopicId(this.name, topicId, true);
  }

  get config(): LogConfig {
    return this.#config;
  }

  /** Replaces the log's settings. The new settings take effect with the next append, segment roll or retention run. */
  updateConfig(config: LogConfig): void {
    this.#config = config;
  }

  get logStartOffset(): Offset {
    return this.#logStartOffset;
  }

  get logEndOffset(): Offset {
    return this.#logEndOffset;
  }

  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /**
   * The limit of read_committed reads. It is the high watermark, unless an earlier transaction is still open or its
   * marker is not yet replicated.
   */
  get lastStableOffset(): Offset {
    const firstUnstable = this.#parts.producers.state.firstUnstableOffset;
    if (firstUnstable === null || firstUnstable >= this.#highWatermark) return this.#highWatermark;
    return maxOffset(toOffset(firstUnstable), this.#logStartOffset);
  }

  get recoveryPoint(): Offset {
    return this.#parts.durability.recoveryPoint;
  }

  get activeBaseOffset(): Offset {
    return this.#parts.segments.active.baseOffset;
  }

  get sizeBytes(): number {
    return this.#parts.segments.sizeBytes;
  }

  get latestEpoch(): LeaderEpoch | null {
    return this.#parts.epochs.latestEpoch;
  }

  get epochEntries(): readonly EpochEntry[] {
    return this.#parts.epochs.entries;
  }

  get segments(): SegmentSummary[] {
    return this.#parts.segments.views();
  }

  /**
   * Validates the batches, assigns their offsets and appends them. A batch retried by an idempotent producer is not
   * written again, and the result holds its original offsets. The log takes ownership of the `records` buffer, which is
   * patched in place and may be cached. Throws DiskError, or LogError with the error code for the client.
   */
  appendAsLeader(records: Buffer, options: AppendAsLeaderOptions): AppendResult {
    this.#requireUsable();
    const nowMs = this.#environment.clock.wallMs();
    const appendContext = { name: this.name, config: this.#config, logEndOffset: this.#logEndOffset, nowMs };
    const validated = validateAsLeader(records, options, appendContext);
    if (validated.recordCount === 0) return emptyAppendResult(this.#logEndOffset, this.#logStartOffset);
    const duplicate = this.#append(validated, options.origin, options);
    if (duplicate !== null) return toDuplicateAppendResult(duplicate, validated, this.#logStartOffset);
    return toAppendResult(validated, this.#logStartOffset);
  }

  /**
   * Appends fetched batches unchanged, stopping before the first one whose epoch is above `leaderEpoch`. Returns null
   * if no batch was appended.
   *
   * Throws UnexpectedAppendOffsetError if the batches overlap records that are already in the log.
   */
  appendAsFollower(records: Buffer, leaderEpoch: LeaderEpoch | null = null): AppendResult | null {
    this.#requireUsable();
    try {
      return this.#appendAsFollower(records, leaderEpoch);
    } catch (error) {
      if (!(error instanceof UnexpectedAppendOffsetError) || !this.#startsInsideBatch(error)) throw error;
      // This log is empty and starts in the middle of the fetched batch, which happens after DeleteRecords on the
      // leader. As in Kafka, restart the log at the batch's base offset, or the batch could never be appended.
      this.truncateFullyAndStartAt(error.firstOffset, this.#logStartOffset);
      return this.#appendAsFollower(records, leaderEpoch);
    }
  }

  #startsInsideBatch({ firstOffset, lastOffset }: UnexpectedAppendOffsetError): boolean {
    const isEmpty = this.#logEndOffset === this.#logStartOffset;
    return isEmpty && firstOffset < this.#logEndOffset && lastOffset >= this.#logEndOffset;
  }

  #appendAsFollower(records: Buffer, leaderEpoch: LeaderEpoch | null): AppendResult | null {
    return appendInSizeLimitedParts(records, this.#config.segmentBytes, (part) => {
      const appendContext = { name: this.name, config: this.#config, logEndOffset: this.#logEndOffset, nowMs: 0 };
      const validated = validateAsFollower(part, leaderEpoch, appendContext);
      if (validated.records.length === 0) return null;
      this.#append(validated, 'replication', { transactionVersion: -1 });
      return toAppendResult(validated, this.#logStartOffset);
    });
  }

  /**
   * Reads whole batches, starting with the one that contains `startOffset`. Returns no records if `startOffset` has
   * reached `limit`. Throws OffsetOutOfRangeError if `startOffset` is outside the log.
   */
  read(startOffset: number, maxBytes: number, limit: ReadUpperBound, minOneBatch: boolean): ReadResult {
    assert(!this.shutdown.isClosed, `${this.name} is closed`);
    if (startOffset > this.#logEndOffset || startOffset < this.#logStartOffset) {
      throw new OffsetOutOfRangeError(this.name, startOffset, this.#logStartOffset, this.#logEndOffset);
    }
    const limitOffset = this.#limitOffset(limit);
    const records: Buffer[] = [];
    let sizeBytes = 0;
    if (startOffset < limitOffset && maxBytes >= 0) {
      sizeBytes = this.#parts.tail.read(startOffset, limitOffset, maxBytes, minOneBatch, records);
      if (sizeBytes < 0)
        sizeBytes = this.#parts.segments.read(startOffset, limitOffset, maxBytes, minOneBatch, records);
    }
    return {
      records,
      sizeBytes,
      startOffset: toOffset(startOffset),
      highWatermark: this.#highWatermark,
      lastStableOffset: this.lastStableOffset,
      logStartOffset: this.#logStartOffset,
      logEndOffset: this.#logEndOffset,
      abortedTransactions: limit === 'last-stable' ? this.#parts.segments.abortedIn(startOffset, records) : null,
    };
  }

  /** The aborted transactions that overlap the offset range [from, to). */
  abortedTransactions(from: number, to: number): AbortedTransaction[] {
    return this.#parts.segments.abortedTransactions(from, to);
  }

  /** Sets the high watermark, clamped to [logStartOffset, logEndOffset], and returns the new value. */
  updateHighWatermark(offset: number): Offset {
    this.#highWatermark = toOffset(Math.max(this.#logStartOffset, Math.min(offset, this.#logEndOffset)));
    this.#parts.producers.state.onHighWatermark(this.#highWatermark);
    return this.#highWatermark;
  }

  /**
   * Raises the log start offset and returns true if it moved. Throws LogError OFFSET_OUT_OF_RANGE if `offset` is above
   * the high watermark.
   */
  incrementLogStartOffset(offset: number): boolean {
    if (offset > this.#highWatermark) {
      throw new LogError(
        ErrorCode.OFFSET_OUT_OF_RANGE,
        `Cannot increment the log start offset to ${offset} of partition ${this.name} since it is larger than the ` +
          `high watermark ${this.#highWatermark}`,
      );
    }
    if (offset <= this.#logStartOffset) return false;
    this.#logStartOffset = toOffset(offset);
    this.#parts.durability.raiseTo(minOffset(this.#logStartOffset, this.#logEndOffset));
    if (this.#parts.epochs.truncateFromStart(offset)) this.#parts.directory.writeEpochs(this.#parts.epochs.entries);
    this.#parts.producers.onLogStartOffset(offset);
    return true;
  }

  /** Does the slow part of `truncateTo` in steps, without changing the log. Pass the result to it without a pause. */
  prepareTruncation(offset: number): Generator<void, PreparedTruncation | null> {
    return prepareTruncation(this.#parts, this, offset, this.#environment.clock.wallMs());
  }

  /** True until a truncation is synced. An append before then blocks for that sync. */
  get hasPendingTruncation(): boolean {
    return this.#parts.durability.hasPendingTruncation;
  }

  /**
   * Removes the batch that contains `offset` and all later ones, and rolls back the epochs, producer state, high
   * watermark and recovery point to match. Returns false if `offset` is at or beyond the log end offset.
   */
  truncateTo(offset: number, prepared: PreparedTruncation | null = null, onDiscard?: DiscardListener): boolean {
    assert(offset >= 0, `${this.name} cannot be truncated to negative offset ${offset}`);
    if (offset >= this.#logEndOffset) {
      // Remove any epoch that starts at or after `offset`. Such an epoch has no records.
      if (this.#parts.epochs.truncateFromEnd(offset)) scheduleEpochWrite(this.#parts);
      return false;
    }
    if (offset < this.#parts.segments.first.baseOffset) {
      for (const { log } of this.#parts.segments.all.toReversed()) onDiscard?.(log.path, 0);
      this.truncateFullyAndStartAt(offset);
      return true;
    }
    this.#parts.tail.truncateTo(offset);
    this.#guarded(() => this.#parts.lifecycle.truncateTo(offset, onDiscard));
    this.#logEndOffset = toOffset(offset);
    const isRecoveryPointLowered = this.#parts.durability.lowerTo(this.#logEndOffset);
    this.#logStartOffset = minOffset(this.#logStartOffset, this.#logEndOffset);
    if (this.#parts.epochs.truncateFromEnd(offset)) this.#parts.directory.writeEpochs(this.#parts.epochs.entries);
    rollBackProducers(this.#parts, this, prepared, this.#environment.clock.wallMs());
    this.updateHighWatermark(this.#highWatermark);
    this.#checkpoints?.noteTruncation(this.name, this.activeBaseOffset, isRecoveryPointLowered);
    return true;
  }

  /**
   * Removes all records and restarts the log at `offset`, for example when a follower has fallen behind its leader's
   * log start offset.
   */
  truncateFullyAndStartAt(offset: number, logStartOffset: number = offset): void {
    // Without its topic id, a later topic of the same name would adopt this log and start at `offset`.
    this.#parts.directory.syncTopicId(this.name);
    this.#parts.tail.clear();
    this.#parts.lifecycle.dropAll();
    this.#logEndOffset = toOffset(offset);
    this.#logStartOffset = toOffset(logStartOffset);
    const isRecoveryPointLowered = this.#parts.durability.lowerTo(this.#logEndOffset);
    this.#parts.durability.raiseTo(this.#logEndOffset);
    this.#parts.producers.truncateFullyAndStartAt(offset);
    this.#parts.lifecycle.begin(this.#logEndOffset).createFiles();
    if (this.#parts.epochs.clear()) this.#parts.directory.writeEpochs(this.#parts.epochs.entries);
    this.#highWatermark = toOffset(Math.max(this.#logStartOffset, Math.min(this.#highWatermark, this.#logEndOffset)));
    this.#checkpoints?.noteTruncation(this.name, this.activeBaseOffset, isRecoveryPointLowered);
  }

  /**
   * Stores the start offset of a new leader epoch. A leader must call this method before serving fetches, so that
   * followers can find the offset at which their logs diverge.
   */
  assignEpoch(leaderEpoch: LeaderEpoch, startOffset: Offset): void {
    if (this.#parts.epochs.assign(leaderEpoch, startOffset)) scheduleEpochWrite(this.#parts);
  }

  /**
   * Returns the end offset of `leaderEpoch` for OffsetForLeaderEpoch (see `LeaderEpochs.endOffsetFor`). Returns null
   * where Kafka would respond with (-1, -1).
   */
  endOffsetForEpoch(leaderEpoch: number): EpochEndOffset | null {
    return this.#parts.epochs.endOffsetFor(leaderEpoch, this.#logEndOffset);
  }

  /** Resolves a ListOffsets query. Returns null if no record matches the timestamp. */
  offsetForTimestamp(query: TimestampQuery): TimestampAndOffset | null {
    return findOffsetForTimestamp(query, this.#parts.segments.all, this.#parts.epochs, this);
  }

  activeProducers(): ActiveProducer[] {
    return this.#parts.producers.state.activeProducers();
  }

  /** Writes the buffered index entries, which only the active segment has. Throws DiskError. */
  writeIndexes(): void {
    const { offsetIndex, timeIndex } = this.#parts.segments.active;
    offsetIndex.entries.writePending();
    timeIndex.entries.writePending();
  }

  /**
   * Starts verifying a transaction before its first append (KIP-890). Returns a guard to pass to `appendAsLeader` once
   * the coordinator has confirmed the transaction, or null if the transaction is already open in this log. Throws
   * LogError INVALID_PRODUCER_EPOCH for a fenced producer.
   */
  startVerification(
    producerId: number,
    sequence: number,
    producerEpoch: number,
    supportsEpochBump: boolean,
  ): VerificationGuard | null {
    const { state } = this.#parts.producers;
    checkNotFenced(state, producerId, producerEpoch);
    if (state.hasOngoingTransaction(producerId, producerEpoch)) return null;
    const nowMs = this.#environment.clock.wallMs();
    return state.startVerification(producerId, sequence, producerEpoch, supportsEpochBump, nowMs);
  }

  /** Blocks until all records are synced, and advances the recovery point to the log end. */
  flush(): void {
    this.#requireUsable();
    this.#guarded(() => this.#parts.durability.flush(this.#logEndOffset));
  }

  /** Like `flush`, but asynchronous. Records appended during the sync are not covered. */
  sync(): Promise<void> {
    return this.#parts.durability.sync(this.#logEndOffset);
  }

  /**
   * The disk error that made this log unusable, or null. After such an error, the log's owner must take the log
   * directory offline.
   */
  get failure(): DiskError | null {
    return this.#failure ?? this.#parts.durability.failure;
  }

  /** Syncs everything except the active segment in the background. An error is stored in `failure`. */
  syncRolled(): Promise<void> {
    return this.#parts.durability.syncRolled();
  }

  /** Starts a new segment at the log end and returns its base offset. */
  roll(): Offset {
    // After a kill, recovery looks for an unsynced truncation only in the active segment.
    if (this.hasPendingTruncation) this.flush();
    return this.#parts.lifecycle.roll(this.#logEndOffset).baseOffset;
  }

  /**
   * Deletes the segments that the retention settings or the log start offset allow to be deleted. Returns the number of
   * deleted segments, which is at most `countMax`. Nothing is synced until `syncRolled` or the next flush.
   */
  deleteOldSegments(nowMs: number, countMax = Number.POSITIVE_INFINITY): number {
    const segments = this.#parts.segments.all;
    const count = Math.min(countMax, countDeletableSegments(segments, nowMs, this));
    if (count === 0) return 0;
    if (count === segments.length) this.#parts.lifecycle.rollWithoutSync(this.#logEndOffset);
    const first = assertDefined(segments[count], 'segment after the deleted ones');
    const hasMoved = this.incrementLogStartOffset(Math.max(this.#logStartOffset, first.baseOffset));
    if (hasMoved && this.#logStartOffset === this.#logEndOffset) {
      const { topic, partition, logEndOffset: beforeOffset } = this;
      this.#environment.journal?.record({
        kind: 'log.recordsDeleted',
        topic,
        partition,
        beforeOffset,
        reason: 'retention',
      });
    }
    this.#parts.lifecycle.drop(this.#parts.segments.removeFirst(count));
    return count;
  }

  /**
   * Removes deleted files whose deletion delay has passed, and starts a sync if `flush.ms` has elapsed. Returns the
   * time at which to call again.
   */
  maintain(nowMs: number): number {
    const nextMs = this.#parts.directory.removeDue(nowMs);
    const { flushMs } = this.#config;
    if (this.recoveryPoint >= this.#logEndOffset || flushMs >= infiniteDurationMs) return nextMs;
    return Math.min(nextMs, this.#parts.durability.flushOnSchedule(this.#logEndOffset, flushMs, nowMs));
  }

  /**
   * Removes the producers that have no open transaction and whose last batch has a timestamp at least
   * `producer.id.expiration.ms` in the past.
   */
  removeExpiredProducers(nowMs: number): void {
    this.#parts.producers.state.removeExpired(nowMs, this.#config.producerIdExpirationMs);
  }

  /**
   * The log start offset for log-start-offset-checkpoint. Null if it does not exceed the first segment's base offset,
   * in which case no entry is needed.
   */
  get logStartOffsetToCheckpoint(): Offset | null {
    return this.#logStartOffset > this.#parts.segments.first.baseOffset ? this.#logStartOffset : null;
  }

  /** The range that may be compacted now, or null. `cleanedTo` is the offset at which the last pass ended. */
  cleaningRange(cleanedTo: number | null, nowMs: number): CleaningRange | null {
    return computeCleaningRange(this.#parts.segments.all, cleanedTo, nowMs, this);
  }

  /**
   * Starts a compaction pass. When finished, the generator returns the offset up to which the log is compacted, or null
   * if the pass was abandoned.
   */
  clean(range: CleaningRange, nowMs: number, mapLimits = defaultOffsetMapLimits): RunningCompactionPass {
    const removals = this.#parts.durability.removalCount;
    const log: CleanableLog = {
      segments: [...this.#parts.segments.all],
      config: this.#config,
      nowMs,
      abortedTransactions: (from, to) => this.abortedTransactions(from, to),
      lastRecordOf: (producerId) => this.#parts.producers.state.lastRecordOf(producerId),
      createCleaned: (baseOffset) => this.#parts.lifecycle.createCleaned(baseOffset),
      replace: (cleaned, sources) => {
        // Evict the compacted range from the tail cache. Compaction removes aborted transactions from the transaction
        // index, so any aborted records left in the cache would look committed to read_committed consumers.
        this.#parts.tail.dropBefore(this.#parts.segments.active.baseOffset);
        return this.#parts.lifecycle.replace(cleaned, sources);
      },
      isStale: () => this.shutdown.isClosed || removals !== this.#parts.durability.removalCount,
    };
    return compactLog(log, range, mapLimits);
  }

  /** Closes the log cleanly; see `LogShutdown.close`. */
  close(): void {
    this.shutdown.close();
  }

  /**
   * Takes over the in-memory producer state after the log's directory was renamed. `former` is the instance from before
   * the rename.
   *
   * A producer snapshot holds only each producer's last batch, so it is not enough to recognize retries of earlier
   * batches.
   */
  adoptProducers(former: PartitionLog): void {
    assert(
      former.shutdown.isClosed && former.#logEndOffset === this.#logEndOffset,
      `${this.name} can adopt producer state only from a closed log with the same end offset`,
    );
    this.#parts.producers.state.takeOver(former.#parts.producers.state);
    this.#parts.producers.state.onHighWatermark(this.#highWatermark);
  }

  /** Closes the files without writing anything, as a crash would. */
  abandon(): void {
    this.shutdown.abandon();
  }

  /**
   * Validates the batches against the producer state and writes them. If the append is a producer's retry, writes
   * nothing and returns the metadata of the original batch.
   */
  #append(validated: ValidatedAppend, origin: BatchOrigin, options: ProducerOptions): BatchMetadata | null {
    return this.#guarded(() => {
      this.#parts.durability.syncPendingTruncation(this.#logEndOffset);
      const changes = prepareAppend(this.#parts, this, validated, origin, options);
      if (changes.duplicate !== null) return changes.duplicate;
      this.#parts.directory.syncTopicId(this.name);
      this.#write(validated, changes, origin === 'replication');
      return null;
    });
  }

  /**
   * Marks the log as failed if `action` throws a DiskError. A failed write leaves the files and the memory
   * inconsistent, and only recovery can reconcile them.
   */
  #guarded<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      if (error instanceof DiskError) this.#failure ??= error;
      throw error;
    }
  }

  noteFailure(error: unknown): void {
    if (!(error instanceof DiskError)) throw error;
    this.#failure ??= error;
  }

  #requireUsable(): void {
    assert(!this.shutdown.isClosed, `${this.name} is closed`);
    const { failure } = this;
    if (failure !== null) throw failure;
  }

  /**
   * Writes validated batches to the active segment, and only then updates the tail cache, the log end offset and the
   * producer state. If the write fails, none of these refers to the missing batches.
   */
  #write(validated: ValidatedAppend, changes: ProducerStateChanges, isFollowing: boolean): void {
    const { records, lastOffset } = validated;
    const segment = this.#parts.segments.active;
    segment.append(records, lastOffset);
    if (segment.isIncomplete) this.#parts.directory.deferFileCreation(this.#parts.segments);
    this.#parts.tail.append(records, this.#logEndOffset, lastOffset + 1, isFollowing);
    this.#logEndOffset = toOffset(lastOffset + 1);
    applyProducerChanges(this.#parts, changes, lastOffset);
    if (this.#logEndOffset - this.recoveryPoint >= this.#config.flushMessages) this.flush();
  }

  #limitOffset(limit: ReadUpperBound): Offset {
    if (limit === 'log-end') return this.#logEndOffset;
    return limit === 'high-watermark' ? this.#highWatermark : this.lastStableOffset;
  }
}
