// A member of a KIP-848 consumer group. It sends heartbeats, reads its assigned partitions from the committed offsets,
// and commits with its member epoch. It rejoins the group when it is fenced.

import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { consumerGroupHeartbeatApi } from '../../../main/wire/protocol/messages/consumer-group-heartbeat.ts';
import { offsetCommitApi } from '../../../main/wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../../main/wire/protocol/messages/offset-fetch.ts';
import type { HistoryRecorder } from '../history-recorder.ts';
import { TopicFetcher } from './fetcher.ts';
import type { SimulatedClient } from './simulated-client.ts';

export type ConsumerProtocolMemberOptions = {
  readonly group: string;
  readonly topic: string;
  readonly pauseMs: number;
  readonly pollsPerCommit: number;
};

type Assigned = readonly number[];

const rebalanceTimeoutMs = 3000;
const retryMs = 60;
/**
 * The OffsetCommit and OffsetFetch versions to use. Both identify topics by name, and OffsetFetch 9 carries the member
 * epoch.
 */
const commitVersion = 9;
const offsetFetchVersion = 9;
const leaveEpoch = -1;

export class ConsumerProtocolMember {
  readonly #client: SimulatedClient;
  readonly #options: ConsumerProtocolMemberOptions;
  readonly #history: HistoryRecorder;
  readonly #fetcher: TopicFetcher;
  readonly #committed = new Map<number, number>();
  #coordinator: number | null = null;
  #topicId = '';
  #memberId = '';
  #epoch = 0;
  #target: Assigned = [];
  #pollCount = 0;
  /**
   * Whether the coordinator is known to have this member's subscription and rebalance timeout. While false, every
   * heartbeat includes them.
   */
  #hasSentSubscription = false;

  constructor(client: SimulatedClient, options: ConsumerProtocolMemberOptions, history: HistoryRecorder) {
    this.#client = client;
    this.#options = options;
    this.#history = history;
    const { topic, group } = options;
    const reading = { topic, reader: client.name, group, isolation: 'read_committed', waitMs: 100 } as const;
    this.#fetcher = new TopicFetcher(client, reading, history);
  }

  /** The assigned partitions whose committed offset has reached the last known high watermark. */
  get caughtUp(): readonly number[] {
    const { positions, highWatermarks } = this.#fetcher;
    return [...positions.keys()].filter(
      (each) => (this.#committed.get(each) ?? 0) >= (highWatermarks.get(each) ?? Infinity),
    );
  }

  async run(): Promise<void> {
    const { pauseMs, pollsPerCommit } = this.#options;
    while (!this.#client.isStopped) {
      if (!(await this.#heartbeat())) {
        await this.#client.sleep(retryMs);
        continue;
      }
      if (this.#fetcher.positions.size > 0) await this.#fetcher.poll();
      if (++this.#pollCount % pollsPerCommit === 0) await this.#commit();
      await this.#client.sleep(pauseMs);
    }
    if (this.#epoch > 0 && this.#coordinator !== null) {
      await this.#commit();
      const request = { groupId: this.#options.group, memberId: this.#memberId, memberEpoch: leaveEpoch };
      await this.#client.request(this.#coordinator, consumerGroupHeartbeatApi, request);
    }
  }

  /** Sends a heartbeat and applies the assignment in the response. Returns false if either step failed. */
  async #heartbeat(): Promise<boolean> {
    const { group, topic } = this.#options;
    this.#coordinator ??= await this.#client.findCoordinator(0, this.#options.group);
    if (this.#coordinator === null || !(await this.#resolveTopicId())) return false;
    if (this.#memberId === '') this.#memberId = `${this.#client.name}-${this.#client.random.below(1_000_000)}`;
    const owned = [{ topicId: this.#topicId, partitions: [...this.#fetcher.positions.keys()] }];
    const introduction = this.#hasSentSubscription ? {} : { rebalanceTimeoutMs, subscribedTopicNames: [topic] };
    const request = { groupId: group, memberId: this.#memberId, memberEpoch: this.#epoch, ...introduction };
    const topicPartitions = this.#epoch === 0 ? [] : owned;
    const startMs = this.#client.nowMs;
    const coordinator = this.#coordinator;
    const response = await this.#client.request(coordinator, consumerGroupHeartbeatApi, {
      ...request,
      topicPartitions,
    });
    if (response === null || response.errorCode !== ErrorCode.NONE) {
      this.#handleError(response?.errorCode ?? null);
      return false;
    }
    this.#hasSentSubscription = true;
    const member = this.#memberId;
    for (const partition of topicPartitions[0]?.partitions ?? []) {
      this.#history.recordHeld({ startMs, group, member, coordinator, topic, partition });
    }
    this.#epoch = response.memberEpoch;
    if (response.assignment !== null) {
      this.#target =
        response.assignment.topicPartitions.find((each) => each.topicId === this.#topicId)?.partitions ?? [];
      for (const partition of this.#target) {
        this.#history.recordOwned({ group, member, coordinator, epoch: this.#epoch, topic, partition });
      }
    }
    return this.#reconcile();
  }

  /**
   * Applies the target assignment. It commits offsets before releasing revoked partitions, and starts new partitions at
   * the group's committed offsets. Returns false if the committed offsets could not be fetched.
   */
  async #reconcile(): Promise<boolean> {
    const { positions } = this.#fetcher;
    const revoked = [...positions.keys()].filter((each) => !this.#target.includes(each));
    if (revoked.length > 0) {
      await this.#commit();
      for (const partition of revoked) positions.delete(partition);
    }
    const added = this.#target.filter((each) => !positions.has(each));
    return added.length === 0 || this.#seek(added);
  }

  async #seek(partitionIndexes: readonly number[]): Promise<boolean> {
    const { group, topic } = this.#options;
    if (this.#coordinator === null) return false;
    const startMs = this.#client.nowMs;
    const topics = [{ name: topic, partitionIndexes: [...partitionIndexes] }];
    const groupRequest = { groupId: group, memberId: this.#memberId, memberEpoch: this.#epoch, topics };
    const request = { groups: [groupRequest], requireStable: true };
    const response = await this.#client.request(this.#coordinator, offsetFetchApi, request, offsetFetchVersion);
    const found = response?.groups[0];
    if (found?.errorCode !== ErrorCode.NONE) {
      this.#handleError(found?.errorCode ?? null);
      return false;
    }
    for (const row of found.topics[0]?.partitions ?? []) {
      const { partitionIndex: partition, committedOffset, committedLeaderEpoch, errorCode } = row;
      if (errorCode !== ErrorCode.NONE) return false;
      const offset = committedOffset < 0 ? null : committedOffset;
      this.#history.recordOffsetFetch({ startMs, group, topic, partition, offset });
      this.#fetcher.positions.set(partition, offset ?? 0);
      this.#fetcher.epochs.set(partition, committedLeaderEpoch);
      this.#committed.set(partition, offset ?? 0);
    }
    return true;
  }

  async #commit(): Promise<void> {
    const { group, topic } = this.#options;
    const offsets = [...this.#fetcher.positions];
    if (offsets.length === 0 || this.#coordinator === null || this.#epoch <= 0) return;
    const partitions = offsets.map(([partitionIndex, committedOffset]) => {
      const committedLeaderEpoch = this.#fetcher.epochs.get(partitionIndex) ?? -1;
      return { partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata: '' };
    });
    const startMs = this.#client.nowMs;
    const member = { memberId: this.#memberId, generationIdOrMemberEpoch: this.#epoch };
    const request = { groupId: group, ...member, topics: [{ name: topic, partitions }] };
    const response = await this.#client.request(this.#coordinator, offsetCommitApi, request, commitVersion);
    if (response === null) return this.#handleError(null);
    for (const { partitionIndex: partition, errorCode } of response.topics[0]?.partitions ?? []) {
      const offset = offsets.find(([each]) => each === partition)?.[1] ?? 0;
      // Ignore STALE_MEMBER_EPOCH, because the next heartbeat returns the new member epoch.
      if (errorCode === ErrorCode.STALE_MEMBER_EPOCH) continue;
      if (errorCode !== ErrorCode.NONE) return this.#handleError(errorCode);
      this.#committed.set(partition, offset);
      this.#history.recordCommit({ startMs, group, topic, partition, offset });
    }
  }

  async #resolveTopicId(): Promise<boolean> {
    if (this.#topicId !== '') return true;
    const found = await this.#client.describe(this.#client.anyBroker(), this.#options.topic);
    if (found?.errorCode === ErrorCode.NONE) this.#topicId = found.topicId;
    return this.#topicId !== '';
  }

  #handleError(errorCode: number | null): void {
    // After a failed request to the coordinator, the next heartbeat must include the subscription and the rebalance
    // timeout again.
    this.#hasSentSubscription = false;
    if (
      errorCode === ErrorCode.FENCED_MEMBER_EPOCH ||
      errorCode === ErrorCode.UNKNOWN_MEMBER_ID ||
      errorCode === ErrorCode.GROUP_ID_NOT_FOUND ||
      errorCode === ErrorCode.STALE_MEMBER_EPOCH
    ) {
      this.#epoch = 0;
      this.#target = [];
      this.#fetcher.positions.clear();
    } else this.#coordinator = null;
  }
}
