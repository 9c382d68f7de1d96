// Finds the requests that waited on one connection. A connection belongs to a single process, so these waits are known
// even if the processes with a client id cannot be distinguished. No clock is read.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { Gap } from '../../contract/producer-views.ts';
import { closesTimedOutConnections } from '../../core/clients/client-libraries.ts';
import { announcedPauseMsMin } from '../../core/clients/pauses.ts';
import { provesPresence } from './client-presence.ts';
import { UsualInterval } from './usual-interval.ts';

/** A broker that can be reached again reads the requests that waited in its sockets within this time. */
const readMsMax = 500;
const unconfirmedResponsesMax = 20;

export class ConnectionWaits {
  readonly #isTrusted: boolean;
  readonly #rhythm = new UsualInterval();
  #respondedMs: number | null = null;
  /** The times of the latest responses that have left, but were not yet known to have been read. */
  readonly #unconfirmedMs: number[] = [];
  #unreachable = { fromMs: -Infinity, toMs: -Infinity };
  #reportedMs = 0;

  constructor(software: string | undefined) {
    this.#isTrusted = closesTimedOutConnections(software);
  }

  noteUnreachable(nowMs: number): void {
    const isNew = this.#unreachable.toMs < (this.#respondedMs ?? Infinity);
    this.#unreachable = { fromMs: isNew ? nowMs : this.#unreachable.fromMs, toMs: nowMs };
  }

  /** Returns a wait that is longer than the one returned before for the same request, or null. */
  add(outcome: WriteOutcome): Gap | null {
    const { kind, atMs, lastAtMs = atMs } = outcome;
    if (kind === 'sent' && this.#unconfirmedMs.push(atMs) > unconfirmedResponsesMax) this.#unconfirmedMs.shift();
    if (!this.#isTrusted || !provesPresence(outcome)) return null;
    // The response to an earlier request may have ended the pause, although this request kept waiting.
    const progressMs = this.#unconfirmedMs.findLast((each) => each < atMs) ?? -Infinity;
    const span = { fromMs: Math.max(this.#findSentMs(outcome), progressMs), toMs: atMs };
    const waitMs = span.toMs - span.fromMs;
    const isReported = waitMs >= announcedPauseMsMin + (kind === 'waiting' ? this.#reportedMs : 0);
    if (isReported) this.#reportedMs = waitMs;
    if (kind !== 'waiting') {
      if (this.#respondedMs !== null && !isReported) this.#rhythm.add(Math.max(0, atMs - this.#respondedMs));
      this.#respondedMs = lastAtMs;
      this.#reportedMs = 0;
    }
    if (!isReported) return null;
    return {
      ...span,
      hasEnded: true,
      certain: span,
      usualIntervalMs: null,
      restMsMax: null,
      obstacle: { atMs: span.fromMs, wasWriting: true },
      requests: span,
      presentMs: atMs,
      slowestRequestMs: 0,
      lastError: null,
    };
  }

  /** A frozen or cut-off broker cannot see when a request arrived, but a steady producer sent it after its usual rest. */
  #findSentMs({ receivedMs }: WriteOutcome): number {
    const respondedMs = this.#respondedMs ?? receivedMs;
    const { fromMs, toMs } = this.#unreachable;
    const seenMs = Math.max(receivedMs, respondedMs);
    if (respondedMs > toMs || receivedMs > toMs + readMsMax) return seenMs;
    const dueMs = respondedMs + (this.#rhythm.findLongestRestMs() ?? Infinity);
    return fromMs <= dueMs + readMsMax ? Math.min(seenMs, dueMs) : seenMs;
  }
}
