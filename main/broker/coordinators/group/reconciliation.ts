// Moves one consumer group member towards its target assignment (KIP-848).
//
// The member first revokes the partitions that it must give up (state `unrevoked`), and keeps its epoch until it has
// done so. It then receives its new partitions as their previous owners release them (`unreleased`), and is `stable`
// once it has them all.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import {
  advanceMemberEpoch,
  type ConsumerGroupMember,
  noPartitions,
  type PartitionAssignmentEpochs,
  type PartitionsByTopicId,
} from './consumer-group-member.ts';

/** The partitions that the member reports as owned, or null if the request omits them. */
export type MemberReportedPartitions =
  | readonly { readonly topicId: string; readonly partitions: readonly number[] }[]
  | null;

export type MemberReconciliationInput = {
  readonly member: ConsumerGroupMember;
  readonly targetEpoch: number;
  readonly target: PartitionsByTopicId;
  readonly subscribedTopicIds: ReadonlySet<string>;
  /**
   * Whether this request changed the member's subscription. If so, the member must revoke the partitions of
   * unsubscribed topics without waiting for a new target assignment.
   */
  readonly hasSubscriptionChanged: boolean;
  readonly isOwned: (topicId: string, partition: number) => boolean;
  readonly reported: MemberReportedPartitions;
};

/** Returns the member after one reconciliation step. The result may be a new object even if no field has changed. */
export function reconcileMemberAssignment(input: MemberReconciliationInput): ConsumerGroupMember {
  const { member, targetEpoch, hasSubscriptionChanged, reported } = input;
  switch (member.state) {
    case 'stable':
      if (member.memberEpoch !== targetEpoch) return computeNextAssignment(input, member.memberEpoch);
      return hasSubscriptionChanged ? dropUnsubscribed(input) : member;
    case 'unrevoked':
      if (!ownsRevokedPartitions(reported, member.pendingRevocation))
        return computeNextAssignment(input, member.memberEpoch);
      return hasSubscriptionChanged ? dropUnsubscribed(input) : member;
    case 'unreleased':
      return computeNextAssignment(input, member.memberEpoch);
    case 'unknown':
      // A newer Kafka version wrote a member state that is unknown here. Fence the member unless it reports owning no
      // partitions.
      if (reported === null || reported.length > 0) {
        throw new CoordinatorError(
          ErrorCode.FENCED_MEMBER_EPOCH,
          'The consumer group member is in a unknown state. The member must abandon all its partitions and rejoin.',
        );
      }
      return computeNextAssignment(input, targetEpoch);
  }
}

/**
 * Whether the member may still own any of the `revoked` partitions. Assumes that it does if the heartbeat has no
 * partition list.
 */
function ownsRevokedPartitions(reported: MemberReportedPartitions, revoked: PartitionAssignmentEpochs): boolean {
  if (reported === null) return true;
  return reported.some(({ topicId, partitions }) => {
    const pending = revoked.get(topicId);
    return pending !== undefined && partitions.some((partition) => pending.has(partition));
  });
}

/**
 * Revokes the partitions of topics that the member has unsubscribed from. Assigns nothing and keeps the member epoch.
 */
function dropUnsubscribed({ member, subscribedTopicIds, reported }: MemberReconciliationInput): ConsumerGroupMember {
  const unsubscribedTopics = [...member.assigned].filter(([topicId]) => !subscribedTopicIds.has(topicId));
  if (unsubscribedTopics.length === 0) return member;
  const assigned = new Map([...member.assigned].filter(([topicId]) => subscribedTopicIds.has(topicId)));
  const pendingRevocation = new Map(member.pendingRevocation);
  for (const [topicId, partitions] of unsubscribedTopics) {
    pendingRevocation.set(topicId, new Map([...(pendingRevocation.get(topicId) ?? []), ...partitions]));
  }
  const moved = advanceMemberEpoch(member, member.memberEpoch);
  return ownsRevokedPartitions(reported, pendingRevocation)
    ? { ...moved, state: 'unrevoked', assigned, pendingRevocation }
    : { ...moved, assigned };
}

function computeNextAssignment(input: MemberReconciliationInput, memberEpoch: number): ConsumerGroupMember {
  const { member, target, targetEpoch, subscribedTopicIds, isOwned, reported } = input;
  const kept = new Map<string, Map<number, number>>();
  const toRevoke = new Map<string, Map<number, number>>();
  const toAssign: (readonly [topicId: string, partitions: readonly number[]])[] = [];
  let isWaiting = false;
  for (const topicId of new Set([...target.keys(), ...member.assigned.keys()])) {
    const wanted = subscribedTopicIds.has(topicId) ? target.get(topicId) : undefined;
    const assignedEpochs = member.assigned.get(topicId);
    for (const [partition, epoch] of assignedEpochs ?? []) {
      const part = wanted?.has(partition) === true ? kept : toRevoke;
      let epochs = part.get(topicId);
      if (epochs === undefined) part.set(topicId, (epochs = new Map()));
      epochs.set(partition, epoch);
    }
    const missing = [...(wanted ?? [])].filter((partition) => assignedEpochs?.has(partition) !== true);
    // A partition is free if no member owns it, or if this member owns it and was in the process of revoking it.
    const ownRevoked = member.pendingRevocation.get(topicId);
    const free = missing.filter((partition) => !isOwned(topicId, partition) || ownRevoked?.has(partition) === true);
    if (free.length < missing.length) isWaiting = true;
    if (free.length > 0) toAssign.push([topicId, free]);
  }
  if (toRevoke.size > 0 && ownsRevokedPartitions(reported, toRevoke)) {
    return {
      ...advanceMemberEpoch(member, memberEpoch),
      state: 'unrevoked',
      assigned: kept,
      pendingRevocation: toRevoke,
    };
  }
  for (const [topicId, partitions] of toAssign) {
    const epochs = kept.get(topicId) ?? new Map<number, number>();
    for (const partition of partitions) epochs.set(partition, targetEpoch);
    kept.set(topicId, epochs);
  }
  const state = isWaiting ? 'unreleased' : 'stable';
  return { ...advanceMemberEpoch(member, targetEpoch), state, assigned: kept, pendingRevocation: noPartitions };
}
