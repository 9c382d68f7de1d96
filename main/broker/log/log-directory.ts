// One node's log directory (`node-I`): its lock, identity, checkpoints and all partition logs. What the broker does
// on timers is a method here; nothing runs by itself.

import { errorMessage } from '../../core/error-message.ts';
import { assert, present } from '../../core/assert.ts';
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
import { DiskError, type Clock, type Disk, type Random } from '../../runtime/runtime.ts';
import {
  deletedDirectoryName,
  futureDirectoryName,
  liveDirectoryName,
  parsePartitionDirectory,
} from './directory-names.ts';
import { lockDirectory } from './directory-lock.ts';
import { FilePool } from './file-pool.ts';
import { cleanerDefaults, LogCleaner, type CleanerSettings } from './log-cleaner.ts';
import { DeletedLogs } from './deleted-logs.ts';
import { identify } from './directory-format.ts';
import { LastStop } from './last-stop.ts';
import { LaterWrites } from './later-writes.ts';
import { defaultLogConfig, type LogConfig } from './log-config.ts';
import { LogDirectoryError } from './log-error.ts';
import type { MetaProperties } from './meta-properties.ts';
import { OffsetCheckpoint } from './offset-checkpoint.ts';
import type { LogEnvironment, PartitionLogOptions } from './log-environment.ts';
import { PartitionLog } from './partition-log.ts';
import { joinPath } from './segment-names.ts';
import { TailCache, tailCacheBytesMaxDefault } from './tail-cache.ts';
import { TopicIdNotes } from './topic-id-notes.ts';

export { bootstrapName, formatLogDirectory } from './directory-format.ts';
export { readMetaProperties, type MetaProperties } from './meta-properties.ts';

const highWatermarksName = 'replication-offset-checkpoint';
const recoveryPointsName = 'recovery-point-offset-checkpoint';
const logStartsName = 'log-start-offset-checkpoint';
const cleanedToName = 'cleaner-offset-checkpoint';
/** Files of so many logs are synced at once, and are open meanwhile: one sync may do for all. */
const settledAtOnceMax = 256;
/** Files that were not used between two such moments are closed. */
const idleCheckIntervalMs = 60_000;

export type LogDirectoryOptions = {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly path: string;
  readonly nodeId: number;
  /** Null: whatever the directory says. */
  readonly clusterId: string | null;
  readonly configFor: (topic: string) => LogConfig;
  readonly tailCacheBytesMax?: number;
  readonly openFilesMax?: number;
  /** `log.retention.check.interval.ms` */
  readonly retentionCheckIntervalMs?: number;
  readonly cleanerSettings?: () => CleanerSettings;
  /** Kafka keeps room in open indexes; false saves memory where the disk is simulated. */
  readonly preallocateIndexes?: boolean;
  readonly journal?: Journal;
  /** Where the lock that names its holder lies; in the directory itself when not given. */
  readonly lockFile?: string;
  /** Of a node's other directories: files and cached tails are bounded together. */
  readonly environment?: LogEnvironment;
};

type LogIdentity = Pick<PartitionLogOptions, 'directory' | 'topic' | 'partition' | 'topicId' | 'config'>;

export class LogDirectory {
  /** Takes the lock, checks identity and opens every partition. Throws LogDirectoryError. */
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
  readonly #environment: LogEnvironment;
  readonly #topicIds: TopicIdNotes;
  readonly #lock: { release(): void };
  readonly #lastStop: LastStop;
  readonly #logs = new Map<string, PartitionLog>();
  /** Copies of logs of the node's other directories, on their way to replace them; by `topic-n`. */
  readonly #futures = new Map<string, PartitionLog>();
  readonly #highWatermarks: Map<string, number>;
  readonly #cleaner: LogCleaner;
  readonly #deletedLogs: DeletedLogs;
  readonly #highWatermarkFile: OffsetCheckpoint<PartitionLog>;
  readonly #recoveryPointFile: OffsetCheckpoint<PartitionLog>;
  readonly #logStartFile: OffsetCheckpoint<PartitionLog>;
  readonly #cleanedToFile: OffsetCheckpoint<PartitionLog>;
  /** One for all logs. */
  readonly #onRecoveryPointLowered = (): void => this.#recoveryPointFile.writeNow();
  /** Something failed that nobody waited for. */
  #failure: DiskError | null = null;
  #nextRetentionMs: number;
  #nextIdleCheckMs: number;
  #isClosed = false;

  private constructor(options: LogDirectoryOptions, lock: { release(): void }) {
    const { disk, path, clock } = options;
    this.path = path;
    this.#options = options;
    this.#lock = lock;
    this.meta = identify(options);
    this.#lastStop = new LastStop(disk, path);
    this.#deletedLogs = new DeletedLogs(disk, clock, (error) => this.#noteFailure(error));
    this.#topicIds = new TopicIdNotes(disk, path);
    const shared = options.environment ?? {
      pool: new FilePool(disk, options.openFilesMax),
      clock,
      jitter: () => options.random.next(),
      preallocateIndexes: options.preallocateIndexes ?? true,
      tailCache: new TailCache(options.tailCacheBytesMax ?? tailCacheBytesMaxDefault),
      laterWrites: new LaterWrites(clock),
      ...(options.journal === undefined ? {} : { journal: options.journal }),
    };
    this.#environment = { ...shared, topicIds: this.#topicIds };
    this.#highWatermarkFile = this.#checkpoint(highWatermarksName, (log) => log.highWatermark);
    this.#recoveryPointFile = this.#checkpoint(recoveryPointsName, (log) => log.recoveryPoint);
    this.#logStartFile = this.#checkpoint(logStartsName, (log) => log.logStartOffsetToCheckpoint);
    this.#cleanedToFile = this.#checkpoint(cleanedToName, (log) => this.#cleaner.cleanedTo(log));
    this.#highWatermarks = this.#highWatermarkFile.read();
    this.#cleaner = new LogCleaner({
      settings: options.cleanerSettings ?? (() => cleanerDefaults),
      cleanedTo: this.#cleanedToFile.read(),
      onCleaned: () => void this.#cleanedToFile.write().catch((error: unknown) => this.#noteFailure(error)),
    });
    this.#openLogs();
    this.#lastStop.markPower();
    this.#trimTopicIds();
    const nowMs = clock.wallMs();
    this.#nextRetentionMs = nowMs + this.#retentionIntervalMs;
    this.#nextIdleCheckMs = nowMs + idleCheckIntervalMs;
  }

  get hadCleanShutdown(): boolean {
    return this.#lastStop.wasClean;
  }

  /** Broker epoch that the last clean stop noted; null after any other. */
  get previousBrokerEpoch(): number | null {
    return this.#lastStop.brokerEpoch;
  }

  /** Every partition here but __cluster_metadata, by `topic-n`. */
  get logs(): ReadonlyMap<string, PartitionLog> {
    return this.#logs;
  }

  /** Logs that are being copied here, by `topic-n`. */
  get futures(): ReadonlyMap<string, PartitionLog> {
    return this.#futures;
  }

  /** Whether the log's files lie here. */
  holds(log: PartitionLog): boolean {
    return this.#logs.get(log.name) === log || this.#futures.get(log.name) === log;
  }

  getLog(topic: string, partition: PartitionId): PartitionLog | null {
    return this.#logs.get(partitionName(topic, partition)) ?? null;
  }

  /** The existing log, or a new one. */
  createLog(topic: string, partition: PartitionId, topicId: TopicId, config?: LogConfig): PartitionLog {
    assert(!this.#isClosed, `${this.path} is closed`);
    const existing = this.getLog(topic, partition);
    if (existing !== null) {
      existing.adoptTopicId(topicId);
      // At a start it was opened before the metadata was read, which has the topic's settings.
      if (config !== undefined) existing.updateConfig(config);
      return existing;
    }
    this.#forgetFormer(partitionName(topic, partition));
    const directory = this.#liveDirectory(topic, partition);
    const log = this.#openWhole({
      directory,
      topic,
      partition,
      topicId,
      config: config ?? this.#options.configFor(topic),
    });
    this.#logs.set(log.name, log);
    return log;
  }

  /** An empty log beside the live one of another directory; null where the topic's name is too long for it. */
  createFuture(topic: string, partition: PartitionId, topicId: TopicId, config: LogConfig): PartitionLog | null {
    assert(!this.#isClosed, `${this.path} is closed`);
    const name = partitionName(topic, partition);
    const directory = futureDirectoryName(topic, partition, this.#randomHex());
    if (directory === null) return null;
    this.#forgetFormer(name);
    const log = this.#openWhole({ directory: joinPath(this.path, directory), topic, partition, topicId, config });
    this.#futures.set(name, log);
    return log;
  }

  /** The copy is not wanted any more. */
  deleteFuture(topic: string, partition: PartitionId): void {
    const name = partitionName(topic, partition);
    const log = this.#futures.get(name);
    if (log === undefined) return;
    this.#futures.delete(name);
    this.#renameToDelete(log);
  }

  /**
   * Makes a copy the log: closes it, all synced, takes the mark off its directory and opens it anew. The former log
   * must be out of the way by then, or a crash would leave two.
   */
  promoteFuture(topic: string, partition: PartitionId): PartitionLog {
    const name = partitionName(topic, partition);
    const future = present(this.#futures.get(name), `future log of ${name} in ${this.path}`);
    const { logStartOffset, recoveryPoint, config, topicId, highWatermark } = future;
    future.close();
    this.#futures.delete(name);
    const directory = this.#liveDirectory(topic, partition);
    this.#options.disk.rename(future.directory, directory);
    this.syncNames();
    const log = this.#openWhole({ directory, topic, partition, topicId, config }, { recoveryPoint, logStartOffset });
    log.updateHighWatermark(highWatermark);
    log.adoptProducers(future);
    this.#logs.set(name, log);
    return log;
  }

  /** One that is new, or was closed by this process. */
  #openWhole(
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
      onRecoveryPointLowered: this.#onRecoveryPointLowered,
    });
  }

  /**
   * A topic of this name was here before, and the checkpoints may still tell how far its log was flushed, cleaned and
   * trimmed. Nothing of that is true of the new log: after a crash it would not be recovered, or begin too late.
   */
  #forgetFormer(name: string): void {
    this.#highWatermarks.delete(name);
    for (const checkpoint of this.#checkpoints) if (checkpoint.mayName(name)) checkpoint.writeNow();
  }

  /** What the logs here share, for the metadata log: raft opens that one itself, with `PartitionLog.open`. */
  get environment(): LogEnvironment {
    return this.#environment;
  }

  /** Renames the directory to `…-delete`; maintain() removes it after file.delete.delay.ms. */
  deleteLog(topic: string, partition: PartitionId): void {
    const log = this.getLog(topic, partition);
    if (log === null) return;
    this.#cleaner.forget(log);
    this.#logs.delete(log.name);
    this.#renameToDelete(log);
  }

  /** Makes renames and removals of partition directories safe from power loss. */
  syncNames(): void {
    this.#options.disk.syncDirectory(this.path);
  }

  #liveDirectory(topic: string, partition: PartitionId): string {
    return joinPath(this.path, liveDirectoryName(this.#options.disk, this.path, topic, partition));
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

  #everyLog(): PartitionLog[] {
    // V8 copies a single iterator in one go, and steps through several.
    return [...this.#logs.values()].concat([...this.#futures.values()]);
  }

  /** The high watermark that the last checkpoint of the previous run held; 0 when none. */
  checkpointedHighWatermark(partition: TopicPartition): Offset {
    return toOffset(this.#highWatermarks.get(partitionName(partition.topic, partition.partition)) ?? 0);
  }

  /** For timers: `replica.high.watermark.checkpoint.interval.ms`. Rejects with DiskError, as the next two. */
  checkpointHighWatermarks(): Promise<void> {
    return this.#highWatermarkFile.write();
  }

  /** For timers: `log.flush.offset.checkpoint.interval.ms`. */
  checkpointRecoveryPoints(): Promise<void> {
    return this.#recoveryPointFile.write();
  }

  /** For timers: `log.flush.start.offset.checkpoint.interval.ms`. */
  checkpointLogStartOffsets(): Promise<void> {
    return this.#logStartFile.write();
  }

  /** All of them, and nothing else happens until they are safe. */
  checkpointNow(): void {
    for (const checkpoint of this.#checkpoints) checkpoint.writeNow();
  }

  /**
   * What is due of retention, compaction, delayed deletion, time-based flushing and closing of idle files. Returns
   * when it wants to be called again (wall clock), `nowMs` when there is more to do right away.
   */
  maintain(nowMs: number): number {
    if (this.#isClosed) return Number.POSITIVE_INFINITY;
    let nextMs = this.#deletedLogs.removeDue(nowMs);
    const isRetentionDue = nowMs >= this.#nextRetentionMs;
    for (const log of this.#everyLog()) {
      if (isRetentionDue && !log.config.isCompacted) log.deleteOldSegments(nowMs);
      nextMs = Math.min(nextMs, log.maintain(nowMs));
    }
    if (isRetentionDue) {
      this.#trimTopicIds();
      this.#nextRetentionMs = nowMs + this.#retentionIntervalMs;
    }
    if (nowMs >= this.#nextIdleCheckMs) {
      this.#environment.pool.closeIdle();
      this.#nextIdleCheckMs = nowMs + idleCheckIntervalMs;
    }
    nextMs = Math.min(nextMs, this.#cleaner.step([...this.#logs.values()], nowMs));
    return Math.min(nextMs, this.#nextRetentionMs, this.#nextIdleCheckMs);
  }

  #trimTopicIds(): void {
    this.#topicIds.trim((name) => this.#logs.has(name) || this.#futures.has(name));
  }

  removeExpiredProducers(nowMs: number): void {
    for (const log of this.#everyLog()) log.removeExpiredProducers(nowMs);
  }

  /** Space of the volume under the directory. */
  usage(): { readonly totalBytes: number; readonly usableBytes: number } {
    return this.#options.disk.volume(this.path);
  }

  /**
   * Makes everything written so far safe without blocking, many logs at once: before a clean stop it leaves `close`
   * little to wait for. A failing disk shows in `failure`.
   */
  async settle(): Promise<void> {
    const waiting = this.#everyLog();
    const settleNext = async (): Promise<void> => {
      for (let log = waiting.pop(); log !== undefined; log = waiting.pop()) {
        try {
          await log.settle();
        } catch (error) {
          if (!(error instanceof DiskError)) throw error;
        }
      }
    };
    await Promise.all(Array.from({ length: settledAtOnceMax }, settleNext));
  }

  /** The first failure since the start, of a log's files or in the background; after one, only a restart with recovery helps. */
  get failure(): DiskError | null {
    if (this.#failure !== null) return this.#failure;
    for (const log of this.#everyLog()) if (log.failure !== null) return log.failure;
    return null;
  }

  /**
   * A clean stop: closes all logs, writes the checkpoints and .kafka_cleanshutdown, releases the lock. After a failure
   * it does what `abandon` does: the next start must recover.
   */
  close(brokerEpoch: number): void {
    if (this.#isClosed) return;
    if (this.failure !== null) return this.abandon();
    for (const log of this.#everyLog()) log.close();
    this.checkpointNow();
    this.#lastStop.noteCleanShutdown(brokerEpoch);
    this.#isClosed = true;
    this.#lock.release();
  }

  /** After a failure of the disk, or as if killed: lets go of everything and writes nothing. */
  abandon(hasFailed = this.failure !== null): void {
    if (this.#isClosed) return;
    if (hasFailed) this.#lastStop.distrust();
    this.#isClosed = true;
    for (const log of this.#everyLog()) log.abandon();
    for (const checkpoint of this.#checkpoints) checkpoint.abandon();
    this.#lock.release();
  }

  get #retentionIntervalMs(): number {
    return this.#options.retentionCheckIntervalMs ?? 300_000;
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
          this.#deletedLogs.add(joinPath(this.path, name), defaultLogConfig.fileDeleteDelayMs);
          break;
        case 'live': {
          const log = this.#openLog(name, parsed.topic, parsed.partition, recoveryPoints, logStarts);
          this.#logs.set(log.name, log);
          break;
        }
        case 'future': {
          const log = this.#openLog(name, parsed.topic, parsed.partition, recoveryPoints, logStarts);
          this.#futures.set(log.name, log);
          break;
        }
        // Kafka puts aside what the metadata does not know: kept, not served.
        case 'stray':
          break;
      }
    }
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
        isThere: true,
        topicId: null,
        config: this.#options.configFor(topic),
        recoveryPoint: toOffset(recoveryPoints.get(name) ?? 0),
        logStartOffset: toOffset(logStarts.get(name) ?? 0),
        hadCleanShutdown: this.hadCleanShutdown,
        hasKeptPower: this.#lastStop.hasKeptPower,
        onRecoveryPointLowered: this.#onRecoveryPointLowered,
      });
    } catch (error) {
      const reason = errorMessage(error);
      throw new LogDirectoryError(`${joinPath(this.path, directory)} can't be opened: ${reason}`, { cause: error });
    }
  }

  get #checkpoints(): readonly OffsetCheckpoint<PartitionLog>[] {
    return [this.#highWatermarkFile, this.#recoveryPointFile, this.#logStartFile, this.#cleanedToFile];
  }

  /** `offsetOf`: null for a log that the file need not name. */
  #checkpoint(name: string, offsetOf: (log: PartitionLog) => number | null): OffsetCheckpoint<PartitionLog> {
    const logs = (): PartitionLog[] => this.#everyLog();
    return new OffsetCheckpoint({ disk: this.#options.disk, directory: this.path, name, logs, offsetOf });
  }

  #noteFailure(error: unknown): void {
    if (!(error instanceof DiskError)) throw error;
    this.#failure ??= error;
  }
}
