// The broker's cache of fetch sessions, bounded by `slotsMax`. When the cache is full, a new session may evict:
// - any session that has been idle for two minutes, which is tried first;
// - a consumer's session, if the new one belongs to a follower;
// - a session of the same kind that has fewer partitions and is over two minutes old.
//
// If no session can be evicted, the fetch is served without a session.

import type { Random } from '../../runtime/runtime.ts';
import { noSessionId, type FetchSession } from './fetch-session.ts';

/**
 * The idle time or age that makes a session a candidate for eviction. It equals Kafka's constant
 * `MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS`.
 */
export const sessionEvictionMs = 120_000;

export class FetchSessionCache {
  private readonly slotsMax: number;
  private readonly random: Random;
  /** The cached sessions by id, ordered from least to most recently used. */
  private readonly sessions = new Map<number, FetchSession>();

  constructor(slotsMax: number, random: Random) {
    this.slotsMax = slotsMax;
    this.random = random;
  }

  get size(): number {
    return this.sessions.size;
  }

  get(id: number): FetchSession | null {
    return this.sessions.get(id) ?? null;
  }

  /** Marks the session as most recently used. */
  touch(session: FetchSession, nowMs: number): void {
    session.lastUsedMs = nowMs;
    this.sessions.delete(session.id);
    this.sessions.set(session.id, session);
  }

  remove(session: FetchSession): void {
    if (this.sessions.get(session.id) !== session) return;
    this.sessions.delete(session.id);
    session.unwatchAll();
  }

  /** Assigns the session an id and caches it. Returns false if no slot can be freed. */
  add(session: FetchSession, nowMs: number): boolean {
    if (this.sessions.size >= this.slotsMax && !this.evictFor(session, nowMs)) return false;
    session.id = this.newId();
    session.lastUsedMs = nowMs;
    this.sessions.set(session.id, session);
    session.watchAll();
    return true;
  }

  close(): void {
    for (const session of this.sessions.values()) session.unwatchAll();
    this.sessions.clear();
  }

  private evictFor(incoming: FetchSession, nowMs: number): boolean {
    const oldest = this.sessions.values().next().value;
    if (oldest === undefined) return false;
    if (nowMs - oldest.lastUsedMs > sessionEvictionMs) {
      this.remove(oldest);
      return true;
    }
    let victim: FetchSession | null = null;
    for (const session of this.sessions.values()) {
      const isOld = nowMs - session.createdMs > sessionEvictionMs;
      const isEvictable = incoming.isFollower ? !session.isFollower || isOld : !session.isFollower && isOld;
      if (isEvictable && (victim === null || hasLowerPriority(session, victim))) victim = session;
    }
    if (victim === null || !hasLowerPriority(victim, incoming)) return false;
    this.remove(victim);
    return true;
  }

  private newId(): number {
    for (;;) {
      const id = 1 + this.random.below(0x7fffffff - 1);
      if (id !== noSessionId && !this.sessions.has(id)) return id;
    }
  }
}

/**
 * Whether `a` should be evicted before `b`. Consumer sessions are evicted before follower sessions, and then smaller
 * sessions before larger ones.
 */
function hasLowerPriority(a: FetchSession, b: FetchSession): boolean {
  if (a.isFollower !== b.isFollower) return !a.isFollower;
  return a.entryCount < b.entryCount;
}
