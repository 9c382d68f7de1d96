// A complete cluster in one process, for tests. It runs the real broker code on a simulated network, disk and clock.
// Tests talk to it through a simulated client that uses the Kafka protocol.

import type { JournalEvent } from '../../core/journal.ts';
import { NodeConnections } from '../../wire/net/node-connections.ts';
import { logIn, type SaslCredentials } from '../../wire/net/sasl/sasl-client.ts';
import { metadataApi, type MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { NetworkError, type Runtime } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { startBroker, type RunningBroker } from '../broker.ts';
import type { BrokerReport, ProducerObservation, ReplicaReport } from '../contract.ts';
import type { InjectedErrorRegistry } from '../error-faults/error-faults.ts';
import {
  SimulatedTransactionalCopier,
  type SimulatedTransactionalCopierOptions,
} from './simulated-transactional-copier.test-kit.ts';
import { SimulatedShareMember } from './simulated-share-member.test-kit.ts';
import { SimulatedAcksAllProducer } from './simulated-acks-all-producer.test-kit.ts';

const clientNodeId = 100;
const clientPort = (id: number): number => 19091 + id;
const controllerPort = (id: number): number => 19191 + id;
const metricsPort = (id: number): number => 19241 + id;

/** Short timeouts, similar to those of Highwater's `laptop` timing profile. */
const timeouts = {
  'broker.session.timeout.ms': '1000',
  'broker.heartbeat.interval.ms': '250',
  'controller.quorum.election.timeout.ms': '300',
  'controller.quorum.fetch.timeout.ms': '600',
  'controller.quorum.election.backoff.max.ms': '200',
  'controller.quorum.request.timeout.ms': '1000',
  'replica.lag.time.max.ms': '2000',
  'metadata.max.idle.interval.ms': '5000',
};

export class SimulatedCluster {
  readonly world: SimulatedWorld;
  readonly events: JournalEvent[] = [];
  /** The replica telemetry of all brokers, oldest first. */
  readonly replicaReports: ReplicaReport[] = [];
  readonly producerReports: ProducerObservation[] = [];
  /** The log lines of all brokers. */
  readonly logs: string[] = [];
  readonly #ids: readonly number[];
  /** Extra properties for every broker. */
  readonly #properties: Readonly<Record<string, string>>;
  readonly #brokers = new Map<number, RunningBroker>();
  readonly #client: NodeConnections;
  /**
   * The cluster id for brokers that start from now on. A test that changes it must also change `log.dirs`, because the
   * old directories store the old id.
   */
  clusterId = 'simulated-cluster-id-1';
  shortensWaits = true;
  /** Lets a test wrap each broker's runtime, for example to inject faults. */
  wrapRuntime: (runtime: Runtime) => Runtime = (runtime) => runtime;
  /** Lets a test give each broker an `InjectedErrorRegistry`, which makes requests fail with chosen error codes. */
  errorFaultsOf: (runtime: Runtime) => InjectedErrorRegistry | null = () => null;
  /** Called after every simulated event. Use it to check invariants. */
  afterEvent: () => void = () => undefined;

  /** Pass `credentials` if the client must authenticate with SASL. */
  constructor(
    seed: number,
    brokerCount = 3,
    properties: Readonly<Record<string, string>> = {},
    credentials: SaslCredentials | null = null,
  ) {
    this.#properties = properties;
    this.world = new SimulatedWorld({ seed, afterEvent: () => this.afterEvent() });
    this.#ids = Array.from({ length: brokerCount }, (_, index) => index + 1);
    const { clock, network, random } = this.world.runtimeFor(clientNodeId);
    const endpointOf = (id: number) => ({ host: `node-${id}`, port: clientPort(id) });
    this.#client = new NodeConnections({
      clock,
      network,
      random,
      clientId: 'client',
      endpointOf,
      negotiate: true,
      ...(credentials === null
        ? {}
        : { security: { tls: () => null, logIn: (line) => logIn(line, credentials, random) } }),
    });
  }

  get ids(): readonly number[] {
    return this.#ids;
  }

  startAll(): Promise<void> {
    return this.start(...this.#ids);
  }

  /**
   * Starts the brokers concurrently, because a broker cannot finish starting until the controller quorum has a
   * majority.
   */
  async start(...ids: readonly number[]): Promise<void> {
    await this.world.settle(Promise.all(ids.map((id) => this.#start(id))), 30_000);
  }

  /**
   * Starts a broker without advancing simulated time, so a test can call this from inside a running simulation.
   * `properties` apply to this broker only.
   */
  launch(id: number, properties: Readonly<Record<string, string>> = {}): Promise<void> {
    return this.#start(id, properties);
  }

  async #start(id: number, overrides: Readonly<Record<string, string>> = {}): Promise<void> {
    const runtime = this.wrapRuntime(this.world.runtimeFor(id));
    const voters = this.#ids.map((each) => `${each}@node-${each}:${controllerPort(each)}`).join(',');
    const properties = {
      ...timeouts,
      'process.roles': 'broker,controller',
      'node.id': String(id),
      'controller.quorum.voters': voters,
      listeners: `PLAINTEXT://node-${id}:${clientPort(id)},CONTROLLER://node-${id}:${controllerPort(id)}`,
      'advertised.listeners': `PLAINTEXT://node-${id}:${clientPort(id)}`,
      'controller.listener.names': 'CONTROLLER',
      'inter.broker.listener.name': 'PLAINTEXT',
      'log.dirs': '/data',
      'default.replication.factor': '3',
      'min.insync.replicas': '2',
      ...this.#properties,
      ...overrides,
    };
    const channel = {
      send: (report: BrokerReport) => {
        if (report.type === 'telemetry') {
          this.events.push(...report.events);
          this.replicaReports.push(...report.replicas);
          this.producerReports.push(...(report.producers ?? []));
        }
        if (report.type === 'failed') throw new Error(`broker ${id}: ${report.message}`);
      },
      onCommand: () => undefined,
    };
    const config = {
      properties,
      clusterId: this.clusterId,
      logFile: null,
      telemetryIntervalMs: 100,
      shortensWaits: this.shortensWaits,
      metricsPort: metricsPort(id),
    };
    const log = (text: string): void => void this.logs.push(text);
    this.#brokers.set(id, await startBroker(config, runtime, channel, log, this.errorFaultsOf(runtime)));
  }

  /** Shuts a broker down cleanly. */
  async stop(id: number): Promise<void> {
    const broker = this.#brokers.get(id);
    if (broker === undefined) throw new Error(`broker ${id} is not running`);
    await this.world.settle(broker.shutdown(), 30_000);
    this.world.kill(id);
  }

  writer(topic: string, partitions: number): SimulatedAcksAllProducer {
    return new SimulatedAcksAllProducer(
      this.#client,
      this.world.runtimeFor(clientNodeId).clock,
      this.#ids,
      topic,
      partitions,
    );
  }

  copier(options: SimulatedTransactionalCopierOptions): SimulatedTransactionalCopier {
    const { clock, random } = this.world.runtimeFor(clientNodeId);
    return new SimulatedTransactionalCopier(this.#client, clock, random, this.#ids, options);
  }

  shareMember(options: ConstructorParameters<typeof SimulatedShareMember>[3]): SimulatedShareMember {
    return new SimulatedShareMember(this.#client, this.world.runtimeFor(clientNodeId), this.#ids, options);
  }

  send<Q, P>(id: number, api: Api<Q, P>, request: Encodable<Q>, timeoutMs = 10_000): Promise<P> {
    return this.world.settle(this.#client.send(id, api, request, { timeoutMs }), timeoutMs + 1000);
  }

  sendVersion<Q, P>(id: number, api: Api<Q, P>, version: number, request: Encodable<Q>): Promise<P> {
    return this.world.settle(this.#client.send(id, api, request, { timeoutMs: 10_000, version }), 11_000);
  }

  /** Sends a request without advancing the simulation, so that several clients can run concurrently. */
  request<Q, P>(id: number, api: Api<Q, P>, request: Encodable<Q>, timeoutMs = 60_000): Promise<P> {
    return this.#client.send(id, api, request, { timeoutMs });
  }

  /** Scrapes a broker's `/metrics` and returns the raw HTTP response. */
  scrape(id: number): Promise<string> {
    return this.world.settle(this.#scrape(id), 5000);
  }

  async #scrape(id: number): Promise<string> {
    const { network } = this.world.runtimeFor(clientNodeId);
    const connection = await network.connect({ host: `node-${id}`, port: metricsPort(id), timeoutMs: 1000 });
    const chunks: Buffer[] = [];
    const closed = new Promise<void>((resolve) => {
      const onData = (chunk: Buffer): void => void chunks.push(Buffer.from(chunk));
      connection.handle({ onData, onClose: () => resolve(), onDrain: () => undefined });
    });
    connection.write([Buffer.from(`GET /metrics HTTP/1.1\r\nHost: localhost:${metricsPort(id)}\r\n\r\n`)]);
    await closed;
    return Buffer.concat(chunks).toString();
  }

  /** Sends a request and, like a real client, retries after network errors. */
  async sendWithRetry<Q, P>(id: number, api: Api<Q, P>, request: Encodable<Q>, timeoutMs = 10_000): Promise<P> {
    const deadlineMs = this.world.nowMs + timeoutMs;
    for (;;) {
      try {
        return await this.send(id, api, request, timeoutMs);
      } catch (error) {
        if (!(error instanceof NetworkError) || this.world.nowMs >= deadlineMs) throw error;
        await this.world.runFor(50);
      }
    }
  }

  async metadata(id: number, topic: string): Promise<MetadataResponse['topics'][number]> {
    const response = await this.sendWithRetry(id, metadataApi, {
      topics: [{ name: topic }],
      allowAutoTopicCreation: false,
    });
    const [found] = response.topics;
    if (found === undefined) throw new Error(`the Metadata response does not include ${topic}`);
    return found;
  }

  /**
   * Polls a broker's metadata until the topic's partitions satisfy `isExpected`. Returns the partitions and the elapsed
   * time.
   */
  async waitForPartitions(
    id: number,
    topic: string,
    isExpected: (partitions: MetadataResponse['topics'][number]['partitions']) => boolean,
    timeoutMs = 20_000,
  ) {
    const startMs = this.world.nowMs;
    for (;;) {
      const { partitions } = await this.metadata(id, topic);
      if (partitions.length > 0 && isExpected(partitions)) return { tookMs: this.world.nowMs - startMs, partitions };
      if (this.world.nowMs - startMs > timeoutMs)
        throw new Error(`seed ${this.world.seed}: ${JSON.stringify(partitions)}`);
      await this.world.runFor(20);
    }
  }

  get controllerId(): number {
    const active = this.events.filter((event) => event.entry.kind === 'controller.active').at(-1);
    if (active === undefined) throw new Error('no controller was ever active');
    return Number(active.source.replace('broker-', ''));
  }
}
