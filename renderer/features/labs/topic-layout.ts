// Reads the partition and consumer counts of a real topic, so that the key-skew simulation can copy them.

import type { TopicView } from '../../../main/contract/views.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';
import { keySkewParameterRanges } from './key-setup.ts';

/** Maximum length of the topic list, because a cluster may have thousands of topics. */
const topicsMax = 500;

/** Returns up to `topicsMax` non-internal topics that have few enough partitions for the key-skew experiment. */
export function selectableTopics({ topics }: Pick<ClusterModel, 'topics'>): readonly TopicView[] {
  const [, partitionsMax] = keySkewParameterRanges.partitions;
  return topics
    .filter(({ internal, partitionCount }) => !internal && partitionCount <= partitionsMax)
    .slice(0, topicsMax);
}

/**
 * Returns a topic's partition count and its consumer count, `members`. If several groups read the topic, the highest
 * count is used, up to the maximum in `keySkewParameterRanges`. `members` is null if the topic has no consumers.
 */
export function countPartitionsAndConsumers(
  { topics, groups }: Pick<ClusterModel, 'topics' | 'groups'>,
  topic: string,
): { readonly partitions: number | null; readonly members: number | null } {
  const readers = groups.map(({ partitions }) => {
    return new Set(
      partitions.flatMap((each) => (each.topic === topic && each.memberId !== null ? [each.memberId] : [])),
    );
  });
  const largestGroupSize = Math.max(0, ...readers.map(({ size }) => size));
  return {
    partitions: topics.find((each) => each.topic === topic)?.partitionCount ?? null,
    members: largestGroupSize === 0 ? null : Math.min(largestGroupSize, keySkewParameterRanges.members[1]),
  };
}
