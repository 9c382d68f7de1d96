// Predicts the effect of broken links: who can elect a controller, who is fenced, and which partitions are affected.
// Computed from the current view before anything is changed. Pure.

import type { LinkCondition } from '../../../main/core/link-conditions.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';
import { standingOf } from '../../state/matrix-rows.ts';
import type { Link } from './network-plan.ts';
import { votersOf } from '../../state/quorum-voters.ts';

export type NetworkOutlook = {
  /** Who can be the active controller: it reaches a majority of the voters. Empty: nobody. */
  readonly controllers: readonly number[];
  /** The present one stays. */
  readonly keepsController: boolean;
  /** The controller gets no heartbeats from them: after their session they lead nothing. */
  readonly fenced: readonly number[];
  /** Partitions that get another leader. */
  readonly moved: number;
  /** No replica in sync is left that could lead. */
  readonly leaderless: number;
  /** Fewer in sync than min.insync.replicas: acks=all writes are rejected. */
  readonly belowMinInSync: number;
  /** Nobody can take unreachable replicas out of the ISR: acks=all waits for them and times out. */
  readonly stuck: number;
  /** Partitions whose leader clients don’t reach, though the cluster sees nothing wrong. */
  readonly unreachable: number;
  /** The longest way that acks=all has to go and come back, between a leader and its followers. */
  readonly addedMs: number;
};

export function networkOutlook(
  model: ClusterModel,
  conditionOf: (link: Link) => LinkCondition,
  minInSync: number,
): NetworkOutlook {
  const up = model.brokers.filter((broker) => ['active', 'fenced', 'starting'].includes(standingOf(broker)));
  const ids = up.map(({ id }) => id);
  // A question and its answer need both directions.
  const isOpen = (one: Link['from'], other: Link['to']): boolean =>
    one === other || (!conditionOf({ from: one, to: other }).isCut && !conditionOf({ from: other, to: one }).isCut);
  const { leaderId } = model.facts.quorum;
  const voters = votersOf(model);
  const hears = (id: number): number => voters.filter((voter) => ids.includes(voter) && isOpen(id, voter)).length;
  const controllers = voters.filter((id) => ids.includes(id) && hears(id) > voters.length / 2);
  const keepsController = leaderId !== null && controllers.includes(leaderId);
  // Of several the one that most can hear: which of them wins is not known.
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
