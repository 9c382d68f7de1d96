// What a cluster consists of: its brokers with ports and racks, and the Kafka properties each one is started with.

import type { NeighbourPorts } from '../../runtime/faulty/broker-faults.ts';
import {
  defaultSuperUsers,
  securedDefaults,
  securedProtocol,
  type SecuredAccess,
  type TlsFiles,
} from '../security/secured-access.ts';
import { profiles, type ProfileName } from './profiles.ts';

export type TopologyBroker = {
  readonly id: number;
  readonly port: number;
  readonly controllerPort: number;
  /** Of `/metrics`. Absent in files of former versions. */
  readonly metricsPort?: number | undefined;
  /** Of the listener beside the plaintext one. */
  readonly securedPort?: number | undefined;
  /** Of the listener for clients on other machines and in containers. */
  readonly externalPort?: number | undefined;
  readonly rack: string | null;
  /** It came later, and has no vote in the metadata quorum. */
  readonly isObserver?: boolean | undefined;
};

/** Kept in `DIR/highwater/cluster.json`, so that `up` on the same directory resumes the same cluster. */
export type Topology = {
  readonly formatVersion: 1;
  readonly clusterId: string;
  readonly profile: ProfileName;
  readonly host: string;
  readonly brokers: readonly TopologyBroker[];
  /** Log directories of each broker; absent: one. */
  readonly logDirs?: number | undefined;
  /** Properties given with --config; they win over the profile. */
  readonly configs: Readonly<Record<string, string>>;
  /** Absent: plaintext only. */
  readonly secured?: SecuredAccess | undefined;
  /** Where its schema registry answers; absent: it has none. */
  readonly schemaRegistryPort?: number | undefined;
  /** The name or address under which clients elsewhere reach this machine. Absent: only this machine's clients connect. */
  readonly advertise?: string | undefined;
  /** The same for clients that authenticate. */
  readonly securedSchemaRegistryPort?: number | undefined;
};

/** Distance between a broker's client port and its controller port. */
export const controllerPortOffset = 100;
/** The same of its listener for clients that authenticate. */
export const securedPortOffset = 50;
/** The same of its `/metrics`; ports of further clusters begin at twice the controllers' distance. */
export const metricsPortOffset = 150;
/** Distance between the first broker's client port and the schema registry's. */
export const schemaRegistryPortOffset = 190;
/** The same of its listener for clients elsewhere. */
export const externalPortOffset = 1000;
export const defaultPort = 19092;
export const brokersMax = 32;
export const logDirsMax = 16;

/** Kafka properties of one broker, as they would stand in server.properties. Later entries win. */
export function brokerProperties(
  topology: Topology,
  broker: TopologyBroker,
  logDirs: readonly string[],
  tlsFiles: TlsFiles,
): Record<string, string> {
  const founders = votersOf(topology);
  const count = founders.length;
  // With fewer than three brokers the replicated defaults can't be met: clamp, as `status` and the UI say.
  const replicationFactor = String(Math.min(3, count));
  const minInSync = String(Math.min(2, count));
  const voters = founders.map((each) => `${each.id}@${topology.host}:${each.controllerPort}`).join(',');
  const secured = securedListener(topology, broker);
  const plain = `PLAINTEXT://${topology.host}:${broker.port}`;
  const ofThisMachine = secured === null ? plain : `${plain},${secured.name}://${secured.address}`;
  const external = externalListener(topology, broker);
  const betweenNodes = secured === null || topology.secured?.betweenNodes === undefined ? 'PLAINTEXT' : secured.name;
  return {
    'default.replication.factor': replicationFactor,
    'min.insync.replicas': minInSync,
    'offsets.topic.replication.factor': replicationFactor,
    'transaction.state.log.replication.factor': replicationFactor,
    'transaction.state.log.min.isr': minInSync,
    'share.coordinator.state.topic.replication.factor': replicationFactor,
    'share.coordinator.state.topic.min.isr': minInSync,
    ...profiles[topology.profile],
    // An authorizer must know the app and the nodes. Who says otherwise with --config names them there
    // (main/broker/listeners/access-startup.ts sees to it).
    ...('authorizer.class.name' in topology.configs ? { 'super.users': defaultSuperUsers(topology.secured) } : {}),
    ...securedDefaults(topology.secured, tlsFiles, topology.configs, external === null ? [] : [external.name]),
    ...topology.configs,
    'process.roles': 'broker,controller',
    'node.id': String(broker.id),
    'controller.quorum.voters': voters,
    listeners: `${ofThisMachine}${external?.listener ?? ''},CONTROLLER://${topology.host}:${broker.controllerPort}`,
    'advertised.listeners': `${ofThisMachine}${external?.advertised ?? ''}`,
    'controller.listener.names': 'CONTROLLER',
    'inter.broker.listener.name': betweenNodes,
    'log.dirs': logDirs.join(','),
    'listener.security.protocol.map': `PLAINTEXT:PLAINTEXT,CONTROLLER:${betweenNodes}${secured === null ? '' : `,${secured.name}:${secured.name}`}${external?.protocol ?? ''}`,
    ...(broker.rack === null ? {} : { 'broker.rack': broker.rack }),
  };
}

/** Those that the cluster began with. */
export function votersOf({ brokers }: Topology): readonly TopologyBroker[] {
  return brokers.filter((each) => each.isObserver !== true);
}

/** The ports of its brokers, by which the others know who is at the far end. */
export function neighboursOf({ brokers }: Topology, brokerId: number): NeighbourPorts {
  return brokers
    .filter(({ id }) => id !== brokerId)
    .map(({ id, port, controllerPort, securedPort }) => ({
      brokerId: id,
      ports: [port, controllerPort, ...(securedPort === undefined ? [] : [securedPort])],
    }));
}

/** Where the app finds its brokers; other clients do unless the port is closed to them. */
export function bootstrapOf(topology: Topology): string {
  return topology.brokers.map((broker) => `${topology.host}:${broker.port}`).join(',');
}

/** Where clients find its schema registry; null: nowhere. */
export function schemaRegistryUrlOf(topology: Topology): string | null {
  const { host, secured, schemaRegistryPort } = topology;
  if (secured?.isOnlyWay === true) return securedSchemaRegistryUrlOf(topology);
  return schemaRegistryPort === undefined ? null : `http://${host}:${schemaRegistryPort}`;
}

/** Where clients find the cluster. */
export function clientBootstrapOf(topology: Topology): string {
  return topology.secured?.isOnlyWay === true
    ? (securedBootstrapOf(topology) ?? bootstrapOf(topology))
    : bootstrapOf(topology);
}

/** As the brokers' listener for clients that authenticate: over TLS where that is. */
export function securedSchemaRegistryUrlOf({ host, secured, securedSchemaRegistryPort }: Topology): string | null {
  if (securedSchemaRegistryPort === undefined) return null;
  return `${secured?.tls === undefined ? 'http' : 'https'}://${host}:${securedSchemaRegistryPort}`;
}

/** Of the listener for clients that authenticate; null: the cluster has none. */
function securedListener(
  topology: Topology,
  { securedPort }: TopologyBroker,
): { name: string; address: string } | null {
  if (topology.secured === undefined || securedPort === undefined) return null;
  return { name: securedProtocol(topology.secured), address: `${topology.host}:${securedPort}` };
}

/** Where clients that authenticate find the cluster; null: nowhere. */
export function securedBootstrapOf(topology: Topology): string | null {
  const addresses = topology.brokers.flatMap((each) => securedListener(topology, each)?.address ?? []);
  return addresses.length === 0 ? null : addresses.join(',');
}

/** Parts of Kafka's settings for the listener of clients elsewhere; null: the cluster has none. */
function externalListener(
  { advertise, secured }: Topology,
  { externalPort }: TopologyBroker,
): Readonly<Record<'name' | 'listener' | 'advertised' | 'protocol', string>> | null {
  if (advertise === undefined || externalPort === undefined) return null;
  const name = 'EXTERNAL';
  return {
    name,
    listener: `,${name}://${hostText(externalHost(advertise))}:${externalPort}`,
    advertised: `,${name}://${hostText(advertise)}:${externalPort}`,
    // Whoever asks for logins or encryption wants them there first of all.
    protocol: `,${name}:${secured === undefined ? 'PLAINTEXT' : securedProtocol(secured)}`,
  };
}

/** Where the listener for clients elsewhere is bound: at every network of this machine. */
export const externalHost = (advertise: string): string => (advertise.includes(':') ? '::' : '0.0.0.0');

const hostText = (host: string): string => (host.includes(':') ? `[${host}]` : host);

/** Where clients on other machines and in containers find the cluster; null: nowhere. */
export function externalBootstrapOf({ advertise, brokers }: Topology): string | null {
  if (advertise === undefined) return null;
  return brokers.map(({ externalPort }) => `${hostText(advertise)}:${externalPort}`).join(',');
}
