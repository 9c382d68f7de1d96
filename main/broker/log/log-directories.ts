// All log directories of a node (`log.dirs` and `metadata.log.dir`). Looks up logs, places new ones, moves logs between
// directories, and takes a failed directory offline (KIP-112, KIP-113, KIP-858). Each directory has its own lock,
// identity and checkpoints.

import { assert, assertDefined } from '../../core/assert.ts';
import { toPartitionId, partitionName, type PartitionId, type TopicId } from '../../core/ids.ts';
import { DiskError } from '../../runtime/runtime.ts';
import type { LogConfig } from './log-config.ts';
import type { LogDirectory } from './log-directory.ts';
import { LogDirectoryError } from './log-error.ts';
import type { PartitionLog } from './partition-log.ts';

/** The prefix of the reserved directory ids: unassigned, lost and migrating (KIP-858). */
const reservedIdPrefix = 'AAAAAAAAAAAAAAAAAAAAA';

export class LogDirectories {
  readonly #online: LogDirectory[];
  /** Paths of the directories that failed, at startup or later. */
  readonly #offline: string[];
  /**
   * The paths of all log directories. The directories that failed to open at startup come last.
   */
  readonly #paths: readonly string[];
  /**
   * The metadata directory, or null if it is one of `log.dirs`. The broker chooses this directory for a new log only if
   * every directory in `log.dirs` is offline. Earlier versions placed logs here routinely, so the broker still serves
   * any partition logs in it.
   */
  readonly #dedicatedMetadataDirectory: LogDirectory | null;
  /** The paths of the cordoned directories, in which no new logs should be placed (KIP-1066). */
  #cordoned: ReadonlySet<string> = new Set();
  /**
   * The log directory requested through AlterReplicaLogDirs for each log that does not exist yet, keyed by `topic-n`.
   */
  readonly #preferred = new Map<string, LogDirectory>();

  /**
   * The first directory must be the one with the metadata log. Throws LogDirectoryError if two directories hold the
   * same partition with the same topic id.
   */
  constructor(directories: readonly LogDirectory[], offlinePaths: readonly string[] = [], isMainDedicated = false) {
    assert(directories.length > 0, 'a node needs at least one log directory');
    this.#online = [...directories];
    this.#offline = [...offlinePaths];
    this.#paths = [...directories.map(({ path }) => path), ...offlinePaths];
    this.#dedicatedMetadataDirectory = isMainDedicated ? this.main : null;
    this.#rejectDuplicateLogs();
  }

  /** The directory with the metadata log. The node cannot run without it. */
  get main(): LogDirectory {
    return assertDefined(this.#online[0], 'main log directory');
  }

  get online(): readonly LogDirectory[] {
    return this.#online;
  }

  get offlinePaths(): readonly string[] {
    return this.#offline;
  }

  get paths(): readonly string[] {
    return this.#paths;
  }

  /**
   * The broker epoch of the last clean shutdown. Null if the shutdown was unclean, records were lost after it, or the
   * online directories disagree.
   */
  get previousBrokerEpoch(): number | null {
    const [first = null, ...others] = this.#online.map((each) => each.previousBrokerEpoch);
    return others.every((each) => each === first) ? first : null;
  }

  /** The online directories that are cordoned. Configured paths that match no online directory are ignored. */
  get cordoned(): readonly LogDirectory[] {
    return this.#online.filter(({ path }) => this.#cordoned.has(path));
  }

  /**
   * The online directories to avoid when choosing one for a new log: cordoned ones, and a dedicated metadata directory.
   */
  get excludedFromPlacement(): readonly LogDirectory[] {
    return this.#online.filter((each) => this.#cordoned.has(each.path) || each === this.#dedicatedMetadataDirectory);
  }

  setCordoned(paths: ReadonlySet<string>): void {
    this.#cordoned = paths;
  }

  byPath(path: string): LogDirectory | null {
    return this.#online.find((each) => each.path === path) ?? null;
  }

  /** The online directory that holds the log, or null. */
  directoryOf(log: PartitionLog): LogDirectory | null {
    return this.#online.find((each) => each.holds(log)) ?? null;
  }

  *logs(): Generator<PartitionLog> {
    for (const directory of this.#online) yield* directory.logs.values();
  }

  *futures(): Generator<PartitionLog> {
    for (const directory of this.#online) yield* directory.futures.values();
  }

  getLog(topic: string, partition: PartitionId): PartitionLog | null {
    for (const directory of this.#online) {
      const log = directory.getLog(topic, partition);
      if (log !== null) return log;
    }
    return null;
  }

  futureOf(topic: string, partition: PartitionId): PartitionLog | null {
    const name = partitionName(topic, partition);
    for (const directory of this.#online) {
      const log = directory.futures.get(name);
      if (log !== undefined) return log;
    }
    return null;
  }

  /**
   * Whether the broker may create an empty log for a replica that was not found on disk. `directoryId` is the replica's
   * directory according to the metadata. Returns false if that directory may be offline, because an empty log would
   * hide the data in it. A null or reserved id names no directory, and always gives true.
   */
  mayCreate(directoryId: string | null): boolean {
    if (this.#offline.length === 0 || directoryId === null || directoryId.startsWith(reservedIdPrefix)) return true;
    return this.#online.some((each) => each.meta.directoryId === directoryId);
  }

  /**
   * Returns the existing log or creates one. The directory of a new log is, in order of preference: the one requested
   * through AlterReplicaLogDirs, the one assigned in the metadata, or the eligible one with the fewest logs.
   */
  createLog(
    topic: string,
    partition: PartitionId,
    topicId: TopicId,
    config?: LogConfig,
    directoryId: string | null = null,
  ): PartitionLog {
    const name = partitionName(topic, partition);
    const existing = this.#online.find((each) => each.logs.has(name));
    const directory = existing ?? this.#preferred.get(name) ?? this.#byId(directoryId) ?? this.#leastLoadedDirectory();
    const log = directory.createLog(topic, partition, topicId, config);
    this.#preferred.delete(name);
    return log;
  }

  deleteLog(topic: string, partition: PartitionId): void {
    this.#preferred.delete(partitionName(topic, partition));
    for (const directory of this.#online) {
      directory.deleteFuture(topic, partition);
      directory.deleteLog(topic, partition);
    }
  }

  /**
   * Remembers that the partition's log should be created in `directory` later. Does nothing if `directory` already
   * holds the log or its future copy.
   */
  setPreferredDirectory(topic: string, partition: PartitionId, directory: LogDirectory): void {
    const name = partitionName(topic, partition);
    if (directory.logs.has(name) || directory.futures.has(name)) return;
    this.#preferred.set(name, directory);
  }

  /**
   * Replaces a log with its future copy in another directory. The copy is flushed first, and the old log's files are
   * removed after a delay.
   */
  replaceByFuture(log: PartitionLog, future: PartitionLog): PartitionLog {
    const { topic, partition, highWatermark } = log;
    const from = assertDefined(this.directoryOf(log), `directory of ${log.name}`);
    const to = assertDefined(this.directoryOf(future), `directory of future log ${future.name}`);
    future.flush();
    // Delete the current log before promoting the future log, so that a crash never leaves two live logs. After a crash
    // between the two steps, `promoteAbandoned` finishes the move.
    from.deleteLog(topic, partition);
    // Sync the deletion. Otherwise a power loss could restore the old log beside the new one.
    from.syncEntries();
    const promoted = to.promoteFuture(topic, partition);
    promoted.updateHighWatermark(highWatermark);
    this.#preferred.delete(log.name);
    return promoted;
  }

  /**
   * Finishes the replica moves that a crash interrupted. A future log is promoted if its partition has no live log and
   * the metadata assigns the replica to the future log's directory.
   */
  promoteAbandoned(
    directoryIdOf: (log: PartitionLog) => string | null,
    onFailed: (error: DiskError) => void,
  ): PartitionLog[] {
    const promoted: PartitionLog[] = [];
    for (const directory of this.#online) {
      for (const future of [...directory.futures.values()]) {
        const { topic, partition } = future;
        if (this.getLog(topic, partition) !== null || directoryIdOf(future) !== directory.meta.directoryId) continue;
        try {
          promoted.push(directory.promoteFuture(topic, partition));
        } catch (error) {
          if (!(error instanceof DiskError)) throw error;
          onFailed(error);
          break;
        }
      }
    }
    return promoted;
  }

  /** Takes a failed directory offline without writing to its logs. Must not be called for the metadata directory. */
  fail(directory: LogDirectory): void {
    assert(directory !== this.main, `${directory.path} holds the metadata log`);
    const index = this.#online.indexOf(directory);
    if (index < 0) return;
    this.#online.splice(index, 1);
    this.#offline.push(directory.path);
    for (const [name, preferred] of this.#preferred) if (preferred === directory) this.#preferred.delete(name);
    directory.abandon(true);
  }

  async checkpointHighWatermarks(): Promise<void> {
    await Promise.all(this.#online.map((each) => each.checkpointHighWatermarks()));
  }

  async checkpointRecoveryPoints(): Promise<void> {
    await Promise.all(this.#online.map((each) => each.checkpointRecoveryPoints()));
  }

  async checkpointLogStartOffsets(): Promise<void> {
    await Promise.all(this.#online.map((each) => each.checkpointLogStartOffsets()));
  }

  /** Runs `LogDirectory.maintain` on every online directory and returns the earliest time at which to call again. */
  maintain(nowMs: number): number {
    return Math.min(...this.#online.map((each) => each.maintain(nowMs)));
  }

  /** Returns false if the log is missing or the write fails. The entries then stay buffered for the next write. */
  writeIndexes(topic: string, partition: number): boolean {
    const log = this.getLog(topic, toPartitionId(partition));
    if (log === null || log.failure !== null) return false;
    try {
      log.writeIndexes();
      return true;
    } catch (error) {
      if (error instanceof DiskError) return false;
      throw error;
    }
  }

  removeExpiredProducers(nowMs: number): void {
    for (const each of this.#online) each.removeExpiredProducers(nowMs);
  }

  /**
   * A disk error that an online directory has recorded, such as a failed append, background flush or file removal. Null
   * if there is none.
   */
  get failure(): DiskError | null {
    for (const { failure } of this.#online) if (failure !== null) return failure;
    return null;
  }

  async syncForShutdown(): Promise<void> {
    await Promise.all(this.#online.map((each) => each.syncForShutdown()));
  }

  close(brokerEpoch: number): void {
    for (const directory of this.#online) directory.close(brokerEpoch);
  }

  #byId(directoryId: string | null): LogDirectory | null {
    if (directoryId === null) return null;
    return this.#online.find((each) => each.meta.directoryId === directoryId) ?? null;
  }

  /**
   * The directory with the fewest logs, counting future logs, among those not in `excludedFromPlacement`. If all are
   * excluded, falls back to an online directory in `log.dirs`, or to the metadata directory if there is none.
   */
  #leastLoadedDirectory(): LogDirectory {
    const sizeOf = ({ logs, futures }: LogDirectory): number => logs.size + futures.size;
    const excluded = this.excludedFromPlacement;
    const open = this.#online.filter((each) => !excluded.includes(each));
    const first = open[0] ?? this.#online.find((each) => each !== this.#dedicatedMetadataDirectory) ?? this.main;
    return open.reduce((smallest, each) => (sizeOf(each) < sizeOf(smallest) ? each : smallest), first);
  }

  /**
   * Throws if two directories hold the same partition with the same topic id, because only the user can decide which
   * copy to keep. Different topic ids are allowed: one copy then belongs to a deleted topic, and is later detected as a
   * stray log.
   */
  #rejectDuplicateLogs(): void {
    const known = new Map<string, { readonly path: string; readonly topicId: TopicId | null }>();
    for (const { logs, path } of this.#online) {
      for (const [name, { topicId }] of logs) {
        const other = known.get(name);
        if (other?.topicId === topicId) {
          throw new LogDirectoryError(
            `${name} is in ${other.path} and in ${path}: one of the directories failed while the replica was being moved. Delete the copy in the failed directory.`,
          );
        }
        known.set(name, { path, topicId });
      }
    }
  }
}
