// The requests that find out whether a partition can be read and written, and whether a group can commit. They write
// records and offsets, so they must only be sent to a cluster that is thrown away afterwards.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { errorName } from '../../wire/protocol/errors.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { initProducerIdApi } from '../../wire/protocol/messages/init-producer-id.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';

/** `NONE` on success, otherwise an error name, such as a Kafka error or `UNREACHABLE`. */
export type ProbeErrorName = string;

/**
 * The timeout for probes. Produce and ListOffsets requests pass it to the broker. For OffsetCommit and InitProducerId,
 * it is the client-side timeout.
 */
const writeTimeoutMs = 3000;
/**
 * The client-side timeout of a Produce request. It is longer than the broker-side timeout, so that the broker's
 * response, with an error for each partition, arrives first.
 */
const produceTimeoutMs = 2 * writeTimeoutMs;
const earliestTimestamp = -2;
const transactionKeyType = 1;
const probeKey = Buffer.from('highwater-rehearsal');

/**
 * Returns a group id or transactional id that hashes to the given partition of `__consumer_offsets` or
 * `__transaction_state`.
 */
export function findCoordinatorKeyForPartition(partition: number, partitionCount: number): string {
  for (let number = 0; ; number++) {
    const id = `highwater-rehearsal-${number}`;
    if (coordinatorPartition(id, partitionCount) === partition) return id;
  }
}

/** Partitions that have the same leader in the client's metadata. */
export type PartitionsOfLeader = {
  readonly leader: number;
  readonly partitions: readonly { readonly topic: string; readonly partition: number }[];
};

/** Requests the first offset of each partition from the leader. Returns the error names by `topic-partition`. */
export function probeReads(
  client: ClusterClient,
  leaderPartitions: PartitionsOfLeader,
): Promise<Map<string, ProbeErrorName>> {
  return collectResponses(leaderPartitions, async () => {
    const topics = byTopic(leaderPartitions).map(([name, indexes]) => ({
      name,
      partitions: indexes.map((partitionIndex) => ({ partitionIndex, timestamp: earliestTimestamp })),
    }));
    const response = await client.send(leaderPartitions.leader, listOffsetsApi, {
      replicaId: -1,
      topics,
      timeoutMs: writeTimeoutMs,
    });
    return response.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, errorCode }) => [`${name}-${partitionIndex}`, errorCode] as const),
    );
  });
}

/** Writes one record with acks=all to each partition. Returns the error names by `topic-partition`. */
export function probeWrites(
  client: ClusterClient,
  leaderPartitions: PartitionsOfLeader,
  timestamp: number,
): Promise<Map<string, ProbeErrorName>> {
  return collectResponses(leaderPartitions, async () => {
    // The record has a key, because a compacted topic rejects records without one.
    const records = buildBatch({}, [{ key: probeKey, value: probeKey, timestamp }]);
    const topicData = byTopic(leaderPartitions).map(([name, indexes]) => ({
      name,
      topicId: client.topic(name)?.topicId ?? '',
      partitionData: indexes.map((index) => ({ index, records })),
    }));
    const body = { acks: -1, timeoutMs: writeTimeoutMs, topicData };
    const response = await client.send(leaderPartitions.leader, produceApi, body, { timeoutMs: produceTimeoutMs });
    // From version 13 on, the response identifies a topic only by its id.
    const names = new Map(topicData.map(({ name, topicId }) => [topicId, name]));
    return response.responses.flatMap(({ name, topicId, partitionResponses }) =>
      partitionResponses.map(({ index, errorCode }) => [`${names.get(topicId) ?? name}-${index}`, errorCode] as const),
    );
  });
}

/** Commits offset 0 of the topic's first partition for a group that has no members. */
export function probeOffsetCommit(client: ClusterClient, groupId: string, topic: string): Promise<ProbeErrorName> {
  return sendProbe(async () => {
    await client.refresh([topic]);
    const partitions = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: '' }];
    const topics = [{ name: topic, topicId: client.topic(topic)?.topicId ?? '', partitions }];
    const coordinator = await client.coordinatorOf(groupId);
    const response = await client.send(
      coordinator,
      offsetCommitApi,
      { groupId, topics },
      { timeoutMs: writeTimeoutMs },
    );
    return response.topics[0]?.partitions[0]?.errorCode ?? -1;
  });
}

/** Initializes a transactional producer, which the coordinator records in `__transaction_state`. */
export function probeTransactionCoordinator(client: ClusterClient, transactionalId: string): Promise<ProbeErrorName> {
  return sendProbe(async () => {
    await client.refresh([]);
    const found = await client.sendToAny(findCoordinatorApi, {
      keyType: transactionKeyType,
      coordinatorKeys: [transactionalId],
    });
    const { errorCode, nodeId } = found.coordinators[0] ?? found;
    if (errorCode !== 0) return errorCode;
    const body = { transactionalId, transactionTimeoutMs: writeTimeoutMs };
    return (await client.send(nodeId, initProducerIdApi, body, { timeoutMs: writeTimeoutMs })).errorCode;
  });
}

function byTopic({ partitions }: PartitionsOfLeader): [string, number[]][] {
  const topics = Map.groupBy(partitions, ({ topic }) => topic);
  return [...topics].map(([topic, topicPartitions]) => [topic, topicPartitions.map(({ partition }) => partition)]);
}

/**
 * Runs a request that covers many partitions. If the whole request fails, its error is reported for every partition.
 */
async function collectResponses(
  { leader, partitions }: PartitionsOfLeader,
  send: () => Promise<readonly (readonly [name: string, errorCode: number])[]>,
): Promise<Map<string, ProbeErrorName>> {
  const forAll = (response: ProbeErrorName) =>
    new Map(partitions.map(({ topic, partition }) => [`${topic}-${partition}`, response]));
  if (leader < 0) return forAll('LEADER_NOT_AVAILABLE');
  try {
    return new Map((await send()).map(([name, errorCode]) => [name, errorName(errorCode)]));
  } catch (error) {
    return forAll(describeFailure(error));
  }
}

function sendProbe(send: () => Promise<number>): Promise<ProbeErrorName> {
  return send().then(errorName, describeFailure);
}

function describeFailure(error: unknown): ProbeErrorName {
  if (error instanceof NetworkError) return error.code === 'timeout' ? 'REQUEST_TIMED_OUT' : 'UNREACHABLE';
  if (error instanceof ClusterError) return error.code === 'CLUSTER_UNREACHABLE' ? 'UNREACHABLE' : error.code;
  throw error;
}
