// Figures that Connect does not report, and that the Kafka cluster has: a sink's lag and its dead letters.

import type { ConnectOverview, ConnectorView } from '../../../main/contract/connect-views.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';

/** Returns the model unless the workers use another Kafka cluster, whose topics and groups only share the names. */
export function clusterModelIfUsedByWorkers(
  model: ClusterModel,
  connect: Pick<ConnectOverview, 'kafkaClusterId'> | null,
): ClusterModel | null {
  const id = connect?.kafkaClusterId ?? null;
  return id === null || id === model.facts.clusterId ? model : null;
}

/** Null if the connector has no consumer group in this cluster. `lag` is null if it is unknown. */
export function findSinkConsumerGroup(model: ClusterModel | null, { groupId }: ConnectorView) {
  const group = model?.groups.find((each) => each.groupId === groupId);
  return group === undefined ? null : { groupId: group.groupId, lag: group.totalLag };
}

/** Null if the dead letter topic is not in this cluster. `records` is an estimate from offsets, or null if unknown. */
export function summarizeDeadLetterTopic(model: ClusterModel | null, { deadLetterTopic: topic }: ConnectorView) {
  const partitions = topic === null ? undefined : model?.partitions.get(topic);
  if (topic === null || partitions === undefined) return null;
  const records = partitions.reduce<number | null>(
    (sum, { highWatermark, logStartOffset }) =>
      sum === null || highWatermark === null || logStartOffset === null ? null : sum + highWatermark - logStartOffset,
    0,
  );
  return { topic, records, isGrowing: partitions.some(({ messagesInPerSecond }) => (messagesInPerSecond ?? 0) > 0) };
}
