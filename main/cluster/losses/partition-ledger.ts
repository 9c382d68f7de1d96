// Keeps the receipts of the writes to one partition, and compares them with the partition's log.

import { responseReadMs, type WriteReceipt } from '../../broker/contract.ts';
import type { RecordPlace } from '../../contract/counted-records.ts';
import type { HarmQuery } from '../../contract/producer-views.ts';
import { withoutTimestamp } from '../../wire/records/record-ids.ts';
import type { StoredBatch } from '../inspection/stored-batches.ts';
import type { Sender } from '../services/senders.ts';
import { findCommonEnd, findEpochAt, LeaderTerms, type Term } from './leader-terms.ts';
import type { SentCopies } from './name-copies.ts';
import {
  countBelow,
  findOffsetAt,
  forEachRun,
  hasOffset,
  indexByOffset,
  type ReceiptOffsets,
} from './receipt-offsets.ts';
import { findUncommitted, type TransactionEnds } from './transaction-ends.ts';

type Receipt = { -readonly [Name in keyof WriteReceipt]: WriteReceipt[Name] } & {
  readonly brokerId: number;
  sender: Sender;
  /** When `state` became known. */
  readonly knownMs: number;
};

/** A batch at the end of the log of a leader that has died or frozen. Its receipt may never be reported. */
type TailBatch = StoredBatch & {
  readonly brokerId: number;
  readonly atMs: number;
  readonly needsAllReplicas: boolean;
  readonly mayBeCommitted: boolean;
};

type Offsets = Pick<StoredBatch, 'from' | 'to'>;

/** The part of the log that has been read. It belongs to the log of `term`. Its `holes` had been deleted by then. */
type Scan = { from: number; to: number; term: Term; batches: StoredBatch[]; holes: Offsets[] };

export type ReadLog = (brokerId: number, offset: number, bytesMax: number) => readonly StoredBatch[] | null;
type Period = Pick<HarmQuery, 'fromMs' | 'toMs'>;
type Writer = {
  readonly sender: Sender;
  readonly acks: number;
  readonly isIdempotent: boolean;
  readonly atMs: number;
};

/** Consecutive acknowledgements on one connection share a receipt for this long. */
const mergedMsMax = 1000;
const earlierScansMax = 4;
const stepBytesMax = 1024 * 1024;
/** A small record costs as much time and memory to compare as this many bytes. */
const recordBytesMin = 128;
/** This many boundaries of gaps take about as much memory as one receipt. */
const boundariesPerReceipt = 16;

/** Whether a retry by this writer is appended as a new record. */
export const mayResend = ({ acks, isIdempotent }: Writer): boolean => acks !== 0 && !isIdempotent;

export class PartitionLedger {
  readonly terms = new LeaderTerms();
  /** The settings with which each connection has written here. KafkaJS chooses `acks` for each request. */
  readonly writers = new Map<Sender, readonly Writer[]>();
  /** The time of the latest takeover. A restarted leader reports one even if its epoch has not changed. */
  ledMs = -Infinity;
  /** The end of the records that are older than the receipts. */
  #releasedEnd = 0;
  #receipts: Receipt[] = [];
  #gapBoundaries = 0;
  /** The receipts that a later report or a retry can replace, by client id and offset. */
  readonly #doubts = new Map<string, Receipt>();
  readonly #tails = new Map<string, TailBatch>();
  #scan: Scan | null = null;
  /** The scan as it was before each takeover that lost acknowledged records, oldest first. */
  #earlierScans: (Scan & { readonly successor: Term })[] = [];
  readonly #read: ReadLog;
  readonly #partition: number;

  constructor(partition: number, read: ReadLog) {
    this.#partition = partition;
    this.#read = read;
  }

  get size(): number {
    return this.#receipts.length + this.#gapBoundaries / boundariesPerReceipt;
  }

  addTakeover(takeover: Omit<Term, 'parent'>): void {
    const { first } = this.terms;
    this.terms.add(takeover, (brokerId, offset) => {
      const [batch] = this.#read(brokerId, offset, 0) ?? [];
      return batch === undefined || batch.from > offset ? null : batch.leaderEpoch;
    });
    this.ledMs = Math.max(this.ledMs, takeover.sinceMs);
    if (this.terms.first !== first) this.#releasedEnd = this.terms.first?.startOffset ?? 0;
  }

  addWriter(writer: Writer): void {
    const { sender, acks, isIdempotent } = writer;
    const others = this.writers.get(sender)?.filter((each) => each.acks !== acks || each.isIdempotent !== isIdempotent);
    this.writers.set(sender, [...(others ?? []), writer]);
  }

  /** No receipt is extended across `failureMs`, because each belongs to the result of one failure. */
  add(brokerId: number, sender: Sender, reported: WriteReceipt, failureMs: number, nowMs: number): void {
    const { clientId } = sender;
    const { state, partition, from, to, firstMs, lastMs, lastFrom, isIdempotent, ids, gaps, transactionalId } =
      reported;
    // Each retry of an idempotent batch must replace the receipt of its first attempt.
    if (
      gaps &&
      isIdempotent &&
      this.#doubts.size > 0 &&
      [from, ...gaps].some((offset) => this.#doubts.has(`${offset} ${clientId}`))
    ) {
      return forEachRun(reported, (start, end) => {
        const run = {
          ...reported,
          from: start,
          to: end,
          lastFrom: end === to ? lastFrom : start,
          gaps: undefined,
          ids: null,
        };
        this.add(brokerId, sender, run, failureMs, nowMs);
      });
    }
    this.#gapBoundaries += gaps?.length ?? 0;
    const key = `${from} ${clientId}`;
    const doubt = this.#doubts.size === 0 ? undefined : this.#doubts.get(key);
    const isSameWrite = doubt?.brokerId === brokerId && doubt.firstMs === firstMs;
    const last = this.#receipts.at(-1);
    // A leader responds to the retry of an idempotent batch with the offsets of the first attempt, if it has that.
    const term = isIdempotent && doubt?.isIdempotent ? this.terms.ofWrite(brokerId, lastMs) : undefined;
    if (doubt !== undefined && (isSameWrite || (term !== undefined && from < this.#findSharedEnd(doubt, term)))) {
      Object.assign(doubt, reported, { brokerId, sender, knownMs: nowMs });
      if (state === 'acknowledged') this.#doubts.delete(key);
    } else if (
      last?.to === from &&
      gaps === undefined &&
      last.transactionalId === transactionalId &&
      last.sender === sender &&
      last.brokerId === brokerId &&
      [last, reported].every((each) => each.state === 'acknowledged' && each.ids === null) &&
      lastMs - last.firstMs <= mergedMsMax &&
      last.firstMs > failureMs
    )
      Object.assign(last, { to, lastMs, lastFrom });
    else {
      // A spread with further keys is slow in V8.
      const receipt = {
        state,
        partition,
        from,
        to,
        firstMs,
        lastMs,
        lastFrom,
        isIdempotent,
        ids,
        gaps,
        transactionalId,
        brokerId,
        sender,
        knownMs: nowMs,
      };
      this.#receipts.push(receipt);
      if (state !== 'acknowledged') this.#doubts.set(key, receipt);
    }
  }

  /**
   * Reads the end of a silent leader's log, before a restart can truncate it. `reported` are the offsets in the leader's
   * last report, which included every acknowledgement with acks=1 up to that log end. `isAlone` is set if the leader
   * reported just before its end and no follower was running, so that it committed nothing more.
   */
  addTail(
    brokerId: number,
    reported: { highWatermark: number; logEndOffset: number },
    atMs: number,
    isAlone: boolean,
  ): void {
    for (let offset = reported.highWatermark; ;) {
      const batches = this.#read(brokerId, offset, stepBytesMax) ?? [];
      for (const batch of batches) {
        const needsAllReplicas = batch.isIdempotent || batch.from < reported.logEndOffset;
        const key = `${batch.leaderEpoch} ${batch.from}`;
        if (batch.ids?.length !== 0 && !this.#tails.has(key))
          this.#tails.set(key, {
            ...batch,
            brokerId,
            atMs,
            needsAllReplicas,
            mayBeCommitted: !isAlone || batch.from >= reported.logEndOffset,
          });
      }
      const last = batches.at(-1);
      if (last === undefined) return;
      offset = last.to;
    }
  }

  /** Takes the end of a broker's process. The last acknowledgement on each connection may not have been read. */
  addExit(brokerId: number, aliveMs: number, exitedMs: number): void {
    const recent = this.#receipts.filter(
      (each) => each.brokerId === brokerId && each.lastMs >= aliveMs - responseReadMs,
    );
    for (const receipt of new Map(recent.map((each) => [each.sender, each])).values()) {
      if (receipt.state !== 'acknowledged') continue;
      const { lastFrom: from, lastMs: firstMs } = receipt;
      const kept = countBelow(receipt, from);
      const doubt: Receipt = {
        ...receipt,
        state: 'uncertain',
        knownMs: exitedMs,
        from,
        firstMs,
        gaps: undefined,
        ids: receipt.ids?.slice(kept) ?? null,
      };
      Object.assign(receipt, { to: from, ids: receipt.ids?.slice(0, kept) ?? null });
      this.#receipts.push(doubt);
      this.#doubts.set(`${from} ${doubt.sender.clientId}`, doubt);
    }
  }

  /** Forgets the receipts from before a time. If their records are lost later, their clients are unknown. */
  release(beforeMs: number): void {
    const { first } = this.terms;
    this.terms.release(beforeMs);
    const term = this.terms.first;
    // The end of a replaced term means nothing in the log of its successor.
    if (term !== first) this.#releasedEnd = term?.startOffset ?? 0;
    for (const receipt of this.#receipts) {
      if (receipt.lastMs >= beforeMs) continue;
      if (this.terms.ofWrite(receipt.brokerId, receipt.lastMs) === term && receipt.state === 'acknowledged')
        this.#releasedEnd = Math.max(this.#releasedEnd, receipt.to);
    }
    this.#receipts = this.#receipts.filter(({ lastMs }) => lastMs >= beforeMs);
    this.#gapBoundaries = this.#receipts.reduce((sum, { gaps }) => sum + (gaps?.length ?? 0), 0);
    this.#earlierScans = this.#earlierScans.filter(({ successor }) => successor.sinceMs >= beforeMs);
    // A batch without its receipt would count as a write that was never acknowledged.
    for (const scan of [this.#scan, ...this.#earlierScans])
      if (scan !== null) scan.batches = scan.batches.filter(({ to }) => to > this.#releasedEnd);
    for (const [key, { lastMs }] of this.#doubts) if (lastMs < beforeMs) this.#doubts.delete(key);
    for (const [key, { atMs }] of this.#tails) if (atMs < beforeMs) this.#tails.delete(key);
    for (const [sender, all] of this.writers) {
      const recent = all.filter(({ atMs }) => atMs >= beforeMs);
      if (recent.length === 0) this.writers.delete(sender);
      else this.writers.set(sender, recent);
    }
  }

  /** Returns the time of the first write in a period that its client may send again, or Infinity. */
  findFirstDoubtMs({ fromMs, toMs }: Period): number {
    let firstMs = Infinity;
    const timesMs = [...this.#doubts.values()].map(({ lastMs }) => lastMs);
    for (const atMs of [...timesMs, ...[...this.#tails.values()].map((each) => each.atMs)])
      if (atMs >= fromMs && atMs <= toMs) firstMs = Math.min(firstMs, atMs);
    return firstMs;
  }

  /** Returns the records that left the log in a period, or null if it is unknown in which term some were written. */
  findRemoved(
    { fromMs, toMs, mayLoseCommitted }: HarmQuery,
    transactions: TransactionEnds,
  ): readonly SentCopies[] | null {
    const [before, after] = [this.terms.latestAt(fromMs) ?? this.terms.first, this.terms.latestAt(toMs)];
    if (before === undefined || after === undefined) return this.#receipts.length === 0 ? [] : null;
    const removed: SentCopies[] = [];
    const addRemoved = (
      term: Term,
      atMs: number,
      offsets: ReceiptOffsets,
      copies: Omit<SentCopies, 'records'>,
    ): void => {
      const { from, to } = offsets;
      const start = Math.max(from, findCommonEnd(term, after));
      const isNew = atMs >= fromMs || term.epoch > before.epoch;
      const end = isNew ? to : Math.min(to, findCommonEnd(term, before));
      if (start >= end || atMs > toMs) return;
      const [first, last] = [countBelow(offsets, start), countBelow(offsets, end)];
      removed.push({
        ...copies,
        ids: copies.ids?.slice(first, last).map(withoutTimestamp) ?? null,
        records: last - first,
        locate: (position) => {
          const offset = findOffsetAt(offsets, first + position);
          return { partition: this.#partition, offset, ...findEpochAt(term, offset) };
        },
      });
    };
    const place = { isInLog: false, isNew: true, suspects: [] } as const;
    for (const receipt of this.#receipts) {
      const { brokerId, sender, state, from, to, lastMs, ids, isIdempotent, transactionalId } = receipt;
      if (state === 'failed' || state === 'unanswered') continue;
      const term = this.terms.ofWrite(brokerId, lastMs, isIdempotent ? -1 : from);
      if (term === undefined && lastMs >= fromMs) return null;
      if (term === undefined || to <= findCommonEnd(term, after)) continue;
      const outcome = transactionalId === undefined ? 'committed' : transactions.findOutcome(transactionalId, lastMs);
      if (outcome === 'aborted') continue;
      addRemoved(term, lastMs, receipt, {
        ...place,
        sender,
        state: outcome === 'committed' ? state : 'uncertain',
        ids,
        isIdempotent,
        arrival: { fromMs: receipt.firstMs, toMs: lastMs },
      });
    }
    const unowned = { ...place, sender: null, state: 'uncertain' } as const;
    for (const tail of this.#tails.values()) {
      const { brokerId, leaderEpoch, from, ids, isIdempotent, needsAllReplicas, atMs } = tail;
      // A term that no log continues was never reported, so only its place among the epochs is known.
      const term = this.terms.ofEpoch(leaderEpoch) ?? {
        brokerId,
        epoch: leaderEpoch,
        startOffset: from,
        sinceMs: atMs,
        parent: before,
      };
      if (term.epoch >= after.epoch || (term.brokerId !== brokerId && term.brokerId >= 0)) continue;
      const covers = (each: Receipt): boolean =>
        each.brokerId === brokerId && hasOffset(each, from) && this.terms.ofWrite(brokerId, each.lastMs) === term;
      // With acks=all, a batch is acknowledged only once it is committed.
      const isAtRisk = (acks: number): boolean =>
        acks === -1 ? mayLoseCommitted && tail.mayBeCommitted : !needsAllReplicas;
      const suspects = this.listWriters((each) => each.isIdempotent === isIdempotent && isAtRisk(each.acks));
      if (suspects.length > 0 && this.#receipts.findLast(covers) === undefined)
        addRemoved(term, atMs, tail, { ...unowned, ids, isIdempotent, suspects });
    }
    const old = { ...unowned, ids: null, isIdempotent: false, suspects: this.listWriters() };
    addRemoved(this.terms.first ?? before, -Infinity, { from: 0, to: this.#releasedEnd }, old);
    return removed;
  }

  /**
   * Reads more of the log, from the first write since `sinceMs` on, and returns the number of bytes that it has read.
   * `endOffset` is the reported high watermark, because the receipts of later records may not have been reported yet.
   */
  scan(sinceMs: number, endOffset: number, bytesMax: number): number {
    const term = this.terms.latestAt(Infinity);
    if (term === undefined) return 0;
    const scan = (this.#scan ??= this.#startScan(sinceMs, term));
    if (scan.term !== term) {
      const end = findCommonEnd(scan.term, term);
      if (end < this.#findEndAt(Infinity, scan.term))
        this.#earlierScans = [...this.#earlierScans, { successor: term, ...scan }].slice(-earlierScansMax);
      scan.batches = scan.batches.filter(({ to }) => to <= end);
      scan.holes = scan.holes.flatMap(({ from, to }) => (from < end ? { from, to: Math.min(to, end) } : []));
      scan.from = Math.min(scan.from, end);
      scan.to = Math.min(scan.to, end);
      scan.term = term;
    }
    let bytes = 0;
    while (scan.to < endOffset && bytes < bytesMax) {
      const read = this.#read(term.brokerId, scan.to, Math.min(stepBytesMax, bytesMax - bytes)) ?? [];
      const end = read.findIndex((each) => each.to > endOffset || each.ids === null || each.leaderEpoch > term.epoch);
      const batches = end < 0 ? read : read.slice(0, end);
      if (batches.length === 0) break;
      for (const batch of batches) {
        if (batch.from > scan.to) scan.holes.push({ from: scan.to, to: batch.from });
        scan.batches.push(batch);
        scan.to = batch.to;
        bytes += Math.max(batch.bytes, (batch.to - batch.from) * recordBytesMin);
      }
    }
    return bytes;
  }

  #startScan(sinceMs: number, term: Term) {
    const doubts = [...this.#doubts.values()].filter(({ lastMs, from }) => lastMs >= sinceMs && from >= 0);
    const tails = [...this.#tails.values()].filter(({ atMs }) => atMs >= sinceMs);
    const from = [...doubts, ...tails].reduce(
      (least, each) => Math.min(least, each.from),
      this.#findEndAt(sinceMs, term),
    );
    return { from, to: from, term, batches: [], holes: [] };
  }

  /**
   * Returns the scan that has the log as it was at a time, if a later failure has destroyed part of that log. The present
   * log would hide duplicates that consumers may already have read.
   */
  #findEarlierScan(atMs: number): Scan | undefined {
    return this.#earlierScans.find(
      ({ term, successor }) => atMs < successor.sinceMs && findCommonEnd(term, successor) < this.#findEndAt(atMs, term),
    );
  }

  /** Whether the scan has reached an offset, or else all the records that were acknowledged before a time. */
  hasScanned(endOffset: number, toMs: number): boolean {
    const earlier = this.#findEarlierScan(toMs);
    if (earlier !== undefined) return earlier.to >= this.#findEndAt(toMs, earlier.term);
    const scan = this.#scan;
    return (
      scan !== null && scan.to >= Math.min(endOffset, toMs === Infinity ? Infinity : this.#findEndAt(toMs, scan.term))
    );
  }

  /** Whether retention or compaction deleted records that were written in a period before the scan had read them. */
  hasMissedWrites({ fromMs, toMs }: Period): boolean {
    const holes = (this.#findEarlierScan(toMs) ?? this.#scan)?.holes ?? [];
    const isMissed = ({ from, to }: Receipt): boolean => holes.some((hole) => hole.from < to && from < hole.to);
    return (
      holes.length > 0 && this.#receipts.some((each) => each.lastMs >= fromMs && each.firstMs <= toMs && isMissed(each))
    );
  }

  get isScanning(): boolean {
    return this.#scan !== null;
  }

  endScan(): void {
    this.#scan = null;
    this.#earlierScans = [];
  }

  /** Returns the records that the log held at the end of a period, as far as they have been read. */
  findStored({ fromMs, toMs }: Period): readonly SentCopies[] {
    const scan = this.#findEarlierScan(toMs) ?? this.#scan;
    if (scan === null) return [];
    // A failed batch can have offsets without having been appended, so a later batch can have the same ones.
    const keyOf = ({ from, to, isIdempotent }: Pick<Receipt, 'from' | 'to' | 'isIdempotent'>): string =>
      `${from} ${to} ${isIdempotent}`;
    const stored = this.#receipts.filter(
      (each) => each.to > scan.from && each.from < this.#findSharedEnd(each, scan.term),
    );
    const doubts = new Map(stored.filter(({ state }) => state !== 'acknowledged').map((each) => [keyOf(each), each]));
    const acknowledged = stored
      .filter(({ state }) => state === 'acknowledged')
      .sort((one, other) => one.from - other.from);
    const newFrom = this.#findEndAt(fromMs, scan.term);
    const end = toMs === Infinity ? Infinity : this.#findEndAt(toMs, scan.term);
    const findAcknowledged = indexByOffset(
      acknowledged,
      scan.batches[0]?.from ?? 0,
      scan.batches.at(-1)?.to ?? 0,
      (each) => this.#findSharedEnd(each, scan.term),
    );
    const resenders = this.listWriters(mayResend);
    const idempotentWriters = this.listWriters(({ isIdempotent }) => isIdempotent);
    const sendersByProducerId = new Map<number, Sender>();
    // The batches of a receipt share one entry, because there can be thousands of batches per second.
    type Group = { receipt: Receipt | undefined; first: StoredBatch; batches: StoredBatch[]; ids: number[] };
    const groups = new Map<Receipt | StoredBatch, Group>();
    const uncommitted = findUncommitted(scan.batches);
    for (const batch of scan.batches) {
      const receipt = findAcknowledged(batch.from) ?? doubts.get(keyOf(batch));
      if (batch.ids === null || (receipt === undefined ? batch.from >= end : receipt.firstMs > toMs)) continue;
      // A receipt can span several transactions.
      const key = receipt === undefined || uncommitted.has(batch) ? batch : receipt;
      const group = groups.get(key);
      if (group === undefined) groups.set(key, { receipt, first: batch, batches: [batch], ids: [...batch.ids] });
      else for (const id of batch.ids) group.ids.push(id);
      group?.batches.push(batch);
      if (batch.isIdempotent && receipt?.state === 'acknowledged')
        sendersByProducerId.set(batch.producerId, receipt.sender);
    }
    return Array.from(
      groups.values(),
      ({ receipt, first, first: { from, isIdempotent, producerId, producerEpoch }, batches, ids }) => ({
        // Apache Kafka reports no offset for a write that failed, so only its producer id shows its client.
        sender: receipt?.sender ?? sendersByProducerId.get(producerId) ?? null,
        state: receipt?.state ?? 'uncertain',
        suspects: isIdempotent ? idempotentWriters : resenders,
        ids,
        records: ids.length,
        isIdempotent,
        producer: { id: producerId, epoch: producerEpoch },
        isInLog: true,
        transaction: uncommitted.get(first),
        isNew: receipt === undefined ? from >= newFrom : receipt.firstMs >= fromMs,
        times: receipt,
        locate: (position: number) => this.#locateStored(batches, position),
      }),
    );
  }

  #locateStored(batches: readonly StoredBatch[], position: number): RecordPlace | undefined {
    let rest = position;
    for (const { from, to, leaderEpoch, ids } of batches) {
      const count = ids?.length ?? 0;
      // The offsets of a compacted batch do not follow from the positions of its records.
      if (rest < count)
        return count === to - from ? { partition: this.#partition, offset: from + rest, leaderEpoch } : undefined;
      rest -= count;
    }
    return undefined;
  }

  /** Returns the offsets that a broker acknowledged and the present log lacks, or null if there are none. */
  findDiverged(brokerId: number): { readonly from: number; readonly to: number; readonly leaderEpoch: number } | null {
    const [own, latest] = [this.terms.ofWrite(brokerId, Infinity), this.terms.latestAt(Infinity)];
    const last = this.#receipts.findLast((each) => each.brokerId === brokerId && each.state === 'acknowledged');
    if (own === undefined || latest === undefined || last === undefined) return null;
    const to = findCommonEnd(own, latest);
    return last.to > to && last.lastMs >= own.sinceMs ? { from: last.to, to, leaderEpoch: latest.epoch } : null;
  }

  listWriters(isIncluded: (writer: Writer) => boolean = () => true): Sender[] {
    return [...this.writers].flatMap(([sender, settings]) => (settings.some(isIncluded) ? sender : []));
  }

  /** Returns the offset below which the log of a term has the records of a receipt's leader. */
  #findSharedEnd({ brokerId, lastMs, from, isIdempotent }: Receipt, term: Term): number {
    // The retry of an idempotent batch can be acknowledged with offsets from before the term.
    const own = this.terms.ofWrite(brokerId, lastMs, isIdempotent ? -1 : from);
    return own === undefined ? 0 : findCommonEnd(own, term);
  }

  /** Returns the end of the records in the log of a term that were acknowledged before a time. */
  #findEndAt(atMs: number, term: Term): number {
    const first = this.terms.first ?? term;
    return this.#receipts
      .filter(({ lastMs, state }) => lastMs < atMs && state === 'acknowledged')
      .reduce(
        (end, each) => Math.max(end, Math.min(each.to, this.#findSharedEnd(each, term))),
        Math.min(this.#releasedEnd, findCommonEnd(first, term)),
      );
  }
}
