// The records of share groups (KIP-932), at the versions that Apache Kafka 4.3.1 writes.

import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import type { PartitionsByTopicId } from '../consumer-group-member.ts';
import type { ShareGroupMember } from './share-group-member.ts';

const valueVersion = 0;
const tombstone = { valueVersion: -1, value: null } as const;
/** The id of Kafka's `MemberState.STABLE`, the only state that a share group member has. */
const stableStateCode = 0;

export function shareMemberRecord(groupId: string, member: ShareGroupMember): GroupCoordinatorRecord {
  const { memberId, rackId, clientId, clientHost, subscribedTopicNames } = member;
  return {
    name: 'ShareGroupMemberMetadata',
    key: { groupId, memberId },
    valueVersion,
    value: { rackId, clientId, clientHost, subscribedTopicNames },
  };
}

export function shareGroupEpochRecord(groupId: string, epoch: number, metadataHash: bigint): GroupCoordinatorRecord {
  return { name: 'ShareGroupMetadata', key: { groupId }, valueVersion, value: { epoch, metadataHash } };
}

export function shareTargetAssignmentRecord(
  groupId: string,
  memberId: string,
  target: PartitionsByTopicId,
): GroupCoordinatorRecord {
  return {
    name: 'ShareGroupTargetAssignmentMember',
    key: { groupId, memberId },
    valueVersion,
    value: { topicPartitions: toStoredPartitions(target) },
  };
}

export function shareTargetAssignmentEpochRecord(
  groupId: string,
  assignmentEpoch: number,
  assignmentTimestamp: number,
): GroupCoordinatorRecord {
  return {
    name: 'ShareGroupTargetAssignmentMetadata',
    key: { groupId },
    valueVersion,
    value: { assignmentEpoch, assignmentTimestamp },
  };
}

export function shareAssignmentRecord(groupId: string, member: ShareGroupMember): GroupCoordinatorRecord {
  const { memberId, memberEpoch, previousMemberEpoch, assigned } = member;
  return {
    name: 'ShareGroupCurrentMemberAssignment',
    key: { groupId, memberId },
    valueVersion,
    value: {
      memberEpoch,
      previousMemberEpoch,
      state: stableStateCode,
      assignedPartitions: toStoredPartitions(assigned),
    },
  };
}

export function toStoredPartitions(target: PartitionsByTopicId): { topicId: string; partitions: number[] }[] {
  return [...target].map(([topicId, partitions]) => ({ topicId, partitions: [...partitions].sort((a, b) => a - b) }));
}

/** Returns the tombstones for a member's current assignment, target assignment and metadata. */
export function shareMemberTombstones(groupId: string, memberId: string): GroupCoordinatorRecord[] {
  const key = { groupId, memberId };
  return [
    { name: 'ShareGroupCurrentMemberAssignment', key, ...tombstone },
    { name: 'ShareGroupTargetAssignmentMember', key, ...tombstone },
    { name: 'ShareGroupMemberMetadata', key, ...tombstone },
  ];
}

/**
 * Returns the tombstones for a whole group. The group's own tombstone comes last, because replaying it removes the
 * group.
 */
export function shareGroupTombstones(groupId: string, memberIds: readonly string[]): GroupCoordinatorRecord[] {
  const key = { groupId };
  const each = (name: 'CurrentMemberAssignment' | 'TargetAssignmentMember' | 'MemberMetadata') =>
    memberIds.map((memberId): GroupCoordinatorRecord => ({
      name: `ShareGroup${name}`,
      key: { groupId, memberId },
      ...tombstone,
    }));
  return [
    ...each('CurrentMemberAssignment'),
    ...each('TargetAssignmentMember'),
    { name: 'ShareGroupTargetAssignmentMetadata', key, ...tombstone },
    ...each('MemberMetadata'),
    { name: 'ShareGroupStatePartitionMetadata', key, ...tombstone },
    { name: 'ShareGroupMetadata', key, ...tombstone },
  ];
}
