// Membership of share groups (KIP-932): the size limit, leaving, session timers, and removal after a session timeout.

import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';
import { createMemberTimers, withRetryOnFailedRemoval } from '../consumer-timers.ts';
import type { GroupContext } from '../group-context.ts';
import { type GroupCoordinatorResult, noOpResult } from '../group-records.ts';
import { type TopicMetadataHasher, computeGroupSubscription } from '../group-subscription.ts';
import { resolveShareGroupSettings } from './share-group-config.ts';
import { toMemberSubscription, type ShareGroupMember } from './share-group-member.ts';
import { shareGroupEpochRecord, shareMemberTombstones } from './share-group-records.ts';
import { ShareGroup } from './share-group.ts';
import { describeRemoval, type RemovalCause } from '../removal-cause.ts';

export class ShareMembership {
  readonly #context: GroupContext;
  readonly #hashes: TopicMetadataHasher;

  constructor(context: GroupContext, hashes: TopicMetadataHasher) {
    this.#context = context;
    this.#hashes = hashes;
  }

  throwIfGroupFull(group: ShareGroup, memberId: string): void {
    const { maxSize } = this.#context.config.share;
    if (group.members.size < maxSize || group.members.has(memberId)) return;
    throw new CoordinatorError(
      ErrorCode.GROUP_MAX_SIZE_REACHED,
      `The share group has reached its maximum capacity of ${maxSize} members.`,
    );
  }

  /** Removes a member and bumps the group epoch. */
  remove(group: ShareGroup, { memberId }: ShareGroupMember, cause: RemovalCause): GroupCoordinatorResult<null> {
    const { groupId } = group;
    const removal = describeRemoval(cause);
    const removalEntry = { kind: 'group.memberRemoved', groupId, memberId, ...removal } as const;
    group.lastEvent = this.#context.journal.record(removalEntry, group.lastEvent);
    const rest = [...group.members.values()].filter((member) => member.memberId !== memberId);
    const { topicNames } = computeGroupSubscription(rest.map(toMemberSubscription), new Map());
    const hash = this.#hashes.of(topicNames, this.#context.image());
    const epoch = group.epoch + 1;
    const entry = { kind: 'group.rebalancing', groupId, generation: epoch, reason: removal.reason } as const;
    group.lastEvent = this.#context.journal.record(entry, group.lastEvent);
    return {
      records: [...shareMemberTombstones(groupId, memberId), shareGroupEpochRecord(groupId, epoch, hash)],
      response: null,
    };
  }

  // ── timers ──

  get #timers() {
    return createMemberTimers(this.#context.timers);
  }

  /** Restarts the member's session timer. */
  scheduleSessionTimeout(groupId: string, memberId: string, timeoutMs = this.#sessionTimeoutMs(groupId)): void {
    this.#timers.session(groupId, memberId, timeoutMs, () => this.#scheduleRemoval(groupId, memberId, timeoutMs));
  }

  #sessionTimeoutMs(groupId: string): number {
    return resolveShareGroupSettings(this.#context.config.share, this.#context.image(), groupId).sessionTimeoutMs;
  }

  #scheduleRemoval(groupId: string, memberId: string, timeoutMs: number): void {
    this.#context.run(() => {
      const group = this.#context.groups.get(groupId);
      const member = group instanceof ShareGroup ? group.members.get(memberId) : undefined;
      if (!(group instanceof ShareGroup) || member === undefined) return noOpResult;
      const removal = this.remove(group, member, { expiredSessionMs: timeoutMs });
      return withRetryOnFailedRemoval(removal, (delayMs) => this.scheduleSessionTimeout(groupId, memberId, delayMs));
    });
  }

  /**
   * Starts the members' timers after the group is loaded or restored by a rollback. Each member gets a full session
   * timeout to contact this coordinator.
   */
  startMemberTimers(group: ShareGroup): void {
    for (const memberId of group.members.keys()) this.scheduleSessionTimeout(group.groupId, memberId);
  }

  /** Cancels the members' timers when the group is unloaded. */
  cancelMemberTimers(group: ShareGroup): void {
    for (const memberId of group.members.keys()) this.#timers.cancelAll(group.groupId, memberId);
  }
}
