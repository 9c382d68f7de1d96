// Encodes the text of an imported key or value with a topic's schema. `produce` and seeds both use it, so that a file
// yields the same records either way. The module does no I/O.

import { decodeUtf8 } from '../../core/encoding/bytes.ts';
import { formatIsoTime } from '../../core/time/iso-time.ts';
import {
  isObject,
  JsonNumber,
  JsonParseError,
  parseJson,
  printJson,
  type Json,
  type JsonObject,
} from '../json/json-tree.ts';
import { parseAvroDocument } from '../schemas/avro/avro-document.ts';
import { AvroStreamWriter } from '../schemas/avro/avro-stream-writer.ts';
import { resolveType, type AvroType } from '../schemas/avro/avro-types.ts';
import { AmbiguousDecimal } from '../schemas/avro/avro-writer.ts';
import { logicalTypeOf } from '../schemas/avro/logical-types.ts';
import type { InputFormDescription } from '../schemas/forms/form-type.ts';
import { buildFormForSchema } from '../schemas/forms/value-form.ts';
import { addConfluentFraming } from '../schemas/framing.ts';
import { createMessageWriter, type ValueWriter, type WriterSchema } from '../schemas/message-writer.ts';
import { LoneSurrogate, SchemaValueError } from '../schemas/value-problem.ts';

/** `message` is the Protobuf message type, or null for the first one. */
export type ImportSchema = WriterSchema & { readonly message: string | null };

export type SchemaTextEncoder = {
  /** The names of the schema's top-level fields. Empty if the schema is not a record. */
  readonly fieldNames: readonly string[];
  readonly messageIndexes: readonly number[] | null;
  /**
   * Encodes text, without a schema id. `isTableRow` means that the text is a table row as JSON, whose types are only
   * guesses. Throws SchemaValueError.
   */
  encode(text: string, isTableRow: boolean): Uint8Array;
  /** Returns a table row that `encode` accepts as JSON, with the names and types that the schema gives to its cells. */
  formatRow(text: string): string;
};

/**
 * Creates an encoder that tries text as JSON first, and then as a plain string: `42` becomes a number if the schema
 * accepts one, and otherwise the string "42". Throws InvalidSchema.
 */
export function createSchemaTextEncoder(schema: ImportSchema): SchemaTextEncoder {
  const writer = createMessageWriter(schema).writerFor(schema.message);
  // The cells of a table are never in Avro's JSON encoding.
  let rowWriter: ValueWriter | undefined;
  const forms = alternativesOf(buildFormForSchema(schema, schema.message));
  const fieldNames = [
    ...new Set(forms.flatMap((form) => (form.kind === 'record' ? form.fields().map(({ name }) => name) : []))),
  ];
  const isOnlyText = forms.every(({ kind }) => kind === 'text' || kind === 'null');
  const dateFields = schema.kind === 'AVRO' ? listDateFields(parseAvroDocument(schema.text)) : [];
  const writeTableRow = (text: string): WrittenRow => {
    const row = withFieldNames(parseJson(text), fieldNames);
    if (isObject(row)) for (const name of dateFields) rejectSpreadsheetDay(name, row.get(name));
    rowWriter ??= createMessageWriter({ ...schema, jsonEncoding: 'plain' }).writerFor(schema.message);
    return writeRow(rowWriter, row, new Set());
  };
  return {
    fieldNames,
    messageIndexes: writer.messageIndexes,
    formatRow: (text) => printJson(writeTableRow(text).row),
    encode(text, isTableRow) {
      try {
        return isTableRow ? writeTableRow(text).bytes : writer.write(parseJson(text));
      } catch (error) {
        if (!(error instanceof JsonParseError || error instanceof SchemaValueError)) throw error;
        // Do not retry an object or array as a string, or a schema that also allows strings would hide its mistakes.
        const isStructure = /^\s*[{[]/.test(text);
        if (error instanceof JsonParseError) {
          if (isStructure && !isOnlyText) throw new SchemaValueError([], `not valid JSON: ${error.message}`);
          return writer.write(text);
        }
        const isFinal = error instanceof AmbiguousDecimal || error instanceof LoneSurrogate;
        if (isStructure || isFinal || !accepts(writer, text)) throw error;
        return writer.write(text);
      }
    },
  };
}

/** Encodes UTF-8 text like `SchemaTextEncoder`, and adds the schema id. Returns null if the bytes are not UTF-8. */
export type FramedEncoder = (bytes: Uint8Array, isTableRow: boolean) => Uint8Array | null;

/** Throws InvalidSchema. */
export function createFramedEncoder(schema: ImportSchema & { readonly id: number }): FramedEncoder {
  const encoder = createSchemaTextEncoder(schema);
  const prefix = addConfluentFraming(schema.id, encoder.messageIndexes, new Uint8Array()).slice();
  const stream =
    schema.kind === 'AVRO'
      ? new AvroStreamWriter(parseAvroDocument(schema.text), schema.jsonEncoding ?? 'plain')
      : null;
  return (bytes, isTableRow) => {
    const streamed = isTableRow ? null : (stream?.write(bytes, prefix) ?? null);
    if (streamed !== null) return streamed;
    const text = decodeUtf8(bytes);
    return text === null
      ? null
      : addConfluentFraming(schema.id, encoder.messageIndexes, encoder.encode(text, isTableRow));
  };
}

const alternativesOf = (form: InputFormDescription): readonly InputFormDescription[] =>
  form.kind === 'choice' ? form.options() : [form];

function accepts(writer: ValueWriter, value: Json): boolean {
  try {
    writer.write(value);
    return true;
  } catch (error) {
    if (error instanceof SchemaValueError) return false;
    throw error;
  }
}

function listDateFields(schema: AvroType): readonly string[] {
  const branchesOf = (type: AvroType) => (type.kind === 'union' ? type.branches : [type]).map(resolveType);
  const isDate = (type: AvroType): boolean => ['date', 'timestamp'].includes(logicalTypeOf(type)?.kind ?? '');
  return branchesOf(schema)
    .flatMap((type) => (type.kind === 'record' ? type.fields : []))
    .filter(({ type }) => branchesOf(type).some(isDate))
    .map(({ name }) => name);
}

/** The numbers that spreadsheets give to the first days of 1970 and 2100. They count days from 1899-12-30. */
const spreadsheetDays = { in1970: 25_569, in2100: 73_051 };

/**
 * Rejects a date that a spreadsheet saved as its day number. Avro would accept the number, but as a date 70 years later
 * or as a time in the first minutes of 1970.
 */
function rejectSpreadsheetDay(field: string, cell: Json | undefined): void {
  if (!(cell instanceof JsonNumber)) return;
  const days = Number(cell.text);
  if (days < spreadsheetDays.in1970 || days >= spreadsheetDays.in2100) return;
  const date = formatIsoTime(Math.floor(days - spreadsheetDays.in1970) * 86_400_000)?.slice(0, 10);
  throw new SchemaValueError(
    [field],
    `${cell.text} looks like Excel's day number for ${date}, but the schema counts from 1970; ` +
      'format the column as a date in ISO 8601 and save the file again',
  );
}

/**
 * Renames a row's columns to the schema's field names where they differ only in letter case. A column that matches
 * several fields keeps its name. If two columns would get the same name, nothing is renamed.
 */
function withFieldNames(row: Json, fieldNames: readonly string[]): Json {
  if (!isObject(row) || [...row.keys()].every((column) => fieldNames.includes(column))) return row;
  const renamed = new Map(
    [...row].map(([column, cell]) => {
      const [name = column, ...others] = fieldNames.filter((each) => each.toLowerCase() === column.toLowerCase());
      return [others.length === 0 ? name : column, cell];
    }),
  );
  return renamed.size === row.size ? renamed : row;
}

type WrittenRow = { readonly row: Json; readonly bytes: Uint8Array };

/**
 * Encodes a row of a CSV or similar file with a schema. Cell types are only guessed, so if the schema rejects a cell,
 * it is retried once as another type: for example, the number 42 as the string "42".
 */
function writeRow(writer: ValueWriter, row: Json, retried: ReadonlySet<string>): WrittenRow {
  try {
    return { row, bytes: writer.write(row) };
  } catch (error) {
    const [column] = error instanceof SchemaValueError ? error.path : [];
    if (!isObject(row) || typeof column !== 'string' || retried.has(column)) throw error;
    rejectDecimalComma(writer, row, column);
    const other = reinterpretCell(row.get(column));
    if (other === undefined) throw error;
    return writeRow(writer, new Map([...row, [column, other]]), new Set([...retried, column]));
  }
}

/** Names the comma as the cause if the field accepts the cell with a point. It is not converted, because 1,234 is ambiguous. */
function rejectDecimalComma(writer: ValueWriter, row: JsonObject, column: string): void {
  const cell = row.get(column);
  if (typeof cell !== 'string' || !/^-?\d+(?:\.\d{3})*,\d+$/.test(cell)) return;
  try {
    writer.write(new Map([...row, [column, new JsonNumber(cell.replaceAll('.', '').replace(',', '.'))]]));
  } catch (error) {
    if (!(error instanceof SchemaValueError)) throw error;
    if (error.path[0] === column) return;
  }
  throw new SchemaValueError(
    [column],
    `"${cell}" has a comma; save numbers with a decimal point and no thousands separator`,
  );
}

function reinterpretCell(cell: Json | undefined): Json | undefined {
  if (cell instanceof JsonNumber) return cell.text;
  if (cell === null) return '';
  if (typeof cell !== 'string') return undefined;
  try {
    return parseJson(/^(true|false)$/i.test(cell) ? cell.toLowerCase() : cell);
  } catch (error) {
    if (error instanceof JsonParseError) return undefined;
    throw error;
  }
}
