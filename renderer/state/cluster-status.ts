// Passes the page's model to the judge of a cluster, using the cached summary of each topic.

import { judgeCluster, type ClusterStatus } from '../../main/contract/cluster-status.ts';
import type { PartitionCondition } from '../../main/contract/partition-health.ts';
import type { ClusterModel } from './cluster-model.ts';
import { summarizePartitions } from './matrix-rows.ts';

export function clusterStatus({ facts, brokers, partitions }: ClusterModel): ClusterStatus {
  const conditions = new Set<PartitionCondition>();
  for (const ofTopic of partitions.values()) {
    const { offline, refusing, underReplicated } = summarizePartitions(ofTopic);
    if (offline > 0) conditions.add('offline');
    if (refusing > 0) conditions.add('below-minimum');
    if (underReplicated > 0) conditions.add('under-replicated');
  }
  return judgeCluster({ facts, brokers, conditions });
}
