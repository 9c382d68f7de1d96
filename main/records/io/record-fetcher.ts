// Fetches record batches for the message reader and for record lookups. It sizes each request by the number of records
// that the caller wants, and caches the batches that the caller did not consume.

import type { Clock } from '../../runtime/runtime.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { FetchSizePlanner } from './fetch-sizes.ts';
import { type FetchedRecords, UnconsumedBatchCache } from '../../cluster/client/fetched-records.ts';
import {
  type FetchOutcome,
  fetchWithAbortedTransactionList,
  type IsolationLevel,
  unreachableLeaderOutcome,
} from '../../cluster/client/leader-fetch.ts';

/** The state that is shared by all fetch rounds of one read. */
export type FetchState = {
  readonly topic: string;
  readonly isolation: IsolationLevel;
  readonly positions: ReadonlyMap<number, number>;
  /** Exclusive end offsets by partition. A partition that is not listed is read to its end. */
  readonly until: ReadonlyMap<number, number>;
  /**
   * The number of bytes that this read may still fetch speculatively. With these extra bytes, a read can get batches
   * from many partitions even if it needs only a few records.
   */
  spareBytes: number;
  /**
   * The "starved" partitions: they have unread records, but their last fetch returned none. They are ordered by how
   * long they have waited, longest first.
   */
  readonly starved: Set<number>;
  /**
   * The minimum `maxWaitMs` for refetching a starved partition. It is zero until a partition is starved. The wait gives
   * older broker versions time to read from remote storage. Newer versions use `remote.fetch.max.wait.ms` instead.
   */
  remoteWaitMs: number;
};

/**
 * The time after which a read gives up on a throttled or slow broker. It must stay below the UI's request timeout of 30
 * s, so that the user sees the cause.
 */
export const stalledReadTimeoutMs = 18_000;
const spareBytesPerRead = 1_048_576;
const remoteWaitMs = { first: 1000, max: 8000 };

export function createFetchState(range: Pick<FetchState, 'topic' | 'isolation' | 'positions' | 'until'>): FetchState {
  return { ...range, spareBytes: spareBytesPerRead, starved: new Set(), remoteWaitMs: 0 };
}

export class RecordFetcher {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #sizes = new FetchSizePlanner();
  readonly #unconsumedBatches: UnconsumedBatchCache;

  constructor(client: ClusterClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
    this.#unconsumedBatches = new UnconsumedBatchCache(clock);
  }

  /**
   * Returns batches from the cache or from the brokers. `wantedRecords` only guides the fetch size, so the batches may
   * hold more or fewer records. Afterwards, call {@link cacheUnconsumed} to cache the records that were not consumed.
   */
  async fetch(
    run: FetchState,
    partitions: readonly number[],
    wantedRecords: number,
    waitMs: number,
  ): Promise<readonly FetchOutcome[]> {
    const kept: FetchOutcome[] = [];
    const missing: number[] = [];
    let keptRecords = 0;
    for (const partition of partitions) {
      const position = run.positions.get(partition) ?? 0;
      const fetched = this.#unconsumedBatches.take(this.#cacheKeyOf(run, partition), position);
      if (fetched === null) {
        missing.push(partition);
        continue;
      }
      kept.push({ partition, kind: 'records', fetched });
      keptRecords += recordsBetween(fetched, position, run.until.get(partition) ?? Infinity);
    }
    if (missing.length === 0 || (keptRecords >= wantedRecords && run.spareBytes <= 0)) return kept;
    const share = Math.ceil(wantedRecords / partitions.length);
    return [...kept, ...(await this.#fetchMissing(run, missing, share, waitMs))];
  }

  /** Caches the batches that the caller has not consumed yet, for the next fetch. */
  cacheUnconsumed(run: FetchState, fetched: FetchedRecords): void {
    const position = run.positions.get(fetched.partition) ?? 0;
    if (position >= (run.until.get(fetched.partition) ?? Infinity)) return;
    this.#unconsumedBatches.put(this.#cacheKeyOf(run, fetched.partition), position, fetched);
  }

  /**
   * Returns the key under which a partition's batches are cached. It includes the leader epoch, because a new leader
   * may have truncated the log.
   */
  #cacheKeyOf({ topic, isolation }: FetchState, partition: number): string {
    const leaderEpoch = this.#client.leaderEpochOf(topic, partition);
    return `${topic} ${this.#client.topic(topic)?.topicId} ${partition} ${leaderEpoch} ${isolation}`;
  }

  async #fetchMissing(
    run: FetchState,
    missing: readonly number[],
    share: number,
    waitMs: number,
  ): Promise<readonly FetchOutcome[]> {
    const { topic, isolation, positions, until, starved } = run;
    // Request the starved partitions first: those that have unread records but returned none last time. The broker
    // returns an oversized batch only for the first partition that has records. Before Kafka 4.2, it also reads only
    // one partition per request from remote storage.
    const requested = new Set(missing);
    const ordered = new Set([...[...starved].filter((partition) => requested.has(partition)), ...missing]);
    const offsetsLeft = (partition: number): number =>
      Math.max(1, (until.get(partition) ?? Infinity) - (positions.get(partition) ?? 0));
    const wanted = new Map([...ordered].map((partition) => [partition, Math.min(share, offsetsLeft(partition))]));
    const plan = this.#sizes.plan(topic, wanted, run.spareBytes);
    const all = [...plan.partitionBytes].map(([partition, maxBytes]) => ({
      partition,
      offset: positions.get(partition) ?? 0,
      maxBytes,
    }));
    const startedMs = this.#clock.monotonicMs();
    const byLeader = Map.groupBy(all, ({ partition }) => this.#client.leaderOf(topic, partition));
    const responses = await Promise.all(
      [...byLeader].map(async ([leader, ranges]) => {
        if (leader < 0) return ranges.map(({ partition }) => unreachableLeaderOutcome(partition));
        const maxBytes = Math.ceil((plan.totalBytes * ranges.length) / all.length);
        // Allow a longer wait if a partition has unread records but its last fetch returned none. The records may be in
        // remote storage, and older brokers wait only `maxWaitMs` for a remote read. The longer wait is harmless,
        // because the broker responds as soon as it has the records.
        const isStarved = ranges.some(({ partition }) => starved.has(partition));
        const maxWaitMs = isStarved ? Math.max(waitMs, run.remoteWaitMs) : waitMs;
        const wasThrottled = this.#client.throttleLeftMs(leader) > 0;
        const leaderOutcomes = await fetchWithAbortedTransactionList(this.#client, {
          leader,
          topic,
          isolation,
          ranges,
          maxBytes,
          maxWaitMs,
        });
        // When a broker starts throttling this client, reduce the fetch size, because a smaller response incurs a
        // shorter throttle time.
        if (!wasThrottled && leaderOutcomes.some(({ kind }) => kind === 'throttled')) this.#sizes.shrink();
        trackStarvedPartitions(run, leaderOutcomes);
        return leaderOutcomes;
      }),
    );
    const outcomes = responses.flat();
    const pieces = outcomes.flatMap((outcome) => (outcome.kind === 'records' ? [outcome.fetched.records] : []));
    const bytes = pieces.reduce((sum, piece) => sum + piece.length, 0);
    run.spareBytes -= bytes;
    this.#sizes.updateSizeEstimates(topic, pieces);
    this.#sizes.adjustRoundLimit(bytes, this.#clock.monotonicMs() - startedMs);
    return outcomes;
  }
}

/**
 * Updates `run.starved`. A partition is starved if it has unread records but the fetch returned none. The records may
 * be in remote storage (KIP-405), so this function also raises the wait time for fetching them again
 * (`run.remoteWaitMs`).
 */
function trackStarvedPartitions(run: FetchState, outcomes: readonly FetchOutcome[]): void {
  let [hasRecords, hasStarved] = [false, false];
  for (const outcome of outcomes) {
    if (outcome.kind !== 'records') continue;
    const { partition, records, bounds } = outcome.fetched;
    hasRecords ||= records.length > 0;
    const isStarved = records.length === 0 && (run.positions.get(partition) ?? 0) < (bounds?.endOffset ?? 0);
    hasStarved ||= isStarved;
    if (isStarved) run.starved.add(partition);
    else run.starved.delete(partition);
  }
  if (!hasStarved) return;
  const nextWaitMs = hasRecords ? run.remoteWaitMs : run.remoteWaitMs * 2;
  run.remoteWaitMs = Math.min(remoteWaitMs.max, Math.max(remoteWaitMs.first, nextWaitMs));
}

/**
 * Estimates the number of fetched records between two offsets. The estimate can be too high if compaction
 * removed records from a batch that is only partly in the range.
 */
function recordsBetween({ records }: FetchedRecords, fromOffset: number, untilOffset: number): number {
  let count = 0;
  for (const batch of iterateBatches(records)) {
    const offsets = Math.min(untilOffset, batch.nextOffset) - Math.max(fromOffset, batch.baseOffset);
    count += Math.max(0, Math.min(batch.recordCount ?? 1, offsets));
  }
  return count;
}

/** Describes why a partition returned no records within {@link stalledReadTimeoutMs}. */
export function describeFetchStall(outcome: FetchOutcome): string {
  return outcome.kind === 'throttled'
    ? `broker ${outcome.leader} is throttling this client because it exceeds a quota`
    : 'its leader did not return the records in time; they may be in remote storage';
}
