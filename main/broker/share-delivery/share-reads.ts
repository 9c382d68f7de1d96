// Serves share fetches (KIP-932, Kafka's DelayedShareFetch). A fetch completes immediately if enough records are
// available. Otherwise it waits until more records arrive, an error occurs or it times out.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { LogError, OffsetOutOfRangeError } from '../log/log-error.ts';
import type { ReadUpperBound, ReadResult } from '../log/log-types.ts';
import type { Partition } from '../replication/partition.ts';
import { DiskError, type Clock, type Timer } from '../../runtime/runtime.ts';
import {
  findAbortedBatches,
  selectBatchesInOffsetRange,
  readBatchOffsetRanges,
  type BatchOffsetRange,
} from './batch-bounds.ts';
import type { DeliveredOffsetRange } from './in-flight-records.ts';
import type { SharePartition } from './share-partition.ts';

export type ShareReadRequest = {
  readonly memberId: string;
  /** The partitions to read, in the order in which they should be served. */
  readonly partitions: readonly SharePartition[];
  readonly maxWaitMs: number;
  readonly minBytes: number;
  readonly maxBytes: number;
  readonly recordsMax: number;
  readonly recordsPerRange: number;
  readonly isStrict: boolean;
  readonly isReadCommitted: boolean;
};

/**
 * A share fetch's result for one partition. The fetch may omit a partition, for example while it is loading or at its
 * limit of in-flight records.
 */
export type ShareReadResult = {
  readonly partition: SharePartition;
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly records: readonly Buffer[];
  readonly acquired: readonly DeliveredOffsetRange[];
};

type PendingRead = {
  readonly read: ShareReadRequest;
  readonly settle: (rows: readonly ShareReadResult[]) => void;
  deadline: Timer | null;
};

type PartitionRead = {
  readonly partition: SharePartition;
  readonly leaderPartition: Partition;
  readonly fetchOffset: number;
  readonly result: ReadResult;
  readonly batches: readonly BatchOffsetRange[];
  readonly abortedBatches: readonly BatchOffsetRange[];
};

type PartitionReadOutcome =
  | PartitionRead
  | { readonly partition: SharePartition; readonly errorCode: number; readonly errorMessage: string | null };

export type ShareFetchReaderOptions = {
  readonly clock: Clock;
  /** Returns the topic partition behind a share partition, or an error code if this broker no longer leads it. */
  readonly leaderPartitionOf: (partition: SharePartition) => Partition | number;
  readonly onBytesOut: (bytes: number) => void;
};

/** The maximum number of waiting fetches. Further fetches return immediately with whatever is available. */
const pendingReadsMax = 10_000;

export class ShareFetchReader {
  readonly #options: ShareFetchReaderOptions;
  readonly #waiting = new Map<SharePartition, Set<PendingRead>>();
  readonly #woken = new Set<PendingRead>();
  #waitingCount = 0;

  constructor(options: ShareFetchReaderOptions) {
    this.#options = options;
  }

  read(read: ShareReadRequest): Promise<readonly ShareReadResult[]> {
    const rows = this.#attempt(read, read.maxWaitMs <= 0 || this.#waitingCount >= pendingReadsMax);
    if (rows !== null) return Promise.resolve(rows);
    return new Promise((settle) => {
      const { clock } = this.#options;
      const waiting: PendingRead = { read, settle, deadline: null };
      waiting.deadline = clock.at(clock.monotonicMs() + read.maxWaitMs, () => this.#retry(waiting, true));
      this.#waitingCount++;
      for (const partition of read.partitions) {
        const known = this.#waiting.get(partition);
        if (known === undefined) this.#waiting.set(partition, new Set([waiting]));
        else known.add(waiting);
      }
    });
  }

  /** Schedules a retry, in a microtask, of the fetches that are waiting for this partition. */
  wake(partition: SharePartition): void {
    const waiting = this.#waiting.get(partition);
    if (waiting === undefined) return;
    if (this.#woken.size === 0) void Promise.resolve().then(() => this.#retryWoken());
    for (const each of waiting) this.#woken.add(each);
  }

  /**
   * Cancels a member's fetches that are waiting for this partition, so that new records go to other members. The
   * cancelled fetches return an empty result.
   */
  cancelFetches(partition: SharePartition, memberId: string): void {
    for (const each of [...(this.#waiting.get(partition) ?? [])]) {
      if (each.read.memberId === memberId) this.#settle(each, []);
    }
  }

  #retryWoken(): void {
    const readyReads = [...this.#woken];
    this.#woken.clear();
    for (const each of readyReads) this.#retry(each, false);
  }

  #retry(waiting: PendingRead, isLastAttempt: boolean): void {
    if (waiting.deadline === null) return;
    const rows = this.#attempt(waiting.read, isLastAttempt);
    if (rows !== null) this.#settle(waiting, rows);
  }

  #settle(waiting: PendingRead, rows: readonly ShareReadResult[]): void {
    waiting.deadline?.cancel();
    waiting.deadline = null;
    this.#waitingCount--;
    for (const partition of waiting.read.partitions) {
      const known = this.#waiting.get(partition);
      known?.delete(waiting);
      if (known?.size === 0) this.#waiting.delete(partition);
    }
    waiting.settle(rows);
  }

  /** Tries to complete a fetch. Returns null if it should keep waiting. */
  #attempt(read: ShareReadRequest, isLastAttempt: boolean): ShareReadResult[] | null {
    const failed = read.partitions.filter(({ phase }) => phase === 'failed' || phase === 'fenced');
    const free = read.partitions.filter((partition) => partition.canAcquire);
    const bytesEach = Math.max(1, Math.floor(read.maxBytes / Math.max(1, free.length)));
    const found = free.map((partition) => this.#readFrom(partition, bytesEach, read.isReadCommitted));
    let bytes = 0;
    let isUrgent = failed.length > 0;
    for (const each of found) {
      if ('result' in each) bytes += each.result.sizeBytes;
      else isUrgent = true;
    }
    // With minBytes 0, respond without waiting for data, as long as at least one partition is loaded and able to
    // deliver records.
    const isEnough = read.minBytes <= 0 ? free.length > 0 : bytes > 0 && bytes >= read.minBytes;
    if (!isLastAttempt && !isUrgent && !isEnough) return null;
    const rows: ShareReadResult[] = failed.map((partition) => ({ partition, ...noRecords, ...failureOf(partition) }));
    let remainingRecords = read.recordsMax;
    for (const each of found) {
      if (!('result' in each)) rows.push({ ...noRecords, ...each });
      else if (remainingRecords > 0) {
        const row = this.#deliver(read, each, remainingRecords);
        if (row === null) {
          rows.push({ partition: each.partition, ...noRecords, errorCode: ErrorCode.NONE, errorMessage: null });
          continue;
        }
        for (const { firstOffset, lastOffset } of row.acquired) remainingRecords -= lastOffset - firstOffset + 1;
        rows.push(row);
      }
    }
    const isEmpty =
      read.minBytes > 0 &&
      rows.every(({ errorCode, acquired }) => errorCode === ErrorCode.NONE && acquired.length === 0);
    return isEmpty && !isLastAttempt ? null : rows;
  }

  #readFrom(partition: SharePartition, bytesMax: number, isReadCommitted: boolean): PartitionReadOutcome {
    const leaderPartition = this.#options.leaderPartitionOf(partition);
    if (typeof leaderPartition === 'number') return { partition, errorCode: leaderPartition, errorMessage: null };
    const limit: ReadUpperBound = isReadCommitted ? 'last-stable' : 'high-watermark';
    // Drop any in-flight records that retention or DeleteRecords has removed from the log.
    partition.updateLogStartOffset(leaderPartition.log.logStartOffset);
    const fetchOffset = Math.max(partition.nextFetchOffset, leaderPartition.log.logStartOffset);
    try {
      const result = leaderPartition.log.read(fetchOffset, bytesMax, limit, true);
      // Parse the batches before any record is acquired, because parsing fails if they are corrupted.
      const batches = readBatchOffsetRanges(result.records);
      const abortedBatches = findAbortedBatches(result.records, result.abortedTransactions ?? []);
      return { partition, leaderPartition, fetchOffset, result, batches, abortedBatches };
    } catch (error) {
      if (error instanceof DiskError)
        return { partition, errorCode: ErrorCode.KAFKA_STORAGE_ERROR, errorMessage: null };
      // After an unclean leader election, the log may end before offsets that were already delivered.
      if (error instanceof OffsetOutOfRangeError) {
        return { partition, errorCode: ErrorCode.OFFSET_OUT_OF_RANGE, errorMessage: null };
      }
      // This partition's log is corrupted. The other partitions of the request are still served.
      if (error instanceof LogError || error instanceof RecordsError) {
        return { partition, errorCode: error.errorCode, errorMessage: error.message };
      }
      throw error;
    }
  }

  #deliver(
    read: ShareReadRequest,
    { partition, leaderPartition, fetchOffset, result, batches, abortedBatches }: PartitionRead,
    recordsMax: number,
  ): ShareReadResult | null {
    const { memberId, recordsPerRange, isStrict } = read;
    if (batches.length === 0) return null;
    const given = partition.acquire({
      memberId,
      fetchOffset,
      batches,
      recordsMax,
      recordsPerRange,
      isStrict,
    });
    let acquired: readonly DeliveredOffsetRange[] = given;
    for (const { firstOffset, lastOffset } of abortedBatches) {
      partition.archiveAcquired(firstOffset, lastOffset);
      acquired = subtractRange(acquired, { firstOffset, lastOffset });
    }
    const first = acquired[0]?.firstOffset;
    const last = acquired.at(-1)?.lastOffset;
    if (first === undefined || last === undefined) {
      // If every acquired record belonged to an aborted transaction, retry the fetch right away, because later records
      // may already be in the log.
      if (given.length > 0) this.#options.clock.soon(() => this.wake(partition));
      return null;
    }
    const needed = selectBatchesInOffsetRange(result.records, first, last);
    const bytes = needed.reduce((sum, { length }) => sum + length, 0);
    leaderPartition.counters.bytesOut += bytes;
    this.#options.onBytesOut(bytes);
    return { partition, errorCode: ErrorCode.NONE, errorMessage: null, records: needed, acquired };
  }
}

const noRecords = { records: [], acquired: [] } as const;

function failureOf({ phase, failure }: SharePartition): { errorCode: number; errorMessage: string | null } {
  return phase === 'failed' ? failure : { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, errorMessage: null };
}

function subtractRange(
  ranges: readonly DeliveredOffsetRange[],
  removedRange: BatchOffsetRange,
): readonly DeliveredOffsetRange[] {
  return ranges.flatMap((range) => {
    const { firstOffset, lastOffset } = range;
    if (lastOffset < removedRange.firstOffset || firstOffset > removedRange.lastOffset) return [range];
    const rest: DeliveredOffsetRange[] = [];
    if (firstOffset < removedRange.firstOffset) rest.push({ ...range, lastOffset: removedRange.firstOffset - 1 });
    if (lastOffset > removedRange.lastOffset) rest.push({ ...range, firstOffset: removedRange.lastOffset + 1 });
    return rest;
  });
}
