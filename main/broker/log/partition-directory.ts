// The directory of one partition besides its segments: the small text files, which names and files a power loss may
// still take, and files that wait to be removed.

import type { TopicId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import {
  epochCheckpointText,
  partitionMetadataText,
  readPartitionMetadata,
  replaceFile,
  writeNewFile,
} from './checkpoints.ts';
import { loadEpochs, type LoadedEpochs } from './epoch-file.ts';
import { LeaderEpochs } from './leader-epochs.ts';
import { LogError } from './log-error.ts';
import type { LateWriter, LaterWrites } from './later-writes.ts';
import type { PartitionLogOptions } from './log-environment.ts';
import type { EpochEntry } from './log-types.ts';
import { epochCheckpointName, joinPath, partitionMetadataName } from './segment-names.ts';
import type { TopicIdNotes } from './topic-id-notes.ts';

/** What of a log's files may be made a moment later. */
export type IncompleteFiles = { completeFiles(): void };

/** What another program has open is removed later. */
export const busyRetryMs = 60_000;

const smallFiles = [partitionMetadataName, epochCheckpointName] as const;

type SmallFile = (typeof smallFiles)[number];

/** Of most logs nothing is in these lists: there is one for all. */
const none: readonly never[] = [];

/** Learns of what could not be done and nobody waited for. */
export type FailureNotes = { noteFailure(error: unknown): void };

type Removal = { readonly paths: readonly string[]; readonly dueMs: number };

export class PartitionDirectory implements LateWriter {
  readonly path: string;
  /** Made just now: there is nothing in it to look for. */
  readonly isNew: boolean;
  readonly #disk: Disk;
  readonly #laterWrites: LaterWrites;
  readonly #topicIds: TopicIdNotes | null;
  readonly #owner: FailureNotes;
  /** Counts changes: a sync makes safe only what was there when it began. */
  #changeCount = 0;
  /** Of each small file the last change that no sync covers; 0: none. The log is safe only with them. */
  readonly #unsyncedFiles: Record<SmallFile, number> = { [partitionMetadataName]: 0, [epochCheckpointName]: 0 };
  #isTopicIdUnsynced = false;
  /** The last change of names that no sync covers; null: none. */
  #unsyncedNames: number | null = 0;
  #isParentUnsynced: boolean;
  /** As the checkpoint has them; null: unknown. */
  #storedEpochs: readonly EpochEntry[] | null = null;
  /** They changed since. */
  #lateEpochs: (() => readonly EpochEntry[]) | null = null;
  #lacksEpochFile = false;
  #incomplete: IncompleteFiles | null = null;
  #removals: readonly Removal[] = none;
  /** Of the small files those that an earlier process has left. */
  #found: readonly SmallFile[] = none;

  constructor({ environment, directory: path, isThere }: PartitionLogOptions, owner: FailureNotes) {
    const { pool, laterWrites, topicIds } = environment;
    const { disk } = pool;
    this.#disk = disk;
    this.#laterWrites = laterWrites;
    this.#topicIds = topicIds ?? null;
    this.#owner = owner;
    this.path = path;
    this.isNew = isThere !== true && disk.makeDirectory(path) !== null;
    this.#isParentUnsynced = this.isNew;
  }

  /**
   * After a crash nobody knows which small files the process before had synced, and an empty log's a clean stop leaves
   * out: the next flush takes them along.
   */
  noteUnsyncedFiles(): void {
    for (const name of this.#found) this.#unsyncedFiles[name] = ++this.#changeCount;
    this.#isTopicIdUnsynced = this.#unsyncedFiles[partitionMetadataName] > 0;
  }

  get isUnsynced(): boolean {
    const hasUnsyncedFile = smallFiles.some((name) => this.#unsyncedFiles[name] > 0);
    return this.#unsyncedNames !== null || hasUnsyncedFile || this.#lateEpochs !== null;
  }

  /** The stored topic id, or the given one from now on. `mayBeTorn`: no flush has made the file safe yet. */
  openTopicId(name: string, topicId: TopicId | null, mayBeTorn: boolean): TopicId | null {
    const path = joinPath(this.path, partitionMetadataName);
    const written = this.isNew ? null : readPartitionMetadata(this.#disk, path, { mayBeTorn });
    if (written !== null) this.#found = [...this.#found, partitionMetadataName];
    const stored = written ?? (this.isNew || !mayBeTorn ? null : (this.#topicIds?.find(name) ?? null));
    if (stored !== null && topicId !== null && topicId !== stored) {
      throw new LogError(
        ErrorCode.INCONSISTENT_TOPIC_ID,
        `Tried to assign topic ID ${topicId} to log for topic partition ${name}, but log already contained topic ID ${stored}`,
      );
    }
    const id = stored ?? topicId;
    if (written === null && id !== null) {
      this.#write(partitionMetadataName, partitionMetadataText(id));
      this.#isTopicIdUnsynced = true;
    }
    if (mayBeTorn && id !== null) this.#topicIds?.note(name, id);
    return id;
  }

  /**
   * Before the first record: were the records to outlive a power loss and the id not, the next topic of that name would
   * take them for its own. (UnifiedLog.maybeFlushMetadataFile)
   */
  secureTopicId(name: string): void {
    if (!this.#isTopicIdUnsynced) return;
    if (this.#topicIds !== null) this.#topicIds.secure(name);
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
    if (!loaded.isMissing) this.#found = [...this.#found, epochCheckpointName];
    return loaded;
  }

  /** Writes those that recovery has found, where the file does not say the same. */
  correctEpochs(entries: readonly EpochEntry[]): void {
    if (!isSame(entries, this.#storedEpochs)) this.writeEpochs(entries);
  }

  writeEpochs(entries: readonly EpochEntry[]): void {
    // Nothing of an empty file can be lost, and a rename over it would make the file system write it out at once.
    const isFirst = this.#storedEpochs?.length === 0;
    this.#lateEpochs = null;
    this.#lacksEpochFile = false;
    this.#storedEpochs = [...entries];
    this.#write(epochCheckpointName, epochCheckpointText(entries), isFirst);
  }

  /** Their checkpoint follows in a moment, and in any case before anything that it tells of counts as safe. */
  noteLateEpochs(entries: () => readonly EpochEntry[]): void {
    this.#lateEpochs = entries;
    this.#laterWrites.add(this);
  }

  /** Nothing is written any more. */
  release(): void {
    this.#laterWrites.remove(this);
  }

  /** Only for LaterWrites. */
  writeLate(): void {
    try {
      this.#completeFiles();
    } catch (error) {
      this.#owner.noteFailure(error);
    }
  }

  #writeLateEpochs(): void {
    const entries = this.#lateEpochs?.();
    this.#lateEpochs = null;
    if (entries !== undefined && !isSame(entries, this.#storedEpochs)) this.writeEpochs(entries);
  }

  /** At a clean stop all files are there. An epoch without a record needs no place: the next start forgets it. */
  completeAtStop(logEndOffset: number): void {
    const isWithin = ({ startOffset }: EpochEntry): boolean => startOffset < logEndOffset;
    const entries = this.#lateEpochs?.().filter(isWithin);
    if (entries !== undefined && isSame(entries, this.#storedEpochs?.filter(isWithin) ?? null)) this.#lateEpochs = null;
    this.#completeFiles();
  }

  /** Kafka makes the file empty, before there is an epoch. */
  createEpochFile(): void {
    this.#lacksEpochFile = false;
    writeNewFile(this.#disk, joinPath(this.path, epochCheckpointName), '');
    this.noteNamesChanged();
  }

  /** Kafka's other files follow in a moment: thousands of logs may be new at once, and records wait for them. */
  completeLater(files: IncompleteFiles): void {
    if (this.#incomplete !== null) return;
    this.#incomplete = files;
    this.#laterWrites.add(this);
  }

  #completeFiles(): void {
    this.#incomplete?.completeFiles();
    this.#incomplete = null;
    this.#writeLateEpochs();
    if (this.#lacksEpochFile) this.createEpochFile();
  }

  /** A file was made, renamed or removed. */
  noteNamesChanged(): void {
    this.#unsyncedNames = ++this.#changeCount;
  }

  syncNow(): void {
    this.#writeLateEpochs();
    for (const name of smallFiles) if (this.#unsyncedFiles[name] > 0) this.#syncFileNow(name);
    this.#syncNames();
  }

  #syncFileNow(name: SmallFile): void {
    const file = this.#disk.open(joinPath(this.path, name), 'write');
    try {
      file.syncNow();
    } finally {
      file.close();
    }
    this.#unsyncedFiles[name] = 0;
  }

  async sync(): Promise<void> {
    this.#writeLateEpochs();
    await Promise.all(smallFiles.map((name) => this.#syncFile(name)));
    const names = this.#unsyncedNames;
    const settled = names === null ? [] : [this.#disk.settleDirectory(this.path)];
    if (this.#isParentUnsynced) settled.push(this.#disk.settleDirectory(this.#parent));
    await Promise.all(settled);
    if (this.#unsyncedNames === names) this.#unsyncedNames = null;
    this.#isParentUnsynced = false;
  }

  async #syncFile(name: SmallFile): Promise<void> {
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

  /** Returns when the next removal is due. */
  removeDue(nowMs: number): number {
    let nextMs = Number.POSITIVE_INFINITY;
    if (this.#removals.length === 0) return nextMs;
    for (const { paths, dueMs } of this.#removals) {
      if (dueMs > nowMs) nextMs = Math.min(nextMs, dueMs);
      else
        for (const path of paths) this.#disk.discard(path).catch((error: unknown) => this.#stays(path, nowMs, error));
    }
    const left = this.#removals.filter((removal) => removal.dueMs > nowMs);
    this.#removals = left.length === 0 ? none : left;
    return nextMs;
  }

  #stays(path: string, nowMs: number, error: unknown): void {
    if (error instanceof DiskError && error.code === 'busy') this.removeLater([path], nowMs + busyRetryMs);
    else this.#owner.noteFailure(error);
  }

  #write(name: SmallFile, text: string, isInPlace = false): void {
    const path = joinPath(this.path, name);
    const isThere = (): boolean => !this.isNew || this.#unsyncedFiles[name] > 0 || this.#disk.exists(path);
    if (isInPlace || !isThere()) writeNewFile(this.#disk, path, text);
    else replaceFile(this.#disk, path, text);
    this.#unsyncedFiles[name] = ++this.#changeCount;
    this.noteNamesChanged();
  }

  get #parent(): string {
    return this.path.slice(0, this.path.lastIndexOf('/')) || '/';
  }

  #syncNames(): void {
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
