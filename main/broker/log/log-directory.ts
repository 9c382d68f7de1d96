// One log directory of a node: its lock, identity, checkpoint files and partition logs. The broker's timers drive the
// periodic work through `maintain` and the checkpoint methods.
//
// After a clean shutdown, the next start skips recovery for the logs that were fully synced. The clean shutdown marker
// is therefore written only after all records and checkpoints are synced, and never after a disk error.
//
// Checkpoint entries are keyed by partition name, not topic id, so a deleted topic's entries are purged before a log of
// the same name is created.

import { errorMessage } from '../../core/error-message.ts';
import { assert, assertDefined } from '../../core/assert.ts';
import {
  metadataTopicName,
  partitionName,
  toOffset,
  zeroOffset,
  type Offset,
  type PartitionId,
  type TopicId,
  type TopicPartition,
} from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import { DiskError, type Clock, type Disk, type Random } from '../../runtime/runtime.ts';
import {
  deletedDirectoryName,
  futureDirectoryName,
  choosePartitionDirectoryName,
  parsePartitionDirectory,
} from './directory-names.ts';
import { lockDirectory } from './directory-lock.ts';
import { FilePool } from './file-pool.ts';
import { Housekeeping } from './housekeeping.ts';
import { LogMaintenance } from './log-maintenance.ts';
import { cleanerDefaults, LogCleaner, type CleanerSettings } from './log-cleaner.ts';
import { DelayedDirectoryRemover } from './deleted-logs.ts';
import { verifyDirectoryIdentity } from './directory-format.ts';
import { ShutdownMarkers } from './shutdown-markers.ts';
import { DeferredWriteQueue } from './deferred-writes.ts';
import type { LogConfig } from './log-config.ts';
import { LogDirectoryError } from './log-error.ts';
import type { MetaProperties } from './meta-properties.ts';
import { OffsetCheckpoint } from './offset-checkpoint.ts';
import type { SharedLogResources, PartitionLogOptions, TruncationCheckpoints } from './log-environment.ts';
import { PartitionLog } from './partition-log.ts';
import { joinPath } from './segment-names.ts';
import { syncLogsForShutdown } from './shutdown-sync.ts';
import { TailCache, defaultTailCacheMaxBytes } from './tail-cache.ts';
import { TopicIdFile } from './topic-id-file.ts';

export { bootstrapCheckpointName, formatLogDirectory } from './directory-format.ts';
export { readMetaProperties, type MetaProperties } from './meta-properties.ts';

const highWatermarksName = 'replication-offset-checkpoint';
const recoveryPointsName = 'recovery-point-offset-checkpoint';
const logStartsName = 'log-start-offset-checkpoint';
const cleanerCheckpointName = 'cleaner-offset-checkpoint';
/** How long a stop waits for the files of deleted logs to be removed. The next start removes the rest. */
const removalWaitMs = 2000;

export type LogDirectoryOptions = {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly path: string;
  readonly nodeId: number;
  /** The expected cluster id, or null to accept the one in meta.properties. */
  readonly clusterId: string | null;
  readonly configFor: (topic: string) => LogConfig;
  readonly tailCacheBytesMax?: number;
  readonly openFilesMax?: number;
  /** The interval between retention checks (`log.retention.check.interval.ms`). */
  readonly retentionCheckIntervalMs?: number;
  readonly cleanerSettings?: () => CleanerSettings;
  /**
   * Whether to preallocate active index files, as Kafka does. False saves memory on a simulated disk. The default is
   * false on a disk without sparse files, where each replica would take 20 MB.
   */
  readonly preallocateIndexes?: boolean;
  readonly journal?: Journal;
  /**
   * Path of the lock file that identifies the process holding the directory. Defaults to a file inside the log
   * directory.
   */
  readonly lockFile?: string;
  /**
   * Resources to share with the node's other log directories, such as the file pool and the tail cache. If omitted, the
   * directory creates its own.
   */
  readonly environment?: SharedLogResources;
};

type LogIdentity = Pick<PartitionLogOptions, 'directory' | 'topic' | 'partition' | 'topicId' | 'config'>;

export class LogDirectory {
  /**
   * Locks the directory, checks the node id and cluster id in meta.properties, and opens the partition logs, recovering
   * them if necessary. Throws LogDirectoryError.
   */
  static open(options: LogDirectoryOptions): LogDirectory {
    const lock = lockDirectory(options);
    try {
      return new LogDirectory(options, lock);
    } catch (error) {
      lock.release();
      throw error;
    }
  }

  readonly path: string;
  readonly meta: MetaProperties;
  readonly #options: LogDirectoryOptions;
  readonly #environment: SharedLogResources;
  readonly #topicIds: TopicIdFile;
  readonly #lock: { release(): void };
  readonly #shutdownMarkers: ShutdownMarkers;
  readonly #logs = new Map<string, PartitionLog>();
  /**
   * The future logs, keyed by `topic-n`. Each is the incomplete copy of a replica that is moving here from another
   * directory.
   */
  readonly #futures = new Map<string, PartitionLog>();
  readonly #highWatermarks: Map<string, number>;
  readonly #cleaner: LogCleaner;
  readonly #deletedLogs: DelayedDirectoryRemover;
  readonly #highWatermarkFile: OffsetCheckpoint<PartitionLog>;
  readonly #recoveryPointFile: OffsetCheckpoint<PartitionLog>;
  readonly #logStartFile: OffsetCheckpoint<PartitionLog>;
  readonly #cleanedToFile: OffsetCheckpoint<PartitionLog>;
  readonly #housekeeping: Housekeeping;
  readonly #maintenance: LogMaintenance;
  readonly #truncations: TruncationCheckpoints = {
    noteTruncation: (name, activeBaseOffset, isRecoveryPointLowered) => {
      if (isRecoveryPointLowered) this.#recoveryPointFile.noteLowered();
      if (this.#cleaner.lowerCleanedTo(name, activeBaseOffset)) this.#cleanedToFile.noteLowered();
    },
    sync: () => {
      const lowered = this.#checkpoints.filter((file) => file.hasUnsyncedLowering);
      return lowered.length === 0 ? null : Promise.all(lowered.map((file) => file.syncLowered()));
    },
    syncNow: () => {
      for (const file of this.#checkpoints) if (file.hasUnsyncedLowering) file.writeNow();
    },
  };
  readonly #syncLogStartOffsets = (): Promise<void> =>
    this.#logStartFile.sync().catch((error: unknown) => {
      this.#noteFailure(error);
      throw error;
    });
  /** The first error from background work, such as a removal or a checkpoint write. */
  #failure: DiskError | null = null;
  /**
   * The logs whose final sync `syncForShutdown` skipped because the disk is slow. Their records were synced, but their
   * indexes and other rebuildable files may be unsynced.
   */
  #partlySyncedLogs: ReadonlySet<PartitionLog> = new Set();
  readonly #hasLostRecords: boolean;
  #isClosed = false;

  private constructor(options: LogDirectoryOptions, lock: { release(): void }) {
    const { disk, path, clock } = options;
    this.path = path;
    this.#options = options;
    this.#lock = lock;
    this.meta = verifyDirectoryIdentity(options);
    this.#shutdownMarkers = new ShutdownMarkers(disk, path);
    this.#deletedLogs = new DelayedDirectoryRemover(disk, clock, (error) => this.#noteFailure(error));
    this.#topicIds = new TopicIdFile(disk, path);
    const shared = options.environment ?? {
      pool: new FilePool(disk, options.openFilesMax),
      clock,
      jitter: () => options.random.next(),
      preallocateIndexes: options.preallocateIndexes ?? disk.lacksSparseFiles !== true,
      tailCache: new TailCache(options.tailCacheBytesMax ?? defaultTailCacheMaxBytes),
      deferredWrites: new DeferredWriteQueue(clock),
      ...(options.journal === undefined ? {} : { journal: options.journal }),
    };
    this.#environment = { ...shared, topicIds: this.#topicIds };
    this.#highWatermarkFile = this.#checkpoint(highWatermarksName, (log) => log.highWatermark);
    this.#recoveryPointFile = this.#checkpoint(recoveryPointsName, (log) => log.recoveryPoint);
    this.#logStartFile = this.#checkpoint(logStartsName, (log) => log.logStartOffsetToCheckpoint);
    this.#cleanedToFile = this.#checkpoint(cleanerCheckpointName, (log) => this.#cleaner.cleanedTo(log));
    this.#highWatermarks = this.#highWatermarkFile.read();
    this.#housekeeping = new Housekeeping(clock, (error) => this.#noteFailure(error));
    this.#cleaner = new LogCleaner({
      housekeeping: this.#housekeeping,
      settings: options.cleanerSettings ?? (() => cleanerDefaults),
      cleanedTo: this.#cleanedToFile.read(),
      onCleaned: () => void this.#cleanedToFile.write().catch((error: unknown) => this.#noteFailure(error)),
    });
    this.#openLogs();
    this.#hasLostRecords = [...this.#shutdownMarkers.logsToRecover].some((name) => this.#endsBelowHighWatermark(name));
    this.#shutdownMarkers.markPower();
    this.#trimTopicIds();
    void this.#deletedLogs.removeEarly();
    this.#maintenance = new LogMaintenance({
      clock,
      housekeeping: this.#housekeeping,
      cleaner: this.#cleaner,
      deletedLogs: this.#deletedLogs,
      pool: options.environment === undefined ? shared.pool : null,
      retentionIntervalMs: options.retentionCheckIntervalMs ?? 300_000,
      liveLogs: () => [...this.#logs.values()],
      allLogs: () => this.#allLogs(),
      onRetentionChecked: () => this.#trimTopicIds(),
    });
  }

  get hadCleanShutdown(): boolean {
    return this.#shutdownMarkers.wasClean;
  }

  /**
   * The broker epoch recorded by the last clean shutdown. Null if the shutdown was unclean or records were lost after
   * it. Null tells the controller that this broker's replicas may be incomplete.
   */
  get previousBrokerEpoch(): number | null {
    return this.#hasLostRecords ? null : this.#shutdownMarkers.brokerEpoch;
  }

  /**
   * Whether the named log is missing records below its checkpointed high watermark. This can happen even after a clean
   * shutdown: to finish quickly on a slow disk, the shutdown may skip syncing partition directories. A later power loss
   * can then remove a new segment or a whole new log.
   */
  #endsBelowHighWatermark(name: string): boolean {
    const log = this.#logs.get(name) ?? this.#futures.get(name);
    return (log?.logEndOffset ?? 0) < (this.#highWatermarks.get(name) ?? 0);
  }

  /** All live logs except __cluster_metadata, keyed by `topic-n`. */
  get logs(): ReadonlyMap<string, PartitionLog> {
    return this.#logs;
  }

  /** The logs that are being copied into this directory, keyed by `topic-n`. */
  get futures(): ReadonlyMap<string, PartitionLog> {
    return this.#futures;
  }

  /** Whether the log is a live or future log of this directory. */
  holds(log: PartitionLog): boolean {
    return this.#logs.get(log.name) === log || this.#futures.get(log.name) === log;
  }

  getLog(topic: string, partition: PartitionId): PartitionLog | null {
    return this.#logs.get(partitionName(topic, partition)) ?? null;
  }

  /** Returns the existing log or creates one. */
  createLog(topic: string, partition: PartitionId, topicId: TopicId, config?: LogConfig): PartitionLog {
    assert(!this.#isClosed, `${this.path} is closed`);
    const existing = this.getLog(topic, partition);
    if (existing !== null) {
      existing.adoptTopicId(topicId);
      // The log may have been opened at startup, before the cluster metadata was loaded, so give it the topic's
      // settings now.
      if (config !== undefined) existing.updateConfig(config);
      return existing;
    }
    this.#purgeCheckpointEntries(partitionName(topic, partition));
    const directory = this.#liveDirectory(topic, partition);
    const log = this.#openWithoutRecovery({
      directory,
      topic,
      partition,
      topicId,
      config: config ?? this.#options.configFor(topic),
    });
    this.#logs.set(log.name, log);
    return log;
  }

  /**
   * Creates an empty future log, the target of a move from another directory. Returns null if the topic name is too
   * long for the directory suffix.
   */
  createFuture(topic: string, partition: PartitionId, topicId: TopicId, config: LogConfig): PartitionLog | null {
    assert(!this.#isClosed, `${this.path} is closed`);
    const name = partitionName(topic, partition);
    const directory = futureDirectoryName(topic, partition, this.#randomHex());
    if (directory === null) return null;
    this.#purgeCheckpointEntries(name);
    const log = this.#openWithoutRecovery({
      directory: joinPath(this.path, directory),
      topic,
      partition,
      topicId,
      config,
    });
    this.#futures.set(name, log);
    return log;
  }

  /** Deletes the partition's future log, if there is one. */
  deleteFuture(topic: string, partition: PartitionId): void {
    const name = partitionName(topic, partition);
    const log = this.#futures.get(name);
    if (log === undefined) return;
    this.#futures.delete(name);
    this.#renameToDelete(log);
  }

  /**
   * Turns a future log into the live log: closes and syncs it, renames its directory and reopens it. The previous live
   * log must already be deleted, or a crash could leave two live logs for the partition.
   */
  promoteFuture(topic: string, partition: PartitionId): PartitionLog {
    const name = partitionName(topic, partition);
    const future = assertDefined(this.#futures.get(name), `future log of ${name} in ${this.path}`);
    const { logStartOffset, recoveryPoint, config, topicId, highWatermark } = future;
    // The live log's start offset was saved only in the directory that the replica leaves.
    if (future.logStartOffsetToCheckpoint !== null) this.#logStartFile.writeNow();
    future.close();
    this.#futures.delete(name);
    const directory = this.#liveDirectory(topic, partition);
    this.#options.disk.rename(future.directory, directory);
    this.syncEntries();
    const log = this.#openWithoutRecovery(
      { directory, topic, partition, topicId, config },
      { recoveryPoint, logStartOffset },
    );
    log.updateHighWatermark(highWatermark);
    log.adoptProducers(future);
    this.#logs.set(name, log);
    return log;
  }

  /** Opens a log without running recovery. The log must be new, or must have been closed cleanly by this process. */
  #openWithoutRecovery(
    { directory, topic, partition, topicId, config }: LogIdentity,
    { recoveryPoint, logStartOffset } = { recoveryPoint: zeroOffset, logStartOffset: zeroOffset },
  ): PartitionLog {
    return PartitionLog.open({
      environment: this.#environment,
      directory,
      topic,
      partition,
      topicId,
      config,
      recoveryPoint,
      logStartOffset,
      hadCleanShutdown: true,
      hasKeptPower: false,
      checkpoints: this.#truncations,
      syncLogStartOffsets: this.#syncLogStartOffsets,
    });
  }

  /**
   * Removes the checkpoint entries left by a deleted log with the same name. Otherwise a restart would apply the old
   * recovery point, log start offset and cleaner offset to the new log.
   */
  #purgeCheckpointEntries(name: string): void {
    this.#highWatermarks.delete(name);
    this.#cleaner.forget(name);
    for (const checkpoint of this.#checkpoints) if (checkpoint.mayContain(name)) checkpoint.writeNow();
  }

  /** The resources shared by this directory's logs. Raft uses them to open the metadata log. */
  get environment(): SharedLogResources {
    return this.#environment;
  }

  /** Deletes a log by renaming its directory to `…-delete`. `maintain` removes the files after file.delete.delay.ms. */
  deleteLog(topic: string, partition: PartitionId): void {
    const log = this.getLog(topic, partition);
    if (log === null) return;
    this.#cleaner.forget(log.name);
    this.#logs.delete(log.name);
    this.#renameToDelete(log);
  }

  /** Closes a live or future log and renames its directory to `…-stray`, which is never served or removed. */
  markStray(log: PartitionLog): void {
    if (this.#futures.get(log.name) === log) this.#futures.delete(log.name);
    else {
      this.#cleaner.forget(log.name);
      this.#logs.delete(log.name);
    }
    log.abandon();
    const name = deletedDirectoryName(log.topic, log.partition, this.#randomHex(), 'stray');
    this.#options.disk.rename(log.directory, joinPath(this.path, name));
  }

  /** Syncs the directory, so that renames and removals of partition directories survive a power loss. */
  syncEntries(): void {
    this.#options.disk.syncDirectory(this.path);
  }

  #liveDirectory(topic: string, partition: PartitionId): string {
    return joinPath(this.path, choosePartitionDirectoryName(this.#options.disk, this.path, topic, partition));
  }

  #renameToDelete(log: PartitionLog): void {
    log.abandon();
    const to = joinPath(this.path, deletedDirectoryName(log.topic, log.partition, this.#randomHex()));
    this.#options.disk.rename(log.directory, to);
    this.#deletedLogs.add(to, log.config.fileDeleteDelayMs);
  }

  #randomHex(): string {
    return Buffer.from(this.#options.random.bytes(16)).toString('hex');
  }

  #allLogs(): PartitionLog[] {
    // Use `concat`, because V8 is fast at spreading one iterator into an array literal but slow with several.
    return [...this.#logs.values()].concat([...this.#futures.values()]);
  }

  /** The high watermark checkpointed by the previous run, or 0 if there is none. */
  checkpointedHighWatermark(partition: TopicPartition): Offset {
    return toOffset(this.#highWatermarks.get(partitionName(partition.topic, partition.partition)) ?? 0);
  }

  /**
   * Writes the high watermark checkpoint. Called every `replica.high.watermark.checkpoint.interval.ms`. Rejects with
   * DiskError, as do the other checkpoint methods.
   */
  checkpointHighWatermarks(): Promise<void> {
    return this.#highWatermarkFile.write();
  }

  /** Writes the recovery point checkpoint. Called every `log.flush.offset.checkpoint.interval.ms`. */
  checkpointRecoveryPoints(): Promise<void> {
    return this.#recoveryPointFile.write();
  }

  /** Writes the log start offset checkpoint. Called every `log.flush.start.offset.checkpoint.interval.ms`. */
  checkpointLogStartOffsets(): Promise<void> {
    return this.#logStartFile.write();
  }

  /** Writes all checkpoints and blocks until they are synced. */
  checkpointNow(): void {
    for (const checkpoint of this.#checkpoints) checkpoint.writeNow();
  }

  /**
   * Runs the background tasks that are due: retention, compaction, delayed deletions, time-based flushes and closing
   * idle files. Returns the wall-clock time at which to call again, which is `nowMs` if more work is ready.
   */
  maintain(nowMs: number): number {
    return this.#isClosed ? Number.POSITIVE_INFINITY : this.#maintenance.maintain(nowMs);
  }

  #trimTopicIds(): void {
    this.#topicIds.trim((name) => this.#logs.has(name) || this.#futures.has(name));
  }

  removeExpiredProducers(nowMs: number): void {
    for (const log of this.#allLogs()) log.removeExpiredProducers(nowMs);
  }

  usage(): { readonly totalBytes: number; readonly usableBytes: number } {
    return this.#options.disk.volume(this.path);
  }

  /**
   * Syncs all logs concurrently without blocking, so that a following `close` has little left to sync. Disk errors are
   * not thrown. If syncing the records fails, `failure` holds the error.
   */
  async syncForShutdown(): Promise<void> {
    this.#housekeeping.stop();
    this.#partlySyncedLogs = await syncLogsForShutdown(this.#allLogs(), this.#options.clock);
    const removals = this.#deletedLogs.removeEarly();
    if (removals !== null) await waitAtMost(this.#options.clock, removalWaitMs, removals);
  }

  /**
   * A disk error that a log or a background task has recorded, or null. After a disk error, the directory is unusable
   * until a restart recovers it.
   */
  get failure(): DiskError | null {
    if (this.#failure !== null) return this.#failure;
    for (const log of this.#allLogs()) if (log.failure !== null) return log.failure;
    return null;
  }

  /**
   * Shuts down cleanly: closes all logs, writes the checkpoints and .kafka_cleanshutdown, and releases the lock. If a
   * disk error has occurred, calls `abandon` instead, so that the next start runs recovery.
   */
  close(brokerEpoch: number): void {
    if (this.#isClosed) return;
    if (this.failure !== null) return this.abandon();
    const logsToRecover: string[] = [];
    for (const log of this.#allLogs()) {
      if (!this.#partlySyncedLogs.has(log)) log.close();
      else if (log.shutdown.closeWithRecordsSynced()) logsToRecover.push(log.name);
    }
    this.checkpointNow();
    this.#shutdownMarkers.noteCleanShutdown(brokerEpoch, logsToRecover);
    this.#isClosed = true;
    this.#housekeeping.stop();
    this.#lock.release();
  }

  /**
   * Releases all files and the lock without flushing, as if the process had been killed. If `hasFailed` is true, the
   * next start recovers as after a power loss.
   */
  abandon(hasFailed = this.failure !== null): void {
    if (this.#isClosed) return;
    if (hasFailed) this.#shutdownMarkers.removePowerMarker();
    this.#isClosed = true;
    this.#housekeeping.stop();
    for (const log of this.#allLogs()) log.abandon();
    for (const checkpoint of this.#checkpoints) checkpoint.abandon();
    this.#lock.release();
  }

  #openLogs(): void {
    const { disk } = this.#options;
    const recoveryPoints = this.#recoveryPointFile.read();
    const logStarts = this.#logStartFile.read();
    for (const name of disk.list(this.path)) {
      const parsed = parsePartitionDirectory(name);
      if (parsed === null || parsed.topic === metadataTopicName || !disk.isDirectory(joinPath(this.path, name)))
        continue;
      switch (parsed.state) {
        case 'delete':
          this.#deletedLogs.add(joinPath(this.path, name), this.#options.configFor(parsed.topic).fileDeleteDelayMs);
          break;
        case 'live': {
          const log = this.#openLog(name, parsed.topic, parsed.partition, recoveryPoints, logStarts);
          // Restore the high watermark from the checkpoint. A leader cannot advance its high watermark while the ISR is
          // below min.insync.replicas. Without the restore, committed records would then be unreadable until enough
          // followers returned.
          log.updateHighWatermark(this.checkpointedHighWatermark(log));
          this.#logs.set(log.name, log);
          break;
        }
        case 'future': {
          const log = this.#openLog(name, parsed.topic, parsed.partition, recoveryPoints, logStarts);
          this.#futures.set(log.name, log);
          break;
        }
        // A log that was missing from the metadata stays on disk, but is not served.
        case 'stray':
          break;
      }
    }
    // An entry is too high if recovery truncated the log, or if the broker died before it had synced a truncation.
    for (const { name, activeBaseOffset, recoveryPoint, hasPendingTruncation } of this.#allLogs()) {
      const isLowered = hasPendingTruncation || recoveryPoint < (recoveryPoints.get(name) ?? 0);
      this.#truncations.noteTruncation(name, activeBaseOffset, isLowered);
    }
    this.#truncations.syncNow();
  }

  #openLog(
    directory: string,
    topic: string,
    partition: PartitionId,
    recoveryPoints: ReadonlyMap<string, number>,
    logStarts: ReadonlyMap<string, number>,
  ): PartitionLog {
    const name = partitionName(topic, partition);
    try {
      return PartitionLog.open({
        environment: this.#environment,
        directory: joinPath(this.path, directory),
        topic,
        partition,
        directoryExists: true,
        topicId: null,
        config: this.#options.configFor(topic),
        recoveryPoint: toOffset(recoveryPoints.get(name) ?? 0),
        logStartOffset: toOffset(logStarts.get(name) ?? 0),
        hadCleanShutdown: this.#shutdownMarkers.wasFullySynced(name),
        hasSyncedRecords: this.#shutdownMarkers.wasClean,
        hasKeptPower: this.#shutdownMarkers.hasKeptPower,
        checkpoints: this.#truncations,
        syncLogStartOffsets: this.#syncLogStartOffsets,
      });
    } catch (error) {
      const reason = errorMessage(error);
      throw new LogDirectoryError(`${joinPath(this.path, directory)} can't be opened: ${reason}`, { cause: error });
    }
  }

  get #checkpoints(): readonly OffsetCheckpoint<PartitionLog>[] {
    return [this.#highWatermarkFile, this.#recoveryPointFile, this.#logStartFile, this.#cleanedToFile];
  }

  /**
   * Creates an offset checkpoint file for this directory's logs. `offsetOf` returns null for a log that needs no entry.
   */
  #checkpoint(name: string, offsetOf: (log: PartitionLog) => number | null): OffsetCheckpoint<PartitionLog> {
    const logs = (): PartitionLog[] => this.#allLogs();
    return new OffsetCheckpoint({ disk: this.#options.disk, directory: this.path, name, logs, offsetOf });
  }

  #noteFailure(error: unknown): void {
    if (!(error instanceof DiskError)) throw error;
    this.#failure ??= error;
  }
}
