// Builds the cluster of an `OutageScenario` on simulated brokers, and checks through the Kafka protocol which
// operations still work after the outage.

import { SimulatedCluster } from '../../../main/broker/simulated/simulated-cluster.test-kit.ts';
import type { ClusterBeforeOutage } from '../../../main/cluster/common/predictions/outage-cluster.ts';
import { NetworkError, type Runtime } from '../../../main/runtime/runtime.ts';
import { ErrorCode } from '../../../main/wire/protocol/errors.ts';
import { createTopicsApi } from '../../../main/wire/protocol/messages/create-topics.ts';
import { describeQuorumApi } from '../../../main/wire/protocol/messages/describe-quorum.ts';
import { describeTopicPartitionsApi } from '../../../main/wire/protocol/messages/describe-topic-partitions.ts';
import { findCoordinatorApi } from '../../../main/wire/protocol/messages/find-coordinator.ts';
import { initProducerIdApi } from '../../../main/wire/protocol/messages/init-producer-id.ts';
import { offsetCommitApi } from '../../../main/wire/protocol/messages/offset-commit.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../main/wire/records/batch-builder.ts';
import type { OutageScenario } from './outage-layout.ts';

/**
 * The time allowed for the cluster to settle. It covers an election, a session timeout and an ISR shrink, one after
 * another.
 */
const settleMs = 6000;
const timeoutMs = 300;
/**
 * How long the client waits for a response. It is longer than the brokers' produce and offset commit timeouts, because
 * an abandoned request would delay the next one on its connection.
 */
const responseTimeoutMs = 8000;
const firstControllerPort = 19192;
/** One transactional id for each of the three partitions of `__transaction_state`. */
const transactionalIds = ['a', 'b', 'c'];

export class OutageSimulation {
  readonly #layout: OutageScenario;
  readonly #cluster: SimulatedCluster;
  readonly #topicIds = new Map<string, string>();
  #live: readonly number[];

  constructor(seed: number, layout: OutageScenario) {
    this.#layout = layout;
    this.#live = layout.brokers.map(({ id }) => id);
    this.#cluster = new SimulatedCluster(seed, layout.voterCount, {
      'min.insync.replicas': String(layout.offsetsTopic.minInSyncReplicas),
      'offsets.topic.num.partitions': '5',
      'offsets.topic.replication.factor': String(layout.offsetsTopic.replicationFactor),
      'transaction.state.log.num.partitions': String(transactionalIds.length),
      'transaction.state.log.replication.factor': String(layout.transactionTopic.replicationFactor),
      'transaction.state.log.min.isr': String(layout.transactionTopic.minInSyncReplicas),
    });
  }

  /**
   * Starts the brokers and creates the topics. Brokers listed in `lagging` are blocked from replicating, and this
   * method gives them time to drop out of the ISRs.
   */
  async start(): Promise<void> {
    const cluster = this.#cluster;
    const starts = this.#live.map((id) => {
      cluster.wrapRuntime = this.#layout.lagging.includes(id) ? withoutReplication : (runtime) => runtime;
      return cluster.launch(id);
    });
    await cluster.world.settle(Promise.all(starts), 30_000);
    const topics = this.#layout.topics.map(({ name, assignment, minInSyncReplicas, allowsUncleanElection }) => ({
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: assignment.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds: [...brokerIds] })),
      configs: [
        { name: 'min.insync.replicas', value: String(minInSyncReplicas) },
        { name: 'unclean.leader.election.enable', value: String(allowsUncleanElection) },
      ],
    }));
    const created = await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
    for (const { name, topicId, errorCode } of created.topics) {
      if (errorCode !== ErrorCode.NONE) throw new Error(`creating ${name} failed with error ${errorCode}`);
      this.#topicIds.set(name, topicId);
    }
    // `observe` produces records, commits offsets and initializes transactional producers. These writes make the
    // brokers listed in `lagging` fall behind. The first round also creates the internal topics.
    for (let round = 0; round < 2; round++) {
      await this.observe();
      await cluster.world.runFor(settleMs / 2);
    }
    // Make sure that every transactional id has a producer id before the outage, because a coordinator needs an active
    // controller to get a block of producer ids. One more call to `observe` does this: it sends InitProducerId for each
    // transactional id.
    await this.observe();
  }

  /**
   * Returns the cluster description from which the outage is predicted. Replica assignments, ISRs and ELRs are read
   * from the brokers.
   */
  async describe(): Promise<ClusterBeforeOutage> {
    const { brokers, voterCount, topics, groups, offsetsTopic, transactionTopic } = this.#layout;
    const described = await this.#cluster.sendWithRetry(this.#anyBroker, describeTopicPartitionsApi, { topics: [] });
    return {
      brokers: brokers.map(({ id, rack }) => ({ id, rack, isUp: true })),
      voters: brokers.slice(0, voterCount).map(({ id }) => ({ id, isCaughtUp: true })),
      topics: described.topics.map(({ name, partitions }) => {
        const topicLayout = topics.find((topic) => topic.name === name);
        return {
          name: name ?? '',
          minInSyncReplicas: (topicLayout ?? (name === '__consumer_offsets' ? offsetsTopic : transactionTopic))
            .minInSyncReplicas,
          allowsUncleanElection: topicLayout?.allowsUncleanElection ?? false,
          partitions: partitions.map((each) => ({
            partition: each.partitionIndex,
            leader: each.leaderId,
            replicas: each.replicaNodes,
            inSyncReplicas: each.isrNodes,
            eligibleLeaderReplicas: each.eligibleLeaderReplicas,
          })),
        };
      }),
      groups: groups.map(({ groupId, topic, partition }) => ({ groupId, partitions: [{ topic, partition }] })),
    };
  }

  async kill(ids: readonly number[]): Promise<void> {
    for (const id of ids) this.#cluster.world.kill(id);
    this.#live = this.#live.filter((id) => !ids.includes(id));
    await this.#cluster.world.runFor(settleMs);
  }

  /**
   * Reports the offline partitions and the operations that fail. It tries to write to every online user partition,
   * commit an offset for every group, initialize every transactional producer, and describe the metadata quorum.
   */
  async observe() {
    const partitions = (await this.describe()).topics.flatMap(({ name, partitions: list }) =>
      list.map(({ partition, leader }) => ({ name: `${name}-${partition}`, topic: name, partition, leader })),
    );
    const offline = partitions.filter(({ leader }) => !this.#live.includes(leader)).map(({ name }) => name);
    const writable = partitions.filter(({ name }) => !offline.includes(name) && !name.startsWith('__'));
    const refused = await this.#collectFailures(writable, ({ leader, topic, partition }) =>
      this.#write(leader, topic, partition),
    );
    const stopped = await this.#collectFailures(
      this.#layout.groups,
      async (group) => (await this.#commit(group)) && !offline.includes(`${group.topic}-${group.partition}`),
    );
    const uninitialized = await this.#collectFailures(transactionalIds, (id) => this.#initProducer(id));
    const quorumless = await this.#collectFailures([this.#anyBroker], (id) => this.#hasController(id));
    return {
      offline,
      writesRefused: refused.map(({ name }) => name),
      groupsStopped: stopped.map(({ groupId }) => groupId),
      transactionCoordinatorsStopped: uninitialized.length,
      quorumLost: quorumless.length > 0,
      leaders: new Map(partitions.map(({ name, leader }) => [name, leader])),
    };
  }

  get #anyBroker(): number {
    return this.#live[0] ?? -1;
  }

  async #write(leader: number, name: string, index: number): Promise<boolean> {
    const records = buildBatch({}, [{ key: null, value: Buffer.from('x'), timestamp: 1_767_225_600_000 }]);
    const topicId = this.#topicIds.get(name) ?? '';
    const request = { acks: -1, timeoutMs, topicData: [{ name, topicId, partitionData: [{ index, records }] }] };
    const { responses } = await this.#cluster.request(leader, produceApi, request, responseTimeoutMs);
    return responses[0]?.partitionResponses[0]?.errorCode === ErrorCode.NONE;
  }

  async #commit({ groupId, topic, partition }: OutageScenario['groups'][number]): Promise<boolean> {
    const coordinator = await this.#coordinator(0, groupId);
    if (coordinator === null) return false;
    const topicId = this.#topicIds.get(topic) ?? '';
    const partitions = [{ partitionIndex: partition, committedOffset: 0, committedMetadata: '' }];
    const request = { groupId, topics: [{ name: topic, topicId, partitions }] };
    const { topics } = await this.#cluster.request(coordinator, offsetCommitApi, request, responseTimeoutMs);
    return topics[0]?.partitions[0]?.errorCode === ErrorCode.NONE;
  }

  async #initProducer(transactionalId: string): Promise<boolean> {
    const coordinator = await this.#coordinator(1, transactionalId);
    if (coordinator === null) return false;
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    return (
      (await this.#cluster.request(coordinator, initProducerIdApi, request, responseTimeoutMs)).errorCode ===
      ErrorCode.NONE
    );
  }

  async #hasController(id: number): Promise<boolean> {
    const request = { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] };
    const { topics } = await this.#cluster.request(id, describeQuorumApi, request, responseTimeoutMs);
    return topics[0]?.partitions[0]?.errorCode === ErrorCode.NONE;
  }

  async #coordinator(keyType: number, key: string): Promise<number | null> {
    const request = { keyType, coordinatorKeys: [key] };
    const [found] = (await this.#cluster.request(this.#anyBroker, findCoordinatorApi, request)).coordinators;
    return found?.errorCode === ErrorCode.NONE ? found.nodeId : null;
  }

  /**
   * Returns the items for which the attempt fails or the broker does not respond. The attempts run one after another,
   * because a request that waits would delay the others on its connection.
   */
  async #collectFailures<Item>(items: readonly Item[], attempt: (item: Item) => Promise<boolean>): Promise<Item[]> {
    const failed: Item[] = [];
    for (const item of items) {
      const outcome = attempt(item).catch((error: unknown) => {
        if (error instanceof NetworkError) return false;
        throw error;
      });
      if (!(await this.#cluster.world.settle(outcome))) failed.push(item);
    }
    return failed;
  }
}

/** Returns a runtime whose broker can connect to controllers, but not to other brokers. */
function withoutReplication(runtime: Runtime): Runtime {
  const connect: Runtime['network']['connect'] = (options) =>
    options.port >= firstControllerPort
      ? runtime.network.connect(options)
      : Promise.reject(new NetworkError('refused', 'replication is blocked'));
  return { ...runtime, network: { ...runtime.network, connect } };
}
