// Exposes a record to text search and filter expressions. A filter decodes the key or value on first use, and reuses
// the result. The module does no I/O.

import { decodeAs, type DecodeResult } from '../../serde/decoders/decoders.ts';
import type { RecordPart } from '../../serde/decoders/schema-reference.ts';
import type { JsonMemberFinder } from '../../serde/json/json-grammar.ts';
import { JsonNumber } from '../../serde/json/json-tree.ts';
import { parseJsonWithExactNumbers } from '../../serde/json/exact-json.ts';
import type { RecordCursor, StoredRecord } from '../../wire/records/record.ts';
import type { FilterVariables } from './filter-expression.ts';
import { selectMember } from './filter-paths.ts';
import { SelectedValues } from './filter-values.ts';
import { mayUseSchema, RecordDecoder } from './record-decoder.ts';
import { containsText, containsTextInBytes } from './text-search.ts';
import { countHeaderBytes } from './record-view.ts';

/**
 * Wraps a record so that a filter expression can be evaluated on it. Its key and value are decoded automatically,
 * without a schema registry.
 */
export function createSearchableRecord(partition: number, record: StoredRecord): SearchableRecord {
  return new SearchableRecord(partition, record, new RecordDecoder(''));
}

/** Parsing the whole value once is cheaper than searching its bytes for more members than this. */
const memberSearchesMax = 2;
/**
 * Matches -0 and tiny fractions. They keep their spelling only if another number in the value needs the exact parser, so
 * they cannot be parsed on their own.
 */
const contextDependentNumber = /-0(?![.\d])|\.0{6}/;

export class SearchableRecord implements FilterVariables {
  readonly partition: number;
  /** The first decoding failure of the record's key or value during the search, or null if there was none. */
  failure: string | null = null;
  /** Whether the search read a key or value that could not be decoded because its schema lookup failed. */
  hasFailedLookup = false;
  #source: StoredRecord | RecordCursor;
  readonly #cursor: RecordCursor | null;
  #memberSearches = 0;
  readonly #decoder: RecordDecoder;
  #key: unknown;
  #value: unknown;
  #headers: Readonly<Record<string, string | null>> | undefined;

  /** If `source` is a cursor, it must not move while this object is in use. */
  constructor(partition: number, source: StoredRecord | RecordCursor, decoder: RecordDecoder) {
    this.partition = partition;
    this.#source = source;
    this.#cursor = 'toRecord' in source ? source : null;
    this.#decoder = decoder;
  }

  get #record(): StoredRecord {
    if ('toRecord' in this.#source) this.#source = this.#source.toRecord();
    return this.#source;
  }

  get #mayUseSchema(): boolean {
    return this.#cursor === null || mayUseSchema(this.#cursor);
  }

  /** Whether the schemas that the record refers to have been looked up. */
  get isReady(): boolean {
    return !this.#mayUseSchema || this.#hasInPlaceSchemas || this.#decoder.isReady(this.#record);
  }

  /** Whether the value has a known schema, and the key has one too or refers to none. */
  get #hasInPlaceSchemas(): boolean {
    const cursor = this.#cursor;
    const { key, value } = this.#decoder.inPlace;
    if (cursor === null || value.findSchema(cursor) === null) return false;
    return cursor.keyLength <= 0 || cursor.recordBytes[cursor.keyAt] !== 0 || key.findSchema(cursor) !== null;
  }

  get key(): unknown {
    return (this.#key ??= keyOf(this.#read('key')));
  }

  get value(): unknown {
    return (this.#value ??= this.#readValueInPlace() ?? valueOf(this.#read('value')));
  }

  #readValueInPlace(): unknown {
    const decoder = this.#decoder.inPlace.value;
    const schema = this.#cursor && decoder.findSchema(this.#cursor);
    return this.#cursor === null || schema === null || schema === 'json'
      ? null
      : decoder.readTree(schema, this.#cursor);
  }

  /** Returns a member of the value. If the value is compact JSON, only that member is parsed. */
  valueMember(name: string, find: JsonMemberFinder): unknown {
    const bytes = this.#value === undefined && this.#memberSearches++ < memberSearchesMax ? this.#textValue() : null;
    const member = bytes === null ? null : find(bytes);
    if (member === undefined) return undefined;
    const parsed = member === null ? undefined : parseMember(member);
    return parsed === undefined ? selectMember(this.value, name) : parsed;
  }

  /** Returns the value's text as a byte string, or null if it may need a decoder other than the one for text or JSON. */
  #textValue(): string | null {
    if (this.#cursor === null || !this.#decoder.keepsTextValues) return null;
    const decoder = this.#decoder.inPlace.value;
    const schema = decoder.findSchema(this.#cursor);
    if (schema !== null) return schema === 'json' ? decoder.payloadOf(this.#cursor) : null;
    return this.#mayUseSchema && this.#decoder.usesSchema(this.#record) ? null : this.#cursor.valueByteString();
  }

  get headers(): Readonly<Record<string, string | null>> {
    this.#headers ??= Object.fromEntries(this.#record.headers.map(({ key, value }) => [key, textOf(value)]));
    return this.#headers;
  }

  get allHeaders(): Readonly<Record<string, unknown>> {
    const { headers } = this.#record;
    if (Object.keys(this.headers).length === headers.length) return this.headers;
    return Object.fromEntries(
      [...Map.groupBy(headers, ({ key }) => key)].map(([name, repeated]) => {
        const values = repeated.map(({ value }) => textOf(value));
        return [name, values.length === 1 ? values[0] : new SelectedValues(values)];
      }),
    );
  }

  get offset(): number {
    return this.#source.offset;
  }

  get timestamp(): number | JsonNumber {
    const { exactTimestamp } = this.#source;
    return typeof exactTimestamp === 'string' ? new JsonNumber(exactTimestamp) : exactTimestamp;
  }

  get size(): number {
    return (this.#record.key?.length ?? 0) + (this.#record.value?.length ?? 0);
  }

  get totalSize(): number {
    return this.size + countHeaderBytes(this.#record);
  }

  /** Whether the key, value or a header contains `wanted`, which must be the result of `foldText`. */
  containsText(wanted: string): boolean {
    return (
      containsDisplayedText(this.#read('value'), wanted) ||
      containsDisplayedText(this.#read('key'), wanted) ||
      this.#record.headers.some(
        ({ key, value }) => containsText(key, wanted) || containsText(textOf(value) ?? '', wanted),
      )
    );
  }

  #read(part: RecordPart): DecodeResult | null {
    const decoded = this.#decoder.decode(part, this.#record);
    const failure = decoded && this.#decoder.failureOf(part, decoded);
    this.failure ??= failure;
    this.hasFailedLookup ||= failure !== null && this.#decoder.hasFailedLookup(part, this.#record);
    return decoded;
  }
}

/** Parses a member's value from its bytes, or returns undefined if the whole value must be parsed instead. */
function parseMember(bytes: string): unknown {
  if (/^[1-9]\d{0,14}$/.test(bytes)) return Number(bytes);
  if (/^"[^\\\x80-\xff]*"$/.test(bytes)) return bytes.slice(1, -1);
  return /[\x80-\xff]/.test(bytes) || contextDependentNumber.test(bytes) ? undefined : parseJsonWithExactNumbers(bytes);
}

/** A numeric key keeps its spelling, because 1.10 and 1.1 are different keys. */
function keyOf(decoded: DecodeResult | null): unknown {
  const key = valueOf(decoded);
  if (typeof key !== 'number' || decoded === null || decoded.value !== undefined) return key;
  return String(key) === decoded.text ? key : new JsonNumber(decoded.text.trim());
}

function valueOf(decoded: DecodeResult | null): unknown {
  if (decoded === null) return null;
  if (decoded.value !== undefined) return decoded.value;
  // Do not parse a hex dump as JSON, because one that happens to contain only digits would be read as a number.
  return decoded.kind === 'hex' ? decoded.text : parseJsonOrText(decoded.text);
}

const textOf = (bytes: Uint8Array | null): string | null => bytes && decodeAs(bytes, 'auto').text;

/**
 * Whether the decoded text contains `wanted`. Also searches the displayed text, which adds type names to the values of
 * ambiguous Avro unions.
 */
function containsDisplayedText(read: DecodeResult | null, wanted: string): boolean {
  if (read === null) return false;
  if (containsText(read.text, wanted) || (read.typed !== undefined && containsText(read.typed(), wanted))) return true;
  return read.value !== undefined && containsTextInBytes(read.text, wanted);
}

function parseJsonOrText(text: string | null): unknown {
  // Some .NET producers write a byte-order mark before JSON, which the parser would reject.
  if (text?.startsWith('\ufeff') === true) return parseJsonOrText(text.slice(1));
  // A UUID can begin with a digit too, and the exception of a failed parse costs far more than this test.
  if (text === null || !/^\s*(?:[[{"]|(?:-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)\s*$)/.test(text))
    return text;
  try {
    return parseJsonWithExactNumbers(text);
  } catch {
    // The text starts like JSON but is not valid JSON, so treat it as a plain string.
    return text;
  }
}
