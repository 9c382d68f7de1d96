// Computes the range of a compacted log that may be cleaned now, and its dirty ratio. The only I/O is reading segment
// timestamps.

import { maxOffset, minOffset, toOffset, type Offset } from '../../core/ids.ts';
import type { LogConfig } from './log-config.ts';
import type { Segment } from './segment.ts';

export type CleaningRange = {
  /** The first offset that has not been compacted: where the previous pass ended, or else the log start offset. */
  readonly firstDirtyOffset: Offset;
  /** Base offset of the first segment that must not be compacted yet. */
  readonly firstUncleanableOffset: Offset;
  readonly cleanableBytes: number;
  /** Cleanable bytes divided by the sum of clean and cleanable bytes. */
  readonly dirtyRatio: number;
  /**
   * True if the first batch of an uncompacted segment, other than the active one, is older than
   * `max.compaction.lag.ms`. The log must then be compacted regardless of its dirty ratio.
   */
  readonly isOverdue: boolean;
};

export type CleaningRangeOptions = {
  readonly config: LogConfig;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly lastStableOffset: Offset;
};

/**
 * Returns the offset range that may be compacted now, or null if there is none. The range excludes the active segment,
 * offsets at or above the last stable offset, and segments newer than `min.compaction.lag.ms`.
 */
export function computeCleaningRange(
  segments: readonly Segment[],
  cleanedTo: number | null,
  nowMs: number,
  options: CleaningRangeOptions,
): CleaningRange | null {
  const active = segments.at(-1);
  if (active === undefined || segments.length < 2) return null;
  const { logStartOffset, logEndOffset, config } = options;
  const isUsable = cleanedTo !== null && cleanedTo >= logStartOffset && cleanedTo <= logEndOffset;
  const firstDirtyOffset = isUsable ? toOffset(cleanedTo) : logStartOffset;
  const dirty = segments.slice(floorIndex(segments, firstDirtyOffset), -1);
  const firstUncleanableSegment =
    config.minCompactionLagMs > 0
      ? dirty.find((segment) => segment.largestTimestamp > nowMs - config.minCompactionLagMs)
      : undefined;
  const limit = minOffset(
    minOffset(options.lastStableOffset, active.baseOffset),
    firstUncleanableSegment?.baseOffset ?? active.baseOffset,
  );
  // Compaction rewrites whole segments, so round the limit down to the base offset of its segment.
  const firstUncleanable = segments[floorIndex(segments, maxOffset(firstDirtyOffset, limit))] ?? active;
  const firstUncleanableOffset = firstUncleanable.baseOffset;
  const cleanableBytes = bytesOf(dirty.filter((segment) => segment.baseOffset < firstUncleanableOffset));
  if (cleanableBytes === 0) return null;
  const cleanBytes = bytesOf(segments.filter((segment) => segment.baseOffset < firstDirtyOffset));
  const oldest = Math.min(...dirty.map((segment) => segment.firstBatchTimestamp));
  return {
    firstDirtyOffset,
    firstUncleanableOffset,
    cleanableBytes,
    dirtyRatio: cleanableBytes / (cleanBytes + cleanableBytes),
    isOverdue: oldest < nowMs - Math.max(0, config.maxCompactionLagMs),
  };
}

function floorIndex(segments: readonly Segment[], offset: number): number {
  return Math.max(
    0,
    segments.findLastIndex((segment) => segment.baseOffset <= offset),
  );
}

function bytesOf(segments: readonly Segment[]): number {
  return segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
}
