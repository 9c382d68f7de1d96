// Fetches the log end offsets of an external cluster's replicas, with at most one request per broker and poll.

import type { ClusterClient } from '../client/cluster-client.ts';
import { fetchReplicaOffsets } from '../client/replica-offsets.ts';
import type { MissingDataReasons } from './missing-data-reasons.ts';
import type { ClusterObservation } from './observation.ts';

/** The number of replicas per broker whose log ends a poll requests. It bounds the load on a large cluster. */
const replicasPerBrokerMax = 2000;

/** Under-replicated partitions take precedence, because the log ends of their replicas differ the most. */
export async function fetchReplicaLogEnds(
  client: Pick<ClusterClient, 'send' | 'nodeIds' | 'isUnresponsive'>,
  topics: ClusterObservation['topics'],
  gaps: MissingDataReasons,
): Promise<ClusterObservation['logEnds']> {
  const replicas = [...topics.values()].flatMap(({ topic, partitions }) =>
    partitions.flatMap(({ partition, replicas: ids, inSyncReplicas }) =>
      ids.map((brokerId) => ({ topic, partition, brokerId, missing: ids.length - inSyncReplicas.length })),
    ),
  );
  const logEnds = new Map<number, ReadonlyMap<string, number>>();
  await Promise.all(
    [...Map.groupBy(replicas, ({ brokerId }) => brokerId)].map(async ([brokerId, hosted]) => {
      if (!client.nodeIds.includes(brokerId) || client.isUnresponsive(brokerId)) return;
      const wanted = hosted.sort((one, other) => other.missing - one.missing).slice(0, replicasPerBrokerMax);
      try {
        logEnds.set(brokerId, await fetchReplicaOffsets(client, brokerId, wanted, 'logEnd'));
      } catch (error) {
        gaps.fail(gaps.nameOffsets(), error);
      }
    }),
  );
  return logEnds;
}
