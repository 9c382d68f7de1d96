// Makes the partitions of some outages the subject of a claim.

import type { ClaimSubject } from '../../contract/claims.ts';
import type { PartitionOutage } from '../../contract/episode-views.ts';

const topicsNamedMax = 2;

export const topicOf = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));

export function toPartitionSubject(outages: readonly PartitionOutage[], areUsed: boolean): ClaimSubject {
  const partitions = [...new Set(outages.map(({ partition }) => partition))];
  const topics = [...new Set(partitions.map(topicOf))].sort();
  const named = topics.slice(0, topicsNamedMax);
  return { kind: 'partitions', count: partitions.length, topics: named, topicCount: topics.length, areUsed };
}
