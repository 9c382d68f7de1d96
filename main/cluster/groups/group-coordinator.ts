// Sends requests to a group's coordinator, with retries that cover a coordinator change.

import type { GroupMemberDetail } from '../../contract/group-views.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { RequestBody } from '../../wire/net/rpc-client.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { leaveGroupApi } from '../../wire/protocol/messages/leave-group.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { offsetDeleteApi } from '../../wire/protocol/messages/offset-delete.ts';
import { offsetFetchApi, type OffsetFetchResponse } from '../../wire/protocol/messages/offset-fetch.ts';
import type { Api } from '../../wire/protocol/schema.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { TopicPartition } from '../client/partition-leaders.ts';
import { findTopicInResponse } from '../client/topic-in-response.ts';
import { ClusterError, isAuthorizationError, requireOk, isTransientCoordinatorError } from '../cluster-error.ts';
import { extractCommittedOffsets, buildOffsetFetchRequest, type CommittedOffset } from './committed-offsets.ts';

const attemptsMax = 8;
const retryMs = 150;
/** The generation and member id of a commit from outside the group (a "simple" commit in Kafka). */
const noMember = { generationIdOrMemberEpoch: -1, memberId: '' };

/** Keyed by topic and then by partition. */
export type CommittedOffsets = ReadonlyMap<string, ReadonlyMap<number, CommittedOffset>>;

export class GroupCoordinatorClient {
  readonly #client: ClusterClient;
  readonly #clock: Clock;

  constructor(client: ClusterClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  /**
   * Sends a request to the group's coordinator. It retries a limited number of times, for example after a network error
   * or while the coordinator is moving or loading. `errorSource` selects the part of the response whose error code
   * decides whether to retry.
   */
  async send<Q, P>(
    groupId: string,
    api: Api<Q, P>,
    body: RequestBody<Q>,
    errorSource: (response: P) => { readonly errorCode: number } | undefined,
  ): Promise<P> {
    let lastError: unknown = null;
    for (let count = 0; count < attemptsMax; count++) {
      try {
        const response = await this.#client.send(await this.#client.coordinatorOf(groupId), api, body);
        const errorCode = errorSource(response)?.errorCode ?? ErrorCode.NONE;
        if (!isTransientCoordinatorError(errorCode)) return response;
        lastError = new ClusterError(
          errorName(errorCode),
          `the coordinator of ${groupId} is not ready: ${errorName(errorCode)}`,
        );
      } catch (error) {
        if (error instanceof ClusterError && isAuthorizationError(error.code)) throw error;
        lastError = error;
      }
      this.#client.forgetCoordinator(groupId);
      await pause(this.#clock, retryMs);
    }
    throw lastError instanceof Error
      ? lastError
      : new ClusterError('COORDINATOR_NOT_AVAILABLE', `group ${groupId} has no coordinator`);
  }

  /**
   * Fetches the group's offsets and refreshes all topic metadata. With `requireStable`, it throws while a transactional
   * commit is pending.
   */
  async fetchCommittedOffsets(groupId: string, { requireStable = true } = {}): Promise<CommittedOffsets> {
    const response = await this.#sendOffsetFetch(groupId, requireStable);
    return this.#extractOffsets(response, await this.#fetchTopicNames());
  }

  /** Fetches the offsets of several groups, in input order, with one refresh of the metadata for all of them. */
  fetchOffsetsOfEach(groupIds: readonly string[]): readonly Promise<CommittedOffsets>[] {
    let names: Promise<ReadonlyMap<string, string>> | undefined;
    return groupIds.map(async (groupId) => {
      const response = await this.#sendOffsetFetch(groupId, false);
      return this.#extractOffsets(response, await (names ??= this.#fetchTopicNames()));
    });
  }

  #sendOffsetFetch(groupId: string, requireStable: boolean): Promise<OffsetFetchResponse> {
    const request = buildOffsetFetchRequest(groupId, requireStable);
    return this.send(groupId, offsetFetchApi, request, (each) => each.groups[0] ?? each);
  }

  async #fetchTopicNames(): Promise<ReadonlyMap<string, string>> {
    await this.#client.refresh(null);
    return new Map(this.#client.topics().map(({ topicId, name }) => [topicId, name]));
  }

  #extractOffsets(response: OffsetFetchResponse, nameOf: ReadonlyMap<string, string>): CommittedOffsets {
    const { errorCode, offsets } = extractCommittedOffsets(
      response.groups[0] ?? response,
      (topicId) => nameOf.get(topicId) ?? null,
    );
    requireGroupOk(errorCode);
    const committed = new Map<string, Map<number, CommittedOffset>>();
    for (const offset of offsets) {
      const topicOffsets = committed.get(offset.topic) ?? new Map<number, CommittedOffset>();
      committed.set(offset.topic, topicOffsets.set(offset.partition, offset));
    }
    return committed;
  }

  /** Commits offsets for an empty group. Returns one error code per offset, in input order. */
  async commit(groupId: string, offsets: readonly CommittedOffset[]): Promise<readonly number[]> {
    // Read the ids once, because a concurrent metadata refresh can remove a topic before the response arrives.
    const topicIds = new Map(offsets.map(({ topic }) => [topic, this.#client.topic(topic)?.topicId]));
    const topics = [...Map.groupBy(offsets, ({ topic }) => topic)].map(([name, topicOffsets]) => ({
      name,
      topicId: topicIds.get(name) ?? '',
      partitions: topicOffsets.map(({ partition, committedOffset, committedLeaderEpoch, metadata }) => {
        return { partitionIndex: partition, committedOffset, committedLeaderEpoch, committedMetadata: metadata };
      }),
    }));
    const body = { groupId, ...noMember, topics };
    const response = await this.send(groupId, offsetCommitApi, body, (each) => each.topics[0]?.partitions[0]);
    return offsets.map(({ topic, partition }) => {
      const topicResponse = findTopicInResponse(response.topics, { name: topic, topicId: topicIds.get(topic) });
      return topicResponse?.partitions.find((each) => each.partitionIndex === partition)?.errorCode ?? -1;
    });
  }

  /**
   * Removes members without waiting for their sessions to expire. A static member is named by its member id too, so that
   * a process that has taken over its instance id stays. The caller must check the group's state afterwards.
   */
  async removeMembers(groupId: string, members: readonly GroupMemberDetail[], reason: string): Promise<void> {
    const leaving = members.map(({ memberId, instanceId }) => ({ memberId, groupInstanceId: instanceId, reason }));
    const { errorCode } = await this.send(groupId, leaveGroupApi, { groupId, members: leaving }, (each) => each);
    if (errorCode !== ErrorCode.UNKNOWN_MEMBER_ID) requireGroupOk(errorCode);
  }

  /** Returns one error code per partition, in input order. */
  async deleteOffsets(groupId: string, partitions: readonly TopicPartition[]): Promise<readonly number[]> {
    const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, topicPartitions]) => ({
      name,
      partitions: topicPartitions.map(({ partition }) => ({ partitionIndex: partition })),
    }));
    const response = await this.send(groupId, offsetDeleteApi, { groupId, topics }, (each) => each);
    if (response.errorCode !== ErrorCode.NONE) return partitions.map(() => response.errorCode);
    return partitions.map(({ topic, partition }) => {
      const topicResponse = response.topics.find(({ name }) => name === topic)?.partitions;
      return topicResponse?.find((each) => each.partitionIndex === partition)?.errorCode ?? -1;
    });
  }
}

/** Like requireOk, but supplies messages for the group errors that brokers send without one. */
export function requireGroupOk(errorCode: number | undefined, message: string | null = null): void {
  const known = errorCode === undefined ? undefined : groupErrorMessages.get(errorCode);
  requireOk(errorCode, message ?? known?.message, known?.advice);
}

const groupErrorMessages: ReadonlyMap<number, { readonly message: string; readonly advice?: string }> = new Map([
  [ErrorCode.NON_EMPTY_GROUP, { message: 'The group is not empty.', advice: 'stop its members first' }],
  [
    ErrorCode.UNSTABLE_OFFSET_COMMIT,
    {
      message: 'An open transaction has pending offset commits for the group.',
      advice: 'wait until it ends, or fence its producer under Activity → Transactions',
    },
  ],
  [ErrorCode.GROUP_ID_NOT_FOUND, { message: 'The group id does not exist.' }],
  [
    ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC,
    {
      message: 'Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it.',
      advice: 'stop the members that subscribe to it first',
    },
  ],
]);
