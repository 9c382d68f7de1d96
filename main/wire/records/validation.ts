// Validates batches before a leader or follower appends them, and assigns offsets on the leader. It combines Kafka's
// Produce request checks, log analysis and LogValidator. It performs no I/O.

import { ErrorCode } from '../protocol/errors.ts';
import { unreachable } from '../../core/assert.ts';
import type { AppendOrigin, LeaderAppendSettings } from './append-settings.ts';
import type { CompressionType } from './compression-type.ts';
import { createCorruptRecordError, createInvalidRecordError, type RecordError, RecordsError } from './errors.ts';
import { assignOffsets } from './offset-assignment.ts';
import { forEachBatch, RecordBatch, sizeOfCompleteBatch } from './record-batch.ts';

export type { AppendOrigin, LeaderAppendSettings };

export type FollowerAppendSettings = {
  readonly topicPartition: string;
  readonly segmentBytesMax: number;
};

export type AppendFailure = {
  readonly ok: false;
  readonly errorCode: number;
  readonly message: string;
  readonly recordErrors: readonly RecordError[];
};

export type ValidatedAppend = {
  readonly ok: true;
  /**
   * The bytes to append. On a leader, they are the input patched in place, or a rebuilt batch. On a follower, they are
   * the input's complete batches. Empty if the input had no complete batch.
   */
  readonly records: Buffer;
  /**
   * The base offset of the first batch, or −1 when there is nothing to append. It is also −1 when a follower's first
   * batch has message format 0 or 1, because finding the offset could require decompression.
   */
  readonly firstOffset: number;
  /** The last offset of the last batch, or −1 when there is nothing to append. */
  readonly lastOffset: number;
  /**
   * In a follower append, the last offset of the first batch. Unlike `firstOffset`, it is also known for legacy
   * formats. In a leader append, it equals `lastOffset`.
   */
  readonly lastOffsetOfFirstBatch: number;
  readonly maxTimestamp: number;
  /** The last offset of the first batch that has `maxTimestamp`, or −1 if no batch has a timestamp. */
  readonly offsetOfMaxTimestamp: number;
  /**
   * The timestamp that the leader assigned in this append if the topic uses LogAppendTime, and otherwise −1. It is
   * always −1 for a follower append.
   */
  readonly logAppendTimeMs: number;
  /** The leader epoch of the last batch, or −1 if unknown. */
  readonly lastLeaderEpoch: number;
  readonly batchCount: number;
  readonly recordCount: number;
};

export type AppendValidationResult = ValidatedAppend | AppendFailure;

const nothingToAppend: ValidatedAppend = {
  ok: true,
  records: Buffer.alloc(0),
  firstOffset: -1,
  lastOffset: -1,
  lastOffsetOfFirstBatch: -1,
  maxTimestamp: -1,
  offsetOfMaxTimestamp: -1,
  logAppendTimeMs: -1,
  lastLeaderEpoch: -1,
  batchCount: 0,
  recordCount: 0,
};

/**
 * Runs the checks that Kafka applies to a Produce request before it accesses the log. From version 3, each partition
 * must have exactly one batch, in format 2. zstd requires version 7. Returns the failure, or null if the checks pass.
 */
export function checkProduceRecords(records: Buffer | null, apiVersion: number): AppendFailure | null {
  return asFailure(() => {
    if (apiVersion < 3) return;
    const bytes = records ?? nothingToAppend.records;
    const firstSize = sizeOfCompleteBatch(bytes, 0);
    const request = `Produce requests with version ${apiVersion}`;
    if (firstSize === 0) throw createInvalidRecordError(`${request} must have at least one record batch per partition`);
    const batch = new RecordBatch(bytes);
    if (batch.magic !== 2) {
      throw createInvalidRecordError(`${request} are only allowed to contain record batches with magic version 2`);
    }
    if (apiVersion < 7 && batch.compressionId === 4) {
      throw new RecordsError(
        ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
        `${request} are not allowed to use ZStandard compression`,
      );
    }
    if (sizeOfCompleteBatch(bytes, firstSize) !== 0) {
      throw createInvalidRecordError(`${request} are only allowed to contain exactly one record batch per partition`);
    }
  });
}

/**
 * Validates batches from a client, coordinator or raft leader, and assigns their offsets, leader epoch and timestamps.
 * It modifies `records` in place when possible, so the caller must own the buffer.
 */
export function validateForLeader(records: Buffer, settings: LeaderAppendSettings): AppendValidationResult {
  return runValidation(() => {
    const analysis = analyze(records, settings, false);
    if (analysis.validBytes === 0) return nothingToAppend;
    const assigned = assignOffsets(records.subarray(0, analysis.validBytes), analysis.compression, settings);
    if (assigned.isRebuilt && settings.origin !== 'raft') checkRebuiltSizes(assigned.records, settings);
    checkSegmentSize(assigned.records.length, settings);
    return {
      ok: true,
      records: assigned.records,
      firstOffset: settings.nextOffset,
      lastOffset: assigned.lastOffset,
      lastOffsetOfFirstBatch: assigned.lastOffset,
      maxTimestamp: assigned.maxTimestamp,
      offsetOfMaxTimestamp: assigned.offsetOfMaxTimestamp,
      logAppendTimeMs: settings.timestampType === 'LogAppendTime' ? settings.nowMs : -1,
      lastLeaderEpoch: settings.leaderEpoch,
      batchCount: analysis.batchCount,
      recordCount: assigned.lastOffset - settings.nextOffset + 1,
    };
  });
}

/**
 * Validates batches whose offsets the leader has already assigned. They are not modified, and a truncated tail is
 * dropped.
 */
export function validateForFollower(records: Buffer, settings: FollowerAppendSettings): AppendValidationResult {
  return runValidation(() => {
    const { topicPartition, segmentBytesMax } = settings;
    const analysis = analyze(records, { topicPartition, origin: 'coordinator', leaderEpoch: -1 }, true);
    if (analysis.validBytes === 0) return nothingToAppend;
    if (!analysis.isMonotonic) {
      throw new RecordsError(
        ErrorCode.UNKNOWN_SERVER_ERROR,
        `Out of order offsets found in append to ${settings.topicPartition}: batches end at ${lastOffsetsIn(records)}`,
      );
    }
    if (!Number.isSafeInteger(analysis.lastOffset)) {
      throw createInvalidRecordError(
        `Offset ${analysis.lastOffset} in append to ${settings.topicPartition} is beyond 2^53`,
      );
    }
    checkSegmentSize(analysis.validBytes, { topicPartition, segmentBytesMax });
    return {
      ok: true,
      records: records.subarray(0, analysis.validBytes),
      firstOffset: analysis.firstOffset,
      lastOffset: analysis.lastOffset,
      lastOffsetOfFirstBatch: analysis.lastOffsetOfFirstBatch,
      maxTimestamp: analysis.maxTimestamp,
      offsetOfMaxTimestamp: analysis.offsetOfMaxTimestamp,
      logAppendTimeMs: -1,
      lastLeaderEpoch: analysis.lastLeaderEpoch,
      batchCount: analysis.batchCount,
      recordCount: analysis.recordCount,
    };
  });
}

type Analysis = {
  firstOffset: number;
  lastOffset: number;
  lastOffsetOfFirstBatch: number;
  lastLeaderEpoch: number;
  maxTimestamp: number;
  offsetOfMaxTimestamp: number;
  compression: CompressionType;
  isMonotonic: boolean;
  validBytes: number;
  batchCount: number;
  recordCount: number;
};

type AnalysisSettings = {
  readonly topicPartition: string;
  readonly origin: AppendOrigin;
  readonly leaderEpoch: number;
  readonly messageBytesMax?: number;
};

function analyze(records: Buffer, settings: AnalysisSettings, isFollower: boolean): Analysis {
  const analysis: Analysis = {
    firstOffset: -1,
    lastOffset: -1,
    lastOffsetOfFirstBatch: -1,
    lastLeaderEpoch: -1,
    maxTimestamp: -1,
    offsetOfMaxTimestamp: -1,
    compression: 'none',
    isMonotonic: true,
    validBytes: 0,
    batchCount: 0,
    recordCount: 0,
  };
  analysis.validBytes = forEachBatch(records, (batch) => {
    checkBatch(batch, settings, isFollower);
    analyzeBatch(batch, analysis);
  });
  return analysis;
}

function checkBatch(batch: RecordBatch, settings: AnalysisSettings, isFollower: boolean): void {
  const size = batch.sizeInBytes;
  const { topicPartition } = settings;
  if (!isFollower) {
    switch (settings.origin) {
      case 'raft':
        if (batch.partitionLeaderEpoch !== settings.leaderEpoch) {
          throw createInvalidRecordError('Append from Raft leader did not set the batch epoch correctly');
        }
        break;
      case 'client':
        if (!batch.isLegacy && batch.baseOffset !== 0) {
          throw createInvalidRecordError(
            `The baseOffset of the record batch in the append to ${topicPartition} should be 0, but it is ${batch.baseOffset}`,
          );
        }
        break;
      case 'coordinator':
        break;
      default:
        unreachable(settings.origin);
    }
  }
  // Skip the `max.message.bytes` check for the raft leader, which builds its own batches and enforces its own size
  // limit.
  if (settings.messageBytesMax !== undefined && settings.origin !== 'raft' && size > settings.messageBytesMax) {
    throw new RecordsError(
      ErrorCode.MESSAGE_TOO_LARGE,
      `The record batch size in the append to ${topicPartition} is ${size} bytes ` +
        `which exceeds the maximum configured value of ${settings.messageBytesMax}).`,
    );
  }
  if (!batch.isValid) {
    throw createCorruptRecordError(
      `Record is corrupt (stored crc = ${batch.crc}) in topic partition ${topicPartition}.`,
    );
  }
}

function analyzeBatch(batch: RecordBatch, analysis: Analysis): void {
  const lastOffset = batch.lastOffset;
  if (analysis.batchCount === 0) {
    if (!batch.isLegacy) analysis.firstOffset = batch.baseOffset;
    analysis.lastOffsetOfFirstBatch = lastOffset;
  }
  if (analysis.lastOffset >= lastOffset) analysis.isMonotonic = false;
  analysis.lastOffset = lastOffset;
  analysis.lastLeaderEpoch = batch.partitionLeaderEpoch;
  if (batch.maxTimestamp > analysis.maxTimestamp) {
    analysis.maxTimestamp = batch.maxTimestamp;
    analysis.offsetOfMaxTimestamp = lastOffset;
  }
  const compression = batch.compression;
  if (compression !== 'none') analysis.compression = compression;
  analysis.batchCount++;
  analysis.recordCount += batch.recordCount ?? 1;
}

function checkRebuiltSizes(records: Buffer, settings: LeaderAppendSettings): void {
  forEachBatch(records, (batch) => {
    if (batch.sizeInBytes > settings.messageBytesMax) {
      throw new RecordsError(
        ErrorCode.MESSAGE_TOO_LARGE,
        `Message batch size is ${batch.sizeInBytes} bytes in append to partition ${settings.topicPartition} ` +
          `which exceeds the maximum configured size of ${settings.messageBytesMax}.`,
      );
    }
  });
}

function checkSegmentSize(bytes: number, settings: FollowerAppendSettings): void {
  if (bytes > settings.segmentBytesMax) {
    throw new RecordsError(
      ErrorCode.RECORD_LIST_TOO_LARGE,
      `Message batch size is ${bytes} bytes in append to partition ${settings.topicPartition}, ` +
        `which exceeds the maximum configured segment size of ${settings.segmentBytesMax}.`,
    );
  }
}

function lastOffsetsIn(records: Buffer): string {
  const offsets: number[] = [];
  forEachBatch(records, (batch) => offsets.push(batch.lastOffset) < 10);
  return offsets.join(',');
}

function runValidation(validate: () => ValidatedAppend): AppendValidationResult {
  try {
    return validate();
  } catch (error) {
    return toFailure(error);
  }
}

function asFailure(check: () => void): AppendFailure | null {
  try {
    check();
    return null;
  } catch (error) {
    return toFailure(error);
  }
}

function toFailure(error: unknown): AppendFailure {
  if (!(error instanceof RecordsError)) throw error;
  return { ok: false, errorCode: error.errorCode, message: error.message, recordErrors: error.recordErrors };
}
