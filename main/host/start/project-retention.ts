// Keeps a changed project file from deleting records. The file may have come with a pull, so the user who starts the
// cluster need not know that it shortens a retention or changes a cleanup policy.

import { configResourceType } from '../../cluster/admin/config-views.ts';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { ClusterOptions, ProjectStartOptions } from '../../project/project-launch.ts';
import { canDeleteRecords } from '../../project/project-ownership.ts';
import type { Project } from '../../project/project.ts';
import type { Disk } from '../../runtime/runtime.ts';
import type { YamlPath } from '../../serde/yaml/yaml-documents.ts';
import { describeRetentionCut, isRetentionSetting, listRetentionCuts } from './retention-plan.ts';
import { hasRecords } from './start-plan.ts';
import { readStoredMetadata, type StoredMetadata } from './stored-metadata.ts';

type Configs = Readonly<Record<string, string>>;

export type RetentionHold = {
  /** Describes the changes that can delete records, one per line. */
  readonly question: string;
  /** The project with the cluster's current values in place of those settings, and a warning for each. */
  readonly project: Project;
};

/** Returns null if the project file deletes no records. `consent` is the advice on how to apply the held settings. */
export function holdRetentionCuts(
  disk: Disk,
  options: ClusterOptions & { readonly project: ProjectStartOptions },
  consent: string,
): RetentionHold | null {
  const { project, claim, given } = options.project;
  const directory = new ClusterDirectory(options.dataDir, disk);
  const stored = directory.readTopology();
  // The claim already withholds such settings from a cluster that may belong to another project.
  if (stored === null || !directory.hasData || claim?.protectsRecords === true) return null;
  let cached: StoredMetadata | undefined;
  const metadata = () => (cached ??= readStoredMetadata(disk, directory, stored.configs['metadata.log.dir']));
  // An option is the user's own choice, so it counts as already applied.
  const before = { ...stored, configs: { ...stored.configs, ...given?.configs } };
  const after = { ...stored, configs: { ...stored.configs, ...options.configs } };
  const listCuts = (topics: Project['topics']) =>
    listRetentionCuts({ before, after, topics, metadata }).filter(({ topic }) => hasRecords(disk, directory, topic));
  // The brokers apply their own settings before a topic gets those of the file, so each step must be safe.
  const [brokerCuts, allCuts] = [listCuts([]), listCuts(project.topics)];
  const cuts = [...allCuts, ...brokerCuts];
  if (cuts.length === 0) return null;

  const warnings = [...project.warnings];
  const hold = (wanted: Configs, current: ReadonlyMap<string, string>, path: YamlPath, owner: string): Configs => {
    const entries = Object.entries(wanted).flatMap(([name, value]): [string, string][] => {
      const kept = current.get(name);
      if (!isRetentionSetting(name) || !canDeleteRecords(name, value, kept ?? null)) return [[name, value]];
      const text = `${name}=${value} is not applied to ${owner}, because it could delete records; to apply it, ${consent}`;
      warnings.push(project.locate([...path, 'configs', name], text));
      return kept === undefined ? [] : [[name, kept]];
    });
    return Object.fromEntries(entries);
  };
  const configs =
    brokerCuts.length === 0
      ? project.cluster.configs
      : hold(project.cluster.configs, new Map(Object.entries(before.configs)), ['cluster'], 'the brokers');
  const topics = project.topics.map((topic) => {
    if (!cuts.some((cut) => cut.topic === topic.name)) return topic;
    const overrides = metadata().configsOf(configResourceType.topic, topic.name);
    return { ...topic, configs: hold(topic.configs, overrides, ['topics', topic.name], topic.name) };
  });
  return {
    question: [...new Set(cuts.map(describeRetentionCut))].join('\n'),
    project: { ...project, cluster: { ...project.cluster, configs }, topics, warnings },
  };
}
