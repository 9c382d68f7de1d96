// The file names in a partition directory. A segment's files are named after its base offset, padded to 20 digits.

import { toOffset, type Offset } from '../../core/ids.ts';

export const logSuffix = '.log';
export const offsetIndexSuffix = '.index';
export const timeIndexSuffix = '.timeindex';
export const transactionIndexSuffix = '.txnindex';
export const snapshotSuffix = '.snapshot';
/** Marks a deleted file, which is removed after file.delete.delay.ms. */
export const deletedSuffix = '.deleted';
/** Marks a segment that compaction is still writing. */
export const cleanedSuffix = '.cleaned';
/** Marks a complete compacted segment that is about to replace its sources. */
export const swapSuffix = '.swap';
export const epochCheckpointName = 'leader-epoch-checkpoint';
export const partitionMetadataName = 'partition.metadata';

export function zeroPaddedOffset(offset: number): string {
  return String(offset).padStart(20, '0');
}

/**
 * A cache of the file names for base offset 0, keyed by suffix. Most partitions have a segment at offset 0, and they
 * share these strings to save memory.
 */
const zeroOffsetNames = new Map<string, string>();

export function segmentFileName(baseOffset: number, ending: string): string {
  if (baseOffset !== 0) return zeroPaddedOffset(baseOffset) + ending;
  let name = zeroOffsetNames.get(ending);
  if (name === undefined) zeroOffsetNames.set(ending, (name = zeroPaddedOffset(0) + ending));
  return name;
}

export function joinPath(directory: string, name: string): string {
  return `${directory}/${name}`;
}

/** Parses the offset at the start of a file name. Returns null unless the name starts with 20 digits and a dot. */
export function parseFileNameOffset(name: string): Offset | null {
  if (name[20] !== '.') return null;
  const digits = /^(\d{20})\./.exec(name)?.[1];
  return digits === undefined ? null : toOffset(Number(digits));
}
