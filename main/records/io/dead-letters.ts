// Reads dead letters, and merges those that stem from the same record. A letter keeps only hashes of its key and value,
// so that a large selection fits in memory.

import { createHash } from 'node:crypto';
import { type DeadLetterOrigin, readOrigin } from '../common/dead-letter-origin.ts';
import type { PartitionOffset } from '../../contract/endpoints/records.ts';
import { mergeRecordsByTimestamp } from '../../core/collections/merge-by-time.ts';
import { encodeBase64 } from '../../core/encoding/bytes.ts';
import { isInternalOrSchemasTopic } from '../../core/partitions/internal-topics.ts';
import { choosePartitionByKey, type Partitioner } from '../../serde/records/key-placement.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { RecordReader } from './record-reader.ts';
import type { FoundRecord } from './record-lookup.ts';
import { describeUncommitted } from '../../cluster/client/transactions.ts';

export type DeadLetter = PartitionOffset & {
  /** Identifies the original record or, if the headers lack its position, the letter itself. */
  readonly id: string;
  readonly origin: DeadLetterOrigin;
  /** Null if the original partition is unknown or no longer exists. */
  readonly targetPartition: number | null;
  /** The partitioner that the target's keys prove. Set only if the key must choose the partition. */
  readonly detected?: Partitioner | undefined;
  /** The hash of the key, and the partition that the copy is written to. Null if the letter has no key. */
  readonly key: { readonly hash: string; readonly partition: number } | null;
  readonly valueHash: string;
  readonly isBase64: boolean;
  readonly timestamp: number;
  readonly sizeBytes: number;
};
export type SkippedLetter = PartitionOffset & { readonly reason: string };
/** The letter to send, and all selected letters of the same original record, including that one. */
export type MergedLetters = { readonly letter: DeadLetter; readonly all: readonly DeadLetter[] };

export const hashBytes = (bytes: Uint8Array | string): string =>
  createHash('sha256').update(bytes).digest('base64').slice(0, 22);

type Sources = {
  readonly client: ClusterClient;
  readonly reader: RecordReader;
  readonly detectPartitioner: (topic: string) => Promise<Partitioner | undefined>;
};

/** Throws ClusterError if a partition of the dead-letter topic cannot be read. */
export async function readDeadLetters(
  { client, reader, detectPartitioner }: Sources,
  topic: string,
  places: readonly PartitionOffset[],
): Promise<{ readonly letters: readonly DeadLetter[]; readonly skipped: readonly SkippedLetter[] }> {
  const letters: DeadLetter[] = [];
  const skipped: SkippedLetter[] = [];
  const lookup = reader.lookup(topic, places);
  const refreshed = new Set([topic]);
  const detectedByTopic = new Map<string, Partitioner | undefined>();
  await client.refresh([topic]);
  for (const { partition, offset } of places.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset)) {
    const found = await lookup.find({ partition, offset });
    const headers = (found?.record.headers ?? []).map(({ key, value }) => ({
      key,
      value: value && encodeBase64(value),
    }));
    const origin = readOrigin({ headers });
    if (origin !== null && !refreshed.has(origin.topic)) {
      refreshed.add(origin.topic);
      await client.refresh([origin.topic]);
    }
    const count = origin && client.topic(origin.topic)?.partitions.length;
    const isPlacedByKey = origin !== null && typeof count === 'number' && (origin.partition ?? count) >= count;
    if (isPlacedByKey && !detectedByTopic.has(origin.topic))
      detectedByTopic.set(origin.topic, await detectPartitioner(origin.topic));
    const detected = isPlacedByKey ? detectedByTopic.get(origin.topic) : undefined;
    const letter = toDeadLetter(client, { topic, partition, offset }, found, origin, detected);
    if (typeof letter === 'string') skipped.push({ partition, offset, reason: letter });
    else letters.push(letter);
  }
  return { letters, skipped };
}

/** Returns the letter, or the reason why it cannot be sent back. */
function toDeadLetter(
  client: ClusterClient,
  { topic, partition, offset }: PartitionOffset & { readonly topic: string },
  found: FoundRecord | null,
  origin: DeadLetterOrigin | null,
  detected: Partitioner | undefined,
): DeadLetter | string {
  if (found === null) return 'the record no longer exists';
  if (origin === null) return 'no header names an original topic';
  const uncommitted = describeUncommitted(found.transaction);
  if (uncommitted !== null) return uncommitted;
  if (origin.topic === topic) return `${topic} is already the original topic`;
  if (isInternalOrSchemasTopic(origin.topic)) return `${origin.topic} is an internal topic`;
  const target = client.topic(origin.topic);
  if (target === null) return `this cluster has no topic ${origin.topic}`;
  const { key, value, timestamp, sizeInBytes } = found.record;
  // By default, a share group copies neither the key nor the value to its dead letters.
  if (value === null) return 'the dead letter has no value, so its copy would be a tombstone';
  const count = target.partitions.length;
  const targetPartition = origin.partition !== null && origin.partition < count ? origin.partition : null;
  const placedKey = key && {
    hash: hashBytes(key),
    partition: targetPartition ?? choosePartitionByKey(detected ?? 'murmur2', key, count),
  };
  // The key distinguishes records that had the same offset before and after their topic was created again.
  const identity =
    origin.partition === null || origin.offset === null
      ? [topic, client.topic(topic)?.topicId, partition, offset]
      : [origin.topic, target.topicId, origin.partition, origin.offset, placedKey?.hash];
  return {
    partition,
    offset,
    id: hashBytes(JSON.stringify(identity)),
    origin,
    targetPartition,
    detected,
    key: placedKey,
    valueHash: hashBytes(value),
    isBase64: isBase64Wrapped(found.record, 'value') || isBase64Wrapped(found.record, 'key'),
    timestamp,
    sizeBytes: sizeInBytes,
  };
}

/** Spring's JsonSerializer writes the bytes of an unreadable record as a JSON string, with the type `[B` (byte[]). */
function isBase64Wrapped(record: StoredRecord, part: 'key' | 'value'): boolean {
  const name = part === 'key' ? '__Key_TypeId__' : '__TypeId__';
  const type = record.headers.findLast(({ key }) => key === name)?.value;
  return type?.toString() === '[B' && record[part]?.[0] === '"'.charCodeAt(0);
}

/**
 * Merges letters with the same origin, and groups the result by destination. Each destination keeps the order of the
 * original offsets, because that order determines the latest value of a key.
 */
export function mergeDeadLetters(letters: readonly DeadLetter[]): readonly (readonly MergedLetters[])[] {
  const merged = [...Map.groupBy(mergeRecordsByTimestamp([...letters]), ({ id }) => id).values()].flatMap((all) => {
    const letter = all.find(({ isBase64 }) => !isBase64) ?? all[0];
    return letter === undefined ? [] : [{ letter, all }];
  });
  const destinations = Map.groupBy(merged, ({ letter }) => `${letter.origin.topic}:${letter.targetPartition}`);
  return [...destinations.values()].map((each) =>
    each.every(({ letter }) => letter.targetPartition !== null && letter.origin.offset !== null)
      ? each.toSorted((a, b) => (a.letter.origin.offset ?? 0) - (b.letter.origin.offset ?? 0))
      : each,
  );
}
