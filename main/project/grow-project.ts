// Adapts a project to a drill of its services, which needs three brokers and topics that outlive one of them.

import { resilientCount } from '../cluster/supervisor/fleet/replication-plan.ts';
import { replicationDefaults } from '../cluster/supervisor/topology.ts';
import { offsetsTopic, transactionsTopic } from '../core/partitions/internal-topics.ts';
import { nameAddedRack } from '../cluster/supervisor/fleet/grow-cluster.ts';
import type { Project, ProjectTopic } from './project.ts';

const minIsr = 'min.insync.replicas';
const resilientMinIsr = resilientCount - 1;

export const countBrokers = ({ cluster }: Project): number =>
  cluster.brokers ?? cluster.brokerIds?.length ?? resilientCount;

function growTopic({ replicaAssignment, ...topic }: ProjectTopic): ProjectTopic {
  return {
    ...topic,
    ...(replicaAssignment && { partitions: replicaAssignment.length }),
    replicationFactor: resilientCount,
    configs: { ...topic.configs, ...(minIsr in topic.configs && { [minIsr]: String(resilientMinIsr) }) },
  };
}

/** Returns the project with three brokers, three replicas of every partition, and a minimum ISR of 2. */
export function growProject(project: Project): Project {
  const { cluster } = project;
  const count = Math.min(countBrokers(project), resilientCount);
  const brokerIds = cluster.brokerIds?.slice(0, count);
  const racks = cluster.racks?.slice(0, count);
  while (brokerIds && brokerIds.length < resilientCount) brokerIds.push(Math.max(...brokerIds) + 1);
  while (racks && racks.length < resilientCount) racks.push(nameAddedRack(racks));
  const configs = { ...cluster.configs, ...replicationDefaults(resilientCount) };
  return {
    ...project,
    cluster: { ...cluster, brokers: resilientCount, brokerIds, racks, configs },
    topics: project.topics.map(growTopic),
  };
}

/** The broker settings from which a topic gets its number of replicas and its minimum ISR. */
const settingsByTopic = new Map([
  [offsetsTopic, ['offsets.topic.replication.factor', minIsr]],
  [transactionsTopic, ['transaction.state.log.replication.factor', 'transaction.state.log.min.isr']],
]);

/** Returns a sentence for each line of the file that keeps a topic from taking writes while one broker is down. */
export function listWeakLines({ topics, cluster, locate }: Project, name: string): string[] {
  const topic = topics.find((each) => each.name === name);
  const [factorSetting = 'default.replication.factor', minIsrSetting = minIsr] = settingsByTopic.get(name) ?? [];
  const ofTopic = (...path: string[]) => ({ path: ['topics', name, ...path], subject: `${path.at(-1)} of ${name}` });
  const ofCluster = (setting: string) => ({ path: ['cluster', 'configs', setting], subject: setting });
  const advise = ({ path, subject }: ReturnType<typeof ofTopic>, value: string | number): string =>
    locate(path, `set ${subject} to ${value}.`);
  const lines: string[] = [];
  if (topic?.replicaAssignment?.some(({ length }) => length < resilientCount))
    lines.push(advise(ofTopic('replicaAssignment'), 'three brokers for each partition'));
  else if (Number(topic?.replicationFactor ?? cluster.configs[factorSetting]) < resilientCount) {
    const isOwn = topic?.replicationFactor !== undefined;
    lines.push(advise(isOwn ? ofTopic('replicationFactor') : ofCluster(factorSetting), resilientCount));
  }
  const ownMinIsr = topic?.configs[minIsr];
  if (Number(ownMinIsr ?? cluster.configs[minIsrSetting]) > resilientMinIsr)
    lines.push(
      advise(ownMinIsr === undefined ? ofCluster(minIsrSetting) : ofTopic('configs', minIsr), resilientMinIsr),
    );
  return lines;
}
