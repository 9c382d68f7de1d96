// A controller for replication tests. The test triggers fencing and elections. The controller applies Kafka's main
// checks to AlterPartition, and delivers changes to each node in order after a random delay. It has no quorum or
// metadata log.

import {
  toBrokerId,
  toLeaderEpoch,
  toPartitionId,
  type BrokerId,
  type LeaderEpoch,
  type PartitionId,
  type TopicId,
} from '../../main/core/ids.ts';
import { defaultLogConfig, type LogConfig } from '../../main/broker/log/log-config.ts';
import { ErrorCode } from '../../main/wire/protocol/errors.ts';
import type {
  AlterPartitionRequest,
  AlterPartitionResponse,
} from '../../main/wire/protocol/messages/alter-partition.ts';
import type {
  AssignmentChanges,
  BrokerEndpoint,
  ClusterMetadata,
  LocalReplicaAssignment,
} from '../../main/broker/replication/contract.ts';
import type { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';

type Registration = { readonly epoch: number; readonly isFenced: boolean; readonly endpoint: BrokerEndpoint };

/** A node's view of the cluster as of the last change that it received. */
export class NodeMetadataView implements ClusterMetadata {
  readonly partitions = new Map<string, LocalReplicaAssignment>();
  readonly brokers = new Map<BrokerId, Registration>();
  readonly topicNames = new Map<TopicId, string>();
  config: LogConfig = defaultLogConfig;

  topicName(topicId: TopicId): string | null {
    return this.topicNames.get(topicId) ?? null;
  }
  topicId(topic: string): TopicId | null {
    for (const [id, name] of this.topicNames) if (name === topic) return id;
    return null;
  }
  partitionExists(topicId: TopicId, partition: number): boolean {
    return this.partitions.has(`${topicId}:${partition}`);
  }
  partitionLeader(topicId: TopicId, partition: number): { leader: BrokerId | -1; leaderEpoch: LeaderEpoch } | null {
    return this.partitions.get(`${topicId}:${partition}`) ?? null;
  }
  logConfig(): LogConfig {
    return this.config;
  }
  eligibleBrokerEpoch(brokerId: BrokerId): number | null {
    const broker = this.brokers.get(brokerId);
    return broker === undefined || broker.isFenced ? null : broker.epoch;
  }
  endpoint(brokerId: BrokerId): BrokerEndpoint | null {
    const broker = this.brokers.get(brokerId);
    return broker === undefined || broker.isFenced ? null : broker.endpoint;
  }
}

export type ScriptedControllerNode = {
  readonly id: BrokerId;
  readonly view: NodeMetadataView;
  isAlive(): boolean;
  applyChanges(changes: AssignmentChanges): void;
  brokersChanged(): void;
};

type Change =
  | { readonly partition: LocalReplicaAssignment }
  | { readonly brokerId: BrokerId; readonly registration: Registration };

export class ScriptedController {
  readonly partitions = new Map<string, LocalReplicaAssignment>();
  readonly brokers = new Map<BrokerId, Registration>();
  /** All changes so far, in order. They are replayed to a node that starts late. */
  readonly history: Change[] = [];
  /** While false, the controller rejects requests and delivers no changes. */
  isReachable = true;
  private readonly world: SimulatedWorld;
  private readonly topicNames = new Map<TopicId, string>();
  private readonly nodes = new Map<BrokerId, { node: ScriptedControllerNode; deliveredCount: number }>();
  private readonly config: LogConfig;
  private nextEpoch = 100;

  constructor(world: SimulatedWorld, config: LogConfig) {
    this.world = world;
    this.config = config;
  }

  // ── Methods called by tests ──

  /**
   * Registers a new incarnation of a broker as unfenced, and replays the whole history to it. Returns its broker epoch.
   */
  register(node: ScriptedControllerNode, endpoint: BrokerEndpoint): number {
    const epoch = this.nextEpoch++;
    node.view.config = this.config;
    this.nodes.set(node.id, { node, deliveredCount: 0 });
    this.setBroker(node.id, { epoch, isFenced: false, endpoint });
    return epoch;
  }

  createTopic(topic: string, topicId: TopicId, partitionCount: number, replicas: readonly number[]): void {
    this.topicNames.set(topicId, topic);
    const ids = replicas.map(toBrokerId);
    for (let index = 0; index < partitionCount; index++) {
      const order = ids.map((_, at) => ids[(at + index) % ids.length] ?? toBrokerId(0));
      this.setPartition({
        topic,
        topicId,
        partition: toPartitionId(index),
        leader: order[0] ?? -1,
        leaderEpoch: toLeaderEpoch(0),
        partitionEpoch: 0,
        replicas: order,
        inSyncReplicas: order,
      });
    }
  }

  /**
   * Simulates a session timeout. The broker leaves every ISR unless it is the last member, and new leaders are elected
   * from the remaining members.
   */
  fence(brokerId: BrokerId): void {
    const broker = this.brokers.get(brokerId);
    if (broker === undefined) return;
    this.setBroker(brokerId, { ...broker, isFenced: true });
    for (const partition of [...this.partitions.values()]) {
      if (!partition.inSyncReplicas.includes(brokerId) && partition.leader !== brokerId) continue;
      const others = partition.inSyncReplicas.filter((id) => id !== brokerId);
      const inSyncReplicas = others.length > 0 ? others : partition.inSyncReplicas;
      const leader =
        partition.leader === brokerId ? this.chooseLeader(partition, inSyncReplicas, brokerId) : partition.leader;
      this.change(partition, leader, inSyncReplicas);
    }
  }

  unfence(brokerId: BrokerId): void {
    const broker = this.brokers.get(brokerId);
    if (broker === undefined) return;
    this.setBroker(brokerId, { ...broker, isFenced: false });
    for (const partition of [...this.partitions.values()]) {
      if (partition.leader === -1 && partition.inSyncReplicas.includes(brokerId)) {
        this.change(partition, brokerId, partition.inSyncReplicas);
      }
    }
  }

  /** Makes a broker the leader. If it is not in the ISR, the election is unclean and the ISR shrinks to that broker. */
  elect(key: string, leader: BrokerId): void {
    const partition = this.partitions.get(key);
    if (partition === undefined || partition.leader === leader) return;
    const isClean = partition.inSyncReplicas.includes(leader);
    this.change(partition, leader, isClean ? partition.inSyncReplicas : [leader]);
  }

  remove(key: string): void {
    const partition = this.partitions.get(key);
    if (partition === undefined) return;
    this.partitions.delete(key);
    this.topicNames.delete(partition.topicId);
    this.setPartition({
      ...partition,
      leader: -1,
      replicas: [],
      inSyncReplicas: [],
      partitionEpoch: partition.partitionEpoch + 1,
    });
    this.partitions.delete(key);
  }

  // ── Requests from brokers ──

  /** Handles an AlterPartition request, with a simulated network delay in each direction. */
  alterPartition(from: BrokerId, request: AlterPartitionRequest): Promise<AlterPartitionResponse> {
    return new Promise((resolve, reject) => {
      this.schedule(() => {
        if (!this.isReachable || this.nodes.get(from)?.node.isAlive() !== true) {
          reject(new Error('the controller does not answer'));
          return;
        }
        const response = this.handleAlterPartition(request);
        this.schedule(() => resolve(response));
      });
    });
  }

  private handleAlterPartition(request: AlterPartitionRequest): AlterPartitionResponse {
    const broker = this.brokers.get(toBrokerId(request.brokerId));
    if (broker === undefined || broker.epoch !== request.brokerEpoch) {
      return { throttleTimeMs: 0, errorCode: ErrorCode.STALE_BROKER_EPOCH, topics: [] };
    }
    const topics = request.topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map((requested) => {
        const known = this.partitions.get(`${topicId}:${requested.partitionIndex}`);
        const errorCode = this.validatePartition(toBrokerId(request.brokerId), known, requested);
        const now =
          errorCode === ErrorCode.NONE && known !== undefined
            ? this.change(
                known,
                known.leader,
                requested.newIsrWithEpochs.map(({ brokerId }) => toBrokerId(brokerId)),
              )
            : known;
        return {
          partitionIndex: requested.partitionIndex,
          errorCode,
          leaderId: now?.leader ?? -1,
          leaderEpoch: now?.leaderEpoch ?? -1,
          isr: errorCode === ErrorCode.NONE ? [...(now?.inSyncReplicas ?? [])] : [],
          leaderRecoveryState: 0,
          partitionEpoch: now?.partitionEpoch ?? -1,
        };
      }),
    }));
    return { throttleTimeMs: 0, errorCode: ErrorCode.NONE, topics };
  }

  private validatePartition(
    from: BrokerId,
    known: LocalReplicaAssignment | undefined,
    requested: AlterPartitionRequest['topics'][number]['partitions'][number],
  ): number {
    if (known === undefined) return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    if (requested.leaderEpoch < known.leaderEpoch) return ErrorCode.FENCED_LEADER_EPOCH;
    if (known.leader !== from) return ErrorCode.INVALID_REQUEST;
    if (requested.partitionEpoch < known.partitionEpoch) return ErrorCode.INVALID_UPDATE_VERSION;
    for (const { brokerId, brokerEpoch } of requested.newIsrWithEpochs) {
      const broker = this.brokers.get(toBrokerId(brokerId));
      if (broker === undefined || broker.isFenced || (brokerEpoch !== -1 && brokerEpoch !== broker.epoch))
        return ErrorCode.INELIGIBLE_REPLICA;
    }
    return ErrorCode.NONE;
  }

  // ── Recording and delivering changes ──

  private chooseLeader(
    partition: LocalReplicaAssignment,
    inSync: readonly BrokerId[],
    excludedId: BrokerId,
  ): BrokerId | -1 {
    const alive = partition.replicas.find(
      (id) => id !== excludedId && inSync.includes(id) && this.brokers.get(id)?.isFenced === false,
    );
    return alive ?? -1;
  }

  private change(
    before: LocalReplicaAssignment,
    leader: BrokerId | -1,
    inSyncReplicas: readonly BrokerId[],
  ): LocalReplicaAssignment {
    const leaderEpoch = leader === before.leader ? before.leaderEpoch : toLeaderEpoch(before.leaderEpoch + 1);
    return this.setPartition({
      ...before,
      leader,
      leaderEpoch,
      inSyncReplicas,
      partitionEpoch: before.partitionEpoch + 1,
    });
  }

  private setPartition(partition: LocalReplicaAssignment): LocalReplicaAssignment {
    this.partitions.set(`${partition.topicId}:${partition.partition}`, partition);
    this.history.push({ partition });
    this.scheduleDelivery();
    return partition;
  }

  private setBroker(brokerId: BrokerId, registration: Registration): void {
    this.brokers.set(brokerId, registration);
    this.history.push({ brokerId, registration });
    this.scheduleDelivery();
  }

  private scheduleDelivery(): void {
    for (const id of this.nodes.keys()) this.schedule(() => this.deliverChanges(id));
  }

  private schedule(action: () => void): void {
    this.world.at(this.world.nowMs + 0.5 + this.world.random.next() * 5, action);
  }

  /** Delivers all changes that a node has not seen yet, as one delta. */
  private deliverChanges(id: BrokerId): void {
    const state = this.nodes.get(id);
    if (state === undefined || !state.node.isAlive() || !this.isReachable) return;
    const { node } = state;
    const news = this.history.slice(state.deliveredCount);
    state.deliveredCount = this.history.length;
    const changed = new Map<string, LocalReplicaAssignment>();
    const removed: { topic: string; topicId: TopicId; partition: PartitionId }[] = [];
    for (const change of news) {
      if ('brokerId' in change) {
        node.view.brokers.set(change.brokerId, change.registration);
        continue;
      }
      const { partition } = change;
      const key = `${partition.topicId}:${partition.partition}`;
      if (partition.replicas.length === 0) {
        node.view.partitions.delete(key);
        node.view.topicNames.delete(partition.topicId);
        changed.delete(key);
        removed.push({ topic: partition.topic, topicId: partition.topicId, partition: partition.partition });
        continue;
      }
      node.view.partitions.set(key, partition);
      node.view.topicNames.set(partition.topicId, partition.topic);
      if (partition.replicas.includes(id)) changed.set(key, partition);
    }
    if (changed.size > 0 || removed.length > 0) node.applyChanges({ changed: [...changed.values()], removed });
    else if (news.length > 0) node.brokersChanged();
  }

  /** Makes the controller reachable again and delivers the changes that the nodes missed. */
  reconnect(): void {
    this.isReachable = true;
    this.scheduleDelivery();
  }
}
