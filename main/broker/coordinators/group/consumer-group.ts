// The state of a consumer group (KIP-848), built from its records: members, target assignment and current partition
// owners. Applying a record returns an undo function, used if the record cannot be appended. Heartbeats are handled in
// consumer-heartbeat.ts.
//
// The group is in the first of these states that applies:
// - Empty: the group has no members.
// - Assigning: the group epoch is ahead of the assignment epoch.
// - Reconciling: a member has not reached its target assignment.
// - Stable: all members have reached their target assignments.

import type { EventId } from '../../../core/journal.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import type { OffsetCommitRequest } from '../../../wire/protocol/messages/offset-commit.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import {
  type ConsumerGroupMember,
  emptyTargetAssignment,
  isReconciledToEpoch,
  newConsumerGroupMember,
  noPartitions,
  type PartitionsByTopicId,
  applyCurrentAssignmentRecord,
  applyMemberMetadataRecord,
} from './consumer-group-member.ts';
import { consumerGroupTombstones, type ResolvedRegex } from './consumer-group-records.ts';

export type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

export type ConsumerGroupRecord = Extract<GroupCoordinatorRecord, { name: `ConsumerGroup${string}` }>;

export type UndoCallback = () => void;

type CommitTopics = OffsetCommitRequest['topics'];

/** The first OffsetCommit version that consumer-protocol members may use. */
const consumerCommitVersionMin = 9;
/** As in Kafka, a new group starts at epoch 1, so its first rebalance has epoch 2. */
const firstEpoch = 1;

export class ConsumerGroup {
  readonly type = 'consumer';
  readonly protocolType = 'consumer';
  readonly groupId: string;
  epoch = firstEpoch;
  metadataHash = 0n;
  /** The group epoch that the target assignment was computed for. */
  assignmentEpoch = firstEpoch;
  /**
   * Wall-clock time of the last target assignment, or 0 if unknown, for example in records written before Kafka 4.3.
   */
  assignmentTimestampMs = 0;
  /**
   * Whether the log contains a subscription metadata record for this group, as written by Kafka 4.0. The next metadata
   * refresh writes a tombstone for that record.
   */
  hasSubscriptionMetadata = false;
  /** When to next check the subscribed topics for changes; 0 means at the next heartbeat. Not persisted. */
  metadataRefreshAtMs = 0;
  /**
   * The id of this group's latest event in the cluster's event history. The group's next event links back to it as its
   * cause.
   */
  lastEvent: EventId | null = null;
  /**
   * The last state that the journaling code saw. When `state` differs from it and is Stable or Empty, the end of a
   * rebalance is written to the event journal.
   */
  reportedState: ConsumerGroupState = 'Empty';
  readonly #members = new Map<string, ConsumerGroupMember>();
  readonly #targets = new Map<string, PartitionsByTopicId>();
  readonly #regexes = new Map<string, ResolvedRegex>();
  /** Maps group instance ids to member ids. */
  readonly #staticMembers = new Map<string, string>();
  /** The current owner's member id, by topic id and partition. Includes partitions that are pending revocation. */
  readonly #owners = new Map<string, Map<number, string>>();
  #classicMemberCount = 0;

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  // ── queries ──

  get members(): ReadonlyMap<string, ConsumerGroupMember> {
    return this.#members;
  }

  get regexes(): ReadonlyMap<string, ResolvedRegex> {
    return this.#regexes;
  }

  get targets(): ReadonlyMap<string, PartitionsByTopicId> {
    return this.#targets;
  }

  get memberIds(): string[] {
    return [...this.#members.keys()];
  }

  get memberCount(): number {
    return this.#members.size;
  }

  get classicMemberCount(): number {
    return this.#classicMemberCount;
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  get state(): ConsumerGroupState {
    if (this.isEmpty) return 'Empty';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    for (const member of this.#members.values()) {
      if (!isReconciledToEpoch(member, this.assignmentEpoch)) return 'Reconciling';
    }
    return 'Stable';
  }

  /** Returns the member, or throws UNKNOWN_MEMBER_ID. */
  member(memberId: string): ConsumerGroupMember {
    const member = this.#members.get(memberId);
    if (member === undefined) {
      throw new CoordinatorError(
        ErrorCode.UNKNOWN_MEMBER_ID,
        `Member ${memberId} is not a member of group ${this.groupId}.`,
      );
    }
    return member;
  }

  staticMember(instanceId: string | null): ConsumerGroupMember | null {
    const memberId = instanceId === null ? undefined : this.#staticMembers.get(instanceId);
    return memberId === undefined ? null : (this.#members.get(memberId) ?? null);
  }

  /** Returns the target assignment of a member, or of the static member that it replaces. */
  targetFor({ memberId, instanceId }: ConsumerGroupMember): PartitionsByTopicId {
    const holder = instanceId === null ? memberId : (this.#staticMembers.get(instanceId) ?? memberId);
    return this.#targets.get(holder) ?? emptyTargetAssignment;
  }

  isOwned(topicId: string, partition: number): boolean {
    return this.#owners.get(topicId)?.has(partition) === true;
  }

  /** Whether the member is waiting for a partition that another member still owns. */
  isWaitingForOthers(member: ConsumerGroupMember): boolean {
    if (member.state !== 'unreleased') return false;
    for (const [topicId, partitions] of this.targetFor(member)) {
      for (const partition of partitions) {
        if (member.assigned.get(topicId)?.has(partition) !== true && this.isOwned(topicId, partition)) return true;
      }
    }
    return false;
  }

  isSubscribedTo(topic: string): boolean {
    for (const { subscribedTopicNames } of this.#members.values()) {
      if (subscribedTopicNames.includes(topic)) return true;
    }
    for (const { topics } of this.#regexes.values()) if (topics.includes(topic)) return true;
    return false;
  }

  supportsClassicProtocols(protocolType: string, names: readonly string[]): boolean {
    if (protocolType !== this.protocolType) return false;
    if (this.isEmpty) return names.length > 0;
    return names.some((name) => {
      let count = 0;
      for (const { classic } of this.#members.values()) {
        if (classic?.supportedProtocols.some((protocol) => protocol.name === name) === true) count++;
      }
      return count === this.#classicMemberCount;
    });
  }

  // ── offsets ──

  /** Throws if an offset commit from this member and epoch must be rejected. */
  validateOffsetCommit(memberId: string, memberEpoch: number, apiVersion: number, topics: CommitTopics): void {
    // Accept a commit without a member epoch while the group is empty. It comes from an admin client or from a consumer
    // with manually assigned partitions.
    if (memberEpoch < 0 && this.isEmpty) return;
    const member = this.member(memberId);
    if (member.classic === null && apiVersion < consumerCommitVersionMin) {
      throw new CoordinatorError(ErrorCode.UNSUPPORTED_VERSION);
    }
    this.validateCommitEpoch(member, memberEpoch, topics);
  }

  /**
   * Throws STALE_MEMBER_EPOCH (ILLEGAL_GENERATION for classic members) if the epoch of an offset commit is invalid.
   *
   * A heartbeat may bump the member epoch while a commit is in flight. An older epoch is therefore accepted if the
   * member has owned every partition in the request since that epoch (KIP-1251).
   */
  validateCommitEpoch(member: ConsumerGroupMember, memberEpoch: number, topics: CommitTopics): void {
    if (memberEpoch === member.memberEpoch) return;
    if (memberEpoch > member.memberEpoch) throw staleEpoch(member);
    for (const { topicId, partitions } of topics) {
      for (const { partitionIndex } of partitions) {
        const assignmentEpoch = member.assigned.get(topicId)?.get(partitionIndex);
        const since = assignmentEpoch ?? member.pendingRevocation.get(topicId)?.get(partitionIndex);
        if (since === undefined || memberEpoch < since) throw staleEpoch(member);
      }
    }
  }

  /**
   * Checks the member id and epoch of an OffsetFetch, and throws if they are not current. Admin clients and older
   * consumers send neither, and are always allowed.
   */
  validateOffsetFetch(memberId: string | null, memberEpoch: number): void {
    if (memberId === null && memberEpoch < 0) return;
    const member = this.member(memberId ?? '');
    if (member.memberEpoch !== memberEpoch) throw staleEpoch(member);
  }

  tombstones(): GroupCoordinatorRecord[] {
    return consumerGroupTombstones(this.groupId, this.memberIds, this.#regexes.keys(), this.hasSubscriptionMetadata);
  }

  // ── mutations ──

  /**
   * Applies a record and returns its undo function. The group's own tombstone is handled by the caller, which removes
   * the whole group.
   */
  apply(record: ConsumerGroupRecord): UndoCallback {
    switch (record.name) {
      case 'ConsumerGroupMetadata': {
        const { epoch, metadataHash } = record.value ?? { epoch: firstEpoch, metadataHash: 0n };
        return this.setEpoch(epoch, metadataHash);
      }
      case 'ConsumerGroupPartitionMetadata': {
        const before = this.hasSubscriptionMetadata;
        this.hasSubscriptionMetadata = record.value !== null;
        return () => void (this.hasSubscriptionMetadata = before);
      }
      case 'ConsumerGroupMemberMetadata': {
        const { memberId } = record.key;
        if (record.value === null) return this.setMember(memberId, null);
        const member = this.#members.get(memberId) ?? newConsumerGroupMember(memberId);
        return this.setMember(memberId, applyMemberMetadataRecord(member, record.value));
      }
      case 'ConsumerGroupCurrentMemberAssignment':
        return this.#applyCurrent(record);
      case 'ConsumerGroupTargetAssignmentMember': {
        const topics = record.value?.topicPartitions.map(
          ({ topicId, partitions }) => [topicId, new Set(partitions)] as const,
        );
        return this.setTarget(record.key.memberId, topics === undefined ? null : new Map(topics));
      }
      case 'ConsumerGroupTargetAssignmentMetadata': {
        const { assignmentEpoch, assignmentTimestamp } = record.value ?? {
          assignmentEpoch: -1,
          assignmentTimestamp: 0,
        };
        return this.setAssignmentEpoch(assignmentEpoch, assignmentTimestamp);
      }
      case 'ConsumerGroupRegularExpression': {
        const { key, value } = record;
        const resolved =
          value === null ? null : { topics: value.topics, version: value.version, timestampMs: value.timestamp };
        return this.#setRegex(key.regularExpression, resolved);
      }
    }
  }

  #applyCurrent({
    key,
    value,
  }: Extract<ConsumerGroupRecord, { name: 'ConsumerGroupCurrentMemberAssignment' }>): UndoCallback {
    const { memberId } = key;
    const known = this.#members.get(memberId);
    if (value !== null) {
      return this.setMember(memberId, applyCurrentAssignmentRecord(known ?? newConsumerGroupMember(memberId), value));
    }
    // A current-assignment tombstone releases the member's partitions and resets its epochs. The member itself is
    // removed by its metadata tombstone.
    if (known === undefined) return () => {};
    const released = { memberEpoch: -1, previousMemberEpoch: -1, assigned: noPartitions };
    return this.setMember(memberId, { ...known, ...released, pendingRevocation: noPartitions });
  }

  setEpoch(epoch: number, metadataHash: bigint): UndoCallback {
    // If this epoch change is undone, reset `metadataRefreshAtMs` so that the next heartbeat checks the subscribed
    // topics again. Otherwise a topic change could go unnoticed until the next periodic check.
    const before = { epoch: this.epoch, metadataHash: this.metadataHash, metadataRefreshAtMs: 0 };
    Object.assign(this, { epoch, metadataHash });
    return () => void Object.assign(this, before);
  }

  setAssignmentEpoch(assignmentEpoch: number, assignmentTimestampMs: number): UndoCallback {
    const before = { assignmentEpoch: this.assignmentEpoch, assignmentTimestampMs: this.assignmentTimestampMs };
    Object.assign(this, { assignmentEpoch, assignmentTimestampMs });
    return () => void Object.assign(this, before);
  }

  setTarget(memberId: string, target: PartitionsByTopicId | null): UndoCallback {
    const before = this.#targets.get(memberId) ?? null;
    if (target === null) this.#targets.delete(memberId);
    else this.#targets.set(memberId, target);
    return () => void this.setTarget(memberId, before);
  }

  setMember(memberId: string, member: ConsumerGroupMember | null): UndoCallback {
    const before = this.#members.get(memberId) ?? null;
    if (before !== null) this.#unindexMember(before);
    if (member === null) this.#members.delete(memberId);
    else {
      this.#members.set(memberId, member);
      if (member.instanceId !== null) this.#staticMembers.set(member.instanceId, memberId);
      if (member.classic !== null) this.#classicMemberCount++;
      this.#addPartitionOwnership(member);
    }
    return () => void this.setMember(memberId, before);
  }

  #setRegex(regex: string, resolved: ResolvedRegex | null): UndoCallback {
    const before = this.#regexes.get(regex) ?? null;
    if (resolved === null) this.#regexes.delete(regex);
    else this.#regexes.set(regex, resolved);
    return () => void this.#setRegex(regex, before);
  }

  #unindexMember(member: ConsumerGroupMember): void {
    const { memberId, instanceId } = member;
    if (instanceId !== null && this.#staticMembers.get(instanceId) === memberId) this.#staticMembers.delete(instanceId);
    if (member.classic !== null) this.#classicMemberCount--;
    for (const owned of [member.assigned, member.pendingRevocation]) {
      for (const [topicId, partitions] of owned) {
        const owners = this.#owners.get(topicId);
        // Release only the partitions that are still registered to this member. When a compacted log is replayed, a
        // later record may already have given a partition to another member.
        for (const partition of partitions.keys()) {
          if (owners?.get(partition) === memberId) owners.delete(partition);
        }
        if (owners?.size === 0) this.#owners.delete(topicId);
      }
    }
  }

  #addPartitionOwnership({ memberId, assigned, pendingRevocation }: ConsumerGroupMember): void {
    for (const owned of [assigned, pendingRevocation]) {
      for (const [topicId, partitions] of owned) {
        let owners = this.#owners.get(topicId);
        if (owners === undefined) {
          owners = new Map();
          this.#owners.set(topicId, owners);
        }
        for (const partition of partitions.keys()) owners.set(partition, memberId);
      }
    }
  }
}

function staleEpoch({ classic }: ConsumerGroupMember): CoordinatorError {
  return new CoordinatorError(classic === null ? ErrorCode.STALE_MEMBER_EPOCH : ErrorCode.ILLEGAL_GENERATION);
}
