// Chooses how a Fetch or Produce request identifies its topic.

import type { SendOptions } from '../../wire/net/rpc-client.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { ClusterClient } from './cluster-client.ts';

/** The last version of Fetch and Produce that identifies topics by name. */
const byNameVersionMax = 12;

/**
 * Returns the topic id and the send options for a Fetch or Produce request. If the topic has no id, the options
 * restrict the request to API versions that use topic names.
 *
 * Version negotiation alone is not enough: brokers with `inter.broker.protocol.version` below 2.8 advertise API
 * versions that need topic ids, but assign no ids.
 */
export function chooseTopicIdOrName(client: ClusterClient, topic: string): { topicId: string; options: SendOptions } {
  const topicId = client.topic(topic)?.topicId ?? zeroUuid;
  return { topicId, options: topicId === zeroUuid ? { versionMax: byNameVersionMax } : {} };
}
