// Applies the actions of suggested fixes to a copy of a cluster's shape. Pure.

import type { ClusterShape, ConfigValues, ShapePartition, ShapeTopic } from '../../contract/cluster-shape.ts';
import type { Finding, FixAction } from '../../contract/findings.ts';

/** Whether the fix changes placement or topic settings, which are the parts of a cluster that a clone has. */
export function isFixApplicable({ fix }: Finding): boolean {
  return fix.actions.length > 0 && fix.actions.every(({ kind }) => kind !== 'abort-transaction');
}

/**
 * Returns the shape as it is once the actions have finished. If two actions change the same partition or setting, the
 * later one wins.
 */
export function applyFixActions(shape: ClusterShape, actions: readonly FixAction[]): ClusterShape {
  const replicasByName = new Map<string, readonly number[]>();
  const settingsByTopic = new Map<string, ConfigValues>();
  for (const action of actions) {
    if (action.kind === 'set-topic-settings') {
      settingsByTopic.set(action.topic, { ...settingsByTopic.get(action.topic), ...action.settings });
    } else if (action.kind === 'move-replicas') {
      for (const { topic, partition, replicas } of action.moves) replicasByName.set(`${topic}-${partition}`, replicas);
    }
  }
  const fenced = new Set(shape.brokers.filter(({ isFenced }) => isFenced).map(({ id }) => id));
  const topics = shape.topics.map((topic) => ({
    ...withSettings(topic, settingsByTopic.get(topic.name)),
    partitions: topic.partitions.map((each) =>
      withReplicas(each, replicasByName.get(`${topic.name}-${each.partition}`), fenced),
    ),
  }));
  return { ...shape, topics };
}

function withSettings(topic: ShapeTopic, settings: ConfigValues | undefined): ShapeTopic {
  if (settings === undefined) return topic;
  const { 'min.insync.replicas': minimum, 'unclean.leader.election.enable': unclean } = settings;
  return {
    ...topic,
    explicitSettings: { ...topic.explicitSettings, ...settings },
    effectiveSettings: { ...topic.effectiveSettings, ...settings },
    minInSyncReplicas: minimum === undefined ? topic.minInSyncReplicas : Number(minimum),
    allowsUncleanElection: unclean === undefined ? topic.allowsUncleanElection : unclean === 'true',
  };
}

function withReplicas(
  partition: ShapePartition,
  replicas: readonly number[] | undefined,
  fenced: ReadonlySet<number>,
): ShapePartition {
  // A new replica copies from the leader, so an offline partition cannot be moved.
  if (replicas === undefined || partition.leader < 0) return partition;
  // A move brings the new replicas in sync. It does nothing for a replica that was already behind.
  const inSyncReplicas = replicas.filter(
    (id) => partition.inSyncReplicas.includes(id) || (!partition.replicas.includes(id) && !fenced.has(id)),
  );
  const leader = inSyncReplicas.includes(partition.leader) ? partition.leader : inSyncReplicas[0];
  if (leader === undefined) return partition;
  return { ...partition, replicas, inSyncReplicas, leader, move: null };
}
