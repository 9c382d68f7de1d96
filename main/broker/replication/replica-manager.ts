// ReplicaManager is the entry point of replication and owns all partitions hosted by this broker. It applies metadata
// changes, serves appends and fetches, and runs one fetcher per leader broker.
//
// Each change is applied synchronously, but does not itself complete the waiting fetches. Every operation that can
// change a partition must therefore call `completeDelayedActions` last.
//
// A partition belongs to at most one fetcher, and leaves it before this broker becomes the partition's leader.
// Otherwise fetched and produced records could be appended to the same log.

import { metadataTopicName, zeroTopicId, type BrokerId, type PartitionId, type TopicId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import type { LogDirectories } from '../log/log-directories.ts';
import type { LogDirectory } from '../log/log-directory.ts';
import type { FetchParameters } from './partition-fetch.ts';
import type { PartitionLog } from '../log/partition-log.ts';
import { LogError } from '../log/log-error.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { DiskError, type Runtime, type Timer } from '../../runtime/runtime.ts';
import { AlterPartitionSender } from './alter-partition-sender.ts';
import { LeaderAppender, type AppendOutcome, type PartitionAppendRequest, type AppendOptions } from './appends.ts';
import {
  ReplicationError,
  type AlterPartitionChannel,
  type AssignmentChanges,
  type ClusterMetadata,
  type LeaderConnections,
  type LocalReplicaAssignment,
  type ReplicationConfig,
  type ReplicationThrottles,
} from './contract.ts';
import { CoordinatorAccess } from './coordinator-access.ts';
import { DeadlineQueue } from './deadlines.ts';
import { FetchRequestHandler } from './fetch-requests.ts';
import { Partition, type PartitionContext } from './partition.ts';
import { ReplicaDirectories } from './replica-directories.ts';
import { ReplicaFetcher } from './replica-fetcher.ts';
import type { DirectoryAssignmentReporter } from './replica-moves.ts';
import { ReplicaChangeTracker, type ReplicaChangeReport } from './replica-reports.ts';
import {
  addTopicCounters,
  newTopicCounters,
  type IsrCounters,
  type ReplicationCounters,
  type TopicCounters,
} from './replication-counters.ts';

export type ReplicaManagerOptions = {
  readonly runtime: Runtime;
  readonly nodeId: BrokerId;
  readonly logs: LogDirectories;
  readonly discarded?: PartitionContext['discarded'];
  readonly assignments: DirectoryAssignmentReporter;
  readonly config: ReplicationConfig;
  readonly metadata: ClusterMetadata;
  readonly alterPartitions: AlterPartitionChannel;
  readonly connections: LeaderConnections;
  readonly journal: Journal;
  /** This broker's registration epoch, or -1 before it has registered. */
  readonly brokerEpoch: () => number;
  /** The current limit on the record bytes of one Fetch response. Unlimited if absent. */
  readonly responseBytesMax?: () => number;
  /** The replication throttles. If absent, replication is never throttled. */
  readonly throttles?: ReplicationThrottles;
  /** Called when a log directory has failed and the broker continues with the others. */
  readonly onDirectoryFailed?: (directory: LogDirectory, error: DiskError) => void;
  /** Called when a move between log directories stalls at a corrupted batch. */
  readonly onMoveStalled?: (partition: Partition, error: Error) => void;
  /** Called on a disk error that the broker cannot survive, such as one in the metadata directory. */
  readonly onStorageError: (topic: string, partition: number, error: DiskError) => void;
};

export class ReplicaManager {
  readonly counters: ReplicationCounters = {
    bytesIn: 0,
    messagesIn: 0,
    bytesOut: 0,
    replicationBytesIn: 0,
    replicationBytesOut: 0,
  };
  readonly isrCounters: IsrCounters = { expands: 0, shrinks: 0, failedUpdates: 0 };
  /**
   * The counters of the hosted topics. `removedTopicCounters` sums the counters of topics that are no longer hosted.
   */
  readonly topicCounters = new Map<string, TopicCounters>();
  private readonly removedTopicCounters = newTopicCounters();
  readonly metadata: ClusterMetadata;
  readonly nodeId: BrokerId;
  private readonly options: ReplicaManagerOptions;
  private readonly hosted = new Map<TopicId, Map<number, Partition>>();
  /** The ids of the hosted topics by name, for requests that use topic names. */
  private readonly topicIds = new Map<string, TopicId>();
  private readonly fetchers = new Map<BrokerId, ReplicaFetcher>();
  private readonly deadlines: DeadlineQueue;
  private readonly context: PartitionContext;
  private readonly alterPartitions: AlterPartitionSender;
  private readonly fetches: FetchRequestHandler;
  private readonly appends: LeaderAppender;
  readonly directories: ReplicaDirectories;
  readonly coordinatorAccess: CoordinatorAccess;
  private readonly reports: ReplicaChangeTracker;
  private inSyncTimer: Timer | null = null;
  private inSyncDueMs = 0;
  private isClosed = false;

  constructor(options: ReplicaManagerOptions) {
    this.options = options;
    this.metadata = options.metadata;
    this.nodeId = options.nodeId;
    const { nodeId, config, metadata, journal, brokerEpoch } = options;
    const { clock, random } = options.runtime;
    this.deadlines = new DeadlineQueue(clock);
    this.alterPartitions = new AlterPartitionSender({
      nodeId,
      clock,
      channel: options.alterPartitions,
      brokerEpoch,
      afterResponse: () => {
        this.checkInSync();
        this.completeDelayedActions();
      },
    });
    this.reports = new ReplicaChangeTracker();
    this.context = {
      nodeId,
      clock,
      config,
      metadata,
      journal,
      isrCounters: this.isrCounters,
      alterPartitions: this.alterPartitions,
      changed: this.reports,
      lagging: new Set(),
      discarded: options.discarded,
      onTruncated: (partition) => this.directories.moves.onTruncated(partition),
    };
    this.directories = new ReplicaDirectories({
      clock,
      logs: options.logs,
      assignments: options.assignments,
      throttle: options.throttles?.moves ?? null,
      logConfig: (topic) => metadata.logConfig(topic),
      partitions: () => this.partitions(),
      takeOffline: (partition) => this.takeOffline(partition),
      onDirectoryFailed: options.onDirectoryFailed ?? (() => undefined),
      onMoveStalled: options.onMoveStalled ?? (() => undefined),
      onDiskError: (error) => this.handleDiskError(error, null),
    });
    const onStorageError = (partition: Partition, error: DiskError): void => this.handleDiskError(error, partition);
    this.appends = new LeaderAppender({
      clock,
      deadlines: this.deadlines,
      onAppended: (bytes, messages) => {
        this.counters.bytesIn += bytes;
        this.counters.messagesIn += messages;
      },
      onStorageError,
    });
    this.coordinatorAccess = new CoordinatorAccess({
      counters: this.counters,
      findByName: (topic, index) => this.findByName(topic, index),
      afterAppend: () => this.completeDelayedActions(),
      onStorageError,
    });
    this.fetches = new FetchRequestHandler({
      clock,
      random,
      config,
      metadata,
      deadlines: this.deadlines,
      lookup: (topicId, topic, index) => this.find(topicId, topic, index),
      throttle: options.throttles?.leader ?? null,
      responseBytesMax: options.responseBytesMax ?? (() => Infinity),
      onBytesOut: (bytes, isFollower) => {
        if (isFollower) this.counters.replicationBytesOut += bytes;
        else this.counters.bytesOut += bytes;
      },
      onStorageError,
    });
  }

  /**
   * Applies a metadata delta, or one chunk of it. `hasMore` is true if more chunks follow. Removals are applied first.
   * Partitions that this broker now leads come next, because their followers may already be fetching.
   */
  applyChanges(changes: AssignmentChanges, hasMore = false): void {
    if (this.isClosed) return;
    for (const each of changes.removed) {
      // If the log directory fails during the removal, the log stays on disk. It becomes a stray log once the
      // directory is back online.
      this.catchDiskErrors(each, () => this.removePartition(each.topic, each.topicId, each.partition));
    }
    const following: LocalReplicaAssignment[] = [];
    for (const assignment of changes.changed) {
      if (assignment.leader === this.nodeId) this.catchDiskErrors(assignment, () => this.makeLeader(assignment));
      else following.push(assignment);
    }
    const touched = new Set<ReplicaFetcher>();
    for (const assignment of following) this.catchDiskErrors(assignment, () => this.makeFollower(assignment, touched));
    for (const fetcher of touched) fetcher.fetchIfNeeded();
    for (const { topicId, partition: index, directoryId } of changes.changed) {
      const partition = this.hosted.get(topicId)?.get(index);
      if (partition !== undefined && directoryId !== undefined)
        this.directories.checkAssignment(partition, directoryId);
    }
    // A metadata update may be applied in several calls. Run the ISR check only in the last call, because the check
    // inspects every lagging partition.
    if (!hasMore) this.checkInSync();
    this.completeDelayedActions();
  }

  /** Rechecks the ISRs after a broker registration changed, because followers may have become eligible. */
  onBrokersChanged(): void {
    if (this.isClosed) return;
    this.checkInSync();
    this.completeDelayedActions();
  }

  /** Applies a topic's changed configuration to its logs. */
  onTopicConfigChanged(topic: string): void {
    const topicId = this.topicIds.get(topic);
    const partitions = topicId === undefined ? undefined : this.hosted.get(topicId);
    if (partitions === undefined) return;
    const config = this.metadata.logConfig(topic);
    for (const partition of partitions.values()) {
      partition.log.updateConfig(config);
      this.directories.moves.futureOf(partition)?.updateConfig(config);
      // Recompute the high watermark, because a lower min.insync.replicas may let it advance.
      partition.raiseHighWatermark();
      this.reports.add(partition);
    }
    this.completeDelayedActions();
  }

  private makeLeader(assignment: LocalReplicaAssignment): void {
    const partition = this.open(assignment);
    if (partition === null) return;
    const previousLeader = partition.role.kind === 'follower' ? partition.role.leader : -1;
    if (previousLeader !== -1) this.fetchers.get(previousLeader)?.remove(partition);
    partition.becomeLeader(assignment);
    this.armInSyncCheck(this.options.config.replicaLagTimeMaxMs / 2);
  }

  private makeFollower(assignment: LocalReplicaAssignment, touched: Set<ReplicaFetcher>): void {
    const partition = this.open(assignment);
    if (partition === null) return;
    const before = partition.role.kind === 'follower' ? partition.role.leader : -1;
    const isNewEpoch = partition.becomeFollower(assignment);
    if (partition.role.kind !== 'follower') return;
    const { leader } = partition.role;
    if (!isNewEpoch && leader === before) return;
    if (before !== -1 && before !== leader) this.fetchers.get(before)?.remove(partition);
    if (leader === -1) return;
    const fetcher = this.fetcherOf(leader);
    fetcher.add(partition);
    touched.add(fetcher);
  }

  private fetcherOf(leader: BrokerId): ReplicaFetcher {
    let fetcher = this.fetchers.get(leader);
    if (fetcher === undefined) {
      const { runtime, nodeId, config, connections, brokerEpoch } = this.options;
      fetcher = new ReplicaFetcher({
        leader,
        nodeId,
        clock: runtime.clock,
        config,
        connections,
        deadlines: this.deadlines,
        brokerEpoch,
        throttle: this.options.throttles?.follower ?? null,
        onBytes: (count) => (this.counters.replicationBytesIn += count),
        onStorageError: (partition, error) => this.handleDiskError(error, partition),
        afterEvent: () => this.completeDelayedActions(),
      });
      this.fetchers.set(leader, fetcher);
    }
    return fetcher;
  }

  /**
   * Returns the hosted partition, opening its log if needed. Returns null if the replica is offline or its log cannot
   * be opened.
   */
  private open(assignment: LocalReplicaAssignment): Partition | null {
    const { topic, topicId, partition: index } = assignment;
    const known = this.hosted.get(topicId)?.get(index);
    if (known !== undefined) return known;
    let log: PartitionLog | null;
    try {
      log = this.directories.openLog(assignment);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      this.directories.noteOffline(topicId, index);
      this.handleDiskError(error, { topic, partition: index });
      return null;
    }
    if (log === null) return null;
    let counters = this.topicCounters.get(topic);
    if (counters === undefined) this.topicCounters.set(topic, (counters = newTopicCounters()));
    const partition = new Partition(topic, topicId, index, log, this.context, counters);
    let partitions = this.hosted.get(topicId);
    if (partitions === undefined) this.hosted.set(topicId, (partitions = new Map()));
    partitions.set(index, partition);
    this.topicIds.set(topic, topicId);
    this.directories.onReplicaOpened(partition);
    return partition;
  }

  /** Stops serving and replicating a partition whose log directory failed, until the broker restarts. */
  private takeOffline(partition: Partition): void {
    const { topic, topicId, partition: index, role } = partition;
    if (role.kind === 'follower' && role.leader !== -1) this.fetchers.get(role.leader)?.remove(partition);
    partition.close(ErrorCode.KAFKA_STORAGE_ERROR);
    this.removeFromHosted(topic, topicId, index);
    this.reports.markRemoved(partition.name);
  }

  private removeFromHosted(topic: string, topicId: TopicId, index: PartitionId): void {
    const partitions = this.hosted.get(topicId);
    partitions?.delete(index);
    if (partitions?.size !== 0) return;
    this.hosted.delete(topicId);
    if (this.topicIds.get(topic) !== topicId) return;
    this.topicIds.delete(topic);
    this.forgetCounters(topic);
  }

  private removePartition(topic: string, topicId: TopicId, index: PartitionId): void {
    const partition = this.hosted.get(topicId)?.get(index);
    if (partition === undefined) return this.directories.onReplicaRemoved(topic, topicId, index, null);
    if (partition.role.kind === 'follower' && partition.role.leader !== -1) {
      this.fetchers.get(partition.role.leader)?.remove(partition);
    }
    this.removeFromHosted(topic, topicId, index);
    const isTopicDeleted = this.metadata.topicName(topicId) === null;
    partition.close(isTopicDeleted ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.NOT_LEADER_OR_FOLLOWER);
    this.reports.markRemoved(partition.name);
    this.directories.onReplicaRemoved(topic, topicId, index, partition);
  }

  /**
   * Runs `action` for one partition. A disk error is passed to `handleDiskError` instead of being thrown, so that the
   * changes to other partitions still run.
   */
  private catchDiskErrors(
    topicPartition: { readonly topic: string; readonly partition: PartitionId },
    action: () => void,
  ): void {
    try {
      action();
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      this.handleDiskError(error, topicPartition);
    }
  }

  private forgetCounters(topic: string): void {
    const counters = this.topicCounters.get(topic);
    if (counters !== undefined) addTopicCounters(this.removedTopicCounters, counters);
    this.topicCounters.delete(topic);
  }

  /** The sum of the traffic counters of all topics, including topics that this broker no longer hosts. */
  allTopicCounters(): TopicCounters {
    const sum = { ...this.removedTopicCounters };
    for (const counters of this.topicCounters.values()) addTopicCounters(sum, counters);
    return sum;
  }

  /**
   * Returns the hosted partition, or Kafka's error code for why it is unavailable here. Looks up by name if `topicId`
   * is the zero id.
   */
  find(topicId: TopicId, topic: string, index: number): Partition | number {
    const id = topicId !== zeroTopicId ? topicId : this.topicIds.get(topic);
    const partition = id === undefined ? undefined : this.hosted.get(id)?.get(index);
    if (partition !== undefined) return partition;
    const offlineId = id ?? this.metadata.topicId(topic);
    if (offlineId !== null && this.directories.isOffline(offlineId, index)) return ErrorCode.KAFKA_STORAGE_ERROR;
    if (topicId !== zeroTopicId) {
      if (this.metadata.topicName(topicId) === null) return ErrorCode.UNKNOWN_TOPIC_ID;
      return this.metadata.partitionExists(topicId, index)
        ? ErrorCode.NOT_LEADER_OR_FOLLOWER
        : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    const known = this.metadata.topicId(topic);
    const exists = known !== null && this.metadata.partitionExists(known, index);
    return exists ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }

  findByName(topic: string, index: number): Partition | number {
    return this.find(zeroTopicId, topic, index);
  }

  *partitions(): Generator<Partition> {
    for (const partitions of this.hosted.values()) yield* partitions.values();
  }

  /** Appends each partition's records as its leader. Returns a promise only if acks=all has to wait. */
  appendRecords(
    targets: readonly PartitionAppendRequest[],
    appendOptions: AppendOptions,
  ): AppendOutcome[] | Promise<AppendOutcome[]> {
    const outcomes = this.appends.append(targets, appendOptions);
    this.completeDelayedActions();
    return outcomes;
  }

  /** Serves a Fetch from a consumer or a follower; see FetchRequestHandler. */
  fetch(
    request: FetchRequest,
    version: number,
    checkAccess: FetchParameters['checkAccess'] = null,
  ): Encodable<FetchResponse> | Promise<Encodable<FetchResponse>> {
    const response = this.fetches.handle(request, version, checkAccess);
    this.completeDelayedActions();
    return response;
  }

  fetchSessionEntries(sessionId: number, epoch: number): ReturnType<FetchRequestHandler['sessionEntries']> {
    return this.fetches.sessionEntries(sessionId, epoch);
  }

  /**
   * Raises a leader partition's log start offset. Calls `settle` once all live replicas have raised theirs, or when the
   * operation fails or times out.
   */
  deleteRecords(
    partition: Partition,
    offset: number,
    timeoutMs: number,
    settle: (errorCode: number, lowWatermark: number) => void,
  ): void {
    let isSettled = false;
    const settleOnce = (errorCode: number, lowWatermark: number): void => {
      if (isSettled) return;
      isSettled = true;
      this.deadlines.cancel(deadline);
      settle(errorCode, lowWatermark);
    };
    const deadline = this.deadlines.schedule(this.options.runtime.clock.monotonicMs() + timeoutMs, () =>
      settleOnce(ErrorCode.REQUEST_TIMED_OUT, -1),
    );
    try {
      partition.deleteRecordsBefore(offset, settleOnce);
    } catch (error) {
      if (error instanceof ReplicationError) settleOnce(error.code, -1);
      else if (error instanceof LogError) settleOnce(error.errorCode, -1);
      else if (error instanceof DiskError) {
        this.handleDiskError(error, partition);
        settleOnce(ErrorCode.KAFKA_STORAGE_ERROR, -1);
      } else throw error;
    }
    this.completeDelayedActions();
  }

  /** Moves a replica to another log directory of this broker; see `ReplicaDirectories.alter`. */
  alterLogDirectory(topic: string, index: PartitionId | null, path: string): number {
    try {
      return this.directories.alter(topic, index, path, this.findByName(topic, index ?? -1));
    } catch (error) {
      if (!(error instanceof DiskError) || index === null) throw error;
      this.handleDiskError(error, { topic, partition: index });
      return ErrorCode.KAFKA_STORAGE_ERROR;
    }
  }

  // Schedules the ISR check within `inMs`, unless no partition needs one.

  private armInSyncCheck(inMs: number): void {
    if (this.isClosed || this.context.lagging.size === 0) return;
    const { clock } = this.options.runtime;
    const dueMs = clock.monotonicMs() + inMs;
    if (this.inSyncTimer !== null && this.inSyncDueMs <= dueMs) return;
    this.inSyncTimer?.cancel();
    this.inSyncDueMs = dueMs;
    this.inSyncTimer = clock.at(dueMs, () => {
      this.inSyncTimer = null;
      this.checkInSync();
      this.completeDelayedActions();
    });
  }

  private checkInSync(): void {
    const nowMs = this.options.runtime.clock.monotonicMs();
    let againMs = Infinity;
    for (const partition of [...this.context.lagging]) {
      const partitionAgainMs = partition.checkInSync(nowMs);
      if (partitionAgainMs === Infinity) this.context.lagging.delete(partition);
      againMs = Math.min(againMs, partitionAgainMs);
    }
    if (againMs < Infinity) this.armInSyncCheck(againMs);
  }

  /**
   * Completes the waiting fetches that now have data, and schedules the ISR check. Must be called at the end of every
   * operation that can change a partition.
   */
  private completeDelayedActions(): void {
    this.fetches.wakeAll();
    if (this.inSyncTimer === null) this.armInSyncCheck(this.options.config.replicaLagTimeMaxMs / 2);
  }

  /** Handles a disk error that occurred outside a request, for example during log maintenance. */
  handleDirectoryFailure(error: DiskError): void {
    this.handleDiskError(error, null);
  }

  /**
   * Takes the failed log directory offline, or reports a fatal error if the broker cannot run without it. The directory
   * goes offline in the next event-loop iteration, because the caller may still be iterating over its partitions.
   */
  private handleDiskError(
    error: DiskError,
    topicPartition: { readonly topic: string; readonly partition: PartitionId } | null,
  ): void {
    const directory = this.directories.nonFatalDirectoryOf(error);
    if (directory === null) {
      return this.options.onStorageError(
        topicPartition?.topic ?? metadataTopicName,
        topicPartition?.partition ?? 0,
        error,
      );
    }
    this.options.runtime.clock.soon(() => {
      if (this.isClosed) return;
      this.directories.fail(directory, error);
      for (const fetcher of this.fetchers.values()) fetcher.fetchIfNeeded();
      this.completeDelayedActions();
    });
  }

  /** Marks the replicas that retention or compaction has changed, so that `takeReports` returns them. */
  onLogsMaintained(): void {
    for (const partition of this.partitions()) this.reports.addIfLogChanged(partition);
    this.context.discarded?.expire(this.partitions());
  }

  /** Returns up to `max` replicas that changed since they were last reported, and the removed ones. */
  takeReports(max: number): ReplicaChangeReport {
    return this.reports.take(max);
  }

  /** Calls `listener` when the set of changed replicas becomes non-empty. `takeReports` drains that set. */
  watchReports(listener: () => void): void {
    this.reports.watch(listener);
  }

  /** Stops all replication and fails the pending requests. The logs stay open, because LogDirectory owns them. */
  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.inSyncTimer?.cancel();
    this.alterPartitions.close();
    this.directories.close();
    for (const fetcher of this.fetchers.values()) fetcher.close();
    for (const partition of this.partitions()) partition.close(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    this.fetches.wakeAll();
    this.fetches.close();
    this.deadlines.close();
  }
}
