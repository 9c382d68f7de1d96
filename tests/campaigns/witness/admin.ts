// The admin requests that prepare a scenario and perform its steps.

import type { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { requireOk } from '../../../main/cluster/cluster-error.ts';
import { alterPartitionReassignmentsApi } from '../../../main/wire/protocol/messages/alter-partition-reassignments.ts';
import { createPartitionsApi } from '../../../main/wire/protocol/messages/create-partitions.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { incrementalAlterConfigsApi } from '../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { listPartitionReassignmentsApi } from '../../../main/wire/protocol/messages/list-partition-reassignments.ts';
import type { Scenario } from './scenarios.ts';

const timeoutMs = 30_000;
const topicResource = 2;
const brokerResource = 4;
export const offsetsTopic = '__consumer_offsets';

/** Returns the ids of the new topics. */
export async function createTopics(
  client: ClusterClient,
  names: readonly string[],
  { replicas, topicConfigs }: Pick<Scenario, 'replicas' | 'topicConfigs'>,
): Promise<string[]> {
  const topics = names.map((name) => ({
    name,
    numPartitions: -1,
    replicationFactor: -1,
    assignments: replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
    configs: Object.entries(topicConfigs).map(([key, value]) => ({ name: key, value: String(value) })),
  }));
  const response = await client.sendToAny(createTopicsApi, { topics, timeoutMs });
  for (const { errorCode, errorMessage } of response.topics) requireOk(errorCode, errorMessage);
  return response.topics.map(({ topicId }) => topicId);
}

/** Creates the offsets topic before any group does, so that the coordinator is on a known broker. */
export async function createOffsetsTopic(client: ClusterClient, replicas: readonly number[]): Promise<void> {
  await createTopics(client, [offsetsTopic], {
    replicas: [replicas],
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

type Move = { readonly from: readonly number[]; readonly to: readonly number[]; readonly bytesPerSecond: number };

/** Throttles the move of each topic's first partition, as kafka-reassign-partitions does. */
export async function throttleMove(client: ClusterClient, names: readonly string[], move: Move): Promise<void> {
  const alter = async (nodeId: number, resourceType: number, resourceName: string, values: Record<string, string>) => {
    const configs = Object.entries(values).map(([name, value]) => ({ name, value, configOperation: 0 }));
    const resources = [{ resourceType, resourceName, configs }];
    const { responses } = await client.send(nodeId, incrementalAlterConfigsApi, { resources, validateOnly: false });
    for (const { errorCode, errorMessage } of responses) requireOk(errorCode, errorMessage);
  };
  const added = move.to.filter((id) => !move.from.includes(id));
  for (const name of names) {
    await alter(1, topicResource, name, {
      'leader.replication.throttled.replicas': move.from.map((id) => `0:${id}`).join(),
      'follower.replication.throttled.replicas': added.map((id) => `0:${id}`).join(),
    });
  }
  for (const id of [...move.from, ...added]) {
    await alter(id, brokerResource, String(id), {
      'leader.replication.throttled.rate': String(move.bytesPerSecond),
      'follower.replication.throttled.rate': String(move.bytesPerSecond),
    });
  }
}

export async function isMoving(client: ClusterClient): Promise<boolean> {
  const response = await client.sendToAny(listPartitionReassignmentsApi, { topics: null, timeoutMs }, timeoutMs);
  requireOk(response.errorCode, response.errorMessage);
  return response.topics.length > 0;
}
