// Decides what Start clean does with each topic. The module does no I/O.

import { findConnectTopics } from '../../core/partitions/connect-topics.ts';
import { isInternalOrSchemasTopic } from '../../core/partitions/internal-topics.ts';
import { plural } from '../../core/text/format.ts';
import type { FirstTopic } from '../../cluster/topics/first-topic.ts';

export type ExistingTopic = {
  readonly name: string;
  readonly topicId: string;
  /** The replicas of each partition. */
  readonly assignment: readonly (readonly number[])[];
};

export type PlannedTopic = ExistingTopic & {
  readonly isListed: boolean;
  /** The reason why only a new topic can have the file's shape. A new topic can break its running clients. */
  readonly recreation: string | null;
  /** The replicas that each partition gets after it has been emptied, or null if they stay. */
  readonly reassignment: ExistingTopic['assignment'] | null;
};

export type PlannedBroker = { readonly id: number; readonly rack: string | null };

export type CleanPlan = {
  /** The topics that lose their records. */
  readonly topics: readonly PlannedTopic[];
  /** The topics of Kafka Connect. */
  readonly kept: readonly string[];
};

/** `listed` is null if the cluster has no project file. `brokers` are those that can take a replica now. */
export function planClean(
  existing: readonly ExistingTopic[],
  listed: readonly FirstTopic[] | null,
  brokers: readonly PlannedBroker[],
): CleanPlan {
  const kept = findConnectTopics(existing.map(({ name }) => name));
  const topics = existing
    .filter(({ name }) => !isInternalOrSchemasTopic(name) && !kept.includes(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((topic) => {
      const wanted = listed?.find(({ name }) => name === topic.name);
      const count = topic.assignment.length;
      const partitions = wanted?.partitions ?? wanted?.replicaAssignment?.length ?? count;
      const recreation = partitions < count ? `it has ${plural(count, 'partition')} instead of ${partitions}` : null;
      const reassignment = wanted && recreation === null ? planReplicas(wanted, topic.assignment, brokers) : null;
      return { ...topic, isListed: listed === null || wanted !== undefined, recreation, reassignment };
    });
  return { topics, kept };
}

function planReplicas(
  { replicaAssignment, replicationFactor }: FirstTopic,
  current: ExistingTopic['assignment'],
  brokers: readonly PlannedBroker[],
): PlannedTopic['reassignment'] {
  const planned = current.map((ids, partition) => {
    const factor = replicationFactor ?? ids.length;
    return replicaAssignment?.[partition] ?? (factor === ids.length ? ids : resizeReplicas(ids, factor, brokers));
  });
  return planned.every((ids, partition) => ids.join() === current[partition]?.join()) ? null : planned;
}

/** Keeps the first available replicas, and adds the brokers that follow the leader, in other racks if possible. */
function resizeReplicas(current: readonly number[], factor: number, brokers: readonly PlannedBroker[]): number[] {
  const chosen = current.flatMap((id) => brokers.find((each) => each.id === id) ?? []).slice(0, factor);
  const first = brokers.findIndex(({ id }) => id === current[0]) + 1;
  const ring = [...brokers.slice(first), ...brokers.slice(0, first)];
  while (chosen.length < Math.min(factor, brokers.length)) {
    const free = ring.filter((each) => !chosen.includes(each));
    const inOtherRacks = free.filter(({ rack }) => !chosen.some((each) => each.rack === rack));
    chosen.push(...[...inOtherRacks, ...free].slice(0, 1));
  }
  return chosen.map(({ id }) => id);
}
