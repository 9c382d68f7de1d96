// Reads messages for the Messages screen. Starting at the given positions, it fetches the partitions in rounds and
// filters by text and expression until it has enough matches, has scanned enough records, or runs out of time. The
// caller passes the returned positions back to continue.

import type { InputOf } from '../../contract/contract.ts';
import {
  readResponseBytesMax,
  type MessageOutputs,
  type MessageView,
  type PartitionBounds,
  type Position,
  type ReadGap,
} from '../../contract/endpoints/messages.ts';
import { prepareCompression } from '../../wire/records/compression/compression.ts';
import { batchesIn, type RecordBatch } from '../../wire/records/record-batch.ts';
import { recordsOf, type StoredRecord } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import type { FetchedRecords } from './fetched-records.ts';
import { compileFilter } from './filter-expression.ts';
import type { FetchOutcome } from './leader-fetch.ts';
import type { Verdict } from './match.ts';
import { messageView, type MessagePlace } from './message-view.ts';
import { type FetchRun, patienceMs, RecordFetcher, stallReason, startFetchRun } from './record-fetcher.ts';
import { RecordMatcher } from './record-judge.ts';
import { RecordLookup } from './record-lookup.ts';
import { transactionsIn } from './transactions.ts';
import type { Verdicts } from './verdicts.ts';

export type ReadInput = {
  readonly topic: string;
  readonly positions: readonly Position[];
  readonly until: readonly Position[];
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly limit: number;
  readonly scanMax: number;
  readonly waitMs: number;
  readonly text: string;
  readonly expression: string;
  readonly decoders?: InputOf<'messages.read'>['decoders'];
  readonly control: boolean;
  readonly previewBytes: number;
};

/** A read returns after this time with whatever it has found, so that the screen can show progress. */
const readBudgetMs = 700;
/**
 * Maximum time a fetch waits in the broker. It is short because later requests on the same connection queue behind it.
 */
const fetchWaitMs = 250;
/** The pause before fetching again after a round in which no partition returned records. */
const stallRetryMs = 50;

type ReadState = {
  rounds: number;
  readonly input: ReadInput;
  /** Match results for the most recent fetch. Null if there is no filter and every record matches. */
  verdicts: Verdicts | null;
  readonly positions: Map<number, number>;
  readonly until: ReadonlyMap<number, number>;
  readonly bounds: Map<number, PartitionBounds>;
  readonly problems: Map<number, string>;
  readonly run: FetchRun;
  readonly gaps: ReadGap[];
  /** The longest throttle that a broker has imposed during this read. */
  throttledMs: number;
  readonly messages: MessageView[];
  scanned: number;
  scannedBytes: number;
  failed: number;
  answerBytes: number;
};

export class MessageReader {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #judge: RecordMatcher;
  readonly #fetcher: RecordFetcher;

  constructor(client: ClusterClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
    this.#judge = new RecordMatcher(clock);
    this.#fetcher = new RecordFetcher(client, clock);
  }

  async read(input: ReadInput): Promise<MessageOutputs['messages.read']> {
    await prepareCompression();
    // Compile the expression first, so that a syntax error is thrown before anything is fetched.
    if (input.expression.trim() !== '') compileFilter(input.expression);
    const positions = new Map(input.positions.map(({ partition, offset }) => [partition, offset]));
    const until = new Map(input.until.map(({ partition, offset }) => [partition, offset]));
    const reading: ReadState = {
      rounds: 0,
      input,
      verdicts: null,
      positions,
      until,
      run: startFetchRun({ topic: input.topic, isolation: input.isolation, positions, until }),
      gaps: [],
      throttledMs: 0,
      bounds: new Map(),
      problems: new Map(),
      messages: [],
      scanned: 0,
      scannedBytes: 0,
      failed: 0,
      answerBytes: 0,
    };
    if (this.#client.topic(input.topic) === null) await this.#client.refresh([input.topic]);
    const startedMs = this.#clock.monotonicMs();
    const waitUntilMs = startedMs + input.waitMs;
    for (;;) {
      const nowMs = this.#clock.monotonicMs();
      const open = [...reading.positions.keys()].filter((partition) => !isAtEnd(reading, partition));
      // Partitions that are at their end are fetched again only while the request may still wait for new records.
      const waiting = open.length === 0 && reading.messages.length === 0 && nowMs < waitUntilMs;
      const asked = waiting ? [...reading.positions.keys()] : open;
      if (asked.length === 0) break;
      const waitMs = waiting ? Math.min(fetchWaitMs, waitUntilMs - nowMs) : 0;
      const stalled = await this.#round(reading, asked, Math.ceil(waitMs));
      const elapsedMs = this.#clock.monotonicMs() - startedMs;
      // Callers take a response without progress as a failure, so a read outlasts a throttle or a slow remote read.
      const hasMoved = input.positions.some(({ partition, offset }) => positions.get(partition) !== offset);
      if (stalled.length > 0 && (hasMoved || reading.problems.size === 0)) {
        const pauseMs = stalled.length < asked.length ? 0 : this.#stallMs(stalled);
        if (hasMoved && elapsedMs + pauseMs > readBudgetMs) break;
        if (elapsedMs + pauseMs > patienceMs) {
          for (const outcome of stalled) reading.problems.set(outcome.partition, stallReason(outcome));
          break;
        }
        if (pauseMs > 0) await pause(this.#clock, pauseMs);
      }
      const over = elapsedMs > readBudgetMs && !waiting && (hasMoved || stalled.length === 0);
      const enough = reading.messages.length >= input.limit || isFull(reading);
      if (over || enough || (reading.problems.size > 0 && !waiting)) break;
      if (reading.problems.size > 0) await pause(this.#clock, fetchWaitMs);
    }
    return answerOf(reading);
  }

  /** Returns one untruncated record, or null if it no longer exists. */
  async one(topic: string, partition: number, offset: number): Promise<MessageView | null> {
    const found = await this.lookup(topic, [{ partition, offset }]).find({ partition, offset });
    if (found === null) return null;
    return messageView({ topic, partition, transaction: found.transaction }, found.batch, found.record, Infinity);
  }

  /** Prepares to look up the records at the given places. */
  lookup(topic: string, places: readonly Position[]): RecordLookup {
    return new RecordLookup(this.#client, this.#clock, topic, places);
  }

  /** Returns the time until the first of the stalled partitions can be fetched again. */
  #stallMs(stalled: readonly FetchOutcome[]): number {
    const leftMs = stalled.map((each) => (each.kind === 'throttled' ? this.#client.throttleLeftMs(each.leader) : 0));
    return Math.max(stallRetryMs, Math.min(...leftMs));
  }

  /** Fetches and collects records once. Returns the outcomes of partitions that were throttled or starved. */
  async #round(reading: ReadState, partitions: readonly number[], waitMs: number): Promise<readonly FetchOutcome[]> {
    const { input, run } = reading;
    const missing = input.limit - reading.messages.length;
    const isSearch = input.text !== '' || input.expression.trim() !== '';
    const outcomes = await this.#fetcher.fetch(run, partitions, isSearch ? input.scanMax : missing, waitMs);
    const answers: FetchedRecords[] = [];
    for (const outcome of outcomes) {
      if (outcome.kind === 'failed') reading.problems.set(outcome.partition, outcome.message);
      else reading.problems.delete(outcome.partition);
      if (outcome.kind === 'records') answers.push(outcome.fetched);
      else if (outcome.kind === 'out-of-range') skipToRange(reading, outcome.bounds);
      else if (outcome.kind === 'throttled') {
        reading.throttledMs = Math.max(reading.throttledMs, Math.ceil(this.#client.throttleLeftMs(outcome.leader)));
      }
    }
    // Split the remaining limit evenly, so that one busy partition does not crowd out the others. Once no bytes are
    // left to fetch from further partitions, the fetched ones share it.
    const sharing = run.spareBytes > 0 ? partitions : answers.filter(({ records }) => records.length > 0);
    const share = Math.max(1, Math.ceil(missing / Math.max(1, sharing.length)));
    // Rotate the partition order each round, because the time budget may run out before the last partition is searched.
    const first = reading.rounds++ % Math.max(1, answers.length);
    const inTurn = [...answers.slice(first), ...answers.slice(0, first)];
    reading.verdicts = await this.#verdicts(reading, inTurn, share);
    for (const answer of inTurn) {
      take(reading, answer, share);
      this.#fetcher.keep(run, answer);
    }
    if (reading.problems.size > 0) await this.#client.refresh([input.topic]).catch(() => undefined);
    return outcomes.filter(
      ({ kind, partition }) => kind === 'throttled' || (kind === 'records' && run.starved.has(partition)),
    );
  }

  async #verdicts(
    { input, positions }: ReadState,
    answers: readonly FetchedRecords[],
    wantedMax: number,
  ): Promise<Verdicts | null> {
    const { topic, text, expression, decoders } = input;
    if (text === '' && expression.trim() === '') return null;
    const pieces = answers.map(({ partition, records }) => ({
      partition,
      fromOffset: positions.get(partition) ?? 0,
      records,
    }));
    return this.#judge.judge({ topic, text, expression, decoders, pieces, wantedMax });
  }
}

/** Collects up to `share` matching records from one partition's fetch response and advances its position. */
function take(reading: ReadState, answer: FetchedRecords, share: number): void {
  const { input } = reading;
  const { partition } = answer;
  const transactions = transactionsIn(answer);
  if (answer.bounds !== null) reading.bounds.set(partition, answer.bounds);
  const position = reading.positions.get(partition) ?? 0;
  const until = reading.until.get(partition) ?? Infinity;
  let matched = 0;
  for (const batch of batchesIn(answer.records)) {
    if (batch.lastOffset < position) continue;
    // Call stateOf for every batch in order, because the markers between them end transactions.
    const state = transactions.stateOf(batch, batch.lastOffset);
    if (input.isolation === 'read_committed' && state === 'aborted' && !batch.isControl) {
      reading.positions.set(partition, batch.nextOffset);
      continue;
    }
    // Skip records before the position, which may be in the middle of a large batch.
    for (const record of recordsOf(batch, { fromOffset: position })) {
      if (record.offset >= until) {
        reading.positions.set(partition, until);
        return;
      }
      if (matched >= share || isFull(reading)) {
        reading.positions.set(partition, record.offset);
        return;
      }
      const verdict = reading.verdicts === null ? 'yes' : reading.verdicts.get(partition)?.get(record.offset);
      if (verdict === undefined && !batch.isControl) {
        // The matcher has not reached this record. The next round resumes here.
        reading.positions.set(partition, record.offset);
        return;
      }
      const place = { topic: input.topic, partition, transaction: state };
      matched += collectRecord(reading, place, batch, record, verdict ?? 'no');
    }
    // Also skip offsets that compaction removed from the end of the batch.
    reading.positions.set(partition, Math.min(until, batch.nextOffset));
  }
}

/** Counts the record as scanned and adds it to the result if it matches. Returns 1 if it was added, otherwise 0. */
function collectRecord(
  reading: ReadState,
  place: MessagePlace,
  batch: RecordBatch,
  record: StoredRecord,
  verdict: Verdict,
): number {
  const { input } = reading;
  reading.scanned += 1;
  reading.scannedBytes += record.sizeInBytes;
  if (batch.isControl) {
    if (!input.control || input.text !== '' || input.expression !== '') return 0;
  } else {
    if (verdict === 'failed') reading.failed += 1;
    if (verdict !== 'yes') return 0;
  }
  reading.messages.push(messageView(place, batch, record, input.previewBytes));
  reading.answerBytes += Math.min(record.sizeInBytes, input.previewBytes * (2 + record.headers.length));
  return 1;
}

function isFull({ scanned, answerBytes, input }: ReadState): boolean {
  return scanned >= input.scanMax || answerBytes >= readResponseBytesMax;
}

/**
 * Moves an out-of-range position back into the log. Offsets before the log start were deleted, and offsets past the end
 * were truncated.
 */
function skipToRange(reading: ReadState, bounds: PartitionBounds): void {
  const { partition, logStartOffset, endOffset } = bounds;
  const position = reading.positions.get(partition) ?? 0;
  reading.bounds.set(partition, bounds);
  if (position < logStartOffset) {
    const toOffset = Math.min(logStartOffset, reading.until.get(partition) ?? Infinity);
    if (toOffset <= position) return;
    reading.gaps.push({ partition, fromOffset: position, toOffset, cause: 'deleted' });
    reading.positions.set(partition, toOffset);
  } else {
    reading.gaps.push({ partition, fromOffset: endOffset, toOffset: position, cause: 'truncated' });
    reading.positions.set(partition, endOffset);
  }
}

function isAtEnd(reading: ReadState, partition: number): boolean {
  const position = reading.positions.get(partition) ?? 0;
  const bounds = reading.bounds.get(partition);
  return (
    position >= (reading.until.get(partition) ?? Infinity) || (bounds !== undefined && position >= bounds.endOffset)
  );
}

function answerOf(reading: ReadState): MessageOutputs['messages.read'] {
  const byPartition = (a: { partition: number }, b: { partition: number }): number => a.partition - b.partition;
  return {
    messages: reading.messages.sort(
      (a, b) => Number(a.timestamp) - Number(b.timestamp) || a.partition - b.partition || a.offset - b.offset,
    ),
    positions: [...reading.positions].map(([partition, offset]) => ({ partition, offset })).sort(byPartition),
    bounds: [...reading.bounds.values()].sort(byPartition),
    scanned: reading.scanned,
    scannedBytes: reading.scannedBytes,
    failed: reading.failed,
    atEnd: [...reading.positions.keys()].every((partition) => isAtEnd(reading, partition)),
    problems: [...reading.problems].map(([partition, message]) => ({ partition, message })).sort(byPartition),
    gaps: reading.gaps,
    throttledMs: reading.throttledMs,
  };
}
