// Tracks, in `__consumer_offsets`, which of a share group's partitions have share state (KIP-932). share-groups.ts
// updates this list before and after it calls the share coordinators.

import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import { unknownTopicError } from '../../../metadata/unknown-topic.ts';
import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import type { AlterShareGroupOffsetsRequest } from '../../../../wire/protocol/messages/alter-share-group-offsets.ts';
import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';
import type { GroupContext } from '../group-context.ts';
import type { GroupCoordinatorResult } from '../group-records.ts';
import { ShareGroup } from './share-group.ts';
import {
  markShareStateForDeletion,
  hasAnyTopic,
  type PartitionIndexesByTopic,
  type ShareGroupTopicPartitions,
  type ShareStatePartitionMetadata,
  shareStateMetadataRecord,
  markPartitionsInitialized,
  markPartitionsInitializing,
  clearInitializingPartitions,
  removeShareTopics,
} from './share-topics.ts';

/**
 * A pending AlterShareGroupOffsets: the new start offsets by topic id and partition, and the state epoch to send to the
 * share coordinator.
 */
export type PendingOffsetAlteration = {
  readonly stateEpoch: number;
  readonly offsets: ReadonlyMap<string, ReadonlyMap<number, number>>;
};

/**
 * A pending DeleteShareGroupOffsets: the partitions whose share state must be deleted, and the requested topics that do
 * not exist or have no state.
 */
export type PendingShareStateDeletion = {
  readonly partitions: PartitionIndexesByTopic;
  readonly unknownTopics: readonly TopicWithoutShareState[];
};
export type TopicWithoutShareState = { readonly topicName: string; readonly errorMessage: string };

const nonEmptyMessage = 'The group is not empty.';

export class ShareStateOperations {
  readonly #context: GroupContext;

  constructor(context: GroupContext) {
    this.#context = context;
  }

  completeInitialization(groupId: string, done: PartitionIndexesByTopic): GroupCoordinatorResult<null> {
    const group = this.#find(groupId);
    if (group === null || done.size === 0) return { records: [], response: null };
    const topics = markPartitionsInitialized(group.topics, done, this.#image, this.#context.clock.monotonicMs());
    return { records: [this.#record(groupId, topics)], response: null };
  }

  abortInitialization(groupId: string, failed: PartitionIndexesByTopic): GroupCoordinatorResult<null> {
    const group = this.#find(groupId);
    if (group === null || group.topics.initializing.size === 0) return { records: [], response: null };
    return { records: [this.#record(groupId, clearInitializingPartitions(group.topics, failed))], response: null };
  }

  beginAlteration(
    groupId: string,
    topics: AlterShareGroupOffsetsRequest['topics'],
  ): GroupCoordinatorResult<PendingOffsetAlteration> {
    const known = this.#context.groups.get(groupId);
    const group = known === null ? new ShareGroup(groupId) : this.#requireShareGroup(groupId);
    requireEmptyGroup(group);
    const nowMs = this.#context.clock.monotonicMs();
    const initializing = new Map<string, ShareGroupTopicPartitions>();
    const offsets = new Map<string, ReadonlyMap<number, number>>();
    for (const { topicName: name, partitions } of topics) {
      const topic = this.#image.topics.byName.get(name);
      if (topic === undefined) continue;
      const existing = partitions.filter(({ partitionIndex }) => topic.partitions.has(partitionIndex));
      const byPartition = new Map(existing.map(({ partitionIndex, startOffset }) => [partitionIndex, startOffset]));
      if (byPartition.size === 0) continue;
      initializing.set(topic.id, { name, partitions: new Set(byPartition.keys()), sinceMs: nowMs });
      offsets.set(topic.id, byPartition);
    }
    const response = { stateEpoch: group.epoch, offsets };
    if (initializing.size === 0) return { records: [], response };
    return { records: [this.#record(groupId, markPartitionsInitializing(group.topics, initializing))], response };
  }

  beginDeletion(groupId: string, topicNames: readonly string[]): GroupCoordinatorResult<PendingShareStateDeletion> {
    const group = this.#requireShareGroup(groupId);
    requireEmptyGroup(group);
    const { topics } = group;
    const partitions = new Map<string, ReadonlySet<number>>();
    const unknownTopics: TopicWithoutShareState[] = [];
    for (const topicName of topicNames) {
      const topic = this.#image.topics.byName.get(topicName);
      const initialized = topic === undefined ? undefined : topics.initialized.get(topic.id);
      if (topic === undefined) unknownTopics.push({ topicName, errorMessage: unknownTopicError.errorMessage });
      else if (initialized !== undefined) partitions.set(topic.id, initialized.partitions);
      else if (topics.deleting.has(topic.id)) partitions.set(topic.id, new Set(topic.partitions.keys()));
      else unknownTopics.push({ topicName, errorMessage: 'There is no offset information to delete.' });
    }
    const response = { partitions, unknownTopics };
    if (partitions.size === 0) return { records: [], response };
    const initialized = new Map([...topics.initialized].filter(([topicId]) => !partitions.has(topicId)));
    const deleting = new Set([...topics.deleting, ...partitions.keys()]);
    return { records: [this.#record(groupId, { ...topics, initialized, deleting })], response };
  }

  completeDeletion(groupId: string, topicIds: ReadonlySet<string>): GroupCoordinatorResult<null> {
    const group = this.#find(groupId);
    if (group === null) return { records: [], response: null };
    const deleting = new Set([...group.topics.deleting].filter((topicId) => !topicIds.has(topicId)));
    return { records: [this.#record(groupId, { ...group.topics, deleting })], response: null };
  }

  /**
   * Marks all of a share group's state for deletion, and returns the affected partitions as the response. The response
   * is null if there is nothing to delete. Throws NON_EMPTY_GROUP if the group has members.
   */
  beginGroupDeletion(groupId: string): GroupCoordinatorResult<PartitionIndexesByTopic | null> {
    const group = this.#find(groupId);
    if (group === null) return { records: [], response: null };
    requireEmptyGroup(group);
    const { topics, partitions } = markShareStateForDeletion(group.topics, this.#image);
    if (partitions.size === 0) return { records: [], response: null };
    return { records: [this.#record(groupId, topics)], response: partitions };
  }

  /**
   * Returns the records that remove deleted topics from all share groups. The share coordinators delete their own state
   * for those topics.
   */
  topicRemovalRecords(topicIds: ReadonlySet<string>): GroupCoordinatorRecord[] {
    const records: GroupCoordinatorRecord[] = [];
    for (const group of this.#context.groups.values()) {
      if (!(group instanceof ShareGroup) || !hasAnyTopic(group.topics, topicIds)) continue;
      records.push(this.#record(group.groupId, removeShareTopics(group.topics, topicIds)));
    }
    return records;
  }

  get #image(): MetadataImage {
    return this.#context.image();
  }

  #record(groupId: string, topics: ShareStatePartitionMetadata): GroupCoordinatorRecord {
    return shareStateMetadataRecord(groupId, topics, this.#image);
  }

  #find(groupId: string): ShareGroup | null {
    const group = this.#context.groups.get(groupId);
    return group instanceof ShareGroup ? group : null;
  }

  #requireShareGroup(groupId: string): ShareGroup {
    const group = this.#context.groups.get(groupId);
    if (group instanceof ShareGroup) return group;
    const message = group === null ? `Group ${groupId} not found.` : `Group ${groupId} is not a share group.`;
    throw new CoordinatorError(ErrorCode.GROUP_ID_NOT_FOUND, message);
  }
}

function requireEmptyGroup(group: ShareGroup): void {
  if (!group.isEmpty) throw new CoordinatorError(ErrorCode.NON_EMPTY_GROUP, nonEmptyMessage);
}
