// Applies a launch's options to the stored definition, and assigns the ports.

import { decideControllerIds } from './dedicated-controllers.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import type { Random, Runtime } from '../../runtime/runtime.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import { ClusterError } from '../cluster-error.ts';
import { supportsQuickRejoin } from './quick-rejoin-control.ts';
import { mergeSecuredListenerSettings, type SecuredAccess } from '../security/secured-access.ts';
import type { FreePortAllocator } from './free-ports.ts';
import {
  assignBrokerPorts,
  assignControllerPorts,
  assignExternalPorts,
  assignRegistryPorts,
  assignSecuredPorts,
} from './port-assignment.ts';
import { brokersMax, logDirsMax, type Topology, type TopologyBroker } from './topology.ts';
import type { LaunchOptions } from './launch-options.ts';
import { buildTopology, defaultDefinition, definitionOf, type ClusterDefinition } from './cluster-definition.ts';

const nodePasswordBytes = 24;

export async function decideTopology(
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
  const rackedBrokers = withRacks(assigned, options.racks ?? [], stored === null).map((broker) => {
    const before = stored?.brokers.find(({ id }) => id === broker.id);
    const isVoter = before === undefined ? options.votingBrokerIds?.includes(broker.id) : before.isVoter;
    return { ...broker, ...(before?.engine && { engine: before.engine }), ...(isVoter && { isVoter }) };
  });
  const known = stored === null ? defaultDefinition : definitionOf(stored);
  const quickRejoinDefault =
    stored === null ? options.prefersQuickRejoin === true && supportsQuickRejoin(options.engine) : known.quickRejoin;
  const definition: ClusterDefinition = {
    brokers: rackedBrokers.map(({ id, rack }) => ({ id, rack })),
    controllers: controllerIds.length,
    engine: options.engine,
    host: options.host ?? known.host,
    savedAddress: known.savedAddress,
    profile: options.profile ?? known.profile,
    quickRejoin: options.quickRejoin ?? quickRejoinDefault,
    logDirs,
    schemaRegistry: options.schemaRegistry ?? known.schemaRegistry,
    secured,
    configs: { ...known.configs, ...options.configs },
  };
  const advertise = options.advertise ?? definition.savedAddress;
  const picksFree = options.port === 0;
  const localBrokers =
    secured === undefined ? rackedBrokers : await assignSecuredPorts(portSources, rackedBrokers, picksFree);
  const brokers =
    advertise === undefined ? localBrokers : await assignExternalPorts(portSources, localBrokers, advertise, picksFree);
  const givenPorts = options.port ?? options.ports;
  const controllers = await assignControllerPorts(portSources, controllerIds, givenPorts, { brokers, stored });
  const registry = definition.schemaRegistry
    ? await assignRegistryPorts(portSources, options, stored, { brokers, secured, configs: definition.configs })
    : {};
  const clusterId = stored?.clusterId ?? directory.existingClusterId(ids[0] ?? 1) ?? randomUuid(runtime.random);
  return buildTopology(definition, { clusterId, brokers, controllers, advertise, ...registry });
}

/**
 * Assigns the racks in turn. A list that only repeats the racks of the initial brokers is the cluster's original
 * option, so it leaves added brokers in the racks that they were given, unless it has one entry for each broker.
 */
function withRacks(brokers: TopologyBroker[], racks: readonly (string | null)[], isNew: boolean): TopologyBroker[] {
  if (racks.length === 0) return brokers;
  const rackAt = (index: number) => racks[index % racks.length] ?? null;
  const isRepeated = brokers.every(({ isObserver, rack }, index) => isObserver === true || rack === rackAt(index));
  if (!isNew && isRepeated && racks.length !== brokers.length) return brokers;
  return brokers.map((broker, index) => ({ ...broker, rack: rackAt(index) }));
}

export function decideAccess(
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
