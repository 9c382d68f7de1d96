// What a partition's log is opened with, and what all logs of a node share.

import type { Offset, PartitionId, TopicId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import type { LogConfig } from './log-config.ts';
import type { LaterWrites } from './later-writes.ts';
import type { SegmentEnvironment } from './segment.ts';
import type { TailCache } from './tail-cache.ts';
import type { TopicIdNotes } from './topic-id-notes.ts';

/** What all logs of a node share. */
export type LogEnvironment = SegmentEnvironment & {
  readonly tailCache: TailCache;
  readonly laterWrites: LaterWrites;
  readonly journal?: Journal;
  /** Of the log's own directory. Without: each log syncs its id by itself. */
  readonly topicIds?: TopicIdNotes;
};

export type PartitionLogOptions = {
  readonly environment: LogEnvironment;
  /** The partition's own directory, `…/topic-3`; made when missing. */
  readonly directory: string;
  /** The caller has just seen the directory. */
  readonly isThere?: boolean;
  readonly topic: string;
  readonly partition: PartitionId;
  /** Null: take what partition.metadata says. */
  readonly topicId: TopicId | null;
  readonly config: LogConfig;
  readonly recoveryPoint: Offset;
  readonly logStartOffset: Offset;
  readonly hadCleanShutdown: boolean;
  /** After any other stop: the machine has run on, so that all writes that had returned are there. */
  readonly hasKeptPower?: boolean;
  /** What it is sent as a follower is read here, too, and at once: the metadata's. Others are read by whom they lead. */
  readonly isReadWhileFollowing?: boolean;
  /** The log was cut below what a checkpoint may claim to be safe: it must be corrected before new records follow. */
  readonly onRecoveryPointLowered?: () => void;
};
