// Fetches from one partition leader and classifies what it returned for each partition.

import type { PartitionBounds } from '../../contract/endpoints/records.ts';
import { errorMessage } from '../../core/error-message.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import type { ClusterClient } from './cluster-client.ts';
import { listLeaderOffsets } from './partition-leaders.ts';
import { chooseTopicIdOrName } from './topic-address.ts';
import {
  type FetchedRecords,
  offsetAfterLastBatch,
  sliceCompleteBatches,
  sliceValidBatches,
} from './fetched-records.ts';

export type IsolationLevel = 'read_uncommitted' | 'read_committed';
type FetchedRange = { readonly partition: number; readonly offset: number; readonly maxBytes: number };

export type LeaderFetchRequest = {
  readonly leader: number;
  readonly topic: string;
  readonly isolation: IsolationLevel;
  /**
   * The partitions to fetch. Their order matters, because a broker lets only the first partition with records exceed
   * the byte limits.
   */
  readonly ranges: readonly FetchedRange[];
  readonly maxBytes: number;
  readonly maxWaitMs: number;
};

export type FetchOutcome = { readonly partition: number } & (
  | { readonly kind: 'records'; readonly fetched: FetchedRecords }
  | { readonly kind: 'out-of-range'; readonly bounds: PartitionBounds }
  /** The partition was not fetched, because the broker is throttling this client. */
  | { readonly kind: 'throttled'; readonly leader: number }
  | { readonly kind: 'failed'; readonly errorCode: number; readonly message: string }
);

export function unreachableLeaderOutcome(partition: number): FetchOutcome {
  const message = 'its leader could not be reached';
  return { partition, kind: 'failed', errorCode: ErrorCode.LEADER_NOT_AVAILABLE, message };
}

/**
 * Fetches from one leader and returns one outcome per requested partition. Errors are returned as `failed` outcomes
 * instead of being thrown. No request is sent while the broker throttles this client.
 */
export async function fetchFromLeader(
  client: ClusterClient,
  request: LeaderFetchRequest,
): Promise<readonly FetchOutcome[]> {
  const { leader, topic, isolation, ranges, maxBytes, maxWaitMs } = request;
  if (client.throttleLeftMs(leader) > 0)
    return ranges.map(({ partition }) => ({ partition, kind: 'throttled', leader }));
  try {
    const { topicId, options } = chooseTopicIdOrName(client, topic);
    const partitions = ranges.map((range) => ({
      partition: range.partition,
      fetchOffset: range.offset,
      partitionMaxBytes: range.maxBytes,
    }));
    const isolationLevel = isolation === 'read_committed' ? 1 : 0;
    const body = { maxWaitMs, minBytes: 1, maxBytes, isolationLevel, topics: [{ topic, topicId, partitions }] };
    const response = await client.send(leader, fetchApi, body, options);
    const byPartition = new Map(response.responses[0]?.partitions.map((each) => [each.partitionIndex, each]));
    const outOfRange = ranges
      .map(({ partition }) => partition)
      .filter((partition) => byPartition.get(partition)?.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE);
    const logs = await logBounds(client, request, outOfRange);
    return ranges.map(({ partition, offset }): FetchOutcome => {
      const partitionResponse = byPartition.get(partition);
      if (partitionResponse === undefined && response.throttleTimeMs > 0)
        return { partition, kind: 'throttled', leader };
      const log = logs.get(partition);
      if (log !== undefined && (offset < log.logStartOffset || offset > log.endOffset)) {
        return { partition, kind: 'out-of-range', bounds: log };
      }
      const errorCode = partitionResponse?.errorCode ?? (response.errorCode || ErrorCode.UNKNOWN_SERVER_ERROR);
      if (partitionResponse === undefined || errorCode !== ErrorCode.NONE) {
        return { partition, kind: 'failed', errorCode, message: errorName(errorCode) };
      }
      const { logStartOffset, lastStableOffset, abortedTransactions } = partitionResponse;
      const endOffset = isolation === 'read_committed' ? lastStableOffset : partitionResponse.highWatermark;
      const bounds = { partition, logStartOffset, endOffset };
      const { records, isCorrupt } = sliceValidBatches(partitionResponse);
      // The batches before a corrupt one are returned first. The next fetch then starts at the corrupt batch.
      if (isCorrupt && offsetAfterLastBatch(records) <= offset) {
        const message = `the batch at offset ${offset} is corrupt (its length or its checksum is wrong)`;
        return { partition, kind: 'failed', errorCode: ErrorCode.CORRUPT_MESSAGE, message };
      }
      return {
        partition,
        kind: 'records',
        fetched: { partition, records, bounds, lastStableOffset, abortedTransactions },
      };
    });
  } catch (error) {
    if (error instanceof NetworkError) return ranges.map(({ partition }) => unreachableLeaderOutcome(partition));
    const [errorCode, message] = [ErrorCode.UNKNOWN_SERVER_ERROR, errorMessage(error)];
    return ranges.map(({ partition }) => ({ partition, kind: 'failed', errorCode, message }));
  }
}

/**
 * Fetches the log's start and end offsets with separate requests, because Kafka omits them from an OFFSET_OUT_OF_RANGE
 * response.
 */
async function logBounds(
  client: ClusterClient,
  { leader, topic, isolation }: LeaderFetchRequest,
  partitions: readonly number[],
): Promise<ReadonlyMap<number, PartitionBounds>> {
  const bounds = new Map<number, PartitionBounds>();
  if (partitions.length === 0) return bounds;
  const isolationLevel = isolation === 'read_committed' ? 1 : 0;
  const offsetsAt = async (timestamp: number): Promise<ReadonlyMap<number, number>> => {
    const listed = await listLeaderOffsets(client, leader, [{ name: topic, partitions }], {
      timestamp,
      isolationLevel,
    });
    const found = listed.filter(({ errorCode }) => errorCode === ErrorCode.NONE);
    return new Map(found.map(({ partition, offset }) => [partition, offset]));
  };
  const [starts, ends] = await Promise.all([
    offsetsAt(listOffsetsSpecialTimestamps.earliest),
    offsetsAt(listOffsetsSpecialTimestamps.latest),
  ]);
  for (const [partition, logStartOffset] of starts) {
    const endOffset = ends.get(partition);
    if (endOffset !== undefined) bounds.set(partition, { partition, logStartOffset, endOffset });
  }
  return bounds;
}

/**
 * Like {@link fetchFromLeader}, but always includes the aborted transactions. A read_uncommitted fetch does not list
 * them, so ranges with transactional batches are fetched again with read_committed.
 */
export async function fetchWithAbortedTransactionList(
  client: ClusterClient,
  request: LeaderFetchRequest,
): Promise<readonly FetchOutcome[]> {
  const outcomes = await fetchFromLeader(client, request);
  if (request.isolation === 'read_committed') return outcomes;
  const ranges = request.ranges.flatMap((range, index) => {
    const outcome = outcomes[index];
    if (outcome?.kind !== 'records' || !hasTransactionalBatch(outcome.fetched.records)) return [];
    return [{ ...range, maxBytes: outcome.fetched.records.length }];
  });
  if (ranges.length === 0) return outcomes;
  const maxBytes = ranges.reduce((sum, range) => sum + range.maxBytes, 0);
  const committed = await fetchFromLeader(client, {
    ...request,
    isolation: 'read_committed',
    ranges,
    maxBytes,
  });
  const byPartition = new Map(committed.map((outcome) => [outcome.partition, outcome]));
  return outcomes.map((outcome) => {
    const second = byPartition.get(outcome.partition);
    if (second?.kind !== 'records' || outcome.kind !== 'records') return second ?? outcome;
    const { abortedTransactions, lastStableOffset } = second.fetched;
    // The read_committed fetch lists aborted transactions only for the batches that it returned. If that fetch ended
    // before the last stable offset, drop the batches that it did not cover. Otherwise aborted batches would look
    // committed.
    const offset = ranges.find(({ partition }) => partition === outcome.partition)?.offset ?? 0;
    const coveredUntil = Math.max(offset, offsetAfterLastBatch(second.fetched.records));
    const records = sliceCompleteBatches(outcome.fetched, coveredUntil < lastStableOffset ? coveredUntil : Infinity);
    return { ...outcome, fetched: { ...outcome.fetched, records, abortedTransactions, lastStableOffset } };
  });
}

function hasTransactionalBatch(records: Buffer): boolean {
  for (const batch of iterateBatches(records)) if (batch.isTransactional) return true;
  return false;
}
