// Converts a record to a JSON line or a CSV line and back, byte for byte. The module does no I/O.
//
// A JSON line has the members partition, offset, timestamp, key, value and headers. A key or value has one of these
// forms:
// - `null`: a null key or value.
// - `"text"`: UTF-8 text.
// - `{…}`, `[…]`, `1.10`, `true`: the bytes are this JSON, exactly as written. An export uses this form only for values
//   that are objects or arrays.
// - `{"base64":"AP8="}`: binary data. An optional "decoded" member shows the decoded value. An import uses the bytes.
//
// "headers" is `{"h":"w"}`, or `[{"key":"h","value":"w"},…]` if a name is repeated. "timestamp" is ISO 8601, or epoch
// milliseconds if it is negative or after the year 9999. "timestampType" appears only if it is not CreateTime.
// "transaction" appears only as "aborted" or "open". A CSV export that may hold such records has it as its last column.
//
// CSV has the columns partition, offset, timestamp, timestampType, key, value and headers (as JSON). If the records
// were decoded, the informational columns decodedKey and decodedValue follow. A key or value cell holds plain text or
// one of these forms:
// - an empty cell: null.
// - `base64:AP8=`: binary data.
// - `'text`: escaped text. An import removes the apostrophe.
//
// An export escapes text that an import would misread, such as the empty string. To protect them from spreadsheets, it
// also escapes formulas such as `=1+1` and integers of 16 or more digits.
//
// CSV files from earlier Highwater versions have no timestampType column. In those files the apostrophe escapes only
// formulas. Their empty cells are read as null, although the original may have been an empty string.

import { formatHeaderName } from '../../core/text/header-name.ts';
import { describeLoneSurrogate } from '../json/lone-surrogate.ts';
import {
  encodeBase64,
  decodeBase64,
  encodeUtf8,
  encodeUtf8Pooled,
  decodeIfReadableText,
} from '../../core/encoding/bytes.ts';
import { formatIsoTime, parseIsoTimeMs } from '../../core/time/iso-time.ts';
import { type Timestamp, parseRecordTimestamp } from '../../core/time/timestamp.ts';
import { isCompactJsonContainer, isPlainText } from '../json/byte-patterns.ts';
import { isJson, jsonItems, jsonMembers, quoteJsonString } from '../json/exact-json.ts';

/**
 * A record header. If the name (`key`) contains a byte that is not valid UTF-8, an exported file shows that byte as an
 * escape such as "\udcff". See header-name.ts.
 */
export type RecordHeader = { readonly key: string; readonly value: Uint8Array | null };

/** The contents of a Kafka record, without its partition and offset. */
export type RecordWithoutPosition = {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** The headers in their original order. Names may repeat. */
  readonly headers: readonly RecordHeader[];
  readonly timestamp: Timestamp;
  readonly timestampType: string;
};

export type RecordWithPosition = RecordWithoutPosition & {
  readonly partition: number;
  readonly offset: number;
  readonly transaction?: 'none' | 'open' | 'committed' | 'aborted';
};

type RecordPosition = Omit<RecordWithPosition, 'key' | 'value' | 'headers'>;

/** A header whose name and value are byte strings, which have one character per byte. */
export type TextHeader = { readonly key: string; readonly value: string | null };

/** A key or value as a byte string, or binary data together with a byte string of its compact JSON. */
export type TextPart = string | null | { readonly base64: string; readonly decoded: string };

/** Whether a read_committed consumer does not receive the record. */
export function isUncommitted({ transaction }: Pick<RecordWithPosition, 'transaction'>): boolean {
  return transaction === 'aborted' || transaction === 'open';
}

/** A record read from a file. Partition, offset and timestamp are null if the file omits them. */
export type RecordFromFile = Omit<RecordWithoutPosition, 'timestamp'> & {
  readonly partition: number | null;
  readonly offset: number | null;
  readonly timestamp: Timestamp | null;
};

/**
 * A record's key and value as decoded text, such as JSON from Avro. An export can write this text next to the raw
 * bytes.
 */
export type DecodedKeyAndValue = { readonly key?: string | null; readonly value?: string | null };

/** Thrown when text cannot be read as a record. The message names the invalid part. */
export class RecordTextError extends Error {
  override readonly name = 'RecordTextError';
}

const createTime = 'CreateTime';

/** Formats a record as one line of JSON, without a line ending. */
export function formatRecordAsJson(record: RecordWithPosition, decoded: DecodedKeyAndValue = {}): string {
  const key = jsonOfBytes(record.key, decoded.key ?? null, false);
  const value = jsonOfBytes(record.value, decoded.value ?? null, true);
  return jsonLine(record, key, value, jsonOfHeaders(record.headers, jsonOfHeaderBytes));
}

/**
 * Like `formatRecordAsJson`, but the key, the value, the headers and the result are byte strings, which saves decoding
 * and encoding them. Returns null unless all of them are plain text or already decoded.
 */
export function formatTextRecordAsJson(
  position: RecordPosition,
  key: TextPart,
  value: TextPart,
  headers: readonly TextHeader[],
): string | null {
  if (typeof key === 'string' && !isPlainText(key)) return null;
  const valueJson = typeof value === 'string' ? jsonOfTextValue(value) : jsonOfText(value);
  if (valueJson === null) return null;
  if (!headers.every((header) => isPlainText(header.key) && isPlainText(header.value ?? ''))) return null;
  return jsonLine(position, jsonOfText(key), valueJson, jsonOfHeaders(headers, jsonOfText));
}

function jsonOfText(part: TextPart): string {
  if (part === null) return 'null';
  return typeof part === 'string' ? quoteJsonString(part) : `{"base64":"${part.base64}","decoded":${part.decoded}}`;
}

function jsonOfTextValue(bytes: string): string | null {
  if (isCompactJsonContainer(bytes) && !startsLikeBase64Wrapper(bytes)) return bytes;
  if (!isPlainText(bytes)) return null;
  return canEmbedAsJson(bytes) ? bytes : quoteJsonString(bytes);
}

function jsonLine(record: RecordPosition, key: string, value: string, headers: string): string {
  const { partition, offset, timestamp, timestampType } = record;
  const type = timestampType === createTime ? '' : `,"timestampType":${JSON.stringify(timestampType)}`;
  const position = `"partition":${partition},"offset":${offset}${timestampMember(timestamp)}${type}`;
  const transaction = isUncommitted(record) ? `,"transaction":"${record.transaction}"` : '';
  return `{${position},"key":${key},"value":${value},"headers":${headers}${transaction}}`;
}

/** The last timestamp that was formatted as JSON. Records that were written together mostly share it. */
let previous: { readonly timestamp: Timestamp; readonly member: string } | null = null;

function timestampMember(timestamp: Timestamp): string {
  if (timestamp !== previous?.timestamp) {
    const time = formatTimestamp(timestamp);
    previous = { timestamp, member: [',"timestamp":', time.endsWith('Z') ? `"${time}"` : time].join('') };
  }
  return previous.member;
}

/** Parses a record from one JSON line. Throws RecordTextError if the line is invalid. */
export function parseJsonRecord(text: string): RecordFromFile {
  const members = jsonMembers(text);
  if (members === null) throw new RecordTextError('not a JSON object');
  const parts = new Map(members.map((member) => [member.name, member.text]));
  const plain = (name: string): string | null => {
    const part = parts.get(name);
    return part === undefined || part === 'null' ? null : part.startsWith('"') ? parseJsonString(part) : part;
  };
  return {
    partition: parseIntegerField('partition', plain('partition')),
    offset: parseIntegerField('offset', plain('offset')),
    timestamp: parseTimestamp(plain('timestamp')),
    timestampType: plain('timestampType') ?? createTime,
    key: jsonFieldToBytes(parts.get('key') ?? 'null', 'key'),
    value: jsonFieldToBytes(parts.get('value') ?? 'null', 'value'),
    headers: parseJsonHeaders(parts.get('headers') ?? 'null'),
  };
}

export const csvColumns = ['partition', 'offset', 'timestamp', 'timestampType', 'key', 'value', 'headers'] as const;
const decodedColumns = ['decodedKey', 'decodedValue'] as const;
const legacyColumns = csvColumns.filter((column) => column !== 'timestampType');

/** Returns the CSV header line, including its line ending. */
export function csvHeader(withDecoded = false, withTransaction = false): string {
  return csvLine([...csvColumns, ...(withDecoded ? decodedColumns : []), ...(withTransaction ? ['transaction'] : [])]);
}

/**
 * Formats a record as one CSV line, including its line ending. If `decoded` is given, the decoded key and value follow
 * in two more columns.
 */
export function formatRecordAsCsv(
  record: RecordWithPosition,
  decoded?: DecodedKeyAndValue,
  withTransaction = false,
): string {
  const transaction = isUncommitted(record) ? record.transaction : undefined;
  return csvLine([
    String(record.partition),
    String(record.offset),
    formatTimestamp(record.timestamp).replace(/^-?\d{16,}$/, "'$&"),
    record.timestampType,
    cellOfBytes(record.key),
    cellOfBytes(record.value),
    jsonOfHeaders(record.headers, jsonOfHeaderBytes),
    ...(decoded === undefined ? [] : [escapeCell(decoded.key ?? ''), escapeCell(decoded.value ?? '')]),
    ...(withTransaction ? [transaction ?? ''] : []),
  ]);
}

/**
 * Whether a CSV header line has the columns of a Highwater export. Only in such a file do a leading apostrophe and the
 * prefix `base64:` have a special meaning in a key or value.
 */
export function isExportCsvHeader(head: readonly string[]): boolean {
  return legacyColumns.every((column) => head.includes(column));
}

/**
 * Builds a record from one CSV line. `head` holds the column names, and `cells` holds the line's cells with CSV quoting
 * removed. Throws RecordTextError if a cell is invalid.
 */
export function parseCsvRecord(head: readonly string[], cells: readonly string[]): RecordFromFile {
  const cell = (column: (typeof csvColumns)[number]): string => cells[head.indexOf(column)] ?? '';
  const isLegacy = !head.includes('timestampType');
  const bytes = isLegacy ? legacyCsvCellToBytes : csvCellToBytes;
  return {
    partition: parseIntegerField('partition', cell('partition') || null),
    offset: parseIntegerField('offset', cell('offset') || null),
    timestamp: parseTimestamp(cell('timestamp').replace(/^'/, '') || null),
    timestampType: cell('timestampType') || createTime,
    key: bytes(cell('key')),
    value: bytes(cell('value')),
    headers: parseJsonHeaders(cell('headers') || 'null'),
  };
}

function jsonOfBytes(bytes: Uint8Array | null, decoded: string | null, asJson: boolean): string {
  if (bytes === null) return 'null';
  const text = decoded === null ? decodeIfReadableText(bytes) : null;
  if (text === null) {
    const decodedMember = decoded === null ? '' : `,"decoded":${jsonOfDecodedText(decoded)}`;
    return `{"base64":"${encodeBase64(bytes)}"${decodedMember}}`;
  }
  return asJson && canEmbedAsJson(text) ? text : quoteJsonString(text);
}

/**
 * Whether a value can be embedded in a JSON line without quotes. It must be a JSON object or array on a single line,
 * and must not look like the {"base64":"…"} wrapper.
 */
function canEmbedAsJson(text: string): boolean {
  return /^(?:\{.*\}|\[.*\])$/.test(text) && !startsLikeBase64Wrapper(text) && isJson(text);
}

const startsLikeBase64Wrapper = (text: string): boolean => text.startsWith('{') && /^\{\s*"base64"/.test(text);

function jsonOfDecodedText(text: string): string {
  // Replacing line breaks is safe: inside a JSON string they are always escaped, so no string is changed.
  return isJson(text) ? text.replace(/[\r\n]+/g, ' ') : JSON.stringify(text);
}

/** Throws RecordTextError, which names the `field`, for a string that UTF-8 cannot encode. */
export function jsonFieldToBytes(text: string, field: string): Uint8Array | null {
  if (text === 'null') return null;
  if (!text.startsWith('"')) return unwrapBase64(text) ?? encodeUtf8Pooled(text);
  const string = parseJsonString(text);
  if (!string.isWellFormed()) throw new RecordTextError(`${field}: ${describeLoneSurrogate(string)}`);
  return encodeUtf8Pooled(string);
}

/** Returns the JSON text of the "decoded" member of a {"base64":"…"} wrapper, or null if there is none. */
export function extractDecodedFromBase64Wrapper(text: string): string | null {
  if (!startsLikeBase64Wrapper(text)) return null;
  const members = jsonMembers(text) ?? [];
  return members.length === 2 && members[1]?.name === 'decoded' ? members[1].text : null;
}

/**
 * Returns the bytes of a {"base64":"…"} wrapper, or null if the text is not a valid wrapper. The only other member that
 * a wrapper may have is "decoded".
 */
function unwrapBase64(text: string): Uint8Array | null {
  if (!startsLikeBase64Wrapper(text)) return null;
  const [first, ...others] = jsonMembers(text) ?? [];
  if (!first?.text.startsWith('"') || others.some(({ name }) => name !== 'decoded')) return null;
  return bytesIfBase64(parseJsonString(first.text));
}

function bytesIfBase64(text: string): Uint8Array | null {
  try {
    return decodeBase64(text);
  } catch {
    return null;
  }
}

const jsonOfHeaderBytes = (bytes: Uint8Array | null): string => jsonOfBytes(bytes, null, false);

function jsonOfHeaders<Value>(
  headers: readonly { readonly key: string; readonly value: Value }[],
  jsonOfValue: (value: Value) => string,
): string {
  if (headers.length === 0) return '{}';
  const isUnique = headers.length === 1 || new Set(headers.map(({ key }) => key)).size === headers.length;
  return isUnique
    ? `{${headers.map(({ key, value }) => `${quoteJsonString(key)}:${jsonOfValue(value)}`).join(',')}}`
    : `[${headers.map(({ key, value }) => `{"key":${quoteJsonString(key)},"value":${jsonOfValue(value)}}`).join(',')}]`;
}

/** Builds a header from its name and the JSON text of its value. Throws RecordTextError if UTF-8 cannot encode either. */
export function parseJsonHeader(key: string, valueJson: string): RecordHeader {
  // The surrogates that represent invalid bytes are allowed, and do not appear in this form.
  const name = formatHeaderName(key);
  if (!name.isWellFormed()) throw new RecordTextError(`the name of a header: ${describeLoneSurrogate(name)}`);
  return { key, value: jsonFieldToBytes(valueJson, `header ${name}`) };
}

export function parseJsonHeaders(text: string): readonly RecordHeader[] {
  if (text === 'null') return [];
  const members = jsonMembers(text);
  if (members !== null) return members.map((member) => parseJsonHeader(member.name, member.text));
  const items = jsonItems(text);
  if (items === null) throw new RecordTextError('headers are a JSON object, or a list of {"key": …, "value": …}');
  return items.map((item) => {
    const parts = new Map(jsonMembers(item)?.map((member) => [member.name, member.text]));
    const key = parts.get('key');
    if (!key?.startsWith('"')) throw new RecordTextError(`a header has no "key": ${item.slice(0, 100)}`);
    // Confluent Control Center calls the value "stringValue".
    const value = parts.get('value') ?? parts.get('stringValue');
    const other = value === undefined ? [...parts.keys()].find((name) => name !== 'key') : undefined;
    if (other !== undefined) throw new RecordTextError(`the header ${key} has "${other}" instead of "value"`);
    return parseJsonHeader(parseJsonString(key), value ?? 'null');
  });
}

/** The text must be a valid JSON string. */
function parseJsonString(json: string): string {
  return json.includes('\\') ? (JSON.parse(json) as string) : json.slice(1, -1);
}

function cellOfBytes(bytes: Uint8Array | null): string {
  if (bytes === null) return '';
  const text = decodeIfReadableText(bytes);
  if (text === null) return `${base64Prefix}${encodeBase64(bytes)}`;
  return text === '' ? "'" : escapeCell(text);
}

const base64Prefix = 'base64:';

/**
 * Adds a leading apostrophe to text that an import would misread, or that a spreadsheet could treat as a formula.
 * Integers of 16 or more digits get one too, because spreadsheets round them. Spreadsheets in East Asian locales also
 * start a formula at the full-width forms of = + - and @.
 */
function escapeCell(text: string): string {
  const isUnsafe = /^[\s'=+\-@\uff1d\uff0b\uff0d\uff20]/.test(text) || /^\d{16,}(?:\.\d*)?$/.test(text);
  return isUnsafe || text.startsWith(base64Prefix) ? `'${text}` : text;
}

export function csvCellToBytes(cell: string): Uint8Array | null {
  if (cell === '') return null;
  if (cell.startsWith("'")) return encodeUtf8(cell.slice(1));
  return (cell.startsWith(base64Prefix) ? bytesIfBase64(cell.slice(base64Prefix.length)) : null) ?? encodeUtf8(cell);
}

export function legacyCsvCellToBytes(cell: string): Uint8Array | null {
  return cell === '' ? null : encodeUtf8(/^'[=+@\t\r]/.test(cell) ? cell.slice(1) : cell);
}

function csvLine(cells: readonly string[]): string {
  const quoted = cells.map((cell) => (/[",;\t\r\n]|^\s|\s$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell));
  return `${quoted.join(',')}\r\n`;
}

/** Formats a timestamp as ISO 8601 for the years 1970 to 9999, and as epoch milliseconds otherwise. */
function formatTimestamp(timestamp: Timestamp): string {
  if (typeof timestamp === 'string') return timestamp;
  const isDate = timestamp >= 0 && timestamp < 253_402_300_800_000;
  return (isDate ? formatIsoTime(timestamp) : null) ?? String(timestamp);
}

function parseTimestamp(text: string | null): Timestamp | null {
  if (text === null) return null;
  const time = /^-?\d+$/.test(text) ? parseRecordTimestamp(text) : parseIsoTimeMs(text);
  if (time === null) throw new RecordTextError(`"${text}" is not a time`);
  return time;
}

function parseIntegerField(name: string, text: string | null): number | null {
  if (text === null) return null;
  const number = Number(text);
  if (!Number.isSafeInteger(number)) throw new RecordTextError(`"${text}" is not a valid ${name}`);
  return number;
}
