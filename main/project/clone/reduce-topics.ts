// Selects a representative sample of topics when a cluster is too large to clone. The module does no I/O.
//
// A "risk" is a distinct way in which a partition can fail, such as "goes offline when broker 2 stops, with these
// durability settings". The sample keeps at least one partition for every risk.

import type { PlannedCloneTopic } from '../../contract/clone-views.ts';
import type { ClusterShapeTopic } from '../../contract/cluster-shape.ts';
import type { CloneDifferenceCollector } from './clone-difference-collector.ts';

export type TopicWithAssignment = {
  readonly source: ClusterShapeTopic;
  readonly replicaAssignment: PlannedCloneTopic['replicaAssignment'];
};

type Racks = ReadonlyMap<number, string | null>;

export function countReplicas(topics: readonly Pick<PlannedCloneTopic, 'replicaAssignment'>[]): number {
  return topics.reduce((sum, { replicaAssignment }) => sum + replicaAssignment.flat().length, 0);
}

function risksOf(topic: ClusterShapeTopic, replicas: readonly number[], racks: Racks): string[] {
  const minimum = Math.min(topic.minInSyncReplicas ?? 1, replicas.length);
  const policy = topic.effectiveSettings?.['cleanup.policy'];
  const kind = [replicas.length, topic.minInSyncReplicas, topic.allowsUncleanElection, policy].join(' ');
  const byRack = [...Map.groupBy(replicas, (id) => racks.get(id) ?? null)].filter(([rack]) => rack !== null);
  const losses = [
    ...replicas.map((id) => ({ lost: `broker ${id}`, left: replicas.length - 1 })),
    ...byRack.map(([rack, members]) => ({ lost: `rack ${rack}`, left: replicas.length - members.length })),
  ];
  const harms = losses.filter(({ left }) => left < minimum);
  return [kind, ...harms.map(({ lost, left }) => `${kind}, ${lost}, ${left === 0 ? 'offline' : 'no writes'}`)];
}

/**
 * Shrinks a cluster that is too large to clone, by omitting topics and trailing partitions. At least one example of
 * each kind of failure is kept, such as a partition that goes offline when broker 2 stops. Keeping these examples takes
 * priority over `replicasMax`.
 */
export function selectRepresentativeTopics(
  topics: readonly TopicWithAssignment[],
  racks: Racks,
  replicasMax: number,
  notes: CloneDifferenceCollector,
): readonly TopicWithAssignment[] {
  const represented = new Set<string>();
  const shortened = new Map<TopicWithAssignment, TopicWithAssignment>();
  for (const topic of topics.toSorted((a, b) => a.replicaAssignment.length - b.replicaAssignment.length)) {
    let needed = 0;
    for (const [partition, replicas] of topic.replicaAssignment.entries()) {
      const before = represented.size;
      for (const risk of risksOf(topic.source, replicas, racks)) represented.add(risk);
      if (represented.size > before) needed = partition + 1;
    }
    if (needed > 0) shortened.set(topic, { ...topic, replicaAssignment: topic.replicaAssignment.slice(0, needed) });
  }
  let remainingReplicaBudget = replicasMax - countReplicas([...shortened.values()]);
  for (const [fullTopic, part] of shortened) {
    const missing = countReplicas([fullTopic]) - countReplicas([part]);
    if (missing === 0 || missing <= remainingReplicaBudget) {
      remainingReplicaBudget -= missing;
      shortened.set(fullTopic, fullTopic);
    } else {
      const counts = `${part.replicaAssignment.length} of ${fullTopic.replicaAssignment.length} kept`;
      notes.add('left-out', 'Partitions that fail in the same way as ones that were kept', [
        `${fullTopic.source.name} (${counts})`,
      ]);
    }
  }
  const leftOut = topics.filter((topic) => !shortened.has(topic)).map(({ source }) => source.name);
  const text = 'Topics that fail in the same way as ones that were kept (the cluster is too large for one machine)';
  notes.addFor('left-out', text, leftOut);
  return topics.flatMap((topic) => shortened.get(topic) ?? []);
}
