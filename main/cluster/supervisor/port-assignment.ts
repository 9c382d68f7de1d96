// Assigns ports to brokers, including brokers added later. Ports are stored, user-specified or picked from free ones.

import { NetworkError, type Network } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { usesGeneratedCertificates } from '../security/secured-access.ts';
import type { FreePortAllocator } from './free-ports.ts';
import {
  brokersMax,
  controllerPortOffset,
  defaultPort,
  externalBindAddress,
  externalPortOffset,
  metricsPortOffset,
  schemaRegistryPortOffset,
  securedPortOffset,
  type TopologyBroker,
  type Topology,
} from './topology.ts';

export const loopbackHost = '127.0.0.1';

export type PortSources = { readonly network: Network; readonly free: FreePortAllocator };

/**
 * Assigns ports to all brokers. `port` is the first broker's port: 0 picks free ports, and undefined keeps the stored
 * ones. `newIds` and `observerIds` apply only if there is no stored cluster. Throws ClusterError if a port is in use.
 */
export async function assignBrokerPorts(
  { network, free }: PortSources,
  newIds: readonly number[],
  port: number | undefined,
  stored: Topology | null,
  observerIds: readonly number[] = [],
): Promise<TopologyBroker[]> {
  const known =
    stored?.brokers ??
    newIds.map((id) => ({ id, rack: null, ...(observerIds.includes(id) ? { isObserver: true } : {}) }));
  if (port === 0) {
    const ports = await free.take(known.length * 3);
    return known.map((each, index) => ({
      ...each,
      port: ports[3 * index] ?? 0,
      controllerPort: ports[3 * index + 1] ?? 0,
      metricsPort: ports[3 * index + 2] ?? 0,
    }));
  }
  const places =
    port === undefined && stored !== null
      ? stored.brokers.map((place) => ({ ...place, metricsPort: place.metricsPort ?? place.port + metricsPortOffset }))
      : known.map((each) => ({
          ...withoutPorts(each),
          ...portsFrom((port ?? defaultPort) + portOffsetOf(each.id, known)),
        }));
  const wereFree = places.filter((each) => each.controllerPort !== each.port + controllerPortOffset);
  await free.keep(wereFree.flatMap(portsOf));
  for (const place of places) await requireFreePorts(network, place);
  return places;
}

/**
 * Assigns an id and ports to a broker that is added as a non-voter. The broker gets the ports that follow those of the
 * existing brokers if they are free, and otherwise any free ports.
 */
export async function assignAddedBrokerPorts(
  { network, free }: PortSources,
  topology: Topology,
  rack: string | null,
): Promise<TopologyBroker> {
  const { brokers, secured, advertise } = topology;
  if (brokers.length >= brokersMax) {
    throw new ClusterError('BAD_OPTION', `a cluster has at most ${brokersMax} brokers`, 'remove one first');
  }
  const id = Math.max(...brokers.map((each) => each.id)) + 1;
  const [first = defaultPort, ...others] = brokers.map((each) => each.port - portOffsetOf(each.id, brokers));
  const beside = { id, rack, isObserver: true, ...portsFrom(first + portOffsetOf(id, brokers)) };
  const place = {
    ...beside,
    ...(secured === undefined ? {} : { securedPort: beside.port + securedPortOffset }),
    ...(advertise === undefined ? {} : { externalPort: beside.port + externalPortOffset }),
  };
  const areInRow = others.every((each) => each === first);
  if (areInRow && (await areFree(network, place))) return place;
  const [port = 0, controllerPort = 0, metricsPort = 0, securedPort = 0, externalPort = 0] = await free.take(5);
  return {
    ...place,
    port,
    controllerPort,
    metricsPort,
    ...(secured === undefined ? {} : { securedPort }),
    ...(advertise === undefined ? {} : { externalPort }),
  };
}

/** Removes a broker's stored ports, so that the ports of all its listeners are derived from the new first port. */
function withoutPorts({ id, rack, isObserver }: Pick<TopologyBroker, 'id' | 'rack' | 'isObserver'>) {
  return { id, rack, ...(isObserver === undefined ? {} : { isObserver }) };
}

/**
 * Returns the distance between a broker's port and the first port. The initial brokers have consecutive ports, whatever
 * their ids. Added brokers follow by id, so that removing one does not move the others. A clone's observers can have
 * ids below or far above those of its voters, and all of its brokers then get their ports by position.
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

async function areFree(network: Network, place: TopologyBroker): Promise<boolean> {
  try {
    await requireFreePorts(network, place);
    if (place.securedPort !== undefined) await requireFree(network, place.securedPort, 'secured port');
    if (place.externalPort !== undefined) await requireFree(network, place.externalPort, 'port for other machines');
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
  { network, free }: PortSources,
  places: TopologyBroker[],
  picksFree: boolean,
): Promise<TopologyBroker[]> {
  const taken = picksFree ? await free.take(places.length) : [];
  const secured = places.map((place, index) => ({
    ...place,
    securedPort: taken[index] ?? place.securedPort ?? place.port + securedPortOffset,
  }));
  for (const { id, securedPort } of secured) await requireFree(network, securedPort, `secured port of broker ${id}`);
  return secured;
}

/**
 * Returns a port for the schema registry. `known` is the port from the previous run, if any. To get the registry's
 * secured port instead, pass its plaintext port as `plain`.
 */
export async function assignRegistryPort(
  { network, free }: PortSources,
  places: readonly TopologyBroker[],
  { picksFree, known, plain }: { picksFree: boolean; known: number | undefined; plain?: number },
): Promise<number> {
  const first = places[0]?.port ?? defaultPort;
  const beside = plain === undefined ? first + schemaRegistryPortOffset : plain + securedPortOffset;
  const [taken] = picksFree ? await free.take(1) : [];
  const port = taken ?? known ?? beside;
  await requireFree(network, port, 'port of the schema registry');
  return port;
}

/**
 * Assigns the schema registry's ports. If the cluster has a secured listener, the registry gets a secured port too. The
 * exception is a cluster with user-supplied TLS certificates, which the registry cannot serve.
 */
export async function assignRegistryPorts(
  surroundings: PortSources,
  { port, schemaRegistryPort: requested }: { readonly port?: number; readonly schemaRegistryPort?: number },
  stored: Topology | null,
  { brokers, secured, configs }: Pick<Topology, 'brokers' | 'secured' | 'configs'>,
): Promise<Pick<Topology, 'schemaRegistryPort' | 'securedSchemaRegistryPort'>> {
  const picksFree = port === 0;
  const known = port === undefined ? stored : null;
  const schemaRegistryPort = await assignRegistryPort(surroundings, brokers, {
    picksFree,
    known: requested ?? known?.schemaRegistryPort,
  });
  if (secured === undefined || (secured.tls !== undefined && !usesGeneratedCertificates(secured, configs))) {
    return { schemaRegistryPort };
  }
  const securedSchemaRegistryPort = await assignRegistryPort(surroundings, brokers, {
    picksFree,
    known: known?.securedSchemaRegistryPort,
    plain: schemaRegistryPort,
  });
  return { schemaRegistryPort, securedSchemaRegistryPort };
}

/** Adds the ports of the listener for containers and other machines, which reach this host as `advertise`. */
export async function assignExternalPorts(
  { network, free }: PortSources,
  places: TopologyBroker[],
  advertise: string,
  picksFree: boolean,
): Promise<TopologyBroker[]> {
  const taken = picksFree ? await free.take(places.length) : [];
  const external = places.map((place, index) => ({
    ...place,
    externalPort: taken[index] ?? place.externalPort ?? place.port + externalPortOffset,
  }));
  for (const { id, externalPort } of external) {
    await requireFree(network, externalPort, `port of broker ${id} for other machines`, externalBindAddress(advertise));
  }
  return external;
}

function portsOf({ port, controllerPort, metricsPort, securedPort, externalPort }: TopologyBroker): number[] {
  return [port, controllerPort, metricsPort, securedPort, externalPort].filter((each) => each !== undefined);
}

async function requireFree(network: Network, port: number, what: string, at = loopbackHost): Promise<void> {
  if (port < 1 || port > 65535)
    throw new ClusterError('BAD_OPTION', `${what} would be ${port}`, 'choose another --port');
  try {
    await (await network.listen({ host: at, port }, (each) => each.destroy())).close();
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new ClusterError(
      'PORT_TAKEN',
      `port ${port} (${what}) can't be used: ${error.message}`,
      'choose another with --port, or --port 0 for free ones',
      error,
    );
  }
}
