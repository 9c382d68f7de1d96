// Estimates how many records an unclean election would lose. For each leaderless partition, it finds the replica that
// would be elected, that replica's log end offset, and the last observed high watermark.

import type { UncleanElectionPrediction } from '../../contract/endpoints/topics.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { listOffsetsApi, listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

/**
 * Kafka's debugging replica id. If a ListOffsets request uses it, any replica, not just the leader, returns its own log
 * end offset.
 */
const debuggingReplicaId = -2;
const timeoutMs = 5000;

/** Returns a partition's last observed high watermark, or null if none was observed. */
export type HighWatermarkLookup = (topic: string, partition: number) => number | null;

/**
 * For each leaderless partition of the topic, returns the replica that an unclean election would choose and the offsets
 * that show how many records would be lost. Throws ClusterError.
 */
export async function estimateUncleanElectionLosses(
  client: ClusterClient,
  topic: string,
  lastEndOf: HighWatermarkLookup,
): Promise<readonly UncleanElectionPrediction[]> {
  const { topics, brokers } = await client.sendToAny(metadataApi, {
    topics: [{ name: topic }],
    allowAutoTopicCreation: false,
  });
  const alive = new Set(brokers.map(({ nodeId }) => nodeId));
  const leaderless = (topics[0]?.partitions ?? []).filter(({ leaderId }) => leaderId < 0);
  const candidates = leaderless.map(({ partitionIndex: partition, replicaNodes, offlineReplicas }) => {
    // Kafka elects the first live replica in the assignment.
    const brokerId = replicaNodes.find((id) => alive.has(id) && !offlineReplicas.includes(id)) ?? null;
    return { partition, brokerId };
  });
  const ends = new Map<number, number>();
  await Promise.all(
    [...Map.groupBy(candidates, ({ brokerId }) => brokerId)].map(async ([brokerId, brokerCandidates]) => {
      if (brokerId === null) return;
      const partitions = brokerCandidates.map(({ partition }) => ({
        partitionIndex: partition,
        timestamp: listOffsetsSpecialTimestamps.latest,
      }));
      const request = { replicaId: debuggingReplicaId, topics: [{ name: topic, partitions }] };
      // If the request fails, the data loss is reported as unknown. Some clusters reject ListOffsets requests that use
      // Kafka's debugging replica id (-2).
      const response = await client.send(brokerId, listOffsetsApi, request, { timeoutMs }).catch(() => null);
      for (const { partitionIndex, errorCode, offset } of response?.topics[0]?.partitions ?? []) {
        if (errorCode === ErrorCode.NONE) ends.set(partitionIndex, offset);
      }
    }),
  );
  return candidates
    .map(({ partition, brokerId }) => ({
      partition,
      brokerId,
      logEndOffset: ends.get(partition) ?? null,
      lastEndOffset: lastEndOf(topic, partition),
    }))
    .toSorted((a, b) => a.partition - b.partition);
}
