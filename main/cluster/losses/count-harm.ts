// Counts each client's lost and duplicated records, from the copies of its records that one topic holds or has lost.
//
// Copies with the same key and value are taken to be one record that was sent several times. That is wrong for an
// application that writes equal records, so a client's copies are matched only if its acknowledged ones all differ.
// Otherwise, each copy that the client may have sent again widens its intervals.

import type { WriteReceipt } from '../../broker/contract.ts';
import type { CountedMeasure, RecordPlace } from '../../contract/counted-records.ts';
import type { ClientHarm, Span } from '../../contract/producer-views.ts';
import { assertDefined } from '../../core/assert.ts';
import { between, sumIntervals, upTo, type Interval } from '../../core/interval.ts';
import { recentMs } from '../../core/clients/pauses.ts';

/** Consecutive records for which their client got the same response. */
export type Copies = {
  /** The client id or the service. Null if no receipt names the client. The records then belong to one of `suspects`, or to an unknown client. */
  readonly clientId: string | null;
  readonly suspects: readonly string[];
  readonly state: WriteReceipt['state'];
  readonly records: number;
  /** A hash of each record's key and value, or null if the records were removed before they were read. */
  readonly ids: readonly number[] | null;
  readonly isIdempotent: boolean;
  /** Absent if the records are no longer in the log. */
  readonly producer?: { readonly id: number; readonly epoch: number };
  readonly isInLog: boolean;
  /** Set for stored records that are not committed. An open transaction may still be aborted. */
  readonly transaction?: 'aborted' | 'open' | undefined;
  /** False if the records were written before the failure, so that an earlier result has counted their duplicates. */
  readonly isNew: boolean;
  /** When the records arrived, and when their `state` became known. Absent unless they are stored and have a receipt. */
  readonly times?: { readonly firstMs: number; readonly knownMs: number } | undefined;
  /** When the first and the last of the records arrived. Absent unless they were removed and have a receipt. */
  readonly arrival?: Span;
  /** Returns the place of the record at a position, which is also its position in `ids`. */
  readonly locate?: (position: number) => RecordPlace | undefined;
};

/** One record that a count includes, or all of the copies if `id` is null. */
export type Counted = {
  readonly measure: CountedMeasure;
  readonly copies: Copies;
  readonly id: number | null;
  isCertain: boolean;
};

type Range = { least: number; most: number };
type Tally = {
  readonly lost: Range;
  readonly duplicated: Range;
  readonly suspected: { lost: number; duplicated: number };
  /** The ids of the first acknowledged records. It becomes null when one of them repeats. */
  sample: Set<number> | null;
  /** The records in the log that were never acknowledged. Each may be another copy of a lost record without an id. */
  spare: number;
  storedWithError: number;
  storedOnlyWithError: number;
  /** The removed records whose only acknowledgements were late. They are lost unless the client ignored those. */
  readonly lostIfRead: Counted[];
  readonly counted: Counted[];
  hasIgnoredAcknowledgements: boolean;
};

const sampleMax = 5000;
const filterSlots = 2 ** 17;
const slotOf = (id: number): number => (id / 2 ** 32) & (filterSlots - 1);

export type TopicHarm = {
  readonly clients: ReadonlyMap<string, ClientHarm>;
  /** A record that no receipt names is in the `most` of each of its suspects, but counts once in these totals. */
  readonly lost: Interval;
  readonly duplicated: Interval;
  readonly awaitsRetry: boolean;
  readonly counted: readonly Counted[];
};

export function countHarm(all: readonly Copies[]): TopicHarm {
  const tallies = new Map<string | null, Tally>();
  const tallyOf = (clientId: string | null): Tally => {
    const known = tallies.get(clientId);
    if (known !== undefined) return known;
    const counts = { suspected: { lost: 0, duplicated: 0 }, spare: 0, storedWithError: 0, storedOnlyWithError: 0 };
    const tally = {
      lost: { least: 0, most: 0 },
      duplicated: { least: 0, most: 0 },
      sample: new Set<number>(),
      lostIfRead: [],
      counted: [],
      hasIgnoredAcknowledgements: false,
      ...counts,
    };
    tallies.set(clientId, tally);
    return tally;
  };
  const records = matchCopies(all, tallyOf);
  const addUnowned = (copies: Copies, figure: CountedMeasure, id: number | null): void => {
    const count = id === null ? copies.records : 1;
    tallyOf(null).counted.push({ measure: figure, copies, id, isCertain: false });
    tallyOf(null)[figure].most += count;
    for (const clientId of copies.suspects) tallyOf(clientId).suspected[figure] += count;
  };
  for (const [id, written] of records) {
    const copies = withoutAborted(written);
    const owners = new Set(copies.flatMap(({ clientId }) => clientId ?? []));
    const unowned = copies.filter(({ clientId }) => clientId === null);
    const isDistinct = (clientId: string): boolean => (tallyOf(clientId).sample?.size ?? 0) > 1;
    const isMatched = owners.size === 1 && [...owners].every(isDistinct);
    for (const clientId of owners) {
      const own = isMatched ? copies : copies.filter((each) => each.clientId === clientId);
      if (isDistinct(clientId)) addRecord(tallyOf(clientId), own, id);
      else addEqualRecords(tallyOf(clientId), own, id);
    }
    const stored = copies.filter(({ isInLog }) => isInLog);
    const isDeduplicated = haveSameProducerEpoch(stored);
    for (const each of isMatched ? [] : unowned) {
      if (!each.isInLog) addUnowned(each, 'lost', id);
      else if (stored.length > 1 && each.isNew && !(each.isIdempotent && isDeduplicated))
        addUnowned(each, 'duplicated', id);
      if (each.isInLog) for (const clientId of each.suspects) tallyOf(clientId).spare += 1;
    }
  }
  for (const copies of all) {
    if (copies.ids !== null) continue;
    if (copies.clientId === null) addUnowned(copies, 'lost', null);
    else addLoss(tallyOf(copies.clientId), copies, null);
  }
  for (const tally of tallies.values()) {
    if (tally.hasIgnoredAcknowledgements) continue;
    tally.lost.least += tally.lostIfRead.length;
    for (const each of tally.lostIfRead) each.isCertain = true;
  }
  const countOwn = (tally: Tally, figure: 'lost' | 'duplicated'): Interval =>
    between(tally[figure].least, tally[figure].most);
  const sumOf = (figure: 'lost' | 'duplicated'): Interval =>
    sumIntervals([...tallies.values()].map((each) => countOwn(each, figure)));
  const clients = new Map<string, ClientHarm>();
  for (const [clientId, tally] of tallies) {
    const { suspected, storedWithError, storedOnlyWithError, hasIgnoredAcknowledgements } = tally;
    const lost = sumIntervals([countOwn(tally, 'lost'), upTo(suspected.lost)]);
    const duplicated = sumIntervals([countOwn(tally, 'duplicated'), upTo(suspected.duplicated)]);
    if (clientId !== null)
      clients.set(clientId, { lost, duplicated, storedWithError, storedOnlyWithError, hasIgnoredAcknowledgements });
  }
  const awaitsRetry = [...records.values()].some(mayStillBeDuplicated);
  const counted = [...tallies.values()].flatMap((each) => each.counted);
  return { clients, lost: sumOf('lost'), duplicated: sumOf('duplicated'), awaitsRetry, counted };
}

/**
 * An aborted copy is neither a duplicate nor a substitute for a lost one. However, it explains a removed copy whose
 * outcome is unknown, which was an earlier attempt at the same write.
 */
function withoutAborted(copies: readonly Copies[]): readonly Copies[] {
  const others = copies.filter(({ transaction }) => transaction !== 'aborted');
  const isExplained = others.length < copies.length && others.every(({ isInLog }) => !isInLog);
  return isExplained ? others.filter(({ state }) => state === 'acknowledged') : others;
}

/** Returns the periods in which a client's removed records were acknowledged. A short rest does not end a period. */
export function findLostPeriods(all: readonly Copies[], clientId: string): readonly Span[] {
  const arrivals = all
    .filter((each) => each.clientId === clientId && (each.state === 'acknowledged' || each.state === 'late'))
    .flatMap(({ arrival, records }) => (records > 0 ? (arrival ?? []) : []))
    .sort((one, other) => one.fromMs - other.fromMs);
  const periods: { fromMs: number; toMs: number }[] = [];
  for (const { fromMs, toMs } of arrivals) {
    const last = periods.at(-1);
    if (last !== undefined && fromMs - last.toMs <= recentMs) last.toMs = Math.max(last.toMs, toMs);
    // A single batch arrives in an instant, and an empty period would not be drawn.
    else periods.push({ fromMs, toMs: Math.max(toMs, fromMs + 1) });
  }
  return periods;
}

/** Whether a record is in the log, although its client may have got no response and would then append it again. */
function mayStillBeDuplicated(copies: readonly Copies[]): boolean {
  if (copies.some(({ state }) => state === 'acknowledged' || state === 'late')) return false;
  return copies.some(({ clientId, suspects, state, isInLog, isNew, isIdempotent }) => {
    const mayLackResponse = state === 'uncertain' || state === 'unanswered';
    const hasResender = clientId === null ? suspects.length > 0 : suspects.includes(clientId);
    return isInLog && isNew && mayLackResponse && hasResender && !isIdempotent;
  });
}

/** Returns all copies of each record that was removed or left in doubt, and fills in each client's sample. */
function matchCopies(
  all: readonly Copies[],
  tallyOf: (clientId: string | null) => Tally,
): ReadonlyMap<number, Copies[]> {
  const records = new Map<number, Copies[]>();
  for (const { state, isInLog, ids } of all)
    if (state !== 'acknowledged' || !isInLog) for (const id of ids ?? []) records.set(id, []);
  // Most ids are neither in `records` nor in a sample. A Bloom filter spares them both lookups.
  const filter = new Uint8Array(all.length === 0 ? 0 : filterSlots);
  for (const id of records.keys()) filter[slotOf(id)] = 1;
  for (const copies of all) {
    const tally = tallyOf(copies.clientId);
    const isSampling = (tally.sample?.size ?? sampleMax) < sampleMax;
    for (const id of copies.ids ?? []) {
      if (isSampling) filter[slotOf(id)] = 1;
      else if (filter[slotOf(id)] === 0) continue;
      const known = records.get(id);
      known?.push(copies);
      if (copies.state !== 'acknowledged' || copies.transaction !== undefined || tally.sample === null) continue;
      if (tally.sample.has(id)) tally.sample = null;
      else if (tally.sample.size < sampleMax || known !== undefined) tally.sample.add(id);
    }
  }
  return records;
}

/** A broker recognizes a retry only within one producer epoch, and librdkafka starts a new epoch after a timeout. */
function haveSameProducerEpoch(stored: readonly Copies[]): boolean {
  const first = stored[0]?.producer;
  return stored.every(({ producer }) => producer?.id === first?.id && producer?.epoch === first?.epoch);
}

const isSettled = ({ transaction }: Copies): boolean => transaction === undefined;

const countExtra = (stored: readonly Copies[]): number =>
  Math.max(0, Math.min(stored.length - 1, stored.filter(({ isNew }) => isNew).length));

/** Counts the copies of one record. */
function addRecord(tally: Tally, copies: readonly Copies[], id: number): void {
  const stored = copies.filter(({ isInLog }) => isInLog);
  const acknowledged = copies.filter(({ state }) => state === 'acknowledged' || state === 'late');
  const isAcknowledged = acknowledged.length > 0;
  const settled = acknowledged.filter(isSettled);
  if (settled.length > 1 && settled.some(({ isNew }) => isNew)) tally.hasIgnoredAcknowledgements = true;
  if (stored.length === 0) {
    const certain = acknowledged.find(({ state }) => state === 'acknowledged');
    const shown = assertDefined(certain ?? acknowledged[0] ?? copies[0], 'a copy of the record');
    const counted: Counted = { measure: 'lost', copies: shown, id, isCertain: certain !== undefined };
    tally.counted.push(counted);
    if (certain !== undefined) tally.lost.least += 1;
    else if (isAcknowledged) tally.lostIfRead.push(counted);
    tally.lost.most += 1;
    return;
  }
  const [certainExtra, extra] = [countExtra(stored.filter(isSettled)), countExtra(stored)];
  tally.duplicated.least += certainExtra;
  tally.duplicated.most += extra;
  addDuplicates(tally, stored.filter(isSettled), certainExtra, id, true);
  addDuplicates(tally, stored, extra - certainExtra, id, false);
  tally.spare += Number(!isAcknowledged);
  if (!stored.some(({ state, isNew }) => state === 'failed' && isNew)) return;
  tally.storedWithError += 1;
  tally.storedOnlyWithError += Number(copies.every(({ state }) => state === 'failed'));
}

/** Counts copies that are equal, but may be different records. */
function addEqualRecords(tally: Tally, copies: readonly Copies[], id: number): void {
  const stored = copies.filter(({ isInLog }) => isInLog);
  const doubts = stored.filter(({ state }) => state !== 'acknowledged');
  // A broker recognizes the retry of an idempotent batch, and does not append it.
  const isDeduplicated = haveSameProducerEpoch(stored);
  const resendable = doubts.filter(({ isIdempotent }) => !(isIdempotent && isDeduplicated));
  const earlier = stored.filter(({ isNew }) => !isNew);
  const openDoubts = resendable.length - countPossibleRetries(resendable, earlier);
  const newCopies = stored.length - earlier.length;
  const extra = Math.max(0, Math.min(openDoubts, stored.length - 1, newCopies));
  tally.duplicated.most += extra;
  addDuplicates(tally, [...stored.filter((each) => each.state === 'acknowledged'), ...doubts], extra, id, false);
  tally.spare += doubts.length;
  for (const each of copies) if (!each.isInLog) addLoss(tally, each, id);
}

/** Takes the last of the new copies as the additional ones. */
function addDuplicates(tally: Tally, stored: readonly Copies[], count: number, id: number, isCertain: boolean): void {
  if (count === 0) return;
  for (const copies of stored.filter(({ isNew }) => isNew).slice(-count))
    tally.counted.push({ measure: 'duplicated', copies, id, isCertain });
}

/**
 * Pairs writes in doubt with copies that arrived after them, and counts the pairs. Each doubt explains at most one
 * duplicate, which belongs to the period of the first copy that can be its retry. Otherwise, every later failure would be
 * blamed for it again.
 */
function countPossibleRetries(doubts: readonly Copies[], copies: readonly Copies[]): number {
  const doubtsMs = doubts.flatMap(({ times }) => times?.knownMs ?? []).sort((one, other) => one - other);
  const arrivalsMs = copies.flatMap(({ times }) => times?.firstMs ?? []).sort((one, other) => one - other);
  let pairs = 0;
  for (const arrivalMs of arrivalsMs) {
    if (arrivalMs > (doubtsMs[pairs] ?? Infinity)) pairs += 1;
  }
  return pairs;
}

/** Counts removed records that cannot be matched with their other copies. */
function addLoss(tally: Tally, copies: Copies, id: number | null): void {
  const { state } = copies;
  const records = id === null ? copies.records : 1;
  const doubted = state === 'acknowledged' ? Math.min(records, tally.spare) : records;
  if (state === 'acknowledged') tally.spare -= doubted;
  tally.lost.least += records - doubted;
  tally.lost.most += records;
  // If some of these records may have another copy, it is unknown which ones.
  tally.counted.push({ measure: 'lost', copies, id, isCertain: doubted === 0 });
}
