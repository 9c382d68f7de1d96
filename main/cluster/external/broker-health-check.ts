// Checks the health of each external broker independently, with one small request on a dedicated connection. A full
// poll can be slow and waits for many brokers, so one frozen or dead broker would otherwise delay the status of the
// others.

import type { Clock, Timer } from '../../runtime/runtime.ts';

export type BrokerHealthCheckOptions = {
  readonly clock: Clock;
  /** Sends a cheap request to the broker. Rejects if it does not respond in time. */
  ask(brokerId: number, timeoutMs: number): Promise<unknown>;
  /** Delay between a response and the next request. */
  everyMs(): number;
  /** Called when a broker stops responding or responds again. */
  onChange(brokerId: number): void;
};

/**
 * The response timeout of a health check. A frozen broker appears alive for at most this time plus the check interval.
 */
const answerMsMax = 3000;
/** Timeout until a broker's first response, which includes TCP, TLS and SASL setup over a possibly slow link. */
const firstAnswerMsMax = 10_000;
/**
 * The delay before a failed health check is retried. One failure does not prove that the broker is down, because
 * connections close for many reasons.
 */
const secondTryMs = 200;

type Beat = {
  lastAnswerWallMs: number | null;
  /** When the oldest unanswered request was sent. */
  unansweredSinceMs: number | null;
  misses: number;
  timer: Timer | null;
};

export class BrokerHealthCheck {
  readonly #options: BrokerHealthCheckOptions;
  readonly #beats = new Map<number, Beat>();

  constructor(options: BrokerHealthCheckOptions) {
    this.#options = options;
  }

  /** Replaces the set of monitored brokers. */
  follow(brokerIds: readonly number[]): void {
    for (const [id, beat] of this.#beats) {
      if (brokerIds.includes(id)) continue;
      const wasSilent = this.isSilent(id);
      beat.timer?.cancel();
      this.#beats.delete(id);
      // Report that this broker no longer counts as unresponsive. It is no longer monitored, so no later health check
      // would clear that status.
      if (wasSilent) this.#options.onChange(id);
    }
    for (const id of brokerIds) {
      if (this.#beats.has(id)) continue;
      const beat: Beat = { lastAnswerWallMs: null, unansweredSinceMs: null, misses: 0, timer: null };
      this.#beats.set(id, beat);
      this.#ask(id, beat);
    }
  }

  /** Reschedules the pending checks with the current interval, for example after a page has opened. */
  soon(): void {
    for (const [id, beat] of this.#beats) if (beat.timer !== null) this.#plan(id, beat, this.#options.everyMs());
  }

  isSilent(brokerId: number): boolean {
    return (this.#beats.get(brokerId)?.misses ?? 0) >= missesMax;
  }

  /** Returns when the broker last responded, or null if it never has. */
  lastAnswerWallMs(brokerId: number): number | null {
    return this.#beats.get(brokerId)?.lastAnswerWallMs ?? null;
  }

  stop(): void {
    this.follow([]);
  }

  #ask(id: number, beat: Beat): void {
    const { clock, ask, everyMs, onChange } = this.#options;
    const nowMs = clock.monotonicMs();
    const wasSilent = this.isSilent(id);
    beat.timer = null;
    beat.unansweredSinceMs ??= nowMs;
    // The retry of a failed health check shares the deadline of the first attempt. Once a broker is marked as
    // unresponsive, each health check gets a new deadline.
    const answerMs = beat.lastAnswerWallMs === null && !wasSilent ? firstAnswerMsMax : answerMsMax;
    const deadlineMs = (wasSilent ? nowMs : beat.unansweredSinceMs) + answerMs;
    let isSettled = false;
    const settle = (answered: boolean): void => {
      if (isSettled || this.#beats.get(id) !== beat) return;
      isSettled = true;
      deadline.cancel();
      if (answered) {
        beat.lastAnswerWallMs = clock.wallMs();
        beat.unansweredSinceMs = null;
      }
      beat.misses = answered ? 0 : clock.monotonicMs() >= deadlineMs ? missesMax : beat.misses + 1;
      const isSilent = this.isSilent(id);
      this.#plan(id, beat, answered || isSilent ? everyMs() : secondTryMs);
      if (isSilent !== wasSilent) onChange(id);
    };
    const deadline = clock.at(deadlineMs, () => settle(false));
    ask(id, answerMs).then(
      () => settle(true),
      () => settle(false),
    );
  }

  #plan(id: number, beat: Beat, inMs: number): void {
    const { clock } = this.#options;
    beat.timer?.cancel();
    beat.timer = clock.at(clock.monotonicMs() + inMs, () => this.#ask(id, beat));
  }
}

const missesMax = 2;
