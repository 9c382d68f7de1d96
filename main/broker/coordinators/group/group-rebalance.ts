// Rebalances of classic groups: waiting for members to rejoin and sync, and removing those that time out. The session,
// join and sync timers of classic groups are set here.

import { assert } from '../../../core/assert.ts';
import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';
import type { JoinGroupResponse } from '../../../wire/protocol/messages/join-group.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import type { ClassicGroup } from './classic-group.ts';
import { type ClassicGroupMember, noAssignment } from './classic-group-member.ts';
import type { GroupContext } from './group-context.ts';
import { type GroupCoordinatorResult, groupMetadataRecord, noOpResult } from './group-records.ts';
import { describeRemoval, type RemovalCause } from './removal-cause.ts';

type JoinMembers = NonNullable<Encodable<JoinGroupResponse>['members']>;

const noMembers: JoinMembers = [];

export class ClassicRebalancer {
  readonly #context: GroupContext;

  constructor(context: GroupContext) {
    this.#context = context;
  }

  // ── sessions ──

  /** Restarts the member's session timer. */
  scheduleSessionTimeout(group: ClassicGroup, member: ClassicGroupMember, timeoutMs = member.sessionTimeoutMs): void {
    const { groupId } = group;
    const { memberId } = member;
    this.#schedule(sessionKey(groupId, memberId), timeoutMs, () => this.#expireSession(groupId, memberId));
  }

  /**
   * Starts a timer that expires a member id issued with MEMBER_ID_REQUIRED, unless the client joins with it in time.
   */
  schedulePendingMemberTimeout(group: ClassicGroup, memberId: string, sessionTimeoutMs: number): void {
    const { groupId } = group;
    this.#schedule(sessionKey(groupId, memberId), sessionTimeoutMs, () => this.#expireSession(groupId, memberId));
  }

  endSession(group: ClassicGroup, memberId: string): void {
    this.#context.timers.cancel(sessionKey(group.groupId, memberId));
  }

  #expireSession(groupId: string, memberId: string): GroupCoordinatorResult<null> {
    const group = this.#context.groups.classic(groupId);
    if (group === null || group.state === 'Dead') return noOpResult;
    if (group.isPendingMember(memberId)) {
      group.remove(memberId);
      return group.state === 'PreparingRebalance' && group.hasAllMembersJoined ? this.completeJoin(group) : noOpResult;
    }
    const member = group.members.get(memberId);
    if (member === undefined || member.isExemptFromExpiry) return noOpResult;
    return this.evict(group, member, { expiredSessionMs: member.sessionTimeoutMs }, 'heartbeat expiration');
  }

  /** Removes a member that has failed, and starts or completes the rebalance. */
  evict(
    group: ClassicGroup,
    member: ClassicGroupMember,
    cause: RemovalCause,
    trigger: string,
  ): GroupCoordinatorResult<null> {
    this.removeMember(group, member, cause);
    if (group.state === 'Stable' || group.state === 'CompletingRebalance') {
      return this.prepareOrComplete(group, `removing member ${member.memberId} on ${trigger}`);
    }
    if (group.state === 'PreparingRebalance' && group.hasAllMembersJoined) return this.completeJoin(group);
    return noOpResult;
  }

  /** Returns the time until a silent member is removed by its session timeout or by the rebalance timeout. */
  remainingMs({ groupId }: ClassicGroup, member: ClassicGroupMember): number {
    // The session of a member that waits for a response starts again with that response.
    if (member.isAwaitingJoin || member.isAwaitingSync) return member.sessionTimeoutMs;
    const { timers } = this.#context;
    const sessionMs = timers.remainingMs(sessionKey(groupId, member.memberId)) ?? 0;
    return Math.min(sessionMs, timers.remainingMs(joinKey(groupId)) ?? Infinity);
  }

  /**
   * Removes a member. Its pending JoinGroup or SyncGroup fails with UNKNOWN_MEMBER_ID, so that it joins again as a new
   * member.
   */
  removeMember(group: ClassicGroup, member: ClassicGroupMember, cause: RemovalCause): void {
    this.endSession(group, member.memberId);
    group.respondToJoin(member, { memberId: '', errorCode: ErrorCode.UNKNOWN_MEMBER_ID });
    group.respondToSync(member, { errorCode: ErrorCode.UNKNOWN_MEMBER_ID });
    group.remove(member.memberId);
    const { groupId } = group;
    const removal = describeRemoval(cause);
    const entry = { kind: 'group.memberRemoved', groupId, memberId: member.memberId, ...removal } as const;
    group.lastEvent = this.#context.journal.record(entry, group.lastEvent);
    this.#context.ownership.onMemberRemoved(groupId, member.memberId);
    this.#context.changed(groupId);
  }

  // ── joining ──

  prepareOrComplete(group: ClassicGroup, reason: string): GroupCoordinatorResult<null> {
    return group.canRebalance ? this.prepare(group, reason) : this.completeIfAllJoined(group);
  }

  /** Completes the join phase if all members have rejoined. Does nothing during the initial rebalance delay. */
  completeIfAllJoined(group: ClassicGroup): GroupCoordinatorResult<null> {
    const isWaiting = group.state === 'PreparingRebalance' && group.previousState !== 'Empty';
    return isWaiting && group.hasAllMembersJoined ? this.completeJoin(group) : noOpResult;
  }

  prepare(group: ClassicGroup, reason: string): GroupCoordinatorResult<null> {
    const { config, clock, journal, timers, changed } = this.#context;
    const { groupId } = group;
    if (group.state === 'CompletingRebalance') this.resetAssignments(group, ErrorCode.REBALANCE_IN_PROGRESS);
    group.clearPendingSync();
    timers.cancel(syncKey(groupId));
    const isInitial = group.isEmpty;
    group.transitionTo('PreparingRebalance', clock.wallMs());
    const generation = group.generationId + 1;
    const entry = { kind: 'group.rebalancing', groupId, generation, reason } as const;
    group.lastEvent = journal.record(entry, group.lastEvent);
    changed(groupId);
    if (isInitial) {
      // The group was empty, so wait for `group.initial.rebalance.delay.ms`, because more members are probably starting
      // at the same time.
      const delayMs = config.groupInitialRebalanceDelayMs;
      this.#delayInitial(groupId, delayMs, Math.max(group.rebalanceTimeoutMs - delayMs, 0));
      return noOpResult;
    }
    if (group.hasAllMembersJoined) return this.completeJoin(group);
    this.#schedule(joinKey(groupId), group.rebalanceTimeoutMs, () => this.#onJoinTimeout(groupId));
    return noOpResult;
  }

  #delayInitial(groupId: string, delayMs: number, remainingMs: number): void {
    this.#schedule(joinKey(groupId), delayMs, () => {
      const group = this.#context.groups.classic(groupId);
      if (group === null) return noOpResult;
      if (!group.newMemberAdded || remainingMs === 0) return this.completeJoin(group);
      group.newMemberAdded = false;
      const nextDelayMs = Math.min(this.#context.config.groupInitialRebalanceDelayMs, remainingMs);
      this.#delayInitial(groupId, nextDelayMs, Math.max(remainingMs - delayMs, 0));
      return noOpResult;
    });
  }

  #onJoinTimeout(groupId: string): GroupCoordinatorResult<null> {
    const group = this.#context.groups.classic(groupId);
    return group === null ? noOpResult : this.completeJoin(group);
  }

  /**
   * Ends the join phase: removes the dynamic members that have not rejoined, and starts the next generation. If no
   * member has rejoined and static members remain, it extends the join phase instead of starting a generation.
   */
  completeJoin(group: ClassicGroup): GroupCoordinatorResult<null> {
    const { groupId } = group;
    this.#context.timers.cancel(joinKey(groupId));
    if (group.state === 'Dead') return noOpResult;
    for (const member of group.notYetRejoined()) {
      if (!member.isStatic) this.removeMember(group, member, 'did not rejoin within the rebalance timeout');
    }
    if (!group.electJoinedLeader() && group.memberCount > 0) {
      // No member has rejoined, and only static members remain in the group. Keep waiting until they rejoin or their
      // sessions expire.
      this.#schedule(joinKey(groupId), group.rebalanceTimeoutMs, () => this.#onJoinTimeout(groupId));
      return noOpResult;
    }
    group.initNextGeneration(this.#context.clock.wallMs());
    this.#context.changed(groupId);
    if (group.isEmpty) {
      const entry = { kind: 'group.empty', groupId, generation: group.generationId } as const;
      group.lastEvent = this.#context.journal.record(entry, group.lastEvent);
      // A failure to write this record is harmless. The old members would reappear after a reload, but their sessions
      // would then expire.
      return { records: [groupMetadataRecord(group, new Map())], response: null, isReplayed: false };
    }
    this.#respondToJoins(group);
    const { generationId } = group;
    const timeoutMs = group.rebalanceTimeoutMs;
    this.#schedule(syncKey(groupId), timeoutMs, () => this.#expirePendingSync(groupId, generationId));
    return noOpResult;
  }

  #respondToJoins(group: ClassicGroup): void {
    for (const member of [...group.members.values()]) {
      group.respondToJoin(member, this.joinResponse(group, member.memberId));
      this.scheduleSessionTimeout(group, member);
      member.isNew = false;
      group.addPendingSync(member.memberId);
    }
  }

  /** Builds the JoinGroup response for the current generation. Only the leader receives the member list. */
  joinResponse(group: ClassicGroup, memberId: string): Encodable<JoinGroupResponse> {
    return {
      errorCode: ErrorCode.NONE,
      generationId: group.generationId,
      protocolType: group.protocolType,
      protocolName: group.protocolName,
      leader: group.leaderId ?? '',
      skipAssignment: false,
      memberId,
      members: group.isLeader(memberId) ? this.joinResponseMembers(group) : noMembers,
    };
  }

  joinResponseMembers(group: ClassicGroup): JoinMembers {
    return [...group.members.values()].map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      metadata: member.metadata(group.protocolName ?? '') ?? noAssignment,
    }));
  }

  // ── syncing ──

  #expirePendingSync(groupId: string, generationId: number): GroupCoordinatorResult<null> {
    const group = this.#context.groups.classic(groupId);
    if (group === null || group.generationId !== generationId) return noOpResult;
    if (group.state !== 'CompletingRebalance' && group.state !== 'Stable') return noOpResult;
    const missing = group.pendingSyncMembers;
    if (missing.length === 0) return noOpResult;
    for (const memberId of missing) {
      const member = group.members.get(memberId);
      if (member !== undefined) this.removeMember(group, member, 'did not sync within the rebalance timeout');
    }
    return this.prepare(group, `Removing [${missing.join(', ')}] on pending sync request expiration`);
  }

  onMemberSynced(group: ClassicGroup, memberId: string): void {
    group.removePendingSync(memberId);
    if (group.hasAllMembersSynced) this.#context.timers.cancel(syncKey(group.groupId));
  }

  resetAssignments(group: ClassicGroup, errorCode: number): void {
    for (const member of group.members.values()) member.assignment = noAssignment;
    this.#propagate(group, errorCode);
  }

  /** Called once the assignments are committed. Completes the pending SyncGroup requests and makes the group Stable. */
  stabilize(group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>): void {
    const { clock, journal, changed } = this.#context;
    for (const member of group.members.values()) {
      member.assignment = assignments.get(member.memberId) ?? noAssignment;
    }
    this.#propagate(group, ErrorCode.NONE);
    group.transitionTo('Stable', clock.wallMs());
    for (const member of group.members.values()) this.#context.ownership.onMemberAssigned(group, member);
    const { groupId, generationId: generation, memberCount: members } = group;
    const entry = { kind: 'group.stable', groupId, generation, members, protocol: group.protocolName ?? '' } as const;
    group.lastEvent = journal.record(entry, group.lastEvent);
    changed(groupId);
  }

  /** Starts another rebalance, because the leader's assignments could not be stored. */
  onAssignmentFailed(group: ClassicGroup, errorCode: number, memberId: string): void {
    this.resetAssignments(group, errorCode);
    const reason = `Error ${errorName(errorCode)} when storing group assignment during SyncGroup (member: ${memberId})`;
    const { records } = this.prepareOrComplete(group, reason);
    assert(records.length === 0, `this rebalance must not leave group ${group.groupId} empty`);
  }

  #propagate(group: ClassicGroup, errorCode: number): void {
    const isSuccess = errorCode === ErrorCode.NONE;
    for (const member of [...group.members.values()]) {
      const wasWaiting = group.respondToSync(member, {
        errorCode,
        protocolType: isSuccess ? group.protocolType : null,
        protocolName: isSuccess ? group.protocolName : null,
        assignment: member.assignment,
      });
      // Restart the member's session timer, because the session was exempt from expiry while the member waited for its
      // SyncGroup response.
      if (wasWaiting) this.scheduleSessionTimeout(group, member);
    }
  }

  // ── loading and unloading ──

  /**
   * Starts the members' timers after the group is loaded. Each member gets a full session timeout to find this
   * coordinator.
   */
  onGroupLoaded(group: ClassicGroup): void {
    for (const member of group.members.values()) this.scheduleSessionTimeout(group, member);
    const { groupMaxSize } = this.#context.config;
    if (group.memberCount <= groupMaxSize) return;
    const { groupId, memberCount } = group;
    this.prepare(group, `Freshly-loaded group ${groupId} (size ${memberCount}) is over capacity ${groupMaxSize}`);
  }

  /**
   * Restarts the session timers of a classic group that a rollback has restored, for example after a failed upgrade to
   * a consumer group.
   */
  onGroupRestored(group: ClassicGroup): void {
    for (const member of group.members.values()) this.scheduleSessionTimeout(group, member);
  }

  /**
   * Marks the group Dead, fails its pending requests and cancels its timers. Used when the group is unloaded or a
   * rollback discards it.
   */
  transitionToDead(group: ClassicGroup, errorCode: number): void {
    group.transitionTo('Dead', this.#context.clock.wallMs());
    for (const member of [...group.members.values()]) {
      group.respondToJoin(member, { memberId: member.memberId, errorCode });
      group.respondToSync(member, { errorCode });
      this.endSession(group, member.memberId);
    }
    for (const memberId of group.pendingJoinMembers) this.endSession(group, memberId);
    this.#context.timers.cancel(joinKey(group.groupId));
    this.#context.timers.cancel(syncKey(group.groupId));
  }

  #schedule(key: string, delayMs: number, operation: () => GroupCoordinatorResult<null>): void {
    this.#context.timers.schedule(key, delayMs, () => this.#context.run(operation));
  }
}

// Separate the parts with NUL, which ids do not contain in practice, so that keys do not collide.
function sessionKey(groupId: string, memberId: string): string {
  // The prefix must differ from the one in consumer-timers.ts. An upgrade starts consumer group timers for the same
  // members, and the classic timers must keep running in case the upgrade is rejected.
  return `classic-session\0${groupId}\0${memberId}`;
}

function joinKey(groupId: string): string {
  return `join\0${groupId}`;
}

function syncKey(groupId: string): string {
  return `sync\0${groupId}`;
}
