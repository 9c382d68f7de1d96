// JoinGroup for classic groups. Covers new and rejoining members, static membership (KIP-345), MEMBER_ID_REQUIRED
// (KIP-394), join reasons (KIP-800) and static leaders that skip assignment (KIP-814). The response is passed to
// `reply`, possibly much later, for example when the join phase completes.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { JoinGroupRequest } from '../../../wire/protocol/messages/join-group.ts';
import { toCoordinatorErrorCode } from '../runtime/coordinator-error.ts';
import { ClassicGroup } from './classic-group.ts';
import type { ClassicMemberAdapter } from './classic-in-consumer.ts';
import { ConsumerGroup } from './consumer-group.ts';
import {
  ClassicGroupMember,
  type JoinGroupResponseCallback,
  copyProtocols,
  type MemberProtocol,
} from './classic-group-member.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import type { ClientIdentity, GroupContext } from './group-context.ts';
import { emptyGroupRecord, type GroupCoordinatorResult, groupMetadataRecord, noOpResult } from './group-records.ts';
import type { ClassicRebalancer } from './group-rebalance.ts';
import { newMemberId } from './member-id.ts';

/**
 * The time limit for a new member's first JoinGroup. Without it, members whose clients have died would accumulate
 * during a long rebalance.
 */
const newMemberJoinTimeoutMs = 5 * 60_000;
const knownMemberIdVersionMin = 4;
const skipAssignmentVersionMin = 9;

type Join = {
  readonly client: ClientIdentity;
  readonly request: JoinGroupRequest;
  /** The assignment protocols, copied out of the JoinGroup request. */
  readonly protocols: readonly MemberProtocol[];
  readonly reply: JoinGroupResponseCallback;
};

export class ClassicJoinHandler {
  readonly #context: GroupContext;
  readonly #rebalance: ClassicRebalancer;
  readonly #classicMemberAdapter: ClassicMemberAdapter;

  constructor(context: GroupContext, rebalance: ClassicRebalancer, inConsumer: ClassicMemberAdapter) {
    this.#context = context;
    this.#rebalance = rebalance;
    this.#classicMemberAdapter = inConsumer;
  }

  join(
    client: ClientIdentity,
    request: JoinGroupRequest,
    reply: JoinGroupResponseCallback,
  ): GroupCoordinatorResult<null> {
    const { groups, clock, nextOffset, changed } = this.#context;
    const { groupId, memberId } = request;
    const known = groups.get(groupId);
    if (known instanceof ConsumerGroup && !known.isEmpty)
      return this.#classicMemberAdapter.join(known, client, request, reply);
    // Reject the join if the id belongs to a share group, or to a streams group that has members. An empty streams
    // group can be replaced by a classic group, which is the offline migration of KIP-1071.
    if (known !== null && (known.type === 'share' || (known.type === 'streams' && !known.isEmpty))) {
      reply({ memberId, errorCode: ErrorCode.INCONSISTENT_GROUP_PROTOCOL });
      return noOpResult;
    }
    const join: Join = { client, request, protocols: copyProtocols(request.protocols), reply };
    if (known !== null && known.type === 'classic') return this.#joinGroup(join, known);
    if (memberId !== '') {
      reply({ memberId, errorCode: ErrorCode.UNKNOWN_MEMBER_ID });
      return noOpResult;
    }
    const group = new ClassicGroup(groupId, clock.wallMs());
    groups.put(group, nextOffset());
    this.#joinGroup(join, group);
    changed(groupId);
    // Persist the new group immediately. If it replaces an empty consumer or streams group with the same id, write that
    // group's tombstones first. If the write fails, the new group is removed and pending joins get an error.
    const tombstones = known === null ? [] : known.tombstones();
    return { records: [...tombstones, emptyGroupRecord(group)], response: null, isReplayed: false };
  }

  #joinGroup(join: Join, group: ClassicGroup): GroupCoordinatorResult<null> {
    const { request, protocols, reply } = join;
    const { memberId } = request;
    if (!this.#accepts(group, memberId)) {
      group.remove(memberId);
      reply({ memberId: '', errorCode: ErrorCode.GROUP_MAX_SIZE_REACHED });
      return noOpResult;
    }
    if (group.state === 'Dead') return rejectJoin(join, ErrorCode.COORDINATOR_NOT_AVAILABLE);
    if (!group.supportsProtocols(request.protocolType, protocols)) {
      return rejectJoin(join, ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }
    return memberId === '' ? this.#joinNew(join, group) : this.#joinWithMemberId(join, group);
  }

  #accepts(group: ClassicGroup, memberId: string): boolean {
    const { groupMaxSize } = this.#context.config;
    switch (group.state) {
      case 'Empty':
      case 'Dead':
        return true;
      case 'PreparingRebalance':
        // While members are rejoining, only those that have already rejoined count towards `group.max.size`. If the
        // limit was lowered, the last members to rejoin are rejected, which shrinks the group.
        return group.members.get(memberId)?.isAwaitingJoin === true || group.awaitingJoinCount < groupMaxSize;
      case 'CompletingRebalance':
      case 'Stable':
        return group.members.has(memberId) || group.memberCount < groupMaxSize;
    }
  }

  // ── JoinGroup without a member id ──

  #joinNew(join: Join, group: ClassicGroup): GroupCoordinatorResult<null> {
    const { client, request, reply } = join;
    const { groupInstanceId } = request;
    const memberId = newMemberId(groupInstanceId ?? client.clientId, this.#context.random);
    if (groupInstanceId !== null) {
      const oldMemberId = group.staticMemberId(groupInstanceId);
      return oldMemberId === null
        ? this.#addMember(join, group, memberId)
        : this.#replaceStatic(join, group, groupInstanceId, oldMemberId, memberId);
    }
    if (client.apiVersion < knownMemberIdVersionMin) return this.#addMember(join, group, memberId);
    group.addPendingMember(memberId);
    this.#rebalance.schedulePendingMemberTimeout(group, memberId, request.sessionTimeoutMs);
    reply({ memberId, errorCode: ErrorCode.MEMBER_ID_REQUIRED });
    return noOpResult;
  }

  #addMember(
    { client, request, protocols, reply }: Join,
    group: ClassicGroup,
    memberId: string,
  ): GroupCoordinatorResult<null> {
    const member = new ClassicGroupMember({
      memberId,
      groupInstanceId: request.groupInstanceId,
      clientId: client.clientId,
      clientHost: client.clientHost,
      rebalanceTimeoutMs: request.rebalanceTimeoutMs,
      sessionTimeoutMs: request.sessionTimeoutMs,
      protocolType: request.protocolType,
      protocols,
    });
    member.isNew = true;
    if (group.state === 'PreparingRebalance' && group.previousState === 'Empty') group.newMemberAdded = true;
    group.add(member, reply);
    this.#context.ownership.onMemberJoined(group, member);
    this.#context.changed(group.groupId);
    this.#rebalance.scheduleSessionTimeout(group, member, newMemberJoinTimeoutMs);
    const withInstance = `with group instance id ${request.groupInstanceId ?? 'null'}`;
    return this.#rebalance.prepareOrComplete(
      group,
      `Adding new member ${memberId} ${withInstance}; client reason: ${reasonOf(request)}`,
    );
  }

  // ── JoinGroup with a member id ──

  #joinWithMemberId(join: Join, group: ClassicGroup): GroupCoordinatorResult<null> {
    const { request, protocols, reply } = join;
    const { memberId, groupInstanceId } = request;
    if (group.isPendingMember(memberId)) {
      // This member id was issued with MEMBER_ID_REQUIRED, which only dynamic members receive. A request that also has
      // a group instance id is therefore invalid.
      if (groupInstanceId !== null) return rejectJoin(join, ErrorCode.UNKNOWN_SERVER_ERROR);
      return this.#addMember(join, group, memberId);
    }
    try {
      group.validateMember(memberId, groupInstanceId);
    } catch (error) {
      if (!(error instanceof CoordinatorError)) throw error;
      reply({ memberId, errorCode: error.code, protocolName: null });
      return noOpResult;
    }
    const member = group.member(memberId);
    switch (group.state) {
      case 'PreparingRebalance':
        return this.#update(join, group, member, `Member ${memberId} is joining group during PreparingRebalance`);
      case 'CompletingRebalance':
        if (!member.matches(protocols)) {
          return this.#update(
            join,
            group,
            member,
            `Updating metadata for member ${memberId} during CompletingRebalance`,
          );
        }
        // The member's metadata is unchanged, so it probably missed its JoinGroup response. Resend the response without
        // starting a rebalance.
        reply(this.#rebalance.joinResponse(group, memberId));
        return noOpResult;
      case 'Stable':
        // In a stable group, the leader triggers a rebalance by rejoining with its current member id, even if its
        // metadata is unchanged. The leader may have seen another change, such as new partitions.
        if (group.isLeader(memberId)) {
          return this.#update(join, group, member, `Leader ${memberId} re-joining group during Stable`);
        }
        if (!member.matches(protocols)) {
          return this.#update(join, group, member, `Updating metadata for member ${memberId} during Stable`);
        }
        reply(this.#rebalance.joinResponse(group, memberId));
        return noOpResult;
      case 'Empty':
      case 'Dead':
        reply({ memberId, errorCode: ErrorCode.UNKNOWN_MEMBER_ID });
        return noOpResult;
    }
  }

  #update(
    join: Join,
    group: ClassicGroup,
    member: ClassicGroupMember,
    rebalanceReason: string,
  ): GroupCoordinatorResult<null> {
    const { request, protocols, reply } = join;
    const { rebalanceTimeoutMs, sessionTimeoutMs } = request;
    group.update(member, { protocols, rebalanceTimeoutMs, sessionTimeoutMs }, reply);
    this.#context.ownership.onMemberRejoined(group, member);
    return this.#rebalance.prepareOrComplete(group, `${rebalanceReason}; client reason: ${reasonOf(request)}`);
  }

  // ── a static member rejoining with a new member id ──

  #replaceStatic(
    join: Join,
    group: ClassicGroup,
    groupInstanceId: string,
    oldMemberId: string,
    memberId: string,
  ): GroupCoordinatorResult<null> {
    const { request, protocols, reply } = join;
    const leaderBefore = group.leaderId;
    const member = group.replaceStaticMember(groupInstanceId, oldMemberId, memberId);
    this.#context.ownership.onMemberJoined(group, member, oldMemberId);
    this.#rebalance.endSession(group, oldMemberId);
    this.#rebalance.scheduleSessionTimeout(group, member);
    this.#context.changed(group.groupId);
    const before = {
      protocols: member.protocols,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      sessionTimeoutMs: member.sessionTimeoutMs,
    };
    const { rebalanceTimeoutMs, sessionTimeoutMs } = request;
    group.update(member, { protocols, rebalanceTimeoutMs, sessionTimeoutMs }, reply);
    const memberLabel = `static member ${memberId} with instance id ${groupInstanceId}`;
    switch (group.state) {
      case 'Stable': {
        if (group.selectProtocol() !== group.protocolName) {
          const rebalanceReason = `Group's selectedProtocol will change because ${memberLabel} joined with change of protocol`;
          return this.#rebalance.prepareOrComplete(group, `${rebalanceReason}; client reason: ${reasonOf(request)}`);
        }
        const assignments = new Map([...group.members.values()].map((each) => [each.memberId, each.assignment]));
        const undo = (): void => {
          group.update(member, before, null);
          const old = group.replaceStaticMember(groupInstanceId, memberId, oldMemberId);
          this.#rebalance.endSession(group, memberId);
          this.#rebalance.scheduleSessionTimeout(group, old);
        };
        return {
          records: [groupMetadataRecord(group, assignments)],
          response: null,
          isReplayed: false,
          onSettled: (errorCode) => this.#completeStaticReplacement(join, group, member, leaderBefore, errorCode, undo),
        };
      }
      case 'CompletingRebalance':
        // The static member has just received a new member id. Rebalance, because the group leader may already be
        // computing an assignment for the old id, which would leave the member without partitions.
        return this.#rebalance.prepare(
          group,
          `Updating metadata for ${memberLabel}; client reason: ${reasonOf(request)}`,
        );
      case 'PreparingRebalance':
        return this.#rebalance.completeIfAllJoined(group);
      case 'Empty':
      case 'Dead':
        throw new CoordinatorError(ErrorCode.UNKNOWN_SERVER_ERROR, `group ${group.groupId} is ${group.state}`);
    }
  }

  /**
   * Completes a static member's JoinGroup once the write of its new member id has finished. If the write failed, the
   * old member id is restored.
   */
  #completeStaticReplacement(
    { client, reply }: Join,
    group: ClassicGroup,
    member: ClassicGroupMember,
    leaderBefore: string | null,
    errorCode: number,
    undo: () => void,
  ): void {
    if (group.state === 'Dead') return;
    const { memberId } = member;
    const present = this.#rebalance.joinResponse(group, memberId);
    if (errorCode !== ErrorCode.NONE) {
      if (group.members.get(memberId) === member) undo();
      const leader = leaderBefore ?? '';
      reply({ ...present, errorCode: toCoordinatorErrorCode(errorCode), memberId: '', leader, members: [] });
      return;
    }
    if (group.state !== 'Stable') return;
    if (client.apiVersion >= skipAssignmentVersionMin) {
      // If the rejoining static member is the group leader, it gets the member list so that it can monitor the
      // subscribed topics. `skipAssignment` tells it not to compute a new assignment (KIP-814).
      group.respondToJoin(member, { ...present, skipAssignment: group.isLeader(memberId) });
    } else {
      // Before JoinGroup v9 there is no `skipAssignment`. A rejoining leader has just received a new member id, so
      // report its old id as the leader. It then acts as a follower and does not compute an assignment.
      group.respondToJoin(member, { ...present, leader: leaderBefore ?? '', members: [] });
    }
  }
}

function rejectJoin({ request, reply }: Join, errorCode: number): GroupCoordinatorResult<null> {
  reply({ memberId: request.memberId, errorCode });
  return noOpResult;
}

function reasonOf({ reason }: JoinGroupRequest): string {
  return reason === null || reason === '' ? 'not provided' : reason;
}
