// Requests the offsets at which leader epochs end in the current leaders' logs. A reader needs them to notice a
// truncation after which the log has grown past its position again, because its fetches then succeed (KIP-320).

import type { InputOf } from '../../contract/contract.ts';
import type { EpochEnd, PartitionEpoch } from '../../contract/endpoints/records.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { offsetForLeaderEpochApi } from '../../wire/protocol/messages/offset-for-leader-epoch.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';

const consumerReplicaId = -1;
const leadershipErrors: ReadonlySet<number> = new Set([
  ErrorCode.NOT_LEADER_OR_FOLLOWER,
  ErrorCode.LEADER_NOT_AVAILABLE,
  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  ErrorCode.KAFKA_STORAGE_ERROR,
]);

export async function fetchEpochEnds(
  client: ClusterClient,
  { topic, epochs }: InputOf<'messages.epochEnds'>,
): Promise<readonly EpochEnd[]> {
  await client.refresh([topic]);
  if (!client.supportsApi(offsetForLeaderEpochApi as Api))
    return epochs.map(({ partition }) => ({ partition, end: null }));
  const byLeader = Map.groupBy(epochs, ({ partition }) => client.leaderOf(topic, partition));
  const requests = [...byLeader].map(([leader, partitions]) => requestFromLeader(client, leader, topic, partitions));
  return (await Promise.all(requests)).flat();
}

async function requestFromLeader(
  client: ClusterClient,
  leader: number,
  topic: string,
  partitions: readonly PartitionEpoch[],
): Promise<readonly EpochEnd[]> {
  if (leader < 0) return [];
  try {
    const request = { replicaId: consumerReplicaId, topics: [{ topic, partitions }] };
    const response = await client.send(leader, offsetForLeaderEpochApi, request);
    return response.topics
      .flatMap((each) => each.partitions)
      .filter(({ errorCode }) => !leadershipErrors.has(errorCode))
      .map(({ partition, errorCode, leaderEpoch, endOffset }) => {
        const isKnown = errorCode === ErrorCode.NONE && leaderEpoch >= 0 && endOffset >= 0;
        return { partition, end: isKnown ? { leaderEpoch, offset: endOffset } : null };
      });
  } catch (error) {
    if (error instanceof NetworkError) return [];
    throw error;
  }
}
