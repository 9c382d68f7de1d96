// Runs the brokers of a cluster: has them come, serve and go together, gives them faults, and collects their telemetry in
// the view. It learns about brokers only through broker/contract.ts and the Kafka protocol, like any client.

import { errorMessage } from '../../core/error-message.ts';
import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import type { MessageTree } from '../../contract/request-views.ts';
import type { BrokerProcessConfig, BrokerReport } from '../../broker/contract.ts';
import type { ActiveFault, Fault, PowerLoss } from '../../core/faults.ts';
import type { EventId, JournalEntry, JournalEvent } from '../../core/journal.ts';
import { FaultControl } from '../faults/fault-control.ts';
import type { Processes } from '../../runtime/processes.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ProcessState } from './broker-process.ts';
import type { ClusterControl } from './cluster-control.ts';
import type { ClusterDirectory } from './cluster-directory.ts';
import { ClusterError } from '../cluster-error.ts';
import { ClusterViewState, idleWorkload } from '../view/cluster-view.ts';
import { brokersSeeEachOther } from './readiness.ts';
import { SupervisedBroker, type ForwardedReport } from './supervised-broker.ts';
import { securedView } from './secured-view.ts';
import type { FreePorts } from './free-ports.ts';
import { assignAddedBrokerPorts } from './places.ts';
import {
  brokerProperties,
  clientBootstrapOf,
  neighboursOf,
  schemaRegistryUrlOf,
  securedSchemaRegistryUrlOf,
  votersOf,
  type TopologyBroker,
  type Topology,
} from './topology.ts';

export type SupervisorOptions = {
  readonly runtime: Runtime;
  readonly processes: Processes;
  readonly directory: ClusterDirectory;
  readonly topology: Topology;
  /** Closed when all brokers were stopped. */
  readonly freePorts: FreePorts;
  /** Of the certificates that were made; null: of others, or none. */
  readonly certificateEndsMs: number | null;
  readonly ephemeral: boolean;
  /** For ports that only this account may reach. */
  readonly socketDirectory: string;
  /** Path of the bundled broker process. */
  readonly brokerScript: string;
  /** How long brokers may take until they serve. Default 60 s. */
  readonly startTimeoutMs?: number;
  /** Told after each change of the view; coalesce before sending anything. */
  readonly onChange?: () => void;
  /** Told of a broker that ended by itself. */
  readonly onBrokerEnd?: (end: BrokerEnd) => void;
};

export type BrokerEnd = { readonly brokerId: number; readonly message: string; readonly advice: string };

/** Who hears what brokers report of their clients' requests. */
export type RequestListener = {
  report(brokerId: number, report: Extract<BrokerReport, { type: 'requests' }>): void;
  brokerGone(brokerId: number): void;
};

const telemetryIntervalMs = 100;
const defaultStartTimeoutMs = 60_000;

export class Supervisor implements ClusterControl {
  readonly view: ClusterViewState;
  readonly #options: SupervisorOptions;
  readonly #brokers: Map<number, SupervisedBroker>;
  readonly #faults: FaultControl;
  requestListener: RequestListener | null = null;
  #topology: Topology;
  #sequence = 0;
  #stopping = false;
  #wasReady = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#topology = options.topology;
    this.#brokers = new Map(options.topology.brokers.map((place) => [place.id, this.#supervised(place)]));
    this.view = new ClusterViewState({
      clusterId: options.topology.clusterId,
      bootstrap: clientBootstrapOf(options.topology),
      secured: securedView(options.topology, options.directory.tls, options.certificateEndsMs),
      schemaRegistryUrl: schemaRegistryUrlOf(options.topology),
      securedSchemaRegistryUrl: securedSchemaRegistryUrlOf(options.topology),
      dataDir: options.directory.path,
      profile: options.topology.profile,
      external: null,
      ephemeral: options.ephemeral,
      state: 'starting',
      readyMs: null,
      problem: null,
      workload: idleWorkload,
      faults: [],
    });
    this.#faults = new FaultControl({
      clock: options.runtime.clock,
      brokerIds: () => [...this.#brokers.keys()],
      send: (brokerId, command) => this.#brokers.get(brokerId)?.send(command) === true,
      record: (entry, cause) => this.record(entry, cause),
      onChange: (faults) => {
        this.view.setFacts({ faults });
        this.#changed();
      },
      topicNames: () => this.topicNames(),
    });
    for (const broker of this.#brokers.values()) this.#publish(broker);
  }

  get #startTimeoutMs(): number {
    return this.#options.startTimeoutMs ?? defaultStartTimeoutMs;
  }

  /** Changes when brokers come and go. */
  get topology(): Topology {
    return this.#topology;
  }

  /** Starts all brokers; resolves when each is unfenced and sees all others. Throws ClusterError when one can't start. */
  async startAll(): Promise<{ readyMs: number }> {
    const { clock } = this.#options.runtime;
    const begunMs = clock.monotonicMs();
    for (const broker of this.#brokers.values()) this.#start(broker, null);
    try {
      const deadlineMs = begunMs + this.#startTimeoutMs;
      await Promise.all([...this.#brokers.values()].map((broker) => broker.serving(deadlineMs)));
      await this.#allVisible(deadlineMs);
    } catch (error) {
      this.view.setFacts({ state: 'failed', problem: errorMessage(error) });
      this.#changed();
      throw error;
    }
    const readyMs = Math.round(clock.monotonicMs() - begunMs);
    this.#wasReady = true;
    this.view.setFacts({ state: 'ready', readyMs });
    this.record({ kind: 'cluster.ready', readyMs });
    return { readyMs };
  }

  /** Controlled shutdown of all brokers, the active controller's last; kills what does not end in time. */
  async stopAll(): Promise<void> {
    this.#stopping = true;
    this.view.setFacts({ state: 'stopping' });
    this.#changed();
    await this.#faults.releaseMessages();
    await Promise.all(
      [...this.#brokers.values()].map(async (broker) => {
        if (!broker.isAlive) return;
        await broker.stop(null, { isDataKept: !this.#options.ephemeral });
        this.#hurryTheRest();
      }),
    );
    await this.#options.freePorts.close();
  }

  /** Without the majority of the voters the others would wait for a controller in vain. */
  #hurryTheRest(): void {
    const voters = votersOf(this.#topology).map(({ id }) => this.#brokers.get(id));
    if (voters.filter((voter) => voter?.isAlive === true).length * 2 > voters.length) return;
    for (const broker of this.#brokers.values()) broker.quorumGone();
  }

  /**
   * A further broker joins, without a vote in the metadata quorum and without replicas. Resolves when its process is there;
   * `serving` does when clients find it, or throws ClusterError.
   */
  async addBroker(rack: string | null): Promise<{ readonly brokerId: number; readonly serving: Promise<void> }> {
    const { runtime, freePorts } = this.#options;
    const place = await assignAddedBrokerPorts({ network: runtime.network, free: freePorts }, this.#topology, rack);
    this.#requireNotStopping();
    const broker = this.#supervised(place);
    this.#brokers.set(place.id, broker);
    this.#changeTopology([...this.#topology.brokers, place]);
    const deadlineMs = runtime.clock.monotonicMs() + this.#startTimeoutMs;
    this.#start(broker, 'broker.add');
    const serving = broker.serving(deadlineMs).then(() => this.#allVisible(deadlineMs));
    return { brokerId: place.id, serving };
  }

  /** Throws ClusterError for a broker that is not there or that the metadata quorum counts on. */
  requireRemovable(brokerId: number): void {
    if (this.#broker(brokerId).place.isObserver !== true) throw votesError(brokerId);
  }

  isAlive(brokerId: number): boolean {
    return this.#broker(brokerId).isAlive;
  }

  /** Ends a broker for good, and its files with it: whoever calls has taken its replicas away. Throws ClusterError. */
  async dropBroker(brokerId: number): Promise<void> {
    this.requireRemovable(brokerId);
    if (this.#broker(brokerId).isAlive) await this.stop(brokerId);
    const concerned = this.#faults.all.filter(
      ({ fault }) => fault.brokerId === brokerId || ('peer' in fault && fault.peer === brokerId),
    );
    await this.#faults.replace(
      concerned.map(({ id }) => id),
      [],
    );
    this.#brokers.delete(brokerId);
    this.#changeTopology(this.#topology.brokers.filter(({ id }) => id !== brokerId));
    this.view.removeBroker(brokerId);
    this.#options.directory.removeBroker(brokerId);
    this.#assess();
    this.#changed();
  }

  #changeTopology(brokers: readonly TopologyBroker[]): void {
    this.#topology = { ...this.#topology, brokers };
    this.#options.directory.writeTopology(this.#topology);
    this.view.setFacts({ bootstrap: clientBootstrapOf(this.#topology) });
    for (const broker of this.#brokers.values()) {
      broker.send({ type: 'neighbours', neighbours: neighboursOf(this.#topology, broker.place.id) });
    }
    void this.#faults.brokersChanged();
  }

  async start(brokerId: number): Promise<void> {
    const broker = this.#broker(brokerId);
    this.#requireNotStopping();
    if (broker.isAlive) {
      throw new ClusterError('BROKER_RUNNING', `broker ${brokerId} is already running with pid ${broker.process?.pid}`);
    }
    this.#start(broker, 'broker.start');
    await broker.serving(this.#options.runtime.clock.monotonicMs() + this.#startTimeoutMs);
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

  async powerLoss(brokerId: number, how: PowerLoss = { torn: false }): Promise<void> {
    await this.#broker(brokerId).losePower(how);
  }

  addFault(fault: Fault): Promise<ActiveFault> {
    return this.#faults.add(fault);
  }

  clearFault(faultId: string): Promise<void> {
    return this.#faults.clear(faultId);
  }

  /** Ends some faults and begins others in one step. */
  replaceFaults(faultIds: readonly string[], faults: readonly Fault[]): Promise<void> {
    return this.#faults.replace(faultIds, faults);
  }

  clearFaults(): Promise<number> {
    return this.#faults.clearAll();
  }

  listFaults(): readonly ActiveFault[] {
    return this.#faults.all;
  }

  dropMessage(faultId: string): Promise<void> {
    return this.#faults.drop(faultId);
  }

  /** The message that a fault holds, field by field; null: it may hold secrets. */
  heldMessage(faultId: string): MessageTree | null {
    return this.#faults.message(faultId);
  }

  /** By topic id. */
  topicNames(): ReadonlyMap<string, string> {
    const own = this.view.view().topics.map(({ topicId, topic }): [string, string] => [topicId, topic]);
    // The quorum's log is no topic of the cluster, and its followers fetch it like one.
    return new Map([[metadataTopicId, metadataTopicName], ...own]);
  }

  /** Has the brokers that run report what they are asked, for so long from now; 0: no longer. */
  watchRequests(forMs: number, brokers: boolean): void {
    for (const broker of this.#brokers.values()) broker.send({ type: 'watch-requests', forMs, brokers });
  }

  /** Has every running broker apply retention to this topic now. */
  checkRetention(topic: string): void {
    for (const broker of this.#brokers.values()) broker.send({ type: 'check-retention', topic });
  }

  /** Those that were started, with the processes they have or had last. */
  brokers(): { id: number; pid: number; state: ProcessState }[] {
    return [...this.#brokers.values()].flatMap(({ place, process }) =>
      process === null ? [] : [{ id: place.id, pid: process.pid, state: process.state }],
    );
  }

  /** Adds an event of the supervisor (or of the workload it hosts) to the journal. */
  record(entry: JournalEntry, cause: EventId | string | null = null): EventId {
    const { clock } = this.#options.runtime;
    const sequence = ++this.#sequence;
    const source = entry.kind.startsWith('client.') ? 'workload' : 'supervisor';
    const event: JournalEvent = {
      id: `${source}:${sequence}`,
      source,
      sequence,
      wallMs: clock.wallMs(),
      monotonicMs: clock.monotonicMs(),
      cause,
      entry,
    };
    this.view.addEvents([event]);
    this.#changed();
    return event.id;
  }

  #supervised(place: TopologyBroker): SupervisedBroker {
    const { runtime, processes, brokerScript, onBrokerEnd } = this.#options;
    const brokerId = place.id;
    const broker = new SupervisedBroker({
      place,
      clock: runtime.clock,
      processes,
      script: brokerScript,
      logFile: this.#logFile(place),
      startTimeoutMs: this.#startTimeoutMs,
      supervisor: {
        note: (entry, cause) => {
          this.record(entry, cause);
          this.#publish(broker);
        },
        changed: () => this.#publish(broker),
        report: (report) => this.#onReport(brokerId, report),
        gone: () => {
          this.#faults.gone(brokerId);
          this.requestListener?.brokerGone(brokerId);
        },
        failed: (failure) => {
          // Before, the start itself fails with the same words.
          if (this.#wasReady) onBrokerEnd?.({ brokerId, ...failure });
        },
        isStopping: () => this.#stopping,
      },
    });
    return broker;
  }

  #logFile({ id }: TopologyBroker): string {
    return this.#options.directory.file(`logs/broker-${id}.log`);
  }

  #start(broker: SupervisedBroker, cause: string | null): void {
    const { directory, socketDirectory } = this.#options;
    const topology = this.#topology;
    const { place } = broker;
    const config: BrokerProcessConfig = {
      properties: brokerProperties(topology, place, directory.logDirs(place.id, topology.logDirs ?? 1), directory.tls),
      clusterId: topology.clusterId,
      logFile: this.#logFile(place),
      lockFile: directory.file(`node-${place.id}.lock`),
      telemetryIntervalMs,
      ...(place.metricsPort === undefined ? {} : { metricsPort: place.metricsPort }),
      ...(topology.secured?.isOnlyWay === true
        ? { privateSockets: { directory: socketDirectory, ports: [place.port, place.controllerPort] } }
        : {}),
      neighbours: neighboursOf(topology, place.id),
      faults: this.#faults.of(place.id),
    };
    broker.start(directory.writeBrokerConfig(place.id, config), cause);
  }

  #onReport(brokerId: number, report: ForwardedReport): void {
    switch (report.type) {
      case 'faultsApplied':
        return this.#faults.confirmed(brokerId, report.number);
      case 'message-held':
        return this.#faults.held(report);
      case 'message-given-up':
        return this.#faults.givenUp(report.faultId);
      case 'requests':
        return this.requestListener?.report(brokerId, report);
      case 'telemetry':
        this.view.applyTelemetry(brokerId, report, this.#options.runtime.clock.wallMs());
        return this.#changed();
    }
  }

  #allVisible(deadlineMs: number): Promise<void> {
    return brokersSeeEachOther(this.#options.runtime, this.#topology, deadlineMs);
  }

  /** A broker that starts now would outlive the cluster: nobody stops it any more, and its directory is given back. */
  #requireNotStopping(): void {
    if (this.#stopping) throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped', 'start it first');
  }

  #broker(brokerId: number): SupervisedBroker {
    const broker = this.#brokers.get(brokerId);
    if (broker !== undefined) return broker;
    const ids = [...this.#brokers.keys()].join(', ');
    throw new ClusterError('UNKNOWN_BROKER', `there is no broker ${brokerId}`, `this cluster has ${ids}`);
  }

  #publish({ place, metricsPort, status }: SupervisedBroker): void {
    this.#assess();
    const { id, port, controllerPort, rack, isObserver: isAdded = false } = place;
    const { host } = this.#topology;
    const logDir = this.#options.directory.logDir(id);
    this.view.setProcess({ id, host, port, controllerPort, metricsPort, rack, isAdded, logDir }, status);
    this.#changed();
  }

  /** Once it was ready, a cluster with a broker that does not run is degraded. */
  #assess(): void {
    if (!this.#wasReady || this.#stopping) return;
    const allRun = [...this.#brokers.values()].every(({ process }) => process?.state === 'running');
    this.view.setFacts({ state: allRun ? 'ready' : 'degraded' });
  }

  #changed(): void {
    this.#options.onChange?.();
  }
}

function votesError(brokerId: number): ClusterError {
  return new ClusterError(
    'BROKER_VOTES',
    `broker ${brokerId} is a quorum voter and cannot be removed`,
    'only brokers that were added later can be removed; for a smaller cluster, create a new one',
  );
}
