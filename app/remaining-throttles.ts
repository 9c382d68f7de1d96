// Describes the throttles that would stay on connected clusters if the app ended now.

import type { WorkspaceList } from '../main/contract/workspace-views.ts';
import { formatList, plural } from '../main/core/text/format.ts';
import { DiskError } from '../main/runtime/runtime.ts';

type Clusters = { list(): Pick<WorkspaceList, 'workspaces'> };

const namedTopicsMax = 5;

function listClusters(clusters: Clusters): WorkspaceList['workspaces'] {
  try {
    return clusters.list().workspaces;
  } catch (error) {
    // A home directory that cannot be listed must not prevent the shutdown.
    if (error instanceof DiskError) return [];
    throw error;
  }
}

/** Returns one paragraph for each cluster. */
export function describeRemainingThrottles(clusters: Clusters): string[] {
  return listClusters(clusters).flatMap(({ name, figures }) => {
    const topics = figures?.throttledTopics ?? [];
    if (topics.length === 0) return [];
    const subject = topics.length > namedTopicsMax ? plural(topics.length, 'topic') : formatList(topics);
    const [moves, are] = topics.length === 1 ? ['move', 'is'] : ['moves', 'are'];
    return (
      `${name}: the ${moves} of ${subject} ${are} throttled. If Highwater quits, Kafka finishes the ${moves}, but the throttle ` +
      'remains and slows later replication. Highwater removes it when you next connect with changes allowed.'
    );
  });
}
