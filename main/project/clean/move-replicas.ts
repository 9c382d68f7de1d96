// Gives an emptied topic the replicas of the file. Unlike a new topic, a move keeps the topic's id, its offsets and its
// leader epochs, so running clients follow it.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { requireOk } from '../../cluster/cluster-error.ts';
import { waitUntilAvailable } from '../../cluster/topics/first-topics.ts';
import { alterReassignments } from '../../cluster/topics/reassignments.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { Clock } from '../../runtime/runtime.ts';

type MoveContext = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly handlers: Pick<EndpointHandlers, 'topic.electLeaders'>;
};

const metadataTimeoutMs = 10_000;

/** Throws ClusterError. */
export async function moveReplicas(
  { client, clock, handlers }: MoveContext,
  topic: string,
  assignment: readonly (readonly number[])[],
): Promise<void> {
  const targets = assignment.map((replicas, partition) => ({ topic, partition, replicas }));
  for (const { errorCode, errorMessage } of await alterReassignments(client, targets))
    requireOk(errorCode, errorMessage);
  await waitUntilAvailable(clock, async () => {
    const { partitions = [] } =
      (await client.metadata(metadataTimeoutMs)).topics.find(({ name }) => name === topic) ?? {};
    const moved = partitions.filter(({ partitionIndex, replicaNodes, isrNodes }) => {
      const isInSync = replicaNodes.every((id) => isrNodes.includes(id));
      return isInSync && replicaNodes.join() === assignment[partitionIndex]?.join();
    });
    return moved.length === assignment.length ? null : `the replicas of ${topic} are still moving`;
  });
  await handlers['topic.electLeaders']({ topic, partitions: null, unclean: false });
}
