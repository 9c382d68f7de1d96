// Formats any record as a line of output, by decoding it. `record-lines.ts` avoids this work for plain text. The module
// does no I/O.

import { isUtf8 } from 'node:buffer';
import { decodedKeyAndValueText, hasGuessedDecoding } from '../common/decoded-parts.ts';
import { findRecordFlaw } from '../common/undecoded-text.ts';
import type { InputOf } from '../../contract/contract.ts';
import { previewBytesForWholeRecord, type RecordView } from '../../contract/endpoints/records.ts';
import { formatRecordAsCsv, formatRecordAsJson } from '../../serde/records/record-text.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { emptyDecodedKeyAndValue, type RecordDecoder } from './record-decoder.ts';

export type LineOptions = Pick<InputOf<'messages.lines'>, 'format' | 'csvColumns'>;

export type RecordForLine = Pick<RecordView, 'partition' | 'timestampType' | 'transaction'> & {
  readonly record: StoredRecord;
  readonly isControl: boolean;
};

export type DecodedLine = {
  /** The line without its final line feed. */
  readonly line: string | Uint8Array;
  readonly failure: string | null;
  readonly hasFailedLookup: boolean;
  readonly isGuessed: boolean;
  readonly flaw: string | undefined;
};

const notDecoded = { failure: null, hasFailedLookup: false, isGuessed: false, flaw: undefined };

/** Whether a line in this format can hold decoded text, for which the record's schemas must have been looked up. */
export function hasDecodedText({ format, csvColumns }: LineOptions): boolean {
  return format === 'csv' ? csvColumns?.decoded === true : format !== 'raw';
}

export function formatDecodedLine(source: RecordForLine, options: LineOptions, decoder: RecordDecoder): DecodedLine {
  const { record, partition, timestampType, transaction } = source;
  const { format, csvColumns } = options;
  const isDecoded = hasDecodedText(options) && !source.isControl;
  if (format === 'raw' || format === 'values') return formatValueLine(record, isDecoded, decoder);
  const { offset, exactTimestamp: timestamp, key, value, headers } = record;
  const whole = { partition, offset, timestamp, timestampType, key, value, headers, transaction };
  const decoded = isDecoded ? decoder.view(record, previewBytesForWholeRecord, false) : emptyDecodedKeyAndValue;
  const text = hasDecodedText(options) ? decodedKeyAndValueText({ decoded }) : undefined;
  return {
    line:
      format === 'json'
        ? formatRecordAsJson(whole, text)
        : formatRecordAsCsv(whole, text, csvColumns?.transaction).slice(0, -1),
    failure: decoded.failure,
    hasFailedLookup: decoded.hasFailedLookup,
    isGuessed: hasGuessedDecoding({ decoded }),
    flaw: findRecordFlaw(decoded),
  };
}

function formatValueLine(record: StoredRecord, isDecoded: boolean, decoder: RecordDecoder): DecodedLine {
  const { value } = record;
  const isVerbatim = !isDecoded || value === null || (!decoder.usesSchema(record) && isPrintedAsIs(value));
  const decoded = isVerbatim ? null : decoder.decodeWholeValue(record);
  if (decoded === null) return { line: value ?? '', ...notDecoded };
  const failure = decoder.failureOf('value', decoded);
  const hasFailedLookup = failure !== null && decoder.hasFailedLookup('value', record);
  return {
    line: decoded.exactText?.() ?? decoded.text,
    failure,
    hasFailedLookup,
    isGuessed: false,
    flaw: decoded.flaw,
  };
}

/** Whether the format `values` prints a value that refers to no schema without decoding it. */
export function isPrintedAsIs(value: Buffer): boolean {
  return isUtf8(value) && !value.includes(0);
}
