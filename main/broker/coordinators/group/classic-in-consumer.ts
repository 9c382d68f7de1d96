// Serves classic-protocol members of a consumer group during a migration (KIP-848). JoinGroup, SyncGroup, Heartbeat and
// LeaveGroup are translated to member epochs and assignments. Such a member's generation id is its member epoch.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { HeartbeatRequest } from '../../../wire/protocol/messages/heartbeat.ts';
import type { JoinGroupRequest, JoinGroupResponse } from '../../../wire/protocol/messages/join-group.ts';
import type { LeaveGroupRequest, LeaveGroupResponse } from '../../../wire/protocol/messages/leave-group.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import type { SyncGroupRequest, SyncGroupResponse } from '../../../wire/protocol/messages/sync-group.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { randomUuid } from '../../../wire/protocol/uuid.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import { consumerProtocolType } from './classic-group.ts';
import { type JoinGroupResponseCallback, copyProtocols, type MemberProtocol } from './classic-group-member.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { type ConsumerGroupMember, sortedUniqueNames } from './consumer-group-member.ts';
import type { ConsumerHeartbeatHandler } from './consumer-heartbeat.ts';
import type { ConsumerMemberUpdate } from './consumer-member-update.ts';
import { type ConsumerMembership, requireStaticMember, throwIfInstanceFenced } from './consumer-membership.ts';
import type { ClientIdentity, GroupContext } from './group-context.ts';
import { type GroupMigration, parseClassicSubscription, readEmbeddedProtocolVersion } from './group-migration.ts';
import { type GroupCoordinatorResult, noOpResult } from './group-records.ts';
import type { MemberReportedPartitions } from './reconciliation.ts';
import type { RegexSubscriptions } from './regex-subscriptions.ts';

const knownMemberIdVersionMin = 4;

type Dependencies = {
  readonly membership: ConsumerMembership;
  readonly migration: GroupMigration;
  readonly heartbeat: ConsumerHeartbeatHandler;
  readonly regexes: RegexSubscriptions;
};

export class ClassicMemberAdapter {
  readonly #context: GroupContext;
  readonly #parts: Dependencies;

  constructor(context: GroupContext, parts: Dependencies) {
    this.#context = context;
    this.#parts = parts;
  }

  // ── JoinGroup ──

  join(
    group: ConsumerGroup,
    client: ClientIdentity,
    request: JoinGroupRequest,
    reply: JoinGroupResponseCallback,
  ): GroupCoordinatorResult<null> {
    const { membership, heartbeat, regexes } = this.#parts;
    const { groupConsumerMigrationPolicy: policy } = this.#context.config;
    if (!policy.upgrades && !policy.downgrades) throw new CoordinatorError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    const { groupInstanceId: instanceId } = request;
    const protocols = copyProtocols(request.protocols);
    const isNew = request.memberId === '';
    const memberId = isNew ? randomUuid(this.#context.random) : request.memberId;
    membership.throwIfGroupFull(group, memberId);
    const names = protocols.map(({ name }) => name);
    if (!group.supportsClassicProtocols(request.protocolType, names)) {
      throw new CoordinatorError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }
    if (isNew && instanceId === null && client.apiVersion >= knownMemberIdVersionMin) {
      reply({ memberId, errorCode: ErrorCode.MEMBER_ID_REQUIRED });
      return noOpResult;
    }
    const subscription = parseClassicSubscription(protocols[0]?.metadata ?? Buffer.alloc(0));
    if (subscription === null) throw new CoordinatorError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    const records: GroupCoordinatorRecord[] = [];
    const holder = group.staticMember(instanceId);
    const joining = {
      memberId,
      memberEpoch: -1,
      instanceId,
      reported: [],
      // `isNew` allows `getOrCreateMember` to create the member. A dynamic member can always be created. A static
      // member can be created only if it sent an empty member id.
      isNew: instanceId === null || isNew,
      isClassic: true,
    };
    const before = membership.getOrCreateMember(group, joining, records);
    const after: ConsumerGroupMember = {
      ...before,
      instanceId: instanceId ?? before.instanceId,
      rackId: subscription.rackId ?? before.rackId,
      rebalanceTimeoutMs: request.rebalanceTimeoutMs,
      subscribedTopicNames: sortedUniqueNames(subscription.topics),
      subscribedTopicRegex: '',
      clientId: client.clientId,
      clientHost: client.clientHost,
      classic: { sessionTimeoutMs: request.sessionTimeoutMs, supportedProtocols: protocols },
    };
    const progress: ConsumerMemberUpdate = { group, before, after, records };
    const namesChanged = heartbeat.recordSubscription(progress);
    const hasChanged = regexes.update(progress, client.mayDescribe) !== 'none' || namesChanged;
    const epoch = heartbeat.maybeBumpGroupEpoch(progress, hasChanged);
    const reported = this.#toReportedPartitions(subscription.ownedPartitions);
    if (holder !== null && this.#parts.migration.mayDowngradeOnReplace(group, holder)) {
      return this.#downgrade(progress, holder, hasChanged, reported, protocols, reply);
    }
    const target = heartbeat.maybeUpdateTargetAssignment(progress, epoch);
    const member = heartbeat.reconcile(progress, target, hasChanged, reported);
    const { groupId } = group;
    return {
      records,
      response: null,
      onSettled: (errorCode) => {
        if (errorCode !== ErrorCode.NONE) return;
        membership.cancelJoinTimeout(groupId, memberId);
        membership.scheduleSessionTimeout(groupId, memberId, request.sessionTimeoutMs);
        membership.scheduleSyncTimeout(groupId, memberId, request.rebalanceTimeoutMs);
        reply(joinResponse(memberId, member.memberEpoch, protocols));
      },
    };
  }

  /**
   * Downgrades the group, because the joining classic member replaces the last member that used the consumer protocol.
   */
  #downgrade(
    progress: ConsumerMemberUpdate,
    holder: ConsumerGroupMember,
    hasChanged: boolean,
    reported: MemberReportedPartitions,
    protocols: readonly MemberProtocol[],
    reply: JoinGroupResponseCallback,
  ): GroupCoordinatorResult<null> {
    const { migration, heartbeat } = this.#parts;
    const { group, after, records } = progress;
    const last = { epoch: group.assignmentEpoch, partitions: group.targetFor(after) };
    const member = hasChanged ? after : heartbeat.reconcile(progress, last, false, reported);
    const decision = migration.downgradeOnReplace(group, holder, member, hasChanged, records);
    return {
      ...decision,
      onSettled: (errorCode) => {
        if (errorCode === ErrorCode.NONE) reply(joinResponse(member.memberId, member.memberEpoch, protocols));
      },
    };
  }

  #toReportedPartitions(
    owned: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  ): MemberReportedPartitions {
    const { byName } = this.#context.image().topics;
    return owned.flatMap(({ topic, partitions }) => {
      const topicId = byName.get(topic)?.id;
      return topicId === undefined ? [] : [{ topicId, partitions }];
    });
  }

  // ── SyncGroup ──

  sync(group: ConsumerGroup, request: SyncGroupRequest): GroupCoordinatorResult<Encodable<SyncGroupResponse>> {
    const { membership, migration } = this.#parts;
    const { groupId, memberId, generationId, groupInstanceId, protocolType, protocolName } = request;
    const { member, classic } = this.#member(group, memberId, groupInstanceId);
    if (member.memberEpoch !== generationId) throw new CoordinatorError(ErrorCode.ILLEGAL_GENERATION);
    const [first] = classic.supportedProtocols;
    const isOtherType = protocolType !== null && protocolType !== consumerProtocolType;
    if (isOtherType || (protocolName !== null && protocolName !== first?.name)) {
      throw new CoordinatorError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }
    // Make the member rejoin if a newer target assignment exists, unless the member is still revoking partitions. A
    // newer group epoch is not enough, because the group epoch can increase before the new target assignment is
    // computed.
    if (group.assignmentEpoch > member.memberEpoch && member.state !== 'unrevoked') {
      membership.scheduleJoinTimeoutIfAbsent(groupId, member);
      throw new CoordinatorError(ErrorCode.REBALANCE_IN_PROGRESS);
    }
    const version = readEmbeddedProtocolVersion(first?.metadata ?? null);
    const owned = [...member.assigned].map(([topicId, partitions]) => [topicId, partitions.keys()] as const);
    return {
      records: [],
      response: { protocolType, protocolName, assignment: migration.writeAssignment(owned, version) },
      onSettled: (errorCode) => {
        if (errorCode !== ErrorCode.NONE) return;
        membership.cancelSyncTimeout(groupId, memberId);
        membership.scheduleSessionTimeout(groupId, memberId, classic.sessionTimeoutMs);
      },
    };
  }

  #member(group: ConsumerGroup, memberId: string, instanceId: string | null) {
    let member: ConsumerGroupMember;
    if (instanceId === null) member = group.member(memberId);
    else {
      member = requireStaticMember(group.staticMember(instanceId), instanceId);
      throwIfInstanceFenced(member, memberId, instanceId);
    }
    const { classic } = member;
    if (classic === null) throw new CoordinatorError(ErrorCode.UNKNOWN_MEMBER_ID);
    return { member, classic };
  }

  // ── Heartbeat ──

  heartbeat(group: ConsumerGroup, request: HeartbeatRequest): GroupCoordinatorResult<{ readonly errorCode: number }> {
    const { membership, heartbeat } = this.#parts;
    const { groupId, memberId, generationId, groupInstanceId } = request;
    const { member, classic } = this.#member(group, memberId, groupInstanceId);
    if (member.memberEpoch !== generationId) throw new CoordinatorError(ErrorCode.ILLEGAL_GENERATION);
    membership.scheduleSessionTimeout(groupId, memberId, classic.sessionTimeoutMs);
    // A classic Heartbeat never recomputes the target assignment, but a JoinGroup does. If a new target is due and all
    // members use the classic protocol, make this member rejoin to trigger the computation. Kafka does not force this
    // rejoin.
    const needsJoinForTarget =
      group.classicMemberCount === group.memberCount && heartbeat.isTargetDue(group, group.epoch);
    // The member must rejoin to pick up a new assignment, to revoke partitions, or to receive partitions that were
    // released.
    const mustRejoin =
      needsJoinForTarget ||
      member.memberEpoch < group.assignmentEpoch ||
      member.state === 'unrevoked' ||
      (member.state === 'unreleased' && !group.isWaitingForOthers(member));
    if (mustRejoin) membership.scheduleJoinTimeoutIfAbsent(groupId, member);
    return { records: [], response: { errorCode: mustRejoin ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE } };
  }

  // ── LeaveGroup ──

  leave(
    group: ConsumerGroup,
    members: LeaveGroupRequest['members'],
  ): GroupCoordinatorResult<Encodable<LeaveGroupResponse>> {
    const leaving: ConsumerGroupMember[] = [];
    const results = members.map(({ memberId, groupInstanceId }) => {
      try {
        leaving.push(findLeavingMember(group, memberId, groupInstanceId));
        return { memberId, groupInstanceId, errorCode: ErrorCode.NONE as number };
      } catch (error) {
        if (!(error instanceof CoordinatorError)) throw error;
        return { memberId, groupInstanceId, errorCode: error.code };
      }
    });
    const removal = this.#parts.membership.fence(group, leaving, 'left the group');
    return { ...removal, response: { errorCode: ErrorCode.NONE, members: results } };
  }
}

/**
 * Finds the member to remove, which may use either protocol. Admin tools also send LeaveGroup, and may identify a
 * static member by its instance id alone.
 */
function findLeavingMember(group: ConsumerGroup, memberId: string, instanceId: string | null): ConsumerGroupMember {
  if (instanceId === null) return group.member(memberId);
  const member = requireStaticMember(group.staticMember(instanceId), instanceId);
  if (memberId !== '') throwIfInstanceFenced(member, memberId, instanceId);
  return member;
}

function joinResponse(
  memberId: string,
  generationId: number,
  protocols: readonly MemberProtocol[],
): Encodable<JoinGroupResponse> {
  const protocolName = protocols[0]?.name ?? '';
  return { memberId, generationId, protocolType: consumerProtocolType, protocolName };
}
