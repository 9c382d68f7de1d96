// Helpers for requests that go to partition leaders, such as ListOffsets. They split a request about many partitions
// into one request per leader.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import type { ClusterClient } from './cluster-client.ts';
import { ClusterError } from '../cluster-error.ts';

export type TopicPartition = { readonly topic: string; readonly partition: number };
export type TopicPartitionNumbers = { readonly name: string; readonly partitions: readonly number[] };
export type ListedOffset = TopicPartition & {
  readonly errorCode: number;
  /** The offset, or −1 if the lookup failed or no record is at or after the requested timestamp. */
  readonly offset: number;
  readonly timestamp: number;
};

type ListOffsetsOptions = {
  /** The timestamp to look up, or a special ListOffsets value: −1 for the latest offset, and −2 for the earliest. */
  readonly timestamp: number;
  /** Isolation level 1 is read_committed, which makes the latest offset the last stable offset. */
  readonly isolationLevel?: number;
};

const timeoutMs = 10_000;

/** Returns the topic's partition numbers. Throws ClusterError if the topic does not exist or cannot be described. */
export async function fetchPartitionNumbers(client: ClusterClient, topic: string): Promise<readonly number[]> {
  await client.refresh([topic]);
  const known = client.topic(topic);
  if (known !== null) return [...known.partitions.keys()];
  // The cache does not record why a topic is absent, and a topic that the login cannot describe may exist.
  const { topics } = await client.sendToAny(metadataApi, { topics: [{ name: topic }], allowAutoTopicCreation: false });
  if (topics[0]?.errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED)
    throw new ClusterError(
      'TOPIC_AUTHORIZATION_FAILED',
      `this login has no permission to describe topic ${topic}`,
      'check its name, add an ACL that allows it, or use another login',
    );
  throw new ClusterError(
    'UNKNOWN_TOPIC_OR_PARTITION',
    `there is no topic ${topic}`,
    'check its name; it may also have been deleted',
  );
}

/** Returns the partitions that have a leader in the cached metadata. */
export function partitionsWithLeader(
  client: ClusterClient,
  partitions: readonly TopicPartition[],
): readonly TopicPartition[] {
  return partitions.filter(({ topic, partition }) => client.leaderOf(topic, partition) >= 0);
}

/**
 * Groups the partitions by leader and calls the `send` callback once per leader. Throws ClusterError if a partition has
 * no leader.
 */
export async function sendToLeaders<Result>(
  client: ClusterClient,
  partitions: readonly TopicPartition[],
  send: (leader: number, topics: readonly TopicPartitionNumbers[]) => Promise<Result>,
): Promise<readonly Result[]> {
  const byLeader = Map.groupBy(partitions, ({ topic, partition }) => client.leaderOf(topic, partition));
  const leaderless = byLeader.get(-1)?.[0];
  if (leaderless !== undefined) {
    throw new ClusterError(
      'LEADER_NOT_AVAILABLE',
      `${leaderless.topic}-${leaderless.partition} has no leader`,
      'start a broker that holds an in-sync replica of it',
    );
  }
  return Promise.all(
    [...byLeader].map(([leader, leaderPartitions]) => send(leader, groupPartitionsByTopic(leaderPartitions))),
  );
}

export async function listOffsets(
  client: ClusterClient,
  partitions: readonly TopicPartition[],
  at: ListOffsetsOptions,
): Promise<readonly ListedOffset[]> {
  const responses = await sendToLeaders(client, partitions, (leader, topics) =>
    listLeaderOffsets(client, leader, topics, at),
  );
  return responses.flat();
}

/** Lists the offsets of partitions that one broker leads. */
export async function listLeaderOffsets(
  client: ClusterClient,
  leader: number,
  leaderTopics: readonly TopicPartitionNumbers[],
  { timestamp, isolationLevel = 0 }: ListOffsetsOptions,
): Promise<readonly ListedOffset[]> {
  const requested = leaderTopics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map((partitionIndex) => ({ partitionIndex, timestamp })),
  }));
  const { topics } = await client.send(leader, listOffsetsApi, {
    replicaId: -1,
    isolationLevel,
    topics: requested,
    timeoutMs,
  });
  return topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex, ...found }) => ({ topic, partition: partitionIndex, ...found })),
  );
}

export function groupPartitionsByTopic(partitions: readonly TopicPartition[]): readonly TopicPartitionNumbers[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, topicPartitions]) => ({
    name,
    partitions: topicPartitions.map(({ partition }) => partition),
  }));
}
