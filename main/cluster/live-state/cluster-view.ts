// Builds the cluster view, which is the state that the screens show, from broker reports and process events. Also
// produces numbered deltas, which give subscribers only what has changed. All times come from the inputs; no clock is
// read.
//
// In a local cluster, the active controller reports the metadata, each broker reports the offsets and sizes of its
// replicas, and the supervisor reports the state of the processes. For an external cluster, the reports are built by
// polling.

import type { ClusterReading } from '../../contract/cluster-reasons.ts';
import type { TopicReport } from '../../broker/contract.ts';
import type {
  BrokerView,
  ClusterDelta,
  ClusterView,
  GroupView,
  JournalEvent,
  PartitionView,
  QuorumView,
  TopicView,
  PackedTopicMetrics,
} from '../../contract/views.ts';
import type { WorkspaceMetrics } from '../../contract/workspace-views.ts';
import { partitionName } from '../../core/ids.ts';
import type { ReadStoredBatches } from '../inspection/stored-batches.ts';
import { BusyTopics } from './busy-topics.ts';
import { ChangedKeys } from './changed-keys.ts';
import type { ObservedBrokerTelemetry, ObservedReplica, SharePartitionOffsets } from './cluster-report.ts';
import { CounterRates } from './counter-rates.ts';
import { EventBuffer, type EventHistoryCategory } from './event-buffer.ts';
import type { KnownGroup } from './known-group.ts';
import { KnownClients } from './known-clients.ts';
import { KnownGroups } from './known-groups.ts';
import { KnownProducers } from './known-producers.ts';
import { KnownBroker, type BrokerIdentity, type BrokerProcessStatus } from './known-broker.ts';
import { MetricUpdates } from './metric-updates.ts';
import {
  measureWriteRates,
  tallyKnownPartition,
  inferLeaderOffsetsFromFollowers,
  lastKnownHighWatermark,
  buildPartitionView,
  leaderHighWatermark,
  type KnownPartition,
} from './partition-view.ts';
import { createProducerSurroundings } from './producer-surroundings.ts';
import { ProducerUpdates, type PublishedProducers } from './producer-updates.ts';
import { activeControllerOf, buildQuorumView } from './quorum-view.ts';
import { countReplicas, type ReplicaCounts } from './replica-counts.ts';
import { buildTopicView } from './topic-view.ts';
import { areSizesKnown, TopicWrites } from './topic-writes.ts';
import { lookUpValues } from '../../core/collections/look-up-values.ts';
import { ownerOf } from '../../contract/ownership.ts';
import type { PersistedListLocation } from '../persisted-list.ts';
import { OwnershipRecord } from './ownership-record.ts';

type ClusterFacts = Omit<
  ClusterView,
  | 'brokers'
  | 'controllers'
  | 'topics'
  | 'partitions'
  | 'groups'
  | 'events'
  | 'quorum'
  | keyof PublishedProducers
  | 'monotonicMs'
  | 'wallMs'
>;

export class ClusterViewBuilder {
  #facts: ClusterFacts;
  readonly #hasLogs: boolean;
  /** The brokers and the dedicated controllers. */
  readonly #brokers = new Map<number, KnownBroker>();
  readonly #topics = new Map<string, TopicReport>();
  readonly #partitions = new Map<string, KnownPartition>();
  readonly clients = new KnownClients();
  readonly consumers = this.clients.consumers;
  readonly #groups = new KnownGroups({
    consumers: this.consumers,
    brokers: this.#brokers,
    topics: this.#topics,
    partitions: this.#partitions,
    identifyMember: (memberId) => this.clients.services.identifyMember(memberId),
    isLocal: () => this.#facts.external === null,
    nowMs: () => this.#monotonicMs,
  });
  readonly writes = new TopicWrites((topic) => areSizesKnown(this.#topics.get(topic), this.#brokers));
  readonly ownership: OwnershipRecord;
  readonly producers: KnownProducers;
  readonly #producerUpdates: ProducerUpdates;
  readonly deliveries = this.clients.fetches.byClientId;
  readonly #events = new EventBuffer();
  /**
   * An external cluster's quorum, from DescribeQuorum. If null, the quorum view is built from the nodes' own reports.
   */
  #describedQuorum: QuorumView | null = null;
  /** The cached replica and leader counts of each broker. Reset to null when leaders or assignments change. */
  #replicaCounts: ReadonlyMap<number, ReplicaCounts> | null = null;
  /**
   * The partitions whose message rate may be above zero. Their rates must decay to zero when broker reports stop
   * mentioning them.
   */
  readonly #activePartitions = new Set<string>();
  /** The cached conditions of all partitions, with the revision of the partitions from which they were computed. */
  #conditions: { readonly revision: number; readonly all: ClusterReading['partitions'] } | null = null;
  #monotonicMs = 0;
  #wallMs = 0;
  #sequenceNumber = 0;

  // This field and the following ones track what has changed since subscribers were last updated.
  #factsChanged = false;
  #quorumChanged = false;
  readonly #changes = {
    brokers: new ChangedKeys<number>(),
    topics: new ChangedKeys<string>(),
    partitions: new ChangedKeys<string>(),
    groups: this.#groups.changes,
  };
  readonly #metrics = new MetricUpdates();
  readonly #busyTopics = new BusyTopics();

  /** Only a local cluster has `readBatches` and `ownershipLocation`. */
  constructor(facts: ClusterFacts, readBatches?: ReadStoredBatches, ownershipLocation?: PersistedListLocation) {
    this.#hasLogs = readBatches !== undefined;
    this.#facts = facts;
    this.ownership = new OwnershipRecord(ownershipLocation ?? null, {
      topicIdOf: (topic) => this.topicIdOf(topic),
      onChange: (owned) => this.setFacts({ owned }),
    });
    this.producers = new KnownProducers(
      createProducerSurroundings(this.#brokers, this.#partitions, () => this.#facts, readBatches),
      this.clients.services,
    );
    this.#producerUpdates = new ProducerUpdates(this.producers);
  }

  get number(): number {
    return this.#sequenceNumber;
  }

  get topicCount(): number {
    return this.#topics.size;
  }

  /** Returns the topic count and message rate, excluding internal topics as the Topics screen does. */
  userTopicMetrics(): Pick<WorkspaceMetrics, 'topicCount' | 'drillTopicCount' | 'isRatePartial'> & {
    readonly messagesInPerSecond: number;
  } {
    const messagesInPerSecond = [...this.#writeRates().values()].reduce((sum, rate) => sum + rate, 0);
    const topicCount = [...this.#topics.values()].filter(({ internal }) => !internal).length;
    const drillTopicCount = [...this.#topics.keys()].filter(
      (name) => ownerOf(this.#facts, 'topic', name) === 'drill',
    ).length;
    return {
      topicCount,
      ...(drillTopicCount > 0 ? { drillTopicCount } : {}),
      messagesInPerSecond,
      ...(this.#hasUnreachableLeader ? { isRatePartial: true } : {}),
    };
  }

  #writeRates(): ReadonlyMap<string, number> {
    return measureWriteRates(lookUpValues(this.#partitions, this.#activePartitions), this.#brokers);
  }

  /** Returns the input of `judgeCluster`. */
  reading(): ClusterReading {
    const facts = { ...this.#facts, ...this.#controllerViews(), quorum: this.#quorumView() };
    return { facts, brokers: this.brokerViews(), partitions: this.#judgePartitions() };
  }

  #judgePartitions(): ClusterReading['partitions'] {
    const { revision } = this.#changes.partitions;
    if (this.#conditions?.revision !== revision) {
      const all = [...this.#partitions.values()].map((each) => tallyKnownPartition(each, this.#brokers));
      this.#conditions = { revision, all };
    }
    return this.#conditions.all;
  }

  get #hasUnreachableLeader(): boolean {
    const silent = [...this.#brokers.values()].filter(({ isUnreachable }) => isUnreachable);
    return silent.some(({ facts }) => (this.counts.get(facts.id)?.leaders ?? 0) > 0);
  }

  get counts(): ReadonlyMap<number, ReplicaCounts> {
    return (this.#replicaCounts ??= countReplicas(this.#partitions.values()));
  }

  get facts(): Readonly<ClusterFacts> {
    return this.#facts;
  }

  /** The writes of each service as of the latest delta. They are not among `facts`. */
  get publishedProducers(): ClusterView['producers'] {
    const { published } = this.#producerUpdates;
    return published?.serviceWrites ?? published?.producers;
  }

  /** Returns whether Highwater causes the present failures itself, and will repair them. */
  isRepairPlanned = (): boolean => false;

  get recentEvents(): readonly JournalEvent[] {
    return this.#events.newest;
  }

  /** Returns the retained quorum or group events, such as elections and rebalances, oldest first. */
  rareEvents(family: EventHistoryCategory): readonly JournalEvent[] {
    return this.#events.rare(family);
  }

  brokerFacts(brokerId: number): BrokerIdentity | null {
    return this.#brokers.get(brokerId)?.facts ?? null;
  }

  setFacts(change: Partial<ClusterFacts>): void {
    this.#facts = { ...this.#facts, ...change };
    this.#factsChanged = true;
  }

  setProcess(facts: BrokerIdentity, status: BrokerProcessStatus): void {
    const { id } = facts;
    const broker = this.#brokers.get(id);
    const wasWorking = broker?.isWorking;
    if (broker === undefined) this.#brokers.set(id, new KnownBroker(facts, status));
    else {
      broker.setProcess(facts, status);
      for (const key of broker.replicas.keys()) this.#changes.partitions.touch(key);
      for (const partition of lookUpValues(this.#partitions, broker.replicas.keys())) {
        inferLeaderOffsetsFromFollowers(partition, this.#brokers);
        // The last rate would otherwise reappear with the next working leader, until that leader has reported.
        if (partition.report.leader === id && !broker.isWorking && !broker.isUnreachable) partition.rate.reset();
      }
    }
    if (wasWorking !== true || broker?.isWorking !== true) this.#groups.invalidateAll();
    this.#changes.brokers.put(id);
    this.#quorumChanged = true;
    this.#touchReplicasOf(id);
  }

  /**
   * Marks a broker's partitions as changed, because the state shown for a replica depends on the state of its broker.
   */
  #touchReplicasOf(brokerId: number): void {
    for (const [key, { report }] of this.#partitions) {
      if (report.replicas.includes(brokerId)) this.#changes.partitions.touch(key);
    }
  }

  /** Removes a broker that has permanently left the cluster. */
  removeBroker(brokerId: number): void {
    if (!this.#brokers.delete(brokerId)) return;
    this.#groups.invalidateAll();
    this.#conditions = null;
    this.#changes.brokers.remove(brokerId);
    this.#quorumChanged = true;
  }

  setQuorum(quorum: QuorumView): void {
    if (JSON.stringify(quorum) === JSON.stringify(this.#describedQuorum)) return;
    this.#describedQuorum = quorum;
    this.#quorumChanged = true;
    for (const id of this.#brokers.keys()) this.#changes.brokers.touch(id);
  }

  addEvents(events: readonly JournalEvent[]): void {
    for (const { monotonicMs, wallMs } of events) {
      this.#monotonicMs = Math.max(this.#monotonicMs, monotonicMs);
      this.#wallMs = Math.max(this.#wallMs, wallMs);
    }
    if (this.#hasLogs) for (const event of events) this.producers.ledger.addEvent(event);
    this.#events.add(events, this.#facts.eventsMax);
  }

  /**
   * Sets a group's health status, its diagnosis, or the flag that marks the group as watched by the user. Returns true
   * if the view changed.
   */
  updateGroupAssessment(groupId: string, change: KnownGroup['assessment']): boolean {
    return this.#groups.assess(groupId, change);
  }

  /** Makes the next delta carry the present time, although no report has arrived. */
  advanceClock(monotonicMs: number, wallMs: number): void {
    this.#monotonicMs = Math.max(this.#monotonicMs, monotonicMs);
    this.#wallMs = Math.max(this.#wallMs, wallMs);
    this.#factsChanged = true;
  }

  /** Call this when a broker's process has exited, because it cannot report that its connections have closed. */
  endConnectionsOf(brokerId: number): void {
    this.clients.endConnectionsOf(brokerId, this.#monotonicMs);
  }

  /** Sets the fetches that were attributed to a group. Returns whether the view changed. */
  setGroupFetches(groupId: string, fetches: KnownGroup['fetches']): boolean {
    return this.#groups.setFetches(groupId, fetches);
  }

  /** Sets a share group's offsets. Returns whether the view changed. */
  setShareOffsets(groupId: string, shareOffsets: readonly SharePartitionOffsets[]): boolean {
    return this.#groups.setShareOffsets(groupId, shareOffsets);
  }

  /** Returns the views of the given groups, skipping ids that do not exist. */
  groupViews(groupIds: Iterable<string>): readonly GroupView[] {
    return this.#groups.views(groupIds);
  }

  /** Applies one broker's report to the view. `wallMs` is the wall-clock time at which the report arrived. */
  applyTelemetry(brokerId: number, report: ObservedBrokerTelemetry, wallMs: number): void {
    const broker = this.#brokers.get(brokerId);
    if (broker === undefined) return;
    this.#monotonicMs = Math.max(this.#monotonicMs, report.monotonicMs);
    this.#wallMs = Math.max(this.#wallMs, wallMs);
    this.addEvents(report.events);
    this.clients.apply(brokerId, report);
    this.producers.apply(brokerId, report);
    if (broker.setQuorum(report.quorum)) this.#quorumChanged = true;
    broker.recordCounters(report.monotonicMs, report.counters);
    this.#changes.brokers.touch(brokerId);
    for (const topic of report.topics) this.#applyTopic(topic);
    for (const topic of report.removedTopics) {
      this.#removeTopic(topic);
      this.consumers.forgetTopic(topic);
    }
    const previousOf = ({ topic, partition, topicId }: ObservedReplica) =>
      broker.replica(partitionName(topic, partition), topicId);
    this.writes.apply(brokerId, report.replicas, previousOf, wallMs);
    if (this.#facts.external === null) this.writes.confirmSizes(wallMs);
    for (const replica of report.replicas) this.#applyReplica(broker, replica, report.monotonicMs);
    const ledTopics = new Set(report.replicas.flatMap(({ role, topic }) => (role === 'leader' ? topic : [])));
    for (const topic of ledTopics) this.#groups.onLogChange(topic);
    this.#decayIdleRates(brokerId, broker, report);
    if (report.consumerActivity) this.consumers.apply(brokerId, report.consumerActivity);
    for (const key of report.removedReplicas) {
      const topic = broker.replicas.get(key)?.topic;
      if (topic !== undefined) this.#groups.invalidateTopic(topic);
      broker.replicas.delete(key);
      this.#changes.partitions.touch(key);
    }
    for (const group of report.groups)
      if (!this.#groups.isSuperseded(group.groupId, brokerId))
        this.ownership.observeGroup(group.groupId, this.#groups.apply(group, brokerId).topics);
    this.#groups.releaseDue();
    for (const groupId of report.removedGroups) {
      if (!this.#groups.remove(groupId, brokerId)) continue;
      this.ownership.forgetGroup(groupId);
      this.consumers.forgetGroup(groupId);
    }
    for (const registration of report.controllerBrokers ?? []) {
      const registered = this.#brokers.get(registration.brokerId);
      if (registered?.setRegistration(registration) !== true) continue;
      this.#changes.brokers.touch(registration.brokerId);
      this.#touchReplicasOf(registration.brokerId);
    }
  }

  #applyReplica(broker: KnownBroker, replica: ObservedReplica, monotonicMs: number): void {
    const key = partitionName(replica.topic, replica.partition);
    if (broker.replicas.get(key)?.inSyncMin !== replica.inSyncMin) this.#changes.partitions.touch(key);
    if (broker.replicas.get(key)?.topicId !== replica.topicId) this.#conditions = null;
    broker.replicas.set(key, replica);
    this.#metrics.pending.add(key);
    const partition = this.#partitions.get(key);
    if (partition !== undefined) inferLeaderOffsetsFromFollowers(partition, this.#brokers);
    if (replica.role !== 'leader') {
      if (partition !== undefined && !this.#isLedByAnother(partition, broker))
        this.#groups.invalidateTopic(replica.topic);
      return;
    }
    if (!this.#activePartitions.has(key)) partition?.rate.resume(broker.replicasReportedMs);
    partition?.rate.add(monotonicMs, { messages: replica.logEndOffset ?? undefined });
    if (partition !== undefined) partition.lastEnd = replica.highWatermark ?? partition.lastEnd;
    this.#activePartitions.add(key);
  }

  /** Whether another broker reports the partition's log end, so that the offsets of `broker` affect no group's lag. */
  #isLedByAnother(partition: KnownPartition, broker: KnownBroker): boolean {
    const leader = this.#brokers.get(partition.report.leader);
    return leader !== broker && leader?.isWorking === true && leaderHighWatermark(partition, this.#brokers) !== null;
  }

  /**
   * Lets the rates of idle partitions fall to zero. Brokers report only changes, so a partition that is missing from
   * its leader's report is assumed not to have grown.
   */
  #decayIdleRates(brokerId: number, broker: KnownBroker, report: ObservedBrokerTelemetry): void {
    broker.replicasReportedMs = report.monotonicMs;
    const mentioned = new Set(report.replicas.map((each) => partitionName(each.topic, each.partition)));
    for (const key of this.#activePartitions) {
      const partition = this.#partitions.get(key);
      const replica = partition?.report.leader === brokerId ? broker.replicas.get(key) : undefined;
      if (partition === undefined) this.#activePartitions.delete(key);
      else if (replica !== undefined && !mentioned.has(key)) {
        partition.rate.add(report.monotonicMs, { messages: replica.logEndOffset ?? undefined });
        this.#metrics.pending.add(key);
        if ((partition.rate.perSecond('messages') ?? 0) > 0) continue;
        this.#activePartitions.delete(key);
        partition.rate.trim();
      }
    }
  }

  #applyTopic(topic: TopicReport): void {
    this.#replicaCounts = null;
    const before = this.#topics.get(topic.topic);
    // The topic was recreated between two reports, so remove the old partitions that the new topic does not have.
    if (before !== undefined && before.topicId !== topic.topicId) {
      const kept = new Set(topic.partitions.map(({ partition }) => partition));
      for (const { partition } of before.partitions)
        if (!kept.has(partition)) this.#removePartition(topic.topic, partition);
    }
    this.#topics.set(topic.topic, topic);
    this.#groups.invalidateTopic(topic.topic);
    this.#changes.topics.put(topic.topic);
    if (before?.topicId !== topic.topicId) this.ownership.observeTopic(topic.topic, topic.topicId);
    for (const report of topic.partitions) {
      const key = partitionName(topic.topic, report.partition);
      const known = this.#partitions.get(key);
      if (known !== undefined && known.topic.topicId !== topic.topicId) this.producers.forgetTopic(topic.topic);
      // If the topic was recreated, do not carry over the old partition's rate and high watermark.
      const { rate, lastEnd } =
        known?.topic.topicId === topic.topicId ? known : { rate: new CounterRates(), lastEnd: null };
      this.#partitions.set(key, { key, topic, report, rate, lastEnd });
      this.#changes.partitions.put(key);
      if (known?.report.leader !== report.leader) for (const id of report.replicas) this.#changes.brokers.touch(id);
    }
  }

  #removeTopic(name: string): void {
    const topic = this.#topics.get(name);
    if (topic === undefined) return;
    this.#replicaCounts = null;
    this.#topics.delete(name);
    this.writes.forget(name);
    this.producers.forgetTopic(name);
    this.#groups.invalidateTopic(name);
    this.#changes.topics.remove(name);
    for (const { partition } of topic.partitions) this.#removePartition(name, partition);
  }

  #removePartition(topic: string, partition: number): void {
    const key = partitionName(topic, partition);
    const replicas = this.#partitions.get(key)?.report.replicas ?? [];
    this.#partitions.delete(key);
    this.#metrics.pending.delete(key);
    this.#changes.partitions.remove(key);
    for (const id of replicas) {
      this.#changes.brokers.touch(id);
      this.#brokers.get(id)?.replicas.delete(key);
    }
  }

  view(): ClusterView {
    return {
      ...this.#facts,
      ...this.#producerUpdates.published,
      monotonicMs: this.#monotonicMs,
      wallMs: this.#wallMs,
      brokers: this.brokerViews(),
      groups: this.#groups.views(),
      ...this.#controllerViews(),
      topics: this.topicViews(),
      partitions: [...this.#partitions.values()].map((partition) => buildPartitionView(partition, this.#brokers)),
      quorum: this.#quorumView(),
      events: [...this.#events.newest],
    };
  }

  /** Returns the given partitions and the groups that read them. On a large cluster it costs far less than `view`. */
  partialView(keys: readonly string[]): Pick<ClusterView, 'brokers' | 'quorum' | 'partitions' | 'groups'> {
    return {
      brokers: this.brokerViews(),
      quorum: this.#quorumView(),
      partitions: lookUpValues(this.#partitions, keys).map((each) => buildPartitionView(each, this.#brokers)),
      groups: this.#groups.viewsOfReaders(keys),
    };
  }

  topicViews(): readonly TopicView[] {
    return [...this.#topics.values()].map(buildTopicView);
  }

  /** Returns an empty list if the topic is unknown. */
  partitionViews(topic: string): readonly PartitionView[] {
    const keys = this.#topics.get(topic)?.partitions.map(({ partition }) => partitionName(topic, partition)) ?? [];
    return lookUpValues(this.#partitions, keys).map((each) => buildPartitionView(each, this.#brokers));
  }

  /** Returns a partition's highest known high watermark, even if it has no leader now, or null if none is known. */
  lastHighWatermark(topic: string, partition: number): number | null {
    const known = this.#partitions.get(partitionName(topic, partition));
    return known === undefined ? null : lastKnownHighWatermark(known, this.#brokers);
  }

  topicIdOf(topic: string): string | null {
    return this.#topics.get(topic)?.topicId ?? null;
  }

  /** Returns the brokers assigned to a partition, or an empty list if the partition is unknown. */
  replicasOf(topic: string, partition: number): readonly number[] {
    return this.#partitions.get(partitionName(topic, partition))?.report.replicas ?? [];
  }

  brokerViews(): readonly BrokerView[] {
    return this.#nodeViews(this.#brokers.keys(), false);
  }

  /**
   * Returns only the brokers and groups, for periodic metrics sampling. Building the full view with all partitions
   * would be too expensive. The lag of a stopped group can be some seconds old, unless it is one of `openedGroupIds`.
   */
  samplingView(openedGroupIds: readonly string[] = []): Pick<ClusterView, 'brokers' | 'groups' | 'monotonicMs'> {
    this.#groups.views(openedGroupIds);
    return { brokers: this.brokerViews(), groups: this.#groups.sample(), monotonicMs: this.#monotonicMs };
  }

  /**
   * Forces subscribers to fetch a new snapshot, by leaving a gap in the sequence numbers of the updates that they
   * receive.
   */
  skipSequenceNumber(): void {
    this.#sequenceNumber += 1;
  }

  /** Returns the changes since the last call as a numbered delta, or null if there is nothing to publish. */
  takeDelta(): ClusterDelta | null {
    const services = this.clients.takeServices(this.#monotonicMs);
    if (services !== null) this.setFacts({ services });
    const declaredServices = this.clients.declared?.takeViews();
    if (declaredServices) this.setFacts({ declaredServices });
    for (const groupId of this.clients.services.takeChangedGroups()) this.#groups.onMemberChange(groupId);
    const busyTopics = this.#busyTopics.update(this.#monotonicMs, () => this.#writeRates());
    if (busyTopics !== null) this.setFacts({ busyTopics });
    const { brokers, topics, partitions, groups } = this.#changes;
    const lists = {
      brokers: this.#nodeViews(brokers.changed, false),
      removedBrokers: [...brokers.removed],
      topics: lookUpValues(this.#topics, topics.changed).map(buildTopicView),
      removedTopics: [...topics.removed],
      partitions: lookUpValues(this.#partitions, partitions.changed).map((each) =>
        buildPartitionView(each, this.#brokers),
      ),
      figures: this.#takeMetrics(),
      removedPartitions: [...partitions.removed],
      groups: this.groupViews(groups.changed),
      removedGroups: [...groups.removed],
      events: this.#events.takePending(),
    };
    const isSame = Object.values(lists).every(({ length }) => length === 0);
    const producers = this.#producerUpdates.take(this.#monotonicMs);
    const hasControllerChange = [...brokers.changed].some((id) => this.brokerFacts(id)?.isDedicatedController);
    if (isSame && !hasControllerChange && producers === null && !this.#factsChanged && !this.#quorumChanged)
      return null;
    const cluster = {
      ...(this.#factsChanged ? this.#facts : {}),
      ...producers,
      ...(hasControllerChange ? this.#controllerViews() : {}),
      ...(this.#quorumChanged ? { quorum: this.#quorumView() } : {}),
      monotonicMs: this.#monotonicMs,
      wallMs: this.#wallMs,
    };
    this.#factsChanged = false;
    this.#quorumChanged = false;
    for (const each of Object.values(this.#changes)) each.clear();
    this.#sequenceNumber += 1;
    return { number: this.#sequenceNumber, cluster, ...lists };
  }

  #takeMetrics(): readonly PackedTopicMetrics[] {
    for (const key of this.#changes.partitions.changed) this.#metrics.pending.delete(key);
    return this.#metrics.take(this.#monotonicMs, (key) => {
      const partition = this.#partitions.get(key);
      return partition && buildPartitionView(partition, this.#brokers);
    });
  }

  #controllerViews(): Pick<ClusterView, 'controllers'> {
    const controllers = this.#nodeViews(this.#brokers.keys(), true);
    return controllers.length === 0 ? {} : { controllers };
  }

  /** Returns the views of either the dedicated controllers or the brokers among `ids`. */
  #nodeViews(ids: Iterable<number>, areControllers: boolean): BrokerView[] {
    const counts = this.counts;
    const described = this.#describedQuorum;
    const controllerId = described === null ? activeControllerOf(this.#brokers) : described.leaderId;
    return lookUpValues(this.#brokers, ids)
      .filter(({ facts }) => (facts.isDedicatedController === true) === areControllers)
      .map((broker) => broker.view(broker.facts.id === controllerId, counts.get(broker.facts.id)));
  }

  #quorumView(): QuorumView {
    return this.#describedQuorum ?? buildQuorumView(this.#brokers, this.#monotonicMs);
  }
}
