// The options and shared resources for opening a partition log.

import type { Offset, PartitionId, TopicId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import type { LogConfig } from './log-config.ts';
import type { DeferredWriteQueue } from './deferred-writes.ts';
import type { SharedSegmentResources } from './segment.ts';
import type { TailCache } from './tail-cache.ts';
import type { TopicIdFile } from './topic-id-file.ts';

/**
 * Resources shared between partition logs, such as the file pool and the cache of recent batches. All except `topicIds`
 * can also be shared across log directories.
 */
export type SharedLogResources = SharedSegmentResources & {
  readonly tailCache: TailCache;
  readonly deferredWrites: DeferredWriteQueue;
  readonly journal?: Journal;
  /**
   * A shared file that holds the topic ids of the new logs in this log directory. One sync of the file makes all the
   * ids durable. If omitted, each log syncs its own partition.metadata.
   */
  readonly topicIds?: TopicIdFile;
};

export type PartitionLogOptions = {
  readonly environment: SharedLogResources;
  /** The partition's directory, such as `…/topic-3`. Created if missing. */
  readonly directory: string;
  /** True if the caller knows that the directory exists, which saves a system call. */
  readonly directoryExists?: boolean;
  readonly topic: string;
  readonly partition: PartitionId;
  /** The expected topic id, or null to accept the one in partition.metadata. */
  readonly topicId: TopicId | null;
  readonly config: LogConfig;
  readonly recoveryPoint: Offset;
  readonly logStartOffset: Offset;
  readonly hadCleanShutdown: boolean;
  /** True if the previous process synced every `.log` file, even if it left the other files to recovery. */
  readonly hasSyncedRecords?: boolean;
  /**
   * True if it is certain that the machine has not lost power since the previous process opened the log directory. In
   * that case, every write that the previous process completed is intact, even if it was not synced.
   */
  readonly hasKeptPower?: boolean;
  /**
   * Whether batches appended as a follower are also kept in the tail cache, the in-memory copy of the newest batches.
   * Only the metadata log needs this, because each node reads back the metadata batches that it has just fetched.
   */
  readonly isReadWhileFollowing?: boolean;
  /** The checkpoints of the log's directory. The metadata log has no entries in them. */
  readonly checkpoints?: TruncationCheckpoints;
  /** Resolves once the current log start offsets of the log's directory are durable. Rejects with DiskError. */
  readonly syncLogStartOffsets?: () => Promise<void>;
};

/**
 * The checkpoint files whose entries a truncation lowers. They must be durable before the log's next append. Otherwise
 * recovery would trust records that were never synced, and the cleaner would treat them as compacted.
 */
export type TruncationCheckpoints = {
  noteTruncation(name: string, activeBaseOffset: Offset, isRecoveryPointLowered: boolean): void;
  /** Writes the lowered entries of all logs in the background. Returns null if they are already durable. */
  sync(): Promise<unknown> | null;
  syncNow(): void;
};
