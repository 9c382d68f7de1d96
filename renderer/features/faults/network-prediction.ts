// Predicts the effects of network faults before they are applied: which nodes can become the controller, which brokers
// are fenced, and which partitions are affected.

import type { LinkCondition } from '../../../main/core/link-conditions.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';
import { brokerStatus } from '../../state/matrix-rows.ts';
import type { NetworkLink } from './network-plan.ts';
import { quorumVoterIds } from '../../state/quorum-voters.ts';

export type NetworkPrediction = {
  /** Voters that can reach a majority and could therefore be the active controller. */
  readonly controllers: readonly number[];
  /** Whether the current controller keeps its majority. */
  readonly keepsController: boolean;
  /** Brokers whose heartbeats cannot reach the controller. They are fenced when their session expires. */
  readonly fenced: readonly number[];
  /** Number of partitions that get a new leader. */
  readonly moved: number;
  /** Number of partitions with no in-sync replica left that could lead. */
  readonly leaderless: number;
  /** Number of partitions that fall below min.insync.replicas and reject acks=all writes. */
  readonly belowMinInSync: number;
  /** Number of partitions where acks=all writes time out, because there is no controller to shrink the ISR. */
  readonly stuck: number;
  /** Number of partitions whose leader is reachable by the other brokers but not by clients. */
  readonly unreachable: number;
  /** Latency added to acks=all writes: the longest round-trip delay between a leader and an in-sync follower. */
  readonly addedMs: number;
};

export function predictNetworkEffects(
  model: ClusterModel,
  conditionOf: (link: NetworkLink) => LinkCondition,
  minInSync: number,
): NetworkPrediction {
  const up = model.brokers.filter((broker) => ['active', 'fenced', 'starting'].includes(brokerStatus(broker)));
  const ids = up.map(({ id }) => id);
  // Two endpoints can communicate only if neither direction is cut, because a request and its response travel in
  // opposite directions.
  const isOpen = (one: NetworkLink['from'], other: NetworkLink['to']): boolean =>
    one === other || (!conditionOf({ from: one, to: other }).isCut && !conditionOf({ from: other, to: one }).isCut);
  const { leaderId } = model.facts.quorum;
  const voters = quorumVoterIds(model);
  const hears = (id: number): number => voters.filter((voter) => ids.includes(voter) && isOpen(id, voter)).length;
  const controllers = voters.filter((id) => ids.includes(id) && hears(id) > voters.length / 2);
  const keepsController = leaderId !== null && controllers.includes(leaderId);
  // The winner of an election cannot be predicted, so assume the candidate that reaches the most voters.
  const next = controllers.reduce<number | null>(
    (best, id) => (best === null || hears(id) > hears(best) ? id : best),
    null,
  );
  const controller = keepsController ? leaderId : next;
  const fenced = controller === null ? [] : ids.filter((id) => !isOpen(id, controller));
  const counts = { moved: 0, leaderless: 0, belowMinInSync: 0, stuck: 0, unreachable: 0 };
  let addedMs = 0;
  for (const partitions of model.partitions.values()) {
    for (const { leader, inSyncReplicas, replicas } of partitions) {
      if (!ids.includes(leader)) continue;
      const canLead = inSyncReplicas.filter((id) => ids.includes(id) && !fenced.includes(id));
      const nextLeader = controller === null || canLead.includes(leader) ? leader : canLead[0];
      if (nextLeader === undefined) {
        counts.leaderless += 1;
        continue;
      }
      if (nextLeader !== leader) counts.moved += 1;
      if (!isOpen('clients', nextLeader)) counts.unreachable += 1;
      const followed = inSyncReplicas.filter((id) => ids.includes(id) && isOpen(id, nextLeader));
      if (controller === null) {
        if (followed.length < inSyncReplicas.filter((id) => ids.includes(id)).length) counts.stuck += 1;
      } else if (followed.filter((id) => !fenced.includes(id)).length < Math.min(minInSync, replicas.length)) {
        counts.belowMinInSync += 1;
      }
      for (const id of followed) {
        if (id === nextLeader) continue;
        const wayMs =
          conditionOf({ from: id, to: nextLeader }).delayMs + conditionOf({ from: nextLeader, to: id }).delayMs;
        addedMs = Math.max(addedMs, wayMs);
      }
    }
  }
  return { controllers, keepsController, fenced, ...counts, addedMs };
}
