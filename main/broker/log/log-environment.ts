// The options for opening a partition log.

import type { Offset, PartitionId, TopicId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import type { LogConfig } from './log-config.ts';
import type { DeferredWriteQueue } from './deferred-writes.ts';
import type { SegmentEnvironment } from './segment.ts';
import type { TailCache } from './tail-cache.ts';
import type { TopicIdFile } from './topic-id-file.ts';

/** Resources shared by all logs of a node. */
export type LogEnvironment = SegmentEnvironment & {
  readonly tailCache: TailCache;
  readonly deferredWrites: DeferredWriteQueue;
  readonly journal?: Journal;
  /**
   * The file that stores the topic ids of all new logs in the log directory. If absent, each log syncs its own
   * partition.metadata instead.
   */
  readonly topicIds?: TopicIdFile;
};

export type PartitionLogOptions = {
  readonly environment: LogEnvironment;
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
  /** True if the machine has not lost power since an unclean shutdown, so every completed write is intact. */
  readonly hasKeptPower?: boolean;
  /**
   * Whether the tail cache also stores the batches that this replica appends as a follower. Set for the metadata log,
   * which is read right after each append on followers too. Other logs are normally read only on the leader.
   */
  readonly isReadWhileFollowing?: boolean;
  /**
   * Called when a truncation lowers the recovery point. The checkpoint must be rewritten before the next append, or
   * recovery would trust the new, unsynced records.
   */
  readonly onRecoveryPointLowered?: () => void;
};
