// Finds the addresses through which a container could change data outside its cluster. This module does no I/O.
//
// The output of `docker compose config` does not show where a value comes from. So every variable counts as inherited,
// unless the project file writes it out.

import { formatList } from '../../../core/text/format.ts';
import { listVisibleAddresses } from '../../../project/convert/compose-addresses.ts';
import type { ComposeRoles } from '../../../project/convert/compose-roles.ts';
import { infrastructureImage } from '../../../project/convert/compose-services.ts';
import type { ComposeService, ProjectService } from '../../../project/project.ts';
import {
  describeForeignBrokers,
  findInheritedAddresses,
  type InheritedAddress,
  type Surroundings,
} from '../inherited-addresses.ts';
import { listNeeded, type ComposeConfig, type ServiceConfig } from './compose-config.ts';

export type AddressFacts = {
  /** The services as the user's files describe them. */
  readonly written: ComposeConfig;
  /** Also has the services of the profiles that are not in use, whose names are no other machines either. */
  readonly whole: ComposeConfig;
  readonly roles: ComposeRoles;
  readonly entries: readonly ProjectService[];
  /** The ports of the cluster's brokers on this machine. */
  readonly ownPorts: readonly number[];
};

export type ContainerAddresses = {
  /** The project file can override each variable that names brokers here. */
  readonly inherited: readonly InheritedAddress[];
  /** Complete sentences if the service or a dependency would use another cluster, or else null. */
  readonly refusal: string | null;
};

const loopback = /^(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0|::1?)$/;

function describeSurroundings({ whole, roles, ownPorts }: AddressFacts, service: ServiceConfig): Surroundings {
  const kept = Object.entries(whole.services).filter(([name]) => !roles.replaced.has(name));
  const containerNames = kept.flatMap(([name, each]) => [
    name,
    each.container_name ?? name,
    each.hostname ?? name,
    ...Object.values(each.networks).flatMap((network) => network?.aliases ?? []),
    ...each.links.map((link) => link.replace(/.*:/, '')),
  ]);
  const inProject = new Set(containerNames.map((name) => name.toLowerCase()));
  const machineNames = service.extra_hosts.flatMap((each) => /^(.+)[=:]host-gateway$/.exec(each)?.[1] ?? []);
  // The old names of a replaced schema registry lead to the cluster's own.
  const otherReplaced = Object.entries(whole.services).flatMap(([name, each]) =>
    (roles.replaced.get(name) ?? 'broker') === 'broker'
      ? []
      : [name, each.container_name ?? name, each.hostname ?? name],
  );
  const { brokers } = listVisibleAddresses(roles, service.network_mode);
  return {
    localHosts: new Set([...inProject, ...machineNames, ...otherReplaced]),
    isOwnBroker: ({ host, port }, isLocal) =>
      inProject.has(host) ||
      brokers.some((each) => each.host.toLowerCase() === host && each.port === port) ||
      // A shared `.env` often has such an address for programs on this machine. In a container, it leads nowhere else.
      (loopback.test(host) && service.network_mode !== 'host') ||
      (isLocal && ownPorts.includes(port)),
  };
}

/** Presents the options of a command, such as `--brokers a:9092`, as variables. */
function listOptions(service: ServiceConfig): Record<string, string> {
  const line = [service['entrypoint'], service['command']].flat().join(' ');
  const options = line.matchAll(/(?:^|\s)(--?[a-z][\w.-]*)[= ]["']?([^-\s"'][^\s"']*)/gi);
  return Object.fromEntries(options.map(([, name = '', value = '']) => [name, value]));
}

const listBrokerNames = (found: readonly InheritedAddress[]): string[] =>
  found.flatMap(({ kind, variable }) => (kind === 'brokers' ? variable : []));

export function findContainerAddresses(entry: ComposeService, facts: AddressFacts): ContainerAddresses {
  const { written, roles, entries } = facts;
  const inherited: InheritedAddress[] = [];
  const refusals: string[] = [];
  for (const [name, service] of listNeeded(written, [entry.compose.service], roles.replaced)) {
    const isOwn = name === entry.compose.service;
    // A declared dependency is checked at its own start. A database often gets the whole `.env`, and connects nowhere.
    const isServer = infrastructureImage.test(service.image?.replace(/[:@][^/]*$/, '') ?? '');
    if (!isOwn && (isServer || entries.some(({ compose }) => compose?.service === name))) continue;
    const find = (variables: Readonly<Record<string, string | null>>): InheritedAddress[] =>
      findInheritedAddresses(
        Object.fromEntries(Object.entries(variables).map(([key, value]) => [key, value ?? undefined])),
        describeSurroundings(facts, service),
      );
    const isChosen = (key: string): boolean => Object.hasOwn(entry.env, key) && entry.inheritedEnv?.[key] === undefined;
    const overridable = isOwn
      ? find({ ...service.environment, ...entry.env }).filter(({ variable }) => !isChosen(variable))
      : [];
    const fixed = find({ ...listOptions(service), ...(!isOwn && service.environment) });
    inherited.push(...overridable);
    for (const { kind, variable } of fixed)
      if (kind === 'database') inherited.push({ kind, variable: isOwn ? variable : `${variable} of ${name}` });
    const [ofEnv, ofFiles] = [overridable.filter(({ kind }) => kind === 'brokers'), listBrokerNames(fixed)];
    if (ofEnv.length > 0) refusals.push(describeForeignBrokers(entry.name, ofEnv));
    if (ofFiles.length > 0)
      refusals.push(
        `${name} would get the address of another cluster in ${formatList(ofFiles)}. Give it the address of the Compose file’s own broker there.`,
      );
  }
  return { inherited, refusal: refusals[0] ?? null };
}
