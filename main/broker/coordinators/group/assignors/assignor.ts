// Input and output types of the server-side assignors for consumer groups. Assignors are pure and deterministic. They
// receive the members sorted by id, so that every coordinator computes the same result.

import type { PartitionsByTopicId } from '../consumer-group-member.ts';

export type AssignorMember = {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** The ids of the existing topics that the member subscribes to. */
  readonly subscribedTopicIds: ReadonlySet<string>;
  /** The member's current target assignment. */
  readonly target: PartitionsByTopicId;
};

export type AssignmentSpec = {
  readonly members: readonly AssignorMember[];
  /** True only if all members subscribe to the same topics. */
  readonly isHomogeneous: boolean;
  readonly partitionCount: (topicId: string) => number;
};

/** Returns the new target assignment of each member, keyed by member id. */
export type Assignor = (spec: AssignmentSpec) => Map<string, PartitionsByTopicId>;

export type MutableTopicPartitions = Map<string, Set<number>>;

export function addPartition(target: MutableTopicPartitions, topicId: string, partition: number): void {
  const partitions = target.get(topicId);
  if (partitions === undefined) target.set(topicId, new Set([partition]));
  else partitions.add(partition);
}
