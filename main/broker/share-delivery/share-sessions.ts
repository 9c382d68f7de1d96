// The cache of share sessions (KIP-932). A session remembers which partitions a member fetches from this broker. It
// ends when the member closes or replaces it. Closing a connection ends the most recent session opened on that
// connection.

import { ErrorCode } from '../../wire/protocol/errors.ts';

export type ShareSessionPartition = { readonly topicId: string; readonly partition: number };

type Session = {
  readonly groupId: string;
  readonly memberId: string;
  readonly connectionId: string;
  epoch: number;
  readonly partitions: Map<string, ShareSessionPartition>;
  /**
   * The partitions to report even if they have no records, because they are new to the session or had an error last
   * time.
   */
  readonly unreported: Set<string>;
};

export type ShareSessionRequest = {
  readonly groupId: string;
  readonly memberId: string;
  readonly epoch: number;
  readonly connectionId: string;
  readonly added: readonly ShareSessionPartition[];
  readonly forgotten: readonly ShareSessionPartition[];
  readonly hasAcknowledgements: boolean;
};

export const initialShareSessionEpoch = 0;
export const finalShareSessionEpoch = -1;
const epochMax = 0x7fff_ffff;

export class ShareSessionCache {
  readonly #sessions = new Map<string, Session>();
  /** The key of the most recent session opened on each connection, by connection id. */
  readonly #byConnection = new Map<string, string>();
  readonly #sessionsMax: () => number;

  constructor(sessionsMax: () => number) {
    this.#sessionsMax = sessionsMax;
  }

  /**
   * Opens or updates the session for a ShareFetch. Returns the partitions to read, or an error code. A request that
   * closes the session reads no partitions.
   */
  fetch(request: ShareSessionRequest): readonly ShareSessionPartition[] | number {
    const { groupId, memberId, epoch, connectionId, added, forgotten } = request;
    const key = keyOf(groupId, memberId);
    const known = this.#sessions.get(key);
    if (epoch === finalShareSessionEpoch) return known === undefined ? ErrorCode.SHARE_SESSION_NOT_FOUND : [];
    if (epoch === initialShareSessionEpoch) {
      if (request.hasAcknowledgements) return ErrorCode.INVALID_REQUEST;
      if (known !== undefined) this.#remove(key, known);
      if (this.#sessions.size >= this.#sessionsMax()) return ErrorCode.SHARE_SESSION_LIMIT_REACHED;
      const partitions = new Map(added.map((each) => [partitionKey(each), each]));
      const unreported = new Set<string>();
      this.#sessions.set(key, {
        groupId,
        memberId,
        connectionId,
        epoch: nextEpoch(initialShareSessionEpoch),
        partitions,
        unreported: unreported,
      });
      this.#byConnection.set(connectionId, key);
      return [...partitions.values()];
    }
    if (known === undefined) return ErrorCode.SHARE_SESSION_NOT_FOUND;
    if (known.epoch !== epoch) return ErrorCode.INVALID_SHARE_SESSION_EPOCH;
    for (const each of added) {
      const name = partitionKey(each);
      if (!known.partitions.has(name)) known.unreported.add(name);
      known.partitions.set(name, each);
    }
    for (const each of forgotten) {
      known.partitions.delete(partitionKey(each));
      known.unreported.delete(partitionKey(each));
    }
    known.epoch = nextEpoch(epoch);
    return [...known.partitions.values()];
  }

  /** Validates and advances the session epoch for a ShareAcknowledge. Returns an error code, or NONE. */
  acknowledge(groupId: string, memberId: string, epoch: number): number {
    if (epoch === initialShareSessionEpoch) return ErrorCode.INVALID_SHARE_SESSION_EPOCH;
    const known = this.#sessions.get(keyOf(groupId, memberId));
    if (known === undefined) return ErrorCode.SHARE_SESSION_NOT_FOUND;
    if (epoch === finalShareSessionEpoch) return ErrorCode.NONE;
    if (known.epoch !== epoch) return ErrorCode.INVALID_SHARE_SESSION_EPOCH;
    known.epoch = nextEpoch(epoch);
    return ErrorCode.NONE;
  }

  /**
   * Whether to include a partition in an incremental ShareFetch response. A partition with records or an error is
   * always included. Any other partition is included once after it joins the session or recovers from an error.
   *
   * This also marks the partition as reported, so call it only once per partition for each response.
   */
  includesInResponse(
    groupId: string,
    memberId: string,
    partition: ShareSessionPartition,
    outcome: 'records' | 'nothing' | 'failure',
  ): boolean {
    const unreported = this.#sessions.get(keyOf(groupId, memberId))?.unreported;
    const wasUnreported = unreported?.delete(partitionKey(partition)) === true;
    if (outcome === 'failure') unreported?.add(partitionKey(partition));
    return wasUnreported || outcome !== 'nothing';
  }

  /**
   * Moves the partitions that just delivered records to the end of the session's fetch order, so that a busy partition
   * does not starve the others.
   */
  rotateDeliveredPartitions(groupId: string, memberId: string, partitions: readonly ShareSessionPartition[]): void {
    const session = this.#sessions.get(keyOf(groupId, memberId));
    if (session === undefined) return;
    for (const each of partitions) {
      const key = partitionKey(each);
      if (session.partitions.delete(key)) session.partitions.set(key, each);
    }
  }

  /** Returns the partitions of a member's session, or an empty list if it has none. */
  partitionsOf(groupId: string, memberId: string): readonly ShareSessionPartition[] {
    return [...(this.#sessions.get(keyOf(groupId, memberId))?.partitions.values() ?? [])];
  }

  /** Closes a session and returns its partitions, or null if there is no such session. */
  close(groupId: string, memberId: string): readonly ShareSessionPartition[] | null {
    const key = keyOf(groupId, memberId);
    const session = this.#sessions.get(key);
    if (session === undefined) return null;
    this.#remove(key, session);
    return [...session.partitions.values()];
  }

  /**
   * Returns the member that opened the most recent session on this connection. Returns null if no session was opened or
   * that session has ended.
   */
  memberOf(connectionId: string): { readonly groupId: string; readonly memberId: string } | null {
    const key = this.#byConnection.get(connectionId);
    const session = key === undefined ? undefined : this.#sessions.get(key);
    return session?.connectionId === connectionId ? session : null;
  }

  connectionClosed(connectionId: string): void {
    this.#byConnection.delete(connectionId);
  }

  hasMembers(groupId: string): boolean {
    for (const session of this.#sessions.values()) if (session.groupId === groupId) return true;
    return false;
  }

  #remove(key: string, session: Session): void {
    this.#sessions.delete(key);
    if (this.#byConnection.get(session.connectionId) === key) this.#byConnection.delete(session.connectionId);
  }
}

function nextEpoch(epoch: number): number {
  return epoch === epochMax ? 1 : epoch + 1;
}

/** Joins the ids with NUL, which does not occur in group or member ids in practice. */
function keyOf(groupId: string, memberId: string): string {
  return `${groupId}\0${memberId}`;
}

function partitionKey({ topicId, partition }: ShareSessionPartition): string {
  return `${topicId}:${partition}`;
}
