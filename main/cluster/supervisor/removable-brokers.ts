// Decides which nodes can be removed from a cluster.

import { ClusterError } from '../cluster-error.ts';
import type { SupervisedBroker } from './supervised-broker.ts';
import { initialVoters, isBrokerNode, type Topology } from './topology.ts';

/** Throws ClusterError if the node is one of the cluster's initial nodes. */
export function requireAddedBroker(topology: Topology, { topologyEntry, name }: SupervisedBroker): void {
  if (isBrokerNode(topologyEntry) && topologyEntry.isObserver === true) return;
  const isVoter = initialVoters(topology).some(({ id }) => id === topologyEntry.id);
  throw new ClusterError(
    'BROKER_VOTES',
    `${name} is one of the cluster's initial ${isVoter ? 'quorum voters' : 'brokers'} and cannot be removed`,
    'only brokers that were added later can be removed; for a smaller cluster, create a new one',
  );
}
