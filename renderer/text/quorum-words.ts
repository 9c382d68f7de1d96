// Describes the leader of the metadata quorum, including for external clusters that report little about it.

import type { ClusterView } from '../../main/contract/views.ts';

export type QuorumSummary = {
  readonly leader: string;
  /**
   * True if the quorum has no leader, or if the brokers of an external cluster cannot reach a controller. Metadata
   * cannot change in either case.
   */
  readonly isLeaderless: boolean;
  /** A suffix such as `, epoch 7`, or an empty string if the epoch is not reported. */
  readonly epoch: string;
};

export function describeQuorum({ quorum, external }: Pick<ClusterView, 'quorum' | 'external'>): QuorumSummary {
  const { leaderId, nodes } = quorum;
  if (external === null || nodes.length > 0) {
    const leader = leaderId === null ? 'no leader' : `controller ${leaderId} leads`;
    return { leader, isLeaderless: leaderId === null, epoch: `, epoch ${quorum.epoch}` };
  }
  if (external.isControllerSilent === true) return { leader: 'no controller', isLeaderless: true, epoch: '' };
  // In ZooKeeper mode one of the brokers is the controller, and there is no metadata quorum.
  const leader = leaderId === null ? 'not reported' : `broker ${leaderId} is the controller`;
  return { leader, isLeaderless: false, epoch: '' };
}
