// Reads the ranges of logs, and moves their starts forward.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { listOffsets, sendToLeaders, type TopicPartition } from '../../cluster/client/partition-leaders.ts';
import { pollUntil } from '../../cluster/client/poll-until.ts';
import { ClusterError, requireOk } from '../../cluster/cluster-error.ts';
import { errorMessage } from '../../core/error-message.ts';
import { partitionName } from '../../core/ids.ts';
import { NetworkError, type Clock } from '../../runtime/runtime.ts';
import { errorName } from '../../wire/protocol/errors.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';

export type LogRange = TopicPartition & { readonly start: number; readonly end: number };

/** A leader responds when its followers have deleted the records too, which a frozen follower never does. */
const followersTimeoutMs = 1000;
const deletionTimeoutMs = 10_000;

/** Throws ClusterError or NetworkError if a partition has no leader that responds. */
export async function readLogRanges(client: ClusterClient, topics: readonly string[]): Promise<LogRange[]> {
  await client.refresh(topics);
  const partitions = topics.flatMap((topic) =>
    (client.topic(topic)?.partitions ?? []).map((_, partition) => ({ topic, partition })),
  );
  const read = async (timestamp: number) => {
    const listed = await listOffsets(client, partitions, { timestamp });
    for (const { topic, partition, errorCode } of listed)
      requireOk(errorCode, `${partitionName(topic, partition)} returns ${errorName(errorCode)}`);
    return new Map(listed.map(({ topic, partition, offset }) => [partitionName(topic, partition), offset]));
  };
  const starts = await read(listOffsetsSpecialTimestamps.earliest);
  const ends = await read(listOffsetsSpecialTimestamps.latest);
  return partitions.map((each) => {
    const name = partitionName(each.topic, each.partition);
    return { ...each, start: starts.get(name) ?? 0, end: ends.get(name) ?? 0 };
  });
}

/** Deletes the records in the ranges, and reads the new starts back. Throws ClusterError if any record remains. */
export async function deleteRanges(client: ClusterClient, clock: Clock, ranges: readonly LogRange[]): Promise<void> {
  const ends = new Map(ranges.map(({ topic, partition, end }) => [partitionName(topic, partition), end]));
  const endOf = (topic: string, partition: number) => ends.get(partitionName(topic, partition)) ?? 0;
  let remaining: readonly LogRange[] = ranges.filter(({ start, end }) => start < end);
  let problem = 'its leader did not delete them';
  const attempt = async (): Promise<boolean> => {
    await sendToLeaders(client, remaining, async (leader, led) => {
      const topics = led.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, offset: endOf(name, partitionIndex) })),
      }));
      const response = await client.send(leader, deleteRecordsApi, { topics, timeoutMs: followersTimeoutMs });
      const refused = response.topics.flatMap(({ partitions }) => partitions).find(({ errorCode }) => errorCode !== 0);
      if (refused !== undefined) problem = errorName(refused.errorCode);
    });
    const now = await readLogRanges(client, [...new Set(remaining.map(({ topic }) => topic))]);
    remaining = now.filter(({ topic, partition, start }) => start < endOf(topic, partition));
    return remaining.length === 0;
  };
  // A leader can change, or learn of a new cleanup policy a moment later.
  const retryLater = async (error: unknown): Promise<boolean> => {
    if (!(error instanceof ClusterError || error instanceof NetworkError)) throw error;
    problem = errorMessage(error);
    await client.refresh(null);
    return false;
  };
  if (remaining.length > 0) await pollUntil(clock, () => attempt().catch(retryLater), deletionTimeoutMs);
  const [first] = remaining;
  if (first === undefined) return;
  const name = partitionName(first.topic, first.partition);
  throw new ClusterError('RECORDS_NOT_DELETED', `the records of ${name} could not be deleted: ${problem}`);
}
