// Reads undecoded messages. Starting at the given positions, it fetches the partitions in rounds until it reaches their
// end, has collected or scanned enough records, runs out of time or meets an error. The caller passes the returned
// positions back to continue. Decoding and filtering are the job of record-search.ts.

import {
  bytesPerReadResponseMax,
  type RecordEndpointOutputs,
  type PartitionBounds,
  type PartitionEpoch,
  type PartitionOffset,
  type RawRecordView,
  type RemovedOffsetRange,
} from '../../contract/endpoints/records.ts';
import { mergeRecordsByTimestamp } from '../../core/collections/merge-by-time.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { iterateBatches, type RecordBatch } from '../../wire/records/record-batch.ts';
import { openBatchCursor, RecordCursor, type BatchCursor, type StoredRecord } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { FetchedRecords } from '../../cluster/client/fetched-records.ts';
import type { FetchOutcome } from '../../cluster/client/leader-fetch.ts';
import { buildRecordView, type RecordViewContext } from './record-view.ts';
import {
  type FetchState,
  stalledReadTimeoutMs,
  RecordFetcher,
  describeFetchStall,
  createFetchState,
} from './record-fetcher.ts';
import { RecordLookup } from './record-lookup.ts';
import { trackTransactions } from '../../cluster/client/transactions.ts';
import type { PartitionBatches } from './verdicts.ts';

export type RecordReadOptions = {
  readonly topic: string;
  readonly positions: readonly PartitionOffset[];
  readonly until: readonly PartitionOffset[];
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly limit: number;
  readonly scanMax: number;
  readonly waitMs: number;
  readonly control: boolean;
  readonly previewBytes: number;
  readonly reportsEpochs?: boolean | undefined;
};

type ReadResult = Omit<RecordEndpointOutputs['messages.read'], 'messages' | 'failed' | 'undecoded'> & {
  readonly messages: readonly RawRecordView[];
};

export type StoredRecordWithPartition = {
  readonly partition: number;
  readonly timestamp: number;
  readonly timestampType: string;
  readonly record: StoredRecord;
};

type ScanResult = Omit<ReadResult, 'messages'>;
/** Takes the record at the cursor, and returns the number of bytes that it adds to the response. */
type RecordCollector = (context: RecordViewContext, batch: RecordBatch, cursor: BatchCursor) => number;

/** Decides which records a read returns. */
export type RecordSelector = {
  /** False if the selector accepts every record. */
  readonly isFiltering: boolean;
  /**
   * Evaluates the filter on the batches that were just fetched, before the reader goes through their records one by
   * one. The reader takes at most `wantedMax` records per partition from these batches.
   */
  evaluateFilter(pieces: readonly PartitionBatches[], wantedMax: number): Promise<void>;
  /**
   * Returns whether the read should include this data record, or null if `evaluateFilter` has not evaluated the filter
   * for it yet.
   */
  selects(partition: number, offset: number, cursor: BatchCursor): boolean | null;
  /**
   * If `selects` would return false for every record of the batch and count none of them as a failure, this may return
   * the size of the records after decompression. The reader then skips the batch without opening it.
   */
  sizeOfUnmatchedBatch?(partition: number, batch: RecordBatch): number | undefined;
  onCollected(view: RawRecordView, record: StoredRecord): void;
};

const everyRecord: RecordSelector = {
  isFiltering: false,
  evaluateFilter: () => Promise.resolve(),
  selects: () => true,
  onCollected: () => undefined,
};

/**
 * The time after which a read normally returns whatever it has found, so that the screen can show progress. A read that
 * is waiting for new records or for a stalled broker can take longer.
 */
const readBudgetMs = 700;
/**
 * The `maxWaitMs` of a Fetch request that waits for new records. The wait is short because later requests on the same
 * connection queue behind the fetch. The value is also the pause before retrying such a fetch after an error.
 */
const fetchWaitMs = 250;
/**
 * The minimum pause before fetching again when every requested partition is stalled (throttled, or returning no records
 * although it has some).
 */
const stallRetryMs = 50;

type ReadState = {
  rounds: number;
  readonly input: RecordReadOptions;
  readonly selector: RecordSelector;
  readonly positions: Map<number, number>;
  readonly until: ReadonlyMap<number, number>;
  readonly bounds: Map<number, PartitionBounds>;
  readonly problems: Map<number, ScanResult['problems'][number]>;
  /** The leader epoch of the last batch that was read in each partition. */
  readonly batchEpochs: Map<number, number>;
  readonly run: FetchState;
  readonly gaps: RemovedOffsetRange[];
  /**
   * The longest remaining throttle time that this read has encountered. The throttle may have begun before the read.
   */
  throttledMs: number;
  readonly collect: RecordCollector;
  collected: number;
  scanned: number;
  scannedBytes: number;
  responseBytes: number;
};

export class RecordReader {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #fetcher: RecordFetcher;

  constructor(client: ClusterClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
    this.#fetcher = new RecordFetcher(client, clock);
  }

  async read(input: RecordReadOptions, selector = everyRecord): Promise<ReadResult> {
    const collected: { partition: number; timestamp: number; view: RawRecordView }[] = [];
    const result = await this.#scan(input, selector, (context, batch, cursor) => {
      const record = cursor.toRecord();
      const view = buildRecordView(context, batch, record, input.previewBytes);
      collected.push({ partition: view.partition, timestamp: record.timestamp, view });
      selector.onCollected(view, record);
      return Math.min(record.sizeInBytes, input.previewBytes * (2 + record.headers.length));
    });
    // The merge is stable, so sorting first makes the partition number break ties between equal timestamps.
    collected.sort((a, b) => a.partition - b.partition || a.view.offset - b.view.offset);
    return { ...result, messages: mergeRecordsByTimestamp(collected).map(({ view }) => view) };
  }

  /**
   * Like {@link read}, but passes each record to `take` in place, instead of building a view for display. The records of
   * each partition arrive in offset order.
   */
  visitRecords(
    input: RecordReadOptions,
    selector: RecordSelector,
    take: (...record: Parameters<RecordCollector>) => void,
  ): Promise<ScanResult> {
    return this.#scan(input, selector, (context, batch, cursor) => {
      take(context, batch, cursor);
      return cursor.sizeInBytes;
    });
  }

  async #scan(input: RecordReadOptions, selector: RecordSelector, collect: RecordCollector): Promise<ScanResult> {
    const positions = new Map(input.positions.map(({ partition, offset }) => [partition, offset]));
    const until = new Map(input.until.map(({ partition, offset }) => [partition, offset]));
    const readState: ReadState = {
      rounds: 0,
      input,
      selector,
      positions,
      until,
      run: createFetchState({ topic: input.topic, isolation: input.isolation, positions, until }),
      gaps: [],
      throttledMs: 0,
      bounds: new Map(),
      problems: new Map(),
      batchEpochs: new Map(),
      collect,
      collected: 0,
      scanned: 0,
      scannedBytes: 0,
      responseBytes: 0,
    };
    if (this.#client.topic(input.topic) === null) await this.#client.refresh([input.topic]);
    const startedMs = this.#clock.monotonicMs();
    const waitUntilMs = startedMs + input.waitMs;
    for (;;) {
      const nowMs = this.#clock.monotonicMs();
      const open = [...readState.positions.keys()].filter((partition) => !isAtEnd(readState, partition));
      // If all partitions are at their end and nothing was found, long-poll for new records until `waitMs` has passed.
      const waiting = open.length === 0 && readState.collected === 0 && nowMs < waitUntilMs;
      const requested = waiting ? [...readState.positions.keys()] : open;
      if (requested.length === 0) break;
      const waitMs = waiting ? Math.min(fetchWaitMs, waitUntilMs - nowMs) : 0;
      const stalled = await this.#fetchRound(readState, requested, Math.ceil(waitMs));
      const elapsedMs = this.#clock.monotonicMs() - startedMs;
      // Until a position has advanced, keep waiting for a throttled or slow broker, even beyond `readBudgetMs`. Some
      // callers, such as file export, treat a read without progress as a failure.
      const hasMoved = input.positions.some(({ partition, offset }) => positions.get(partition) !== offset);
      if (stalled.length > 0 && (hasMoved || readState.problems.size === 0)) {
        const pauseMs = stalled.length < requested.length ? 0 : this.#retryDelayMs(stalled);
        if (hasMoved && elapsedMs + pauseMs > readBudgetMs) break;
        if (elapsedMs + pauseMs > stalledReadTimeoutMs) {
          for (const outcome of stalled) {
            const { partition } = outcome;
            readState.problems.set(partition, { partition, message: describeFetchStall(outcome) });
          }
          break;
        }
        if (pauseMs > 0) await pause(this.#clock, pauseMs);
      }
      const isOutOfTime = elapsedMs > readBudgetMs && !waiting && (hasMoved || stalled.length === 0);
      const hasEnough = readState.collected >= input.limit || isFull(readState);
      // A caller that validates its positions must learn of a truncation before more records are read.
      if (input.reportsEpochs === true && readState.gaps.length > 0) break;
      if (isOutOfTime || hasEnough || (readState.problems.size > 0 && !waiting)) break;
      if (readState.problems.size > 0) await pause(this.#clock, fetchWaitMs);
    }
    const result = toScanResult(readState);
    return input.reportsEpochs === true ? { ...result, leaderEpochs: this.#listLeaderEpochs(readState) } : result;
  }

  #listLeaderEpochs({ input, batchEpochs }: ReadState): readonly PartitionEpoch[] {
    return input.positions.flatMap(({ partition }) => {
      // The cached metadata misses a new epoch of the same leader, because no fetch fails.
      const cachedEpoch = this.#client.leaderEpochOf(input.topic, partition);
      const leaderEpoch = Math.max(cachedEpoch, batchEpochs.get(partition) ?? -1);
      return leaderEpoch < 0 ? [] : [{ partition, leaderEpoch }];
    });
  }

  lookup(topic: string, lookupPositions: readonly PartitionOffset[]): RecordLookup {
    return new RecordLookup(this.#client, this.#clock, topic, lookupPositions);
  }

  /** Returns how long to wait until at least one of the `stalled` partitions can be fetched again. */
  #retryDelayMs(stalled: readonly FetchOutcome[]): number {
    const leftMs = stalled.map((each) => (each.kind === 'throttled' ? this.#client.throttleLeftMs(each.leader) : 0));
    return Math.max(stallRetryMs, Math.min(...leftMs));
  }

  /**
   * Runs one round of fetches and collects the records. Returns the outcomes of the stalled partitions. A partition is
   * stalled if it was throttled, or if it has unread records but returned none.
   */
  async #fetchRound(
    readState: ReadState,
    partitions: readonly number[],
    waitMs: number,
  ): Promise<readonly FetchOutcome[]> {
    const { input, run, selector } = readState;
    const missing = input.limit - readState.collected;
    const outcomes = await this.#fetcher.fetch(run, partitions, selector.isFiltering ? input.scanMax : missing, waitMs);
    const responses: FetchedRecords[] = [];
    for (const outcome of outcomes) {
      if (outcome.kind === 'failed') readState.problems.set(outcome.partition, toProblem(outcome));
      else readState.problems.delete(outcome.partition);
      if (outcome.kind === 'records') responses.push(outcome.fetched);
      else if (outcome.kind === 'out-of-range') skipToRange(readState, outcome.bounds);
      else if (outcome.kind === 'throttled') {
        readState.throttledMs = Math.max(readState.throttledMs, Math.ceil(this.#client.throttleLeftMs(outcome.leader)));
      }
    }
    // Split the remaining record limit evenly, so that one busy partition does not crowd out the others. Partitions
    // that returned nothing also get a share, as long as `spareBytes` allows more fetches.
    const sharing = run.spareBytes > 0 ? partitions : responses.filter(({ records }) => records.length > 0);
    const share = Math.max(1, Math.ceil(missing / Math.max(1, sharing.length)));
    // Rotate the partition order each round, because the time budget may run out before the last partition is searched.
    const first = readState.rounds++ % Math.max(1, responses.length);
    const rotated = [...responses.slice(first), ...responses.slice(0, first)];
    await selector.evaluateFilter(selector.isFiltering ? sliceScannedBatches(readState, rotated) : [], share);
    for (const response of rotated) {
      const cursor = collectMatches(readState, response, share);
      this.#fetcher.cacheUnconsumed(run, { ...response, cursor });
    }
    if (readState.problems.size > 0) await this.#client.refreshAfterFailure([input.topic]).catch(() => undefined);
    return outcomes.filter(
      ({ kind, partition }) => kind === 'throttled' || (kind === 'records' && run.starved.has(partition)),
    );
  }
}

/**
 * Collects up to `share` matching records from one partition's fetch response and advances its position. If it stops
 * inside a compressed batch, it returns the cursor, so that the next read does not have to decompress the batch again.
 */
function collectMatches(readState: ReadState, response: FetchedRecords, share: number): RecordCursor | undefined {
  const { input, selector } = readState;
  const { partition } = response;
  const transactions = trackTransactions(response);
  if (response.bounds !== null) readState.bounds.set(partition, response.bounds);
  const position = readState.positions.get(partition) ?? 0;
  const until = readState.until.get(partition) ?? Infinity;
  let matched = 0;
  let resumed = response.cursor;
  for (const batch of iterateBatches(response.records)) {
    if (batch.lastOffset < position) continue;
    readState.batchEpochs.set(partition, batch.partitionLeaderEpoch);
    // Call `stateOf` for control batches too, because their markers end transactions.
    const state = transactions.stateOf(batch, batch.lastOffset);
    if (input.isolation === 'read_committed' && state === 'aborted' && !batch.isControl) {
      readState.positions.set(partition, batch.nextOffset);
      resumed = undefined;
      continue;
    }
    if (resumed === undefined && matched < share && skipUnmatchedBatch(readState, partition, batch)) continue;
    const { isControl } = batch;
    const context = { topic: input.topic, partition, transaction: state };
    const cursor = resumed ?? openBatchCursor(batch);
    for (let hasRecord = cursor === resumed || cursor.next(); hasRecord; hasRecord = cursor.next()) {
      const { offset } = cursor;
      // Skip records before the position, which may be in the middle of a large batch.
      if (offset < position) continue;
      if (offset >= until) {
        readState.positions.set(partition, until);
        return undefined;
      }
      const hasRoom = matched < share && !isFull(readState);
      const isSelected =
        hasRoom && (isControl ? input.control && !selector.isFiltering : selector.selects(partition, offset, cursor));
      // Null means that the filter has not been evaluated for this record yet. The next round resumes here.
      if (!hasRoom || isSelected === null) {
        readState.positions.set(partition, offset);
        return batch.isCompressed && cursor instanceof RecordCursor ? cursor : undefined;
      }
      // A transaction marker that the read leaves out is no record for the user, so it is not counted.
      if (isControl && !isSelected) continue;
      readState.scanned += 1;
      readState.scannedBytes += cursor.sizeInBytes;
      if (!isSelected) continue;
      readState.responseBytes += readState.collect(context, batch, cursor);
      readState.collected += 1;
      matched += 1;
    }
    resumed = undefined;
    // Also skip offsets that compaction removed from the end of the batch.
    readState.positions.set(partition, Math.min(until, batch.nextOffset));
  }
  return undefined;
}

/** Skips a batch in which the filter found nothing, if the read may scan all of it. Returns whether it did. */
function skipUnmatchedBatch(readState: ReadState, partition: number, batch: RecordBatch): boolean {
  const bytes = readState.selector.sizeOfUnmatchedBatch?.(partition, batch);
  if (bytes === undefined || isFull(readState)) return false;
  const scanned = readState.scanned + (batch.recordCount ?? 0);
  if (scanned > readState.input.scanMax || batch.nextOffset > (readState.until.get(partition) ?? Infinity))
    return false;
  readState.scanned = scanned;
  readState.scannedBytes += bytes;
  readState.positions.set(partition, batch.nextOffset);
  return true;
}

/** Returns the batches that the read can reach within `scanMax`, so that the filter does not evaluate the others twice. */
function sliceScannedBatches(readState: ReadState, responses: readonly FetchedRecords[]): readonly PartitionBatches[] {
  let recordsLeft = readState.input.scanMax - readState.scanned;
  return responses.map(({ partition, records }) => {
    const fromOffset = readState.positions.get(partition) ?? 0;
    const until = readState.until.get(partition) ?? Infinity;
    let end = 0;
    for (const batch of iterateBatches(records)) {
      if (recordsLeft <= 0) break;
      end = batch.endPosition;
      recordsLeft -= Math.max(0, Math.min(batch.recordCount ?? 1, batch.nextOffset - fromOffset));
      if (batch.nextOffset >= until) break;
    }
    return { partition, fromOffset, records: records.subarray(0, end) };
  });
}

function toProblem({
  partition,
  message,
  errorCode,
}: FetchOutcome & { kind: 'failed' }): ScanResult['problems'][number] {
  return errorCode === ErrorCode.CORRUPT_MESSAGE ? { partition, message, isCorrupt: true } : { partition, message };
}

function isFull({ scanned, responseBytes, input }: ReadState): boolean {
  return scanned >= input.scanMax || responseBytes >= bytesPerReadResponseMax;
}

/**
 * Moves an out-of-range position back into the log. Offsets before the log start were deleted, and offsets past the end
 * were truncated.
 */
function skipToRange(readState: ReadState, bounds: PartitionBounds): void {
  const { partition, logStartOffset, endOffset } = bounds;
  const position = readState.positions.get(partition) ?? 0;
  readState.bounds.set(partition, bounds);
  if (position < logStartOffset) {
    const toOffset = Math.min(logStartOffset, readState.until.get(partition) ?? Infinity);
    if (toOffset <= position) return;
    readState.gaps.push({ partition, fromOffset: position, toOffset, cause: 'deleted' });
    readState.positions.set(partition, toOffset);
  } else {
    readState.gaps.push({ partition, fromOffset: endOffset, toOffset: position, cause: 'truncated' });
    readState.positions.set(partition, endOffset);
  }
}

function isAtEnd(readState: ReadState, partition: number): boolean {
  const position = readState.positions.get(partition) ?? 0;
  const bounds = readState.bounds.get(partition);
  return (
    position >= (readState.until.get(partition) ?? Infinity) || (bounds !== undefined && position >= bounds.endOffset)
  );
}

function toScanResult(readState: ReadState): ScanResult {
  const byPartition = (a: { partition: number }, b: { partition: number }): number => a.partition - b.partition;
  return {
    positions: [...readState.positions].map(([partition, offset]) => ({ partition, offset })).sort(byPartition),
    bounds: [...readState.bounds.values()].sort(byPartition),
    scanned: readState.scanned,
    scannedBytes: readState.scannedBytes,
    atEnd: [...readState.positions.keys()].every((partition) => isAtEnd(readState, partition)),
    problems: [...readState.problems.values()].sort(byPartition),
    gaps: readState.gaps,
    throttledMs: readState.throttledMs,
  };
}
