// Converts one or more compose files into a project's cluster, topics and services.

import { brokersMax, metricsPortOffset } from '../../cluster/supervisor/topology.ts';
import { maxRackNameLength } from '../../contract/workspace-views.ts';
import { controllersMax } from '../../core/nodes.ts';
import type { ProjectFile, ProjectFileCluster } from '../project-file.ts';
import { convertClients, isOptional } from './compose-clients.ts';
import { convertDefaults, findImageDefaults } from './compose-defaults.ts';
import {
  addressOf,
  advertisedListenersOf,
  defaultRegistryPort,
  localHost,
  parseListeners,
  registryListenersOf,
  type Listener,
} from './compose-listeners.ts';
import type { ComposeFile } from './compose-merge.ts';
import { assignComposeRoles, mentionsAddress, namesCluster, type ComposeRoles } from './compose-roles.ts';
import { infrastructureImage, readComposeServices, type ComposeService } from './compose-services.ts';
import { brokerSettingsOf, convertBrokerSettings, type ComposeBroker } from './compose-settings.ts';
import { findComposeTopics } from './compose-topics.ts';
import {
  asList,
  asMapping,
  parseNonNegativeInteger,
  parseConfigValues,
  type RawTopicDefinition,
} from './conversion.ts';

export type DockerComposeConversion = {
  /** Null if no service runs a broker. */
  readonly cluster: ProjectFileCluster | null;
  readonly topics: readonly RawTopicDefinition[];
  readonly serviceNames: readonly string[];
  readonly declared: NonNullable<ProjectFile['services']>;
  /** The declared services that may never connect, because they only depend on a broker. */
  readonly presumedClients: readonly string[];
  /** The services that are left out and share a note, by the reason. */
  readonly undeclared: Readonly<Record<'optional' | 'unknown' | 'tools' | 'unrelated', readonly string[]>>;
};

const highestFirstPort = 65_535 - 2 * metricsPortOffset;

export function convertDockerComposeToProject(files: readonly ComposeFile[]): DockerComposeConversion {
  const services = readComposeServices(files);
  const roles = assignComposeRoles(services);
  // Without a broker to replace, or in the first format of Compose files, the services cannot be run.
  const canRun =
    services.some(({ role }) => role === 'broker') &&
    files.some((file) => ['services', 'include'].some((key) => key in asMapping(file.document.value)));
  const clients = canRun ? services.filter(({ name }) => roles.clients.includes(name)) : [];
  const needed = listNeededNames(
    clients.filter((each) => !isOptional(each)),
    services,
    roles,
  );
  const [unrelated, unknown]: [string[], string[]] = [[], []];
  const topics = services.flatMap((service) => {
    const { name, skipAt } = service;
    const found = findComposeTopics(service);
    if (roles.scripts.includes(name))
      skipAt()(`service ${name}: it may create topics with a script, which is not read; add them to topics`);
    else if (roles.keptJobs.includes(name)) skipAt()(describeKeptJob(name, needed.has(name)));
    else if (clients.includes(service) || roles.tools.includes(name)) return found;
    else if (found.length === 0 && isUnrelated(service))
      (canRun && mayBeClient(service, roles) ? unknown : unrelated).push(name);
    else if (roles.replaced.get(name) !== 'topic-creator') reportUnread(service, found.length > 0);
    return found;
  });
  const brokers = services
    .filter(({ role }) => role === 'broker')
    .flatMap((service) => {
      const broker = { service, settings: brokerSettingsOf(service) };
      return Array.from({ length: Math.min(service.replicas, brokersMax + 1) }, () => broker);
    });
  for (const { service } of brokers.splice(brokersMax)) {
    service.skipAt()(`service ${service.name}: a cluster has at most ${brokersMax} brokers`);
  }
  const serviceNames = services.map(({ name }) => name);
  const cluster = brokers.length === 0 ? null : convertCluster(brokers, services, roles);
  const declared = convertClients(clients);
  const optional = clients.filter(isOptional).map(({ name }) => name);
  const { tools, presumedClients } = roles;
  // A dependency, such as a database, is not left out: Compose starts it.
  const undeclared = { optional, unknown, tools, unrelated: unrelated.filter((name) => !needed.has(name)) };
  return { cluster, topics, serviceNames, declared, presumedClients, undeclared };
}

const describeKeptJob = (name: string, isNeeded: boolean): string =>
  isNeeded
    ? `service ${name}: it does more than create topics, so it still runs; its topics exist by then, so create them with --if-not-exists`
    : `service ${name}: its topics are converted, but its other commands run only if a declared service depends on it`;

const hasUnreadVariables = ({ fields }: ComposeService): boolean => asList(fields['env_file']).length > 0;

const mayBeClient = (service: ComposeService, roles: ComposeRoles): boolean =>
  'env_file' in service.fields &&
  !infrastructureImage.test(service.image) &&
  (hasUnreadVariables(service) || namesCluster(service, roles));

/** Lists the services that start together with the declared ones. */
function listNeededNames(
  declared: readonly ComposeService[],
  services: readonly ComposeService[],
  { replaced }: ComposeRoles,
): Set<string> {
  const needed = new Set(declared.map(({ name }) => name));
  // The loop also visits the names that it adds.
  for (const name of needed) {
    const { dependencies = [] } = services.find((each) => each.name === name) ?? {};
    for (const dependency of dependencies) if (!replaced.has(dependency)) needed.add(dependency);
  }
  return needed;
}

/** A service that extends another or has no image is not known to be unrelated, because it may be a broker. */
const isUnrelated = ({ role, fields }: ComposeService): boolean =>
  role === 'other' && ('image' in fields || 'build' in fields) && !('extends' in fields);

/**
 * Warns about the parts of a Docker Compose service that the conversion ignores, such as a broker's `volumes` or the
 * settings of a ZooKeeper service.
 */
function reportUnread(service: ComposeService, createsTopics: boolean): void {
  const { name, role, fields, script, skipAt } = service;
  const hasImage = ['image', 'build', 'extends'].some((key) => key in fields);
  const reasons = {
    zookeeper:
      'Highwater uses KRaft, so it becomes a dedicated controller if the brokers use it; its settings are not read',
    controller: 'it counts as a dedicated controller, but its id and settings are not read',
    other: hasImage
      ? 'it is not a broker or a schema registry'
      : 'it has no image; if it overrides a service, also name the file that defines it',
  };
  if (createsTopics) reasons.other = 'its topics are converted, but its other commands are not';
  if (role !== 'broker' && role !== 'registry') skipAt()(`service ${name}: ${reasons[role]}`);
  if ('extends' in fields)
    skipAt('extends')(`extends of service ${name}: its base was not found in a local file`, 'unread-file');
  if (role !== 'broker') return;
  if (hasUnreadVariables(service)) skipAt('env_file')(`env_file of service ${name}: a file was not found`);
  for (const key of ['volumes', 'configs'].filter((each) => each in fields)) {
    skipAt(key)(`${key} of service ${name}: other files are not read`);
  }
  if (script !== '') skipAt('command')(`the command of service ${name}: scripts are never run`);
}

function convertCluster(
  brokers: readonly ComposeBroker[],
  services: readonly ComposeService[],
  roles: ComposeRoles,
): ProjectFileCluster {
  const valueOf = ({ settings }: ComposeBroker, name: string) => settings.get(name)?.value ?? undefined;
  const ids = brokers.flatMap(
    (broker) => parseNonNegativeInteger(valueOf(broker, 'node.id') ?? valueOf(broker, 'broker.id')) ?? [],
  );
  const hasOwnIds = new Set(ids).size === brokers.length && ids.some((id, index) => id !== index + 1);
  const racks = brokers.map((broker) => valueOf(broker, 'broker.rack')?.slice(0, maxRackNameLength) || null);
  const quorums = new Set(
    brokers.map((broker) => valueOf(broker, 'zookeeper.connect') ?? valueOf(broker, 'controller.quorum.voters')),
  );
  if (quorums.size > 1) {
    brokers.at(-1)?.service.skipAt()('the brokers belong to different quorums, but they all become one cluster');
  }
  const ports = convertPorts(brokers);
  const areConsecutive = ports.every((port, index) => port - index === ports[0]);
  const configs = convertBrokerSettings(
    brokers.map(({ settings }) => settings),
    brokers.length,
  );
  const [first] = brokers;
  const defaults = first === undefined ? [] : convertDefaults(first, configs, brokers.length);
  const allConfigs = [...configs, ...defaults];
  const countNodes = (wanted: ComposeService['role']): number =>
    services.reduce((sum, { role, replicas }) => sum + (role === wanted ? replicas : 0), 0);
  // Brokers that use ZooKeeper do not vote. As voters, they would lose the quorum in failures that the original survives.
  const usesZooKeeper = brokers.some(
    (broker) => !valueOf(broker, 'process.roles') && !broker.service.image.includes('redpanda'),
  );
  const controllers = countNodes('controller') || (usesZooKeeper ? countNodes('zookeeper') : 0);
  return {
    brokers: brokers.length,
    controllers: controllers === 0 ? undefined : Math.min(controllers, controllersMax),
    brokerIds: hasOwnIds ? ids : undefined,
    racks: racks.some((rack) => rack !== null) ? racks : undefined,
    ...(areConsecutive ? { port: ports[0] } : { ports }),
    host: first !== undefined && advertisedHostOf(first, ports[0]) === 'localhost' ? 'localhost' : undefined,
    profile: 'kafka',
    quickRejoin: false,
    ...convertRegistry(services, roles, (port) => ports.includes(port)),
    configs: allConfigs.length === 0 ? undefined : parseConfigValues(allConfigs),
  };
}

/**
 * Returns each broker's client port, or an empty list if no broker has a usable one. A broker without a usable port of
 * its own gets the next free one.
 */
function convertPorts(brokers: readonly ComposeBroker[]): number[] {
  const published = brokers.map(clientPortOf);
  const usable = published.map((port, index) =>
    port !== undefined && port >= 1024 && port <= highestFirstPort && published.indexOf(port) === index
      ? port
      : undefined,
  );
  let previous = usable.find((port) => port !== undefined);
  if (previous === undefined) {
    brokers[0]?.service.skipAt('ports')('no broker publishes a usable plaintext port, so the default port is used');
    return [];
  }
  const used = new Set(usable);
  const ports: number[] = [];
  for (const [index, { service }] of brokers.entries()) {
    let port: number = usable[index] ?? previous;
    while (usable[index] === undefined && used.has(port)) port += 1;
    if (published[index] !== undefined && published[index] !== port) {
      service.skipAt('ports')(
        `port ${published[index]} of service ${service.name}: it is taken or out of range, so the broker gets ${port}`,
      );
    }
    used.add(port);
    ports.push(port);
    previous = port;
  }
  return ports;
}

/** Returns the host that a broker advertises to the clients outside Docker, which connect to `clientPort`. */
function advertisedHostOf(broker: ComposeBroker, clientPort: number | undefined): string | undefined {
  const ofImage = broker.settings.has('advertised.listeners')
    ? undefined
    : findImageDefaults(broker)?.['advertised.listeners'];
  const listeners = [...parseListeners(ofImage ?? ''), ...advertisedListenersOf(broker)].filter(
    ({ name, host }) => name !== 'CONTROLLER' && (host === 'localhost' || host === '127.0.0.1'),
  );
  const listener = listeners.find(({ port }) => port === clientPort) ?? listeners[0];
  return listener?.host ?? broker.settings.get('advertised.host.name')?.value ?? undefined;
}

/** Guesses the host port of the plaintext listener that clients outside Docker use. */
function clientPortOf({ service, settings }: ComposeBroker): number | undefined {
  const advertised = settings.get('advertised.listeners');
  const listeners = advertisedListenersOf({ service, settings });
  const entries = addressOf(advertised)?.split(',') ?? [''];
  if (advertised?.value === null && entries.some((entry) => parseListeners(entry).length === 0))
    advertised.skip(
      `${advertised.variable}: a port comes from a variable without a default, so check the cluster's port`,
    );
  const protocols = new Map(
    (settings.get('listener.security.protocol.map')?.value ?? '').split(',').map((pair) => {
      const [name = '', protocol = ''] = pair.trim().toUpperCase().split(':');
      return [name, protocol];
    }),
  );
  const isSecured = ({ name }: Listener) => /SSL|SASL/.test(protocols.get(name) ?? name);
  const secured = listeners.filter(isSecured).map(({ name }) => name);
  if (secured.length > 0) {
    const skip = advertised?.skip ?? service.skipAt('environment');
    skip(`the secured listeners of service ${service.name} (${secured.join(', ')}): add users or cluster.tls instead`);
  }
  const plain = listeners.filter((listener) => !isSecured(listener) && listener.name !== 'CONTROLLER');
  const hostPorts = new Set(service.ports.values());
  const local = plain.filter(({ host }) => localHost.test(host));
  // A variable usually holds the address of the computer that runs Docker.
  const variable = plain.filter(({ host }) => host.includes('$'));
  const published = [...local, ...variable, ...plain].find(({ port }) => hostPorts.has(port));
  const mapped = plain.map(({ port }) => service.ports.get(port)).find((port) => port !== undefined);
  if (listeners.length > 0) return published?.port ?? local[0]?.port ?? mapped;
  return service.ports.get(9092) ?? [...hostPorts].find((port) => port % 10_000 >= 9091 && port % 10_000 <= 9099);
}

function convertRegistry(
  services: readonly ComposeService[],
  { clients, registryAddresses }: ComposeRoles,
  isBrokerPort: (port: number) => boolean,
): Pick<ProjectFileCluster, 'schemaRegistry' | 'schemaRegistryPort'> {
  const isUsed = services.some((each) => clients.includes(each.name) && mentionsAddress(each, registryAddresses));
  const isBuiltIn = ({ role, image, script, ports, environment }: ComposeService) =>
    role === 'broker' &&
    (script.includes('--schema-registry-addr') ||
      environment.has('REDPANDA_SCHEMA_REGISTRY_ADDRESS') ||
      (/redpanda|fast-data-dev/.test(image) && (isUsed || ports.has(defaultRegistryPort))));
  const [registry, ...others] = [...services.filter(({ role }) => role === 'registry'), ...services.filter(isBuiltIn)];
  if (registry === undefined) return {};
  for (const { name, skipAt } of others.filter(({ role }) => role === 'registry')) {
    skipAt()(`service ${name}: a cluster has one schema registry`);
  }
  if (registry.image.includes('apicurio')) {
    registry.skipAt('image')(`Apicurio's own API: the registry has Confluent's API, at the root of its address`);
  }
  for (const [name, { skip }] of registry.environment) {
    if (/^SCHEMA_REGISTRY_.*COMPATIBILITY/.test(name)) skip(`${name}: set the level through the registry's API`);
  }
  const listeners = registryListenersOf(registry);
  const secured = listeners.filter(({ name }) => name === 'HTTPS').map(({ port }) => port);
  if (secured.length > 0) {
    registry.skipAt('environment')(`the HTTPS listener of service ${registry.name}: add cluster.tls instead`);
  }
  const candidates = [...listeners.map(({ port }) => port), 18_081, defaultRegistryPort, 8080];
  const published = candidates.filter((port) => !secured.includes(port)).map((port) => registry.ports.get(port));
  const port = published.find((each) => each !== undefined && each >= 1024 && each <= 65_535 && !isBrokerPort(each));
  return { schemaRegistry: true, schemaRegistryPort: port };
}
