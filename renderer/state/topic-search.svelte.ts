// The facts about a topic's "Find what breaks it" tab that other screens need without loading its code.

import type { ClusterShapeTopic } from '../../main/contract/cluster-shape.ts';
import type { TopicView } from '../../main/contract/views.ts';
import type { ClusterPageState } from './context.ts';

export const searchTabId = 'what-breaks-it';

/** The topic whose search is running, as `keyOfTopic` identifies it. Only one search runs at a time. */
export const runningSearch = $state<{ topicKey: string | null }>({ topicKey: null });

export const keyOfTopic = (
  { workspaces, router }: ClusterPageState,
  { topic, topicId }: Pick<TopicView, 'topic' | 'topicId'>,
): string => `${workspaces.keyOf(router.route.workspace)} ${topic} ${topicId}`;

/** Only Apache Kafka's replication can be simulated. */
export const isSearchable = ({ isInternal, replicationRule }: ClusterShapeTopic): boolean =>
  !isInternal && !['majority', 'diskless', 'unreported'].includes(replicationRule ?? '');
