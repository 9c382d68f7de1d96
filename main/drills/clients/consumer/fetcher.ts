// Fetches a member's partitions as Kafka's Fetcher and OffsetFetcher do. Each leader has its own request in flight, so a
// silent broker stalls only its own partitions. A new leader must first confirm the member's position (KIP-320).

import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import { trackTransactions } from '../../../cluster/client/transactions.ts';
import type { StoredRecord } from '../../guarantees/history.ts';
import { kafkaDefaults } from '../producer-presets.ts';
import { pause } from '../../../runtime/pause.ts';
import { NetworkError } from '../../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';
import { fetchApi, type FetchResponse } from '../../../wire/protocol/messages/fetch.ts';
import { offsetForLeaderEpochApi } from '../../../wire/protocol/messages/offset-for-leader-epoch.ts';
import { iterateBatches } from '../../../wire/records/record-batch.ts';
import { retryBackoffMs } from '../producer/retry-backoff.ts';
import { readRecordIds } from '../read-topic.ts';
import type { AssignmentState, FetchPosition } from './assignment.ts';
import { FatalConsumerError } from './fatal-consumer-error.ts';
import type { GroupMemberOptions } from './group-member-options.ts';
import { errorReason, type TimelineEventCallback } from './member-marks.ts';
import { pauseMsMin } from '../../../core/clients/pauses.ts';

export type FetcherOptions = Omit<GroupMemberOptions, 'addMark'> & {
  /** The client for fetches, which block in long polls. */
  readonly client: ClusterClient;
  readonly assignment: AssignmentState;
  readonly addMark: TimelineEventCallback;
  readonly onFatalError: (error: FatalConsumerError) => void;
};

/** The records of one partition in a fetch response. */
export type FetchedRecords = {
  readonly partition: number;
  readonly leader: number;
  readonly highWatermark: number;
  readonly bytes: Buffer;
  readonly ids: ReadonlyMap<number, StoredRecord>;
  /** The offsets that no poll has returned yet. */
  readonly offsets: number[];
  /** The position from which `offsets` continue, or null after the last. Any other position makes them obsolete. */
  from: FetchPosition | null;
  /** The position after each batch. */
  readonly batchEnds: readonly FetchPosition[];
};

type PartitionRequest = {
  readonly partition: number;
  readonly position: FetchPosition;
  readonly leader: number;
  readonly currentLeaderEpoch: number;
};

/** Kafka's default for fetch.max.bytes. */
const fetchMaxBytes = 52_428_800;

const formatLeader = ({ leader, currentLeaderEpoch }: PartitionRequest): string => `${leader}@${currentLeaderEpoch}`;

export class Fetcher {
  /** The responses in the order of their arrival. The poll loop removes those that it has finished. */
  readonly buffer: FetchedRecords[] = [];
  readonly #options: FetcherOptions;
  readonly #onProgress: () => void;
  readonly #busyLeaders = new Set<number>();
  /** The leader and epoch for which each partition's position is known to be valid. */
  readonly #validatedFor = new Map<number, string>();
  readonly #retryAtMs = new Map<number, number>();
  #metadataExpiryMs = 0;
  #isRefreshing = false;
  /** The number of consecutive refreshes that brought no news. Each doubles the backoff (KIP-580). */
  #unchangedRefreshes = 0;

  constructor(options: FetcherOptions, onProgress: () => void) {
    this.#options = options;
    this.#onProgress = onProgress;
  }

  expireMetadata(): void {
    this.#metadataExpiryMs = 0;
  }

  /** Sends a request to every leader that has neither one in flight nor records in the buffer. */
  sendRequests(): void {
    const { client, topic, assignment } = this.#options;
    for (const partition of this.#validatedFor.keys())
      if (!assignment.positions.has(partition)) this.#validatedFor.delete(partition);
    const requests = [...assignment.positions].map(([partition, position]): PartitionRequest => {
      const currentLeaderEpoch = client.leaderEpochOf(topic, partition);
      return { partition, position, leader: client.leaderOf(topic, partition), currentLeaderEpoch };
    });
    for (const [leader, all] of Map.groupBy(requests, (request) => request.leader)) {
      const due = all.filter(({ partition }) => (this.#retryAtMs.get(partition) ?? 0) <= this.#nowMs);
      const hasRecords = this.buffer.some((fetched) => all.some(({ partition }) => partition === fetched.partition));
      if (leader < 0) {
        this.expireMetadata();
        for (const { partition } of all) {
          this.#validatedFor.delete(partition);
          this.#options.awaitsFetch(partition, this.#nowMs);
        }
      } else if (due.length > 0 && !hasRecords && !this.#busyLeaders.has(leader)) void this.#request(leader, due);
    }
    if (client.topic(topic) === null) this.expireMetadata();
    if (this.#nowMs >= this.#metadataExpiryMs && !this.#isRefreshing) void this.#refreshMetadata();
  }

  async #refreshMetadata(): Promise<void> {
    const { client, topic, plan, runtime, random } = this.#options;
    const isPeriodic = this.#metadataExpiryMs > 0;
    this.#isRefreshing = true;
    this.#metadataExpiryMs = this.#nowMs + plan.settings.metadataMaxAgeMs;
    const hasChanged = await client.refreshAfterFailure([topic]).catch(() => this.expireMetadata());
    this.#unchangedRefreshes = hasChanged === true || isPeriodic ? 0 : this.#unchangedRefreshes + 1;
    this.#onProgress();
    const backoff = { ...kafkaDefaults, retryBackoffMaxMs: plan.settings.retryBackoffMaxMs };
    await pause(runtime.clock, retryBackoffMs(backoff, Math.max(1, this.#unchangedRefreshes), random));
    this.#isRefreshing = false;
  }

  async #request(leader: number, requests: readonly PartitionRequest[]): Promise<void> {
    this.#busyLeaders.add(leader);
    const startMs = this.#nowMs;
    // A broker without new records holds a fetch, so the response is overdue only after that time.
    const dueMs = startMs + this.#options.plan.settings.fetchMaxWaitMs;
    for (const { partition } of requests) this.#options.awaitsFetch(partition, dueMs);
    for (const each of requests)
      if (each.position.leaderEpoch < 0) this.#validatedFor.set(each.partition, formatLeader(each));
    const isValidated = (each: PartitionRequest) => this.#validatedFor.get(each.partition) === formatLeader(each);
    try {
      if (!requests.every(isValidated))
        await this.#validate(
          leader,
          requests.filter((each) => !isValidated(each)),
        );
      const ready = requests.filter((each) => isValidated(each) && this.#isCurrent(each));
      if (ready.length > 0) await this.#fetch(leader, ready);
    } catch (error) {
      if (error instanceof FatalConsumerError) return this.#options.onFatalError(error);
      const hasExpired = this.#nowMs - startMs >= this.#options.plan.settings.requestTimeoutMs - 1;
      if (error instanceof NetworkError && hasExpired && requests.some((each) => this.#isAwaited(each)))
        this.#options.observed('fetchTimeout');
      this.#backOff(requests, errorReason(error));
    }
    this.#busyLeaders.delete(leader);
    this.#onProgress();
  }

  #backOff(requests: readonly PartitionRequest[], reason: string): void {
    if (requests.some((request) => this.#isCurrent(request))) this.#options.addMark('error', reason);
    for (const { partition } of requests) this.#retryAtMs.set(partition, this.#nowMs + kafkaDefaults.retryBackoffMs);
    for (const request of requests) {
      if (this.#isAwaited(request)) this.#options.awaitsFetch(request.partition, this.#nowMs);
    }
    this.expireMetadata();
  }

  /** Whether the member still depends on a request. It does not if it has since turned to another leader. */
  #isAwaited(request: PartitionRequest): boolean {
    const { client, topic } = this.#options;
    return this.#isCurrent(request) && request.leader === client.leaderOf(topic, request.partition);
  }

  #isCurrent({ partition, position }: PartitionRequest): boolean {
    return this.#options.assignment.positions.get(partition) === position;
  }

  /** Requests the end of each position's leader epoch. A position beyond it was truncated, and moves back to that end. */
  async #validate(leader: number, requests: readonly PartitionRequest[]): Promise<void> {
    const { client, topic, plan, assignment, addMark, observed } = this.#options;
    const partitions = requests.map(({ partition, currentLeaderEpoch, position: { leaderEpoch } }) => {
      return { partition, currentLeaderEpoch, leaderEpoch };
    });
    const response = await client.send(leader, offsetForLeaderEpochApi, {
      replicaId: -1,
      topics: [{ topic, partitions }],
    });
    for (const { partition, errorCode, leaderEpoch, endOffset } of response.topics[0]?.partitions ?? []) {
      const request = requests.find((each) => each.partition === partition);
      if (request === undefined || !this.#isCurrent(request)) continue;
      if (errorCode !== ErrorCode.NONE) {
        this.#backOff([request], `${errorName(errorCode)} from ${topic}-${partition}`);
        continue;
      }
      if (plan.offsetReset === 'none' && (leaderEpoch < 0 || endOffset < request.position.offset))
        throw new FatalConsumerError('LogTruncationException', partition);
      if (endOffset < 0 || leaderEpoch < 0) await assignment.reset(partition);
      else if (endOffset < request.position.offset) {
        addMark('note', `detected a truncation of ${topic}-${partition}: continues at ${endOffset}`);
        observed('truncated');
        assignment.seek(partition, { offset: endOffset, leaderEpoch });
      }
      this.#validatedFor.set(partition, formatLeader(request));
    }
  }

  async #fetch(leader: number, requests: readonly PartitionRequest[]): Promise<void> {
    const { client, topic, plan, fetched, wasServed } = this.#options;
    const { fetchMaxWaitMs: maxWaitMs, maxPartitionFetchBytes: partitionMaxBytes } = plan.settings;
    const partitions = requests.map(({ partition, currentLeaderEpoch, position }) => {
      return { partition, currentLeaderEpoch, fetchOffset: position.offset, partitionMaxBytes };
    });
    const sentMs = this.#nowMs;
    const response = await client.send(leader, fetchApi, {
      maxWaitMs,
      minBytes: 1,
      maxBytes: Math.min(fetchMaxBytes, partitionMaxBytes * partitions.length),
      isolationLevel: plan.isolation === 'read_committed' ? 1 : 0,
      topics: [{ topic, topicId: client.topic(topic)?.topicId ?? '', partitions }],
    });
    if (response.errorCode !== ErrorCode.NONE) throw new Error(errorName(response.errorCode));
    const isInTime = this.#nowMs - sentMs < maxWaitMs + pauseMsMin;
    const servedMs = isInTime ? sentMs : this.#nowMs;
    for (const part of response.responses[0]?.partitions ?? []) {
      fetched(leader, part.records?.length ?? 0);
      if (part.errorCode === ErrorCode.NONE) wasServed(part.partitionIndex, servedMs);
      const request = requests.find(({ partition }) => partition === part.partitionIndex);
      if (request !== undefined && this.#isCurrent(request)) await this.#receive(request, part);
    }
  }

  async #receive(
    request: PartitionRequest,
    part: FetchResponse['responses'][number]['partitions'][number],
  ): Promise<void> {
    const { client, topic, assignment, sawBounds } = this.#options;
    const { partition, leader, position: from } = request;
    const { errorCode, highWatermark, currentLeader } = part;
    if (errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) return assignment.reset(partition);
    if (errorCode !== ErrorCode.NONE) {
      if (currentLeader.leaderId >= 0)
        client.updateLeader(topic, partition, {
          leader: currentLeader.leaderId,
          leaderEpoch: currentLeader.leaderEpoch,
        });
      return this.#backOff([request], `${errorName(errorCode)} from ${topic}-${partition}`);
    }
    sawBounds(partition, highWatermark, part.lastStableOffset);
    const bytes = part.records ?? Buffer.alloc(0);
    const { offsets, names } = await readRecordIds(bytes, from.offset, { transactions: trackTransactions(part) });
    const ids = new Map(names.map((each) => [each.offset, each]));
    const batchEnds = Array.from(iterateBatches(bytes), ({ nextOffset, partitionLeaderEpoch }) => {
      return { offset: nextOffset, leaderEpoch: partitionLeaderEpoch };
    });
    this.#options.traces.of(partition).fetched = (batchEnds.at(-1) ?? from).offset;
    this.buffer.push({ partition, leader, highWatermark, bytes, ids, offsets, from, batchEnds });
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }
}
