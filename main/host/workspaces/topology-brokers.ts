// Derives the ids, ports and racks of a local cluster's brokers from the settings chosen in the app. The module does no
// I/O.

import type { LocalClusterSettings } from '../../contract/workspace-views.ts';
import {
  controllerPortOffset,
  metricsPortOffset,
  securedPortOffset,
  type TopologyBroker,
  type Topology,
} from '../../cluster/supervisor/topology.ts';

/**
 * Builds the broker list. `known` is the existing topology, or null for a new cluster.
 *
 * If the number of brokers is unchanged, each broker keeps its id and quorum role, which its stored data depends on.
 * Each also keeps its ports, unless the cluster's first port has changed.
 */
export function buildTopologyBrokers(
  first: number,
  { brokers, racks }: Pick<LocalClusterSettings, 'brokers' | 'racks'>,
  known: Topology | null,
): readonly TopologyBroker[] {
  const same = known?.brokers.length === brokers ? known.brokers : [];
  const hasMoved = same[0]?.port !== first;
  return Array.from({ length: brokers }, (_, index) => {
    const before = same[index];
    const rack = racks[index] ?? null;
    const ports = {
      port: first + index,
      controllerPort: first + controllerPortOffset + index,
      metricsPort: first + metricsPortOffset + index,
      ...(known?.secured === undefined ? {} : { securedPort: first + securedPortOffset + index }),
    };
    if (before === undefined) return { id: index + 1, ...ports, rack };
    if (!hasMoved) return { ...ports, ...before, rack };
    const { id, isObserver } = before;
    return { id, ...ports, rack, ...(isObserver === undefined ? {} : { isObserver }) };
  });
}
