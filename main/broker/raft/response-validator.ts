// Filters out responses that contradict raft's invariants. Otherwise a randomly corrupted response could fail an
// assertion and stop this node. No I/O. It detects:
// - A second leader in the current epoch.
// - A fetch response that would discard committed records.
// - A fetch response whose records start at the wrong offset.
//
// Such a response is treated as a failed request, and the request is retried. If a peer sends the same implausible
// value ten times in a row, random corruption is ruled out and the response is accepted. The quorum's assertions then
// stop the node if an invariant really is violated.
//
// An epoch of `raftEpochLimit` or more is never accepted, because it could make further elections impossible.

import { computeTruncationOffset } from './follower-replication.ts';
import type { QuorumCore } from './quorum-core.ts';
import type { QuorumResponse } from './quorum-types.ts';

/**
 * Epochs at or above this limit are rejected. It is far above any realistic number of elections and well below the
 * int32 maximum, where the epoch could no longer be incremented.
 */
export const raftEpochLimit = 2 ** 30;
const repeatsUntilAccepted = 10;

export class RaftResponseValidator {
  readonly #core: QuorumCore;
  readonly #claims = new Map<number, { readonly claim: string; readonly times: number }>();

  constructor(core: QuorumCore) {
    this.#core = core;
  }

  /** Returns true if the response must be ignored. */
  shouldIgnore(from: number, response: Exclude<QuorumResponse, { readonly api: 'apiVersions' }>): boolean {
    if (response.epoch >= raftEpochLimit) return true;
    const claim = this.#findLeaderConflict(from, response.epoch, response.leader) ?? this.#findFetchProblem(response);
    if (claim === null) {
      this.#claims.delete(from);
      return false;
    }
    const before = this.#claims.get(from);
    const times = before?.claim === claim ? before.times + 1 : 1;
    this.#claims.set(from, { claim, times });
    return times < repeatsUntilAccepted;
  }

  /**
   * Returns a description of the conflict if the response and this node name different leaders for the current epoch,
   * and null otherwise. A leader that cannot be followed is not a conflict. This method may also resolve a conflict by
   * following the response's leader, in which case it returns null.
   */
  #findLeaderConflict(from: number, epoch: number, leader: number | null): string | null {
    const { role } = this.#core;
    if (epoch !== role.epoch || role.leader === null || role.leader === leader || !this.#core.canFollow(leader)) {
      return null;
    }
    // The known leader (`role.leader`) may have come from a corrupted response, as long as this follower has not
    // fetched from it. In that case, follow the leader that this response names, provided that one of the two leaders
    // sent the response.
    const isLeaderUnconfirmed = role.name === 'follower' && !role.hasFetchedFromLeader;
    if (isLeaderUnconfirmed && (from === leader || from === role.leader)) {
      this.#core.becomeFollower(epoch, leader);
      return null;
    }
    return `leader ${leader}`;
  }

  /**
   * Checks a fetch response for two problems: it would discard committed records, or its records do not start at the
   * local log end offset. Returns a description of the problem, or null if there is none.
   */
  #findFetchProblem(response: QuorumResponse): string | null {
    if (response.api !== 'fetch' || response.epoch !== this.#core.epoch) return null;
    const { highWatermark, log } = this.#core;
    const { divergingEpoch, snapshotId } = response;
    const endOffset =
      divergingEpoch === null ? (snapshotId?.offset ?? Infinity) : computeTruncationOffset(log, divergingEpoch);
    if (endOffset < (highWatermark ?? 0)) return `end ${endOffset}`;
    const { baseOffset } = response.records ?? { baseOffset: log.endOffset };
    return baseOffset === log.endOffset ? null : `records from ${baseOffset}`;
  }
}
