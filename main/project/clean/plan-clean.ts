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

export type PlannedTopic = ExistingTopic & { readonly isListed: boolean; readonly recreation: string | null };

export type CleanPlan = {
  /** The topics that lose their records. */
  readonly topics: readonly PlannedTopic[];
  /** The topics of Kafka Connect. */
  readonly kept: readonly string[];
};

/** `listed` is null if the cluster has no project file. */
export function planClean(existing: readonly ExistingTopic[], listed: readonly FirstTopic[] | null): CleanPlan {
  const kept = findConnectTopics(existing.map(({ name }) => name));
  const topics = existing
    .filter(({ name }) => !isInternalOrSchemasTopic(name) && !kept.includes(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((topic) => {
      const wanted = listed?.find(({ name }) => name === topic.name);
      const recreation = wanted === undefined ? null : findShapeConflict(wanted, topic.assignment);
      return { ...topic, isListed: listed === null || wanted !== undefined, recreation };
    });
  return { topics, kept };
}

/** Returns the difference from the file that adding partitions cannot remove, or null if there is none. */
export function findShapeConflict(
  { replicaAssignment, replicationFactor, partitions = replicaAssignment?.length }: FirstTopic,
  current: ExistingTopic['assignment'],
): string | null {
  if (partitions !== undefined && partitions < current.length)
    return `it has ${plural(current.length, 'partition')} instead of ${partitions}`;
  if (replicaAssignment !== undefined && current.some((ids, index) => ids.join() !== replicaAssignment[index]?.join()))
    return 'its replicas are on other brokers than the file says';
  const factor = current[0]?.length;
  if (replicationFactor === undefined || replicationFactor === factor) return null;
  return `its replication factor is ${factor} instead of ${replicationFactor}`;
}
