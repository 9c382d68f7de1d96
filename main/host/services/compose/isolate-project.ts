// Turns the user's Compose project into a temporary one, which can run beside it. This module does no I/O.

import { formatList } from '../../../core/text/format.ts';
import { findWritableFolder, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { findPortUser, type PortFacts } from './find-port-user.ts';
import { isolateMounts, type MountFacts } from './isolate-mounts.ts';

export type IsolationFacts = MountFacts & PortFacts & { readonly allowsExternal: boolean };

export function isolateProject(written: ComposeConfig, facts: IsolationFacts): ComposeConfig {
  const config = facts.allowsExternal ? written : isolateMounts(written, facts);
  // A project's name does not isolate a volume or a network that has a name of its own.
  const rename = (resources: ComposeConfig['volumes']): ComposeConfig['volumes'] =>
    Object.fromEntries(
      Object.entries(resources).map(([key, each]) => [
        key,
        each.external ? each : { ...each, name: `${config.name}_${key}` },
      ]),
    );
  const services = Object.entries(config.services).map(([name, service]): [string, ServiceConfig] => [
    name,
    { ...turnNameIntoAlias(service), ports: service.ports.filter((port) => findPortUser(name, port, facts) !== null) },
  ]);
  return {
    ...config,
    services: Object.fromEntries(services),
    volumes: rename(config.volumes),
    networks: rename(config.networks),
  };
}

function turnNameIntoAlias({ container_name: name, ...service }: ServiceConfig): ServiceConfig {
  if (name === undefined) return service;
  const networks = Object.entries(service.networks).map(
    ([key, network]) => [key, { ...network, aliases: (network?.aliases ?? []).concat(name) }] as const,
  );
  return { ...service, networks: Object.fromEntries(networks) };
}

/** Returns sentences about the differences between a service of the user's files and its temporary container. */
export function describeIsolation(name: string, written: ComposeConfig, isolated: ComposeConfig): string[] {
  const [before, after] = [written.services[name], isolated.services[name]];
  if (before === undefined || after === undefined) return [];
  const folders = { writable: [] as string[], emptied: [] as string[], protected: [] as string[] };
  for (const [index, mount] of before.volumes.entries()) {
    const [folder, now] = [findWritableFolder(written, mount), after.volumes[index]];
    if (folder === null || now === undefined) continue;
    folders[now.read_only === true ? 'protected' : now.source === mount.source ? 'writable' : 'emptied'].push(folder);
  }
  // Even a read-only mount lets a container use a socket.
  const sockets = after.volumes.flatMap(({ type, source = '' }) =>
    type === 'bind' && source.endsWith('.sock') ? source : [],
  );
  const dropped = before.ports
    .filter((port) => !after.ports.includes(port))
    .flatMap(({ published }) => published ?? []);
  const sentences: [readonly (string | number)[], (list: string) => string][] = [
    [folders.writable, (list) => `${name} can write to your own ${list}.`],
    [folders.emptied, (list) => `${name} gets an empty volume in the place of ${list}.`],
    [folders.protected, (list) => `${name} can only read ${list}.`],
    [sockets, (list) => `${name} can use your own ${list}, and so reach beyond the temporary project.`],
    [dropped, (list) => `${name} does not publish port ${list}, which no service or check needs.`],
  ];
  return sentences.flatMap(([items, describe]) => (items.length === 0 ? [] : describe(formatList(items.map(String)))));
}
