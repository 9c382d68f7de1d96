// Inspects a cluster over the Kafka protocol, as a client would: live brokers, leaders, ISRs and high watermarks.

import { RpcClient, type RequestBody } from '../../../main/wire/net/rpc-client.ts';
import { errorName } from '../../../main/wire/protocol/errors.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { deleteTopicsApi } from '../../../main/wire/protocol/messages/delete-topics.ts';
import { describeQuorumApi } from '../../../main/wire/protocol/messages/describe-quorum.ts';
import { listOffsetsApi } from '../../../main/wire/protocol/messages/list-offsets.ts';
import { metadataApi, type MetadataResponse } from '../../../main/wire/protocol/messages/metadata.ts';
import type { Api } from '../../../main/wire/protocol/schema.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { pollUntil, type NodeAddress } from './clusters/cluster.ts';

export type ObservedTopicMetadata = {
  readonly topicId: string;
  readonly partitions: MetadataResponse['topics'][number]['partitions'];
};

const probeTimeoutMs = 1000;
/** The request timeout is long, because creating a topic on a busy machine takes seconds. */
const requestTimeoutMs = 30_000;
const latest = -1;

const { clock, network } = nodeRuntime();

export async function connectClient(node: { host: string; port: number }, timeoutMs = 30_000): Promise<RpcClient> {
  return RpcClient.connect({
    clock,
    network,
    host: node.host,
    port: node.port,
    clientId: 'benchmark',
    negotiate: true,
    connectTimeoutMs: Math.min(timeoutMs, 5000),
    requestTimeoutMs: timeoutMs,
  });
}

export class ClusterObserver {
  readonly #nodes: readonly NodeAddress[];
  readonly #connections = new Map<number, RpcClient>();

  constructor(nodes: readonly NodeAddress[]) {
    this.#nodes = nodes;
  }

  /** Returns whether the node responds and lists `count` brokers. Never throws. */
  static async listsAllBrokers(node: NodeAddress, count: number): Promise<boolean> {
    const observer = new ClusterObserver([node]);
    try {
      return (await observer.metadata(null, node.id)).brokers.length === count;
    } catch {
      return false;
    } finally {
      observer.close();
    }
  }

  close(): void {
    for (const connection of this.#connections.values()) connection.close();
    this.#connections.clear();
  }

  /** Requests metadata from node `from`, or by default from the first reachable node. */
  async metadata(topic: string | null, from?: number): Promise<MetadataResponse> {
    const topics = topic === null ? [] : [{ name: topic }];
    return this.#request(from, (connection) => connection.send(metadataApi, { topics, allowAutoTopicCreation: false }));
  }

  /**
   * Returns the topic's id and partitions. Returns null if the metadata reports an error for the topic, or if any
   * partition has no leader or has an error other than REPLICA_NOT_AVAILABLE.
   */
  async topic(name: string, from?: number): Promise<ObservedTopicMetadata | null> {
    const view = (await this.metadata(name, from)).topics[0];
    if (view === undefined || view.errorCode !== 0) return null;
    if (view.partitions.some(({ leaderId, errorCode }) => leaderId < 0 || (errorCode !== 0 && errorCode !== 9))) {
      return null;
    }
    return { topicId: view.topicId, partitions: view.partitions };
  }

  /** Creates a topic and resolves once all brokers report every replica in sync and every leader serves requests. */
  async createTopic(
    name: string,
    partitions: number,
    configs: Readonly<Record<string, string>> = {},
  ): Promise<ObservedTopicMetadata> {
    await this.sendCreateTopic(name, partitions, configs);
    const view = await this.untilInSync(name);
    // Wait until every leader answers an offset request. Kafka's metadata can name a leader shortly before that broker
    // has taken over the partition.
    await pollUntil(`leaders of ${name} that serve`, 30_000, () => this.endOffsets(name).catch(() => null));
    return view;
  }

  /** Sends CreateTopics and resolves on its response, without waiting for leaders. */
  async sendCreateTopic(
    name: string,
    partitions: number,
    configs: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    const topic = {
      name,
      numPartitions: partitions,
      replicationFactor: Math.min(3, this.#nodes.length),
      configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
    };
    const response = await this.#request(undefined, (connection) =>
      connection.send(createTopicsApi, { topics: [topic], timeoutMs: 30_000 }),
    );
    const result = response.topics[0];
    if (result?.errorCode !== 0) {
      throw new Error(`CreateTopics: ${errorName(result?.errorCode ?? -1)} ${result?.errorMessage ?? ''}`);
    }
  }

  async deleteTopic(name: string): Promise<void> {
    await this.#request(undefined, (connection) =>
      connection.send(deleteTopicsApi, { topics: [{ name }], topicNames: [name], timeoutMs: 30_000 }),
    );
  }

  /** Waits until every broker reports all replicas of the topic as in sync. */
  async untilInSync(name: string, timeoutMs = 120_000): Promise<ObservedTopicMetadata> {
    const isFullyInSync = (view: ObservedTopicMetadata | null): boolean =>
      view !== null && view.partitions.every((each) => each.isrNodes.length === each.replicaNodes.length);
    return pollUntil(`every replica of ${name} in sync`, timeoutMs, async () => {
      try {
        const views = await Promise.all(this.#nodes.map((node) => this.topic(name, node.id)));
        return views.every(isFullyInSync) ? (views[0] ?? null) : null;
      } catch {
        return null;
      }
    });
  }

  /** Fetches each partition's high watermark from its leader. */
  async endOffsets(name: string): Promise<Map<number, number>> {
    const view = await pollUntil(`leaders of ${name}`, 30_000, () => this.topic(name));
    const ends = new Map<number, number>();
    for (const { id } of this.#nodes) {
      const ledPartitions = view.partitions.filter((each) => each.leaderId === id);
      if (ledPartitions.length === 0) continue;
      const partitions = ledPartitions.map(({ partitionIndex }) => ({ partitionIndex, timestamp: latest }));
      const response = await this.#request(id, (connection) =>
        connection.send(listOffsetsApi, { replicaId: -1, topics: [{ name, partitions }], timeoutMs: 10_000 }),
      );
      for (const each of response.topics[0]?.partitions ?? []) {
        if (each.errorCode !== 0) throw new Error(`ListOffsets: ${errorName(each.errorCode)}`);
        ends.set(each.partitionIndex, each.offset);
      }
    }
    return ends;
  }

  /** Sends a request to node `to`, or to the first reachable node if that is undefined. */
  send<Q, P>(to: number | undefined, api: Api<Q, P>, body: RequestBody<Q>): Promise<P> {
    return this.#request(to, (connection) => connection.send(api, body));
  }

  async #request<T>(from: number | undefined, request: (connection: RpcClient) => Promise<T>): Promise<T> {
    const nodes = from === undefined ? this.#nodes : this.#nodes.filter(({ id }) => id === from);
    let lastError: unknown = new Error('no node');
    for (const node of nodes) {
      try {
        return await request(await this.#connection(node));
      } catch (error) {
        this.#connections.delete(node.id);
        lastError = error;
      }
    }
    throw lastError;
  }

  async #connection(node: NodeAddress): Promise<RpcClient> {
    const known = this.#connections.get(node.id);
    if (known?.isOpen === true) return known;
    const connection = await connectClient(node, requestTimeoutMs);
    this.#connections.set(node.id, connection);
    return connection;
  }
}

/** Finds the active controller by sending DescribeQuorum to each controller listener. Only the active one succeeds. */
export async function findActiveController(
  nodes: readonly NodeAddress[],
): Promise<{ id: number; epoch: number } | null> {
  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const leaders = await Promise.all(
    nodes.map(async ({ host, controllerPort }) => {
      let connection: RpcClient | null = null;
      try {
        connection = await connectClient({ host, port: controllerPort }, probeTimeoutMs);
        const response = await connection.send(describeQuorumApi, { topics });
        const partition = response.topics[0]?.partitions[0];
        if (response.errorCode !== 0 || partition === undefined || partition.errorCode !== 0) return null;
        return partition.leaderId < 0 ? null : { id: partition.leaderId, epoch: partition.leaderEpoch };
      } catch {
        return null;
      } finally {
        connection?.close();
      }
    }),
  );
  return leaders.find((response) => response !== null) ?? null;
}
