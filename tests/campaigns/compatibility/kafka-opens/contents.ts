// Writes test data to a Highwater or Kafka cluster, for the other implementation to open later. The data covers every
// compression codec, producer state, compaction, LogAppendTime, deletions, configs, group offsets and transactions.

import { createTopicsApi } from '../../../../main/wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../../../main/wire/protocol/messages/delete-records.ts';
import { deleteTopicsApi } from '../../../../main/wire/protocol/messages/delete-topics.ts';
import { incrementalAlterConfigsApi } from '../../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { initProducerIdApi } from '../../../../main/wire/protocol/messages/init-producer-id.ts';
import { offsetCommitApi } from '../../../../main/wire/protocol/messages/offset-commit.ts';
import { produceApi } from '../../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../../main/wire/records/batch-builder.ts';
import type { CompressionType } from '../../../../main/wire/records/compression-type.ts';
import { createKafkaJsClient } from '../../../support/kafkajs.ts';
import { throwOnError, retry, ResponseError, type RetryingClient } from './wire.ts';

const codecs: readonly CompressionType[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
export const recordsPerBatch = 20;
export const consumerGroupId = 'billing';
/** The log start offset of partition 2 of the topic `plain` after its oldest records are deleted. */
export const logStartOffsetAfterDeletion = 30;

/**
 * The client-side state of an idempotent producer. The test keeps using it after switching the brokers between
 * Highwater and Apache Kafka.
 */
export type IdempotentProducerState = {
  readonly id: number;
  readonly epoch: number;
  readonly nextSequence: Map<string, number>;
  /**
   * The base timestamp of the producer's records. It must be recent: a broker forgets a producer whose last record is
   * older than producer.id.expiration.ms.
   */
  readonly startedMs: number;
};

export async function writeClusterTestData(wire: RetryingClient): Promise<IdempotentProducerState> {
  await createTopic(wire, 'plain', 3, { 'segment.bytes': '1048576', 'retention.ms': '604800000' });
  await createTopic(wire, 'compacted', 1, { 'cleanup.policy': 'compact' });
  await createTopic(wire, 'stamped', 1, { 'message.timestamp.type': 'LogAppendTime' });
  await createTopic(wire, 'txn', 2, {});
  await createTopic(wire, 'doomed', 2, {});
  const producer = await initIdempotentProducer(wire);
  for (const partition of [0, 1, 2]) {
    for (const codec of codecs) await produceBatch(wire, producer, 'plain', partition, codec);
  }
  for (let round = 0; round < 3; round++) await produceBatch(wire, producer, 'compacted', 0, 'none');
  await produceBatch(wire, producer, 'stamped', 0, 'lz4');
  await deleteBefore(wire, 'plain', 2, logStartOffsetAfterDeletion);
  await setClusterDefault(wire, 'log.retention.ms', '86400000');
  await commit(wire, 'plain', [7, 8, 35]);
  await runTransactions(wire);
  await retry('the deletion of doomed', async () => {
    const topics = [{ name: 'doomed', topicId: 'AAAAAAAAAAAAAAAAAAAAAA' }];
    const response = await wire.requestAny(deleteTopicsApi, 6, { topics, topicNames: [], timeoutMs: 10_000 });
    const code = response.responses[0]?.errorCode ?? -1;
    // UNKNOWN_TOPIC_OR_PARTITION (3) means that an earlier attempt succeeded and its response was lost.
    if (code !== 3) throwOnError('DeleteTopics', code);
  });
  await retry('no broker that knows doomed any more', async () => {
    for (const address of wire.addresses) {
      const { topics } = await wire.metadata(null, address);
      if (topics.some(({ name }) => name === 'doomed')) throw new Error(`${address} still lists it`);
    }
  });
  return producer;
}

export async function createTopic(
  wire: RetryingClient,
  name: string,
  numPartitions: number,
  configs: Readonly<Record<string, string>>,
): Promise<void> {
  const settings = Object.entries(configs).map(([key, value]) => ({ name: key, value }));
  const topics = [{ name, numPartitions, replicationFactor: 3, assignments: [], configs: settings }];
  await retry(`topic ${name}`, async () => {
    const response = await wire.requestAny(createTopicsApi, 7, { topics, timeoutMs: 10_000, validateOnly: false });
    const code = response.topics[0]?.errorCode ?? -1;
    // TOPIC_ALREADY_EXISTS (36) means that an earlier attempt succeeded and its response was lost.
    if (code !== 36) throwOnError('CreateTopics', code);
  });
}

export async function initIdempotentProducer(wire: RetryingClient): Promise<IdempotentProducerState> {
  const response = await retry('a producer id', async () => {
    const given = await wire.requestAny(initProducerIdApi, 4, {
      transactionalId: null,
      transactionTimeoutMs: 60_000,
      producerId: -1,
      producerEpoch: -1,
    });
    throwOnError('InitProducerId', given.errorCode);
    return given;
  });
  return { id: response.producerId, epoch: response.producerEpoch, nextSequence: new Map(), startedMs: Date.now() };
}

/** Writes one batch with acks=all and returns its base offset. */
export async function produceBatch(
  wire: RetryingClient,
  producer: IdempotentProducerState,
  topic: string,
  partition: number,
  codec: CompressionType = 'none',
): Promise<number> {
  const key = `${topic}-${partition}`;
  const sequence = producer.nextSequence.get(key) ?? 0;
  const offset = await send(wire, producer, topic, partition, sequence, codec);
  producer.nextSequence.set(key, sequence + recordsPerBatch);
  return offset;
}

async function send(
  wire: RetryingClient,
  producer: IdempotentProducerState,
  topic: string,
  partition: number,
  sequence: number,
  codec: CompressionType,
): Promise<number> {
  // Derive the values and timestamps from the sequence number, so that a resent batch repeats them.
  const records = Array.from({ length: recordsPerBatch }, (_, index) => ({
    key: Buffer.from(`key-${index}`),
    value: Buffer.from(`${topic}-${partition}-${sequence + index}-${'x'.repeat(index)}`),
    headers: [{ key: 'codec', value: Buffer.from(codec) }],
    timestamp: producer.startedMs + sequence + index,
  }));
  const identity = { producerId: producer.id, producerEpoch: producer.epoch, baseSequence: sequence };
  const batch = buildBatch({ compression: codec, ...identity }, records);
  const body = {
    transactionalId: null,
    acks: -1,
    timeoutMs: 8000,
    topicData: [{ name: topic, partitionData: [{ index: partition, records: batch }] }],
  };
  const first = (response: { responses: readonly { partitionResponses: readonly PartitionProduceResult[] }[] }) =>
    response.responses[0]?.partitionResponses[0] ?? { errorCode: -1, baseOffset: -1 };
  const answer = await wire.sendToLeader(topic, partition, produceApi, 9, body, (given) => {
    const { errorCode } = first(given);
    // `sendToLeader` retries whenever this callback throws. Do not throw for OUT_OF_ORDER_SEQUENCE_NUMBER, which must
    // reach the caller without a retry.
    if (errorCode !== outOfOrderSequence) throwOnError('Produce', errorCode);
  });
  const { errorCode, baseOffset } = first(answer);
  throwOnError(`Produce to ${topic}-${partition}`, errorCode);
  return baseOffset;
}

type PartitionProduceResult = { readonly errorCode: number; readonly baseOffset: number };
const outOfOrderSequence = 45;

/**
 * Checks that the cluster kept the producer's state: a resent batch is deduplicated, a sequence gap is rejected, and
 * the next batch is appended. Returns the problems found.
 */
export async function checkProducerState(
  wire: RetryingClient,
  producer: IdempotentProducerState,
  endOf: (topic: string, partition: number) => number,
): Promise<string[]> {
  const problems: string[] = [];
  for (const [key, next] of producer.nextSequence) {
    const dash = key.lastIndexOf('-');
    const [topic, partition] = [key.slice(0, dash), Number(key.slice(dash + 1))];
    const end = endOf(topic, partition);
    const duplicateOffset = await send(wire, producer, topic, partition, next - recordsPerBatch, 'none');
    if (duplicateOffset !== end - recordsPerBatch)
      problems.push(`${key}: a batch sent again is at ${duplicateOffset}, the log ends at ${end}`);
    const gap = await send(wire, producer, topic, partition, next + 5, 'none').catch((error: unknown) => error);
    if (!(gap instanceof ResponseError) || gap.errorCode !== outOfOrderSequence)
      problems.push(`${key}: a gap in the sequence was answered with ${String(gap)}`);
    const offset = await produceBatch(wire, producer, topic, partition);
    if (offset !== end) problems.push(`${key}: the next batch is at ${offset}, not at ${end}`);
  }
  return problems;
}

async function deleteBefore(wire: RetryingClient, topic: string, partition: number, offset: number): Promise<void> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, offset }] }];
  await wire.sendToLeader(topic, partition, deleteRecordsApi, 2, { topics, timeoutMs: 8000 }, (response) =>
    throwOnError('DeleteRecords', response.topics[0]?.partitions[0]?.errorCode ?? -1),
  );
}

async function setClusterDefault(wire: RetryingClient, name: string, value: string): Promise<void> {
  const resource = { resourceType: 4, resourceName: '', configs: [{ name, configOperation: 0, value }] };
  await retry(`the setting ${name}`, async () => {
    const response = await wire.requestAny(incrementalAlterConfigsApi, 1, {
      resources: [resource],
      validateOnly: false,
    });
    throwOnError('IncrementalAlterConfigs', response.responses[0]?.errorCode ?? -1);
  });
}

async function commit(wire: RetryingClient, topic: string, offsets: readonly number[]): Promise<void> {
  const partitions = offsets.map((committedOffset, partitionIndex) => ({
    partitionIndex,
    committedOffset,
    committedLeaderEpoch: 0,
    committedMetadata: `at ${committedOffset}`,
  }));
  const body = { groupId: consumerGroupId, memberId: '', topics: [{ name: topic, partitions }] };
  await wire.sendToCoordinator(consumerGroupId, offsetCommitApi, 8, body, (response) => {
    for (const each of response.topics[0]?.partitions ?? []) throwOnError('OffsetCommit', each.errorCode);
  });
}

/** Uses kafkajs to commit one transaction that includes group offsets, and to abort another. */
async function runTransactions(wire: RetryingClient): Promise<void> {
  const kafka = createKafkaJsClient(wire.addresses.join(','));
  const producer = kafka.producer({ transactionalId: 'ledger', idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  const messages = [0, 1].flatMap((partition) => [{ partition, key: 'a', value: '1' }]);
  const committed = await producer.transaction();
  await committed.send({ topic: 'txn', messages });
  const topics = [{ topic: 'txn', partitions: [{ partition: 0, offset: '1' }] }];
  await committed.sendOffsets({ consumerGroupId: 'till', topics });
  await committed.commit();
  const aborted = await producer.transaction();
  await aborted.send({ topic: 'txn', messages });
  await aborted.abort();
  await producer.disconnect();
}
