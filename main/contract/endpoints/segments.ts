// Endpoints that inspect a partition's replicas, mostly by reading their files directly from disk.

import * as v from 'valibot';
import type { KeyCell, LogLookup, SegmentDetail } from '../log-picture.ts';

const nonNegativeInteger = v.pipe(v.number(), v.integer(), v.minValue(0));
const replica = { topic: v.string(), partition: nonNegativeInteger, brokerId: nonNegativeInteger };
const segment = { ...replica, baseOffset: nonNegativeInteger };

export const logFocusInputs = {
  baseOffset: v.nullable(nonNegativeInteger),
  lookup: v.nullable(v.union([v.object({ offset: nonNegativeInteger }), v.object({ timestamp: nonNegativeInteger })])),
};

export const segmentEndpointInputs = {
  /** Returns each replica's files, leader epochs and checkpoints, and the leader's active producers. */
  'partition.replicas': v.object({ topic: v.string(), partition: nonNegativeInteger }),
  'partition.segments': v.object(replica),
  /** Previews the result of compacting the closed segments. */
  'partition.compaction': v.object(replica),
  /** Lists batches starting at a file position, which must be the start of a batch. */
  'segment.batches': v.object({
    ...segment,
    position: nonNegativeInteger,
    limit: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1000)),
  }),
  /** Describes a log and one of its segments, and looks up an offset or a time as a broker does. */
  'partition.picture': v.object({
    ...replica,
    ...logFocusInputs,
    logStartOffset: nonNegativeInteger,
    withKeys: v.boolean(),
  }),
  'segment.batch': v.object({ ...segment, position: nonNegativeInteger }),
  /** Explains the bytes of one record. `index` is its zero-based index in the batch. */
  'segment.record': v.object({ ...segment, position: nonNegativeInteger, index: nonNegativeInteger }),
} as const;

export type LogFile = { readonly name: string; readonly bytes: number; readonly modifiedMs: number };

export type ReplicaLogView = {
  readonly brokerId: number;
  readonly directory: string;
  /** Null if everything could be read. */
  readonly problem: string | null;
  readonly files: readonly LogFile[];
  readonly logBytes: number;
  readonly segmentCount: number;
  /** The contents of `leader-epoch-checkpoint`. */
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly checkpoints: {
    readonly logStartOffset: number | null;
    readonly recoveryPoint: number | null;
    readonly highWatermark: number | null;
  };
};

export type ProducerView = {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  readonly coordinatorEpoch: number;
  /** −1 if the producer has no open transaction. */
  readonly currentTxnStartOffset: number;
};

export type SegmentView = {
  readonly baseOffset: number;
  readonly logBytes: number;
  readonly indexBytes: number;
  readonly timeIndexBytes: number;
  readonly transactionIndexBytes: number;
  /** Number of entries in use. The rest of an active segment's index is preallocated space. */
  readonly indexEntries: number;
  readonly timeIndexEntries: number;
  /** The base timestamp of the segment's first batch, or null if it is unknown. */
  readonly firstTimestamp: number | null;
  readonly largestTimestamp: number | null;
  readonly modifiedMs: number;
  readonly isActive: boolean;
  /** Base offset of the next segment, or null for the active segment. */
  readonly nextBaseOffset: number | null;
};

export type BatchView = {
  readonly position: number;
  readonly bytes: number;
  readonly magic: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly recordCount: number;
  readonly leaderEpoch: number;
  readonly compression: string;
  readonly timestampType: string;
  readonly baseTimestamp: number;
  readonly maxTimestamp: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  readonly isControl: boolean;
  /**
   * Whether the batch's CRC is valid, or null if it was not checked. Each request checks only a limited number of
   * bytes.
   */
  readonly crcHolds: boolean | null;
};

export type LogPictureView = {
  readonly directory: string;
  readonly segments: readonly SegmentView[];
  readonly logStartOffset: number;
  /** Null if the log has no segment. */
  readonly detail: SegmentDetail | null;
  readonly lookup: LogLookup | null;
  /** A sentence that explains why the lookup found no record. */
  readonly miss: string | null;
  /** Every record of a small log, if they were requested. */
  readonly keys: readonly KeyCell[] | null;
  /** True if the broker did not confirm that it has written its buffered index entries. */
  readonly mayLackEntries?: boolean;
};

/** One field of a binary format: its byte range, value and meaning. */
export type BinaryFieldView = {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly value: string;
  readonly meaning: string;
};

export type StoredRecordView = {
  readonly index: number;
  readonly offset: number;
  readonly timestamp: number;
  /** The record's byte range in the batch. For a compressed batch, the range refers to the decompressed records. */
  readonly from: number;
  readonly to: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly keyBytes: number | null;
  readonly valueBytes: number | null;
  readonly headerCount: number;
};

export type CompactionPreviewRecord = {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string | null;
  /** Null for a tombstone. */
  readonly valueBytes: number | null;
  readonly deleteHorizonMs: number | null;
  readonly fate: 'stays' | 'superseded' | 'tombstone' | 'no key' | 'aborted';
  /** The offset of the newer record with the same key that supersedes this one. */
  readonly by: number | null;
};

export type SegmentEndpointOutputs = {
  'partition.replicas': {
    readonly replicas: readonly ReplicaLogView[];
    readonly producers: readonly ProducerView[];
    /** Why the DescribeProducers request to the partition's leader failed, or null if it succeeded. */
    readonly producersProblem: string | null;
  };
  'partition.segments': { readonly directory: string; readonly segments: readonly SegmentView[] };
  'partition.compaction': {
    /** The partition's offset in `cleaner-offset-checkpoint`, or null if that file has no entry for it. */
    readonly cleanedTo: number | null;
    /** Base offset of the active segment, which is never compacted. */
    readonly activeBaseOffset: number;
    readonly scannedBytes: number;
    /** False if the scan reached its size limit, so that the counts cover only some of the closed segments' data. */
    readonly scannedAll: boolean;
    readonly keys: number;
    readonly records: number;
    readonly stay: number;
    /** The uncompressed size of the records that compaction would keep, excluding batch headers. */
    readonly stayBytes: number;
    readonly superseded: number;
    /**
     * The number of tombstones among the records that compaction would keep. They are removed after
     * `delete.retention.ms`.
     */
    readonly tombstones: number;
    /**
     * The number of records that compaction would remove because they have no key. Such records can only have been
     * written before compaction was enabled.
     */
    readonly withoutKey: number;
    /**
     * The number of records that compaction would remove because their transaction was aborted. Such records do not
     * supersede older ones.
     */
    readonly aborted: number;
    readonly sample: readonly CompactionPreviewRecord[];
  };
  'segment.batches': {
    readonly batches: readonly BatchView[];
    /** The file position of the next batch. Null at the end of the file, or if the next batch is unreadable. */
    readonly nextPosition: number | null;
    /** Why the bytes after the last listed batch could not be read as a batch, or null. */
    readonly problem: string | null;
  };
  'partition.picture': LogPictureView;
  'segment.batch': {
    readonly batch: BatchView;
    /** Base64 of at most `batchBytesShownMax` bytes of the batch. */
    readonly bytes: string;
    readonly fields: readonly BinaryFieldView[];
    /**
     * Base64 of at most `batchBytesShownMax` bytes of the decompressed records, or null if the batch is not compressed.
     */
    readonly records: string | null;
    readonly uncompressedBytes: number;
    readonly list: readonly StoredRecordView[];
    readonly listedAll: boolean;
    readonly problem: string | null;
  };
  'segment.record': { readonly fields: readonly BinaryFieldView[] };
};

export const batchBytesShownMax = 262_144;
export const maxRecordsShownPerBatch = 1000;
