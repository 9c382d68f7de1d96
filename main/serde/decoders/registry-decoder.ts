// Decodes messages with the registry schema identified by their Confluent framing (a zero byte and the schema id).
// Pure.

import { hexOf } from '../../core/bytes.ts';
import type { Decoded } from './decoders.ts';
import { decode, framingBytes } from './decoders.ts';
import { allDecoders, type Decoder, type SavedSchema } from './schema-decoders.ts';

export type RegisteredSchema = {
  readonly kind: 'AVRO' | 'PROTOBUF' | 'JSON';
  /** The schema text, including all referenced schemas. */
  readonly text: string;
  readonly subject: string;
  readonly version: number;
};

const guidBytes = 16;

/** The headers that identify the schema when a client writes the payload without framing. */
export const schemaHeaders = { key: '__key_schema_id', value: '__value_schema_id' } as const;

/** Returns the value of the last schema header, which is the one clients use, or null if there is none. */
export function findSchemaHeader<Value>(
  part: 'key' | 'value',
  headers: readonly { readonly key: string; readonly value: Value | null }[],
): Value | null {
  return headers.findLast(({ key }) => key === schemaHeaders[part])?.value ?? null;
}

/**
 * Extends the automatic decoder to decode framed messages with their registry schema. Other decoders are returned
 * unchanged. `find` returns null for a schema that is unknown or not loaded yet.
 */
export function withRegistrySchemas(
  decoder: Decoder,
  find: (id: number) => RegisteredSchema | null,
  idOfGuid: (guid: string) => number | null = () => null,
): Decoder {
  if (decoder.id !== 'auto') return decoder;
  return {
    ...decoder,
    // Use a distinct id, because input for text decoders may be truncated before it is decoded.
    id: 'registry',
    decode: (bytes, isCut) => {
      const id = schemaIdOf(bytes);
      const schema = id === null ? null : find(id);
      const read = schema && readWith(schema, bytes);
      // Fall back on failure: a plain number can also start with a zero byte and resemble a schema id.
      return read === null || read.problem !== null ? decoder.decode(bytes, isCut) : read;
    },
    withHeader: (bytes, header) => {
      const framing = framingOf(header, idOfGuid);
      return framing === null ? bytes : Uint8Array.from([...framing, ...bytes]);
    },
  };
}

/**
 * Converts a schema header, which holds an id or a GUID, to framing bytes. Returns null if the header is malformed or
 * the GUID is unknown.
 */
function framingOf(header: Uint8Array, idOfGuid: (guid: string) => number | null): readonly number[] | null {
  if (header[0] === 0 && header.length >= framingBytes) return [...header];
  const guid = guidOf(header);
  const id = guid === null ? null : idOfGuid(guid);
  if (id === null) return null;
  return [0, id >>> 24, (id >>> 16) & 0xff, (id >>> 8) & 0xff, id & 0xff, ...header.subarray(1 + guidBytes)];
}

/** Returns null if the header does not contain a GUID. */
export function guidOf(header: Uint8Array): string | null {
  if (header[0] !== 1 || header.length <= guidBytes) return null;
  const digits = hexOf(header.subarray(1, 1 + guidBytes));
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

function readWith(schema: RegisteredSchema, bytes: Uint8Array): Decoded {
  const note = `${schema.subject} version ${schema.version}, schema id ${idOf(bytes)}`;
  if (schema.kind === 'JSON') return { ...decode(bytes.subarray(framingBytes), 'json'), note };
  return { ...decoderOf(schema).decode(bytes), note };
}

const decoders = new WeakMap<RegisteredSchema, Decoder>();

function decoderOf(schema: RegisteredSchema): Decoder {
  const known = decoders.get(schema);
  if (known !== undefined) return known;
  const kind = schema.kind === 'AVRO' ? 'avro' : 'protobuf';
  const saved: SavedSchema = { name: schema.subject, kind, text: schema.text, message: null, isMainFirst: true };
  const made = allDecoders([saved]).at(-1);
  if (made === undefined) throw new Error('a schema has no decoder');
  decoders.set(schema, made);
  return made;
}

/** Returns null if the bytes do not start with Confluent's framing. */
export function schemaIdOf(bytes: Uint8Array): number | null {
  return bytes[0] === 0 && bytes.length >= framingBytes ? idOf(bytes) : null;
}

function idOf(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(1);
}
