// Reads offsets and records for the comparison of inputs and results. Every function throws if a request fails, because
// an unread result would look like a missing one.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { fetchWithAbortedTransactionList } from '../../cluster/client/leader-fetch.ts';
import { listOffsets, type TopicPartition } from '../../cluster/client/partition-leaders.ts';
import { trackTransactions } from '../../cluster/client/transactions.ts';
import { ClusterError, requireOk } from '../../cluster/cluster-error.ts';
import { buildOffsetFetchRequest, extractCommittedOffsets } from '../../cluster/groups/committed-offsets.ts';
import { partitionName } from '../../core/ids.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { RecordCursor, type StoredRecord } from '../../wire/records/record.ts';

export type LogRange = TopicPartition & { readonly from: number; readonly until: number };

const fetchBytesMax = 256 * 1024;

export const nameRange = ({ topic, partition }: TopicPartition): string => partitionName(topic, partition);

/** Lists the start and the high watermark of each partition, or its last stable offset. The client's metadata must be fresh. */
export async function listLogRanges(
  client: ClusterClient,
  topics: readonly string[],
  isolationLevel: 0 | 1 = 0,
): Promise<readonly LogRange[]> {
  const partitions = topics.flatMap((topic) =>
    (client.topic(topic)?.partitions ?? []).map((_, partition) => ({ topic, partition })),
  );
  const list = async (timestamp: number): Promise<ReadonlyMap<string, number>> => {
    const listed = await listOffsets(client, partitions, { timestamp, isolationLevel });
    for (const { errorCode } of listed) requireOk(errorCode);
    return new Map(listed.map((each) => [nameRange(each), each.offset]));
  };
  const starts = await list(listOffsetsSpecialTimestamps.earliest);
  const ends = await list(listOffsetsSpecialTimestamps.latest);
  return partitions.map((each) => ({
    ...each,
    from: starts.get(nameRange(each)) ?? 0,
    until: ends.get(nameRange(each)) ?? 0,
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
      const name = nameRange(each);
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

export async function readRecords(
  client: ClusterClient,
  range: LogRange,
  signal: AbortSignal,
): Promise<StoredRecord[]> {
  const records: StoredRecord[] = [];
  await visitRecords(client, range, signal, (record) => void records.push(record.toRecord()));
  return records;
}

/**
 * Returns the offset after the last record of each partition that a `read_committed` consumer can receive. `earlier` has
 * the results of the previous call, below which no log needs to be read.
 */
export async function findReadableEnds(
  client: ClusterClient,
  topics: readonly string[],
  earlier: Readonly<Record<string, number>>,
  signal: AbortSignal,
): Promise<Record<string, number>> {
  await client.refresh(topics);
  const ends: Record<string, number> = {};
  for (const log of await listLogRanges(client, topics, 1)) {
    const known = Math.min(earlier[nameRange(log)] ?? 0, log.until);
    const floor = Math.max(log.from, known);
    let end = known;
    // A log almost always ends with a readable record, so the search begins there, and reaches further back each time.
    for (let [until, length] = [log.until, 1]; until > floor && end === known; length *= 8) {
      const from = Math.max(floor, until - length);
      await visitRecords(client, { ...log, from, until }, signal, ({ offset }) => void (end = offset + 1));
      until = from;
    }
    ends[nameRange(log)] = end;
  }
  return ends;
}
