// Replication on followers and observers: fetching, truncating, downloading a snapshot and discovering the leader. No
// I/O.
//
// The fetch offset doubles as the acknowledgement: the leader counts every earlier record as durable on this node. A
// follower therefore flushes its log before each fetch. Otherwise the leader could commit unflushed records, which a
// power loss could then remove.
//
// When the logs diverge, the follower truncates to the end of the closest matching epoch and fetches again, until the
// logs match. Truncation never goes below the high watermark.
//
// The follower's high watermark is the leader's, capped at the locally synced offset.

import { assert, assertDefined } from '../../core/assert.ts';
import type { VoterChangeHandler } from './voter-changes.ts';
import type { OffsetAndEpoch } from './contract.ts';
import type { QuorumCore } from './quorum-core.ts';
import type { QuorumFetchResponse, QuorumFetchRequest, QuorumFetchSnapshotResponse } from './quorum-types.ts';
import type { Follower } from './roles/follower.ts';

/** The maximum wait time of a follower's Fetch request, as in Kafka's MAX_FETCH_WAIT_MS. */
const fetchWaitMaxMs = 500;

export class FollowerReplication {
  readonly #core: QuorumCore;
  readonly #changes: VoterChangeHandler;

  constructor(core: QuorumCore, changes: VoterChangeHandler) {
    this.#core = core;
    this.#changes = changes;
  }

  /**
   * Applies a Fetch response from the current leader: truncates, starts a snapshot download, or appends records.
   *
   * The leader's high watermark is ignored if the response reports that the logs diverge. The local records below that
   * offset may then differ from the leader's, and must not be treated as committed.
   */
  onFetchResponse(from: number, response: QuorumFetchResponse): void {
    const role = this.#core.role;
    if (role.name !== 'follower' || from !== role.leader || response.epoch !== role.epoch) return;
    role.onSuccessfulFetch(this.#core.nowMs);
    if (response.divergingEpoch !== null)
      return this.#truncateTo(computeTruncationOffset(this.#core.log, response.divergingEpoch));
    if (response.snapshotId !== null) {
      this.#assertKeepsCommitted(response.snapshotId.offset);
      role.fetchingSnapshot = { id: response.snapshotId, position: 0 };
      return;
    }
    if (response.records === null)
      return this.#core.commit(Math.min(response.highWatermark, this.#core.syncedEndOffset));
    role.pendingHighWatermark = response.highWatermark;
    this.#core.emit({ type: 'appendAsFollower', records: response.records.bytes });
    this.#core.startFlush();
  }

  /**
   * Asserts that truncating to `endOffset` discards no committed record. The assertion fails if the leader lacks
   * committed records, for example after losing its disk. This node then stops, which preserves its own copy of those
   * records.
   */
  #assertKeepsCommitted(endOffset: number): void {
    const { highWatermark } = this.#core;
    assert(
      endOffset >= (highWatermark ?? 0),
      `the leader's log ends at ${endOffset}, before the high watermark ${highWatermark}: committed records are lost`,
    );
  }

  #truncateTo(endOffset: number): void {
    this.#assertKeepsCommitted(endOffset);
    if (endOffset >= this.#core.log.endOffset) {
      // The leader reported a divergence, but there is nothing to truncate. The log is unchanged, so an immediate retry
      // would get the same response. Back off first.
      if (this.#core.role.leader !== null) {
        this.#core.onRequestFailed(this.#core.role.leader);
      }
      return;
    }
    this.#core.emit({ type: 'truncate', endOffset });
    this.#core.restartFlush(endOffset);
  }

  /**
   * Stores one snapshot chunk. The log is replaced only after the last chunk, so a failed download leaves it unchanged.
   * A snapshot holds only committed records, so installing it also advances the high watermark.
   */
  onFetchSnapshotResponse(from: number, response: QuorumFetchSnapshotResponse): void {
    const role = this.#core.role;
    if (role.name !== 'follower' || from !== role.leader || response.epoch !== role.epoch) return;
    const fetching = role.fetchingSnapshot;
    if (fetching === null) return;
    if (response.error !== 'NONE' || response.position !== fetching.position || response.chunk.length === 0) {
      // The snapshot was deleted or the chunk is unusable. The next Fetch response names the snapshot to download.
      role.fetchingSnapshot = null;
      return this.#core.onRequestFailed(from);
    }
    role.onSuccessfulFetch(this.#core.nowMs);
    const { id, position } = fetching;
    this.#core.emit({ type: 'storeSnapshotChunk', snapshotId: id, position, chunk: response.chunk });
    const reached = position + response.chunk.length;
    role.fetchingSnapshot = { id, position: reached };
    if (reached < response.sizeBytes) return;
    role.fetchingSnapshot = null;
    this.#core.emit({ type: 'installSnapshot', snapshotId: id });
    this.#core.restartFlush(id.offset);
    this.#core.commit(id.offset);
  }

  fetchFromLeader(role: Follower): void {
    // Do not fetch while the log is being flushed. The fetch offset acknowledges all earlier records to the leader, so
    // those records must be synced first.
    if (this.#core.isFlushing) return;
    if (role.hasFetchTimedOut) return this.discoverLeader();
    const { fetchingSnapshot: fetching, epoch, leader } = role;
    if (this.#sendOwnVoterChange(role)) return;
    const { id: replica, directoryId: replicaDirectory } = this.#core.selfKey;
    const head = { epoch, replica, replicaDirectory };
    if (fetching === null) this.#core.send(leader, this.#fetchRequest());
    else
      this.#core.send(leader, { api: 'fetchSnapshot', ...head, snapshotId: fetching.id, position: fetching.position });
  }

  /**
   * Sends the leader a request to add, remove or update this node's voter entry, if one is needed (KIP-853). The
   * request is sent instead of the next Fetch, at most once per fetch timeout. Returns true if a request was sent.
   */
  #sendOwnVoterChange(role: Follower): boolean {
    if (this.#core.isShuttingDown) return false;
    const request = this.#changes.ownVoterChangeRequest();
    if (request === null || !this.#core.isDue(role.updateVoterAtMs) || !this.#core.send(role.leader, request))
      return false;
    role.updateVoterAtMs = this.#core.nowMs + this.#core.timeouts.fetchTimeoutMs;
    return true;
  }

  #fetchRequest(): QuorumFetchRequest {
    const { epoch } = this.#core;
    const { id: replica, directoryId: replicaDirectory } = this.#core.selfKey;
    const { endOffset: fetchOffset, lastEpoch: lastFetchedEpoch } = this.#core.log;
    // Keep the fetch's wait time well below the fetch timeout, so that an idle leader responds before this node
    // considers the leader dead.
    const maxWaitMs = Math.min(fetchWaitMaxMs, Math.floor(this.#core.timeouts.fetchTimeoutMs / 2));
    const highWatermark = this.#core.highWatermark ?? -1;
    const fetchPosition = { fetchOffset, lastFetchedEpoch, highWatermark };
    return { api: 'fetch', epoch, replica, replicaDirectory, ...fetchPosition, maxWaitMs };
  }

  /**
   * Discovers the leader by fetching from a random voter or bootstrap server, one at a time. The response names the
   * leader if the responder knows it.
   */
  discoverLeader(): void {
    const { role } = this.#core;
    const known = this.#core.otherVoters();
    // Also query the last known leader, even if it is not in this node's voter set. The leader may be removing itself
    // from the voters, or this node may not have replicated the record that added it.
    const leader = role.name === 'follower' && !known.includes(role.leader) ? [role.leader] : [];
    const others = [...known, ...leader, ...this.#core.options.bootstrapIds];
    if (this.#core.isShuttingDown || this.#core.isFlushing || others.length === 0) return;
    if (others.some((id) => this.#core.peers.readyAtMs(id) === Infinity)) return;
    const ready = others.filter((id) => this.#core.peers.readyAtMs(id) <= this.#core.nowMs);
    if (ready.length > 0) {
      this.#core.send(
        assertDefined(ready[this.#core.randomBelow(ready.length)], 'a node to query'),
        this.#fetchRequest(),
      );
      return;
    }
    for (const id of others) this.#core.wakeAt(this.#core.peers.readyAtMs(id));
  }
}

/**
 * Returns the offset to which a follower truncates when the leader reports a diverging epoch. If the local log lacks
 * that epoch, the result is the end of the preceding local epoch. The next fetch then checks for divergence again.
 */
export function computeTruncationOffset(log: QuorumCore['log'], diverging: OffsetAndEpoch): number {
  const localEnd = log.endOffsetForEpoch(diverging.epoch);
  return localEnd.epoch === diverging.epoch ? Math.min(localEnd.offset, diverging.offset) : localEnd.offset;
}
