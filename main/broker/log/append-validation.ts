// Validates the batches of an append with the log's settings (see main/wire/records) and builds the append result. No
// I/O.

import { toOffset, type LeaderEpoch, type Offset } from '../../core/ids.ts';
import { forEachBatch } from '../../wire/records/record-batch.ts';
import {
  validateForFollower,
  validateForLeader,
  type AppendValidationResult,
  type ValidatedAppend,
} from '../../wire/records/validation.ts';
import type { LogConfig } from './log-config.ts';
import { LogError, UnexpectedAppendOffsetError } from './log-error.ts';
import type { AppendAsLeaderOptions, AppendResult } from './log-types.ts';
import type { BatchMetadata } from './producer-entry.ts';

export type AppendValidationContext = {
  readonly name: string;
  readonly config: LogConfig;
  readonly logEndOffset: Offset;
  readonly nowMs: number;
};

/**
 * Validates the batches and assigns offsets, the leader epoch and timestamps, in place if possible. Throws LogError.
 */
export function validateAsLeader(
  records: Buffer,
  options: AppendAsLeaderOptions,
  context: AppendValidationContext,
): ValidatedAppend {
  const { config } = context;
  return requireValid(
    validateForLeader(records, {
      topicPartition: context.name,
      origin: options.origin,
      leaderEpoch: options.leaderEpoch,
      nextOffset: context.logEndOffset,
      nowMs: context.nowMs,
      compressionType: config.compressionType,
      ...compressionLevelOf(config),
      timestampType: config.messageTimestampType,
      timestampBeforeMaxMs: config.messageTimestampBeforeMaxMs,
      timestampAfterMaxMs: config.messageTimestampAfterMaxMs,
      messageBytesMax: config.maxMessageBytes,
      segmentBytesMax: config.segmentBytes,
      isCompacted: config.isCompacted,
    }),
  );
}

/** Validates fetched batches without changing them. Stops before the first batch whose epoch is above `leaderEpoch`. */
export function validateAsFollower(
  records: Buffer,
  leaderEpoch: LeaderEpoch | null,
  context: AppendValidationContext,
): ValidatedAppend {
  const usable = leaderEpoch === null ? records : upToEpoch(records, leaderEpoch);
  const settings = { topicPartition: context.name, segmentBytesMax: context.config.segmentBytes };
  const validated = requireValid(validateForFollower(usable, settings));
  if (validated.records.length > 0) checkStartsAtOrAfterLogEnd(validated, context);
  return validated;
}

export function toAppendResult(validated: ValidatedAppend, logStartOffset: Offset): AppendResult {
  return {
    firstOffset: toOffset(Math.max(0, validated.firstOffset)),
    lastOffset: toOffset(validated.lastOffset),
    maxTimestamp: validated.maxTimestamp,
    logAppendTimeMs: validated.logAppendTimeMs,
    logStartOffset,
    recordCount: validated.recordCount,
    validBytes: validated.records.length,
    isDuplicate: false,
  };
}

/** The result for a duplicate batch, with the offsets and timestamp of the original append. */
export function toDuplicateAppendResult(
  known: BatchMetadata,
  validated: ValidatedAppend,
  logStartOffset: Offset,
): AppendResult {
  return {
    ...toAppendResult(validated, logStartOffset),
    firstOffset: toOffset(known.firstOffset),
    lastOffset: toOffset(known.lastOffset),
    logAppendTimeMs: known.timestamp,
    isDuplicate: true,
  };
}

/** The result of an append that contained no records. */
export function emptyAppendResult(logEndOffset: Offset, logStartOffset: Offset): AppendResult {
  return {
    firstOffset: logEndOffset,
    lastOffset: logEndOffset,
    maxTimestamp: -1,
    logAppendTimeMs: -1,
    logStartOffset,
    recordCount: 0,
    validBytes: 0,
    isDuplicate: false,
  };
}

function requireValid(validation: AppendValidationResult): ValidatedAppend {
  if (validation.ok) return validation;
  throw new LogError(validation.errorCode, validation.message, validation.recordErrors);
}

function checkStartsAtOrAfterLogEnd(validated: ValidatedAppend, { name, logEndOffset }: AppendValidationContext): void {
  const first = validated.firstOffset >= 0 ? validated.firstOffset : validated.lastOffsetOfFirstBatch;
  if (first >= logEndOffset) return;
  throw new UnexpectedAppendOffsetError(
    `Unexpected offset in append to ${name}. First offset ${first} is less than the next offset ${logEndOffset}. ` +
      `Last offset in append: ${validated.lastOffset}`,
    first,
    validated.lastOffset,
    logEndOffset,
  );
}

function upToEpoch(records: Buffer, leaderEpoch: LeaderEpoch): Buffer {
  let end = 0;
  forEachBatch(records, (batch) => {
    if (batch.partitionLeaderEpoch > leaderEpoch) return false;
    end = batch.endPosition;
    return true;
  });
  return records.subarray(0, end);
}

function compressionLevelOf(config: LogConfig): { readonly compressionLevel?: number } {
  switch (config.compressionType) {
    case 'gzip':
      return { compressionLevel: config.compressionGzipLevel };
    case 'lz4':
      return { compressionLevel: config.compressionLz4Level };
    case 'zstd':
      return { compressionLevel: config.compressionZstdLevel };
    default:
      return {};
  }
}
