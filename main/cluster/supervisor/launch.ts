// Prepares a new or existing cluster for starting: locks its directory, and decides its topology and ports. The CLI,
// the app and the embedded API all use this module.

import { decideControllerIds } from './dedicated-controllers.ts';
import { brokerEngineNameOf } from '../../core/broker-engine.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import type { Processes } from '../../runtime/processes.ts';
import type { Disk, Random, Runtime } from '../../runtime/runtime.ts';
import { CheckpointStore } from './checkpoint-store.ts';
import { ClusterDirectory } from './cluster-directory.ts';
import { ClusterEngines, type ApacheKafkaLoader } from './cluster-engines.ts';
import { ClusterError } from '../cluster-error.ts';
import type { ProfileName } from '../../core/broker-profiles.ts';
import { quickRejoinField, supportsQuickRejoin } from './quick-rejoin-control.ts';
import {
  mergeSecuredListenerSettings,
  usesGeneratedCertificates,
  usesGeneratedTrustStore,
  type SecuredAccess,
} from '../security/secured-access.ts';
import { rejectManagedSettings } from './managed-settings.ts';
import { removeAbandonedClusters } from './abandoned-clusters.ts';
import type { UnexpectedBrokerExit } from './supervised-broker.ts';
import { Supervisor } from './supervisor.ts';
import { ensureCertificates } from '../security/tls-material.ts';
import { rejectShortenedLogs } from './shortened-logs.ts';
import { requireMatchingFolders } from './folder-shape.ts';
import { FreePortAllocator } from './free-ports.ts';
import {
  loopbackHost,
  assignBrokerPorts,
  assignControllerPorts,
  assignExternalPorts,
  assignRegistryPorts,
  assignSecuredPorts,
} from './port-assignment.ts';
import { brokersMax, logDirsMax, type Topology, type TopologyBroker } from './topology.ts';

export type LaunchOptions = {
  readonly dataDir: string;
  /** Defaults to the stored cluster's broker count, or 3 for a new cluster. */
  readonly brokers?: number;
  /** The ids of a new cluster's brokers, one per broker. Defaults to 1, 2, 3 and so on. */
  readonly brokerIds?: readonly number[];
  /** The brokers of a new cluster that are not quorum voters. By default, every broker of a new cluster is a voter. */
  readonly observerIds?: readonly number[];
  /**
   * The number of dedicated controllers. With 0, the brokers are also the controllers. Defaults to the stored cluster's
   * number, or 0 for a new cluster.
   */
  readonly controllers?: number | undefined;
  /** The ids of a new cluster's dedicated controllers, one per controller. Defaults to 101, 102, 103 and so on. */
  readonly controllerIds?: readonly number[] | undefined;
  /** The brokers of a new cluster that are voters alongside its dedicated controllers. */
  readonly votingBrokerIds?: readonly number[];
  /** The racks, which are assigned to the brokers round-robin. Defaults to the stored racks. */
  readonly racks?: readonly (string | null)[];
  /**
   * The first broker's client port, or 0 to pick free ports. Defaults to the stored ports, or 19092 for a new cluster.
   */
  readonly port?: number;
  /** The client port of each broker. It is ignored if `port` is given. */
  readonly ports?: readonly number[];
  readonly profile?: ProfileName;
  /** Whether quick rejoin is on. Defaults to the stored setting, or to `prefersQuickRejoin` for a new cluster. */
  readonly quickRejoin?: boolean | undefined;
  /** Turns quick rejoin on for a new cluster, if its engine supports it. The app sets this. */
  readonly prefersQuickRejoin?: boolean;
  /** An engine choice (core/broker-engine.ts). Defaults to the stored engine, or `highwater` for a new cluster. */
  readonly engine?: string | undefined;
  /** Engines to which brokers will be upgraded. They are fetched now, so that no download delays a running drill. */
  readonly upgradeEngines?: readonly string[] | undefined;
  readonly loadApacheKafka?: ApacheKafkaLoader;
  readonly configs?: Readonly<Record<string, string>>;
  /** Number of log directories per broker. Defaults to the stored number, or 1 for a new cluster. */
  readonly logDirs?: number;
  /**
   * Settings of the secured listener. They default to the stored settings, and the given users are added to the stored
   * ones.
   */
  readonly secured?: SecuredAccess;
  /** Whether to run a schema registry. Defaults to the stored setting. */
  readonly schemaRegistry?: boolean;
  /**
   * The schema registry's port. If omitted, the registry keeps its previous port, unless it had none or `port` is
   * given. In those cases, its port is derived from the first broker's port. This option is ignored with `port: 0`,
   * which picks free ports.
   */
  readonly schemaRegistryPort?: number;
  /** Additional host names for generated certificates. */
  readonly certificates?: { readonly hosts: readonly string[] };
  /**
   * The host name or address at which containers and other machines reach the cluster. Setting it adds a listener for
   * them. It must be given on every start, or only local clients can connect.
   */
  readonly advertise?: string;
  /** The host that the brokers advertise to local clients. Defaults to the stored one, or 127.0.0.1 for a new cluster. */
  readonly host?: LocalHost | undefined;
  /** Defaults to 60 s, or 240 s on Apache Kafka. */
  readonly startTimeoutMs?: number;
  /** Called when a broker exits unexpectedly after the cluster has started. */
  readonly onBrokerEnd?: (end: UnexpectedBrokerExit) => void;
  /**
   * If true, the cluster is deleted when it stops. The option has no effect if the directory already holds a persistent
   * cluster.
   */
  readonly ephemeral?: boolean;
  /** Allows starting a clone that is not completely built yet. Only the clone builder sets it. */
  readonly buildsClone?: boolean;
  /**
   * The directory for Unix domain sockets. It is created only with `--plaintext closed`, where the sockets are used
   * instead of the plaintext TCP ports.
   */
  readonly socketDirectory: string;
  readonly brokerScript: string;
  /** Shortens the view's event lists, so that a test can overflow them. */
  readonly eventsMax?: number;
  readonly onChange?: () => void;
  /** In a restart, the resources of the cluster's previous run. If the launch fails, that run must release it. */
  readonly reservations?: ClusterReservations;
};

export const localHosts = [loopbackHost, 'localhost'] as const;
export type LocalHost = (typeof localHosts)[number];

/** The locked data directory and the reserved ports of a cluster. */
export type ClusterReservations = { readonly directory: ClusterDirectory; readonly freePorts: FreePortAllocator };

const nodePasswordBytes = 24;

/** Locks the directory and prepares the cluster, without starting any broker. */
export async function prepareCluster(
  runtime: Runtime,
  processes: Processes,
  options: LaunchOptions,
): Promise<ClusterReservations & { supervisor: Supervisor }> {
  const { reservations } = options;
  if (options.ephemeral === true) await removeAbandonedClusters(runtime, processes);
  const directory = reservations?.directory ?? new ClusterDirectory(options.dataDir, runtime.disk);
  if (directory.isUnfinishedClone && options.buildsClone !== true) {
    const advice = 'finish it by repeating the "highwater clone" command or resuming it in the app, or delete it';
    throw new ClusterError('CLONE_INCOMPLETE', `${options.dataDir} holds an incomplete clone`, advice);
  }
  if (reservations === undefined)
    await directory.acquire(processes, runtime.clock, { ephemeral: options.ephemeral === true });
  const freePorts = reservations?.freePorts ?? new FreePortAllocator(runtime);
  try {
    const checkpoints = new CheckpointStore(runtime, directory.path);
    // In a restart, the restore has already waited for locked files.
    if (reservations === undefined) await checkpoints.recoverWhenUnlocked();
    else checkpoints.recover();
    rejectManagedSettings(options.configs ?? {});
    const stored = directory.readTopology();
    rejectCommaInPath(runtime.disk, directory.path, stored);
    rejectSecuredApacheKafka(options.engine ?? stored?.engine, decideAccess(runtime.random, stored, options.secured));
    // Reject quick rejoin on Apache Kafka before the download, which can take minutes.
    quickRejoinField(options.quickRejoin, options.engine ?? stored?.engine);
    const engines = new ClusterEngines(processes, options.loadApacheKafka);
    const engine = await engines.decide(options.engine, stored, directory.path);
    for (const choice of options.upgradeEngines ?? []) await engines.load(choice);
    const topology = await decideTopology(runtime, freePorts, directory, stored, { ...options, engine });
    if (stored === null) requireMatchingFolders(runtime.disk, directory.path, topology, options.brokers !== undefined);
    rejectShortenedLogs(runtime.disk, directory.path);
    directory.writeTopology(topology);
    const { disk, clock } = runtime;
    if (topology.secured?.isOnlyWay === true) disk.makeDirectory(options.socketDirectory);
    const material = usesGeneratedCertificates(topology.secured, topology.configs)
      ? await ensureCertificates({ disk, clock, directory: directory.tls, ...options.certificates })
      : null;
    // Brokers that use the user's key store still read the generated CA certificate as their default trust store.
    if (usesGeneratedTrustStore(topology.secured, topology.configs) && !disk.exists(directory.tls.authorityFile))
      await ensureCertificates({ disk, clock, directory: directory.tls, ...options.certificates });
    const supervisor = new Supervisor({
      runtime,
      engines,
      directory,
      topology,
      previousConfigs: stored?.configs ?? {},
      freePorts,
      certificateEndsMs: material?.brokerEndsMs ?? null,
      ephemeral: directory.isEphemeral,
      socketDirectory: options.socketDirectory,
      brokerScript: options.brokerScript,
      eventsMax: options.eventsMax,
      ...(options.onChange === undefined ? {} : { onChange: options.onChange }),
      ...(options.onBrokerEnd === undefined ? {} : { onBrokerEnd: options.onBrokerEnd }),
      ...(options.startTimeoutMs === undefined ? {} : { startTimeoutMs: options.startTimeoutMs }),
    });
    return { supervisor, directory, freePorts };
  } catch (error) {
    return abandonLaunch({ directory, freePorts }, options, error);
  }
}

/** Releases the directory and the ports of a failed launch, unless an earlier run owns them, and throws `error`. */
export async function abandonLaunch(
  { directory, freePorts }: ClusterReservations,
  options: Pick<LaunchOptions, 'reservations'>,
  error: unknown,
): Promise<never> {
  if (options.reservations !== undefined) throw error;
  await freePorts.close();
  directory.abandon();
  throw error;
}

/**
 * Throws if the data directory's path contains a comma. `log.dirs` is a comma-separated list without escaping, so the
 * brokers would split the path and write their logs outside the data directory.
 */
function rejectCommaInPath(disk: Disk, path: string, stored: Topology | null): void {
  const comma = path.indexOf(',');
  if (comma < 0) return;
  // Earlier Highwater versions could start a single-broker cluster with a comma in its path. Allow that cluster to
  // restart, so that its data stays readable.
  if (stored?.brokers.length === 1 && disk.exists(`${path.slice(0, comma)}/meta.properties`)) return;
  throw new ClusterError(
    'BAD_OPTION',
    `data directory ${path} has a comma in its path, which Kafka's log.dirs treats as a separator`,
    'specify a directory without a comma with --data',
  );
}

function rejectSecuredApacheKafka(engine: string | undefined, secured: SecuredAccess | undefined): void {
  if (brokerEngineNameOf(engine) === 'highwater' || secured === undefined) return;
  throw new ClusterError(
    'ENGINE_UNSUPPORTED',
    'logins and TLS are not available on Apache Kafka, because its fault proxy needs plaintext connections',
    'omit the users and the TLS options, or use --engine highwater',
  );
}

async function decideTopology(
  runtime: Runtime,
  free: FreePortAllocator,
  directory: ClusterDirectory,
  stored: Topology | null,
  options: LaunchOptions,
): Promise<Topology> {
  const count = options.brokers ?? stored?.brokers.length ?? 3;
  if (!Number.isInteger(count) || count < 1 || count > brokersMax) {
    throw new ClusterError('BAD_OPTION', `--brokers must be 1 to ${brokersMax}, not ${count}`);
  }
  if (stored !== null && stored.brokers.length !== count) {
    throw new ClusterError(
      'TOPOLOGY_DIFFERS',
      `${directory.path} holds a cluster of ${stored.brokers.length} brokers, not ${count}`,
      'omit --brokers to resume it, or specify another directory with --data',
    );
  }
  const logDirs = decideLogDirs(options.logDirs, stored);
  const secured = decideAccess(runtime.random, stored, options.secured);
  const ids = options.brokerIds ?? Array.from({ length: count }, (_, index) => index + 1);
  const controllerIds = decideControllerIds(options, ids, stored, directory.path);
  const portSources = { network: runtime.network, free };
  const assigned = await assignBrokerPorts(
    portSources,
    ids,
    options.port ?? options.ports,
    stored,
    options.observerIds,
  );
  const rackedBrokers = withRacks(assigned, options.racks).map((broker) => {
    const before = stored?.brokers.find(({ id }) => id === broker.id);
    const isVoter = before === undefined ? options.votingBrokerIds?.includes(broker.id) : before.isVoter;
    return { ...broker, ...(before?.engine && { engine: before.engine }), ...(isVoter && { isVoter }) };
  });
  const { advertise } = options;
  const picksFree = options.port === 0;
  const localBrokers =
    secured === undefined ? rackedBrokers : await assignSecuredPorts(portSources, rackedBrokers, picksFree);
  const brokers =
    advertise === undefined ? localBrokers : await assignExternalPorts(portSources, localBrokers, advertise, picksFree);
  const givenPorts = options.port ?? options.ports;
  const controllers = await assignControllerPorts(portSources, controllerIds, givenPorts, { brokers, stored });
  const configs = { ...stored?.configs, ...options.configs };
  const hasRegistry = options.schemaRegistry ?? stored?.schemaRegistryPort !== undefined;
  const registry = hasRegistry
    ? await assignRegistryPorts(portSources, options, stored, { brokers, secured, configs })
    : {};
  const quickRejoinDefault =
    stored === null ? options.prefersQuickRejoin === true && supportsQuickRejoin(options.engine) : stored.quickRejoin;
  return {
    formatVersion: 1,
    clusterId: stored?.clusterId ?? directory.existingClusterId(ids[0] ?? 1) ?? randomUuid(runtime.random),
    profile: options.profile ?? stored?.profile ?? 'laptop',
    ...quickRejoinField(options.quickRejoin ?? quickRejoinDefault, options.engine),
    ...(options.engine === undefined ? {} : { engine: options.engine }),
    host: loopbackHost,
    ...((options.host ?? stored?.localName) === 'localhost' ? { localName: 'localhost' } : {}),
    brokers,
    ...(controllers.length === 0 ? {} : { controllers }),
    ...(logDirs === 1 ? {} : { logDirs }),
    configs,
    ...(advertise === undefined ? {} : { advertise }),
    ...(secured === undefined ? {} : { secured }),
    ...registry,
  };
}

function withRacks(brokers: TopologyBroker[], racks: LaunchOptions['racks'] = []): TopologyBroker[] {
  if (racks.length === 0) return brokers;
  return brokers.map((broker, index) => ({ ...broker, rack: racks[index % racks.length] ?? null }));
}

function decideAccess(
  random: Random,
  stored: Topology | null,
  requested: SecuredAccess | undefined,
): SecuredAccess | undefined {
  const secured = mergeSecuredListenerSettings(stored?.secured, requested);
  if (secured?.isOnlyWay === true) requireAuthenticatedListener(secured);
  // No SASL or TLS listener is needed if the only setting is to leave the plaintext port open.
  else if (secured !== undefined && Object.keys(secured).every((name) => name === 'isOnlyWay')) return undefined;
  if (secured?.betweenNodes === undefined) return secured;
  if (secured.users === undefined && secured.tls === undefined) {
    throw new ClusterError(
      'BAD_OPTION',
      '--secure-internal needs a listener with TLS or logins',
      'add --tls, --sasl or both',
    );
  }
  const password = secured.betweenNodes.password ?? Buffer.from(random.bytes(nodePasswordBytes)).toString('base64url');
  return { ...secured, betweenNodes: { password } };
}

/**
 * Throws unless the secured listener requires SASL or client certificates. TLS alone still admits anonymous clients, so
 * closing the plaintext port would gain nothing.
 */
function requireAuthenticatedListener({ users, tls }: SecuredAccess): void {
  if (users !== undefined || tls?.clientAuth === 'required') return;
  throw new ClusterError(
    'BAD_OPTION',
    '--plaintext closed needs another listener on which clients authenticate',
    'add --sasl with --user, or --client-auth required',
  );
}

/**
 * Returns the number of log directories per broker. The number can grow but not shrink, because existing directories
 * hold replicas.
 */
function decideLogDirs(wanted: number | undefined, stored: Topology | null): number {
  const storedCount = stored?.logDirs ?? 1;
  const count = wanted ?? storedCount;
  if (!Number.isInteger(count) || count < 1 || count > logDirsMax) {
    throw new ClusterError('BAD_OPTION', `--log-dirs must be 1 to ${logDirsMax}, not ${count}`);
  }
  if (count < storedCount) {
    throw new ClusterError(
      'TOPOLOGY_DIFFERS',
      `brokers of this cluster have ${storedCount} log directories each, not ${count}`,
      'omit --log-dirs to resume it, or specify a larger number',
    );
  }
  return count;
}
