// Decides whether the Cluster screen shows the stage or the partition table.

import type { ClusterModel } from '../../state/cluster-model.ts';
import type { ClusterViewName } from '../../state/preferences.svelte.ts';
import type { Query } from '../../state/route.ts';

/** Up to this size a cluster opens on the stage. The table is the better overview of a larger one. */
const stageBrokersMax = 12;
const stagePartitionsMax = 200;

/** Addresses from before the stage existed have no `view`, and must still show the table that they filter. */
const tableParameters = ['filter', 'show', 'network'];

/** Returns the view that a page address requests, or null if it leaves the choice open. */
export function requestedView(query: Query): ClusterViewName | null {
  const view = query['view'];
  if (view === 'stage' || view === 'table') return view;
  return tableParameters.some((name) => (query[name] ?? '') !== '') ? 'table' : null;
}

export function defaultViewForClusterSize({
  brokers,
  topics,
}: Pick<ClusterModel, 'brokers' | 'topics'>): ClusterViewName {
  const partitions = topics.reduce((sum, { internal, partitionCount }) => sum + (internal ? 0 : partitionCount), 0);
  return brokers.length <= stageBrokersMax && partitions <= stagePartitionsMax ? 'stage' : 'table';
}
