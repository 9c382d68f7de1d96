// Assembles one node, which is a broker, a controller or both. Real processes and the simulation run the same code,
// because all nondeterminism comes from the Runtime.
//
// Startup opens the log directories, joins the quorum, registers with the active controller, catches up on the metadata
// log and loads the replicas. Then the broker asks to be unfenced, and serves clients once it is.
//
// Every node is built from the same parts, and `process.roles` decides which of them start. A dedicated controller
// never registers as a broker, so clients do not see it and it gets no replicas. A node that is only a broker follows
// the metadata log as an observer, and neither opens the controller listener nor registers as a controller.

import type { AccessControl } from './access/access.ts';
import { wrapRoutesWithAuthorization } from './access/guarded-routes.ts';
import { toBrokerId, type BrokerId } from '../core/ids.ts';
import type { QuickRejoinState } from '../core/settings/quick-rejoin.ts';
import { createControllerRoutes } from './controller/controller-routes.ts';
import type { StarvationPolicy } from './controller/starvation-watch.ts';
import type { LogDirectories } from './log/log-directories.ts';
import type { LogDirectory } from './log/log-directory.ts';
import type { BrokerSettings } from './metadata/configs/broker-settings.ts';
import { supportedFeatures } from './metadata/features.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import { MetadataLoader } from './metadata/metadata-loader.ts';
import type { HttpServer } from '../wire/net/http-server.ts';
import type { AdvertisedVersions, Route } from '../wire/net/route.ts';
import type { ConnectionProblem } from '../wire/net/server-connection.ts';
import { randomUuid } from '../wire/protocol/uuid.ts';
import type { DiskError, Runtime } from '../runtime/runtime.ts';
import { setUpAccessControl } from './listeners/access-startup.ts';
import { readRaftConfig, parseBrokerSettings } from './broker-config.ts';
import { BrokerLoggers } from './reporting/broker-loggers.ts';
import { adviceForFailure } from './failure-advice.ts';
import { BrokerEventJournal } from './reporting/broker-event-journal.ts';
import type { BrokerPhase, BrokerProcessConfig, ControlChannel } from './contract.ts';
import { createControllerRegistrationPublisher } from './registration/controller-registration.ts';
import type { InjectedErrorRegistry } from './error-faults/error-faults.ts';
import { apiVersionsRoute } from './handlers/api-versions.ts';
import { raftRoutes } from './handlers/raft.ts';
import { BrokerLifecycle, type BrokerLifecyclePhase } from './registration/lifecycle.ts';
import { resolveListeners, type ResolvedListeners, type NodeListener } from './listeners/listener-config.ts';
import { openLogDirectories } from './log-directory-startup.ts';
import { type MaintenanceLoop, startMaintenance } from './maintenance.ts';
import { startMetricsServer, type BrokerMetricSources } from './metrics/metrics-page.ts';
import { NodeSecurity } from './listeners/node-security.ts';
import { ListenerRpcServers } from './listeners/listener-rpc-servers.ts';
import type { ServicePorts } from './listeners/service-ports.ts';
import { QuorumMember } from './quorum-member.ts';
import { AuthFailureReporter } from './listeners/auth-failure-reporter.ts';
import { RequestMonitor } from './requests/request-watch.ts';
import { BrokerServices, type BrokerServicesOptions } from './services.ts';
import { SessionLease } from './registration/session-lease.ts';
import { ClientConnections } from './reporting/client-connections.ts';
import { reportFirstClient } from './reporting/first-client.ts';
import { ProducerTraffic } from './reporting/producer-traffic.ts';
import { TelemetryReporter } from './reporting/telemetry.ts';
import { TopicLogConfigs } from './topic-log-configs.ts';
import type { JournalEntry } from '../core/journal.ts';

const directoryReportTimeoutMs = 2000;

export type RunningBroker = {
  /**
   * Shuts down cleanly: tries to move leadership away if `controlled.shutdown.enable` is set, flushes the logs and
   * writes the clean-shutdown file. `onClosingLogs` is called when only the disk work is left.
   */
  shutdown(onClosingLogs?: () => void, isClusterStopping?: boolean): Promise<void>;
  /**
   * Signals that the controller quorum has stopped permanently, so that a shutdown in progress stops waiting for the
   * controller's approval.
   */
  onQuorumStopped(): void;
  /**
   * Starts reporting client requests to the supervisor for the next `forMs` milliseconds. If `brokers` is true,
   * inter-broker requests are reported too.
   */
  watchRequests(forMs: number, brokers: boolean): void;
  /** Holds all Produce requests, and then sends the `writes-held` report with this number. */
  holdWrites(number: number): Promise<void>;
  releaseWrites(): void;
  /** Writes a log's buffered index entries, and returns whether that succeeded. */
  writeIndexes(topic: string, partition: number): boolean;
  /** Sends a last telemetry report, for a process that is about to end without a shutdown. */
  sendLastReport(): void;
  reportNow(): void;
  setQuickRejoin(state: QuickRejoinState): void;
  /** Adds a journal event that the broker's process has observed, such as a missing native library. */
  record(entry: JournalEntry): void;
};

export type ProcessLogWriter = (text: string) => void;
type HostedState = Pick<BrokerServicesOptions, 'discarded' | 'creationHolds'>;
type Hosting = HostedState & {
  readonly starvation?: StarvationPolicy | undefined;
  readonly servicePorts?: ServicePorts;
};

/**
 * Starts the node and resolves once the broker is unfenced, or once a dedicated controller listens. Throws StartupError
 * for problems such as invalid settings or a port in use. A failed registration terminates the node instead.
 */
export async function startBroker(
  config: BrokerProcessConfig,
  runtime: Runtime,
  channel: ControlChannel,
  log: ProcessLogWriter,
  errorFaults: InjectedErrorRegistry | null = null,
  hosting: Hosting = {},
): Promise<RunningBroker> {
  const node = new BrokerNode(config, runtime, channel, log, errorFaults, hosting);
  await node.start(hosting.servicePorts);
  return node;
}

const controllerRegistrationTimeoutMs = 10_000;
/** The feature level of metadata.version 4.3-IV0, which introduces cordoned log directories. */
const cordonedDirectoriesLevel = 30;

class BrokerNode implements RunningBroker {
  readonly #config: BrokerProcessConfig;
  readonly #runtime: Runtime;
  readonly #channel: ControlChannel;
  readonly #loggers: BrokerLoggers;
  readonly #log: ProcessLogWriter;
  readonly #settings: BrokerSettings;
  readonly #listeners: ResolvedListeners;
  readonly #security: NodeSecurity;
  readonly #authFailures: AuthFailureReporter;
  readonly #nodeId: BrokerId;
  readonly #journal: BrokerEventJournal;
  readonly #logs: LogDirectories;
  readonly #loader = new MetadataLoader();
  readonly #quorum: QuorumMember;
  readonly #access: AccessControl | null;
  readonly #lifecycle: BrokerLifecycle;
  readonly #lease: SessionLease;
  readonly #services: BrokerServices;
  readonly #telemetry: TelemetryReporter;
  readonly #producerTraffic: ProducerTraffic;
  readonly #clients: ClientConnections;
  readonly #servers: ListenerRpcServers;
  readonly #requestWatch: RequestMonitor;
  readonly #registration: ReturnType<typeof createControllerRegistrationPublisher>;
  #metricsServer: HttpServer | null = null;
  #maintenance: MaintenanceLoop | null = null;
  #isStopping = false;

  constructor(
    config: BrokerProcessConfig,
    runtime: Runtime,
    channel: ControlChannel,
    log: ProcessLogWriter,
    errorFaults: InjectedErrorRegistry | null,
    { starvation, servicePorts: _servicePorts, ...hosted }: Hosting,
  ) {
    this.#config = config;
    this.#runtime = runtime;
    this.#channel = channel;
    this.#loggers = new BrokerLoggers(log);
    this.#log = this.#loggers.of('node').info;
    this.#settings = parseBrokerSettings(config.properties, config.shortensWaits);
    this.#listeners = resolveListeners(this.#settings);
    this.#nodeId = toBrokerId(this.#settings.nodeId);
    const { clock } = runtime;
    // `reporting.telemetry` is null until the TelemetryReporter is created. Each recorded event normally triggers a
    // telemetry report, but log recovery records events before the reporter exists.
    const reporting: { telemetry: TelemetryReporter | null } = { telemetry: null };
    this.#journal = new BrokerEventJournal(this.#nodeId, clock, (entry) => {
      this.#loggers.logEvent(entry);
      reporting.telemetry?.reportSoon();
    });
    const ofNetwork = { log: this.#loggers.of('network').info };
    this.#authFailures = new AuthFailureReporter({ clock, journal: this.#journal, ...ofNetwork });
    const image = (): MetadataImage => this.#loader.image;
    if (hosted.discarded) hosted.discarded.findTopicId = (topic) => image().topics.byName.get(topic)?.id;
    this.#security = new NodeSecurity({
      settings: this.#settings,
      listeners: this.#listeners,
      runtime,
      image,
      ...ofNetwork,
    });
    this.#reportPhase('recovering', null);
    const topicConfigs = new TopicLogConfigs(this.#settings, image);
    this.#logs = openLogDirectories({
      runtime,
      settings: this.#settings,
      clusterId: config.clusterId,
      lockFile: config.lockFile ?? null,
      image,
      topicConfigs,
      journal: this.#journal,
      log: this.#loggers.of('logs').info,
    });
    this.#quorum = new QuorumMember({
      runtime,
      settings: this.#settings,
      listeners: this.#listeners,
      nodeId: this.#nodeId,
      directory: this.#logs.main,
      controllerAddresses: this.#config.controllerAddresses,
      starvation,
      firstLeaderEpochOf: hosted.creationHolds?.firstLeaderEpochOf,
      firstProducerId: this.#config.firstProducerId ?? 0,
      loader: this.#loader,
      journal: this.#journal,
      security: this.#security,
      authFailures: this.#authFailures,
      log: this.#loggers.of('metadata').info,
    });
    const { toControllers: asNode, toBrokers } = this.#security;
    this.#access = setUpAccessControl({
      settings: this.#settings,
      image,
      whenReady: this.#quorum.whenCaughtUp,
      nodePrincipals: { toControllers: asNode.principal, toBrokers: toBrokers.principal },
      log: this.#loggers.of('access'),
    });
    this.#lease = new SessionLease(clock, this.#settings.number('broker.session.timeout.ms'));
    this.#services = this.#createServices({ topicConfigs, errorFaults, ...hosted });
    this.#lifecycle = this.#createLifecycle();
    const topicNameOf = (topicId: string) => this.#loader.image.topics.byId.get(topicId)?.name ?? null;
    this.#producerTraffic = new ProducerTraffic(clock, topicNameOf, () => this.#telemetry.reportSoon());
    this.#clients = new ClientConnections(topicNameOf, (report) => channel.send(report));
    this.#servers = new ListenerRpcServers({
      runtime,
      nodeId: this.#nodeId,
      settings: this.#settings,
      listeners: this.#listeners,
      security: this.#security,
      controllerRoutes: this.#controllerRoutes(),
      clientRoutes: this.#clientRoutes(),
      responseMemory: this.#services.responseMemory,
      ...(config.telemetryIntervalMs > 0 && {
        responseObserver: reportFirstClient(this.#clients.wrap(this.#producerTraffic), (report) =>
          channel.send(report),
        ),
      }),
      mutedUntilMs: (connectionId) => this.#services.mutedUntilMs(connectionId),
      onConnectionClosed: (connectionId, isByClient) => this.#services.connectionClosed(connectionId, isByClient),
      onProblem: (listener, problem) => this.#onProblem(listener, problem),
    });
    this.#requestWatch = new RequestMonitor(clock, this.#servers.all, (report) => channel.send(report));
    this.#registration = createControllerRegistrationPublisher({
      clock,
      channel: this.#quorum.controllerChannel,
      nodeId: this.#nodeId,
      incarnationId: randomUuid(runtime.random),
      endpoints: [this.#listeners.controllerEndpoint],
      features: supportedFeatures,
      timeoutMs: controllerRegistrationTimeoutMs,
    });
    this.#telemetry = this.#createTelemetry();
    reporting.telemetry = this.#telemetry;
    // Send telemetry soon after a change to any replica. Otherwise the first append to an idle broker would be reported
    // up to two seconds late. Skip this if `telemetryIntervalMs` is 0, as in tests/simulation, because every append
    // would then send a report.
    if (config.telemetryIntervalMs === 0) return;
    this.#services.watchReplicaReports(() => this.#telemetry.reportSoon());
    this.#services.consumerSignals.onSignal = () => this.#telemetry.reportSoon();
  }

  async start(servicePorts: ServicePorts | undefined): Promise<void> {
    const { roles } = this.#listeners;
    if (roles.isController) await this.#servers.openForControllers();
    this.#quorum.start();
    this.#telemetry.start();
    const { metricsPort } = this.#config;
    if (metricsPort !== undefined) {
      this.#metricsServer = await startMetricsServer(this.#runtime, metricsPort, this.#metricsSources(), this.#log);
    }
    this.#channel.send({ type: 'listening', metricsPort: this.#metricsServer?.port ?? null });
    // A controller must not wait for a quorum, because the other voters may be started only after it.
    if (!roles.isBroker) return this.#reportPhase('running', null);
    this.#reportPhase('registering', null);
    await this.#lifecycle.start();
    await this.#lifecycle.waitUntilCaughtUp();
    if (this.#isStopping) return;
    // Publish metadata to the replicas only after this broker has read its own new registration. Older metadata may
    // still list the broker as a partition leader from before it crashed. If the broker lost the tail of a log (for
    // example in a power loss), leading even briefly would make its followers truncate their logs.
    this.#services.startPublishing();
    // Wait for the logs to open before unfencing, or the broker could be elected leader while it cannot serve.
    await this.#services.waitUntilReplicasApplied();
    if (this.#isStopping) return;
    await this.#openForClients();
    await servicePorts?.openOn(this.#servers.clients);
    if (this.#isStopping) return;
    this.#maintenance = startMaintenance(
      this.#runtime.clock,
      this.#settings,
      this.#logs,
      (error) => this.#services.handleDirectoryFailure(error),
      () => this.#services.onLogsMaintained(),
    );
    // The controller elects a last known leader when it is unfenced, but only if it knows that replica's directory. After
    // a disk is replaced, Kafka does not wait for that report, so its election can be delayed until the next rebalance.
    if (!(await this.#services.waitUntilDirectoriesReported(directoryReportTimeoutMs)))
      this.#loggers
        .of('node')
        .log('WARN', 'unfencing before the controller has confirmed the log directory of every replica');
    if (this.#isStopping) return;
    await this.#lifecycle.unfence();
  }

  /**
   * Opens the client listeners, and serves them once this broker's own metadata shows it as unfenced.
   *
   * As in Kafka, connections are refused during the rest of the startup. With incomplete metadata, the broker would deny
   * that topics, users and other brokers exist, and clients fail their buffered records on such a response. Unlike in
   * Kafka, the ports are opened just before the unfencing, so that a follower that learns of it first does not back off.
   */
  async #openForClients(): Promise<void> {
    await this.#servers.openForClients();
    this.#loader.install({
      name: 'client admission',
      onUpdate: (_delta, image) => {
        if (image.cluster.brokers.get(this.#nodeId)?.isFenced === false) this.#servers.admitClients();
      },
    });
  }

  async shutdown(onClosingLogs?: () => void, isClusterStopping = false): Promise<void> {
    if (this.#isStopping) return;
    this.#isStopping = true;
    this.#reportPhase('stopping', this.#lifecycle.brokerEpoch);
    this.#maintenance?.stop();
    // No broker can take over, so the handover would only show clients a higher leader epoch. librdkafka remembers it, and
    // then ignores the metadata of a new cluster at the same address.
    if (isClusterStopping) await this.#servers.closeForClients();
    if (this.#listeners.roles.isBroker && this.#settings.boolean('controlled.shutdown.enable')) {
      // Moving partition leadership away needs an active controller. Allow enough time for a controller election, and
      // then give up.
      const { fetchTimeoutMs, electionTimeoutMs } = readRaftConfig(this.#settings);
      await this.#lifecycle.controlledShutdown(2 * (fetchTimeoutMs + electionTimeoutMs));
    } else this.#lifecycle.stop();
    if (!isClusterStopping) await this.#servers.closeForClients();
    this.#services.close();
    this.#registration.stop();
    await this.#quorum.shutdown();
    await this.#servers.controller.close();
    await this.#metricsServer?.close();
    this.#quorum.close();
    onClosingLogs?.();
    await this.#logs.syncForShutdown();
    this.#logs.close(this.#lifecycle.brokerEpoch ?? -1);
    this.#requestWatch.stop();
    this.#telemetry.stop();
    this.#log('shut down cleanly');
  }

  onQuorumStopped(): void {
    if (this.#isStopping) this.#lifecycle.stop();
  }

  watchRequests(forMs: number, brokers: boolean): void {
    if (!this.#isStopping) this.#requestWatch.watch(forMs, brokers);
  }

  async holdWrites(number: number): Promise<void> {
    await this.#services.writeGate.close();
    this.#channel.send({ type: 'writes-held', number, partitions: this.#services.listLedPartitions() });
  }

  releaseWrites(): void {
    this.#services.writeGate.open();
  }

  writeIndexes(topic: string, partition: number): boolean {
    return !this.#isStopping && this.#logs.writeIndexes(topic, partition);
  }

  reportNow(): void {
    this.#telemetry.reportNow();
  }

  sendLastReport(): void {
    this.#telemetry.stop();
  }

  setQuickRejoin(state: QuickRejoinState): void {
    if (!this.#isStopping) this.#services.setQuickRejoin(state);
  }

  record(entry: JournalEntry): void {
    this.#journal.record(entry);
  }

  #createServices(given: HostedState & Pick<BrokerServicesOptions, 'topicConfigs' | 'errorFaults'>): BrokerServices {
    return new BrokerServices({
      ...given,
      restoredWallMs: this.#config.restoredWallMs,
      access: this.#access,
      runtime: this.#runtime,
      settings: this.#settings,
      listeners: this.#listeners,
      security: this.#security,
      authFailures: this.#authFailures,
      nodeId: this.#nodeId,
      logs: this.#logs,
      loader: this.#loader,
      raft: this.#quorum.raft,
      controllerChannel: this.#quorum.controllerChannel,
      journal: this.#journal,
      brokerEpoch: () => this.#lifecycle.brokerEpoch ?? -1,
      isLeadershipCertain: () => this.#lease.isHeld,
      onDirectoryFailed: (directory, error) => this.#onDirectoryFailed(directory, error),
      onCordonedChanged: () => this.#lifecycle.onCordonedChanged(),
      onStorageError: (topic, partition, error) =>
        this.#fail(`log of ${topic}-${partition} failed: ${error.message}`, error),
      loggers: this.#loggers,
    });
  }

  #controllerRoutes(): Route[] {
    const { raft, controller } = this.#quorum;
    const quorumRoutes = wrapRoutesWithAuthorization(raftRoutes(raft), this.#access, 'controller');
    return [
      ...quorumRoutes,
      ...this.#services.withLoggerLevels(createControllerRoutes(controller, this.#access, quorumRoutes)),
      ...this.#services.controllerListenerRoutes(),
      this.#apiVersionsRoute('controller', () => this.#servers.controller.router.advertised),
    ];
  }

  #clientRoutes(): Route[] {
    const served = () => this.#servers.clients[0]?.router.advertised ?? [];
    const apiVersions = this.#apiVersionsRoute('client', () => this.#services.filterAdvertisedApis(served()));
    return [
      ...this.#services.clientRoutes(),
      ...this.#services.withRequestLog(this.#services.withErrorFaults([apiVersions])),
    ];
  }

  #apiVersionsRoute(listener: 'client' | 'controller', advertised: () => readonly AdvertisedVersions[]): Route {
    const kraftVersion = () => this.#quorum.raft.kraftVersion;
    return apiVersionsRoute(listener, advertised, () => this.#loader.image, kraftVersion);
  }

  #metricsSources(): BrokerMetricSources {
    const { roles } = this.#listeners;
    return {
      services: (readings) => (roles.isBroker ? this.#services.readMetrics(readings) : []),
      metadata: () => ({
        roles,
        nodeId: this.#nodeId,
        isActiveController: this.#quorum.controller.isActive,
        image: this.#loader.image,
        lastOffset: this.#loader.lastOffset,
        quorum: this.#quorum.raft.report(),
        voterCount: this.#quorum.raft.voters.length,
        wallMs: this.#runtime.clock.wallMs(),
      }),
      servers: () => ({
        servers: [
          ...this.#servers.clients.map((server) => [server.router.listenerName, server.counters] as const),
          ...(roles.isController
            ? [[this.#listeners.controller.name, this.#servers.controller.counters] as const]
            : []),
        ],
        phase: roles.isBroker ? this.#lifecycle.phase : null,
        usage: this.#runtime.usage(),
        monotonicMs: this.#runtime.clock.monotonicMs(),
      }),
    };
  }

  #createLifecycle(): BrokerLifecycle {
    const { clock, random } = this.#runtime;
    const settings = this.#settings;
    const lifecycle = new BrokerLifecycle({
      clock,
      channel: this.#quorum.controllerChannel,
      nodeId: this.#nodeId,
      clusterId: this.#logs.main.meta.clusterId,
      incarnationId: randomUuid(random),
      endpoints: this.#listeners.endpoints,
      features: supportedFeatures,
      rack: settings.text('broker.rack'),
      directories: this.#logs.online.map(({ meta }) => meta.directoryId),
      cordonedDirectories: () => {
        const level = this.#loader.image.features.metadataVersion ?? 0;
        if (level < cordonedDirectoriesLevel) return null;
        // A dedicated metadata directory is reported as cordoned. Otherwise the controller would keep placing replicas
        // on a broker whose `log.dirs` are all cordoned.
        return this.#logs.excludedFromPlacement.map(({ meta }) => meta.directoryId);
      },
      previousBrokerEpoch: this.#logs.previousBrokerEpoch ?? -1,
      heartbeatIntervalMs: settings.number('broker.heartbeat.interval.ms'),
      sessionTimeoutMs: settings.number('broker.session.timeout.ms'),
      registrationTimeoutMs: settings.number('initial.broker.registration.timeout.ms'),
      metadataOffset: () => this.#services.appliedMetadataOffset(),
      onPhase: (phase, brokerEpoch) => this.#reportPhase(phaseOf(phase), brokerEpoch),
      onUnfencedHeartbeat: (sentMs) => this.#lease.renew(sentMs),
      onFailure: (message) => this.#fail(message, null),
    });
    void this.#quorum.whenCaughtUp.then(() => {
      if (this.#isStopping) return;
      if (this.#listeners.roles.isController) this.#loader.install(this.#registration);
      this.#loader.install(this.#telemetry.publisher());
      this.#loader.install(this.#servers.limitsPublisher());
      this.#loader.install(this.#servers.storesPublisher());
      this.#loader.install({ name: 'lifecycle', onUpdate: () => lifecycle.onMetadataApplied() });
    });
    return lifecycle;
  }

  #createTelemetry(): TelemetryReporter {
    const { clock } = this.#runtime;
    return new TelemetryReporter(
      clock,
      this.#config.telemetryIntervalMs,
      {
        events: (max) => this.#journal.take(max),
        replicas: (max) => this.#services.takeReplicaReports(max),
        groups: () => this.#services.takeGroupReports(),
        clientConnections: () => this.#clients.takeChanges(),
        deliveries: () => this.#services.consumerTraffic.takeReports(),
        consumerSignals: () => this.#services.consumerSignals.takeReport(),
        consumerActivity: () => this.#services.consumerSignals.activity.takeReport(),
        producers: (isLast) => this.#producerTraffic.takeReports(isLast),
        quorum: () => this.#quorum.raft.report(),
        counters: () => ({
          ...this.#services.counters(),
          ...this.#runtime.usage(),
          connections: this.#servers.clients.reduce((sum, { counters }) => sum + counters.connectionsOpen, 0),
        }),
        isActiveController: () => this.#quorum.controller.isActive,
        image: () => this.#loader.image,
      },
      (report) => this.#channel.send(report),
    );
  }

  #reportPhase(phase: BrokerPhase, brokerEpoch: number | null): void {
    this.#log(`phase ${phase}${brokerEpoch === null ? '' : ` (broker epoch ${brokerEpoch})`}`);
    this.#channel.send({ type: 'phase', phase, brokerEpoch });
  }

  #onProblem({ name, port, protocol }: NodeListener, problem: ConnectionProblem): void {
    this.#services.consumerSignals.noteProblem(problem, { port, protocol });
    if (problem.kind === 'authentication-failed') {
      const isForNodes = name === this.#listeners.controller.name;
      return this.#authFailures.reportIncomingFailure(name, problem.clientAddress, problem.message, isForNodes);
    }
    const trace =
      problem.kind === 'handler-failed' && problem.error instanceof Error ? `\n${problem.error.stack ?? ''}` : '';
    const level = problem.kind === 'handler-failed' ? 'ERROR' : 'INFO';
    this.#loggers.of('network').log(level, `${problem.kind} on ${problem.connectionId}: ${problem.message}${trace}`);
  }

  /**
   * Reports a failed log directory to the controller, which elects other leaders for the directory's replicas and
   * removes those replicas from the ISRs. The node terminates if the controller has not recorded the failure within
   * `log.dir.failure.timeout.ms`.
   */
  #onDirectoryFailed(directory: LogDirectory, error: DiskError): void {
    const { clock } = this.#runtime;
    const { directoryId } = directory.meta;
    this.#loggers
      .of('logs')
      .log('ERROR', `log directory ${directory.path} failed, its replicas are offline: ${error.message}`);
    this.#journal.record({ kind: 'log.directoryFailed', directory: directory.path, reason: error.message });
    this.#lifecycle.onDirectoryFailed(directoryId);
    clock.at(clock.monotonicMs() + this.#settings.number('log.dir.failure.timeout.ms'), () => {
      const known = this.#loader.image.cluster.brokers.get(this.#nodeId)?.directories;
      if (known?.includes(directoryId) !== true) return;
      this.#fail(`could not report the failure of log directory ${directory.path} to a controller`, error);
    });
  }

  /** Reports a fatal error to the supervisor and terminates the node. Does nothing during a shutdown. */
  #fail(message: string, error: unknown): void {
    if (this.#isStopping) return;
    this.#channel.send({
      type: 'failed',
      message,
      advice: adviceForFailure(error) ?? `see the log of broker ${this.#nodeId}`,
    });
    try {
      // Without this report, the latest acknowledgements would be missing from the result of the failure.
      this.sendLastReport();
    } finally {
      this.#runtime.fatal(error ?? new Error(message));
    }
  }
}

function phaseOf(phase: BrokerLifecyclePhase): BrokerPhase {
  switch (phase) {
    case 'starting':
      return 'registering';
    case 'fenced':
      return 'fenced';
    case 'running':
      return 'running';
    case 'stopping':
    case 'stopped':
      return 'stopping';
  }
}
