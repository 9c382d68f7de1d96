// Passes the page's model to the judge of a cluster, using a cached tally of each topic.

import type { PartitionTally } from '../../main/contract/cluster-reasons.ts';
import {
  judgeCluster,
  tallyPartitions,
  type ClusterStatus,
  type ClusterVerdict,
} from '../../main/contract/cluster-status.ts';
import type { PartitionView } from '../../main/contract/views.ts';
import type { ClusterModel } from './cluster-model.ts';

const tallies = new WeakMap<readonly PartitionView[], readonly PartitionTally[]>();

function tallyTopic(partitions: readonly PartitionView[]): readonly PartitionTally[] {
  const tally = tallies.get(partitions) ?? tallyPartitions(partitions);
  tallies.set(partitions, tally);
  return tally;
}

export function judgeModel(
  { facts, brokers, partitions }: ClusterModel,
  isHidden?: (topic: string) => boolean,
): ClusterVerdict {
  return judgeCluster({ facts, brokers, partitions: [...partitions.values()].flatMap(tallyTopic), isHidden });
}

export const clusterStatus = (model: ClusterModel): ClusterStatus => judgeModel(model).status;
