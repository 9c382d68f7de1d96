// The account of the responses to each producer, by client id and topic. It combines the reports of all brokers, and the
// stage, Flow, the Producers screen and the results of failures all read it. No clock is read.

import type { ProducerReport, TopicLookup, WriteOutcome } from '../../broker/contract.ts';
import type { ProducerAccount, ProducerCosts, WritePause } from '../../contract/producer-views.ts';
import type { ProducerView } from '../../contract/views.ts';
import { copiesInputTimestamps, keepsTimestamps } from '../../core/client-libraries.ts';
import type { AcknowledgedLoss, JournalEntry, JournalEvent } from '../../core/journal.ts';
import { demoClientId, isBuiltInProducerClientId } from '../../core/own-clients.ts';
import { aftermathMs, pauseMsMin } from '../../core/pauses.ts';
import { setBounded } from '../../core/set-bounded.ts';
import { AcknowledgedOffsets, type AcknowledgedRange } from './acknowledged-offsets.ts';
import type { ObservedBrokerTelemetry } from './cluster-report.ts';
import { CounterRates } from './counter-rates.ts';
import { FormerLeaders } from './former-leaders.ts';
import { PartitionWrites, recentMs, steadyMs, type MeasuredPause, type ProducerEvidence } from './partition-writes.ts';
import { ProducerHistory } from './producer-history.ts';
import type { CountedRejection } from './rejected-records.ts';

export type ProducerSurroundings = {
  /** Returns a partition's replicas and its leader, which is −1 if it has none. Undefined if the partition does not exist. */
  assignmentOf(
    topic: string,
    partition: number,
  ): { readonly leader: number; readonly replicas: readonly number[] } | undefined;
  /** Whether a broker is working and not cut off from clients. */
  isReachable(brokerId: number): boolean;
  /** Whether a broker's process is gone, so that connections to it are refused, while another broker is reachable. */
  isRefusing(brokerId: number): boolean;
};

type Telemetry = Pick<ObservedBrokerTelemetry, 'monotonicMs' | 'producers' | 'events' | 'replicas' | 'removedReplicas'>;

type KnownProducer = {
  readonly partitions: Map<number, PartitionWrites>;
  /** The brokers to which the producer has an open connection. It is empty once the producer has exited. */
  readonly brokerIds: Set<number>;
  readonly rates: CounterRates;
  readonly lookupsMs: number[];
  latest: Pick<ProducerReport, 'clientId' | 'topic' | 'acks' | 'timeoutMs' | 'software'>;
  seenMs: number;
  /** The smallest age that a batch had when it was acknowledged, or null before the first acknowledgement. */
  usualAgeMs: number | null;
  /** Whether the application is known to set the timestamps of its records. */
  copiesTimestamps: boolean;
  records: number;
  failedRequests: number;
  rejectedRecords: number;
  lastError: string | null;
  /** The pauses of the latest failure. */
  lastPauses: Set<MeasuredPause>;
};

/** A silent producer, and the duration of its last block, stay listed for this long. */
const listedMs = 60_000;
const producersMax = 500;
/** Beyond these numbers, the oldest entries are dropped. */
const pausesMax = 5000;
const rejectionsMax = 20_000;
const lookupsMax = 1000;
const clockSamplesMax = 30;
/** Rejections of the same kind within this time share an entry. */
const rejectionMergeMs = 500;
/** Timestamps whose usual age is outside this range come from another clock, or were set by the application. */
const usualAgeMs = { min: -250, max: 1500 };

export class KnownProducers implements ProducerAccount {
  readonly history = new ProducerHistory();
  readonly #producers = new Map<string, KnownProducer>();
  readonly #surroundings: ProducerSurroundings;
  /** The offsets that were acknowledged with acks=1, by partition name and broker id. */
  readonly #acknowledged = new Map<string, AcknowledgedOffsets>();
  readonly #formerLeaders = new FormerLeaders();
  readonly #pauses = new Map<MeasuredPause, Pick<WritePause, 'clientId' | 'topic' | 'partition'>>();
  readonly #rejections: CountedRejection[] = [];
  /** Samples of the wall clock minus the monotonic clock. Each is too large by the time that its report took. */
  readonly #clockOffsetsMs: number[] = [];
  readonly #brokerIds = new Set<number>();
  #nowMs = 0;

  constructor(surroundings: ProducerSurroundings) {
    this.#surroundings = surroundings;
  }

  /**
   * Takes a broker's report, which arrived at `wallMs`. Returns its events, with the acknowledged records that each
   * truncation has lost and that each new leader lacks.
   */
  apply(
    brokerId: number,
    { monotonicMs, producers, events, replicas, removedReplicas }: Telemetry,
    wallMs: number,
  ): readonly JournalEvent[] {
    if (producers === undefined) return events;
    this.#brokerIds.add(brokerId);
    if (this.#clockOffsetsMs.push(wallMs - monotonicMs) > clockSamplesMax) this.#clockOffsetsMs.shift();
    for (const report of producers) {
      if ('lookupMs' in report) this.#addLookup(report);
      else this.#addReport(brokerId, report, monotonicMs);
    }
    const counted = events.map((event) => {
      const { entry } = event;
      if (entry.kind === 'replica.leading') {
        this.#formerLeaders.addTakeover(brokerId, entry);
        const unreplicated = this.#countUnreplicated(brokerId, entry.topic, entry.partition, entry.logEndOffset);
        return unreplicated?.length === 0 ? event : { ...event, entry: { ...entry, unreplicated } };
      }
      if (entry.kind !== 'replica.truncated') return event;
      const offsets = this.#acknowledged.get(replicaKey(entry.topic, entry.partition, brokerId));
      return { ...event, entry: { ...entry, acknowledged: offsets === undefined ? [] : offsets.truncateTo(entry.to) } };
    });
    for (const { topic, partition, highWatermark } of this.#acknowledged.size > 0 ? replicas : []) {
      const key = replicaKey(topic, partition, brokerId);
      const offsets = this.#acknowledged.get(key);
      offsets?.commit(highWatermark ?? 0);
      if (offsets?.isEmpty) this.#acknowledged.delete(key);
    }
    for (const name of removedReplicas) this.#formerLeaders.closeReplica(brokerId, name);
    return counted;
  }

  /** Returns a journal entry for each leader that a reassignment has removed together with acknowledged records. */
  takeDiscards(): readonly JournalEntry[] {
    const isReplica = (topic: string, partition: number, brokerId: number): boolean =>
      this.#surroundings.assignmentOf(topic, partition)?.replicas.includes(brokerId) ?? false;
    return this.#formerLeaders.takeRemoved(isReplica).flatMap(({ brokerId, successor }) => {
      const { topic, partition, leaderEpoch, logEndOffset: to } = successor;
      const key = replicaKey(topic, partition, brokerId);
      const offsets = this.#acknowledged.get(key);
      this.#acknowledged.delete(key);
      if (offsets === undefined || !offsets.hasRecordsFrom(to)) return [];
      const [from, acknowledged] = [offsets.endOffset, offsets.countFrom(to)];
      return { kind: 'replica.discarded', brokerId, topic, partition, from, to, leaderEpoch, acknowledged } as const;
    });
  }

  /** Removes the producers of a deleted topic, so that they are not listed for a new topic with the same name. */
  forgetTopic(topic: string): void {
    this.history.forgetTopic(topic);
    this.#formerLeaders.forgetTopic(topic);
    for (const [key, { latest }] of this.#producers) if (latest.topic === topic) this.#producers.delete(key);
    for (const key of this.#acknowledged.keys()) if (key.startsWith(`${topic} `)) this.#acknowledged.delete(key);
  }

  hasAcknowledgedFrom(brokerId: number, topic: string, partition: number, offset: number): boolean {
    return this.#acknowledged.get(replicaKey(topic, partition, brokerId))?.hasRecordsFrom(offset) ?? false;
  }

  findCosts(fromMs: number, toMs: number): ProducerCosts {
    const pauses = [...this.#pauses]
      .filter(([pause]) => pause.toMs > fromMs && pause.fromMs <= toMs && pause.toMs - pause.fromMs >= pauseMsMin)
      .map(([pause, writer]) => ({ ...writer, ...pause }));
    const rejections = new Map(
      this.#rejections.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).map((each) => [each, { ...each }]),
    );
    for (const { partitions } of this.#producers.values())
      for (const writes of partitions.values()) writes.rejected.addPending(rejections, this.#nowMs, writes.isBlocked);
    return { pauses, rejections: [...rejections.values()] };
  }

  /** Advances every producer to `nowMs`, and returns the views sorted by client id. */
  update(nowMs: number): readonly ProducerView[] {
    this.#nowMs = nowMs;
    const views: ProducerView[] = [];
    for (const [key, producer] of this.#producers) {
      const block = this.#updatePartitions(producer, nowMs);
      const { latest, rates, partitions, failedRequests, rejectedRecords, lastError } = producer;
      const isDeleted = this.#surroundings.assignmentOf(latest.topic, 0) === undefined;
      if (isDeleted ? nowMs - producer.seenMs > steadyMs && block === null : partitions.size === 0) {
        this.#producers.delete(key);
        continue;
      }
      rates.add(nowMs, { records: producer.records });
      const staleLeaders = [...partitions].flatMap(([partition, { staleLeader: brokerId, seenMs }]) =>
        brokerId !== null && nowMs - seenMs <= recentMs ? [{ partition, brokerId }] : [],
      );
      const blockedMs = Math.round(nowMs - (block?.fromMs ?? nowMs));
      const [lastPause] = [...producer.lastPauses].filter(({ toMs }) => nowMs - toMs < listedMs).sort(longestFirst);
      const lastBlockedMs = lastPause === undefined ? 0 : lastPause.toMs - lastPause.fromMs;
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
        ...(block?.isAssumed ? { isBlockAssumed: true } : {}),
        lastBlockedMs: lastBlockedMs < pauseMsMin ? null : Math.round(lastBlockedMs),
        ...(lastPause?.bound === 'maximum' ? { isLastBlockMaximum: true } : {}),
        partitions: [...partitions.keys()].sort((one, other) => one - other),
        ...(staleLeaders.length === 0 ? {} : { staleLeaders }),
      });
    }
    return views.sort((one, other) => one.clientId.localeCompare(other.clientId, 'en'));
  }

  /** Starts and ends the blocks of a producer's partitions, and returns the oldest one. A proven block takes precedence. */
  #updatePartitions(producer: KnownProducer, nowMs: number): ReturnType<PartitionWrites['update']> {
    const { assignmentOf, isReachable, isRefusing } = this.#surroundings;
    const evidence = evidenceOf(producer);
    const blocks = [...producer.partitions].flatMap(([partition, writes]) => {
      const leader = assignmentOf(producer.latest.topic, partition)?.leader;
      const isLost = leader !== undefined && !isReachable(leader);
      const state = { isLost, isSearchVisible: isLost && isRefusing(leader) };
      const block = writes.update(nowMs, state, producer.brokerIds.size > 0, evidence);
      const change = writes.rejected.takeUnconfirmedChange(nowMs, writes.isBlocked);
      producer.rejectedRecords += change;
      if (change !== 0) this.history.addUnconfirmed(producer.latest.clientId, producer.latest.topic, change);
      if (block === null && nowMs - writes.seenMs > listedMs && writes.rejected.isEmpty)
        producer.partitions.delete(partition);
      return block ?? [];
    });
    const isProven = (block: (typeof blocks)[number]): boolean =>
      !block.isAssumed && nowMs - block.fromMs >= pauseMsMin;
    return (
      blocks.sort((one, other) => Number(isProven(other)) - Number(isProven(one)) || one.fromMs - other.fromMs)[0] ??
      null
    );
  }

  #countUnreplicated(
    leader: number,
    topic: string,
    partition: number,
    logEndOffset: number,
  ): readonly AcknowledgedLoss[] | null {
    const counts = [...this.#brokerIds].map((id) =>
      id === leader ? undefined : this.#acknowledged.get(replicaKey(topic, partition, id))?.countFrom(logEndOffset),
    );
    return counts.includes(null) ? null : counts.flatMap((each) => each ?? []);
  }

  #addLookup({ clientId, topic, lookupMs }: TopicLookup): void {
    const lookupsMs = this.#producers.get(`${topic} ${clientId}`)?.lookupsMs;
    if (lookupsMs === undefined || lookupMs < (lookupsMs.at(-1) ?? -Infinity) + pauseMsMin) return;
    if (lookupsMs.push(lookupMs) > lookupsMax) lookupsMs.shift();
  }

  #addReport(brokerId: number, report: ProducerReport, nowMs: number): void {
    this.history.add(report, nowMs);
    const producer = isBuiltInProducerClientId(report.clientId) ? null : this.#producerOf(report);
    for (const reported of report.outcomes) {
      if (producer === null) {
        this.#addOffsets(brokerId, report, reported, undefined);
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
      this.#addOffsets(brokerId, report, outcome, writes.trackDelivery(brokerId, outcome, createdMs, report.timeoutMs));
      this.#addOutcome(brokerId, producer, writes, outcome, createdMs);
    }
    if (producer === null) return;
    producer.failedRequests += report.failedRequests;
    const { isReachable } = this.#surroundings;
    if (report.isConnected) producer.brokerIds.add(brokerId);
    // A network cut also closes connections, but does not mean that the producer has exited.
    else if (isReachable(brokerId)) {
      producer.brokerIds.delete(brokerId);
      if (![...producer.brokerIds].some(isReachable)) producer.brokerIds.clear();
    }
  }

  /** Returns the monotonic time of a batch's first timestamp, or of its arrival if the timestamps cannot be trusted. */
  #findCreationMs(producer: KnownProducer, { kind, createdWallMs, receivedMs, atMs }: WriteOutcome): number {
    const stampedMs = createdWallMs - Math.min(...this.#clockOffsetsMs);
    if (kind === 'accepted') producer.usualAgeMs = Math.min(producer.usualAgeMs ?? Infinity, atMs - stampedMs);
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
    const { kind, partition, records, atMs, error, ids } = outcome;
    const { clientId, topic, acks } = producer.latest;
    if (kind === 'accepted') {
      writes.staleLeader = this.#surroundings.assignmentOf(topic, partition)?.leader === brokerId ? null : brokerId;
      writes.accept(brokerId, outcome, createdMs, evidenceOf(producer));
      if (acks === 1 && ids !== null) writes.noteAccepted(brokerId, ids);
    } else if (kind === 'waiting' || kind === 'abandoned')
      writes.wait(brokerId, outcome, createdMs, evidenceOf(producer));
    if (error === null) return;
    producer.lastError = error;
    const rejection = this.#rejectionOf({ clientId, topic, partition, error, atMs });
    if (outcome.isFirstError) rejection.requests += 1;
    if (kind === 'retriable') {
      const sinceMs = writes.rejected.reject(outcome, rejection, createdMs);
      if (sinceMs !== null) writes.wait(brokerId, outcome, sinceMs, evidenceOf(producer));
      return;
    }
    writes.reject(outcome, createdMs, evidenceOf(producer));
    rejection.final += records;
    producer.rejectedRecords += records;
  }

  #addOffsets(
    brokerId: number,
    { clientId, topic }: ProducerReport,
    outcome: WriteOutcome,
    stateOf: AcknowledgedRange['stateOf'],
  ): void {
    const { partition, offsets } = outcome;
    if (offsets.length === 0) return;
    const key = replicaKey(topic, partition, brokerId);
    const known = this.#acknowledged.get(key) ?? new AcknowledgedOffsets();
    this.#acknowledged.set(key, known);
    for (let index = 0; index < offsets.length; index += 2) {
      const [from = 0, to = 0] = offsets.slice(index, index + 2);
      known.add({ clientId, from, to, ...(stateOf && { stateOf }) });
    }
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
    const writes = new PartitionWrites((pause) => {
      setBounded(this.#pauses, pause, { clientId, topic, partition }, pausesMax);
      if (pause.cause !== 'slow' && pause.toMs - pause.fromMs >= pauseMsMin) addToLastFailure(producer, pause);
    });
    producer.partitions.set(partition, writes);
    return writes;
  }

  #producerOf(report: ProducerReport): KnownProducer | null {
    const key = `${report.topic} ${report.clientId}`;
    const known = this.#producers.get(key);
    if (known !== undefined) return known;
    // The closing of an idle connection does not bring back a producer that is no longer listed.
    if (report.outcomes.length === 0 || this.#producers.size >= producersMax) return null;
    const producer: KnownProducer = {
      partitions: new Map(),
      brokerIds: new Set(),
      rates: new CounterRates(),
      lookupsMs: [],
      latest: report,
      seenMs: 0,
      usualAgeMs: null,
      copiesTimestamps: copiesInputTimestamps(report.clientId),
      records: 0,
      failedRequests: 0,
      rejectedRecords: 0,
      lastError: null,
      lastPauses: new Set(),
    };
    this.#producers.set(key, producer);
    return producer;
  }
}

const replicaKey = (topic: string, partition: number, brokerId: number): string => `${topic} ${partition} ${brokerId}`;

const longestFirst = (one: MeasuredPause, other: MeasuredPause): number =>
  other.toMs - other.fromMs - (one.toMs - one.fromMs);

const areTimestampsCurrent = (ageMs: number): boolean => ageMs >= usualAgeMs.min && ageMs <= usualAgeMs.max;

function evidenceOf({ latest, usualAgeMs: ageMs, copiesTimestamps, lookupsMs }: KnownProducer): ProducerEvidence {
  const isCurrent = !copiesTimestamps && areTimestampsCurrent(ageMs ?? 0);
  return {
    hasExactTimestamps: isCurrent && keepsTimestamps(latest.software, latest.clientId),
    copiesTimestamps: !isCurrent,
    usualWaitMs: isCurrent ? Math.max(0, ageMs ?? 0) : 0,
    lookupsMs,
  };
}

/**
 * Overlapping pauses of several partitions belong to the same failure. So does a pause in its aftermath without the loss
 * of a leader, as when a resumed broker rejects the waiting requests. Only the longest and the latest pause are kept.
 */
function addToLastFailure(producer: KnownProducer, pause: MeasuredPause): void {
  const gapMsMax = pause.cause === 'lostLeader' ? 0 : aftermathMs;
  const known = [...producer.lastPauses].sort(longestFirst);
  const isSameFailure = known.some(({ toMs }) => pause.fromMs - toMs < gapMsMax);
  producer.lastPauses = new Set([...(isSameFailure ? known.slice(0, 1) : []), pause]);
}
