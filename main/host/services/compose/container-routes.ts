// Leads the containers of a Compose project to the cluster: by an address for each instance where the Compose files have
// the broker's, and otherwise by the broker's old host name.

import { fillPlaceholders, listPlaceholders } from '../../../drills/program-under-test/placeholders.ts';
import type { PlaceholderValues } from '../../../drills/program-under-test/placeholders.ts';
import { rewriteService } from '../../../project/convert/compose-rewrite.ts';
import type { ComposeService } from '../../../project/project.ts';
import type { Docker } from '../../../runtime/docker.ts';
import type { ContainerAccess } from '../container-access.ts';
import { escapeForCompose, type OverrideTarget } from './build-override.ts';
import { findNetworkOwner, listNetworkNames } from './compose-config.ts';
import type { ComposeProject } from './compose-project.ts';
import { findGateways, inspectContainers, listContainers, notStarted, serviceOf } from './docker.ts';

const hostName = 'host.docker.internal';

type Instance = { readonly name: string; readonly instance: number };
type Settings = NonNullable<OverrideTarget['settings']>;
type Route = {
  /** The address of the bridge at which the container reaches this machine, or null if it uses none. */
  readonly gateway: string | null;
  /** Describes an old address of the brokers whose port could not be opened, or is null. */
  readonly obstacle: string | null;
};

/** A bridge may exist only while a container runs in it, so a route is `unknown` until then. */
export type RouteState =
  | { readonly kind: 'open' }
  | { readonly kind: 'unknown' }
  | { readonly kind: 'closed'; readonly problem: string };

export type RouteOptions = {
  readonly docker: Docker;
  readonly access: Pick<ContainerAccess, 'open' | 'inspect' | 'singleAddress' | 'registryUrl' | 'forward' | 'close'>;
  readonly addressOf: (name: string, instance: number) => { bootstrap: string; secured: string | null };
};

function isClient({ config, roles }: ComposeProject, name: string): boolean {
  return (
    [roles.clients, roles.tools, roles.scripts, roles.keptJobs].flat().includes(name) ||
    rewriteService(config.services[name], roles, { bootstrap: `${hostName}:0`, registry: null }).hasBrokerAddress
  );
}

/** Whether the container of a dependency may connect to the cluster, itself or for a service that shares its network stack. */
export function mayUseCluster(project: ComposeProject, name: string): boolean {
  const { config, roles } = project;
  return (
    isClient(project, name) ||
    Object.keys(config.services[name]?.depends_on ?? {}).some((each) => roles.replaced.has(each)) ||
    Object.values(config.services).some((each) => findNetworkOwner(each) === name)
  );
}

export class ContainerRoutes {
  readonly #options: RouteOptions;
  readonly #gateways = new Set<string>();
  readonly #forwarded = new Set<string>();
  /** The Compose services whose containers are led to the cluster, including dependencies. */
  readonly #routed = new Map<string, Route>();
  /** The ids of each declared service's containers, in the order of its instances. */
  readonly #containers = new Map<string, { readonly ids: readonly string[]; readonly hasOwnAddress: boolean }>();

  constructor(options: RouteOptions) {
    this.#options = options;
  }

  /**
   * Opens the cluster to the networks of a service, and returns the host names that its container needs. It returns null
   * if one of those networks does not exist yet.
   */
  async open(
    project: ComposeProject,
    name: string,
    note: (text: string) => void,
  ): Promise<OverrideTarget['hosts'] | null> {
    const { docker, access } = this.#options;
    const { config, roles, isRelayed } = project;
    const service = project.getService(name);
    const gateways = isRelayed ? [] : await findGateways(docker, listNetworkNames(config, service));
    if (gateways === null) return null;
    const networks = Object.keys(service.networks).map((key) => config.networks[key]);
    if (isRelayed && networks.length > 0 && networks.every((each) => each?.internal === true))
      throw notStarted(`${name} is only in internal networks, from which this engine cannot reach the cluster.`);
    for (const gateway of gateways) this.#gateways.add(gateway);
    await access.open({ hostName, gateways: [...this.#gateways] });
    // The engine refuses host names for a container that shares the network stack of another, whose names it gets.
    const owner = findNetworkOwner(service);
    if ((owner !== null && !roles.replaced.has(owner)) || service.network_mode?.startsWith('container:')) {
      this.#routed.set(name, this.#routed.get(owner ?? '') ?? { gateway: null, obstacle: null });
      return new Map();
    }
    const host = isRelayed || service.network_mode === 'host' ? '127.0.0.1' : gateways[0];
    if (host === undefined) throw notStarted(`${name} is in no bridge network, so it cannot reach the cluster.`);
    const oldAddresses = [
      ...roles.brokerAddresses.map((each) => ({ ...each, to: 'brokers' as const })),
      ...(access.registryUrl() === null ? [] : roles.registryAddresses).map((each) => ({
        ...each,
        to: 'registry' as const,
      })),
    ];
    const hosts = new Map<string, string | null>(
      oldAddresses.map((old) => [old.host, isRelayed ? 'host-gateway' : host]),
    );
    let obstacle: string | null = null;
    for (const old of oldAddresses) {
      const key = `${host}:${old.port}`;
      if (this.#forwarded.has(key)) continue;
      const identify = (peerAddress: string) => this.#identify(project, peerAddress);
      const problem = await access.forward({ host, port: old.port, to: old.to, identify });
      if (problem === null) {
        this.#forwarded.add(key);
        continue;
      }
      // A name leads to all the ports of this machine, so one taken port makes the whole name unsafe.
      hosts.set(old.host, null);
      if (roles.brokerAddresses.some((each) => each.host === old.host))
        obstacle ??= `The address ${old.host}:${old.port} cannot lead to the cluster. ${problem}`;
      note(`The name ${old.host} works only where the Compose files have it. ${problem}`);
    }
    this.#routed.set(name, { gateway: host === gateways[0] ? host : null, obstacle });
    // Docker Desktop resolves this name itself.
    return isRelayed ? hosts : hosts.set(hostName, host);
  }

  /** Call `open` first. */
  async configure(
    project: ComposeProject,
    { name, env, compose, isTraffic }: ComposeService,
    instance: number,
  ): Promise<{ readonly settings: Settings; readonly hasOwnAddress: boolean }> {
    const single = await this.#options.access.singleAddress({ name, instance });
    const { bootstrap, secured } = this.#options.addressOf(name, instance);
    const registry = this.#options.access.registryUrl();
    const optional = { ...(registry && { registry }), ...(secured && { secured }) };
    const values: PlaceholderValues = { bootstrap, instance: String(instance), ...optional };
    const placeholders = listPlaceholders(Object.values(env));
    const missing = placeholders.find(
      (each) => /^(?:registry|secured|external|port|data)$/.test(each) && !(each in values),
    );
    if (missing !== undefined) throw notStarted(`{${missing}} has no value for this container.`);
    const service = project.getService(compose.service);
    const { hasBrokerAddress, ...changed } = rewriteService(service, project.roles, { bootstrap, single, registry });
    const added = Object.entries(env).map(([key, text]) => [key, escapeForCompose(fillPlaceholders(text, values))]);
    const hasOwnAddress = hasBrokerAddress || placeholders.includes('bootstrap') || placeholders.includes('secured');
    const obstacle = this.#routed.get(compose.service)?.obstacle ?? null;
    if (obstacle !== null && !hasOwnAddress && (!isTraffic || isClient(project, compose.service)))
      throw notStarted(`${obstacle} Free that port, or set the variable that ${name} reads to {bootstrap} in its env.`);
    const environment = { ...changed.environment, ...Object.fromEntries(added) };
    return { settings: { ...changed, environment }, hasOwnAddress };
  }

  /**
   * Call `open` first. A dependency in the user's project keeps the old addresses, because its container outlives this
   * cluster's ports. In a temporary project, the user's own broker may hold the old ports.
   */
  async configureDependency(project: ComposeProject, name: string, isTemporary: boolean): Promise<Settings> {
    const { access } = this.#options;
    const addresses = isTemporary
      ? { bootstrap: await access.singleAddress(null), registry: access.registryUrl() }
      : null;
    const changed = addresses && rewriteService(project.getService(name), project.roles, addresses);
    const obstacle = this.#routed.get(name)?.obstacle ?? null;
    if (obstacle !== null && changed?.hasBrokerAddress !== true && isClient(project, name))
      throw notStarted(`${obstacle} Free that port, because the dependency ${name} has no other address.`);
    return changed ?? {};
  }

  /** Checks the route of a container that has been started. It never rejects. */
  async inspect(name: string, id: string): Promise<RouteState> {
    const { access, docker } = this.#options;
    const gateway = this.#routed.get(name)?.gateway ?? null;
    if (gateway === null) return { kind: 'open' };
    const state = await access.inspect(gateway);
    if (state.kind === 'taken')
      return {
        kind: 'closed',
        problem: `It was stopped, because another program has taken port ${state.port}, to which an old host name leads.`,
      };
    if (state.kind !== 'absent') return { kind: state.kind === 'open' ? 'open' : 'unknown' };
    // The container's own command reports an engine that fails.
    const isRunning = async () => (await inspectContainers(docker, [id]).catch(() => []))[0]?.State.Running === true;
    // The bridge appears with the container and disappears with it, so the container must run before and after the test.
    if (!(await isRunning()) || (await access.inspect(gateway)).kind !== 'absent' || !(await isRunning()))
      return { kind: 'unknown' };
    const problem = `Its container cannot reach the cluster, because the gateway ${gateway} is no address of this machine. Run Highwater in the network of the container engine, and not in a container beside it.`;
    return { kind: 'closed', problem };
  }

  setContainers(name: string, ids: readonly string[], hasOwnAddress: boolean): void {
    this.#containers.set(name, { ids, hasOwnAddress });
  }

  close(): Promise<void> {
    return this.#options.access.close();
  }

  /** Finds the instance behind a connection to an old address. A wrong answer would blame one service for another's faults. */
  async #identify({ config, isRelayed }: ComposeProject, peerAddress: string): Promise<Instance | null> {
    const instances = [...this.#containers].flatMap(([name, { ids, hasOwnAddress }]) =>
      ids.map((id, index) => ({ name, instance: index + 1, id, hasOwnAddress })),
    );
    const all = await listContainers(this.#options.docker, config.name).catch(() => []);
    const running = all.filter(({ State }) => State.Running);
    const findInstance = (id: string) => instances.find((each) => each.id === id);
    const candidates = running.filter((each) =>
      isRelayed
        ? this.#routed.has(serviceOf(each) ?? '') && findInstance(each.Id)?.hasOwnAddress !== true
        : Object.values(each.NetworkSettings.Networks).some(({ IPAddress }) => IPAddress === peerAddress),
    );
    const found = candidates.length === 1 ? findInstance(candidates[0]?.Id ?? '') : undefined;
    return found === undefined ? null : { name: found.name, instance: found.instance };
  }
}
