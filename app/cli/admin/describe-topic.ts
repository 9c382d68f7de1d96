// Builds the description of a topic for `highwater topic describe` and for the MCP server.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import { findMoveObstacle } from '../../../main/contract/partition-health.ts';
import type { ClusterView, TopicView } from '../../../main/contract/views.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { didYouMean } from '../usage.ts';

/** Returns the named topic from the cluster view. Throws ClusterError if the topic does not exist. */
export function requireTopic({ topics }: ClusterView, name: string): TopicView {
  const found = topics.find(({ topic }) => topic === name);
  if (found !== undefined) return found;
  const names = topics.map(({ topic }) => topic);
  throw new ClusterError(
    'UNKNOWN_TOPIC_OR_PARTITION',
    `there is no topic ${name}${didYouMean(name, names)}`,
    'a topic is also hidden from a user who may not describe it',
  );
}

/**
 * Returns a topic's partitions and configs. The result's `configs` holds only the topic's overrides unless
 * `withDefaults` is set, and is null if the configs cannot be read.
 */
export async function describeTopic(
  request: EngineTransport['request'],
  view: ClusterView,
  name: string,
  withDefaults: boolean,
) {
  const { topic, topicId, internal, replicationFactor } = requireTopic(view, name);
  const racks = new Map(view.brokers.flatMap(({ id, rack }) => (rack === null ? [] : [[id, rack]])));
  const partitions = view.partitions
    .filter((each) => each.topic === topic)
    .map((each) => ({ ...each, move: each.move ? { ...each.move, obstacle: findMoveObstacle(each) } : null }))
    .map(({ partition, leader, leaderEpoch, replicas, inSyncReplicas, logStartOffset, highWatermark, move }) => ({
      partition,
      leader: leader < 0 ? null : leader,
      leaderEpoch,
      replicas: replicas.map(({ brokerId }) => brokerId),
      ...(racks.size > 0 && { racks: replicas.map(({ brokerId }) => racks.get(brokerId) ?? null) }),
      isr: inSyncReplicas,
      logStartOffset,
      highWatermark,
      sizeBytes: replicas.find(({ brokerId }) => brokerId === leader)?.sizeBytes ?? null,
      move,
    }))
    .sort((a, b) => a.partition - b.partition);
  const settings = await request('topic.configs', { topic }).then(
    ({ configs }) => ({
      configs: configs
        .filter(({ source }) => withDefaults || source === 'topic')
        .map((config) => ({ name: config.name, value: config.value, source: config.source }))
        .sort((a, b) => a.name.localeCompare(b.name)),
      configsProblem: null,
    }),
    (error: unknown) => ({ configs: null, configsProblem: errorMessage(error) }),
  );
  return { topic, topicId, internal, replicationFactor, partitions, ...settings };
}
