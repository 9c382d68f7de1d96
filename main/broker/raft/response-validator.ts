// Filters out responses that contradict raft's invariants. No I/O.
//
// A single corrupted field must not crash this node or push the epoch so high that no further election is possible. An
// implausible response is therefore treated as a failed request, and the request is retried. If a peer sends the same
// implausible value ten times in a row, the cause cannot be random corruption. The response is then accepted, and the
// quorum's assertions stop the node if an invariant really is violated. An out-of-range epoch is never accepted.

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
  has(from: number, response: Exclude<QuorumResponse, { readonly api: 'apiVersions' }>): boolean {
    if (response.epoch >= raftEpochLimit) return true;
    const claim = this.#otherLeader(from, response.epoch, response.leader) ?? this.#misplacedRecords(response);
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
   * Checks whether a response names a second leader for the current epoch, which cannot exist. Returns a description of
   * the conflict, or null if there is none.
   */
  #otherLeader(from: number, epoch: number, leader: number | null): string | null {
    const { role } = this.#core;
    if (epoch !== role.epoch || role.leader === null || role.leader === leader || !this.#core.canFollow(leader)) {
      return null;
    }
    // If this node has never fetched from the leader that it follows, that leader's id may have come from a corrupted
    // response. In that case, switch to the leader that this response names, provided that one of the two leaders sent
    // the response.
    const isLeaderUnconfirmed = role.name === 'follower' && !role.hasFetchedFromLeader;
    if (isLeaderUnconfirmed && (from === leader || from === role.leader)) {
      this.#core.becomeFollower(epoch, leader);
      return null;
    }
    return `leader ${leader}`;
  }

  /**
   * Checks whether a fetch response would discard committed records, or has records that do not start at the local log
   * end offset. Returns a description of the problem, or null if there is none.
   */
  #misplacedRecords(response: QuorumResponse): string | null {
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
