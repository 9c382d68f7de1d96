// The partition leader's side of share groups (KIP-932, Kafka's SharePartitionManager). It manages share sessions,
// share partitions and waiting fetches. Request validation is in share-requests.ts.

import { partitionName, type TopicId } from '../../core/ids.ts';
import { resolveShareGroupSettings, type ShareGroupConfig } from '../coordinators/group/share/share-group-config.ts';
import type { ShareStateStore } from '../coordinators/share/share-state-store.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { LogError } from '../log/log-error.ts';
import type { Partition } from '../replication/partition.ts';
import type { PartitionChangeKind, PartitionWatcher } from '../replication/partition-watchers.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import type { AcknowledgementBatch } from './in-flight-records.ts';
import { parseIsoDurationMs } from './iso-duration.ts';
import { SharePartition, type SharePartitionError } from './share-partition.ts';
import { ShareFetchReader, type ShareReadResult, type ShareReadRequest } from './share-reads.ts';
import {
  initialShareSessionEpoch,
  ShareSessionCache,
  type ShareSessionPartition,
  type ShareSessionRequest,
} from './share-sessions.ts';

export type SharePartitionManagerOptions = {
  readonly clock: Clock;
  readonly image: () => MetadataImage;
  readonly config: () => ShareGroupConfig;
  readonly state: ShareStateStore;
  /** Returns the local partition, or an error code if it is not available on this broker. */
  readonly find: (topicId: TopicId, partition: number) => Partition | number;
  readonly onBytesOut: (bytes: number) => void;
};

type CachedSharePartition = {
  readonly share: SharePartition;
  readonly led: Partition;
  readonly watcher: PartitionWatcher;
};

/** A partition that a share fetch cannot read, with the error to return to the client. */
export type UnreadablePartition = ShareSessionPartition & SharePartitionError;

export type ShareMemberFetchRequest = Omit<ShareReadRequest, 'partitions' | 'isReadCommitted'> & {
  readonly groupId: string;
  readonly partitions: readonly ShareSessionPartition[];
};

const durationPrefix = 'by_duration:';

export class SharePartitionManager {
  readonly sessions: ShareSessionCache;
  readonly #options: SharePartitionManagerOptions;
  readonly #reads: ShareFetchReader;
  readonly #cached = new Map<string, CachedSharePartition>();

  constructor(options: SharePartitionManagerOptions) {
    this.#options = options;
    this.sessions = new ShareSessionCache(() => options.config().maxShareSessions);
    this.#reads = new ShareFetchReader({
      clock: options.clock,
      leaderPartitionOf: (share) => this.#leaderPartitionOf(share),
      onBytesOut: options.onBytesOut,
    });
  }

  settings(groupId: string) {
    return resolveShareGroupSettings(this.#options.config(), this.#options.image(), groupId);
  }

  // ── sessions ──

  openSession(request: ShareSessionRequest): readonly ShareSessionPartition[] | number {
    const { groupId, memberId, epoch } = request;
    // Epoch 0 opens a new share session. Cancel the fetches still waiting in the member's old session, because they
    // would deliver records to a connection that the member has abandoned.
    const former = epoch === initialShareSessionEpoch ? this.sessions.partitionsOf(groupId, memberId) : [];
    for (const share of this.#sharesOf(groupId, former)) this.#reads.cancelFetches(share, memberId);
    return this.sessions.fetch(request);
  }

  #sharesOf(groupId: string, partitions: readonly ShareSessionPartition[]): SharePartition[] {
    return partitions.flatMap(({ topicId, partition }) => {
      const cached = this.#cached.get(cacheKey(groupId, topicId, partition));
      return cached === undefined ? [] : [cached.share];
    });
  }

  /** Closes a member's session, and releases the records that the member has acquired in the session's partitions. */
  async closeSession(groupId: string, memberId: string): Promise<void> {
    const shares = this.#sharesOf(groupId, this.sessions.close(groupId, memberId) ?? []);
    // Cancel the member's waiting fetches first. Otherwise they would acquire the released records again.
    for (const share of shares) this.#reads.cancelFetches(share, memberId);
    await Promise.all(shares.map((share) => share.release(memberId)));
    if (!this.sessions.hasMembers(groupId)) this.#evictGroup(groupId);
  }

  connectionClosed(connectionId: string): void {
    const member = this.sessions.memberOf(connectionId);
    this.sessions.connectionClosed(connectionId);
    if (member !== null) void this.closeSession(member.groupId, member.memberId);
  }

  // ── records ──

  async read(
    read: ShareMemberFetchRequest,
  ): Promise<{ rows: readonly ShareReadResult[]; unreadable: readonly UnreadablePartition[] }> {
    const partitions: SharePartition[] = [];
    const unreadable: UnreadablePartition[] = [];
    for (const each of read.partitions) {
      const found = this.#partitionOf(read.groupId, each);
      if (typeof found === 'number') unreadable.push({ ...each, ...errorOf(found) });
      else partitions.push(found);
    }
    const { groupId } = read;
    if (partitions.length === 0 || read.recordsMax <= 0 || read.maxBytes <= 0) return { rows: [], unreadable };
    // If any partition cannot be read, respond without waiting for records, so that the member can react to the error,
    // for example by looking up the new leader.
    const maxWaitMs = unreadable.length > 0 ? 0 : read.maxWaitMs;
    const { isReadCommitted } = this.settings(groupId);
    const rows = await this.#reads.read({ ...read, partitions, maxWaitMs, isReadCommitted });
    for (const { partition, errorCode } of rows) if (errorCode !== ErrorCode.NONE) this.#evict(partition);
    const delivered = rows.filter(({ acquired }) => acquired.length > 0).map(({ partition }) => partition);
    this.sessions.rotateDeliveredPartitions(groupId, read.memberId, delivered);
    return { rows, unreadable };
  }

  async acknowledge(
    groupId: string,
    memberId: string,
    { topicId, partition }: ShareSessionPartition,
    batches: readonly AcknowledgementBatch[],
  ): Promise<SharePartitionError> {
    const cached = this.#cached.get(cacheKey(groupId, topicId, partition));
    if (cached === undefined) return errorOf(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    return cached.share.acknowledge(memberId, batches);
  }

  close(): void {
    for (const { share } of [...this.#cached.values()]) this.#evict(share);
  }

  // ── share partitions ──

  #partitionOf(groupId: string, { topicId, partition }: ShareSessionPartition): SharePartition | number {
    const key = cacheKey(groupId, topicId, partition);
    const cached = this.#cached.get(key);
    if (cached !== undefined) return cached.share;
    const { clock, state, find } = this.#options;
    const leaderPartition = find(topicId as TopicId, partition);
    if (typeof leaderPartition === 'number') return leaderPartition;
    if (!leaderPartition.isLeader) return ErrorCode.NOT_LEADER_OR_FOLLOWER;
    const share = new SharePartition({
      groupId,
      topicId: leaderPartition.topicId,
      topic: leaderPartition.topic,
      partition,
      leaderEpoch: leaderPartition.leaderEpoch,
      clock,
      state,
      settings: () => this.settings(groupId),
      firstOffset: () => Promise.try(() => this.#firstOffset(groupId, leaderPartition)),
      onProgress: (each) => this.#reads.wake(each),
      onUnusable: (each) => this.#evict(each),
    });
    const watcher: PartitionWatcher = {
      isFollower: false,
      notify: (change: PartitionChangeKind) => this.#onChange(share, leaderPartition, change),
    };
    leaderPartition.watchers.add(watcher);
    this.#cached.set(key, { share, led: leaderPartition, watcher });
    void share.load();
    return share;
  }

  #onChange(share: SharePartition, leaderPartition: Partition, change: PartitionChangeKind): void {
    if (change === 'state' && (leaderPartition.isClosed || !leaderPartition.isLeader)) this.#evict(share);
    else if (change === 'data') this.#reads.wake(share);
  }

  #leaderPartitionOf({ groupId, topicId, partition }: SharePartition): Partition | number {
    const cached = this.#cached.get(cacheKey(groupId, topicId, partition));
    if (cached === undefined || cached.led.isClosed || !cached.led.isLeader) return ErrorCode.NOT_LEADER_OR_FOLLOWER;
    return cached.led;
  }

  /**
   * Removes a share partition from the cache and fences it. The next fetch reloads its state from the share
   * coordinator.
   */
  #evict(share: SharePartition): void {
    const key = cacheKey(share.groupId, share.topicId, share.partition);
    const cached = this.#cached.get(key);
    if (cached?.share !== share) return;
    this.#cached.delete(key);
    cached.led.watchers.delete(cached.watcher);
    share.fence();
    this.#reads.wake(share);
  }

  #evictGroup(groupId: string): void {
    for (const { share } of [...this.#cached.values()]) if (share.groupId === groupId) this.#evict(share);
  }

  #firstOffset(groupId: string, leaderPartition: Partition): number | SharePartitionError {
    try {
      return this.#resetOffset(this.settings(groupId).autoOffsetReset, leaderPartition);
    } catch (error) {
      if (error instanceof DiskError) return errorOf(ErrorCode.KAFKA_STORAGE_ERROR);
      if (error instanceof LogError) return errorOf(error.errorCode);
      throw error;
    }
  }

  #resetOffset(autoOffsetReset: string, { log, name }: Partition): number | SharePartitionError {
    if (autoOffsetReset === 'latest') return log.highWatermark;
    if (autoOffsetReset === 'earliest') return log.logStartOffset;
    const agoMs = parseIsoDurationMs(autoOffsetReset.slice(durationPrefix.length));
    const timestamp = this.#options.clock.wallMs() - (agoMs ?? 0);
    const found = log.offsetForTimestamp(timestamp);
    if (found !== null) return found.offset;
    return {
      errorCode: ErrorCode.OFFSET_NOT_AVAILABLE,
      errorMessage: `Offset for timestamp ${timestamp} not found for topic partition: ${name}`,
    };
  }
}

function errorOf(errorCode: number): SharePartitionError {
  return { errorCode, errorMessage: errorName(errorCode) };
}

function cacheKey(groupId: string, topicId: string, partition: number): string {
  return `${groupId}\0${partitionName(topicId, partition)}`;
}
