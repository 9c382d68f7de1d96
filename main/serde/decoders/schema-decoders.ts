// Looks up a decoder by its id: a built-in decoder or a saved schema. Schema decoders accept the framing of both the
// Confluent and the AWS Glue registry. Confluent's framing is a zero byte, the schema id and, for Protobuf, the message
// indexes. The module does no I/O.

import { encodeHex } from '../../core/encoding/bytes.ts';
import {
  decodeAs,
  type DecodeResult,
  decoderLabels,
  decoderNames,
  confluentFramingBytes,
  schemaIdOf,
} from './decoders.ts';
import { parseAvroDocument } from '../schemas/avro/avro-document.ts';
import { planAvroReading } from '../schemas/avro/avro-plan.ts';
import { readAvroValue } from '../schemas/avro/avro-reader.ts';
import { addLengthPrefix } from '../schemas/avro/raw-bytes.ts';
import { ByteReader, SchemaDecodeError } from '../schemas/byte-reader.ts';
import { InvalidSchema, withSchemaStackOverflowGuard } from '../schemas/invalid-schema.ts';
import { parseJsonSchemaDocument } from '../schemas/json/json-document.ts';
import { ProtoMessageTypes } from '../schemas/protobuf/message-types.ts';
import { decodeProtobufWithoutSchema } from '../schemas/protobuf/proto-guess.ts';
import { ProtoReader } from '../schemas/protobuf/proto-reader.ts';
import { treeSink } from '../schemas/value-sink.ts';
import { decodeOrFallBackToHex, type DecodedValue } from './decoded-value.ts';
import { decodeAutomatically, decodeAwsGluePayload, schemalessFormatDecoders } from './format-decoders.ts';
import { listAwsGlueMessageNames, hasGlueFraming, parseGlueFraming } from './formats/glue-framing.ts';
import {
  createAvroPayloadReader,
  createProtoPayloadReader,
  type PayloadReader,
  type TextForm,
} from './payload-reader.ts';

/** A schema for decoding and encoding messages, usually one that the user pasted or loaded. */
export type SavedSchema = {
  readonly name: string;
  readonly kind: 'avro' | 'protobuf' | 'json';
  readonly text: string;
  /**
   * The Protobuf message type to decode. Null selects the type given by the framing, or else the schema's first type.
   */
  readonly message: string | null;
  /**
   * True if the first .proto file in `text` is known to be the main file. Otherwise the main file is inferred.
   *
   * Decoders also use this flag as a sign that the schema came from a registry. Only `decodeWithSchema` sets it.
   */
  readonly isMainFirst?: boolean;
};

export type Decoder = {
  readonly id: string;
  readonly label: string;
  /** `isCut` means that the bytes are a truncated prefix of the value. */
  decode(bytes: Uint8Array, isCut?: boolean): DecodeResult;
  /** Set for a usable Avro or Protobuf schema. */
  readonly payloadReader?: PayloadReader | undefined;
};

type SchemaReaders = { readonly read: (bytes: Uint8Array) => DecodedValue } & Pick<Decoder, 'payloadReader'>;

const schemaPrefix = 'schema:';
export const savedSchemaKindLabels = { avro: 'Avro', protobuf: 'Protobuf', json: 'JSON Schema' } as const;

const builtInDecoders: readonly Decoder[] = [
  ...decoderNames.map((name) => ({
    id: name,
    label: decoderLabels[name],
    decode: (bytes: Uint8Array, isCut?: boolean) =>
      name === 'auto' ? decodeAutomatically(bytes, isCut) : decodeAs(bytes, name, isCut),
  })),
  {
    id: 'protobuf',
    label: 'Protobuf, no schema',
    decode: (bytes, isCut) =>
      decodeOrFallBackToHex(bytes, isCut, () => ({
        value: decodeProtobufWithoutSchema(bytes, parseProtobufFraming(bytes).from),
        format: 'Protobuf',
        note: null,
      })),
  },
  ...schemalessFormatDecoders,
];
const autoDecoder = builtInDecoders[0] as Decoder;

export function allDecoders(schemas: readonly SavedSchema[]): readonly Decoder[] {
  return [...builtInDecoders, ...schemas.map(decoderOfSchema)];
}

/** Returns the decoder with this id, or the `auto` decoder if the id is unknown. */
export function findDecoder(id: string, schemas: readonly SavedSchema[]): Decoder {
  return allDecoders(schemas).find((decoder) => decoder.id === id) ?? autoDecoder;
}

/**
 * Identifies a decoder in a request from the UI to the backend. `schema` carries the user's pasted schema, if the
 * decoder uses one, because only the UI stores those schemas.
 */
export type DecoderChoice = { readonly id: string; readonly schema: SavedSchema | null };

export function resolveDecoderChoice({ id, schema }: DecoderChoice): Decoder {
  return schema === null ? findDecoder(id, []) : decoderOfSchema(schema);
}

export function toDecoderChoice(decoder: Decoder, schemas: readonly SavedSchema[]): DecoderChoice {
  return { id: decoder.id, schema: schemas.find((schema) => decoder.id === `${schemaPrefix}${schema.name}`) ?? null };
}

export function isRawContentDecoder({ id }: Pick<Decoder, 'id'>): boolean {
  return ['auto', 'text', 'json', 'hex', 'base64'].includes(id);
}

/** Validates a schema and, for Protobuf, lists its message types. */
export function validateSchemaText(
  kind: SavedSchema['kind'],
  text: string,
): { problem: string | null; messages: readonly string[] } {
  try {
    if (kind === 'protobuf') return { problem: null, messages: new ProtoMessageTypes(text).names };
    if (kind === 'json') parseJsonSchemaDocument(text);
    else parseAvroDocument(text);
    return { problem: null, messages: [] };
  } catch (error) {
    if (!(error instanceof InvalidSchema)) throw error;
    return { problem: error.message, messages: [] };
  }
}

const decoderCache = new WeakMap<SavedSchema, Decoder>();

function decoderOfSchema(schema: SavedSchema): Decoder {
  const known = decoderCache.get(schema);
  if (known) return known;
  const decoder: Decoder = {
    id: `${schemaPrefix}${schema.name}`,
    label: `${schema.name} (${savedSchemaKindLabels[schema.kind]})`,
    ...readerOf(schema),
  };
  decoderCache.set(schema, decoder);
  return decoder;
}

function readerOf(schema: SavedSchema): Pick<Decoder, 'decode' | 'payloadReader'> {
  if (schema.kind === 'json') {
    return {
      decode: (bytes, isCut) => (hasGlueFraming(bytes) ? decodeAwsGluePayload(bytes) : decodeAs(bytes, 'json', isCut)),
    };
  }
  try {
    const { read, payloadReader } = schema.kind === 'avro' ? framedAvroReader(schema) : protobufReader(schema);
    return { decode: (bytes, isCut) => decodeOrFallBackToHex(bytes, isCut, () => read(bytes)), payloadReader };
  } catch (error) {
    if (!(error instanceof InvalidSchema)) throw error;
    const problem = `the schema ${schema.name} can’t be used: ${error.message}`;
    return { decode: (bytes) => ({ text: encodeHex(bytes), kind: 'hex', problem }) };
  }
}

function framedAvroReader({ text, isMainFirst }: SavedSchema): SchemaReaders {
  const type = parseAvroDocument(text);
  const plans = withSchemaStackOverflowGuard(() => ({
    plain: planAvroReading(type, 'none'),
    typed: planAvroReading(type, 'alike'),
    exact: planAvroReading(type, 'needed'),
  }));
  const readAs = (form: TextForm, bytes: Uint8Array, from: number): unknown =>
    readAvroValue(plans[form], new ByteReader(bytes, from), treeSink);
  const reading = (bytes: Uint8Array, from: number, note: string | null): DecodedValue => ({
    value: readAs('plain', bytes, from),
    format: 'Avro',
    note,
    ...(plans.typed.hasNamed && { typed: () => readAs('typed', bytes, from) }),
    ...(plans.exact.hasNamed && { exact: () => readAs('exact', bytes, from) }),
  });
  const read = (bytes: Uint8Array): DecodedValue => {
    const isGlue = hasGlueFraming(bytes);
    if (!isGlue && (bytes[0] !== 0 || bytes.length < confluentFramingBytes)) return reading(bytes, 0, null);
    // The bytes seem to start with a Confluent or AWS Glue schema id prefix, but plain Avro can start the same way by
    // chance. Assume a prefix first, since that is more common.
    try {
      if (isGlue) {
        const { payload, note } = parseGlueFraming(bytes);
        return reading(payload, 0, note);
      }
      const note = `schema id ${schemaIdOf(bytes)}`;
      if (type.kind === 'bytes') return reading(addLengthPrefix(bytes.subarray(confluentFramingBytes)), 0, note);
      return reading(bytes, confluentFramingBytes, note);
    } catch (framed) {
      // Plain Avro data can start with bytes that look like a schema id, so retry from the first byte. Skip the retry
      // if the schema came from a registry (`isMainFirst`). Such a schema applies only to data with a schema id prefix.
      if (!(framed instanceof SchemaDecodeError) || isMainFirst === true) throw framed;
      try {
        return reading(bytes, 0, null);
      } catch {
        // The bytes are invalid both with and without a schema id prefix. Report the error for the prefixed form, which
        // is more common.
        throw framed;
      }
    }
  };
  // The payload of a schema that is plain `bytes` lacks Avro's length.
  return { read, payloadReader: type.kind === 'bytes' ? undefined : createAvroPayloadReader(plans) };
}

function protobufReader(schema: SavedSchema): SchemaReaders {
  const types = new ProtoMessageTypes(schema.text, { isMainFirst: schema.isMainFirst === true });
  const reader = new ProtoReader(types);
  let glueNames: readonly string[] | null = null;
  const readGlue = (bytes: Uint8Array): DecodedValue => {
    const { payload, note } = parseGlueFraming(bytes);
    const start = new ByteReader(payload);
    const index = Number(start.varint('the message index'));
    glueNames ??= listAwsGlueMessageNames(types);
    const name = schema.message ?? glueNames[index] ?? start.fail(`${schema.name} has no message at index ${index}`);
    return { value: reader.read(payload, start.at, types.find(name)), format: 'Protobuf', note };
  };
  const read = (bytes: Uint8Array): DecodedValue => {
    // Glue's framing is unambiguous: it starts with the byte 3, which in Protobuf would be the tag of the invalid field
    // number 0.
    if (hasGlueFraming(bytes)) return readGlue(bytes);
    const { from, messageIndexes, lacksIndexes } = parseProtobufFraming(bytes, (indexes) => types.nameAt(indexes));
    const messageName = messageIndexes === null ? null : types.nameAt(messageIndexes);
    // Fail if a registry schema has no message type at these indexes. Tolerate this for a schema that the user pasted,
    // because it may order its messages differently from the producer's schema.
    if (messageIndexes !== null && messageName === null && schema.isMainFirst === true) {
      throw new SchemaDecodeError(`${schema.name} has no message at index ${messageIndexes.join('.')}`);
    }
    const message = types.find(schema.message ?? messageName);
    return {
      value: reader.read(bytes, from, message),
      format: 'Protobuf',
      note: messageIndexes === null ? null : `schema id ${schemaIdOf(bytes)}`,
      flaw:
        lacksIndexes &&
        'The message index after the schema id is missing, so Confluent’s deserializers will refuse such a record.',
    };
  };
  return { read, payloadReader: createProtoPayloadReader(types, reader) };
}

/**
 * The smallest byte that can begin a Protobuf message (field 1, wire type 0). A smaller byte after the schema id must
 * therefore belong to Confluent's message indexes.
 */
const lowestTag = 8;

/**
 * Parses Confluent's framing, if any. The framing starts with a zero byte, which a plain Protobuf message never does.
 *
 * Message indexes normally follow the schema id, but the kafkajs registry client omits them. If the next bytes could be
 * either indexes or the message itself, they count as indexes only if `nameAt` finds a message type for them. Otherwise
 * the schema's first message type is assumed.
 */
export function parseProtobufFraming(
  bytes: Uint8Array,
  nameAt: (messageIndexes: readonly number[]) => string | null = () => null,
): { from: number; messageIndexes: readonly number[] | null; lacksIndexes?: true } {
  if (bytes[0] !== 0 || bytes.length < confluentFramingBytes) return { from: 0, messageIndexes: null };
  const withoutIndexes = { from: confluentFramingBytes, messageIndexes: [0], lacksIndexes: true } as const;
  const first = bytes[confluentFramingBytes];
  if (first === undefined) return withoutIndexes;
  try {
    const reader = new ByteReader(bytes, confluentFramingBytes);
    const count = Number(reader.zigzag('the message index'));
    if (count < 0 || count > reader.remaining) reader.fail(`a message can’t be nested ${count} deep`);
    const messageIndexes = Array.from({ length: count }, () => Number(reader.zigzag('the message index')));
    if (first >= lowestTag && nameAt(messageIndexes) === null) return withoutIndexes;
    return { from: reader.at, messageIndexes: count === 0 ? [0] : messageIndexes };
  } catch (error) {
    if (error instanceof SchemaDecodeError && first >= lowestTag) return withoutIndexes;
    throw error;
  }
}
