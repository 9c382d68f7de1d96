// Decides whether starting some Compose services would touch the user's own containers or data. This module does no I/O.
//
// No advice may be to remove a container or a volume, or be a step after which the start would change the same data.

import { findProjectEscape } from './compose-command.ts';
import { findBoundFolder, findWritableFolder, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { ownerLabel, projectOf, serviceOf, type Container } from './docker.ts';
import { checkTextOf, findPortUser, toCommandText, type PortFacts } from './find-port-user.ts';

export type ConflictFacts = {
  readonly config: ComposeConfig;
  /** The roles of the services that Highwater replaces. */
  readonly replaced: ReadonlyMap<string, string>;
  /** The services that are about to be started. */
  readonly needed: ReadonlyMap<string, ServiceConfig>;
  /** All of the engine's containers. */
  readonly containers: readonly Container[];
  readonly portFacts: PortFacts;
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
      findTakenPort(name, service, others, facts) ??
      (isTemporary && !allowsExternal ? findExternal(name, service, config) : null) ??
      (isTemporary ? (findSharedFolder(name, service, facts) ?? findTwinOnHost(name, service, others)) : null);
    if (conflict !== null) return conflict;
  }
  return isTemporary && !allowsExternal ? findForeignExec(facts) : null;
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
  return `The Compose file names the container of ${name} “${fixed}”, and another container has that name. Choose another “container_name” in the file.`;
}

const isAnyAddress = (address: string): boolean => ['', '0.0.0.0', '::'].includes(address);

function findTakenPort(
  name: string,
  { ports }: ServiceConfig,
  others: readonly Container[],
  facts: ConflictFacts,
): string | null {
  for (const port of ports) {
    const { published, host_ip: address = '', protocol = 'tcp' } = port;
    const isSame = ({ HostIp, HostPort }: { HostIp: string; HostPort: string }): boolean =>
      HostPort === String(published) && (HostIp === address || isAnyAddress(HostIp) || isAnyAddress(address));
    const holder = others.find(
      ({ State, NetworkSettings }) =>
        State.Running &&
        Object.entries(NetworkSettings.Ports).some(([key, bound]) => key.endsWith(protocol) && bound.some(isSame)),
    );
    if (holder === undefined) continue;
    const taken = `${name} publishes port ${published}, which the container ${holder.Name} uses`;
    if (!facts.isTemporary) return `${taken}. Stop that container, or change the port.`;
    const user = findPortUser(name, port, facts.portFacts);
    return `${taken}, so ${user} or its check could reach that container instead. Stop it while this cluster runs.`;
  }
  return null;
}

/** Both containers would use the same ports, so the temporary services would reach the one that started first. */
function findTwinOnHost(name: string, { network_mode: mode }: ServiceConfig, others: readonly Container[]) {
  const twin = others.find((each) => each.State.Running && serviceOf(each) === name);
  if (mode !== 'host' || twin === undefined) return null;
  return `${name} uses this machine’s network, so the services could reach your container ${twin.Name} instead. Stop it while this cluster runs.`;
}

/** Only `docker compose exec` follows a temporary project. A container's name still belongs to the user's container. */
function findForeignExec({ config, containers, portFacts }: ConflictFacts): string | null {
  for (const entry of portFacts.entries) {
    const text = `${toCommandText(entry.command)}\n${checkTextOf(entry)}`;
    const escape = findProjectEscape(text);
    if (escape !== null) return `${entry.name} or its check ${escape}`;
    const words = [...text.matchAll(/\bdocker(?: container)? exec((?: +-\S+(?: +[^-\s]\S*)?)* +\S+)/g)].flatMap(
      ([, rest = '']) => rest.split(/[\s"']+/),
    );
    const target = containers.find((each) => projectOf(each) !== config.name && words.includes(each.Name));
    if (target === undefined) continue;
    return `${entry.name} or its check runs “docker exec” in your own container ${target.Name}. Write “docker compose exec -T ${serviceOf(target) ?? 'SERVICE'}”, which reaches the temporary project.`;
  }
  return null;
}

export function findExternal(name: string, service: ServiceConfig, config: ComposeConfig): string | null {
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
  return `${name} uses the external ${external}, so a temporary cluster could change your own data. Give the project one of its own in the Compose file. With --allow-external, the containers use yours, and your folders too.`;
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
  for (const folder of service.volumes.flatMap((mount) => findWritableFolder(config, mount) ?? [])) {
    const own = normalize(folder);
    const overlaps = (path: string): boolean => normalize(path).startsWith(own) || own.startsWith(normalize(path));
    const writesToFolder = ({ Mounts, Config }: Container): boolean =>
      Mounts.some(({ Type, Source, RW }) => {
        if (Type !== 'bind' || !RW) return false;
        // On WSL 2, Docker Desktop can report a hash for the folder, which then counts as the folder of its project.
        if (!Source.includes('/docker-desktop-bind-mounts/')) return overlaps(Source);
        const projectFolder = Config.Labels['com.docker.compose.project.working_dir'];
        return projectFolder !== undefined && overlaps(projectFolder);
      });
    const user = containers.find(
      (each) => each.State.Running && projectOf(each) !== config.name && writesToFolder(each),
    );
    if (user !== undefined)
      return `${name} would write to ${folder}, which your running container ${user.Name} uses. Mount it read-only in the Compose file, or use a volume in its place.`;
  }
  return null;
}
