// Finds the consumer groups of the program under test, and lists or removes their members. Removing a dead or frozen
// member avoids a wait for its session timeout, which is 45 s by default.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { GroupCoordinatorClient } from '../../cluster/groups/group-coordinator.ts';
import { describeGroup } from '../../cluster/groups/group-description.ts';
import type { GroupDetail } from '../../contract/group-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { leaveGroupApi } from '../../wire/protocol/messages/leave-group.ts';
import { shareGroupHeartbeatApi } from '../../wire/protocol/messages/share-group-heartbeat.ts';
import { streamsGroupHeartbeatApi } from '../../wire/protocol/messages/streams-group-heartbeat.ts';
import type { Clock } from '../../runtime/runtime.ts';

/** The member epoch that means "leave the group" (KIP-848). */
const leaveEpoch = -1;

/**
 * Returns the groups that are assumed to belong to the program under test. `earlier` lists the groups that had members
 * before the program started. Such a group is included only if it reads one of the program's input topics. All other
 * groups are included.
 */
export function findGroupsOfProgram(
  groups: readonly GroupView[],
  inputs: readonly string[],
  earlier: ReadonlySet<string>,
): readonly string[] {
  const isOfProgram = ({ groupId, partitions }: GroupView): boolean =>
    !earlier.has(groupId) || partitions.some(({ topic }) => inputs.includes(topic));
  return groups.filter(isOfProgram).map(({ groupId }) => groupId);
}

export async function removeGroupMembers(
  client: ClusterClient,
  clock: Clock,
  groupIds: readonly string[],
): Promise<void> {
  const coordinators = new GroupCoordinatorClient(client, clock);
  for (const groupId of groupIds) await removeMembers(client, await describeGroup(client, coordinators, groupId));
}

export async function removeMembers(client: ClusterClient, group: GroupDetail): Promise<void> {
  const { groupId, type, members, coordinator } = group;
  if (members.length === 0) return;
  if (type === 'classic') {
    const leavers = members.map(({ memberId, instanceId }) => ({ memberId, groupInstanceId: instanceId }));
    await client.send(coordinator, leaveGroupApi, { groupId, members: leavers });
    return;
  }
  for (const { memberId } of members) {
    const leave = { groupId, memberId, memberEpoch: leaveEpoch };
    if (type === 'share') await client.send(coordinator, shareGroupHeartbeatApi, leave);
    else if (type === 'streams') await client.send(coordinator, streamsGroupHeartbeatApi, leave);
    else await client.send(coordinator, consumerGroupHeartbeatApi, leave);
  }
}

/** Returns the ids of the members of all these groups. */
export async function listGroupMembers(
  client: ClusterClient,
  clock: Clock,
  groupIds: readonly string[],
): Promise<readonly string[]> {
  const coordinators = new GroupCoordinatorClient(client, clock);
  const groups = await Promise.all(groupIds.map((groupId) => describeGroup(client, coordinators, groupId)));
  return groups.flatMap(({ members }) => members.map(({ memberId }) => memberId));
}
