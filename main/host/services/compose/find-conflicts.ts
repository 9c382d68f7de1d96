// Decides whether starting some Compose services would touch the user's own containers or data. This module does no I/O.

import type { ComposeConfig, ServiceConfig } from './compose-config.ts';
import { ownerLabel, projectOf, serviceOf, type Container } from './docker.ts';

export type ConflictFacts = {
  readonly config: ComposeConfig;
  /** The roles of the services that Highwater replaces. */
  readonly replaced: ReadonlyMap<string, string>;
  /** The services that are about to be started. */
  readonly needed: ReadonlyMap<string, ServiceConfig>;
  /** All of the engine's containers. */
  readonly containers: readonly Container[];
  readonly isTemporary: boolean;
  readonly allowsExternal: boolean;
  /** Resolves the symbolic links of a path. */
  readonly resolvePath: (path: string) => string;
};

/** Returns the reason for starting nothing, or null. */
export function findConflict(facts: ConflictFacts): string | null {
  const { config, replaced, needed, containers, isTemporary, allowsExternal } = facts;
  const isBroker = (each: Container): boolean =>
    projectOf(each) === config.name && replaced.get(serviceOf(each) ?? '') === 'broker';
  const broker = containers.find((each) => each.State.Running && isBroker(each));
  if (broker !== undefined)
    return `Your own broker still runs in the container ${broker.Name}. Stop it first, with “docker stop ${broker.Name}”.`;
  for (const [name, service] of needed) {
    const others = containers.filter((each) => projectOf(each) !== config.name || serviceOf(each) !== name);
    const conflict =
      findTakenName(name, service, others) ??
      findTakenPort(name, service, others) ??
      (isTemporary && !allowsExternal ? findExternal(name, service, config) : null) ??
      (isTemporary ? findSharedFolder(name, service, facts) : null);
    if (conflict !== null) return conflict;
  }
  return null;
}

/** Returns the containers of the given services that this cluster has not created. */
export const listForeign = (
  containers: readonly Container[],
  { project, services, owner }: { project: string; services: readonly string[]; owner: string },
): Container[] =>
  containers.filter(
    (each) =>
      projectOf(each) === project &&
      services.includes(serviceOf(each) ?? '') &&
      each.Config.Labels[ownerLabel] !== owner,
  );

function findTakenName(name: string, { container_name: fixed }: ServiceConfig, others: readonly Container[]) {
  if (!others.some(({ Name }) => Name === fixed)) return null;
  return `The Compose file names the container of ${name} “${fixed}”, and another container has that name. Remove that container, or “container_name” from the file.`;
}

const isAnyAddress = (address: string): boolean => ['', '0.0.0.0', '::'].includes(address);

function findTakenPort(name: string, { ports }: ServiceConfig, others: readonly Container[]): string | null {
  for (const { published, host_ip: address = '', protocol = 'tcp' } of ports) {
    const isSame = ({ HostIp, HostPort }: { HostIp: string; HostPort: string }): boolean =>
      HostPort === String(published) && (HostIp === address || isAnyAddress(HostIp) || isAnyAddress(address));
    const holder = others.find(
      ({ State, NetworkSettings }) =>
        State.Running &&
        Object.entries(NetworkSettings.Ports).some(([key, bound]) => key.endsWith(protocol) && bound.some(isSame)),
    );
    if (holder !== undefined)
      return `${name} publishes port ${published}, which the container ${holder.Name} uses. Stop that container, or change the port.`;
  }
  return null;
}

/** A local volume with the option `bind` is a folder of this machine. */
const findBoundFolder = ({ driver_opts: options }: ComposeConfig['volumes'][string]): string | null =>
  /\br?bind\b/.test(String(options['o'])) ? String(options['device']) : null;

function findExternal(name: string, service: ServiceConfig, config: ComposeConfig): string | null {
  const volumes = service.volumes.flatMap(
    ({ type, source = '' }) => (type === 'volume' && config.volumes[source]) || [],
  );
  // The data of a volume on a device or a server stays the same under another name.
  const isElsewhere = (volume: (typeof volumes)[number]): boolean =>
    'device' in volume.driver_opts && volume.driver_opts['type'] !== 'tmpfs' && findBoundFolder(volume) === null;
  const networks = Object.keys(service.networks).flatMap((key) => config.networks[key] ?? []);
  const references = [...service.volumes_from, service.network_mode ?? ''].filter((each) =>
    each.startsWith('container:'),
  );
  const [external] = [
    ...volumes.filter((each) => each.external || isElsewhere(each)).map((each) => `volume ${each.name}`),
    ...networks.filter((each) => each.external).map((each) => `network ${each.name}`),
    ...references.map((each) => `container ${each.split(':')[1]}`),
    ...service.external_links.map((each) => `container ${each.split(':')[0]}`),
  ];
  if (external === undefined) return null;
  return `${name} uses the external ${external}, so a temporary cluster could change your own data. Add --allow-external to accept that.`;
}

/** Docker Desktop can report a folder by its path in the virtual machine. */
function normalizePath(path: string): string {
  const onHost = path.replaceAll('\\', '/').replace(/^\/host_mnt(?=\/)/, '');
  const withDrive = onHost.replace(/^\/run\/desktop\/mnt\/host\/([a-z])\//, '$1:/');
  return (/^[a-z]:/i.test(withDrive) ? withDrive.toLowerCase() : withDrive).replace(/\/?$/, '/');
}

function findSharedFolder(name: string, service: ServiceConfig, facts: ConflictFacts): string | null {
  const { config, containers, resolvePath } = facts;
  const normalize = (path: string): string => normalizePath(resolvePath(path));
  const folders = service.volumes.flatMap(({ type, source = '', read_only: isReadOnly }) => {
    if (isReadOnly === true || source.endsWith('.sock')) return [];
    const volume = config.volumes[source];
    return type === 'bind' ? source.replaceAll('$$', '$') : ((volume && findBoundFolder(volume)) ?? []);
  });
  for (const folder of folders) {
    const own = normalize(folder);
    // A monitoring tool mounts the whole disk read-only, which must not prevent every drill.
    const overlaps = ({ Type, Source, RW }: Container['Mounts'][number]): boolean =>
      Type === 'bind' && (normalize(Source).startsWith(own) || (RW && own.startsWith(normalize(Source))));
    const user = containers.find(
      (each) => each.State.Running && projectOf(each) !== config.name && each.Mounts.some(overlaps),
    );
    if (user !== undefined)
      return `${name} would write to ${folder}, which your running container ${user.Name} uses. Stop that container first.`;
  }
  return null;
}
