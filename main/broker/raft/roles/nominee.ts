// The prospective and candidate roles, which both count votes. No I/O.
//
// A prospective node requests pre-votes (KIP-996) without incrementing the epoch, and becomes a candidate only if a
// majority would vote for it. Without this step, a partitioned node would keep incrementing its epoch and depose a
// working leader when it reconnects. A candidate increments the epoch, votes for itself and requests binding votes.

import { isElectionLost, majoritySize } from '../majority.ts';
import type { QuorumVoteRequest } from '../quorum-types.ts';

/** The votes in one election, including this node's own if it is a voter. */
export class VoteTally {
  readonly voterCount: number;
  readonly granted = new Set<number>();
  readonly refused = new Set<number>();

  constructor(voterCount: number, self: number | null) {
    this.voterCount = voterCount;
    if (self !== null) this.granted.add(self);
  }

  record(voter: number, isGranted: boolean): void {
    if (isGranted) {
      this.granted.add(voter);
      this.refused.delete(voter);
    } else if (!this.granted.has(voter)) {
      this.refused.add(voter);
    }
  }

  get isWon(): boolean {
    return this.granted.size >= majoritySize(this.voterCount);
  }

  get isLost(): boolean {
    return isElectionLost(this.voterCount, this.refused.size);
  }
}

export class ProspectiveRole {
  readonly name = 'prospective';
  readonly epoch: number;
  /** The last known leader. If the pre-vote times out, the node goes back to following that leader where possible. */
  readonly leader: number | null;
  readonly votedFor: number | null;
  readonly electionDeadlineMs: number;
  readonly tally: VoteTally;
  /**
   * For each voter that rejected the pre-vote, the time at which to ask again. A voter that still follows the old
   * leader may grant the pre-vote once its own fetch timeout expires.
   */
  readonly retryAtMs = new Map<number, number>();

  constructor(
    epoch: number,
    leader: number | null,
    votedFor: number | null,
    electionDeadlineMs: number,
    tally: VoteTally,
  ) {
    this.epoch = epoch;
    this.leader = leader;
    this.votedFor = votedFor;
    this.electionDeadlineMs = electionDeadlineMs;
    this.tally = tally;
  }

  get deadlineMs(): number {
    return this.electionDeadlineMs;
  }

  refusal(request: QuorumVoteRequest, isLogUpToDate: boolean): string | null {
    if (!request.preVote && this.votedFor !== null) {
      return this.votedFor === request.candidate ? null : `it already voted for ${this.votedFor} in this epoch`;
    }
    if (!request.preVote && this.leader !== null) return `leader ${this.leader} was elected in this epoch`;
    return isLogUpToDate ? null : 'the candidate’s log is behind';
  }
}

export class CandidateRole {
  readonly name = 'candidate';
  readonly epoch: number;
  readonly leader = null;
  readonly votedFor: number;
  readonly electionDeadlineMs: number;
  readonly tally: VoteTally;
  /**
   * The time at which this node tries again after losing the election. Infinity unless the current election is lost.
   */
  backoffDeadlineMs = Infinity;

  constructor(epoch: number, self: number, electionDeadlineMs: number, tally: VoteTally) {
    this.epoch = epoch;
    this.votedFor = self;
    this.electionDeadlineMs = electionDeadlineMs;
    this.tally = tally;
  }

  get deadlineMs(): number {
    return Math.min(this.electionDeadlineMs, this.backoffDeadlineMs);
  }

  refusal(request: QuorumVoteRequest, isLogUpToDate: boolean): string | null {
    if (!request.preVote) return 'it is a candidate in this epoch';
    return isLogUpToDate ? null : 'the candidate’s log is behind';
  }
}
