// Tracks the memory held by responses that clients have not read yet. All client listeners of a node share one limit.
// Without it, a client that sends requests and never reads would exhaust the node's memory.
//
// As memory fills, each fetch response gets fewer records, and clients fetch the rest later. Other responses cannot be
// shortened, so the limit can still be exceeded. In that case the connection that has been stalled the longest is
// closed.

const unreadBytesMax = 128 * 1024 * 1024;
/**
 * Large fetch responses may fill only this much. The rest is for the single batch that every further fetch still gets,
 * so that a hundred stalled consumers fit without an eviction, whose memory the allocator may keep.
 */
const recordBytesMax = unreadBytesMax / 2;
/** Fraction of the remaining memory for records that one response may use. */
const recordBudgetFraction = 1 / 2;
/**
 * The size limit for the records in a fetch response never drops below this many bytes, so that well-behaved clients
 * make progress even when response memory is full.
 */
const recordBytesMin = 64 * 1024;

/** A connection that the limiter can close, by calling `evict`, to free the memory of its unread responses. */
export type EvictableConnection = { evict(): void };

export class ResponseMemoryLimiter {
  /** The unread bytes of each connection. The connection that has been stalled the longest comes first. */
  readonly #holders = new Map<EvictableConnection, number>();
  #heldBytes = 0;

  /**
   * The budget for record bytes in the next fetch response. It is a soft limit: a first batch that exceeds it is still
   * sent.
   */
  get recordBudgetBytes(): number {
    return Math.max(recordBytesMin, Math.floor((recordBytesMax - this.#heldBytes) * recordBudgetFraction));
  }

  /**
   * Sets the number of unread bytes for a connection. Pass zero when the client has read everything or the connection
   * is closed.
   */
  setUnreadBytes(holder: EvictableConnection, bytes: number): void {
    this.#heldBytes += bytes - (this.#holders.get(holder) ?? 0);
    if (bytes === 0) this.#holders.delete(holder);
    else this.#holders.set(holder, bytes);
    while (this.#heldBytes > unreadBytesMax) {
      const [first] = this.#holders.keys();
      // Close the connection that has been stalled the longest. Never close `holder`, the connection being updated,
      // because its client may not have had time to read the response yet.
      if (first === undefined || first === holder) return;
      this.setUnreadBytes(first, 0);
      first.evict();
    }
  }
}
