// Keeps the response to a request current, for data that the engine does not push, such as configs, ACLs, subjects and
// connectors. The request is repeated only while its component is mounted, the page is visible and the view is not
// paused. A value that could not be confirmed in time is marked as outdated, which `PollNotice` shows.

import { untrack } from 'svelte';
import { getPage } from './context.ts';
import { RequestState } from './loaded.svelte.ts';

const intervalsMs = { local: 2000, external: 5000, afterChange: 500, max: 60_000 };
const pollsAfterChange = 8;
const tickMs = 250;
/** A value is outdated this long after the request that returned it was sent. */
const outdatedAfterMs = 9000;
/** When a screen becomes visible, its old value is not marked for this long, because a response is about to arrive. */
const graceMs = 2000;
/** The pause between polls of a connected cluster is at least this multiple of a request's duration. */
const pauseFactor = 9;

type PollOptions<Value> = {
  /** A cached response to show until the first one arrives. */
  readonly known?: Value | null;
  /** Replaces the default pause between polls. With `never`, the screen must show `readWallMs` itself. */
  readonly intervalMs?: number | 'never' | undefined;
};
type PollEnvironment = { readonly isExternal: boolean; isWatched(): boolean };

export class PolledRequestState<Value> extends RequestState<Value> {
  /** When `value` was last confirmed, or null if it is missing or comes from the cache. */
  readWallMs = $state<number | null>(null);
  #isOverdue = $state(false);
  readonly #request: () => Promise<Value>;
  readonly #environment: PollEnvironment;
  readonly #intervalMs: number | 'never';
  #nextPollMs = 0;
  #currentUntilMs = 0;
  #fastPolls = 0;
  /** The durations of the last two successful requests. A single slow request does not slow the polls down. */
  #durationsMs: readonly [number, number] = [0, 0];
  #wasWatched = false;

  constructor(request: () => Promise<Value>, environment: PollEnvironment, options: PollOptions<Value> = {}) {
    super(options.known);
    this.#request = request;
    this.#environment = environment;
    this.#intervalMs = options.intervalMs ?? (environment.isExternal ? intervalsMs.external : intervalsMs.local);
  }

  get isOutdated(): boolean {
    return this.value !== null && (this.refusal !== null || this.#isOverdue);
  }

  /** Sends the first request and starts polling. Returns a function that stops it. */
  start(): () => void {
    this.#wasWatched = false;
    void this.reload();
    const timer = this.#intervalMs === 'never' ? undefined : setInterval(() => this.#tick(), tickMs);
    return () => clearInterval(timer);
  }

  readonly reload = async (): Promise<void> => {
    await this.load(this.#read());
    this.#nextPollMs = performance.now() + this.#pauseMs();
    this.#fastPolls = Math.max(0, this.#fastPolls - 1);
  };

  /** Polls now, and more often for a few seconds. Use it after a change that is applied some time after it is accepted. */
  readonly refresh = (): void => {
    this.#fastPolls = pollsAfterChange;
    void this.reload();
  };

  #tick(): void {
    const nowMs = performance.now();
    const isWatched = this.#environment.isWatched() || this.#fastPolls > 0;
    if (isWatched && !this.#wasWatched) this.#currentUntilMs = Math.max(this.#currentUntilMs, nowMs + graceMs);
    this.#wasWatched = isWatched;
    if (!isWatched) return;
    this.#isOverdue = nowMs > this.#currentUntilMs;
    if (!this.loading && nowMs >= this.#nextPollMs) void this.reload();
  }

  async #read(): Promise<Value> {
    const startedMs = performance.now();
    const value = await this.#request();
    this.#durationsMs = [this.#durationsMs[1], performance.now() - startedMs];
    this.#currentUntilMs = startedMs + outdatedAfterMs;
    this.#isOverdue = false;
    this.readWallMs = Date.now();
    // An unchanged response keeps its identity, so that a poll reruns nothing that depends on it.
    const previous = this.value;
    return previous !== null && JSON.stringify(previous) === JSON.stringify(value) ? previous : value;
  }

  #pauseMs(): number {
    if (this.#intervalMs === 'never') return Infinity;
    if (this.#fastPolls > 0) return intervalsMs.afterChange;
    if (!this.#environment.isExternal) return this.#intervalMs;
    // Every denied request adds a line to the broker's authorizer log.
    if (this.refusal?.code.endsWith('AUTHORIZATION_FAILED')) return intervalsMs.max;
    const slowPauseMs = Math.min(...this.#durationsMs) * pauseFactor;
    return Math.min(intervalsMs.max, Math.max(this.#intervalMs, slowPauseMs));
  }
}

/** Polls while the calling component is mounted and `isActive` holds. Call it while the component initializes. */
export function pollWhileVisible<Value>(
  request: () => Promise<Value>,
  options: PollOptions<Value> & { readonly isActive?: () => boolean } = {},
): PolledRequestState<Value> {
  const { cluster } = getPage();
  const isExternal = (cluster.model?.facts.external ?? null) !== null;
  const isWatched = (): boolean => !document.hidden && !cluster.paused;
  const polled = new PolledRequestState(request, { isExternal, isWatched }, options);
  const isActive = $derived(options.isActive?.() ?? true);
  $effect(() => (isActive ? untrack(() => polled.start()) : undefined));
  return polled;
}
