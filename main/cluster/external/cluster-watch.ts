// Polls an external cluster and maintains its view. The pause between polls grows with their duration, is longer while
// no page is open, and backs off while no broker responds. Each broker also gets an independent health check.

import { errorMessage } from '../../core/error-message.ts';
import { usesTls, type ExternalSettings } from '../../contract/connection-views.ts';
import type { RegistrySettings } from '../../contract/registry-settings.ts';
import type { ClusterView, SecuredListenerView } from '../../contract/views.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { pollUntil } from '../client/poll-until.ts';
import { ClusterError } from '../cluster-error.ts';
import { ClusterViewState, idleWorkload } from '../view/cluster-view.ts';
import { NetworkError, type Clock, type Timer } from '../../runtime/runtime.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { BrokerHealthCheck } from './broker-health-check.ts';
import { eventsBetweenPolls } from './observed-changes.ts';
import { buildBrokerReports, type MessagesInByBroker } from './observed-reports.ts';
import type { ClusterObservation, ObservedBroker } from './observation.ts';
import { ClusterObserver } from './observer.ts';

export type ClusterWatchOptions = {
  readonly client: ClusterClient;
  /** Client for the per-broker health checks, with its own connections. */
  readonly pulseClient: ClusterClient;
  /** Client for requests that brokers forward to the controller. Defaults to `client`. */
  readonly controllerClient?: ClusterClient;
  /** Other clients to notify of unresponsive brokers, so that their requests fail fast. */
  readonly otherClients?: readonly ClusterClient[];
  readonly clock: Clock;
  readonly settings: ExternalSettings;
  /** Whether a page shows this cluster. */
  isWatched(): boolean;
  /** Called after each poll, and when a broker's health changes. */
  onPoll(): void;
};

const watchedEveryMs = 2000;
const unwatchedEveryMs = 30_000;
/**
 * The interval of broker health checks. This interval plus the 3 s response timeout is below 5 s, so a frozen broker is
 * shown as unreachable within 5 s.
 */
const healthCheckIntervalMs = 1500;
/** The pause after a poll is at least this many times the poll's duration. */
const pauseFactor = 9;
const retryMs = 2000;
const retryMsMax = 60_000;

export class ClusterWatch {
  readonly view: ClusterViewState;
  readonly #options: ClusterWatchOptions;
  readonly #observer: ClusterObserver;
  readonly #messagesIn: MessagesInByBroker = new Map();
  #last: ClusterObservation | null = null;
  #timer: Timer | null = null;
  #isPolling = false;
  #isStopped = false;
  /** True if a refresh was requested after the latest poll began. */
  #isStale = false;
  /** Sequence numbers of the last poll started and the last poll finished. */
  #begun = 0;
  #over = 0;
  /** Why the last poll failed, or null if it succeeded. */
  #failure: string | null = null;
  readonly #pulse: BrokerHealthCheck;
  /** The state last published for each broker, as JSON. */
  readonly #published = new Map<number, string>();
  /**
   * The number of times that any broker has become unresponsive. If the count rises during a poll, that poll waited for
   * a timeout, so its duration is not used to set the polling interval.
   */
  #silences = 0;
  #failures = 0;
  #events = 0;
  #pollCount = 0;
  #endedMs = 0;
  #tookMs = 0;

  constructor(options: ClusterWatchOptions) {
    this.#options = options;
    this.#observer = new ClusterObserver(options.client, options.controllerClient ?? options.client);
    this.#pulse = new BrokerHealthCheck({
      clock: options.clock,
      ask: (id, timeoutMs) => this.#askBroker(id, timeoutMs),
      everyMs: () => (options.isWatched() ? healthCheckIntervalMs : unwatchedEveryMs),
      onChange: (id) => this.#onPulse(id),
    });
    const { bootstrap, environment, readOnly: isReadOnly, registry } = options.settings;
    this.view = new ClusterViewState({
      clusterId: '',
      bootstrap,
      secured: securedView(options.settings),
      schemaRegistryUrl: registry?.url ?? null,
      ...(registry === undefined ? {} : { schemaRegistryLogin: loginOf(registry) }),
      dataDir: null,
      profile: null,
      external: { environment, isReadOnly, everyMs: watchedEveryMs, lookedWallMs: 0, gaps: [] },
      ephemeral: false,
      state: 'starting',
      readyMs: null,
      problem: null,
      workload: idleWorkload,
      faults: [],
    });
  }

  /** Runs the first poll. Throws ClusterError if no broker responds or the login fails. */
  async start(): Promise<void> {
    await this.#poll();
    this.#plan();
  }

  /**
   * Switches to the shorter polling interval, and polls immediately if the view is older than that interval. Call this
   * when a page opens.
   */
  soon(): void {
    if (this.#last !== null && !this.#isPolling) this.#plan();
    this.#pulse.soon();
  }

  /**
   * Forces a full poll, for example after a change. Resolves when the poll finishes or after `withinMs` (default 2 s).
   */
  async pollNow(withinMs?: number): Promise<void> {
    const before = this.#begun;
    this.#isStale = true;
    this.#observer.scheduleFullPoll();
    if (!this.#isPolling) this.#plan(0);
    await pollUntil(this.#options.clock, () => Promise.resolve(this.#over > before || this.#isStopped), withinMs);
  }

  /** Returns the partition's last observed high watermark, or null if none was observed. */
  lastEndOf(topic: string, partition: number): number | null {
    const known = this.#last?.topics.get(topic);
    return known === undefined ? null : this.#observer.lastEndOf(known.topicId, partition);
  }

  /** Whether rates are available. They require at least two polls. */
  get hasRates(): boolean {
    return this.#pollCount > 1;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#pulse.stop();
  }

  #plan(everyMs = this.#everyMs()): void {
    this.#timer?.cancel();
    if (this.#isStopped) return;
    const { clock } = this.#options;
    if (everyMs > 0) this.#publishInterval(everyMs);
    this.#timer = clock.at(Math.max(clock.monotonicMs(), this.#endedMs + everyMs), () => {
      this.#poll().then(
        () => this.#plan(this.#isStale ? 0 : undefined),
        (error: unknown) => {
          // A login that failed for a transient reason is retried at the shortest interval, without a growing backoff.
          const isTransient = error instanceof ClusterError && error.code === 'LOGIN_UNAVAILABLE';
          this.#failures = isTransient ? 1 : this.#failures + 1;
          this.#failure = errorMessage(error);
          this.#publishProblem();
          this.#plan();
          this.#options.onPoll();
        },
      );
    });
  }

  #everyMs(): number {
    if (this.#failures > 0) return Math.min(retryMs * 2 ** (this.#failures - 1), retryMsMax);
    const wanted = this.#options.isWatched() ? watchedEveryMs : unwatchedEveryMs;
    return Math.max(wanted, this.#tookMs * pauseFactor);
  }

  #publishInterval(everyMs: number): void {
    const { external } = this.view.facts;
    const rounded = Math.round(everyMs / 1000) * 1000;
    if (external !== null && external.everyMs !== rounded) {
      this.view.setFacts({ external: { ...external, everyMs: rounded } });
    }
  }

  async #poll(): Promise<void> {
    const { clock, onPoll } = this.#options;
    const startedMs = clock.monotonicMs();
    const silences = this.#silences;
    this.#isPolling = true;
    this.#isStale = false;
    const round = ++this.#begun;
    try {
      const seen = await this.#observer.poll();
      if (this.#isStopped) return;
      this.#take(seen);
      this.#failures = 0;
      // The poll's duration sets the polling interval. Ignore the first poll, which also opens the connections, and
      // polls that waited for a timeout.
      const isMeasure = this.#pollCount > 1 && silences === this.#silences && !seen.gaps.hasWaited;
      if (isMeasure) this.#tookMs = clock.monotonicMs() - startedMs;
    } finally {
      this.#isPolling = false;
      this.#endedMs = clock.monotonicMs();
      this.#over = round;
    }
    onPoll();
  }

  /** Rejects only on a network error. An error response still shows that the broker is alive. */
  async #askBroker(id: number, timeoutMs: number): Promise<void> {
    const question = { topics: [], allowAutoTopicCreation: false };
    try {
      await this.#options.pulseClient.send(id, metadataApi, question, { timeoutMs });
    } catch (error) {
      if (error instanceof NetworkError) throw error;
    }
  }

  #onPulse(id: number): void {
    if (this.#isStopped) return;
    const { client, controllerClient = client, otherClients = [], onPoll } = this.#options;
    const isSilent = this.#pulse.isSilent(id);
    if (isSilent) this.#silences += 1;
    for (const each of new Set([client, controllerClient, ...otherClients])) each.noteSilent(id, isSilent);
    if (this.#last !== null) this.#publishBrokers(this.#last);
    this.#publishProblem();
    // When a broker responds again, schedule a full poll, because the cached log start offsets and sizes may be stale.
    if (!isSilent) this.#observer.scheduleFullPoll();
    if (!isSilent && !this.#isPolling) this.#plan(0);
    onPoll();
  }

  #publishProblem(): void {
    const ids = [...(this.#last?.brokers.keys() ?? [])];
    const isAlone = ids.length > 0 && ids.every((id) => this.#pulse.isSilent(id));
    const problem =
      this.#failure ?? (isAlone ? 'No broker answers at the address that the cluster advertises for it.' : null);
    const state = problem === null ? 'ready' : 'degraded';
    if (this.view.facts.problem !== problem || this.view.facts.state !== state) this.view.setFacts({ state, problem });
  }

  #take(seen: ClusterObservation): void {
    const { clock } = this.#options;
    const [monotonicMs, wallMs] = [clock.monotonicMs(), clock.wallMs()];
    const before = this.#last;
    this.#last = seen;
    this.#pollCount += 1;
    this.#failure = null;
    this.#options.pulseClient.learnNodes(seen.brokers.values());
    this.#pulse.follow([...seen.brokers.keys()]);
    this.#publishFacts(seen);
    this.#publishProblem();
    this.#publishBrokers(seen);
    for (const [id, report] of buildBrokerReports(before, seen, this.#messagesIn, monotonicMs)) {
      this.view.applyTelemetry(id, report, wallMs);
    }
    this.view.setQuorum(seen.quorum);
    if (before === null) return;
    this.view.addEvents(
      eventsBetweenPolls(before, seen).map((entry) => {
        const sequence = ++this.#events;
        return { id: `observer:${sequence}`, source: 'observer', sequence, wallMs, monotonicMs, cause: null, entry };
      }),
    );
  }

  #publishFacts({ clusterId, gaps, isControllerSilent }: ClusterObservation): void {
    const { external } = this.view.facts;
    if (external === null) return;
    const told = [...gaps].map(([what, reason]) => ({ what, reason }));
    const lookedWallMs = this.#options.clock.wallMs();
    const changed = { ...external, lookedWallMs, gaps: told, isControllerSilent };
    // Publish after every poll, even without changes, so that the page knows the age of its data.
    this.view.setFacts({ clusterId, external: changed });
  }

  #publishBrokers({ brokers, topics }: ClusterObservation): void {
    const assigned = new Set(
      [...topics.values()].flatMap(({ partitions }) => partitions.flatMap(({ replicas }) => replicas)),
    );
    for (const id of new Set([...brokers.keys(), ...assigned, ...this.#published.keys()])) {
      const now = brokers.get(id);
      const isSilent = this.#pulse.isSilent(id);
      const told = JSON.stringify([now, isSilent]);
      if (this.#published.get(id) === told) continue;
      this.#published.set(id, told);
      const known = now ?? this.view.brokerFacts(id) ?? { host: '', port: 0, rack: null };
      const { host, port, rack }: Pick<ObservedBroker, 'host' | 'port' | 'rack'> = known;
      const lastSeenWallMs = isSilent ? this.#pulse.lastAnswerWallMs(id) : null;
      this.view.setProcess(
        { id, host, port, rack, controllerPort: null, metricsPort: null, logDir: null, lastSeenWallMs },
        {
          process: now === undefined ? 'absent' : isSilent ? 'unreachable' : 'running',
          pid: null,
          startedWallMs: null,
          problem: null,
        },
      );
    }
  }
}

/** Describes the connection's security for the client code snippets that the screens offer. */
function securedView(settings: ExternalSettings): SecuredListenerView | null {
  const { bootstrap, protocol, mechanism, user, token, awsRegion, certificate } = settings;
  if (protocol === 'PLAINTEXT') return null;
  const clientAuth = certificate === null ? 'none' : 'required';
  return {
    bootstrap,
    protocol,
    isBetweenNodes: null,
    users: user === '' ? [] : [user],
    login: { mechanism, user, token, awsRegion },
    tls: usesTls(protocol) ? { clientAuth, files: null, certificateEndsMs: null } : null,
  };
}

const loginOf = ({ login, user, token, cloud }: RegistrySettings): NonNullable<ClusterView['schemaRegistryLogin']> => ({
  login,
  user,
  ...(token === undefined ? {} : { token }),
  ...(cloud === undefined ? {} : { cloud }),
});
