// Two passes over an import file. The first counts records and finds invalid rows, and the second yields batches to
// produce. Memory use is bounded, because only counts, the first rows and the first errors are kept.

import { encodeHex, decodeIfReadableText } from '../../core/encoding/bytes.ts';
import { findSchemaHeader, type RecordPart, findSchemaIdOrGuid } from '../decoders/schema-reference.ts';
import { RecordPacker } from '../records/packed-records.ts';
import type { Timestamp } from '../../core/time/timestamp.ts';
import { decodeFile, EncodingError } from './decode-file.ts';
import { extractDecodedJson, rowToRecord, type DecodedRecordJson, type ImportRecord } from './import-records.ts';
import { ImportNoteCollector, type ImportNote } from './import-notes.ts';
import type { ImportRow } from './rows.ts';
import {
  chooseFallbackEncoding,
  inspectFile,
  limitLineLength,
  readRows,
  type FileImportChoices,
  type InspectedFile,
  type ImportSource,
} from './read-file.ts';
import { readSourcePlacement } from './exported-rows.ts';
import { type KeyPlacement, measureKeyPlacement, type PlacedKey } from '../records/key-placement.ts';
import { createRecordEncoder, createRecordPreviewer } from './record-encoding.ts';

/** A record in the import dialog's preview table. */
export type PreviewRecord = {
  /** Zero-based index among all rows of the file. */
  readonly index: number;
  readonly line: number;
  /** The key, truncated for display, or null for a null key. */
  readonly key: string | null;
  readonly value: string | null;
  readonly timestamp: Timestamp | null;
  readonly problem: string | null;
};

export type ImportScanStatistics = {
  readonly records: number;
  readonly leftOut: number;
  /** The number of rows in `leftOut` that are marked as aborted or uncommitted. */
  readonly uncommitted: number;
  /** The number of rows in `leftOut` that have an error. A title or the console consumer's summary is not an error. */
  readonly invalid: number;
  /** The partitions that the first keys had in the exported topic. */
  readonly sourceKeys: KeyPlacement;
  readonly tombstones: number;
  /** The number of records whose key or value is encoded with a schema of the topic. */
  readonly encoded: number;
  /**
   * Whether any key, and whether any value, lacks a schema id. Covers the valid records read so far, and ignores null
   * keys and values.
   */
  readonly unframed: Readonly<Record<RecordPart, boolean>>;
  readonly oldestTimestamp: number | null;
  /** The guesses that split, drop or retype data, for the user to read before the first write. */
  readonly notes: readonly ImportNote[];
  readonly readBytes: number;
  readonly isComplete: boolean;
};

/**
 * The results of scanning an import file so far. Successive results share the same `view` and `shown` objects while
 * those are unchanged, so they can be compared by identity.
 */
export type ImportScanResult = ImportScanStatistics & {
  readonly view: InspectedFile;
  /** The rows to preview: the file's first rows, followed by some of the later invalid ones. */
  readonly shown: readonly PreviewRecord[];
};

export const previewRowsMax = 200;
const previewProblemsMax = 500;
const previewCharactersMax = 300;

/** Scans the file and yields the results so far after each chunk. The last result is complete. */
export function scanFile(source: ImportSource, choices: FileImportChoices): AsyncGenerator<ImportScanResult> {
  return scanWithLikelyEncoding(source, choices, scanRows);
}

type FileCheck = Pick<ImportScanResult, 'view' | 'readBytes' | 'isComplete' | 'oldestTimestamp'> & {
  /** Null if the caller has to collect the notes while it writes the rows. */
  readonly notes: ImportScanResult['notes'] | null;
};

/** A larger file of JSON lines is parsed only once, so a row without its key is reported when it is reached. */
const twiceParsedBytesMax = 4 * 1024 * 1024;

/** Makes the same checks as `scanFile`, but has no counts or preview, so it splits rows only if the notes need them. */
export function checkFile(source: ImportSource, choices: FileImportChoices): AsyncGenerator<FileCheck> {
  return scanWithLikelyEncoding(source, choices, checkRows);
}

async function* checkRows(source: ImportSource, view: InspectedFile): AsyncGenerator<FileCheck> {
  const { notes, needsRows, isValuePerLine } = new ImportNoteCollector(view, 'scan');
  const defersNotes = isValuePerLine && source.blob.size > twiceParsedBytesMax;
  if ((needsRows && !defersNotes) || view.mapping.timestamp !== null) return yield* scanRows(source, view);
  for await (const { readBytes, isLast } of limitLineLength(decodeFile(source.blob, view.encoding), view))
    yield { view, notes: needsRows ? null : notes, readBytes, isComplete: isLast, oldestTimestamp: null };
}

async function* scanWithLikelyEncoding<Result>(
  source: ImportSource,
  choices: FileImportChoices,
  scan: (source: ImportSource, view: InspectedFile) => AsyncGenerator<Result>,
): AsyncGenerator<Result> {
  let view = await inspectFile(source, choices);
  for (;;) {
    try {
      yield* scan(source, view);
      return;
    } catch (error) {
      // The file turned out not to be valid UTF-8. Start over with the most likely encoding.
      if (!(error instanceof EncodingError)) throw error;
      view = await inspectFile(source, { ...choices, encoding: chooseFallbackEncoding(error, choices) });
    }
  }
}

async function* scanRows(source: ImportSource, inspected: InspectedFile): AsyncGenerator<ImportScanResult> {
  let view = inspected;
  let shown: readonly PreviewRecord[] = [];
  let [records, leftOut, tombstones, uncommitted, invalid, encoded] = [0, 0, 0, 0, 0, 0];
  const encode = createRecordEncoder(view.encodeWith ?? {}, view);
  const toReadable = createRecordPreviewer(view.encodeWith ?? {}, view);
  const placedKeys: PlacedKey[] = [];
  let sourceKeys = measureKeyPlacement(placedKeys, null);
  let oldestTimestamp: number | null = null;
  const unframed = { key: false, value: false };
  const collector = new ImportNoteCollector(view, 'scan');
  const firstRows: ImportRow[] = [];
  for await (const { rows, readBytes, isLast: isComplete } of readRows(source, view)) {
    const newPreviewRecords: PreviewRecord[] = [];
    for (const row of rows) {
      const isFirst = records + leftOut < previewRowsMax;
      // After the preview rows, keys are encoded only to find out whether any key lacks a schema id. Once such a key is
      // found, `unframed.key` makes `rowToRecord` skip encoding keys. The same applies to values.
      const plain = isFirst || view.encodeWith ? rowToRecord(row, view) : rowToRecord(row, view, unframed);
      collector.add(row, plain);
      const record = encode(plain, row);
      if (isFirst && view.form.kind === 'table') firstRows.push(row);
      if (record.problem !== null) {
        leftOut += 1;
        if (row.isUncommitted === true) uncommitted += 1;
        else if (row.isSkipped !== true) invalid += 1;
        if (isFirst || leftOut <= previewProblemsMax) {
          const text = row.text.slice(0, previewCharactersMax);
          newPreviewRecords.push({ ...toPreviewRecord(record, records + leftOut - 1), value: text });
        }
        continue;
      }
      if (isFirst) newPreviewRecords.push(toPreviewRecord(toReadable(plain, record), records + leftOut));
      if (record !== plain) encoded += 1;
      const placed = isFirst ? readSourcePlacement(row, record, view) : null;
      if (placed !== null) placedKeys.push(placed);
      records += 1;
      if (record.value === null) tombstones += 1;
      unframed.key ||= isUnframed(record, 'key');
      unframed.value ||= isUnframed(record, 'value');
      const { timestamp } = record;
      // A negative timestamp means that the record has none, and must not hide one that retention has passed.
      if (typeof timestamp === 'number' && timestamp >= 0)
        oldestTimestamp = Math.min(oldestTimestamp ?? timestamp, timestamp);
    }
    if (newPreviewRecords.length > 0) {
      shown = [...shown, ...newPreviewRecords];
      sourceKeys = measureKeyPlacement(placedKeys, null);
    }
    const { textColumns } = collector.columnTypes;
    // A column of numbers turned out to contain text, so its cells in the preview become strings too.
    if (isComplete && textColumns.size > view.textColumns.size) {
      const retyped = { ...view, textColumns };
      shown = shown.map((preview) => {
        const row = preview.problem === null ? firstRows[preview.index] : undefined;
        if (row === undefined) return preview;
        const plain = rowToRecord(row, retyped);
        return toPreviewRecord(toReadable(plain, encode(plain, row)), preview.index);
      });
      view = retyped;
    }
    yield {
      view,
      notes: [...collector.notes],
      shown,
      records,
      leftOut,
      uncommitted,
      invalid,
      sourceKeys,
      tombstones,
      encoded,
      unframed: { ...unframed },
      oldestTimestamp,
      readBytes,
      isComplete,
    };
  }
}

function isUnframed(record: ImportRecord, part: RecordPart): boolean {
  const bytes = record[part];
  return bytes !== null && findSchemaIdOrGuid(bytes, findSchemaHeader(part, record.headers)) === null;
}

function isFramed(record: ImportRecord, part: RecordPart): boolean {
  return record[part] !== null && !isUnframed(record, part);
}

function toPreviewRecord({ line, key, value, timestamp, problem }: ImportRecord, index: number): PreviewRecord {
  return { index, line, key: previewText(key), value: previewText(value), timestamp, problem };
}

/** Formats a key or value for the preview, as text or else as hex, truncated to fit a cell. */
export function previewText(bytes: Uint8Array | null): string | null {
  if (bytes === null) return null;
  const text = decodeIfReadableText(bytes);
  return text === null ? encodeHex(bytes.subarray(0, previewCharactersMax / 2)) : text.slice(0, previewCharactersMax);
}

/** A batch of records to produce, with each record's row index and line number in the file. */
export type ImportBatch = {
  /** The records in the format of main/serde/records/packed-records.ts. */
  readonly records: Uint8Array;
  readonly indexes: Float64Array;
  readonly lines: Float64Array;
  /**
   * Readable JSON for the records that have a schema id, keyed by position in the batch. The JSON is available if the
   * file is a Highwater JSON export that stores it next to the raw bytes.
   */
  readonly framed: ReadonlyMap<number, DecodedRecordJson>;
};

export type BatchLimits = { readonly records: number; readonly bytes: number };

type ImportBatchOptions = {
  /** Index of the first row to send. It is greater than 0 when a stopped import resumes. */
  readonly begin: number;
  /** The indexes of the rows before `begin` that must be sent again. */
  readonly repeated?: ReadonlySet<number>;
  readonly limits: BatchLimits;
  /**
   * The partitions that have a leader. Records with neither a key nor a partition are spread round-robin over them, so
   * that a whole batch does not go to a single one.
   */
  readonly availablePartitions: readonly number[];
  /** Awaited before each chunk of rows. It can throw to end the reading. */
  readonly betweenChunks?: () => Promise<void>;
};

/** Yields batches of the valid records in file order, starting at the row `begin`. */
export async function* readBatches(
  source: ImportSource,
  view: InspectedFile,
  { begin, repeated, limits, availablePartitions, betweenChunks }: ImportBatchOptions,
): AsyncGenerator<ImportBatch> {
  const packer = new RecordPacker();
  const indexes = new Float64Array(limits.records);
  const lines = new Float64Array(limits.records);
  const framed = new Map<number, DecodedRecordJson>();
  const takeBatch = (): ImportBatch => {
    const { count } = packer;
    const records = new Uint8Array(packer.take());
    const batch = { records, indexes: indexes.slice(0, count), lines: lines.slice(0, count), framed: new Map(framed) };
    framed.clear();
    return batch;
  };
  let [index, keyless] = [-1, 0];
  const encode = createRecordEncoder(view.encodeWith ?? {}, view);
  for await (const { rows } of readRows(source, view)) {
    await betweenChunks?.();
    for (const row of rows) {
      index += 1;
      if (index < begin && repeated?.has(index) !== true) continue;
      const plain = rowToRecord(row, view);
      const record = encode(plain, row);
      if (record.problem !== null) continue;
      const bytes = (record.key?.length ?? 0) + (record.value?.length ?? 0);
      const isFull = packer.count >= limits.records || packer.sizeInBytes + bytes > limits.bytes;
      if (packer.count > 0 && isFull) yield takeBatch();
      const isFree = record.key === null && record.partition === null;
      indexes[packer.count] = index;
      lines[packer.count] = record.line;
      if (isFramed(plain, 'key') || isFramed(plain, 'value')) framed.set(packer.count, extractDecodedJson(row, view));
      packer.add(
        isFree ? { ...record, partition: availablePartitions[keyless++ % availablePartitions.length] ?? null } : record,
      );
    }
  }
  if (packer.count > 0) yield takeBatch();
}
