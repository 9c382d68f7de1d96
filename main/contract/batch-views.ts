// The input and the result of a short simulation that shows how a producer batches its records.

/** The simulation has no zstd codec. */
export const batchCompressions = ['none', 'lz4', 'snappy', 'gzip'] as const;

export type BatchSetup = {
  readonly hasKeys: boolean;
  readonly lingerMs: number;
  readonly batchSize: number;
  readonly compression: (typeof batchCompressions)[number];
  readonly maxInFlight: number;
  readonly roundTripMs: number;
  /** Whether the connection breaks after the broker has stored the first batch, and before its response arrives. */
  readonly losesResponse: boolean;
  readonly isIdempotent: boolean;
  readonly acks: 'all' | 1 | 0;
  readonly retries: number;
};

export type BatchControl = Exclude<keyof BatchSetup, 'acks' | 'retries'>;

export const defaultBatchSetup: BatchSetup = {
  hasKeys: false,
  lingerMs: 0,
  batchSize: 16_384,
  compression: 'none',
  maxInFlight: 5,
  roundTripMs: 2,
  losesResponse: false,
  isIdempotent: true,
  acks: 'all',
  retries: 2_147_483_647,
};

/** The producer sends one record per millisecond, so a record's number is also its time. */
export const batchLoad = { records: 48, recordBytes: 1000, partitions: 3 } as const;

export type SentBatch = {
  readonly partition: number;
  /** The time at which each record was passed to `send`. */
  readonly recordsMs: readonly number[];
  readonly bytes: number;
  readonly uncompressedBytes: number;
  /** A `held` batch was ready earlier, but max.in.flight was reached. A `disconnected` one had lost its connection. */
  readonly reason: 'full' | 'lingered' | 'held' | 'disconnected';
  readonly attempts: readonly { readonly sentMs: number; readonly endMs: number; readonly isAcknowledged: boolean }[];
};

export type BatchFigures = {
  readonly requests: number;
  readonly batches: number;
  /** The median time from `send` to a record's outcome. */
  readonly medianWaitMs: number;
  /** The size of all batches after compression, without retries. */
  readonly sentBytes: number;
  /** The size of all batches before compression. */
  readonly recordBytes: number;
  readonly retries: number;
  /** The number of extra copies in the brokers' logs. */
  readonly duplicates: number;
  readonly failed: number;
};

type LoggedBatch = {
  /** A partition's records are numbered from 1, in the order in which they were passed to `send`. */
  readonly firstRecord: number;
  readonly records: number;
  /** Null without idempotence. */
  readonly baseSequence: number | null;
  readonly isDuplicate: boolean;
};

export type DroppedConnection = {
  readonly partition: number;
  readonly atMs: number;
  /** The batches in the leader's log at the end of the run. */
  readonly log: readonly LoggedBatch[];
};

export type BatchFact = { readonly setup: BatchSetup; readonly figures: BatchFigures };
export type BatchRun = BatchFact & {
  readonly batches: readonly SentBatch[];
  readonly dropped: DroppedConnection | null;
  readonly endMs: number;
};
