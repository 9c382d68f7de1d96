// Derives the ids, ports and racks of a local cluster's brokers from the settings chosen in the app. The module does no
// I/O.

import { numberControllers, placeControllers } from '../../cluster/supervisor/dedicated-controllers.ts';
import {
  controllerPortOffset,
  metricsPortOffset,
  securedPortOffset,
  type TopologyBroker,
  type Topology,
} from '../../cluster/supervisor/topology.ts';
import type { ClusterDefinition } from '../../cluster/supervisor/cluster-definition.ts';

/**
 * Builds the brokers and the dedicated controllers. If the numbers of both are unchanged, the controllers keep their
 * ids, and also their ports unless the cluster's first port has changed.
 */
export function buildTopologyNodes(
  first: number,
  definition: ClusterDefinition,
  known: Topology | null,
): Pick<Topology, 'brokers' | 'controllers'> {
  const brokers = buildTopologyBrokers(first, definition, known);
  const count = definition.controllers;
  if (count === 0) return { brokers };
  const same =
    known?.brokers.length === brokers.length && known.controllers?.length === count ? known.controllers : null;
  if (same !== null && known?.brokers[0]?.port === first) return { brokers, controllers: same };
  const ids =
    same?.map(({ id }) => id) ??
    numberControllers(
      count,
      brokers.map(({ id }) => id),
    );
  const placed = placeControllers(ids, first, brokers);
  return { brokers, controllers: placed.map((each, index) => ({ ...same?.[index], ...each })) };
}

/**
 * Builds the broker list. `known` is the existing topology, or null for a new cluster.
 *
 * If the number of brokers is unchanged, each broker keeps its id and quorum role, which its stored data depends on.
 * Each also keeps its ports, unless the cluster's first port has changed.
 */
function buildTopologyBrokers(
  first: number,
  { brokers, secured }: ClusterDefinition,
  known: Topology | null,
): readonly TopologyBroker[] {
  const same = known?.brokers.length === brokers.length ? known.brokers : [];
  const hasMoved = same[0]?.port !== first;
  return brokers.map(({ id, rack }, index) => {
    const before = same[index];
    const ports = {
      port: first + index,
      controllerPort: first + controllerPortOffset + index,
      metricsPort: first + metricsPortOffset + index,
      ...(secured === undefined ? {} : { securedPort: first + securedPortOffset + index }),
    };
    if (before === undefined) return { id, ...ports, rack };
    if (!hasMoved) return { ...ports, ...before, rack };
    return { ...identityOf(before), ...ports, rack };
  });
}

/** Returns the id, quorum role and engine of a broker, which its stored data depends on. */
export function identityOf({ id, isObserver, isVoter, countsForDefaults, engine }: TopologyBroker) {
  return {
    id,
    ...(isObserver === undefined ? {} : { isObserver }),
    ...(isVoter === undefined ? {} : { isVoter }),
    ...(countsForDefaults && { countsForDefaults }),
    ...(engine === undefined ? {} : { engine }),
  };
}
