// What would follow if a broker went now: from the same view that the screens show, before anything is done. Pure.

import type { ClusterModel } from '../../state/cluster-model.ts';
import { standingOf } from '../../state/matrix-rows.ts';
import { votersOf } from '../../state/quorum-voters.ts';

export type BlastRadius = {
  /** Partitions that it leads and that others of the ISR can take over. */
  readonly moved: number;
  /** Partitions that it leads and of which nobody else is in sync: nobody can write or read them until it is back. */
  readonly leaderless: number;
  /** Partitions that lose an in-sync replica and still have one. */
  readonly shrunk: number;
  /** Records that only this leader is known to have: beyond the high watermark. Those of acks=1 would be lost. */
  readonly uncommitted: number;
  /** Groups that it coordinates: they find another coordinator. */
  readonly groups: number;
  readonly isController: boolean;
  /** Without it too few voters are alive to elect a controller. */
  readonly losesMajority: boolean;
};

/** null where it is not up: nothing more would follow. */
export function blastRadius(model: ClusterModel, brokerId: number): BlastRadius | null {
  const isUp = (id: number): boolean => {
    const broker = model.brokers.find((each) => each.id === id);
    return broker !== undefined && ['active', 'fenced', 'starting'].includes(standingOf(broker));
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
  const voters = votersOf(model);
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
