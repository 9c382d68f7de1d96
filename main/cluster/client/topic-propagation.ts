// Waits until every broker knows a new topic. Metadata reaches brokers at different times, and clients such as kafkajs
// fail if the broker that they query does not know the topic yet.

import { NetworkError, type Clock } from '../../runtime/runtime.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import type { ClusterClient } from './cluster-client.ts';
import { pollUntil } from './poll-until.ts';

const responseTimeoutMs = 2000;

/**
 * Waits until each broker's metadata lists all of the topics. Skips brokers that are down, and gives up on a broker
 * after about two seconds.
 */
export async function waitForTopicPropagation(
  client: ClusterClient,
  clock: Clock,
  names: readonly string[],
): Promise<void> {
  const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
  const listsTopics = async (brokerId: number): Promise<boolean> => {
    try {
      const { topics } = await client.send(brokerId, metadataApi, request, { timeoutMs: responseTimeoutMs });
      return topics.every(({ partitions }) => partitions.length > 0);
    } catch (error) {
      if (error instanceof NetworkError) return true;
      throw error;
    }
  };
  await client.refresh([]);
  await Promise.all(client.nodeIds.map((brokerId) => pollUntil(clock, () => listsTopics(brokerId))));
}
