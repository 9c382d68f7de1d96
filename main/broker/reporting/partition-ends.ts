// Looks up the high watermarks of partitions from their leaders. The share group coordinator needs high watermarks to
// compute lag, but the partitions may be led by other brokers.

import type { PartitionEndOffsetResult } from '../coordinators/group/share/share-groups.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { NodeConnections } from '../../wire/net/node-connections.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import { NetworkError } from '../../runtime/runtime.ts';

export type HighWatermarkLookupOptions = {
  readonly nodeId: number;
  readonly image: () => MetadataImage;
  readonly replicas: ReplicaManager;
  readonly connections: NodeConnections;
};

type TopicPartition = { readonly topic: string; readonly partition: number };

const latestTimestamp = -1;
const consumerReplicaId = -1;

/**
 * Returns a function that looks up the high watermarks of a list of partitions, with one result per partition in the
 * same order.
 */
export function createHighWatermarkLookup(
  options: HighWatermarkLookupOptions,
): (partitions: readonly TopicPartition[]) => Promise<readonly PartitionEndOffsetResult[]> {
  return (partitions) => Promise.all(partitions.map((each) => fetchPartitionEnd(options, each)));
}

async function fetchPartitionEnd(
  { nodeId, image, replicas, connections }: HighWatermarkLookupOptions,
  { topic, partition }: TopicPartition,
): Promise<PartitionEndOffsetResult> {
  const registration = image().topics.byName.get(topic)?.partitions.get(partition);
  if (registration === undefined) return { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION };
  const { leader } = registration;
  if (leader < 0) return { errorCode: ErrorCode.LEADER_NOT_AVAILABLE };
  if (leader === nodeId) {
    const hosted = replicas.findByName(topic, partition);
    if (typeof hosted === 'number') return { errorCode: hosted };
    return { errorCode: ErrorCode.NONE, endOffset: hosted.log.highWatermark };
  }
  try {
    const { topics } = await connections.send(leader, listOffsetsApi, {
      replicaId: consumerReplicaId,
      isolationLevel: 0,
      topics: [
        {
          name: topic,
          partitions: [{ partitionIndex: partition, currentLeaderEpoch: -1, timestamp: latestTimestamp }],
        },
      ],
    });
    const row = topics[0]?.partitions[0];
    if (row === undefined) return { errorCode: ErrorCode.UNKNOWN_SERVER_ERROR };
    return row.errorCode === ErrorCode.NONE
      ? { errorCode: ErrorCode.NONE, endOffset: row.offset }
      : { errorCode: row.errorCode };
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return { errorCode: ErrorCode.LEADER_NOT_AVAILABLE };
  }
}
