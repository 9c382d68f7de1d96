// A cluster's topology: its brokers with their ports and racks, and the Kafka properties that each starts with.

import { isLoopbackName } from '../../runtime/admission.ts';
import { listNodes } from '../../core/nodes.ts';
import type { PeerBrokerPorts } from '../../runtime/faulty/broker-faults.ts';
import {
  defaultSuperUsers,
  securedListenerDefaults,
  securityProtocolOf,
  type SecuredAccess,
  type TlsFiles,
} from '../security/secured-access.ts';
import { profileConfigs, type ProfileName } from '../../core/settings/broker-profiles.ts';

export type TopologyBroker = {
  readonly id: number;
  readonly port: number;
  readonly controllerPort: number;
  /** Port of the `/metrics` endpoint. Absent in cluster.json files written by earlier Highwater versions. */
  readonly metricsPort?: number | undefined;
  /** Port of the secured listener. */
  readonly securedPort?: number | undefined;
  /** Port of the listener for containers and other machines. */
  readonly externalPort?: number | undefined;
  readonly rack: string | null;
  /**
   * True for a broker that can be removed, such as a broker that was added later. Without dedicated controllers, all
   * other brokers are the initial quorum voters.
   */
  readonly isObserver?: boolean | undefined;
  /** True for an added broker that counts towards the replication defaults, as the initial brokers do. */
  readonly countsForDefaults?: boolean | undefined;
  /** True for a broker that is a voter alongside dedicated controllers, as in a clone of such a cluster. */
  readonly isVoter?: boolean | undefined;
  /** The broker's engine, if it differs from the cluster's during a rolling upgrade. */
  readonly engine?: string | undefined;
};

/** A node that is a quorum voter and not a broker. */
export type TopologyController = Pick<TopologyBroker, 'id' | 'controllerPort' | 'metricsPort' | 'engine'>;
export type TopologyNode = TopologyBroker | TopologyController;

export const isBrokerNode = (node: TopologyNode): node is TopologyBroker => 'port' in node;

/**
 * A cluster's brokers, ports and settings. It is stored in `DIR/highwater/cluster.json`, so that `highwater up` on the
 * same directory resumes the same cluster.
 */
export type Topology = {
  readonly formatVersion: 1;
  readonly clusterId: string;
  readonly profile: ProfileName;
  /** See core/settings/quick-rejoin.ts. Absent if it is off. */
  readonly quickRejoin?: boolean | undefined;
  /** `apache-kafka@VERSION` or `apache-kafka@PATH`. Absent if the cluster runs Highwater's own brokers. */
  readonly engine?: string | undefined;
  readonly host: string;
  /** The name that the local listeners advertise instead of `host`, on which they still listen. */
  readonly localName?: 'localhost' | undefined;
  readonly brokers: readonly TopologyBroker[];
  /** The dedicated controllers. Absent if the brokers are also the controllers. */
  readonly controllers?: readonly TopologyController[] | undefined;
  /** Number of log directories per broker. Defaults to 1. */
  readonly logDirs?: number | undefined;
  /**
   * The user's broker properties, for example from --config. They override Highwater's defaults, including those that
   * `profile` selects.
   */
  readonly configs: Readonly<Record<string, string>>;
  /** Absent if there is no secured listener. */
  readonly secured?: SecuredAccess | undefined;
  /** Absent if the cluster has no schema registry. */
  readonly schemaRegistryPort?: number | undefined;
  /** The host name or address that remote clients use. If absent, only local clients can connect. */
  readonly advertise?: string | undefined;
  /** The value of `advertise` at the last start that found it among this machine's addresses. */
  readonly ownAddress?: string | undefined;
  /** The value of `advertise` for a start that names none. Null or absent if no address is saved. */
  readonly savedAddress?: string | null | undefined;
  /** The schema registry's port for clients that use authentication or TLS. */
  readonly securedSchemaRegistryPort?: number | undefined;
};

/** Default distance between a broker's client port and its controller port. */
export const controllerPortOffset = 100;
/** Default distance between a broker's client port and its secured port. */
export const securedPortOffset = 50;
/**
 * Default distance between a broker's client port and its `/metrics` port. It must stay below 200, because the next
 * cluster's ports start 200 higher.
 */
export const metricsPortOffset = 150;
/** Default distance between the first broker's client port and the schema registry's port. */
export const schemaRegistryPortOffset = 190;
/** By default, a broker's port for remote clients is its local plaintext port plus this number. */
export const externalPortOffset = 1000;
export const defaultPort = 19092;
export const brokersMax = 32;
export const logDirsMax = 16;

/** Returns Highwater's replication settings for a cluster with `count` permanent brokers. */
export function replicationDefaults(count: number): Record<string, string> {
  // Cap the default replication factor at the number of brokers that can never be removed, so that the cluster always
  // has enough brokers for that factor.
  const replicationFactor = String(Math.min(3, count));
  const minInSync = String(Math.min(2, count));
  return {
    'default.replication.factor': replicationFactor,
    'min.insync.replicas': minInSync,
    'offsets.topic.replication.factor': replicationFactor,
    'transaction.state.log.replication.factor': replicationFactor,
    'transaction.state.log.min.isr': minInSync,
    'share.coordinator.state.topic.replication.factor': replicationFactor,
    'share.coordinator.state.topic.min.isr': minInSync,
  };
}

/**
 * Returns one node's Kafka properties, as in server.properties. The user's configs override the defaults, but not the
 * settings that Highwater manages, such as `listeners`.
 */
export function buildBrokerProperties(
  topology: Topology,
  node: TopologyNode,
  logDirs: readonly string[],
  tlsFiles: TlsFiles,
): Record<string, string> {
  const quorumVoters = initialVoters(topology);
  const count = topology.brokers.filter((each) => each.isObserver !== true || each.countsForDefaults === true).length;
  const voters = quorumVoters.map((each) => `${each.id}@${topology.host}:${each.controllerPort}`).join(',');
  // A dedicated controller gets the first broker's settings and then loses the client listeners. It needs the rest,
  // because the active controller applies the topic defaults and authorizes forwarded requests.
  const [broker] = isBrokerNode(node) ? [node] : topology.brokers;
  if (broker === undefined) throw new Error('a cluster has at least one broker');
  const secured = securedListener(topology, broker);
  const localListeners = (host: string): string =>
    `PLAINTEXT://${host}:${broker.port}${secured === null ? '' : `,${secured.name}://${host}:${secured.port}`}`;
  const external = externalListener(topology, broker);
  const betweenNodes = secured === null || topology.secured?.betweenNodes === undefined ? 'PLAINTEXT' : secured.name;
  const hasControllerRole = hasControllerListener(topology, node);
  const listeners = [
    ...(node === broker ? [`${localListeners(topology.host)}${external?.listener ?? ''}`] : []),
    ...(hasControllerRole ? [`CONTROLLER://${topology.host}:${node.controllerPort}`] : []),
  ];
  return {
    ...replicationDefaults(count),
    ...profileConfigs(topology.profile, topology.engine),
    // With an authorizer, make the brokers and Highwater's own client super users, so that ACLs cannot lock them out.
    ...('authorizer.class.name' in topology.configs ? { 'super.users': defaultSuperUsers(topology.secured) } : {}),
    ...securedListenerDefaults(topology.secured, tlsFiles, topology.configs, external === null ? [] : [external.name]),
    ...topology.configs,
    'process.roles': node !== broker ? 'controller' : hasControllerRole ? 'broker,controller' : 'broker',
    'node.id': String(node.id),
    'controller.quorum.voters': voters,
    listeners: listeners.join(','),
    ...(node === broker
      ? { 'advertised.listeners': `${localListeners(advertisedLocalHost(topology))}${external?.advertised ?? ''}` }
      : {}),
    'controller.listener.names': 'CONTROLLER',
    'inter.broker.listener.name': betweenNodes,
    'log.dirs': logDirs.join(','),
    'listener.security.protocol.map': `PLAINTEXT:PLAINTEXT,CONTROLLER:${betweenNodes}${secured === null ? '' : `,${secured.name}:${secured.name}`}${external?.protocol ?? ''}`,
    ...(node !== broker || broker.rack === null ? {} : { 'broker.rack': broker.rack }),
  };
}

/** Returns the host that the brokers advertise to clients on this machine. */
export const advertisedLocalHost = ({ localName, host }: Topology): string => localName ?? host;

/** Returns the nodes that were quorum voters when the cluster was created. */
export function initialVoters({ brokers, controllers }: Topology): readonly TopologyNode[] {
  if (controllers === undefined) return brokers.filter((each) => each.isObserver !== true);
  return [...brokers.filter((each) => each.isVoter === true), ...controllers];
}

/** Whether the node has the controller role. Without dedicated controllers, every broker has it. */
export function hasControllerListener({ controllers }: Topology, node: TopologyNode): boolean {
  return controllers === undefined || !isBrokerNode(node) || node.isVoter === true;
}

/** Returns a node's addresses and role as the cluster view shows them. */
export function nodeIdentity(topology: Topology, node: TopologyNode) {
  const { id } = node;
  const controllerPort = hasControllerListener(topology, node) ? node.controllerPort : null;
  if (isBrokerNode(node)) {
    const { port, rack, isObserver: isAdded = false } = node;
    return { id, host: advertisedLocalHost(topology), port, controllerPort, rack, isAdded };
  }
  const address = { host: topology.host, port: node.controllerPort, controllerPort };
  return { id, ...address, rack: null, isAdded: false, isDedicatedController: true } as const;
}

/** Returns all ports that are assigned to a node. */
export function portsOf(node: TopologyNode): number[] {
  const clientPorts = isBrokerNode(node) ? [node.port, node.securedPort, node.externalPort] : [];
  return [...clientPorts, node.controllerPort, node.metricsPort].filter((each) => each !== undefined);
}

/** Returns a function that claims the first port from `wanted` upwards that is neither in `used` nor claimed yet. */
export function createPortClaimer(used: readonly number[]): (wanted: number) => number {
  const claimed = new Set(used);
  return (wanted) => {
    let port = wanted;
    while (claimed.has(port)) port += 1;
    claimed.add(port);
    return port;
  };
}

/**
 * Returns the plaintext, controller and secured ports of the other nodes. To apply network faults, a broker looks up
 * the destination port of each outgoing connection in this list to find out which broker it is connecting to.
 */
export function otherBrokerPorts(topology: Topology, brokerId: number): PeerBrokerPorts {
  return listNodes(topology)
    .filter(({ id }) => id !== brokerId)
    .map((node) => ({
      brokerId: node.id,
      ports: isBrokerNode(node)
        ? [node.port, node.controllerPort, ...(node.securedPort === undefined ? [] : [node.securedPort])]
        : [node.controllerPort],
    }));
}

/**
 * Returns the plaintext bootstrap servers. The app always connects to them. Other clients can too, unless the plaintext
 * port is closed to clients.
 */
export function plaintextBootstrapServers(topology: Topology): string {
  return topology.brokers.map((broker) => `${advertisedLocalHost(topology)}:${broker.port}`).join(',');
}

/** Returns the schema registry URL for clients, or null if there is none. */
export function schemaRegistryUrlOf(topology: Topology): string | null {
  const { host, secured, schemaRegistryPort } = topology;
  if (secured?.isOnlyWay === true) return securedSchemaRegistryUrlOf(topology);
  return schemaRegistryPort === undefined ? null : `http://${host}:${schemaRegistryPort}`;
}

/**
 * Returns the bootstrap servers that clients should use. These are the plaintext listener's addresses, or the SASL or
 * TLS listener's if the cluster was started with `--plaintext closed`.
 */
export function clientBootstrapServers(topology: Topology): string {
  return topology.secured?.isOnlyWay === true
    ? (securedBootstrapServers(topology) ?? plaintextBootstrapServers(topology))
    : plaintextBootstrapServers(topology);
}

/**
 * Returns the URL of the schema registry's port for clients that use authentication or TLS, or null if there is no such
 * port. The scheme is `https` only if the brokers have a TLS listener.
 */
export function securedSchemaRegistryUrlOf({ host, secured, securedSchemaRegistryPort }: Topology): string | null {
  if (securedSchemaRegistryPort === undefined) return null;
  return `${secured?.tls === undefined ? 'http' : 'https'}://${host}:${securedSchemaRegistryPort}`;
}

/** Returns the broker's secured listener, or null if the cluster has none. */
function securedListener(topology: Topology, { securedPort }: TopologyBroker): { name: string; port: number } | null {
  if (topology.secured === undefined || securedPort === undefined) return null;
  return { name: securityProtocolOf(topology.secured), port: securedPort };
}

/** Returns the bootstrap servers of the secured listener, or null if there is none. */
export function securedBootstrapServers(topology: Topology): string | null {
  const ports = topology.brokers.flatMap((each) => securedListener(topology, each)?.port ?? []);
  return ports.length === 0 ? null : ports.map((port) => `${advertisedLocalHost(topology)}:${port}`).join(',');
}

/**
 * Returns the entries that the listener for remote clients adds to `listeners`, `advertised.listeners` and
 * `listener.security.protocol.map`. Returns null if there is no such listener.
 */
function externalListener(
  { advertise, ownAddress, secured }: Topology,
  { externalPort }: TopologyBroker,
): Readonly<Record<'name' | 'listener' | 'advertised' | 'protocol', string>> | null {
  if (advertise === undefined || externalPort === undefined) return null;
  const name = 'EXTERNAL';
  return {
    name,
    listener: `,${name}://${hostText(externalBindAddress(advertise, ownAddress))}:${externalPort}`,
    advertised: `,${name}://${hostText(advertise)}:${externalPort}`,
    // If the cluster has a secured listener, the listener for remote clients uses the same security protocol.
    protocol: `,${name}:${secured === undefined ? 'PLAINTEXT' : securityProtocolOf(secured)}`,
  };
}

/** Returns the bind address of the remote clients' listener. Most names and forwarded addresses can lead to any interface. */
export function externalBindAddress(advertise: string, ownAddress: string | undefined): string {
  if (advertise === ownAddress) return advertise;
  if (isLoopbackName(advertise)) return '127.0.0.1';
  return advertise.includes(':') ? '::' : '0.0.0.0';
}

const hostText = (host: string): string => (host.includes(':') ? `[${host}]` : host);

/** Returns the bootstrap servers for containers and other machines, or null if there are none. */
export function externalBootstrapServers({ advertise, brokers }: Topology): string | null {
  if (advertise === undefined) return null;
  return brokers.map(({ externalPort }) => `${hostText(advertise)}:${externalPort}`).join(',');
}

export const brokerEndpoints = ({ host, brokers }: Topology) => brokers.map(({ port }) => ({ host, port }));

/** Replaces a user's saved password, or removes the user if `password` is null. */
export function withPassword(topology: Topology, user: string, password: string | null): Topology {
  const { [user]: _replaced, ...others } = topology.secured?.users ?? {};
  const users = password === null ? others : { ...topology.secured?.users, [user]: password };
  return { ...topology, secured: { ...topology.secured, users } };
}
