// Builds the file that is merged over the user's Compose files. This module does no I/O.

import { findNetworkOwner, isolateNames, type ComposeConfig, type ServiceConfig } from './compose-config.ts';
import { ownerLabel } from './docker.ts';

/** The changes to the one service whose container is about to be created. */
export type OverrideTarget = {
  readonly service: string;
  /** Host names, each with the address at which the container reaches this machine. */
  readonly hosts: ReadonlyMap<string, string>;
  /** Set for an instance of a declared service. Its texts must already be escaped for Compose. */
  readonly instance?: {
    readonly owner: string;
    readonly environment: Readonly<Record<string, unknown>>;
    readonly command?: unknown;
    readonly entrypoint?: unknown;
  };
};

type OverrideFacts = {
  readonly config: ComposeConfig;
  readonly replaced: ReadonlyMap<string, unknown>;
  readonly isTemporary: boolean;
  readonly target: OverrideTarget;
};

/** Values are written as JSON, which is valid YAML, so no text of the user's can add a key or a tag. */
const set = (key: string, value: unknown, tag = ''): string => `${JSON.stringify(key)}: ${tag}${JSON.stringify(value)}`;
const replace = (key: string, value: unknown): string => set(key, value, '!override ');
const remove = (key: string): string => set(key, null, '!reset ');
const nest = (key: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${JSON.stringify(key)}:`, ...lines.map((line) => `  ${line}`)];

export const escapeForCompose = (text: string): string => text.replaceAll('$', '$$$$');

export function buildOverride(facts: OverrideFacts): string {
  const { config, replaced, isTemporary, target } = facts;
  const services = Object.entries(config.services).flatMap(([name, service]) => {
    if (replaced.has(name)) return remove(name);
    return nest(name, [
      ...removeReferences(service, replaced),
      ...(isTemporary ? renameImage(config, name, service) : []),
      ...(name === target.service ? changeTarget(service, target) : []),
    ]);
  });
  const rename = (kind: 'volumes' | 'networks'): string[] =>
    nest(
      kind,
      Object.entries(isolateNames(config)[kind]).flatMap(([key, { external, name }]) =>
        isTemporary && !external ? set(key, { name }) : [],
      ),
    );
  const lines = [...nest('services', services), ...rename('volumes'), ...rename('networks')];
  return ['# Highwater writes this file again for each start.', ...lines, ''].join('\n');
}

function removeReferences(service: ServiceConfig, replaced: ReadonlyMap<string, unknown>): string[] {
  const isKept = (reference: string): boolean => !replaced.has(reference.replace(/:.*/, ''));
  const dependencies = Object.entries(service.depends_on).filter(([name]) => isKept(name));
  return [
    ...(Object.keys(service.depends_on).every(isKept) ? [] : [replace('depends_on', Object.fromEntries(dependencies))]),
    ...(['links', 'volumes_from'] as const).flatMap((key) =>
      service[key].every(isKept) ? [] : replace(key, service[key].filter(isKept)),
    ),
    ...(isKept(findNetworkOwner(service) ?? '') ? [] : [remove('network_mode')]),
  ];
}

/** A build in a temporary project must not move the tag of the user's own image. */
function renameImage(config: ComposeConfig, name: string, { image, build }: ServiceConfig): string[] {
  const isBuilder = ([, each]: [string, ServiceConfig]): boolean => each.build !== undefined && each.image === image;
  const builder = build === undefined ? Object.entries(config.services).find(isBuilder)?.[0] : name;
  if (image === undefined || builder === undefined) return [];
  const policy = build === undefined ? 'never' : 'build';
  return [set('image', `${config.name}-${builder.toLowerCase()}`), set('pull_policy', policy)];
}

function changeTarget(service: ServiceConfig, { hosts, instance }: OverrideTarget): string[] {
  const ownHosts = service.extra_hosts.filter((entry) => !hosts.has(entry.replace(/[=:].*/, '')));
  const addedHosts = [...hosts].map(([name, address]) => `${name}:${address}`);
  const hostLines = hosts.size === 0 ? [] : [replace('extra_hosts', [...ownHosts, ...addedHosts])];
  if (instance === undefined) return hostLines;
  const { owner, environment, command, entrypoint } = instance;
  return [
    ...hostLines,
    // Highwater restarts the container itself, and must be able to keep it down during a drill.
    set('restart', 'no'),
    ...nest('deploy', [remove('restart_policy')]),
    set('labels', { [ownerLabel]: owner }),
    set('environment', environment),
    ...(command === undefined ? [] : [set('command', command)]),
    ...(entrypoint === undefined ? [] : [set('entrypoint', entrypoint)]),
  ];
}
