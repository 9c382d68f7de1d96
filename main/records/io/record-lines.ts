// Formats records as lines for `messages.lines`. Lines are byte strings, which have one character per byte. Plain text is
// formatted straight from the batch, because decoding each record would cost several times as much as fetching it.

import { isUtf8 } from 'node:buffer';
import { decodedKeyAndValueText } from '../common/decoded-parts.ts';
import { findRecordFlaw } from '../common/undecoded-text.ts';
import type { LineFormat, RecordView } from '../../contract/endpoints/records.ts';
import { previewBytesForWholeRecord } from '../../contract/endpoints/records.ts';
import { mergeDecodeFailureCounts, type DecodeFailureCount } from '../../contract/undecoded.ts';
import { isPlainText } from '../../serde/json/byte-patterns.ts';
import { formatRecordAsJson, formatTextRecordAsJson, isUncommitted } from '../../serde/records/record-text.ts';
import { type BatchCursor, RecordCursor, type StoredRecord } from '../../wire/records/record.ts';
import { mayUseSchema, type RecordDecoder } from './record-decoder.ts';

type Position = { readonly partition: number; readonly offset: number; readonly timestamp: number };
type UnformattedRecord = Position & {
  readonly timestampType: string;
  readonly record: StoredRecord;
  readonly transaction: RecordView['transaction'];
};
/** A finished line, or a record that can be formatted only after its schemas have been looked up. */
export type RecordLine = (Position & { readonly line: string; readonly isTombstone: boolean }) | UnformattedRecord;

export type FormattedRecordLines = {
  readonly lines: string;
  readonly tombstones: number;
  readonly failedLookups: number;
  readonly undecoded: readonly DecodeFailureCount[];
  readonly flawed: readonly DecodeFailureCount[];
};

type DecodedLine = {
  readonly line: string;
  readonly failure: string | null;
  readonly hasFailedLookup: boolean;
  readonly flaw?: string | undefined;
};

/** Formats the record at the cursor if it needs no decoder. Otherwise keeps the record for `formatRecordLines`. */
export function takeRecordLine(
  partition: number,
  timestampType: string,
  cursor: BatchCursor,
  format: LineFormat,
  decoder: RecordDecoder,
  transaction: RecordView['transaction'] = 'none',
): RecordLine {
  const { offset } = cursor;
  let record: StoredRecord | undefined;
  if (cursor instanceof RecordCursor && !isUncommitted({ transaction })) {
    const usesSchema = format !== 'raw' && mayUseSchema(cursor) && decoder.usesSchema((record = cursor.toRecord()));
    const line = usesSchema ? null : formatPlainLine(partition, timestampType, cursor, format, record);
    if (line !== null)
      return { partition, offset, timestamp: cursor.timestamp, line, isTombstone: cursor.valueLength < 0 };
  }
  record ??= cursor.toRecord();
  return { partition, offset, timestamp: record.timestamp, timestampType, record, transaction };
}

function formatPlainLine(
  partition: number,
  timestampType: string,
  cursor: RecordCursor,
  format: LineFormat,
  record: StoredRecord | undefined,
): string | null {
  if (format === 'json') {
    const { offset, exactTimestamp: timestamp } = cursor;
    const rest = { partition, offset, timestamp, timestampType, headers: record?.headers ?? cursor.headers() };
    return formatTextRecordAsJson(rest, cursor.keyByteString(), cursor.valueByteString());
  }
  const value = cursor.valueByteString() ?? '';
  return format === 'raw' || isPlainText(value) ? value : null;
}

/**
 * Formats the remaining records and joins all lines. Unless the format is `raw`, `decoder` must already have the registry
 * schemas of those records.
 */
export function formatRecordLines(
  records: readonly RecordLine[],
  format: LineFormat,
  decoder: RecordDecoder,
): FormattedRecordLines {
  let undecoded: readonly DecodeFailureCount[] = [];
  let flawed: readonly DecodeFailureCount[] = [];
  let [tombstones, failedLookups] = [0, 0];
  const lines = records.map((each) => {
    if ('line' in each ? each.isTombstone : each.record.value === null) tombstones += 1;
    if ('line' in each) return each.line;
    const { line, failure, hasFailedLookup, flaw } =
      format === 'json' ? formatJsonLine(each, decoder) : formatValueLine(each.record, format, decoder);
    if (failure !== null) undecoded = mergeDecodeFailureCounts(undecoded, [{ reason: failure, count: 1 }]);
    if (flaw !== undefined) flawed = mergeDecodeFailureCounts(flawed, [{ reason: flaw, count: 1 }]);
    if (hasFailedLookup) failedLookups += 1;
    return line;
  });
  // The empty last item gives the last line its line feed.
  lines.push('');
  return { lines: lines.join('\n'), tombstones, failedLookups, undecoded, flawed };
}

function formatValueLine(record: StoredRecord, format: LineFormat, decoder: RecordDecoder): DecodedLine {
  const isPlain = format === 'raw' || (!decoder.usesSchema(record) && isText(record.value));
  const decoded = isPlain ? null : decoder.decodeWholeValue(record);
  if (decoded === null) return { line: record.value?.toString('latin1') ?? '', failure: null, hasFailedLookup: false };
  const failure = decoder.failureOf('value', decoded);
  const hasFailedLookup = failure !== null && decoder.hasFailedLookup('value', record);
  return { line: toByteString(decoded.exactText?.() ?? decoded.text), failure, hasFailedLookup, flaw: decoded.flaw };
}

function formatJsonLine(
  { partition, timestampType, record, transaction }: UnformattedRecord,
  decoder: RecordDecoder,
): DecodedLine {
  const { offset, exactTimestamp: timestamp, key, value, headers } = record;
  const isPlain = !decoder.usesSchema(record) && isText(value) && isText(key);
  const decoded = isPlain ? null : decoder.view(record, previewBytesForWholeRecord, false);
  const line = formatRecordAsJson(
    { partition, offset, timestamp, timestampType, key, value, headers, transaction },
    decoded === null ? undefined : decodedKeyAndValueText({ decoded }),
  );
  return {
    line: toByteString(line),
    failure: decoded?.failure ?? null,
    hasFailedLookup: decoded?.hasFailedLookup ?? false,
    flaw: decoded === null ? undefined : findRecordFlaw(decoded),
  };
}

function isText(bytes: Buffer | null): boolean {
  return bytes === null || (isUtf8(bytes) && !bytes.includes(0));
}

function toByteString(text: string): string {
  return Buffer.byteLength(text) === text.length ? text : Buffer.from(text).toString('latin1');
}
