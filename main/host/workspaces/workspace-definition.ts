// Converts between the settings in the app's form and a cluster's definition, and gives a definition its ports.

import { describeControllerCount } from '../../cluster/supervisor/dedicated-controllers.ts';
import type { LocalClusterSettings, LocalWorkspace } from '../../contract/workspace-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { FreePortAllocator } from '../../cluster/supervisor/free-ports.ts';
import { hasPickedPorts, reservePickedPorts } from '../../cluster/supervisor/port-assignment.ts';
import { schemaRegistryPortOffset, type Topology } from '../../cluster/supervisor/topology.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { buildTopologyNodes } from './topology-brokers.ts';
import { findFreePortRange, listNodePorts } from './port-ranges.ts';
import { buildTopology, definitionOf, type ClusterDefinition } from '../../cluster/supervisor/cluster-definition.ts';

const wipeAdvice = 'use Wipe everything under Start clean first, or duplicate it without its data';

/** The topology has no `engine` field for Highwater's own brokers. */
const engineOf = ({ engine }: LocalClusterSettings) => (engine === 'highwater' ? undefined : engine);

export function settingsOf(topology: Topology): LocalWorkspace {
  const { brokers, profile, configs, schemaRegistry, savedAddress: advertise } = definitionOf(topology);
  const racks = brokers.map(({ rack }) => rack);
  return {
    kind: 'local',
    brokers: brokers.length,
    ...(topology.controllers === undefined ? {} : { controllers: topology.controllers.length }),
    racks,
    profile,
    ...(topology.engine === undefined ? {} : { engine: topology.engine }),
    port: topology.brokers[0]?.port ?? null,
    configs,
    ...(advertise === undefined ? {} : { advertise }),
    ...(schemaRegistry ? { schemaRegistry } : {}),
    ...(topology.quickRejoin === true ? { quickRejoin: true } : {}),
  };
}

/** Applies the form to a definition. The values that the form does not show are kept. */
export function applySettings(known: ClusterDefinition, settings: LocalClusterSettings): ClusterDefinition {
  const sameBrokers = known.brokers.length === settings.brokers ? known.brokers : [];
  return {
    brokers: Array.from({ length: settings.brokers }, (_, index) => ({
      id: sameBrokers[index]?.id ?? index + 1,
      rack: settings.racks[index] ?? null,
    })),
    controllers: settings.controllers ?? 0,
    engine: engineOf(settings),
    host: known.host,
    savedAddress: settings.advertise,
    profile: settings.profile,
    quickRejoin: settings.quickRejoin === true,
    logDirs: known.logDirs,
    schemaRegistry: settings.schemaRegistry === true,
    secured: known.secured,
    configs: settings.configs,
  };
}

/** Throws ClusterError if the settings change something that the cluster's data depends on. */
export function requireSameNodes(name: string, known: Topology, settings: LocalClusterSettings): void {
  if (known.brokers.length !== settings.brokers) {
    throw new ClusterError(
      'WORKSPACE_HAS_DATA',
      `${name} holds the data of ${known.brokers.length} brokers, not ${settings.brokers}`,
      'to keep its data, start it and use Add broker or Remove broker; otherwise use Wipe everything under Start clean first',
    );
  }
  const controllers = known.controllers?.length ?? 0;
  if (controllers !== (settings.controllers ?? 0)) {
    const message = `${name} holds the data of a cluster with ${describeControllerCount(controllers)}`;
    throw new ClusterError('WORKSPACE_HAS_DATA', message, wipeAdvice);
  }
  if (known.engine !== engineOf(settings)) {
    const message = `${name} holds the data of a cluster that runs on ${known.engine ?? 'highwater'}`;
    throw new ClusterError('WORKSPACE_HAS_DATA', message, wipeAdvice);
  }
}

type PlacementRequest = {
  /** The first port, or null to pick a free range. */
  readonly port: number | null;
  readonly known: Topology | null;
  readonly others: readonly { readonly name: string; readonly ports: readonly number[] }[];
};

/** Throws ClusterError if a port belongs to another workspace. */
export async function placeCluster(
  runtime: Runtime,
  definition: ClusterDefinition,
  { port, known, others }: PlacementRequest,
): Promise<Topology> {
  const usedPorts = new Set(others.flatMap(({ ports }) => ports));
  const requestedPorts = port === null ? [] : listNodePorts(buildTopologyNodes(port, definition, known));
  // A cluster may keep its ports, even if a copy of its folder has them too.
  const ownPorts = known === null ? [] : listNodePorts(known);
  const clash = requestedPorts.find((each) => usedPorts.has(each) && !ownPorts.includes(each));
  const findFree = () =>
    findFreePortRange(runtime.network, definition.brokers.length, usedPorts, definition.controllers);
  if (clash !== undefined) {
    const holder = others.find(({ ports }) => ports.includes(clash));
    throw new ClusterError(
      'PORT_TAKEN',
      `port ${clash} belongs to the cluster ${holder?.name ?? ''}`,
      `choose another first port, such as ${await findFree()}, or leave the field empty`,
    );
  }
  const first = port ?? (await findFree());
  const hasMoved = known?.brokers[0]?.port !== first;
  const registryPort = hasMoved || !definition.schemaRegistry ? undefined : await findRegistryPort(runtime, known);
  const securedRegistryPort = hasMoved ? undefined : known.securedSchemaRegistryPort;
  return buildTopology(definition, {
    clusterId: known?.clusterId ?? randomUuid(runtime.random),
    schemaRegistryPort: registryPort ?? first + schemaRegistryPortOffset,
    securedSchemaRegistryPort: securedRegistryPort,
    ownAddress: known?.ownAddress,
    ...buildTopologyNodes(first, definition, known),
  });
}

/** Returns the registry's port for a cluster that keeps its other ports, or undefined if the default applies. */
async function findRegistryPort(runtime: Runtime, known: Topology): Promise<number | undefined> {
  if (known.schemaRegistryPort !== undefined || !hasPickedPorts(known)) return known.schemaRegistryPort;
  const free = new FreePortAllocator(runtime);
  try {
    await reservePickedPorts(free, known);
    return (await free.allocate(1))[0];
  } finally {
    await free.close();
  }
}
