// The interfaces that replication needs from the rest of the broker, and those that it offers to the coordinators. They
// keep replication independent of sockets, metadata images and the controller.

import type { BrokerId, LeaderEpoch, Offset, PartitionId, TopicId } from '../../core/ids.ts';
import type { AlterPartitionRequest, AlterPartitionResponse } from '../../wire/protocol/messages/alter-partition.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type { ListOffsetsRequest, ListOffsetsResponse } from '../../wire/protocol/messages/list-offsets.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { LogConfig } from '../log/log-config.ts';
import type { AppendAsLeaderOptions } from '../log/log-types.ts';

/** The broker settings that replication reads, named after Kafka's settings. */
export type ReplicationConfig = {
  readonly replicaLagTimeMaxMs: number;
  /** Bytes requested per partition (`replica.fetch.max.bytes`). */
  readonly replicaFetchMaxBytes: number;
  readonly replicaFetchResponseMaxBytes: number;
  readonly replicaFetchMinBytes: number;
  readonly replicaFetchWaitMaxMs: number;
  readonly replicaFetchBackoffMs: number;
  /** If false, even the first retry of a failed fetch waits for the whole backoff, as in Kafka. */
  readonly retriesFetchesEarly: boolean;
  /** The size limit of a Fetch response (`fetch.max.bytes`). The first batch may exceed it. */
  readonly fetchMaxBytes: number;
  /** The maximum number of cached fetch sessions (`max.incremental.fetch.session.cache.slots`). */
  readonly fetchSessionSlotsMax: number;
  /**
   * True if `replica.selector.class` is the rack-aware selector, which redirects consumers to a replica in their rack.
   */
  readonly isRackAwareReads: boolean;
};

/** The metadata of a partition that has a replica on this broker. `leader` is -1 if the partition has no leader. */
export type LocalReplicaAssignment = {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly leader: BrokerId | -1;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: number;
  readonly replicas: readonly BrokerId[];
  readonly inSyncReplicas: readonly BrokerId[];
  /**
   * The id of the log directory assigned to this broker's replica. Without an assigned directory, the field is absent
   * or holds one of the reserved ids of KIP-858.
   */
  readonly directoryId?: string;
};

/** A batch of changes to this broker's replicas, from one or more metadata deltas. */
export type AssignmentChanges = {
  /** New or changed partitions with a replica on this broker. */
  readonly changed: readonly LocalReplicaAssignment[];
  /** Partitions that no longer have a replica on this broker. Their logs are deleted. */
  readonly removed: readonly { readonly topic: string; readonly topicId: TopicId; readonly partition: PartitionId }[];
};

export type BrokerEndpoint = { readonly host: string; readonly port: number; readonly rack: string | null };

/** Read access to the latest metadata image. Callers must not cache the results. */
export type ClusterMetadata = {
  topicName(topicId: TopicId): string | null;
  topicId(topic: string): TopicId | null;
  partitionExists(topicId: TopicId, partition: number): boolean;
  partitionLeader(topicId: TopicId, partition: number): { leader: BrokerId | -1; leaderEpoch: LeaderEpoch } | null;
  logConfig(topic: string): LogConfig;
  /** The broker's epoch if it is registered, unfenced and not shutting down. Null otherwise. */
  eligibleBrokerEpoch(brokerId: BrokerId): number | null;
  /**
   * The broker's endpoint for the listener, by default the inter-broker listener. Null if the broker is fenced or
   * unknown, or lacks that listener.
   */
  endpoint(brokerId: BrokerId, listenerName?: string): BrokerEndpoint | null;
};

/**
 * Sends ISR changes to the active controller. The promise rejects if no controller responds in time, and
 * AlterPartitionSender then retries.
 */
export type AlterPartitionChannel = {
  alterPartition(request: AlterPartitionRequest): Promise<AlterPartitionResponse>;
};

/** A follower's requests to leader brokers. Each rejects if the leader is unreachable or the connection breaks. */
export type LeaderConnections = {
  /** Fetches to one broker are pipelined on one connection, in call order. */
  fetch(leader: BrokerId, request: Encodable<FetchRequest>): Promise<FetchResponse>;
  listOffsets(leader: BrokerId, request: Encodable<ListOffsetsRequest>): Promise<ListOffsetsResponse>;
};

/** A failed operation on one partition, with its Kafka error code. */
export class ReplicationError extends Error {
  override readonly name = 'ReplicationError';
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export type CoordinatorAppendResult = {
  readonly firstOffset: Offset;
  readonly lastOffset: Offset;
  /**
   * Resolves once the high watermark passes `lastOffset`. Rejects with ReplicationError if the ISR is below
   * `min.insync.replicas` at that time, or if this leader can no longer confirm the commit.
   */
  readonly committed: Promise<void>;
};

export type CoordinatorReadResult = {
  /** Whole batches, starting with the one that contains `fromOffset`. Empty at the log end. */
  readonly records: readonly Buffer[];
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly highWatermark: Offset;
};

/** The options of a transactional append: the verification guard for data, or the transaction version for a marker. */
export type TransactionalAppendOptions = Pick<AppendAsLeaderOptions, 'verificationGuard' | 'transactionVersion'>;

/**
 * The interface through which coordinators access the partitions of their internal topics. A coordinator reads a whole
 * partition when loading its state, and appends with acks=all.
 */
export type CoordinatorPartitionAccess = {
  /**
   * Appends only if this broker is the leader in exactly `leaderEpoch`, so that a coordinator cannot write decisions
   * based on stale state. Throws ReplicationError, for example NOT_LEADER_OR_FOLLOWER or NOT_ENOUGH_REPLICAS.
   */
  append(
    topic: string,
    partition: PartitionId,
    records: Buffer,
    leaderEpoch: LeaderEpoch,
    options?: TransactionalAppendOptions,
  ): CoordinatorAppendResult;
  /**
   * Reads about `bytesMax` bytes from `fromOffset` on, including records above the high watermark. Throws
   * ReplicationError, for example if this broker is not the partition's leader.
   */
  read(topic: string, partition: PartitionId, fromOffset: Offset, bytesMax: number): CoordinatorReadResult;
  /**
   * Calls `listener` whenever the partition's high watermark advances, and returns a function that unsubscribes. Throws
   * ReplicationError if this broker is not the partition's leader.
   */
  onHighWatermark(topic: string, partition: PartitionId, listener: (highWatermark: Offset) => void): () => void;
};

/** A replication quota (KIP-73), which limits the traffic of throttled replicas while they are out of sync. */
export type ReplicationThrottle = {
  /** Whether the partition's replicated bytes count against the quota, even if the follower is in sync. */
  isCharged(topic: string, partition: number): boolean;
  /** Whether this broker throttles the partition and the replica `replicaId` is out of sync. */
  isThrottled(topic: string, partition: number, replicaId: number): boolean;
  record(bytes: number): void;
  /** The milliseconds until the quota allows more traffic, or 0 if no wait is needed. */
  waitMs(): number;
};

export type ReplicationThrottles = {
  readonly leader: ReplicationThrottle;
  readonly follower: ReplicationThrottle;
  /** The quota for moves between this broker's log directories. */
  readonly moves?: Pick<ReplicationThrottle, 'record' | 'waitMs'>;
};
