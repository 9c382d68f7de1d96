// The uniform assignor. If all members have the same subscription, their partition counts differ by at most one, and
// each member keeps as many of its partitions as fit in its new share. Groups with different subscriptions are handled
// in uniform-mixed.ts.

import type { PartitionsByTopicId } from '../consumer-group-member.ts';
import { addPartition, type AssignmentSpec, type MutableTopicPartitions } from './assignor.ts';
import { assignUniformHeterogeneous } from './uniform-mixed.ts';

export function assignUniform(spec: AssignmentSpec): Map<string, PartitionsByTopicId> {
  return spec.isHomogeneous ? assignHomogeneous(spec) : assignUniformHeterogeneous(spec);
}

function assignHomogeneous({ members, partitionCount }: AssignmentSpec): Map<string, PartitionsByTopicId> {
  const topicIds = members[0]?.subscribedTopicIds ?? new Set<string>();
  const counts = new Map([...topicIds].map((topicId) => [topicId, partitionCount(topicId)]));
  let total = 0;
  for (const count of counts.values()) total += count;
  const quota = Math.floor(total / Math.max(1, members.length));
  const extraCount = total % Math.max(1, members.length);

  const assignedFlagsByTopic = new Map([...counts].map(([topicId, count]) => [topicId, new Uint8Array(count)]));
  const targets = new Map<string, MutableTopicPartitions>();
  const unfilled: { target: MutableTopicPartitions; room: number }[] = [];
  for (const [index, { memberId, target: before }] of members.entries()) {
    let remainingQuota = quota + (index < extraCount ? 1 : 0);
    const target: MutableTopicPartitions = new Map();
    for (const [topicId, partitions] of before) {
      const assignedFlags = assignedFlagsByTopic.get(topicId);
      if (assignedFlags === undefined) continue;
      for (const partition of partitions) {
        if (remainingQuota === 0) break;
        if (assignedFlags[partition] !== 0) continue;
        assignedFlags[partition] = 1;
        addPartition(target, topicId, partition);
        remainingQuota--;
      }
    }
    targets.set(memberId, target);
    if (remainingQuota > 0) unfilled.push({ target, room: remainingQuota });
  }

  let next = unfilled.shift();
  for (const [topicId, assignedFlags] of assignedFlagsByTopic) {
    for (let partition = 0; partition < assignedFlags.length; partition++) {
      if (assignedFlags[partition] !== 0 || next === undefined) continue;
      addPartition(next.target, topicId, partition);
      if (--next.room === 0) next = unfilled.shift();
    }
  }
  return targets;
}
