// Describes consumer groups (KIP-848), share groups (KIP-932) and streams groups (KIP-1071). DescribeGroups covers only
// classic groups, so each of these types needs its own API.

import type { GroupDetail, GroupMemberDetail } from '../../contract/group-views.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { consumerGroupDescribeApi } from '../../wire/protocol/messages/consumer-group-describe.ts';
import { listGroupsApi } from '../../wire/protocol/messages/list-groups.ts';
import { shareGroupDescribeApi } from '../../wire/protocol/messages/share-group-describe.ts';
import {
  streamsGroupDescribeApi,
  type StreamsGroupDescribeResponse,
} from '../../wire/protocol/messages/streams-group-describe.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

export const nonClassicGroupTypes = ['consumer', 'share', 'streams'] as const;
export type NonClassicGroupType = (typeof nonClassicGroupTypes)[number];

/** The epoch with which a static member leaves temporarily. */
const awayEpoch = -2;

type DescribeGroupResult = { readonly errorCode: number; readonly detail: GroupDetail };
type GroupDescriber = (
  client: ClusterClient,
  coordinator: number,
  groupIds: string[],
) => Promise<readonly DescribeGroupResult[]>;

const describers: Readonly<Record<NonClassicGroupType, GroupDescriber>> = {
  async consumer(client, coordinator, groupIds) {
    const { groups } = await client.send(coordinator, consumerGroupDescribeApi, { groupIds });
    return groups.map(({ errorCode, groupId, groupState: state, assignorName: protocol, members: each }) => {
      const members = each.map((member) => ({
        ...toMemberDetail(member),
        instanceId: member.instanceId,
        ...(member.memberEpoch === awayEpoch && { isAway: true as const }),
      }));
      const type = 'consumer';
      return { errorCode, detail: { groupId, type, state, protocolType: type, protocol, coordinator, members } };
    });
  },
  async share(client, coordinator, groupIds) {
    const { groups } = await client.send(coordinator, shareGroupDescribeApi, { groupIds });
    return groups.map(({ errorCode, groupId, groupState: state, assignorName: protocol, members: each }) => {
      const members = each.map((member) => ({ ...toMemberDetail(member), instanceId: null }));
      const type = 'share';
      return { errorCode, detail: { groupId, type, state, protocolType: type, protocol, coordinator, members } };
    });
  },
  async streams(client, coordinator, groupIds) {
    const { groups } = await client.send(coordinator, streamsGroupDescribeApi, { groupIds });
    return groups.map((group) => {
      const { errorCode, groupId, groupState: state } = group;
      const members = group.members.map((member) => streamsMember(group, member));
      const type = 'streams';
      return { errorCode, detail: { groupId, type, state, protocolType: type, protocol: '', coordinator, members } };
    });
  },
};

/** Describes groups of one type on their coordinator. Throws if the coordinator does not respond. */
export function describeNonClassicGroups(
  client: ClusterClient,
  coordinator: number,
  type: NonClassicGroupType,
  groupIds: readonly string[],
): Promise<readonly DescribeGroupResult[]> {
  return describers[type](client, coordinator, [...groupIds]);
}

/**
 * Describes a consumer (KIP-848), share or streams group by trying each type's API in turn. Returns null if none
 * finds the group.
 */
export async function describeNonClassicGroup(client: ClusterClient, groupId: string): Promise<GroupDetail | null> {
  const coordinator = await client.coordinatorOf(groupId);
  for (const type of nonClassicGroupTypes) {
    const [found] = await describeNonClassicGroups(client, coordinator, type, [groupId]).catch(() => []);
    if (found?.errorCode === ErrorCode.NONE) return found.detail;
    if (found?.errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
      // Kafka withholds the whole description if the group uses a hidden topic, but still lists the group's state.
      const { groups } = await client.send(coordinator, listGroupsApi, {});
      const state = groups.find((each) => each.groupId === groupId)?.groupState ?? 'Unknown';
      return { ...found.detail, state, areMembersHidden: true };
    }
  }
  return null;
}

type DescribedMember = {
  readonly memberId: string;
  readonly clientId: string;
  readonly clientHost: string;
  readonly subscribedTopicNames: readonly string[];
  readonly subscribedTopicRegex?: string | null;
  readonly assignment: {
    readonly topicPartitions: readonly { readonly topicName: string; readonly partitions: readonly number[] }[];
  };
};

function toMemberDetail(member: DescribedMember): Omit<GroupMemberDetail, 'instanceId'> {
  const { memberId, clientId, clientHost, subscribedTopicNames, subscribedTopicRegex, assignment } = member;
  return {
    memberId,
    clientId,
    host: clientHost,
    topics: subscribedTopicNames,
    ...(subscribedTopicRegex && { pattern: subscribedTopicRegex }),
    assignment: assignment.topicPartitions.map(({ topicName, partitions }) => ({ topic: topicName, partitions })),
  };
}

type StreamsGroup = StreamsGroupDescribeResponse['groups'][number];

/**
 * Converts a streams group member, deriving its assigned partitions from its active tasks. It assumes that the task for
 * partition N reads partition N of every source topic in its subtopology.
 */
function streamsMember({ topology }: StreamsGroup, member: StreamsGroup['members'][number]): GroupMemberDetail {
  const { memberId, instanceId, clientId, clientHost } = member;
  const sources = new Map(
    (topology?.subtopologies ?? []).map(({ subtopologyId, sourceTopics, repartitionSourceTopics }) => [
      subtopologyId,
      [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)],
    ]),
  );
  const assignment = member.assignment.activeTasks.flatMap(({ subtopologyId, partitions }) =>
    (sources.get(subtopologyId) ?? []).map((topic) => ({ topic, partitions })),
  );
  const topics = [...new Set([...sources.values()].flat())];
  return { memberId, instanceId, clientId, host: clientHost, topics, assignment };
}
