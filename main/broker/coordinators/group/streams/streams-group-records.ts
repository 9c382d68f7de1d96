// The records of streams groups (KIP-1071), at the versions that Apache Kafka 4.3.1 writes.

import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import { toMemberMetadataValue, streamsMemberStateCode, type StreamsGroupMember } from './streams-group-member.ts';
import { toStoredTasks, toStoredTasksByRole, type TaskEpochs, type TasksByRole } from './tasks.ts';
import type { StreamsTopology } from './topology.ts';

const valueVersion = 0;
const tombstone = { valueVersion: -1, value: null } as const;

export type StreamsGroupEpochMetadata = {
  readonly epoch: number;
  readonly metadataHash: bigint;
  readonly validatedTopologyEpoch: number;
  readonly assignmentConfigs: ReadonlyMap<string, string>;
};

export function streamsGroupEpochRecord(
  groupId: string,
  { epoch, metadataHash, validatedTopologyEpoch, assignmentConfigs }: StreamsGroupEpochMetadata,
): GroupCoordinatorRecord {
  const lastAssignmentConfigs = [...assignmentConfigs].map(([key, value]) => ({ key, value }));
  return {
    name: 'StreamsGroupMetadata',
    key: { groupId },
    valueVersion,
    value: { epoch, metadataHash, validatedTopologyEpoch, lastAssignmentConfigs },
  };
}

export function streamsMemberRecord(groupId: string, member: StreamsGroupMember): GroupCoordinatorRecord {
  return {
    name: 'StreamsGroupMemberMetadata',
    key: { groupId, memberId: member.memberId },
    valueVersion,
    value: toMemberMetadataValue(member),
  };
}

export function streamsTopologyRecord(groupId: string, value: StreamsTopology): GroupCoordinatorRecord {
  return { name: 'StreamsGroupTopology', key: { groupId }, valueVersion, value };
}

export function streamsTargetAssignmentRecord(
  groupId: string,
  memberId: string,
  target: TasksByRole,
): GroupCoordinatorRecord {
  return {
    name: 'StreamsGroupTargetAssignmentMember',
    key: { groupId, memberId },
    valueVersion,
    value: toStoredTasksByRole(target),
  };
}

export function streamsTargetAssignmentEpochRecord(
  groupId: string,
  assignmentEpoch: number,
  assignmentTimestamp: number,
): GroupCoordinatorRecord {
  return {
    name: 'StreamsGroupTargetAssignmentMetadata',
    key: { groupId },
    valueVersion,
    value: { assignmentEpoch, assignmentTimestamp },
  };
}

export function streamsAssignmentRecord(groupId: string, member: StreamsGroupMember): GroupCoordinatorRecord {
  const { memberId, memberEpoch, previousMemberEpoch, state, assigned, pendingRevocation } = member;
  const plain = (tasks: TasksByRole['standby']) =>
    toStoredTasks(tasks).map((each) => ({ ...each, assignmentEpochs: null }));
  return {
    name: 'StreamsGroupCurrentMemberAssignment',
    key: { groupId, memberId },
    valueVersion,
    value: {
      memberEpoch,
      previousMemberEpoch,
      state: streamsMemberStateCode(state),
      activeTasks: withEpochs(assigned.active),
      standbyTasks: plain(assigned.standby),
      warmupTasks: plain(assigned.warmup),
      activeTasksPendingRevocation: withEpochs(pendingRevocation.active),
      standbyTasksPendingRevocation: plain(pendingRevocation.standby),
      warmupTasksPendingRevocation: plain(pendingRevocation.warmup),
    },
  };
}

function withEpochs(tasks: TaskEpochs) {
  return toStoredTasks(tasks).map(({ subtopologyId, partitions }) => {
    const epochs = tasks.get(subtopologyId);
    return { subtopologyId, partitions, assignmentEpochs: partitions.map((partition) => epochs?.get(partition) ?? 0) };
  });
}

/** Returns the tombstones for a member's current assignment, target assignment and metadata. */
export function streamsMemberTombstones(groupId: string, memberId: string): GroupCoordinatorRecord[] {
  const key = { groupId, memberId };
  return [
    { name: 'StreamsGroupCurrentMemberAssignment', key, ...tombstone },
    { name: 'StreamsGroupTargetAssignmentMember', key, ...tombstone },
    { name: 'StreamsGroupMemberMetadata', key, ...tombstone },
  ];
}

/**
 * Returns the tombstones for a whole group. The group's own tombstone comes last, because replaying it removes the
 * group.
 */
export function streamsGroupTombstones(groupId: string, memberIds: readonly string[]): GroupCoordinatorRecord[] {
  const key = { groupId };
  const each = (name: 'CurrentMemberAssignment' | 'TargetAssignmentMember' | 'MemberMetadata') =>
    memberIds.map((memberId): GroupCoordinatorRecord => ({
      name: `StreamsGroup${name}`,
      key: { groupId, memberId },
      ...tombstone,
    }));
  return [
    ...each('CurrentMemberAssignment'),
    ...each('TargetAssignmentMember'),
    { name: 'StreamsGroupTargetAssignmentMetadata', key, ...tombstone },
    ...each('MemberMetadata'),
    { name: 'StreamsGroupTopology', key, ...tombstone },
    { name: 'StreamsGroupMetadata', key, ...tombstone },
  ];
}
