// Serves the app's API for an external cluster, with the same endpoints as for a local cluster. Requests that need a
// local broker's process, disk or network are rejected with the reason.

import { judgeCluster, reportedStates } from '../../contract/cluster-status.ts';
import { errorMessage } from '../../core/error-message.ts';
import { JobRunner } from '../../cluster/operations/job-runner.ts';
import { SavedJobs } from '../../cluster/operations/saved-jobs.ts';
import { isBrokerUp } from '../../contract/broker-status.ts';
import type { ConnectionSecrets, ExternalSettings } from '../../contract/connection-views.ts';
import type { ClusterPushChannel, PushChannelPayloads } from '../../contract/contract.ts';
import type { EndpointHandlers, ClusterApi } from '../../contract/host.ts';
import { PushDispatcher } from '../../contract/pushes.ts';
import type { WorkspaceMetrics } from '../../contract/workspace-views.ts';
import { AccessAdmin } from '../../cluster/admin/access-admin.ts';
import { BrokerInspectionHandlers } from '../../cluster/admin/broker-inspection.ts';
import { ClusterAdmin } from '../../cluster/admin/cluster-admin.ts';
import { ClusterClient, type ClusterClientOptions } from '../../cluster/client/cluster-client.ts';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { ClusterSampler } from '../../cluster/live-state/cluster-samples.ts';
import { createCopyHandlers } from '../../records/copy/copy-handlers.ts';
import { GroupAdmin } from '../../cluster/groups/group-admin.ts';
import { checkGroup, type GroupGoal } from '../../cluster/lag/group-readiness.ts';
import { listDiagnosedGroups } from '../../cluster/common/group-status-words.ts';
import { LagMonitor } from '../../cluster/lag/lag-monitor.ts';
import { RecordEndpointHandlers } from '../../records/io/record-handlers.ts';
import type { SentLetterStore } from '../../cluster/client/sent-letters.ts';
import { openMoveJobs, type MoveJobs } from '../../cluster/moves/move-handlers.ts';
import { describeQuorum } from '../../cluster/quorum/quorum-admin.ts';
import { fetchActiveProducers } from '../../cluster/topics/replica-logs.ts';
import { TopicActivityReader } from '../../cluster/inventory/topic-activity-reader.ts';
import { TopicAdmin } from '../../cluster/topics/topic-admin.ts';
import { TransactionAdmin } from '../../cluster/admin/transaction-admin.ts';
import { ClusterWatcher } from '../../cluster/external/cluster-watch.ts';
import { localCredentialSources, resolveConnectionSettings } from '../../cluster/external/connection-settings.ts';
import { createRoute } from '../../cluster/external/routes.ts';
import type { SocketRoute } from '../../runtime/node/socket-route.ts';
import { wrapNetwork } from '../../cluster/external/tls-handshake.ts';
import { readConnectSettingsFile } from '../../cluster/connect/connect-file.ts';
import { createConnectHandlers } from '../../cluster/connect/connect-handlers.ts';
import { createDelegatingSchemaHandlers } from '../../cluster/registry/schema-handlers.ts';
import type { SchemaHandlers } from '../../cluster/registry/schema-handlers.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { LinkMonitor } from '../../wire/net/link-monitor.ts';
import { LoginGate } from '../../wire/net/login-gate.ts';
import { PresetCatalog } from '../../producers/preset-catalog.ts';
import { CheckEndpointHandlers } from '../../check/check-endpoint-handlers.ts';
import {
  OutageRehearsalService,
  type OutageRehearsalDependencies,
} from '../../check/rehearse/outage-rehearsal-service.ts';
import { WatchService } from '../../check/watch/watch-service.ts';
import type { LocalOrExternalCluster } from '../workspaces/hosted-cluster.ts';
import { explainBrokenRoute, guardHandlers, type ConnectionPermissions } from './external-guards.ts';

export type ExternalClusterOptions = ConnectionPermissions & {
  readonly runtime: Runtime;
  /** If given, `open` throws DifferentClusterError when another cluster responds. */
  readonly expectedClusterId?: string | null;
  /** Called when a running watch is ended because the saved connection no longer permits its writes. */
  readonly onWatchRevoked?: () => void;
  readonly secrets: ConnectionSecrets;
  /** The workspace directory. If null, nothing is persisted. */
  readonly path: string | null;
  /**
   * Whether the lag history and the jobs are saved to disk. Only the app sets this, so that a CLI command does not
   * overwrite the history of a running app.
   */
  readonly keepsHistory?: boolean;
  /**
   * If false, the initial poll of the cluster is skipped, so the view starts out empty. Call `refresh()` to fill it.
   */
  readonly needsView?: boolean | undefined;
  /** The opened route of `settings`, for a caller that connects repeatedly. That caller must close it. */
  readonly route?: SocketRoute | undefined;
  /** If given, these handlers serve the `schemas.*` endpoints, and the registry in `settings` is not used. */
  readonly schemas?: SchemaHandlers | undefined;
  /**
   * Dependencies for outage rehearsals, which simulate an outage on a temporary clone of this cluster. If omitted, the
   * `rehearsal.*` endpoints reject every request.
   */
  readonly rehearsals?: OutageRehearsalDependencies;
};

export class ExternalCluster implements LocalOrExternalCluster {
  readonly jobs = new JobRunner();
  readonly #runtime: Runtime;
  /** Only `readOnly` can change, through `applySavedPermission`. */
  #settings: ExternalSettings;
  readonly #options: ExternalClusterOptions;
  /** Undefined if the connection is direct, or if the caller owns the route. */
  readonly #ownRoute: SocketRoute | undefined;
  readonly #client: ClusterClient;
  /** A separate client for reading messages, because fetches wait in the broker and would block other requests. */
  readonly #readingClient: ClusterClient;
  readonly #healthCheckClient: ClusterClient;
  /**
   * A separate client for reading the quorum and polling reassignments, which brokers forward to the controller. A
   * broker responds in order on each connection, so a request that waits for a dead controller would block the requests
   * behind it.
   */
  readonly #controllerClient: ClusterClient;
  readonly #watcher: ClusterWatcher;
  readonly #samples = new ClusterSampler();
  readonly savedJobs: SavedJobs;
  readonly #topics: TopicAdmin;
  readonly #moves: MoveJobs;
  readonly #groups: GroupAdmin;
  readonly #sentLetters: SentLetterStore | null;
  readonly #lag: LagMonitor;
  readonly #check: CheckEndpointHandlers;
  readonly #rehearsals: OutageRehearsalService | null;
  readonly #watches: WatchService;
  readonly #pushes = new PushDispatcher();
  readonly #handlers: EndpointHandlers;

  /** Null if the connection has no schema registry. */
  readonly #schemas: SchemaHandlers | null;

  /** False until `refresh()` if the cluster was opened without its view. */
  #needsView: boolean;
  #readyMs = 0;
  #isEndingWatch = false;

  private constructor(options: ExternalClusterOptions, schemas: SchemaHandlers | null, route: SocketRoute | undefined) {
    const { runtime, settings, secrets, path, keepsHistory = false } = options;
    this.#runtime = runtime;
    this.#settings = settings;
    this.#options = options;
    this.#ownRoute = route === options.route ? undefined : route;
    this.#needsView = options.needsView !== false;
    const { bootstrap, credentials, tls } = resolveConnectionSettings(
      settings,
      secrets,
      localCredentialSources(runtime.clock),
    );
    this.#schemas = schemas;
    const network = wrapNetwork(runtime.network, tls, route);
    const loginGate = new LoginGate(runtime.clock);
    const link = new LinkMonitor(runtime.clock);
    const clientOf = (clientId: string, overrides: Partial<ClusterClientOptions> = {}): ClusterClient =>
      new ClusterClient({
        runtime: { clock: runtime.clock, random: runtime.random, network },
        bootstrap,
        clientId,
        credentials,
        loginGate,
        link,
        closesBootstrap: true,
        // Clients connect on first use, by which time another cluster may have taken over the address.
        expectedClusterId: () => this.clusterId ?? options.expectedClusterId ?? null,
        connectTimeoutMs,
        ...overrides,
      });
    this.#client = clientOf('highwater');
    this.#readingClient = clientOf('highwater-messages');
    // The client that checks whether brokers are alive attempts a login only once. Retrying would exceed its timeout,
    // and a live broker would be reported as unreachable.
    this.#healthCheckClient = clientOf('highwater-pulse', { loginAttempts: 1 });
    this.#controllerClient = clientOf('highwater-controller');
    this.#watcher = new ClusterWatcher({
      client: this.#client,
      healthCheckClient: this.#healthCheckClient,
      controllerClient: this.#controllerClient,
      otherClients: [this.#readingClient],
      clock: runtime.clock,
      settings,
      routeProblem: () => route?.problem ?? null,
      isLinkBusy: (sinceMs) => route?.isLoggingIn === true || link.mayBeQueued(sinceMs),
      isWatched: () => this.#pushes.hasReceivers('cluster.delta'),
      onPoll: () => {
        this.#endRevokedWatch();
        this.#updateReadOnlyStatus();
        this.#publish();
      },
    });
    // This directory records Highwater's reassignment throttles and offset changes, so that a later session can revert
    // them. A read-only connection cannot revert anything, so it neither writes there nor adopts a throttle.
    const isReadOnly = (): boolean => this.#settings.readOnly;
    const directory = () => (path === null || isReadOnly() ? null : new ClusterDirectory(path, runtime.disk));
    this.#sentLetters = path === null ? null : new ClusterDirectory(path, runtime.disk).sentLetters;
    this.#topics = new TopicAdmin({
      client: this.#client,
      clock: runtime.clock,
      throttles: {
        read: () => directory()?.readThrottles() ?? { topics: {} },
        write: (record) => directory()?.writeThrottles(record),
      },
      lastEndOf: (topic, partition) => this.#watcher.lastHighWatermark(topic, partition),
    });
    this.#groups = new GroupAdmin(
      this.#client,
      runtime.clock,
      {
        // The history is read only once, so it must be complete even if changes are allowed later.
        read: () => (path === null ? [] : new ClusterDirectory(path, runtime.disk).readOffsetChanges()),
        write: (changes) => directory()?.writeOffsetChanges(changes),
      },
      { mayHideTopics: () => this.#watcher.view.facts.external?.loginScope?.topics === 'partial' },
    );
    const historyDirectory = path !== null && keepsHistory ? new ClusterDirectory(path, runtime.disk) : null;
    this.savedJobs = new SavedJobs({
      runtime,
      runner: this.jobs,
      store: historyDirectory?.jobs ?? null,
      clusterId: () => this.clusterId,
      push: (jobs) => this.#pushes.push('jobs.changed', jobs),
    });
    this.#lag = new LagMonitor({
      clock: runtime.clock,
      view: this.#watcher.view,
      client: this.#client,
      readingClient: this.#readingClient,
      files: historyDirectory === null ? null : { disk: runtime.disk, pathOf: (name) => historyDirectory.file(name) },
      onViewChange: () => this.#flushDelta(),
      hasPage: () => this.#pushes.hasReceivers('cluster.delta'),
      isOwnCommit: (group) => this.#groups.ownCommits.take(group),
      onAlert: (alert) => this.#pushes.push('groups.alert', alert),
    });
    const addClient: typeof clientOf = (clientId, overrides) => {
      this.#client.requireSameCluster();
      const client = clientOf(clientId, overrides);
      // The saved address may be that of a broker that has gone down since the connection was opened.
      client.learnBrokersFrom(this.#client);
      return client;
    };
    this.#check = new CheckEndpointHandlers(
      runtime.clock,
      () => addClient('highwater-check'),
      () => ({
        diagnosedGroups: listDiagnosedGroups(this.#watcher.view.samplingView().groups),
        observedGrowth: this.#watcher.view.writes.growthByTopic(),
      }),
    );
    this.#moves = openMoveJobs({
      clock: runtime.clock,
      jobs: this.savedJobs,
      connect: () => addClient('highwater-moves'),
      // A read-only connection does not know the throttles that an earlier launch left.
      isThrottled: (topic) => isReadOnly() || this.#topics.throttledTopics.includes(topic),
      handlers: () => this.#handlers,
    });
    this.#rehearsals =
      options.rehearsals === undefined
        ? null
        : new OutageRehearsalService({
            runtime,
            jobs: this.jobs,
            ...options.rehearsals,
            check: (controllerRacks) => this.#handlers['check.run']({ observeMs: 0, controllerRacks }),
            push: (progress) => this.#pushes.push('rehearsal.progress', progress),
          });
    this.#watches = new WatchService({
      runtime,
      jobs: this.jobs,
      watcher: this.#watcher,
      get isReadOnly() {
        return isReadOnly();
      },
      connect: addClient,
      runsDirectory: path === null ? null : new ClusterDirectory(path, runtime.disk).file('watches'),
      catalogDirectory: options.rehearsals?.catalogDirectory ?? null,
      push: (progress) => this.#pushes.push('watch.progress', progress),
    });
    const readConnect = () => (path === null ? null : readConnectSettingsFile(runtime.disk, path));
    const connect = createConnectHandlers(readConnect, { clock: runtime.clock, clusterTls: tls, route });
    const presets = new PresetCatalog(path === null ? null : new ClusterDirectory(path, runtime.disk)).handlers();
    this.#handlers = guardHandlers(
      { ...this.#ownHandlers(), ...this.#moves.handlers, ...connect, ...presets },
      {
        ...options,
        isReadOnly,
        clock: runtime.clock,
        client: this.#client,
        route,
        refreshView: () => this.#watcher.pollNow(),
      },
    );
  }

  /**
   * Connects to the cluster and, unless `options.needsView` is false, reads its current state. Throws ClusterError on
   * failure.
   */
  static async open(options: ExternalClusterOptions): Promise<ExternalCluster> {
    const route = options.route ?? createRoute(options.settings.route, () => cluster.#watcher.onRouteChange());
    const schemas = options.schemas ?? (await openSchemaRegistry(options, route));
    const cluster: ExternalCluster = new ExternalCluster(options, schemas, route);
    const { clock } = options.runtime;
    const startedMs = clock.monotonicMs();
    try {
      await route?.connect();
      await (options.needsView === false ? cluster.#client.refresh([]) : cluster.#watcher.start());
      if (cluster.clusterId !== null) options.saved?.rememberFirstClusterId(cluster.clusterId);
    } catch (error) {
      await cluster.stop();
      throw explainBrokenRoute(options.settings, route, error) ?? explainUnreachable(error);
    }
    cluster.#readyMs = clock.monotonicMs() - startedMs;
    return cluster;
  }

  get clusterId(): string | null {
    return this.#client.clusterId;
  }

  start(): Promise<{ readyMs: number }> {
    return Promise.resolve({ readyMs: this.#readyMs });
  }

  /**
   * Polls the cluster now to update its `ClusterView`. Returns false if that fails, for example because no broker
   * responds or the cluster id has changed. If the poll takes longer than `refreshTimeoutMs`, the result reflects the
   * previous view.
   */
  async refresh(): Promise<boolean> {
    this.#needsView = true;
    await this.#watcher.pollNow(refreshTimeoutMs);
    return this.#watcher.view.facts.problem === null;
  }

  /**
   * Call this after the user has changed whether the saved connection is read-only. The view, with its incidents and
   * events, is kept. A connection that was opened as read-only never becomes writable without this call.
   */
  applySavedPermission(): void {
    if (this.#settings.readOnly && this.#options.saved?.isReadOnly() === false) {
      this.#settings = { ...this.#settings, readOnly: false };
      this.#topics.reloadThrottles();
    }
    this.#endRevokedWatch();
    this.#updateReadOnlyStatus();
    this.#flushDelta();
  }

  /** Call this before reporting the brokers' state from a single poll. */
  readonly confirmBrokers = () => this.#watcher.confirmBrokers();

  readonly checkGroup = (goal: GroupGoal) => checkGroup(this.#client, this.#runtime.clock, goal);

  /** Closes the connections without affecting the cluster. A running watch is finished and saved first. */
  async stop(): Promise<void> {
    // These jobs need their connections to clean up, or to learn the outcome of a write in flight.
    for (const kind of ['watch', 'records', 'generation'] as const)
      if (this.jobs.isRunning(kind)) await this.jobs.stop(kind);
    this.#watcher.stop();
    this.#lag.stop();
    this.#check.close();
    this.#topics.close();
    this.#moves.close();
    this.#client.close();
    this.#readingClient.close();
    this.#healthCheckClient.close();
    this.#controllerClient.close();
    await Promise.all([this.jobs.stop(), this.#ownRoute?.close()]);
  }

  api(): ClusterApi {
    return {
      handlers: this.#handlers,
      jobs: this.savedJobs,
      subscribe: <Name extends ClusterPushChannel>(
        channel: Name,
        receive: (payload: PushChannelPayloads[Name]) => void,
      ) => {
        const end = this.#pushes.subscribe(channel, receive);
        if (channel === 'cluster.delta') this.#watcher.reschedule();
        return end;
      },
    };
  }

  figures(): WorkspaceMetrics {
    const { view } = this.#watcher;
    const reading = view.reading();
    const { brokers } = reading;
    const { status } = judgeCluster(reading);
    const users = view.userTopicMetrics();
    const { throttledTopics } = this.#topics;
    return {
      ...(throttledTopics.length > 0 && { throttledTopics }),
      clusterId: view.facts.clusterId,
      bootstrap: this.#settings.bootstrap,
      status,
      state: reportedStates[status],
      ...(view.facts.external?.isRouteDown === true ? { isRouteDown: true } : {}),
      polledWallMs: view.facts.external?.lookedWallMs ?? null,
      brokersUp: brokers.filter(isBrokerUp).length,
      brokerCount: brokers.length,
      topicCount: users.topicCount,
      messagesInPerSecond: this.#watcher.hasRates ? users.messagesInPerSecond : null,
      ...(users.isRatePartial === true ? { isRatePartial: true } : {}),
      bytesInPerSecond: null,
      residentBytes: null,
    };
  }

  /** Does nothing for an external cluster. Only local clusters record the UI's URL, in running.json. */
  setUiUrl(): void {}

  #ownHandlers(): Partial<EndpointHandlers> {
    const { view } = this.#watcher;
    const client = this.#client;
    const messages = new RecordEndpointHandlers(
      this.#readingClient,
      this.#runtime,
      () => this.#schemas,
      this.#sentLetters,
    );
    const messageHandlers = messages.handlers();
    const groupHandlers = this.#groups.handlers();
    const { 'broker.logTail': _, ...inspection } = new BrokerInspectionHandlers(
      client,
      this.#runtime,
      () => '',
    ).handlers();
    return {
      ...this.savedJobs.handlers(),
      ...new ClusterAdmin(client).handlers(),
      ...this.#topics.handlers(),
      ...new TopicActivityReader(client, this.#runtime.clock, view).handlers(),
      ...messageHandlers,
      'messages.read': async (input) => {
        const idBefore = this.#readingClient.topic(input.topic)?.topicId;
        const response = await messageHandlers['messages.read'](input);
        await this.#pollIfTopicChanged(input.topic, idBefore);
        return response;
      },
      ...createCopyHandlers(messages, () => this.#schemas),
      ...groupHandlers,
      'groups.describe': async (input) => {
        if (view.facts.external?.omitsStoppedGroups === true && view.groupViews([input.groupId]).length === 0)
          await this.#watcher.includeGroup(input.groupId, refreshTimeoutMs);
        return groupHandlers['groups.describe'](input);
      },
      ...this.#lag.handlers(),
      ...this.#check.handlers(),
      ...this.#rehearsals?.handlers(),
      ...this.#watches.handlers(),
      ...new TransactionAdmin(client, this.#runtime.clock).handlers(),
      ...new AccessAdmin(client, this.#runtime).handlers(),
      ...createDelegatingSchemaHandlers(() => this.#schemas, 'add it in the connection’s settings'),
      'cluster.snapshot': () => {
        this.#flushDelta();
        return { number: view.number, view: view.view() };
      },
      ...inspection,
      'quorum.describe': () => {
        client.requireSameCluster();
        return describeQuorum(this.#controllerClient);
      },
      'quorum.events': () => view.rareEvents('quorum'),
      'groups.events': ({ groupId }) =>
        view.rareEvents('group').filter(({ entry }) => 'groupId' in entry && entry.groupId === groupId),
      'samples.broker': ({ brokerId }) => this.#samples.brokerHistory(brokerId),
      'samples.group': ({ groupId }) => this.#samples.groupHistory(groupId),
      // An external cluster's segment files cannot be inspected, so `replicas` is empty. The partition's active
      // producers are still available from the leader.
      'partition.replicas': ({ topic, partition }) =>
        fetchActiveProducers(client, topic, partition).then(
          (producers) => ({ replicas: [], producers, producersProblem: null }),
          (error: unknown) => ({ replicas: [], producers: [], producersProblem: errorMessage(error) }),
        ),
      'producers.measurements': () => ({
        isRunning: false,
        current: null,
        rounds: 0,
        waiting: [],
        results: [],
        problem: null,
      }),
    };
  }

  /**
   * A read can find that its topic was deleted or recreated long before the next poll of a slow cluster. The page must
   * learn of that first, or its tail would append the records of the new topic to those of the old one.
   */
  async #pollIfTopicChanged(topic: string, idBefore: string | undefined): Promise<void> {
    const currentId = this.#readingClient.topic(topic)?.topicId;
    const isInView = this.#watcher.view.topicIdOf(topic) === (currentId ?? null);
    if (currentId === idBefore || isInView || !this.#pushes.hasReceivers('cluster.delta')) return;
    await this.#watcher.pollNow(refreshTimeoutMs);
  }

  /** A watch writes its canary records without further requests, so its permission is checked after every poll. */
  #endRevokedWatch(): void {
    const { saved, onWatchRevoked } = this.#options;
    if (this.#settings.readOnly || this.#isEndingWatch || !this.jobs.isRunning('watch')) return;
    try {
      saved?.requireWritable();
    } catch (error) {
      if (!(error instanceof ClusterError || error instanceof DiskError)) throw error;
      this.#isEndingWatch = true;
      onWatchRevoked?.();
      void this.jobs.stop('watch').then(() => (this.#isEndingWatch = false));
    }
  }

  /** Another process can make the saved connection read-only while a page shows it. */
  #updateReadOnlyStatus(): void {
    const { view } = this.#watcher;
    const { external } = view.facts;
    const isReadOnly = this.#settings.readOnly || this.#options.saved?.isReadOnly() === true;
    if (external !== null && external.isReadOnly !== isReadOnly)
      view.setFacts({ external: { ...external, isReadOnly } });
  }

  #publish(): void {
    // A watch in the terminal polls for hours, and never reads the screens' histories of every group and partition.
    if (!this.#needsView) return;
    const { clock } = this.#runtime;
    const sampled = this.#watcher.view.samplingView();
    this.#lag.observe(sampled);
    if (this.#watcher.hasRates) {
      const sample = this.#samples.add(sampled, clock.wallMs(), clock.monotonicMs());
      this.#pushes.push('cluster.sample', sample);
    }
    this.#flushDelta();
  }

  #flushDelta(): void {
    const delta = this.#watcher.view.takeDelta();
    if (delta !== null) this.#pushes.push('cluster.delta', delta);
  }
}

/**
 * Opens the connection's schema registry, if it has one. The schema parsers are loaded on demand. Throws ClusterError.
 */
async function openSchemaRegistry(
  { settings, secrets, runtime }: ExternalClusterOptions,
  route: SocketRoute | undefined,
): Promise<SchemaHandlers | null> {
  if (settings.registry === undefined) return null;
  const { createRemoteRegistryHandlers } = await import('../../cluster/registry/client/open-registry.ts');
  const clusterTls = resolveConnectionSettings(settings, secrets).tls;
  return createRemoteRegistryHandlers({
    settings: settings.registry,
    secrets,
    clusterTls,
    route,
    clock: runtime.clock,
  });
}

/** The connect timeout is longer than the default, because external clusters may be far away. */
const connectTimeoutMs = 5000;
/**
 * How long `refresh()` waits for its poll. It is long because the cluster may be large, and unresponsive brokers are
 * tried one at a time.
 */
const refreshTimeoutMs = 20_000;

function explainUnreachable(error: unknown): unknown {
  if (!(error instanceof ClusterError) || error.code !== 'CLUSTER_UNREACHABLE') return error;
  const reason = error.cause instanceof Error ? `: ${error.cause.message}` : '';
  return new ClusterError(
    error.code,
    `no broker is responding${reason}`,
    'test the connection in its settings to find the cause',
    error,
  );
}
