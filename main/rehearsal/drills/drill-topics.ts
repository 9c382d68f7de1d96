// Names of topics in a drill's file and in its cluster. Pure.

import type { ClusterView } from '../../contract/views.ts';
import { schemasTopic } from '../../core/internal-topics.ts';
import type { DrillPlan } from './drill-plan.ts';

/** `prefix` stands before the names of the drill's own topics. */
export function topicNameIn(prefix: string, name: string): string {
  return name === schemasTopic ? name : prefix + name;
}

/** Those that a run shows, by their names in the cluster. */
export function topicsShown(plan: Pick<DrillPlan, 'topics' | 'registrars'>, prefix: string): readonly string[] {
  const own = plan.topics.map(({ name }) => prefix + name);
  return plan.registrars.length === 0 ? own : [...own, schemasTopic];
}

/** Every partition of the drill has a leader and all its replicas in sync. `ids`: of its topics, by their names in the plan. */
export function arePlaced(
  plan: Pick<DrillPlan, 'topics'>,
  prefix: string,
  ids: ReadonlyMap<string, string>,
  { partitions, topics }: Pick<ClusterView, 'partitions' | 'topics'>,
): boolean {
  return plan.topics.every((topic) => {
    const name = prefix + topic.name;
    // The view may still show the one of an earlier run, with its offsets.
    if (topics.find((each) => each.topic === name)?.topicId !== ids.get(topic.name)) return false;
    const mine = partitions.filter((each) => each.topic === name);
    const isWhole = (each: (typeof mine)[number]) =>
      each.leader >= 0 && each.inSyncReplicas.length === topic.replicationFactor && each.highWatermark !== null;
    return mine.length === topic.partitions && mine.every(isWhole);
  });
}
