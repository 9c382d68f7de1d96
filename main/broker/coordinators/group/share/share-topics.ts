// Tracks which partitions a share group has state for at the share coordinators: initializing, initialized or being
// deleted. The functions are pure. The data is persisted as ShareGroupStatePartitionMetadata.

import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import type { ShareGroupStatePartitionMetadataValue } from '../../../../wire/protocol/messages/share-group-records.ts';

export type ShareGroupTopicPartitions = {
  readonly name: string;
  readonly partitions: ReadonlySet<number>;
  /**
   * Monotonic time at which this topic's entry was last built or replayed from the log. Used to retry an initialization
   * that takes too long. Not persisted.
   */
  readonly sinceMs: number;
};

export type ShareStatePartitionMetadata = {
  /** The partitions whose share state is being initialized, keyed by topic id. */
  readonly initializing: ReadonlyMap<string, ShareGroupTopicPartitions>;
  readonly initialized: ReadonlyMap<string, ShareGroupTopicPartitions>;
  readonly deleting: ReadonlySet<string>;
};

/** Partition indexes keyed by topic id. */
export type PartitionIndexesByTopic = ReadonlyMap<string, ReadonlySet<number>>;

export const emptyShareStateMetadata: ShareStatePartitionMetadata = {
  initializing: new Map(),
  initialized: new Map(),
  deleting: new Set(),
};
const unknownTopic = '<UNKNOWN>';

export function shareStateMetadataFromRecord(
  value: ShareGroupStatePartitionMetadataValue,
  nowMs: number,
): ShareStatePartitionMetadata {
  const read = (
    stored: ShareGroupStatePartitionMetadataValue['initializedTopics'],
  ): ReadonlyMap<string, ShareGroupTopicPartitions> =>
    new Map(
      stored.map(({ topicId, topicName, partitions }) => [
        topicId,
        { name: topicName, partitions: new Set(partitions), sinceMs: nowMs },
      ]),
    );
  return {
    initializing: read(value.initializingTopics),
    initialized: read(value.initializedTopics),
    deleting: new Set(value.deletingTopics.map(({ topicId }) => topicId)),
  };
}

export function shareStateMetadataRecord(
  groupId: string,
  topics: ShareStatePartitionMetadata,
  image: MetadataImage,
): GroupCoordinatorRecord {
  const stored = (each: ReadonlyMap<string, ShareGroupTopicPartitions>) =>
    [...each].map(([topicId, { name, partitions }]) => ({
      topicId,
      topicName: name,
      partitions: [...partitions].sort((a, b) => a - b),
    }));
  return {
    name: 'ShareGroupStatePartitionMetadata',
    key: { groupId },
    valueVersion: 0,
    value: {
      initializingTopics: stored(topics.initializing),
      initializedTopics: stored(topics.initialized),
      deletingTopics: [...topics.deleting].map((topicId) => ({
        topicId,
        topicName: image.topics.byId.get(topicId)?.name ?? unknownTopic,
      })),
    },
  };
}

/**
 * Returns the subscribed partitions that need their share state initialized. An initialization that has been in
 * progress for `retryIntervalMs` is assumed to have failed, so its partitions are included again.
 */
export function findUninitializedPartitions(
  topics: ShareStatePartitionMetadata,
  subscribedNames: Iterable<string>,
  image: MetadataImage,
  { nowMs, retryIntervalMs }: { readonly nowMs: number; readonly retryIntervalMs: number },
): ReadonlyMap<string, ShareGroupTopicPartitions> {
  const found = new Map<string, ShareGroupTopicPartitions>();
  for (const name of subscribedNames) {
    const topic = image.topics.byName.get(name);
    if (topic === undefined) continue;
    const initialization = topics.initializing.get(topic.id);
    const isRecent = initialization !== undefined && nowMs - initialization.sinceMs < retryIntervalMs;
    const known = new Set([
      ...(topics.initialized.get(topic.id)?.partitions ?? []),
      ...(isRecent ? initialization.partitions : []),
    ]);
    const partitions = new Set([...topic.partitions.keys()].filter((partition) => !known.has(partition)));
    if (partitions.size > 0) found.set(topic.id, { name, partitions, sinceMs: nowMs });
  }
  return found;
}

export function markPartitionsInitializing(
  topics: ShareStatePartitionMetadata,
  added: ReadonlyMap<string, ShareGroupTopicPartitions>,
): ShareStatePartitionMetadata {
  const initializing = mergeTopicPartitions(topics.initializing, added);
  return { ...topics, initializing, deleting: without(topics.deleting, initializing.keys()) };
}

/** Moves the partitions in `done` from `initializing` to `initialized`. */
export function markPartitionsInitialized(
  topics: ShareStatePartitionMetadata,
  done: PartitionIndexesByTopic,
  image: MetadataImage,
  nowMs: number,
): ShareStatePartitionMetadata {
  const added = new Map(
    [...done].map(([topicId, partitions]) => [
      topicId,
      { name: image.topics.byId.get(topicId)?.name ?? unknownTopic, partitions, sinceMs: nowMs },
    ]),
  );
  return {
    ...topics,
    initializing: subtractPartitions(topics.initializing, done),
    initialized: mergeTopicPartitions(topics.initialized, added),
  };
}

/** Removes the `failed` partitions from `initializing`, so that the next heartbeat initializes them again. */
export function clearInitializingPartitions(
  topics: ShareStatePartitionMetadata,
  failed: PartitionIndexesByTopic,
): ShareStatePartitionMetadata {
  return { ...topics, initializing: subtractPartitions(topics.initializing, failed) };
}

export function removeShareTopics(
  topics: ShareStatePartitionMetadata,
  topicIds: ReadonlySet<string>,
): ShareStatePartitionMetadata {
  const keep = <T>(each: ReadonlyMap<string, T>): Map<string, T> =>
    new Map([...each].filter(([topicId]) => !topicIds.has(topicId)));
  return {
    initializing: keep(topics.initializing),
    initialized: keep(topics.initialized),
    deleting: without(topics.deleting, topicIds),
  };
}

export function hasAnyTopic(topics: ShareStatePartitionMetadata, topicIds: ReadonlySet<string>): boolean {
  for (const topicId of topicIds) {
    if (topics.initializing.has(topicId) || topics.initialized.has(topicId) || topics.deleting.has(topicId))
      return true;
  }
  return false;
}

/**
 * Marks all of the group's share state as being deleted, and returns the partitions to delete. Topics whose earlier
 * deletion did not finish are included if they still exist.
 */
export function markShareStateForDeletion(
  topics: ShareStatePartitionMetadata,
  image: MetadataImage,
): { readonly topics: ShareStatePartitionMetadata; readonly partitions: PartitionIndexesByTopic } {
  const partitions = new Map<string, ReadonlySet<number>>();
  for (const [topicId, topic] of mergeTopicPartitions(topics.initialized, topics.initializing)) {
    partitions.set(topicId, topic.partitions);
  }
  for (const topicId of topics.deleting) {
    const topic = image.topics.byId.get(topicId);
    if (topic !== undefined) partitions.set(topicId, new Set(topic.partitions.keys()));
  }
  return { topics: { ...emptyShareStateMetadata, deleting: new Set(partitions.keys()) }, partitions };
}

export function toPartitionIndexesByTopic(
  topics: ReadonlyMap<string, ShareGroupTopicPartitions>,
): PartitionIndexesByTopic {
  return new Map([...topics].map(([topicId, { partitions }]) => [topicId, partitions]));
}

function mergeTopicPartitions(
  a: ReadonlyMap<string, ShareGroupTopicPartitions>,
  b: ReadonlyMap<string, ShareGroupTopicPartitions>,
): ReadonlyMap<string, ShareGroupTopicPartitions> {
  const result = new Map(a);
  for (const [topicId, topic] of b) {
    const partitions = new Set([...(a.get(topicId)?.partitions ?? []), ...topic.partitions]);
    result.set(topicId, { ...topic, partitions });
  }
  return result;
}

function subtractPartitions(
  topics: ReadonlyMap<string, ShareGroupTopicPartitions>,
  toRemove: PartitionIndexesByTopic,
): ReadonlyMap<string, ShareGroupTopicPartitions> {
  const result = new Map<string, ShareGroupTopicPartitions>();
  for (const [topicId, topic] of topics) {
    const removed = toRemove.get(topicId);
    const partitions = removed === undefined ? topic.partitions : without(topic.partitions, removed);
    if (partitions.size > 0) result.set(topicId, { ...topic, partitions });
  }
  return result;
}

function without<T>(set: ReadonlySet<T>, toRemove: Iterable<T>): ReadonlySet<T> {
  const result = new Set(set);
  for (const each of toRemove) result.delete(each);
  return result;
}
