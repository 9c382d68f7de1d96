// Runs the brokers of a cluster: starts and stops them, injects faults, and collects their telemetry in a
// `ClusterViewBuilder`. The supervisor communicates with brokers only through broker/contract.ts and the Kafka
// protocol.

import { stopNodes } from './stop-nodes.ts';
import { controllerIdsOf, listNodes } from '../../core/nodes.ts';
import { brokerEngineNameOf } from '../../core/settings/broker-engine.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import { errorMessage } from '../../core/error-message.ts';
import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import type { DecodedProtocolMessage } from '../../contract/request-views.ts';
import type { ActiveFault, Fault, PowerLossOptions } from '../../core/faults/faults.ts';
import type { EventId, JournalEntry, JournalEvent } from '../../core/journal.ts';
import { FaultControl } from '../faults/fault-control.ts';
import type { BrokerRequestObserver, ProcessState } from './broker-process.ts';
import type { ClusterControlOperations } from './cluster-control.ts';
import { withDiscardedRecords } from './discarded-records.ts';
import { replaceDisks } from './disk-replacement.ts';
import { requireSupportedFault, withBrokerEngine } from './cluster-engines.ts';
import { ClusterError } from '../cluster-error.ts';
import type { ClusterViewBuilder } from '../live-state/cluster-view.ts';
import { DeclaredServices } from '../services/declared-services.ts';
import { ProcessResolver } from '../services/process-resolver.ts';
import { createInitialView } from './initial-view.ts';
import { PreferredLeaderElection } from './preferred-leaders.ts';
import { QuickRejoinControl } from './quick-rejoin-control.ts';
import { waitUntilBrokersListEachOther } from './readiness.ts';
import { SupervisedBroker, withoutLogAdvice } from './supervised-broker.ts';
import { buildSecuredListenerView } from './secured-view.ts';
import { requireAddedBroker } from './removable-brokers.ts';
import { assignPortsToNewBroker, assignRegistryPorts } from './port-assignment.ts';
import {
  clientBootstrapServers,
  nodeIdentity,
  otherBrokerPorts,
  schemaRegistryUrlOf,
  securedSchemaRegistryUrlOf,
  initialVoters,
  type TopologyNode,
  type Topology,
} from './topology.ts';
import { IndexWrites } from './index-writes.ts';
import { ServiceAddresses } from './service-addresses.ts';
import { WritePause } from './write-pause.ts';
import { routeBrokerReport } from './broker-reports.ts';
import { buildProcessConfig, logFileOf } from './process-config.ts';
import type { SupervisorOptions } from './supervisor-options.ts';
import { withAwakeClock } from '../../runtime/awake-clock.ts';
import { rejectLostMetadata } from './lost-metadata.ts';

export class Supervisor implements ClusterControlOperations {
  readonly view: ClusterViewBuilder;
  readonly processResolver: ProcessResolver;
  readonly declaredServices: DeclaredServices;
  readonly serviceAddresses: ServiceAddresses;
  readonly quickRejoin = new QuickRejoinControl({
    topology: () => this.#topology,
    saveTopology: (topology) => this.saveTopology(topology),
    faults: () => [...this.#brokers.keys()].map((id) => this.#faults.faultsFor(id)),
    onChange: (state) => {
      for (const broker of this.#brokers.values()) broker.send({ type: 'quick-rejoin', state });
      this.view.setFacts({ quickRejoin: state });
      this.#notifyChange();
    },
  });
  /** The latest signals of each running broker. */
  readonly consumerSignals = new Map<number, readonly ConsumerSignal[]>();
  /** The monotonic time of each node's latest telemetry. */
  readonly reportedMs = new Map<number, number>();
  readonly brokersWithClients = new Set<number>();
  readonly #options: SupervisorOptions;
  /** The runtime for deadlines, against which sleep must not count. */
  readonly #awake: SupervisorOptions['runtime'];
  /** The brokers and the dedicated controllers. */
  readonly #brokers: Map<number, SupervisedBroker>;
  readonly #faults: FaultControl;
  readonly #writes: WritePause;
  readonly indexWrites = new IndexWrites();
  /** Set by `stopAll` if acknowledged records may be missing after the next start. */
  stopWarning: string | null = null;
  requestListener: BrokerRequestObserver | null = null;
  #topology: Topology;
  #election: PreferredLeaderElection | null = null;
  /**
   * The expiry time and options of the last `watchRequests` call. A broker that starts before the watch expires also
   * receives it.
   */
  #requestWatch = { untilMs: -Infinity, brokers: false };
  #sequence = 0;
  #stopping = false;
  #wasReady = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#awake = withAwakeClock(options.runtime);
    this.#topology = options.topology;
    this.#brokers = new Map(
      listNodes(options.topology).map((topologyEntry) => [
        topologyEntry.id,
        this.#createSupervisedBroker(topologyEntry),
      ]),
    );
    this.#writes = new WritePause(this.#awake.clock, () => this.#brokers.values());
    this.view = createInitialView(options);
    const onChange = () => this.#notifyChange();
    this.serviceAddresses = new ServiceAddresses({
      clock: this.#awake.clock,
      freePorts: options.freePorts,
      topology: () => this.#topology,
      nodes: () => this.#brokers.values(),
      onChange,
    });
    const clients = { clock: options.runtime.clock, directory: this.view.clients.services, onChange };
    const location = { disk: options.runtime.disk, directory: `${options.directory.path}/highwater` };
    const declared = new DeclaredServices({ ...clients, addresses: this.serviceAddresses, location });
    this.declaredServices = this.view.clients.declared = declared;
    this.processResolver = new ProcessResolver({ ...clients, owners: options.socketOwners, declared });
    this.#faults = new FaultControl({
      clock: options.runtime.clock,
      brokerIds: () => [...this.#brokers.keys()],
      send: (brokerId, command) => this.#brokers.get(brokerId)?.send(command) === true,
      record: (entry, cause) => this.record(entry, cause),
      onChange: (faults) => {
        this.view.setFacts({ faults });
        this.quickRejoin.publish();
        this.#notifyChange();
      },
      topicNames: () => this.topicNames(),
    });
    this.quickRejoin.publish();
    for (const broker of this.#brokers.values()) this.#publish(broker);
  }

  get #startTimeoutMs(): number {
    return this.#options.startTimeoutMs ?? this.#options.engines.of(this.#topology).startTimeoutMs;
  }

  /** The current topology. It is replaced when a broker is added or removed, or the schema registry is enabled. */
  get topology(): Topology {
    return this.#topology;
  }

  /**
   * Starts all brokers, and resolves when each is unfenced and lists all brokers in its metadata. Throws ClusterError
   * if a broker cannot start.
   */
  async startAll(): Promise<{ readyMs: number }> {
    const { clock } = this.#awake;
    const startedMs = clock.monotonicMs();
    for (const broker of this.#brokers.values()) this.#start(broker, null);
    try {
      const deadlineMs = startedMs + this.#startTimeoutMs;
      await Promise.all([...this.#brokers.values()].map((broker) => broker.waitUntilUnfenced(deadlineMs)));
      await waitUntilBrokersListEachOther(this.#awake, this.#topology, deadlineMs);
    } catch (error) {
      this.view.setFacts({ state: 'failed', problem: errorMessage(error) });
      this.#notifyChange();
      throw this.#options.ephemeral ? withoutLogAdvice(error) : error;
    }
    const readyMs = Math.round(clock.monotonicMs() - startedMs);
    this.#wasReady = true;
    this.view.setFacts({ state: 'ready', readyMs });
    this.record({ kind: 'cluster.ready', readyMs });
    return { readyMs };
  }

  /**
   * Elects the preferred leaders, unless `auto.leader.rebalance.enable` is false, and resolves when the election ends.
   * To avoid disturbing a failure test, the election is cancelled by any `process.*`, `fault.*` or `drill.*` event,
   * such as a killed broker.
   */
  async restorePreferredLeaders(): Promise<void> {
    const { host, brokers, configs } = this.#topology;
    if (this.#stopping || configs['auto.leader.rebalance.enable']?.trim().toLowerCase() === 'false') return;
    const bootstrap = brokers.map(({ port }) => ({ host, port }));
    this.#election = new PreferredLeaderElection(this.#awake, bootstrap, this.#writes);
    await this.#election.finished;
  }

  /**
   * Shuts all nodes down. Rejects afterwards if a broker whose data is kept had to be killed. For a restart, the ports
   * stay reserved, and even an ephemeral cluster shuts down cleanly.
   */
  async stopAll({ isRestart = false } = {}): Promise<void> {
    this.#stopping = true;
    this.processResolver.close();
    this.#election?.cancel();
    this.view.setFacts({ state: 'stopping' });
    this.#notifyChange();
    await this.#faults.releaseMessages();
    const isDataKept = isRestart || !this.#options.ephemeral;
    if (isDataKept) this.stopWarning ??= await this.#writes.beforeStop(() => void this.#faults.healReplication());
    const voterIds = this.view.view().quorum.voterIds ?? initialVoters(this.#topology).map(({ id }) => id);
    const stops = await stopNodes(this.#awake.clock, [...this.#brokers.values()], { voterIds, isDataKept });
    if (!isRestart) await this.#options.freePorts.close();
    await Promise.all(stops);
  }

  /**
   * Adds a non-voting broker without replicas, and resolves once its process is spawned. The returned promise `serving`
   * resolves when clients can see the broker, or rejects with ClusterError.
   */
  async addBroker(rack: string | null): Promise<{ readonly brokerId: number; readonly serving: Promise<void> }> {
    const { runtime, freePorts } = this.#options;
    const topologyEntry = await assignPortsToNewBroker(
      { network: runtime.network, free: freePorts },
      this.#topology,
      rack,
    );
    this.#requireNotStopping();
    this.saveTopology({ ...this.#topology, brokers: [...this.#topology.brokers, topologyEntry] });
    const broker = this.#createSupervisedBroker(topologyEntry);
    this.#brokers.set(topologyEntry.id, broker);
    this.#announceBrokers();
    const deadlineMs = this.#awake.clock.monotonicMs() + this.#startTimeoutMs;
    this.#start(broker, 'broker.add');
    const serving = broker
      .waitUntilUnfenced(deadlineMs)
      .then(() => this.#waitUntilVisible(topologyEntry.id, deadlineMs));
    return { brokerId: topologyEntry.id, serving };
  }

  /** Throws ClusterError if the broker does not exist or is one of the cluster's initial nodes. */
  requireRemovable(brokerId: number): void {
    requireAddedBroker(this.#topology, this.#broker(brokerId));
  }

  isAlive(brokerId: number): boolean {
    return this.#broker(brokerId).isAlive;
  }

  /**
   * Stops a broker, removes it from the topology and deletes its log directories. The caller must have moved its
   * replicas away. Throws ClusterError.
   */
  async dropBroker(brokerId: number): Promise<void> {
    this.requireRemovable(brokerId);
    if (this.#broker(brokerId).isAlive) await this.stop(brokerId);
    const affected = this.#faults.all.filter(
      ({ fault }) => fault.brokerId === brokerId || ('peer' in fault && fault.peer === brokerId),
    );
    await this.#faults.replace(
      affected.map(({ id }) => id),
      [],
    );
    this.saveTopology({ ...this.#topology, brokers: this.#topology.brokers.filter(({ id }) => id !== brokerId) });
    this.#brokers.delete(brokerId);
    this.#announceBrokers();
    this.view.removeBroker(brokerId);
    this.#options.directory.removeBroker(brokerId);
    this.#updateClusterState();
    this.#notifyChange();
  }

  /** Assigns and stores the ports of a schema registry that is enabled while the cluster runs. Throws ClusterError. */
  async addRegistryPorts(port: number | null = null): Promise<void> {
    const { runtime, freePorts, ephemeral } = this.#options;
    const sources = { network: runtime.network, free: freePorts };
    const assign = (picksFree: boolean) =>
      assignRegistryPorts(sources, picksFree ? { port: 0 } : {}, null, this.#topology);
    // Unless a port is given, a persistent cluster tries the default registry ports and falls back to any free ports.
    // An ephemeral cluster uses free ports straight away.
    const ports = await (port === null
      ? assign(ephemeral).catch(() => assign(true))
      : assignRegistryPorts(sources, { schemaRegistryPort: port }, null, this.#topology));
    this.#requireNotStopping();
    this.saveTopology({ ...this.#topology, ...ports });
  }

  /** Shows the schema registry's addresses in the cluster view. */
  publishRegistry(): void {
    this.view.setFacts({
      schemaRegistryUrl: schemaRegistryUrlOf(this.#topology),
      securedSchemaRegistryUrl: securedSchemaRegistryUrlOf(this.#topology),
    });
    this.#notifyChange();
  }

  /**
   * Stores a change to the running cluster. A broker reads its static settings only when it starts, and the next start
   * of the cluster regards the change as applied, so the caller must also make any dynamic change that it needs.
   */
  saveTopology(topology: Topology): void {
    const { directory, certificateEndsMs } = this.#options;
    directory.writeTopology(topology);
    this.#topology = topology;
    this.view.setFacts({
      bootstrap: clientBootstrapServers(this.#topology),
      secured: buildSecuredListenerView(this.#topology, directory.tls, certificateEndsMs),
    });
  }

  #announceBrokers(): void {
    for (const broker of this.#brokers.values()) {
      broker.send({ type: 'neighbours', neighbours: otherBrokerPorts(this.#topology, broker.topologyEntry.id) });
    }
    void this.#faults.onBrokersChanged();
    // Without its ports, a new broker is advertised with its usual one, where a service is recognized by its processes.
    this.serviceAddresses.followBrokers().catch(() => undefined);
  }

  async start(brokerId: number, engine?: string): Promise<void> {
    if (engine !== undefined && !this.#broker(brokerId).isAlive) await this.#changeEngine(brokerId, engine);
    const broker = this.#broker(brokerId);
    this.#requireNotStopping();
    if (broker.isAlive) {
      throw new ClusterError('BROKER_RUNNING', `${broker.name} is already running`);
    }
    rejectLostMetadata(this.#options.runtime.disk, this.#options.directory, this.#topology);
    this.#start(broker, 'broker.start');
    await broker.waitUntilUnfenced(this.#awake.clock.monotonicMs() + this.#startTimeoutMs);
  }

  async #changeEngine(brokerId: number, choice: string): Promise<void> {
    const { engines } = this.#options;
    const engine = await engines.loadForUpgrade(this.#topology, choice);
    this.#requireNotStopping();
    this.saveTopology(withBrokerEngine(this.#topology, brokerId, engine.choice));
    this.view.setFacts({ engine: engines.describe(this.#topology) });
  }

  async stop(brokerId: number): Promise<void> {
    await this.#broker(brokerId).stop('broker.stop');
  }

  async kill(brokerId: number): Promise<void> {
    await this.#broker(brokerId).kill();
  }

  pause(brokerId: number): Promise<void> {
    this.#broker(brokerId).pause();
    return Promise.resolve();
  }

  resume(brokerId: number): Promise<void> {
    this.#broker(brokerId).resume();
    return Promise.resolve();
  }

  async powerLoss(brokerId: number, options: PowerLossOptions = { torn: false }): Promise<void> {
    requireSupportedFault(brokerEngineNameOf(this.#topology.engine), { kind: 'power-loss' });
    await this.#broker(brokerId).losePower(options);
  }

  async wipe(brokerIds: readonly number[]): Promise<void> {
    await replaceDisks(
      brokerIds.map((id) => this.#broker(id)),
      {
        ...this.#options,
        topology: this.#topology,
        nodes: [...this.#brokers.values()],
        voterIds: this.view.view().quorum.voterIds ?? initialVoters(this.#topology).map(({ id }) => id),
        record: (entry) => this.record(entry, 'broker.wipe'),
        requireNotStopping: () => this.#requireNotStopping(),
      },
    );
  }

  async addFault(fault: Fault): Promise<ActiveFault> {
    requireSupportedFault(brokerEngineNameOf(this.#topology.engine), fault);
    return this.#faults.add(fault);
  }

  clearFault(faultId: string): Promise<void> {
    return this.#faults.clear(faultId);
  }

  /** Clears some faults and adds others in one step. */
  async replaceFaults(faultIds: readonly string[], faults: readonly Fault[]): Promise<void> {
    for (const fault of faults) requireSupportedFault(brokerEngineNameOf(this.#topology.engine), fault);
    return this.#faults.replace(faultIds, faults);
  }

  clearFaults(): Promise<number> {
    return this.#faults.clearAll();
  }

  setAmbientFaults(faults: readonly Fault[]): Promise<void> {
    return this.#faults.setAmbient(faults);
  }

  isFaultUnmatched(faultId: string): boolean {
    return this.#faults.isUnmatched(faultId);
  }

  listFaults(): readonly ActiveFault[] {
    return this.#faults.all;
  }

  dropMessage(faultId: string): Promise<void> {
    return this.#faults.dropHeldMessage(faultId);
  }

  /** Decodes the Kafka request or response that a `hold` fault is delaying. Returns null if it may contain secrets. */
  heldMessage(faultId: string): DecodedProtocolMessage | null {
    return this.#faults.decodeHeldMessage(faultId);
  }

  /** Maps topic ids to names. */
  topicNames(): ReadonlyMap<string, string> {
    const regularTopics = this.view.view().topics.map(({ topicId, topic }): [string, string] => [topicId, topic]);
    // Include the metadata log, which is not a regular topic but is fetched like one.
    return new Map([[metadataTopicId, metadataTopicName], ...regularTopics]);
  }

  /**
   * Makes the brokers report their incoming requests for the next `forMs` milliseconds. Brokers that start during that
   * time also report. A value of 0 stops reporting. If `brokers` is true, inter-broker requests are included.
   */
  watchRequests(forMs: number, brokers: boolean): void {
    this.#requestWatch = { untilMs: this.#options.runtime.clock.monotonicMs() + forMs, brokers };
    for (const broker of this.#brokers.values()) broker.send({ type: 'watch-requests', forMs, brokers });
  }

  /** Keeps the running brokers from creating a topic automatically for `forMs` milliseconds. 0 ends the hold. */
  holdTopicCreation(topic: string, forMs: number, leaderEpoch = 0): void {
    for (const broker of this.#brokers.values()) broker.send({ type: 'hold-creation', topic, forMs, leaderEpoch });
  }

  /** Makes a broker write a log's buffered index entries, and returns whether it confirmed that. */
  async writeIndexes(replica: { brokerId: number; topic: string; partition: number }): Promise<boolean> {
    const broker = this.#brokers.get(replica.brokerId);
    if (broker?.process?.state !== 'running') return false;
    return this.indexWrites.request(this.#options.runtime.clock, broker, replica);
  }

  /** Lists the brokers and dedicated controllers that have been started, each with its current or last process. */
  brokers(): { id: number; pid: number; state: ProcessState }[] {
    return [...this.#brokers.values()].flatMap(({ topologyEntry, process }) =>
      process === null ? [] : [{ id: topologyEntry.id, pid: process.pid, state: process.state }],
    );
  }

  /**
   * Adds an event to the journal (the cluster's event log). Events that a broker records itself do not pass through
   * this method; they arrive with the broker's telemetry.
   */
  record(entry: JournalEntry, cause: EventId | string | null = null, atMs = Infinity): EventId {
    const { clock } = this.#options.runtime;
    const nowMs = clock.monotonicMs();
    const monotonicMs = Math.min(nowMs, atMs);
    if (/^(?:process|fault|drill)\./.test(entry.kind)) this.#election?.cancel();
    const sequence = ++this.#sequence;
    const source = entry.kind.startsWith('client.') ? 'workload' : 'supervisor';
    const event: JournalEvent = {
      id: `${source}:${sequence}`,
      source,
      sequence,
      wallMs: clock.wallMs() - Math.round(nowMs - monotonicMs),
      monotonicMs,
      cause,
      entry,
      ...(this.#topology.controllers && source === 'supervisor' && { controllerIds: controllerIdsOf(this.#topology) }),
    };
    this.view.addEvents([event]);
    this.#notifyChange();
    return event.id;
  }

  #createSupervisedBroker(topologyEntry: TopologyNode): SupervisedBroker {
    const { engines, brokerScript, onBrokerEnd } = this.#options;
    const brokerId = topologyEntry.id;
    const broker = new SupervisedBroker({
      topologyEntry,
      clock: this.#awake.clock,
      processes: { spawn: (options) => engines.of(this.#topology, brokerId).spawn(options) },
      script: brokerScript,
      logFile: logFileOf(this.#options.directory, topologyEntry),
      startTimeoutMs: this.#startTimeoutMs,
      supervisor: {
        recordEvent: (entry, cause, atMs) => {
          this.record(withDiscardedRecords(entry, this.view, this.#options), cause, atMs);
          this.#publish(broker);
        },
        onStatusChange: () => this.#publish(broker),
        onReport: (report) => routeBrokerReport(this, this.#faults, this.#options, brokerId, report),
        onBrokerExit: () => {
          this.#faults.onBrokerExit(brokerId);
          this.consumerSignals.delete(brokerId);
          this.view.endConnectionsOf(brokerId);
          this.requestListener?.onBrokerExit(brokerId);
        },
        onFailure: (failure) => {
          // Call `onBrokerEnd` only after the cluster has started. A broker failure during startup rejects the start
          // instead.
          if (this.#wasReady) onBrokerEnd?.({ brokerId, ...failure });
        },
        isStopping: () => this.#stopping,
        findMove: () => this.#options.directory.findMove(),
      },
    });
    return broker;
  }

  #start(broker: SupervisedBroker, cause: string | null): void {
    const { directory } = this.#options;
    const { topologyEntry } = broker;
    const state = { faults: this.#faults.faultsFor(topologyEntry.id), quickRejoin: this.quickRejoin.state };
    const config = buildProcessConfig({ ...this.#options, topology: this.#topology }, topologyEntry, state);
    broker.start(directory.writeBrokerConfig(topologyEntry.id, config), cause);
    this.serviceAddresses.inform(broker);
    const { untilMs, brokers } = this.#requestWatch;
    const forMs = untilMs - this.#options.runtime.clock.monotonicMs();
    if (forMs > 0) broker.send({ type: 'watch-requests', forMs, brokers });
  }

  /**
   * Waits until a new broker and the running brokers list each other. Stopped and paused brokers are skipped, because
   * they cannot respond.
   */
  #waitUntilVisible(newBrokerId: number, deadlineMs: number): Promise<void> {
    const { brokers } = this.#topology;
    const running = brokers.filter(({ id }) => id === newBrokerId || this.#broker(id).process?.state === 'running');
    return waitUntilBrokersListEachOther(this.#awake, { ...this.#topology, brokers: running }, deadlineMs);
  }

  /**
   * Throws during shutdown. A broker started at that point would never be stopped, and would keep using the directory
   * after its lock is released.
   */
  #requireNotStopping(): void {
    if (this.#stopping) throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped', 'start it first');
  }

  #broker(brokerId: number): SupervisedBroker {
    const broker = this.#brokers.get(brokerId);
    if (broker !== undefined) return broker;
    const ids = [...this.#brokers.keys()].join(', ');
    throw new ClusterError('UNKNOWN_BROKER', `there is no broker ${brokerId}`, `this cluster has ${ids}`);
  }

  #publish({ topologyEntry, metricsPort, status }: SupervisedBroker): void {
    this.#updateClusterState();
    const logDir = this.#options.directory.logDir(topologyEntry.id);
    this.view.setProcess({ ...nodeIdentity(this.#topology, topologyEntry), metricsPort, logDir }, status);
    this.#notifyChange();
  }

  /** Updates the cluster's state. After startup, the cluster is degraded whenever a broker is not running. */
  #updateClusterState(): void {
    if (!this.#wasReady || this.#stopping) return;
    const areAllRunning = [...this.#brokers.values()].every(({ process }) => process?.state === 'running');
    this.view.setFacts({ state: areAllRunning ? 'ready' : 'degraded' });
  }

  #notifyChange(): void {
    this.#options.onChange?.();
  }
}
