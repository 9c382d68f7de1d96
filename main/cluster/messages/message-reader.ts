// Reads messages for the Messages screen. Starting at the given positions, it fetches the partitions in rounds and
// filters by text and expression until it has enough matches, has scanned enough records, or runs out of time. It keeps
// no read state between requests: the caller passes the positions back.

import type { InputOf } from '../../contract/contract.ts';
import {
  readResponseBytesMax,
  type MessageOutputs,
  type MessageView,
  type PartitionBounds,
  type Position,
} from '../../contract/endpoints/messages.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { fetchApi, type FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import { prepareCompression } from '../../wire/records/compression/compression.ts';
import { batchesIn, type RecordBatch } from '../../wire/records/record-batch.ts';
import { recordsOf, type StoredRecord } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, refusalOf } from '../cluster-error.ts';
import { compileFilter } from './filter-expression.ts';
import type { Verdict } from './match.ts';
import { messageView, type MessagePlace } from './message-view.ts';
import { RecordMatcher } from './record-judge.ts';
import { transactionsIn, type Transactions } from './transactions.ts';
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

type FetchedPartition = FetchResponse['responses'][number]['partitions'][number];

const partitionBytesMax = 512 * 1024;
const fetchBytesMax = 8 * 1_048_576;
/** A read returns after this time with whatever it has found, so that the screen can show progress. */
const readBudgetMs = 700;
/** Number of fetch attempts when reading a single record. */
const findAttempts = 2;
/**
 * Maximum time a fetch waits in the broker. It is short because later requests on the same connection queue behind it.
 */
const fetchWaitMs = 250;

type ReadState = {
  rounds: number;
  readonly input: ReadInput;
  /** Match results for the most recent fetch. Null if there is no filter and every record matches. */
  verdicts: Verdicts | null;
  readonly positions: Map<number, number>;
  readonly until: ReadonlyMap<number, number>;
  readonly bounds: Map<number, PartitionBounds>;
  readonly problems: Map<number, string>;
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

  constructor(client: ClusterClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
    this.#judge = new RecordMatcher(clock);
  }

  async read(input: ReadInput): Promise<MessageOutputs['messages.read']> {
    await prepareCompression();
    // Compile the expression first, so that a syntax error is thrown before anything is fetched.
    if (input.expression.trim() !== '') compileFilter(input.expression);
    const reading: ReadState = {
      rounds: 0,
      input,
      verdicts: null,
      positions: new Map(input.positions.map(({ partition, offset }) => [partition, offset])),
      until: new Map(input.until.map(({ partition, offset }) => [partition, offset])),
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
    let waited = false;
    for (;;) {
      const nowMs = this.#clock.monotonicMs();
      const open = [...reading.positions.keys()].filter((partition) => !isAtEnd(reading, partition));
      // Partitions that are at their end are fetched again only while the request may still wait for new records.
      const waiting = open.length === 0 && reading.messages.length === 0 && nowMs < waitUntilMs;
      const asked = waiting ? [...reading.positions.keys()] : open;
      if (asked.length === 0) break;
      const waitMs = waiting ? Math.min(fetchWaitMs, waitUntilMs - nowMs) : 0;
      waited ||= waiting;
      await this.#round(reading, asked, Math.ceil(waitMs));
      const over = this.#clock.monotonicMs() - startedMs > readBudgetMs && !waiting;
      const enough = reading.messages.length >= input.limit || isFull(reading);
      if (over || enough || (reading.problems.size > 0 && !waiting)) break;
      if (reading.problems.size > 0) await pause(this.#clock, fetchWaitMs);
    }
    return answerOf(reading);
  }

  /** Returns one untruncated record, or null if it no longer exists. */
  async one(topic: string, partition: number, offset: number): Promise<MessageView | null> {
    const found = await this.#find(topic, partition, offset);
    if (found === null) return null;
    const { batch, record, fetched } = found;
    const transactions = await this.#transactions(topic, new Map([[partition, offset]]), fetched);
    const place = { topic, partition, transaction: transactions(partition).stateOf(batch, offset) };
    return messageView(place, batch, record, Infinity);
  }

  /** Returns the stored record, or null if it no longer exists or is a transaction marker. */
  async stored(topic: string, partition: number, offset: number): Promise<StoredRecord | null> {
    const found = await this.#find(topic, partition, offset);
    return found === null || found.batch.isControl ? null : found.record;
  }

  /** Returns null if the record does not exist. Throws ClusterError if the partition cannot be read. */
  async #find(topic: string, partition: number, offset: number) {
    await prepareCompression();
    if (this.#client.topic(topic) === null) await this.#client.refresh([topic]);
    for (let attempt = 1; ; attempt++) {
      const fetched = await this.#fetch(topic, new Map([[partition, offset]]), [partition], 0, 'read_uncommitted');
      const [answer] = fetched;
      if (answer?.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) return null;
      if (answer?.errorCode === ErrorCode.NONE) {
        for (const batch of wholeBatches(answer)) {
          if (batch.lastOffset < offset) continue;
          const [record] = recordsOf(batch, { fromOffset: offset });
          return record?.offset === offset ? { batch, record, fetched } : null;
        }
        return null;
      }
      if (attempt === findAttempts) throw unread(topic, partition, answer);
      // The leader may have changed.
      await this.#client.refresh([topic]);
    }
  }

  async #round(reading: ReadState, partitions: readonly number[], waitMs: number): Promise<void> {
    const { input } = reading;
    const answers = await this.#fetch(input.topic, reading.positions, partitions, waitMs, input.isolation);
    const answered = new Set(answers.map((answer) => answer.partitionIndex));
    for (const partition of partitions) {
      if (!answered.has(partition)) reading.problems.set(partition, 'its leader could not be reached');
    }
    // Split the remaining limit evenly, so that one busy partition does not crowd out the others.
    const share = Math.max(1, Math.ceil((input.limit - reading.messages.length) / Math.max(1, partitions.length)));
    const transactions =
      input.isolation === 'read_committed'
        ? (partition: number) => transactionsIn(answers.find((answer) => answer.partitionIndex === partition))
        : await this.#transactions(input.topic, reading.positions, answers);
    // Rotate the partition order each round, because the time budget may run out before the last partition is searched.
    const first = reading.rounds++ % Math.max(1, answers.length);
    const inTurn = [...answers.slice(first), ...answers.slice(0, first)];
    reading.verdicts = await this.#verdicts(reading, inTurn, share);
    for (const answer of inTurn) {
      take(reading, answer, share, transactions(answer.partitionIndex));
    }
    if (reading.problems.size > 0) await this.#client.refresh([input.topic]).catch(() => undefined);
  }

  /**
   * A read_uncommitted fetch does not list aborted transactions, so partitions with transactional batches are fetched
   * again with read_committed.
   */
  async #transactions(
    topic: string,
    positions: ReadonlyMap<number, number>,
    answers: readonly FetchedPartition[],
  ): Promise<(partition: number) => Transactions> {
    const concerned = answers
      .filter((answer) => answer.errorCode === ErrorCode.NONE && holdsTransactions(answer))
      .map((answer) => answer.partitionIndex);
    const told = concerned.length === 0 ? [] : await this.#fetch(topic, positions, concerned, 0, 'read_committed');
    return (partition) => transactionsIn(told.find((answer) => answer.partitionIndex === partition));
  }

  /** Fetches from the partition leaders. Partitions with an unreachable leader are omitted from the result. */
  async #fetch(
    topic: string,
    positions: ReadonlyMap<number, number>,
    partitions: readonly number[],
    maxWaitMs: number,
    isolation: ReadInput['isolation'],
  ): Promise<readonly FetchedPartition[]> {
    const byLeader = new Map<number, number[]>();
    for (const partition of partitions) {
      const leader = this.#client.leaderOf(topic, partition);
      if (leader >= 0) byLeader.set(leader, [...(byLeader.get(leader) ?? []), partition]);
    }
    const topicId = this.#client.topic(topic)?.topicId ?? '';
    const answers = await Promise.all(
      [...byLeader].map(([leader, own]) =>
        this.#client
          .send(leader, fetchApi, {
            maxWaitMs,
            minBytes: 1,
            maxBytes: fetchBytesMax,
            isolationLevel: isolation === 'read_committed' ? 1 : 0,
            topics: [
              {
                topic,
                topicId,
                partitions: own.map((partition) => ({
                  partition,
                  fetchOffset: positions.get(partition) ?? 0,
                  partitionMaxBytes: partitionBytesMax,
                })),
              },
            ],
          })
          .catch(() => null),
      ),
    );
    return answers.flatMap((answer) => answer?.responses[0]?.partitions ?? []);
  }

  async #verdicts(
    { input, positions }: ReadState,
    answers: readonly FetchedPartition[],
    wantedMax: number,
  ): Promise<Verdicts | null> {
    const { topic, text, expression, decoders } = input;
    if (text === '' && expression.trim() === '') return null;
    const pieces = answers
      .filter(({ errorCode }) => errorCode === ErrorCode.NONE)
      .map((answer) => ({
        partition: answer.partitionIndex,
        fromOffset: positions.get(answer.partitionIndex) ?? 0,
        records: recordsIn(answer),
      }));
    return this.#judge.judge({ topic, text, expression, decoders, pieces, wantedMax });
  }
}

function unread(topic: string, partition: number, answer: FetchedPartition | undefined): ClusterError {
  const where = `${topic}-${partition}`;
  if (answer !== undefined) {
    const name = errorName(answer.errorCode);
    return refusalOf(answer.errorCode, `the leader of ${where} answers ${name}`, 'try again in a moment');
  }
  const advice = 'try again when its leader is available';
  return new ClusterError('LEADER_NOT_AVAILABLE', `the leader of ${where} can’t be reached`, advice);
}

/** Collects up to `share` matching records from one partition's fetch response and advances its position. */
function take(reading: ReadState, answer: FetchedPartition, share: number, transactions: Transactions): void {
  const { input } = reading;
  const partition = answer.partitionIndex;
  if (answer.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) {
    skipToRange(reading, answer);
    return;
  }
  if (answer.errorCode !== ErrorCode.NONE) {
    reading.problems.set(partition, errorName(answer.errorCode));
    return;
  }
  reading.problems.delete(partition);
  const endOffset = input.isolation === 'read_committed' ? answer.lastStableOffset : answer.highWatermark;
  reading.bounds.set(partition, { partition, logStartOffset: answer.logStartOffset, endOffset });
  const position = reading.positions.get(partition) ?? 0;
  const until = reading.until.get(partition) ?? Infinity;
  let matched = 0;
  for (const batch of wholeBatches(answer)) {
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
function skipToRange(reading: ReadState, answer: FetchedPartition): void {
  const position = reading.positions.get(answer.partitionIndex) ?? 0;
  if (answer.logStartOffset > position) reading.positions.set(answer.partitionIndex, answer.logStartOffset);
  else if (answer.highWatermark >= 0) reading.positions.set(answer.partitionIndex, answer.highWatermark);
  else reading.problems.set(answer.partitionIndex, errorName(answer.errorCode));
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
  };
}

/** Iterates over complete batches only, because a fetch response may end in the middle of a batch. */
function wholeBatches(answer: FetchedPartition): Iterable<RecordBatch> {
  return batchesIn(recordsIn(answer));
}

function recordsIn({ records }: FetchedPartition): Buffer {
  if (records === null) return Buffer.alloc(0);
  return Array.isArray(records) ? Buffer.concat(records as Buffer[]) : (records as Buffer);
}

function holdsTransactions(answer: FetchedPartition): boolean {
  for (const batch of wholeBatches(answer)) if (batch.isTransactional) return true;
  return false;
}
