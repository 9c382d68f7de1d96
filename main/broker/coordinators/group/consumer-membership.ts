// Membership of consumer groups (KIP-848): joining, static member replacement, leaving, fencing and member timers. The
// rest of heartbeat handling is in consumer-heartbeat.ts.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import { resolveConsumerGroupSettings } from './group-config.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import {
  type ConsumerGroupMember,
  leaveGroupStaticMemberEpoch,
  newConsumerGroupMember,
  noPartitions,
} from './consumer-group-member.ts';
import {
  currentAssignmentRecord,
  groupEpochRecord,
  memberMetadataRecord,
  memberTombstones,
  resolvedRegexTombstone,
  targetAssignmentRecord,
} from './consumer-group-records.ts';
import { createMemberTimers, withRetryOnFailedRemoval } from './consumer-timers.ts';
import type { GroupContext } from './group-context.ts';
import { type GroupCoordinatorResult, noOpResult } from './group-records.ts';
import {
  type MemberChange,
  membersAfterChanges,
  type TopicMetadataHasher,
  computeGroupSubscription,
} from './group-subscription.ts';
import type { GroupMigration } from './group-migration.ts';
import type { MemberReportedPartitions } from './reconciliation.ts';
import { describeRemoval, type RemovalCause } from './removal-cause.ts';

export type MemberLookupRequest = {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly instanceId: string | null;
  readonly reported: MemberReportedPartitions;
  readonly isNew: boolean;
  readonly isClassic: boolean;
};

export class ConsumerMembership {
  readonly #context: GroupContext;
  readonly #hashes: TopicMetadataHasher;
  readonly #migration: GroupMigration;

  constructor(context: GroupContext, hashes: TopicMetadataHasher, migration: GroupMigration) {
    this.#context = context;
    this.#hashes = hashes;
    this.#migration = migration;
  }

  // ── joining ──

  throwIfGroupFull(group: ConsumerGroup, memberId: string): void {
    const { groupConsumerMaxSize } = this.#context.config;
    if (group.memberCount < groupConsumerMaxSize || (memberId !== '' && group.members.has(memberId))) return;
    throw new CoordinatorError(
      ErrorCode.GROUP_MAX_SIZE_REACHED,
      `The consumer group has reached its maximum capacity of ${groupConsumerMaxSize} members.`,
    );
  }

  /**
   * Looks up or creates the member that sent a heartbeat or JoinGroup. If a static member has restarted, the records
   * that move its state to its new member id are appended to `records`.
   */
  getOrCreateMember(
    group: ConsumerGroup,
    joining: MemberLookupRequest,
    records: GroupCoordinatorRecord[],
  ): ConsumerGroupMember {
    const { memberId, memberEpoch, instanceId, reported, isNew, isClassic } = joining;
    if (instanceId === null) {
      const known = isNew ? group.members.get(memberId) : group.member(memberId);
      const member = known ?? newConsumerGroupMember(memberId);
      if (!isClassic) rejectWrongEpoch(member, memberEpoch, reported);
      return member;
    }
    const holder = group.staticMember(instanceId);
    if (!isNew) {
      const member = requireStaticMember(holder, instanceId);
      throwIfInstanceFenced(member, memberId, instanceId);
      if (!isClassic) rejectWrongEpoch(member, memberEpoch, reported);
      return member;
    }
    if (holder === null) return group.members.get(memberId) ?? newConsumerGroupMember(memberId);
    if (!isClassic && holder.classic === null && holder.memberEpoch !== leaveGroupStaticMemberEpoch) {
      throw new CoordinatorError(
        ErrorCode.UNRELEASED_INSTANCE_ID,
        `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is owned by ${holder.memberId} member.`,
      );
    }
    const member = { ...holder, memberId, memberEpoch: 0, previousMemberEpoch: 0 };
    this.#context.ownership.expectReplacement(group, memberId, holder.memberId);
    records.push(
      ...memberTombstones(group.groupId, holder.memberId),
      memberMetadataRecord(group.groupId, member),
      targetAssignmentRecord(group.groupId, memberId, group.targetFor(holder)),
      currentAssignmentRecord(group.groupId, member),
    );
    return member;
  }

  // ── leaving ──

  leave(
    group: ConsumerGroup,
    { memberId, memberEpoch, instanceId }: Pick<MemberLookupRequest, 'memberId' | 'memberEpoch' | 'instanceId'>,
  ): GroupCoordinatorResult<null> {
    if (instanceId === null) return this.fence(group, [group.member(memberId)], 'the member left');
    const member = requireStaticMember(group.staticMember(instanceId), instanceId);
    throwIfInstanceFenced(member, memberId, instanceId);
    if (memberEpoch !== leaveGroupStaticMemberEpoch) return this.fence(group, [member], 'the member left');
    // A static member that leaves temporarily keeps its membership and target assignment, so that it can return before
    // its session expires.
    const departed = { ...member, memberEpoch: leaveGroupStaticMemberEpoch, pendingRevocation: noPartitions };
    return { records: [currentAssignmentRecord(group.groupId, departed)], response: null };
  }

  /**
   * Removes members and bumps the group epoch. If this removes the last consumer-protocol members, the group may be
   * downgraded to a classic group instead (see `mayDowngrade`).
   */
  fence(
    group: ConsumerGroup,
    members: readonly ConsumerGroupMember[],
    cause: RemovalCause,
  ): GroupCoordinatorResult<null> {
    if (members.length === 0) return noOpResult;
    const { groupId } = group;
    const removal = describeRemoval(cause);
    for (const { memberId } of members) {
      const entry = { kind: 'group.memberRemoved', groupId, memberId, ...removal } as const;
      group.lastEvent = this.#context.journal.record(entry, group.lastEvent);
    }
    if (this.#migration.mayDowngrade(group, members)) return this.#migration.downgrade(group, members);
    return { records: this.removalRecords(group, members, removal.reason), response: null };
  }

  /**
   * Returns the records that remove members and bump the group epoch. The members' timers keep running, but have no
   * effect once the members are gone.
   */
  removalRecords(
    group: ConsumerGroup,
    members: readonly ConsumerGroupMember[],
    reason: string,
  ): GroupCoordinatorRecord[] {
    const { groupId } = group;
    const records = members.flatMap(({ memberId }) => memberTombstones(groupId, memberId));
    const changes = members.map((before): MemberChange => ({ before, after: null }));
    const subscription = computeGroupSubscription(membersAfterChanges(group, changes), group.regexes);
    for (const regex of new Set(members.map(({ subscribedTopicRegex }) => subscribedTopicRegex))) {
      if (regex !== '' && !subscription.regexCounts.has(regex) && group.regexes.has(regex)) {
        records.push(resolvedRegexTombstone(groupId, regex));
      }
    }
    const hash = this.#hashes.of(subscription.topicNames, this.#context.image());
    records.push(this.bumpEpochRecord(group, hash, reason));
    return records;
  }

  /** Returns the record that bumps the group epoch, and journals the rebalance with `reason`. */
  bumpEpochRecord(group: ConsumerGroup, metadataHash: bigint, reason: string): GroupCoordinatorRecord {
    const { groupId } = group;
    const epoch = group.epoch + 1;
    const entry = { kind: 'group.rebalancing', groupId, generation: epoch, reason } as const;
    group.lastEvent = this.#context.journal.record(entry, group.lastEvent);
    return groupEpochRecord(groupId, epoch, metadataHash);
  }

  // ── timers ──

  get #timers() {
    return createMemberTimers(this.#context.timers);
  }

  /** Restarts the member's session timer. */
  scheduleSessionTimeout(groupId: string, memberId: string, timeoutMs = this.#sessionTimeoutMs(groupId)): void {
    this.#timers.session(groupId, memberId, timeoutMs, () =>
      this.#scheduleFence(groupId, memberId, { expiredSessionMs: timeoutMs }),
    );
  }

  #sessionTimeoutMs(groupId: string): number {
    return resolveConsumerGroupSettings(this.#context.config, this.#context.image(), groupId).sessionTimeoutMs;
  }

  /** Starts a timer that fences the member unless it revokes its partitions within its rebalance timeout. */
  scheduleRebalanceTimeout(groupId: string, { memberId, memberEpoch, rebalanceTimeoutMs }: ConsumerGroupMember): void {
    this.#timers.rebalance(groupId, memberId, rebalanceTimeoutMs, () => {
      const member = this.#context.groups.consumer(groupId)?.members.get(memberId);
      if (member?.memberEpoch !== memberEpoch) return;
      this.#scheduleFence(groupId, memberId, `did not revoke its partitions within ${rebalanceTimeoutMs} ms`);
    });
  }

  cancelRebalanceTimeout(groupId: string, memberId: string): void {
    this.#timers.cancelRebalance(groupId, memberId);
  }

  /**
   * Starts a timer that fences a classic-protocol member unless it rejoins within its rebalance timeout. A timer that
   * is already running is kept.
   */
  scheduleJoinTimeoutIfAbsent(groupId: string, { memberId, rebalanceTimeoutMs }: ConsumerGroupMember): void {
    this.#timers.joinUnlessSet(groupId, memberId, rebalanceTimeoutMs, () =>
      this.#scheduleFence(groupId, memberId, `did not rejoin within ${rebalanceTimeoutMs} ms`),
    );
  }

  cancelJoinTimeout(groupId: string, memberId: string): void {
    this.#timers.cancelJoin(groupId, memberId);
  }

  /** Starts a timer that fences a classic-protocol member unless it sends SyncGroup within the timeout. */
  scheduleSyncTimeout(groupId: string, memberId: string, timeoutMs: number): void {
    this.#timers.sync(groupId, memberId, timeoutMs, () =>
      this.#scheduleFence(groupId, memberId, `did not sync within ${timeoutMs} ms`),
    );
  }

  cancelSyncTimeout(groupId: string, memberId: string): void {
    this.#timers.cancelSync(groupId, memberId);
  }

  #scheduleFence(groupId: string, memberId: string, cause: RemovalCause): void {
    this.#context.run(() => {
      const group = this.#context.groups.consumer(groupId);
      const member = group?.members.get(memberId);
      if (group === null || member === undefined) return noOpResult;
      const removal = this.fence(group, [member], cause);
      return withRetryOnFailedRemoval(removal, (delayMs) => this.scheduleSessionTimeout(groupId, memberId, delayMs));
    });
  }

  /**
   * Starts the members' timers, for example after the group is loaded or upgraded. Each member gets a full session
   * timeout to contact this coordinator.
   */
  startMemberTimers(group: ConsumerGroup): void {
    for (const member of group.members.values()) {
      this.scheduleSessionTimeout(group.groupId, member.memberId, member.classic?.sessionTimeoutMs);
      if (member.state === 'unrevoked') this.scheduleRebalanceTimeout(group.groupId, member);
    }
  }

  /** Cancels the members' timers when the group is unloaded. */
  cancelMemberTimers(group: ConsumerGroup): void {
    for (const memberId of group.memberIds) this.#timers.cancelAll(group.groupId, memberId);
  }
}

export function requireStaticMember(member: ConsumerGroupMember | null, instanceId: string): ConsumerGroupMember {
  if (member !== null) return member;
  throw new CoordinatorError(ErrorCode.UNKNOWN_MEMBER_ID, `Instance id ${instanceId} is unknown.`);
}

export function throwIfInstanceFenced(member: ConsumerGroupMember, memberId: string, instanceId: string): void {
  if (member.memberId === memberId) return;
  throw new CoordinatorError(
    ErrorCode.FENCED_INSTANCE_ID,
    `Static member ${memberId} with instance id ${instanceId} was fenced by member ${member.memberId}.`,
  );
}

function rejectWrongEpoch(member: ConsumerGroupMember, memberEpoch: number, reported: MemberReportedPartitions): void {
  // Epoch 0 is always accepted: a new member joins with it, and a fenced member rejoins with it.
  if (memberEpoch === 0 || memberEpoch === member.memberEpoch) return;
  const isAhead = memberEpoch > member.memberEpoch;
  // The member may have missed the response with its new epoch. Accept the previous epoch if all the partitions that
  // the member reports are still assigned to it.
  if (!isAhead && memberEpoch === member.previousMemberEpoch && isSubsetOfAssignment(reported, member)) return;
  throw new CoordinatorError(
    ErrorCode.FENCED_MEMBER_EPOCH,
    `The consumer group member has a ${isAhead ? 'greater' : 'smaller'} member epoch (${memberEpoch}) than the one known by the group coordinator (${member.memberEpoch}). The member must abandon all its partitions and rejoin.`,
  );
}

function isSubsetOfAssignment(reported: MemberReportedPartitions, { assigned }: ConsumerGroupMember): boolean {
  if (reported === null) return false;
  return reported.every(({ topicId, partitions }) => {
    const assignedPartitions = assigned.get(topicId);
    return assignedPartitions !== undefined && partitions.every((partition) => assignedPartitions.has(partition));
  });
}
