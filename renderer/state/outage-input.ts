// Converts the live cluster model into the input of the outage prediction, for the previews of kills and cuts.

import type { OutageCluster } from '../../main/contract/outage/outage-cluster.ts';
import type { ClusterModel } from './cluster-model.ts';
import { brokerStatus } from './matrix-rows.ts';
import { quorumVoterIds } from './quorum-voters.ts';

/**
 * The model has neither the eligible leader replicas nor `unclean.leader.election.enable`. The outcome of a partition
 * that loses its whole ISR while another replica is alive is therefore unknown here, although the Health screen has it.
 */
export function toOutageInput(model: ClusterModel): OutageCluster {
  const brokers = model.brokers.map((broker) => ({
    id: broker.id,
    rack: broker.rack,
    isUp: ['active', 'fenced', 'starting'].includes(brokerStatus(broker)),
  }));
  const isRunning = (id: number): boolean =>
    brokers.find((broker) => broker.id === id)?.isUp ??
    model.facts.quorum.nodes.some((node) => node.id === id && node.role !== 'unreachable');
  return {
    brokers,
    voters: quorumVoterIds(model).map((id) => ({ id, isCaughtUp: isRunning(id) })),
    topics: [...model.partitions].map(([name, partitions]) => ({
      name,
      // Each leader reports the topic's minimum capped at its own number of replicas, so the largest one applies.
      minInSyncReplicas: partitions.reduce((most, { inSyncMin = 0 }) => Math.max(most, inSyncMin), 0) || null,
      allowsUncleanElection: null,
      partitions: partitions.map(({ partition, leader, replicas, inSyncReplicas }) => ({
        partition,
        leader,
        replicas: replicas.map(({ brokerId }) => brokerId),
        inSyncReplicas,
        eligibleLeaderReplicas: null,
        offlineReplicas: replicas.filter(({ state }) => state === 'offline').map(({ brokerId }) => brokerId),
      })),
    })),
    groups: model.groups.map(({ groupId, partitions }) => ({ groupId, partitions })),
  };
}
