// Voter changes (KIP-853): the leader's handling of AddRaftVoter, RemoveRaftVoter and UpdateRaftVoter, and the requests
// that a follower sends about itself. The checks, their order and their messages follow Kafka's AddVoterHandler,
// RemoveVoterHandler and UpdateVoterHandler. No I/O.
//
// The voter set changes by one voter at a time, and a change starts only after the previous one is committed. Every
// majority of the old set then overlaps every majority of the new set, so nodes that disagree about the current set
// still cannot elect two leaders or commit conflicting records.
//
// A new leader also waits until it has committed a record of its own epoch. Until then, another node may hold an
// uncommitted change from an earlier epoch, and the two changes together could produce majorities that do not overlap.

import type { QuorumCore } from './quorum-core.ts';
import type {
  AddVoterRequest,
  VoterChangeResponse,
  RaftError,
  RemoveVoterRequest,
  ReplyToken,
  UpdateVoterRequest,
  KraftVersionsResponse,
} from './quorum-types.ts';
import type { Leader } from './roles/leader.ts';
import { isSameVoter, replicaKeyText, type VoterSet } from './voter-set.ts';

/**
 * As in Kafka, a replica can become a voter only if it has fetched within this time and has caught up at least once.
 */
const caughtUpWithinMs = 60 * 60 * 1000;

type Refusal = { readonly error: RaftError; readonly message: string | null };

export class VoterChangeHandler {
  readonly #core: QuorumCore;

  constructor(core: QuorumCore) {
    this.#core = core;
  }

  /**
   * Starts adding a voter by querying the versions that it supports. Other voter changes are rejected while this one is
   * pending.
   */
  onAddVoter(token: ReplyToken, request: AddVoterRequest): void {
    const ready = this.#checkChangeAllowed('adding');
    if ('error' in ready) return this.#reply(token, 'addVoter', ready);
    const { role, voters } = ready;
    const { voter } = request;
    if (voters.has(voter.id)) {
      const message = `The voter id for ${keyText(voter)} is already part of the set of voters ${voters.keysText()}.`;
      return this.#reply(token, 'addVoter', { error: 'DUPLICATE_VOTER', message });
    }
    role.pendingChange = {
      api: 'addVoter',
      token,
      voter,
      ackWhenCommitted: request.ackWhenCommitted,
      deadlineMs: this.#core.nowMs + this.#core.timeouts.requestTimeoutMs,
      isVersionsRequestSent: false,
      lastOffset: null,
    };
    this.requestVersions(role);
  }

  /**
   * Sends ApiVersions to the node that is being added, unless it was already sent. If another request to that node is
   * in flight or a retry backoff is in effect, nothing is sent until a later call.
   */
  requestVersions(role: Leader): void {
    const { pendingChange: pending } = role;
    if (pending === null || pending.voter === null || pending.isVersionsRequestSent) return;
    pending.isVersionsRequestSent = this.#core.send(pending.voter.id, { api: 'apiVersions', voter: pending.voter });
  }

  /**
   * Continues an AddRaftVoter request with the new voter's ApiVersions response, which is null if the voter was
   * unreachable. Appends the voters record if the voter supports the current kraft.version and has caught up. It must
   * have caught up because it counts towards the majority at once and could otherwise stall commits.
   */
  onVersions(from: number, response: KraftVersionsResponse | null): void {
    const { role, nowMs } = this.#core;
    if (role.name !== 'leader') return;
    const { pendingChange: pending } = role;
    if (pending === null || pending.voter?.id !== from || pending.lastOffset !== null) return;
    const abort = (error: RaftError, message: string): void => this.#core.finishChange(role, error, message);
    if (response === null || response.error !== 'NONE') {
      const error = response === null ? 'BROKER_NOT_AVAILABLE' : 'UNKNOWN_SERVER_ERROR';
      return abort(
        'REQUEST_TIMED_OUT',
        `Aborted add voter operation for since API_VERSIONS returned an error ${error}`,
      );
    }
    const { voter } = pending;
    const { kraftVersion } = this.#core.options.voters;
    const range = response.kraftVersions;
    if (range === null || range.min > kraftVersion || range.max < kraftVersion) {
      // This is Kafka's error message verbatim, including its missing closing parenthesis.
      const rangeText = range === null ? '(min: 0, max: 0)' : `(min: ${range.min}, max: ${range.max}`;
      return abort(
        'INVALID_REQUEST',
        `Aborted add voter operation for ${keyText(voter)} since the kraft.version range ${rangeText} ` +
          `doesn't support the finalized version ${kraftVersion}`,
      );
    }
    const progress = role.observer({ id: voter.id, directoryId: voter.directoryId ?? null });
    const isCaughtUp =
      progress !== null && progress.lastCaughtUpMs > -Infinity && progress.lastFetchMs > nowMs - caughtUpWithinMs;
    if (!isCaughtUp) {
      return abort('REQUEST_TIMED_OUT', `Aborted add voter operation for ${keyText(voter)} since it is lagging behind`);
    }
    const voters = this.#core.voterSet.withVoter({ ...voter, kraftVersions: range });
    if (voters === null) return abort('DUPLICATE_VOTER', `The voter id for ${keyText(voter)} is already taken`);
    pending.lastOffset = this.#append(role, voters);
    if (pending.ackWhenCommitted || pending.token === null) return;
    this.#core.replyChange(pending.token, 'addVoter', 'NONE', null);
    pending.token = null;
  }

  /**
   * Appends a voters record without the voter, and responds once that record is committed. A leader that removes itself
   * keeps leading until the commit, because it must replicate the record.
   */
  onRemoveVoter(token: ReplyToken, request: RemoveVoterRequest): void {
    const ready = this.#checkChangeAllowed('removing');
    if ('error' in ready) return this.#reply(token, 'removeVoter', ready);
    const { role, voters } = ready;
    const remainingVoters = voters.withoutVoter(request.voter);
    if (remainingVoters === null) {
      const message = `Cannot remove voter ${replicaKeyText(request.voter)} from the set of voters ${voters.keysText()}`;
      return this.#reply(token, 'removeVoter', { error: 'VOTER_NOT_FOUND', message });
    }
    role.pendingChange = {
      api: 'removeVoter',
      token,
      voter: null,
      ackWhenCommitted: true,
      deadlineMs: this.#core.nowMs + this.#core.timeouts.requestTimeoutMs,
      isVersionsRequestSent: true,
      lastOffset: this.#append(role, remainingVoters),
    };
  }

  onUpdateVoter(token: ReplyToken, request: UpdateVoterRequest): void {
    const { role, epoch } = this.#core;
    const refuse = (error: RaftError): void => this.#reply(token, 'updateVoter', { error, message: null });
    if (request.epoch < epoch) return refuse('FENCED_LEADER_EPOCH');
    if (request.epoch > epoch) return refuse('UNKNOWN_LEADER_EPOCH');
    if (role.name !== 'leader') return refuse('NOT_LEADER_OR_FOLLOWER');
    if (role.pendingChange !== null || role.highWatermark === null) return refuse('REQUEST_TIMED_OUT');
    const { kraftVersion, lastEntry } = this.#core.options.voters;
    const isReconfigurable = kraftVersion > 0;
    if (isReconfigurable && (lastEntry === null || lastEntry.offset >= role.highWatermark)) {
      return refuse('REQUEST_TIMED_OUT');
    }
    const { voter } = request;
    const range = voter.kraftVersions;
    if (range === undefined || range.min > kraftVersion || range.max < kraftVersion) return refuse('INVALID_REQUEST');
    const { voterSet } = this.#core;
    const key = { id: voter.id, directoryId: voter.directoryId ?? null };
    // At kraft.version 0, the voters come from the configuration, so the leader keeps the updated entry only in memory.
    // A later upgrade to kraft.version 1 writes the entry to the log.
    const updated = isReconfigurable
      ? voterSet.withUpdatedVoter(voter)
      : role.reportedVoters.withUpdatedVoterOfId(voter);
    if (updated === null) return refuse('VOTER_NOT_FOUND');
    if (isReconfigurable) this.#append(role, updated);
    else role.reportedVoters = updated;
    role.noteAlive(key, this.#core.nowMs);
    this.#reply(token, 'updateVoter', { error: 'NONE', message: null });
  }

  /** Called when the high watermark advances. Completes the pending change if its voters record is now committed. */
  onHighWatermark(role: Leader): void {
    const { pendingChange: pending, highWatermark } = role;
    const isCommitted = (offset: number): boolean => offset < (highWatermark ?? 0);
    if (pending !== null && pending.lastOffset !== null && isCommitted(pending.lastOffset)) {
      this.#core.finishChange(role, 'NONE', null);
    }
    // Resign once this leader's own removal is committed. Unlike Kafka, do so even if the RemoveRaftVoter request has
    // already timed out.
    const { lastEntry } = this.#core.options.voters;
    if (!role.isVoter && lastEntry !== null && isCommitted(lastEntry.offset)) {
      this.#core.becomeResigned('it was removed from the voters');
    }
  }

  expire(role: Leader): void {
    if (role.pendingChange === null || this.#core.nowMs < role.pendingChange.deadlineMs) return;
    this.#core.finishChange(role, 'REQUEST_TIMED_OUT', null);
  }

  /**
   * The request that this follower should send to add, remove or update its own voter entry, or null if none is needed.
   */
  ownVoterChangeRequest(): AddVoterRequest | RemoveVoterRequest | UpdateVoterRequest | null {
    const { role, voterSet, isVoter, self, epoch, options } = this.#core;
    const { ownVoter, autoJoins, voters } = options;
    if (ownVoter === null) return null;
    if (voters.kraftVersion === 0) {
      const mustUpdate = isVoter && role.name === 'follower' && !role.hasUpdatedLeader;
      return mustUpdate ? { api: 'updateVoter', epoch, voter: ownVoter } : null;
    }
    const listed = voterSet.get(self);
    if (isVoter) {
      return listed === null || isSameVoter(listed, ownVoter) ? null : { api: 'updateVoter', epoch, voter: ownVoter };
    }
    if (!autoJoins) return null;
    // The voter set lists this node's id with another directory id, usually that of a replaced disk. That entry must be
    // removed before this node can join.
    if (listed !== null) return { api: 'removeVoter', voter: { id: self, directoryId: listed.directoryId ?? null } };
    return { api: 'addVoter', voter: ownVoter, ackWhenCommitted: false };
  }

  /**
   * Checks that a voter change may start. These conditions ensure that the old and new majorities overlap:
   * - No other change is pending.
   * - The leader has committed a record in its epoch.
   * - The latest voters record is committed, even if the request that wrote it has timed out.
   */
  #checkChangeAllowed(operation: 'adding' | 'removing'): { role: Leader; voters: VoterSet } | Refusal {
    const { role } = this.#core;
    if (role.name !== 'leader') return { error: 'NOT_LEADER_OR_FOLLOWER', message: null };
    const timedOut = (message: string): Refusal => ({ error: 'REQUEST_TIMED_OUT', message });
    if (role.pendingChange !== null) {
      return timedOut('Request timed out waiting for leader to handle previous voter change request');
    }
    const { highWatermark } = role;
    if (highWatermark === null) {
      return timedOut('Request timed out waiting for leader to establish HWM and fence previous voter changes');
    }
    const { kraftVersion, lastEntry } = this.#core.options.voters;
    if (kraftVersion === 0) {
      const message = `Cluster doesn't support ${operation} voter because the kraft.version feature is ${kraftVersion}`;
      return { error: 'UNSUPPORTED_VERSION', message };
    }
    if (lastEntry === null || lastEntry.offset >= highWatermark) {
      return timedOut(
        'Request timed out waiting for voters to commit the latest voter change at ' +
          `${lastEntry === null ? 'Optional.empty' : `Optional[${lastEntry.offset}]`} with HWM ${highWatermark}`,
      );
    }
    return { role, voters: lastEntry.value };
  }

  /** Appends a voters record and returns its offset. */
  #append(role: Leader, voters: VoterSet): number {
    const offset = this.#core.log.endOffset;
    this.#core.emit({ type: 'appendVoters', epoch: role.epoch, voters });
    return offset;
  }

  #reply(token: ReplyToken, api: VoterChangeResponse['api'], { error, message }: Refusal): void {
    this.#core.replyChange(token, api, error, message);
  }
}

function keyText({ id, directoryId }: { readonly id: number; readonly directoryId?: string }): string {
  return replicaKeyText({ id, directoryId: directoryId ?? null });
}
