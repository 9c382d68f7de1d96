// The group coordinator's API for share groups (KIP-932), with one method per request type.
//
// A group's delivery progress is stored by the share coordinators, so many operations have three steps: record the
// intent in `__consumer_offsets`, call the share coordinators, and record the result.

import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import { unknownTopicError } from '../../../metadata/unknown-topic.ts';
import { ErrorCode, errorName } from '../../../../wire/protocol/errors.ts';
import type {
  AlterShareGroupOffsetsRequest,
  AlterShareGroupOffsetsResponse,
} from '../../../../wire/protocol/messages/alter-share-group-offsets.ts';
import type {
  DeleteShareGroupOffsetsRequest,
  DeleteShareGroupOffsetsResponse,
} from '../../../../wire/protocol/messages/delete-share-group-offsets.ts';
import type {
  DescribeShareGroupOffsetsRequest,
  DescribeShareGroupOffsetsResponse,
} from '../../../../wire/protocol/messages/describe-share-group-offsets.ts';
import type { GroupCoordinatorRecord } from '../../../../wire/protocol/messages/group-coordinator-records.ts';
import type { ShareGroupDescribeResponse } from '../../../../wire/protocol/messages/share-group-describe.ts';
import type {
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponse,
} from '../../../../wire/protocol/messages/share-group-heartbeat.ts';
import type { Encodable } from '../../../../wire/protocol/schema.ts';
import { zeroUuid } from '../../../../wire/protocol/uuid.ts';
import { CoordinatorError, toCoordinatorErrorCode } from '../../runtime/coordinator-error.ts';
import type { CoordinatorRuntime } from '../../runtime/coordinator-runtime.ts';
import type { ShareStateStore } from '../../share/share-state-store.ts';
import type { ClientIdentity } from '../group-context.ts';
import type { GroupStateMachine } from '../group-machine.ts';
import type { GroupCoordinatorResult } from '../group-records.ts';
import { describeShareGroup } from './share-group-description.ts';
import { isValidShareMemberId } from './share-group-member.ts';
import { validateShareHeartbeat, type ShareHeartbeatOutcome } from './share-heartbeat.ts';
import type { PartitionIndexesByTopic } from './share-topics.ts';

type DescribedOffsets = NonNullable<Encodable<DescribeShareGroupOffsetsResponse>['groups']>[number];
type DescribedTopic = NonNullable<DescribedOffsets['topics']>[number];
type DescribedGroup = NonNullable<Encodable<ShareGroupDescribeResponse>['groups']>[number];

export type PartitionEndOffsetResult =
  | { readonly errorCode: typeof ErrorCode.NONE; readonly endOffset: number }
  | { readonly errorCode: number };

export type ShareGroupsOptions = {
  readonly runtime: CoordinatorRuntime<GroupCoordinatorRecord, GroupStateMachine>;
  readonly state: ShareStateStore;
  /** Fetches the partitions' high watermarks from their leaders. The results are in the order of the input. */
  readonly endOffsets: (
    partitions: readonly { readonly topic: string; readonly partition: number }[],
  ) => Promise<readonly PartitionEndOffsetResult[]>;
  readonly image: () => MetadataImage;
  readonly partitionFor: (groupId: string) => number;
};

type OperationResult<T> =
  | { readonly errorCode: typeof ErrorCode.NONE; readonly value: T }
  | { readonly errorCode: number; readonly errorMessage: string; readonly value: null };

const invalidGroupId = { errorCode: ErrorCode.INVALID_GROUP_ID, errorMessage: 'The group id is invalid.' };
/** The result for a partition whose topic does not exist or whose share state cannot be read. */
const noOffsets = { startOffset: -1, leaderEpoch: 0, lag: -1 };

/**
 * Whether a partition list is non-empty and has no negative index. As in Kafka, an invalid list for an existing topic
 * fails DescribeShareGroupOffsets for the whole group.
 */
const isValidPartitionList = (partitions: readonly number[]): boolean =>
  partitions.length > 0 && partitions.every((partition) => partition >= 0);
const invalidRequestError = {
  errorCode: ErrorCode.UNKNOWN_SERVER_ERROR,
  errorMessage: 'The server experienced an unexpected error when processing the request.',
};

export class ShareGroupService {
  readonly #options: ShareGroupsOptions;

  constructor(options: ShareGroupsOptions) {
    this.#options = options;
  }

  // ── members ──

  async heartbeat(
    client: ClientIdentity,
    request: ShareGroupHeartbeatRequest,
  ): Promise<Encodable<ShareGroupHeartbeatResponse>> {
    if (!isValidShareMemberId(request.memberId)) return { errorCode: ErrorCode.INVALID_REQUEST };
    const validationError = validateShareHeartbeat(request);
    if (validationError !== null) return { errorCode: ErrorCode.INVALID_REQUEST, errorMessage: validationError };
    const { groupId } = request;
    const outcome = await this.#write<ShareHeartbeatOutcome>(groupId, (machine) =>
      machine.shareHeartbeat.heartbeat(client, request),
    );
    if (outcome.value === null) return { errorCode: outcome.errorCode };
    const { response, initialize } = outcome.value;
    // Initialize the share state in the background, without delaying the heartbeat response. The member is assigned
    // these partitions in a later heartbeat.
    if (initialize !== null) void this.#initialize(groupId, initialize.stateEpoch, initialize.partitions);
    return response;
  }

  async #initialize(groupId: string, stateEpoch: number, partitions: PartitionIndexesByTopic): Promise<void> {
    const topics = [...partitions].map(([topicId, indexes]) => ({
      topicId,
      partitions: [...indexes].map((partition) => ({ partition, stateEpoch, startOffset: -1 })),
    }));
    const { results } = await this.#options.state.initialize({ groupId, topics });
    await this.#recordInitializationResults(groupId, results);
  }

  async #recordInitializationResults(groupId: string, results: PartitionResults): Promise<void> {
    const { done, failed } = splitByOutcome(results);
    if (done.size > 0)
      await this.#write(groupId, (machine) => machine.shareOffsets.completeInitialization(groupId, done));
    if (failed.size > 0)
      await this.#write(groupId, (machine) => machine.shareOffsets.abortInitialization(groupId, failed));
  }

  async describe(groupId: string): Promise<DescribedGroup> {
    const { runtime, image, partitionFor } = this.#options;
    return new Promise((resolve) =>
      runtime.read(
        partitionFor(groupId),
        (machine) => describeShareGroup(machine.groups.get(groupId), groupId, image()),
        (code, described) => resolve(described ?? { groupId, errorCode: toCoordinatorErrorCode(code) }),
      ),
    );
  }

  // ── offsets ──

  /** Handles DescribeShareGroupOffsets for one group. If `topics` is null, describes all initialized partitions. */
  async describeOffsets({
    groupId,
    topics,
  }: DescribeShareGroupOffsetsRequest['groups'][number]): Promise<DescribedOffsets> {
    const { byName } = this.#options.image().topics;
    const requested = new Map<string, readonly number[]>();
    const unknown: DescribedTopic[] = [];
    if (topics === null) {
      const initialized = await this.#read(groupId, (machine) => machine.initializedSharePartitions(groupId));
      if (initialized.value === null) return { groupId, ...errorOf(initialized) };
      for (const [topicId, partitions] of initialized.value) requested.set(topicId, [...partitions]);
    }
    for (const { topicName, partitions } of topics ?? []) {
      const topic = byName.get(topicName);
      if (topic !== undefined) requested.set(topic.id, partitions);
      else {
        unknown.push({
          topicName,
          topicId: zeroUuid,
          partitions: partitions.map((partitionIndex) => ({ partitionIndex, ...noOffsets })),
        });
      }
    }
    const isNamed = groupId !== '' || requested.size === 0;
    if (!isNamed || ![...requested.values()].every(isValidPartitionList)) return { groupId, ...invalidRequestError };
    const described = requested.size === 0 ? [] : await this.#describeTopics(groupId, requested);
    return { groupId, topics: [...described, ...unknown] };
  }

  async #describeTopics(groupId: string, requested: ReadonlyMap<string, readonly number[]>): Promise<DescribedTopic[]> {
    const { state, image, endOffsets } = this.#options;
    const { results } = await state.readSummary({
      groupId,
      topics: [...requested].map(([topicId, partitions]) => ({
        topicId,
        partitions: partitions.map((partition) => ({ partition, leaderEpoch: -1 })),
      })),
    });
    const { byId } = image().topics;
    const rows = results.flatMap(({ topicId, partitions }) =>
      partitions.map((each) => ({ ...each, topicId, topic: byId.get(topicId)?.name ?? '' })),
    );
    const measured = rows.filter(
      ({ errorCode, startOffset, deliveryCompleteCount }) =>
        errorCode === ErrorCode.NONE && startOffset !== -1 && deliveryCompleteCount !== -1,
    );
    const ends = await endOffsets(measured);
    const endOf = new Map(measured.map((row, index) => [row, ends[index]]));
    return results.map(({ topicId }) => ({
      topicId,
      topicName: byId.get(topicId)?.name ?? '',
      partitions: rows
        .filter((row) => row.topicId === topicId)
        .map((row) => {
          const { partition: partitionIndex, startOffset, leaderEpoch } = row;
          // If the share state cannot be read, report "no offset" rather than an error.
          if (row.errorCode !== ErrorCode.NONE) return { partitionIndex, ...noOffsets };
          const end = endOf.get(row);
          if (end === undefined) return { partitionIndex, startOffset, leaderEpoch, lag: -1 };
          if (!('endOffset' in end)) return { partitionIndex, ...errorOf(end) };
          const lag = end.endOffset - startOffset - row.deliveryCompleteCount;
          return { partitionIndex, startOffset, leaderEpoch, lag };
        }),
    }));
  }

  async alterOffsets({
    groupId,
    topics,
  }: AlterShareGroupOffsetsRequest): Promise<Encodable<AlterShareGroupOffsetsResponse>> {
    if (groupId === '') return invalidGroupId;
    const beginResult = await this.#write(groupId, (machine) => machine.shareOffsets.beginAlteration(groupId, topics));
    if (beginResult.value === null) return errorOf(beginResult);
    const { stateEpoch, offsets } = beginResult.value;
    const { results } = await this.#options.state.initialize({
      groupId,
      topics: [...offsets].map(([topicId, byPartition]) => ({
        topicId,
        partitions: [...byPartition].map(([partition, startOffset]) => ({ partition, stateEpoch, startOffset })),
      })),
    });
    // Unlike Kafka, report success for a partition only after it is recorded as initialized. Otherwise a later
    // heartbeat could initialize it again and discard the new start offset.
    const { done } = splitByOutcome(results);
    if (done.size > 0) {
      const recorded = await this.#write(groupId, (machine) =>
        machine.shareOffsets.completeInitialization(groupId, done),
      );
      if (recorded.errorCode !== ErrorCode.NONE) return errorOf(recorded);
    }
    const { byName } = this.#options.image().topics;
    return {
      responses: topics.map(({ topicName, partitions }) => {
        const topicId = byName.get(topicName)?.id ?? zeroUuid;
        const outcomes = results.find((result) => result.topicId === topicId)?.partitions;
        return {
          topicName,
          topicId,
          partitions: partitions.map(({ partitionIndex }) => {
            const outcome = outcomes?.find(({ partition }) => partition === partitionIndex);
            if (outcome === undefined) return { partitionIndex, ...unknownTopicError };
            const { errorCode, errorMessage } = outcome;
            return { partitionIndex, errorCode, errorMessage };
          }),
        };
      }),
    };
  }

  async deleteOffsets({
    groupId,
    topics,
  }: DeleteShareGroupOffsetsRequest): Promise<Encodable<DeleteShareGroupOffsetsResponse>> {
    if (groupId === '') return invalidGroupId;
    const names = topics.map(({ topicName }) => topicName);
    const beginResult = await this.#write(groupId, (machine) => machine.shareOffsets.beginDeletion(groupId, names));
    if (beginResult.value === null) return errorOf(beginResult);
    const { partitions, unknownTopics } = beginResult.value;
    const unknown = unknownTopics.map((each) => ({ ...each, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION }));
    if (partitions.size === 0) return { responses: unknown };
    const results = await this.#deleteState(groupId, partitions);
    const deleted = new Set(
      results.filter(({ errorCode }) => errorCode === ErrorCode.NONE).map((each) => each.topicId),
    );
    if (deleted.size > 0) {
      const noted = await this.#write(groupId, (machine) => machine.shareOffsets.completeDeletion(groupId, deleted));
      if (noted.value === null && noted.errorCode !== ErrorCode.NONE) return errorOf(noted);
    }
    const { byId } = this.#options.image().topics;
    const topicResults = results.map((each) => ({ ...each, topicName: byId.get(each.topicId)?.name ?? '' }));
    return { responses: [...unknown, ...topicResults] };
  }

  /**
   * Deletes a group's state at the share coordinators, before the group itself is deleted. Returns the first error
   * code, or NONE.
   */
  async deleteStateOf(groupId: string): Promise<number> {
    const beginResult = await this.#write(groupId, (machine) => machine.shareOffsets.beginGroupDeletion(groupId));
    if (beginResult.errorCode !== ErrorCode.NONE) return beginResult.errorCode;
    if (beginResult.value === null) return ErrorCode.NONE;
    const results = await this.#deleteState(groupId, beginResult.value);
    return results.find(({ errorCode }) => errorCode !== ErrorCode.NONE)?.errorCode ?? ErrorCode.NONE;
  }

  /** Deletes share state. The result for each topic is the first error among its partitions, or NONE. */
  async #deleteState(groupId: string, partitions: PartitionIndexesByTopic) {
    const { results } = await this.#options.state.delete({
      groupId,
      topics: [...partitions].map(([topicId, indexes]) => ({
        topicId,
        partitions: [...indexes].map((partition) => ({ partition })),
      })),
    });
    return results.map(({ topicId, partitions: outcomes }) => {
      const failed = outcomes.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
      return { topicId, errorCode: failed?.errorCode ?? ErrorCode.NONE, errorMessage: failed?.errorMessage ?? null };
    });
  }

  // ── access to the group's log ──

  #write<T>(
    groupId: string,
    operation: (machine: GroupStateMachine) => GroupCoordinatorResult<T>,
  ): Promise<OperationResult<T>> {
    const { runtime, partitionFor } = this.#options;
    // Keep the CoordinatorError that `operation` throws. The client needs the error message, but `runtime.write`
    // reports only the error code.
    let refusal: CoordinatorError | null = null;
    return new Promise((resolve) =>
      runtime.write(
        partitionFor(groupId),
        (machine) => {
          try {
            return operation(machine);
          } catch (error) {
            if (error instanceof CoordinatorError) refusal = error;
            throw error;
          }
        },
        (code, value) => resolve(toOperationResult(code, value, refusal)),
      ),
    );
  }

  #read<T>(groupId: string, query: (machine: GroupStateMachine) => T): Promise<OperationResult<T>> {
    const { runtime, partitionFor } = this.#options;
    return new Promise((resolve) =>
      runtime.read(partitionFor(groupId), query, (code, value) => resolve(toOperationResult(code, value, null))),
    );
  }
}

function toOperationResult<T>(code: number, value: T | null, refusal: CoordinatorError | null): OperationResult<T> {
  if (code === ErrorCode.NONE) return { errorCode: ErrorCode.NONE, value: value as T };
  const errorCode = toCoordinatorErrorCode(code);
  return { errorCode, errorMessage: refusal?.message ?? errorName(errorCode), value: null };
}

function errorOf(failed: { readonly errorCode: number; readonly errorMessage?: string }) {
  return { errorCode: failed.errorCode, errorMessage: failed.errorMessage ?? errorName(failed.errorCode) };
}

type PartitionResults = readonly {
  readonly topicId: string;
  readonly partitions: readonly { readonly partition: number; readonly errorCode: number }[];
}[];

function splitByOutcome(results: PartitionResults): {
  readonly done: PartitionIndexesByTopic;
  readonly failed: PartitionIndexesByTopic;
} {
  const done = new Map<string, Set<number>>();
  const failed = new Map<string, Set<number>>();
  for (const { topicId, partitions } of results) {
    for (const { partition, errorCode } of partitions) {
      const target = errorCode === ErrorCode.NONE ? done : failed;
      target.set(topicId, (target.get(topicId) ?? new Set()).add(partition));
    }
  }
  return { done, failed };
}
