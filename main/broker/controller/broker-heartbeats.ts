// Tracks each broker's last heartbeat time and metadata offset on the active controller. This state is kept in memory
// only, so a newly active controller gives every unfenced broker a full session timeout.

export type BrokerHeartbeatState = {
  /**
   * Monotonic time at which the session was last renewed, or null if the broker has no session with this controller.
   */
  lastContactMs: number | null;
  /** The time until which the session continues because the broker is short of CPU. A heartbeat removes it. */
  extendedUntilMs?: number;
  isFenced: boolean;
  /** The metadata offset that the broker last reported, or -1 before its first heartbeat to this controller. */
  metadataOffset: number;
  /**
   * During a controlled shutdown, the metadata offset that all active brokers must have read before this broker may
   * stop. Null until this controller has seen the broker's shutdown request.
   */
  controlledShutdownOffset: number | null;
};

export class BrokerHeartbeats {
  readonly #sessionTimeoutMs: number;
  readonly #brokers = new Map<number, BrokerHeartbeatState>();

  constructor(sessionTimeoutMs: number) {
    this.#sessionTimeoutMs = sessionTimeoutMs;
  }

  get sessionTimeoutMs(): number {
    return this.#sessionTimeoutMs;
  }

  stateOf(brokerId: number): BrokerHeartbeatState | null {
    return this.#brokers.get(brokerId) ?? null;
  }

  /**
   * Starts tracking a broker that was found in the metadata log or has just registered. An unfenced broker's session
   * starts now.
   */
  register(brokerId: number, isFenced: boolean, nowMs: number): void {
    const known = this.#brokers.get(brokerId);
    const lastContactMs = isFenced ? (known?.lastContactMs ?? null) : nowMs;
    this.#brokers.set(brokerId, {
      lastContactMs,
      isFenced,
      metadataOffset: known?.metadataOffset ?? -1,
      controlledShutdownOffset: null,
    });
  }

  remove(brokerId: number): void {
    this.#brokers.delete(brokerId);
  }

  touch(brokerId: number, isFenced: boolean, metadataOffset: number, nowMs: number): void {
    const contact = this.#brokers.get(brokerId);
    const controlledShutdownOffset = isFenced ? null : (contact?.controlledShutdownOffset ?? null);
    this.#brokers.set(brokerId, { lastContactMs: nowMs, isFenced, metadataOffset, controlledShutdownOffset });
  }

  extendSession(brokerId: number, untilMs: number): void {
    const contact = this.#brokers.get(brokerId);
    if (contact !== undefined) contact.extendedUntilMs = untilMs;
  }

  *unfencedSessions(): Generator<{ readonly brokerId: number; readonly lastContactMs: number }> {
    for (const [brokerId, { isFenced, lastContactMs }] of this.#brokers)
      if (!isFenced && lastContactMs !== null) yield { brokerId, lastContactMs };
  }

  #sessionEndMs(brokerId: number, lastContactMs: number): number {
    return Math.max(lastContactMs + this.#sessionTimeoutMs, this.#brokers.get(brokerId)?.extendedUntilMs ?? 0);
  }

  endSession(brokerId: number): void {
    const contact = this.#brokers.get(brokerId);
    if (contact !== undefined) contact.lastContactMs = null;
  }

  /**
   * Starts a new session if the broker's session expired but the controller failed to fence the broker. Fencing is
   * retried when the new session expires.
   */
  renewUnlessFenced(brokerId: number, nowMs: number): void {
    const contact = this.#brokers.get(brokerId);
    if (contact !== undefined && !contact.isFenced) contact.lastContactMs ??= nowMs;
  }

  fence(brokerId: number): void {
    const contact = this.#brokers.get(brokerId);
    if (contact === undefined) return;
    contact.isFenced = true;
    contact.controlledShutdownOffset = null;
    contact.lastContactMs = null;
  }

  beginControlledShutdown(brokerId: number, offset: number): void {
    const contact = this.#brokers.get(brokerId);
    if (contact !== undefined) contact.controlledShutdownOffset = offset;
  }

  hasSession(brokerId: number, nowMs: number): boolean {
    const lastContactMs = this.#brokers.get(brokerId)?.lastContactMs ?? null;
    return lastContactMs !== null && nowMs < this.#sessionEndMs(brokerId, lastContactMs);
  }

  /**
   * Returns the lowest metadata offset among unfenced brokers that are not shutting down, or null if there are none.
   */
  lowestActiveOffset(): number | null {
    let lowest: number | null = null;
    for (const contact of this.#brokers.values()) {
      if (contact.isFenced || contact.controlledShutdownOffset !== null) continue;
      lowest = lowest === null ? contact.metadataOffset : Math.min(lowest, contact.metadataOffset);
    }
    return lowest;
  }

  /** Returns the ids of the unfenced brokers whose session has expired. */
  expiredBrokerIds(nowMs: number): number[] {
    const ids: number[] = [];
    for (const { brokerId, lastContactMs } of this.unfencedSessions())
      if (nowMs >= this.#sessionEndMs(brokerId, lastContactMs)) ids.push(brokerId);
    return ids;
  }

  /** The earliest session expiry among the unfenced brokers, or null if none of them has a session. */
  get deadlineMs(): number | null {
    let deadline: number | null = null;
    for (const { brokerId, lastContactMs } of this.unfencedSessions()) {
      const ends = this.#sessionEndMs(brokerId, lastContactMs);
      deadline = deadline === null ? ends : Math.min(deadline, ends);
    }
    return deadline;
  }

  /**
   * Extends the existing sessions of unfenced brokers. Called after the controller's own process has stalled, so that
   * healthy brokers are not fenced for heartbeats that the controller could not read.
   */
  renewAll(nowMs: number): void {
    for (const contact of this.#brokers.values()) {
      if (!contact.isFenced && contact.lastContactMs !== null) contact.lastContactMs = nowMs;
    }
  }
}
