// The present state of one producer's writes to one partition: whether they are blocked, and which records were
// rejected. No clock is read.
//
// A block starts when a request fails or is overdue, or when the leader is lost, and it ends with the next final
// response. A producer can also give up without closing its connections, so every block has a deadline. Otherwise the
// result of a failure would never become final. The deadline does not affect the gaps that a result states.
// The duration of a block is measured on those gaps, so that it agrees with the result.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { Gap } from '../../contract/producer-views.ts';
import { findOnsetMs } from '../../contract/write-gaps.ts';
import { exactly, upTo, type Interval } from '../../core/interval.ts';
import { recentMs } from '../../core/clients/pauses.ts';
import { errorRetryMs, RejectedRecords } from './rejected-records.ts';
import { provesPresence } from './client-presence.ts';

/** A dead broker refuses connections at once. A frozen or disconnected one leaves requests without a response. */
export type LeaderState = 'reachable' | 'refusing' | 'unresponsive';

type Block = {
  readonly fromMs: number;
  deadlineMs: number;
  /** The latest time at which a broker saw a request fail or wait. */
  requestMs: number;
};

/** A producer that writes to a partition at least this often is expected to return after a failover. */
export const steadyMs = 1000;
/** How long such a producer stays blocked after the failover. A request without a response must first time out. */
const returnMsMax = { refusing: 12_000, unresponsive: 65_000 };

export class PartitionWrites {
  readonly rejected = new RejectedRecords();
  seenMs = -Infinity;
  /** The broker that acknowledged the latest write, if it was no longer the leader by then. */
  staleLeader: number | null = null;
  #isSteady = false;
  #settledMs = -Infinity;
  #block: Block | null = null;
  /** When a broker received the first request that has failed or waited since the latest final response. */
  #firstRequestMs = Infinity;
  /** The time covered by the blocks since the latest final response. A producer can return after a deadline. */
  #unsettled: { readonly fromMs: number; readonly toMs: number } | null = null;

  get isBlocked(): boolean {
    return this.#block !== null;
  }

  touch(nowMs: number): void {
    if (nowMs !== this.seenMs) this.#isSteady = nowMs - this.seenMs <= steadyMs;
    this.seenMs = nowMs;
  }

  /** Takes an acknowledgement or a final error. */
  settle(outcome: WriteOutcome): void {
    this.rejected.resolve(outcome);
    this.#settledMs = Math.max(this.#settledMs, outcome.atMs);
    this.#block = null;
    this.#unsettled = null;
    this.#firstRequestMs = Infinity;
  }

  /** Takes a retriable error, an overdue request, or a request that the client has abandoned. */
  wait(outcome: WriteOutcome): void {
    const { receivedMs, atMs } = outcome;
    // A former leader can report after its successor.
    if (atMs < this.#settledMs) return;
    this.#block ??= { fromMs: Math.max(receivedMs, this.#settledMs), deadlineMs: atMs, requestMs: -Infinity };
    this.#firstRequestMs = Math.min(this.#firstRequestMs, receivedMs);
    if (provesPresence(outcome)) this.#block.requestMs = Math.max(this.#block.requestMs, atMs);
    this.#block.deadlineMs = Math.max(this.#block.deadlineMs, atMs + errorRetryMs);
  }

  /** Takes the time since which the broker that last acknowledged a write has sent no report. */
  noteHungBroker(silentSinceMs: number, nowMs: number): void {
    if (!this.#isSteady || this.seenMs > silentSinceMs || silentSinceMs - this.seenMs > steadyMs) return;
    this.#block ??= { fromMs: this.seenMs, deadlineMs: nowMs, requestMs: -Infinity };
    this.#block.deadlineMs = Math.max(this.#block.deadlineMs, nowMs);
  }

  /** Advances to `nowMs`, and returns the duration of the block that is still open, if any. */
  update(nowMs: number, leader: LeaderState, isConnected: boolean, listGaps: () => readonly Gap[]): Interval | null {
    this.rejected.expire(nowMs);
    if (leader !== 'reachable') this.#noteLostLeader(nowMs, returnMsMax[leader]);
    const block = this.#block;
    if (block === null || !isConnected || nowMs > block.deadlineMs) {
      this.#block = null;
      return null;
    }
    // A gap has no end for a producer that has given up, and must not lengthen a block that begins much later.
    const isContinued = block.fromMs - (this.#unsettled?.toMs ?? -Infinity) <= returnMsMax.unresponsive;
    const earliestMs = (isContinued ? this.#unsettled?.fromMs : undefined) ?? block.fromMs;
    this.#unsettled = { fromMs: earliestMs, toMs: nowMs };
    const gaps = listGaps();
    const isSeenWaiting = nowMs - block.requestMs <= errorRetryMs;
    // A producer without a rhythm may have been idle from the loss of its leader until its first request.
    const wasSteady = gaps.some(({ restMsMax, obstacle }) => restMsMax !== null && obstacle?.wasWriting === true);
    const idleUntilMs = isSeenWaiting && !wasSteady ? this.#firstRequestMs : -Infinity;
    const onsetMs = Math.max(earliestMs, idleUntilMs, Math.min(block.fromMs, ...gaps.map(findOnsetMs)));
    const durationMs = Math.max(0, Math.round(nowMs - onsetMs));
    return isSeenWaiting ? exactly(durationMs) : upTo(durationMs);
  }

  #noteLostLeader(nowMs: number, returnMs: number): void {
    if (this.#block === null && nowMs - this.seenMs > recentMs) return;
    this.#block ??= { fromMs: nowMs, deadlineMs: nowMs, requestMs: -Infinity };
    const wasSteady = this.#isSteady && this.#block.fromMs - this.seenMs <= steadyMs;
    this.#block.deadlineMs = Math.max(this.#block.deadlineMs, wasSteady ? nowMs + returnMs : nowMs);
  }
}
