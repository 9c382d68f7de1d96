// The state of a share group (KIP-932), built from its records. Applying a record returns an undo function, used if the
// record cannot be appended. Heartbeats are handled in share-heartbeat.ts. A group is Empty without members, and
// otherwise Stable.

import type { EventId } from '../../../../core/journal.ts';
import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';
import { emptyTargetAssignment, type PartitionsByTopicId } from '../consumer-group-member.ts';
import type { UndoCallback } from '../consumer-group.ts';
import {
  newShareGroupMember,
  type ShareGroupMember,
  applyShareAssignmentRecord,
  applyShareMemberMetadataRecord,
} from './share-group-member.ts';
import { shareGroupTombstones } from './share-group-records.ts';
import {
  emptyShareStateMetadata,
  type ShareStatePartitionMetadata,
  shareStateMetadataFromRecord,
} from './share-topics.ts';

export type ShareGroupState = 'Empty' | 'Stable';

export type ShareGroupRecord = Extract<GroupCoordinatorRecord, { name: `ShareGroup${string}` }>;

/** As in Kafka, a new group starts at epoch 1, so its first member moves it to epoch 2. */
const firstEpoch = 1;

export class ShareGroup {
  readonly type = 'share';
  readonly protocolType = 'share';
  readonly groupId: string;
  epoch = firstEpoch;
  metadataHash = 0n;
  /** The group epoch that the target assignment was computed for. */
  assignmentEpoch = firstEpoch;
  assignmentTimestampMs = 0;
  topics: ShareStatePartitionMetadata = emptyShareStateMetadata;
  /** When to next check the subscribed topics for changes; 0 means at the next heartbeat. Not persisted. */
  metadataRefreshAtMs = 0;
  /** The id of the latest event logged for this group. The group's next event names that event as its cause. */
  lastEvent: EventId | null = null;
  readonly #members = new Map<string, ShareGroupMember>();
  readonly #targets = new Map<string, PartitionsByTopicId>();

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  // ── queries ──

  get members(): ReadonlyMap<string, ShareGroupMember> {
    return this.#members;
  }

  get targets(): ReadonlyMap<string, PartitionsByTopicId> {
    return this.#targets;
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  get state(): ShareGroupState {
    return this.isEmpty ? 'Empty' : 'Stable';
  }

  /** Returns the member, or throws UNKNOWN_MEMBER_ID. */
  member(memberId: string): ShareGroupMember {
    const member = this.#members.get(memberId);
    if (member !== undefined) return member;
    throw new CoordinatorError(
      ErrorCode.UNKNOWN_MEMBER_ID,
      `Member ${memberId} is not a member of group ${this.groupId}.`,
    );
  }

  targetOf(memberId: string): PartitionsByTopicId {
    return this.#targets.get(memberId) ?? emptyTargetAssignment;
  }

  isSubscribedTo(topic: string): boolean {
    for (const member of this.#members.values()) if (member.subscribedTopicNames.includes(topic)) return true;
    return false;
  }

  // ── offsets: share groups reject OffsetCommit, because the share coordinator stores their progress ──

  validateOffsetCommit(): never {
    throw new CoordinatorError(ErrorCode.GROUP_ID_NOT_FOUND, `Group ${this.groupId} is not a consumer group.`);
  }

  tombstones(): GroupCoordinatorRecord[] {
    return shareGroupTombstones(this.groupId, [...this.#members.keys()]);
  }

  // ── mutations ──

  /**
   * Applies a record and returns its undo function. The group's own tombstone is handled by the caller, which removes
   * the whole group.
   */
  apply(record: ShareGroupRecord, nowMs: number): UndoCallback {
    switch (record.name) {
      case 'ShareGroupMetadata': {
        const { epoch, metadataHash } = record.value ?? { epoch: firstEpoch, metadataHash: 0n };
        return this.#assign({ epoch, metadataHash });
      }
      case 'ShareGroupMemberMetadata': {
        const { memberId } = record.key;
        if (record.value === null) return this.#setMember(memberId, null);
        return this.#setMember(memberId, applyShareMemberMetadataRecord(this.#memberOrNew(memberId), record.value));
      }
      case 'ShareGroupCurrentMemberAssignment': {
        const { memberId } = record.key;
        // A current-assignment tombstone releases the member's partitions and resets its epochs. The member itself is
        // removed by its metadata tombstone.
        if (record.value === null && !this.#members.has(memberId)) return () => {};
        return this.#setMember(memberId, applyShareAssignmentRecord(this.#memberOrNew(memberId), record.value));
      }
      case 'ShareGroupTargetAssignmentMember': {
        const topics = record.value?.topicPartitions.map(
          ({ topicId, partitions }) => [topicId, new Set(partitions)] as const,
        );
        return this.#setTarget(record.key.memberId, topics === undefined ? null : new Map(topics));
      }
      case 'ShareGroupTargetAssignmentMetadata': {
        const { assignmentEpoch, assignmentTimestamp } = record.value ?? {
          assignmentEpoch: -1,
          assignmentTimestamp: 0,
        };
        return this.#assign({ assignmentEpoch, assignmentTimestampMs: assignmentTimestamp });
      }
      case 'ShareGroupStatePartitionMetadata':
        return this.#assign({
          topics: record.value === null ? emptyShareStateMetadata : shareStateMetadataFromRecord(record.value, nowMs),
        });
    }
  }

  #memberOrNew(memberId: string): ShareGroupMember {
    return this.#members.get(memberId) ?? newShareGroupMember(memberId);
  }

  #assign(
    values: Partial<
      Pick<ShareGroup, 'epoch' | 'metadataHash' | 'assignmentEpoch' | 'assignmentTimestampMs' | 'topics'>
    >,
  ): UndoCallback {
    const { epoch, metadataHash, assignmentEpoch, assignmentTimestampMs, topics } = this;
    Object.assign(this, values);
    const before = { epoch, metadataHash, assignmentEpoch, assignmentTimestampMs, topics };
    // If this change is undone, reset `metadataRefreshAtMs` so that the next heartbeat checks the subscribed topics
    // again. Otherwise a topic change could go unnoticed until the next periodic check.
    return () => void Object.assign(this, { ...before, metadataRefreshAtMs: 0 });
  }

  #setMember(memberId: string, member: ShareGroupMember | null): UndoCallback {
    const before = this.#members.get(memberId) ?? null;
    if (member === null) this.#members.delete(memberId);
    else this.#members.set(memberId, member);
    return () => void this.#setMember(memberId, before);
  }

  #setTarget(memberId: string, target: PartitionsByTopicId | null): UndoCallback {
    const before = this.#targets.get(memberId) ?? null;
    if (target === null) this.#targets.delete(memberId);
    else this.#targets.set(memberId, target);
    return () => void this.#setTarget(memberId, before);
  }
}
