// Finds an offset or a time in a replica's files by the same steps as a broker, and records each step.

import type { LogPictureView, SegmentView } from '../../contract/endpoints/segments.ts';
import type {
  BatchCell,
  FoundRecord,
  KeyCell,
  LogFocus,
  LogLookup,
  SegmentDetail,
} from '../../contract/log-picture.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { previewBytesAsText } from './batch-fields.ts';
import { readOffsetIndex, readTimeIndex } from './index-entries.ts';
import type { PartitionFiles } from './partition-files.ts';
import { readBatch, walkBatchHeaders } from './segment-batches.ts';

export type LogQuery = LogFocus & { readonly logStartOffset: number; readonly withKeys: boolean };

const batchesShownMax = 32;
/** A scan blocks the process, and it can cover a whole segment if an index is missing. */
const batchesScannedMax = 50_000;
const keysShownMax = 60;
const keyedLogBytesMax = 65_536;

class ScanError extends Error {}

export class LogLookupReader {
  readonly #disk: Disk;
  readonly #files: PartitionFiles;

  constructor(disk: Disk, files: PartitionFiles) {
    this.#disk = disk;
    this.#files = files;
  }

  read({ lookup, baseOffset, withKeys, ...query }: LogQuery): LogPictureView {
    const segments = this.#files.segments();
    const logStartOffset = Math.max(query.logStartOffset, segments[0]?.baseOffset ?? 0);
    const result = lookup && this.#find(segments, lookup, logStartOffset);
    const keys = withKeys ? this.#readKeys(segments) : null;
    const log = { directory: this.#files.directory, segments, logStartOffset, lookup, keys };
    if (result !== null && typeof result !== 'string') return { ...log, detail: result, miss: null };
    const selected = segments.find((each) => each.baseOffset === baseOffset) ?? segments.at(-1);
    return { ...log, detail: selected ? this.#describe(selected.baseOffset, null, 0) : null, miss: result };
  }

  /** Returns the segment with the record, or a sentence that explains why there is none. */
  #find(segments: readonly SegmentView[], lookup: LogLookup, logStartOffset: number): SegmentDetail | string {
    if ('offset' in lookup && lookup.offset < logStartOffset)
      return `Offset ${lookup.offset} is before the log start, so a fetch gets OFFSET_OUT_OF_RANGE.`;
    // The active segment's newest timestamp is not in its time index yet.
    const candidates = segments.filter(({ nextBaseOffset, largestTimestamp, isActive }) =>
      'offset' in lookup
        ? lookup.offset < (nextBaseOffset ?? Infinity)
        : isActive || lookup.timestamp <= (largestTimestamp ?? Infinity),
    );
    try {
      for (const { baseOffset } of candidates) {
        const detail = this.#describe(baseOffset, lookup, logStartOffset);
        if (detail.found) return detail;
      }
    } catch (error) {
      if (error instanceof ScanError || error instanceof RecordsError) return `The lookup stopped: ${error.message}.`;
      throw error;
    }
    return `This replica has no record at or after ${'offset' in lookup ? `offset ${lookup.offset}` : 'that time'}.`;
  }

  #describe(baseOffset: number, lookup: LogLookup | null, logStartOffset: number): SegmentDetail {
    const path = (kind: 'log' | 'index' | 'timeindex'): string => this.#files.path(baseOffset, kind);
    const target = { offset: logStartOffset, timestamp: -Infinity, ...lookup };
    const timeIndex = readTimeIndex(this.#disk, path('timeindex'), baseOffset, target.timestamp);
    const offset = lookup ? Math.max(target.offset, timeIndex.entries[timeIndex.used]?.offset ?? 0) : -1;
    const offsetIndex = readOffsetIndex(this.#disk, path('index'), baseOffset, offset);
    const { entries, used, count } = offsetIndex;
    const found = lookup && this.#scan(path('log'), entries[used]?.position ?? 0, target);
    const from = used <= 0 || count === entries.length ? 0 : (entries[0]?.position ?? 0);
    const batches = this.#readCells(path('log'), from, found?.position ?? from).map((cell) => {
      // The cells can reach beyond the listed entries, so each is looked up in the whole index.
      const nearby = readOffsetIndex(this.#disk, path('index'), baseOffset, cell.lastOffset).entries;
      return { ...cell, isIndexed: nearby.some(({ position }) => position === cell.position) };
    });
    return { baseOffset, timeIndex, offsetIndex, batches, found };
  }

  #scan(path: string, from: number, target: { offset: number; timestamp: number }): FoundRecord | null {
    let batchesScanned = 0;
    for (const { header, position } of walkBatchHeaders(this.#disk, path, from)) {
      if (typeof header === 'string') throw new ScanError(header);
      if (++batchesScanned > batchesScannedMax) throw new ScanError(`it had scanned ${batchesScannedMax} batches`);
      if (header.lastOffset < target.offset || header.maxTimestamp < target.timestamp) continue;
      for (const { offset, timestamp } of this.#readRecords(path, position)) {
        if (offset >= target.offset && timestamp >= target.timestamp)
          return { offset, timestamp, position, batchesScanned };
      }
    }
    return null;
  }

  /** Returns consecutive batches that include the one at position `around`. */
  #readCells(path: string, from: number, around: number): Omit<BatchCell, 'isIndexed'>[] {
    const cells: Omit<BatchCell, 'isIndexed'>[] = [];
    let after = 0;
    for (const { header, position } of walkBatchHeaders(this.#disk, path, from)) {
      if (position > around) after += 1;
      if (typeof header === 'string' || (cells.length === batchesShownMax && after > batchesShownMax / 4)) break;
      const { sizeInBytes: bytes, baseOffset, lastOffset, isControl } = header;
      if (cells.push({ position, bytes, baseOffset, lastOffset, isControl }) > batchesShownMax) cells.shift();
    }
    return cells;
  }

  /** Returns null if the log is too large to draw each record, cannot be read, or has records that may be aborted. */
  #readKeys(segments: readonly SegmentView[]): KeyCell[] | null {
    if (segments.reduce((sum, { logBytes }) => sum + logBytes, 0) > keyedLogBytesMax) return null;
    const cells: { offset: number; key: Buffer | null; isTombstone: boolean }[] = [];
    try {
      for (const path of segments.map(({ baseOffset }) => this.#files.path(baseOffset, 'log'))) {
        for (const { header, position } of walkBatchHeaders(this.#disk, path, 0)) {
          if (typeof header === 'string' || header.isTransactional) return null;
          if (cells.length + (header.recordCount ?? Infinity) > keysShownMax) return null;
          for (const { offset, key, value } of this.#readRecords(path, position))
            cells.push({ offset, key, isTombstone: value === null });
        }
      }
    } catch (error) {
      if (error instanceof ScanError || error instanceof RecordsError) return null;
      throw error;
    }
    return cells.map(({ key, ...cell }, index) => ({
      ...cell,
      key: key && previewBytesAsText(key),
      isSuperseded: key !== null && cells.slice(index + 1).some((later) => later.key?.equals(key)),
    }));
  }

  #readRecords(path: string, position: number): ReturnType<typeof readBatchRecords> {
    const batch = readBatch(this.#disk, path, position);
    if (typeof batch === 'string') throw new ScanError(batch);
    return readBatchRecords(batch);
  }
}
