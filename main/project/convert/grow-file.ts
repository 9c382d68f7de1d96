// Gives a converted project file three brokers and three replicas of every topic, so that it can lose a broker.

import { nameAddedRack } from '../../cluster/supervisor/fleet/grow-cluster.ts';
import { resilientCount } from '../../cluster/supervisor/fleet/replication-plan.ts';
import { replicationDefaults } from '../../cluster/supervisor/topology.ts';
import type { ProjectFile, ProjectFileCluster, ProjectFileTopic } from '../project-file.ts';

const replicationSettings = Object.keys(replicationDefaults(resilientCount));

/** Highwater's defaults for three brokers apply in place of the removed settings. */
function omitReplicationSettings(configs: ProjectFileTopic['configs']): ProjectFileTopic['configs'] {
  const kept = Object.entries(configs ?? {}).filter(([name]) => !replicationSettings.includes(name));
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}

function extend<Item>(items: readonly Item[] | undefined, next: (items: Item[]) => Item): Item[] | undefined {
  const extended = items && [...items];
  while (extended && extended.length < resilientCount) extended.push(next(extended));
  return extended;
}

function growCluster(cluster: ProjectFileCluster): ProjectFileCluster {
  const nextPort = (ports: readonly number[]): number => {
    const port = Math.max(...ports) + 1;
    return port === cluster.schemaRegistryPort ? port + 1 : port;
  };
  const { port, brokers = 1 } = cluster;
  const given = port === undefined ? cluster.ports : Array.from({ length: brokers }, (_, index) => port + index);
  const ports = extend(given, nextPort);
  const areConsecutive = ports?.every((each, index) => each - index === port) ?? true;
  return {
    ...cluster,
    brokers: resilientCount,
    brokerIds: extend(cluster.brokerIds, (ids) => Math.max(...ids) + 1),
    racks: extend(cluster.racks, (racks) => nameAddedRack(racks.map((rack) => (rack === null ? null : String(rack))))),
    ...(!areConsecutive && { port: undefined, ports }),
    configs: omitReplicationSettings(cluster.configs),
  };
}

export function growProjectFile(file: ProjectFile): ProjectFile {
  const topics = Object.entries(file.topics ?? {}).map(([name, topic]) => {
    const configs = omitReplicationSettings(topic?.configs);
    return [name, { ...topic, replicationFactor: resilientCount, configs }] as const;
  });
  return {
    ...file,
    cluster: growCluster(file.cluster ?? {}),
    topics: topics.length === 0 ? undefined : Object.fromEntries(topics),
  };
}
