// Chooses how a Fetch or Produce request identifies its topic.

import type { SendOptions } from '../../wire/net/rpc-client.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { ClusterClient } from './cluster-client.ts';

/** The last version of both APIs that identifies topics by name. */
const byNameVersionMax = 12;

/**
 * Brokers with `inter.broker.protocol.version` below 2.8 offer the versions that need topic ids, but assign no ids.
 * Requests for such a topic must use an older version.
 */
export function topicAddress(client: ClusterClient, topic: string): { topicId: string; options: SendOptions } {
  const topicId = client.topic(topic)?.topicId ?? zeroUuid;
  return { topicId, options: topicId === zeroUuid ? { versionMax: byNameVersionMax } : {} };
}
