// Reads every group with its members and offsets. Each broker lists the groups that it coordinates, so FindCoordinator
// is never sent: on a cluster that has no `__consumer_offsets` yet, that request would create the topic.

import { mayHideGroups } from '../client/login-scope.ts';
import { offsetsTopic } from '../../core/partitions/internal-topics.ts';
import type { ClusterShapeGroup, ClusterShapeGroupOffset } from '../../contract/cluster-shape.ts';
import type { GroupMemberDetail } from '../../contract/group-views.ts';
import { splitIntoChunks } from '../../core/collections/chunks.ts';
import { partitionName } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { listGroupsApi, type ListGroupsResponse } from '../../wire/protocol/messages/list-groups.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { describeListedGroups, fetchOffsetsOfListedGroups } from '../external/observed-groups.ts';
import { extractCommittedOffsets } from '../groups/committed-offsets.ts';
import { nonClassicGroupTypes } from '../groups/non-classic-groups.ts';
import { fetchShareOffsets } from '../groups/share-offsets.ts';
import type { MissingClusterDataCollector } from './shape-gaps.ts';

const groupsPerRequest = 500;

type ListedGroup = ListGroupsResponse['groups'][number];

/** Returns the groups sorted by id. The client must have the metadata of all topics. */
export async function readGroups(
  client: ClusterClient,
  gaps: MissingClusterDataCollector,
): Promise<readonly ClusterShapeGroup[]> {
  if (client.topic(offsetsTopic)?.partitions.some(({ leader }) => leader < 0) === true) {
    gaps.add('groups', `a partition of ${offsetsTopic} has no leader, so its groups are not listed`);
  }
  // Deduplicate the groups by id, because two brokers can list the same group while its coordinator moves.
  const groups = new Map<string, ClusterShapeGroup>();
  await Promise.all(
    client.nodeIds.map(async (coordinator) => {
      const subject = `broker ${coordinator}`;
      const response = await gaps.attempt('groups', [subject], client.send(coordinator, listGroupsApi, {}));
      if (response === null || !gaps.checkErrorCode('groups', response.errorCode, subject)) return;
      for (const chunk of splitIntoChunks(response.groups, groupsPerRequest)) {
        for (const group of await readChunk(client, coordinator, chunk, gaps)) groups.set(group.groupId, group);
      }
    }),
  );
  return [...groups.values()].sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
}

async function readChunk(
  client: ClusterClient,
  coordinator: number,
  listed: readonly ListedGroup[],
  gaps: MissingClusterDataCollector,
): Promise<readonly ClusterShapeGroup[]> {
  const ids = listed.map(({ groupId }) => groupId);
  const described = await gaps.attempt('group-members', ids, describeListedGroups(client, coordinator, listed));
  const offsetsByGroup = await readGroupOffsets(client, coordinator, listed, gaps);
  const partitionCount = client.topic(offsetsTopic)?.partitions.length ?? 0;
  return listed.map(({ groupId, groupType, protocolType, groupState }): ClusterShapeGroup => {
    const { errorCode = ErrorCode.UNKNOWN_SERVER_ERROR, detail = null } = described?.get(groupId) ?? {};
    const known = described !== null && gaps.checkErrorCode('group-members', errorCode, groupId) ? detail : null;
    const members = known?.members ?? [];
    const assignment = mergeAssignments(members);
    const subscribed = [...members.flatMap(({ topics }) => topics), ...assignment.map(({ topic }) => topic)];
    const offsets = offsetsByGroup.get(groupId) ?? null;
    return {
      groupId,
      type: nonClassicGroupTypes.find((type) => type === groupType.toLowerCase()) ?? 'classic',
      protocolType,
      state: known?.state ?? groupState,
      coordinator,
      coordinatorPartition: partitionCount === 0 ? null : coordinatorPartition(groupId, partitionCount),
      memberCount: known === null ? null : members.length,
      topics: [...new Set([...subscribed, ...(offsets ?? []).map(({ topic }) => topic)])].sort(),
      subscribedTopics: [...new Set(subscribed)].sort(),
      assignment,
      ...(members.length > 0 && { partitionsByMember: members.map(listPartitionNames) }),
      offsets,
    };
  });
}

function listPartitionNames({ assignment }: GroupMemberDetail): string[] {
  return assignment.flatMap(({ topic, partitions }) => partitions.map((index) => partitionName(topic, index)));
}

function mergeAssignments(members: readonly GroupMemberDetail[]): ClusterShapeGroup['assignment'] {
  const assigned = members.flatMap(({ assignment }) => assignment);
  return [...Map.groupBy(assigned, ({ topic }) => topic)].map(([topic, topicAssignments]) => ({
    topic,
    partitions: [...new Set(topicAssignments.flatMap(({ partitions }) => partitions))].sort((a, b) => a - b),
  }));
}

async function readGroupOffsets(
  client: ClusterClient,
  coordinator: number,
  listed: readonly ListedGroup[],
  gaps: MissingClusterDataCollector,
): Promise<ReadonlyMap<string, readonly ClusterShapeGroupOffset[]>> {
  const byGroup = new Map<string, readonly ClusterShapeGroupOffset[]>();
  const shareIds = listed.filter(({ protocolType }) => protocolType === 'share').map(({ groupId }) => groupId);
  const otherIds = listed.filter(({ protocolType }) => protocolType !== 'share').map(({ groupId }) => groupId);
  const names = new Map(client.topics().map(({ topicId, name }) => [topicId, name]));
  const committed = await gaps.attempt(
    'group-offsets',
    otherIds,
    fetchOffsetsOfListedGroups(client, coordinator, listed),
  );
  for (const [groupId, response] of committed ?? []) {
    const { errorCode, offsets } = extractCommittedOffsets(response, (topicId) => names.get(topicId) ?? null);
    if (!gaps.checkErrorCode('group-offsets', errorCode, groupId)) continue;
    const groupOffsets = offsets.map(({ topic, partition, committedOffset }) => ({
      topic,
      partition,
      offset: committedOffset,
    }));
    byGroup.set(groupId, groupOffsets);
  }
  const shared = await gaps.attempt('group-offsets', shareIds, fetchShareOffsets(client, coordinator, shareIds));
  for (const [groupId, { errorCode, offsets }] of shared ?? []) {
    if (!gaps.checkErrorCode('group-offsets', errorCode, groupId)) continue;
    const groupOffsets = offsets.flatMap(({ topic, partition, startOffset }) =>
      startOffset === null ? [] : [{ topic, partition, offset: startOffset }],
    );
    byGroup.set(groupId, groupOffsets);
  }
  return byGroup;
}

/** Adds an entry to `gaps` if ACLs may hide groups from the user. */
export async function detectGroupsHiddenByAcls(
  client: ClusterClient,
  gaps: MissingClusterDataCollector,
): Promise<void> {
  if ((await gaps.attempt('groups', [], mayHideGroups(client))) === true) {
    gaps.add('groups', 'this user is not authorized to describe every group', [], 'denied');
  }
}
