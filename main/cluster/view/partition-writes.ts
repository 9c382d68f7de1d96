// Follows the writes of one producer to one partition, and collects the evidence of how long they waited. No clock is read.
//
// A wait is seen through the timestamp of a record, a retriable error, an overdue request, or a search for the leader. A
// dead broker reports nothing, so a period without such evidence is a possible wait if the producer may have had records
// that no broker saw. `findPauses` turns both kinds into an interval.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { Wait } from '../../contract/producer-views.ts';
import { isSeen, possibleWait, seenWait } from '../../contract/waits.ts';
import { exactly, upTo, type Interval } from '../../core/interval.ts';
import { pauseMsMin, recentMs } from '../../core/pauses.ts';
import { findSearches } from './leader-searches.ts';
import { errorRetryMs, RejectedRecords } from './rejected-records.ts';

/** The waits from the first sign of a problem until the next acknowledged write. */
export type Block = {
  readonly waits: Wait[];
  /** `slow` means that a write took long, although nothing was seen to block it. */
  readonly cause: 'lostLeader' | 'blocked' | 'slow';
};

/** The evidence that all partitions of a producer share. */
export type ProducerEvidence = {
  /** Whether the timestamp of a record gives the start of its wait, even after retries. */
  readonly hasExactTimestamps: boolean;
  /** Whether the application sets the timestamps, so that a wait is seen only from the arrival of its request. */
  readonly copiesTimestamps: boolean;
  /**
   * Whether a wait can show only as a silence between two writes. That holds for a producer that can wait for its
   * transaction coordinator, and for one that has neither usable timestamps nor reported searches for a leader.
   */
  readonly hidesWaits: boolean;
  /** How long a write takes when nothing disturbs it, which includes the producer's `linger.ms`. */
  readonly usualWaitMs: number;
  /** The timeout in the producer's requests. */
  readonly timeoutMs: number;
  /** The times of the producer's Metadata requests for the topic, oldest first. Java and librdkafka have none. */
  readonly lookupsMs: readonly number[];
  /** The time of the producer's latest write to any partition of the topic. */
  readonly seenMs: number;
};

export type LeaderState = {
  readonly isLost: boolean;
  /** Whether a write to the lost leader fails at once, and another broker would see the search for a new one. */
  readonly isSearchVisible: boolean;
  /** Whether the producer's connection has just closed. A leader that shuts down causes that too. */
  readonly hasJustDisconnected: boolean;
};

type LeaderLoss = {
  readonly wasRecent: boolean;
  readonly atMs: number;
  readonly wasSteady: boolean;
  isSearchHidden: boolean;
};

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

export class PartitionWrites {
  readonly rejected = new RejectedRecords();
  seenMs = -Infinity;
  /** The broker that acknowledged the latest write, if it was no longer the leader by then. */
  staleLeader: number | null = null;
  readonly #onBlock: (block: Block) => void;
  #isSteady = false;
  #stampedWallMs = -Infinity;
  /** The timestamp of the latest batch that cannot have been a retry. */
  #settledWallMs = -Infinity;
  /** The time of the latest acknowledgement that followed an error, a block or a change of leaders. */
  #resumedMs = -Infinity;
  #acknowledged = { atMs: -Infinity, brokerId: -1 };
  /** The latest time between two acknowledgements that no failure explains. */
  #usualSilenceMs = 0;
  /** The open block, and the time until which the producer is assumed to be retrying. */
  #open: { readonly waits: Wait[]; evidenceMs: number; readonly retryMs: number } | null = null;
  #loss: LeaderLoss | null = null;
  /** The start of the oldest write that the producer has abandoned since its last acknowledgement. */
  #abandonedMs = Infinity;

  /** `onBlock` receives each block that has ended. */
  constructor(onBlock: (block: Block) => void) {
    this.#onBlock = onBlock;
  }

  get isBlocked(): boolean {
    return this.#open !== null;
  }

  touch(nowMs: number): void {
    if (nowMs !== this.seenMs) this.#isSteady = nowMs - this.seenMs <= steadyMs;
    this.seenMs = nowMs;
  }

  /** `createdMs` is the earliest time at which the batch is known to have waited, and `failureMs` is the latest failure or repair. */
  accept(
    brokerId: number,
    outcome: WriteOutcome,
    createdMs: number,
    evidence: ProducerEvidence,
    failureMs: number,
  ): void {
    const { atMs: toMs } = outcome;
    const loss = this.#loss;
    const rejectedMs = this.rejected.resolve(outcome);
    // Java and librdkafka send their retries first, so a later match can be a new record with the same id.
    const isLateMatch = evidence.hidesWaits && rejectedMs < this.#resumedMs && toMs - this.#resumedMs > pauseMsMin;
    const mayBeNew = this.rejected.hasEqualRecords || (isLateMatch && this.#open === null);
    const fromMs = evidence.hasExactTimestamps || mayBeNew ? createdMs : Math.min(createdMs, rejectedMs);
    const hasNewLeader = this.#acknowledged.brokerId >= 0 && brokerId !== this.#acknowledged.brokerId;
    const searches = loss !== null || hasNewLeader ? this.#findSearches(toMs, evidence, true) : [];
    const waits = [...(this.#open?.waits ?? []), ...searches];
    const firstMs = searches.reduce((least, each) => Math.min(least, each.fromMs), fromMs);
    if (!evidence.hasExactTimestamps && rejectedMs < fromMs)
      waits.push(possibleWait(rejectedMs, toMs, evidence.hidesWaits));
    const unseenMs = evidence.hidesWaits
      ? this.#takeSilence(toMs, failureMs)
      : this.#findUnseenWait(firstMs, toMs, evidence);
    // The silence before an acknowledgement bounds the wait of a producer whose timestamps do not.
    const isBounded = evidence.hasExactTimestamps || (evidence.hidesWaits && unseenMs !== null);
    if (unseenMs !== null) waits.push(possibleWait(unseenMs, toMs, isBounded));
    // The other writes of a client that stamps each attempt may still be backing off, and their retries will look new.
    const isBrief = !evidence.copiesTimestamps && loss === null && toMs - fromMs < timeoutMsMin;
    const isTroubled = loss !== null || waits.length > 0;
    if (isTroubled || toMs - fromMs >= pauseMsMin + evidence.usualWaitMs) {
      waits.push(...splitAtTimeout(fromMs, outcome, isBounded || isBrief, evidence.timeoutMs));
      this.#record(waits, loss !== null ? 'lostLeader' : this.#open !== null ? 'blocked' : 'slow');
    }
    // A silence alone causes no retries, so it does not explain timestamps that are out of order.
    const isOnlySilent = evidence.hidesWaits && loss === null && this.#open === null;
    if ((isTroubled && !isOnlySilent) || hasNewLeader) this.#resumedMs = toMs;
    this.#acknowledged = { atMs: toMs, brokerId };
    this.#open = null;
    this.#loss = null;
    this.#abandonedMs = Infinity;
  }

  /** Returns the start of the silence that an acknowledgement ends, or null if no failure can have prolonged it. */
  #takeSilence(toMs: number, failureMs: number): number | null {
    const { atMs: fromMs } = this.#acknowledged;
    if (fromMs === -Infinity) return this.#loss?.atMs ?? null;
    const isUnusual = fromMs <= failureMs + recentMs && toMs - fromMs >= this.#usualSilenceMs + pauseMsMin;
    if (isUnusual || this.#loss !== null || this.#open !== null) return fromMs;
    this.#usualSilenceMs = Math.max(0, toMs - fromMs);
    return null;
  }

  /** Returns since when writes can have waited unseen before `firstMs`, the first evidence after a problem, or null. */
  #findUnseenWait(firstMs: number, toMs: number, evidence: ProducerEvidence): number | null {
    const loss = this.#loss;
    // A client that has abandoned a write can let later ones expire while it reconnects.
    const mayHaveExpired = firstMs - this.#abandonedMs >= evidence.timeoutMs;
    if (loss === null) return mayHaveExpired ? this.#abandonedMs : null;
    const wasWaiting = (this.#open?.waits.length ?? 0) > 0;
    if (!wasWaiting && mayHaveExpired && evidence.hasExactTimestamps) return Math.min(this.#abandonedMs, loss.atMs);
    const gapMs = firstMs - loss.atMs;
    const showsSearches = !evidence.hasExactTimestamps && !loss.isSearchHidden;
    // A write that was waiting when the leader was lost can have waited until it expired.
    if (!showsSearches && gapMs > 0 && wasWaiting) return loss.atMs;
    if (gapMs <= coveredMs) return null;
    // The first search is the first failed attempt, even if the gaps between the searches do not show one backoff.
    if (showsSearches) return evidence.lookupsMs.find((each) => each > loss.atMs && each < firstMs - coveredMs) ?? null;
    // Any write can have expired during an outage that outlasted the client's timeout.
    if (toMs - loss.atMs >= evidence.timeoutMs) return loss.atMs;
    // A steady producer has records from the whole outage, unless it has given up on them or stamps each attempt again.
    const hasGivenUp = loss.wasSteady && gapMs > steadyMs + coveredMs && toMs - firstMs >= pauseMsMin;
    return (evidence.hasExactTimestamps ? hasGivenUp : loss.wasRecent) ? loss.atMs : null;
  }

  /** Takes a final error, which ends the wait of its records. */
  reject(outcome: WriteOutcome, createdMs: number, { usualWaitMs }: ProducerEvidence): void {
    const fromMs = Math.min(createdMs, this.rejected.resolve(outcome));
    // A request that waited for an unreachable leader can outlast the client's own timeout.
    if (outcome.atMs - fromMs >= pauseMsMin + usualWaitMs)
      this.#record([(this.#loss === null ? seenWait : possibleWait)(fromMs, outcome.atMs)], 'slow');
  }

  /**
   * Takes the timestamp of an acknowledged batch, and returns whether it is much older than that of an earlier one. A
   * producer that stamps its own records sends them in that order, unless a failure has made it retry.
   */
  isStampedOutOfOrder(brokerId: number, { createdWallMs, atMs }: WriteOutcome): boolean {
    const isOutOfOrder = createdWallMs < this.#stampedWallMs - reorderMsMax;
    this.#stampedWallMs = createdWallMs;
    const isCalm = brokerId === this.#acknowledged.brokerId && this.#open === null && this.#loss === null;
    const isSettled = isCalm && this.rejected.isEmpty && atMs - this.#resumedMs > reorderWindowMs;
    if (isSettled || this.#acknowledged.brokerId < 0) this.#settledWallMs = createdWallMs;
    // Even a retry is not much older than the last write before the failure.
    return isSettled ? isOutOfOrder : createdWallMs < this.#settledWallMs - recentMs;
  }

  /**
   * Whether the client may have stopped waiting for a response, although its connection seemed open. It has then written
   * to another broker, or has searched for one.
   */
  mayHaveGivenUp(
    brokerId: number,
    { atMs }: WriteOutcome,
    createdMs: number,
    { lookupsMs }: ProducerEvidence,
  ): boolean {
    const isSince = (eachMs: number): boolean => eachMs > createdMs + timeoutMsMin / 2 && eachMs < atMs;
    const hasMovedOn = this.#acknowledged.brokerId !== brokerId && isSince(this.#resumedMs);
    return atMs - createdMs >= timeoutMsMin && (hasMovedOn || lookupsMs.some(isSince));
  }

  /** Takes a retriable error whose retry another broker has already reported as accepted. */
  addPastWait(outcome: WriteOutcome, createdMs: number, { hasExactTimestamps, timeoutMs }: ProducerEvidence): void {
    if (outcome.atMs - createdMs >= pauseMsMin)
      this.#record(splitAtTimeout(createdMs, outcome, hasExactTimestamps, timeoutMs), 'slow');
  }

  /** Takes a retriable error, an overdue request, or a request that the client has abandoned. */
  wait(brokerId: number, outcome: WriteOutcome, createdMs: number, evidence: ProducerEvidence): void {
    const { kind, atMs } = outcome;
    if (kind === 'abandoned' && brokerId === this.#acknowledged.brokerId)
      this.#abandonedMs = Math.min(this.#abandonedMs, createdMs);
    // A broker that returns finds the first attempt of a write whose retry has already succeeded.
    if (kind === 'abandoned' && createdMs < this.#resumedMs)
      return this.#record([possibleWait(createdMs, this.#resumedMs, evidence.hasExactTimestamps)], 'slow');
    if (kind !== 'retriable' && this.#acknowledged.brokerId !== brokerId && this.#acknowledged.atMs > createdMs) return;
    const open = (this.#open ??= { waits: [], evidenceMs: atMs, retryMs: errorRetryMs });
    // A broker can find an abandoned request long after the client has given up on it, for example after a freeze.
    // A broker that keeps responding with errors sees the connection close at once.
    const isOvertaken = this.#acknowledged.atMs > createdMs + timeoutMsMin;
    const isLate =
      kind === 'abandoned' &&
      (this.#loss !== null || this.rejected.isEmpty || isOvertaken) &&
      atMs - createdMs >= timeoutMsMin;
    const waits = isLate
      ? [possibleWait(createdMs, atMs)]
      : splitAtTimeout(createdMs, outcome, evidence.hasExactTimestamps || evidence.hidesWaits, evidence.timeoutMs);
    for (const wait of waits) addWait(open.waits, wait);
    open.evidenceMs = Math.max(open.evidenceMs, atMs);
  }

  /** Advances to `nowMs`, and returns the duration of the block that is still open, if any. */
  update(nowMs: number, leader: LeaderState, isConnected: boolean, evidence: ProducerEvidence): Interval | null {
    this.rejected.expire(nowMs);
    const silentMs = nowMs - this.seenMs;
    // A client that stamps each attempt again can also choose its partition again, which hides where it has waited.
    const isRecent = nowMs - (evidence.hasExactTimestamps ? this.seenMs : evidence.seenMs) <= recentMs;
    if (leader.isLost && isConnected) {
      const wasSteady = this.#isSteady && silentMs <= steadyMs;
      // A write that was waiting at the leader's last report may continue to wait.
      this.#loss ??= {
        atMs: this.#open?.waits.length ? this.#open.evidenceMs : nowMs,
        wasSteady,
        wasRecent: isRecent,
        isSearchHidden: false,
      };
      this.#loss.isSearchHidden ||= !leader.isSearchVisible;
      if (silentMs <= recentMs || (isRecent && this.#loss.isSearchHidden))
        this.#open ??= { waits: [], evidenceMs: nowMs, retryMs: wasSteady ? steadyRetryMs : 0 };
      if (this.#open !== null) this.#open.evidenceMs = nowMs;
    } else if (leader.isLost && leader.hasJustDisconnected && evidence.hasExactTimestamps && this.#open === null)
      // The producer may have exited, so the loss counts only if it writes again.
      this.#loss ??= { atMs: nowMs, wasSteady: false, wasRecent: isRecent, isSearchHidden: false };
    const [open, loss] = [this.#open, this.#loss];
    if (open === null) return null;
    // A client's backoff doubles, so an unseen write can be retried as long after an outage as the outage has lasted.
    const backoffMs = loss?.isSearchHidden ? Math.min(open.evidenceMs - loss.atMs, refusedRetryMs) : 0;
    const retryMs = Math.max(
      backoffMs,
      loss?.isSearchHidden === false ? Math.min(open.retryMs, refusedRetryMs) : open.retryMs,
    );
    const isOpen = isConnected && nowMs - open.evidenceMs <= retryMs;
    const waits = [...open.waits, ...(loss === null ? [] : this.#findSearches(nowMs, evidence, isOpen))];
    if (isOpen) {
      const last = waits.findLast(isSeen);
      const fromMs = waits.reduce((least, each) => Math.min(least, each.fromMs), nowMs);
      // The producer may have given up or exited since a broker last saw it wait.
      const isProven = last !== undefined && nowMs - last.toMs <= errorRetryMs;
      return (isProven ? exactly : upTo)(
        Math.max(0, Math.round(nowMs - (isProven ? fromMs : Math.min(fromMs, loss?.atMs ?? nowMs)))),
      );
    }
    if (loss !== null && (evidence.hidesWaits || (waits.length === 0 && !isConnected)))
      waits.push(possibleWait(loss.atMs, open.evidenceMs));
    if (waits.length === 0 && loss?.isSearchHidden && !evidence.hasExactTimestamps && evidence.seenMs > open.evidenceMs)
      waits.push(possibleWait(loss.atMs, open.evidenceMs, false));
    if (evidence.seenMs > this.seenMs) waits.push(...this.#findMovedRetry(open.evidenceMs, evidence));
    if (waits.length > 0) this.#record(waits, loss === null ? 'blocked' : 'lostLeader');
    this.#open = null;
    return null;
  }

  /**
   * Returns the possible wait of rejected records that were not sent to this partition again. A client that stamps each
   * attempt can retry them on another partition, where they look new, so the length of their backoff is unknown.
   */
  #findMovedRetry(rejectedMs: number, { hasExactTimestamps, hidesWaits }: ProducerEvidence): readonly Wait[] {
    if (hasExactTimestamps || hidesWaits || this.rejected.isEmpty) return [];
    return [possibleWait(rejectedMs, rejectedMs + coveredMs, false)];
  }

  /** Returns the waits that the searches for a leader show, since the last acknowledged write. */
  #findSearches(
    toMs: number,
    { lookupsMs, copiesTimestamps }: ProducerEvidence,
    isStillWriting: boolean,
  ): readonly Wait[] {
    const { ended, openSinceMs } = findSearches(
      lookupsMs.filter((each) => each > this.#acknowledged.atMs && each <= toMs),
      toMs,
    );
    const open = isStillWriting && openSinceMs < toMs ? [{ fromMs: openSinceMs, toMs }] : [];
    // Kafka Streams and Kafka Connect also search while they have nothing to send.
    return [...(copiesTimestamps ? [] : ended), ...open].map((search) => seenWait(search.fromMs, search.toMs, false));
  }

  #record(waits: readonly Wait[], cause: Block['cause']): void {
    const joined: Wait[] = [];
    for (const wait of waits) addWait(joined, wait);
    this.#onBlock({ waits: joined, cause });
  }
}

/**
 * Returns the wait of a request. Its part beyond the client's timeout is only possible, because a faulty network can delay
 * the close of the connection.
 */
function splitAtTimeout(
  fromMs: number,
  { receivedMs, atMs }: WriteOutcome,
  isWhole: boolean,
  timeoutMs: number,
): readonly Wait[] {
  const seenUntilMs = Math.min(atMs, receivedMs + Math.max(timeoutMsMin, timeoutMs));
  return [
    ...(seenUntilMs < atMs ? [possibleWait(seenUntilMs, atMs, isWhole)] : []),
    seenWait(fromMs, seenUntilMs, isWhole),
  ];
}

/** Adds a wait, and joins it with the previous one of its kind if they overlap. */
function addWait(waits: Wait[], wait: Wait): void {
  const index = waits.findLastIndex((each) => isSeen(each) === isSeen(wait));
  const last = waits[index];
  const isJoined = last !== undefined && last.toMs >= wait.fromMs && wait.toMs >= last.fromMs;
  if (!isJoined) return void (waits.push(wait) > waitsMax && waits.shift());
  const [fromMs, toMs] = [Math.min(wait.fromMs, last.fromMs), Math.max(wait.toMs, last.toMs)];
  const isWhole = [last, wait].every(({ durationMs }) => durationMs.most !== null);
  waits[index] = isSeen(wait) ? seenWait(fromMs, toMs, isWhole) : possibleWait(fromMs, toMs, isWhole);
}
