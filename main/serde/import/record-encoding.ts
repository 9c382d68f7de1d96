// Encodes the plain keys and values of an import with the topic's schemas. The module does no I/O.

import { decodeUtf8, encodeUtf8 } from '../../core/encoding/bytes.ts';
import { findSchemaHeader, findSchemaIdOrGuid, type RecordPart } from '../decoders/schema-reference.ts';
import { SchemaValueError } from '../schemas/value-problem.ts';
import { readsRecordParts } from './exported-rows.ts';
import { rowAsJsonColumn } from './import-format.ts';
import type { ImportRecord, RowToRecordOptions } from './import-records.ts';
import type { ImportRow } from './rows.ts';
import { createFramedEncoder, createSchemaTextEncoder, type ImportSchema } from './schema-encoding.ts';

export type TopicSchema = ImportSchema & { readonly subject: string; readonly id: number };
export type TopicSchemasByPart = { readonly [Part in RecordPart]?: TopicSchema | undefined };

/**
 * Returns a function that encodes a row's record, or gives it a problem if it does not match a schema. Null parts, binary
 * parts, parts with a schema id and the rows of an export stay as they are. The plain key of a tombstone is encoded,
 * because it must equal the key that it deletes. Throws InvalidSchema.
 */
export function createRecordEncoder(
  schemas: TopicSchemasByPart,
  view: RowToRecordOptions,
): (record: ImportRecord, row: ImportRow) => ImportRecord {
  const encoders = (['key', 'value'] as const).flatMap((part) => {
    const schema = schemas[part];
    return schema === undefined ? [] : [{ part, schema, encode: createFramedEncoder(schema) }];
  });
  return (record, row) => {
    if (encoders.length === 0 || record.problem !== null) return record;
    if (readsRecordParts(view) && row.cells.has('partition') && row.cells.has('offset')) return record;
    let encoded = record;
    for (const { part, schema, encode } of encoders) {
      const bytes = record[part];
      if (bytes === null || findSchemaIdOrGuid(bytes, findSchemaHeader(part, record.headers)) !== null) continue;
      try {
        const framed = encode(bytes, part === 'value' && view.mapping.value === rowAsJsonColumn);
        if (framed !== null) encoded = part === 'key' ? { ...encoded, key: framed } : { ...encoded, value: framed };
      } catch (error) {
        if (!(error instanceof SchemaValueError)) throw error;
        return { ...record, problem: `${error.message} (its ${part} does not match ${schema.subject})` };
      }
    }
    return encoded;
  };
}

/** Returns a function that gives a record's readable form. An encoded table row has the schema's types, not the guessed ones. */
export function createRecordPreviewer(
  { value: schema }: TopicSchemasByPart,
  view: RowToRecordOptions,
): (plain: ImportRecord, encoded: ImportRecord) => ImportRecord {
  if (schema === undefined || view.mapping.value !== rowAsJsonColumn) return (plain) => plain;
  const encoder = createSchemaTextEncoder(schema);
  return (plain, encoded) => {
    const text = plain.value === null || plain.value === encoded.value ? null : decodeUtf8(plain.value);
    return text === null ? plain : { ...plain, value: encodeUtf8(encoder.formatRow(text)) };
  };
}
