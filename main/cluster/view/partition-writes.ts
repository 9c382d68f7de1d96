// Follows the writes of one producer to one partition, and measures how long they waited. No clock is read.
//
// A producer is paused only while it has a write waiting. The evidence is the timestamp of a record, a retriable error, a
// request that is overdue, or a search for the leader. A dead broker reports nothing, so a producer that has just written
// to it is assumed to be blocked. The next acknowledged write replaces that assumption with the evidence.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { WritePause } from '../../contract/producer-views.ts';
import { pauseMsMin } from '../../core/pauses.ts';
import type { AcknowledgedRange } from './acknowledged-offsets.ts';
import { findSearches } from './leader-searches.ts';
import { errorRetryMs, RejectedRecords } from './rejected-records.ts';

export type MeasuredPause = { -readonly [Name in 'fromMs' | 'toMs' | 'bound']: WritePause[Name] } & {
  mayHaveExpired?: boolean;
  /** The previous acknowledgement on the partition. */
  readonly afterMs: number;
  /** `slow` means that a write took long, although nothing was seen to block it. */
  readonly cause: 'lostLeader' | 'blocked' | 'slow';
};

/** The evidence that all partitions of a producer share. */
export type ProducerEvidence = {
  /** Whether the timestamp of a record gives the start of its wait, even after retries. */
  readonly hasExactTimestamps: boolean;
  /** Whether the application sets the timestamps, so that a wait is seen only from the arrival of its request. */
  readonly copiesTimestamps: boolean;
  /** How long a write takes when nothing disturbs it, which includes the producer's `linger.ms`. */
  readonly usualWaitMs: number;
  /** The times of the producer's Metadata requests for the topic, oldest first. */
  readonly lookupsMs: readonly number[];
};

export type LeaderState = {
  readonly isLost: boolean;
  /** Whether a write to the lost leader fails at once, and another broker would see the search for a new one. */
  readonly isSearchVisible: boolean;
};

type LeaderLoss = { readonly atMs: number; readonly wasSteady: boolean; isSearchHidden: boolean };

type Wait = {
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether the client may have given up on the records at an unknown time before `toMs`. */
  readonly mayBeShorter: boolean;
};

type Block = {
  /** The period for which there is evidence of a waiting write, or null if the block is only assumed. */
  proof: { fromMs: number; toMs: number } | null;
  /**
   * The parts of `proof` in which some record is known to have waited, oldest first. Between them, the producer may have
   * given up on its records and had nothing to send.
   */
  readonly waits: Wait[];
  /** The last time at which the partition was known or assumed to be blocked. */
  evidenceMs: number;
  /** How long after `evidenceMs` the producer is still assumed to be retrying. */
  readonly retryMs: number;
};

/** The loss of a leader blocks only the producers that wrote to the partition within this time. */
export const recentMs = 3000;
/**
 * A producer that writes to a partition at least this often probably has records waiting after a failover. It therefore
 * stays blocked until it has found the new leader. A request to a frozen broker is retried only when it times out, which
 * takes 60 s in librdkafka.
 */
export const steadyMs = 1000;
const steadyRetryMs = 65_000;
/** A request to a dead broker fails at once, so only the client's backoff delays its retry. */
const refusedRetryMs = 12_000;
const waitsMax = 1000;
/** Evidence that begins within this time of the loss of the leader covers the whole outage. */
const coveredMs = 400;
/** No client is expected to give up on a request sooner than this. */
const timeoutMsMin = 1000;
/** Threads and instances that share a client id can reorder timestamps by this much. */
const reorderMsMax = 500;
/** Retries can arrive out of order for this long after a failure. */
const reorderWindowMs = 10_000;
const acceptedIdsMax = 20_000;

export class PartitionWrites {
  readonly rejected = new RejectedRecords();
  seenMs = -Infinity;
  /** The broker that acknowledged the latest write, if it was no longer the leader by then. */
  staleLeader: number | null = null;
  readonly #onPause: (pause: MeasuredPause) => void;
  /** The broker that accepted each of the recently identified records, or null if several records have this id. */
  readonly #acceptedBy = new Map<number, number | null>();
  #isSteady = false;
  #stampedWallMs = -Infinity;
  /** The time of the latest acknowledgement that followed an error, a block or a change of leaders. */
  #troubledMs = -Infinity;
  #acknowledged = { atMs: -Infinity, brokerId: -1 };
  #block: Block | null = null;
  #loss: LeaderLoss | null = null;
  #lastPause: MeasuredPause | null = null;

  /** `onPause` receives each finished pause, and receives it again if later evidence has corrected it. */
  constructor(onPause: (pause: MeasuredPause) => void) {
    this.#onPause = onPause;
  }

  get isBlocked(): boolean {
    return this.#block !== null;
  }

  touch(nowMs: number): void {
    if (nowMs !== this.seenMs) this.#isSteady = nowMs - this.seenMs <= steadyMs;
    this.seenMs = nowMs;
  }

  /** `createdMs` is the earliest time at which the batch is known to have waited. */
  accept(brokerId: number, outcome: WriteOutcome, createdMs: number, evidence: ProducerEvidence): void {
    const { atMs: toMs } = outcome;
    const waitedMs = Math.min(createdMs, this.rejected.resolve(outcome));
    const provenMs = Math.min(waitedMs, this.#block?.proof?.fromMs ?? Infinity);
    const waits = this.#loss === null ? (this.#block?.waits ?? []) : [];
    addWait(waits, { fromMs: waitedMs, toMs, mayBeShorter: false });
    const cause = this.#loss !== null ? 'lostLeader' : this.#block !== null ? 'blocked' : 'slow';
    const start = this.#findStart(
      provenMs,
      toMs,
      evidence,
      brokerId !== this.#acknowledged.brokerId && this.#acknowledged.brokerId >= 0,
    );
    // The producer has given up on its oldest records, at a time that an unreachable leader could not see.
    // Such a client also searches for a leader while it has nothing to send, so only its records prove a wait.
    const isContinuous = this.#loss === null && waits.every(({ mayBeShorter }) => !mayBeShorter);
    const hasDropped = evidence.hasExactTimestamps && (isContinuous ? provenMs : waitedMs) - start.fromMs > coveredMs;
    const bound = hasDropped ? 'maximum' : start.bound;
    // A lower bound omits the waits between the loss of the leader and the first evidence, which an upper bound must cover.
    const fromMs =
      hasDropped && start.bound === 'minimum' ? Math.min(start.fromMs, this.#loss?.atMs ?? Infinity) : start.fromMs;
    // A steady producer whose oldest waiting record is much younger than the outage has dropped the earlier ones.
    const isOldestMissing =
      evidence.hasExactTimestamps &&
      this.#loss?.wasSteady === true &&
      waitedMs - this.#loss.atMs > steadyMs + coveredMs &&
      toMs - waitedMs >= timeoutMsMin;
    const expiry = isOldestMissing ? { mayHaveExpired: true } : {};
    this.#recordEndedSearches(toMs, evidence);
    if (waits.length > 1) this.#recordWaits(waits, cause);
    else if (cause === 'lostLeader' || toMs - fromMs >= pauseMsMin + evidence.usualWaitMs)
      this.#record({ fromMs, bound, toMs, afterMs: this.#acknowledged.atMs, cause, ...expiry });
    this.#acknowledged = { atMs: toMs, brokerId };
    this.#block = null;
    this.#loss = null;
  }

  /** Takes a final error, which ends the wait of its records. */
  reject(outcome: WriteOutcome, createdMs: number, { usualWaitMs }: ProducerEvidence): void {
    const fromMs = Math.min(createdMs, this.rejected.resolve(outcome));
    if (outcome.atMs - fromMs < pauseMsMin + usualWaitMs) return;
    // A request that waited for an unreachable leader can outlast the client's own timeout.
    const bound = this.#loss === null ? 'exact' : 'maximum';
    this.#record({ fromMs, toMs: outcome.atMs, bound, afterMs: this.#acknowledged.atMs, cause: 'slow' });
  }

  /**
   * Takes the timestamp of an acknowledged batch, and returns whether it is much older than that of an earlier one. A
   * producer that stamps its own records sends them in that order, unless a failure has made it retry.
   */
  isStampedOutOfOrder(brokerId: number, { createdWallMs, atMs }: WriteOutcome): boolean {
    const isOutOfOrder = createdWallMs < this.#stampedWallMs - reorderMsMax;
    this.#stampedWallMs = createdWallMs;
    const hasNewLeader = this.#acknowledged.brokerId >= 0 && brokerId !== this.#acknowledged.brokerId;
    if (hasNewLeader || this.#block !== null || this.#loss !== null || !this.rejected.isEmpty) this.#troubledMs = atMs;
    return isOutOfOrder && atMs - this.#troubledMs > reorderWindowMs;
  }

  noteAccepted(brokerId: number, ids: readonly number[]): void {
    for (const id of ids) this.#acceptedBy.set(id, this.#acceptedBy.has(id) ? null : brokerId);
    for (const id of this.#acceptedBy.keys()) {
      if (this.#acceptedBy.size <= acceptedIdsMax) break;
      this.#acceptedBy.delete(id);
    }
  }

  /** Returns the state of each record of an acknowledgement that may not have reached the client, or undefined if it did. */
  trackDelivery(
    brokerId: number,
    { kind, ids, atMs }: WriteOutcome,
    createdMs: number,
    timeoutMs = Infinity,
  ): AcknowledgedRange['stateOf'] {
    // Java fails a batch in flight at its delivery timeout, which is at least its request timeout, and keeps the connection.
    const mayBeIgnored = kind !== 'accepted' || atMs - createdMs >= Math.max(timeoutMsMin, timeoutMs - coveredMs);
    if (!mayBeIgnored && (ids === null || atMs - createdMs < timeoutMsMin)) return undefined;
    return (index) => {
      const id = ids?.[index];
      if (this.#wasAcceptedElsewhere(brokerId, id)) return 'resent';
      // KafkaJS sends a record again on the same connection after a timeout, and ignores the earlier responses.
      return mayBeIgnored || this.#acceptedBy.get(id ?? NaN) === null ? 'uncertain' : 'acknowledged';
    };
  }

  #wasAcceptedElsewhere(brokerId: number, id: number | undefined): boolean {
    return (this.#acceptedBy.get(id ?? NaN) ?? brokerId) !== brokerId;
  }

  /**
   * Whether the client may have stopped waiting for a response, although its connection seemed open. It has then sent the
   * records to another broker, or has searched for one.
   */
  mayHaveGivenUp(
    brokerId: number,
    { ids, atMs }: WriteOutcome,
    createdMs: number,
    evidence: ProducerEvidence,
  ): boolean {
    if (atMs - createdMs < timeoutMsMin) return false;
    if (ids?.some((id) => this.#wasAcceptedElsewhere(brokerId, id))) return true;
    return evidence.lookupsMs.some((lookupMs) => lookupMs > createdMs + timeoutMsMin / 2 && lookupMs < atMs);
  }

  /** Takes a retriable error, an overdue request, or a request that the client has abandoned. */
  wait(brokerId: number, { kind, atMs }: WriteOutcome, createdMs: number, evidence: ProducerEvidence): void {
    const pause = this.#lastPause;
    if (kind === 'abandoned' && pause !== null && createdMs > pause.afterMs - coveredMs && createdMs < pause.toMs) {
      // A broker that returns finds the first attempt of a write whose retry has already succeeded.
      // A retry that keeps its timestamp would have been as old as this attempt, so the client gave up on an older one.
      if (evidence.hasExactTimestamps && pause.fromMs - createdMs > coveredMs) pause.mayHaveExpired = true;
      if (evidence.hasExactTimestamps && (pause.bound === 'maximum' || pause.fromMs - createdMs > coveredMs))
        this.#onPause(Object.assign(pause, { fromMs: Math.min(createdMs, pause.fromMs), bound: 'maximum' }));
      else if (pause.bound === 'maximum' || createdMs < pause.fromMs)
        this.#onPause(Object.assign(pause, { fromMs: createdMs, bound: 'minimum' }));
      return;
    }
    const hasMovedOn = this.#acknowledged.brokerId !== brokerId && this.#acknowledged.atMs > createdMs;
    if (kind !== 'retriable' && hasMovedOn) return;
    const block = (this.#block ??= { proof: null, waits: [], evidenceMs: atMs, retryMs: errorRetryMs });
    block.proof = { fromMs: Math.min(createdMs, block.proof?.fromMs ?? Infinity), toMs: atMs };
    // A broker can find an abandoned request long after the client has given up on it, for example after a freeze.
    // A broker that keeps responding with errors sees the connection close at once.
    const mayBeLate = this.#loss !== null || this.rejected.isEmpty;
    const mayBeShorter = kind === 'abandoned' && mayBeLate && atMs - createdMs >= timeoutMsMin;
    addWait(block.waits, { fromMs: createdMs, toMs: atMs, mayBeShorter });
    block.evidenceMs = Math.max(block.evidenceMs, atMs);
  }

  /** Advances to `nowMs`, and returns the start of the block that is still open, if any. */
  update(
    nowMs: number,
    leader: LeaderState,
    isConnected: boolean,
    evidence: ProducerEvidence,
  ): { readonly fromMs: number; readonly isAssumed: boolean } | null {
    this.rejected.expire(nowMs);
    const silentMs = nowMs - this.seenMs;
    if (leader.isLost && isConnected) {
      const wasSteady = this.#isSteady && silentMs <= steadyMs;
      this.#loss ??= { atMs: nowMs, wasSteady, isSearchHidden: false };
      this.#loss.isSearchHidden ||= !leader.isSearchVisible;
      if (silentMs <= recentMs)
        this.#block ??= { proof: null, waits: [], evidenceMs: nowMs, retryMs: wasSteady ? steadyRetryMs : 0 };
      if (this.#block !== null) this.#block.evidenceMs = nowMs;
    }
    const block = this.#block;
    if (block === null) return null;
    const retryMs = this.#loss?.isSearchHidden === false ? Math.min(block.retryMs, refusedRetryMs) : block.retryMs;
    if (isConnected && nowMs - block.evidenceMs <= retryMs) {
      const { fromMs, bound } = this.#findStart(block.proof?.fromMs ?? Infinity, nowMs, evidence, false);
      const isUnproven = evidence.hasExactTimestamps && (block.waits.at(-1)?.mayBeShorter ?? true);
      if (fromMs < Infinity) return { fromMs, isAssumed: bound === 'maximum' || isUnproven };
      return { fromMs: this.#loss?.atMs ?? nowMs, isAssumed: true };
    }
    const common = { afterMs: this.#acknowledged.atMs, cause: this.#loss === null ? 'blocked' : 'lostLeader' } as const;
    this.#recordEndedSearches(nowMs, evidence);
    if (block.proof !== null) this.#recordWaits(block.waits, common.cause);
    else if (!isConnected && this.#loss !== null)
      this.#record({ ...common, fromMs: this.#loss.atMs, toMs: block.evidenceMs, bound: 'maximum' });
    this.#block = null;
    return null;
  }

  /** Returns the start of a wait that lasted until `toMs`, given the earliest evidence from the requests themselves. */
  #findStart(
    provenMs: number,
    toMs: number,
    evidence: ProducerEvidence,
    hasNewLeader: boolean,
  ): Pick<MeasuredPause, 'fromMs' | 'bound'> {
    const loss = this.#loss;
    const searchMs = loss !== null || hasNewLeader ? this.#findSearches(toMs, evidence).openSinceMs : Infinity;
    const fromMs = Math.min(provenMs, searchMs);
    // The other writes of a client that stamps each attempt may still be backing off, and their retries will look new.
    // Such a client may also have timed out and ignored a late response.
    const mayBeRetrying = !evidence.hasExactTimestamps && (loss !== null || toMs - fromMs >= timeoutMsMin);
    const bound = searchMs < Infinity || evidence.copiesTimestamps || mayBeRetrying ? 'minimum' : 'exact';
    if (loss === null || fromMs - loss.atMs <= coveredMs) return { fromMs, bound };
    // A producer that has a delivery timeout drops its older records, and those never reach a broker.
    if (evidence.hasExactTimestamps)
      return { fromMs, bound: loss.wasSteady && toMs - fromMs >= pauseMsMin ? 'minimum' : 'exact' };
    if (!loss.isSearchHidden) return { fromMs, bound: 'minimum' };
    if (searchMs === Infinity && toMs - fromMs >= pauseMsMin) return { fromMs, bound };
    return loss.wasSteady ? { fromMs: loss.atMs, bound: 'maximum' } : { fromMs, bound: 'minimum' };
  }

  #findSearches(toMs: number, { lookupsMs, hasExactTimestamps }: ProducerEvidence): ReturnType<typeof findSearches> {
    const own = lookupsMs.filter((each) => each > this.#acknowledged.atMs && each <= toMs);
    return findSearches(own, toMs, hasExactTimestamps);
  }

  /** Records the searches for a lost leader that ended without a write. Only some clients search with nothing to send. */
  #recordEndedSearches(toMs: number, evidence: ProducerEvidence): void {
    if (this.#loss === null || evidence.hasExactTimestamps || evidence.copiesTimestamps) return;
    const common = { bound: 'minimum', afterMs: this.#acknowledged.atMs, cause: 'lostLeader' } as const;
    for (const search of this.#findSearches(toMs, evidence).ended)
      if (search.toMs - search.fromMs >= pauseMsMin) this.#record({ ...search, ...common, mayHaveExpired: true });
  }

  /** Records the waits of a block as bounds, because no broker sees when a producer gives up on a record. */
  #recordWaits(waits: readonly Wait[], cause: MeasuredPause['cause']): void {
    for (const [index, { fromMs, toMs, mayBeShorter }] of waits.entries()) {
      const bound = mayBeShorter ? 'maximum' : 'minimum';
      if (toMs - fromMs >= pauseMsMin || index === waits.length - 1)
        this.#record({ fromMs, toMs, bound, afterMs: this.#acknowledged.atMs, cause });
    }
  }

  /** Keeps only the longest of several waits that overlap. */
  #record(pause: MeasuredPause): void {
    const last = this.#lastPause;
    if (last === null || pause.fromMs >= last.toMs || pause.cause === 'lostLeader') {
      this.#lastPause = pause;
      this.#onPause(pause);
    } else if (pause.toMs - pause.fromMs > last.toMs - last.fromMs)
      this.#onPause(Object.assign(last, { fromMs: pause.fromMs, toMs: pause.toMs, bound: pause.bound }));
  }
}

/** Adds a wait, and joins it with the latest ones that it overlaps. */
function addWait(waits: Wait[], wait: Wait): void {
  let joined = wait;
  for (let last = waits.at(-1); last !== undefined && last.toMs >= joined.fromMs; last = waits.at(-1)) {
    const [fromMs, toMs] = [Math.min(joined.fromMs, last.fromMs), Math.max(joined.toMs, last.toMs)];
    const proven = [joined, last].filter(({ mayBeShorter }) => !mayBeShorter);
    const isCovered = proven.some((each) => toMs - fromMs - (each.toMs - each.fromMs) <= coveredMs);
    joined = { fromMs, toMs, mayBeShorter: proven.length < 2 && !isCovered };
    waits.pop();
  }
  if (waits.push(joined) > waitsMax) waits.shift();
}
