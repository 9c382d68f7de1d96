// Decodes a key or value with its registry schema where it lies in its batch, without creating a record object. It gives
// the results of `RecordDecoder` for the usual records, and declines the others, such as those that fail to decode. The
// module does no I/O.

import { confluentFramingBytes } from '../../serde/decoders/decoders.ts';
import type { PayloadReader, TextForm } from '../../serde/decoders/payload-reader.ts';
import { findPayloadReader, longBytes, type SchemaLookupResult } from '../../serde/decoders/registry-decoder.ts';
import { type RecordPart, type SchemaIdOrGuid, schemaHeaderNames } from '../../serde/decoders/schema-reference.ts';
import { isCompactJsonContainer } from '../../serde/json/byte-patterns.ts';
import { ByteReader } from '../../serde/schemas/byte-reader.ts';
import { treeSink, type ValueSink } from '../../serde/schemas/value-sink.ts';
import type { RecordCursor } from '../../wire/records/record.ts';
import type { LineBuffer } from './line-buffer.ts';

/** `json` represents any JSON Schema, because its payload is read without the schema. */
export type InPlaceSchema = PayloadReader | 'json';

const underscore = 0x5f;

/** Decodes either the keys or the values of a topic. */
export class InPlaceDecoder {
  readonly #isKey: boolean;
  readonly #lookups: ReadonlyMap<SchemaIdOrGuid, SchemaLookupResult>;
  readonly #reader = new ByteReader(new Uint8Array());
  readonly #schemas = new Map<number, InPlaceSchema>();

  /** The caller may add to `lookups` later. */
  constructor(part: RecordPart, lookups: ReadonlyMap<SchemaIdOrGuid, SchemaLookupResult>) {
    this.#isKey = part === 'key';
    this.#lookups = lookups;
  }

  /** The position of the key or value in the cursor's bytes. */
  startOf(cursor: RecordCursor): number {
    return this.#isKey ? cursor.keyAt : cursor.valueAt;
  }

  /** The length of the key or value, which is negative for null. */
  lengthOf(cursor: RecordCursor): number {
    return this.#isKey ? cursor.keyLength : cursor.valueLength;
  }

  /** Returns the schema whose id starts the key or value, or null if the other methods cannot be used. */
  findSchema(cursor: RecordCursor): InPlaceSchema | null {
    const at = this.startOf(cursor);
    const length = this.lengthOf(cursor);
    if (length < confluentFramingBytes || cursor.recordBytes[at] !== 0) return null;
    // Eight bytes may be a long instead.
    if (length === longBytes) return null;
    if (cursor.headerCount > 0 && mayHaveSchemaHeader(cursor)) return null;
    const id = cursor.recordView.getUint32(at + 1);
    const known = this.#schemas.get(id);
    if (known !== undefined) return known;
    const lookup = id === 0 ? undefined : this.#lookups.get(id);
    if (lookup?.status !== 'found') return null;
    const schema = lookup.schema.kind === 'JSON' ? 'json' : findPayloadReader(lookup.schema);
    if (schema !== null) this.#schemas.set(id, schema);
    return schema;
  }

  /** Returns the bytes after the schema id as a byte string. */
  payloadOf(cursor: RecordCursor): string {
    const at = this.startOf(cursor);
    return cursor.sliceByteString(at + confluentFramingBytes, at + this.lengthOf(cursor));
  }

  /** Passes the key or value to the sink, and returns whether the sink has received all of it. */
  read(schema: PayloadReader, cursor: RecordCursor, sink: ValueSink, form: TextForm): boolean {
    sink.isDeclined = false;
    try {
      schema.read(this.#open(cursor), sink, form);
      return !sink.isDeclined;
    } catch {
      // The caller falls back to `RecordDecoder`, which meets the same error and reports it.
      return false;
    }
  }

  /** Returns the decoded key or value, or undefined to decline it. */
  readTree(schema: PayloadReader, cursor: RecordCursor): unknown {
    try {
      return schema.read(this.#open(cursor), treeSink, 'plain');
    } catch {
      // The caller falls back to `RecordDecoder`, which meets the same error and reports it.
      return undefined;
    }
  }

  /** Appends the JSON of the key or value. Returns false, and writes nothing, to decline it. */
  writeJson(schema: InPlaceSchema, cursor: RecordCursor, buffer: LineBuffer, form: TextForm): boolean {
    if (schema === 'json') {
      const payload = this.payloadOf(cursor);
      const isJson = isCompactJsonContainer(payload);
      if (isJson) buffer.writeByteString(payload);
      return isJson;
    }
    const start = buffer.length;
    if (this.read(schema, cursor, buffer, form)) return true;
    buffer.length = start;
    return false;
  }

  #open(cursor: RecordCursor): ByteReader {
    const at = this.startOf(cursor);
    return this.#reader.reopen(cursor.recordBytes, at + confluentFramingBytes, at + this.lengthOf(cursor));
  }
}

/** A schema header takes precedence over the id at the start of a key or value. */
function mayHaveSchemaHeader(cursor: RecordCursor): boolean {
  return !cursor.everyHeader(
    (at, length) =>
      cursor.recordBytes[at] !== underscore ||
      (length !== schemaHeaderNames.key.length && length !== schemaHeaderNames.value.length),
  );
}
