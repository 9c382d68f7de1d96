// Converts the live cluster model into the input of the outage prediction, for the previews of kills and cuts.

import type { OutageCluster } from '../../main/contract/outage/outage-cluster.ts';
import type { ClusterModel } from './cluster-model.ts';
import { brokerStatus } from './matrix-rows.ts';
import { quorumVoterIds } from './quorum-voters.ts';

/**
 * Builds the outage prediction's input from the cluster model. The model includes neither eligible leader replicas nor
 * `unclean.leader.election.enable`. For a partition that loses its whole ISR while another replica is alive, the
 * prediction is therefore "unknown". The Health screen reads both values and can predict that case.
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
      // Each leader reports min.insync.replicas capped at its partition's replica count, so take the largest value as
      // the topic's setting.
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
