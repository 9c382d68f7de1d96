// The state of a streams group (KIP-1071), built from its records: members, topology and target assignment. Applying a
// record returns an undo function, used if the record cannot be appended. Heartbeats are handled in
// streams-heartbeat.ts.
//
// The group is in the first of these states that applies:
// - Empty: the group has no members.
// - NotReady: the topology cannot run, for example because topics are missing.
// - Assigning: the group epoch is ahead of the assignment epoch.
// - Reconciling: a member has not reached its target assignment.
// - Stable: all members have reached their target assignments.

import type { EventId } from '../../../../core/journal.ts';
import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import type { OffsetCommitRequest } from '../../../../wire/protocol/messages/offset-commit.ts';
import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';
import type { UndoCallback } from '../consumer-group.ts';
import {
  isReconciledToEpoch,
  newStreamsGroupMember,
  type StreamsGroupMember,
  applyStreamsAssignmentRecord,
  applyStreamsMemberMetadataRecord,
} from './streams-group-member.ts';
import { streamsGroupTombstones } from './streams-group-records.ts';
import type { TaskOwnershipLookup } from './streams-reconciliation.ts';
import { type TasksWithEpochs, noTasks, type TaskEpochs, toTaskSet, type TaskSet, type TasksByRole } from './tasks.ts';
import {
  type ConfiguredTopology,
  subtopologyForTopic,
  listRequiredTopics,
  type StreamsTopology,
  subtopologyInputTopics,
} from './topology.ts';

export type StreamsGroupState = 'Empty' | 'NotReady' | 'Assigning' | 'Reconciling' | 'Stable';

export type StreamsGroupRecord = Extract<GroupCoordinatorRecord, { name: `StreamsGroup${string}` }>;

type CommitTopics = OffsetCommitRequest['topics'];

/** The first OffsetCommit version that streams group members may use. */
const streamsCommitVersionMin = 9;
/** As in Kafka, a new group starts at epoch 1, so its first member moves it to epoch 2. */
const firstEpoch = 1;

export class StreamsGroup {
  readonly type = 'streams';
  readonly protocolType = 'streams';
  readonly groupId: string;
  epoch = firstEpoch;
  metadataHash = 0n;
  /** The epoch of the topology that passed validation, or −1 if the topology is not ready to run. */
  validatedTopologyEpoch = -1;
  assignmentConfigs: ReadonlyMap<string, string> = new Map();
  /** The group epoch that the target assignment was computed for. */
  assignmentEpoch = firstEpoch;
  assignmentTimestampMs = 0;
  topology: StreamsTopology | null = null;
  // The fields from `configured` to `lastEvent` are not persisted.
  /** The topology resolved against this cluster's topics, or null if that has not been done yet. */
  configured: ConfiguredTopology | null = null;
  metadataRefreshAtMs = 0;
  /**
   * The version of the interactive query routing table. It is incremented when a member with a user endpoint joins or
   * its tasks change.
   */
  endpointEpoch = 0;
  /** The id of the first member that requested a shutdown of the whole application. */
  shutdownRequestedBy: string | null = null;
  /**
   * The last state that the journaling code saw. When `state` differs from it and is Stable or Empty, the end of a
   * rebalance is written to the event journal.
   */
  reportedState: StreamsGroupState = 'Empty';
  lastEvent: EventId | null = null;
  readonly #members = new Map<string, StreamsGroupMember>();
  readonly #targets = new Map<string, TasksByRole>();

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  // ── queries ──

  get members(): ReadonlyMap<string, StreamsGroupMember> {
    return this.#members;
  }

  get targets(): ReadonlyMap<string, TasksByRole> {
    return this.#targets;
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  get state(): StreamsGroupState {
    if (this.isEmpty) return 'Empty';
    if (this.topology?.epoch !== this.validatedTopologyEpoch) return 'NotReady';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    for (const member of this.#members.values()) {
      if (!isReconciledToEpoch(member, this.assignmentEpoch)) return 'Reconciling';
    }
    return 'Stable';
  }

  /** Returns the member, or throws UNKNOWN_MEMBER_ID. */
  member(memberId: string): StreamsGroupMember {
    const member = this.#members.get(memberId);
    if (member !== undefined) return member;
    throw new CoordinatorError(
      ErrorCode.UNKNOWN_MEMBER_ID,
      `Member ${memberId} is not a member of group ${this.groupId}.`,
    );
  }

  targetOf(memberId: string): TasksByRole {
    return this.#targets.get(memberId) ?? noTasks;
  }

  isSubscribedTo(topic: string): boolean {
    return !this.isEmpty && this.requires(topic);
  }

  /**
   * Whether the group's topology needs the given topic. This can be true for a group without members, because the group
   * keeps its topology.
   */
  requires(topic: string): boolean {
    return this.topology !== null && listRequiredTopics(this.topology).has(topic);
  }

  /**
   * Returns the input partitions of the tasks, by pairing each task's partition number with every input topic of its
   * subtopology. A subtopology has one task per partition of its largest input topic, so a smaller topic may lack a
   * task's partition. Partitions that are not in `image` are omitted.
   */
  inputPartitionsOf(tasks: TaskSet | TaskEpochs, image: MetadataImage): { topic: string; partition: number }[] {
    return [...tasks].flatMap(([id, numbers]) => {
      const topics = this.topology === null ? [] : subtopologyInputTopics(this.topology, id);
      return topics.flatMap((topic) => {
        const existing = image.topics.byName.get(topic)?.partitions;
        return [...numbers.keys()]
          .filter((number) => existing?.has(number) === true)
          .map((partition) => ({ topic, partition }));
      });
    });
  }

  /** Returns functions that check whether a task is already owned, for use in reconciling the given member. */
  taskHoldersForMember(memberId: string): TaskOwnershipLookup {
    const others = [...this.#members.values()].filter((member) => member.memberId !== memberId);
    const has = (tasks: TasksWithEpochs, kind: keyof TasksWithEpochs, id: string, partition: number): boolean =>
      tasks[kind].get(id)?.has(partition) === true;
    const holds = (member: StreamsGroupMember, kind: keyof TasksWithEpochs, id: string, partition: number): boolean =>
      has(member.assigned, kind, id, partition) || has(member.pendingRevocation, kind, id, partition);
    const currentMember = this.#members.get(memberId);
    // Ignore this member's own tasks that are pending revocation. A member that has just revoked a task can then
    // immediately get it in another role, such as standby instead of active.
    const isAssignedToSelf = (kind: keyof TasksWithEpochs, id: string, partition: number): boolean =>
      currentMember !== undefined && has(currentMember.assigned, kind, id, partition);
    return {
      isActive: (id, partition) => others.some((member) => holds(member, 'active', id, partition)),
      isActiveAt: (id, partition, processId) =>
        isAssignedToSelf('active', id, partition) ||
        others.some((member) => member.processId === processId && holds(member, 'active', id, partition)),
      isStandbyAt: (id, partition, processId) =>
        isAssignedToSelf('standby', id, partition) ||
        isAssignedToSelf('warmup', id, partition) ||
        others.some(
          (member) =>
            member.processId === processId &&
            (holds(member, 'standby', id, partition) || holds(member, 'warmup', id, partition)),
        ),
    };
  }

  // ── offsets ──

  /** Throws if an offset commit from this member and epoch must be rejected. */
  validateOffsetCommit(memberId: string, memberEpoch: number, apiVersion: number, topics: CommitTopics): void {
    // Accept a commit without a member epoch while the group is empty. It comes from an admin client or from a consumer
    // with manually assigned partitions.
    if (memberEpoch < 0 && this.isEmpty) return;
    const member = this.member(memberId);
    if (apiVersion < streamsCommitVersionMin) throw new CoordinatorError(ErrorCode.UNSUPPORTED_VERSION);
    this.validateCommitEpoch(member, memberEpoch, topics);
  }

  /**
   * Throws STALE_MEMBER_EPOCH unless the offset commit has a valid member epoch. An older epoch is valid if, ever since
   * that epoch, the member has owned the active task for each partition in the commit.
   */
  validateCommitEpoch(member: StreamsGroupMember, memberEpoch: number, topics: CommitTopics): void {
    if (memberEpoch === member.memberEpoch) return;
    if (memberEpoch > member.memberEpoch) throw staleEpochError();
    for (const { name, partitions } of topics) {
      const id = this.topology === null ? null : subtopologyForTopic(this.topology, name);
      for (const { partitionIndex } of partitions) {
        const since =
          id === null
            ? undefined
            : (member.assigned.active.get(id)?.get(partitionIndex) ??
              member.pendingRevocation.active.get(id)?.get(partitionIndex));
        if (since === undefined || memberEpoch < since) throw staleEpochError();
      }
    }
  }

  /**
   * Checks the member id and epoch of an OffsetFetch, and throws if they are not current. Admin clients and older
   * consumers send neither, and are always allowed.
   */
  validateOffsetFetch(memberId: string | null, memberEpoch: number): void {
    if (memberId === null && memberEpoch < 0) return;
    if (this.member(memberId ?? '').memberEpoch !== memberEpoch) throw staleEpochError();
  }

  tombstones(): GroupCoordinatorRecord[] {
    return streamsGroupTombstones(this.groupId, [...this.#members.keys()]);
  }

  // ── applying records ──

  /**
   * Applies a record and returns its undo function. The group's own tombstone is handled by the caller, which removes
   * the whole group.
   */
  apply(record: StreamsGroupRecord): UndoCallback {
    switch (record.name) {
      case 'StreamsGroupMetadata': {
        const { epoch, metadataHash, validatedTopologyEpoch, lastAssignmentConfigs } =
          record.value ?? emptyGroupMetadata;
        const assignmentConfigs = new Map((lastAssignmentConfigs ?? []).map(({ key, value }) => [key, value]));
        return this.#assign({ epoch, metadataHash, validatedTopologyEpoch, assignmentConfigs });
      }
      case 'StreamsGroupTopology':
        return this.#assign({ topology: record.value });
      case 'StreamsGroupMemberMetadata': {
        const { memberId } = record.key;
        if (record.value === null) return this.#setMember(memberId, null);
        return this.#setMember(memberId, applyStreamsMemberMetadataRecord(this.#memberOrNew(memberId), record.value));
      }
      case 'StreamsGroupCurrentMemberAssignment': {
        const { memberId } = record.key;
        // A current-assignment tombstone releases the member's tasks and resets its epochs and state. The member itself
        // is removed by its metadata tombstone.
        if (record.value === null && !this.#members.has(memberId)) return () => {};
        return this.#setMember(memberId, applyStreamsAssignmentRecord(this.#memberOrNew(memberId), record.value));
      }
      case 'StreamsGroupTargetAssignmentMember': {
        const { key, value } = record;
        if (value === null) return this.#setTarget(key.memberId, null);
        return this.#setTarget(key.memberId, {
          active: toTaskSet(value.activeTasks),
          standby: toTaskSet(value.standbyTasks),
          warmup: toTaskSet(value.warmupTasks),
        });
      }
      case 'StreamsGroupTargetAssignmentMetadata': {
        const { assignmentEpoch, assignmentTimestamp } = record.value ?? {
          assignmentEpoch: -1,
          assignmentTimestamp: 0,
        };
        return this.#assign({ assignmentEpoch, assignmentTimestampMs: assignmentTimestamp });
      }
    }
  }

  #memberOrNew(memberId: string): StreamsGroupMember {
    return this.#members.get(memberId) ?? newStreamsGroupMember(memberId);
  }

  #assign(values: Partial<PersistedFields>): UndoCallback {
    const { epoch, metadataHash, validatedTopologyEpoch, assignmentConfigs, topology } = this;
    const { assignmentEpoch, assignmentTimestampMs } = this;
    const epochs = { epoch, metadataHash, assignmentEpoch, assignmentTimestampMs };
    Object.assign(this, values);
    // If this change is undone, reset `metadataRefreshAtMs` so that the next heartbeat checks the topics again.
    // Otherwise a topic change could go unnoticed until the next periodic check.
    return () =>
      void Object.assign(this, {
        ...epochs,
        validatedTopologyEpoch,
        assignmentConfigs,
        topology,
        metadataRefreshAtMs: 0,
      });
  }

  #setMember(memberId: string, member: StreamsGroupMember | null): UndoCallback {
    const before = this.#members.get(memberId) ?? null;
    if (member === null) this.#members.delete(memberId);
    else this.#members.set(memberId, member);
    if (this.isEmpty) this.shutdownRequestedBy = null;
    return () => void this.#setMember(memberId, before);
  }

  #setTarget(memberId: string, target: TasksByRole | null): UndoCallback {
    const before = this.#targets.get(memberId) ?? null;
    if (target === null) this.#targets.delete(memberId);
    else this.#targets.set(memberId, target);
    return () => void this.#setTarget(memberId, before);
  }
}

type PersistedFields = Pick<
  StreamsGroup,
  | 'epoch'
  | 'metadataHash'
  | 'validatedTopologyEpoch'
  | 'assignmentConfigs'
  | 'assignmentEpoch'
  | 'assignmentTimestampMs'
  | 'topology'
>;

const emptyGroupMetadata = {
  epoch: firstEpoch,
  metadataHash: 0n,
  validatedTopologyEpoch: -1,
  lastAssignmentConfigs: [],
} as const;

function staleEpochError(): CoordinatorError {
  return new CoordinatorError(ErrorCode.STALE_MEMBER_EPOCH);
}
