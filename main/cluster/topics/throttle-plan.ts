// Chooses the replicas that a reassignment throttles, as kafka-reassign-partitions does. The module does no I/O.

import { partitionName } from '../../core/ids.ts';
import type { PartitionPlacement } from '../../core/partitions/replica-spread.ts';

export type ThrottlePlan = {
  /** The values of each topic's leader and follower `replication.throttled.replicas`. */
  readonly topics: ReadonlyMap<string, readonly [leader: string, follower: string]>;
  /** The brokers that need a rate. */
  readonly brokerIds: readonly number[];
};

/** `adding` is null unless the partition is being reassigned. `replicas` includes those that are being added. */
export type CurrentPlacement = PartitionPlacement & { readonly adding: readonly number[] | null };

/**
 * The replicas that hold a partition are throttled as leaders, and only its new replicas as followers, so that a
 * follower that falls behind can catch up at full speed. The lists also cover the reassignments in progress.
 */
export function planThrottle(current: readonly CurrentPlacement[], moves: readonly PartitionPlacement[]): ThrottlePlan {
  const targets = new Map(moves.map(({ topic, partition, replicas }) => [partitionName(topic, partition), replicas]));
  const copies = current.flatMap(({ topic, partition, replicas, adding }) => {
    const sources = replicas.filter((id) => !adding?.includes(id));
    const destinations = targets.get(partitionName(topic, partition))?.filter((id) => !sources.includes(id)) ?? adding;
    return destinations === null ? [] : { topic, partition, sources, destinations };
  });
  const format = (ofTopic: typeof copies, side: 'sources' | 'destinations'): string =>
    ofTopic
      .flatMap((copy) => copy[side].map((id) => `${copy.partition}:${id}`))
      .sort()
      .join(',');
  return {
    topics: new Map(
      [...Map.groupBy(copies, ({ topic }) => topic)].map(([topic, each]) => [
        topic,
        [format(each, 'sources'), format(each, 'destinations')],
      ]),
    ),
    brokerIds: [...new Set(copies.flatMap(({ sources, destinations }) => [...sources, ...destinations]))].sort(
      (a, b) => a - b,
    ),
  };
}
