// Assigns ports to the schema registry and to brokers, including brokers that are added later. A port comes from the
// stored topology, the user's options, the defaults, or a search for free ports.

import { placeControllers } from './dedicated-controllers.ts';
import { listNodes } from '../../core/nodes.ts';
import { NetworkError, type Network } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { usesGeneratedCertificates } from '../security/secured-access.ts';
import type { FreePortAllocator } from './free-ports.ts';
import {
  brokersMax,
  controllerPortOffset,
  createPortClaimer,
  defaultPort,
  portsOf,
  type TopologyController,
  externalPortOffset,
  metricsPortOffset,
  schemaRegistryPortOffset,
  securedPortOffset,
  type TopologyBroker,
  type Topology,
} from './topology.ts';

export const loopbackHost = '127.0.0.1';

export type PortAssignmentContext = { readonly network: Network; readonly free: FreePortAllocator };

/**
 * Returns whether a cluster's ports were picked from the free ones. A listener that is added later must then get a free
 * port too, because the port at the usual distance may belong to another such cluster.
 */
export function hasPickedPorts({ brokers: [first] }: Pick<Topology, 'brokers'>): boolean {
  return first !== undefined && first.controllerPort === first.port + 1;
}

/** Reserves all ports of a cluster whose ports were picked, so that no search for free ports returns one of them. */
export function reservePickedPorts(free: FreePortAllocator, topology: Topology): Promise<void> {
  const registryPorts = [topology.schemaRegistryPort, topology.securedSchemaRegistryPort];
  return free.reserve([...listNodes(topology).flatMap(portsOf), ...registryPorts.filter((each) => each !== undefined)]);
}

/**
 * Assigns ports to a cluster's brokers. An existing cluster's brokers come from `stored`. For a new cluster, `newIds`
 * lists the brokers and `observerIds` the non-voters among them. Throws ClusterError if a client or controller port is
 * in use.
 *
 * `port` is the first broker's client port. Pass 0 to pick free ports, or undefined to use the saved or default ports.
 * A list gives each broker its own client port.
 */
export async function assignBrokerPorts(
  { network, free }: PortAssignmentContext,
  newIds: readonly number[],
  port: number | readonly number[] | undefined,
  stored: Topology | null,
  observerIds: readonly number[] = [],
): Promise<TopologyBroker[]> {
  const known =
    stored?.brokers ??
    newIds.map((id) => ({ id, rack: null, ...(observerIds.includes(id) ? { isObserver: true } : {}) }));
  if (port === 0) {
    const ports = await free.allocate(known.length * 3);
    return known.map((each, index) => ({
      ...withoutPorts(each),
      port: ports[3 * index] ?? 0,
      controllerPort: ports[3 * index + 1] ?? 0,
      metricsPort: ports[3 * index + 2] ?? 0,
    }));
  }
  const assignedBrokers =
    typeof port === 'object'
      ? withClientPorts(known, port)
      : port === undefined && stored !== null
        ? stored.brokers.map((broker) => ({
            ...broker,
            metricsPort: broker.metricsPort ?? broker.port + metricsPortOffset,
          }))
        : known.map((each) => ({
            ...withoutPorts(each),
            ...portsFrom((port ?? defaultPort) + portOffsetOf(each.id, known)),
          }));
  const dynamicallyAllocated = assignedBrokers.filter(
    (each) => each.controllerPort !== each.port + controllerPortOffset,
  );
  await free.reserve(dynamicallyAllocated.flatMap(portsOf));
  for (const broker of assignedBrokers) await requireFreePorts(network, broker);
  return assignedBrokers;
}

/**
 * Assigns ports to the dedicated controllers. They keep their stored ports unless `port` is given (see
 * `assignBrokerPorts`). Throws ClusterError if a controller port is in use.
 */
export async function assignControllerPorts(
  { network, free }: PortAssignmentContext,
  ids: readonly number[],
  port: number | readonly number[] | undefined,
  { brokers, stored }: { readonly brokers: readonly TopologyBroker[]; readonly stored: Topology | null },
): Promise<readonly TopologyController[]> {
  if (ids.length === 0) return [];
  const engineOf = (id: number) => stored?.controllers?.find((each) => each.id === id)?.engine;
  const placed = placeControllers(ids, brokers[0]?.port ?? defaultPort, brokers).map((each) => ({
    ...each,
    engine: engineOf(each.id),
  }));
  if (port === 0) {
    const ports = await free.allocate(ids.length * 2);
    return placed.map((each, index) => ({
      ...each,
      controllerPort: ports[2 * index] ?? 0,
      metricsPort: ports[2 * index + 1] ?? 0,
    }));
  }
  const controllers = (port === undefined ? stored?.controllers : undefined) ?? placed;
  const dynamicallyAllocated = controllers.filter(
    (each, index) => each.controllerPort !== placed[index]?.controllerPort,
  );
  await free.reserve(dynamicallyAllocated.flatMap(portsOf));
  for (const { id, controllerPort } of controllers)
    await requireFree(network, controllerPort, `port of controller ${id}`);
  return controllers;
}

/**
 * Assigns an id and ports to a new non-voting broker. It prefers the ports right after those of the existing brokers,
 * and falls back to any free ports.
 */
export async function assignPortsToNewBroker(
  { network, free }: PortAssignmentContext,
  topology: Topology,
  rack: string | null,
): Promise<TopologyBroker> {
  const { brokers, controllers = [], secured, advertise } = topology;
  if (brokers.length >= brokersMax) {
    throw new ClusterError('BAD_OPTION', `a cluster has at most ${brokersMax} brokers`, 'remove one first');
  }
  let id = Math.max(...brokers.map((each) => each.id)) + 1;
  while (controllers.some((each) => each.id === id)) id += 1;
  const [first = defaultPort, ...others] = brokers.map((each) => each.port - portOffsetOf(each.id, brokers));
  const adjacent = { id, rack, isObserver: true, ...portsFrom(first + portOffsetOf(id, brokers)) };
  const broker = {
    ...adjacent,
    ...(secured === undefined ? {} : { securedPort: adjacent.port + securedPortOffset }),
    ...(advertise === undefined ? {} : { externalPort: adjacent.port + externalPortOffset }),
  };
  const areConsecutive = others.every((each) => each === first);
  // A controller that is down does not hold its ports, so they would pass for free.
  const isClashing = controllers.flatMap(portsOf).some((each) => portsOf(broker).includes(each));
  if (areConsecutive && !hasPickedPorts(topology) && !isClashing && (await areFree(network, broker))) return broker;
  const [port = 0, controllerPort = 0, metricsPort = 0, securedPort = 0, externalPort = 0] = await free.allocate(5);
  return {
    ...broker,
    port,
    controllerPort,
    metricsPort,
    ...(secured === undefined ? {} : { securedPort }),
    ...(advertise === undefined ? {} : { externalPort }),
  };
}

/**
 * Gives the brokers the listed client ports. Brokers beyond the list follow its last port. The other ports have their
 * usual distance from the client port, unless that would collide with another port of the cluster.
 */
export function withClientPorts(
  brokers: readonly Pick<TopologyBroker, 'id' | 'rack' | 'isObserver'>[],
  ports: readonly number[],
): TopologyBroker[] {
  const claim = createPortClaimer(ports);
  const clients = brokers.map((each, index) => ({
    ...withoutPorts(each),
    port: ports[index] ?? claim(ports.at(-1) ?? defaultPort),
  }));
  return clients.map((each) => ({
    ...each,
    controllerPort: claim(each.port + controllerPortOffset),
    metricsPort: claim(each.port + metricsPortOffset),
  }));
}

/** Removes a broker's stored ports, so that they can all be reassigned. */
function withoutPorts({
  id,
  rack,
  isObserver,
  countsForDefaults,
}: Pick<TopologyBroker, 'id' | 'rack' | 'isObserver' | 'countsForDefaults'>) {
  return {
    id,
    rack,
    ...(isObserver === undefined ? {} : { isObserver }),
    ...(countsForDefaults && { countsForDefaults }),
  };
}

/**
 * Returns a broker's client port minus the cluster's first port. The initial voters get 0, 1, 2 and so on. For a broker
 * added later, the result depends on its id, so removing one broker does not change the ports of the others. For
 * example, if voters 1 to 3 start at port 9092, broker 5 gets 9096 even if broker 4 was removed.
 *
 * If the ids do not fit this scheme, as may happen in a clone of another cluster, returns the broker's index in
 * `brokers`.
 */
function portOffsetOf(id: number, brokers: readonly Pick<TopologyBroker, 'id' | 'isObserver'>[]): number {
  const initialIds = brokers.filter((each) => each.isObserver !== true).map((each) => each.id);
  const lastInitialId = Math.max(0, ...initialIds);
  const offsetById = (observerId: number) => initialIds.length - 1 + observerId - lastInitialId;
  const isIrregular = (each: (typeof brokers)[number]) =>
    each.isObserver === true && (each.id < lastInitialId || offsetById(each.id) >= securedPortOffset);
  if (brokers.some(isIrregular)) {
    const position = brokers.findIndex((each) => each.id === id);
    return position >= 0 ? position : brokers.length;
  }
  const index = initialIds.indexOf(id);
  return index >= 0 ? index : offsetById(id);
}

function portsFrom(port: number): Pick<TopologyBroker, 'port' | 'controllerPort' | 'metricsPort'> {
  return { port, controllerPort: port + controllerPortOffset, metricsPort: port + metricsPortOffset };
}

async function areFree(network: Network, broker: TopologyBroker): Promise<boolean> {
  try {
    await requireFreePorts(network, broker);
    if (broker.securedPort !== undefined) await requireFree(network, broker.securedPort, 'secured port');
    if (broker.externalPort !== undefined) await requireFree(network, broker.externalPort, 'port for other machines');
    return true;
  } catch (error) {
    if (error instanceof ClusterError) return false;
    throw error;
  }
}

async function requireFreePorts(network: Network, { id, port, controllerPort }: TopologyBroker): Promise<void> {
  await requireFree(network, port, `client port of broker ${id}`);
  await requireFree(network, controllerPort, `controller port of broker ${id}`);
}

/** Adds the ports of the secured listener. */
export async function assignSecuredPorts(
  { network, free }: PortAssignmentContext,
  assignedBrokers: TopologyBroker[],
  picksFree: boolean,
): Promise<TopologyBroker[]> {
  const missingCount = assignedBrokers.filter(({ securedPort }) => securedPort === undefined).length;
  const allocatedPorts = picksFree ? await free.allocate(missingCount) : [];
  const claim = createPortClaimer(assignedBrokers.flatMap(portsOf));
  const secured = assignedBrokers.map((broker) => ({
    ...broker,
    securedPort: broker.securedPort ?? allocatedPorts.shift() ?? claim(broker.port + securedPortOffset),
  }));
  for (const { id, securedPort } of secured) await requireFree(network, securedPort, `secured port of broker ${id}`);
  return secured;
}

/**
 * Picks the schema registry's plaintext or secured port. `known` is the requested or stored port, if any.
 *
 * The default plaintext port is derived from the first broker's port. To pick the secured port, pass the registry's
 * plaintext port as `plain`. The default is then derived from `plain`.
 */
export async function assignRegistryPort(
  { network, free }: PortAssignmentContext,
  assignedBrokers: readonly TopologyBroker[],
  { picksFree, known, plain }: { picksFree: boolean; known: number | undefined; plain?: number },
): Promise<number> {
  const first = assignedBrokers[0]?.port ?? defaultPort;
  const adjacent = plain === undefined ? first + schemaRegistryPortOffset : plain + securedPortOffset;
  const [allocatedPort] = picksFree && known === undefined ? await free.allocate(1) : [];
  const port = known ?? allocatedPort ?? createPortClaimer(assignedBrokers.flatMap(portsOf))(adjacent);
  await requireFree(network, port, 'port of the schema registry');
  return port;
}

/**
 * Assigns the schema registry's ports. The registry also gets a secured port if the cluster has a secured listener,
 * unless that listener uses user-supplied TLS certificates, which the registry cannot serve.
 */
export async function assignRegistryPorts(
  portSources: PortAssignmentContext,
  {
    port,
    ports,
    schemaRegistryPort: requested,
  }: { readonly port?: number; readonly ports?: readonly number[]; readonly schemaRegistryPort?: number },
  stored: Topology | null,
  { brokers, secured, configs }: Pick<Topology, 'brokers' | 'secured' | 'configs'>,
): Promise<Pick<Topology, 'schemaRegistryPort' | 'securedSchemaRegistryPort'>> {
  const picksFree = port === 0 || hasPickedPorts({ brokers });
  const known = port === undefined && ports === undefined ? stored : null;
  const schemaRegistryPort = await assignRegistryPort(portSources, brokers, {
    picksFree,
    known: port === 0 ? undefined : (requested ?? known?.schemaRegistryPort),
  });
  if (secured === undefined || (secured.tls !== undefined && !usesGeneratedCertificates(secured, configs))) {
    return { schemaRegistryPort };
  }
  const securedSchemaRegistryPort = await assignRegistryPort(portSources, brokers, {
    picksFree,
    known: known?.securedSchemaRegistryPort,
    plain: schemaRegistryPort,
  });
  return { schemaRegistryPort, securedSchemaRegistryPort };
}

/** Assigns each broker a port for the listener that containers and other machines connect to. */
export async function assignExternalPorts(
  { network, free }: PortAssignmentContext,
  assignedBrokers: TopologyBroker[],
  bindAddress: string,
  picksFree: boolean,
): Promise<TopologyBroker[]> {
  const missingCount = assignedBrokers.filter(({ externalPort }) => externalPort === undefined).length;
  const allocatedPorts = picksFree ? await free.allocate(missingCount) : [];
  const claim = createPortClaimer(assignedBrokers.flatMap(portsOf));
  const external = assignedBrokers.map((broker) => ({
    ...broker,
    externalPort: broker.externalPort ?? allocatedPorts.shift() ?? claim(broker.port + externalPortOffset),
  }));
  for (const { id, externalPort } of external) {
    await requireFree(network, externalPort, `port of broker ${id} for other machines`, bindAddress);
  }
  return external;
}

async function requireFree(network: Network, port: number, label: string, at = loopbackHost): Promise<void> {
  if (port < 1 || port > 65535)
    throw new ClusterError('BAD_OPTION', `${label} would be ${port}`, 'choose another --port');
  try {
    await (await network.listen({ host: at, port }, (each) => each.destroy())).close();
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new ClusterError(
      'PORT_TAKEN',
      `port ${port} (${label}) can't be used: ${error.message}`,
      'choose another with --port, or --port 0 for free ones',
      error,
    );
  }
}
