// SyncGroup, Heartbeat and LeaveGroup for classic groups. Requests for a consumer group are passed on to
// classic-in-consumer.ts.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { HeartbeatRequest } from '../../../wire/protocol/messages/heartbeat.ts';
import type { LeaveGroupRequest, LeaveGroupResponse } from '../../../wire/protocol/messages/leave-group.ts';
import type { SyncGroupRequest } from '../../../wire/protocol/messages/sync-group.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { CoordinatorError, toCoordinatorErrorCode } from '../runtime/coordinator-error.ts';
import type { ClassicGroup } from './classic-group.ts';
import type { ClassicMemberAdapter } from './classic-in-consumer.ts';
import { noAssignment, type SyncGroupResponseCallback } from './classic-group-member.ts';
import type { GroupContext } from './group-context.ts';
import { type GroupCoordinatorResult, groupMetadataRecord, noOpResult } from './group-records.ts';
import type { ClassicRebalancer } from './group-rebalance.ts';

type LeaveMembers = LeaveGroupRequest['members'];

export class ClassicMembership {
  readonly #context: GroupContext;
  readonly #rebalance: ClassicRebalancer;
  readonly #classicMemberAdapter: ClassicMemberAdapter;

  constructor(context: GroupContext, rebalance: ClassicRebalancer, inConsumer: ClassicMemberAdapter) {
    this.#context = context;
    this.#rebalance = rebalance;
    this.#classicMemberAdapter = inConsumer;
  }

  // ── SyncGroup ──

  sync(request: SyncGroupRequest, reply: SyncGroupResponseCallback): GroupCoordinatorResult<null> {
    const consumerGroup = this.#context.groups.consumer(request.groupId);
    if (consumerGroup !== null) {
      const { response, onSettled, ...decision } = this.#classicMemberAdapter.sync(consumerGroup, request);
      return {
        ...decision,
        response: null,
        onSettled: (errorCode) => {
          onSettled?.(errorCode);
          if (errorCode === ErrorCode.NONE) reply(response);
        },
      };
    }
    const group = this.#context.groups.classic(request.groupId);
    if (group === null || group.isEmpty) {
      reply({ errorCode: ErrorCode.UNKNOWN_MEMBER_ID });
      return noOpResult;
    }
    const errorCode = syncError(group, request);
    if (errorCode !== ErrorCode.NONE) {
      reply({ errorCode });
      return noOpResult;
    }
    const { memberId } = request;
    const member = group.member(memberId);
    if (group.state === 'Stable') {
      this.#rebalance.onMemberSynced(group, memberId);
      const { protocolType, protocolName } = group;
      reply({ errorCode, protocolType, protocolName, assignment: member.assignment });
      return noOpResult;
    }
    group.awaitSync(member, reply);
    this.#rebalance.onMemberSynced(group, memberId);
    return group.isLeader(memberId) ? this.#storeAssignments(group, request) : noOpResult;
  }

  #storeAssignments(group: ClassicGroup, request: SyncGroupRequest): GroupCoordinatorResult<null> {
    const { generationId, memberId } = request;
    const assignments = new Map<string, Buffer>();
    // Members that the leader omitted get an empty assignment. Copy the buffers, because they are views into the
    // request frame.
    for (const id of group.members.keys()) assignments.set(id, noAssignment);
    for (const { memberId: id, assignment } of request.assignments) assignments.set(id, Buffer.from(assignment));
    return {
      records: [groupMetadataRecord(group, assignments)],
      response: null,
      isReplayed: false,
      onSettled: (errorCode) => {
        // Another rebalance may have started while the assignments were being written. They are obsolete in that case.
        if (group.state !== 'CompletingRebalance' || group.generationId !== generationId) return;
        if (errorCode === ErrorCode.NONE) this.#rebalance.stabilize(group, assignments);
        else this.#rebalance.onAssignmentFailed(group, toCoordinatorErrorCode(errorCode), memberId);
      },
    };
  }

  // ── Heartbeat ──

  heartbeat(request: HeartbeatRequest): GroupCoordinatorResult<{ readonly errorCode: number }> {
    const consumerGroup = this.#context.groups.consumer(request.groupId);
    if (consumerGroup !== null) return this.#classicMemberAdapter.heartbeat(consumerGroup, request);
    const group = this.#context.groups.classic(request.groupId);
    if (group === null) throw new CoordinatorError(ErrorCode.UNKNOWN_MEMBER_ID);
    if (group.state === 'Dead') throw new CoordinatorError(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    group.validateMember(request.memberId, request.groupInstanceId);
    if (request.generationId !== group.generationId) throw new CoordinatorError(ErrorCode.ILLEGAL_GENERATION);
    this.#rebalance.scheduleSessionTimeout(group, group.member(request.memberId));
    const isRebalancing = group.state === 'PreparingRebalance';
    return {
      records: [],
      response: { errorCode: isRebalancing ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE },
    };
  }

  // ── LeaveGroup ──

  /**
   * Handles LeaveGroup. The caller passes `members` as a list even for old request versions, which name a single
   * member.
   */
  leave(groupId: string, members: LeaveMembers): GroupCoordinatorResult<Encodable<LeaveGroupResponse>> {
    const consumerGroup = this.#context.groups.consumer(groupId);
    if (consumerGroup !== null) return this.#classicMemberAdapter.leave(consumerGroup, members);
    const group = this.#context.groups.classic(groupId);
    if (group === null) throw new CoordinatorError(ErrorCode.UNKNOWN_MEMBER_ID);
    if (group.state === 'Dead') throw new CoordinatorError(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    const results = members.map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      errorCode: this.#leaveOne(group, member),
    }));
    const removedMemberIds = results
      .filter(({ errorCode }) => errorCode === ErrorCode.NONE)
      .map(({ memberId }) => memberId);
    const { records, isReplayed } =
      removedMemberIds.length === 0 ? noOpResult : this.#afterLeave(group, removedMemberIds);
    return { records, isReplayed: isReplayed ?? true, response: { errorCode: ErrorCode.NONE, members: results } };
  }

  #afterLeave(group: ClassicGroup, removedMemberIds: readonly string[]): GroupCoordinatorResult<null> {
    const reason = `explicit \`LeaveGroup\` request for (${removedMemberIds.join(', ')}) members.`;
    switch (group.state) {
      case 'Stable':
      case 'CompletingRebalance':
        return this.#rebalance.prepareOrComplete(group, reason);
      case 'PreparingRebalance':
        return this.#rebalance.completeIfAllJoined(group);
      case 'Empty':
      case 'Dead':
        return noOpResult;
    }
  }

  #leaveOne(group: ClassicGroup, { memberId, groupInstanceId, reason }: LeaveMembers[number]): number {
    const removalReason = `left the group: ${reason === null || reason === '' ? 'not provided' : reason}`;
    if (memberId === '') {
      // An administrator may remove a static member by its instance id alone.
      const current = groupInstanceId === null ? null : group.staticMemberId(groupInstanceId);
      if (current === null) return ErrorCode.UNKNOWN_MEMBER_ID;
      this.#rebalance.removeMember(group, group.member(current), removalReason);
      return ErrorCode.NONE;
    }
    if (group.isPendingMember(memberId)) {
      group.remove(memberId);
      this.#rebalance.endSession(group, memberId);
      return ErrorCode.NONE;
    }
    try {
      group.validateMember(memberId, groupInstanceId);
    } catch (error) {
      if (error instanceof CoordinatorError) return error.code;
      throw error;
    }
    this.#rebalance.removeMember(group, group.member(memberId), removalReason);
    return ErrorCode.NONE;
  }
}

function syncError(group: ClassicGroup, request: SyncGroupRequest): number {
  if (group.state === 'Dead') return ErrorCode.COORDINATOR_NOT_AVAILABLE;
  try {
    group.validateMember(request.memberId, request.groupInstanceId);
  } catch (error) {
    if (error instanceof CoordinatorError) return error.code;
    throw error;
  }
  if (request.generationId !== group.generationId) return ErrorCode.ILLEGAL_GENERATION;
  if (differs(request.protocolType, group.protocolType) || differs(request.protocolName, group.protocolName)) {
    return ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
  }
  return group.state === 'PreparingRebalance' ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE;
}

/** Whether a protocol type or name in a request conflicts with the group's. A null on either side is not a conflict. */
function differs(requested: string | null, present: string | null): boolean {
  return requested !== null && present !== null && requested !== present;
}
