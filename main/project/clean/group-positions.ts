// Finds the running groups that have not reached the new start of a log, and moves the offsets that lie before it.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { groupPartitionsByTopic, type TopicPartition } from '../../cluster/client/partition-leaders.ts';
import { GroupCoordinatorClient, requireGroupOk } from '../../cluster/groups/group-coordinator.ts';
import type { GroupView } from '../../contract/views.ts';
import type { FetchRun } from '../../core/clients/consumer-activity.ts';
import { partitionName } from '../../core/ids.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { alterShareGroupOffsetsApi } from '../../wire/protocol/messages/alter-share-group-offsets.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';

export type NewStart = TopicPartition & { readonly offset: number };

/** Returns the latest fetches of a group in a partition such as `orders-0`, if the brokers report them. */
export type FetchLookup = (groupId: string, partition: string) => FetchRun | undefined;

const isShareGroup = (group: GroupView): boolean => group.protocolType === 'share';

/**
 * Returns the partitions in which a connected member has neither fetched nor committed up to the start. Its next fetch
 * there is out of range, and `auto.offset.reset=latest` then skips whatever was written meanwhile. A share group is never
 * behind, because the broker moves its start.
 */
export function listUnreached(group: GroupView, starts: readonly NewStart[], findFetches: FetchLookup): NewStart[] {
  if (isShareGroup(group)) return [];
  const connected = group.members.filter(({ disconnectedMs }) => disconnectedMs === undefined);
  const assigned = group.partitions.filter(({ memberId }) => memberId !== null);
  // During a rebalance, no partition has a member.
  const read = group.state === 'Stable' ? assigned : group.partitions;
  const topics = new Set(connected.length === 0 ? [] : read.map(({ topic }) => topic));
  const known = new Map(group.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
  return starts.filter(({ topic, partition, offset }) => {
    if (!topics.has(topic)) return false;
    const name = partitionName(topic, partition);
    const run = findFetches(group.groupId, name);
    const fetched = run?.end === null ? Math.max(run.offset, run.servedEnd ?? 0) : -1;
    return Math.max(fetched, known.get(name)?.committedOffset ?? -1) < offset;
  });
}

/**
 * Commits the new starts for a group that read `topics`, and returns the offsets that it changed. Throws ClusterError.
 *
 * A consumer commits only after it has processed a record, so a running group would keep its old lag as well. Kafka accepts
 * a commit for such a group only in the name of a member. The consumer's own position is not affected by it.
 */
export async function moveGroupToStarts(
  { client, clock }: { readonly client: ClusterClient; readonly clock: Clock },
  group: GroupView,
  topics: ReadonlySet<string>,
  starts: readonly NewStart[],
): Promise<readonly NewStart[]> {
  const { groupId, members, generation } = group;
  const coordinator = new GroupCoordinatorClient(client, clock);
  const own = starts.filter(({ topic }) => topics.has(topic));
  const offsets = new Map(own.map(({ topic, partition, offset }) => [partitionName(topic, partition), offset]));
  const offsetOf = (topic: string, partition: number) => offsets.get(partitionName(topic, partition)) ?? 0;
  const [member] = members;
  if (own.length === 0 || (isShareGroup(group) && member !== undefined)) return [];
  if (isShareGroup(group)) {
    const rows = groupPartitionsByTopic(own).map(({ name, partitions }) => ({
      topicName: name,
      partitions: partitions.map((partitionIndex) => ({ partitionIndex, startOffset: offsetOf(name, partitionIndex) })),
    }));
    const response = await coordinator.send(
      groupId,
      alterShareGroupOffsetsApi,
      { groupId, topics: rows },
      (all) => all,
    );
    for (const { errorCode, errorMessage } of [response, ...response.responses.flatMap(({ partitions }) => partitions)])
      requireGroupOk(errorCode, errorMessage);
    return own;
  }
  const committed = await coordinator.fetchCommittedOffsets(groupId, { requireStable: false });
  const behind = own.filter(
    ({ topic, partition, offset }) => (committed.get(topic)?.get(partition)?.committedOffset ?? -1) < offset,
  );
  if (behind.length === 0) return [];
  const request = {
    groupId,
    memberId: member?.memberId ?? '',
    generationIdOrMemberEpoch: member === undefined ? -1 : (generation ?? -1),
    topics: groupPartitionsByTopic(behind).map(({ name, partitions }) => ({
      name,
      topicId: client.topic(name)?.topicId ?? '',
      partitions: partitions.map((partitionIndex) => ({
        partitionIndex,
        committedOffset: offsetOf(name, partitionIndex),
        committedLeaderEpoch: -1,
        committedMetadata: '',
      })),
    })),
  };
  const response = await coordinator.send(groupId, offsetCommitApi, request, (all) => all.topics[0]?.partitions[0]);
  for (const { errorCode } of response.topics.flatMap(({ partitions }) => partitions)) requireGroupOk(errorCode);
  return behind;
}
