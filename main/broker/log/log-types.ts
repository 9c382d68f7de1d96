// The argument and result types of PartitionLog. End offsets are exclusive.

import type { LeaderEpoch, Offset } from '../../core/ids.ts';
import type { AppendOrigin } from '../../wire/records/validation.ts';

export type { AppendOrigin } from '../../wire/records/validation.ts';

/**
 * A token from `startVerification`. Pass it to the append once the coordinator has confirmed the producer's
 * transaction.
 */
export type VerificationGuard = { readonly producerId: number };

export type AppendAsLeaderOptions = {
  readonly leaderEpoch: LeaderEpoch;
  readonly origin: AppendOrigin;
  readonly verificationGuard?: VerificationGuard | null;
  /**
   * The transaction version of a marker, from WriteTxnMarkers. With version 2, the marker must normally bump the
   * producer epoch (KIP-890).
   */
  readonly transactionVersion?: number;
};

export type AppendResult = {
  readonly firstOffset: Offset;
  readonly lastOffset: Offset;
  readonly maxTimestamp: number;
  /**
   * The append time written into the batches, or -1 if none was written, as with CreateTime or a follower append. For a
   * duplicate, this is the timestamp of the original batch.
   */
  readonly logAppendTimeMs: number;
  readonly logStartOffset: Offset;
  readonly recordCount: number;
  readonly validBytes: number;
  /**
   * True if the batch was already in the log. Nothing was written, and the offsets are those of the original append.
   */
  readonly isDuplicate: boolean;
};

/** The upper bound of a read: the log end offset, the high watermark or the last stable offset. */
export type ReadUpperBound = 'log-end' | 'high-watermark' | 'last-stable';

export type AbortedTransaction = {
  readonly producerId: number;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly lastStableOffset: number;
};

export type ReadResult = {
  /** Whole batches in offset order, as slices of the tail cache or of one buffer read from disk. */
  readonly records: Buffer[];
  readonly sizeBytes: number;
  readonly startOffset: Offset;
  readonly highWatermark: Offset;
  readonly lastStableOffset: Offset;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  /** The aborted transactions that overlap the records. Null unless the read limit was `last-stable`. */
  readonly abortedTransactions: readonly AbortedTransaction[] | null;
};

export type EpochEntry = { readonly epoch: LeaderEpoch; readonly startOffset: Offset };

export type EpochEndOffset = { readonly epoch: LeaderEpoch; readonly endOffset: Offset };

export type TimestampQuery = number | 'earliest' | 'latest' | 'max-timestamp' | 'earliest-local';

export type TimestampAndOffset = {
  /** The record's timestamp, or -1 for the earliest and latest offset queries. */
  readonly timestamp: number;
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch | null;
};

/** One row of DescribeProducers. */
export type ActiveProducer = {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The producer's last sequence number, or -1 if it has none. */
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  readonly coordinatorEpoch: number;
  /** The first offset of the producer's open transaction, or -1 if none is open. */
  readonly currentTxnStartOffset: number;
};

export type SegmentSummary = {
  readonly baseOffset: Offset;
  readonly sizeBytes: number;
  readonly largestTimestamp: number;
};
