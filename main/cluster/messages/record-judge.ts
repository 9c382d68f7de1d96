// Which records a text and an expression are looking for. An expression may take long over each record, so this happens in
// a thread of its own; where there is none (from the sources, in the simulation) it happens here, in short turns.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { judge, type MatchResponse, type MatchRequest, type Verdicts } from './verdicts.ts';

/** Answers come after this, with what was judged by then. */
const workerBudgetMs = 500;
/** The same where the rest of the app waits meanwhile. */
const mainThreadBudgetMs = 50;
/** A thread that is still busy with one record is given up. */
const recordTimeoutMs = 5000;
/** It holds 15 MB, and starts in 50 ms. */
const idleMs = 60_000;

type Waiting = { readonly resolve: (verdicts: Verdicts) => void; readonly reject: (error: unknown) => void };

export class RecordMatcher {
  readonly #clock: Clock;
  readonly #waiting = new Map<number, Waiting>();
  /** Null: there are no threads. */
  #script: string | null;
  #hasAnswered = false;
  #thread: Worker | null = null;
  #idle: Timer | null = null;
  #asked = 0;

  constructor(clock: Clock, script = threadScript()) {
    this.#clock = clock;
    this.#script = script;
  }

  /** Of the records at the beginning of each piece, at least of one. Throws ClusterError when a single one takes too long. */
  async judge(question: Omit<MatchRequest, 'id' | 'turnMs'>): Promise<Verdicts> {
    const id = ++this.#asked;
    const nowMs = (): number => this.#clock.monotonicMs();
    const judgeHere = (): Promise<Verdicts> => judge({ ...question, id, turnMs: mainThreadBudgetMs }, nowMs);
    if (this.#script === null) return judgeHere();
    this.#idle?.cancel();
    const thread = (this.#thread ??= this.#start(this.#script));
    const late = this.#clock.at(nowMs() + workerBudgetMs + recordTimeoutMs, () => this.#giveUp(thread, tooSlow()));
    try {
      return await new Promise<Verdicts>((resolve, reject) => {
        this.#waiting.set(id, { resolve, reject });
        thread.postMessage({ ...question, id, turnMs: workerBudgetMs } satisfies MatchRequest);
      });
    } catch (error) {
      if (this.#script !== null) throw error;
      return await judgeHere();
    } finally {
      late.cancel();
      this.#waiting.delete(id);
      if (this.#waiting.size === 0) this.#restSoon();
    }
  }

  #start(script: string): Worker {
    const thread = new Worker(script);
    // Nobody waits for its end.
    thread.unref();
    thread.on('message', ({ id, verdicts, error }: MatchResponse) => {
      this.#hasAnswered = true;
      const waiting = this.#waiting.get(id);
      if (verdicts === null) waiting?.reject(new Error(error ?? ''));
      else waiting?.resolve(verdicts);
    });
    thread.on('error', (error) => {
      // It never came to life: this installation has none.
      if (!this.#hasAnswered) this.#script = null;
      this.#giveUp(thread, error);
    });
    return thread;
  }

  #giveUp(thread: Worker, reason: unknown): void {
    if (this.#thread === thread) this.#thread = null;
    void thread.terminate();
    for (const { reject } of this.#waiting.values()) reject(reason);
    this.#waiting.clear();
  }

  #restSoon(): void {
    this.#idle?.cancel();
    this.#idle = this.#clock.at(this.#clock.monotonicMs() + idleMs, () => {
      void this.#thread?.terminate();
      this.#thread = null;
    });
  }
}

/** Beside the brokers' program, also in packages: an archive has no threads. Null: this runs from the sources. */
function threadScript(): string | null {
  const here = import.meta.url.replace('app.asar/', 'app.asar.unpacked/');
  // dist/cli/main.cjs and dist/electron/main.cjs, or dist/embed.cjs.
  const places = ['../broker/judge.cjs', './broker/judge.cjs'].map((place) => fileURLToPath(new URL(place, here)));
  return places.find((place) => existsSync(place)) ?? null;
}

function tooSlow(): ClusterError {
  return new ClusterError(
    'FILTER_TOO_SLOW',
    `the filter took more than ${recordTimeoutMs / 1000} s over one message`,
    'use a simpler expression, or begin behind that message',
  );
}
