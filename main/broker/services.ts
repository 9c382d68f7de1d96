// The services that a node offers to clients and other brokers once it has read the metadata: replicas, coordinators
// and request handlers. This file wires them together.

import type { DiscardedCopy } from './log/discarded-copy.ts';
import { toTopicId } from '../core/ids.ts';
import type { QuickRejoinState } from '../core/settings/quick-rejoin.ts';
import { createPermissionCheck } from './reporting/denied-permissions.ts';
import { ApiKey } from '../wire/protocol/api-keys.ts';
import { ConsumerSignalCollector } from './reporting/consumer-signal-collector.ts';
import { ConsumerTraffic } from './reporting/consumer-traffic.ts';
import type { AccessControl } from './access/access.ts';
import { wrapRoutesWithAuthorization } from './access/guarded-routes.ts';
import type { BrokerId } from '../core/ids.ts';
import type { Journal } from '../core/journal.ts';
import { readGroupCoordinatorConfig } from './coordinators/group/group-config.ts';
import { GroupCoordinator } from './coordinators/group/group-coordinator.ts';
import type { LogDirectories } from './log/log-directories.ts';
import type { LogDirectory } from './log/log-directory.ts';
import type { BrokerSettings } from './metadata/configs/broker-settings.ts';
import type { MetadataDelta } from './metadata/metadata-delta.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import type { MetadataLoader } from './metadata/metadata-loader.ts';
import { ConfigResourceType } from './metadata/settings-image.ts';
import { isInternalTopic } from '../core/partitions/internal-topics.ts';
import type { AdvertisedVersions, Route } from '../wire/net/route.ts';
import { alterPartitionApi } from '../wire/protocol/messages/alter-partition.ts';
import { getTelemetrySubscriptionsApi } from '../wire/protocol/messages/get-telemetry-subscriptions.ts';
import type { MetadataRecord } from '../wire/protocol/messages/metadata-records.ts';
import { pushTelemetryApi } from '../wire/protocol/messages/push-telemetry.ts';
import type { RaftNode } from './raft/raft-node.ts';
import { ReplicaAssignmentQueue } from './replication/assignment-queue.ts';
import { ImageBackedClusterMetadata, toAssignmentChanges } from './replication/image-metadata.ts';
import { NetworkLeaderConnections } from './replication/node-leader-connections.ts';
import { ReplicaManager } from './replication/replica-manager.ts';
import type { DiskError, ProcessUsage, Runtime } from '../runtime/runtime.ts';
import { AutoTopicCreation } from './topic-creation/auto-topic-creation.ts';
import type { CreationHolds } from './topic-creation/creation-holds.ts';
import { ClientMetrics } from './client-metrics/client-metrics.ts';
import { StreamsTopicCreator } from './topic-creation/streams-topic-creator.ts';
import type { BrokerLoggers } from './reporting/broker-loggers.ts';
import { readReplicationConfig } from './broker-config.ts';
import { BrokerConnections } from './broker-connections.ts';
import type { BrokerCounters, GroupReport, ReplicaReport, LedPartition } from './contract.ts';
import { describeLedPartition, WriteGate } from './write-gate.ts';
import type { ControllerChannel } from './registration/controller-channel.ts';
import type { ResolvedListeners } from './listeners/listener-config.ts';
import { cordonDirectories, reconcileLogsWithMetadata } from './log-placement.ts';
import { applyLoggerLevelChangesLocally } from './handlers/config-changes.ts';
import type { InjectedErrorRegistry } from './error-faults/error-faults.ts';
import { wrapRoutesWithErrorInjection } from './error-faults/failing-routes.ts';
import { clientRoutes, controllerListenerRoutes, type HandlerDependencies } from './handlers/index.ts';
import { wrapRoutesWithMemberTracking } from './handlers/member-tracking.ts';
import { collectGroupMetrics } from './metrics/group-readings.ts';
import type { MBeanSampleCollector } from './metrics/mbean-readings.ts';
import { collectReplicaMetrics } from './metrics/replica-readings.ts';
import { DirectoryAssignmentSender } from './registration/directory-assignments.ts';
import { createHighWatermarkLookup } from './reporting/partition-ends.ts';
import type { NodeSecurity } from './listeners/node-security.ts';
import { ProducerIdAllocator } from './registration/producer-ids.ts';
import { ClientQuotas } from './quotas/client-quotas.ts';
import { LogDirMoveThrottle } from './quotas/move-throttle.ts';
import { SharedReplicationThrottle } from './quotas/replication-throttle.ts';
import { ResponseMemoryLimiter } from '../wire/net/response-memory.ts';
import { wrapRoutesWithQuotas } from './quotas/throttled-routes.ts';
import type { AuthFailureReporter } from './listeners/auth-failure-reporter.ts';
import { wrapRoutesWithRequestLog } from './reporting/request-log.ts';
import { ShareGroupServices } from './share-group-services.ts';
import type { TopicLogConfigs } from './topic-log-configs.ts';
import { TransactionServices } from './transaction-services.ts';

export type BrokerServicesOptions = {
  readonly access: AccessControl | null;
  readonly errorFaults: InjectedErrorRegistry | null;
  readonly discarded?: DiscardedCopy | undefined;
  readonly creationHolds?: CreationHolds | undefined;
  readonly restoredWallMs?: number | undefined;
  readonly runtime: Runtime;
  readonly settings: BrokerSettings;
  readonly listeners: ResolvedListeners;
  readonly security: NodeSecurity;
  readonly authFailures: AuthFailureReporter;
  readonly nodeId: BrokerId;
  readonly logs: LogDirectories;
  readonly topicConfigs: TopicLogConfigs;
  readonly loader: MetadataLoader;
  readonly raft: RaftNode<MetadataRecord>;
  readonly controllerChannel: ControllerChannel;
  readonly journal: Journal;
  /** Returns this broker's epoch, or -1 before the first registration. */
  readonly brokerEpoch: () => number;
  /** Returns false when this broker may have lost its partition leaderships without knowing it. */
  readonly isLeadershipCertain: () => boolean;
  readonly onDirectoryFailed: (directory: LogDirectory, error: DiskError) => void;
  readonly onCordonedChanged: () => void;
  readonly onStorageError: (topic: string, partition: number, error: DiskError) => void;
  readonly loggers: BrokerLoggers;
};

const telemetryKeys: ReadonlySet<number> = new Set([getTelemetrySubscriptionsApi.key, pushTelemetryApi.key]);

export class BrokerServices {
  readonly writeGate: WriteGate;
  readonly responseMemory = new ResponseMemoryLimiter();
  readonly #options: BrokerServicesOptions;
  readonly #replicas: ReplicaManager;
  readonly #assignmentQueue: ReplicaAssignmentQueue;
  readonly #groups: GroupCoordinator;
  readonly #transactions: TransactionServices;
  readonly #connections: BrokerConnections;
  readonly #shares: ShareGroupServices;
  readonly consumerTraffic: ConsumerTraffic;
  readonly consumerSignals: ConsumerSignalCollector;
  readonly #counters = { produceRequests: 0, failedProduceRequests: 0, fetchRequests: 0 };
  readonly #handlers: HandlerDependencies;
  readonly #quotas: ClientQuotas;
  readonly #clientMetrics: ClientMetrics;
  readonly #assignments: DirectoryAssignmentSender;
  #appliedMetadataOffset = -1;

  constructor(options: BrokerServicesOptions) {
    this.#options = options;
    this.writeGate = new WriteGate(options.runtime.clock, () => !options.isLeadershipCertain());
    const { runtime, settings, nodeId, loader, listeners, controllerChannel, brokerEpoch } = options;
    const { clock, random } = runtime;
    const image = (): MetadataImage => loader.image;
    const metadata = new ImageBackedClusterMetadata(image, listeners.interBroker.name, (topic) =>
      options.topicConfigs.of(topic),
    );
    this.#connections = new BrokerConnections({
      runtime,
      nodeId,
      metadata,
      requestTimeoutMs: settings.number('replica.socket.timeout.ms'),
      security: options.security.toBrokers.security,
      onRefused: options.authFailures.outgoingFailureHandler(listeners.interBroker.name),
    });
    this.#quotas = new ClientQuotas({ clock, settings, image });
    this.#clientMetrics = new ClientMetrics({ clock, random, settings, image });
    this.#assignments = new DirectoryAssignmentSender({
      clock,
      channel: controllerChannel,
      nodeId,
      brokerEpoch,
      image,
    });
    this.#replicas = this.#createReplicas(metadata);
    this.#assignmentQueue = new ReplicaAssignmentQueue({
      clock,
      apply: (changes, isMore) => this.#replicas.applyChanges(changes, isMore),
      isUrgent: isInternalTopic,
    });
    const autoTopicCreation = new AutoTopicCreation(
      controllerChannel,
      settings,
      (text) => options.loggers.of('broker').log('WARN', text),
      options.creationHolds,
    );
    const producerIds = new ProducerIdAllocator(controllerChannel, nodeId, () =>
      brokerEpoch() < 0 ? null : brokerEpoch(),
    );
    this.#shares = this.#createShares(autoTopicCreation);
    this.#groups = this.#createGroups();
    this.#transactions = this.#createTransactions(metadata, producerIds);
    this.consumerTraffic = new ConsumerTraffic(
      () => clock.monotonicMs(),
      (topicId) => this.#replicas.metadata.topicName(toTopicId(topicId)),
    );
    this.consumerSignals = new ConsumerSignalCollector(
      clock,
      (id) => image().topics.byId.get(id)?.name ?? null,
      (name) => settings.text(name, image()),
      createPermissionCheck(options.access),
    );
    this.#handlers = {
      access: options.access,
      replicas: this.#replicas,
      groups: this.#groups,
      transactions: this.#transactions.coordinator,
      transactionVerification: this.#transactions.verification,
      shares: this.#shares,
      clock,
      loggers: options.loggers,
      requestTimeoutMs: settings.number('request.timeout.ms'),
      counters: this.#counters,
      consumerTraffic: this.consumerTraffic,
      settings,
      image,
      clusterId: options.logs.main.meta.clusterId,
      nodeId,
      listeners,
      stores: options.security.stores,
      activeController: () => options.raft.leaderAndEpoch().leaderId,
      controllerChannel,
      autoTopicCreation,
      streamsTopics: new StreamsTopicCreator(controllerChannel, clock),
      producerIds,
      clientMetrics: this.#clientMetrics,
    };
  }

  #createReplicas(metadata: ImageBackedClusterMetadata): ReplicaManager {
    const { runtime, settings, nodeId, loader, controllerChannel, journal, brokerEpoch, ...options } = this.#options;
    const { fetches, offsets } = this.#connections;
    const ofThrottles = { clock: runtime.clock, settings, image: () => loader.image };
    return new ReplicaManager({
      runtime,
      nodeId,
      logs: options.logs,
      discarded: options.discarded,
      assignments: this.#assignments,
      config: readReplicationConfig(settings),
      metadata,
      alterPartitions: {
        alterPartition: (request) =>
          controllerChannel.send(alterPartitionApi, request, {
            timeoutMs: settings.number('controller.socket.timeout.ms'),
          }),
      },
      connections: new NetworkLeaderConnections(fetches, offsets, settings.number('replica.socket.timeout.ms')),
      journal,
      brokerEpoch,
      responseBytesMax: () => this.responseMemory.recordBudgetBytes,
      throttles: {
        leader: new SharedReplicationThrottle('leader', ofThrottles),
        follower: new SharedReplicationThrottle('follower', ofThrottles),
        moves: new LogDirMoveThrottle(ofThrottles),
      },
      onDirectoryFailed: options.onDirectoryFailed,
      onMoveStalled: ({ name }, { message }) =>
        options.loggers
          .of('logs')
          .log('ERROR', `Cannot copy ${name} to its new log directory, and will retry: ${message}`),
      onStorageError: options.onStorageError,
    });
  }

  #createShares(autoTopicCreation: AutoTopicCreation): ShareGroupServices {
    return new ShareGroupServices({
      ...this.#coordinatorOptions('groups', '__share_group_state'),
      responseBytesMax: () => this.responseMemory.recordBudgetBytes,
      settings: this.#options.settings,
      replicas: this.#replicas,
      connections: this.#connections.shares,
      ensureInternalTopic: (name) => void autoTopicCreation.request([name]),
    });
  }

  #createGroups(): GroupCoordinator {
    const { runtime, settings } = this.#options;
    const ofCoordinator = this.#coordinatorOptions('groups', '__consumer_offsets');
    const { nodeId, image } = ofCoordinator;
    const replicas = this.#replicas;
    return new GroupCoordinator({
      ...ofCoordinator,
      config: readGroupCoordinatorConfig(settings),
      restoredWallMs: this.#options.restoredWallMs,
      host: replicas.coordinatorAccess,
      random: runtime.random,
      shares: {
        state: this.#shares.state,
        endOffsets: createHighWatermarkLookup({ nodeId, image, replicas, connections: this.#connections.offsets }),
      },
    });
  }

  #createTransactions(metadata: ImageBackedClusterMetadata, producerIds: ProducerIdAllocator): TransactionServices {
    return new TransactionServices({
      ...this.#coordinatorOptions('transactions', '__transaction_state'),
      settings: this.#options.settings,
      host: this.#replicas.coordinatorAccess,
      metadata,
      provesLeadership: !this.#options.listeners.roles.isController,
      nextProducerId: () => producerIds.next(),
      markerConnections: this.#connections.markers,
      verificationConnections: this.#connections.verifications,
    });
  }

  #coordinatorOptions(logger: 'groups' | 'transactions', topic: string) {
    const { runtime, nodeId, journal, loader, isLeadershipCertain, loggers } = this.#options;
    return {
      nodeId,
      clock: runtime.clock,
      journal,
      image: () => loader.image,
      isLeadershipCertain,
      onLoadFailed: (partition: number, error: unknown) =>
        loggers.of(logger).log('ERROR', `${topic}-${partition} could not be loaded: ${String(error)}`),
    };
  }

  clientRoutes(): Route[] {
    const { access, runtime, errorFaults } = this.#options;
    const tracked = wrapRoutesWithMemberTracking(this.writeGate.wrapRoutes(clientRoutes(this.#handlers)), this.#groups);
    const routes = this.consumerSignals.wrapRoutes(wrapRoutesWithAuthorization(tracked, access, 'client'));
    const faulty = this.consumerSignals.wrapCommitRoute(this.withErrorFaults(routes), (clientId) =>
      (errorFaults?.matching(ApiKey.OffsetCommit, clientId) ?? []).map(({ errorCode }) => errorCode),
    );
    const throttled = wrapRoutesWithQuotas(faulty, this.#quotas, runtime.clock);
    return this.withRequestLog(throttled);
  }

  withRequestLog(routes: Route[]): Route[] {
    const { runtime, loggers } = this.#options;
    return wrapRoutesWithRequestLog(routes, loggers.of('requests'), runtime.clock);
  }

  withErrorFaults(routes: Route[]): Route[] {
    const { errorFaults: faults, loader } = this.#options;
    if (faults === null) return routes;
    return wrapRoutesWithErrorInjection(routes, {
      faults,
      topicName: (topicId) => loader.image.topics.byId.get(topicId)?.name ?? null,
      fetchSession: (sessionId, epoch) => this.#replicas.fetchSessionEntries(sessionId, epoch),
    });
  }

  /** Returns the monotonic time until which a quota has muted the connection, or 0 if it is not muted. */
  mutedUntilMs(connectionId: string): number {
    return this.#quotas.mutedUntilMs(connectionId);
  }

  /**
   * Filters the APIs listed in ApiVersions. As in Kafka, the telemetry APIs are listed only if a receiver is
   * configured.
   */
  filterAdvertisedApis(served: readonly AdvertisedVersions[]): readonly AdvertisedVersions[] {
    return this.#clientMetrics.isAdvertised ? served : served.filter(({ apiKey }) => !telemetryKeys.has(apiKey));
  }

  setQuickRejoin(state: QuickRejoinState): void {
    this.#groups.setQuickRejoin(state);
  }

  /** Releases the state of a closed connection, such as its share session and its client telemetry instance. */
  connectionClosed(connectionId: string, isClosedByClient: boolean): void {
    this.#groups.connectionClosed(connectionId, isClosedByClient);
    this.consumerSignals.connectionClosed(connectionId, isClosedByClient);
    this.#shares.leader.connectionClosed(connectionId);
    this.#clientMetrics.connectionClosed(connectionId);
  }

  /**
   * Wraps the controller's routes so that this node itself applies IncrementalAlterConfigs requests that change its log
   * levels.
   */
  withLoggerLevels(routes: readonly Route[]): Route[] {
    return routes.map((each) => applyLoggerLevelChangesLocally(each, this.#handlers));
  }

  controllerListenerRoutes(): Route[] {
    return wrapRoutesWithAuthorization(controllerListenerRoutes(this.#handlers), this.#options.access, 'controller');
  }

  /** Starts applying metadata to the replicas and coordinators, beginning with the current image. */
  startPublishing(): void {
    const { loader, logs, nodeId, loggers, settings, journal } = this.#options;
    const { image } = loader;
    reconcileLogsWithMetadata({
      journal,
      logs,
      nodeId,
      image,
      log: loggers.of('logs').info,
      onDirectoryFailed: (error) => this.handleDirectoryFailure(error),
    });
    cordonDirectories(logs, settings, image);
    loader.install({ name: 'replicas', onUpdate: (delta, latest) => this.#onUpdate(delta, latest) });
  }

  /**
   * The last metadata offset that has been applied to all local replicas. Before `startPublishing`, this is the
   * loader's last offset.
   */
  appliedMetadataOffset(): number {
    if (this.#assignmentQueue.isDone) this.#appliedMetadataOffset = this.#options.loader.lastOffset;
    return this.#appliedMetadataOffset;
  }

  /** Resolves once the local replicas match the current metadata. */
  waitUntilReplicasApplied(): Promise<void> {
    return this.#assignmentQueue.waitUntilDrained();
  }

  /** Resolves to false if the controller has not learned the log directory of every replica within `timeoutMs`. */
  waitUntilDirectoriesReported(timeoutMs: number): Promise<boolean> {
    return this.#assignments.waitUntilAccepted(timeoutMs);
  }

  takeReplicaReports(max: number): { readonly changed: readonly ReplicaReport[]; readonly removed: readonly string[] } {
    return this.#replicas.takeReports(max);
  }

  listLedPartitions(): LedPartition[] {
    return [...this.#replicas.partitions()].flatMap((replica) => {
      const { topic, role, replicas, log } = replica;
      if (role.kind !== 'leader' || isInternalTopic(topic)) return [];
      const canElectUncleanly = log.config.uncleanLeaderElectionEnable && role.inSync.inSync.length < replicas.length;
      return describeLedPartition(replica, log, canElectUncleanly);
    });
  }

  onLogsMaintained(): void {
    this.#replicas.onLogsMaintained();
  }

  watchReplicaReports(listener: () => void): void {
    this.#replicas.watchReports(listener);
  }

  takeGroupReports(): { readonly changed: readonly GroupReport[]; readonly removed: readonly string[] } {
    return this.#groups.takeReports();
  }

  counters(): Omit<BrokerCounters, 'connections' | keyof ProcessUsage> {
    return { ...this.#replicas.counters, ...this.#counters };
  }

  /**
   * Adds this broker's metrics to `readings` for `/metrics`. The generator yields between steps, so that the caller can
   * let other work run.
   */
  *readMetrics(readings: MBeanSampleCollector): Generator<void> {
    yield* collectReplicaMetrics(readings, this.#replicas, this.#options.loader.image);
    collectGroupMetrics(readings, this.#groups.counts());
    this.#clientMetrics.read(readings);
  }

  close(): void {
    this.#clientMetrics.close();
    this.#groups.shutdown();
    this.#transactions.coordinator.shutdown();
    this.#shares.close();
    this.#assignmentQueue.close();
    this.#assignments.close();
    this.#replicas.close();
    this.#connections.closeAll();
  }

  #onUpdate(delta: MetadataDelta, image: MetadataImage): void {
    const { nodeId, settings, logs, onCordonedChanged } = this.#options;
    if (delta.topics !== null) {
      this.#assignmentQueue.enqueue(toAssignmentChanges(delta.topics.localChanges(nodeId), nodeId));
    }
    if (delta.changedConfigs.size > 0) {
      this.#groups.onConfigChange(readGroupCoordinatorConfig(settings, image));
      if (cordonDirectories(logs, settings, image)) onCordonedChanged();
    }
    if ([...delta.changedConfigs.values()].some(({ type }) => type === ConfigResourceType.CLIENT_METRICS)) {
      this.#clientMetrics.subscriptionsChanged();
    }
    this.#groups.onMetadataUpdate(delta, image);
    this.#transactions.coordinator.onMetadataUpdate(delta);
    this.#shares.onMetadataUpdate(delta, image);
    for (const topic of changedTopicConfigs(delta, image)) this.#replicas.onTopicConfigChanged(topic);
    if (delta.changedBrokers.size > 0) {
      this.#replicas.onBrokersChanged();
      this.#transactions.onBrokersChanged(image);
    }
  }

  /** Handles a log directory failure that was detected outside a request, for example by log maintenance. */
  handleDirectoryFailure(error: DiskError): void {
    this.#replicas.handleDirectoryFailure(error);
  }
}

/** Returns the names of the topics with a config change in `delta`, or of all topics if a broker config changed. */
function changedTopicConfigs(delta: MetadataDelta, image: MetadataImage): Iterable<string> {
  const changes = [...delta.changedConfigs.values()];
  if (changes.some((each) => each.type === ConfigResourceType.BROKER)) return image.topics.byName.keys();
  return changes.filter((each) => each.type === ConfigResourceType.TOPIC).map((each) => each.name);
}
