// Looks up records by partition and offset. Records that are close together are fetched together.

import type { PartitionOffset } from '../../contract/endpoints/records.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { iterateBatches, type RecordBatch } from '../../wire/records/record-batch.ts';
import { readBatchRecords, type StoredRecord } from '../../wire/records/record.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError, clusterErrorFromCode } from '../../cluster/cluster-error.ts';
import type { FetchedRecords } from '../../cluster/client/fetched-records.ts';
import type { FetchOutcome } from '../../cluster/client/leader-fetch.ts';
import type { RecordViewContext } from './record-view.ts';
import { stalledReadTimeoutMs, RecordFetcher, describeFetchStall, createFetchState } from './record-fetcher.ts';
import { trackTransactions } from '../../cluster/client/transactions.ts';

export type FoundRecord = {
  readonly batch: RecordBatch;
  readonly record: StoredRecord;
  readonly transaction: RecordViewContext['transaction'];
};

/** The number of fetch attempts. A failed fetch is retried once, because the leader may have changed. */
const attemptsMax = 2;
/**
 * A lookup also fetches the wanted records that follow its offset, as long as they are at most this many offsets apart.
 */
const neighborOffsetsMax = 8;
const heldBytesMax = 32 * 1_048_576;
const retryMs = 50;

export class RecordLookup {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #topic: string;
  /**
   * This lookup has its own fetcher, because the message reader's fetcher may have cached records that have since been
   * deleted.
   */
  readonly #fetcher: RecordFetcher;
  /** The offsets that have not been looked up yet, in ascending order, by partition. */
  readonly #offsets = new Map<number, Set<number>>();
  /**
   * A cache of the requested records that have been fetched. One Fetch response often contains several of them, so
   * later calls to `find` need no request.
   */
  readonly #cache = new Map<string, FoundRecord>();
  #cachedBytes = 0;

  constructor(client: ClusterClient, clock: Clock, topic: string, wantedPositions: readonly PartitionOffset[]) {
    this.#client = client;
    this.#clock = clock;
    this.#topic = topic;
    this.#fetcher = new RecordFetcher(client, clock);
    for (const [partition, partitionPositions] of Map.groupBy(wantedPositions, (position) => position.partition)) {
      this.#offsets.set(partition, new Set(partitionPositions.map(({ offset }) => offset).sort((a, b) => a - b)));
    }
  }

  /**
   * Returns the record, or null if it does not exist. Throws ClusterError if the
   * partition cannot be read.
   */
  async find({ partition, offset }: PartitionOffset): Promise<FoundRecord | null> {
    const key = `${partition} ${offset}`;
    this.#offsets.get(partition)?.delete(offset);
    if (!this.#cache.has(key)) {
      const fetched = await this.#fetch(partition, offset);
      if (fetched !== null) this.#cacheRecords(fetched, offset);
    }
    return this.#cache.get(key) ?? null;
  }

  #cacheRecords(fetched: FetchedRecords, offset: number): void {
    if (this.#cachedBytes > heldBytesMax) {
      this.#cache.clear();
      this.#cachedBytes = 0;
    }
    const { partition, records, bounds } = fetched;
    const offsets = this.#offsets.get(partition);
    const transactions = trackTransactions(fetched);
    this.#cachedBytes += records.length;
    for (const batch of iterateBatches(records)) {
      const transaction = transactions.stateOf(batch, batch.lastOffset);
      // Start at the log start offset, because the first batch may still contain deleted records.
      for (const record of readBatchRecords(batch, { fromOffset: bounds?.logStartOffset ?? 0 })) {
        // A cached record keeps its whole decompressed batch in memory, so count the decompressed size of every record
        // in the batch.
        if (batch.isCompressed) this.#cachedBytes += record.sizeInBytes;
        if (record.offset !== offset && offsets?.has(record.offset) !== true) continue;

        this.#cache.set(`${partition} ${record.offset}`, { batch, record, transaction });
      }
    }
  }

  /**
   * Fetches the batches at an offset. Returns null only if the offset is outside the log. If the response is empty
   * although the log has records at that offset, the fetch is retried.
   */
  async #fetch(partition: number, offset: number): Promise<FetchedRecords | null> {
    const topic = this.#topic;
    if (this.#client.topic(topic) === null) await this.#client.refresh([topic]);
    let lastOffset = offset;
    for (const next of this.#offsets.get(partition) ?? []) {
      if (next > lastOffset && next - lastOffset <= neighborOffsetsMax) lastOffset = next;
    }
    const positions = new Map([[partition, offset]]);
    const run = createFetchState({ topic, isolation: 'read_uncommitted', positions, until: new Map() });
    const deadlineMs = this.#clock.monotonicMs() + stalledReadTimeoutMs;
    for (let failures = 0; ;) {
      const [outcome] = await this.#fetcher.fetch(run, [partition], lastOffset - offset + 1, 0);
      if (outcome === undefined || outcome.kind === 'out-of-range') return null;
      if (outcome.kind === 'records' && !run.starved.has(partition)) return outcome.fetched;
      if (outcome.kind === 'failed') {
        if (++failures === attemptsMax) throw unreadablePartitionError(topic, outcome);
        await this.#client.refreshAfterFailure([topic]);
        continue;
      }
      const waitMs = Math.max(retryMs, outcome.kind === 'throttled' ? this.#client.throttleLeftMs(outcome.leader) : 0);
      if (this.#clock.monotonicMs() + waitMs > deadlineMs) {
        const code = outcome.kind === 'throttled' ? 'THROTTLING_QUOTA_EXCEEDED' : 'READ_TIMED_OUT';
        throw new ClusterError(
          code,
          `${topic}-${partition} was not read: ${describeFetchStall(outcome)}`,
          'try again later',
        );
      }
      await pause(this.#clock, waitMs);
    }
  }
}

function unreadablePartitionError(
  topic: string,
  { partition, errorCode, message }: FetchOutcome & { kind: 'failed' },
): ClusterError {
  const partitionLabel = `${topic}-${partition}`;
  if (errorCode !== ErrorCode.LEADER_NOT_AVAILABLE) {
    return clusterErrorFromCode(errorCode, `${partitionLabel} could not be read: ${message}`, 'try again in a moment');
  }
  const advice = 'try again when its leader is available';
  return new ClusterError('LEADER_NOT_AVAILABLE', `the leader of ${partitionLabel} can’t be reached`, advice);
}
