// The records of consumer groups (KIP-848), at the versions that Apache Kafka 4.3.1 writes.

import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import {
  type ConsumerGroupMember,
  type PartitionAssignmentEpochs,
  consumerMemberStateCode,
  type PartitionsByTopicId,
} from './consumer-group-member.ts';

const valueVersion = 0;
const tombstone = { valueVersion: -1, value: null } as const;

export type ResolvedRegex = {
  /** The matching topic names, sorted. */
  readonly topics: readonly string[];
  /** The offset of the metadata image that the regex was resolved against. */
  readonly version: number;
  readonly timestampMs: number;
};

const ascending = (a: number, b: number): number => a - b;

export function memberMetadataRecord(groupId: string, member: ConsumerGroupMember): GroupCoordinatorRecord {
  return {
    name: 'ConsumerGroupMemberMetadata',
    key: { groupId, memberId: member.memberId },
    valueVersion,
    value: {
      instanceId: member.instanceId,
      rackId: member.rackId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: member.subscribedTopicNames,
      subscribedTopicRegex: member.subscribedTopicRegex,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      serverAssignor: member.serverAssignor,
      classicMemberMetadata: member.classic,
    },
  };
}

export function groupEpochRecord(groupId: string, epoch: number, metadataHash: bigint): GroupCoordinatorRecord {
  return { name: 'ConsumerGroupMetadata', key: { groupId }, valueVersion, value: { epoch, metadataHash } };
}

export function targetAssignmentRecord(
  groupId: string,
  memberId: string,
  target: PartitionsByTopicId,
): GroupCoordinatorRecord {
  const topicPartitions = [...target].map(([topicId, partitions]) => ({
    topicId,
    partitions: [...partitions].sort(ascending),
  }));
  return {
    name: 'ConsumerGroupTargetAssignmentMember',
    key: { groupId, memberId },
    valueVersion,
    value: { topicPartitions },
  };
}

export function targetAssignmentEpochRecord(
  groupId: string,
  assignmentEpoch: number,
  assignmentTimestamp: number,
): GroupCoordinatorRecord {
  return {
    name: 'ConsumerGroupTargetAssignmentMetadata',
    key: { groupId },
    valueVersion,
    value: { assignmentEpoch, assignmentTimestamp },
  };
}

export function currentAssignmentRecord(groupId: string, member: ConsumerGroupMember): GroupCoordinatorRecord {
  return {
    name: 'ConsumerGroupCurrentMemberAssignment',
    key: { groupId, memberId: member.memberId },
    valueVersion,
    value: {
      memberEpoch: member.memberEpoch,
      previousMemberEpoch: member.previousMemberEpoch,
      state: consumerMemberStateCode(member.state),
      assignedPartitions: toStoredPartitions(member.assigned),
      partitionsPendingRevocation: toStoredPartitions(member.pendingRevocation),
    },
  };
}

function toStoredPartitions(owned: PartitionAssignmentEpochs) {
  return [...owned].map(([topicId, epochs]) => {
    const partitions = [...epochs.keys()].sort(ascending);
    return { topicId, partitions, assignmentEpochs: partitions.map((partition) => epochs.get(partition) ?? 0) };
  });
}

export function resolvedRegexRecord(
  groupId: string,
  regularExpression: string,
  regex: ResolvedRegex,
): GroupCoordinatorRecord {
  return {
    name: 'ConsumerGroupRegularExpression',
    key: { groupId, regularExpression },
    valueVersion,
    value: { topics: regex.topics, version: regex.version, timestamp: regex.timestampMs },
  };
}

// ── tombstones ──

export function resolvedRegexTombstone(groupId: string, regularExpression: string): GroupCoordinatorRecord {
  return { name: 'ConsumerGroupRegularExpression', key: { groupId, regularExpression }, ...tombstone };
}

export function subscriptionMetadataTombstone(groupId: string): GroupCoordinatorRecord {
  return { name: 'ConsumerGroupPartitionMetadata', key: { groupId }, ...tombstone };
}

/** Returns the tombstones for a member's current assignment, target assignment and metadata. */
export function memberTombstones(groupId: string, memberId: string): GroupCoordinatorRecord[] {
  const key = { groupId, memberId };
  return [
    { name: 'ConsumerGroupCurrentMemberAssignment', key, ...tombstone },
    { name: 'ConsumerGroupTargetAssignmentMember', key, ...tombstone },
    { name: 'ConsumerGroupMemberMetadata', key, ...tombstone },
  ];
}

/**
 * Returns the tombstones for a whole group. The group's own tombstone comes last, because replaying it removes the
 * group.
 */
export function consumerGroupTombstones(
  groupId: string,
  memberIds: readonly string[],
  regexes: Iterable<string>,
  hasSubscriptionMetadata: boolean,
): GroupCoordinatorRecord[] {
  const key = { groupId };
  const each = (name: 'CurrentMemberAssignment' | 'TargetAssignmentMember' | 'MemberMetadata') =>
    memberIds.map((memberId): GroupCoordinatorRecord => ({
      name: `ConsumerGroup${name}`,
      key: { groupId, memberId },
      ...tombstone,
    }));
  return [
    ...each('CurrentMemberAssignment'),
    ...each('TargetAssignmentMember'),
    { name: 'ConsumerGroupTargetAssignmentMetadata', key, ...tombstone },
    ...each('MemberMetadata'),
    ...[...regexes].map((regex) => resolvedRegexTombstone(groupId, regex)),
    ...(hasSubscriptionMetadata ? [subscriptionMetadataTombstone(groupId)] : []),
    { name: 'ConsumerGroupMetadata', key, ...tombstone },
  ];
}
