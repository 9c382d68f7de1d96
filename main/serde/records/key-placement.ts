// The default partitioners of the common clients, and the check of which one placed a sample of keys. A key that is
// written with two different partitioners ends up in two partitions, which breaks its order and its compaction.

import { crc32 } from '../../core/encoding/crc32.ts';
import { encodeBase64 } from '../../core/encoding/bytes.ts';
import { formatCount, plural } from '../../core/text/format.ts';
import { murmur2 } from '../../core/partitions/partitioning.ts';

export const partitioners = ['murmur2', 'crc32', 'fnv1a'] as const;
export type Partitioner = (typeof partitioners)[number];

export const partitionerLabels: Readonly<Record<Partitioner, string>> = {
  murmur2: 'murmur2 (Java, kafkajs)',
  crc32: 'crc32 (librdkafka, kcat)',
  fnv1a: 'fnv1a (Sarama)',
};

export type PlacedKey = { readonly key: Uint8Array; readonly partition: number };
/** The number of sampled records with a key, and how many of them each partitioner would have put elsewhere. */
export type KeyPlacement = { readonly sampled: number; readonly misplaced: Readonly<Record<Partitioner, number>> };
export type TopicKeyPlacement = KeyPlacement & {
  readonly topic: string;
  readonly partitionCount: number;
  /** The result of `detectPartitioner`. Absent if the keys prove none. */
  readonly detected?: Partitioner | undefined;
};
export type PartitionerConflict = {
  /** A sentence without its full stop. */
  readonly text: string;
  readonly matching: Partitioner | null;
};

/** A wrong partitioner misplaces about half of all keys or more, so a few stray records are not a contradiction. */
const strayShareMax = 0.1;
/** Fewer keys can fit the wrong partitioner by chance. */
const provingKeysMin = 20;
/** The number of partition counts that are tried for a source whose count is unknown. */
const triedCountsMax = 64;

function hashKey(partitioner: Partitioner, key: Uint8Array): number {
  if (partitioner === 'murmur2') return murmur2(key) & 0x7fff_ffff;
  if (partitioner === 'crc32') return crc32(key);
  let hash = 0x811c_9dc5 | 0;
  for (const byte of key) hash = Math.imul(hash ^ byte, 0x0100_0193);
  return Math.abs(hash);
}

export function choosePartitionByKey(partitioner: Partitioner, key: Uint8Array, partitionCount: number): number {
  return hashKey(partitioner, key) % partitionCount;
}

/** A file does not state its topic's partition count. For null, each partitioner gets the count that suits it best. */
export function measureKeyPlacement(records: readonly PlacedKey[], partitionCount: number | null): KeyPlacement {
  // librdkafka sends an empty key to a random partition.
  const sample = records.filter(({ key }) => key.length > 0);
  const lowestCount = sample.reduce((count, { partition }) => Math.max(count, partition + 1), 1);
  const counts =
    partitionCount === null ? Array.from({ length: triedCountsMax }, (_, at) => lowestCount + at) : [partitionCount];
  const countMisplaced = (partitioner: Partitioner): number => {
    const hashed = sample.map(({ key, partition }) => ({ hash: hashKey(partitioner, key), partition }));
    return Math.min(
      ...counts.map((count) => hashed.filter(({ hash, partition }) => hash % count !== partition).length),
    );
  };
  return {
    sampled: sample.length,
    misplaced: { murmur2: countMisplaced('murmur2'), crc32: countMisplaced('crc32'), fnv1a: countMisplaced('fnv1a') },
  };
}

/** Returns the only partitioner that enough distinct keys in several partitions fit. Every writer then defaults to it. */
export function detectPartitioner(records: readonly PlacedKey[], partitionCount: number): Partitioner | undefined {
  const keyed = records.filter(({ key }) => key.length > 0);
  const distinct = [...new Map(keyed.map((each) => [`${each.partition} ${encodeBase64(each.key)}`, each])).values()];
  const listFitting = (partitioner: Partitioner) =>
    distinct.filter(({ key, partition }) => choosePartitionByKey(partitioner, key, partitionCount) === partition);
  const [only, another] = partitioners.filter(
    (each) => distinct.length - listFitting(each).length <= distinct.length * strayShareMax,
  );
  if (only === undefined || another !== undefined) return undefined;
  const fitting = listFitting(only);
  const isSpread = new Set(fitting.map(({ partition }) => partition)).size > 1;
  return fitting.length >= provingKeysMin && isSpread ? only : undefined;
}

/** Returns a sentence without its capital letter and full stop. */
export const describeDetectedPartitioner = (topic: string, partitioner: Partitioner): string =>
  `keys are hashed with ${partitionerLabels[partitioner]}, like those that ${topic} already has`;

/** Compares the chosen partitioner with the target's keys or, if the target has none, with those of the source. */
export function findPartitionerConflict(
  chosen: Partitioner,
  target: TopicKeyPlacement,
  source: KeyPlacement | null,
): PartitionerConflict | null {
  const evidence = target.sampled > 0 ? target : source;
  if (evidence === null || target.partitionCount === 1) return null;
  const { sampled, misplaced } = evidence;
  const fits = (partitioner: Partitioner): boolean => misplaced[partitioner] <= sampled * strayShareMax;
  if (fits(chosen)) return null;
  const matching = partitioners.find(fits) ?? null;
  const owner = evidence === target ? target.topic : 'the source';
  const finding = `${chosen} chooses another partition for ${formatCount(misplaced[chosen])} of ${plural(sampled, 'sampled record')} of ${owner}`;
  const cause =
    matching === null
      ? 'No known partitioner matches: the partitions may have been chosen explicitly, or added later'
      : `The keys match ${partitionerLabels[matching]}`;
  return {
    text: `${finding}. A key in two partitions loses its order, and is not compacted to one value. ${cause}`,
    matching,
  };
}
