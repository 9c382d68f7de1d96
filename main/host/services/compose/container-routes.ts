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
import { findGateways, listContainers, notStarted, serviceOf } from './docker.ts';

const hostName = 'host.docker.internal';

type Instance = { readonly name: string; readonly instance: number };
type InstanceSettings = Omit<NonNullable<OverrideTarget['instance']>, 'owner'> & { readonly hasOwnAddress: boolean };

export type RouteOptions = {
  readonly docker: Docker;
  readonly access: Pick<ContainerAccess, 'open' | 'singleAddress' | 'registryUrl' | 'forward' | 'close'>;
  readonly addressOf: (name: string, instance: number) => { bootstrap: string; secured: string | null };
};

/** Whether the container of a dependency may connect to the cluster, itself or for a service that shares its network stack. */
export function mayUseCluster({ config, roles }: ComposeProject, name: string): boolean {
  const service = config.services[name];
  return (
    [roles.clients, roles.tools, roles.scripts].flat().includes(name) ||
    Object.keys(service?.depends_on ?? {}).some((each) => roles.replaced.has(each)) ||
    rewriteService(service, roles, { bootstrap: `${hostName}:0`, registry: null }).hasBrokerAddress ||
    Object.values(config.services).some((each) => findNetworkOwner(each) === name)
  );
}

export class ContainerRoutes {
  readonly #options: RouteOptions;
  readonly #gateways = new Set<string>();
  readonly #forwarded = new Set<string>();
  /** The Compose services whose containers are led to the cluster, including dependencies. */
  readonly #routed = new Set<string>();
  /** The ids of each declared service's containers, in the order of its instances. */
  readonly #containers = new Map<string, { readonly ids: readonly string[]; readonly hasOwnAddress: boolean }>();

  constructor(options: RouteOptions) {
    this.#options = options;
  }

  /**
   * Opens the cluster to the networks of a service, and returns the host names that its container needs. It returns null
   * if one of those networks does not exist yet.
   */
  async open(project: ComposeProject, name: string, note: (text: string) => void): Promise<Map<string, string> | null> {
    const { docker, access } = this.#options;
    const { config, roles, isRelayed } = project;
    const service = project.getService(name);
    const gateways = isRelayed ? [] : await findGateways(docker, listNetworkNames(config, service));
    if (gateways === null) return null;
    this.#routed.add(name);
    for (const gateway of gateways) this.#gateways.add(gateway);
    await access.open({ hostName, gateways: [...this.#gateways] });
    // The engine refuses host names for a container that shares the network stack of another, whose names it gets.
    const owner = findNetworkOwner(service);
    if ((owner !== null && !roles.replaced.has(owner)) || service.network_mode?.startsWith('container:'))
      return new Map();
    const host = isRelayed || service.network_mode === 'host' ? '127.0.0.1' : gateways[0];
    if (host === undefined) throw notStarted(`${name} is in no bridge network, so it cannot reach the cluster.`);
    const oldAddresses = [
      ...roles.brokerAddresses.map((each) => ({ ...each, to: 'brokers' as const })),
      ...(access.registryUrl() === null ? [] : roles.registryAddresses).map((each) => ({
        ...each,
        to: 'registry' as const,
      })),
    ];
    for (const old of oldAddresses) {
      const key = `${host}:${old.port}`;
      if (this.#forwarded.has(key)) continue;
      const identify = (peerAddress: string) => this.#identify(project, peerAddress);
      const problem = await access.forward({ host, port: old.port, to: old.to, identify });
      if (problem === null) this.#forwarded.add(key);
      else note(`The address ${old.host}:${old.port} works only where the Compose files have it. ${problem}`);
    }
    const hosts = new Map(oldAddresses.map((old) => [old.host, isRelayed ? 'host-gateway' : host]));
    // Docker Desktop resolves this name itself.
    return isRelayed ? hosts : hosts.set(hostName, host);
  }

  /** Call `open` first. */
  async configure(
    project: ComposeProject,
    { name, env, compose }: ComposeService,
    instance: number,
  ): Promise<InstanceSettings> {
    const single = await this.#options.access.singleAddress(name, instance);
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
    return {
      ...changed,
      environment: { ...changed.environment, ...Object.fromEntries(added) },
      hasOwnAddress: hasBrokerAddress || placeholders.includes('bootstrap') || placeholders.includes('secured'),
    };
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
