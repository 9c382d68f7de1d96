// Prepares a launch with a project file: claims the cluster, and warns about each setting that cannot be applied to it.
// `resolveSettings` decides the precedence.

import { brokerConfigs } from '../broker/metadata/configs/config-schema.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { resolveSettings, type RequestedSettings } from '../cluster/supervisor/resolve-settings.ts';
import { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { LaunchOptions } from '../cluster/supervisor/launch-options.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import type { Disk } from '../runtime/runtime.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import { checkBrokerConfigs } from '../cluster/supervisor/check-broker-configs.ts';
import {
  canDeleteRecords,
  claimCluster,
  describeWithheldSetting,
  type ProjectClaim,
  type ProjectConsent,
} from './project-ownership.ts';
import type { ProjectReport } from './project-report.ts';
import type { Project } from './project.ts';

export type ClusterOptions = Omit<LaunchOptions, 'brokerScript' | 'socketDirectory' | 'onChange'>;

/** The part of Start clean that runs while the project file is applied. */
export type CleanSeeding = {
  /** These topics are seeded even if a running producer has already written to them again. */
  readonly emptied: ReadonlySet<string>;
  /** Called once the topics have their new partitions. */
  readonly beforeSeeding: () => Promise<void>;
};

/** Options for applying a project file (highwater.yaml) once the brokers are running. */
export type ProjectStartOptions = {
  readonly project: Project;
  /** Absent if the cluster need not remember the project, as for an uploaded file. */
  readonly claim?: ProjectClaim | undefined;
  /** The warnings collected before the brokers started. They are listed first in the project's report. */
  readonly launch?: Pick<ProjectReport, 'warnings'>;
  /** Set by a restart that only continues the seeding, and so must not revert the user's changes to topics. */
  readonly keepsExistingTopics?: boolean;
  readonly clean?: CleanSeeding;
  /** Collects the report's changes, so that the caller also has them after a failure. */
  readonly changes?: string[];
  /** The options that were given beside the file, with which a later start can merge it again. */
  readonly given?: ClusterOptions;
  /**
   * Called once the whole project file has been applied, including the seed records that are generated in the
   * background.
   */
  readonly onComplete?: () => void;
};

/**
 * Returns the options with the project's settings added. `applied` holds the options that an earlier start of the same
 * app has stored. Throws ClusterError if the directory can't be used.
 */
export function mergeProjectOptions<Options extends ClusterOptions>(
  disk: Disk,
  given: Options,
  project: Project,
  consent: ProjectConsent = {},
  applied?: ClusterOptions,
): Options & { readonly project: ProjectStartOptions } {
  const directory = new ClusterDirectory(given.dataDir, disk);
  const stored = directory.readTopology();
  if (stored === null && disk.exists(directory.file('workspace.json'))) {
    const advice = 'change the name in the project file, or specify another directory with --data';
    throw new ClusterError('ANOTHER_KIND', `${given.dataDir} holds a connection to an external cluster`, advice);
  }
  const { cluster, origin } = project;
  const claimed = origin && claimCluster(disk, given.dataDir, origin, consent);
  const file = settingsOfProject(project);
  const sources = { options: given, applied, file, stored };
  const wanted = resolveSettings(sources).requested.configs ?? {};
  const withheld = claimed?.protectsRecords === true ? listDeletingSettings(wanted, given, stored) : [];
  const configs = Object.fromEntries(Object.entries(cluster.configs).filter(([name]) => !withheld.includes(name)));
  const { requested } = resolveSettings({ ...sources, file: { ...file, configs } });
  const options = {
    ...given,
    ...Object.fromEntries(Object.entries(requested).filter(([, value]) => value !== undefined)),
  };
  const launch = {
    warnings: [
      ...(claimed?.warnings ?? []),
      ...withheld.map((name) => project.locate(['cluster', 'configs', name], describeWithheldSetting(name))),
      ...project.warnings,
      ...(stored === null ? [] : describeDifferences(project, requested, applied ?? given, stored)),
    ],
  };
  // A project that could not be applied completely does not become the owner. Otherwise its next start would apply the
  // withheld settings.
  const claim = claimed && {
    owner: withheld.length > 0 ? null : claimed.owner,
    protectsRecords: claimed.protectsRecords,
  };
  return { ...options, project: { project, claim, launch, given } };
}

/** Lists the project's broker settings that could delete records of the stored cluster. */
function listDeletingSettings(
  configs: Readonly<Record<string, string>>,
  given: ClusterOptions,
  stored: Topology | null,
): string[] {
  const currentValueOf = (name: string) => stored?.configs[name] ?? brokerConfigs.get(name)?.default ?? null;
  return Object.entries(configs)
    .filter(
      ([name, value]) => given.configs?.[name] === undefined && canDeleteRecords(name, value, currentValueOf(name)),
    )
    .map(([name]) => name);
}

export function settingsOfProject({ users, cluster }: Project): RequestedSettings {
  const secured = { ...(Object.keys(users).length > 0 ? { users } : {}), ...(cluster.tls === true ? { tls: {} } : {}) };
  return {
    brokers: cluster.brokers,
    brokerIds: cluster.brokerIds,
    racks: cluster.racks,
    controllers: cluster.controllers,
    engine: cluster.engine,
    host: cluster.host,
    profile: cluster.profile,
    quickRejoin: cluster.quickRejoin,
    logDirs: cluster.logDirs,
    schemaRegistry: cluster.schemaRegistry,
    configs: cluster.configs,
    port: cluster.port,
    ports: cluster.ports,
    schemaRegistryPort: cluster.schemaRegistryPort,
    secured: Object.keys(secured).length > 0 ? secured : undefined,
  } satisfies Record<Exclude<keyof Project['cluster'], 'tls'> | 'secured', unknown>;
}

/** Lists the settings in which the stored cluster will still differ from the project after a start. */
export function describeDifferences(
  { cluster, locate }: Project,
  requested: RequestedSettings,
  options: Partial<ClusterOptions>,
  stored: Topology,
): string[] {
  const warnings: string[] = [];
  const warn = (path: YamlPath, message: string) => void warnings.push(locate(path, message));
  const ids = stored.brokers.map(({ id }) => id);
  if (options.brokers === undefined && cluster.brokers !== undefined && cluster.brokers !== ids.length) {
    const message = `the number of brokers stays ${ids.length}, not ${cluster.brokers}`;
    const step = cluster.brokers < ids.length ? `set brokers: ${ids.length} in the file` : 'use "highwater broker add"';
    warn(['cluster', 'brokers'], `${message}; ${step}, or use Wipe everything in the app or another data directory`);
  } else if (cluster.brokerIds?.length === ids.length && cluster.brokerIds.join() !== ids.join()) {
    warn(['cluster', 'brokerIds'], `the broker ids stay ${ids.join(', ')}; use another data directory`);
  }
  const controllers = stored.controllers?.length ?? 0;
  if (options.controllers === undefined && (cluster.controllers ?? controllers) !== controllers) {
    const message = `the number of dedicated controllers stays ${controllers}, not ${cluster.controllers}`;
    warn(['cluster', 'controllers'], `${message}; use another data directory`);
  }
  if (options.logDirs === undefined && cluster.logDirs !== undefined && cluster.logDirs < (stored.logDirs ?? 1)) {
    warn(['cluster', 'logDirs'], `the brokers keep their ${stored.logDirs} log directories, which hold replicas`);
  }
  const warnKept = (key: keyof RequestedSettings, kept: string, reset: string) => {
    const message = `the cluster keeps ${kept}, which the file does not have; to change that, set "${key}: ${reset}"`;
    if (requested[key] === undefined) warn(['cluster', key], message);
  };
  if (stored.profile !== 'laptop') warnKept('profile', `the profile ${stored.profile}`, 'laptop');
  if (stored.brokers.some(({ rack, isObserver }) => rack !== null && isObserver !== true))
    warnKept('racks', 'its racks', '[null]');
  if (stored.localName !== undefined) warnKept('host', `the host ${stored.localName}`, stored.host);
  if (cluster.tls === false && stored.secured?.tls !== undefined) warn(['cluster', 'tls'], 'TLS stays on');
  const extra = (before: object = {}, now: object = {}) => Object.keys(before).filter((name) => !(name in now));
  // Find the stored settings that Kafka does not recognize. They have no effect, so it is harmless if they differ from
  // the project file.
  const ignored = checkBrokerConfigs(stored.configs).filter(({ severity }) => severity === 'warning');
  const kept = extra(stored.configs, { ...cluster.configs, ...requested.configs }).filter(
    (name) => !ignored.some((each) => each.name === name),
  );
  const settings = kept.filter((name) => name !== 'authorizer.class.name');
  if (settings.length < kept.length && stored.configs['authorizer.class.name'] !== '') {
    warn(['acls'], 'the authorizer stays on, although the file has no ACLs');
  }
  if (settings.length > 0) {
    const message = `the brokers keep settings that the file does not have: ${settings.join(', ')}`;
    warn(['cluster', 'configs'], `${message}; to change one, set it in cluster.configs`);
  }
  const users = extra(stored.secured?.users, requested.secured?.users);
  if (users.length > 0)
    warn(
      ['users'],
      `the cluster keeps users that the file does not have: ${users.join(', ')}; delete them on the Users tab`,
    );
  return warnings;
}
