// The account of the responses to each producer, by client id and topic. It combines the reports of all brokers, and the
// stage, Flow, the Producers screen and the results of failures all read it. No clock is read.

import type { ProducerReport, TopicLookup, WriteOutcome } from '../../broker/contract.ts';
import type { ProducerAccount, ProducerCosts, Wait, WritePath } from '../../contract/producer-views.ts';
import type { ProducerView } from '../../contract/views.ts';
import { findPauses, toPublicPause } from '../../contract/waits.ts';
import { copiesInputTimestamps, keepsTimestamps } from '../../core/client-libraries.ts';
import { transactionsTopic } from '../../core/internal-topics.ts';
import { isExact, type Interval } from '../../core/interval.ts';
import { demoClientId, isBuiltInProducerClientId, maxObservedProducers } from '../../core/own-clients.ts';
import { aftermathMs, pauseMsMin, recentMs } from '../../core/pauses.ts';
import { setBounded } from '../../core/set-bounded.ts';
import { coordinatorPartition } from '../../wire/protocol/partitioning.ts';
import { WriteLedger, type LedgerSurroundings } from '../losses/write-ledger.ts';
import type { ObservedBrokerTelemetry } from './cluster-report.ts';
import { CounterRates } from './counter-rates.ts';
import { PartitionWrites, steadyMs, type Block, type ProducerEvidence } from './partition-writes.ts';
import { ProducerHistory } from './producer-history.ts';
import type { CountedRejection } from './rejected-records.ts';

export type ProducerSurroundings = LedgerSurroundings & {
  /** Whether a broker is working and not cut off from clients. */
  isReachable(brokerId: number): boolean;
  /** Whether a broker's process is gone, so that connections to it are refused, while another broker is reachable. */
  isRefusing(brokerId: number): boolean;
};

type Telemetry = Pick<ObservedBrokerTelemetry, 'monotonicMs' | 'producers' | 'removedReplicas'>;

type KnownProducer = {
  readonly partitions: Map<number, PartitionWrites>;
  /** The brokers to which the producer has an open connection. It is empty once the producer has exited. */
  readonly brokerIds: Set<number>;
  readonly rates: CounterRates;
  readonly lookupsMs: number[];
  /** The partitions of `__transaction_state` whose leaders coordinate the producer's transactions. */
  readonly transactionPartitions: Set<number>;
  latest: Pick<ProducerReport, 'clientId' | 'topic' | 'acks' | 'timeoutMs' | 'software'>;
  seenMs: number;
  disconnectedMs: number;
  /** The smallest age that a batch had when it was acknowledged, or null before the first acknowledgement. */
  usualAgeMs: number | null;
  /** The age of the batch that was acknowledged last. */
  lastAgeMs: number;
  /** The timestamp of the first acknowledged batch, for as long as it is the only one. */
  onlyStampedMs: number | null;
  /** Whether the application is known to set the timestamps of its records. */
  copiesTimestamps: boolean;
  records: number;
  failedRequests: number;
  rejectedRecords: number;
  lastError: string | null;
  /** The pauses of the latest failure. */
  lastPauses: readonly Wait[];
};

/** A silent producer, and the duration of its last block, stay listed for this long. */
const listedMs = 60_000;
/** Beyond these numbers, the oldest entries are dropped. */
const blocksMax = 20_000;
const rejectionsMax = 20_000;
const lookupsMax = 1000;
const clockSamplesMax = 30;
/** Rejections of the same kind within this time share an entry. */
const rejectionMergeMs = 500;
/** Timestamps whose usual age is outside this range come from another clock, or were set by the application. */
const usualAgeMs = { min: -250, max: 1500 };

export class KnownProducers implements ProducerAccount {
  readonly history = new ProducerHistory();
  readonly ledger: WriteLedger;
  readonly #producers = new Map<string, KnownProducer>();
  readonly #surroundings: ProducerSurroundings;
  readonly #blocks = new Map<Block, WritePath>();
  readonly #rejections: CountedRejection[] = [];
  /** Samples of the wall clock minus the monotonic clock. Each is too large by the time that its report took. */
  readonly #clockOffsetsMs: number[] = [];
  /** The last time at which a producer's writes were left out, because there were too many producers. */
  #unobservedMs = -Infinity;
  #nowMs = 0;

  constructor(surroundings: ProducerSurroundings) {
    this.#surroundings = surroundings;
    this.ledger = new WriteLedger(surroundings);
  }

  /** Takes a broker's report, which arrived at `wallMs`. */
  apply(brokerId: number, { monotonicMs, producers, removedReplicas }: Telemetry, wallMs: number): void {
    if (producers === undefined) return;
    if (this.#clockOffsetsMs.push(wallMs - monotonicMs) > clockSamplesMax) this.#clockOffsetsMs.shift();
    for (const report of producers) {
      if ('lookupMs' in report) this.#addLookup(report);
      else if ('unobservedMs' in report) this.#unobservedMs = monotonicMs;
      else if ('endedMs' in report) this.ledger.transactions.add(report);
      else this.#addReport(brokerId, report, monotonicMs);
    }
    for (const name of removedReplicas) this.ledger.closeReplica(brokerId, name);
  }

  /** Removes the producers of a deleted topic, so that they are not listed for a new topic with the same name. */
  forgetTopic(topic: string): void {
    this.history.forgetTopic(topic);
    this.ledger.forgetTopic(topic);
    for (const [key, { latest }] of this.#producers) if (latest.topic === topic) this.#producers.delete(key);
  }

  findCosts(fromMs: number, toMs: number): ProducerCosts {
    const blocks = [...this.#blocks]
      .filter(([{ waits }]) => waits.some((wait) => wait.toMs > fromMs && wait.fromMs <= toMs))
      .map(([{ waits }, path]) => ({ ...path, waits }));
    const rejections = new Map(
      this.#rejections.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).map((each) => [each, { ...each }]),
    );
    for (const { partitions } of this.#producers.values())
      for (const writes of partitions.values()) writes.rejected.addPending(rejections, this.#nowMs, writes.isBlocked);
    return { blocks, rejections: [...rejections.values()], isComplete: this.#unobservedMs < fromMs - recentMs };
  }

  /** Advances every producer to `nowMs`, and returns the views sorted by client id. */
  update(nowMs: number): readonly ProducerView[] {
    this.#nowMs = nowMs;
    const views: ProducerView[] = [];
    for (const [key, producer] of this.#producers) {
      const block = this.#updatePartitions(producer, nowMs);
      const { latest, rates, partitions, transactionPartitions, failedRequests, rejectedRecords, lastError } = producer;
      const isDeleted = this.#surroundings.assignmentOf(latest.topic, 0) === undefined;
      if (isDeleted ? nowMs - producer.seenMs > steadyMs && block === null : partitions.size === 0) {
        this.#producers.delete(key);
        continue;
      }
      rates.add(nowMs, { records: producer.records });
      const staleLeaders = [...partitions].flatMap(([partition, { staleLeader: brokerId, seenMs }]) =>
        brokerId !== null && nowMs - seenMs <= recentMs ? [{ partition, brokerId }] : [],
      );
      const blockedMs = block?.most ?? 0;
      const [lastPause] = producer.lastPauses.filter(({ toMs }) => nowMs - toMs < listedMs).sort(longestFirst);
      const lastBlocked = lastPause && toPublicPause(lastPause.durationMs);
      views.push({
        clientId: latest.clientId,
        topic: latest.topic,
        acks: latest.acks,
        ...(latest.timeoutMs === undefined ? {} : { timeoutMs: latest.timeoutMs }),
        ...(latest.software === undefined ? {} : { software: latest.software }),
        recordsPerSecond: rates.isKnown ? rates.perSecond('records') : null,
        failedRequests,
        rejectedRecords,
        lastError,
        blockedMs: blockedMs < pauseMsMin ? 0 : blockedMs,
        ...(block !== null && !isExact(block) ? { isBlockAssumed: true } : {}),
        lastBlockedMs: lastBlocked?.pauseMs ?? null,
        ...(lastBlocked?.isPauseMaximum ? { isLastBlockMaximum: true } : {}),
        ...(lastBlocked?.isPauseMinimum ? { isLastBlockMinimum: true } : {}),
        partitions: [...partitions.keys()].sort((one, other) => one - other),
        ...(transactionPartitions.size === 0 ? {} : { transactionPartitions: [...transactionPartitions] }),
        ...(staleLeaders.length === 0 ? {} : { staleLeaders }),
      });
    }
    return views.sort((one, other) => one.clientId.localeCompare(other.clientId, 'en'));
  }

  /** Starts and ends the blocks of a producer's partitions, and returns the longest one. A proven block takes precedence. */
  #updatePartitions(producer: KnownProducer, nowMs: number): Interval | null {
    const { assignmentOf, isReachable, isRefusing } = this.#surroundings;
    const evidence = evidenceOf(producer);
    // A broker that shuts down closes the connection. A search for the leader shows that the producer has not exited.
    const isConnected = producer.brokerIds.size > 0 || nowMs - (producer.lookupsMs.at(-1) ?? -Infinity) <= steadyMs;
    const coordinators = [...producer.transactionPartitions].flatMap(
      (partition) => assignmentOf(transactionsTopic, partition)?.leader ?? [],
    );
    const blocks = [...producer.partitions].flatMap(([partition, writes]) => {
      const leader = assignmentOf(producer.latest.topic, partition)?.leader;
      const lost = leader === undefined ? [] : [leader, ...coordinators].filter((brokerId) => !isReachable(brokerId));
      const state = {
        isLost: lost.length > 0,
        isSearchVisible: lost.length > 0 && lost.every(isRefusing),
        hasJustDisconnected: nowMs - producer.disconnectedMs <= steadyMs,
      };
      const block = writes.update(nowMs, state, isConnected, evidence);
      const change = writes.rejected.takeUnconfirmedChange(nowMs, writes.isBlocked);
      producer.rejectedRecords += change;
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

  #addLookup({ clientId, topic, lookupMs }: TopicLookup): void {
    const lookupsMs = this.#producers.get(`${topic} ${clientId}`)?.lookupsMs;
    if (lookupsMs === undefined || lookupMs < (lookupsMs.at(-1) ?? -Infinity) + pauseMsMin) return;
    if (lookupsMs.push(lookupMs) > lookupsMax) lookupsMs.shift();
  }

  #addReport(brokerId: number, report: ProducerReport, nowMs: number): void {
    this.history.add(report, nowMs);
    this.ledger.addReport(brokerId, report, nowMs);
    const producer = isBuiltInProducerClientId(report.clientId) ? null : this.#producerOf(report, nowMs);
    for (const reported of report.outcomes) {
      if (producer === null) {
        // The workload measures its own pauses and retries, but only the brokers know which failures were rejections.
        const { kind, partition, error, atMs, records } = reported;
        if (report.clientId === demoClientId && kind === 'rejected' && error !== null)
          this.#rejectionOf({ clientId: demoClientId, topic: report.topic, partition, error, atMs }).final += records;
        continue;
      }
      const writes = this.#writesOf(producer, reported.partition);
      writes.touch(nowMs);
      producer.latest = report;
      producer.seenMs = nowMs;
      if (reported.kind === 'accepted' && writes.isStampedOutOfOrder(brokerId, reported))
        producer.copiesTimestamps = true;
      const createdMs = this.#findCreationMs(producer, reported);
      const isAnswer = reported.kind === 'accepted' || reported.kind === 'retriable';
      const isIgnored = isAnswer && writes.mayHaveGivenUp(brokerId, reported, createdMs, evidenceOf(producer));
      const outcome: WriteOutcome = isIgnored ? { ...reported, kind: 'abandoned', error: null } : reported;
      if (reported.kind === 'accepted') producer.records += reported.records;
      if (reported.isStored || (isIgnored && reported.kind === 'accepted')) writes.rejected.markStored(reported);
      this.#addOutcome(brokerId, producer, writes, outcome, createdMs);
    }
    if (producer === null) return;
    this.#addTransactions(producer, report);
    producer.failedRequests += report.failedRequests;
    const { isReachable } = this.#surroundings;
    if (report.isConnected) producer.brokerIds.add(brokerId);
    // A network cut also closes connections, but does not mean that the producer has exited.
    else if (isReachable(brokerId)) {
      producer.brokerIds.delete(brokerId);
      producer.disconnectedMs = nowMs;
      if (![...producer.brokerIds].some(isReachable)) producer.brokerIds.clear();
    }
  }

  #addTransactions({ transactionPartitions }: KnownProducer, { receipts }: ProducerReport): void {
    let count = 0;
    for (const { transactionalId } of receipts) {
      if (transactionalId === undefined) continue;
      while (this.#surroundings.assignmentOf(transactionsTopic, count) !== undefined) count += 1;
      if (count > 0) transactionPartitions.add(coordinatorPartition(transactionalId, count));
    }
  }

  /** Returns the monotonic time of a batch's first timestamp, or of its arrival if the timestamps cannot be trusted. */
  #findCreationMs(producer: KnownProducer, { kind, createdWallMs, receivedMs, atMs }: WriteOutcome): number {
    const stampedMs = createdWallMs - Math.min(...this.#clockOffsetsMs);
    // If the second batch is stamped long before the first, the first had an event time that was recent by chance.
    if (stampedMs < (producer.onlyStampedMs ?? -Infinity) - recentMs) producer.usualAgeMs = atMs - stampedMs;
    if (kind === 'accepted') {
      producer.onlyStampedMs = producer.usualAgeMs === null ? stampedMs : null;
      addAge(producer, atMs - stampedMs);
    }
    const isStamped =
      createdWallMs > 0 && !producer.copiesTimestamps && areTimestampsCurrent(producer.usualAgeMs ?? atMs - stampedMs);
    return isStamped ? Math.min(stampedMs, receivedMs) : receivedMs;
  }

  #addOutcome(
    brokerId: number,
    producer: KnownProducer,
    writes: PartitionWrites,
    outcome: WriteOutcome,
    createdMs: number,
  ): void {
    const { kind, partition, records, atMs, error } = outcome;
    const { clientId, topic } = producer.latest;
    if (kind === 'accepted') {
      writes.staleLeader = this.#surroundings.assignmentOf(topic, partition)?.leader === brokerId ? null : brokerId;
      writes.accept(brokerId, outcome, createdMs, evidenceOf(producer), this.ledger.failureMs);
    } else if (kind === 'waiting' || kind === 'abandoned')
      writes.wait(brokerId, outcome, createdMs, evidenceOf(producer));
    if (error === null) return;
    producer.lastError = error;
    const rejection = this.#rejectionOf({ clientId, topic, partition, error, atMs });
    if (outcome.isFirstError) rejection.requests += 1;
    if (kind === 'retriable') {
      const sinceMs = writes.rejected.reject(outcome, rejection, createdMs);
      if (sinceMs === null) writes.addPastWait(outcome, createdMs, evidenceOf(producer));
      else writes.wait(brokerId, outcome, sinceMs, evidenceOf(producer));
      return;
    }
    writes.reject(outcome, createdMs, evidenceOf(producer));
    rejection[outcome.mayBeUnread ? 'unconfirmed' : 'final'] += records;
    producer.rejectedRecords += records;
  }

  #rejectionOf(subject: Omit<CountedRejection, 'requests' | 'final' | 'unconfirmed' | 'retried'>): CountedRejection {
    const { clientId, topic, partition, error, atMs } = subject;
    for (let index = this.#rejections.length - 1; index >= 0; index--) {
      const known = this.#rejections[index];
      if (known === undefined || atMs - known.atMs > rejectionMergeMs) break;
      if (
        known.clientId === clientId &&
        known.topic === topic &&
        known.partition === partition &&
        known.error === error
      )
        return known;
    }
    const rejection = { ...subject, requests: 0, final: 0, unconfirmed: 0, retried: 0 };
    if (this.#rejections.push(rejection) > rejectionsMax) this.#rejections.shift();
    return rejection;
  }

  #writesOf(producer: KnownProducer, partition: number): PartitionWrites {
    const known = producer.partitions.get(partition);
    if (known !== undefined) return known;
    const { clientId, topic } = producer.latest;
    const writes = new PartitionWrites((block) => {
      setBounded(this.#blocks, block, { clientId, topic, partition }, blocksMax);
      if (block.cause !== 'slow') addToLastFailure(producer, block);
    });
    producer.partitions.set(partition, writes);
    return writes;
  }

  #producerOf(report: ProducerReport, nowMs: number): KnownProducer | null {
    const key = `${report.topic} ${report.clientId}`;
    const known = this.#producers.get(key);
    if (known !== undefined) return known;
    // The closing of an idle connection does not bring back a producer that is no longer listed.
    if (report.outcomes.length === 0) return null;
    if (this.#producers.size >= maxObservedProducers) {
      this.#unobservedMs = nowMs;
      return null;
    }
    const producer: KnownProducer = {
      partitions: new Map(),
      brokerIds: new Set(),
      rates: new CounterRates(),
      lookupsMs: [],
      transactionPartitions: new Set(),
      latest: report,
      seenMs: 0,
      disconnectedMs: -Infinity,
      usualAgeMs: null,
      lastAgeMs: 0,
      onlyStampedMs: null,
      copiesTimestamps: copiesInputTimestamps(report.clientId),
      records: 0,
      failedRequests: 0,
      rejectedRecords: 0,
      lastError: null,
      lastPauses: [],
    };
    this.#producers.set(key, producer);
    return producer;
  }
}

const longestFirst = (one: Wait, other: Wait): number => other.toMs - other.fromMs - (one.toMs - one.fromMs);

const areTimestampsCurrent = (ageMs: number): boolean => ageMs >= usualAgeMs.min && ageMs <= usualAgeMs.max;

/** An event time can be recent by chance, so timestamps that were old count as current only after two such batches in a row. */
function addAge(producer: KnownProducer, ageMs: number): void {
  const wereOld = (producer.usualAgeMs ?? 0) > usualAgeMs.max;
  producer.usualAgeMs = Math.min(
    producer.usualAgeMs ?? Infinity,
    wereOld ? Math.max(ageMs, producer.lastAgeMs) : ageMs,
  );
  producer.lastAgeMs = ageMs;
}

function evidenceOf({
  latest,
  usualAgeMs: ageMs,
  copiesTimestamps,
  lookupsMs,
  seenMs,
  transactionPartitions,
}: KnownProducer): ProducerEvidence {
  const isCurrent = !copiesTimestamps && areTimestampsCurrent(ageMs ?? 0);
  return {
    hasExactTimestamps: isCurrent && keepsTimestamps(latest.software, latest.clientId),
    copiesTimestamps: !isCurrent,
    hidesWaits: transactionPartitions.size > 0 || (!isCurrent && keepsTimestamps(latest.software, latest.clientId)),
    usualWaitMs: isCurrent ? Math.max(0, ageMs ?? 0) : 0,
    timeoutMs: latest.timeoutMs ?? Infinity,
    lookupsMs,
    seenMs,
  };
}

/**
 * Overlapping pauses of several partitions belong to the same failure. So does a pause in its aftermath without the loss
 * of a leader, as when a resumed broker rejects the waiting requests. Only the longest and the latest pause are kept.
 */
function addToLastFailure(producer: KnownProducer, { waits, cause }: Block): void {
  const [pause] = findPauses(waits).toSorted(longestFirst);
  if (pause === undefined) return;
  const known = producer.lastPauses.toSorted(longestFirst);
  const isSameFailure = known.some(({ toMs }) => pause.fromMs - toMs < (cause === 'lostLeader' ? 0 : aftermathMs));
  producer.lastPauses = [...(isSameFailure ? known.slice(0, 1) : []), pause];
}
