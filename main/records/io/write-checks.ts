// The checks that precede a job: the login's permission for a topic, and the partitioner of the topic's keys.

import type { InputOf, OutputOf } from '../../contract/contract.ts';
import { decodeBase64 } from '../../core/encoding/bytes.ts';
import { detectPartitioner, measureKeyPlacement } from '../../serde/records/key-placement.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError, clusterErrorFromCode } from '../../cluster/cluster-error.ts';
import type { RecordReader } from './record-reader.ts';

/** The bits of Kafka's ACL operations in `topicAuthorizedOperations`. */
const operationBits = { read: 1 << 3, write: 1 << 4, describe: 1 << 8 };
const authorizedOperationsVersionMin = 8;
const sampledPartitionsMax = 8;
const sampledRecordsPerPartition = 25;
const sampledKeyBytesMax = 1024;

export async function checkTopicAccess(
  client: ClusterClient,
  { topic, operation }: InputOf<'messages.checkAccess'>,
): Promise<OutputOf<'messages.checkAccess'>> {
  const { topics } = await client.sendToAny(metadataApi, (version) => ({
    topics: [{ name: topic }],
    allowAutoTopicCreation: false,
    includeTopicAuthorizedOperations: version >= authorizedOperationsVersionMin,
  }));
  const [found] = topics;
  if (found === undefined || found.errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
    throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${topic}`, 'it may have been deleted');
  const allows = (bit: number): boolean => (found.topicAuthorizedOperations & bit) !== 0;
  // A topic that was just described has the Describe bit, unless the cluster does not report operations at all.
  const isDenied = allows(operationBits.describe) && !allows(operationBits[operation]);
  if (isDenied || found.errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
    const message = `this login has no ${operation} permission for ${topic}`;
    throw new ClusterError('TOPIC_AUTHORIZATION_FAILED', message, 'add an ACL that allows it, or use another login');
  }
  if (found.errorCode !== ErrorCode.NONE) throw clusterErrorFromCode(found.errorCode, `${topic} is not available`);
  return { topic, topicId: found.topicId, partitionCount: found.partitions.length };
}

/** Samples the newest keys of a few partitions. Throws ClusterError if it finds none and a partition was unreadable. */
export async function sampleKeyPlacement(
  reader: RecordReader,
  topic: string,
  { bounds, unanswered }: OutputOf<'messages.positions'>,
): Promise<OutputOf<'messages.keyPlacement'>> {
  const partitionCount = bounds.length + unanswered.length;
  if (partitionCount === 1) return { topic, partitionCount, ...measureKeyPlacement([], 1) };
  const filled = bounds.filter((each) => each.endOffset > each.logStartOffset).slice(0, sampledPartitionsMax);
  const limit = sampledPartitionsMax * sampledRecordsPerPartition;
  const { messages, problems } = await reader.read({
    topic,
    positions: filled.map(({ partition, logStartOffset, endOffset }) => ({
      partition,
      offset: Math.max(logStartOffset, endOffset - sampledRecordsPerPartition),
    })),
    until: filled.map(({ partition, endOffset }) => ({ partition, offset: endOffset })),
    isolation: 'read_uncommitted',
    limit,
    scanMax: limit,
    waitMs: 0,
    control: false,
    previewBytes: sampledKeyBytesMax,
  });
  const keys = messages.flatMap(({ key, keyBytes, partition }) =>
    key === null || keyBytes > sampledKeyBytesMax ? [] : [{ key: decodeBase64(key), partition }],
  );
  if (keys.length === 0 && problems.length + unanswered.length > 0)
    throw new ClusterError(
      'READ_FAILED',
      problems[0]?.message ?? `the leader of ${topic}-${unanswered[0]} did not respond`,
    );
  const detected = detectPartitioner(keys, partitionCount);
  return { topic, partitionCount, ...measureKeyPlacement(keys, partitionCount), ...(detected && { detected }) };
}
