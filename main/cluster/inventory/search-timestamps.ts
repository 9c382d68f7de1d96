// Finds the largest timestamp of partitions by searching by time. Kafka's own query for it ignores tiered storage, and
// Redpanda and Kafka before 3.0 lack it.

import { partitionName } from '../../core/ids.ts';
import type { TopicPartition } from '../client/partition-leaders.ts';
import type { ListedOffsetsByPartition, OffsetQuery } from './read-offsets.ts';

const precisionMs = 1000;

/**
 * Returns a timestamp by `topic-partition` that is at most a second before the largest one up to `nowMs`. It is −1 if the
 * records have none. A partition is omitted if a lookup failed. All partitions share each round of requests.
 */
export async function searchLargestTimestamps(
  partitions: readonly TopicPartition[],
  nowMs: number,
  lookUp: (queries: readonly OffsetQuery[]) => Promise<ListedOffsetsByPartition>,
): Promise<ReadonlyMap<string, number>> {
  const largest = new Map<string, number>();
  // A record has the timestamp `low`, and none is known to have `high` or a later one.
  let open = partitions.map(({ topic, partition }) => ({ topic, partition, timestamp: 0, low: -1, high: nowMs }));
  while (open.length > 0) {
    const found = await lookUp(open);
    open = open.flatMap((search) => {
      const name = partitionName(search.topic, search.partition);
      const record = found.get(name);
      if (record === undefined) return [];
      const hasRecord = record.offset >= 0 && record.timestamp >= search.timestamp;
      const [low, high] = hasRecord ? [record.timestamp, search.high] : [search.low, search.timestamp];
      if (high - low > precisionMs) return { ...search, low, high, timestamp: Math.floor((low + high) / 2) };
      largest.set(name, low);
      return [];
    });
  }
  return largest;
}
