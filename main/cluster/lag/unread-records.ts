// Finds a group's oldest unread record in a partition by fetching from the group's position. Estimating that record's
// age from offsets and rates would be wrong for compacted, transactional or bursty topics.

import { getGroupPosition } from '../../contract/lag-views.ts';
import type { GroupPartitionView } from '../../contract/views.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { offsetAfterLastBatch, type FetchedRecords } from '../client/fetched-records.ts';
import { fetchWithAbortedTransactionList, type FetchOutcome } from '../client/leader-fetch.ts';
import { trackTransactions } from '../client/transactions.ts';

export type UnreadRecordLookupResult =
  /** Retention deletes a segment by its newest timestamp, which is at least the `batchMaxTimestamp` of each batch. */
  | { readonly kind: 'record'; readonly offset: number; readonly timestamp: number; readonly batchMaxTimestamp: number }
  /**
   * There is no unread record. Between the group's position and `untilOffset`, every offset is a transaction marker, is
   * aborted or was removed by compaction.
   */
  | { readonly kind: 'none'; readonly untilOffset: number }
  | { readonly kind: 'failed'; readonly problem: string; readonly isRefused: boolean };

/**
 * How long a partition's oldest unread record is cached. It is then looked up on the broker again, because compaction
 * may have removed it.
 */
const resultLifetimeMs = 5 * 60_000;
const shortLifetimeMs = 5000;
const resultsMax = 20_000;
const partitionBytesMax = 16 * 1024;
const responseBytesMax = 1024 * 1024;
/**
 * After this time, a `lookUp` call sends no further Fetch requests and leaves the remaining partitions to the next
 * call.
 */
const lookupMsMax = 5000;

type CachedResult = { readonly result: UnreadRecordLookupResult; readonly expiresMs: number };
type Search = { readonly key: string; readonly topic: string; readonly partition: number; offset: number };

export class OldestUnreadRecordCache {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #topicIdOf: (topic: string) => string | null;
  /**
   * The oldest unread record by topic, partition and group position. Groups at the same position share one entry. The
   * map's insertion order is the eviction order.
   */
  readonly #results = new Map<string, CachedResult>();

  /**
   * `topicIdOf` returns a topic's current id. Pass it if the cache is long-lived, so that the cache notices when a
   * topic is recreated. The client's own metadata is not enough, because a cache hit does not refresh that metadata.
   */
  constructor(client: ClusterClient, clock: Clock, topicIdOf: (topic: string) => string | null = () => null) {
    this.#client = client;
    this.#clock = clock;
    this.#topicIdOf = topicIdOf;
  }

  /**
   * Returns the cached result of looking up the group's oldest unread record in this partition. Returns null if nothing
   * is cached. Also returns null if the lookup found no record and the log has grown since.
   */
  get(partition: GroupPartitionView): UnreadRecordLookupResult | null {
    return this.#findValid(partition)?.result ?? null;
  }

  /** Returns when the partition must be looked up again, or -Infinity if it has no valid result. */
  expiresMs(partition: GroupPartitionView): number {
    return this.#findValid(partition)?.expiresMs ?? -Infinity;
  }

  #findValid(partition: GroupPartitionView): CachedResult | undefined {
    const cached = this.#results.get(this.#buildSearch(partition).key);
    const hasGrown = cached?.result.kind === 'none' && cached.result.untilOffset < (partition.logEndOffset ?? 0);
    return hasGrown ? undefined : cached;
  }

  /**
   * Fetches the oldest unread record of each partition that has no recent cached result. A failure is cached as a
   * result instead of being thrown.
   */
  async lookUp(partitions: readonly GroupPartitionView[]): Promise<void> {
    const startedMs = this.#clock.monotonicMs();
    const due = partitions.filter((partition) => this.expiresMs(partition) <= startedMs);
    if (due.length === 0) return;
    const problem = await this.#client
      .refresh([...new Set(due.map(({ topic }) => topic))])
      .then(() => null, errorMessage);
    const searches = new Map(
      due.map((partition) => this.#buildSearch(partition)).map((search) => [search.key, search]),
    );
    const byLeader = Map.groupBy([...searches.values()], ({ topic, partition }) =>
      this.#client.leaderOf(topic, partition),
    );
    await Promise.all(
      [...byLeader].map(async ([leader, leaderSearches]) => {
        if (problem !== null || leader < 0) {
          for (const search of leaderSearches)
            this.#cacheResult(search, failure(problem ?? 'the partition has no leader'));
          return;
        }
        for (const [topic, topicSearches] of Map.groupBy(leaderSearches, (search) => search.topic)) {
          await this.#searchTopic(leader, topic, topicSearches, startedMs + lookupMsMax);
        }
      }),
    );
  }

  async #searchTopic(leader: number, topic: string, searches: readonly Search[], deadlineMs: number): Promise<void> {
    const pending = new Set(searches);
    while (pending.size > 0 && this.#clock.monotonicMs() < deadlineMs) {
      // Fetch only one offset per partition in each round, because a Fetch request can list a partition only once.
      const round = new Map([...pending].map((search) => [search.partition, search]));
      const outcomes = await fetchWithAbortedTransactionList(this.#client, {
        leader,
        topic,
        isolation: 'read_uncommitted',
        ranges: [...round.values()].map(({ partition, offset }) => ({
          partition,
          offset,
          maxBytes: partitionBytesMax,
        })),
        maxBytes: responseBytesMax,
        maxWaitMs: 0,
      });
      let hasProgress = false;
      for (const outcome of outcomes) {
        const search = round.get(outcome.partition);
        if (search === undefined) continue;
        const step = await nextStep(outcome, search.offset);
        hasProgress ||= step !== search.offset;
        if (typeof step === 'number') search.offset = step;
        else {
          // The record of an open transaction can still be aborted.
          const isOpen =
            step.kind === 'record' &&
            outcome.kind === 'records' &&
            outcome.fetched.lastStableOffset >= 0 &&
            step.offset >= outcome.fetched.lastStableOffset;
          this.#cacheResult(search, step, isOpen);
          pending.delete(search);
        }
      }
      if (!hasProgress) return;
    }
  }

  #buildSearch(view: GroupPartitionView): Search {
    const { topic, partition } = view;
    const offset = Math.max(getGroupPosition(view) ?? 0, view.logStartOffset ?? 0);
    const topicId = this.#topicIdOf(topic) ?? this.#client.topic(topic)?.topicId;
    return { key: `${topicId} ${topic} ${partition} ${offset}`, topic, partition, offset };
  }

  #cacheResult({ key }: Search, result: UnreadRecordLookupResult, mayChange = false): void {
    // A permanent failure gets the same cache lifetime as a successful lookup, to avoid useless retries. For example,
    // each retry of a denied fetch would add a line to the cluster's authorizer log.
    const lifetimeMs =
      mayChange || (result.kind === 'failed' && !result.isRefused) ? shortLifetimeMs : resultLifetimeMs;
    this.#results.delete(key);
    this.#results.set(key, { result, expiresMs: this.#clock.monotonicMs() + lifetimeMs });
    for (const oldest of this.#results.keys()) {
      if (this.#results.size <= resultsMax) break;
      this.#results.delete(oldest);
    }
  }
}

const failure = (problem: string, isRefused = false): UnreadRecordLookupResult => ({
  kind: 'failed',
  problem,
  isRefused,
});

/**
 * Interprets one Fetch result in the search for the oldest unread record. Returns the final result, or the offset to
 * fetch next.
 */
async function nextStep(outcome: FetchOutcome, offset: number): Promise<UnreadRecordLookupResult | number> {
  if (outcome.kind === 'throttled') return failure('a quota delays the fetch');
  if (outcome.kind === 'failed') {
    return failure(outcome.message, outcome.errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  }
  if (outcome.kind === 'out-of-range') {
    const { logStartOffset } = outcome.bounds;
    return offset < logStartOffset ? logStartOffset : failure('the offset is beyond the log end');
  }
  const { fetched } = outcome;
  try {
    const record = firstRecord(fetched, offset);
    if (record !== null) return record;
  } catch (error) {
    return failure(`the record cannot be read: ${errorMessage(error)}`, true);
  }
  const next = Math.max(offset, offsetAfterLastBatch(fetched.records));
  return next >= (fetched.bounds?.endOffset ?? Infinity) ? { kind: 'none', untilOffset: next } : next;
}

function firstRecord(fetched: FetchedRecords, fromOffset: number): UnreadRecordLookupResult | null {
  const transactions = trackTransactions(fetched);
  for (const batch of iterateBatches(fetched.records)) {
    if (transactions.stateOf(batch, batch.lastOffset) === 'aborted' || batch.isControl) continue;
    const [record] = readBatchRecords(batch, { fromOffset });
    if (record === undefined) continue;
    const { offset, timestamp } = record;
    return { kind: 'record', offset, timestamp, batchMaxTimestamp: Math.max(timestamp, batch.maxTimestamp) };
  }
  return null;
}
