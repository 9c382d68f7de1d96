// One share partition on the partition leader (KIP-932). It holds the in-flight records and persists their state
// through the share coordinator.
//
// The phases are unloaded → loading → active, or `failed` if loading fails. The instance can be fenced in any phase. A
// failed or fenced instance is never reused.

import type { LeaderEpoch, TopicId } from '../../core/ids.ts';
import type { ShareGroupSettings } from '../coordinators/group/share/share-group-config.ts';
import type { ShareStateStore } from '../coordinators/share/share-state-store.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import {
  InFlightRecords,
  type AcknowledgementBatch,
  type AcquireRequest,
  type PendingShareStateWrite,
  type DeliveredOffsetRange,
  type AcknowledgeFailureReason,
  type PersistedOffsetRange,
} from './in-flight-records.ts';

export type SharePartitionOptions = {
  readonly groupId: string;
  readonly topicId: TopicId;
  readonly topic: string;
  readonly partition: number;
  readonly leaderEpoch: LeaderEpoch;
  readonly clock: Clock;
  readonly state: ShareStateStore;
  /** Returns the group's current settings. */
  readonly settings: () => ShareGroupSettings;
  /** Returns the start offset to use if the share coordinator has none stored, or an error. */
  readonly firstOffset: () => Promise<number | SharePartitionError>;
  /**
   * Called when waiting fetches should retry, for example because loading has ended or records may have become
   * available.
   */
  readonly onProgress: (partition: SharePartition) => void;
  /**
   * Called when the share coordinator rejects an acknowledgement or release with a fatal error, such as a stale leader
   * epoch or an unknown group. This share partition must then be discarded.
   */
  readonly onUnusable: (partition: SharePartition) => void;
};

export type SharePartitionError = { readonly errorCode: number; readonly errorMessage: string };

const noError: SharePartitionError = { errorCode: ErrorCode.NONE, errorMessage: '' };

export class SharePartition {
  readonly groupId: string;
  readonly topicId: TopicId;
  readonly topic: string;
  readonly partition: number;
  phase: 'unloaded' | 'loading' | 'active' | 'failed' | 'fenced' = 'unloaded';
  /** The error that made loading fail, or `noError`. */
  failure: SharePartitionError = noError;
  readonly #options: SharePartitionOptions;
  readonly #records = new InFlightRecords();
  #stateEpoch = 0;
  #lockExpiryTimer: Timer | null = null;
  /**
   * State changes that wait for the current write to finish. Only one write is in flight at a time, so that start
   * offsets are sent to the share coordinator in order.
   */
  #unwritten: {
    readonly stored: readonly PersistedOffsetRange[];
    readonly settle: (outcome: SharePartitionError) => void;
  }[] = [];
  #isWriting = false;

  constructor(options: SharePartitionOptions) {
    this.#options = options;
    const { groupId, topicId, topic, partition } = options;
    this.groupId = groupId;
    this.topicId = topicId;
    this.topic = topic;
    this.partition = partition;
  }

  // ── lifecycle ──

  async load(): Promise<void> {
    if (this.phase !== 'unloaded') return;
    this.phase = 'loading';
    const { groupId, topicId, partition, leaderEpoch, state, firstOffset } = this.#options;
    const { results } = await state.read({
      groupId,
      topics: [{ topicId, partitions: [{ partition, leaderEpoch }] }],
    });
    const stored = results[0]?.partitions[0];
    if (stored === undefined) return this.#fail({ errorCode: ErrorCode.UNKNOWN_SERVER_ERROR, errorMessage: '' });
    if (stored.errorCode !== ErrorCode.NONE) return this.#fail(clientError(stored.errorCode, stored.errorMessage));
    const start = stored.startOffset === -1 ? await firstOffset() : stored.startOffset;
    if (typeof start !== 'number') return this.#fail(start);
    if (this.#isFenced) return;
    this.#stateEpoch = stored.stateEpoch;
    this.#records.load(start, stored.stateBatches);
    this.phase = 'active';
    this.#options.onProgress(this);
  }

  #fail(failure: SharePartitionError): void {
    if (this.#isFenced) return;
    this.phase = 'failed';
    this.failure = failure;
    this.#options.onProgress(this);
  }

  /** Check this after every await, because the share partition may be fenced during the wait. */
  get #isFenced(): boolean {
    return this.phase === 'fenced';
  }

  /**
   * Permanently deactivates this instance, for example because leadership has moved or the group has no share sessions
   * left on this broker.
   */
  fence(): void {
    this.phase = 'fenced';
    this.#lockExpiryTimer?.cancel();
    this.#lockExpiryTimer = null;
  }

  // ── delivery ──

  get canAcquire(): boolean {
    return this.phase === 'active' && this.#records.canAcquire(this.#limits);
  }

  get nextFetchOffset(): number {
    return this.#records.nextFetchOffset;
  }

  get #limits() {
    const { deliveryCountLimit, partitionMaxRecordLocks } = this.#options.settings();
    return { deliveryCountLimit, recordLocksMax: partitionMaxRecordLocks };
  }

  acquire(wanted: Omit<AcquireRequest, 'lockedUntilMs'>): DeliveredOffsetRange[] {
    const { clock, settings } = this.#options;
    const lockedUntilMs = clock.monotonicMs() + settings().recordLockDurationMs;
    const given = this.#records.acquire({ ...wanted, lockedUntilMs }, this.#limits);
    this.#scheduleLockExpiry();
    return given;
  }

  /** Archives records of aborted transactions, which a read_committed group must not receive. */
  archiveAcquired(first: number, last: number): void {
    this.#records.archiveAcquired(first, last);
    // No consumer will acknowledge these aborted records, so advance the start offset now. The change need not be
    // persisted, because a later leader can tell from the log that the records were aborted.
    this.#records.advance();
  }

  // ── acknowledgement and release ──

  async acknowledge(memberId: string, batches: readonly AcknowledgementBatch[]): Promise<SharePartitionError> {
    if (this.phase !== 'active') return clientError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
    const { clock, settings } = this.#options;
    const { recordLockDurationMs, deliveryCountLimit, isRenewAllowed } = settings();
    if (!isRenewAllowed && batches.some(({ types }) => types.includes('renew'))) {
      return {
        errorCode: ErrorCode.INVALID_RECORD_STATE,
        errorMessage: 'Renewing acquisition locks is not enabled for the group.',
      };
    }
    const change: PendingShareStateWrite = { id: Symbol(memberId) };
    const renewedUntilMs = clock.monotonicMs() + recordLockDurationMs;
    const stored = this.#records.acknowledge(memberId, batches, change, { deliveryCountLimit, renewedUntilMs });
    if (typeof stored === 'string') return rejectionErrors[stored];
    this.#scheduleLockExpiry();
    return this.#store(change, stored);
  }

  /**
   * Releases the records that a departed member has acquired, and persists the change. Does nothing unless this share
   * partition is active.
   */
  async release(memberId: string): Promise<SharePartitionError> {
    if (this.phase !== 'active') return noError;
    const change: PendingShareStateWrite = { id: Symbol(memberId) };
    return this.#store(change, this.#records.release(memberId, change, this.#limits.deliveryCountLimit));
  }

  async #store(change: PendingShareStateWrite, stored: readonly PersistedOffsetRange[]): Promise<SharePartitionError> {
    if (stored.length === 0) return noError;
    const failure = await this.#write(stored);
    const { onProgress, onUnusable } = this.#options;
    const isStored = failure.errorCode === ErrorCode.NONE;
    this.#records.complete(change, isStored);
    // If this share partition was fenced during the write, do not report success. The new leader may have loaded the
    // state before the write arrived.
    if (this.#isFenced) return isStored ? clientError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null) : failure;
    this.#scheduleLockExpiry();
    if (isFatalShareError(failure.errorCode)) onUnusable(this);
    else onProgress(this);
    return failure;
  }

  #write(stored: readonly PersistedOffsetRange[]): Promise<SharePartitionError> {
    return new Promise((settle) => {
      this.#unwritten.push({ stored, settle });
      if (!this.#isWriting) void this.#writeAll();
    });
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true;
    while (this.#unwritten.length > 0) {
      const pendingWrites = this.#unwritten;
      this.#unwritten = [];
      const outcome = await this.#send(pendingWrites.flatMap(({ stored }) => stored));
      for (const { settle } of pendingWrites) settle(outcome);
    }
    this.#isWriting = false;
  }

  async #send(stateBatches: readonly PersistedOffsetRange[]): Promise<SharePartitionError> {
    const { groupId, topicId, partition, leaderEpoch, state } = this.#options;
    const { startOffset, deliveryCompleteCount } = this.#records;
    const stateEpoch = this.#stateEpoch;
    const written = { partition, stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, stateBatches };
    const { results } = await state.write({ groupId, topics: [{ topicId, partitions: [written] }] });
    const outcome = results[0]?.partitions[0];
    if (outcome === undefined) return clientError(ErrorCode.UNKNOWN_SERVER_ERROR, null);
    return outcome.errorCode === ErrorCode.NONE ? noError : clientError(outcome.errorCode, outcome.errorMessage);
  }

  /** Drops the in-flight records below the log start offset. */
  updateLogStartOffset(logStartOffset: number): void {
    this.#records.updateLogStartOffset(logStartOffset);
  }

  // ── acquisition locks ──

  #scheduleLockExpiry(): void {
    this.#lockExpiryTimer?.cancel();
    this.#lockExpiryTimer = null;
    const atMs = this.#records.nextUnlockMs;
    if (atMs === null || this.#isFenced) return;
    this.#lockExpiryTimer = this.#options.clock.at(atMs, () => this.#expire());
  }

  #expire(): void {
    this.#lockExpiryTimer = null;
    const { clock, onProgress } = this.#options;
    const stored = this.#records.expire(clock.monotonicMs(), this.#limits.deliveryCountLimit);
    this.#scheduleLockExpiry();
    if (stored.length === 0) return;
    // Persist the expired records' new state. A failed write is not rolled back: at worst, the next leader loads the
    // older state and delivers these records again.
    void this.#write(stored).then(() => {
      // Advancing past archived records makes room for new ones, so waiting fetches must retry.
      this.#records.advance();
      onProgress(this);
    });
    onProgress(this);
  }
}

/** Maps a share coordinator error to one that clients expect from a partition leader. */
function clientError(errorCode: number, errorMessage: string | null): SharePartitionError {
  const message = errorMessage ?? errorName(errorCode);
  switch (errorCode) {
    case ErrorCode.NOT_COORDINATOR:
    case ErrorCode.COORDINATOR_NOT_AVAILABLE:
    case ErrorCode.COORDINATOR_LOAD_IN_PROGRESS:
      return { errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE, errorMessage: message };
    case ErrorCode.FENCED_LEADER_EPOCH:
    case ErrorCode.FENCED_STATE_EPOCH:
      return { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, errorMessage: message };
    case ErrorCode.GROUP_ID_NOT_FOUND:
    case ErrorCode.UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode.NOT_LEADER_OR_FOLLOWER:
      return { errorCode, errorMessage: message };
    default:
      return { errorCode: ErrorCode.UNKNOWN_SERVER_ERROR, errorMessage: message };
  }
}

export function isFatalShareError(errorCode: number): boolean {
  switch (errorCode) {
    case ErrorCode.NOT_LEADER_OR_FOLLOWER:
    case ErrorCode.GROUP_ID_NOT_FOUND:
    case ErrorCode.UNKNOWN_TOPIC_OR_PARTITION:
      return true;
    default:
      return false;
  }
}

const invalidState = (errorMessage: string): SharePartitionError => ({
  errorCode: ErrorCode.INVALID_RECORD_STATE,
  errorMessage,
});
const invalidRequest = (errorMessage: string): SharePartitionError => ({
  errorCode: ErrorCode.INVALID_REQUEST,
  errorMessage,
});

const rejectionErrors: Readonly<Record<AcknowledgeFailureReason, SharePartitionError>> = {
  'not-acquired': invalidState('The batch cannot be acknowledged. The batch is not in the acquired state.'),
  'in-change': invalidState('The record state is invalid. The acknowledgement of delivery could not be completed.'),
  'not-owner': invalidState('Member is not the owner of batch record'),
  'unknown-offsets': invalidState('Batch record not found. The request batch offsets are not found in the cache.'),
  'past-first': invalidRequest('Batch record not found. The first offset in request is past acquired records.'),
  'past-last': invalidRequest('Batch record not found. The last offset in request is past acquired records.'),
};
