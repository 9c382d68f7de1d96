// The resigned role: this node was the leader of the epoch and has stepped down. It sends EndQuorumEpoch with its
// preferred successors, so that the voters elect a new leader without waiting for their fetch timeouts. It accepts no
// appends and grants no binding vote in this epoch. No I/O.

import type { QuorumVoteRequest } from '../quorum-types.ts';

export class ResignedRole {
  readonly name = 'resigned';
  readonly epoch: number;
  readonly leader = null;
  readonly votedFor: number | null;
  readonly electionDeadlineMs: number;
  readonly preferredCandidates: readonly number[];
  /**
   * The voters whose EndQuorumEpoch response this node is still waiting for. During a shutdown, it stops waiting for a
   * voter that is unreachable.
   */
  readonly unconfirmed: Set<number>;

  constructor(
    epoch: number,
    votedFor: number | null,
    electionDeadlineMs: number,
    preferredCandidates: readonly number[],
    unconfirmed: Iterable<number>,
  ) {
    this.epoch = epoch;
    this.votedFor = votedFor;
    this.electionDeadlineMs = electionDeadlineMs;
    this.preferredCandidates = preferredCandidates;
    this.unconfirmed = new Set(unconfirmed);
  }

  get deadlineMs(): number {
    return this.electionDeadlineMs;
  }

  refusal(request: QuorumVoteRequest, isLogUpToDate: boolean): string | null {
    if (!request.preVote) return 'it was the leader in this epoch';
    return isLogUpToDate ? null : 'the candidate’s log is behind';
  }
}
