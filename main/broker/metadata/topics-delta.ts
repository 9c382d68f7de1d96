// The changes to topics and partitions between two images, and their effect on one broker's replicas.

import type { TopicId } from '../../core/ids.ts';
import { assert, assertDefined } from '../../core/assert.ts';
import type {
  PartitionChangeRecord,
  PartitionRecord,
  TopicRecord,
} from '../../wire/protocol/messages/metadata-records.ts';
import {
  applyPartitionChangeRecord,
  newTopicImage,
  partitionFromRecord,
  type PartitionRegistration,
  type TopicImage,
  type TopicsImage,
} from './topics-image.ts';

/** One topic that is new or changed. */
export type TopicChange = {
  readonly topic: TopicImage;
  /** The topic in the previous image, or null if it is new. */
  readonly before: TopicImage | null;
  /** The current state of the new and changed partitions. */
  readonly partitions: ReadonlyMap<number, PartitionRegistration>;
};

export type LocalPartitionChange = {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: number;
  readonly registration: PartitionRegistration;
  /** The partition's previous state, or null if this broker had no replica of the partition. */
  readonly before: PartitionRegistration | null;
};

export type RemovedPartition = { readonly topic: string; readonly topicId: TopicId; readonly partition: number };

/** The partitions that one broker must lead, follow or remove after a delta. */
export type LocalReplicaChanges = {
  /** The changed partitions that this broker now leads. */
  readonly leading: readonly LocalPartitionChange[];
  /** The changed partitions that this broker hosts but does not lead. */
  readonly following: readonly LocalPartitionChange[];
  readonly removed: readonly RemovedPartition[];
};

type MutableTopicChange = {
  topic: TopicImage;
  readonly before: TopicImage | null;
  readonly partitions: Map<number, PartitionRegistration>;
  /**
   * The same map as `topic.partitions`, typed as writable for use during replay. It becomes part of the immutable
   * image, so it must not change after `apply`.
   */
  readonly all: Map<number, PartitionRegistration>;
};

export class TopicsDelta {
  readonly before: TopicsImage;
  readonly #changes = new Map<string, MutableTopicChange>();
  readonly #deleted = new Map<string, TopicImage>();
  /** Caches the result of `localChanges`, which several publishers call. Reset by every change. */
  #local: { readonly brokerId: number; readonly changes: LocalReplicaChanges } | null = null;

  constructor(before: TopicsImage) {
    this.before = before;
  }

  /** New and changed topics by id. */
  get changes(): ReadonlyMap<string, TopicChange> {
    return this.#changes;
  }

  /** The topics of the previous image that were deleted, by id. */
  get deleted(): ReadonlyMap<string, TopicImage> {
    return this.#deleted;
  }

  /** Looks up a topic, including the changes replayed so far. */
  topicByName(name: string): TopicImage | null {
    for (const change of this.#changes.values()) {
      if (change.topic.name === name) return change.topic;
    }
    const known = this.before.byName.get(name);
    return known === undefined || this.#deleted.has(known.id) ? null : known;
  }

  replayTopic(record: TopicRecord): void {
    this.#open(newTopicImage(record.name, record.topicId), null);
  }

  /** Adds a topic with all its partitions, as if their records had been replayed. */
  addTopic(topic: TopicImage): void {
    const { partitions, all } = this.#open(topic, null);
    for (const [index, registration] of all) partitions.set(index, registration);
  }

  replayPartition(record: PartitionRecord): void {
    this.#set(record.topicId, record.partitionId, partitionFromRecord(record));
  }

  replayPartitionChange(record: PartitionChangeRecord): void {
    const change = this.#changeOf(record.topicId);
    const before = change.all.get(record.partitionId);
    const description = `partition ${record.partitionId} of topic ${record.topicId}`;
    this.#set(
      record.topicId,
      record.partitionId,
      applyPartitionChangeRecord(assertDefined(before, description), record),
    );
  }

  /** Removes the topic and returns its name. */
  replayRemoveTopic(topicId: string): string {
    const change = this.#changes.get(topicId);
    const before = change === undefined ? (this.before.byId.get(topicId) ?? null) : change.before;
    const topic = assertDefined(change?.topic ?? before, `topic ${topicId}`);
    this.#local = null;
    this.#changes.delete(topicId);
    if (before !== null) this.#deleted.set(topicId, before);
    return topic.name;
  }

  /** Clears the eligible leader replicas of all partitions of a topic, or of all topics if the name is empty. */
  replayClearElr(topicName: string): void {
    const topics = topicName === '' ? this.#allTopics() : [this.topicByName(topicName)];
    for (const topic of topics) {
      if (topic === null) continue;
      for (const [index, partition] of topic.partitions) {
        if (partition.eligibleLeaderReplicas.length + partition.lastKnownEligibleLeaders.length === 0) continue;
        const partitionEpoch = partition.partitionEpoch + 1;
        const cleared = { eligibleLeaderReplicas: [], lastKnownEligibleLeaders: [], partitionEpoch };
        this.#set(topic.id, index, { ...partition, ...cleared });
      }
    }
  }

  /** Marks the topics that are missing from the snapshot as deleted. */
  finishSnapshot(): void {
    this.#local = null;
    for (const topic of this.before.byId.values()) {
      if (!this.#changes.has(topic.id)) this.#deleted.set(topic.id, topic);
    }
  }

  /** Like `replayTopic`, but for a snapshot, whose topics may already exist in the previous image. */
  replaySnapshotTopic(record: TopicRecord): void {
    this.#open(newTopicImage(record.name, record.topicId), this.before.byId.get(record.topicId) ?? null);
  }

  apply(): TopicsImage {
    if (this.#changes.size === 0 && this.#deleted.size === 0) return this.before;
    const byId = new Map(this.before.byId);
    const byName = new Map(this.before.byName);
    for (const topic of this.#deleted.values()) {
      byId.delete(topic.id);
      byName.delete(topic.name);
    }
    for (const { topic } of this.#changes.values()) {
      byId.set(topic.id, topic);
      byName.set(topic.name, topic);
    }
    return { byId, byName };
  }

  localChanges(brokerId: number): LocalReplicaChanges {
    if (this.#local?.brokerId !== brokerId) this.#local = { brokerId, changes: this.#findLocal(brokerId) };
    return this.#local.changes;
  }

  #findLocal(brokerId: number): LocalReplicaChanges {
    const leading: LocalPartitionChange[] = [];
    const following: LocalPartitionChange[] = [];
    const removed: RemovedPartition[] = [];
    for (const { id, name, partitions } of this.#deleted.values()) {
      for (const [partition, registration] of partitions) {
        if (registration.replicas.includes(brokerId)) removed.push({ topic: name, topicId: id, partition });
      }
    }
    for (const { topic, before, partitions } of this.#changes.values()) {
      const { name, id: topicId } = topic;
      for (const [partition, registration] of partitions) {
        const previous = before?.partitions.get(partition) ?? null;
        const wasLocal = previous?.replicas.includes(brokerId) ?? false;
        if (!registration.replicas.includes(brokerId)) {
          if (wasLocal) removed.push({ topic: name, topicId, partition });
          continue;
        }
        const local = { topic: name, topicId, partition, registration, before: wasLocal ? previous : null };
        if (registration.leader === brokerId) leading.push(local);
        else following.push(local);
      }
    }
    return { leading, following, removed };
  }

  *#allTopics(): Generator<TopicImage> {
    for (const topic of this.before.byId.values()) {
      if (!this.#deleted.has(topic.id) && !this.#changes.has(topic.id)) yield topic;
    }
    for (const change of [...this.#changes.values()]) yield change.topic;
  }

  #open(topic: TopicImage, before: TopicImage | null): MutableTopicChange {
    this.#local = null;
    const all = new Map(topic.partitions);
    const change = { topic: { ...topic, partitions: all }, before, partitions: new Map(), all };
    this.#changes.set(topic.id, change);
    this.#deleted.delete(topic.id);
    return change;
  }

  #changeOf(topicId: string): MutableTopicChange {
    const known = this.#changes.get(topicId);
    if (known !== undefined) return known;
    assert(!this.#deleted.has(topicId), `topic ${topicId} was already deleted`);
    const topic = assertDefined(this.before.byId.get(topicId), `topic ${topicId}`);
    return this.#open(topic, topic);
  }

  #set(topicId: string, index: number, registration: PartitionRegistration): void {
    const change = this.#changeOf(topicId);
    this.#local = null;
    change.all.set(index, registration);
    change.partitions.set(index, registration);
  }
}
