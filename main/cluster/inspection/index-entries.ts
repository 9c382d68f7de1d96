// Reads entries of `.index` and `.timeindex` files. The broker preallocates an active index, so trailing zeros are
// unused space rather than entries.

import { int64At } from '../../core/big-endian.ts';
import {
  indexEntriesShownMax,
  type IndexEntryView,
  type TimeIndexEntryView,
} from '../../contract/endpoints/segments.ts';
import type { Disk, File } from '../../runtime/runtime.ts';
import { withMissingFileFallback, withOpenFile } from './read-file.ts';

/** An entry is a 4-byte relative offset and a 4-byte file position. */
export const offsetIndexEntryBytes = 8;
/** An entry is an 8-byte timestamp and a 4-byte relative offset. */
export const timeIndexEntryBytes = 12;

/** Returns the number of used entries in an index file, or 0 if the file is missing. */
export function countIndexEntries(disk: Disk, path: string, entryBytes: number): number {
  return withFile(disk, path, 0, (file) => countEntries(file, entryBytes));
}

/**
 * Reads an offset index. A large index is sampled evenly down to `indexEntriesShownMax` entries, always including the
 * first and last.
 */
export function readOffsetIndex(
  disk: Disk,
  path: string,
  baseOffset: number,
): { readonly entries: readonly IndexEntryView[]; readonly count: number } {
  return withFile(disk, path, { entries: [], count: 0 }, (file) => {
    const count = countEntries(file, offsetIndexEntryBytes);
    const entries = sampleIndexes(count).map((index) => offsetEntryAt(file, index, baseOffset));
    return { entries, count };
  });
}

export function readTimeIndex(
  disk: Disk,
  path: string,
  baseOffset: number,
): { readonly entries: readonly TimeIndexEntryView[]; readonly count: number } {
  return withFile(disk, path, { entries: [], count: 0 }, (file) => {
    const count = countEntries(file, timeIndexEntryBytes);
    const buffer = Buffer.alloc(timeIndexEntryBytes);
    const entries = sampleIndexes(count).map((index) => {
      file.read(buffer, 0, timeIndexEntryBytes, index * timeIndexEntryBytes);
      return { timestamp: int64At(buffer, 0), offset: baseOffset + buffer.readInt32BE(8) };
    });
    return { entries, count };
  });
}

/**
 * Finds the last index entry at or before an offset, as a broker does. If there is none, `index` is -1 and `entry` is
 * null.
 */
export function findIndexEntry(
  disk: Disk,
  path: string,
  baseOffset: number,
  offset: number,
): { readonly index: number; readonly entry: IndexEntryView | null } {
  return withFile(disk, path, { index: -1, entry: null }, (file) => {
    let low = 0;
    let high = countEntries(file, offsetIndexEntryBytes);
    while (low < high) {
      const middle = (low + high) >> 1;
      if (offsetEntryAt(file, middle, baseOffset).offset <= offset) low = middle + 1;
      else high = middle;
    }
    const index = low - 1;
    return { index, entry: index < 0 ? null : offsetEntryAt(file, index, baseOffset) };
  });
}

function offsetEntryAt(file: File, index: number, baseOffset: number): IndexEntryView {
  const buffer = Buffer.alloc(offsetIndexEntryBytes);
  file.read(buffer, 0, offsetIndexEntryBytes, index * offsetIndexEntryBytes);
  return { offset: baseOffset + buffer.readInt32BE(0), position: buffer.readInt32BE(4) };
}

function countEntries(file: File, entryBytes: number): number {
  const entries = Math.floor(file.size() / entryBytes);
  const entry = Buffer.alloc(entryBytes);
  const isZero = (index: number): boolean => {
    file.read(entry, 0, entryBytes, index * entryBytes);
    return entry.every((byte) => byte === 0);
  };
  if (entries === 0 || !isZero(entries - 1)) return entries;
  let low = 0;
  let high = entries - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isZero(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

function sampleIndexes(count: number): readonly number[] {
  const shown = Math.min(count, indexEntriesShownMax);
  if (shown <= 1) return Array.from({ length: shown }, () => 0);
  return Array.from({ length: shown }, (_, index) => Math.round((index * (count - 1)) / (shown - 1)));
}

function withFile<Result>(disk: Disk, path: string, missing: Result, action: (file: File) => Result): Result {
  return withMissingFileFallback(missing, () => withOpenFile(disk, path, action));
}
