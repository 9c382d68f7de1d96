// Chooses a consumer group's server-side assignor, computes the target assignment with it, and builds the records that
// store the result.

import { InvalidSettingsError } from '../../metadata/configs/broker-settings.ts';
import type { MetadataImage } from '../../metadata/metadata-image.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import type { Assignor } from './assignors/assignor.ts';
import { assignRange } from './assignors/range.ts';
import { assignUniform } from './assignors/uniform.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import {
  type ConsumerGroupMember,
  emptyTargetAssignment,
  isSameTargetAssignment,
  type PartitionsByTopicId,
} from './consumer-group-member.ts';
import { targetAssignmentRecord, targetAssignmentEpochRecord } from './consumer-group-records.ts';
import { resolveTopicIds, memberSubscribedTopics } from './group-subscription.ts';

const assignors: ReadonlyMap<string, Assignor> = new Map([
  ['uniform', assignUniform],
  ['range', assignRange],
]);
/** Kafka also accepts the class names of its built-in assignors. */
const assignorClasses: ReadonlyMap<string, string> = new Map([
  ['org.apache.kafka.coordinator.group.assignor.UniformAssignor', 'uniform'],
  ['org.apache.kafka.coordinator.group.assignor.RangeAssignor', 'range'],
]);

export type TargetAssignmentInput = {
  readonly group: ConsumerGroup;
  /** The members, including the change made by the current request. */
  readonly members: readonly ConsumerGroupMember[];
  readonly isHomogeneous: boolean;
  readonly epoch: number;
  readonly assignorName: string;
  readonly image: MetadataImage;
  readonly nowMs: number;
};

export type TargetAssignmentResult = {
  readonly records: GroupCoordinatorRecord[];
  readonly targets: ReadonlyMap<string, PartitionsByTopicId>;
};

/**
 * Resolves `group.consumer.assignors` to the assignor names that members may request. Throws InvalidSettingsError for
 * an assignor that is not built in, such as a custom Java class.
 */
export function resolveAssignorNames(configured: readonly string[]): string[] {
  const names = configured.map((entry) => assignorClasses.get(entry) ?? entry);
  const unknown = names.find((name) => !assignors.has(name));
  if (unknown !== undefined) {
    throw new InvalidSettingsError(
      `group.consumer.assignors: Class ${unknown} cannot be found. Highwater cannot load Java classes. Use uniform or range.`,
    );
  }
  return names;
}

/** Returns the assignor that the members request most often, or `fallback` if no member requests one. */
export function choosePreferredAssignor(members: Iterable<ConsumerGroupMember>, fallback: string): string {
  const votes = new Map<string, number>();
  for (const { serverAssignor } of members) {
    if (serverAssignor !== null) votes.set(serverAssignor, (votes.get(serverAssignor) ?? 0) + 1);
  }
  let winner: string | null = null;
  for (const [name, count] of votes) if (winner === null || count > (votes.get(winner) ?? 0)) winner = name;
  return winner ?? fallback;
}

export function computeTargetAssignment(input: TargetAssignmentInput): TargetAssignmentResult {
  const { group, members, isHomogeneous, epoch, assignorName, image, nowMs } = input;
  const sorted = [...members].sort((a, b) => (a.memberId < b.memberId ? -1 : 1));
  const assign = assignors.get(assignorName) ?? assignUniform;
  const targets = assign({
    members: sorted.map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      subscribedTopicIds: resolveTopicIds(memberSubscribedTopics(member, group.regexes), image),
      target: group.targetFor(member),
    })),
    isHomogeneous,
    partitionCount: (topicId) => image.topics.byId.get(topicId)?.partitions.size ?? 0,
  });
  const records: GroupCoordinatorRecord[] = [];
  for (const { memberId } of sorted) {
    const before = group.targets.get(memberId);
    const after = targets.get(memberId) ?? emptyTargetAssignment;
    if (before === undefined || !isSameTargetAssignment(before, after)) {
      records.push(targetAssignmentRecord(group.groupId, memberId, after));
    }
  }
  records.push(targetAssignmentEpochRecord(group.groupId, epoch, nowMs));
  return { records, targets };
}
