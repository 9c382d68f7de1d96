// Leader election: requests and grants votes and pre-votes, and handles BeginQuorumEpoch and EndQuorumEpoch. No I/O.
//
// Two rules make elections safe. First, a voter grants at most one vote per epoch and persists the vote before
// responding. Any two majorities overlap, so an epoch has at most one leader. Second, a voter rejects a candidate whose
// log is behind the voter's, comparing the last epoch first and then the end offset. Every committed record is on a
// majority, so the winner holds all committed records (Raft, §5.4.1).
//
// A pre-vote (KIP-996) is not binding and is not persisted. A node uses pre-votes to find out whether it could win,
// before incrementing the epoch and thereby forcing a working leader to step down.

import { assert } from '../../core/assert.ts';
import { raftEpochLimit } from './response-validator.ts';
import type { QuorumCore } from './quorum-core.ts';
import type {
  BeginEpochRequest,
  EndEpochRequest,
  QuorumEpochResponse,
  QuorumRequest,
  RaftError,
  ReplyToken,
  QuorumVoteResponse,
  QuorumVoteRequest,
} from './quorum-types.ts';
import type { Leader } from './roles/leader.ts';
import { ProspectiveRole, type CandidateRole } from './roles/nominee.ts';
import type { ResignedRole } from './roles/resigned.ts';
import { UnattachedRole } from './roles/unattached.ts';

/** An identical vote response within this interval is recorded only once in the diagnostic event journal. */
const journalRepeatMs = 1000;

export class ElectionHandler {
  readonly #core: QuorumCore;
  /**
   * The voters for which a `quorum.voteAsked` diagnostic event was already recorded in the current election. Retried
   * Vote requests record no further event.
   */
  #journaledRequests: { readonly role: ProspectiveRole | CandidateRole; readonly voters: Set<number> } | null = null;
  /**
   * The last vote response that was recorded as a diagnostic event, for each candidate. Used to skip repeated events.
   */
  readonly #journaledResponses = new Map<number, { readonly text: string; readonly atMs: number }>();

  constructor(core: QuorumCore) {
    this.#core = core;
  }

  /**
   * Handles a Vote request. If a valid request has a higher epoch, this node adopts that epoch first, even if it then
   * rejects the vote. An outdated leader steps down as a result. The node's role then decides whether to grant the
   * vote.
   *
   * Logs are compared by last epoch first and by length second. A longer log from an older epoch may end in records
   * that were never committed, and a leader with that log would overwrite committed records.
   */
  onVote(token: ReplyToken, request: QuorumVoteRequest): void {
    const error = this.#voterRequestError(request.epoch, request.candidate, request);
    if (error !== null) {
      const reason =
        error === 'FENCED_LEADER_EPOCH' ? 'the candidate’s epoch is outdated' : `the request is invalid: ${error}`;
      return this.#replyVote(token, request, error, reason);
    }
    if (request.epoch > this.#core.epoch) this.#core.becomeUnattached(request.epoch, null);
    const { lastEpoch, endOffset } = this.#core.log;
    const isLogUpToDate =
      request.lastEpoch > lastEpoch || (request.lastEpoch === lastEpoch && request.lastOffset >= endOffset);
    const refusal = this.#core.role.refusal(request, isLogUpToDate) ?? this.#directoryMismatchRefusal(request);
    if (refusal === null && !request.preVote) this.#noteVote(request);
    this.#replyVote(token, request, 'NONE', refusal);
  }

  /**
   * Rejects the vote if this node already voted for the same node id with a different directory id. The two are
   * different replicas, so granting the request would be a second vote in this epoch.
   */
  #directoryMismatchRefusal({ candidate, candidateDirectory, preVote }: QuorumVoteRequest): string | null {
    const { role, votedDirectory } = this.#core;
    if (preVote || role.votedFor !== candidate || candidateDirectory === null || votedDirectory === null) return null;
    return candidateDirectory === votedDirectory
      ? null
      : `it already voted for ${candidate} with a different directory id in this epoch`;
  }

  #noteVote({ candidate, candidateDirectory }: QuorumVoteRequest): void {
    const role = this.#core.role;
    if (role.votedFor === candidate) return;
    this.#core.vote = { epoch: role.epoch, directory: candidateDirectory };
    assert(role.votedFor === null, `a second vote in epoch ${role.epoch}`);
    if (role.name === 'unattached') {
      this.#core.role = new UnattachedRole(role.epoch, role.leader, candidate, role.electionDeadlineMs);
    } else if (role.name === 'prospective') {
      const { epoch, leader, electionDeadlineMs, tally } = role;
      this.#core.role = new ProspectiveRole(epoch, leader, candidate, electionDeadlineMs, tally);
    } else assert(false, `a node in role ${role.name} cannot grant a vote`);
    // The vote is not persisted here. `QuorumCore.emit` persists it before the response is sent, so that a crash cannot
    // make this node vote twice in the epoch.
  }

  #replyVote(token: ReplyToken, request: QuorumVoteRequest, error: RaftError, refusal: string | null): void {
    const { epoch, leader, self } = this.#core;
    const { candidate, preVote } = request;
    const granted = refusal === null;
    const reason = refusal ?? (preVote ? 'would vote for it' : 'voted for it');
    if (this.#shouldJournal(candidate, `${epoch} ${preVote} ${granted} ${reason}`))
      this.#core.record({ kind: 'quorum.voteAnswered', epoch, candidate, voter: self, preVote, granted, reason });
    this.#core.emit({ type: 'reply', token, response: { api: 'vote', error, epoch, leader, granted } });
  }

  /**
   * Whether to record a diagnostic event for a vote response. A node whose pre-vote was rejected retries frequently, so
   * identical responses within `journalRepeatMs` are skipped.
   */
  #shouldJournal(candidate: number, text: string): boolean {
    const previous = this.#journaledResponses.get(candidate);
    const atMs = this.#core.nowMs;
    if (previous?.text === text && atMs - previous.atMs < journalRepeatMs) return false;
    this.#journaledResponses.set(candidate, { text, atMs });
    return true;
  }

  /**
   * Handles BeginQuorumEpoch, in which a leader announces its epoch. A node that started a pre-vote because this same
   * leader seemed dead abandons the pre-vote and follows the leader again.
   */
  onBeginEpoch(token: ReplyToken, request: BeginEpochRequest): void {
    const error = this.#voterRequestError(request.epoch, request.leader, request);
    if (error === null) {
      const isLeaderBack =
        this.#core.role.name === 'prospective' &&
        request.epoch === this.#core.epoch &&
        this.#core.leader === request.leader;
      if (isLeaderBack) this.#core.becomeFollower(request.epoch, request.leader);
      else this.#core.observe(request.epoch, request.leader);
    }
    this.#replyEpoch(token, 'beginQuorumEpoch', error ?? 'NONE');
  }

  /** Handles a leader's resignation by shortening the fetch timeout, so that an election starts early. */
  onEndEpoch(token: ReplyToken, request: EndEpochRequest): void {
    const error = this.#voterRequestError(request.epoch, request.leader, { voter: -1, voterDirectory: null });
    if (error === null) {
      this.#core.observe(request.epoch, request.leader);
      const role = this.#core.role;
      if (role.name === 'follower' && role.leader === request.leader) {
        role.onLeaderResigned(this.#core.nowMs + this.#successorDelayMs(request.preferredCandidates));
      }
    }
    this.#replyEpoch(token, 'endQuorumEpoch', error ?? 'NONE');
  }

  /**
   * How long to wait before starting an election after the leader resigns. The first preferred candidate starts at
   * once, and the others follow with exponentially growing delays to avoid a split vote.
   */
  #successorDelayMs(preferred: readonly number[]): number {
    const position = preferred.indexOf(this.#core.self);
    if (position === 0) return 0;
    const { electionBackoffMaxMs } = this.#core.timeouts;
    if (position < 0) return electionBackoffMaxMs;
    const leastMs = electionBackoffMaxMs / 2 ** Math.max(0, preferred.length - 1);
    return Math.min(electionBackoffMaxMs, leastMs * 2 ** (position - 1));
  }

  #replyEpoch(token: ReplyToken, api: QuorumEpochResponse['api'], error: RaftError): void {
    this.#core.emit({
      type: 'reply',
      token,
      response: { api, error, epoch: this.#core.epoch, leader: this.#core.leader },
    });
  }

  /**
   * Validates the epoch, sender and recipient of an election request, and returns the error or null. A request with
   * this node's id but a different directory id is meant for another replica and gets INVALID_VOTER_KEY.
   */
  #voterRequestError(
    epoch: number,
    sender: number,
    { voter, voterDirectory }: Pick<QuorumVoteRequest, 'voter' | 'voterDirectory'>,
  ): RaftError | null {
    if (epoch < this.#core.epoch) return 'FENCED_LEADER_EPOCH';
    if (sender < 0 || sender === this.#core.self || epoch >= raftEpochLimit) return 'INVALID_REQUEST';
    const { id, directoryId } = this.#core.selfKey;
    if (voter >= 0 && voter !== id) return 'INVALID_VOTER_KEY';
    if (voter >= 0 && voterDirectory !== null && voterDirectory !== directoryId) return 'INVALID_VOTER_KEY';
    return null;
  }

  /**
   * Counts a vote or pre-vote response from the current epoch. A prospective node counts only pre-votes, and a
   * candidate only real votes. A voter may grant pre-votes to several nodes, so counting pre-votes as votes could elect
   * two leaders.
   */
  onVoteResponse(from: number, request: QuorumRequest, response: QuorumVoteResponse): void {
    const role = this.#core.role;
    if (request.api !== 'vote' || request.epoch !== role.epoch) return;
    if (role.name === 'prospective' && request.preVote) {
      role.tally.record(from, response.granted);
      if (!response.granted) role.retryAtMs.set(from, this.#core.nowMs + this.#core.electionRetryMs);
      if (role.tally.isWon) this.#core.becomeCandidate();
    } else if (role.name === 'candidate' && !request.preVote) {
      role.tally.record(from, response.granted);
      if (role.tally.isWon) this.#core.becomeLeader(role.tally);
      else if (role.tally.isLost && role.backoffDeadlineMs === Infinity) {
        role.backoffDeadlineMs = this.#core.nowMs + this.#core.lossBackoffMs();
      }
    }
  }

  /**
   * Sends a Vote request to each voter that has not granted one. A rejected pre-vote is retried after a delay, but a
   * rejected vote is final for the epoch.
   */
  requestVotes(role: ProspectiveRole | CandidateRole): void {
    // Do not request votes while the log is being flushed. A Vote request advertises the log end offset, and the
    // records before that offset must survive a crash.
    if (this.#core.isFlushing) return;
    const preVote = role.name === 'prospective';
    const { epoch, self } = this.#core;
    for (const voter of this.#core.otherVoters()) {
      if (role.tally.granted.has(voter) || (!preVote && role.tally.refused.has(voter))) continue;
      if (role.name === 'prospective' && !this.#core.isDue(role.retryAtMs.get(voter) ?? 0)) continue;
      const { lastEpoch, endOffset: lastOffset } = this.#core.log;
      const request: QuorumVoteRequest = {
        api: 'vote',
        epoch,
        candidate: self,
        candidateDirectory: this.#core.selfKey.directoryId,
        voter,
        voterDirectory: this.#core.directoryOf(voter),
        lastEpoch,
        lastOffset,
        preVote,
      };
      if (!this.#core.send(voter, request) || !this.#isFirstRequest(role, voter)) continue;
      this.#core.record({ kind: 'quorum.voteAsked', epoch, from: self, to: voter, preVote });
    }
  }

  #isFirstRequest(role: ProspectiveRole | CandidateRole, voter: number): boolean {
    if (this.#journaledRequests?.role !== role) this.#journaledRequests = { role, voters: new Set() };
    if (this.#journaledRequests.voters.has(voter)) return false;
    this.#journaledRequests.voters.add(voter);
    return true;
  }

  sendBeginEpoch(role: Leader, voter: number, atMs: number): void {
    if (!this.#core.isDue(atMs)) return;
    const isSent = this.#core.send(voter, {
      api: 'beginQuorumEpoch',
      epoch: role.epoch,
      leader: this.#core.self,
      voter,
      voterDirectory: this.#core.directoryOf(voter),
    });
    if (!isSent) return;
    role.noteBeginEpochSent(voter, this.#core.nowMs);
    this.#core.wakeAt(this.#core.nowMs + this.#core.timeouts.fetchTimeoutMs / 2);
  }

  sendEndEpoch(role: ResignedRole, voter: number): void {
    const { epoch, preferredCandidates } = role;
    this.#core.send(voter, { api: 'endQuorumEpoch', epoch, leader: this.#core.self, preferredCandidates });
  }
}
