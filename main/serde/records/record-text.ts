// Converts a record to a JSON line or a CSV line and back, byte for byte. Pure.
//
// A JSON line has the members partition, offset, timestamp, key, value and headers. Keys and values are written as:
// - `null`: a null key or value
// - `"text"`: UTF-8 text
// - `{…}`, `[…]`, `1.10`, `true`: that JSON text itself, with its digits, key order and whitespace
// - `{"base64":"AP8="}`: binary data. An optional "decoded" member shows the decoded value; an import uses the bytes.
//
// "headers" is `{"h":"w"}`, or `[{"key":"h","value":"w"},…]` if a name is repeated. "timestamp" is ISO 8601, or epoch
// milliseconds if it is negative or after the year 9999. "timestampType" appears only if it is not CreateTime.
//
// CSV has the columns partition, offset, timestamp, timestampType, key, value and headers (as JSON). If a schema was
// used, the informational columns decodedKey and decodedValue follow. Keys and values are written as:
// - an empty cell: null
// - `base64:AP8=`: binary data
// - a leading apostrophe: the literal text after it
//
// The apostrophe escapes the empty string, text that a spreadsheet would evaluate (= + - @, tab, newline) or round
// (long numbers), and text that starts with one of these markers. It also precedes long numeric timestamps.
//
// Files from earlier versions have no timestampType column. In them, the apostrophe escapes only formulas, and an empty
// cell is read as null although it may have been an empty string.

import { encodeBase64, decodeBase64, encodeUtf8, decodeIfReadableText } from '../../core/bytes.ts';
import { formatIsoTime, parseIsoTimeMs } from '../../core/iso-time.ts';
import { type Timestamp, parseRecordTimestamp } from '../../core/timestamp.ts';
import { isJson, jsonItems, jsonMembers } from '../json/exact-json.ts';

/**
 * `key` is encoded as in header-name.ts: a byte that is not valid UTF-8 appears in a file as an escape like "\udcff".
 */
export type RecordHeader = { readonly key: string; readonly value: Uint8Array | null };

/** A record as Kafka stores it. Display, search and export all start from this type. */
export type MessageRecord = {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** In their original order. Names may repeat. */
  readonly headers: readonly RecordHeader[];
  readonly timestamp: Timestamp;
  readonly timestampType: string;
};

export type RecordWithPosition = MessageRecord & { readonly partition: number; readonly offset: number };

/** A record read from a file. Partition, offset and timestamp are null if the file omits them. */
export type FileRecord = Omit<MessageRecord, 'timestamp'> & {
  readonly partition: number | null;
  readonly offset: number | null;
  readonly timestamp: Timestamp | null;
};

/** The key and value as text from the chosen decoder, which is exported next to the raw bytes. */
export type DecodedParts = { readonly key?: string | null; readonly value?: string | null };

/** Thrown when text cannot be read as a record. The message names the invalid part. */
export class RecordTextError extends Error {
  override readonly name = 'RecordTextError';
}

const createTime = 'CreateTime';

/** Formats a record as one line of JSON, without a line ending. */
export function formatRecordAsJson(record: RecordWithPosition, decoded: DecodedParts = {}): string {
  const { partition, offset, timestamp, timestampType, headers } = record;
  const time = formatTimestamp(timestamp);
  const parts = [
    `"partition":${partition}`,
    `"offset":${offset}`,
    `"timestamp":${time.endsWith('Z') ? JSON.stringify(time) : time}`,
    ...(timestampType === createTime ? [] : [`"timestampType":${JSON.stringify(timestampType)}`]),
    `"key":${jsonOfBytes(record.key, decoded.key ?? null, false)}`,
    `"value":${jsonOfBytes(record.value, decoded.value ?? null, true)}`,
    `"headers":${jsonOfHeaders(headers)}`,
  ];
  return `{${parts.join(',')}}`;
}

/** Parses a record from one JSON line. Throws RecordTextError if the line is invalid. */
export function parseJsonRecord(text: string): FileRecord {
  const members = jsonMembers(text);
  if (members === null) throw new RecordTextError('not a JSON object');
  const parts = new Map(members.map((member) => [member.name, member.text]));
  const plain = (name: string): string | null => {
    const part = parts.get(name);
    return part === undefined || part === 'null' ? null : part.startsWith('"') ? textIn(part) : part;
  };
  return {
    partition: wholeNumber('partition', plain('partition')),
    offset: wholeNumber('offset', plain('offset')),
    timestamp: parseTimestamp(plain('timestamp')),
    timestampType: plain('timestampType') ?? createTime,
    key: jsonToBytes(parts.get('key') ?? 'null'),
    value: jsonToBytes(parts.get('value') ?? 'null'),
    headers: parseJsonHeaders(parts.get('headers') ?? 'null'),
  };
}

export const csvColumns = ['partition', 'offset', 'timestamp', 'timestampType', 'key', 'value', 'headers'] as const;
const decodedColumns = ['decodedKey', 'decodedValue'] as const;
const legacyColumns = csvColumns.filter((column) => column !== 'timestampType');

/** Returns the CSV header line, including its line ending. */
export function csvHeader(withDecoded = false): string {
  return csvLine(withDecoded ? [...csvColumns, ...decodedColumns] : csvColumns);
}

/**
 * Formats a record as one CSV line, including its line ending. If `decoded` is given, the decoded key and value follow
 * in two more columns.
 */
export function formatRecordAsCsv(record: RecordWithPosition, decoded?: DecodedParts): string {
  return csvLine([
    String(record.partition),
    String(record.offset),
    formatTimestamp(record.timestamp).replace(/^-?\d{16,}$/, "'$&"),
    record.timestampType,
    cellOfBytes(record.key),
    cellOfBytes(record.value),
    jsonOfHeaders(record.headers),
    ...(decoded === undefined ? [] : [guarded(decoded.key ?? ''), guarded(decoded.value ?? '')]),
  ]);
}

/**
 * Whether a CSV header line belongs to a Highwater export. Escape markers in cells are interpreted only in such files.
 */
export function isExportHeader(head: readonly string[]): boolean {
  return legacyColumns.every((column) => head.includes(column));
}

/** Builds a record from the header and the unquoted cells of a line. Throws RecordTextError. */
export function parseCsvRecord(head: readonly string[], cells: readonly string[]): FileRecord {
  const cell = (column: (typeof csvColumns)[number]): string => cells[head.indexOf(column)] ?? '';
  const isLegacy = !head.includes('timestampType');
  const bytes = isLegacy ? legacyCsvCellToBytes : csvCellToBytes;
  return {
    partition: wholeNumber('partition', cell('partition') || null),
    offset: wholeNumber('offset', cell('offset') || null),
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
    const beside = decoded === null ? '' : `,"decoded":${isJson(decoded) ? oneLine(decoded) : JSON.stringify(decoded)}`;
    return `{"base64":"${encodeBase64(bytes)}"${beside}}`;
  }
  return asJson && canEmbedAsJson(text) ? text : JSON.stringify(text);
}

/** Arrays and objects are embedded unquoted, unless they span lines or could be mistaken for the Base64 wrapper. */
function canEmbedAsJson(text: string): boolean {
  return /^(?:\{.*\}|\[.*\])$/.test(text) && !/^\{\s*"base64"/.test(text) && isJson(text);
}

function oneLine(json: string): string {
  // Replacing newlines with spaces is safe, because JSON escapes newlines in strings, so raw newlines occur only
  // between tokens.
  return json.replace(/[\r\n]+/g, ' ');
}

export function jsonToBytes(text: string): Uint8Array | null {
  if (text === 'null') return null;
  if (text.startsWith('"')) return encodeUtf8(textIn(text));
  return unwrapBase64(text) ?? encodeUtf8(text);
}

/** Returns the JSON text of the "decoded" member of a {"base64":"…"} wrapper, or null if there is none. */
export function extractDecodedMember(text: string): string | null {
  if (!/^\{\s*"base64"/.test(text)) return null;
  const members = jsonMembers(text) ?? [];
  return members.length === 2 && members[1]?.name === 'decoded' ? members[1].text : null;
}

/** Decodes the {"base64":"…"} wrapper. Returns null for any other object, even one with a "base64" member. */
function unwrapBase64(text: string): Uint8Array | null {
  if (!/^\{\s*"base64"/.test(text)) return null;
  const [first, ...others] = jsonMembers(text) ?? [];
  if (!first?.text.startsWith('"') || others.some(({ name }) => name !== 'decoded')) return null;
  return bytesIfBase64(textIn(first.text));
}

function bytesIfBase64(text: string): Uint8Array | null {
  try {
    return decodeBase64(text);
  } catch {
    return null;
  }
}

function jsonOfHeaders(headers: readonly RecordHeader[]): string {
  const values = headers.map(({ key, value }) => [JSON.stringify(key), jsonOfBytes(value, null, false)] as const);
  const isUnique = new Set(headers.map(({ key }) => key)).size === headers.length;
  return isUnique
    ? `{${values.map(([key, value]) => `${key}:${value}`).join(',')}}`
    : `[${values.map(([key, value]) => `{"key":${key},"value":${value}}`).join(',')}]`;
}

export function parseJsonHeaders(text: string): readonly RecordHeader[] {
  if (text === 'null') return [];
  const members = jsonMembers(text);
  if (members !== null) return members.map((member) => ({ key: member.name, value: jsonToBytes(member.text) }));
  const items = jsonItems(text);
  if (items === null) throw new RecordTextError('headers are a JSON object, or a list of {"key": …, "value": …}');
  return items.map((item) => {
    const parts = new Map(jsonMembers(item)?.map((member) => [member.name, member.text]));
    const key = parts.get('key');
    if (!key?.startsWith('"')) throw new RecordTextError(`a header has no "key": ${item.slice(0, 100)}`);
    return { key: textIn(key), value: jsonToBytes(parts.get('value') ?? 'null') };
  });
}

function textIn(json: string): string {
  return JSON.parse(json) as string;
}

function cellOfBytes(bytes: Uint8Array | null): string {
  if (bytes === null) return '';
  const text = decodeIfReadableText(bytes);
  if (text === null) return `${base64Sign}${encodeBase64(bytes)}`;
  return text === '' ? "'" : guarded(text);
}

const base64Sign = 'base64:';

/** Escapes text that a spreadsheet would alter, including the full-width formula characters of East Asian locales. */
function guarded(text: string): string {
  const isUnsafe = /^[\s'=+\-@\uff1d\uff0b\uff0d\uff20]/.test(text) || /^\d{16,}(?:\.\d*)?$/.test(text);
  return isUnsafe || text.startsWith(base64Sign) ? `'${text}` : text;
}

export function csvCellToBytes(cell: string): Uint8Array | null {
  if (cell === '') return null;
  if (cell.startsWith("'")) return encodeUtf8(cell.slice(1));
  return (cell.startsWith(base64Sign) ? bytesIfBase64(cell.slice(base64Sign.length)) : null) ?? encodeUtf8(cell);
}

export function legacyCsvCellToBytes(cell: string): Uint8Array | null {
  return cell === '' ? null : encodeUtf8(/^'[=+@\t\r]/.test(cell) ? cell.slice(1) : cell);
}

function csvLine(cells: readonly string[]): string {
  const quoted = cells.map((cell) => (/[",;\t\r\n]|^\s|\s$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell));
  return `${quoted.join(',')}\r\n`;
}

/** Returns an ISO 8601 date for the years 1970 to 9999, and the raw number otherwise. */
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

function wholeNumber(name: string, text: string | null): number | null {
  if (text === null) return null;
  const number = Number(text);
  if (!Number.isSafeInteger(number)) throw new RecordTextError(`"${text}" is not a valid ${name}`);
  return number;
}
