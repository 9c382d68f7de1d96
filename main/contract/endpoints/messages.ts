// Endpoints of the Messages screen. Reading is a chain of questions, each with the positions that the last one
// answered: a live tail is a question that waits. So nothing in the engine belongs to a screen that has gone.

import * as v from 'valibot';
import { portionMax } from '../../serde/generator/generation-run.ts';
import { keySkews } from '../../serde/generator/key-skews.ts';
import { type Timestamp, timestampOf } from '../../core/timestamp.ts';

const topic = v.pipe(v.string(), v.minLength(1), v.maxLength(249));
const partition = v.pipe(v.number(), v.integer(), v.minValue(0));
const offset = v.pipe(v.number(), v.integer());
const positions = v.array(v.object({ partition, offset }));
/** See main/core/timestamp.ts. */
const timestamp = v.union([
  v.pipe(v.number(), v.integer()),
  v.pipe(
    v.string(),
    v.regex(/^-?\d{16,19}$/),
    v.check((digits) => timestampOf(digits) !== null),
  ),
]);
const isolation = v.picklist(['read_uncommitted', 'read_committed']);

export const schemaTextMax = 262_144;
const decoderChoice = v.object({
  id: v.pipe(v.string(), v.maxLength(300)),
  schema: v.nullable(
    v.object({
      name: v.string(),
      kind: v.picklist(['avro', 'protobuf', 'json']),
      text: v.pipe(v.string(), v.maxLength(schemaTextMax)),
      message: v.nullable(v.string()),
    }),
  ),
});

export const registeredSchemasMax = 200;
const registeredSchema = v.object({
  id: v.number(),
  kind: v.picklist(['AVRO', 'PROTOBUF', 'JSON']),
  text: v.string(),
  subject: v.string(),
  version: v.number(),
  guid: v.optional(v.nullable(v.string())),
});

/** For one request. */
const templateMax = 100_000;
const partPlan = [
  v.object({
    kind: v.literal('schema'),
    schema: v.object({
      /** Null: one of a file, whose messages name none. */
      id: v.nullable(v.number()),
      kind: v.picklist(['AVRO', 'PROTOBUF', 'JSON']),
      text: v.pipe(v.string(), v.maxLength(1_000_000)),
      isMainFirst: v.exactOptional(v.boolean()),
    }),
    message: v.nullable(v.string()),
  }),
  v.object({ kind: v.literal('template'), template: v.pipe(v.string(), v.maxLength(templateMax)) }),
] as const;
/** See main/serde/generator/message-generator.ts. */
const messagePlan = v.object({
  value: v.variant('kind', [...partPlan]),
  key: v.variant('kind', [
    ...partPlan,
    v.object({ kind: v.literal('field'), field: v.string() }),
    v.object({ kind: v.picklist(['number', 'none']) }),
  ]),
  keyCount: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1_000_000_000)),
  skew: v.picklist(keySkews),
  seed: v.pipe(v.string(), v.maxLength(100)),
});

export const messagesLimitMax = 1000;
export const produceRecordsMax = 1000;
export const copiedRecordsMax = 1000;
/** As a preview: whole records. Nothing that Kafka takes is longer. */
export const wholeRecordBytes = 0x7fff_ffff;
/** An answer ends with the record that reaches this. */
export const readResponseBytesMax = 8 * 1024 * 1024;

/** Input schemas. */
export const messageInputs = {
  /** Where to begin, by partition. */
  'messages.positions': v.object({
    topic,
    partitions: v.nullable(v.array(partition)),
    isolation,
    from: v.variant('kind', [
      v.object({ kind: v.literal('oldest') }),
      v.object({ kind: v.literal('newest') }),
      /**
       * The newest `count` offsets of all partitions together, and up to as many older ones. Fewer records are there where
       * compaction took some.
       */
      v.object({ kind: v.literal('last'), count: v.pipe(v.number(), v.integer(), v.minValue(1)) }),
      v.object({ kind: v.literal('offset'), offset }),
      v.object({ kind: v.literal('time'), wallMs: v.pipe(v.number(), v.integer()) }),
    ]),
  }),
  'messages.read': v.object({
    topic,
    positions,
    /** Exclusive ends; a partition without one is read to its end. */
    until: positions,
    isolation,
    limit: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(messagesLimitMax)),
    /** How many records to look at before answering, matching or not. */
    scanMax: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000)),
    /** How long to wait for the first record that is not there yet. */
    waitMs: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(10_000)),
    /** Anywhere in key, value or headers, without regard to case. */
    text: v.string(),
    /** See docs/REFERENCE.md, "Filter expressions". */
    expression: v.string(),
    /** What key and value are read by: what the list shows is what is searched. Without it: as they look. */
    decoders: v.optional(
      v.object({
        key: decoderChoice,
        value: decoderChoice,
        /** Schemas of a registry that messages named so far, by their ids. */
        registered: v.pipe(v.array(registeredSchema), v.maxLength(registeredSchemasMax)),
      }),
    ),
    control: v.boolean(),
    previewBytes: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(wholeRecordBytes)),
  }),
  /** One record in full. */
  'messages.one': v.object({ topic, partition, offset }),
  /** Says what is wrong with an expression, before it is used. */
  'messages.checkExpression': v.object({ expression: v.string() }),
  'messages.produce': v.object({
    topic,
    /** null: by the key, as Kafka's own partitioner does, or any without a key. */
    partition: v.nullable(partition),
    /** Base64; null is a null key, and a null value is a tombstone. */
    key: v.nullable(v.string()),
    value: v.nullable(v.string()),
    headers: v.array(v.object({ key: v.string(), value: v.nullable(v.string()) })),
    compression: v.picklist(['none', 'gzip', 'snappy', 'lz4', 'zstd']),
    acks: v.picklist([-1, 1, 0]),
    /** How many times, each a record of its own in one batch. */
    count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(10_000)),
  }),
  /** Many different records, in one batch for each partition; each gets an answer of its own. */
  'messages.produceMany': v.object({
    topic,
    compression: v.picklist(['none', 'gzip', 'snappy', 'lz4', 'zstd']),
    acks: v.picklist([-1, 1]),
    records: v.pipe(
      v.array(
        v.object({
          partition: v.nullable(partition),
          key: v.nullable(v.string()),
          value: v.nullable(v.string()),
          headers: v.array(v.object({ key: v.string(), value: v.nullable(v.string()) })),
          /** null: now. */
          timestamp: v.nullable(timestamp),
        }),
      ),
      v.minLength(1),
      v.maxLength(produceRecordsMax),
    ),
  }),
  /** Thousands of records at once, and an answer that does not grow with them. */
  'messages.import': v.object({
    topic,
    /** Base64 of main/serde/records/packed-records.ts. */
    records: v.pipe(v.string(), v.minLength(1)),
    /** Of so many at the beginning the answer says what became of each. */
    firstTold: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(produceRecordsMax)),
  }),
  /** Made-up messages: numbers `from` to `from + count` of a plan, which makes the same ones each time. */
  'messages.generate': v.object({
    topic,
    plan: messagePlan,
    from: v.pipe(v.number(), v.integer(), v.minValue(0)),
    count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(portionMax)),
    /** The answer takes this long, so that whoever asks again and again keeps a rate. */
    atLeastMs: v.pipe(v.number(), v.minValue(0), v.maxValue(2000)),
  }),
  /** Records once more, into another topic or the same one. Their bytes stay in the engine. */
  'messages.copy': v.object({
    topic,
    places: v.pipe(v.array(v.object({ partition, offset })), v.minLength(1), v.maxLength(copiedRecordsMax)),
    target: topic,
    /** Else by the key. */
    samePartition: v.boolean(),
    /** Else now. */
    sameTimestamp: v.boolean(),
    /** Adds where each came from as headers. */
    origin: v.boolean(),
  }),
} as const;

export type Position = { readonly partition: number; readonly offset: number };

export type PartitionBounds = {
  readonly partition: number;
  readonly logStartOffset: number;
  /** High watermark, or last stable offset under read_committed. */
  readonly endOffset: number;
};

export type MessageView = {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: Timestamp;
  readonly timestampType: string;
  /** Base64 of at most `previewBytes`; null is null. */
  readonly key: string | null;
  readonly value: string | null;
  readonly keyBytes: number;
  readonly valueBytes: number;
  /** False when key, value or a header is cut to a preview. */
  readonly isWhole: boolean;
  /** Names as main/core/header-name.ts has them. */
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
  /** What a control record says; null for data. */
  readonly control: string | null;
  /** How the transaction that it was written in ended; `none` when in none, `open` while nobody knows. */
  readonly transaction: 'none' | 'open' | 'committed' | 'aborted';
  /** Records of Kafka's own topics as JSON, by Kafka's schemas; null for everybody else's. */
  readonly internal: { readonly key: string | null; readonly value: string | null } | null;
};

/** Refusals for what a single record is: others of its batch may be taken. */
export const perRecordErrorCodes: ReadonlySet<string> = new Set([
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'MESSAGE_TOO_LARGE',
]);
/** After these a record may have been written all the same. */
export const unknownOutcomeCodes: ReadonlySet<string> = new Set([
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
]);

export type UnwrittenRecord = { readonly partition: number | null; readonly code: string; readonly message: string };
/** What became of one of many records. */
export type ProducedRecord = { readonly partition: number; readonly offset: number } | UnwrittenRecord;

export type IndexedResult = {
  /** Among those of the request. */
  readonly index: number;
  readonly result: ProducedRecord;
};

/** What each request answers. */
export type MessageOutputs = {
  'messages.positions': {
    readonly positions: readonly Position[];
    readonly bounds: readonly PartitionBounds[];
    /** Partitions whose leader does not answer: they stand in neither of both. */
    readonly unanswered: readonly number[];
  };
  'messages.read': {
    /** In the order of their timestamps. */
    readonly messages: readonly MessageView[];
    readonly positions: readonly Position[];
    readonly bounds: readonly PartitionBounds[];
    readonly scanned: number;
    readonly scannedBytes: number;
    /** Records whose expression failed, e.g. a value that is no JSON. */
    readonly failed: number;
    /** Every partition was read to its end. */
    readonly atEnd: boolean;
    /** Partitions that could not be read now, with Kafka's reason. */
    readonly problems: readonly { readonly partition: number; readonly message: string }[];
  };
  'messages.one': MessageView;
  'messages.checkExpression': { readonly problem: string | null };
  'messages.produce': { readonly partition: number; readonly baseOffset: number | null; readonly tookMs: number };
  /** In the order of the records. */
  'messages.produceMany': { readonly results: readonly ProducedRecord[] };
  'messages.import': {
    readonly written: number;
    readonly refused: number;
    /** They may have been written, and nobody knows. */
    readonly unconfirmed: number;
    /** The first ones as asked for, and the first that were refused. */
    readonly told: readonly IndexedResult[];
    /** Why none was taken, where all were refused for the same reason. */
    readonly refusal: { readonly code: string; readonly message: string } | null;
  };
  'messages.generate': {
    readonly written: number;
    readonly failed: number;
    /** Of keys and values. */
    readonly bytes: number;
    /** Why the first one failed. */
    readonly problem: string | null;
  };
  /** In the order of the places. */
  'messages.copy': { readonly results: readonly ProducedRecord[] };
};
