// The description of a group, for `group describe` and for MCP.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { Bridge } from '../../../main/contract/contract.ts';
import type { ClusterView } from '../../../main/contract/views.ts';
import { didYouMean } from '../usage.ts';

export type GroupDescription = Awaited<ReturnType<typeof describeGroup>>;

/** `partitions` is null if the group's offsets are unknown. Throws ClusterError if the group does not exist. */
export async function describeGroup(request: Bridge['request'], { groups }: ClusterView, groupId: string) {
  const detail = await request('groups.describe', { groupId }).catch((error: unknown) => {
    if (error instanceof ClusterError && error.code === 'GROUP_ID_NOT_FOUND') return null;
    throw error;
  });
  // Before Kafka 4.0, a group that does not exist is reported as "Dead".
  if (detail === null || detail.state === 'Dead') {
    const names = groups.map((group) => group.groupId);
    throw new ClusterError('GROUP_ID_NOT_FOUND', `there is no group ${groupId}${didYouMean(groupId, names)}`);
  }
  const polled = groups.find((group) => group.groupId === groupId);
  return { ...polled, ...detail, totalLag: polled?.totalLag ?? null, partitions: polled?.partitions ?? null };
}
