// Replicates all partitions that this broker follows from one leader, using one long poll in an incremental fetch
// session. When the leader reports a diverging epoch, the follower truncates and fetches again.
//
// The fetch offset acknowledges every earlier record, so it is always the local log end offset. Fetched records are
// appended only if the partition still has the offset and leader epoch that were sent. Without that check, a delayed
// response could append records from a deposed leader or at the wrong offset.
//
// A partition is `ready` while it is being fetched. Its other states are:
// - `delayed`: backing off after an error, or throttled
// - `searching`: requesting the leader's offsets after OFFSET_OUT_OF_RANGE
// - `truncating`: truncating the log in time slices, and then waiting for it to be flushed to disk
// - `fenced`: waiting for metadata with a newer leader epoch, or stopped by a disk error

import type { BrokerId, TopicId } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { LogError, UnexpectedAppendOffsetError } from '../log/log-error.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { runInTimeSlices, stepsWhile } from '../../runtime/time-slices.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import type { LeaderConnections, ReplicationConfig, ReplicationThrottle } from './contract.ts';
import type { Deadline, DeadlineQueue } from './deadlines.ts';
import { initialSessionEpoch, nextSessionEpoch, noSessionId } from './fetch-session.ts';
import type { Partition } from './partition.ts';
import { computeFollowerTruncationOffset } from './truncation.ts';

type FetchedRow = FetchResponse['responses'][number]['partitions'][number];

type FollowedPartition = {
  readonly partition: Partition;
  state: 'ready' | 'delayed' | 'searching' | 'truncating' | 'fenced';
  /** True if the leader's fetch session includes this partition. */
  isInSession: boolean;
  /**
   * The fetch offset last sent for this partition. `sentEpoch` is the leader epoch in that request, and
   * `sentRequestNumber` identifies the request.
   */
  sentOffset: number;
  sentEpoch: number;
  sentRequestNumber: number;
  failureCount: number;
  delay: Deadline | null;
};

type SentRequest = { readonly number: number; readonly generation: number; readonly isFull: boolean };

/**
 * The maximum number of concurrent Fetch requests to the leader: one long poll, plus one request that interrupts it
 * when the set of partitions changes.
 */
const inFlightMax = 2;
/** The maximum number of partitions from one Fetch response that are processed in one time slice. */
const partitionsPerIteration = 256;
/** The longest pause before a throttled replica checks the quota again, so that a raised quota applies promptly. */
const throttlePauseMaxMs = 1000;
/**
 * The first backoff after a failure, which doubles up to `replica.fetch.backoff.ms`. It is short because the usual
 * cause is a new leader that has not yet applied its metadata.
 */
const firstBackoffMs = 20;

export type ReplicaFetcherOptions = {
  readonly leader: BrokerId;
  readonly nodeId: BrokerId;
  readonly clock: Clock;
  readonly config: ReplicationConfig;
  readonly connections: LeaderConnections;
  readonly deadlines: DeadlineQueue;
  readonly brokerEpoch: () => number;
  readonly throttle: ReplicationThrottle | null;
  readonly onBytes: (count: number) => void;
  /** Called when a disk error prevents writing to a replica. */
  readonly onStorageError: (partition: Partition, error: DiskError) => void;
  /**
   * Called after the fetcher has handled an event such as a Fetch response, so that waiting consumer fetches can return
   * any new records.
   */
  readonly afterEvent: () => void;
};

export class ReplicaFetcher {
  private readonly options: ReplicaFetcherOptions;
  private readonly followed = new Map<TopicId, Map<number, FollowedPartition>>();
  /**
   * The partitions that the next incremental Fetch must list, because they are new to the session or their offsets
   * changed.
   */
  private readonly changed = new Set<FollowedPartition>();
  /**
   * The partitions to remove from the leader's fetch session, as partition indexes by topic id. Partition objects are
   * unsuitable as keys, because a replica may be recreated between two requests.
   */
  private readonly forgotten = new Map<TopicId, Set<number>>();
  private readyCount = 0;
  private sessionId: number = noSessionId;
  private sessionEpoch = initialSessionEpoch;
  /**
   * True if the leader declined the last request to create a fetch session. The next fetch then requests a session
   * again. Such a fetch normally sets `maxWaitMs` to 0, but after a refusal it must long-poll to avoid a busy loop.
   */
  private wasRefusedSession = false;
  private inFlight = 0;
  private requestCount = 0;
  /** Incremented when the session is abandoned. Responses from an earlier generation are ignored. */
  private generation = 0;
  private failureCount = 0;
  private pause: Deadline | null = null;
  private isClosed = false;

  constructor(options: ReplicaFetcherOptions) {
    this.options = options;
  }

  /** Starts following a partition, or restarts it under a newer leader epoch. Call `fetchIfNeeded` afterwards. */
  add(partition: Partition): void {
    const { log } = partition;
    // Without leader epochs, a follower cannot find where its log diverges from the leader's. Truncate such a log to
    // its high watermark.
    if (log.latestEpoch === null && log.logEndOffset > log.highWatermark) partition.truncateTo(log.highWatermark);
    this.removeEntry(partition);
    const entry: FollowedPartition = {
      partition,
      state: 'ready',
      isInSession: false,
      sentOffset: -1,
      sentEpoch: -1,
      sentRequestNumber: 0,
      failureCount: 0,
      delay: null,
    };
    let partitions = this.followed.get(partition.topicId);
    if (partitions === undefined) this.followed.set(partition.topicId, (partitions = new Map()));
    partitions.set(partition.partition, entry);
    this.readyCount++;
    this.changed.add(entry);
  }

  remove(partition: Partition): void {
    this.removeEntry(partition);
  }

  /**
   * Sends a fetch if a partition is ready, no fetch is in flight and the fetcher is not backing off. May also interrupt
   * a long poll, so that the leader learns of added or removed partitions without delay.
   */
  fetchIfNeeded(): void {
    if (this.isClosed || this.pause !== null || this.readyCount === 0) return;
    const hasSessionChanges = this.changed.size > 0 || this.forgotten.size > 0;
    const mayInterrupt = this.inFlight < inFlightMax && hasSessionChanges && this.sessionId !== noSessionId;
    if (this.inFlight === 0 || mayInterrupt) this.send();
  }

  close(): void {
    this.isClosed = true;
    this.generation++;
    this.cancelPause();
    for (const partitions of this.followed.values()) {
      for (const entry of partitions.values()) if (entry.delay !== null) this.options.deadlines.cancel(entry.delay);
    }
    this.followed.clear();
    this.changed.clear();
    this.readyCount = 0;
  }

  private removeEntry(partition: Partition): void {
    const partitions = this.followed.get(partition.topicId);
    const entry = partitions?.get(partition.partition);
    if (partitions === undefined || entry === undefined) return;
    this.markNotReady(entry, 'fenced');
    partitions.delete(partition.partition);
    if (partitions.size === 0) this.followed.delete(partition.topicId);
  }

  private markNotReady(entry: FollowedPartition, state: 'delayed' | 'searching' | 'truncating' | 'fenced'): void {
    if (entry.state === 'ready') this.readyCount--;
    entry.state = state;
    if (entry.delay !== null) this.options.deadlines.cancel(entry.delay);
    entry.delay = null;
    this.changed.delete(entry);
    if (entry.isInSession) this.forget(entry.partition);
    entry.isInSession = false;
  }

  private markReady(entry: FollowedPartition): void {
    if (entry.state !== 'ready') this.readyCount++;
    entry.state = 'ready';
    this.changed.add(entry);
  }

  private backoffMsAfter(failureCount: number): number {
    const { retriesFetchesEarly, replicaFetchBackoffMs } = this.options.config;
    return Math.min(retriesFetchesEarly ? firstBackoffMs * 2 ** failureCount : Infinity, replicaFetchBackoffMs);
  }

  private delayEntry(entry: FollowedPartition): void {
    const backoffMs = this.backoffMsAfter(entry.failureCount);
    entry.failureCount++;
    this.pauseEntry(entry, backoffMs);
  }

  private pauseEntry(entry: FollowedPartition, pauseMs: number): void {
    this.markNotReady(entry, 'delayed');
    const { clock, deadlines } = this.options;
    entry.delay = deadlines.schedule(clock.monotonicMs() + pauseMs, () => {
      entry.delay = null;
      if (this.pauseIfOverQuota(entry)) return;
      this.markReady(entry);
      this.fetchIfNeeded();
    });
  }

  // Sends a full fetch to open a session, or an incremental one with only the changed partitions.

  private send(): void {
    const isFull = this.sessionEpoch === initialSessionEpoch;
    if (isFull) {
      this.forgotten.clear();
      for (const partitions of this.followed.values()) {
        for (const entry of partitions.values()) if (entry.state === 'ready') this.changed.add(entry);
      }
    }
    const sent: SentRequest = { number: ++this.requestCount, generation: this.generation, isFull };
    const request = this.buildRequest(sent);
    if (!isFull) this.sessionEpoch = nextSessionEpoch(this.sessionEpoch);
    this.inFlight++;
    this.options.connections.fetch(this.options.leader, request).then(
      (response) => this.onResponse(sent, response),
      () => this.onFailure(sent),
    );
  }

  private buildRequest(sent: SentRequest): Encodable<FetchRequest> {
    const { config, nodeId, brokerEpoch } = this.options;
    type Position = Encodable<FetchRequest['topics'][number]['partitions'][number]>;
    const byTopic = new Map<TopicId, Position[]>();
    for (const entry of this.changed) {
      const { partition } = entry;
      const { log } = partition;
      let positions = byTopic.get(partition.topicId);
      if (positions === undefined) byTopic.set(partition.topicId, (positions = []));
      entry.sentOffset = log.logEndOffset;
      entry.sentEpoch = partition.leaderEpoch;
      entry.sentRequestNumber = sent.number;
      entry.isInSession = true;
      this.cancelForget(partition);
      positions.push({
        partition: partition.partition,
        currentLeaderEpoch: partition.leaderEpoch,
        fetchOffset: log.logEndOffset,
        lastFetchedEpoch: log.latestEpoch ?? -1,
        logStartOffset: log.durableStart.offset,
        partitionMaxBytes: config.replicaFetchMaxBytes,
      });
      if (log.durableStart.offset < log.logStartOffset) this.reportLogStartWhenDurable(entry);
    }
    this.changed.clear();
    return {
      replicaState: { replicaId: nodeId, replicaEpoch: brokerEpoch() },
      // Do not long-poll in a fetch that requests a new session, unless the leader refused the last such request. The
      // follower cannot send partition changes to the leader until it has received the session id.
      maxWaitMs: sent.isFull && !this.wasRefusedSession ? 0 : config.replicaFetchWaitMaxMs,
      minBytes: config.replicaFetchMinBytes,
      maxBytes: config.replicaFetchResponseMaxBytes,
      isolationLevel: 0,
      sessionId: this.sessionId,
      sessionEpoch: this.sessionEpoch,
      topics: [...byTopic].map(([topicId, partitions]) => ({ topicId, partitions })),
      forgottenTopicsData: this.forgotten.size === 0 ? [] : this.takeForgotten(),
    };
  }

  /** The leader acknowledges DeleteRecords once the followers report the new start, so it must survive a kill. */
  private reportLogStartWhenDurable(entry: FollowedPartition): void {
    const { partition } = entry;
    partition.log.durableStart.sync().then(
      () => {
        const current = this.followed.get(partition.topicId)?.get(partition.partition);
        if (current?.state !== 'ready') return;
        this.changed.add(current);
        this.fetchIfNeeded();
      },
      (error: unknown) => {
        if (!(error instanceof DiskError)) throw error;
        if (!this.isClosed && !partition.isClosed) this.options.onStorageError(partition, error);
      },
    );
  }

  private forget({ topicId, partition }: Partition): void {
    const indexes = this.forgotten.get(topicId);
    if (indexes === undefined) this.forgotten.set(topicId, new Set([partition]));
    else indexes.add(partition);
  }

  /**
   * Cancels a partition's pending removal from the fetch session. A request must not list the same partition as both
   * fetched and forgotten, because the leader processes the forgotten partitions last.
   */
  private cancelForget({ topicId, partition }: Partition): void {
    const indexes = this.forgotten.get(topicId);
    if (indexes?.delete(partition) === true && indexes.size === 0) this.forgotten.delete(topicId);
  }

  private takeForgotten(): { topicId: TopicId; partitions: number[] }[] {
    const forgottenTopics = [...this.forgotten].map(([topicId, indexes]) => ({ topicId, partitions: [...indexes] }));
    this.forgotten.clear();
    return forgottenTopics;
  }

  private onFailure(sent: SentRequest): void {
    if (sent.generation !== this.generation) return;
    this.restartSession(this.sessionId);
    const { clock, deadlines } = this.options;
    const backoffMs = this.backoffMsAfter(this.failureCount);
    this.failureCount = Math.min(this.failureCount + 1, 16);
    this.cancelPause();
    this.pause = deadlines.schedule(clock.monotonicMs() + backoffMs, () => {
      this.pause = null;
      this.fetchIfNeeded();
    });
  }

  /**
   * Abandons the fetch session, so that the next request is a full fetch. That fetch asks the leader to drop session
   * `closing`. Pass `noSessionId` if the leader no longer has the session.
   */
  private restartSession(closing: number): void {
    this.generation++;
    this.inFlight = 0;
    this.sessionId = closing;
    this.sessionEpoch = initialSessionEpoch;
    for (const partitions of this.followed.values()) for (const entry of partitions.values()) entry.isInSession = false;
  }

  private cancelPause(): void {
    if (this.pause !== null) this.options.deadlines.cancel(this.pause);
    this.pause = null;
  }

  // Handles a Fetch response. A session error restarts the session at once, and any other top-level error backs off.

  private onResponse(sent: SentRequest, response: FetchResponse): void {
    if (sent.generation !== this.generation) return;
    this.failureCount = 0;
    if (response.errorCode !== ErrorCode.NONE) {
      this.inFlight--;
      const isSessionNotFound = response.errorCode === ErrorCode.FETCH_SESSION_ID_NOT_FOUND;
      if (isSessionError(response.errorCode)) {
        this.restartSession(isSessionNotFound ? noSessionId : this.sessionId);
        this.fetchIfNeeded();
      } else this.onFailure(sent);
      return;
    }
    this.updateSession(sent, response.sessionId);
    const applyPromise = runInTimeSlices(
      this.options.clock,
      this.applyPartitions(sent, response),
      partitionsPerIteration,
    );
    if (applyPromise === undefined) this.onResponseApplied(sent);
    else void applyPromise.then(() => this.onResponseApplied(sent));
  }

  /**
   * Called once a Fetch response has been applied. The next fetch is normally not sent before this call, so that its
   * fetch offsets acknowledge the appended records.
   */
  private onResponseApplied(sent: SentRequest): void {
    if (this.isClosed) return;
    if (sent.generation === this.generation) this.inFlight--;
    this.options.afterEvent();
    if (this.inFlight === 0) this.fetchIfNeeded();
  }

  /**
   * Applies a Fetch response, yielding after each partition. Appending to a thousand new partitions opens a thousand
   * files, which would otherwise block the event loop.
   */
  private *applyPartitions(sent: SentRequest, response: FetchResponse): Generator {
    const { generation } = this;
    for (const topic of response.responses) {
      const partitions = this.followed.get(topic.topicId as TopicId);
      if (partitions === undefined) continue;
      for (const row of topic.partitions) {
        // The session was abandoned while this generator was suspended.
        if (generation !== this.generation) return;
        const entry = partitions.get(row.partitionIndex);
        if (entry !== undefined) yield this.applyPartition(sent, entry, row);
      }
    }
  }

  private updateSession(sent: SentRequest, sessionId: number): void {
    if (sent.isFull) {
      this.sessionId = sessionId;
      this.sessionEpoch = sessionId === noSessionId ? initialSessionEpoch : 1;
      this.wasRefusedSession = sessionId === noSessionId;
    } else if (sessionId === noSessionId) {
      this.restartSession(noSessionId);
    }
  }

  private applyPartition(sent: SentRequest, entry: FollowedPartition, row: FetchedRow): void {
    const { partition } = entry;
    // Ignore a stale response. It is stale if the partition is no longer `ready`, was listed in a later request, or has
    // a new leader epoch.
    if (entry.state !== 'ready' || entry.sentRequestNumber > sent.number || entry.sentEpoch !== partition.leaderEpoch)
      return;
    if (partition.isClosed || partition.role.kind !== 'follower') return;
    try {
      switch (row.errorCode) {
        case ErrorCode.NONE:
          entry.failureCount = 0;
          if (row.divergingEpoch.epoch >= 0 || row.divergingEpoch.endOffset >= 0) this.truncate(entry, row);
          else this.append(entry, row);
          return;
        case ErrorCode.OFFSET_OUT_OF_RANGE:
          void this.handleOffsetOutOfRange(entry);
          return;
        case ErrorCode.FENCED_LEADER_EPOCH:
          // The leader has a newer epoch. Stop fetching the partition until that epoch arrives in this broker's
          // metadata.
          this.markNotReady(entry, 'fenced');
          return;
        default:
          this.delayEntry(entry);
      }
    } catch (error) {
      if (error instanceof DiskError) {
        this.markNotReady(entry, 'fenced');
        this.options.onStorageError(partition, error);
        return;
      }
      // The local log rejected the records, e.g. because they were corrupted or started at the wrong offset. Fetch them
      // again after a backoff.
      if (!isRefusedAppend(error)) throw error;
      this.delayEntry(entry);
    }
  }

  private append(entry: FollowedPartition, row: FetchedRow): void {
    const { partition } = entry;
    const { log } = partition;
    // The response is for an older fetch offset. Discard it and send the current offset with the next request.
    if (entry.sentOffset !== log.logEndOffset) {
      this.changed.add(entry);
      return;
    }
    const startBefore = log.logStartOffset;
    const records = row.records !== null && row.records.length > 0 ? row.records : null;
    if (records !== null) this.options.onBytes(records.length);
    partition.appendAsFollower(records, row.highWatermark, row.logStartOffset);
    if (records !== null || log.logStartOffset !== startBefore) this.changed.add(entry);
    if (records !== null) this.throttleEntry(entry, records.length);
  }

  /**
   * If the topic lists the replica as throttled, charges the bytes to the follower quota. Only a replica that is out of
   * sync is paused while the quota is exceeded.
   */
  private throttleEntry(entry: FollowedPartition, bytes: number): void {
    const { throttle } = this.options;
    const { topic, partition } = entry.partition;
    if (throttle?.isCharged(topic, partition) === true) throttle.record(bytes);
    this.pauseIfOverQuota(entry);
  }

  /** Pauses a throttled replica if the follower quota is exceeded. Returns true if the replica was paused. */
  private pauseIfOverQuota(entry: FollowedPartition): boolean {
    const waitMs = Math.min(this.throttleOf(entry)?.waitMs() ?? 0, throttlePauseMaxMs);
    if (waitMs !== 0) this.pauseEntry(entry, waitMs);
    return waitMs !== 0;
  }

  /** Returns the follower throttle, or null if the replica is not throttled. */
  private throttleOf({ partition: { topic, partition } }: FollowedPartition): ReplicationThrottle | null {
    const { throttle, nodeId } = this.options;
    return throttle?.isThrottled(topic, partition, nodeId) === true ? throttle : null;
  }

  /**
   * Truncates the log where it diverges from the leader's. If that changes nothing, backs off, because the same fetch
   * would get the same response.
   */
  private truncate(entry: FollowedPartition, row: FetchedRow): void {
    const { partition } = entry;
    const { log } = partition;
    const offset = computeFollowerTruncationOffset(log, row.divergingEpoch);
    if (offset < log.logEndOffset) return void this.runTruncation(entry, truncateInSteps(partition, offset));
    const epochBefore = log.latestEpoch;
    partition.truncateTo(offset);
    if (log.latestEpoch === epochBefore) this.delayEntry(entry);
    else this.changed.add(entry);
  }

  /**
   * Runs the steps of a truncation in time slices, and flushes the log asynchronously before fetching resumes. Otherwise
   * the next append would perform a blocking fsync and stall the whole broker. A change of leader cancels the steps.
   */
  private async runTruncation(entry: FollowedPartition, steps: Iterable<unknown>): Promise<void> {
    this.markNotReady(entry, 'truncating');
    const { partition } = entry;
    const { log } = partition;
    const isCurrent = (): boolean => !this.isClosed && entry.state === 'truncating' && !partition.isClosed;
    try {
      const rest = runInTimeSlices(
        this.options.clock,
        stepsWhile(() => isCurrent() && partition.log === log, steps),
      );
      if (rest !== undefined) await rest;
      if (log.hasPendingTruncation) await log.sync();
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      if (isCurrent()) this.options.onStorageError(partition, error);
      return;
    }
    if (!isCurrent()) return;
    this.markReady(entry);
    this.fetchIfNeeded();
  }

  /**
   * Handles OFFSET_OUT_OF_RANGE. If the leader's log ends before the local log (e.g. after an unclean election),
   * truncates to the leader's log end offset. If the leader's log starts after the local log ends (after retention or
   * DeleteRecords), restarts the local log at the leader's log start offset.
   */
  private async handleOffsetOutOfRange(entry: FollowedPartition): Promise<void> {
    this.markNotReady(entry, 'searching');
    const { partition } = entry;
    const epoch = partition.leaderEpoch;
    const isCurrent = (): boolean =>
      !this.isClosed &&
      entry.state === 'searching' &&
      partition.leaderEpoch === epoch &&
      !partition.isClosed &&
      partition.role.kind === 'follower';
    try {
      const latest = await this.listOffset(partition, epoch, -1);
      if (!isCurrent()) return;
      if (latest < partition.log.logEndOffset) {
        void this.runTruncation(entry, truncateInSteps(partition, latest));
      } else {
        const earliest = await this.listOffset(partition, epoch, -4);
        if (!isCurrent()) return;
        // The leader's offsets show that the fetch offset is in range after all, so there is nothing to truncate. Back
        // off to avoid a busy loop if the error persists.
        if (earliest <= partition.log.logEndOffset) return this.delayEntry(entry);
        void this.runTruncation(entry, restartInSteps(partition, earliest));
      }
      this.options.afterEvent();
    } catch (error) {
      if (!isCurrent()) return;
      if (error instanceof DiskError) this.options.onStorageError(partition, error);
      else this.delayEntry(entry);
    }
  }

  private async listOffset(partition: Partition, epoch: number, timestamp: number): Promise<number> {
    const response = await this.options.connections.listOffsets(this.options.leader, {
      replicaId: this.options.nodeId,
      isolationLevel: 0,
      topics: [
        {
          name: partition.topic,
          partitions: [{ partitionIndex: partition.partition, currentLeaderEpoch: epoch, timestamp }],
        },
      ],
    });
    const row = response.topics[0]?.partitions[0];
    if (row === undefined || row.errorCode !== ErrorCode.NONE) {
      throw new Error(`the leader of ${partition.name} did not return an offset: error ${row?.errorCode ?? 'none'}`);
    }
    return row.offset;
  }
}

function* truncateInSteps(partition: Partition, offset: number): Generator {
  partition.truncateTo(offset, yield* partition.log.prepareTruncation(offset));
}

function* restartInSteps(partition: Partition, offset: number): Generator {
  yield partition.truncateFullyAndStartAt(offset);
}

function isSessionError(errorCode: number): boolean {
  return (
    errorCode === ErrorCode.FETCH_SESSION_ID_NOT_FOUND ||
    errorCode === ErrorCode.INVALID_FETCH_SESSION_EPOCH ||
    errorCode === ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR
  );
}

function isRefusedAppend(error: unknown): boolean {
  return error instanceof LogError || error instanceof RecordsError || error instanceof UnexpectedAppendOffsetError;
}
