// The reactive cluster model. It applies the snapshots and deltas that Highwater's backend (the engine) sends,
// publishes at most once per frame, and can be paused. It also provides a reactive current time for ages and
// countdowns.

import type { PageTransport } from '../engine/page-transport.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import type { EngineLink, ConnectionState } from '../engine/engine-link.ts';
import { SnapshotSync, type SnapshotSyncAction } from '../engine/snapshot-sync.ts';
import { type ClusterModel, buildClusterModel, applyDelta } from './cluster-model.ts';
import { isUnreachable } from '../../main/contract/cluster-status.ts';
import { ResponseCache } from './response-cache.ts';
import { isCalm, Rest } from './rest.svelte.ts';
import { RecentFrames } from './recent-frames.ts';

/**
 * The data is marked stale after this long without an update. For an external cluster, the polling interval is added.
 */
const staleAfterMs = 3_000;
const clockTickMs = 100;
/** The age at which a resting diagram is redrawn. It must be less than `staleAfterMs`. */
const restingAgeMsMax = 2_000;
const snapshotRetryMs = 1_000;

export class ClusterState {
  /** Null until the first snapshot arrives. */
  model = $state.raw<ClusterModel | null>(null);
  connection = $state.raw<ConnectionState>({ phase: 'connecting' });
  paused = $state(false);
  /** Number of cluster updates received since the view was paused. */
  heldBack = $state(0);
  /** The page's monotonic clock, updated ten times per second while it is visible, for ages and countdowns. */
  nowMs = $state(performance.now());
  /** The error message if loading the full cluster state failed, or null. Cleared when a retry succeeds. */
  snapshotProblem = $state<string | null>(null);

  readonly history = new RecentFrames();
  readonly rest = new Rest();
  readonly bridge: PageTransport;
  readonly responses: ResponseCache;
  readonly #link: EngineLink;
  readonly #sync = new SnapshotSync();
  #latest: ClusterModel | null = null;
  #latestReceivedAtMs = 0;
  #receivedAtMs = $state(0);
  #publishing = false;
  #isFollowed = false;

  constructor(link: EngineLink) {
    this.#link = link;
    this.bridge = link.bridge;
    this.responses = new ResponseCache(
      link.bridge,
      (name) => this.#latest?.topics.find(({ topic }) => topic === name)?.topicId,
    );
  }

  /** Subscribes to the engine's updates. Returns an unsubscribe function. */
  follow(): () => void {
    this.#isFollowed = true;
    const endDeltas = this.bridge.subscribe('cluster.delta', (delta) => this.#execute(this.#sync.onDelta(delta)));
    const endConnection = this.#link.watch((connection) => {
      this.connection = connection;
      if (connection.phase === 'connected') this.#execute(this.#sync.onConnected());
      else this.#sync.onDisconnected();
    });
    const clock = setInterval(() => {
      // A hidden page gets no new model either, so a running clock would only redraw the old one as stale.
      if (!document.hidden) this.#tick();
    }, clockTickMs);
    return () => {
      this.#isFollowed = false;
      endDeltas();
      endConnection();
      clearInterval(clock);
    };
  }

  retry(): void {
    this.#link.retry();
  }

  togglePause(): void {
    this.paused = !this.paused;
    if (!this.paused) {
      this.heldBack = 0;
      this.#publish();
    }
  }

  get connected(): boolean {
    return this.connection.phase === 'connected';
  }

  /** Time since the displayed data was received. */
  get ageMs(): number {
    return this.model === null ? 0 : Math.max(0, this.nowMs - this.#receivedAtMs);
  }

  get freshness(): 'live' | 'paused' | 'stale' | 'unreachable' | 'disconnected' {
    if (!this.connected) return 'disconnected';
    if (this.paused) return 'paused';
    if (this.model !== null && isUnreachable(this.model)) return 'unreachable';
    // The engine also sends updates while its polls fail, for example because another cluster has taken the address.
    if (this.model?.facts.external && this.model.facts.problem !== null) return 'stale';
    // An external cluster is polled, so allow for the polling interval.
    const betweenMs = this.model?.facts.external?.everyMs ?? 0;
    return this.ageMs > staleAfterMs + betweenMs ? 'stale' : 'live';
  }

  /**
   * The age of the last cluster update, or 0 while updates are paused, stale or unavailable. Use it to keep reported
   * clocks and countdowns running between updates.
   */
  get extrapolatedMs(): number {
    return this.freshness === 'live' ? this.ageMs : 0;
  }

  /**
   * An estimate of the backend's current wall-clock time. It stays at the time of the displayed data while updates are
   * paused, stale or unavailable.
   */
  get engineNowMs(): number {
    if (this.model === null) return 0;
    return this.model.facts.wallMs + this.extrapolatedMs;
  }

  #tick(): void {
    this.nowMs = performance.now();
    this.rest.tick();
    const isUpdateHeld = this.#latest !== this.model && !this.paused && !this.#publishing;
    if (isUpdateHeld && (!this.rest.isResting || this.ageMs >= restingAgeMsMax)) this.#publish();
  }

  #execute(step: SnapshotSyncAction): void {
    if (step.do === 'request-snapshot') void this.#requestSnapshot();
    if (step.do === 'replace') {
      this.rest.wake();
      this.#accept(step.deltas.reduce(applyDelta, buildClusterModel(step.view)));
    }
    if (step.do === 'apply' && this.#latest) this.#accept(applyDelta(this.#latest, step.delta), step.delta.events);
  }

  async #requestSnapshot(): Promise<void> {
    try {
      const { number, view } = await this.bridge.request('cluster.snapshot', {});
      this.snapshotProblem = null;
      this.#execute(this.#sync.onSnapshot(number, view));
    } catch (error) {
      // Retry only while connected. After a disconnect, reconnecting requests a new snapshot anyway.
      if (!this.connected) return;
      this.snapshotProblem = errorMessage(error);
      setTimeout(() => {
        if (this.connected && this.#isFollowed) this.#execute(this.#sync.onConnected());
      }, snapshotRetryMs);
    }
  }

  #accept(model: ClusterModel, newEvents?: ClusterModel['events']): void {
    const another = this.#latest !== null && this.#latest.facts.clusterId !== model.facts.clusterId;
    if (another) this.history.clear();
    this.#latest = model;
    this.#latestReceivedAtMs = performance.now();
    this.history.add(model, newEvents ?? []);
    if (this.paused) this.heldBack += 1;
    const isUrgent = (newEvents ?? []).length > 0 || !isCalm(model);
    if (!isCalm(model)) this.rest.wake();
    if (isUrgent || !this.rest.isResting) this.#publishSoon();
  }

  /** Publishes the model on the next animation frame, coalescing all deltas that arrive before it. */
  #publishSoon(): void {
    if (this.#publishing || this.paused) return;
    this.#publishing = true;
    requestAnimationFrame(() => {
      this.#publishing = false;
      if (!this.paused) this.#publish();
    });
  }

  #publish(): void {
    this.model = this.#latest;
    this.#receivedAtMs = this.#latestReceivedAtMs;
  }
}
