// Endpoints that read and produce records.
//
// Reading is stateless: each request carries the positions returned by the previous one, and a live tail is a request
// that waits for new records. The engine therefore has nothing to clean up when a screen closes.

import * as v from 'valibot';
import { batchSizeMax } from '../../serde/generator/generation-run.ts';
import { keyDistributions } from '../../serde/generator/key-skews.ts';
import { schemaFileBytesMax, schemaFileLimitMessage } from '../../serde/schemas/schema-files.ts';
import { type Timestamp, parseRecordTimestamp } from '../../core/time/timestamp.ts';
import type { DecodeFailureCount, LineCounts } from '../undecoded.ts';
import { type Partitioner, partitioners, type TopicKeyPlacement } from '../../serde/records/key-placement.ts';
import { type PlannedReturn, sendBackRisks } from '../planned-return.ts';
import { deliveryIdSchema, deliverySchema } from '../delivery.ts';

export const compressionCodecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
export type CompressionCodec = (typeof compressionCodecs)[number];

const topic = v.pipe(v.string(), v.minLength(1), v.maxLength(249));
const partition = v.pipe(v.number(), v.integer(), v.minValue(0));
const offset = v.pipe(v.number(), v.integer());
const leaderEpoch = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(0x7fff_ffff));
const positions = v.array(v.object({ partition, offset }));
/** A record timestamp: a number, or a decimal string for values beyond 2^53. See main/core/time/timestamp.ts. */
const timestamp = v.union([
  v.pipe(v.number(), v.integer()),
  v.pipe(
    v.string(),
    v.regex(/^-?\d{16,19}$/),
    v.check((digits) => parseRecordTimestamp(digits) !== null),
  ),
]);
const isolation = v.picklist(['read_uncommitted', 'read_committed']);

/**
 * The maximum length of a schema that the user saves in the Messages screen for decoding. It is lower than the limit
 * for a schema file.
 */
export const schemaTextLengthMax = 1024 * 1024;
const decoderChoice = v.object({
  id: v.pipe(v.string(), v.maxLength(300)),
  schema: v.nullable(
    v.object({
      name: v.string(),
      kind: v.picklist(['avro', 'protobuf', 'json']),
      text: v.pipe(v.string(), v.maxLength(schemaTextLengthMax)),
      message: v.nullable(v.string()),
    }),
  ),
});

/**
 * The decoders for keys and values. The decoder `auto` detects the format, and uses the registry for messages that
 * refer to a schema.
 */
export const decoderChoices = v.object({ key: decoderChoice, value: decoderChoice });
export type DecoderChoices = v.InferOutput<typeof decoderChoices>;

const timeZone = v.pipe(v.string(), v.check(isTimeZone, 'expected a time zone such as UTC or Europe/Oslo'));

function isTimeZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat('en-US', { timeZone: name }).format(0);
    return true;
  } catch {
    return false;
  }
}

const schemaFileText = v.pipe(v.string(), v.maxLength(schemaFileBytesMax, schemaFileLimitMessage));
const partPlan = [
  v.object({
    kind: v.literal('schema'),
    schema: v.object({
      /** The registry's schema id. Null for a schema from a file, whose messages carry no id. */
      id: v.nullable(v.number()),
      kind: v.picklist(['AVRO', 'PROTOBUF', 'JSON']),
      text: schemaFileText,
      isMainFirst: v.exactOptional(v.boolean()),
    }),
    message: v.nullable(v.string()),
  }),
  v.object({ kind: v.literal('template'), template: schemaFileText }),
] as const;
/** Describes the messages to generate. See `RecordGenerationPlan` in main/serde/generator/record-generator.ts. */
const recordPlan = v.object({
  value: v.variant('kind', [...partPlan]),
  key: v.variant('kind', [
    ...partPlan,
    v.object({ kind: v.literal('field'), field: v.string() }),
    v.object({ kind: v.picklist(['number', 'none']) }),
  ]),
  keyCount: v.pipe(v.number(), v.integer(), v.minValue(1)),
  skew: v.picklist(keyDistributions),
  seed: v.string(),
});

/**
 * The formats of one line of output: `json` and `csv` are a whole record as in an export, `values` is the decoded value,
 * and `raw` is the value's bytes.
 */
const lineFormats = ['json', 'csv', 'values', 'raw'] as const;
export type LineFormat = (typeof lineFormats)[number];

export const recordsPerReadMax = 1000;
const latestKeysMax = 10_000;
export const produceRecordsMax = 1000;
export const copiedRecordsMax = 1000;
/** Pass this as `previewBytes` to get untruncated records. No Kafka record can be larger. */
export const previewBytesForWholeRecord = 0x7fff_ffff;
/**
 * A read stops collecting records once their estimated size, before decoding and Base64 encoding, reaches this limit.
 * The record that crosses the limit is included.
 */
export const bytesPerReadResponseMax = 8 * 1024 * 1024;

const previewedLettersMax = 100_000;

export type DeliveryResult = RecordEndpointOutputs['messages.import' | 'messages.copy' | 'messages.sendBack'];

export const recordEndpointInputs = {
  /** Fails unless the topic exists and the login has the permission, as far as the cluster reports permissions. */
  'messages.checkAccess': v.object({ topic, operation: v.picklist(['read', 'write']) }),
  /** Compares a sample of the topic's newest keys with the known partitioners. */
  'messages.keyPlacement': v.object({ topic }),
  /** Waits again for a write that is in progress. `stops` ends its retries. */
  'messages.awaitWrite': v.object({ id: deliveryIdSchema, stops: v.boolean() }),
  /** Resolves a starting point to an offset in each partition. */
  'messages.positions': v.object({
    topic,
    partitions: v.nullable(v.array(partition)),
    isolation,
    from: v.variant('kind', [
      v.object({ kind: v.literal('oldest') }),
      v.object({ kind: v.literal('newest') }),
      /**
       * Starts far enough back to include at least the newest `count` offsets of all partitions combined, provided that
       * each partition's timestamps are in order. On a compacted topic, those offsets may hold fewer than `count`
       * records.
       */
      v.object({ kind: v.literal('last'), count: v.pipe(v.number(), v.integer(), v.minValue(1)) }),
      v.object({ kind: v.literal('offset'), offset }),
      v.object({ kind: v.literal('time'), wallMs: v.pipe(v.number(), v.integer()) }),
    ]),
  }),
  'messages.read': v.object({
    topic,
    positions,
    /** Exclusive end offsets. A partition that is not listed is read to its end. */
    until: positions,
    isolation,
    limit: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(recordsPerReadMax)),
    /** Maximum number of records to scan before responding, whether or not they match. */
    scanMax: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000)),
    /** How long to wait for a new record when all partitions are at their end. */
    waitMs: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(10_000)),
    /** Case-insensitive text to find in the key, value or headers. */
    text: v.string(),
    /** A filter expression. See docs/guides/records.md, "Filter expressions". */
    expression: v.string(),
    /**
     * The time zone for dates in the filter expression that do not specify one. Defaults to the zone of the machine
     * that serves the request.
     */
    timeZone: v.optional(timeZone),
    /** The key and value decoders. Both default to `auto`. */
    decoders: v.optional(decoderChoices),
    /** Adds `leaderEpochs` to the response. */
    reportsEpochs: v.optional(v.boolean()),
    control: v.boolean(),
    previewBytes: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(previewBytesForWholeRecord)),
  }),
  /**
   * Like `messages.read`, but returns each record untruncated as one formatted line. This form is more compact, so a
   * response may hold more than `recordsPerReadMax` records.
   */
  'messages.lines': v.object({
    topic,
    positions,
    until: positions,
    isolation,
    /** The maximum number of records in the response, or null to apply only the built-in limit. */
    countMax: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1))),
    waitMs: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(10_000)),
    text: v.optional(v.string()),
    expression: v.string(),
    timeZone: v.optional(timeZone),
    decoders: v.optional(decoderChoices),
    control: v.optional(v.boolean()),
    format: v.picklist(lineFormats),
    /** The optional columns of the format `csv`. */
    csvColumns: v.optional(v.object({ decoded: v.boolean(), transaction: v.boolean() })),
  }),
  /**
   * Runs one step of a scan for the latest value of each key. On the client, `LatestPerKeyScan` builds up the result
   * from these steps.
   */
  'messages.latest': v.object({
    topic,
    positions,
    /** The keys for which the client already has a value, identified by the `keyId` that earlier responses returned. */
    heldKeyIds: v.pipe(v.array(v.pipe(v.string(), v.maxLength(64))), v.maxLength(latestKeysMax)),
    keysMax: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(latestKeysMax)),
    scanMax: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000)),
    /** The same filters as in `messages.read`. They are applied only to each key's latest value. */
    text: v.string(),
    expression: v.string(),
    timeZone: v.optional(timeZone),
    decoders: v.optional(decoderChoices),
    previewBytes: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(previewBytesForWholeRecord)),
  }),
  /** Returns where a leader epoch ends in each partition's current log (OffsetForLeaderEpoch). */
  'messages.epochEnds': v.object({ topic, epochs: v.array(v.object({ partition, leaderEpoch })) }),
  /** Returns one untruncated record. */
  'messages.one': v.object({ topic, partition, offset, decoders: v.optional(decoderChoices) }),
  /** Validates a filter expression without reading any records. */
  'messages.checkExpression': v.object({ expression: v.string() }),
  'messages.produce': v.object({
    topic,
    /** If null, the partition is chosen by key, or at random if there is no key. */
    partition: v.nullable(partition),
    /** Defaults to the one that the topic's keys prove, and otherwise to murmur2, as in Java. */
    partitioner: v.optional(v.picklist(partitioners)),
    /** Key and value are Base64 or null. A null value is a tombstone. */
    key: v.nullable(v.string()),
    value: v.nullable(v.string()),
    headers: v.array(v.object({ key: v.string(), value: v.nullable(v.string()) })),
    compression: v.picklist(compressionCodecs),
    acks: v.picklist([-1, 1, 0]),
    /** Number of copies of the record to send, all in one batch. */
    count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(10_000)),
  }),
  /** Produces many records, batched by partition, and returns one result per record. */
  'messages.produceMany': v.object({
    topic,
    compression: v.picklist(compressionCodecs),
    acks: v.picklist([-1, 1]),
    records: v.pipe(
      v.array(
        v.object({
          partition: v.nullable(partition),
          key: v.nullable(v.string()),
          value: v.nullable(v.string()),
          headers: v.array(v.object({ key: v.string(), value: v.nullable(v.string()) })),
          /** Null means the current time. */
          timestamp: v.nullable(timestamp),
        }),
      ),
      v.minLength(1),
      v.maxLength(produceRecordsMax),
    ),
  }),
  /** Produces thousands of records at once. The response has totals and only a limited number of individual results. */
  'messages.import': v.object({
    topic,
    delivery: v.optional(deliverySchema),
    /**
     * Base64 of the format in main/serde/records/packed-records.ts. A caller in the same process can pass the bytes
     * instead, and must not change them until the response arrives.
     */
    records: v.pipe(v.union([v.string(), v.instance(Uint8Array<ArrayBufferLike>)]), v.minLength(1)),
    /** By default, the codec is chosen so that the cluster accepts the batches. */
    compression: v.optional(v.picklist(compressionCodecs)),
    /** The response must include individual results for this many records, counted from the start of `records`. */
    firstTold: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(produceRecordsMax)),
  }),
  /**
   * Produces `count` generated messages, starting at index `from`. The plan's seed makes the random values repeatable.
   */
  'messages.generate': v.object({
    topic,
    plan: recordPlan,
    /** Defaults to murmur2, as in Java. */
    partitioner: v.optional(v.picklist(partitioners)),
    from: v.pipe(v.number(), v.integer(), v.minValue(0)),
    count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(batchSizeMax)),
    /**
     * The minimum duration of the request. A caller that repeats the request can use it to produce at a steady rate.
     */
    atLeastMs: v.pipe(v.number(), v.minValue(0), v.maxValue(2000)),
  }),
  /** Copies records to another topic or the same one, without sending their bytes to the client. */
  'messages.copy': v.object({
    topic,
    delivery: v.optional(deliverySchema),
    places: v.pipe(v.array(v.object({ partition, offset })), v.minLength(1), v.maxLength(copiedRecordsMax)),
    target: topic,
    /** Keeps the original partition number. If false, records are partitioned by key. */
    samePartition: v.boolean(),
    /** Keeps the original timestamp. If false, the current time is used. */
    sameTimestamp: v.boolean(),
    /** Adds `original-*` headers with each record's source topic, partition, offset and timestamp. */
    origin: v.boolean(),
    /** Also copies the records of aborted and open transactions. */
    includesUncommitted: v.optional(v.boolean()),
  }),
  /** Reports where dead letters would be sent back, and with which risks. */
  'messages.previewSendBack': v.object({ topic, places: v.pipe(positions, v.maxLength(previewedLettersMax)) }),
  /** Copies dead letters to their original topics. A letter is skipped unless all of its risks are accepted. */
  'messages.sendBack': v.object({
    topic,
    delivery: v.optional(deliverySchema),
    places: v.pipe(positions, v.minLength(1), v.maxLength(copiedRecordsMax)),
    /** Omits the headers that a framework added to the failed record. */
    removesHeaders: v.boolean(),
    acceptedRisks: v.array(v.picklist(sendBackRisks)),
    /** The letters whose earlier send has an unknown outcome. They do not count as already sent. */
    unconfirmed: v.optional(positions),
  }),
} as const;

export type PartitionOffset = { readonly partition: number; readonly offset: number };

export type PartitionEpoch = { readonly partition: number; readonly leaderEpoch: number };

export type EpochEnd = {
  readonly partition: number;
  /** The log's latest epoch up to the requested one, and the offset after it. Null if the leader does not report it. */
  readonly end: { readonly leaderEpoch: number; readonly offset: number } | null;
};

export type PartitionBounds = {
  readonly partition: number;
  readonly logStartOffset: number;
  /** High watermark, or last stable offset under read_committed. */
  readonly endOffset: number;
};

/** A range of offsets that was deleted or truncated from the log while a read was in progress. */
export type RemovedOffsetRange = {
  readonly partition: number;
  readonly fromOffset: number;
  /** The first offset after the gap. */
  readonly toOffset: number;
  /**
   * `deleted` means that the log start offset moved past unread records. `truncated` means that the log was truncated
   * below the read position.
   */
  readonly cause: 'deleted' | 'truncated';
};

export type DecodedKeyOrValue = {
  /** The decoded text. If decoding failed, it is usually hex. It is truncated if the bytes exceed the preview size. */
  readonly text: string;
  /**
   * A variant of `text` in which each union value is labeled with its type. It is set only for schemas whose union
   * values would be ambiguous without labels.
   */
  readonly labeledText: string | null;
  /** `text` with only the names of Avro union branches that are needed to encode the same bytes again. */
  readonly exactText?: string;
  /**
   * The decoded text with omitted Protobuf fields filled in with their defaults. Null if that would add more than 2,000
   * fields. Undefined if there is nothing to add or the defaults were not computed.
   */
  readonly textWithDefaults?: string | null | undefined;
  /** The format of `text`, such as `json`, `text`, `int64` or `hex`. */
  readonly kind: string;
  /**
   * The format of the original bytes, such as `Avro` or `CBOR`. It differs from `kind` only if the bytes were converted
   * to JSON.
   */
  readonly format: string;
  /**
   * True if `text` shows the raw bytes without interpretation, as plain text, hex or Base64. If decoding fails and hex
   * is shown instead, this flag may be false.
   */
  readonly isVerbatim: boolean;
  /** Why decoding failed. */
  readonly problem: string | null;
  /** If the format had to be guessed, a description of the guess. */
  readonly guess: string | null;
  /** Extra information, such as the schema's subject and version. */
  readonly note: string | null;
  /** A sentence about a defect that did not prevent decoding, but that other readers do not tolerate. */
  readonly flaw?: string;
  /** Set if a schema from the registry was used. */
  readonly subject?: string | undefined;
};

export type RecordView = RawRecordView & {
  readonly decoded: {
    /** The decoded key and value. Each is null if the record lacks it or is a control record. */
    readonly key: DecodedKeyOrValue | null;
    readonly value: DecodedKeyOrValue | null;
    /**
     * Why the key or value could not be decoded, or null. A binary key in an unknown format is common and does not
     * count as a failure.
     */
    readonly failure: string | null;
    /**
     * True if decoding failed because a request to the schema registry failed. Reading the record again may then
     * succeed. False if the registry responded that it has no such schema.
     */
    readonly hasFailedLookup: boolean;
  };
};

export type RawRecordView = {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: Timestamp;
  readonly timestampType: string;
  /** Key and value are Base64 of at most `previewBytes` bytes, or null if they are null in the record. */
  readonly key: string | null;
  readonly value: string | null;
  readonly keyBytes: number;
  readonly valueBytes: number;
  /** The size of the headers' names and values. Absent if the record has no headers. */
  readonly headerBytes?: number;
  /** False if the key, value or a header was truncated to the preview size. */
  readonly isWhole: boolean;
  /** Header names are encoded as described in main/core/text/header-name.ts. */
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
  readonly batch: {
    readonly baseOffset: number;
    readonly recordCount: number;
    readonly bytes: number;
    readonly compression: string;
    readonly leaderEpoch: number;
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly isTransactional: boolean;
  };
  readonly sequence: number;
  /** The control record's type, or null for a data record. */
  readonly control: string | null;
  /**
   * The outcome of the record's transaction: `none` if it is not transactional, `open` if the outcome is not known yet.
   */
  readonly transaction: 'none' | 'open' | 'committed' | 'aborted';
  /**
   * Key and value decoded to JSON, for a record of `__consumer_offsets` or `__transaction_state`. Null for other
   * topics, for control records and for records that cannot be decoded.
   */
  readonly internal: { readonly key: string | null; readonly value: string | null } | null;
};

/** Errors caused by an individual record. The other records in its batch may succeed if they are resent without it. */
export const perRecordErrorCodes: ReadonlySet<string> = new Set([
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'MESSAGE_TOO_LARGE',
]);
/** Errors after which the record may still have been written. */
export const unknownOutcomeCodes: ReadonlySet<string> = new Set([
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
]);

export type PerRecordProduceFailure = {
  readonly partition: number | null;
  readonly code: string;
  readonly message: string;
  /** True if the record was not written for a reason other than its contents, so that it can be sent again. */
  readonly isLeft?: boolean;
};
/** `isResent` is set if a retry may have stored the record twice, because the broker may have forgotten its producer. */
export type PerRecordProduceResult = (PartitionOffset & { readonly isResent?: true }) | PerRecordProduceFailure;

export type ProduceResultWithIndex = {
  /** The record's index in the request. */
  readonly index: number;
  readonly result: PerRecordProduceResult;
};

export type RecordEndpointOutputs = {
  /** Engines up to 0.9.0 do not report `partitionCount`. */
  'messages.checkAccess': { readonly topic: string; readonly topicId: string; readonly partitionCount?: number };
  'messages.keyPlacement': TopicKeyPlacement;
  'messages.awaitWrite': DeliveryResult;
  'messages.positions': {
    readonly positions: readonly PartitionOffset[];
    readonly bounds: readonly PartitionBounds[];
    /**
     * The partitions whose offsets could not be read, for example because their leader did not respond. They appear in
     * neither `positions` nor `bounds`.
     */
    readonly unanswered: readonly number[];
  };
  'messages.read': {
    /** The records, interleaved by timestamp. Each partition's records stay in offset order. */
    readonly messages: readonly RecordView[];
    readonly positions: readonly PartitionOffset[];
    readonly bounds: readonly PartitionBounds[];
    readonly scanned: number;
    readonly scannedBytes: number;
    /** The number of records for which the filter expression threw an error. */
    readonly failed: number;
    /** The first error that the filter expression threw. */
    readonly failedReason?: string | undefined;
    /** For each path in the filter expression, whether a record that was read has it. */
    readonly filterPaths?: Readonly<Record<string, boolean>> | undefined;
    /**
     * The number of records whose key or value could not be decoded, by reason. Filters usually see such a key or value
     * as hex.
     */
    readonly undecoded: readonly DecodeFailureCount[];
    /** True if every partition was read to its end or to its `until` offset. */
    readonly atEnd: boolean;
    /** The partitions that could not be read, each with the reason. A corrupt batch is not worth waiting for. */
    readonly problems: readonly { readonly partition: number; readonly message: string; readonly isCorrupt?: true }[];
    readonly gaps: readonly RemovedOffsetRange[];
    /** The longest time for which a broker withheld records because of a quota, or 0 if none did. */
    readonly throttledMs: number;
    /** The highest leader epoch of each partition, in the metadata or in a batch that was read. */
    readonly leaderEpochs?: readonly PartitionEpoch[];
  };
  /** A partition is omitted if its leader could not be reached. */
  'messages.epochEnds': readonly EpochEnd[];
  'messages.lines': Omit<RecordEndpointOutputs['messages.read'], 'messages'> & {
    /**
     * The formatted records, each followed by a line feed. Records of one partition are in offset order, and partitions
     * are interleaved by timestamp. Only a caller in the same process can receive these bytes.
     */
    readonly lines: Uint8Array;
  } & LineCounts;
  'messages.latest': Pick<
    RecordEndpointOutputs['messages.read'],
    'positions' | 'bounds' | 'problems' | 'scanned' | 'failed' | 'failedReason' | 'undecoded' | 'gaps' | 'throttledMs'
  > & {
    /**
     * The ids of previously returned keys that now have a newer record or a tombstone. The client must delete
     * these keys before it applies `values`.
     */
    readonly superseded: readonly string[];
    readonly values: readonly { readonly keyId: string; readonly message: RecordView }[];
    /** True if more keys match the filter than the request's `keysMax` allows, so that some were left out. */
    readonly isLimited: boolean;
    /** The number of scanned records without a key. */
    readonly keyless: number;
  };
  'messages.one': RecordView;
  'messages.checkExpression': { readonly problem: string | null };
  'messages.produce': {
    readonly partition: number;
    readonly baseOffset: number | null;
    readonly tookMs: number;
    /** Set if the request named no partitioner, and the topic's keys proved one. */
    readonly detected?: Partitioner;
  };
  /** Results are in the order of the input records. */
  'messages.produceMany': { readonly results: readonly PerRecordProduceResult[] };
  'messages.import': {
    readonly written: number;
    /** The number of records that failed for a reason of their own, such as their size. */
    readonly refused: number;
    /** The indexes of the records that were not written and can be sent again, and of those that may be written. */
    readonly left: readonly number[];
    readonly unknown: readonly number[];
    /** The indexes of the written records that a retry may have stored twice. Absent if there are none. */
    readonly resent?: readonly number[];
    /** The number of records whose outcome is unknown, for example after a timeout. */
    readonly unconfirmed: number;
    /**
     * Results for individual records: the first 500 that failed, plus the first `firstTold` records whether they failed
     * or not. `firstTold` is a field of the request.
     */
    readonly told: readonly ProduceResultWithIndex[];
    /** The error of the first record that is left or unknown. */
    readonly refusal: { readonly code: string; readonly message: string } | null;
  };
  'messages.generate': {
    readonly written: number;
    readonly failed: number;
    /** Total size of the keys and values written. */
    readonly bytes: number;
    /** The error message of the first failure. */
    readonly problem: string | null;
  };
  /** The results are in the order in which the request lists the records. */
  'messages.copy': { readonly results: readonly PerRecordProduceResult[] };
  'messages.previewSendBack': {
    /** The records in the order in which they must be sent. */
    readonly returns: readonly PlannedReturn[];
    readonly skipped: readonly (PartitionOffset & { readonly reason: string })[];
  };
  /** The results are in the order of the request. Only one letter of each record is sent. */
  'messages.sendBack': { readonly results: readonly PerRecordProduceResult[] };
};
