// Manages the metadata files of a partition directory (partition.metadata and leader-epoch-checkpoint) and the delayed
// removal of deleted files.
//
// Unlike Kafka, this class writes both files without a sync, so that creating thousands of partitions, or electing
// their leaders, does not block on the disk.
//
// RecoveryPointTracker must sync both files and the directory before it advances the recovery point, or a power loss
// could lose the leader epochs or segment files of flushed records. The topic id must be durable even earlier, before
// the first append (see `syncTopicId`).

import type { TopicId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import {
  formatEpochCheckpoint,
  formatPartitionMetadata,
  readPartitionMetadata,
  replaceFile,
  writeNewFile,
} from './checkpoints.ts';
import { loadEpochs, type LoadedEpochs } from './epoch-file.ts';
import { LeaderEpochs } from './leader-epochs.ts';
import { LogError } from './log-error.ts';
import type { DeferredWriter, DeferredWriteQueue } from './deferred-writes.ts';
import type { PartitionLogOptions } from './log-environment.ts';
import type { EpochEntry } from './log-types.ts';
import { epochCheckpointName, joinPath, partitionMetadataName } from './segment-names.ts';
import type { TopicIdFile } from './topic-id-file.ts';

/**
 * An object that creates some of its files later, when `completeFiles` is called. For example, a new segment creates
 * its index files this way.
 */
export type LazyFileCreator = { completeFiles(): void };

/** The delay before retrying the removal of a file that another program has open. */
export const fileInUseRetryMs = 60_000;

/** The maximum number of segments whose files one call to `removeDue` starts to remove. */
const removalsPerStepMax = 16;

const metadataFileNames = [partitionMetadataName, epochCheckpointName] as const;

type MetadataFileName = (typeof metadataFileNames)[number];

/** A shared empty array, so that each log does not allocate its own empty lists. */
const emptyList: readonly never[] = [];

/** Receives the errors of background work. */
export type BackgroundErrorListener = { noteFailure(error: unknown): void };

type Removal = { readonly paths: readonly string[]; readonly dueMs: number };

export class PartitionDirectory implements DeferredWriter {
  readonly path: string;
  /** True if this process just created the directory, so it is known to be empty. */
  readonly isNew: boolean;
  readonly #disk: Disk;
  readonly #deferredWrites: DeferredWriteQueue;
  readonly #topicIds: TopicIdFile | null;
  readonly #owner: BackgroundErrorListener;
  /**
   * A counter that increases with each change to this directory. A background sync uses it to detect changes that were
   * made while the sync ran.
   */
  #changeCount = 0;
  /**
   * For each metadata file, the `#changeCount` of its last unsynced write, or 0 if the file is synced. A count is
   * stored instead of a flag so that a background sync can detect a newer write.
   */
  readonly #unsyncedFiles: Record<MetadataFileName, number> = { [partitionMetadataName]: 0, [epochCheckpointName]: 0 };
  #isTopicIdUnsynced = false;
  /**
   * The value of `#changeCount` when a file in the directory was last created, renamed or removed. Null if the
   * directory has been synced since then.
   */
  #unsyncedNames: number | null = 0;
  #isParentUnsynced: boolean;
  /** The entries in leader-epoch-checkpoint, or null if they are unknown. */
  #storedEpochs: readonly EpochEntry[] | null = null;
  /**
   * The function that supplies the epochs for a pending write of leader-epoch-checkpoint, or null if no write is
   * pending.
   */
  #deferredEpochs: (() => readonly EpochEntry[]) | null = null;
  #lacksEpochFile = false;
  /** True if the last shutdown synced this directory, and recovery found nothing to repair. */
  #wasDurableAtStart = false;
  /** True from the opening of an existing log until its first append. */
  #isDormant: boolean;
  #deferredFileCreator: LazyFileCreator | null = null;
  #removals: readonly Removal[] = emptyList;
  /** The metadata files that existed when the log was opened. A damaged partition.metadata counts as missing. */
  #preexistingFiles: readonly MetadataFileName[] = emptyList;

  constructor({ environment, directory: path, directoryExists }: PartitionLogOptions, owner: BackgroundErrorListener) {
    const { pool, deferredWrites: laterWrites, topicIds } = environment;
    const { disk } = pool;
    this.#disk = disk;
    this.#deferredWrites = laterWrites;
    this.#topicIds = topicIds ?? null;
    this.#owner = owner;
    this.path = path;
    this.isNew = directoryExists !== true && disk.makeDirectory(path) !== null;
    this.#isParentUnsynced = this.isNew;
    this.#isDormant = !this.isNew;
  }

  /**
   * Marks the existing partition.metadata and leader-epoch-checkpoint as needing a sync. The previous process may have
   * left them unsynced, either because it crashed or because a clean shutdown does not sync the files of an empty log.
   */
  noteUnsyncedFiles(): void {
    for (const name of this.#preexistingFiles) this.#unsyncedFiles[name] = ++this.#changeCount;
    this.#isTopicIdUnsynced = this.#unsyncedFiles[partitionMetadataName] > 0;
  }

  noteDurableAtStart(): void {
    this.#wasDurableAtStart = true;
  }

  /** Like `isUnsynced`, but false if nothing has changed since a shutdown that synced the directory. */
  get needsFinalSync(): boolean {
    return this.isUnsynced && !(this.#wasDurableAtStart && this.#isDormant && this.#changeCount === 0);
  }

  get isUnsynced(): boolean {
    const hasUnsyncedFile = metadataFileNames.some((name) => this.#unsyncedFiles[name] > 0);
    return this.#unsyncedNames !== null || hasUnsyncedFile || this.#deferredEpochs !== null;
  }

  /**
   * Returns the log's stored topic id. If none is stored, writes `topicId` to partition.metadata and returns it. Throws
   * LogError if `topicId` differs from the stored id.
   *
   * With `mayBePartiallyWritten`, a missing or damaged partition.metadata is restored from the log directory's topic id
   * file, if possible.
   */
  openTopicId(name: string, topicId: TopicId | null, mayBePartiallyWritten: boolean): TopicId | null {
    const path = joinPath(this.path, partitionMetadataName);
    const written = this.isNew ? null : readPartitionMetadata(this.#disk, path, { mayBePartiallyWritten });
    if (written !== null) this.#preexistingFiles = [...this.#preexistingFiles, partitionMetadataName];
    const stored = written ?? (this.isNew || !mayBePartiallyWritten ? null : (this.#topicIds?.find(name) ?? null));
    if (stored !== null && topicId !== null && topicId !== stored) {
      throw new LogError(
        ErrorCode.INCONSISTENT_TOPIC_ID,
        `Tried to assign topic ID ${topicId} to log for topic partition ${name}, but log already contained topic ID ${stored}`,
      );
    }
    const id = stored ?? topicId;
    if (written === null && id !== null) {
      this.#write(partitionMetadataName, formatPartitionMetadata(id));
      this.#isTopicIdUnsynced = true;
    }
    if (mayBePartiallyWritten && id !== null) this.#topicIds?.enqueue(name, id);
    return id;
  }

  /**
   * Makes the topic id durable before the first append, like Kafka's UnifiedLog.maybeFlushMetadataFile. If the records
   * survived a power loss but the topic id did not, a later topic of the same name would treat the records as its own.
   */
  syncTopicId(name: string): void {
    if (!this.#isTopicIdUnsynced) return;
    if (this.#topicIds !== null) this.#topicIds.syncIfQueued(name);
    else {
      this.#syncFileNow(partitionMetadataName);
      this.#disk.syncDirectory(this.path);
      this.#unsyncedNames = null;
    }
    this.#isTopicIdUnsynced = false;
  }

  loadEpochs(): LoadedEpochs {
    if (this.isNew) {
      this.#storedEpochs = [];
      this.#lacksEpochFile = true;
      return { epochs: new LeaderEpochs(), isMissing: true, isDamaged: false };
    }
    const loaded = loadEpochs(this.#disk, joinPath(this.path, epochCheckpointName));
    if (!loaded.isDamaged) this.#storedEpochs = [...loaded.epochs.entries];
    if (!loaded.isMissing) this.#preexistingFiles = [...this.#preexistingFiles, epochCheckpointName];
    return loaded;
  }

  /**
   * Rewrites leader-epoch-checkpoint if it differs from the epochs found by recovery. An epoch that began at the log's
   * end remains until `prepareForAppend`, because every start discards it.
   */
  correctEpochs(entries: readonly EpochEntry[], logEndOffset: number): void {
    const withRecords = this.#storedEpochs?.filter(({ startOffset }) => startOffset !== logEndOffset) ?? null;
    if (!isSame(entries, withRecords)) this.writeEpochs(entries);
  }

  /**
   * Brings leader-epoch-checkpoint up to date before the first append to an existing log. A stale epoch is removed at
   * once, because recovery could otherwise attribute the new records to it.
   */
  prepareForAppend(epochs: LeaderEpochs): void {
    if (!this.#isDormant) return;
    this.#isDormant = false;
    const stored = this.#storedEpochs;
    if (!isSame(epochs.entries.slice(0, stored?.length), stored)) this.writeEpochs(epochs.entries);
    else if (!isSame(epochs.entries, stored)) this.deferEpochWrite(() => epochs.entries);
  }

  writeEpochs(entries: readonly EpochEntry[]): void {
    // An empty leader-epoch-checkpoint has nothing to lose in a crash, so overwrite it in place. The usual
    // write-and-rename makes some file systems flush immediately.
    const isFirst = this.#storedEpochs?.length === 0;
    this.#deferredEpochs = null;
    this.#lacksEpochFile = false;
    this.#storedEpochs = [...entries];
    this.#write(epochCheckpointName, formatEpochCheckpoint(entries), isFirst);
  }

  /**
   * Schedules a write of leader-epoch-checkpoint. `sync` and `syncNow` perform a pending write first, so the file holds
   * the leader epochs of all records below the recovery point.
   *
   * A dormant log has no records in its new epochs, so their write waits for `prepareForAppend`. Otherwise each start and
   * each failover would rewrite the file of every unused partition, and the next stop would have to sync it.
   */
  deferEpochWrite(entries: () => readonly EpochEntry[]): void {
    if (this.#isDormant) return;
    this.#deferredEpochs = entries;
    this.#deferredWrites.add(this);
  }

  /** Cancels the deferred writes. */
  release(): void {
    this.#deferredWrites.remove(this);
  }

  /** Called by DeferredWriteQueue to perform the deferred writes. */
  writeDeferred(): void {
    try {
      this.#completeFiles();
    } catch (error) {
      this.#owner.noteFailure(error);
    }
  }

  #writeDeferredEpochs(): void {
    const entries = this.#deferredEpochs?.();
    this.#deferredEpochs = null;
    if (entries !== undefined && !isSame(entries, this.#storedEpochs)) this.writeEpochs(entries);
  }

  /**
   * Writes the deferred index files and leader-epoch-checkpoint before a clean shutdown. Skips the checkpoint if its
   * only change is new epochs without records, which the next start would discard anyway.
   */
  completeBeforeClose(logEndOffset: number): void {
    const isWithin = ({ startOffset }: EpochEntry): boolean => startOffset < logEndOffset;
    const entries = this.#deferredEpochs?.().filter(isWithin);
    if (entries !== undefined && isSame(entries, this.#storedEpochs?.filter(isWithin) ?? null))
      this.#deferredEpochs = null;
    this.#completeFiles();
  }

  /** Creates an empty leader-epoch-checkpoint, as Kafka does for a log that has no epochs yet. */
  createEpochFile(): void {
    this.#lacksEpochFile = false;
    writeNewFile(this.#disk, joinPath(this.path, epochCheckpointName), '');
    this.markEntriesUnsynced();
  }

  /**
   * Defers creating the index files. Thousands of logs may be created at once, and their first appends should not wait
   * for these files.
   */
  deferFileCreation(files: LazyFileCreator): void {
    if (this.#deferredFileCreator !== null) return;
    this.#deferredFileCreator = files;
    this.#deferredWrites.add(this);
  }

  #completeFiles(): void {
    this.#deferredFileCreator?.completeFiles();
    this.#deferredFileCreator = null;
    this.#writeDeferredEpochs();
    if (this.#lacksEpochFile) this.createEpochFile();
  }

  /** Marks the directory as needing a sync, after a file in it was created, renamed or removed. */
  markEntriesUnsynced(): void {
    this.#unsyncedNames = ++this.#changeCount;
  }

  syncNow(): void {
    this.#writeDeferredEpochs();
    for (const name of metadataFileNames) if (this.#unsyncedFiles[name] > 0) this.#syncFileNow(name);
    this.#syncEntries();
  }

  #syncFileNow(name: MetadataFileName): void {
    const file = this.#disk.open(joinPath(this.path, name), 'write');
    try {
      file.syncNow();
    } finally {
      file.close();
    }
    this.#unsyncedFiles[name] = 0;
  }

  async sync(): Promise<void> {
    this.#writeDeferredEpochs();
    await Promise.all(metadataFileNames.map((name) => this.#syncFile(name)));
    const names = this.#unsyncedNames;
    const settled = names === null ? [] : [this.#disk.syncDirectoryAsync(this.path)];
    if (this.#isParentUnsynced) settled.push(this.#disk.syncDirectoryAsync(this.#parent));
    await Promise.all(settled);
    if (this.#unsyncedNames === names) this.#unsyncedNames = null;
    this.#isParentUnsynced = false;
  }

  async #syncFile(name: MetadataFileName): Promise<void> {
    const change = this.#unsyncedFiles[name];
    if (change === 0) return;
    const file = this.#disk.open(joinPath(this.path, name), 'write');
    try {
      await file.sync();
    } finally {
      file.close();
    }
    if (this.#unsyncedFiles[name] === change) this.#unsyncedFiles[name] = 0;
  }

  removeLater(paths: readonly string[], dueMs: number): void {
    if (paths.length > 0) this.#removals = [...this.#removals, { paths, dueMs }];
  }

  /**
   * Starts removing the files queued by `removeLater` whose delay has passed. Returns the time at which the next
   * removal is due, or Infinity if none is queued. That time has already passed if one step could not start them all.
   */
  removeDue(nowMs: number): number {
    if (this.#removals.length === 0) return Number.POSITIVE_INFINITY;
    const due = this.#removals.filter(({ dueMs }) => dueMs <= nowMs).slice(0, removalsPerStepMax);
    for (const path of due.flatMap(({ paths }) => paths))
      this.#disk.discard(path).catch((error: unknown) => this.#onRemovalFailed(path, nowMs, error));
    const left = this.#removals.filter((removal) => !due.includes(removal));
    this.#removals = left.length === 0 ? emptyList : left;
    return left.reduce((nextMs, { dueMs }) => Math.min(nextMs, dueMs), Number.POSITIVE_INFINITY);
  }

  #onRemovalFailed(path: string, nowMs: number, error: unknown): void {
    if (error instanceof DiskError && error.code === 'busy') this.removeLater([path], nowMs + fileInUseRetryMs);
    else this.#owner.noteFailure(error);
  }

  #write(name: MetadataFileName, text: string, isInPlace = false): void {
    const path = joinPath(this.path, name);
    const fileExists = (): boolean => !this.isNew || this.#unsyncedFiles[name] > 0 || this.#disk.exists(path);
    if (isInPlace || !fileExists()) writeNewFile(this.#disk, path, text);
    else replaceFile(this.#disk, path, text);
    this.#unsyncedFiles[name] = ++this.#changeCount;
    this.markEntriesUnsynced();
  }

  get #parent(): string {
    return this.path.slice(0, this.path.lastIndexOf('/')) || '/';
  }

  #syncEntries(): void {
    if (this.#unsyncedNames !== null) this.#disk.syncDirectory(this.path);
    this.#unsyncedNames = null;
    if (this.#isParentUnsynced) this.#disk.syncDirectory(this.#parent);
    this.#isParentUnsynced = false;
  }
}

function isSame(entries: readonly EpochEntry[], stored: readonly EpochEntry[] | null): boolean {
  if (entries.length !== stored?.length) return false;
  return entries.every(
    ({ epoch, startOffset }, index) => stored[index]?.epoch === epoch && stored[index].startOffset === startOffset,
  );
}
