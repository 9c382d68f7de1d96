// The range assignor splits each topic's partitions into consecutive ranges. Static members come first, ordered by
// instance id, and the others follow by member id. Topics with the same partition count and subscribers are split
// identically, which co-partitioned joins rely on. The assignor is not sticky.

import type { PartitionsByTopicId } from '../consumer-group-member.ts';
import type { AssignorMember, AssignmentSpec } from './assignor.ts';

type TopicAllocation = {
  readonly partitionCount: number;
  memberCount: number;
  /**
   * The number of members that have yet to receive one extra partition. It starts as the partition count modulo the
   * member count.
   */
  extraCount: number;
  nextPartition: number;
};

export function assignRange({ members, partitionCount }: AssignmentSpec): Map<string, PartitionsByTopicId> {
  const shares = new Map<string, TopicAllocation>();
  for (const { subscribedTopicIds } of members) {
    for (const topicId of subscribedTopicIds) {
      const share = shares.get(topicId);
      if (share === undefined) {
        const count = partitionCount(topicId);
        shares.set(topicId, { partitionCount: count, memberCount: 1, extraCount: 0, nextPartition: 0 });
      } else share.memberCount++;
    }
  }
  for (const share of shares.values()) share.extraCount = share.partitionCount % share.memberCount;
  const targets = new Map<string, PartitionsByTopicId>();
  for (const { memberId, subscribedTopicIds } of [...members].sort(byInstanceThenMember)) {
    const target = new Map<string, Set<number>>();
    for (const topicId of subscribedTopicIds) {
      const share = shares.get(topicId);
      const partitions = share === undefined ? [] : takeRange(share);
      if (partitions.length > 0) target.set(topicId, new Set(partitions));
    }
    targets.set(memberId, target);
  }
  return targets;
}

function takeRange(share: TopicAllocation): number[] {
  const quota = Math.floor(share.partitionCount / share.memberCount) + (share.extraCount > 0 ? 1 : 0);
  if (share.extraCount > 0) share.extraCount--;
  const start = share.nextPartition;
  const end = Math.min(start + quota, share.partitionCount);
  share.nextPartition = end;
  return Array.from({ length: end - start }, (_, index) => start + index);
}

function byInstanceThenMember(a: AssignorMember, b: AssignorMember): number {
  if (a.instanceId !== null && b.instanceId !== null) return a.instanceId < b.instanceId ? -1 : 1;
  if (a.instanceId !== null) return -1;
  if (b.instanceId !== null) return 1;
  return a.memberId < b.memberId ? -1 : 1;
}
