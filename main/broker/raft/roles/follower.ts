// The follower role: fetches from the leader of its epoch. When the fetch timeout expires, a voter starts an election
// and an observer searches for the leader. No I/O.

import type { OffsetAndEpoch } from '../contract.ts';
import type { QuorumVoteRequest } from '../quorum-types.ts';

export class Follower {
  readonly name = 'follower';
  readonly epoch: number;
  readonly leader: number;
  readonly votedFor: number | null;
  fetchDeadlineMs: number;
  hasLeaderResigned = false;
  /** Set when an observer's fetch timeout expires. The observer then queries other nodes for the current leader. */
  hasFetchTimedOut = false;
  readonly #fetchTimeoutMs: () => number;
  /**
   * Set by a successful Fetch, FetchSnapshot or UpdateRaftVoter response from the leader, and cleared when the leader
   * resigns. While it is set, the follower rejects pre-votes, so that a node with a bad connection cannot depose a
   * working leader.
   */
  hasFetchedFromLeader = false;
  /** The snapshot being downloaded, and the number of bytes received so far. */
  fetchingSnapshot: { readonly id: OffsetAndEpoch; readonly position: number } | null = null;
  /** The leader's high watermark, held until the records that arrived with it are synced. Null if none is waiting. */
  pendingHighWatermark: number | null = null;
  /**
   * The earliest time at which this node may next ask the leader to add, remove or update its voter entry (KIP-853).
   */
  updateVoterAtMs: number;
  /**
   * Whether the current leader has accepted an UpdateRaftVoter request from this node. At kraft.version 0, a leader
   * keeps the update only in memory, so this node must send the request again to each new leader.
   */
  hasUpdatedLeader = false;

  constructor(epoch: number, leader: number, votedFor: number | null, nowMs: number, fetchTimeoutMs: () => number) {
    this.epoch = epoch;
    this.leader = leader;
    this.votedFor = votedFor;
    this.#fetchTimeoutMs = fetchTimeoutMs;
    this.fetchDeadlineMs = nowMs + fetchTimeoutMs();
    this.updateVoterAtMs = this.fetchDeadlineMs;
  }

  get deadlineMs(): number {
    return this.fetchDeadlineMs;
  }

  onSuccessfulFetch(nowMs: number): void {
    this.hasFetchedFromLeader = true;
    this.hasFetchTimedOut = false;
    this.fetchDeadlineMs = nowMs + this.#fetchTimeoutMs();
  }

  restartFetchTimeout(nowMs: number): void {
    this.hasFetchTimedOut = false;
    this.fetchDeadlineMs = nowMs + this.#fetchTimeoutMs();
  }

  /**
   * Extends the fetch deadline by the time that this follower spent syncing its log. No fetch was in flight during the
   * sync, so that time is no evidence that the leader has failed.
   */
  extendFetchDeadline(forMs: number): void {
    this.fetchDeadlineMs += forMs;
  }

  markFetchTimedOut(): void {
    this.hasFetchTimedOut = true;
    this.fetchDeadlineMs = Infinity;
  }

  /**
   * Handles the leader's EndQuorumEpoch: brings the fetch deadline forward to `deadlineMs`, and lets this follower
   * grant pre-votes immediately.
   */
  onLeaderResigned(deadlineMs: number): void {
    this.hasLeaderResigned = true;
    this.hasFetchedFromLeader = false;
    this.fetchDeadlineMs = Math.min(this.fetchDeadlineMs, deadlineMs);
  }

  refusal(request: QuorumVoteRequest, isLogUpToDate: boolean): string | null {
    if (!request.preVote) {
      return this.votedFor === request.candidate ? null : `leader ${this.leader} was elected in this epoch`;
    }
    if (this.hasFetchedFromLeader) return `it is still fetching from leader ${this.leader}`;
    return isLogUpToDate ? null : 'the candidate’s log is behind';
  }
}
