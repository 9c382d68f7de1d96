// Maps file rows to Kafka records. The columns for key, value and other parts are guessed, and the user can override
// them. The module does no I/O.

import { encodeUtf8, encodeUtf8Pooled } from '../../core/encoding/bytes.ts';
import { isJson, jsonItems, quoteJsonString } from '../json/exact-json.ts';
import {
  extractDecodedFromBase64Wrapper,
  csvCellToBytes,
  jsonFieldToBytes,
  legacyCsvCellToBytes,
  parseJsonHeader,
  parseJsonHeaders,
  RecordTextError,
  type RecordHeader,
} from '../records/record-text.ts';
import { type Timestamp, parseRecordTimestamp } from '../../core/time/timestamp.ts';
import {
  isRecordFieldName,
  wholeLineColumn,
  rowAsJsonColumn,
  type ImportFormat,
  type FileLayout,
} from './import-format.ts';
import { parseImportedTimestamp, impliedDateOrder, type DateOrder } from './import-times.ts';
import type { ImportRow } from './rows.ts';

/** The source column for each part of a record, or null for none. */
export type ColumnMapping = {
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: string | null;
  readonly partition: string | null;
  readonly timestamp: string | null;
};

export type ImportRecord = {
  readonly line: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  /** The partition given in the file, or null to choose one automatically. */
  readonly partition: number | null;
  /** The timestamp given in the file, or null to use the current time. */
  readonly timestamp: Timestamp | null;
  /** Why the record is invalid, or null. */
  readonly problem: string | null;
};

const columnsMax = 200;
/** No character after this one can start a number. */
const digitNine = 0x39;

/** Lists the columns that the user can choose for the key, value and other parts of a record. */
export function listSelectableColumns(
  rows: readonly ImportRow[],
  form: ImportFormat,
  layout: FileLayout,
): readonly string[] {
  const columnNames = new Set(layout.table.columns);
  for (const { cells } of rows)
    for (const name of cells.keys()) if (columnNames.size < columnsMax) columnNames.add(name);
  return [...columnNames, ...(form.kind === 'table' && form.head === true ? [rowAsJsonColumn] : []), wholeLineColumn];
}

/**
 * Guesses from the column names which columns hold the key, value, headers and timestamp.
 *
 * A column named `value` is used as the value only if the rows look like Kafka records. In a row such as
 * `{"sensor":7,"value":3}`, the whole row becomes the value.
 */
export function guessColumnMapping(rows: readonly ImportRow[], form: ImportFormat, layout: FileLayout): ColumnMapping {
  const validRows = rows.filter(({ problem }) => problem === null);
  const counts = countColumns(validRows);
  const all = [...counts.keys()];
  const commonColumns = all.every(isRecordFieldName)
    ? all
    : all.filter((name) => (counts.get(name) ?? 0) * 2 > validRows.length);
  const key = findColumn(all, 'key');
  if (form.kind === 'json' && validRows.length > 0 && validRows.every(isKafkaUiRecord)) {
    const value = all.includes('Content') ? 'Content' : 'Value';
    return { key: 'Key', value, headers: 'Headers', partition: null, timestamp: 'Timestamp' };
  }
  const hasPosition = form.kind === 'json' && key !== null && validRows.every(isRecordWithPosition);
  const value = findColumn(commonColumns, 'value', 'payload') ?? (hasPosition ? 'value' : null);
  const isKeyCommon = key !== null && (counts.get(key) ?? 0) * 2 >= validRows.length;
  if (value !== null && (isKeyCommon || commonColumns.every(isRecordFieldName))) {
    // In a JSON file, default to the fields `key` and `headers` for the record's key and headers. These fields may be
    // missing from the sampled rows but appear later in the file.
    const optional = (name: string): string | null => findColumn(all, name) ?? (form.kind === 'json' ? name : null);
    const timestamp = findColumn(all, 'timestamp', 'ts', 'time');
    // Never guess the partition: the source partition is not necessarily the intended destination.
    return { key: optional('key'), value, headers: optional('headers'), partition: null, timestamp };
  }
  return guessWholeRowMapping(rows, form, layout);
}

/** Guesses the mapping for rows that are not Kafka records. The whole row is the value, and `key` or `id` is the key. */
export function guessWholeRowMapping(
  rows: readonly ImportRow[],
  form: ImportFormat,
  layout: FileLayout,
): ColumnMapping {
  const validRows = rows.filter(({ problem }) => problem === null);
  const counts = countColumns(validRows);
  const all = [...counts.keys()];
  const share = (column: string): number => (counts.get(column) ?? 0) / validRows.length;
  const key = findColumn(all, 'key');
  // If the rows spell `id` in several ways, no spelling counts unless most rows have it.
  const ids = all.filter((column) => findColumn([column], 'id') !== null);
  const id = ids.find((column) => (ids.length === 1 ? share(column) >= 0.5 : share(column) > 0.5));
  const unmappedFields = { headers: null, partition: null, timestamp: null };
  if (form.kind === 'table' && form.head !== true && layout.table.columns.length < 3) {
    const [first = null, second = null] = layout.table.columns;
    return second === null
      ? { key: null, value: first, ...unmappedFields }
      : { key: first, value: second, ...unmappedFields };
  }
  return {
    key: key !== null && share(key) >= 0.5 ? key : (id ?? key),
    value: form.kind === 'table' && form.head === true ? rowAsJsonColumn : wholeLineColumn,
    ...unmappedFields,
  };
}

function countColumns(rows: readonly ImportRow[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { cells } of rows) for (const name of cells.keys()) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

/** Returns the column with the first of the given lower-case names, ignoring case, or null. */
export function findColumn(columns: readonly string[], ...names: readonly string[]): string | null {
  return names.flatMap((name) => columns.find((column) => column.trim().toLowerCase() === name) ?? [])[0] ?? null;
}

/**
 * Whether a null value in this row clearly asks for a tombstone: the row has a key field, and nothing but the parts of a
 * record. In `{"key":"theme","value":null,"owner":"ops"}`, the null is as likely to be one field of the value.
 */
export function asksForTombstone({ cells }: ImportRow, { key, value }: ColumnMapping): boolean {
  if ((cells.has('partition') && cells.has('offset')) || isKafkaUiRecord({ cells })) return true;
  const isPart = (column: string): boolean => column === key || column === value || isRecordFieldName(column);
  return key !== null && cells.has(key) && [...cells.keys()].every(isPart);
}

/**
 * Whether the row looks like a record printed by rpk or kcat: it has a partition and an offset, and all its other
 * fields have Kafka names such as `key` or `timestamp`. A missing key or value in such a row means null.
 */
function isRecordWithPosition({ cells }: ImportRow): boolean {
  return cells.has('partition') && cells.has('offset') && [...cells.keys()].every(isRecordFieldName);
}

/** Early versions of Kafka UI call the value `Content`. */
const kafkaUiFields: ReadonlySet<string> = new Set([
  'Value',
  'Content',
  'Key',
  'Headers',
  'Partition',
  'Offset',
  'Timestamp',
]);

/** Whether the row was saved by Kafbat or its predecessor, Kafka UI. They leave out a null key or value. */
export function isKafkaUiRecord({ cells }: Pick<ImportRow, 'cells'>): boolean {
  const hasPosition = cells.has('Partition') && cells.has('Offset') && cells.has('Timestamp');
  return hasPosition && [...cells.keys()].every((name) => kafkaUiFields.has(name));
}

export type RowToRecordOptions = {
  readonly form: ImportFormat;
  readonly layout: FileLayout;
  readonly mapping: ColumnMapping;
  readonly dateOrder: DateOrder | null;
  /** The guessed mapping, or null if the user chose the value's column. A guess must not produce unclear tombstones. */
  readonly guessedMapping: ColumnMapping | null;
  /** The table columns that contain text. In a row as JSON, all their cells are strings, even those like `10115`. */
  readonly textColumns: ReadonlySet<string>;
};

/** Placeholder for a non-null key or value whose content is not needed. */
const placeholder = new Uint8Array();
const noHeaders: readonly RecordHeader[] = [];
const nothingSkipped = { key: false, value: false };

/**
 * Converts a row to a record. An invalid row gives a record with `problem` set.
 *
 * A caller that only counts records can set `skipped.key` or `skipped.value` to avoid the cost of encoding. A non-null
 * key or value is then returned as empty bytes.
 */
export function rowToRecord(row: ImportRow, options: RowToRecordOptions, skipped = nothingSkipped): ImportRecord {
  const { line } = row;
  const { form, mapping, dateOrder, guessedMapping } = options;
  if (row.problem !== null) return invalidRecord(line, row.problem);
  const keyColumn =
    mapping.key !== null && (isPseudoColumn(mapping.key) || row.cells.has(mapping.key)) ? mapping.key : null;
  try {
    const value = columnBytes(row, mapping.value, options, skipped.value);
    if (value === null && guessedMapping !== null && !asksForTombstone(row, guessedMapping))
      return invalidRecord(line, `its "${mapping.value}" is null, which may or may not mean a tombstone`);
    return {
      line,
      key: columnBytes(row, keyColumn, options, skipped.key),
      value,
      headers: headersOf(mapping.headers === null ? null : (row.cells.get(mapping.headers) ?? null)),
      partition: partitionOf(columnText(row, mapping.partition, form)),
      timestamp:
        mapping.timestamp === null
          ? null
          : parseTimestampCell(columnText(row, mapping.timestamp, form), dateOrder, hasKafkaTimestamps(row, form)),
      problem: null,
    };
  } catch (error) {
    if (!(error instanceof RecordTextError)) throw error;
    return invalidRecord(line, error.message);
  }
}

function invalidRecord(line: number, problem: string): ImportRecord {
  return { line, key: null, value: null, headers: [], partition: null, timestamp: null, problem };
}

function columnBytes(
  row: ImportRow,
  column: string | null,
  { form, layout, textColumns }: RowToRecordOptions,
  isSkipped: boolean,
): Uint8Array | null {
  if (column === null) return null;
  const isJsonText = form.kind === 'json';
  if (isSkipped && isPseudoColumn(column)) return placeholder;
  if (column === wholeLineColumn) return encodeUtf8Pooled(isJsonText ? onOneLine(row.text) : row.text);
  if (column === rowAsJsonColumn) return encodeUtf8Pooled(rowAsJson(row, textColumns));
  const cell = row.cells.get(column);
  if (cell === undefined) {
    if (isJsonText && isRecordFieldName(column) && isRecordWithPosition(row)) return null;
    const lacksValue = !row.cells.has('Value') && !row.cells.has('Content');
    if (isJsonText && lacksValue && kafkaUiFields.has(column) && isKafkaUiRecord(row)) return null;
    throw new RecordTextError(`it has no "${column}"`);
  }
  if (cell === null || (isJsonText && cell === 'null')) return null;
  if (isSkipped) return placeholder;
  if (isJsonText) return jsonFieldToBytes(cell[0] === '"' ? cell : onOneLine(cell), column);
  if (!layout.isExport) return encodeUtf8Pooled(cell);
  return layout.table.columns.includes('timestampType') ? csvCellToBytes(cell) : legacyCsvCellToBytes(cell);
}

function columnText({ cells }: ImportRow, column: string | null, form: ImportFormat): string | null {
  const cell = column === null ? null : (cells.get(column) ?? null);
  if (cell === null || form.kind !== 'json') return cell;
  return cell === 'null' ? null : cell.startsWith('"') ? (JSON.parse(cell) as string) : cell;
}

export const isPseudoColumn = (column: string): boolean => column === wholeLineColumn || column === rowAsJsonColumn;

/**
 * Infers from the first unambiguous date whether the day or the month comes first. Returns null if there is no such
 * date.
 */
export function guessDateOrder(rows: readonly ImportRow[], column: string | null): DateOrder | null {
  if (column === null) return null;
  for (const { cells } of rows) {
    const order = impliedDateOrder((cells.get(column) ?? '').replace(/^"(.*)"$/, '$1'));
    if (order !== null) return order;
  }
  return null;
}

/** Removes the whitespace between the tokens of multi-line JSON and changes nothing else. */
function onOneLine(json: string): string {
  return json.includes('\n') || json.includes('\r') ? json.replaceAll(/("(?:[^"\\]|\\.)*")|\s+/g, '$1') : json;
}

/** Whether a table cell is a valid JSON number, unlike `007` or `+47`. */
export function isNumberCell(cell: string): boolean {
  return cell.charCodeAt(0) <= digitNine && /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(cell);
}

/** Formats a table row as a JSON object. The cells of a column of numbers stay numbers, with their digits unchanged. */
function rowAsJson({ cells, text }: ImportRow, textColumns: ReadonlySet<string>): string {
  const isPlain = !needsJsonEscapes(text);
  let json = '';
  let index = 0;
  for (const name of cells.keys()) {
    const cell = cells.get(name) ?? null;
    json += memberPrefix(name, index++);
    if (cell === null) json += 'null';
    else if (isNumberCell(cell) && !textColumns.has(name)) json += cell;
    else json += isPlain ? `"${cell}"` : quoteJsonString(cell);
  }
  return index === 0 ? '{}' : `${json}}`;
}

const needsJsonEscapes = (text: string): boolean => /["\\\0-\x1f\ud800-\udfff]/.test(text);

/** The member names of the last row that was formatted, which the next row of a table repeats. */
const memberPrefixes: { readonly name: string; readonly prefix: string }[] = [];

/** Returns the JSON text between the previous member's value and this one's. */
function memberPrefix(name: string, index: number): string {
  const known = memberPrefixes[index];
  if (known?.name === name) return known.prefix;
  const prefix = [index === 0 ? '{' : ',', JSON.stringify(name), ':'].join('');
  memberPrefixes[index] = { name, prefix };
  return prefix;
}

function partitionOf(text: string | null): number | null {
  if (text === null || text.trim() === '') return null;
  if (!/^\s*\d{1,9}\s*$/.test(text)) throw new RecordTextError(`"${text}" is not a partition`);
  return Number(text);
}

/**
 * Whether the row appears to come from a Kafka tool. Its numeric timestamps are then used unchanged, without guessing
 * their unit.
 */
function hasKafkaTimestamps({ cells }: ImportRow, form: ImportFormat): boolean {
  return form.kind === 'keyed' || (cells.has('partition') && cells.has('offset'));
}

function parseTimestampCell(cell: string | null, order: DateOrder | null, isKafkaTimestamp: boolean): Timestamp | null {
  // Strip the apostrophe that Highwater's CSV export puts before long numbers to keep spreadsheets from rounding them.
  const text = cell?.replace(/^'/, '') ?? '';
  if (text.trim() === '') return null;
  const parsedTime =
    isKafkaTimestamp && /^-?\d+$/.test(text) ? parseRecordTimestamp(text) : parseImportedTimestamp(text, order);
  if (parsedTime === 'unclear')
    throw new RecordTextError(`"${text}" is ambiguous: choose whether the day or the month comes first`);
  if (parsedTime === null) throw new RecordTextError(`"${text}" is not a time`);
  return parsedTime;
}

/** Parses headers from exported JSON, the flat list of `kcat -J`, or the console consumer's `name:value,…`. */
function headersOf(text: string | null): readonly RecordHeader[] {
  if (text === null || text === '' || text === 'NO_HEADERS') return noHeaders;
  const isQuoted = text.startsWith('"');
  if (isQuoted && !isJson(text))
    throw new RecordTextError(`the headers start with a quote but are not valid JSON: ${text.slice(0, 100)}`);
  const json = isQuoted ? (JSON.parse(text) as string) : text;
  const items = jsonItems(json);
  const isNameOrValue = (item: string, index: number): boolean =>
    item.startsWith('"') || (index % 2 === 1 && item === 'null');
  if (items !== null && items.length % 2 === 0 && items.every(isNameOrValue)) {
    return items.flatMap((item, index) =>
      index % 2 === 0 ? [parseJsonHeader(JSON.parse(item) as string, items[index + 1] ?? 'null')] : [],
    );
  }
  if (isJson(json) || !/^[^:,]+:/.test(json)) return parseJsonHeaders(json);
  return json.split(',').map((pair) => {
    const colon = pair.indexOf(':');
    if (colon < 0) throw new RecordTextError(`"${pair}" is not a header: name:value is expected`);
    return { key: pair.slice(0, colon), value: encodeUtf8(pair.slice(colon + 1)) };
  });
}

/**
 * A record's key and value as readable JSON. Highwater's JSON export stores this form next to the raw bytes. An entry
 * is null if the row lacks its readable form or the file is not JSON.
 */
export type DecodedRecordJson = Readonly<Record<'key' | 'value', string | null>>;

export function extractDecodedJson({ cells }: ImportRow, { form, mapping }: RowToRecordOptions): DecodedRecordJson {
  const decodedIn = (column: string | null): string | null =>
    column === null || form.kind !== 'json' || isPseudoColumn(column)
      ? null
      : extractDecodedFromBase64Wrapper(cells.get(column) ?? '');
  return { key: decodedIn(mapping.key), value: decodedIn(mapping.value) };
}
