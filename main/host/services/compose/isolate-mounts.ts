// Keeps the dependencies of a temporary project from writing to the user's folders. This module does no I/O.
//
// A data folder becomes an empty volume, and every other folder or file becomes read-only. A wrong guess in either
// direction can make a dependency fail, but never changes the user's data.

import { digest } from '../../../project/risk-review.ts';
import { findWritableFolder, type ComposeConfig, type MountConfig, type ServiceConfig } from './compose-config.ts';

/** A `vacant` path is missing, or a folder without entries. */
export type PathKind = 'file' | 'folder' | 'vacant';

export type MountFacts = {
  /** The Compose services that are entries of the project file's `services`. They keep their mounts. */
  readonly declared: readonly string[];
  readonly inspectPath: (path: string) => PathKind;
};

const dataTarget =
  /^\/(?:var\/(?:lib|log|opt|cache)|bitnami|opt\/couchbase\/var|var\/solr|etcd-data|qdrant\/storage|prometheus|loki)(?:\/|$)|(?:\/|[-_]|ora|pg)data(?:\/(?:db|configdb|postgres\w*|pgdata))?$|\/(?:logs?|storage)$/;
/** These hold the input of a first start, even below a data folder. */
const inputTarget = /init|seed|import|provisioning|dashboards|plugins|\/conf(?:ig)?(?:\.d)?(?:\/|$)|^\/etc\//;

function holdsData({ environment }: ServiceConfig, { target = '' }: MountConfig): boolean {
  const path = target.replace(/\/$/, '');
  const isNamed = Object.entries(environment).some(
    ([name, value]) => /DATA_?(?:DIR|PATH)?$/.test(name) && `${value}/`.startsWith(`${path}/`),
  );
  return isNamed || (dataTarget.test(path) && !inputTarget.test(path));
}

/** Dependencies that share a folder get the same volume, because one may prepare it for the other. */
const toVolumeKey = (folder: string): string => `folder-${digest([folder]).slice(0, 12)}`;

function listEmptiedFolders(config: ComposeConfig, { declared, inspectPath }: MountFacts): Set<string> {
  const services = Object.entries(config.services);
  const jobs = services.flatMap(([, { depends_on: dependencies }]) =>
    Object.keys(dependencies).filter((name) => dependencies[name]?.condition === 'service_completed_successfully'),
  );
  const emptied = new Set<string>();
  const inputs = new Set<string>();
  for (const [name, service] of services.filter(([each]) => !declared.includes(each)))
    for (const mount of service.volumes) {
      const folder = findWritableFolder(config, mount);
      if (folder === null) continue;
      // A job's `/data` is usually its input. The engine would create a missing folder, even for a read-only mount.
      const kind = inspectPath(folder);
      if (kind === 'vacant' || (kind === 'folder' && !jobs.includes(name) && holdsData(service, mount)))
        emptied.add(folder);
      // One service can edit a folder that another reads as its configuration.
      else if (inputTarget.test(mount.target ?? '')) inputs.add(folder);
    }
  return emptied.difference(inputs);
}

export function isolateMounts(config: ComposeConfig, facts: MountFacts): ComposeConfig {
  const emptied = listEmptiedFolders(config, facts);
  const isolate = (mount: MountConfig): MountConfig => {
    const folder = findWritableFolder(config, mount);
    if (folder === null) return mount;
    if (!emptied.has(folder)) return { ...mount, read_only: true };
    return { type: 'volume', source: toVolumeKey(folder), target: mount.target };
  };
  // The mounts of a declared service are the user's, so a dependency may only read them.
  const protect = (reference: string): string => {
    const [name = ''] = reference.split(':');
    return facts.declared.includes(name) ? `${name}:ro` : reference;
  };
  const services = Object.entries(config.services).map(([name, service]): [string, ServiceConfig] => [
    name,
    facts.declared.includes(name)
      ? service
      : { ...service, volumes: service.volumes.map(isolate), volumes_from: service.volumes_from.map(protect) },
  ]);
  const volumes = [...emptied].map(toVolumeKey).map((key) => [key, { name: key, driver_opts: {} }] as const);
  return {
    ...config,
    services: Object.fromEntries(services),
    volumes: { ...config.volumes, ...Object.fromEntries(volumes) },
  };
}
