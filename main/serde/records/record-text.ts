// A record as a text in a file, and back, byte for byte: as a JSON object on one line, or as a line of CSV. Pure.
//
// JSON: {"partition":0,"offset":7,"timestamp":"2026-01-01T00:00:00.000Z","key":"a","value":{"id":1.10},"headers":{"h":"w"}}
//   null                    null
//   "text"                  the text as UTF-8
//   {…} […] 1.10 true       in key or value: the JSON text as it stands, digits, order and spaces
//   {"base64":"AP8="}       bytes that are not readable text; may be followed by "decoded", what a schema made of them,
//                           which is there for people and is not read
//   "headers": {"h":"w"}    or [{"key":"h","value":"w"},…] where a name is repeated
//   "timestamp"             ISO 8601, or milliseconds since 1970 where no date says it: −1, and all but four-digit years
//   "timestampType"         only when it is not CreateTime
//
// CSV: partition,offset,timestamp,timestampType,key,value,headers, and decodedKey,decodedValue for people where a schema
// was used. In key and value:
//   an empty cell           null
//   '                       an apostrophe in front: the text that follows it as it stands. It guards an empty text, what
//                           a spreadsheet would run as a formula (= + - @ tab, line end) or round (long numbers), and
//                           texts that begin with one of these signs
//   base64:AP8=             bytes that are not readable text
//   headers                 the JSON of above
// An apostrophe stands also before timestamps that a spreadsheet would round.
//
// Files of earlier versions have no column timestampType. There an apostrophe guards formulas only, and an empty cell may
// have been an empty text: it is read as null.

import { base64Of, bytesOfBase64, bytesOfUtf8, readableText } from '../../core/bytes.ts';
import { isoTime, timeOfIso } from '../../core/iso-time.ts';
import { type Timestamp, timestampOf } from '../../core/timestamp.ts';
import { isJson, jsonItems, jsonMembers } from '../json/exact-json.ts';

/** `key` as header-name.ts has it: bytes that are not UTF-8 stand as "\\udcff" in a file. */
export type RecordHeader = { readonly key: string; readonly value: Uint8Array | null };

/** What Kafka holds of a record. Everything that is shown, searched or written is made from it. */
export type MessageRecord = {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** In their order; names may be repeated. */
  readonly headers: readonly RecordHeader[];
  readonly timestamp: Timestamp;
  readonly timestampType: string;
};

export type PlacedRecord = MessageRecord & { readonly partition: number; readonly offset: number };

/** A record from a file; null is what the file does not tell. */
export type FileRecord = Omit<MessageRecord, 'timestamp'> & {
  readonly partition: number | null;
  readonly offset: number | null;
  readonly timestamp: Timestamp | null;
};

/** What a chosen decoder made of key and value, a JSON text or another: stands beside their bytes. */
export type DecodedParts = { readonly key?: string | null; readonly value?: string | null };

/** The text can't be read as a record; the message says which part and why. */
export class RecordTextError extends Error {
  override readonly name = 'RecordTextError';
}

const createTime = 'CreateTime';

/** One line, without its end. */
export function encodeJson(record: PlacedRecord, decoded: DecodedParts = {}): string {
  const { partition, offset, timestamp, timestampType, headers } = record;
  const moment = momentText(timestamp);
  const parts = [
    `"partition":${partition}`,
    `"offset":${offset}`,
    `"timestamp":${moment.endsWith('Z') ? JSON.stringify(moment) : moment}`,
    ...(timestampType === createTime ? [] : [`"timestampType":${JSON.stringify(timestampType)}`]),
    `"key":${jsonOfBytes(record.key, decoded.key ?? null, false)}`,
    `"value":${jsonOfBytes(record.value, decoded.value ?? null, true)}`,
    `"headers":${jsonOfHeaders(headers)}`,
  ];
  return `{${parts.join(',')}}`;
}

/** Throws RecordTextError. */
export function decodeJson(text: string): FileRecord {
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
    timestamp: momentOf(plain('timestamp')),
    timestampType: plain('timestampType') ?? createTime,
    key: bytesOfJson(parts.get('key') ?? 'null'),
    value: bytesOfJson(parts.get('value') ?? 'null'),
    headers: headersOfJson(parts.get('headers') ?? 'null'),
  };
}

export const csvColumns = ['partition', 'offset', 'timestamp', 'timestampType', 'key', 'value', 'headers'] as const;
const decodedColumns = ['decodedKey', 'decodedValue'] as const;
const releasedColumns = csvColumns.filter((column) => column !== 'timestampType');

/** The first line, with its end. */
export function csvHead(withDecoded = false): string {
  return csvLine(withDecoded ? [...csvColumns, ...decodedColumns] : csvColumns);
}

/** One line, with its end. `decoded` fills two more columns. */
export function encodeCsv(record: PlacedRecord, decoded?: DecodedParts): string {
  return csvLine([
    String(record.partition),
    String(record.offset),
    momentText(record.timestamp).replace(/^-?\d{16,}$/, "'$&"),
    record.timestampType,
    cellOfBytes(record.key),
    cellOfBytes(record.value),
    jsonOfHeaders(record.headers),
    ...(decoded === undefined ? [] : [guarded(decoded.key ?? ''), guarded(decoded.value ?? '')]),
  ]);
}

/** Whether a file with this head is an export: only then do its cells hold signs. */
export function isExportHead(head: readonly string[]): boolean {
  return releasedColumns.every((column) => head.includes(column));
}

/** From the cells of a line, quotes already taken off, and those of the head. Throws RecordTextError. */
export function decodeCells(head: readonly string[], cells: readonly string[]): FileRecord {
  const cell = (column: (typeof csvColumns)[number]): string => cells[head.indexOf(column)] ?? '';
  const isReleased = !head.includes('timestampType');
  const bytes = isReleased ? bytesOfReleasedCell : bytesOfCell;
  return {
    partition: wholeNumber('partition', cell('partition') || null),
    offset: wholeNumber('offset', cell('offset') || null),
    timestamp: momentOf(cell('timestamp').replace(/^'/, '') || null),
    timestampType: cell('timestampType') || createTime,
    key: bytes(cell('key')),
    value: bytes(cell('value')),
    headers: headersOfJson(cell('headers') || 'null'),
  };
}

function jsonOfBytes(bytes: Uint8Array | null, decoded: string | null, asJson: boolean): string {
  if (bytes === null) return 'null';
  const text = decoded === null ? readableText(bytes) : null;
  if (text === null) {
    const beside = decoded === null ? '' : `,"decoded":${isJson(decoded) ? oneLine(decoded) : JSON.stringify(decoded)}`;
    return `{"base64":"${base64Of(bytes)}"${beside}}`;
  }
  return asJson && standsAsJson(text) ? text : JSON.stringify(text);
}

/** Lists and objects need no quotes, unless they take several lines or read as the sign for bytes. */
function standsAsJson(text: string): boolean {
  return /^(?:\{.*\}|\[.*\])$/.test(text) && !/^\{\s*"base64"/.test(text) && isJson(text);
}

function oneLine(json: string): string {
  // Line ends stand between tokens only: inside of texts JSON escapes them.
  return json.replace(/[\r\n]+/g, ' ');
}

export function bytesOfJson(text: string): Uint8Array | null {
  if (text === 'null') return null;
  if (text.startsWith('"')) return bytesOfUtf8(textIn(text));
  return signedBytes(text) ?? bytesOfUtf8(text);
}

/** {"base64":"…"}, else null: other objects with such a member are values. */
function signedBytes(text: string): Uint8Array | null {
  if (!/^\{\s*"base64"/.test(text)) return null;
  const [first, ...others] = jsonMembers(text) ?? [];
  if (!first?.text.startsWith('"') || others.some(({ name }) => name !== 'decoded')) return null;
  return bytesIfBase64(textIn(first.text));
}

function bytesIfBase64(text: string): Uint8Array | null {
  try {
    return bytesOfBase64(text);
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

export function headersOfJson(text: string): readonly RecordHeader[] {
  if (text === 'null') return [];
  const members = jsonMembers(text);
  if (members !== null) return members.map((member) => ({ key: member.name, value: bytesOfJson(member.text) }));
  const items = jsonItems(text);
  if (items === null) throw new RecordTextError('headers are a JSON object, or a list of {"key": …, "value": …}');
  return items.map((item) => {
    const parts = new Map(jsonMembers(item)?.map((member) => [member.name, member.text]));
    const key = parts.get('key');
    if (!key?.startsWith('"')) throw new RecordTextError(`a header has no "key": ${item.slice(0, 100)}`);
    return { key: textIn(key), value: bytesOfJson(parts.get('value') ?? 'null') };
  });
}

function textIn(json: string): string {
  return JSON.parse(json) as string;
}

function cellOfBytes(bytes: Uint8Array | null): string {
  if (bytes === null) return '';
  const text = readableText(bytes);
  if (text === null) return `${base64Sign}${base64Of(bytes)}`;
  return text === '' ? "'" : guarded(text);
}

const base64Sign = 'base64:';

/** Also the wide signs that spreadsheets in East Asia take for formulas. */
function guarded(text: string): string {
  const isUnsafe = /^[\s'=+\-@\uff1d\uff0b\uff0d\uff20]/.test(text) || /^\d{16,}(?:\.\d*)?$/.test(text);
  return isUnsafe || text.startsWith(base64Sign) ? `'${text}` : text;
}

export function bytesOfCell(cell: string): Uint8Array | null {
  if (cell === '') return null;
  if (cell.startsWith("'")) return bytesOfUtf8(cell.slice(1));
  return (cell.startsWith(base64Sign) ? bytesIfBase64(cell.slice(base64Sign.length)) : null) ?? bytesOfUtf8(cell);
}

export function bytesOfReleasedCell(cell: string): Uint8Array | null {
  return cell === '' ? null : bytesOfUtf8(/^'[=+@\t\r]/.test(cell) ? cell.slice(1) : cell);
}

function csvLine(cells: readonly string[]): string {
  const quoted = cells.map((cell) => (/[",;\t\r\n]|^\s|\s$/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell));
  return `${quoted.join(',')}\r\n`;
}

/** A date of four-digit years, else the number. */
function momentText(timestamp: Timestamp): string {
  if (typeof timestamp === 'string') return timestamp;
  const isDate = timestamp >= 0 && timestamp < 253_402_300_800_000;
  return (isDate ? isoTime(timestamp) : null) ?? String(timestamp);
}

function momentOf(text: string | null): Timestamp | null {
  if (text === null) return null;
  const moment = /^-?\d+$/.test(text) ? timestampOf(text) : timeOfIso(text);
  if (moment === null) throw new RecordTextError(`"${text}" is not a time`);
  return moment;
}

function wholeNumber(name: string, text: string | null): number | null {
  if (text === null) return null;
  const number = Number(text);
  if (!Number.isSafeInteger(number)) throw new RecordTextError(`"${text}" is not a valid ${name}`);
  return number;
}
