// OffsetCommit, OffsetFetch, OffsetDelete and offset expiry (KIP-211) for one `__consumer_offsets` partition. Offsets
// are keyed by topic name. The request handlers in `broker/handlers` resolve topic ids to names. For OffsetCommit and
// OffsetDelete, they also check that the topics exist.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { OffsetCommitRequest, OffsetCommitResponse } from '../../../wire/protocol/messages/offset-commit.ts';
import type { OffsetDeleteRequest, OffsetDeleteResponse } from '../../../wire/protocol/messages/offset-delete.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import { ClassicGroup } from './classic-group.ts';
import type { GroupContext } from './group-context.ts';
import {
  type GroupCoordinatorResult,
  type OffsetAndMetadata,
  offsetCommitRecord,
  offsetTombstone,
} from './group-records.ts';
import type { ClassicRebalancer } from './group-rebalance.ts';
import type { Group } from './group-registry.ts';
import { areDifferentTopicIds, type OffsetStoreLayer, type OffsetStore } from './offset-store.ts';
import { ShareGroup } from './share/share-group.ts';

/** The offsets requested for one group in an OffsetFetch, in the same form for all request versions. */
export type GroupOffsetFetchQuery = {
  readonly groupId: string;
  readonly memberId: string | null;
  readonly memberEpoch: number;
  /** The requested topics and partitions, or null to fetch all of the group's offsets. */
  readonly topics:
    | readonly { readonly name: string; readonly topicId: string; readonly partitionIndexes: readonly number[] }[]
    | null;
};

export type OffsetFetchPartitionResult = {
  readonly partitionIndex: number;
  readonly committedOffset: number;
  readonly committedLeaderEpoch: number;
  readonly metadata: string;
  readonly errorCode: number;
};

export type OffsetFetchTopicResult = {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly OffsetFetchPartitionResult[];
};

export type OffsetCommitTopics = OffsetCommitRequest['topics'];

/** The first OffsetCommit version that returns GROUP_ID_NOT_FOUND for a missing group. */
const groupNotFoundVersionMin = 9;
const noRetentionTime = -1;

export class GroupOffsetsHandler {
  readonly #context: GroupContext;
  readonly #rebalance: ClassicRebalancer;
  readonly #store: OffsetStore;

  count(): number {
    return this.#store.count();
  }

  constructor(context: GroupContext, rebalance: ClassicRebalancer, store: OffsetStore) {
    this.#context = context;
    this.#rebalance = rebalance;
    this.#store = store;
  }

  // ── OffsetCommit ──

  commit(
    request: OffsetCommitRequest,
    topics: OffsetCommitTopics,
    apiVersion: number,
  ): GroupCoordinatorResult<Encodable<OffsetCommitResponse>> {
    const { groupId, memberId } = request;
    const group = this.#context.groups.get(groupId);
    if (group === null) {
      // The group does not exist, so reject a commit that has a generation or member epoch. Any other commit is
      // accepted, and replaying its records creates the group.
      if (request.generationIdOrMemberEpoch >= 0) {
        throw new CoordinatorError(
          apiVersion >= groupNotFoundVersionMin ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.ILLEGAL_GENERATION,
        );
      }
    } else if (group instanceof ClassicGroup) {
      validateClassicCommit(group, request);
      const member = group.members.get(memberId);
      const countsAsHeartbeat = group.state === 'Stable' || group.state === 'PreparingRebalance';
      if (member !== undefined && countsAsHeartbeat) this.#rebalance.scheduleSessionTimeout(group, member);
    } else {
      group.validateOffsetCommit(memberId, request.generationIdOrMemberEpoch, apiVersion, topics);
    }
    const nowMs = this.#context.clock.wallMs();
    const { retentionTimeMs } = request;
    const expireTimestampMs = retentionTimeMs === noRetentionTime ? -1 : nowMs + retentionTimeMs;
    const records: GroupCoordinatorRecord[] = [];
    const results = topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata }) => {
        const metadata = committedMetadata ?? '';
        if (metadata.length > this.#context.config.offsetMetadataMaxBytes) {
          return { partitionIndex, errorCode: ErrorCode.OFFSET_METADATA_TOO_LARGE };
        }
        const committed: OffsetAndMetadata = {
          offset: committedOffset,
          leaderEpoch: committedLeaderEpoch,
          metadata,
          commitTimestampMs: nowMs,
          expireTimestampMs,
          topicId,
        };
        records.push(offsetCommitRecord(groupId, name, partitionIndex, committed));
        return { partitionIndex, errorCode: ErrorCode.NONE };
      }),
    }));
    return { records, response: { topics: results } };
  }

  // ── OffsetFetch ──

  /**
   * Returns a group's committed offsets. With `requireStable`, a partition that has an offset in an open transaction
   * gets UNSTABLE_OFFSET_COMMIT.
   */
  fetch(query: GroupOffsetFetchQuery, layer: OffsetStoreLayer, requireStable: boolean): OffsetFetchTopicResult[] {
    const { groupId, memberId, memberEpoch } = query;
    const known = this.#context.groups.get(groupId);
    // A share group has no committed offsets, so it is treated like an unknown group.
    const group = known instanceof ShareGroup ? null : known;
    if (group !== null && !(group instanceof ClassicGroup)) group.validateOffsetFetch(memberId, memberEpoch);
    if (query.topics === null) return group === null ? [] : this.#fetchAll(groupId, layer, requireStable);
    return query.topics.map(({ name, topicId, partitionIndexes }) => {
      const expectedTopicId = topicId === zeroUuid ? this.#idOf(name) : topicId;
      const partitions = partitionIndexes.map((partition) => {
        const found = group === null ? null : this.#store.get(groupId, name, partition, layer);
        // Ignore an offset that was committed for an earlier topic with the same name.
        const isOther = found !== null && areDifferentTopicIds(found.topicId, expectedTopicId);
        return this.#fetchedPartition(groupId, name, partition, isOther ? null : found, requireStable);
      });
      return { name, topicId, partitions };
    });
  }

  /**
   * Returns the topic's current id, or the zero UUID if the topic does not exist.
   *
   * If a topic is deleted while a group's `__consumer_offsets` partition is not loaded, the group's offsets for that
   * topic may remain. OffsetFetch uses the id to hide these offsets when a new topic has the same name. Kafka hides
   * them only if the request specifies a topic id.
   */
  #idOf(topic: string): string {
    return this.#context.image().topics.byName.get(topic)?.id ?? zeroUuid;
  }

  #fetchAll(groupId: string, layer: OffsetStoreLayer, requireStable: boolean): OffsetFetchTopicResult[] {
    const topics = new Map<string, { topicId: string; partitions: OffsetFetchPartitionResult[] }>();
    for (const [name, partition, committed] of this.#store.all(groupId, layer)) {
      if (areDifferentTopicIds(committed.topicId, this.#idOf(name))) continue;
      let topic = topics.get(name);
      if (topic === undefined) {
        topic = { topicId: committed.topicId, partitions: [] };
        topics.set(name, topic);
      }
      topic.partitions.push(this.#fetchedPartition(groupId, name, partition, committed, requireStable));
    }
    return [...topics].map(([name, topic]) => ({ name, ...topic }));
  }

  #fetchedPartition(
    groupId: string,
    topic: string,
    partitionIndex: number,
    committed: OffsetAndMetadata | null,
    requireStable: boolean,
  ): OffsetFetchPartitionResult {
    const isUnstable = requireStable && this.#store.hasPending(groupId, topic, partitionIndex);
    if (committed === null || isUnstable) {
      const errorCode = isUnstable ? ErrorCode.UNSTABLE_OFFSET_COMMIT : ErrorCode.NONE;
      return { partitionIndex, committedOffset: -1, committedLeaderEpoch: -1, metadata: '', errorCode };
    }
    return {
      partitionIndex,
      committedOffset: committed.offset,
      committedLeaderEpoch: committed.leaderEpoch,
      metadata: committed.metadata,
      errorCode: ErrorCode.NONE,
    };
  }

  // ── OffsetDelete ──

  delete(request: OffsetDeleteRequest): GroupCoordinatorResult<Encodable<OffsetDeleteResponse>> {
    const { groupId } = request;
    const group = this.#context.groups.get(groupId);
    if (group === null || group instanceof ShareGroup) throw new CoordinatorError(ErrorCode.GROUP_ID_NOT_FOUND);
    if (group instanceof ClassicGroup && !group.isEmpty && !group.hasConsumers) {
      throw new CoordinatorError(ErrorCode.NON_EMPTY_GROUP);
    }
    const records: GroupCoordinatorRecord[] = [];
    const topics = request.topics.map(({ name, partitions }) => {
      const isSubscribed = group.isSubscribedTo(name);
      const errorCode = isSubscribed ? ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC : ErrorCode.NONE;
      for (const { partitionIndex } of isSubscribed ? [] : partitions) {
        if (this.#has(groupId, name, partitionIndex)) records.push(offsetTombstone(groupId, name, partitionIndex));
      }
      return { name, partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })) };
    });
    return { records, response: { errorCode: ErrorCode.NONE, topics } };
  }

  #has(groupId: string, topic: string, partition: number): boolean {
    return (
      this.#store.get(groupId, topic, partition, 'newest') !== null || this.#store.hasPending(groupId, topic, partition)
    );
  }

  /**
   * Returns tombstones for the group's offsets that `isSelected` accepts (all by default), including offsets in open
   * transactions.
   */
  tombstones(
    groupId: string,
    isSelected: (topic: string, offset: OffsetAndMetadata) => boolean = () => true,
  ): GroupCoordinatorRecord[] {
    const records: GroupCoordinatorRecord[] = [];
    for (const [topic, partition, offset] of this.#store.all(groupId, 'newest')) {
      if (isSelected(topic, offset)) records.push(offsetTombstone(groupId, topic, partition));
    }
    for (const [topic, partition, offset] of this.#store.allPending(groupId)) {
      if (!isSelected(topic, offset) || this.#store.get(groupId, topic, partition, 'newest') !== null) continue;
      records.push(offsetTombstone(groupId, topic, partition));
    }
    return records;
  }

  /**
   * Returns tombstones for the offsets of deleted topics in all groups. Offsets that carry another topic id are kept,
   * because they belong to a different topic with the same name.
   */
  tombstonesOfTopics(topicIdsByName: ReadonlyMap<string, string>): GroupCoordinatorRecord[] {
    const isDeleted = (topic: string, { topicId }: OffsetAndMetadata): boolean =>
      topicIdsByName.has(topic) && (topicId === zeroUuid || topicId === topicIdsByName.get(topic));
    const records: GroupCoordinatorRecord[] = [];
    for (const { groupId } of this.#context.groups.values()) {
      for (const record of this.tombstones(groupId, isDeleted)) records.push(record);
    }
    return records;
  }

  // ── expiry ──

  /**
   * Returns tombstones for the group's expired offsets. `isAllExpired` is true if no offsets are left afterwards and no
   * open transaction has written offsets for the group.
   */
  expiredOffsetTombstones(group: Group): {
    readonly records: GroupCoordinatorRecord[];
    readonly isAllExpired: boolean;
  } {
    const { groupId } = group;
    const records: GroupCoordinatorRecord[] = [];
    const retainedSince = retentionStart(group);
    let isAllExpired = !this.#store.hasOpenTransaction(groupId);
    for (const [topic, partition, committed] of this.#store.all(groupId, 'newest')) {
      const isExpired =
        retainedSince !== null &&
        !group.isSubscribedTo(topic) &&
        this.#isExpired(committed, retainedSince(committed)) &&
        !this.#store.hasPending(groupId, topic, partition);
      if (isExpired) records.push(offsetTombstone(groupId, topic, partition));
      else isAllExpired = false;
    }
    return { records, isAllExpired };
  }

  #isExpired(committed: OffsetAndMetadata, sinceMs: number): boolean {
    const nowMs = this.#context.clock.wallMs();
    if (committed.expireTimestampMs >= 0) return nowMs >= committed.expireTimestampMs;
    return nowMs - sinceMs >= this.#context.config.offsetsRetentionMs;
  }
}

/**
 * Returns a function that gives the start of an offset's retention period. Returns null if the group's offsets cannot
 * expire in its current state.
 */
function retentionStart(group: Group): ((committed: OffsetAndMetadata) => number) | null {
  const sinceCommit = (committed: OffsetAndMetadata): number => committed.commitTimestampMs;
  if (!(group instanceof ClassicGroup)) return sinceCommit;
  if (group.protocolType === null) return sinceCommit;
  if (group.isEmpty) return (committed) => group.stateTimestampMs ?? committed.commitTimestampMs;
  // In a group with members, only the offsets of unsubscribed topics expire. That requires a Stable group whose
  // subscriptions are known.
  return group.hasConsumers && group.subscribedTopics !== null && group.state === 'Stable' ? sinceCommit : null;
}

function validateClassicCommit(group: ClassicGroup, request: OffsetCommitRequest): void {
  const { memberId, groupInstanceId, generationIdOrMemberEpoch: generationId } = request;
  if (group.state === 'Dead') throw new CoordinatorError(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  // A consumer with manually assigned partitions may commit while the group has no members.
  if (generationId < 0 && group.isEmpty) return;
  if (generationId < 0 && memberId === '' && groupInstanceId === null) {
    throw new CoordinatorError(ErrorCode.UNKNOWN_MEMBER_ID);
  }
  group.validateMember(memberId, groupInstanceId);
  if (generationId !== group.generationId) throw new CoordinatorError(ErrorCode.ILLEGAL_GENERATION);
  // Reject commits while the group waits for the leader's assignment, because that assignment may move the member's
  // partitions to another member.
  if (group.state === 'CompletingRebalance') throw new CoordinatorError(ErrorCode.REBALANCE_IN_PROGRESS);
}
