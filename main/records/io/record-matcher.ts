// Matches records against a search text and filter expression. An expression can be slow, so matching runs in a worker
// thread. If the worker script is missing (when running from source) or fails to start, matching runs on the main
// thread in short slices. So does a small search for a text.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { matchRecords, type MatchResponse, type MatchRequest, type MatchResult } from './verdicts.ts';

/**
 * The time budget of one request to the worker thread. When it runs out, the worker returns the results that it has so
 * far.
 */
const workerBudgetMs = 500;
/** The time budget on the main thread, where matching blocks the rest of the app. */
const mainThreadBudgetMs = 50;
/** Searching this many bytes for a text costs less than starting the worker thread, and cannot get stuck. */
const mainThreadBytesMax = 512 * 1024;
/**
 * Extra time that the worker thread gets to finish its current record once its time budget is spent. After that, the
 * filter is considered stuck and the thread is terminated.
 */
const recordTimeoutMs = 5000;
/** The time that the worker thread gets to begin a request. It includes its start, which does not depend on the filter. */
const startTimeoutMs = 60_000;
/** An idle worker thread is stopped after this time, to free its memory. */
const idleMs = 60_000;
/** Shared memory is allocated with this much room, so that it also fits later requests. */
const memoryMargin = 1.5;
const wordBytes = 8;

type PendingMatch = {
  readonly onBegun: () => void;
  readonly resolve: (result: MatchResult) => void;
  readonly reject: (error: unknown) => void;
};

export class RecordMatcher {
  readonly #clock: Clock;
  readonly #pendingRequests = new Map<number, PendingMatch>();
  /** Path of the worker script, or null to match on the main thread. */
  #script: string | null;
  #hasResponded = false;
  #thread: Worker | null = null;
  #idleTimer: Timer | null = null;
  #lastRequestId = 0;
  /** The shared memory of the last finished request. Reusing it saves the page faults of a new buffer. */
  #spareMemory: SharedArrayBuffer | null = null;

  constructor(clock: Clock, script = threadScript()) {
    this.#clock = clock;
    this.#script = script;
  }

  /**
   * Applies the search text and filter to the records in the given batches, until each partition has `wantedMax`
   * matches. It stops early when the time budget runs out, or at a record whose schema has not been looked up. Throws
   * ClusterError if the worker thread takes too long for a single record.
   */
  async match(request: Omit<MatchRequest, 'id' | 'budgetMs'>): Promise<MatchResult> {
    const id = ++this.#lastRequestId;
    const nowMs = (): number => this.#clock.monotonicMs();
    const matchOnMainThread = (): Promise<MatchResult> =>
      matchRecords({ ...request, id, budgetMs: mainThreadBudgetMs }, nowMs);
    const bytes = request.pieces.reduce((sum, { records }) => sum + records.length, 0);
    const isQuick = this.#thread === null && request.expression.trim() === '' && bytes <= mainThreadBytesMax;
    if (this.#script === null || isQuick) return matchOnMainThread();
    this.#idleTimer?.cancel();
    const thread = (this.#thread ??= this.#start(this.#script));
    let timeout = this.#clock.at(nowMs() + startTimeoutMs, () => this.#abortWorker(thread, notStartedError()));
    const onBegun = (): void => {
      timeout.cancel();
      timeout = this.#clock.at(nowMs() + workerBudgetMs + recordTimeoutMs, () =>
        this.#abortWorker(thread, filterTooSlowError()),
      );
    };
    try {
      const { pieces, memory } = this.#share(request.pieces);
      const result = await new Promise<MatchResult>((resolve, reject) => {
        this.#pendingRequests.set(id, { onBegun, resolve, reject });
        thread.postMessage({ ...request, id, budgetMs: workerBudgetMs, pieces } satisfies MatchRequest);
      });
      // After a failure, the worker may still be reading the buffer, so it is not used again.
      this.#spareMemory = memory;
      return result;
    } catch (error) {
      if (this.#script !== null) throw error;
      return await matchOnMainThread();
    } finally {
      timeout.cancel();
      this.#pendingRequests.delete(id);
      if (this.#pendingRequests.size === 0) this.#scheduleIdleStop();
    }
  }

  /** Copies the batches into shared memory. Posting them as they are would copy each whole fetch response twice. */
  #share(sources: MatchRequest['pieces']): Pick<MatchRequest, 'pieces'> & { readonly memory: SharedArrayBuffer } {
    const bytes = sources.reduce((sum, { records }) => sum + records.length + wordBytes, 0);
    const spare = this.#spareMemory;
    this.#spareMemory = null;
    const memory =
      spare !== null && spare.byteLength >= bytes ? spare : new SharedArrayBuffer(Math.ceil(bytes * memoryMargin));
    let end = 0;
    const pieces = sources.map((piece) => {
      // A copy into shared memory is fast only if its source and its target are aligned alike.
      const start = end + ((piece.records.byteOffset - end) & (wordBytes - 1));
      const records = new Uint8Array(memory, start, piece.records.length);
      records.set(piece.records);
      end = start + records.length;
      return { ...piece, records };
    });
    return { pieces, memory };
  }

  #start(script: string): Worker {
    const thread = new Worker(script);
    // The worker must not keep the process alive.
    thread.unref();
    thread.on('message', ({ id, result, error }: MatchResponse) => {
      this.#hasResponded = true;
      const waiting = this.#pendingRequests.get(id);
      if (result !== null) waiting?.resolve(result);
      else if (error !== null) waiting?.reject(new Error(error));
      else waiting?.onBegun();
    });
    thread.on('error', (error) => {
      // If the worker thread has never responded, assume that this installation cannot run it, and match on the main
      // thread from now on.
      if (!this.#hasResponded) this.#script = null;
      this.#abortWorker(thread, error);
    });
    return thread;
  }

  #abortWorker(thread: Worker, reason: unknown): void {
    if (this.#thread === thread) this.#thread = null;
    void thread.terminate();
    for (const { reject } of this.#pendingRequests.values()) reject(reason);
    this.#pendingRequests.clear();
  }

  #scheduleIdleStop(): void {
    this.#idleTimer?.cancel();
    this.#idleTimer = this.#clock.at(this.#clock.monotonicMs() + idleMs, () => {
      void this.#thread?.terminate();
      this.#thread = null;
      this.#spareMemory = null;
    });
  }
}

/**
 * Locates the worker script, or returns null when running from source. Electron cannot load a worker from the asar
 * archive, so the packaged app uses the unpacked copy.
 */
function threadScript(): string | null {
  const here = import.meta.url.replace('app.asar/', 'app.asar.unpacked/');
  // This module is bundled into dist/cli/main.cjs and dist/electron/main.cjs.
  const path = fileURLToPath(new URL('../broker/judge.cjs', here));
  return existsSync(path) ? path : null;
}

function filterTooSlowError(): ClusterError {
  return new ClusterError(
    'FILTER_TOO_SLOW',
    `the filter took more than ${recordTimeoutMs / 1000} s for one message`,
    'use a simpler expression, or start after that message',
  );
}

function notStartedError(): ClusterError {
  return new ClusterError(
    'FILTER_TOO_SLOW',
    `the filter's thread did not start within ${startTimeoutMs / 1000} s`,
    'try again when the computer is less busy',
  );
}
