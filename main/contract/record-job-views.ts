// The record of an import, a copy or an export. It holds positions and options, but no record contents and no secret.

import * as v from 'valibot';
import type { FileImportChoices } from '../serde/import/read-file.ts';
import { partitioners } from '../serde/records/key-placement.ts';
import { maskingOptionsSchema } from './endpoints/copy.ts';
import { recordEndpointInputs, type PerRecordProduceResult } from './endpoints/records.ts';
import { sendBackRisks } from './planned-return.ts';
import { previewedSchema } from './previewed.ts';
import type { DecodeFailureCount } from './undecoded.ts';
import type { PreviewRecord } from '../serde/import/import-job.ts';
import { writeAccountSchema } from './write-account.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
/** The partition, the offset and the size of each selected record, in the order in which they are sent. */
const selection = v.array(v.tuple([count, count, count]));
export type RecordSelection = v.InferOutput<typeof selection>;

const common = { topic: v.string(), previewed: previewedSchema };
const partitioner = v.picklist(partitioners);

const planSchema = v.variant('action', [
  v.object({
    ...common,
    action: v.literal('import'),
    /** Null for pasted text. */
    fileName: v.nullable(v.string()),
    /** Identifies the file's contents, so that the import is not continued with another file. The engine sets it. */
    fingerprint: v.string(),
    choices: v.custom<FileImportChoices>((choices) => typeof choices === 'object' && choices !== null),
    partitioner,
    /** Records per second, or 0 for no limit. */
    rate: v.number(),
    /** The number of invalid, aborted and uncommitted rows that the preview found. `total` does not include them. */
    skippedRows: v.optional(count),
  }),
  v.object({
    ...common,
    action: v.literal('send-to'),
    selection,
    target: v.string(),
    /** Null if the target is in the job's own cluster. */
    workspace: v.nullable(v.object({ id: v.string(), name: v.string() })),
    previewedTarget: previewedSchema,
    partitioner,
    samePartition: v.boolean(),
    sameTimestamp: v.boolean(),
    origin: v.boolean(),
    includesUncommitted: v.boolean(),
    registersSchemas: v.boolean(),
    masking: v.nullable(v.omit(maskingOptionsSchema.wrapped, ['secret'])),
  }),
  v.object({
    ...common,
    action: v.literal('send-back'),
    selection,
    targets: v.array(v.string()),
    removesHeaders: v.boolean(),
    acceptedRisks: v.array(v.picklist(sendBackRisks)),
  }),
  v.object({
    ...common,
    action: v.literal('export'),
    format: v.picklist(['json', 'ndjson', 'csv', 'raw']),
    hasDecodedColumns: v.boolean(),
    query: v.pick(recordEndpointInputs['messages.read'], [
      'isolation',
      'text',
      'expression',
      'timeZone',
      'control',
      'decoders',
    ]),
    /** Null if the export reads `ranges`. */
    selection: v.nullable(selection),
    /** The offsets before `next` are in saved files. `until` is exclusive. */
    ranges: v.array(v.object({ partition: count, from: count, next: count, until: count })),
    /** The partitions that are missing, because their offsets could not be read at the start. */
    unanswered: v.array(count),
    savedFiles: count,
  }),
]);
export type RecordJobPlan = v.InferOutput<typeof planSchema>;
export type PlanOf<Action extends RecordJobPlan['action']> = Extract<RecordJobPlan, { action: Action }>;

export const recordJobEntries = {
  plan: planSchema,
  /** The number of records or, in an export of ranges, of offsets. */
  total: count,
  /** In an export, `written` counts the saved records, and `next` those that were read for them. */
  account: writeAccountSchema,
  /** The progress of a running export, whose records are saved only at its end. */
  scanned: count,
  /** Sentences about records that were refused or could not be read. */
  warnings: v.array(v.string()),
  /** The file that an import reads, or those that an export has saved. The files of a browser have no path. */
  paths: v.optional(v.array(v.string())),
  /** The path that the user last chose for an export, even if nothing was saved there. */
  chosenPath: v.optional(v.string()),
  /** The file that a running export is writing. It stays behind if the app is killed. */
  partialPath: v.optional(v.string()),
  /** The number of the target's partitions at the latest start, if the job chooses partitions by key. */
  partitionCount: v.optional(count),
};

/** The code of the problem with which an import stops until the user accepts its schema ids. */
export const schemaConsentCode = 'SCHEMA_IDS_UNCONFIRMED';

export type ExportCounts = {
  readonly messages: number;
  readonly scanned: number;
  readonly uncommitted: number;
  /** The number of records on which the filter threw an error. `failedReason` holds the first of these errors. */
  readonly failed: number;
  readonly failedReason?: string | undefined;
  readonly undecoded: readonly DecodeFailureCount[];
  /** The number of exported records whose key or value was decoded to JSON with a guessed format. */
  readonly guessed: number;
};

/** The results that only the job's dialog shows. They can include record contents, so they are never saved. */
export type RecordJobDetails = {
  /** The results of the previewed and the refused records of an import, by their index in the file. */
  outcomes?: Record<number, PerRecordProduceResult>;
  /** The first refused records after the previewed ones. */
  refusedRecords?: PreviewRecord[];
  exported?: ExportCounts & { readonly warning: string };
  /** Sentences about the masks of a copy that differ from its rules. */
  maskingNotes?: readonly string[];
};
