// What an unclean election would cost, before anybody holds one: who would lead each partition that has no leader, where
// that replica's log ends, and where the lost leader's committed records ended when it was last heard of.

import type { ElectionLoss } from '../../contract/endpoints/topics.ts';
import { groupBy } from '../../core/group-by.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

/** Kafka's id of a client that looks at replicas: any of them answers, with its own log end. */
const debuggingReplicaId = -2;
const latest = -1;
const timeoutMs = 5000;

/** High watermark when it was last told; null: never. */
export type LastHighWatermarkLookup = (topic: string, partition: number) => number | null;

/** Of the partitions of a topic that have no leader. Throws ClusterError. */
export async function electionLosses(
  client: ClusterClient,
  topic: string,
  lastEndOf: LastHighWatermarkLookup,
): Promise<readonly ElectionLoss[]> {
  const { topics, brokers } = await client.sendToAny(metadataApi, {
    topics: [{ name: topic }],
    allowAutoTopicCreation: false,
  });
  const alive = new Set(brokers.map(({ nodeId }) => nodeId));
  const leaderless = (topics[0]?.partitions ?? []).filter(({ leaderId }) => leaderId < 0);
  const candidates = leaderless.map(({ partitionIndex: partition, replicaNodes, offlineReplicas }) => {
    // Kafka takes the first replica of the assignment that lives.
    const brokerId = replicaNodes.find((id) => alive.has(id) && !offlineReplicas.includes(id)) ?? null;
    return { partition, brokerId };
  });
  const ends = new Map<number, number>();
  await Promise.all(
    [...groupBy(candidates, ({ brokerId }) => brokerId)].map(async ([brokerId, some]) => {
      if (brokerId === null) return;
      const partitions = some.map(({ partition }) => ({ partitionIndex: partition, timestamp: latest }));
      const question = { replicaId: debuggingReplicaId, topics: [{ name: topic, partitions }] };
      // Some clusters don't answer this: then nobody knows how much it is.
      const answer = await client.send(brokerId, listOffsetsApi, question, { timeoutMs }).catch(() => null);
      for (const { partitionIndex, errorCode, offset } of answer?.topics[0]?.partitions ?? []) {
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
