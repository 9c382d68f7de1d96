// Encodes JSON values with an Avro, Protobuf or JSON schema. The module does no I/O.

import { encodeUtf8 } from '../../core/encoding/bytes.ts';
import { parseJson, type Json } from '../json/json-tree.ts';
import { parseAvroDocument } from './avro/avro-document.ts';
import { createAvroToEditableJsonConverter } from './avro/avro-editing.ts';
import { createAvroWriter, type AvroJsonEncoding } from './avro/avro-writer.ts';
import { stripLengthPrefix } from './avro/raw-bytes.ts';
import { withSchemaStackOverflowGuard } from './invalid-schema.ts';
import { createJsonSchemaValidator } from './json/json-checker.ts';
import { ProtoMessageTypes } from './protobuf/message-types.ts';
import { createProtoWriter } from './protobuf/proto-writer.ts';

export type WriterSchema = {
  readonly kind: 'AVRO' | 'PROTOBUF' | 'JSON';
  /** The schema text, including all referenced schemas. */
  readonly text: string;
  /** The schema's id in the registry. Null or absent if messages are written without a schema id. */
  readonly id?: number | null;
  /**
   * Whether the first of several concatenated .proto files in `text` is the main file. Defaults to true. If false, the
   * main file is inferred from the references between the files.
   */
  readonly isMainFirst?: boolean;
  /** How the JSON for an Avro schema spells decimals and bytes. Defaults to `plain`. */
  readonly jsonEncoding?: AvroJsonEncoding;
};

/** Parses the message types of a Protobuf schema. Throws InvalidSchema. */
export function parseProtoMessageTypes({ text, isMainFirst = true }: WriterSchema): ProtoMessageTypes {
  return new ProtoMessageTypes(text, { isMainFirst });
}

export type MessageWriter = {
  /** The full names of the Protobuf message types that the user can choose from. Empty for other formats. */
  readonly messages: readonly string[];
  /**
   * Returns the encoder for the Protobuf message type `message`, or for the main file's first message if `message` is
   * null. Other formats ignore `message`. Throws InvalidSchema for an unknown type.
   */
  writerFor(message: string | null): ValueWriter;
  /**
   * Returns the full name of the Protobuf message type that Confluent's message indexes select, or null if there is
   * none.
   */
  messageAt(messageIndexes: readonly number[]): string | null;
  /**
   * Decodes an Avro payload to JSON for editing, with union branch names where they are needed.
   *
   * Returns null if the format is not Avro or the payload cannot be decoded. Also returns null if the schema is plain
   * `bytes` and has a schema id. In these cases, the caller uses the record's displayed text.
   */
  decodeForEditing(payload: Uint8Array): string | null;
};

export type ValueWriter = {
  readonly write: (value: Json) => Uint8Array<ArrayBuffer>;
  /**
   * Confluent's message indexes for the Protobuf message type. Null for other formats, and for a type outside the main
   * file.
   */
  readonly messageIndexes: readonly number[] | null;
};

/** Compiles a schema into an encoder for JSON values. Throws InvalidSchema. */
export function createMessageWriter(schema: WriterSchema): MessageWriter {
  const { kind, text } = schema;
  switch (kind) {
    case 'AVRO': {
      const type = parseAvroDocument(text);
      const write = createAvroWriter(type, schema.jsonEncoding);
      if (type.kind === 'bytes' && typeof schema.id === 'number') {
        return {
          ...withoutMessages,
          writerFor: () => ({ write: (value) => stripLengthPrefix(write(value)), messageIndexes: null }),
        };
      }
      const decodeForEditing = withSchemaStackOverflowGuard(() => createAvroToEditableJsonConverter(type));
      return {
        ...withoutMessages,
        writerFor: () => ({ write, messageIndexes: null }),
        decodeForEditing: decodeForEditing,
      };
    }
    case 'PROTOBUF': {
      const types = parseProtoMessageTypes(schema);
      return {
        messages: schema.isMainFirst === false ? types.names : types.mainFileNames,
        writerFor: (message) => {
          const type = types.find(message);
          return { write: createProtoWriter(types, type), messageIndexes: types.messageIndexesOf(type.fullName) };
        },
        messageAt: (messageIndexes) => types.nameAt(messageIndexes),
        decodeForEditing: () => null,
      };
    }
    case 'JSON': {
      const check = createJsonSchemaValidator(text);
      const write = (value: Json): Uint8Array<ArrayBuffer> => encodeUtf8(check(value));
      return { ...withoutMessages, writerFor: () => ({ write, messageIndexes: null }) };
    }
  }
}

const withoutMessages = { messages: [], messageAt: () => null, decodeForEditing: () => null };

/**
 * Parses JSON text and encodes it. Throws JsonParseError for invalid JSON, and SchemaValueError if the value does not
 * match the schema.
 */
export function encodeJsonText(writer: ValueWriter, json: string): Uint8Array<ArrayBuffer> {
  return writer.write(parseJson(json));
}
