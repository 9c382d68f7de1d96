// Looks up offsets for many partitions at once, with batched ListOffsets requests to each leader.

import { splitIntoChunks } from '../../core/collections/chunks.ts';
import { partitionName } from '../../core/ids.ts';
import { listOffsetsApi, listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { UnsupportedVersionError } from '../../wire/protocol/protocol-error.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { TopicPartition } from '../client/partition-leaders.ts';
import type { MissingClusterDataCollector } from './shape-gaps.ts';

const partitionsPerRequest = 5000;
const timeoutMs = 30_000;
/**
 * The first ListOffsets version that supports the max-timestamp query (KIP-734). An older broker may treat the query's
 * special timestamp as an ordinary one.
 */
const maxTimestampMinVersion = 7;

export const noMaxTimestampReason = 'this cluster does not report the largest timestamp of a partition';

export type OffsetQuery = TopicPartition & { readonly timestamp: number };
/** Keyed by `topic-partition`. The offset is −1 if no record is at or after the requested time. */
export type ListedOffsetsByPartition = ReadonlyMap<string, { readonly offset: number; readonly timestamp: number }>;

/**
 * Lists the offsets for the given timestamps. A partition that fails is omitted from the result. Its error is recorded
 * in `gaps`, with `part` naming the kind of data that is missing. The client must already have metadata for the
 * partitions.
 */
export async function readOffsets<Part extends string>(
  client: ClusterClient,
  queries: readonly OffsetQuery[],
  {
    gaps,
    part,
    isolationLevel = 0,
  }: { gaps: MissingClusterDataCollector<Part>; part: NoInfer<Part>; isolationLevel?: number },
): Promise<ListedOffsetsByPartition> {
  const found = new Map<string, { offset: number; timestamp: number }>();
  const request = async (leader: number, chunk: readonly OffsetQuery[]): Promise<void> => {
    const byTopic = Map.groupBy(chunk, ({ topic }) => topic);
    if (leader < 0) return gaps.add(part, 'a partition has no leader', byTopic.keys());
    const topics = [...byTopic].map(([name, topicPartitions]) => ({
      name,
      partitions: topicPartitions.map(({ partition, timestamp }) => ({ partitionIndex: partition, timestamp })),
    }));
    const body = (version: number) => {
      if (
        version < maxTimestampMinVersion &&
        chunk.some(({ timestamp }) => timestamp === listOffsetsSpecialTimestamps.maxTimestamp)
      ) {
        throw new UnsupportedVersionError(noMaxTimestampReason);
      }
      return { replicaId: -1, isolationLevel, topics, timeoutMs };
    };
    const response = await gaps.attempt(part, byTopic.keys(), client.send(leader, listOffsetsApi, body, { timeoutMs }));
    for (const { name, partitions } of response?.topics ?? []) {
      for (const { partitionIndex, errorCode, offset, timestamp } of partitions) {
        if (gaps.checkErrorCode(part, errorCode, name))
          found.set(partitionName(name, partitionIndex), { offset, timestamp });
      }
    }
  };
  const byLeader = Map.groupBy(queries, ({ topic, partition }) => client.leaderOf(topic, partition));
  await Promise.all(
    [...byLeader].map(async ([leader, leaderPartitions]) => {
      for (const chunk of splitIntoChunks(leaderPartitions, partitionsPerRequest)) await request(leader, chunk);
    }),
  );
  return found;
}
