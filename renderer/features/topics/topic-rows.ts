// Topics as rows of a list: sums over their partitions, worked out again only where partitions changed. Pure.

import type { PartitionView, TopicView } from '../../../main/contract/views.ts';
import { type MoveProgress, moveProgress } from './partition-moves.ts';
import { rateSum, type RateSum } from '../../state/rate-sum.ts';
import { isLeaderless, isUnderReplicated, preferredLeader, replicaOn } from '../../state/matrix-rows.ts';

export type TopicSum = 'records' | 'leaderBytes' | 'bytes';

export type TopicRow = {
  readonly topic: string;
  readonly internal: boolean;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** Offsets between log start and log end: exact without compaction and transactions. */
  readonly records: number | null;
  /** The leaders' logs alone, and all replicas together. */
  readonly leaderBytes: number | null;
  readonly bytes: number | null;
  /** Sums that leave out partitions or replicas of which nothing is known. */
  readonly partial: ReadonlySet<TopicSum>;
  readonly messagesIn: RateSum;
  readonly underReplicated: number;
  readonly offline: number;
  /** Partitions with replicas on their way to other brokers. */
  readonly moves: MoveProgress;
  /** Partitions that another replica than the first leads. */
  readonly misplaced: number;
};

export class TopicRows {
  /** By the list of partitions, which keeps its identity while nothing in it changes. */
  readonly #known = new WeakMap<readonly PartitionView[], TopicRow>();

  of(topics: readonly TopicView[], partitions: ReadonlyMap<string, readonly PartitionView[]>): readonly TopicRow[] {
    return topics.map((topic) => {
      const list = partitions.get(topic.topic) ?? [];
      const known = this.#known.get(list);
      if (known) return known;
      const row = topicRow(topic, list);
      this.#known.set(list, row);
      return row;
    });
  }
}

export function topicRow(topic: TopicView, partitions: readonly PartitionView[]): TopicRow {
  const partial = new Set<TopicSum>();
  for (const partition of partitions) {
    if (recordsOf(partition) === null) partial.add('records');
    if (leaderBytesOf(partition) === null) partial.add('leaderBytes');
    if (partition.replicas.some(({ sizeBytes }) => sizeBytes === null)) partial.add('bytes');
  }
  return {
    partial,
    topic: topic.topic,
    internal: topic.internal,
    partitionCount: topic.partitionCount,
    replicationFactor: topic.replicationFactor,
    records: total(partitions, recordsOf),
    leaderBytes: total(partitions, leaderBytesOf),
    bytes: total(partitions, (partition) => total(partition.replicas, (replica) => replica.sizeBytes)),
    messagesIn: rateSum(partitions.map(({ messagesInPerSecond }) => messagesInPerSecond)),
    underReplicated: partitions.filter(isUnderReplicated).length,
    offline: partitions.filter(isLeaderless).length,
    moves: moveProgress(partitions),
    misplaced: partitions.filter((partition) => partition.leader !== preferredLeader(partition)).length,
  };
}

function leaderBytesOf(partition: PartitionView): number | null {
  return replicaOn(partition, partition.leader)?.sizeBytes ?? null;
}

export function recordsOf(partition: PartitionView): number | null {
  if (partition.logEndOffset === null) return null;
  return Math.max(0, partition.logEndOffset - (partition.logStartOffset ?? 0));
}

/** null when nothing is known of any; what is not known counts nothing. */
function total<Item>(items: readonly Item[], valueOf: (item: Item) => number | null): number | null {
  let sum: number | null = null;
  for (const item of items) {
    const value = valueOf(item);
    if (value !== null) sum = (sum ?? 0) + value;
  }
  return sum;
}
