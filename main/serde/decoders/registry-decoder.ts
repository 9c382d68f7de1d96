// Decodes messages with a registry schema. A message identifies its schema either with Confluent's framing (a zero byte
// and the schema id) or with a record header. The module does no I/O, so the caller must look up the schemas.

import { encodeHex } from '../../core/encoding/bytes.ts';
import { decodeAs, type DecodeResult, confluentFramingBytes } from './decoders.ts';
import { guessWindowedKey } from './format-decoders.ts';
import type { PayloadReader } from './payload-reader.ts';
import { type Decoder, resolveDecoderChoice } from './schema-decoders.ts';
import { type RecordPart, addFramingFromSchemaHeader } from './schema-reference.ts';

export type RegisteredSchema = {
  readonly kind: 'AVRO' | 'PROTOBUF' | 'JSON';
  /** The schema text, including all referenced schemas. */
  readonly text: string;
  readonly subject: string;
  readonly version: number;
};

export type SchemaLookupResult =
  | { readonly status: 'found'; readonly schema: RegisteredSchema & { readonly id: number } }
  /**
   * `unknown`: the registry has no such schema, or the lookup was skipped after too many other unknown ids. `failed`:
   * the lookup failed or was skipped after other failures, so the schema may still exist. `no-registry`: no registry is
   * known for the cluster.
   */
  | { readonly status: 'unknown' | 'failed' | 'no-registry'; readonly reason: string };

/**
 * A key or value that refers to a registry schema. `header` is the value of the record header that identifies the
 * schema, or null if there is none.
 */
export type FramedKeyOrValue = {
  readonly topic: string;
  readonly part: RecordPart;
  readonly bytes: Uint8Array;
  readonly header: Uint8Array | null;
};

export const longBytes = 8;
const compiledMax = 200;

/**
 * Decodes a key or value, given the result of looking up its schema. If decoding fails, it usually returns the bytes as
 * hex, along with the reason.
 *
 * An 8-byte input gets extra checks, because it may be a plain int64. A small int64 and Confluent's wire format both
 * start with a zero byte.
 */
export function decodeWithSchemaLookup(framed: FramedKeyOrValue, lookup: SchemaLookupResult): DecodeResult {
  const { part, bytes, header } = framed;
  const mayBeLong = bytes.length === longBytes && header === null;
  if (lookup.status !== 'found') {
    const json = decodeAs(bytes, 'auto');
    // A message that was written with a JSON Schema is plain JSON, so it can be decoded without the schema.
    if (json.kind === 'json' && json.guess === undefined) return json;
    const isLong = mayBeLong && (lookup.status === 'no-registry' || (lookup.status === 'unknown' && part === 'key'));
    return isLong ? guessLong(bytes, lookup.reason) : asHex(bytes, lookup.reason);
  }
  const { schema } = lookup;
  const decoded = decodeWithSchema(schema, addFramingFromSchemaHeader(bytes, header));
  if (mayBeLong && !belongsTo(schema, framed)) {
    const foreign = `schema ${schema.id} belongs to ${schema.subject}`;
    if (part === 'key' && (decoded.problem !== null || schema.subject.endsWith('-value'))) {
      return guessLong(bytes, foreign);
    }
    if (decoded.problem === null) return { ...decoded, guess: `${foreign}, and the 8 bytes may be a long instead` };
  }
  if (decoded.problem === null) return decoded;
  const decodeKey = (key: Uint8Array): DecodeResult =>
    decodeWithSchema(schema, addFramingFromSchemaHeader(key, header));
  const windowed = part === 'key' ? guessWindowedKey(bytes, decodeKey) : null;
  return windowed ?? asHex(bytes, `schema ${schema.id} (${schema.subject}) can’t read it: ${decoded.problem}`);
}

/** Whether a key that resembles Confluent's framing is more likely an 8-byte integer. */
export function isInt64Key(framed: FramedKeyOrValue, lookup: SchemaLookupResult): boolean {
  const { part, bytes, header } = framed;
  if (part !== 'key' || bytes.length !== longBytes || header !== null) return false;
  return decodeWithSchemaLookup(framed, lookup).kind === 'int64';
}

/** Decodes a key or value with a registry schema. `bytes` must include Confluent's framing. */
export function decodeWithSchema(schema: RegisteredSchema & { readonly id: number }, bytes: Uint8Array): DecodeResult {
  const decoded =
    schema.kind === 'JSON' ? decodeAs(bytes.subarray(confluentFramingBytes), 'json') : compile(schema).decode(bytes);
  // Use Object.assign instead of a spread. A spread would call the lazy `text` getter, and so serialize the value even
  // if only a filter reads it.
  return Object.assign(decoded, {
    subject: schema.subject,
    note: `${schema.subject} version ${schema.version}, schema id ${schema.id}`,
  });
}

/** Returns the reader for the payloads of an Avro or Protobuf schema, or null if the schema has none. */
export function findPayloadReader(schema: RegisteredSchema): PayloadReader | null {
  try {
    return compile(schema).payloadReader ?? null;
  } catch {
    // `decodeWithSchema` meets the same error, and its callers report it for each record.
    return null;
  }
}

/** Whether the subject is named after the topic, as TopicNameStrategy and TopicRecordNameStrategy do. */
function belongsTo({ subject }: RegisteredSchema, { topic, part }: FramedKeyOrValue): boolean {
  const name = subject.replace(/^:[^:]*:/, '');
  return name === `${topic}-${part}` || (name.startsWith(`${topic}-`) && !/-(?:key|value)$/.test(name));
}

function guessLong(bytes: Uint8Array, reason: string): DecodeResult {
  return { ...decodeAs(bytes, 'int64'), guess: `read as a long because it has 8 bytes and ${reason}` };
}

function asHex(bytes: Uint8Array, problem: string): DecodeResult {
  return { text: encodeHex(bytes), kind: 'hex', problem };
}

const compiledByObject = new WeakMap<RegisteredSchema, Decoder>();
/**
 * Compiled decoders by schema text. A worker thread receives new schema objects with every request, so caching by
 * object identity is not enough.
 */
const compiledByText = new Map<string, Decoder>();

function compile(schema: RegisteredSchema): Decoder {
  const known = compiledByObject.get(schema);
  if (known !== undefined) return known;
  const { subject: name, text } = schema;
  const kind = schema.kind === 'AVRO' ? 'avro' : 'protobuf';
  const key = `${kind} ${name} ${text}`;
  const decoder =
    compiledByText.get(key) ??
    resolveDecoderChoice({ id: name, schema: { name, kind, text, message: null, isMainFirst: true } });
  if (compiledByText.size >= compiledMax) compiledByText.clear();
  compiledByText.set(key, decoder);
  compiledByObject.set(schema, decoder);
  return decoder;
}
