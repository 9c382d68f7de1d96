// Extends the configured quorum timeouts when the disk is slow or the machine is busy.
//
// A node must sync to disk before it sends a vote or its next fetch. If a sync took longer than the timeouts, each new
// leader would be replaced soon after its election. The same happens if a busy machine delays the handling of messages
// and timers (scheduling delay). Timeouts never drop below their configured values, and they affect only liveness, not
// safety.

import type { QuorumTimeouts } from './quorum-types.ts';

/**
 * The election timeout must allow for this many disk syncs: one on the candidate and one on a voter. The request and
 * fetch timeouts below allow for slightly more.
 */
const syncsPerElection = 2;
const syncsPerRequest = 2.5;
const syncsPerFetch = 2.5;
/**
 * The number of recent disk syncs to remember. The quorum timeouts are based on the slowest one, so a single slow sync
 * is enough to extend them. If several slow syncs were required, an idle cluster, which syncs rarely, could lose its
 * leader before the timeouts were extended.
 */
const syncsRemembered = 8;
/** Sync times are capped at this value, which limits how far a slow disk can extend the timeouts. */
const syncMsMax = 4000;
/**
 * The number of scheduling delays that a timeout must cover: one on the leader, one on the follower and one as a
 * margin. A scheduling delay occurs when a busy machine handles a message late.
 */
const delaysPerTimeout = 3;
/**
 * The period for which scheduling delays (messages or timers handled late) are remembered. The timeouts are based on
 * the third-longest delay in this period. The two longest are ignored, so that a pause in a debugger does not extend
 * the timeouts.
 */
const delayWindowMs = 30_000;
const significantDelayRank = 3;
/** The maximum number of scheduling delays that are remembered. The longest ones are kept. */
const delaysKeptMax = 32;
/** Scheduling delays shorter than this are normal on any machine and are ignored. */
const delayMsMin = 50;
const delayMsMax = 2000;
/**
 * The factor by which the fetch timeout must change before the change is reported. A return to the configured value is
 * always reported.
 */
const reportedChangeFactor = 1.25;

export type QuorumTimeoutChange = { readonly syncMs: number; readonly waitMs: number; readonly fetchTimeoutMs: number };

export class AdaptiveTimeouts implements QuorumTimeouts {
  readonly firstElectionTimeoutMs?: number;
  readonly #configured: QuorumTimeouts;
  readonly #recent: number[] = [];
  #syncMs = 0;
  #waits: { readonly ms: number; readonly atMs: number }[] = [];
  #waitMs = 0;
  #announcedMs: number;

  constructor(configured: QuorumTimeouts) {
    this.#configured = configured;
    if (configured.firstElectionTimeoutMs !== undefined) {
      this.firstElectionTimeoutMs = configured.firstElectionTimeoutMs;
    }
    this.#announcedMs = configured.fetchTimeoutMs;
  }

  get electionTimeoutMs(): number {
    return this.#adapt(this.#configured.electionTimeoutMs, syncsPerElection, 0);
  }

  get fetchTimeoutMs(): number {
    // The last argument allows for the time that an idle leader holds a Fetch before it responds.
    return this.#adapt(this.#configured.fetchTimeoutMs, syncsPerFetch, this.#configured.fetchTimeoutMs / 2);
  }

  get requestTimeoutMs(): number {
    return this.#adapt(this.#configured.requestTimeoutMs, syncsPerRequest, this.#configured.fetchTimeoutMs / 2);
  }

  get electionBackoffMaxMs(): number {
    return this.#configured.electionBackoffMaxMs;
  }

  get retryBackoffMs(): number {
    return this.#configured.retryBackoffMs;
  }

  #adapt(configuredMs: number, syncs: number, idleWaitMs: number): number {
    const waitsMs = this.#waitMs === 0 ? 0 : idleWaitMs + this.#waitMs * delaysPerTimeout;
    return Math.ceil(Math.max(configuredMs, this.#syncMs * syncs, waitsMs));
  }

  /**
   * Records the duration of a disk sync. The quorum timeouts are derived from these durations. If the fetch timeout has
   * changed significantly, returns its new value and the measurements. Otherwise returns null.
   */
  noteSync(tookMs: number): QuorumTimeoutChange | null {
    this.#recent.push(Math.min(tookMs, syncMsMax));
    if (this.#recent.length > syncsRemembered) this.#recent.shift();
    this.#syncMs = Math.max(...this.#recent);
    return this.#changeToReport();
  }

  /**
   * Records that a message or timer was handled `ms` late. Repeated delays extend the quorum timeouts. Returns the
   * measurements and the new fetch timeout if that timeout has changed significantly, otherwise null.
   */
  noteSchedulingDelay(ms: number, nowMs: number): QuorumTimeoutChange | null {
    if (ms >= delayMsMin) this.#waits.push({ ms: Math.min(ms, delayMsMax), atMs: nowMs });
    else if (this.#waits.length === 0) return null;
    this.#waits = this.#waits.filter(({ atMs }) => atMs > nowMs - delayWindowMs);
    this.#waits = this.#waits.sort((a, b) => b.ms - a.ms).slice(0, delaysKeptMax);
    this.#waitMs = this.#waits[significantDelayRank - 1]?.ms ?? 0;
    return this.#changeToReport();
  }

  #changeToReport(): QuorumTimeoutChange | null {
    const { fetchTimeoutMs } = this;
    const change = fetchTimeoutMs / this.#announcedMs;
    const isRestored = fetchTimeoutMs === this.#configured.fetchTimeoutMs && change !== 1;
    if (!isRestored && change < reportedChangeFactor && change > 1 / reportedChangeFactor) return null;
    this.#announcedMs = fetchTimeoutMs;
    return { syncMs: Math.round(this.#syncMs), waitMs: Math.round(this.#waitMs), fetchTimeoutMs };
  }
}
