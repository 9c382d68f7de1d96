// Checks a launch's definition against the stored cluster, and assigns the ports.

import { decideControllerIds } from './dedicated-controllers.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import { NetworkError, type Network, type Random, type Runtime } from '../../runtime/runtime.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import { ClusterError } from '../cluster-error.ts';
import { isIpAddress } from '../../core/text/ip-address.ts';
import { requiresLogin, type SecuredAccess } from '../security/secured-access.ts';
import type { FreePortAllocator } from './free-ports.ts';
import {
  assignBrokerPorts,
  assignControllerPorts,
  assignExternalPorts,
  assignRegistryPorts,
  assignSecuredPorts,
  hasPickedPorts,
  reservePickedPorts,
} from './port-assignment.ts';
import { externalBindAddress, logDirsMax, type Topology } from './topology.ts';
import type { LaunchOptions } from './launch-options.ts';
import { buildTopology, type ClusterDefinition } from './cluster-definition.ts';
import { resolveSettings } from './resolve-settings.ts';

const nodePasswordBytes = 24;

export async function decideTopology(
  runtime: Runtime,
  free: FreePortAllocator,
  directory: ClusterDirectory,
  stored: Topology | null,
  options: LaunchOptions,
): Promise<Topology> {
  const resolved = resolveSettings({ options, stored }).definition;
  const count = options.brokers ?? resolved.brokers.length;
  if (stored !== null && stored.brokers.length !== count) {
    throw new ClusterError(
      'TOPOLOGY_DIFFERS',
      `${directory.path} holds a cluster of ${stored.brokers.length} brokers, not ${count}`,
      'omit --brokers to resume it, or specify another directory with --data',
    );
  }
  requireLogDirs(resolved.logDirs, stored);
  const secured = decideAccess(runtime.random, resolved.secured);
  const ids = resolved.brokers.map(({ id }) => id);
  const controllerIds = decideControllerIds(options, ids, stored, directory.path);
  const portSources = { network: runtime.network, free };
  const givenPorts = options.port ?? options.ports;
  const keepsPickedPorts = givenPorts === undefined && stored !== null && hasPickedPorts(stored);
  if (keepsPickedPorts) await reservePickedPorts(free, stored);
  const assigned = await assignBrokerPorts(portSources, ids, givenPorts, stored, options.observerIds);
  const plainBrokers = assigned.map((broker) => {
    const before = stored?.brokers.find(({ id }) => id === broker.id);
    const isVoter = before === undefined ? options.votingBrokerIds?.includes(broker.id) : before.isVoter;
    return { ...broker, ...(before?.engine && { engine: before.engine }), ...(isVoter && { isVoter }) };
  });
  const definition: ClusterDefinition = { ...resolved, controllers: controllerIds.length, secured };
  const advertise = options.advertise ?? definition.savedAddress;
  const ownAddress = await decideOwnAddress(runtime, advertise, stored);
  const picksFree = options.port === 0 || keepsPickedPorts;
  const localBrokers =
    secured === undefined ? plainBrokers : await assignSecuredPorts(portSources, plainBrokers, picksFree);
  const brokers =
    advertise === undefined
      ? localBrokers
      : await assignExternalPorts(portSources, localBrokers, externalBindAddress(advertise, ownAddress), picksFree);
  const controllers = await assignControllerPorts(portSources, controllerIds, givenPorts, { brokers, stored });
  const registry = definition.schemaRegistry
    ? await assignRegistryPorts(portSources, options, stored, { brokers, secured, configs: definition.configs })
    : {};
  const clusterId = stored?.clusterId ?? directory.existingClusterId(ids[0] ?? 1) ?? randomUuid(runtime.random);
  return buildTopology(definition, { clusterId, brokers, controllers, advertise, ownAddress, ...registry });
}

/**
 * Returns the topology's `ownAddress`. Throws if the machine has lost the advertised address, as a laptop does in another
 * network. The address would otherwise pass for a forwarded one, and open the port to that whole network.
 */
async function decideOwnAddress({ network }: Runtime, advertise: string | undefined, stored: Topology | null) {
  if (advertise === undefined) return stored?.ownAddress;
  if (isIpAddress(advertise) && !(await isForeignAddress(network, advertise))) return advertise;
  if (advertise !== stored?.ownAddress) return undefined;
  throw new ClusterError(
    'ADDRESS_GONE',
    `the advertised address ${advertise} is no longer an address of this machine`,
    'give its current address with --advertise, or change "Address for other machines" in the cluster’s settings',
  );
}

/**
 * Tries to bind the address, because the list of interfaces omits those without a carrier, such as Docker's idle bridge.
 * Any other failure counts as the machine's own address, so that it can never open all interfaces.
 */
async function isForeignAddress(network: Network, host: string): Promise<boolean> {
  try {
    await (await network.listen({ host, port: 0 }, (each) => each.destroy())).close();
    return false;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    const { cause } = error;
    return cause instanceof Error && 'code' in cause && cause.code === 'EADDRNOTAVAIL';
  }
}

export function decideAccess(random: Random, secured: SecuredAccess | undefined): SecuredAccess | undefined {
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
function requireAuthenticatedListener(secured: SecuredAccess): void {
  if (requiresLogin(secured)) return;
  throw new ClusterError(
    'BAD_OPTION',
    '--plaintext closed needs another listener on which clients authenticate',
    'add --sasl with --user, or --client-auth required',
  );
}

/** The number of log directories can grow but not shrink, because the existing ones hold replicas. */
function requireLogDirs(count: number, stored: Topology | null): void {
  const storedCount = stored?.logDirs ?? 1;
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
}
