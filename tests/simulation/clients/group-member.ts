// A member of a classic consumer group. It joins, receives partitions from the group leader, reads from the committed
// offsets, commits its progress, and rejoins on a rebalance. Every commit carries a generation.

import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { heartbeatApi } from '../../../main/wire/protocol/messages/heartbeat.ts';
import { joinGroupApi, type JoinGroupResponse } from '../../../main/wire/protocol/messages/join-group.ts';
import { leaveGroupApi } from '../../../main/wire/protocol/messages/leave-group.ts';
import { offsetCommitApi } from '../../../main/wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../../main/wire/protocol/messages/offset-fetch.ts';
import { syncGroupApi } from '../../../main/wire/protocol/messages/sync-group.ts';
import type { HistoryRecorder } from '../history-recorder.ts';
import { TopicFetcher } from './fetcher.ts';
import type { SimulatedClient } from './simulated-client.ts';

export type ClassicGroupMemberOptions = {
  readonly topic: string;
  readonly group: string;
  readonly sessionTimeoutMs: number;
  readonly pauseMs: number;
  /** The number of polls between commits. */
  readonly pollsPerCommit: number;
};

type Generation = { readonly id: number; readonly memberId: string; readonly coordinator: number };

const retryMs = 60;
const joinTimeoutMs = 6000;
/** The OffsetCommit and OffsetFetch versions to use. Both identify topics by name. */
const commitVersion = 9;
const offsetFetchVersion = 7;

export class ClassicGroupMember {
  readonly #client: SimulatedClient;
  readonly #options: ClassicGroupMemberOptions;
  readonly #history: HistoryRecorder;
  #memberId = '';
  #coordinator: number | null = null;

  constructor(client: SimulatedClient, options: ClassicGroupMemberOptions, history: HistoryRecorder) {
    this.#client = client;
    this.#options = options;
    this.#history = history;
  }

  async run(): Promise<void> {
    while (!this.#client.isStopped) {
      const generation = await this.#join();
      if (generation === null) await this.#client.sleep(retryMs);
      else await this.#consume(generation);
    }
    if (this.#memberId !== '' && this.#coordinator !== null) {
      const request = { groupId: this.#options.group, members: [{ memberId: this.#memberId }] };
      await this.#client.request(this.#coordinator, leaveGroupApi, request);
    }
  }

  /** Joins the group. Returns null if the join failed and should be retried. */
  async #join(): Promise<(Generation & { readonly partitions: readonly number[] }) | null> {
    const { group, topic, sessionTimeoutMs } = this.#options;
    this.#coordinator ??= await this.#client.findCoordinator(0, this.#options.group);
    const coordinator = this.#coordinator;
    if (coordinator === null) return null;
    const request = {
      groupId: group,
      sessionTimeoutMs,
      rebalanceTimeoutMs: joinTimeoutMs / 2,
      memberId: this.#memberId,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: encodeSubscription([topic]) }],
    };
    const joined = await this.#client.request(coordinator, joinGroupApi, request, undefined, joinTimeoutMs);
    if (joined === null || joined.errorCode !== ErrorCode.NONE) {
      this.#handleError(joined?.errorCode ?? null, joined);
      return null;
    }
    this.#memberId = joined.memberId;
    const assignments = joined.leader === joined.memberId ? await this.#assign(joined) : [];
    const { generationId, memberId } = joined;
    const sync = {
      groupId: group,
      generationId,
      memberId,
      protocolType: 'consumer',
      protocolName: 'range',
      assignments,
    };
    const synced = await this.#client.request(coordinator, syncGroupApi, sync, undefined, joinTimeoutMs);
    if (synced?.errorCode !== ErrorCode.NONE) {
      this.#handleError(synced?.errorCode ?? null, null);
      return null;
    }
    return { id: generationId, memberId, coordinator, partitions: decodePartitions(synced.assignment) };
  }

  async #assign(joined: JoinGroupResponse): Promise<{ memberId: string; assignment: Buffer }[]> {
    const { topic } = this.#options;
    await this.#client.refresh(topic);
    // Wait until the metadata lists the topic's partitions. Otherwise every member would get an empty assignment.
    while (this.#client.partitionsOf(topic).length === 0 && !this.#client.isStopped) {
      await this.#client.sleep(retryMs);
      await this.#client.refresh(topic);
    }
    const partitions = this.#client.partitionsOf(topic);
    const ids = joined.members.map((member) => member.memberId).sort();
    return ids.map((memberId, index) => ({
      memberId,
      assignment: encodeAssignment(
        topic,
        partitions.filter((_, each) => each % ids.length === index),
      ),
    }));
  }

  /** Consumes the assigned partitions until this member has to rejoin the group or is stopped. */
  async #consume(generation: Generation & { readonly partitions: readonly number[] }): Promise<void> {
    const { topic, group, pauseMs, pollsPerCommit } = this.#options;
    const options = { topic, group, reader: this.#client.name, isolation: 'read_uncommitted', waitMs: 100 } as const;
    const fetcher = new TopicFetcher(this.#client, options, this.#history);
    if (!(await this.#seek(generation, fetcher))) return;
    let isOver = false;
    const watch = this.#heartbeatLoop(generation, () => isOver).then(() => {
      isOver = true;
    });
    for (let polls = 1; !isOver && !this.#client.isStopped; polls++) {
      await fetcher.poll(() => !isOver);
      if (polls % pollsPerCommit === 0 && !isOver) isOver = !(await this.#commit(generation, fetcher));
      await this.#client.sleep(pauseMs);
    }
    isOver = true;
    await watch;
  }

  /** Seeks to the group's committed offsets. Returns false if they could not be fetched. */
  async #seek(
    generation: Generation & { readonly partitions: readonly number[] },
    fetcher: TopicFetcher,
  ): Promise<boolean> {
    const { topic, group } = this.#options;
    if (generation.partitions.length === 0) return true;
    const startMs = this.#client.nowMs;
    const topics = [{ name: topic, partitionIndexes: [...generation.partitions] }];
    const request = { groupId: group, topics, requireStable: true };
    const response = await this.#client.request(generation.coordinator, offsetFetchApi, request, offsetFetchVersion);
    if (response === null || response.errorCode !== ErrorCode.NONE) {
      this.#handleError(response?.errorCode ?? null, null);
      return false;
    }
    for (const row of response.topics[0]?.partitions ?? []) {
      const { partitionIndex: partition, committedOffset, committedLeaderEpoch, errorCode } = row;
      if (errorCode !== ErrorCode.NONE) return false;
      const offset = committedOffset < 0 ? null : committedOffset;
      this.#history.recordOffsetFetch({ startMs, group, topic, partition, offset });
      fetcher.positions.set(partition, offset ?? 0);
      fetcher.epochs.set(partition, committedLeaderEpoch);
    }
    return true;
  }

  async #heartbeatLoop(generation: Generation, isOver: () => boolean): Promise<void> {
    const { group, sessionTimeoutMs } = this.#options;
    let lastResponseMs = this.#client.clock.monotonicMs();
    while (!isOver() && !this.#client.isStopped) {
      await this.#client.sleep(sessionTimeoutMs / 6);
      const request = { groupId: group, generationId: generation.id, memberId: generation.memberId };
      const response = await this.#client.request(generation.coordinator, heartbeatApi, request);
      if (response?.errorCode === ErrorCode.NONE) lastResponseMs = this.#client.clock.monotonicMs();
      else if (response !== null) return this.#handleError(response.errorCode, null);
      else if (this.#client.clock.monotonicMs() - lastResponseMs > sessionTimeoutMs)
        return this.#handleError(null, null);
    }
  }

  async #commit(generation: Generation, fetcher: TopicFetcher): Promise<boolean> {
    const { topic, group } = this.#options;
    const startMs = this.#client.nowMs;
    const offsets = [...fetcher.positions];
    if (offsets.length === 0) return true;
    const partitions = offsets.map(([partitionIndex, committedOffset]) => ({
      partitionIndex,
      committedOffset,
      committedLeaderEpoch: fetcher.epochs.get(partitionIndex) ?? -1,
      committedMetadata: '',
    }));
    const request = {
      groupId: group,
      generationIdOrMemberEpoch: generation.id,
      memberId: generation.memberId,
      topics: [{ name: topic, partitions }],
    };
    const response = await this.#client.request(generation.coordinator, offsetCommitApi, request, commitVersion);
    if (response === null) {
      this.#handleError(null, null);
      return false;
    }
    for (const { partitionIndex: partition, errorCode } of response.topics[0]?.partitions ?? []) {
      const offset = offsets.find(([each]) => each === partition)?.[1] ?? 0;
      if (errorCode === ErrorCode.NONE) this.#history.recordCommit({ startMs, group, topic, partition, offset });
      else {
        this.#handleError(errorCode, null);
        return false;
      }
    }
    return true;
  }

  /**
   * Updates the member id or forgets the coordinator, depending on the error. A null code means that there was no
   * response.
   */
  #handleError(errorCode: number | null, joined: JoinGroupResponse | null): void {
    switch (errorCode) {
      case ErrorCode.MEMBER_ID_REQUIRED:
        this.#memberId = joined?.memberId ?? '';
        return;
      case ErrorCode.UNKNOWN_MEMBER_ID:
      case ErrorCode.ILLEGAL_GENERATION:
      case ErrorCode.FENCED_INSTANCE_ID:
        this.#memberId = '';
        return;
      case ErrorCode.REBALANCE_IN_PROGRESS:
        return;
      default:
        this.#coordinator = null;
    }
  }
}

/** Encodes a version 0 subscription to the given topics, without user data. */
function encodeSubscription(names: readonly string[]): Buffer {
  return Buffer.concat([Buffer.from([0, 0]), int32(names.length), ...names.map((name) => string(name)), int32(-1)]);
}

/** Encodes a version 0 assignment of partitions of one topic. */
function encodeAssignment(topic: string, partitions: readonly number[]): Buffer {
  const list = partitions.map((partition) => int32(partition));
  return Buffer.concat([Buffer.from([0, 0]), int32(1), string(topic), int32(list.length), ...list, int32(-1)]);
}

function decodePartitions(assignment: Buffer): number[] {
  if (assignment.length === 0) return [];
  const start = 8 + assignment.readInt16BE(6);
  const count = assignment.readInt32BE(start);
  return Array.from({ length: count }, (_, index) => assignment.readInt32BE(start + 4 + 4 * index));
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function string(text: string): Buffer {
  const bytes = Buffer.alloc(2);
  bytes.writeInt16BE(text.length);
  return Buffer.concat([bytes, Buffer.from(text, 'latin1')]);
}
