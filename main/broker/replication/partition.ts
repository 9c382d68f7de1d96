// One partition on this broker, as leader or follower, with its log. It starts unassigned, switches between leader and
// follower as the leader epoch increases, and can be closed in any role.
//
// The leader keeps these invariants:
// - The high watermark never decreases. It covers only records that the whole ISR has, including a joining replica.
// - An acks=all append succeeds only once the high watermark passes it. Pending appends fail when leadership is lost,
// because the next leader may not have those records.
// - A follower joins the ISR only after reaching both the high watermark and the start of the leader's epoch.
// - Metadata with an older partition epoch is ignored, so delayed metadata cannot undo an ISR change.
//
// Every method is synchronous, so the role cannot change between a leadership check and the append that follows it.

import type { DiscardedCopy } from '../log/discarded-copy.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { assert } from '../../core/assert.ts';
import { unknownLeaderEpoch, type BrokerId, type LeaderEpoch, type PartitionId, type TopicId } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { AppendAsLeaderOptions, AppendResult } from '../log/log-types.ts';
import type { PartitionLog } from '../log/partition-log.ts';
import type { PreparedTruncation } from '../log/truncation-steps.ts';
import type { AlterPartitionItem, AlterPartitionOutcome, AlterPartitionSender } from './alter-partition-sender.ts';
import { HighWatermarkWaitQueue, type HighWatermarkWaiter } from './commit-waits.ts';
import {
  ReplicationError,
  type ClusterMetadata,
  type LocalReplicaAssignment,
  type ReplicationConfig,
} from './contract.ts';
import { nextHighWatermark } from './high-watermark.ts';
import {
  proposeIsrExpansion,
  needsIsrExpansionCheck,
  isIsrChangePending,
  matchesIsrProposal,
  maximalIsr,
  outOfSyncReplicas,
  updateFollowerProgress,
  resetFollowerProgress,
  markCaughtUpIfIdle,
  postponeIsrRejoinUntilFetch,
  postponeIsrExpansionUntilFetch,
  proposeIsrShrink,
  newFollowerProgress,
  type FollowerFetch,
  type FollowerProgress,
  type IsrProposal,
  type IsrState,
} from './in-sync-replicas.ts';
import { PartitionWatchers } from './partition-watchers.ts';
import {
  assertHighWatermarkIsReplicated,
  assertValidIsrProposal,
  assertValidTransition,
  type LeaderRole,
  type ReplicaRole,
} from './replica-role.ts';
import type { IsrCounters, TopicCounters } from './replication-counters.ts';

/** The dependencies and state shared by all partitions of a broker. */
export type PartitionContext = {
  readonly nodeId: BrokerId;
  readonly clock: Clock;
  readonly config: ReplicationConfig;
  readonly metadata: ClusterMetadata;
  readonly journal: Journal;
  readonly isrCounters: IsrCounters;
  readonly alterPartitions: Pick<AlterPartitionSender, 'submit'>;
  /** The partitions that changed since the last telemetry report. */
  readonly changed: { add(partition: Partition): void; delete(partition: Partition): void };
  /**
   * The leader partitions that the next ISR check must inspect, because a follower may be lagging or outside the ISR.
   */
  readonly lagging: Set<Partition>;
  readonly discarded?: DiscardedCopy | undefined;
  /** Called after a partition's log is truncated. */
  readonly onTruncated: (partition: Partition) => void;
};

type LowWatermarkWait = { readonly offset: number; settle(errorCode: number, lowWatermark: number): void };

export class Partition {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly name: string;
  log: PartitionLog;
  /** The topic's traffic and request counters, shared by all of its partitions on this broker. */
  readonly counters: TopicCounters;
  role: ReplicaRole = { kind: 'unassigned' };
  leaderEpoch: LeaderEpoch = unknownLeaderEpoch;
  partitionEpoch = -1;
  replicas: readonly BrokerId[] = [];
  isClosed = false;
  readonly watchers = new PartitionWatchers();
  private readonly context: PartitionContext;
  private readonly commitWaits = new HighWatermarkWaitQueue();
  private lowWatermarkWaits: LowWatermarkWait[] = [];

  constructor(
    topic: string,
    topicId: TopicId,
    partition: PartitionId,
    log: PartitionLog,
    context: PartitionContext,
    counters: TopicCounters,
  ) {
    this.topic = topic;
    this.topicId = topicId;
    this.partition = partition;
    this.name = log.name;
    this.log = log;
    this.counters = counters;
    this.context = context;
  }

  /** Switches to a copy of the log in another log directory, when a replica move completes. */
  replaceLog(log: PartitionLog): void {
    this.log = log;
    this.context.changed.add(this);
  }

  /**
   * Becomes the leader, or updates the replicas and ISR of an existing leader. Returns true if the leader epoch is new.
   * A stale assignment is ignored.
   */
  becomeLeader(assignment: LocalReplicaAssignment): boolean {
    if (assignment.partitionEpoch < this.partitionEpoch) return false;
    const { clock, nodeId, journal } = this.context;
    const nowMs = clock.monotonicMs();
    const before = this.role;
    // The leader already has this partition epoch, usually from an AlterPartition response. Applying the metadata again
    // would discard any ISR change proposed since then, which the controller may still accept.
    if (before.kind === 'leader' && assignment.partitionEpoch === this.partitionEpoch) return false;
    assertValidTransition(this, assignment, nodeId);
    const isNewEpoch = assignment.leaderEpoch > this.leaderEpoch || before.kind !== 'leader';
    const known = before.kind === 'leader' ? before.followers : [];
    if (before.kind === 'leader') postponeIsrRejoinUntilFetch(known, before.inSync);
    const followers = assignment.replicas
      .filter((id) => id !== nodeId)
      .map((id) => known.find((follower) => follower.brokerId === id) ?? newFollowerProgress(id));
    let epochStartOffset = before.kind === 'leader' ? before.epochStartOffset : 0;
    if (isNewEpoch) {
      // Store the new leader epoch's start offset before serving any fetch, because followers use that offset to find
      // their truncation point.
      epochStartOffset = this.log.logEndOffset;
      this.log.assignEpoch(assignment.leaderEpoch, this.log.logEndOffset);
      for (const follower of followers) {
        if (before.kind !== 'leader') {
          resetFollowerProgress(follower, assignment.inSyncReplicas.includes(follower.brokerId), nowMs);
        } else if (assignment.inSyncReplicas.includes(follower.brokerId)) {
          follower.lastCaughtUpMs = nowMs;
        }
      }
    }
    // The metadata can confirm a proposed ISR change before the AlterPartition response arrives. Count the change in
    // the ISR metrics now, because the response will be ignored. Kafka does not count such a change.
    if (before.kind === 'leader' && matchesIsrProposal(before.inSync, assignment.inSyncReplicas)) {
      this.countAccepted(before.inSync);
    }
    this.leaderEpoch = assignment.leaderEpoch;
    this.partitionEpoch = assignment.partitionEpoch;
    this.replicas = assignment.replicas;
    this.role = {
      kind: 'leader',
      epochStartOffset,
      followers,
      inSync: { kind: 'committed', inSync: assignment.inSyncReplicas },
    };
    if (followers.length > 0) this.context.lagging.add(this);
    this.context.changed.add(this);
    if (isNewEpoch) {
      const { topic, partition, leaderEpoch } = this;
      journal.record({ kind: 'replica.leading', topic, partition, leaderEpoch, logEndOffset: this.log.logEndOffset });
      this.watchers.notifyAll('state');
    }
    this.raiseHighWatermark();
    this.settleLowWatermarkWaits();
    return isNewEpoch;
  }

  /**
   * Becomes a follower of the assignment's leader. If the leader epoch is new, fails the pending appends and
   * DeleteRecords requests, notifies the watchers and returns true.
   */
  becomeFollower(assignment: LocalReplicaAssignment): boolean {
    if (assignment.partitionEpoch < this.partitionEpoch) return false;
    assertValidTransition(this, assignment, this.context.nodeId);
    const isNewEpoch = assignment.leaderEpoch > this.leaderEpoch || this.role.kind !== 'follower';
    this.leaderEpoch = assignment.leaderEpoch;
    this.partitionEpoch = assignment.partitionEpoch;
    this.replicas = assignment.replicas;
    this.role = { kind: 'follower', leader: assignment.leader };
    this.context.lagging.delete(this);
    if (!isNewEpoch) return false;
    const { topic, partition, leaderEpoch } = this;
    this.context.changed.add(this);
    this.context.journal.record({
      kind: 'replica.following',
      topic,
      partition,
      leaderEpoch,
      leader: assignment.leader,
    });
    this.failWaits(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    this.watchers.notifyAll('state');
    return true;
  }

  /**
   * Stops serving the partition and notifies its watchers. Pending appends and DeleteRecords requests fail with
   * `errorCode`.
   */
  close(errorCode: number): void {
    this.isClosed = true;
    this.role = { kind: 'unassigned' };
    this.context.lagging.delete(this);
    this.context.changed.delete(this);
    this.failWaits(errorCode);
    this.watchers.notifyAll('state');
    this.watchers.clear();
  }

  localRack(): string | null {
    return this.context.metadata.endpoint(this.context.nodeId)?.rack ?? null;
  }

  get isLeader(): boolean {
    return this.role.kind === 'leader';
  }

  /** Returns the leader role, or throws ReplicationError NOT_LEADER_OR_FOLLOWER. */
  leaderRole(): LeaderRole {
    if (this.role.kind === 'leader') return this.role;
    throw new ReplicationError(
      ErrorCode.NOT_LEADER_OR_FOLLOWER,
      `Leader not local for partition ${this.name} on broker ${this.context.nodeId}`,
    );
  }

  /**
   * Compares a request's leader epoch with the current one and returns the error code. An epoch of -1 skips the check.
   */
  checkLeaderEpoch(currentLeaderEpoch: number): number {
    if (currentLeaderEpoch === -1 || currentLeaderEpoch === this.leaderEpoch) return ErrorCode.NONE;
    return currentLeaderEpoch < this.leaderEpoch ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.UNKNOWN_LEADER_EPOCH;
  }

  /**
   * Appends to the log and notifies the followers' fetches. With acks=all (-1), the append is rejected if the ISR is
   * smaller than `effectiveMinIsr`. Throws ReplicationError, LogError or DiskError.
   */
  appendAsLeader(records: Buffer, acks: number, options: Omit<AppendAsLeaderOptions, 'leaderEpoch'>): AppendResult {
    const role = this.leaderRole();
    const inSyncMin = this.effectiveMinIsr(role);
    const inSync = role.inSync.inSync;
    if (acks === -1 && inSync.length < inSyncMin) {
      throw new ReplicationError(
        ErrorCode.NOT_ENOUGH_REPLICAS,
        `The size of the current ISR : ${inSync.length} is insufficient to satisfy the min.isr requirement of ` +
          `${inSyncMin} for partition ${this.name}, live replica(s) broker.id are : ${inSync.join(',')}`,
      );
    }
    const endBefore = this.log.logEndOffset;
    for (const follower of role.followers) markCaughtUpIfIdle(follower, endBefore);
    // Copy the fields one by one, because `{ ...options, leaderEpoch }` is slow in V8 and this runs for every append.
    const { origin, verificationGuard = null, transactionVersion = 0 } = options;
    const { leaderEpoch } = this;
    const result = this.log.appendAsLeader(records, { origin, leaderEpoch, verificationGuard, transactionVersion });
    if (!result.isDuplicate) {
      this.context.changed.add(this);
      if (role.followers.length > 0) this.context.lagging.add(this);
      this.watchers.notifyFollowers('data');
    }
    // A retry counts too: without new records, nothing else ends the wait for a follower outside the ISR.
    this.raiseHighWatermark();
    return result;
  }

  /**
   * Settles `wait` once the high watermark reaches its offset, which may be immediately. Fails it if this broker is not
   * the leader or loses leadership.
   */
  whenCommitted(wait: HighWatermarkWaiter): void {
    if (this.role.kind !== 'leader') wait.settle(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    else if (this.log.highWatermark >= wait.requiredOffset) wait.settle(this.committedAppendErrorCode(this.role));
    else this.commitWaits.add(wait);
  }

  // The progress of a follower, or null if this broker is not the leader or `replicaId` is not one of its followers.

  follower(replicaId: number): FollowerProgress | null {
    if (this.role.kind !== 'leader') return null;
    for (const follower of this.role.followers) if (follower.brokerId === replicaId) return follower;
    return null;
  }

  /**
   * Updates a follower's progress from a validated fetch. The fetch offset acknowledges all earlier records, so the
   * update may expand the ISR and advance the high watermark.
   */
  recordFollowerFetch(role: LeaderRole, follower: FollowerProgress, fetch: FollowerFetch, nowMs: number): void {
    const endBefore = follower.logEndOffset;
    const startBefore = follower.logStartOffset;
    updateFollowerProgress(
      follower,
      fetch.fetchOffset,
      fetch.logStartOffset,
      this.log.logEndOffset,
      nowMs,
      fetch.brokerEpoch,
    );
    follower.contact = fetch.contact;
    this.maybeExpand(role, follower);
    if (follower.logEndOffset !== endBefore) this.raiseHighWatermark();
    if (follower.logStartOffset !== startBefore) this.settleLowWatermarkWaits();
  }

  /**
   * The leader's periodic ISR check. It proposes removing followers that lag, and adding followers that are still
   * fetching but could not join earlier, e.g. because they were fenced.
   *
   * Returns the milliseconds until the next check, or Infinity if none is needed.
   */
  checkInSync(nowMs: number): number {
    const role = this.role;
    if (role.kind !== 'leader') return Infinity;
    const end = this.log.logEndOffset;
    const { replicaLagTimeMaxMs: lagMaxMs, replicaFetchWaitMaxMs } = this.context.config;
    const pollAgeMaxMs = Math.min(lagMaxMs, 2 * replicaFetchWaitMaxMs);
    if (!isIsrChangePending(role.inSync)) {
      postponeIsrRejoinUntilFetch(role.followers, role.inSync);
      const lagging = outOfSyncReplicas(role.inSync, role.followers, end, nowMs, lagMaxMs);
      if (lagging.length > 0) this.propose(role, proposeIsrShrink(role.inSync, lagging));
      for (const follower of role.followers) {
        if (needsIsrExpansionCheck(follower, nowMs, pollAgeMaxMs)) this.maybeExpand(role, follower);
      }
    }
    let againMs = isIsrChangePending(role.inSync) ? lagMaxMs / 2 : Infinity;
    for (const follower of role.followers) {
      const isMember = role.inSync.inSync.includes(follower.brokerId);
      if (isMember && follower.logEndOffset === end) continue;
      // Check again soon if a follower outside the ISR is still fetching. Incremental fetches omit idle partitions, so
      // the fetches alone would not bring the follower back into the ISR.
      const isPolling = follower.contact !== null && nowMs - follower.contact.lastFetchMs <= pollAgeMaxMs;
      againMs = Math.min(againMs, isPolling && !isMember ? replicaFetchWaitMaxMs : lagMaxMs / 2);
    }
    return againMs;
  }

  isProposing(proposal: IsrState): boolean {
    return this.role.kind === 'leader' && this.role.inSync === proposal;
  }

  /** Applies the controller's response to a proposal. Returns false if the proposal must be sent again. */
  handleAlterPartitionResult(item: AlterPartitionItem, outcome: AlterPartitionOutcome): boolean {
    const role = this.role;
    // Ignore the response if newer metadata has replaced the proposed ISR change, or the partition is closed.
    if (
      this.isClosed ||
      role.kind !== 'leader' ||
      role.inSync !== item.proposal ||
      this.leaderEpoch !== item.leaderEpoch
    )
      return true;
    if (outcome.errorCode !== ErrorCode.NONE) return this.handleAlterPartitionError(role, outcome.errorCode);
    if (outcome.leaderEpoch !== this.leaderEpoch || outcome.partitionEpoch < this.partitionEpoch) {
      this.context.isrCounters.failedUpdates++;
      return true;
    }
    this.countAccepted(item.proposal);
    postponeIsrRejoinUntilFetch(role.followers, role.inSync);
    role.inSync = { kind: 'committed', inSync: outcome.inSyncReplicas };
    this.partitionEpoch = outcome.partitionEpoch;
    this.context.changed.add(this);
    // Schedule another ISR check for this partition, because a follower outside the ISR may have caught up while the
    // AlterPartition request was in flight.
    this.context.lagging.add(this);
    this.raiseHighWatermark();
    return true;
  }

  private countAccepted(proposal: IsrState): void {
    if (proposal.kind === 'expanding') this.context.isrCounters.expands++;
    else if (proposal.kind === 'shrinking') this.context.isrCounters.shrinks++;
  }

  /**
   * Handles an AlterPartition error. Returns false if the proposed ISR change must be sent again.
   *
   * The proposal is dropped only if the controller certainly did not apply it. If the leader dropped an expansion that
   * was applied, its high watermark would not wait for the new ISR member.
   */
  private handleAlterPartitionError(role: LeaderRole, errorCode: number): boolean {
    this.context.isrCounters.failedUpdates++;
    switch (errorCode) {
      case ErrorCode.OPERATION_NOT_ATTEMPTED:
      case ErrorCode.INELIGIBLE_REPLICA:
        // These errors mean that the controller did not apply the ISR change, so reverting to the committed ISR is
        // safe. A later follower fetch or periodic ISR check can propose the change again.
        role.inSync = { kind: 'committed', inSync: role.inSync.inSync };
        this.context.lagging.add(this);
        return true;
      case ErrorCode.UNKNOWN_TOPIC_OR_PARTITION:
      case ErrorCode.UNKNOWN_TOPIC_ID:
      case ErrorCode.FENCED_LEADER_EPOCH:
      case ErrorCode.INVALID_UPDATE_VERSION:
      case ErrorCode.INVALID_REQUEST:
      case ErrorCode.NEW_LEADER_ELECTED:
        // After these errors, the controller's ISR may include the change. Keep the change pending, without retrying,
        // until newer metadata arrives.
        return true;
      default:
        return false;
    }
  }

  /**
   * Proposes adding the follower to the ISR once it has reached both the high watermark and the start of this leader's
   * epoch. The high watermark alone is not enough: a new leader's value can lag behind what the previous leader had
   * already acknowledged.
   */
  private maybeExpand(role: LeaderRole, follower: FollowerProgress): void {
    if (isIsrChangePending(role.inSync) || role.inSync.inSync.includes(follower.brokerId)) return;
    // This check must come before `postponeIsrExpansionUntilFetch`, so that the periodic ISR check can still add a
    // fenced follower once it is unfenced.
    if (!this.isEligible(follower)) return;
    postponeIsrExpansionUntilFetch(follower);
    const hasCaughtUp =
      follower.logEndOffset >= this.log.highWatermark && follower.logEndOffset >= role.epochStartOffset;
    if (hasCaughtUp) this.propose(role, proposeIsrExpansion(role.inSync, follower.brokerId));
  }

  /**
   * Whether the follower may join the ISR. Its broker must be unfenced and not shutting down. If its last fetch carried
   * a broker epoch, that epoch must be current (KIP-903).
   */
  isEligible(follower: FollowerProgress): boolean {
    const epoch = this.context.metadata.eligibleBrokerEpoch(follower.brokerId);
    return epoch !== null && (follower.brokerEpoch === -1 || follower.brokerEpoch === epoch);
  }

  private propose(role: LeaderRole, proposal: IsrProposal): void {
    assertValidIsrProposal(role, proposal, this.context.nodeId);
    role.inSync = proposal;
    const inSyncReplicas = proposal.proposed.map((brokerId) => ({
      brokerId,
      brokerEpoch: this.brokerEpochOf(role, brokerId),
    }));
    const { leaderEpoch, partitionEpoch } = this;
    this.context.alterPartitions.submit({
      partition: this,
      proposal,
      leaderEpoch,
      partitionEpoch,
      inSyncReplicas,
    });
  }

  private brokerEpochOf(role: LeaderRole, brokerId: BrokerId): number {
    if (brokerId === this.context.nodeId) return -1;
    return role.followers.find((follower) => follower.brokerId === brokerId)?.brokerEpoch ?? -1;
  }

  /** `min.insync.replicas`, capped at the replication factor. */
  effectiveMinIsr(role: LeaderRole): number {
    return Math.min(this.log.config.minInsyncReplicas, role.followers.length + 1);
  }

  /**
   * Advances the high watermark as far as the followers' progress allows, then completes the appends and notifies the
   * fetches that were waiting for it.
   */
  raiseHighWatermark(): void {
    const role = this.role;
    if (role.kind !== 'leader') return;
    const next = nextHighWatermark({
      leaderLogEndOffset: this.log.logEndOffset,
      followers: role.followers,
      inSync: role.inSync,
      inSyncMin: this.effectiveMinIsr(role),
      nowMs: this.context.clock.monotonicMs(),
      replicaLagTimeMaxMs: this.context.config.replicaLagTimeMaxMs,
      eligibility: this,
    });
    if (next <= this.log.highWatermark) return;
    assertHighWatermarkIsReplicated(role, next, this.log.logEndOffset);
    this.log.updateHighWatermark(next);
    this.commitWaits.release(next, this.committedAppendErrorCode(role));
    this.watchers.notifyFollowers('watermark');
    this.notifyHighWatermarkChanged();
  }

  private notifyHighWatermarkChanged(): void {
    this.context.changed.add(this);
    this.watchers.notifyHighWatermark(this.log.highWatermark);
  }

  private committedAppendErrorCode(role: LeaderRole): number {
    return this.effectiveMinIsr(role) <= maximalIsr(role.inSync).length
      ? ErrorCode.NONE
      : ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
  }

  /** The lowest durable log start offset of all live replicas. -1 until every live follower has reported its own. */
  lowWatermark(role: LeaderRole): number {
    let lowest: number = this.log.durableStart.offset;
    for (const follower of role.followers) {
      if (this.context.metadata.endpoint(follower.brokerId) === null) continue;
      lowest = Math.min(lowest, follower.logStartOffset);
    }
    return lowest;
  }

  /**
   * Raises the leader's log start offset, and calls `settle` once all live replicas have saved theirs. `settle`
   * receives an error code if leadership is lost first. Throws ReplicationError, LogError or DiskError.
   */
  deleteRecordsBefore(offset: number, settle: (errorCode: number, lowWatermark: number) => void): void {
    const role = this.leaderRole();
    if (this.log.incrementLogStartOffset(offset)) {
      this.notifyLogStartOffsetChanged();
      const deletion = { topic: this.topic, partition: this.partition, beforeOffset: offset };
      this.context.journal.record({ kind: 'log.recordsDeleted', ...deletion, reason: 'request' });
    }
    if (offset > 0) this.context.discarded?.forgetBefore(this.topicId, this.partition, offset);
    const lowWatermark = this.lowWatermark(role);
    if (lowWatermark >= offset) settle(ErrorCode.NONE, lowWatermark);
    else this.lowWatermarkWaits.push({ offset, settle });
    if (this.log.durableStart.offset >= offset) return;
    const fail = (): void => this.failWaits(ErrorCode.KAFKA_STORAGE_ERROR);
    this.log.durableStart.sync().then(() => this.settleLowWatermarkWaits(), fail);
  }

  private notifyLogStartOffsetChanged(): void {
    this.context.changed.add(this);
    this.watchers.notifyFollowers('watermark');
    this.watchers.notifyConsumers('watermark');
  }

  private settleLowWatermarkWaits(): void {
    if (this.lowWatermarkWaits.length === 0 || this.role.kind !== 'leader') return;
    const lowWatermark = this.lowWatermark(this.role);
    const waits = this.lowWatermarkWaits;
    this.lowWatermarkWaits = waits.filter((wait) => wait.offset > lowWatermark);
    for (const wait of waits) if (wait.offset <= lowWatermark) wait.settle(ErrorCode.NONE, lowWatermark);
  }

  /**
   * Appends fetched records, and advances the high watermark towards the leader's value. The leader's log start offset
   * is adopted once the local high watermark has reached it.
   */
  appendAsFollower(records: Buffer | null, leaderHighWatermark: number, leaderLogStartOffset: number): void {
    assert(!this.isLeader, 'a leader must not append fetched records');
    if (records !== null) {
      this.log.appendAsFollower(records, this.leaderEpoch);
      this.context.changed.add(this);
    }
    const before = this.log.highWatermark;
    if (leaderHighWatermark > before && this.log.updateHighWatermark(leaderHighWatermark) > before)
      this.notifyHighWatermarkChanged();
    if (leaderLogStartOffset > this.log.logStartOffset && leaderLogStartOffset <= this.log.highWatermark) {
      if (this.log.incrementLogStartOffset(leaderLogStartOffset)) this.notifyLogStartOffsetChanged();
    }
  }

  truncateTo(offset: number, prepared: PreparedTruncation | null = null): void {
    assert(!this.isLeader, 'a leader must not truncate its log');
    const from = this.log.logEndOffset;
    if (!this.log.truncateTo(offset, prepared, this.context.discarded?.keep)) return;
    this.context.onTruncated(this);
    const { topic, partition, leaderEpoch } = this;
    this.context.changed.add(this);
    this.context.journal.record({
      kind: 'replica.truncated',
      topic,
      partition,
      from,
      to: this.log.logEndOffset,
      leaderEpoch,
    });
  }

  truncateFullyAndStartAt(offset: number): void {
    assert(!this.isLeader, 'a leader must not discard its log');
    const from = this.log.logEndOffset;
    this.log.truncateFullyAndStartAt(offset);
    this.context.onTruncated(this);
    const { topic, partition, leaderEpoch } = this;
    this.context.changed.add(this);
    this.context.journal.record({ kind: 'replica.truncated', topic, partition, from, to: offset, leaderEpoch });
  }

  private failWaits(errorCode: number): void {
    this.commitWaits.failAll(errorCode);
    const waits = this.lowWatermarkWaits;
    this.lowWatermarkWaits = [];
    for (const wait of waits) wait.settle(errorCode, -1);
  }
}
