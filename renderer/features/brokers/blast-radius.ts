// Summarizes the predicted impact of losing a broker, from the same cluster model that the screens show.

import { predictOutageEffects, determineOutageConditions } from '../../../main/predictions/predict-outage.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';
import { buildOutagePredictorInput } from '../../state/outage-input.ts';
import { emptySplitCount, findHiddenResources, splitCount, type SplitCount } from '../../state/hidden-topics.ts';
import { isInternalTopic } from '../../../main/core/internal-topics.ts';

/**
 * The predicted impact of losing one broker. The partition counts cover only the partitions whose ISR contains that
 * broker.
 */
export type BrokerLossImpact = {
  /** Partitions that would get another leader. */
  readonly moved: SplitCount;
  /** Partitions that would be offline. */
  readonly leaderless: SplitCount;
  /** Partitions that would lose their last in-sync replica, but have another replica that might be elected. */
  readonly mayBeLeaderless: SplitCount;
  /** Partitions that would keep a leader, but on which writes with acks=all would fail. */
  readonly writesRefused: SplitCount;
  /** Partitions that would lose an in-sync replica but still have a leader. */
  readonly shrunk: SplitCount;
  /**
   * The number of records above the high watermark in the partitions that the broker leads. Any of them that were
   * written with acks=1 could be lost.
   */
  readonly uncommitted: number;
  /**
   * Groups that would stop, for example because they could not commit offsets or because a partition that they read
   * would be offline. Groups that have already stopped are not counted.
   */
  readonly groupsStopped: SplitCount;
  /** Groups that the broker coordinates, which would need a new coordinator. */
  readonly groups: SplitCount;
  readonly isController: boolean;
  /** Whether too few voters would remain to elect a controller. */
  readonly losesMajority: boolean;
};

/**
 * Returns the predicted impact of losing a broker or dedicated controller, or null if it is already down, paused or
 * shutting down.
 */
export function predictBrokerLossImpact(
  model: ClusterModel,
  brokerId: number,
  hidden = findHiddenResources(model.topics),
): BrokerLossImpact | null {
  const cluster = buildOutagePredictorInput(model);
  const isRunning =
    cluster.brokers.find(({ id }) => id === brokerId)?.isUp ??
    cluster.voters?.find(({ id }) => id === brokerId)?.isCaughtUp;
  if (isRunning !== true) return null;
  const { quorum, conditions } = determineOutageConditions(cluster, [{ kind: 'broker', id: brokerId }]);
  const hiddenPartitions = new Set(
    cluster.topics.filter(({ name }) => hidden.hasTopic(name)).flatMap(({ partitions }) => partitions),
  );
  const counts = {
    moved: emptySplitCount(),
    leaderless: emptySplitCount(),
    mayBeLeaderless: emptySplitCount(),
    writesRefused: emptySplitCount(),
    shrunk: emptySplitCount(),
  };
  const { groupsStopped } = predictOutageEffects(cluster, conditions, (partition, outcome) => {
    const { leader, inSyncReplicas } = partition;
    const part = hiddenPartitions.has(partition) ? 'hidden' : 'shown';
    if (!inSyncReplicas.includes(brokerId)) return;
    if (outcome.state === 'offline') counts.leaderless[part] += 1;
    else if (outcome.state === 'unknown') counts.mayBeLeaderless[part] += 1;
    else {
      if (outcome.leader !== leader) counts.moved[part] += 1;
      if (outcome.state === 'below-minimum' || outcome.state === 'timing-out') counts.writesRefused[part] += 1;
      counts.shrunk[part] += 1;
    }
  });
  const stoppedBefore = new Set(
    predictOutageEffects(cluster, determineOutageConditions(cluster, []).conditions).groupsStopped,
  );
  let uncommitted = 0;
  for (const { topic, leader, logEndOffset, highWatermark } of [...model.partitions.values()].flat()) {
    // Coordinators never write with acks=1.
    if (isInternalTopic(topic)) continue;
    if (leader !== brokerId || logEndOffset === null || highWatermark === null) continue;
    uncommitted += Math.max(0, logEndOffset - highWatermark);
  }
  const coordinatedGroups = model.groups.filter(({ coordinator }) => coordinator === brokerId);
  return {
    ...counts,
    uncommitted,
    groupsStopped: splitCount(
      groupsStopped.filter((groupId) => !stoppedBefore.has(groupId)),
      hidden.hasGroup,
    ),
    groups: splitCount(
      coordinatedGroups.map(({ groupId }) => groupId),
      hidden.hasGroup,
    ),
    isController: model.facts.quorum.leaderId === brokerId,
    losesMajority: quorum.isLost === true,
  };
}
