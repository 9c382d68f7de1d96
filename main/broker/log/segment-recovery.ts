// Reads one segment through after an unclean stop: makes its indexes anew from the batches and cuts it after the last good one.

import { corruptRecord, RecordsError } from '../../wire/records/errors.ts';
import { RecordBatch } from '../../wire/records/record-batch.ts';
import type { LeaderEpochs } from './leader-epochs.ts';
import { forEachHeader, forEachStoredBatch, readRange } from './log-file.ts';
import type { Segment } from './segment.ts';
import type { TimestampOffset } from './time-index.ts';

/** At the end of what a killed process has written, checksums are looked at all the same. */
const checkedTailBytes = 64 * 1024;

export type SegmentRecovery = {
  /** The machine has run on: all that was written is there, but for a last write that was cut short. */
  readonly hasKeptPower: boolean;
  /** Appends go on here: its index files are left alone until then. */
  readonly isActive: boolean;
  /** What it throws as RecordsError ends the log before the batch. */
  readonly onBatch: (batch: RecordBatch) => void;
};

/**
 * For a rolled segment on a machine that has run on: whether it ends with a whole batch of the epoch that the checkpoint names
 * there. The checkpoint is written whole, so it then names all earlier epochs too.
 */
export function endsAsCheckpointed(segment: Segment, nextBaseOffset: number, checkpoint: LeaderEpochs): boolean {
  let isNamed = false;
  const end = forEachHeader(segment.log, segment.positionBefore(nextBaseOffset), segment.sizeBytes, (header) => {
    const { lastOffset, partitionLeaderEpoch } = header;
    isNamed = lastOffset < nextBaseOffset && checkpoint.epochForOffset(lastOffset) === partitionLeaderEpoch;
  });
  return isNamed && end === segment.sizeBytes;
}

/** Returns how many bytes were cut. */
export function recoverSegment(segment: Segment, recovery: SegmentRecovery): number {
  if (recovery.isActive) segment.forgetIndexes();
  else segment.resetIndexes();
  let validBytes = 0;
  let lastIndexedAt = 0;
  let nextOffset: number = segment.baseOffset;
  let maxTimestamp: TimestampOffset = { timestamp: -1, offset: segment.baseOffset };
  let leaderEpoch = -1;
  const visit = (batch: RecordBatch, position: number): void => {
    const lastOffset = batch.lastOffset;
    if (lastOffset < nextOffset || !segment.canHold(lastOffset)) {
      throw corruptRecord(`a batch ends at offset ${lastOffset} where ${nextOffset} or more is due`);
    }
    // After a power loss, what was cut away can stand again behind what replaced it: epochs tell the two apart.
    const epoch = batch.partitionLeaderEpoch;
    if (epoch >= 0 && epoch < leaderEpoch)
      throw corruptRecord(`a batch of epoch ${epoch} follows epoch ${leaderEpoch}`);
    leaderEpoch = Math.max(leaderEpoch, epoch);
    recovery.onBatch(batch);
    if (batch.maxTimestamp > maxTimestamp.timestamp)
      maxTimestamp = { timestamp: batch.maxTimestamp, offset: lastOffset };
    if (position - lastIndexedAt > segment.indexIntervalBytes) {
      segment.offsetIndex.append(lastOffset, position);
      segment.timeIndex.maybeAppend(maxTimestamp.timestamp, maxTimestamp.offset);
      lastIndexedAt = position;
    }
    nextOffset = lastOffset + 1;
    validBytes = position + batch.sizeInBytes;
  };
  try {
    const checkedFrom = recovery.hasKeptPower ? passWritten(segment, segment.sizeBytes - checkedTailBytes, visit) : 0;
    forEachStoredBatch(segment.log, checkedFrom, segment.sizeBytes, (batch, position) => {
      batch.ensureValid();
      visit(batch, position);
    });
  } catch (error) {
    // Bytes that are no batch end the log; anything else is the disk's or our own failure.
    if (!(error instanceof RecordsError)) throw error;
  }
  const cut = segment.sizeBytes - validBytes;
  segment.setRecovered(validBytes, maxTimestamp);
  if (!recovery.isActive) segment.seal();
  return cut;
}

/** Visits the batches that begin below `end` by their headers; returns where it stopped. */
function passWritten(segment: Segment, end: number, visit: (batch: RecordBatch, position: number) => void): number {
  if (end <= 0) return 0;
  const { log, sizeBytes } = segment;
  return forEachHeader(log, 0, sizeBytes, (header, position) => {
    if (position >= end) return false;
    // Of a marker, what it says counts as well.
    visit(header.isControl ? new RecordBatch(readRange(log.get(), position, header.sizeInBytes)) : header, position);
    return true;
  });
}
