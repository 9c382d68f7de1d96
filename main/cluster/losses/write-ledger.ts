// Compares the responses to producers with the logs, for every `acks` setting and every cause of a loss.
//
// Brokers report a receipt for each write, and the start offset of each term as a leader. A record is lost if the present
// leader's log has parted from the log in which the record was acknowledged before its offset. A record can be duplicated
// only if its client was left in doubt about it, so the logs are read only after such a write. No clock is read.

import type { ProducerReport, ReplicaReport } from '../../broker/contract.ts';
import { comparedBytesMax, receiptsMax, type HarmCounts, type HarmQuery } from '../../contract/producer-views.ts';
import { sumIntervals } from '../../core/interval.ts';
import type { JournalEntry, JournalEvent } from '../../core/journal.ts';
import { maxObservedProducers } from '../../core/clients/own-clients.ts';
import { recentMs } from '../../core/clients/pauses.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import type { ReadStoredBatches } from '../inspection/stored-batches.ts';
import { findProcessClient, serviceField, type Sender } from '../services/senders.ts';
import { countByName, widen } from './count-by-name.ts';
import { DiscardedRecords } from './discarded-records.ts';
import { createServiceNaming, nameByClientId, type SentCopies } from './name-copies.ts';
import { mayResend, PartitionLedger } from './partition-ledger.ts';
import { TransactionEnds } from './transaction-ends.ts';

type ReplicaState = Pick<ReplicaReport, 'role'> & Readonly<Record<'highWatermark' | 'logEndOffset', number | null>>;

export type LedgerSurroundings = {
  readonly readBatches: ReadStoredBatches;
  /** Returns a partition's replicas and its leader, which is −1 if it has none. Undefined if the partition does not exist. */
  assignmentOf(
    topic: string,
    partition: number,
  ): { readonly leader: number; readonly leaderEpoch: number; readonly replicas: readonly number[] } | undefined;
  /** Returns a broker's last report about its replica. */
  replicaOf(brokerId: number, topic: string, partition: number): ReplicaState | undefined;
};

type Entry = { readonly topic: string; readonly partition: number; readonly ledger: PartitionLedger };

/** A power loss can remove the records of the last 35 s, so receipts are kept this long even while nothing fails. */
const receiptsKeptMs = 60_000;
/** A client is expected to send a record again within this time after the write that left it in doubt. */
const retryMsMax = 35_000;
/** A large ledger is compared less often: each millisecond between two comparisons pays for this many receipts. */
const comparisonsPerMs = 100;
const comparisonMsMin = 400;
/** The logs are read from this long before the failure and its first write in doubt, to see whether a client's records differ. */
const scanLeadMs = 1000;
/** One query reads at most this much, so that it does not block the engine. The last one reads all that is left. */
const stepBytesMax = 512 * 1024;

export class WriteLedger {
  readonly transactions = new TransactionEnds();
  readonly #surroundings: LedgerSurroundings;
  readonly #discarded = new DiscardedRecords();
  readonly #entries = new Map<string, Entry>();
  /** When each broker was last known to run: the time of its last report of writes, or of its kill or power loss. */
  readonly #aliveMs = new Map<number, number>();
  /** When each broker's process last ended. */
  readonly #exitedMs = new Map<number, number>();
  /** The replicas that their brokers have closed since they led them. */
  readonly #closed = new Map<string, Entry & { readonly brokerId: number }>();
  /** The latest comparison for each period, by its start. */
  readonly #latest = new Map<number, { readonly harm: HarmCounts; readonly validUntilMs: number }>();
  /** The brokers that have been killed or have exited, and have not been started since. */
  readonly #downIds = new Set<number>();
  /** When each client last had a request to a topic in flight, by topic and client id. */
  readonly #activeMs = new Map<string, number>();
  #failureMs = -Infinity;
  #scannedBytes = 0;
  #releasedMs = -Infinity;
  /** The last time at which receipts were dropped to stay within their limit. */
  #overflowMs = -Infinity;

  constructor(surroundings: LedgerSurroundings) {
    this.#surroundings = surroundings;
  }

  /** The time of the latest failure or repair. */
  get failureMs(): number {
    return this.#failureMs;
  }

  addEvent({ entry, monotonicMs: sinceMs, source }: JournalEvent): void {
    if (entry.kind === 'process.killed' || entry.kind === 'process.powerLost')
      this.#aliveMs.set(entry.brokerId, sinceMs);
    if (entry.kind === 'process.paused' || entry.kind === 'process.exited')
      this.#addSilence(entry.brokerId, sinceMs, entry.kind === 'process.exited');
    if (entry.kind === 'process.killed' || entry.kind === 'process.exited') this.#downIds.add(entry.brokerId);
    if (entry.kind === 'process.started') this.#downIds.delete(entry.brokerId);
    if (/^(process|fault)\./.test(entry.kind)) this.#failureMs = sinceMs;
    if (entry.kind === 'partition.leaderElected') {
      this.#entries.get(`${entry.topic}-${entry.partition}`)?.ledger.terms.addElection(entry.leaderEpoch, sinceMs);
      this.#latest.clear();
    }
    if (entry.kind !== 'replica.leading' || entry.topic.startsWith('__')) return;
    this.#latest.clear();
    const brokerId = Number(source.slice('broker-'.length));
    const takeover = { brokerId, epoch: entry.leaderEpoch, startOffset: entry.logEndOffset, sinceMs };
    this.#ledgerOf(entry.topic, entry.partition).addTakeover(takeover);
  }

  /** `senderOf` takes the id of one of the report's connections. */
  addReport(
    brokerId: number,
    report: ProducerReport,
    senderOf: (connectionId: number | undefined) => Sender,
    nowMs: number,
  ): void {
    const { clientId, topic, connections, receipts } = report;
    if (report.isConnected || receipts.length > 0)
      setBounded(this.#activeMs, `${topic} ${clientId}`, nowMs, maxObservedProducers);
    this.#aliveMs.set(brokerId, nowMs);
    for (const { id, discardedRecords: records = 0 } of connections) {
      if (records === 0) continue;
      this.#discarded.add({ sender: senderOf(id), topic, atMs: nowMs, records }, this.#failureMs);
      this.#latest.clear();
    }
    for (const receipt of receipts) {
      const { partition, from: startOffset, firstMs: sinceMs, lastMs, isIdempotent } = receipt;
      const assignment = this.#surroundings.assignmentOf(topic, partition);
      if (assignment === undefined && startOffset < 0) continue;
      const ledger = this.#ledgerOf(topic, partition);
      // The takeover is missing if it was reported before the deletion of an earlier topic with the same name.
      if (ledger.terms.first === undefined && assignment?.leader === brokerId && receipt.state === 'acknowledged')
        ledger.addTakeover({ brokerId, epoch: assignment.leaderEpoch, startOffset, sinceMs });
      const sender = senderOf(receipt.connectionId);
      // A receipt whose connection is not listed counts for the settings of each one that can have sent it.
      const own = connections.filter(({ id }) => id === receipt.connectionId);
      for (const { acks, producerId } of own.length > 0 ? own : connections)
        if (own.length > 0 || (producerId !== null) === isIdempotent)
          ledger.addWriter({ sender, acks, isIdempotent, atMs: lastMs });
      ledger.add(brokerId, sender, receipt, this.#failureMs, nowMs);
    }
  }

  /** Takes a broker that has stopped reporting, because it is frozen or its process has ended. */
  #addSilence(brokerId: number, atMs: number, hasExited: boolean): void {
    this.#latest.clear();
    if (hasExited) {
      this.#exitedMs.set(brokerId, atMs);
      this.transactions.addInterruption(atMs);
    }
    for (const { topic, partition, ledger } of this.#entries.values()) {
      const replica = ledger.writers.size > 0 ? this.#surroundings.replicaOf(brokerId, topic, partition) : undefined;
      const isLeader =
        replica?.role === 'leader' || this.#surroundings.assignmentOf(topic, partition)?.leader === brokerId;
      const highWatermark = replica?.highWatermark ?? 0;
      const isAlone = this.#surroundings.assignmentOf(topic, partition)?.replicas.every((id) => this.#downIds.has(id));
      if (replica !== undefined && isLeader)
        ledger.addTail(
          brokerId,
          { highWatermark, logEndOffset: replica.logEndOffset ?? highWatermark },
          atMs,
          isAlone === true,
        );
      if (hasExited) ledger.addExit(brokerId, this.#aliveMs.get(brokerId) ?? atMs, atMs);
    }
  }

  /** `name` has the form `topic-partition`. */
  closeReplica(brokerId: number, name: string): void {
    const entry = this.#entries.get(name);
    if (entry?.ledger.terms.ofWrite(brokerId, Infinity))
      this.#closed.set(`${brokerId} ${name}`, { ...entry, brokerId });
  }

  /** Returns a journal entry for each leader that a reassignment has removed together with acknowledged records. */
  takeDiscards(): readonly JournalEntry[] {
    return [...this.#closed].flatMap(([key, { brokerId, topic, partition, ledger }]) => {
      // A broker also closes a replica whose disk has failed, but that one stays assigned.
      const isAssigned = this.#surroundings.assignmentOf(topic, partition)?.replicas.includes(brokerId) ?? false;
      if (isAssigned || ledger.terms.latestAt(Infinity)?.brokerId === brokerId) return [];
      this.#closed.delete(key);
      const diverged = ledger.findDiverged(brokerId);
      return diverged === null ? [] : ({ kind: 'replica.discarded', brokerId, topic, partition, ...diverged } as const);
    });
  }

  forgetTopic(topic: string): void {
    this.#discarded.forgetTopic(topic);
    for (const map of [this.#entries, this.#closed])
      for (const [key, entry] of map) if (entry.topic === topic) map.delete(key);
  }

  release(nowMs: number, neededFromMs: number): void {
    const entries = [...this.#entries.values()];
    if (neededFromMs === Infinity && this.#scannedBytes > 0) {
      for (const { ledger } of entries) ledger.endScan();
      this.#scannedBytes = 0;
    }
    const countReceipts = (): number => entries.reduce((sum, { ledger }) => sum + ledger.size, this.transactions.size);
    let beforeMs = Math.min(nowMs, neededFromMs) - receiptsKeptMs;
    if (beforeMs < this.#releasedMs + receiptsKeptMs / 10 && countReceipts() <= receiptsMax) return;
    for (;;) {
      for (const { ledger } of entries) ledger.release(beforeMs);
      this.transactions.release(beforeMs);
      this.#releasedMs = beforeMs;
      if (countReceipts() <= receiptsMax * 0.9) return;
      this.#overflowMs = beforeMs += (nowMs - beforeMs) / 4;
    }
  }

  /** Returns the topics whose losses cannot be counted until a partition's leader has reported its takeover. */
  listTopicsAwaitingLeader(): readonly string[] {
    return [...new Set([...this.#entries.values()].filter((entry) => !this.#isLed(entry)).map(({ topic }) => topic))];
  }

  findHarm(query: HarmQuery): HarmCounts {
    const known = this.#latest.get(query.fromMs);
    const entries = [...this.#entries.values()].filter(({ topic }) => query.topics.has(topic));
    const bytesMax = Math.min(comparedBytesMax, this.#scannedBytes + (query.isLast ? Infinity : stepBytesMax));
    if (known !== undefined && !query.isLast && query.nowMs < known.validUntilMs) {
      // The logs are also read between comparisons, so that small steps keep up with the writes.
      for (const entry of entries)
        if (entry.ledger.isScanning)
          this.#scannedBytes += entry.ledger.scan(
            query.fromMs,
            this.#highWatermarkOf(entry),
            bytesMax - this.#scannedBytes,
          );
      return known.harm;
    }
    const topics = [...Map.groupBy(entries, ({ topic }) => topic)].map(([topic, each]) =>
      this.#compare(topic, each, query, bytesMax),
    );
    const harm: HarmCounts = {
      clients: topics.flatMap(({ clients }) => clients),
      ...(topics.some(({ services }) => services) && {
        services: topics.flatMap((each) => each.services ?? each.clients),
      }),
      lost: sumIntervals(topics.map(({ lost }) => lost)),
      duplicated: sumIntervals(topics.map(({ duplicated }) => duplicated)),
      awaitsRetry: topics.some(({ awaitsRetry }) => awaitsRetry),
      limits: [...new Set(topics.flatMap(({ limits }) => limits))],
    };
    const work = entries.reduce((sum, { ledger }) => sum + 1 + ledger.size, this.#scannedBytes / 256);
    setBounded(
      this.#latest,
      query.fromMs,
      { harm, validUntilMs: query.nowMs + comparisonMsMin + work / comparisonsPerMs },
      50,
    );
    return harm;
  }

  #compare(topic: string, entries: readonly Entry[], query: HarmQuery, bytesMax: number): HarmCounts {
    const doubtPeriod = { fromMs: query.fromMs - retryMsMax, toMs: query.toMs };
    const doubtsMs = entries.map(({ ledger }) => ledger.findFirstDoubtMs(doubtPeriod));
    const firstMs = doubtsMs.reduce((one, other) => Math.min(one, other), Infinity);
    // A request that the failure held up can arrive long after its retry, so the logs are read from the failure on.
    const sinceMs = firstMs === Infinity ? Infinity : Math.min(firstMs, query.fromMs) - scanLeadMs;
    const isOverflowed = this.#overflowMs >= query.fromMs - receiptsKeptMs;
    const copies: (readonly SentCopies[])[] = [];
    const unchecked: PartitionLedger[] = [];
    let isRead = true;
    for (const entry of entries) {
      const { ledger } = entry;
      const removed = ledger.findRemoved(query, this.transactions);
      const hasMoved = ledger.terms.latestAt(query.fromMs) !== ledger.terms.latestAt(query.toMs);
      if (removed === null || (isOverflowed && hasMoved) || (query.toMs === Infinity && !this.#isLed(entry)))
        unchecked.push(ledger);
      copies.push(removed ?? []);
      if (sinceMs === Infinity || ledger.writers.size === 0) continue;
      // A client can choose another partition for a retry, so all partitions are read.
      const end = this.#highWatermarkOf(entry);
      this.#scannedBytes += ledger.scan(sinceMs, end, bytesMax - this.#scannedBytes);
      isRead &&= ledger.hasScanned(end, query.toMs);
      copies.push(ledger.findStored(query));
    }
    const isAtLimit = !isRead && this.#scannedBytes >= comparedBytesMax;
    const written = { fromMs: sinceMs + scanLeadMs, toMs: query.toMs };
    const isIncomplete =
      isAtLimit || (!isRead && query.isLast) || entries.some(({ ledger }) => ledger.hasMissedWrites(written));
    // A write that was in flight during the failure does not belong to a client that was idle throughout.
    const isActive = ({ clientId }: Sender): boolean =>
      (this.#activeMs.get(`${topic} ${clientId}`) ?? Infinity) >= query.fromMs - recentMs;
    const resenders = entries.flatMap(({ ledger }, index) =>
      isIncomplete && doubtsMs[index] !== Infinity ? ledger.listWriters(mayResend).filter(isActive) : [],
    );
    const atRisk = unchecked.flatMap((ledger) => ledger.listWriters());
    const sent = copies
      .flat()
      .map((each) =>
        each.sender === null && each.ids !== null ? { ...each, suspects: each.suspects.filter(isActive) } : each,
      );
    const discarded = this.#discarded.countBySender(topic, query);
    const evidence = { topic, copies: sent, atRisk, resenders, discarded };
    const counted = countByName(evidence, nameByClientId);
    const writers = entries.flatMap(({ ledger }) => ledger.listWriters());
    const hasServices = writers.some((each) => serviceField(findProcessClient(each)).service !== undefined);
    const allDiscarded = [...discarded.values()].reduce((sum, records) => sum + records, 0);
    return {
      clients: counted.writers,
      ...(hasServices && { services: countByName(evidence, createServiceNaming(writers)).writers }),
      lost: widen(counted.lost, unchecked.length > 0, allDiscarded),
      duplicated: widen(counted.duplicated, resenders.length > 0, allDiscarded),
      awaitsRetry: counted.awaitsRetry,
      limits: [
        ...(isOverflowed && unchecked.length > 0 ? (['receipts'] as const) : []),
        ...(isAtLimit && resenders.length > 0 ? (['bytes'] as const) : []),
      ],
    };
  }

  #highWatermarkOf({ topic, partition, ledger }: Entry): number {
    const leader = ledger.terms.latestAt(Infinity)?.brokerId ?? -1;
    return this.#surroundings.replicaOf(leader, topic, partition)?.highWatermark ?? 0;
  }

  /** Whether the partition's present leader has reported the log with which it took over. */
  #isLed({ topic, partition, ledger }: Entry): boolean {
    const [assignment, term] = [this.#surroundings.assignmentOf(topic, partition), ledger.terms.latestAt(Infinity)];
    if (assignment === undefined) return true;
    const isCurrent = term !== undefined && term.epoch >= assignment.leaderEpoch;
    return isCurrent && ledger.ledMs > (this.#exitedMs.get(term.brokerId) ?? -Infinity);
  }

  #ledgerOf(topic: string, partition: number): PartitionLedger {
    const key = `${topic}-${partition}`;
    const read = (brokerId: number, offset: number, bytesMax: number) =>
      this.#surroundings.readBatches({ brokerId, topic, partition }, offset, bytesMax);
    const entry = this.#entries.get(key) ?? { topic, partition, ledger: new PartitionLedger(partition, read) };
    this.#entries.set(key, entry);
    return entry.ledger;
  }
}
