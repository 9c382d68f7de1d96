// Reads every partition of a topic from its log start offset to its high watermark, without a consumer group, and
// follows leader changes. Drills use this to compare the logs with what their clients sent and received.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { chooseTopicIdOrName } from '../../cluster/client/topic-address.ts';
import { ClusterError, requireOk } from '../../cluster/cluster-error.ts';
import type { TransactionTracker } from '../../cluster/client/transactions.ts';
import { errorMessage } from '../../core/error-message.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { AbortedOffsets } from './aborted-offsets.ts';
import { parseRecordIdPrefix, type FinalLog, type StoredRecord } from '../guarantees/history.ts';

const earliest = -2;
const latest = -1;
const partitionMaxBytes = 1 << 20;
const retryMs = 50;
/** `readTopic` fails after a request has been retried for this long. */
const retryTimeoutMs = 30_000;
/** The maximum length of the identifier (producer name and record number) at the start of a record's value. */
export const recordIdBytesMax = 80;

type RecordIdOptions = {
  /** If set, the records of aborted transactions are skipped. */
  readonly transactions?: TransactionTracker;
  /** Whether each entry of `names` includes its record's key. */
  readonly withKeys?: boolean;
};

/**
 * Reads the fetched records, starting at `fromOffset` and skipping control records. Returns their offsets in `offsets`,
 * and the next offset to fetch. `names` lists the records that carry an id, which consists of a producer name and a
 * record number.
 */
export async function readRecordIds(
  records: Buffer,
  fromOffset: number,
  { transactions, withKeys = false }: RecordIdOptions,
): Promise<{ offsets: number[]; names: StoredRecord[]; nextOffset: number }> {
  const names: StoredRecord[] = [];
  const offsets: number[] = [];
  let nextOffset = fromOffset;
  for (const batch of iterateBatches(records)) {
    nextOffset = Math.max(nextOffset, batch.lastOffset + 1);
    if (transactions?.stateOf(batch, batch.baseOffset) === 'aborted' || batch.isControl) continue;
    const cursor = new RecordCursor(batch);
    while (cursor.next()) {
      if (cursor.offset < fromOffset) continue;
      offsets.push(cursor.offset);
      const name = parseRecordIdPrefix(cursor.value()?.toString('latin1', 0, recordIdBytesMax) ?? '');
      if (name === null) continue;
      const stored = { ...name, offset: cursor.offset, leaderEpoch: batch.partitionLeaderEpoch };
      const key = withKeys ? cursor.key() : null;
      names.push(key === null ? stored : { ...stored, key: key.toString('latin1') });
    }
  }
  return { offsets, names, nextOffset };
}

/**
 * Reads every partition of the topics up to its high watermark. Throws ClusterError if a partition cannot be read
 * before the deadline. The logs of `compactedTopics` are marked as compacted, and include the records' keys.
 */
export async function readFinalLogs(
  client: ClusterClient,
  clock: Clock,
  topics: readonly string[],
  deadlineMs: number,
  compactedTopics: readonly string[] = [],
): Promise<FinalLog[]> {
  const logs: FinalLog[] = [];
  await client.refresh(topics);
  for (const topic of topics) {
    const partitionCount = client.topic(topic)?.partitions.length ?? 0;
    for (let partition = 0; partition < partitionCount; partition++) {
      const isCompacted = compactedTopics.includes(topic);
      const records: StoredRecord[] = [];
      const aborted = new AbortedOffsets();
      const read = { client, clock, topic, partition, deadlineMs: () => deadlineMs };
      const bounds = await readPartition(read, async (bytes, offset, highWatermark) => {
        const { names, nextOffset } = await readRecordIds(bytes, offset, { withKeys: isCompacted });
        for (const name of names) if (name.offset < highWatermark) records.push(name);
        aborted.add(bytes, offset);
        return nextOffset;
      });
      const { offsets } = aborted;
      logs.push({
        topic,
        partition,
        ...bounds,
        isCompacted,
        records,
        ...(offsets.length > 0 && { abortedOffsets: offsets }),
      });
    }
  }
  return logs;
}

/**
 * Calls `visit` for every record without keeping the records in memory, and returns the end offset of each partition.
 * Throws ClusterError if a partition cannot be read.
 */
export async function readTopic(
  client: ClusterClient,
  clock: Clock,
  topic: string,
  visit: (partition: number, record: RecordCursor) => void,
): Promise<readonly number[]> {
  await client.refresh([topic]);
  const ends: number[] = [];
  for (const partition of (client.topic(topic)?.partitions ?? []).keys()) {
    const read = { client, clock, topic, partition, deadlineMs: () => clock.monotonicMs() + retryTimeoutMs };
    const { highWatermark } = await readPartition(read, async (bytes, offset) => {
      let nextOffset = offset;
      for (const batch of iterateBatches(bytes)) {
        nextOffset = batch.nextOffset;
        if (batch.isControl) continue;
        const cursor = new RecordCursor(batch);
        while (cursor.next()) if (cursor.offset >= offset) visit(partition, cursor);
      }
      return nextOffset;
    });
    ends.push(highWatermark);
  }
  return ends;
}

type PartitionRead = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly topic: string;
  readonly partition: number;
  /** Returns the time until which a request that starts now is retried. */
  readonly deadlineMs: () => number;
  /** Earlier records are skipped. */
  readonly fromOffset?: number;
};

/**
 * Passes each fetch response to `visit`, which returns the next offset to fetch. The high watermark comes from
 * ListOffsets, because a new leader refuses that request until its high watermark has caught up (KIP-207).
 */
export async function readPartition(
  read: PartitionRead,
  visit: (bytes: Buffer, offset: number, highWatermark: number) => Promise<number>,
): Promise<{ readonly logStartOffset: number; readonly highWatermark: number }> {
  const listOffset = (timestamp: number): Promise<number> =>
    withRetries(read, (leader) => listOffsetForTimestamp(read, leader, timestamp));
  let logStartOffset = await listOffset(earliest);
  const highWatermark = await listOffset(latest);
  for (let offset = Math.max(logStartOffset, read.fromOffset ?? 0); offset < highWatermark;) {
    const bytes = await withRetries(read, (leader) => fetchFrom(read, leader, offset));
    // If retention has passed the offset in the meantime, continue at the new log start offset.
    const next =
      bytes === null ? (logStartOffset = await listOffset(earliest)) : await visit(bytes, offset, highWatermark);
    if (next <= offset) throw unreadableError(read, `the fetch at offset ${offset} returned no records`);
    offset = next;
  }
  return { logStartOffset, highWatermark };
}

async function withRetries<T>(read: PartitionRead, request: (leader: number) => Promise<T>): Promise<T> {
  const { client, clock, topic, partition } = read;
  const deadlineMs = read.deadlineMs();
  for (;;) {
    try {
      return await request(client.leaderOf(topic, partition));
    } catch (error) {
      if (clock.monotonicMs() >= deadlineMs) throw unreadableError(read, errorMessage(error), error);
    }
    await pause(clock, retryMs);
    await client.refreshAfterFailure([topic]).catch(() => undefined);
  }
}

export async function listOffsetForTimestamp(
  { client, topic, partition }: Pick<PartitionRead, 'client' | 'topic' | 'partition'>,
  leader: number,
  timestamp: number,
): Promise<number> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }];
  const response = await client.send(leader, listOffsetsApi, { replicaId: -1, topics });
  const found = response.topics[0]?.partitions[0];
  requireOk(found?.errorCode);
  return found?.offset ?? 0;
}

/** Returns null if the offset is out of range. */
export async function fetchFrom(
  { client, topic, partition }: Pick<PartitionRead, 'client' | 'topic' | 'partition'>,
  leader: number,
  fetchOffset: number,
): Promise<Buffer | null> {
  const partitions = [{ partition, fetchOffset, partitionMaxBytes }];
  const { topicId, options } = chooseTopicIdOrName(client, topic);
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes: partitionMaxBytes, topics: [{ topic, topicId, partitions }] };
  const response = await client.send(leader, fetchApi, request, options);
  const part = response.responses[0]?.partitions[0];
  requireOk(response.errorCode);
  if (part?.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) return null;
  requireOk(part?.errorCode);
  return part?.records ?? Buffer.alloc(0);
}

function unreadableError({ topic, partition }: PartitionRead, reason: string, cause?: unknown): ClusterError {
  return new ClusterError('UNREADABLE', `${topic}-${partition} could not be read back: ${reason}`, null, cause);
}
