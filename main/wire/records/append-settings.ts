// The inputs to a leader's batch validation: the topic configuration, the log end offset and the current time.

import type { CompressionType } from './compression-type.ts';

/**
 * The source of an append, which determines how its batches are validated. For example, control records from a client
 * are rejected, and a raft batch must already carry the current leader epoch.
 */
export type AppendOrigin = 'client' | 'coordinator' | 'raft';

export type LeaderAppendSettings = {
  /** The partition's name, which is used only in error messages. */
  readonly topicPartition: string;
  readonly origin: AppendOrigin;
  readonly leaderEpoch: number;
  /** The offset to assign to the first record. */
  readonly nextOffset: number;
  readonly nowMs: number;
  /** `compression.type`. The value 'producer' keeps the client's compression. */
  readonly compressionType: CompressionType | 'producer';
  readonly compressionLevel?: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly timestampBeforeMaxMs: number;
  readonly timestampAfterMaxMs: number;
  /** The maximum size of a batch (`max.message.bytes`). */
  readonly messageBytesMax: number;
  /** The maximum size of a log segment (`segment.bytes`). */
  readonly segmentBytesMax: number;
  /** True if `cleanup.policy` contains `compact`. */
  readonly isCompacted: boolean;
  readonly decompressedBytesMax?: number;
};
