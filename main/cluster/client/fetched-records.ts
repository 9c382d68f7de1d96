// The record batches that one fetch returned for one partition, and a cache of unconsumed batches ("leftovers") that a
// later read can continue from.

import type { PartitionBounds } from '../../contract/endpoints/records.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { forEachBatch, iterateBatches } from '../../wire/records/record-batch.ts';
import type { RecordCursor } from '../../wire/records/record.ts';

type PartitionResponse = FetchResponse['responses'][number]['partitions'][number];

export type FetchedRecords = Pick<PartitionResponse, 'abortedTransactions' | 'lastStableOffset'> & {
  readonly partition: number;
  /** Complete batches only. The first one may begin before the requested offset. */
  readonly records: Buffer;
  /**
   * The log's start and end offsets. Null for batches cached by an earlier read, because the log may have changed
   * since.
   */
  readonly bounds: PartitionBounds | null;
  /**
   * Set if an earlier read stopped inside the first batch after decompressing it. The cursor is at the first record that
   * the read did not consume.
   */
  readonly cursor?: RecordCursor | undefined;
};

/**
 * Cached batches expire after this time, so that a read that continues much later sees the effects of retention and
 * compaction.
 */
const leftoverLifetimeMs = 60_000;
const leftoverBytesMax = 32 * 1_048_576;
/** The limit for decompressed batches. Beyond it, a batch is cached without its cursor and is decompressed again. */
const cursorBytesMax = 16 * 1_048_576;

const cursorBytesOf = (fetched: FetchedRecords | null): number => fetched?.cursor?.recordBytes.length ?? 0;

/**
 * Returns the response's batches whose last offset is below `untilOffset`. If the broker cut off the last batch, that
 * partial batch is dropped.
 */
export function sliceCompleteBatches({ records }: Pick<PartitionResponse, 'records'>, untilOffset = Infinity): Buffer {
  const bytes = joinRecords(records);
  let end = 0;
  for (const batch of iterateBatches(bytes)) {
    if (batch.lastOffset >= untilOffset) break;
    end = batch.endPosition;
  }
  return bytes.subarray(0, end);
}

/** Returns the response's complete batches up to the first corrupt one, and whether there is such a batch. */
export function sliceValidBatches({ records }: Pick<PartitionResponse, 'records'>): {
  readonly records: Buffer;
  readonly isCorrupt: boolean;
} {
  const bytes = joinRecords(records);
  let [end, isCorrupt] = [0, false];
  try {
    forEachBatch(bytes, (batch) => {
      batch.ensureValid();
      end = batch.endPosition;
    });
  } catch (error) {
    if (!(error instanceof RecordsError)) throw error;
    isCorrupt = true;
  }
  return { records: bytes.subarray(0, end), isCorrupt };
}

function joinRecords(records: PartitionResponse['records']): Buffer {
  return Buffer.isBuffer(records) ? records : Buffer.concat((records ?? []) as Buffer[]);
}

/** Returns the offset after the last batch, or −1 if there is no batch. */
export function offsetAfterLastBatch(records: Buffer): number {
  let nextOffset = -1;
  for (const batch of iterateBatches(records)) nextOffset = batch.nextOffset;
  return nextOffset;
}

/**
 * Returns the batches from `offset` on, for caching. Returns null if there are none, or if a transactional batch is at
 * or beyond the last stable offset, because its transaction may still be open.
 */
function remainderOf(fetched: FetchedRecords, offset: number): FetchedRecords | null {
  const { lastStableOffset } = fetched;
  let aborted = fetched.abortedTransactions ?? [];
  let start = 0;
  for (const batch of iterateBatches(fetched.records)) {
    if (batch.isTransactional && batch.lastOffset >= lastStableOffset) return null;
    if (batch.lastOffset >= offset) continue;
    start = batch.endPosition;
    // When skipping a transaction marker, also remove its transaction from the aborted list. Otherwise the next read,
    // which does not see the marker, would treat the producer's later transactions as aborted too.
    if (batch.isControl) {
      aborted = aborted.filter((each) => each.producerId !== batch.producerId || each.firstOffset > batch.lastOffset);
    }
  }
  const rest = fetched.records.subarray(start);
  if (rest.length === 0) return null;
  // A subarray would keep the whole fetch response in memory, so copy the remaining batches if they make up less than a
  // quarter of the response.
  const records = rest.length * 4 < rest.buffer.byteLength ? Buffer.from(rest) : rest;
  return { ...fetched, records, abortedTransactions: aborted, bounds: null };
}

/**
 * Caches batches that a read fetched but did not consume. The next read can use them if it starts at the offset where
 * the previous read stopped.
 */
export class UnconsumedBatchCache {
  readonly #clock: Clock;
  /** The cached batches, oldest first. */
  readonly #entries = new Map<string, { readonly fetched: FetchedRecords; readonly keptAtMs: number }>();
  #bytes = 0;
  #cursorBytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Caches unconsumed batches for a read that continues at `offset`. The key `log` identifies the partition's log and
   * the isolation level.
   */
  put(log: string, offset: number, fetched: FetchedRecords): void {
    const remainder = remainderOf(fetched, offset);
    if (remainder === null) return;
    const key = `${log} ${offset}`;
    this.#remove(key);
    const hasRoom = this.#cursorBytes + cursorBytesOf(remainder) <= cursorBytesMax;
    const kept = hasRoom ? remainder : { ...remainder, cursor: undefined };
    this.#entries.set(key, { fetched: kept, keptAtMs: this.#clock.monotonicMs() });
    this.#bytes += kept.records.length;
    this.#cursorBytes += cursorBytesOf(kept);
    this.#evict();
  }

  take(log: string, offset: number): FetchedRecords | null {
    this.#evict();
    return this.#remove(`${log} ${offset}`);
  }

  #remove(key: string): FetchedRecords | null {
    const fetched = this.#entries.get(key)?.fetched ?? null;
    this.#entries.delete(key);
    this.#bytes -= fetched?.records.length ?? 0;
    this.#cursorBytes -= cursorBytesOf(fetched);
    return fetched;
  }

  #evict(): void {
    const oldestMs = this.#clock.monotonicMs() - leftoverLifetimeMs;
    for (const [key, { keptAtMs }] of this.#entries) {
      if (keptAtMs >= oldestMs && this.#bytes <= leftoverBytesMax) return;
      this.#remove(key);
    }
  }
}
