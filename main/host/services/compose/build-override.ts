// Builds the file that is merged over the user's Compose files. This module does no I/O.

import { findNetworkOwner, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { ownerLabel } from './docker.ts';

/** The changes to the one service whose container is about to be created. */
export type OverrideTarget = {
  readonly service: string;
  /** Host names, each with the address at which the container reaches this machine. A name with null must not resolve. */
  readonly hosts: ReadonlyMap<string, string | null>;
  /** The texts must already be escaped for Compose. */
  readonly settings?: {
    readonly environment?: Readonly<Record<string, unknown>>;
    readonly command?: unknown;
    readonly entrypoint?: unknown;
  };
  /** The cluster's mark, which is set for an instance of a declared service. */
  readonly owner?: string;
};

type OverrideFacts = {
  /** The services to change, as the user's files describe them. */
  readonly written: ComposeConfig;
  /** The enabled services, if `written` has others too. */
  readonly enabled?: ComposeConfig;
  /** The result of `isolateProject`, or null in the user's own project. */
  readonly isolated: ComposeConfig | null;
  readonly replaced: ReadonlyMap<string, unknown>;
  readonly target: OverrideTarget | null;
};

/** Values are written as JSON, which is valid YAML, so no text of the user's can add a key or a tag. */
const set = (key: string, value: unknown, tag = ''): string => `${JSON.stringify(key)}: ${tag}${JSON.stringify(value)}`;
const replace = (key: string, value: unknown): string => set(key, value, '!override ');
const remove = (key: string): string => set(key, null, '!reset ');
const nest = (key: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${JSON.stringify(key)}:`, ...lines.map((line) => `  ${line}`)];

export const escapeForCompose = (text: string): string => text.replaceAll('$', '$$$$');

export function buildOverride(facts: OverrideFacts): string {
  const { written, enabled = written, isolated, replaced, target } = facts;
  const kept = Object.entries(written.services).filter(([name]) => !replaced.has(name));
  const services = [
    ...replaced.keys().map(remove),
    ...kept.flatMap(([name, service]) => {
      const changed = isolated?.services[name] ?? service;
      return nest(name, [
        ...changeKeys(service, removeReferences(changed, replaced)),
        ...(isolated === null ? [] : renameImage(name in enabled.services ? enabled : written, name, service)),
        ...(name === target?.service ? changeTarget(service, target) : []),
      ]);
    }),
  ];
  const rename = (kind: 'volumes' | 'networks'): string[] =>
    nest(
      kind,
      Object.entries(isolated?.[kind] ?? {}).flatMap(([key, { external, name }]) =>
        external ? [] : set(key, { name }),
      ),
    );
  const lines = [...nest('services', services), ...rename('volumes'), ...rename('networks')];
  return ['# Highwater writes this file again for each start.', ...lines, ''].join('\n');
}

const changeableKeys = [
  'depends_on',
  'links',
  'volumes_from',
  'network_mode',
  'container_name',
  'networks',
  'ports',
  'volumes',
] as const;

const changeKeys = (before: ServiceConfig, after: ServiceConfig): string[] =>
  changeableKeys
    .filter((key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]))
    .map((key) => (after[key] === undefined ? remove(key) : replace(key, after[key])));

function removeReferences(service: ServiceConfig, replaced: ReadonlyMap<string, unknown>): ServiceConfig {
  const isKept = (reference: string): boolean => !replaced.has(reference.replace(/:.*/, ''));
  return {
    ...service,
    depends_on: Object.fromEntries(Object.entries(service.depends_on).filter(([name]) => isKept(name))),
    links: service.links.filter(isKept),
    volumes_from: service.volumes_from.filter(isKept),
    network_mode: isKept(findNetworkOwner(service) ?? '') ? service.network_mode : undefined,
  };
}

/** A build in a temporary project must not move the tag of the user's own image. */
function renameImage(config: ComposeConfig, name: string, { image, build }: ServiceConfig): string[] {
  const isBuilder = ([, each]: [string, ServiceConfig]): boolean => each.build !== undefined && each.image === image;
  const builder = build === undefined ? Object.entries(config.services).find(isBuilder)?.[0] : name;
  if (image === undefined || builder === undefined) return [];
  const policy = build === undefined ? 'never' : 'build';
  return [set('image', `${config.name}-${builder.toLowerCase()}`), set('pull_policy', policy)];
}

function changeTarget(service: ServiceConfig, { hosts, settings = {}, owner }: OverrideTarget): string[] {
  const ownHosts = service.extra_hosts.filter((entry) => !hosts.has(entry.replace(/[=:].*/, '')));
  const addedHosts = [...hosts].flatMap(([name, address]) => (address === null ? [] : `${name}:${address}`));
  return [
    ...(hosts.size === 0 ? [] : [replace('extra_hosts', [...ownHosts, ...addedHosts])]),
    // Highwater restarts the container itself, and must be able to keep it down during a drill.
    ...(owner === undefined
      ? []
      : [set('restart', 'no'), ...nest('deploy', [remove('restart_policy')]), set('labels', { [ownerLabel]: owner })]),
    ...(['environment', 'command', 'entrypoint'] as const).flatMap((key) =>
      settings[key] === undefined ? [] : set(key, settings[key]),
    ),
  ];
}
