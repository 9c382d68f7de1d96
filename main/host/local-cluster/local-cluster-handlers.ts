// The endpoint handlers behind the screens of a local cluster. Most of them share one Kafka client. Reading messages
// uses a separate one, because long-polling fetches would block other requests.

import { hasControllerListener } from '../../cluster/supervisor/topology.ts';
import { listNodes } from '../../core/nodes.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { GroupAlert } from '../../contract/lag-views.ts';
import type { RequestDetails } from '../../contract/request-views.ts';
import { sampleIntervalMs, type ClusterMetricsSample } from '../../contract/sample-views.ts';
import { listDiagnosedGroups } from '../../cluster/common/group-status-words.ts';
import { listReadGroups } from '../../cluster/common/reader-words.ts';
import { AccessAdmin } from '../../cluster/admin/access-admin.ts';
import { ClusterAdmin } from '../../cluster/admin/cluster-admin.ts';
import { BrokerInspectionHandlers } from '../../cluster/admin/broker-inspection.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterSampler } from '../../cluster/live-state/cluster-samples.ts';
import { createCopyHandlers } from '../../records/copy/copy-handlers.ts';
import { waitForTopicPropagation } from '../../cluster/client/topic-propagation.ts';
import { GroupAdmin } from '../../cluster/groups/group-admin.ts';
import { LagMonitor } from '../../cluster/lag/lag-monitor.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { addController, upgradeToDynamicQuorum, removeController } from '../../cluster/quorum/quorum-admin.ts';
import type { SavedJobs } from '../../cluster/operations/saved-jobs.ts';
import { openMoveJobs, type MoveJobs } from '../../cluster/moves/move-handlers.ts';
import { QuorumReader } from '../../cluster/quorum/quorum-reader.ts';
import { RequestMonitor, type RequestMonitorOptions } from '../../cluster/requests/request-monitor.ts';
import { SegmentInspector } from '../../cluster/inspection/segment-inspector.ts';
import { RecordEndpointHandlers } from '../../records/io/record-handlers.ts';
import type { SubjectRegistryProvider } from '../../records/copy/masking-schemas.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { ReplicaLogHandlers } from '../../cluster/topics/replica-logs.ts';
import { TopicActivityReader } from '../../cluster/inventory/topic-activity-reader.ts';
import { TopicAdmin } from '../../cluster/topics/topic-admin.ts';
import { TransactionAdmin } from '../../cluster/admin/transaction-admin.ts';
import { nextAlignedTickMs } from '../../core/time/aligned-ticks.ts';
import type { Runtime, Timer } from '../../runtime/runtime.ts';
import type { SeenProducer } from '../../contract/observed-producers.ts';
import { listObservedProducers } from '../../producers/observed-producer-list.ts';
import { PresetCatalog } from '../../producers/preset-catalog.ts';
import { CheckEndpointHandlers } from '../../check/check-endpoint-handlers.ts';
import { ClientProblemRecorder } from './client-problem-recorder.ts';
import { bindToPreviews } from '../../cluster/admin/previewed-facts.ts';

export type LocalClusterHandlersOptions = {
  readonly runtime: Runtime;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly savedJobs: SavedJobs;
  /** Returns all of the cluster's handlers, through which a job makes its changes. */
  readonly handlers: () => EndpointHandlers;
  readonly registry: SubjectRegistryProvider;
  onSample(sample: ClusterMetricsSample): void;
  onViewChange(): void;
  onGroupAlert(alert: GroupAlert): void;
  readonly isCleaning: () => boolean;
  /**
   * Callbacks for the live feed of Kafka requests. `audience` returns whether client requests have subscribers, and
   * whether inter-broker requests do. `push` delivers updates to the subscribers.
   */
  readonly requests: Pick<RequestMonitorOptions, 'audience' | 'push'>;
};

export class LocalClusterHandlers {
  readonly #options: LocalClusterHandlersOptions;
  readonly #client: ClusterClient;
  readonly #readingClient: ClusterClient;
  readonly #admin: ClusterAdmin;
  readonly #topics: TopicAdmin;
  readonly #activity: TopicActivityReader;
  readonly #messages: RecordEndpointHandlers;
  readonly #copy: ReturnType<typeof createCopyHandlers>;
  readonly #logs: ReplicaLogHandlers;
  readonly #samples = new ClusterSampler();
  readonly #groups: GroupAdmin;
  readonly #lag: LagMonitor;
  readonly #access: AccessAdmin;
  readonly #quorum: QuorumReader;
  readonly #transactions: TransactionAdmin;
  readonly #brokers: BrokerInspectionHandlers;
  readonly #check: CheckEndpointHandlers;
  readonly #moves: MoveJobs;
  readonly #requests: RequestMonitor;
  readonly #problems: ClientProblemRecorder;
  #timer: Timer | null = null;

  constructor(options: LocalClusterHandlersOptions) {
    this.#options = options;
    const { runtime, supervisor, directory } = options;
    const { host, brokers } = supervisor.topology;
    const bootstrap = brokers.map(({ port }) => ({ host, port }));
    this.#client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-ui' });
    this.#readingClient = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-ui-messages' });
    this.#admin = new ClusterAdmin(this.#client, (topic) =>
      waitForTopicPropagation(this.#client, runtime.clock, [topic]),
    );
    this.#topics = new TopicAdmin({
      client: this.#client,
      clock: runtime.clock,
      throttles: {
        read: () => directory.readThrottles(),
        write: (record) => directory.writeThrottles(record),
      },
      lastEndOf: (topic, partition) => supervisor.view.lastHighWatermark(topic, partition),
    });
    this.#activity = new TopicActivityReader(this.#client, runtime.clock, supervisor.view);
    this.#messages = new RecordEndpointHandlers(this.#readingClient, runtime, options.registry, directory.sentLetters);
    this.#copy = createCopyHandlers(this.#messages, options.registry);
    const inspector = new SegmentInspector(runtime.disk, (brokerId) => directory.existingLogDirs(brokerId));
    this.#logs = new ReplicaLogHandlers(
      this.#client,
      inspector,
      (topic, partition) => supervisor.view.replicasOf(topic, partition),
      (replica) => supervisor.writeIndexes(replica),
    );
    this.#groups = new GroupAdmin(
      this.#client,
      runtime.clock,
      {
        read: () => directory.readOffsetChanges(),
        write: (changes) => directory.writeOffsetChanges(changes),
      },
      { isMemberGone: (memberId) => supervisor.view.clients.services.isMemberGone(memberId) },
    );
    this.#lag = new LagMonitor({
      clock: runtime.clock,
      view: supervisor.view,
      client: this.#client,
      readingClient: this.#readingClient,
      files: { disk: runtime.disk, pathOf: (name) => directory.file(name) },
      onViewChange: options.onViewChange,
      onAlert: options.onGroupAlert,
      isCleaning: options.isCleaning,
      isOwnCommit: (group) => this.#groups.ownCommits.take(group),
      consumerSignals: () =>
        supervisor.view.facts.engine?.name === 'apache-kafka' ? null : [...supervisor.consumerSignals.values()].flat(),
    });
    this.#problems = new ClientProblemRecorder(runtime.clock, supervisor);
    this.#access = new AccessAdmin(this.#client, runtime);
    this.#quorum = new QuorumReader(this.#client, runtime, (nodeId) => this.#controllerAddress(nodeId));
    this.#transactions = new TransactionAdmin(this.#client, runtime.clock);
    this.#brokers = new BrokerInspectionHandlers(this.#client, runtime, (brokerId) =>
      directory.file(`logs/broker-${brokerId}.log`),
    );
    this.#check = new CheckEndpointHandlers(
      runtime.clock,
      () => new ClusterClient({ runtime, bootstrap, clientId: 'highwater-ui-check' }),
      () => ({
        readGroups: listReadGroups(supervisor.view.facts),
        diagnosedGroups: listDiagnosedGroups(supervisor.view.samplingView().groups),
        stuckClients: supervisor.view.facts.stuckClients,
        producers: this.#listProducers(),
        observedGrowth: supervisor.view.writes.growthByTopic(),
      }),
    );
    this.#moves = openMoveJobs({
      clock: runtime.clock,
      jobs: options.savedJobs,
      connect: () => new ClusterClient({ runtime, bootstrap, clientId: 'highwater-ui-moves' }),
      isThrottled: (topic) => this.#topics.throttledTopics.includes(topic),
      handlers: options.handlers,
    });
    this.#requests = new RequestMonitor({
      ...options.requests,
      clock: runtime.clock,
      watch: (forMs, withBrokers) => supervisor.watchRequests(forMs, withBrokers),
      topicNames: () => supervisor.topicNames(),
    });
    supervisor.requestListener = this.#requests;
  }

  handlers() {
    return {
      ...this.#options.savedJobs.handlers(),
      ...this.#admin.handlers(),
      ...this.#topics.handlers(),
      ...this.#activity.handlers(),
      ...this.#messages.handlers(),
      ...this.#moves.handlers,
      ...this.#copy,
      ...this.#logs.handlers(),
      ...this.#groups.handlers(),
      ...this.#lag.handlers(),
      ...this.#quorum.handlers(),
      ...this.#access.handlers(),
      ...this.#transactions.handlers(),
      ...this.#brokers.handlers(),
      ...this.#check.handlers(),
      ...new PresetCatalog(this.#options.directory).handlers(),
      ...this.#requests.handlers(),
      'groups.reset': async (input) => {
        const result = await this.#groups.handlers()['groups.reset'](input);
        const partitions = result.rows.filter(({ error }) => error === null).length;
        if (partitions > 0)
          this.#options.supervisor.record({ kind: 'group.offsetsReset', groupId: input.groupId, partitions });
        return result;
      },
      'groups.undoOffsetChange': async (input) => {
        const result = await this.#groups.handlers()['groups.undoOffsetChange'](input);
        const { partitions } = result;
        if (partitions > 0)
          this.#options.supervisor.record({ kind: 'group.offsetsRestored', groupId: input.groupId, partitions });
        return result;
      },
      'quorum.setVoter': async ({ nodeId, isVoter }) => {
        if (isVoter) await addController(this.#client, nodeId, this.#controllerAddress(nodeId));
        else await removeController(this.#client, nodeId);
        return null;
      },
      'quorum.upgrade': () => upgradeToDynamicQuorum(this.#client).then(() => null),
      'clients.problems': ({ isFinal }) => this.#problems.list(isFinal),
      'producers.history': () => this.#options.supervisor.view.producers.history.view(),
      'producers.observed': () => {
        const { runtime, supervisor } = this.#options;
        const reader = { client: this.#client, clock: runtime.clock };
        return listObservedProducers(reader, this.#listProducers(), supervisor.view.view().partitions);
      },
      'quorum.events': () => this.#options.supervisor.view.rareEvents('quorum'),
      'groups.setQuickRejoin': ({ isOn }) => {
        this.#options.supervisor.quickRejoin.set(isOn);
        return null;
      },
      'groups.events': ({ groupId }) =>
        this.#options.supervisor.view
          .rareEvents('group')
          .filter(({ entry }) => 'groupId' in entry && entry.groupId === groupId),
      'samples.broker': ({ brokerId }) => this.#samples.brokerHistory(brokerId),
      'samples.group': ({ groupId }) => this.#samples.groupHistory(groupId),
    } satisfies Partial<EndpointHandlers>;
  }

  get ownCommits(): GroupAdmin['ownCommits'] {
    return this.#groups.ownCommits;
  }

  bindToPreviews(handlers: EndpointHandlers): EndpointHandlers {
    const currentClusterId = () => this.#options.supervisor.topology.clusterId;
    return bindToPreviews({ handlers, client: this.#client, currentClusterId });
  }

  start(): void {
    this.#scheduleSample();
  }

  /** Returns the decoded request and response with this id. Throws ClusterError if the request is no longer stored. */
  requestDetails(id: number): RequestDetails {
    return this.#requests.details(id);
  }

  /**
   * Call this whenever a subscription to the live feed of Kafka requests starts or ends. The brokers report their
   * requests only while the feed has a subscriber.
   */
  onAudienceChanged(): void {
    this.#requests.onAudienceChanged();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#lag.stop();
    this.#requests.stop();
    this.#check.close();
    this.#quorum.close();
    this.#topics.close();
    this.#moves.close();
    this.#client.close();
    this.#readingClient.close();
  }

  #listProducers(): readonly SeenProducer[] {
    const { runtime, supervisor } = this.#options;
    return supervisor.view.producers.seen.list(runtime.clock.monotonicMs(), runtime.clock.wallMs());
  }

  #controllerAddress(nodeId: number): { host: string; port: number } {
    const { topology } = this.#options.supervisor;
    const nodes = listNodes(topology).filter((each) => hasControllerListener(topology, each));
    const node = nodes.find(({ id }) => id === nodeId);
    if (node !== undefined) return { host: topology.host, port: node.controllerPort };
    const ids = nodes.map(({ id }) => id).join(', ');
    const noun = topology.controllers === undefined ? 'broker' : 'controller';
    throw new ClusterError('UNKNOWN_BROKER', `there is no ${noun} ${nodeId}`, `this cluster has ${ids}`);
  }

  #scheduleSample(): void {
    const { runtime, supervisor, onSample } = this.#options;
    const { clock } = runtime;
    this.#timer = clock.at(nextAlignedTickMs(clock.monotonicMs(), sampleIntervalMs), () => {
      const sampled = supervisor.view.samplingView(this.#samples.openedGroups);
      this.#lag.observe(sampled);
      this.#problems.observe();
      onSample(this.#samples.add(sampled, clock.wallMs(), clock.monotonicMs()));
      this.#scheduleSample();
    });
  }
}
