// Reads a project file again for a later start in the same run of the app.

import { ClusterError } from '../cluster/cluster-error.ts';
import { definitionOf, type ClusterDefinition } from '../cluster/supervisor/cluster-definition.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import type { Disk } from '../runtime/runtime.ts';
import type { ProjectOrigin, Project } from './project.ts';
import type { ClusterOptions } from './project-launch.ts';
import { readProject } from './read-project.ts';

/** Throws if the file is invalid, or has gained a path that needs the confirmation that only a launch can ask for. */
export function reloadProject(disk: Disk, origin: ProjectOrigin): Project {
  const project = readProject(disk, origin.file);
  const accepted = new Set(origin.outsidePaths.map(({ access }) => access));
  const added = project.origin?.outsidePaths.find(({ access }) => !accepted.has(access));
  if (added === undefined) return project;
  throw new ClusterError('PATH_NOT_CONFIRMED', added.message, 'launch the app again with --file to confirm it');
}

/**
 * Replaces the file's value with the stored one wherever the launch had an option. The option thus keeps overriding the
 * file, without reverting what the user has since changed in the app.
 */
export function keepOverriddenValues(project: Project, given: ClusterOptions, stored: Topology): Project {
  const { cluster } = project;
  const known = definitionOf(stored);
  const choose = <Field extends keyof ClusterDefinition & keyof ClusterOptions & keyof Project['cluster']>(
    field: Field,
  ) => (given[field] === undefined ? cluster[field] : known[field]);
  // Free ports are picked once per launch, so that clients find the cluster again.
  const keepsPorts = given.port !== undefined || cluster.port === 0;
  return {
    ...project,
    users: { ...project.users, ...pickNamed(known.secured?.users, given.secured?.users) },
    cluster: {
      brokers: given.brokers === undefined ? cluster.brokers : undefined,
      brokerIds: cluster.brokerIds,
      controllers: choose('controllers'),
      racks: given.racks === undefined ? cluster.racks : known.brokers.map(({ rack }) => rack),
      port: keepsPorts ? undefined : cluster.port,
      ports: keepsPorts ? undefined : cluster.ports,
      schemaRegistryPort: keepsPorts ? undefined : cluster.schemaRegistryPort,
      schemaRegistry: choose('schemaRegistry'),
      engine: choose('engine'),
      host: choose('host'),
      profile: choose('profile'),
      quickRejoin: choose('quickRejoin'),
      logDirs: choose('logDirs'),
      tls: cluster.tls,
      configs: { ...cluster.configs, ...pickNamed(known.configs, given.configs) },
    } satisfies Record<keyof Project['cluster'], unknown>,
  };
}

function pickNamed(values: Readonly<Record<string, string>> = {}, named: object = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(values).filter(([name]) => Object.hasOwn(named, name)));
}
