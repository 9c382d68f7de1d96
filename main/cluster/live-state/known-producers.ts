// The account of the responses to each producer, by process, client id and topic. It combines the reports of all brokers, and
// the stage, Services, the Producers screen and the results of failures all read it. No clock is read.

import type { ProducerConnection, ProducerReport, WriteOutcome } from '../../broker/contract.ts';
import {
  activeProducerMs,
  maxRememberedProducers,
  type InstanceKey,
  type ProducerAccount,
  type ProducerCosts,
  type WriteGap,
  type WriteVisit,
} from '../../contract/producer-views.ts';
import { nameWriter } from '../../contract/service-views.ts';
import type { ProducerView } from '../../contract/views.ts';
import { transactionsTopic } from '../../core/partitions/internal-topics.ts';
import type { Interval } from '../../core/interval.ts';
import { maxObservedProducers, isHighwaterClientId } from '../../core/clients/own-clients.ts';
import { pauseMsMin, recentMs } from '../../core/clients/pauses.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { HeldReports } from '../services/held-reports.ts';
import {
  findProcessClient,
  hasClosedUnidentified,
  isInDoubt,
  serviceField,
  type ProcessClient,
  type Sender,
} from '../services/senders.ts';
import { ServiceDirectory } from '../services/service-directory.ts';
import { WriteLedger } from '../losses/write-ledger.ts';
import { isDemoProducer, isExperimentTopic, ownerOf } from '../../contract/ownership.ts';
import type { ObservedBrokerTelemetry } from './cluster-report.ts';
import { CounterRates } from './counter-rates.ts';
import { buildProducerView, type KnownProducer } from './known-producer.ts';
import { mergeProducerViews, type ProcessWrites } from './merge-producer-views.ts';
import { PartitionWrites, steadyMs, type LeaderState } from './partition-writes.ts';
import { ProducerInstances } from './producer-instances.ts';
import { ProducerHistory } from './producer-history.ts';
import type { ProducerSurroundings } from './producer-surroundings.ts';
import type { CountedRejection } from './rejected-records.ts';
import { SeenProducers } from './seen-producers.ts';
import { splitByProcess, type ReportPart } from './split-by-process.ts';
import { UnresolvedWrites } from './unresolved-writes.ts';
import { copyConditions, type WriteConditions } from './write-conditions.ts';

type Telemetry = Pick<ObservedBrokerTelemetry, 'monotonicMs' | 'producers' | 'removedReplicas'>;

/** A broker's report, with the sender of each of its connections. */
type RoutedReport = {
  readonly brokerId: number;
  readonly report: ProducerReport;
  readonly senderOf: (connectionId: number | undefined) => Sender;
  readonly nowMs: number;
};

const toPairKey = ({ topic, clientId }: Pick<ProducerReport, 'topic' | 'clientId'>): string => `${topic} ${clientId}`;
const topicOfPair = (pairKey: string): string => pairKey.slice(0, pairKey.indexOf(' '));
const toKey = ({ client, report }: ReportPart): string => `${client?.number ?? ''} ${toPairKey(report)}`;

/** The account keeps updating this record, which must not change the evidence of a final result. */
const copyOldestRecord = (each: WriteGap): WriteGap =>
  each.gap.oldestRecord ? { ...each, gap: { ...each.gap, oldestRecord: { ...each.gap.oldestRecord } } } : each;

/** The rate of a process that follows another with its client id covers this long before its first write. */
const rateLeadMs = 2000;
/** A silent producer stays listed for this long. */
const listedMs = 60_000;
/** Beyond these numbers, the oldest entries are dropped. */
const gapsMax = 20_000;
const visitsMax = 20_000;
const rejectionsMax = 20_000;
const instanceClientsMax = 20_000;
/** Rejections of the same kind within this time share an entry. */
const rejectionMergeMs = 500;
/** Even an idle broker reports every two seconds. */
const reportAgeMsMax = 3000;
/** A broker with traffic reports more often than this. */
const busyReportAgeMsMax = 500;

export class KnownProducers implements ProducerAccount {
  readonly history = new ProducerHistory();
  readonly seen = new SeenProducers();
  readonly ledger: WriteLedger;
  readonly #producers = new Map<string, KnownProducer>();
  readonly #surroundings: ProducerSurroundings;
  /** These outlive the listing of a silent producer, so that its return still ends its gap. */
  readonly #instances = new Map<string, ProducerInstances>();
  #endedGaps: WriteGap[] = [];
  #endedVisits: WriteVisit[] = [];
  #rejections: CountedRejection[] = [];
  readonly #directory: ServiceDirectory;
  readonly #held = new HeldReports();
  readonly #present: WriteConditions;
  /** The conditions of the past, while the evidence that waited for a lookup is being applied. */
  #past: WriteConditions | null = null;
  readonly #clientsByProducerId = new Map<number, ProcessClient>();
  readonly #unresolved = new UnresolvedWrites();
  /** The client behind each instance, by the instance's number, and behind each rejection. */
  readonly #instanceClients = new Map<number, ProcessClient>();
  readonly #rejectionClients = new WeakMap<CountedRejection, ProcessClient>();
  #nextInstance = 0;
  #processWrites: readonly ProcessWrites[] = [];
  /** The last time at which a producer's writes were left out, because there were too many producers. */
  #unobservedMs = -Infinity;
  #nowMs = 0;
  /** The time at which each broker sent the latest report that has arrived. */
  readonly #reportedMs = new Map<number, number>();

  constructor(surroundings: ProducerSurroundings, directory = new ServiceDirectory()) {
    this.#directory = directory;
    this.#surroundings = surroundings;
    this.ledger = new WriteLedger(surroundings);
    this.#present = { ...surroundings, findFailureMs: () => this.ledger.failureMs, reportedMs: this.#reportedMs };
  }

  /** Whether any broker has reported on its producers. */
  get isReported(): boolean {
    return this.#reportedMs.size > 0;
  }

  /** `untilMs` is the end of the period whose evidence is needed. */
  isBehind(nowMs: number, untilMs = nowMs): boolean {
    return Math.min(this.#held.oldestMs, this.#directory.pendingSinceMs) <= untilMs || this.areReportsOverdue(nowMs);
  }

  /** Whether the latest report of a healthy broker is too old to describe the present. */
  areReportsOverdue(nowMs: number): boolean {
    return [...this.#reportedMs].some(
      ([id, atMs]) => nowMs - atMs > reportAgeMsMax && this.#surroundings.isHealthy(id),
    );
  }

  apply(brokerId: number, { monotonicMs, producers, removedReplicas }: Telemetry): void {
    if (producers === undefined) return;
    this.#reportedMs.set(brokerId, monotonicMs);
    this.#held.release();
    for (const report of producers) {
      if ('unobservedMs' in report) this.#unobservedMs = monotonicMs;
      else if ('endedMs' in report) this.ledger.transactions.add(report);
      else this.#addReport(brokerId, report, monotonicMs);
    }
    for (const name of removedReplicas) this.ledger.closeReplica(brokerId, name);
  }

  get #conditions(): WriteConditions {
    return this.#past ?? this.#present;
  }

  /** Runs `apply` once the senders' lookups have ended, under the conditions of the present moment. */
  #hold(pairKey: string, senders: readonly Sender[], atMs: number, apply: () => void): void {
    const conditions = copyConditions(this.#conditions, topicOfPair(pairKey));
    const applyInPast = (): void => {
      this.#past = conditions;
      try {
        apply();
      } finally {
        this.#past = null;
      }
    };
    this.#held.hold(pairKey, { senders, atMs, apply: applyInPast });
  }

  /** Removes the producers of a deleted topic, so that they are not listed for a new topic with the same name. */
  forgetTopic(topic: string): void {
    this.history.forgetTopic(topic);
    this.seen.forgetTopic(topic);
    this.ledger.forgetTopic(topic);
    for (const key of this.#held.keys) if (topicOfPair(key) === topic) this.#held.discard(key);
    for (const [key, each] of this.#instances) if (each.topic === topic) this.#instances.delete(key);
    for (const [key, { latest }] of this.#producers) if (latest.topic === topic) this.#producers.delete(key);
  }

  findCosts(fromMs: number, toMs: number): ProducerCosts {
    const all = [...this.#instances.values()];
    const active = all
      .flatMap((each) => each.listSince(fromMs - activeProducerMs))
      .filter(({ firstSeenMs }) => firstSeenMs <= toMs);
    const pairsWithProcess = new Set(
      active.filter(({ instance }) => this.#instanceClients.has(instance)).map(toPairKey),
    );
    const findConsumption = this.#directory.inspectConsumption();
    const instances = active.map((instance) => {
      const client = this.#instanceClients.get(instance.instance) ?? null;
      const consumption = findConsumption(client);
      const isIncomplete =
        pairsWithProcess.has(toPairKey(instance)) &&
        this.#unresolved.mayAffect(instance, { fromMs: fromMs - recentMs, toMs });
      return {
        ...instance,
        ...serviceField(client),
        ...(consumption && { consumption }),
        ...(isIncomplete && { isIncomplete }),
        ...(isIncomplete && client === null && { mayBelongToService: true as const }),
      };
    });
    const openGaps = [...this.#instances].flatMap(([key, each]) =>
      each.listOpenGaps(this.#producers.get(key)?.nowMs ?? this.#nowMs),
    );
    const gaps = [...this.#endedGaps, ...openGaps].filter(({ gap }) => gap.toMs > fromMs && gap.fromMs <= toMs);
    const visits = [...this.#endedVisits, ...all.flatMap((each) => each.listLatestVisits())].filter(
      ({ firstMs, lastMs }) => lastMs >= fromMs - activeProducerMs && firstMs <= toMs,
    );
    const rejections = new Map(
      this.#rejections
        .filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
        .map((each) => [each, { ...each, ...serviceField(this.#rejectionClients.get(each)) }]),
    );
    for (const { partitions, nowMs } of this.#producers.values())
      for (const writes of partitions.values()) writes.rejected.addPending(rejections, nowMs, writes.isBlocked);
    return {
      instances,
      gaps: gaps.map(copyOldestRecord).map(this.#addService),
      visits: visits.map(this.#addService),
      rejections: [...rejections.values()],
      isComplete: this.#unobservedMs < fromMs - recentMs,
    };
  }

  readonly #addService = <Item extends InstanceKey>(item: Item): Item => {
    const field = serviceField(this.#instanceClients.get(item.instance));
    return field.service === undefined ? item : { ...item, ...field };
  };

  /** Returns the writes of each service to each topic as of the latest `update`, sorted by name. */
  listServiceWrites(): readonly ProducerView[] {
    return mergeProducerViews(this.#processWrites, nameWriter);
  }

  /** Advances every producer to `nowMs`, and returns the writes of each client id to each topic, sorted by client id. */
  update(nowMs: number): readonly ProducerView[] {
    this.#nowMs = nowMs;
    this.#directory.updateNames();
    this.#held.release();
    for (const pairKey of this.#held.keys) this.#hold(pairKey, [], nowMs, () => this.#advance(nowMs, pairKey));
    this.#advance(nowMs);
    this.seen.keepConnectionsOf(this.#surroundings.isReachable);
    const all: ProcessWrites[] = [];
    for (const producer of this.#producers.values()) {
      const { latest, brokerIds, seenMs } = producer;
      // The page shows the demo from the view of the workload.
      if (isDemoProducer(this.#surroundings.ownership(), latest)) continue;
      const view = buildProducerView(producer, this.#unresolved);
      all.push({ view, isConnected: brokerIds.size > 0, seenMs });
    }
    this.#processWrites = all;
    const withoutServices = all.map(({ view: { service: _service, ...view }, ...rest }) => ({ ...rest, view }));
    return mergeProducerViews(withoutServices, ({ clientId }) => clientId);
  }

  /** Advances the producers of one client id and topic, or else all whose reports are complete. */
  #advance(nowMs: number, onlyPairKey?: string): void {
    for (const [key, producer] of this.#producers) {
      const { client, latest, partitions, brokerIds, seenMs } = producer;
      const pairKey = toPairKey(latest);
      if (onlyPairKey === undefined ? this.#held.mustHold(pairKey) : pairKey !== onlyPairKey) continue;
      producer.nowMs = nowMs;
      const exitedMs = client?.process.exitedMs ?? null;
      if (exitedMs !== null && (this.#past === null || exitedMs <= nowMs)) {
        producer.instances.markExited(exitedMs);
        brokerIds.clear();
      }
      producer.block = this.#updatePartitions(producer, nowMs);
      producer.rates.add(nowMs, { records: producer.records });
      const isDeleted = this.#conditions.assignmentOf(latest.topic, 0) === undefined;
      if (isDeleted ? nowMs - seenMs > steadyMs && producer.block === null : partitions.size === 0)
        this.#producers.delete(key);
    }
  }

  /** Starts and ends the blocks of a producer's partitions, and returns the longest one. A proven block takes precedence. */
  #updatePartitions(producer: KnownProducer, nowMs: number): Interval | null {
    const { assignmentOf, hasClientFault, isAlive, isReachable } = this.#conditions;
    const isConnected = producer.brokerIds.size > 0;
    producer.instances.checkBrokers(nowMs);
    const coordinators = [...producer.transactionPartitions].flatMap(
      (partition) => assignmentOf(transactionsTopic, partition)?.leader ?? [],
    );
    const hung = this.#listHungBrokers(nowMs);
    const unresponsiveIds = [...producer.brokerIds].filter((id) => isAlive(id) && !isReachable(id));
    const blocks = [...producer.partitions].flatMap(([partition, writes]) => {
      const leader = assignmentOf(producer.latest.topic, partition)?.leader;
      for (const [id, sinceMs] of hung)
        if (id !== leader && producer.instances.obstructAtFormerLeader(partition, id, sinceMs))
          writes.noteHungBroker(sinceMs, nowMs);
      // A producer that has not learned of a failover still waits for its former leader.
      for (const id of unresponsiveIds)
        if (id !== leader) producer.instances.obstructAtFormerLeader(partition, id, nowMs);
      const neededIds = leader === undefined ? [] : [leader, ...coordinators];
      const state = this.#findLeaderState(neededIds);
      const hasObstacle = state !== 'reachable' || neededIds.some(hasClientFault);
      if (hasObstacle) producer.instances.obstruct(partition, nowMs);
      const block = writes.update(nowMs, state, isConnected, () => producer.instances.listOpenGapsOn(partition, nowMs));
      const change = writes.rejected.takeUnconfirmedChange(nowMs, writes.isBlocked);
      producer.rejectedRecords += change;
      producer.unconfirmedRecords += change;
      if (change !== 0) this.history.addUnconfirmed(producer.latest.clientId, producer.latest.topic, change);
      if (block === null && nowMs - writes.seenMs > listedMs && writes.rejected.isEmpty)
        producer.partitions.delete(partition);
      return block ?? [];
    });
    const provenMs = ({ least }: Interval): number => (least >= pauseMsMin ? least : 0);
    return (
      blocks.sort((one, other) => provenMs(other) - provenMs(one) || (other.most ?? 0) - (one.most ?? 0))[0] ?? null
    );
  }

  /** A broker that hangs, or that another program has stopped, still counts as running. Only its silence reveals it. */
  #listHungBrokers(nowMs: number): readonly (readonly [brokerId: number, silentSinceMs: number])[] {
    const { isReachable, isHealthy, reportedMs } = this.#conditions;
    return [...reportedMs].filter(
      ([id, atMs]) => nowMs - atMs > busyReportAgeMsMax && !isHealthy(id) && isReachable(id),
    );
  }

  #findLeaderState(brokerIds: readonly number[]): LeaderState {
    const { isReachable, isRefusing } = this.#conditions;
    const lostIds = brokerIds.filter((brokerId) => !isReachable(brokerId));
    if (lostIds.length === 0) return 'reachable';
    return lostIds.every(isRefusing) ? 'refusing' : 'unresponsive';
  }

  /** The ledger takes a report at once, because it names the writers only when it is queried. */
  #addReport(brokerId: number, report: ProducerReport, nowMs: number): void {
    const findSender = (socketId?: string): Sender => this.#directory.findSender(brokerId, socketId, report.clientId);
    const senders = new Map(report.connections.map(({ id, socketId }) => [id, findSender(socketId)]));
    const senderOf = (connectionId = -1): Sender => senders.get(connectionId) ?? findSender();
    this.history.add(report, nowMs);
    this.ledger.addReport(brokerId, report, senderOf, nowMs);
    const apply = (): void => this.#addRouted({ brokerId, report, senderOf, nowMs });
    const [pairKey, all] = [toPairKey(report), [...senders.values()]];
    if (this.#held.mustHold(pairKey, all)) this.#hold(pairKey, all, nowMs, apply);
    else apply();
  }

  #addRouted(routed: RoutedReport): void {
    const { report, senderOf } = routed;
    for (const { id, producerId } of report.connections)
      if (producerId !== null) this.#followProducerId(producerId, senderOf(id));
    for (const part of splitByProcess(report, senderOf))
      if (!this.#isLeftOver(part, senderOf)) this.#addPart(routed, part);
  }

  /** A producer id belongs to one process, so it identifies a connection that closed before its lookup. */
  #followProducerId(producerId: number, sender: Sender): void {
    const [client, known] = [findProcessClient(sender), this.#clientsByProducerId.get(producerId)];
    if (client !== null) setBounded(this.#clientsByProducerId, producerId, client, instanceClientsMax);
    else if (known?.clientId === sender.clientId) this.#directory.adopt(sender, known);
  }

  /**
   * A broker that returns finds requests on connections that have long since closed, and whose processes can no longer be
   * looked up. They got no response, so they must not appear as a new client beside the service that probably sent them.
   */
  #isLeftOver(part: ReportPart, senderOf: RoutedReport['senderOf']): boolean {
    const { outcomes, connections } = part.report;
    if (part.client !== null || this.#producers.has(toKey(part))) return false;
    const isUnanswered = outcomes.every(({ kind }) => kind === 'abandoned' || kind === 'waiting');
    return isUnanswered && connections.every(({ id }) => isInDoubt(senderOf(id))) && this.#hasNamesake(part.report);
  }

  #hasNamesake({ topic, clientId }: ProducerReport): boolean {
    return [...this.#producers.values()].some(({ latest }) => latest.topic === topic && latest.clientId === clientId);
  }

  #addPart({ brokerId, senderOf, nowMs }: RoutedReport, part: ReportPart): void {
    const { client, report } = part;
    const ownership = this.#surroundings.ownership();
    const isOwn = isDemoProducer(ownership, report) || ownerOf(ownership, 'client', report.clientId) === 'tour';
    const isUnidentified = report.connections.every(({ id }) => hasClosedUnidentified(senderOf(id)));
    if (report.outcomes.length > 0) this.history.noteOrigin(report, isUnidentified);
    if (!isOwn && !isExperimentTopic(ownership, report.topic)) this.seen.add(brokerId, report, client, isUnidentified);
    const producer = isHighwaterClientId(report.clientId) ? null : this.#producerOf(part, nowMs);
    if (producer !== null) this.#addWrites(brokerId, producer, report, nowMs);
    this.#instances.get(toKey(part))?.updateConnections(brokerId, report.connections, nowMs);
    if (producer === null || client !== null) return;
    this.#unresolved.add(report, senderOf);
    producer.isUnidentified &&= isUnidentified;
  }

  #addWrites(brokerId: number, producer: KnownProducer, report: ProducerReport, nowMs: number): void {
    const connections = new Map(report.connections.map((each) => [each.id, each]));
    for (const reported of report.outcomes) {
      const writes = this.#writesOf(producer, reported.partition);
      writes.touch(nowMs);
      producer.latest = report;
      producer.seenMs = nowMs;
      // A broker can finish a request after it has reported the end of its connection.
      const connection = connections.get(reported.connectionId);
      if (connection !== undefined) this.#addToGaps(brokerId, producer, connection, reported);
      if (reported.kind !== 'sent') this.#addOutcome(brokerId, producer, writes, reported, (connection ?? report).acks);
    }
    this.#addTransactions(producer, report);
    producer.isIdempotent = report.receipts.at(-1)?.isIdempotent ?? producer.isIdempotent;
    producer.failedRequests += report.failedRequests;
    const { isReachable } = this.#conditions;
    if (report.isConnected) producer.brokerIds.add(brokerId);
    // A network cut also closes connections, but does not mean that the producer has exited.
    else if (isReachable(brokerId)) {
      producer.brokerIds.delete(brokerId);
      if (![...producer.brokerIds].some(isReachable)) producer.brokerIds.clear();
    }
  }

  #addTransactions({ transactionPartitions }: KnownProducer, { receipts }: ProducerReport): void {
    let count = 0;
    for (const { transactionalId } of receipts) {
      if (transactionalId === undefined) continue;
      while (this.#conditions.assignmentOf(transactionsTopic, count) !== undefined) count += 1;
      if (count > 0) transactionPartitions.add(coordinatorPartition(transactionalId, count));
    }
  }

  readonly #addEndedVisit = (visit: WriteVisit): void => {
    if (this.#endedVisits.push(visit) > visitsMax) this.#endedVisits.splice(0, visitsMax / 10);
  };

  #addToGaps(brokerId: number, producer: KnownProducer, connection: ProducerConnection, outcome: WriteOutcome): void {
    for (const ended of producer.instances.add(brokerId, connection, outcome, this.#conditions.findFailureMs()))
      if (this.#endedGaps.push(ended) > gapsMax) this.#endedGaps.shift();
  }

  #addOutcome(
    brokerId: number,
    producer: KnownProducer,
    writes: PartitionWrites,
    outcome: WriteOutcome,
    acks: number,
  ): void {
    const { kind, partition, records, atMs, error } = outcome;
    const { clientId, topic } = producer.latest;
    const isLeader = this.#conditions.assignmentOf(topic, partition)?.leader === brokerId;
    if (kind === 'accepted') {
      producer.records += records;
      // With acks=all, the followers have the records, so they survive even if the response comes from a former leader.
      writes.staleLeader = isLeader || acks === -1 ? null : brokerId;
    }
    if (outcome.isStored) writes.rejected.markStored(outcome);
    // A broker that returns finds requests that their clients have long since sent to its successor.
    const isLeftOver = kind === 'abandoned' && !isLeader;
    if (kind === 'accepted' || kind === 'rejected') writes.settle(outcome);
    else if (!isLeftOver) writes.wait(outcome);
    if (error === null) return;
    producer.lastError = error;
    const rejection = this.#rejectionOf({ clientId, topic, partition, error, atMs }, producer.client);
    if (outcome.isFirstError) rejection.requests += 1;
    // With acks=0, the producer never gets the error, so an equal record that follows is no retry.
    if (kind === 'retriable' && acks !== 0) {
      writes.rejected.reject(outcome, rejection);
      return;
    }
    const status = outcome.mayBeUnread || kind === 'retriable' ? 'unconfirmed' : 'final';
    rejection[status] += records;
    producer.rejectedRecords += records;
    if (status === 'unconfirmed') producer.unconfirmedRecords += records;
  }

  #rejectionOf(
    subject: Omit<CountedRejection, 'requests' | 'final' | 'unconfirmed' | 'retried'>,
    client: ProcessClient | null,
  ): CountedRejection {
    const { clientId, topic, partition, error, atMs } = subject;
    for (let index = this.#rejections.length - 1; index >= 0; index--) {
      const known = this.#rejections[index];
      if (known === undefined || atMs - known.atMs > rejectionMergeMs) break;
      if (
        known.clientId === clientId &&
        (this.#rejectionClients.get(known) ?? null) === client &&
        known.topic === topic &&
        known.partition === partition &&
        known.error === error
      )
        return known;
    }
    const rejection = { ...subject, requests: 0, final: 0, unconfirmed: 0, retried: 0 };
    if (client !== null) this.#rejectionClients.set(rejection, client);
    if (this.#rejections.push(rejection) > rejectionsMax) this.#rejections.shift();
    return rejection;
  }

  #writesOf(producer: KnownProducer, partition: number): PartitionWrites {
    const known = producer.partitions.get(partition);
    if (known !== undefined) return known;
    const writes = new PartitionWrites();
    producer.partitions.set(partition, writes);
    return writes;
  }

  /** Makes room for a new producer. Returns false if every known one is connected or has records in doubt. */
  #dropExitedProducer(): boolean {
    for (const [key, { brokerIds, partitions }] of this.#producers) {
      const isFinished = brokerIds.size === 0 && [...partitions.values()].every(({ rejected }) => rejected.isEmpty);
      if (isFinished) return this.#producers.delete(key);
    }
    return false;
  }

  #producerOf(part: ReportPart, nowMs: number): KnownProducer | null {
    const { client, report } = part;
    const key = toKey(part);
    const known = this.#producers.get(key);
    if (known !== undefined) return known;
    // The closing of an idle connection does not bring back a producer that is no longer listed.
    if (report.outcomes.length === 0) return null;
    if (this.#producers.size >= maxObservedProducers && !this.#dropExitedProducer()) {
      this.#unobservedMs = nowMs;
      return null;
    }
    const firstSeenMs = report.outcomes[0]?.receivedMs ?? nowMs;
    const takeNumber = (): number => {
      if (client !== null) setBounded(this.#instanceClients, this.#nextInstance, client, instanceClientsMax);
      return this.#nextInstance++;
    };
    // A script that runs repeatedly may write all its records before the first sample of its own rate.
    const rates = new CounterRates();
    if (this.#hasNamesake(report)) rates.add(nowMs - rateLeadMs, { records: 0 });
    const instances =
      this.#instances.get(key) ??
      new ProducerInstances(report.clientId, report.topic, () => this.#conditions, this.#addEndedVisit, takeNumber);
    this.#instances.set(key, instances);
    const producer: KnownProducer = {
      client,
      nowMs: Math.min(this.#nowMs, nowMs),
      isUnidentified: client === null,
      block: null,
      partitions: new Map(),
      brokerIds: new Set(),
      rates,
      instances,
      transactionPartitions: new Set(),
      latest: report,
      isIdempotent: undefined,
      firstSeenMs,
      seenMs: 0,
      records: 0,
      failedRequests: 0,
      rejectedRecords: 0,
      unconfirmedRecords: 0,
      lastError: null,
    };
    this.#producers.set(key, producer);
    for (const oldest of this.#instances.keys()) {
      if (this.#instances.size <= maxRememberedProducers) break;
      if (!this.#producers.has(oldest)) this.#instances.delete(oldest);
    }
    return producer;
  }
}
