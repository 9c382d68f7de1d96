// Membership of streams groups (KIP-1071): the size limit, leaving, member timers, and removal after a session or
// revocation timeout.

import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';
import { createMemberTimers, withRetryOnFailedRemoval } from '../consumer-timers.ts';
import type { GroupContext } from '../group-context.ts';
import { type GroupCoordinatorResult, noOpResult } from '../group-records.ts';
import { resolveStreamsGroupSettings } from './streams-group-config.ts';
import type { StreamsGroupMember } from './streams-group-member.ts';
import { streamsGroupEpochRecord, streamsMemberTombstones } from './streams-group-records.ts';
import { StreamsGroup } from './streams-group.ts';
import { describeRemoval, type RemovalCause } from '../removal-cause.ts';

export class StreamsMembership {
  readonly #context: GroupContext;

  constructor(context: GroupContext) {
    this.#context = context;
  }

  throwIfGroupFull(group: StreamsGroup): void {
    const { maxSize } = this.#context.config.streams;
    if (group.members.size < maxSize) return;
    throw new CoordinatorError(
      ErrorCode.GROUP_MAX_SIZE_REACHED,
      `The streams group has reached its maximum capacity of ${maxSize} members.`,
    );
  }

  /** Removes a member and bumps the group epoch. */
  remove(group: StreamsGroup, { memberId }: StreamsGroupMember, cause: RemovalCause): GroupCoordinatorResult<null> {
    const { groupId } = group;
    const removal = describeRemoval(cause);
    const removalEntry = { kind: 'group.memberRemoved', groupId, memberId, ...removal } as const;
    group.lastEvent = this.#context.journal.record(removalEntry, group.lastEvent);
    return {
      records: [
        ...streamsMemberTombstones(groupId, memberId),
        streamsGroupEpochRecord(groupId, { ...group, epoch: this.nextEpoch(group, removal.reason) }),
      ],
      response: null,
    };
  }

  /** Returns the next group epoch, and logs a `group.rebalancing` event with `reason`. */
  nextEpoch(group: StreamsGroup, reason: string): number {
    const { groupId } = group;
    const generation = group.epoch + 1;
    const entry = { kind: 'group.rebalancing', groupId, generation, reason } as const;
    group.lastEvent = this.#context.journal.record(entry, group.lastEvent);
    return generation;
  }

  // ── timers ──

  get #timers() {
    return createMemberTimers(this.#context.timers);
  }

  /** Restarts the member's session timer. */
  scheduleSessionTimeout(groupId: string, memberId: string, timeoutMs = this.#sessionTimeoutMs(groupId)): void {
    this.#timers.session(groupId, memberId, timeoutMs, () =>
      this.#scheduleRemoval(groupId, memberId, { expiredSessionMs: timeoutMs }),
    );
  }

  #sessionTimeoutMs(groupId: string): number {
    return resolveStreamsGroupSettings(this.#context.config.streams, this.#context.image(), groupId).sessionTimeoutMs;
  }

  /** Starts a timer that removes the member unless it revokes its tasks within its rebalance timeout. */
  scheduleRebalanceTimeout(groupId: string, { memberId, memberEpoch, rebalanceTimeoutMs }: StreamsGroupMember): void {
    this.#timers.rebalance(groupId, memberId, rebalanceTimeoutMs, () => {
      const group = this.#context.groups.get(groupId);
      const member = group instanceof StreamsGroup ? group.members.get(memberId) : undefined;
      if (member?.memberEpoch !== memberEpoch) return;
      this.#scheduleRemoval(groupId, memberId, `did not revoke its tasks within ${rebalanceTimeoutMs} ms`);
    });
  }

  cancelRebalanceTimeout(groupId: string, memberId: string): void {
    this.#timers.cancelRebalance(groupId, memberId);
  }

  #scheduleRemoval(groupId: string, memberId: string, cause: RemovalCause): void {
    this.#context.run(() => {
      const group = this.#context.groups.get(groupId);
      const member = group instanceof StreamsGroup ? group.members.get(memberId) : undefined;
      if (!(group instanceof StreamsGroup) || member === undefined) return noOpResult;
      const removal = this.remove(group, member, cause);
      return withRetryOnFailedRemoval(removal, (delayMs) => this.scheduleSessionTimeout(groupId, memberId, delayMs));
    });
  }

  /**
   * Starts the members' timers after the group is loaded or restored by a rollback. Each member gets a full session
   * timeout to contact this coordinator.
   */
  startMemberTimers(group: StreamsGroup): void {
    for (const member of group.members.values()) {
      this.scheduleSessionTimeout(group.groupId, member.memberId);
      if (member.state === 'unrevoked') this.scheduleRebalanceTimeout(group.groupId, member);
    }
  }

  /** Cancels the members' timers when the group is unloaded. */
  cancelMemberTimers(group: StreamsGroup): void {
    for (const memberId of group.members.keys()) this.#timers.cancelAll(group.groupId, memberId);
  }
}
