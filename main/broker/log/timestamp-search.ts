// Resolves ListOffsets queries against one log. Queries by timestamp use the time indexes.

import { toLeaderEpoch, toOffset, type Offset } from '../../core/ids.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { forEachStoredBatch } from './log-file.ts';
import type { LeaderEpochs } from './leader-epochs.ts';
import type { TimestampAndOffset, TimestampQuery } from './log-types.ts';
import type { Segment } from './segment.ts';

/** Resolves a ListOffsets query, or returns null if no record matches. */
export function findOffsetForTimestamp(
  query: TimestampQuery,
  segments: readonly Segment[],
  epochs: LeaderEpochs,
  log: { readonly logStartOffset: Offset; readonly logEndOffset: Offset },
): TimestampAndOffset | null {
  const { logStartOffset, logEndOffset } = log;
  switch (query) {
    case 'earliest':
    case 'earliest-local':
      return { timestamp: -1, offset: logStartOffset, leaderEpoch: epochs.epochForOffset(logStartOffset) };
    case 'latest':
      return { timestamp: -1, offset: logEndOffset, leaderEpoch: epochs.latestEpoch };
    case 'max-timestamp':
      return searchMaxTimestamp(segments);
    default: {
      const segment = segments.find((candidate) => candidate.largestTimestamp >= query);
      return segment === undefined ? null : searchSegment(segment, query, logStartOffset);
    }
  }
}

function searchSegment(segment: Segment, timestamp: number, logStartOffset: Offset): TimestampAndOffset | null {
  const from = Math.max(segment.timeIndex.offsetBefore(timestamp), logStartOffset);
  let found: TimestampAndOffset | null = null;
  forEachStoredBatch(segment.log, segment.positionBefore(from), segment.sizeBytes, (batch) => {
    if (batch.maxTimestamp >= timestamp && batch.lastOffset >= logStartOffset) {
      found = firstRecordAt(batch, timestamp, logStartOffset);
    }
    return found === null;
  });
  return found;
}

function searchMaxTimestamp(segments: readonly Segment[]): TimestampAndOffset | null {
  let newest: Segment | null = null;
  for (const segment of segments) {
    if (segment.maxTimestamp.timestamp > (newest?.maxTimestamp.timestamp ?? -1)) newest = segment;
  }
  if (newest === null) return null;
  const segment = newest;
  const { timestamp, offset } = segment.maxTimestamp;
  let found: TimestampAndOffset | null = null;
  forEachStoredBatch(segment.log, segment.positionBefore(offset), segment.sizeBytes, (batch) => {
    if (batch.maxTimestamp !== timestamp) return true;
    found = firstRecordAt(batch, timestamp, 0);
    return found === null;
  });
  return found;
}

function firstRecordAt(batch: RecordBatch, timestamp: number, leastOffset: number): TimestampAndOffset | null {
  const epoch = batch.partitionLeaderEpoch;
  for (const record of readBatchRecords(batch)) {
    if (record.timestamp < timestamp || record.offset < leastOffset) continue;
    return {
      timestamp: record.timestamp,
      offset: toOffset(record.offset),
      leaderEpoch: epoch < 0 ? null : toLeaderEpoch(epoch),
    };
  }
  return null;
}
