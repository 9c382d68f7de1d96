// Gives access to the topic that is being seeded: writes batches through the `messages.import` endpoint, and reads back
// the records of an interrupted batch.

import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import { listOffsets } from '../cluster/client/partition-leaders.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { RecordReader } from '../records/io/record-reader.ts';
import { waitUntilAvailable } from '../cluster/topics/first-topics.ts';
import { recordsPerReadMax, previewBytesForWholeRecord, type RawRecordView } from '../contract/endpoints/records.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import { encodeBase64 } from '../core/encoding/bytes.ts';
import { NetworkError, type Clock } from '../runtime/runtime.ts';
import { RecordPacker, type RecordToProduce } from '../serde/records/packed-records.ts';
import { ErrorCode, errorName } from '../wire/protocol/errors.ts';

export type StoredRecord = Pick<RawRecordView, 'key' | 'value'>;

export type TopicSeedingTarget = {
  readonly topicId: string;
  /**
   * Returns each partition's high watermark. Waits until the high watermarks include all records that were written
   * before the cluster restarted.
   */
  endOffsets(): Promise<number[]>;
  /** False for an emptied topic, although its end offsets are not 0. */
  hasRecords(): Promise<boolean>;
  /**
   * Returns the records between the offsets in `from` and `until`, which are indexed by partition. Returns null if any
   * of those records is no longer in the log.
   */
  readBetween(from: readonly number[], until: readonly number[]): Promise<readonly StoredRecord[] | null>;
  /**
   * Writes a batch of records. Returns the index and error of the first record that was not acknowledged, or null if
   * all were.
   */
  write(records: readonly RecordToProduce[]): Promise<{ readonly index: number; readonly reason: string } | null>;
};

export type TopicSeedingDependencies = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly handlers: Pick<EndpointHandlers, 'messages.import'>;
};

const latestTimestamp = -1;
const earliestTimestamp = -2;

/** Throws ClusterError if the topic does not exist. */
export async function openTopicForSeeding(
  connection: TopicSeedingDependencies,
  topic: string,
): Promise<TopicSeedingTarget> {
  const { client, handlers } = connection;
  await client.refresh([topic]);
  const topicId = client.topic(topic)?.topicId;
  if (topicId === undefined) throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${topic}`);
  return {
    topicId,
    endOffsets: () => currentEndOffsets(connection, topic, topicId),
    async hasRecords() {
      const ends = await currentEndOffsets(connection, topic, topicId);
      const partitions = ends.map((_, partition) => ({ topic, partition }));
      const starts = await listOffsets(client, partitions, { timestamp: earliestTimestamp });
      return starts.some(({ partition, offset }) => offset < (ends[partition] ?? 0));
    },
    readBetween: (from, until) => readBetween(connection, topic, from, until),
    async write(records) {
      const packer = new RecordPacker();
      for (const record of records) packer.add(record);
      const { told } = await handlers['messages.import']({ topic, records: encodeBase64(packer.take()), firstTold: 0 });
      const [failure] = told.flatMap(({ index, result }) =>
        'code' in result ? { index, reason: result.message } : [],
      );
      return failure ?? null;
    },
  };
}

/**
 * Returns the high watermarks, retrying while a leader rejects ListOffsets. A new leader rejects the request until its
 * high watermark has caught up (KIP-207). The result therefore covers all previously committed records, even right
 * after a restart.
 */
async function currentEndOffsets(
  { client, clock }: TopicSeedingDependencies,
  topic: string,
  topicId: string,
): Promise<number[]> {
  const offsets: number[] = [];
  await waitUntilAvailable(clock, async () => {
    await client.refresh([topic]);
    const known = client.topic(topic);
    if (known !== null && known.topicId !== topicId) throw new ClusterError('UNKNOWN_TOPIC_ID', `${topic} was deleted`);
    if (known === null) return `the brokers do not list topic ${topic}`;
    try {
      const partitions = known.partitions.map((_, partition) => ({ topic, partition }));
      const listed = await listOffsets(client, partitions, { timestamp: latestTimestamp });
      for (const { partition, offset } of listed) offsets[partition] = offset;
      const failed = listed.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
      return failed === undefined ? null : `${topic}-${failed.partition} returns ${errorName(failed.errorCode)}`;
    } catch (error) {
      if (error instanceof ClusterError || error instanceof NetworkError) return error.message;
      throw error;
    }
  });
  return offsets;
}

async function readBetween(
  { client, clock }: TopicSeedingDependencies,
  topic: string,
  from: readonly number[],
  until: readonly number[],
): Promise<readonly StoredRecord[] | null> {
  const reader = new RecordReader(client, clock);
  const records: StoredRecord[] = [];
  for (const [partition, end] of until.entries()) {
    let offset = from[partition] ?? 0;
    if (offset > end) return null;
    while (offset < end) {
      const { messages } = await reader.read({
        topic,
        positions: [{ partition, offset }],
        until: [{ partition, offset: end }],
        isolation: 'read_uncommitted',
        limit: recordsPerReadMax,
        scanMax: recordsPerReadMax,
        waitMs: 0,
        control: true,
        previewBytes: previewBytesForWholeRecord,
      });
      if (messages.length === 0 || messages.some((message, index) => message.offset !== offset + index)) return null;
      for (const { key, value } of messages) records.push({ key, value });
      offset += messages.length;
    }
  }
  return records;
}
