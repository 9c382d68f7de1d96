// Reads messages by the schema that they name: a zero and the schema's id stand in front of them (Confluent's framing). Which
// schema that is, a registry knows. Pure.

import { hexOf } from '../../core/bytes.ts';
import type { Decoded } from './decoders.ts';
import { decode, framingBytes } from './decoders.ts';
import { allDecoders, type Decoder, type SavedSchema } from './schema-decoders.ts';

export type RegisteredSchema = {
  readonly kind: 'AVRO' | 'PROTOBUF' | 'JSON';
  /** With all that it refers to. */
  readonly text: string;
  readonly subject: string;
  readonly version: number;
};

const guidBytes = 16;

/** In which clients name the schema that keep the bytes bare. */
export const schemaHeaders = { key: '__key_schema_id', value: '__value_schema_id' } as const;

/** Of several, clients read the last one; null: there is none. */
export function headerNaming<Value>(
  part: 'key' | 'value',
  headers: readonly { readonly key: string; readonly value: Value | null }[],
): Value | null {
  return headers.findLast(({ key }) => key === schemaHeaders[part])?.value ?? null;
}

/** The decoder that reads by itself also reads what names a schema; `find` answers null for one that is not known, or not yet. */
export function readingById(
  decoder: Decoder,
  find: (id: number) => RegisteredSchema | null,
  idOfGuid: (guid: string) => number | null = () => null,
): Decoder {
  if (decoder.id !== 'auto') return decoder;
  return {
    ...decoder,
    // Not the id of a decoder that reads text: text may be cut before it is read.
    id: 'registry',
    decode: (bytes, isCut) => {
      const id = schemaIdOf(bytes);
      const schema = id === null ? null : find(id);
      const read = schema && readWith(schema, bytes);
      // A number may begin with a zero, too, and with what looks like an id.
      return read === null || read.problem !== null ? decoder.decode(bytes, isCut) : read;
    },
    withHeader: (bytes, header) => {
      const framing = framingOf(header, idOfGuid);
      return framing === null ? bytes : Uint8Array.from([...framing, ...bytes]);
    },
  };
}

/** A header has the schema's GUID instead of its id; null: it is another header, or nobody knows the schema. */
function framingOf(header: Uint8Array, idOfGuid: (guid: string) => number | null): readonly number[] | null {
  if (header[0] === 0 && header.length >= framingBytes) return [...header];
  const guid = guidOf(header);
  const id = guid === null ? null : idOfGuid(guid);
  if (id === null) return null;
  return [0, id >>> 24, (id >>> 16) & 0xff, (id >>> 8) & 0xff, id & 0xff, ...header.subarray(1 + guidBytes)];
}

/** Null: the header names none. */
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

/** Null: the bytes don't begin like those that name a schema. */
export function schemaIdOf(bytes: Uint8Array): number | null {
  return bytes[0] === 0 && bytes.length >= framingBytes ? idOf(bytes) : null;
}

function idOf(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getUint32(1);
}
