// Describes and deletes groups, and resets, deletes and restores their offsets.

import type { OffsetResetInput, OffsetResetTarget } from '../../contract/endpoints/groups.ts';
import type { GroupDetail, OffsetResetPlan, OffsetResetResult, RefusedGroup } from '../../contract/group-views.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { errorMessage } from '../../core/error-message.ts';
import { partitionName } from '../../core/ids.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError } from '../cluster-error.ts';
import { GroupCoordinatorClient, requireGroupOk, type CommittedOffsets } from './group-coordinator.ts';
import { deleteGroups, type DeletionFailure } from './group-deletion.ts';
import { describeGroup } from './group-description.ts';
import { requireOffsetsTopic } from './read-coordinator-topics.ts';
import { planOffsetReset, type PartitionOffsetsForReset, planPreviewedReset } from './offset-reset.ts';
import { OffsetUndoHistory, type OffsetChangeStore } from './offset-undo-history.ts';
import { OwnCommits } from './own-commits.ts';
import { listOffsets, type TopicPartition } from '../client/partition-leaders.ts';
import type { Previewed } from '../../contract/previewed.ts';

type GroupHandlers = Pick<
  EndpointHandlers,
  | 'groups.describe'
  | 'groups.previewReset'
  | 'groups.reset'
  | 'groups.delete'
  | 'groups.deleteMany'
  | 'groups.deleteOffsets'
  | 'groups.lastOffsetChange'
  | 'groups.undoOffsetChange'
>;

type GroupKnowledge = {
  /** Returns whether ACLs may hide topics, and their offsets, from the login. */
  readonly mayHideTopics?: () => boolean;
  /** Returns whether a member's process is known to have exited, and its connections are closed. */
  readonly isMemberGone?: (memberId: string) => boolean;
};

/** `exited` is empty unless the group has members, and the processes of all of them are gone. */
type ResetObstacle = { readonly blocked: string | null; readonly exited: GroupDetail['members'] };

export class GroupAdmin {
  readonly ownCommits = new OwnCommits();
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #coordinator: GroupCoordinatorClient;
  readonly #undo: OffsetUndoHistory;
  readonly #mayHideTopics: () => boolean;
  readonly #isMemberGone: (memberId: string) => boolean;

  constructor(client: ClusterClient, clock: Clock, store: OffsetChangeStore, knowledge: GroupKnowledge = {}) {
    this.#mayHideTopics = knowledge.mayHideTopics ?? (() => false);
    this.#isMemberGone = knowledge.isMemberGone ?? (() => false);
    this.#client = client;
    this.#clock = clock;
    this.#coordinator = new GroupCoordinatorClient(client, clock);
    this.#undo = new OffsetUndoHistory({
      client,
      clock,
      store,
      coordinator: this.#coordinator,
      ownCommits: this.ownCommits,
      countMembers: async (groupId) => {
        const { members, state, areMembersHidden } = await this.#describe(groupId);
        return areMembersHidden === true && state !== 'Empty' ? null : members.length;
      },
    });
  }

  handlers(): GroupHandlers {
    return {
      'groups.describe': async ({ groupId }) => {
        await requireOffsetsTopic(this.#client, groupId);
        return this.#describe(groupId);
      },
      'groups.previewReset': (input) => this.previewReset(input),
      'groups.reset': (input) => this.reset(input, input.previewed?.offsets),
      'groups.delete': ({ groupId }) => this.delete(groupId).then(() => null),
      'groups.deleteMany': async ({ groupIds }) => ({
        refused: (await this.#deleteMany(groupIds)).map(toRefusedGroup),
      }),
      'groups.deleteOffsets': ({ groupId, topic }) => this.deleteOffsets(groupId, topic).then(() => null),
      'groups.lastOffsetChange': ({ groupId }) => this.#undo.describeLastChange(groupId),
      'groups.undoOffsetChange': ({ groupId, number }) => this.#undo.undo(groupId, number),
    };
  }

  async previewReset(input: OffsetResetInput): Promise<OffsetResetPlan> {
    const committed = await this.#coordinator.fetchCommittedOffsets(input.groupId);
    const [partitions, { blocked, exited }] = [
      await this.#fetchOffsetsForReset(input, committed),
      await this.#findResetObstacle(input.groupId),
    ];
    const plan = planOffsetReset(partitions, input.target, blocked);
    return exited.length === 0 ? plan : { ...plan, exitedMembers: exited.length };
  }

  async reset(input: OffsetResetInput, previewed?: Previewed['offsets']): Promise<OffsetResetResult> {
    const { groupId } = input;
    const committed = await this.#coordinator.fetchCommittedOffsets(groupId);
    const partitions = await this.#fetchOffsetsForReset(input, committed);
    const exited = await this.#requireResettable(groupId);
    const rows =
      previewed === undefined
        ? planOffsetReset(partitions, input.target, null).rows
        : planPreviewedReset(partitions, previewed);
    if (rows.length === 0) throw new ClusterError('NOTHING_TO_RESET', 'no partition matches the selection');
    if (exited.length > 0) {
      await this.#coordinator.removeMembers(groupId, exited, 'its process has exited, and the offsets are being reset');
      await this.#requireResettable(groupId);
    }
    const change = this.#undo.recordChange(groupId, 'reset', committed, rows);
    const offsets = rows.map(({ topic, partition, after }) => {
      return { topic, partition, committedOffset: after, committedLeaderEpoch: -1, metadata: '' };
    });
    this.ownCommits.record(groupId, offsets);
    const errors = await this.#coordinator.commit(groupId, offsets);
    this.#undo.removeRejectedOffsets(change, errors);
    const nameOf = (errorCode = -1): string | null => (errorCode === ErrorCode.NONE ? null : errorName(errorCode));
    return { rows: rows.map((row, index) => ({ ...row, error: nameOf(errors[index]) })) };
  }

  async delete(groupId: string): Promise<void> {
    const [failure] = await this.#deleteMany([groupId]);
    if (failure !== undefined) throw failure.error;
  }

  #deleteMany(groupIds: readonly string[]): Promise<readonly DeletionFailure[]> {
    const context = {
      client: this.#client,
      coordinator: this.#coordinator,
      undo: this.#undo,
      mayHideTopics: this.#mayHideTopics(),
    };
    return deleteGroups(context, [...new Set(groupIds)]);
  }

  async deleteOffsets(groupId: string, topic: string): Promise<void> {
    const topicOffsets = (await this.#coordinator.fetchCommittedOffsets(groupId)).get(topic);
    if (topicOffsets === undefined) {
      throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `group ${groupId} has no offsets for ${topic}`);
    }
    const change = this.#undo.recordChange(groupId, 'deletion', new Map([[topic, topicOffsets]]));
    const errors = await this.#coordinator.deleteOffsets(groupId, [...topicOffsets.values()]);
    this.#undo.removeRejectedOffsets(change, errors);
    for (const errorCode of errors) requireGroupOk(errorCode);
  }

  #describe(groupId: string): Promise<GroupDetail> {
    return describeGroup(this.#client, this.#coordinator, groupId);
  }

  /** Returns the members that must be removed before a reset. Throws ClusterError if the group is active. */
  async #requireResettable(groupId: string): Promise<ResetObstacle['exited']> {
    const { blocked, exited } = await this.#findResetObstacle(groupId);
    if (blocked !== null) throw new ClusterError('NON_EMPTY_GROUP', blocked, 'stop its members first');
    return exited;
  }

  async #findResetObstacle(groupId: string): Promise<ResetObstacle> {
    const group = await this.#describe(groupId).catch((error: unknown) => {
      if (error instanceof ClusterError && error.code === 'GROUP_ID_NOT_FOUND') return null;
      throw error;
    });
    // Committing offsets creates a group that does not exist.
    if (group === null) return { blocked: null, exited: [] };
    const { type, members } = group;
    // LeaveGroup does not serve share groups and streams groups.
    const canRemove = (type === 'classic' || type === 'consumer') && members.length > 0;
    if (canRemove && members.every(({ memberId }) => this.#isMemberGone(memberId)))
      return { blocked: null, exited: members };
    return { blocked: describeResetBlocker(group), exited: [] };
  }

  async #fetchOffsetsForReset(
    input: OffsetResetInput,
    committed: CommittedOffsets,
  ): Promise<PartitionOffsetsForReset[]> {
    const names = input.topic === null ? [...committed.keys()] : [input.topic];
    await this.#client.refresh(names);
    const requested = names.flatMap((topic) => {
      const count = this.#client.topic(topic)?.partitions.length ?? 0;
      const all = Array.from({ length: count }, (_, partition) => partition);
      // If no topic is given, reset only the partitions for which the group has committed offsets.
      const chosen = input.topic === null ? all.filter((partition) => committed.get(topic)?.has(partition)) : all;
      return chosen
        .filter((partition) => input.partitions?.includes(partition) ?? true)
        .map((partition) => ({ topic, partition }));
    });
    const starts = await this.#listOffsets(requested, listOffsetsSpecialTimestamps.earliest);
    const ends = await this.#listOffsets(requested, listOffsetsSpecialTimestamps.latest);
    const timeMs = this.#targetTimestamp(input.target);
    const atTimes = timeMs === null ? null : await this.#listOffsets(requested, timeMs);
    return requested.map(({ topic, partition }) => {
      const key = partitionName(topic, partition);
      const atTime = atTimes?.get(key) ?? -1;
      return {
        topic,
        partition,
        committed: committed.get(topic)?.get(partition)?.committedOffset ?? null,
        logStartOffset: starts.get(key) ?? 0,
        logEndOffset: ends.get(key) ?? 0,
        atTime: atTime < 0 ? null : atTime,
      };
    });
  }

  #targetTimestamp(target: OffsetResetTarget): number | null {
    if (target.to === 'timestamp') return target.timestampMs;
    return target.to === 'duration' ? this.#clock.wallMs() - target.durationMs : null;
  }

  /** Returns offsets keyed by `topic-partition`. An offset is −1 if no record is at or after the timestamp. */
  async #listOffsets(partitions: readonly TopicPartition[], timestamp: number): Promise<ReadonlyMap<string, number>> {
    const listed = await listOffsets(this.#client, partitions, { timestamp });
    for (const { errorCode } of listed) requireGroupOk(errorCode);
    return new Map(listed.map(({ topic, partition, offset }) => [partitionName(topic, partition), offset]));
  }
}

/**
 * Returns a message that explains why the group's offsets cannot be reset, or null if they can. For an active group, the
 * wording follows kafka-consumer-groups.
 */
function describeResetBlocker({ groupId, type, state, members, areMembersHidden }: GroupDetail): string | null {
  if (type === 'share') return `Group '${groupId}' is a share group: it commits no offsets that could be reset`;
  if (state === 'Empty' || state === 'Dead') return null;
  const names =
    areMembersHidden === true ? 'hidden from this login' : members.map((member) => member.clientId).join(', ');
  return `Assignments can only be reset if the group '${groupId}' is inactive, but the current state is ${state} (members: ${names})`;
}

function toRefusedGroup({ groupId, error }: DeletionFailure): RefusedGroup {
  return {
    groupId,
    code: error instanceof ClusterError ? error.code : 'CLUSTER_UNREACHABLE',
    message: errorMessage(error),
  };
}
