// Leaves topics, groups and producers in a cluster, as months of test runs do, and checks that a cluster serves them.

import { assertDefined } from '../../../../main/core/assert.ts';
import { errorName } from '../../../../main/wire/protocol/errors.ts';
import { createTopicsApi } from '../../../../main/wire/protocol/messages/create-topics.ts';
import { endTxnApi } from '../../../../main/wire/protocol/messages/end-txn.ts';
import { findCoordinatorApi } from '../../../../main/wire/protocol/messages/find-coordinator.ts';
import { initProducerIdApi } from '../../../../main/wire/protocol/messages/init-producer-id.ts';
import { listGroupsApi } from '../../../../main/wire/protocol/messages/list-groups.ts';
import { listOffsetsApi } from '../../../../main/wire/protocol/messages/list-offsets.ts';
import { metadataApi, type MetadataResponse } from '../../../../main/wire/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../../main/wire/protocol/messages/offset-commit.ts';
import { produceApi } from '../../../../main/wire/protocol/messages/produce.ts';
import { buildBatch, type BatchOptions } from '../../../../main/wire/records/batch-builder.ts';
import { pause, type NodeAddress } from '../clusters/cluster.ts';
import { writeToEveryPartition } from '../load/every-partition.ts';
import { ClusterObserver } from '../observer.ts';

export type Age = { readonly topics: number; readonly groups: number; readonly producers: number };
type Topic = MetadataResponse['topics'][number];

export const partitionsPerTopic = 3;
const topicPrefix = 'leftover-';
const topicsPerRequest = 50;
const clientCount = 16;
const timeoutMs = 30_000;
const retryForMs = 300_000;
const earliest = -2;

export function requireSuccess(errorCode: number | undefined): void {
  if (errorCode !== 0) throw new Error(`a request failed with ${errorName(errorCode ?? -1)}`);
}

async function retry<Result>(action: () => Promise<Result>): Promise<Result> {
  const deadlineMs = performance.now() + retryForMs;
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (performance.now() > deadlineMs) throw error;
      await pause(500);
    }
  }
}

export async function listTopics(client: ClusterObserver): Promise<readonly Topic[]> {
  return (await client.send(undefined, metadataApi, { topics: null, allowAutoTopicCreation: false })).topics;
}

export async function ageCluster(nodes: readonly NodeAddress[], age: Age): Promise<void> {
  const admin = new ClusterObserver(nodes);
  const clients = Array.from({ length: clientCount }, () => new ClusterObserver(nodes));
  const names = Array.from({ length: age.topics }, (_, index) => `${topicPrefix}${index}`);
  const repeat = (count: number, leave: typeof leaveGroup) =>
    Promise.all(
      clients.map(async (client, first) => {
        for (let index = first; index < count; index += clientCount)
          await retry(() => leave(client, `${topicPrefix}${index % age.topics}`, index));
      }),
    );
  try {
    for (let from = 0; from < names.length; from += topicsPerRequest) {
      const batch = names.slice(from, from + topicsPerRequest);
      const topics = batch.map((name) => ({ name, numPartitions: partitionsPerTopic, replicationFactor: 3 }));
      for (const { errorCode } of (await admin.send(undefined, createTopicsApi, { topics, timeoutMs })).topics)
        requireSuccess(errorCode);
      await writeToEveryPartition(nodes, admin, batch, retryForMs);
    }
    await repeat(age.producers, leaveProducer);
    await repeat(age.groups, leaveGroup);
    await waitUntilServing(admin, nodes, age);
  } finally {
    for (const client of [admin, ...clients]) client.close();
  }
}

async function findCoordinator(client: ClusterObserver, keyType: 0 | 1, key: string): Promise<number | undefined> {
  const { coordinators } = await client.send(undefined, findCoordinatorApi, { keyType, coordinatorKeys: [key] });
  requireSuccess(coordinators[0]?.errorCode);
  return coordinators[0]?.nodeId;
}

/** Writes one record to the first partition of a topic, with acks=all. */
export async function writeRecord(
  client: ClusterObserver,
  name: string,
  batch: BatchOptions = {},
  transactionalId: string | null = null,
): Promise<void> {
  const { topicId, partitions } = assertDefined(await client.topic(name), `${name} has leaders`);
  const leaderId = partitions.find(({ partitionIndex }) => partitionIndex === 0)?.leaderId;
  const records = buildBatch(batch, [{ key: null, value: Buffer.from('{}'), timestamp: Date.now() }]);
  const topicData = [{ name, topicId, partitionData: [{ index: 0, records }] }];
  const { responses } = await client.send(leaderId, produceApi, { transactionalId, acks: -1, timeoutMs, topicData });
  requireSuccess(responses[0]?.partitionResponses[0]?.errorCode);
}

/** Every second producer is transactional, and the others are idempotent. */
async function leaveProducer(client: ClusterObserver, topic: string, index: number): Promise<void> {
  const transactionalId = index % 2 === 0 ? `test-${index}` : null;
  const node = transactionalId === null ? undefined : await findCoordinator(client, 1, transactionalId);
  const request = { transactionalId, transactionTimeoutMs: 60_000 };
  const { errorCode, producerId, producerEpoch } = await client.send(node, initProducerIdApi, request);
  requireSuccess(errorCode);
  const batch = { producerId, producerEpoch, baseSequence: 0, isTransactional: transactionalId !== null };
  await writeRecord(client, topic, batch, transactionalId);
  if (transactionalId === null) return;
  const ended = await client.send(node, endTxnApi, { transactionalId, producerId, producerEpoch, committed: true });
  requireSuccess(ended.errorCode);
}

/** The group has read the first record of each partition, so the producers' records are its lag. */
async function leaveGroup(client: ClusterObserver, name: string, index: number): Promise<void> {
  const groupId = `test-${index}`;
  const topic = assertDefined(await client.topic(name), `${name} has leaders`);
  const partitions = topic.partitions.map(({ partitionIndex }) => ({
    partitionIndex,
    committedOffset: 1,
    committedMetadata: '',
  }));
  const request = { groupId, topics: [{ name, topicId: topic.topicId, partitions }] };
  const { topics } = await client.send(await findCoordinator(client, 0, groupId), offsetCommitApi, request);
  for (const { errorCode } of topics.flatMap((each) => each.partitions)) requireSuccess(errorCode);
}

/** Returns the log start offset of each leftover partition whose leader reports it. */
export async function listLogStarts(client: ClusterObserver, nodes: readonly NodeAddress[]): Promise<number[]> {
  const leftovers = (await listTopics(client)).filter(({ name }) => name?.startsWith(topicPrefix));
  const responses = nodes.map(({ id }) => {
    const topics = leftovers.map(({ name, partitions }) => ({
      name: name ?? '',
      partitions: partitions.flatMap(({ partitionIndex, leaderId }) =>
        leaderId === id ? { partitionIndex, timestamp: earliest } : [],
      ),
    }));
    return client.send(id, listOffsetsApi, { replicaId: -1, topics, timeoutMs });
  });
  const partitions = (await Promise.all(responses)).flatMap(({ topics }) => topics.flatMap((each) => each.partitions));
  return partitions.flatMap(({ errorCode, offset }) => (errorCode === 0 ? offset : []));
}

/** Waits until every replica is in sync, every leader serves, and the coordinators have loaded every group. */
export function waitUntilServing(client: ClusterObserver, nodes: readonly NodeAddress[], age: Age): Promise<void> {
  return retry(async () => {
    const partitions = (await listTopics(client)).flatMap((topic) => topic.partitions);
    if (partitions.some(({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length))
      throw new Error('some replicas are not in sync');
    const servingCount = (await listLogStarts(client, nodes)).length;
    if (servingCount !== age.topics * partitionsPerTopic) throw new Error(`${servingCount} partitions have a leader`);
    const lists = await Promise.all(nodes.map(({ id }) => client.send(id, listGroupsApi, {})));
    const groupCount = lists.flatMap(({ groups }) => groups).length;
    if (groupCount !== age.groups) throw new Error(`the coordinators list ${groupCount} of ${age.groups} groups`);
  });
}
