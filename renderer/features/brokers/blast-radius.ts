// Predicts the impact of losing a broker, from the same cluster model that the screens show.

import type { ClusterModel } from '../../state/cluster-model.ts';
import { brokerStatus } from '../../state/matrix-rows.ts';
import { quorumVoterIds } from '../../state/quorum-voters.ts';

export type BrokerLossImpact = {
  /** Partitions that the broker leads and that another in-sync replica can take over. */
  readonly moved: number;
  /** Partitions for which the broker is the leader and only in-sync replica. They would be offline until it returns. */
  readonly leaderless: number;
  /** Partitions that would lose an in-sync replica but keep at least one. */
  readonly shrunk: number;
  /**
   * The number of records above the high watermark in the partitions that the broker leads. Any of them that were
   * written with acks=1 could be lost.
   */
  readonly uncommitted: number;
  /** Groups that the broker coordinates, which would need a new coordinator. */
  readonly groups: number;
  readonly isController: boolean;
  /** Whether too few voters would remain to elect a controller. */
  readonly losesMajority: boolean;
};

/** Returns the predicted impact of losing the broker, or null if it is not running. */
export function predictBrokerLossImpact(model: ClusterModel, brokerId: number): BrokerLossImpact | null {
  const isUp = (id: number): boolean => {
    const broker = model.brokers.find((each) => each.id === id);
    return broker !== undefined && ['active', 'fenced', 'starting'].includes(brokerStatus(broker));
  };
  if (!isUp(brokerId)) return null;
  let moved = 0;
  let leaderless = 0;
  let shrunk = 0;
  let uncommitted = 0;
  for (const partitions of model.partitions.values()) {
    for (const { leader, inSyncReplicas, logEndOffset, highWatermark } of partitions) {
      if (!inSyncReplicas.includes(brokerId)) continue;
      const left = inSyncReplicas.filter((id) => id !== brokerId).length;
      if (left > 0) shrunk += 1;
      if (leader !== brokerId) continue;
      if (left > 0) moved += 1;
      else leaderless += 1;
      if (logEndOffset !== null && highWatermark !== null) uncommitted += Math.max(0, logEndOffset - highWatermark);
    }
  }
  const voters = quorumVoterIds(model);
  const alive = voters.filter((id) => id !== brokerId && isUp(id)).length;
  return {
    moved,
    leaderless,
    shrunk,
    uncommitted,
    groups: model.groups.filter(({ coordinator }) => coordinator === brokerId).length,
    isController: model.facts.quorum.leaderId === brokerId,
    losesMajority: voters.includes(brokerId) && alive <= voters.length / 2,
  };
}
