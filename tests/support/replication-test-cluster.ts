// Runs the replication layer of several brokers in the simulator. Logs, connections and handlers are the production
// code, and a scripted controller replaces the metadata quorum.

import { toBrokerId, toTopicId, type BrokerId, type TopicId } from '../../main/core/ids.ts';
import type { Journal, JournalEntry } from '../../main/core/journal.ts';
import { createDeleteRecordsHandler } from '../../main/broker/handlers/delete-records.ts';
import { createDescribeLogDirsHandler } from '../../main/broker/handlers/describe-log-dirs.ts';
import { createDescribeProducersHandler } from '../../main/broker/handlers/describe-producers.ts';
import { createFetchHandler } from '../../main/broker/handlers/fetch.ts';
import { createListOffsetsHandler } from '../../main/broker/handlers/list-offsets.ts';
import { createOffsetForLeaderEpochHandler } from '../../main/broker/handlers/offset-for-leader-epoch.ts';
import { createProduceHandler } from '../../main/broker/handlers/produce.ts';
import { TransactionVerifier } from '../../main/broker/transaction-verifier.ts';
import { defaultLogConfig, type LogConfig } from '../../main/broker/log/log-config.ts';
import { LogDirectories } from '../../main/broker/log/log-directories.ts';
import { formatLogDirectory, LogDirectory } from '../../main/broker/log/log-directory.ts';
import { NodeConnections } from '../../main/wire/net/node-connections.ts';
import { defineRoute } from '../../main/wire/net/route.ts';
import { RpcServer } from '../../main/wire/net/server.ts';
import { deleteRecordsApi } from '../../main/wire/protocol/messages/delete-records.ts';
import { describeLogDirsApi } from '../../main/wire/protocol/messages/describe-log-dirs.ts';
import { describeProducersApi } from '../../main/wire/protocol/messages/describe-producers.ts';
import { fetchApi } from '../../main/wire/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../main/wire/protocol/messages/list-offsets.ts';
import { offsetForLeaderEpochApi } from '../../main/wire/protocol/messages/offset-for-leader-epoch.ts';
import { produceApi } from '../../main/wire/protocol/messages/produce.ts';
import type { Api, Encodable } from '../../main/wire/protocol/schema.ts';
import { buildBatch } from '../../main/wire/records/batch-builder.ts';
import { readBatchRecords } from '../../main/wire/records/record.ts';
import { iterateBatches } from '../../main/wire/records/record-batch.ts';
import type { ReplicationConfig } from '../../main/broker/replication/contract.ts';
import { NetworkLeaderConnections } from '../../main/broker/replication/node-leader-connections.ts';
import type { Partition } from '../../main/broker/replication/partition.ts';
import { ReplicaManager } from '../../main/broker/replication/replica-manager.ts';
import { NetworkError } from '../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';
import { NodeMetadataView, ScriptedController } from './scripted-controller.ts';

export const testTopic = 'orders';
export const testTopicId: TopicId = toTopicId('b3JkZXJzLW9yZGVycy1vcg');

export const testReplicationConfig: ReplicationConfig = {
  replicaLagTimeMaxMs: 1000,
  replicaFetchMaxBytes: 1024 * 1024,
  replicaFetchResponseMaxBytes: 10 * 1024 * 1024,
  replicaFetchMinBytes: 1,
  replicaFetchWaitMaxMs: 500,
  replicaFetchBackoffMs: 1000,
  retriesFetchesEarly: true,
  fetchMaxBytes: 55 * 1024 * 1024,
  fetchSessionSlotsMax: 1000,
  isRackAwareReads: false,
};

const clientNodeId = 900;

export class ReplicaNode {
  readonly id: BrokerId;
  readonly view = new NodeMetadataView();
  readonly journal: JournalEntry[] = [];
  readonly directory: LogDirectory;
  readonly replicas: ReplicaManager;
  brokerEpoch = -1;
  /** Whether this node and the controller can reach each other. */
  canReachController = true;
  private readonly world: SimulatedWorld;

  constructor(cluster: ReplicationTestCluster, id: BrokerId) {
    const { world, controller } = cluster;
    this.id = id;
    this.world = world;
    this.view.config = cluster.logConfig;
    const runtime = world.runtimeFor(id);
    const { clock, network, random, disk } = runtime;
    const path = '/data';
    const identity = { clusterId: 'test-cluster-test-clus', nodeId: id, directoryId: `dir-of-node-${id}-dir-of-n` };
    if (!disk.exists(path)) formatLogDirectory({ disk, clock, path, ...identity });
    this.directory = LogDirectory.open({
      disk,
      clock,
      random,
      path,
      nodeId: id,
      clusterId: identity.clusterId,
      configFor: () => cluster.logConfig,
      preallocateIndexes: false,
    });
    const connections = (purpose: string): NodeConnections =>
      new NodeConnections({
        clock,
        network,
        random,
        clientId: `broker-${id}-${purpose}`,
        connectTimeoutMs: 1000,
        endpointOf: (nodeId) => ({ host: '127.0.0.1', port: portOf(nodeId) }),
        reconnectBackoffMs: 20,
        reconnectBackoffMsMax: 200,
      });
    const journal: Journal = { record: (entry) => `broker-${id}:${this.journal.push(entry)}` };
    this.replicas = new ReplicaManager({
      runtime,
      nodeId: id,
      logs: new LogDirectories([this.directory]),
      assignments: { assign: (_topicId, _partition, _directoryId, onAccepted) => onAccepted() },
      config: cluster.config,
      metadata: this.view,
      alterPartitions: { alterPartition: (request) => controller.alterPartition(id, request) },
      connections: new NetworkLeaderConnections(connections('fetcher'), connections('offsets'), 5000),
      journal,
      brokerEpoch: () => this.brokerEpoch,
      onStorageError: (topic, partition, error) => {
        throw new Error(`${topic}-${partition} failed on disk`, { cause: error });
      },
    });
    const counters = { produceRequests: 0, failedProduceRequests: 0, fetchRequests: 0 };
    const { replicas } = this;
    // Transaction verification always fails, because this cluster has no transaction coordinator.
    const transactionVerification = new TransactionVerifier({
      clock,
      coordinatorOf: () => null,
      retryBackoffMs: 20,
      retryMsMax: 100,
      send: () => Promise.reject(new NetworkError('unreachable', 'there is no transaction coordinator')),
    });
    const server = new RpcServer({
      clock,
      network,
      host: '127.0.0.1',
      port: portOf(id),
      listener: 'client',
      onProblem: ({ error }) => cluster.problems.push(error),
      routes: [
        defineRoute(
          produceApi,
          { isPipelined: true },
          createProduceHandler({ clock, replicas, transactionVerification, counters }),
        ),
        defineRoute(fetchApi, { isPipelined: true }, createFetchHandler({ replicas, counters, access: null })),
        defineRoute(listOffsetsApi, {}, createListOffsetsHandler({ replicas })),
        defineRoute(offsetForLeaderEpochApi, {}, createOffsetForLeaderEpochHandler({ replicas })),
        defineRoute(deleteRecordsApi, {}, createDeleteRecordsHandler({ replicas, clock: runtime.clock })),
        defineRoute(describeLogDirsApi, {}, createDescribeLogDirsHandler({ replicas })),
        defineRoute(describeProducersApi, {}, createDescribeProducersHandler({ replicas, hasTopic: () => true })),
      ],
    });
    void server.listen();
    this.brokerEpoch = controller.register(this, { host: '127.0.0.1', port: portOf(id), rack: `rack-${id}` });
  }

  isAlive(): boolean {
    return this.canReachController && this.world.isAlive(this.id);
  }

  applyChanges(changes: Parameters<ReplicaManager['applyChanges']>[0]): void {
    this.replicas.applyChanges(changes);
  }

  brokersChanged(): void {
    this.replicas.onBrokersChanged();
  }

  partition(index = 0): Partition {
    const found = this.replicas.findByName(testTopic, index);
    if (typeof found === 'number') throw new Error(`${testTopic}-${index} is not on node ${this.id}: error ${found}`);
    return found;
  }
}

export class ReplicationTestCluster {
  readonly world: SimulatedWorld;
  readonly controller: ScriptedController;
  readonly config: ReplicationConfig;
  readonly logConfig: LogConfig;
  readonly problems: unknown[] = [];
  readonly nodes = new Map<number, ReplicaNode>();
  /**
   * Fetch requests use the `consumer` connections and all other requests use `client`, so that a long poll cannot delay
   * a Produce response.
   */
  private readonly client: NodeConnections;
  private readonly consumer: NodeConnections;

  constructor(options: {
    readonly seed: number;
    readonly nodeCount?: number;
    readonly config?: Partial<ReplicationConfig>;
    readonly logConfig?: Partial<LogConfig>;
    readonly afterEvent?: () => void;
  }) {
    this.world = new SimulatedWorld({
      seed: options.seed,
      ...(options.afterEvent === undefined ? {} : { afterEvent: options.afterEvent }),
    });
    this.config = { ...testReplicationConfig, ...options.config };
    this.logConfig = { ...defaultLogConfig, minInsyncReplicas: 2, ...options.logConfig };
    this.controller = new ScriptedController(this.world, this.logConfig);
    for (let id = 1; id <= (options.nodeCount ?? 3); id++) this.start(id);
    const { clock, network, random } = this.world.runtimeFor(clientNodeId);
    const connections = (): NodeConnections =>
      new NodeConnections({
        clock,
        network,
        random,
        clientId: 'test-client',
        endpointOf: (nodeId) => ({ host: '127.0.0.1', port: portOf(nodeId) }),
        reconnectBackoffMs: 10,
        reconnectBackoffMsMax: 20,
      });
    this.client = connections();
    this.consumer = connections();
  }

  start(id: number): ReplicaNode {
    const node = new ReplicaNode(this, toBrokerId(id));
    this.nodes.set(id, node);
    return node;
  }

  node(id: number): ReplicaNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  async createTopic(partitionCount = 1, replicas: readonly number[] = [...this.nodes.keys()]): Promise<void> {
    this.controller.createTopic(testTopic, testTopicId, partitionCount, replicas);
    await this.world.runFor(100);
  }

  get key(): string {
    return `${testTopicId}:0`;
  }

  /** Sends a request as a client and resolves with the response. Rejects if the connection breaks. */
  send<Q, P>(nodeId: number, api: Api<Q, P>, request: Encodable<Q>, version?: number): Promise<P> {
    const connections = api.key === fetchApi.key ? this.consumer : this.client;
    return connections.send(nodeId, api, request, version === undefined ? {} : { version });
  }

  /** Produces the values as one batch and resolves with the partition's response. */
  async produce(
    nodeId: number,
    values: readonly string[],
    options: { acks?: number; timeoutMs?: number; index?: number } = {},
  ): Promise<ProducePartitionResult> {
    const { acks = -1, timeoutMs = 30_000, index = 0 } = options;
    const response = await this.send(nodeId, produceApi, {
      acks,
      timeoutMs,
      topicData: [{ topicId: testTopicId, partitionData: [{ index, records: buildTestBatch(values) }] }],
    });
    const row = response.responses[0]?.partitionResponses[0];
    if (row === undefined) throw new Error('the answer names no partition');
    return row;
  }

  /** Returns all record values in a node's log, in order. */
  values(nodeId: number, index = 0): string[] {
    return readLogValues(this.node(nodeId).partition(index));
  }
}

export type ProducePartitionResult = {
  readonly errorCode: number;
  readonly baseOffset: number;
  readonly errorMessage: string | null;
};

function portOf(nodeId: number): number {
  return 9000 + nodeId;
}

export function buildTestBatch(
  values: readonly string[],
  producer: { producerId?: number; producerEpoch?: number; baseSequence?: number } = {},
): Buffer {
  return buildBatch(
    producer,
    values.map((value) => ({ key: null, value: Buffer.from(value), timestamp: 1_700_000_000_000 })),
  );
}

export function readLogValues({ log }: Partition): string[] {
  const values: string[] = [];
  let offset: number = log.logStartOffset;
  while (offset < log.logEndOffset) {
    const read = log.read(offset, 1024 * 1024, 'log-end', true);
    for (const bytes of read.records) {
      for (const batch of iterateBatches(bytes)) {
        for (const record of readBatchRecords(batch)) values.push(record.value?.toString() ?? '');
        offset = batch.nextOffset;
      }
    }
  }
  return values;
}
