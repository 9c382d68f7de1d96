// Handles ConsumerGroupHeartbeat (KIP-848). It stores changes to the member, and bumps the group epoch if the member's
// subscription or the metadata of the subscribed topics has changed. A new regex does not bump the epoch until it has
// been resolved. The handler then computes the target assignment if one is due (KIP-1263), and moves the member one
// step towards it.

import { assert } from '../../../core/assert.ts';
import type { MetadataImage } from '../../metadata/metadata-image.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
} from '../../../wire/protocol/messages/consumer-group-heartbeat.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { randomUuid } from '../../../wire/protocol/uuid.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import { ClassicGroup } from './classic-group.ts';
import { ConsumerGroup } from './consumer-group.ts';
import {
  type ConsumerGroupMember,
  emptyTargetAssignment,
  isReconciledToEpoch,
  isSameMemberMetadata,
  type PartitionAssignmentEpochs,
  areNamesEqual,
  areOwnedPartitionsEqual,
  sortedUniqueNames,
  type PartitionsByTopicId,
} from './consumer-group-member.ts';
import {
  currentAssignmentRecord,
  memberMetadataRecord,
  subscriptionMetadataTombstone,
} from './consumer-group-records.ts';
import type { ConsumerMembership } from './consumer-membership.ts';
import type { ConsumerMemberUpdate } from './consumer-member-update.ts';
import { resolveConsumerGroupSettings } from './group-config.ts';
import type { ClientIdentity, GroupContext } from './group-context.ts';
import type { GroupMigration } from './group-migration.ts';
import { type GroupCoordinatorResult, groupTombstone } from './group-records.ts';
import {
  metadataRefreshIntervalMs,
  membersAfterChanges,
  type TopicMetadataHasher,
  computeGroupSubscription,
  resolveTopicIds,
  memberSubscribedTopics,
} from './group-subscription.ts';
import { reconcileMemberAssignment, type MemberReportedPartitions } from './reconciliation.ts';
import type { RegexSubscriptions } from './regex-subscriptions.ts';
import { computeTargetAssignment, choosePreferredAssignor } from './target-assignment.ts';

type Response = Encodable<ConsumerGroupHeartbeatResponse>;

type Target = { readonly epoch: number; readonly partitions: PartitionsByTopicId };

export class ConsumerHeartbeatHandler {
  readonly #context: GroupContext;
  readonly #membership: ConsumerMembership;
  readonly #migration: GroupMigration;
  readonly #regexes: RegexSubscriptions;
  readonly #hashes: TopicMetadataHasher;

  constructor(
    context: GroupContext,
    parts: {
      readonly membership: ConsumerMembership;
      readonly migration: GroupMigration;
      readonly regexes: RegexSubscriptions;
      readonly hashes: TopicMetadataHasher;
    },
  ) {
    this.#context = context;
    this.#membership = parts.membership;
    this.#migration = parts.migration;
    this.#regexes = parts.regexes;
    this.#hashes = parts.hashes;
  }

  /**
   * Handles one heartbeat. A CoordinatorError is returned in the response rather than thrown, so that the client
   * receives the error message as well as the code.
   */
  heartbeat(client: ClientIdentity, request: ConsumerGroupHeartbeatRequest): GroupCoordinatorResult<Response> {
    try {
      return request.memberEpoch < 0 ? this.#leave(request) : this.#handleHeartbeat(client, request);
    } catch (error) {
      if (!(error instanceof CoordinatorError)) throw error;
      return { records: [], response: { errorCode: error.code, errorMessage: error.message } };
    }
  }

  #leave({
    groupId,
    memberId,
    memberEpoch,
    instanceId,
  }: ConsumerGroupHeartbeatRequest): GroupCoordinatorResult<Response> {
    const group = this.#requireGroup(groupId, 'Group');
    const decision = this.#membership.leave(group, { memberId, memberEpoch, instanceId });
    return { ...decision, response: { memberId, memberEpoch } };
  }

  /**
   * Returns the consumer group or throws GROUP_ID_NOT_FOUND. `groupLabel` is the first part of the "not found" message,
   * which Kafka words differently for a leaving member.
   */
  #requireGroup(groupId: string, groupLabel: 'Consumer group' | 'Group' = 'Consumer group'): ConsumerGroup {
    const group = this.#context.groups.get(groupId);
    if (group instanceof ConsumerGroup) return group;
    const message =
      group === null ? `${groupLabel} ${groupId} not found.` : `Group ${groupId} is not a consumer group.`;
    throw new CoordinatorError(ErrorCode.GROUP_ID_NOT_FOUND, message);
  }

  /** Returns the group for a joining member, creating it or upgrading a classic group if necessary. */
  #getOrCreateGroup(groupId: string, records: GroupCoordinatorRecord[]): ConsumerGroup {
    const known = this.#context.groups.get(groupId);
    if (known === null) return new ConsumerGroup(groupId);
    if (!(known instanceof ClassicGroup)) return this.#requireGroup(groupId);
    if (known.isEmpty) {
      records.push(groupTombstone(groupId));
      return new ConsumerGroup(groupId);
    }
    const { group, records: upgrade } = this.#migration.upgrade(known);
    records.push(...upgrade);
    // The classic group is being upgraded to a consumer group. Start its members' timers before the upgrade records are
    // written. If the write fails, the timers find no consumer group and do nothing.
    this.#membership.startMemberTimers(group);
    return group;
  }

  #handleHeartbeat(client: ClientIdentity, request: ConsumerGroupHeartbeatRequest): GroupCoordinatorResult<Response> {
    const { groupId, memberEpoch, instanceId, topicPartitions: reported } = request;
    const records: GroupCoordinatorRecord[] = [];
    const isNew = memberEpoch === 0;
    const group = isNew ? this.#getOrCreateGroup(groupId, records) : this.#requireGroup(groupId);
    this.#membership.throwIfGroupFull(group, request.memberId);
    const memberId = request.memberId === '' ? randomUuid(this.#context.random) : request.memberId;
    const joining = { memberId, memberEpoch, instanceId, reported, isNew, isClassic: false };
    const before = this.#membership.getOrCreateMember(group, joining, records);
    const after = updatedMember(before, client, request);
    const progress: ConsumerMemberUpdate = { group, before, after, records };
    const namesChanged = this.recordSubscription(progress);
    const regexChange = this.#regexes.update(progress, client.mayDescribe);
    const hasChanged = namesChanged || regexChange !== 'none';
    const epoch = this.maybeBumpGroupEpoch(progress, namesChanged || regexChange === 'resolved');
    const target = this.maybeUpdateTargetAssignment(progress, epoch);
    const member = this.reconcile(progress, target, hasChanged, reported);
    this.#membership.scheduleSessionTimeout(groupId, memberId);
    const isFull =
      request.rebalanceTimeoutMs !== -1 &&
      (request.subscribedTopicNames !== null || request.subscribedTopicRegex !== null) &&
      reported !== null;
    const includesAssignment = isNew || isFull || !areOwnedPartitionsEqual(before.assigned, member.assigned);
    const { heartbeatIntervalMs } = resolveConsumerGroupSettings(this.#context.config, this.#context.image(), groupId);
    return {
      records,
      response: {
        memberId,
        memberEpoch: member.memberEpoch,
        heartbeatIntervalMs,
        assignment: includesAssignment ? { topicPartitions: toResponseAssignment(member.assigned) } : null,
      },
    };
  }

  // ── steps that are also used when a classic member joins a consumer group ──

  /**
   * Adds a member metadata record if the member is new or its metadata changed. Returns true if the subscribed topic
   * names changed.
   */
  recordSubscription({ group, before, after, records }: ConsumerMemberUpdate): boolean {
    if (group.members.has(after.memberId) && isSameMemberMetadata(before, after)) return false;
    records.push(memberMetadataRecord(group.groupId, after));
    return !areNamesEqual(before.subscribedTopicNames, after.subscribedTopicNames);
  }

  /**
   * Adds a record that bumps the group epoch if `isDue` is set, or if a metadata refresh finds that the subscribed
   * topics have changed. Returns the resulting epoch.
   */
  maybeBumpGroupEpoch({ group, before, after, records }: ConsumerMemberUpdate, isDue: boolean): number {
    const { clock } = this.#context;
    if (!isDue && clock.wallMs() < group.metadataRefreshAtMs) return group.epoch;
    const subscription = computeGroupSubscription(membersAfterChanges(group, [{ before, after }]), group.regexes);
    const hash = this.#hashes.of(subscription.topicNames, this.#context.image());
    const hasNewEpoch = isDue || hash !== group.metadataHash;
    if (hasNewEpoch) {
      const reason = isDue
        ? `member ${after.memberId} joined or changed its subscription`
        : 'the subscribed topics changed';
      records.push(this.#membership.bumpEpochRecord(group, hash, reason));
    }
    // Schedule the next check of the subscribed topics. The deadline is not persisted, because losing it only causes an
    // extra check.
    group.metadataRefreshAtMs = clock.wallMs() + metadataRefreshIntervalMs;
    if (group.hasSubscriptionMetadata) records.push(subscriptionMetadataTombstone(group.groupId));
    return hasNewEpoch ? group.epoch + 1 : group.epoch;
  }

  /**
   * Whether to compute a new target assignment now: `epoch` is ahead of the current assignment, and the assignment
   * interval has passed.
   */
  isTargetDue(group: ConsumerGroup, epoch: number): boolean {
    if (epoch <= group.assignmentEpoch) return false;
    const { config, clock, image } = this.#context;
    const { assignmentIntervalMs } = resolveConsumerGroupSettings(config, image(), group.groupId);
    const isTooSoon = assignmentIntervalMs > 0 && clock.wallMs() < group.assignmentTimestampMs + assignmentIntervalMs;
    return group.assignmentTimestampMs === 0 || !isTooSoon;
  }

  /** Returns the member's target assignment, after computing a new one for the group if it is due. */
  maybeUpdateTargetAssignment({ group, before, after, records }: ConsumerMemberUpdate, epoch: number): Target {
    const last: Target = { epoch: group.assignmentEpoch, partitions: group.targetFor(after) };
    if (!this.isTargetDue(group, epoch)) return last;
    const { config, clock } = this.#context;
    const image: MetadataImage = this.#context.image();
    const nowMs = clock.wallMs();
    const members = membersAfterChanges(group, [{ before, after }]);
    const { isHomogeneous } = computeGroupSubscription(members, group.regexes);
    const [fallback] = config.groupConsumerAssignors;
    assert(fallback !== undefined, 'at least one assignor must be configured');
    const assignorName = choosePreferredAssignor(members, fallback);
    const computed = computeTargetAssignment({ group, members, isHomogeneous, epoch, assignorName, image, nowMs });
    records.push(...computed.records);
    return { epoch, partitions: computed.targets.get(after.memberId) ?? emptyTargetAssignment };
  }

  /** Moves the member one step towards its target assignment and returns the updated member. */
  reconcile(
    { group, after, records }: ConsumerMemberUpdate,
    target: Target,
    hasSubscriptionChanged: boolean,
    reported: MemberReportedPartitions,
  ): ConsumerGroupMember {
    const { groupId } = group;
    if (!hasSubscriptionChanged && isReconciledToEpoch(after, target.epoch)) return after;
    const member = reconcileMemberAssignment({
      member: after,
      targetEpoch: target.epoch,
      target: target.partitions,
      subscribedTopicIds: resolveTopicIds(memberSubscribedTopics(after, group.regexes), this.#context.image()),
      hasSubscriptionChanged,
      isOwned: (topicId, partition) => group.isOwned(topicId, partition),
      reported,
    });
    if (isSameAssignmentState(member, after)) return after;
    records.push(currentAssignmentRecord(groupId, member));
    if (member.classic === null) {
      if (member.state === 'unrevoked') this.#membership.scheduleRebalanceTimeout(groupId, member);
      else this.#membership.cancelRebalanceTimeout(groupId, member.memberId);
    }
    return member;
  }
}

function isSameAssignmentState(a: ConsumerGroupMember, b: ConsumerGroupMember): boolean {
  return (
    a === b ||
    (a.memberEpoch === b.memberEpoch &&
      a.previousMemberEpoch === b.previousMemberEpoch &&
      a.state === b.state &&
      areOwnedPartitionsEqual(a.assigned, b.assigned) &&
      areOwnedPartitionsEqual(a.pendingRevocation, b.pendingRevocation))
  );
}

function updatedMember(
  member: ConsumerGroupMember,
  { clientId, clientHost }: ClientIdentity,
  request: ConsumerGroupHeartbeatRequest,
): ConsumerGroupMember {
  const { subscribedTopicNames: names } = request;
  return {
    ...member,
    instanceId: request.instanceId ?? member.instanceId,
    rackId: request.rackId ?? member.rackId,
    rebalanceTimeoutMs: request.rebalanceTimeoutMs === -1 ? member.rebalanceTimeoutMs : request.rebalanceTimeoutMs,
    serverAssignor: request.serverAssignor ?? member.serverAssignor,
    subscribedTopicNames: names === null ? member.subscribedTopicNames : sortedUniqueNames(names),
    subscribedTopicRegex: request.subscribedTopicRegex ?? member.subscribedTopicRegex,
    clientId,
    clientHost,
    classic: null,
  };
}

function toResponseAssignment(assigned: PartitionAssignmentEpochs): { topicId: string; partitions: number[] }[] {
  return [...assigned].map(([topicId, partitions]) => ({
    topicId,
    partitions: [...partitions.keys()].sort((a, b) => a - b),
  }));
}
