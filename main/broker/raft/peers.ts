// Tracks outbound requests: at most one in flight per node, with a response deadline and a backoff after a failure. A
// response is accepted only if its correlation id matches the request in flight, so a late response to an abandoned
// request has no effect. No I/O.

import type { QuorumTimeouts, QuorumRequest } from './quorum-types.ts';

type PeerTimeouts = Pick<QuorumTimeouts, 'requestTimeoutMs' | 'retryBackoffMs'>;

type Peer = {
  correlation: number;
  inFlight: { readonly request: QuorumRequest; readonly deadlineMs: number } | null;
  notBeforeMs: number;
};

export class PeerRequestTracker {
  readonly #timeouts: PeerTimeouts;
  readonly #peers = new Map<number, Peer>();
  #lastCorrelation = 0;

  constructor(timeouts: PeerTimeouts) {
    this.#timeouts = timeouts;
  }

  /** The earliest time at which the next request may be sent to the node. Infinity while a request is in flight. */
  readyAtMs(id: number): number {
    const peer = this.#peers.get(id);
    if (peer === undefined) return 0;
    return peer.inFlight === null ? peer.notBeforeMs : Infinity;
  }

  /** Registers an outbound request and returns its correlation id. */
  begin(id: number, request: QuorumRequest, nowMs: number): number {
    const correlation = ++this.#lastCorrelation;
    const inFlight = { request, deadlineMs: nowMs + this.#timeouts.requestTimeoutMs };
    this.#peers.set(id, { correlation, inFlight, notBeforeMs: 0 });
    return correlation;
  }

  /** Completes the request with this correlation id and returns it. Returns null if the request was abandoned. */
  finish(id: number, correlation: number): QuorumRequest | null {
    const peer = this.#peers.get(id);
    if (peer === undefined || peer.inFlight === null || peer.correlation !== correlation) return null;
    const { request } = peer.inFlight;
    peer.inFlight = null;
    return request;
  }

  /** Blocks requests to the node until `untilMs`. */
  pause(id: number, untilMs: number): void {
    const peer = this.#peers.get(id);
    if (peer !== undefined) peer.notBeforeMs = untilMs;
  }

  /** Abandons the requests that have timed out and returns the ids of their recipients. */
  expire(nowMs: number): number[] {
    const expired: number[] = [];
    for (const [id, peer] of this.#peers) {
      if (peer.inFlight === null || nowMs < peer.inFlight.deadlineMs) continue;
      peer.inFlight = null;
      peer.notBeforeMs = nowMs + this.#timeouts.retryBackoffMs;
      expired.push(id);
    }
    return expired;
  }

  /**
   * Abandons all requests and backoffs. Called on a role change, so that responses meant for the old role are ignored.
   */
  reset(): void {
    this.#peers.clear();
  }

  get deadlineMs(): number {
    let deadlineMs = Infinity;
    for (const peer of this.#peers.values()) {
      if (peer.inFlight !== null) deadlineMs = Math.min(deadlineMs, peer.inFlight.deadlineMs);
    }
    return deadlineMs;
  }
}
