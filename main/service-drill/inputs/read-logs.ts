// Reads offsets and records for the comparison of inputs and results. Every function throws if a request fails, because
// an unread result would look like a missing one.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { fetchWithAbortedTransactionList } from '../../cluster/client/leader-fetch.ts';
import { listOffsets, type TopicPartition } from '../../cluster/client/partition-leaders.ts';
import { trackTransactions } from '../../cluster/client/transactions.ts';
import { ClusterError, requireOk } from '../../cluster/cluster-error.ts';
import { buildOffsetFetchRequest, extractCommittedOffsets } from '../../cluster/groups/committed-offsets.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';

export type LogRange = TopicPartition & { readonly from: number; readonly until: number };

const fetchBytesMax = 256 * 1024;

export const partitionName = ({ topic, partition }: TopicPartition): string => `${topic}-${partition}`;

/** Lists the start and the high watermark of each partition. The client's metadata must be fresh. */
export async function listLogRanges(client: ClusterClient, topics: readonly string[]): Promise<readonly LogRange[]> {
  const partitions = topics.flatMap((topic) =>
    (client.topic(topic)?.partitions ?? []).map((_, partition) => ({ topic, partition })),
  );
  const list = async (timestamp: number): Promise<ReadonlyMap<string, number>> => {
    const listed = await listOffsets(client, partitions, { timestamp });
    for (const { errorCode } of listed) requireOk(errorCode);
    return new Map(listed.map((each) => [partitionName(each), each.offset]));
  };
  const starts = await list(listOffsetsSpecialTimestamps.earliest);
  const ends = await list(listOffsetsSpecialTimestamps.latest);
  return partitions.map((each) => ({
    ...each,
    from: starts.get(partitionName(each)) ?? 0,
    until: ends.get(partitionName(each)) ?? 0,
  }));
}

/** Returns the lowest offset that any of the groups has committed in each partition, by the partition's name. */
export async function readCommits(client: ClusterClient, groupIds: readonly string[]): Promise<Map<string, number>> {
  const nameOf = (id: string): string | null => client.topics().find(({ topicId }) => topicId === id)?.name ?? null;
  const commits = new Map<string, number>();
  for (const groupId of groupIds) {
    client.forgetCoordinator(groupId);
    const coordinator = await client.coordinatorOf(groupId);
    const response = await client.send(coordinator, offsetFetchApi, buildOffsetFetchRequest(groupId, false));
    const { errorCode, offsets } = extractCommittedOffsets(response.groups[0] ?? response, nameOf);
    requireOk(errorCode);
    for (const each of offsets) {
      const name = partitionName(each);
      commits.set(name, Math.min(each.committedOffset, commits.get(name) ?? Infinity));
    }
  }
  return commits;
}

/**
 * Visits the records of a range, including those of open transactions, but not those of aborted ones. Returns false if
 * compaction has removed any of the range's offsets.
 */
export async function visitRecords(
  client: ClusterClient,
  { topic, partition, from, until }: LogRange,
  signal: AbortSignal,
  visit: (record: RecordCursor, isOpen: boolean) => void,
): Promise<boolean> {
  let isComplete = true;
  for (let offset = from; offset < until;) {
    signal.throwIfAborted();
    const [outcome] = await fetchWithAbortedTransactionList(client, {
      leader: client.leaderOf(topic, partition),
      topic,
      isolation: 'read_uncommitted',
      ranges: [{ partition, offset, maxBytes: fetchBytesMax }],
      maxBytes: fetchBytesMax,
      maxWaitMs: 0,
    });
    if (outcome?.kind !== 'records' || outcome.fetched.records.length === 0)
      throw new ClusterError('UNREADABLE', `${topic}-${partition} could not be read at offset ${offset}`);
    const transactions = trackTransactions(outcome.fetched);
    for (const batch of iterateBatches(outcome.fetched.records)) {
      isComplete &&= batch.baseOffset <= offset && batch.recordCount === batch.lastOffsetDelta + 1;
      offset = batch.nextOffset;
      const state = transactions.stateOf(batch, batch.baseOffset);
      if (state === 'aborted' || batch.isControl) continue;
      const cursor = new RecordCursor(batch);
      while (cursor.next()) if (cursor.offset >= from && cursor.offset < until) visit(cursor, state === 'open');
    }
  }
  return isComplete;
}

/** Counts the records of a range that a `read_committed` consumer can receive, and stops at `countMax`. */
export async function countReadableRecords(client: ClusterClient, range: LogRange, countMax: number): Promise<number> {
  const controller = new AbortController();
  let count = 0;
  await client.refresh([range.topic]);
  try {
    await visitRecords(client, range, controller.signal, (_, isOpen) => {
      // Nothing after the first record of an open transaction can be read.
      if (isOpen || count >= countMax) controller.abort();
      if (!controller.signal.aborted) count += 1;
    });
  } catch (error) {
    if (!controller.signal.aborted) throw error;
  }
  return count;
}
