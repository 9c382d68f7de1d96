// The admin requests that prepare a scenario and perform its steps.

import type { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { requireOk } from '../../../main/cluster/cluster-error.ts';
import { alterPartitionReassignmentsApi } from '../../../main/wire/protocol/messages/alter-partition-reassignments.ts';
import { createPartitionsApi } from '../../../main/wire/protocol/messages/create-partitions.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import type { Scenario } from './scenarios.ts';

const timeoutMs = 30_000;
export const offsetsTopic = '__consumer_offsets';

/** Returns the ids of the new topics. */
export async function createTopics(
  client: ClusterClient,
  names: readonly string[],
  { partitions, replicas, topicConfigs }: Pick<Scenario, 'partitions' | 'replicas' | 'topicConfigs'>,
): Promise<string[]> {
  const topics = names.map((name) => ({
    name,
    numPartitions: -1,
    replicationFactor: -1,
    assignments: Array.from({ length: partitions }, (_, partitionIndex) => ({ partitionIndex, brokerIds: replicas })),
    configs: Object.entries(topicConfigs).map(([key, value]) => ({ name: key, value: String(value) })),
  }));
  const response = await client.sendToAny(createTopicsApi, { topics, timeoutMs });
  for (const { errorCode, errorMessage } of response.topics) requireOk(errorCode, errorMessage);
  return response.topics.map(({ topicId }) => topicId);
}

/** Creates the offsets topic before any group does, so that the coordinator is on a known broker. */
export async function createOffsetsTopic(client: ClusterClient, replicas: readonly number[]): Promise<void> {
  await createTopics(client, [offsetsTopic], {
    partitions: 1,
    replicas,
    topicConfigs: { 'cleanup.policy': 'compact' },
  });
}

export async function reassign(client: ClusterClient, names: readonly string[], replicas: readonly number[]) {
  const topics = names.map((name) => ({ name, partitions: [{ partitionIndex: 0, replicas }] }));
  const response = await client.sendToAny(alterPartitionReassignmentsApi, { topics, timeoutMs });
  for (const { errorCode, errorMessage } of [response, ...response.responses.flatMap(({ partitions }) => partitions)])
    requireOk(errorCode, errorMessage);
}

export async function addPartitions(client: ClusterClient, names: readonly string[], count: number): Promise<void> {
  const topics = names.map((name) => ({ name, count, assignments: null }));
  const { results } = await client.sendToAny(createPartitionsApi, { topics, timeoutMs, validateOnly: false });
  for (const { errorCode, errorMessage } of results) requireOk(errorCode, errorMessage);
}
