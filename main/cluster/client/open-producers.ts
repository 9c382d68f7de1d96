// Fetches the active producers of partitions with DescribeProducers (KIP-664). If a partition cannot be described, the
// call still succeeds and lists that partition in `problems`.

import { errorMessage } from '../../core/error-message.ts';
import { partitionName } from '../../core/ids.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import {
  describeProducersApi,
  type DescribeProducersResponse,
} from '../../wire/protocol/messages/describe-producers.ts';
import type { ClusterClient } from './cluster-client.ts';
import { sendToLeaders, partitionsWithLeader, type TopicPartition } from './partition-leaders.ts';

export type ActiveProducer = TopicPartition &
  DescribeProducersResponse['topics'][number]['partitions'][number]['activeProducers'][number];

export type DescribeProducersResult = {
  readonly producers: readonly ActiveProducer[];
  /** Why a partition could not be described, keyed by `topic-partition`. */
  readonly problems: ReadonlyMap<string, string>;
};

/**
 * Fetches the active producers from the partitions' leaders. The client must already have metadata for the partitions.
 */
export async function describeProducers(
  client: ClusterClient,
  partitions: readonly TopicPartition[],
): Promise<DescribeProducersResult> {
  const problems = new Map<string, string>();
  const onlinePartitions = partitionsWithLeader(client, partitions);
  const hasLeader = new Set(onlinePartitions);
  for (const each of partitions) {
    if (!hasLeader.has(each)) problems.set(partitionName(each.topic, each.partition), 'no leader');
  }
  const responses = await sendToLeaders(client, onlinePartitions, async (leader, topics) => {
    const requested = topics.map((each) => ({ name: each.name, partitionIndexes: each.partitions }));
    try {
      return (await client.send(leader, describeProducersApi, { topics: requested })).topics;
    } catch (error) {
      const reason = describeBrokerFailure(leader, error);
      for (const { name, partitions: indexes } of topics)
        for (const partition of indexes) problems.set(partitionName(name, partition), reason);
      return [];
    }
  });
  const producers: ActiveProducer[] = [];
  for (const { name: topic, partitions: results } of responses.flat()) {
    for (const { partitionIndex: partition, errorCode, activeProducers } of results) {
      if (errorCode !== ErrorCode.NONE) problems.set(partitionName(topic, partition), errorName(errorCode));
      for (const each of activeProducers) producers.push({ ...each, topic, partition });
    }
  }
  return { producers, problems };
}

/** Returns a message for the user that explains why a request to a broker failed. */
export function describeBrokerFailure(brokerId: number, error: unknown): string {
  return error instanceof NetworkError ? `broker ${brokerId} is not responding` : errorMessage(error);
}
