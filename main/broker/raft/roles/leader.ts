// The leader role: tracks each replica's progress, the high watermark, the check-quorum deadline and parked fetches. No
// I/O.
//
// A leader that is cut off from the other voters receives no message about a newer epoch. A leader therefore resigns
// when no majority has fetched for 1.5 fetch timeouts (check quorum). Otherwise it would keep acting as the active
// controller without being able to commit anything, and its remaining followers would keep rejecting pre-votes.

import { assert } from '../../../core/assert.ts';
import type { Voter } from '../contract.ts';
import { majorityEndOffset, majoritySize } from '../majority.ts';
import type { QuorumFetchRequest, QuorumTimeouts, ReplyToken, QuorumVoteRequest } from '../quorum-types.ts';
import type { ReplicaKey, VoterSet } from '../voter-set.ts';

/** An observer that has not fetched for this long may be forgotten. Kafka uses the same value. */
const observerSessionMs = 5 * 60 * 1000;
const observersMax = 1000;

export type ReplicaProgress = {
  readonly id: number;
  /** The replica's directory id, or null if unknown, as with old Fetch versions. */
  directoryId: string | null;
  /** The replica's log end offset from its last valid fetch, or -1 if there was none in this epoch. */
  endOffset: number;
  /** Monotonic time of the last valid fetch, or -Infinity if there was none. */
  lastFetchMs: number;
  lastCaughtUpMs: number;
  /**
   * The leader's log end offset at the time of the replica's last valid fetch. If the next fetch reaches this offset,
   * `lastCaughtUpMs` advances to at least `lastFetchMs`.
   */
  leaderEndAtLastFetch: number;
  /** When to send BeginQuorumEpoch to this voter, unless it fetches first. */
  beginEpochAtMs: number;
};

export type ParkedFetch = {
  readonly token: ReplyToken;
  readonly request: QuorumFetchRequest;
  readonly deadlineMs: number;
};

function newProgress({ id, directoryId }: ReplicaKey, nowMs: number): ReplicaProgress {
  return {
    id,
    directoryId,
    endOffset: -1,
    lastFetchMs: -Infinity,
    lastCaughtUpMs: -Infinity,
    leaderEndAtLastFetch: -1,
    beginEpochAtMs: nowMs,
  };
}

/** An AddRaftVoter or RemoveRaftVoter operation in progress (KIP-853). There is at most one. */
export type PendingVoterChange = {
  readonly api: 'addVoter' | 'removeVoter';
  /** Identifies the request that is waiting for a response. Null once the response is sent. */
  token: ReplyToken | null;
  readonly deadlineMs: number;
  /** The voter to add, or null for a removal. */
  readonly voter: Voter | null;
  /**
   * Whether the ApiVersions request was sent to the new voter. Always true for a removal, which needs no such request.
   */
  isVersionsRequestSent: boolean;
  /** Offset of the voters record, or null until it is written. */
  lastOffset: number | null;
  readonly ackWhenCommitted: boolean;
};

export type LeaderOptions = {
  readonly epoch: number;
  readonly selfKey: ReplicaKey;
  readonly voterSet: VoterSet;
  /** Offset of the leader-change record. The high watermark does not advance until a majority has this record. */
  readonly epochStartOffset: number;
  readonly grantingVoters: readonly number[];
  readonly nowMs: number;
  /** The quorum timeouts. They are read on every use, because they adapt at run time. */
  readonly timeouts: Pick<QuorumTimeouts, 'fetchTimeoutMs'>;
  /** This node's voter entry, or null if it has no advertised address. */
  readonly ownVoter: Voter | null;
};

export class Leader {
  readonly name = 'leader';
  readonly epoch: number;
  readonly leader: number;
  readonly votedFor: number;
  readonly epochStartOffset: number;
  readonly grantingVoters: readonly number[];
  readonly #timeouts: Pick<QuorumTimeouts, 'fetchTimeoutMs'>;
  readonly #otherVoters = new Map<number, ReplicaProgress>();
  /** The progress of each observer, keyed by node id and directory id. */
  readonly #observers = new Map<string, ReplicaProgress>();
  readonly #selfKey: ReplicaKey;
  #voterSet: VoterSet;
  /**
   * The voter set that an upgrade to kraft.version 1 writes to the log. Used only at kraft.version 0. It starts as the
   * configured voters, with this leader's directory id, endpoints and versions filled in. The other voters report
   * theirs with UpdateRaftVoter.
   */
  reportedVoters: VoterSet;
  pendingChange: PendingVoterChange | null = null;
  /** The leader's own synced end offset. It counts towards the majority only while the leader is a voter. */
  #ownEndOffset = -1;
  /** The leader's high watermark, which never decreases. Null until a majority has a record of this epoch. */
  highWatermark: number | null = null;
  checkQuorumDeadlineMs: number;
  readonly #fetchedSinceCheck = new Set<number>();
  #parked: ParkedFetch[] = [];

  constructor(options: LeaderOptions) {
    const { epoch, selfKey, voterSet, nowMs } = options;
    this.epoch = epoch;
    this.#selfKey = selfKey;
    this.#voterSet = voterSet;
    this.reportedVoters = (options.ownVoter && voterSet.withUpdatedVoterOfId(options.ownVoter)) ?? voterSet;
    this.leader = selfKey.id;
    this.votedFor = selfKey.id;
    this.epochStartOffset = options.epochStartOffset;
    this.grantingVoters = options.grantingVoters;
    this.#timeouts = options.timeouts;
    for (const { id, directoryId } of voterSet.voters) {
      if (id !== this.leader) this.#otherVoters.set(id, newProgress({ id, directoryId: directoryId ?? null }, nowMs));
    }
    this.checkQuorumDeadlineMs = this.#nextCheckMs(nowMs);
  }

  get deadlineMs(): number {
    let deadlineMs = Math.min(this.checkQuorumDeadlineMs, this.pendingChange?.deadlineMs ?? Infinity);
    for (const fetch of this.#parked) deadlineMs = Math.min(deadlineMs, fetch.deadlineMs);
    return deadlineMs;
  }

  get otherVoters(): Iterable<ReplicaProgress> {
    return this.#otherVoters.values();
  }

  get observers(): Iterable<ReplicaProgress> {
    return this.#observers.values();
  }

  /** The other voters, ordered by log end offset, highest first. Ties are ordered by id. */
  get successors(): number[] {
    const byLog = [...this.#otherVoters.values()].sort((a, b) => b.endOffset - a.endOffset || a.id - b.id);
    return byLog.map((progress) => progress.id);
  }

  refusal(_request: QuorumVoteRequest, _isLogUpToDate: boolean): string | null {
    return 'it is the leader in this epoch';
  }

  /**
   * Whether the leader is in the voter set. A leader that is removing itself keeps leading until the removal is
   * committed, but is no longer a voter and does not count towards a majority.
   */
  get isVoter(): boolean {
    return this.#voterSet.isVoter(this.#selfKey);
  }

  /** Switches to a new voter set. A replica keeps its progress when it changes from observer to voter or back. */
  updateVoters(voterSet: VoterSet, nowMs: number): void {
    const before = new Map(this.#otherVoters);
    this.#otherVoters.clear();
    this.#voterSet = voterSet;
    for (const { id, directoryId = null } of voterSet.voters) {
      if (id === this.leader) continue;
      const key = { id, directoryId };
      const voter = before.get(id);
      const known =
        voter !== undefined && voterSet.isVoter({ id, directoryId: voter.directoryId }) ? voter : this.observer(key);
      this.#otherVoters.set(id, known ?? newProgress(key, nowMs));
      this.#observers.delete(observerKey(key));
      before.delete(id);
    }
    for (const removedVoter of before.values()) {
      this.#fetchedSinceCheck.delete(removedVoter.id);
      if (removedVoter.endOffset >= 0) this.#observers.set(observerKey(removedVoter), removedVoter);
    }
    if (this.checkQuorumDeadlineMs === Infinity || this.#otherVoters.size === 0) {
      this.checkQuorumDeadlineMs = this.#nextCheckMs(nowMs);
    }
  }

  observer(key: ReplicaKey): ReplicaProgress | null {
    return this.#observers.get(observerKey(key)) ?? null;
  }

  /**
   * Updates a replica's liveness and progress after a fetch. `validEndOffset` is null if the replica's log does not
   * match the leader's. Such a fetch shows that the replica is alive, but leaves its progress unchanged.
   */
  noteFetch(key: ReplicaKey, validEndOffset: number | null, ownLogEnd: number, nowMs: number): void {
    const progress = this.#progressOf(key, nowMs);
    if (progress === null) return;
    // A fetch shows that the voter knows this leader, so postpone the next BeginQuorumEpoch by a fetch timeout.
    progress.beginEpochAtMs = nowMs + this.#timeouts.fetchTimeoutMs;
    this.noteAlive(key, nowMs);
    if (validEndOffset === null) return;
    if (validEndOffset >= ownLogEnd) progress.lastCaughtUpMs = nowMs;
    else if (progress.leaderEndAtLastFetch >= 0 && validEndOffset >= progress.leaderEndAtLastFetch) {
      progress.lastCaughtUpMs = Math.max(progress.lastCaughtUpMs, progress.lastFetchMs);
    }
    progress.lastFetchMs = nowMs;
    progress.leaderEndAtLastFetch = ownLogEnd;
    // A replica's end offset may decrease, after a delayed fetch or because a voter lost its disk. The high watermark
    // does not decrease with it.
    progress.endOffset = validEndOffset;
  }

  /**
   * Records that a voter is alive. Resets the check-quorum deadline once a majority of the voters has been seen alive
   * since the last reset. The leader resigns if that deadline passes, unless it is syncing its log.
   */
  noteAlive(key: ReplicaKey, nowMs: number): void {
    if (!this.#otherVoters.has(key.id) || !this.#voterSet.isVoter(key)) return;
    this.#fetchedSinceCheck.add(key.id);
    // The leader counts itself if it is a voter.
    const needed = majoritySize(this.#voterSet.voters.length) - (this.isVoter ? 1 : 0);
    if (this.#fetchedSinceCheck.size < needed) return;
    this.#fetchedSinceCheck.clear();
    this.checkQuorumDeadlineMs = this.#nextCheckMs(nowMs);
  }

  /**
   * Extends the check-quorum deadline while the leader is syncing its log. The followers are probably syncing the same
   * records, and cannot fetch until their own syncs finish.
   */
  extendCheckQuorumForSync(nowMs: number): void {
    this.checkQuorumDeadlineMs = nowMs + this.#timeouts.fetchTimeoutMs / 2;
  }

  noteBeginEpochSent(id: number, nowMs: number): void {
    const progress = this.#otherVoters.get(id);
    if (progress !== undefined) progress.beginEpochAtMs = nowMs + this.#timeouts.fetchTimeoutMs / 2;
  }

  updateLocalEndOffset(endOffset: number): void {
    this.#ownEndOffset = Math.max(this.#ownEndOffset, endOffset);
  }

  /**
   * Advances the high watermark to the largest offset that a majority of the voters has synced. Returns true if it
   * moved.
   */
  advanceHighWatermark(): boolean {
    const ends = this.isVoter ? [this.#ownEndOffset] : [];
    for (const progress of this.#otherVoters.values()) ends.push(progress.endOffset);
    const reached = majorityEndOffset(ends);
    // Do not advance until a majority has a record of this epoch (Raft, §5.4.2). Until then, a new leader could still
    // overwrite the records of earlier epochs, even if a majority has them.
    if (reached <= this.epochStartOffset || reached <= (this.highWatermark ?? -1)) return false;
    this.highWatermark = reached;
    return true;
  }

  park(fetch: ParkedFetch): void {
    this.#parked.push(fetch);
  }

  /** Removes and returns the parked fetches that match `isDue`. */
  takeDue(isDue: (fetch: ParkedFetch) => boolean): ParkedFetch[] {
    if (this.#parked.length === 0) return [];
    const due = this.#parked.filter(isDue);
    if (due.length > 0) this.#parked = this.#parked.filter((fetch) => !due.includes(fetch));
    return due;
  }

  get parkedCount(): number {
    return this.#parked.length;
  }

  #nextCheckMs(nowMs: number): number {
    return this.#otherVoters.size === 0 ? Infinity : nowMs + this.#timeouts.fetchTimeoutMs * 1.5;
  }

  #progressOf(key: ReplicaKey, nowMs: number): ReplicaProgress | null {
    if (key.id < 0) return null;
    assert(key.id !== this.leader, 'a leader does not fetch from itself');
    const voter = this.#voterSet.isVoter(key) ? this.#otherVoters.get(key.id) : undefined;
    if (voter !== undefined) {
      voter.directoryId = key.directoryId ?? voter.directoryId;
      return voter;
    }
    const known = this.observer(key);
    if (known !== null) return known;
    for (const [other, progress] of this.#observers) {
      if (nowMs - progress.lastFetchMs > observerSessionMs) this.#observers.delete(other);
    }
    if (this.#observers.size >= observersMax) return null;
    const progress = newProgress(key, nowMs);
    this.#observers.set(observerKey(key), progress);
    return progress;
  }
}

function observerKey({ id, directoryId }: ReplicaKey): string {
  return `${id} ${directoryId ?? ''}`;
}
