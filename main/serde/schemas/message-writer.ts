// Encodes JSON values with an Avro, Protobuf or JSON schema. Pure.

import { encodeUtf8 } from '../../core/bytes.ts';
import { parseJson, printJson, type Json } from '../json/json-tree.ts';
import { parseAvroDocument } from './avro/avro-document.ts';
import { createEditableJsonDecoder } from './avro/avro-editing.ts';
import { createAvroWriter } from './avro/avro-writer.ts';
import { stripLengthPrefix } from './avro/raw-bytes.ts';
import { rejectOnStackOverflow } from './invalid-schema.ts';
import { createJsonSchemaValidator } from './json/json-checker.ts';
import { MessageTypes } from './protobuf/message-types.ts';
import { createProtoWriter } from './protobuf/proto-writer.ts';

export type WriterSchema = {
  readonly kind: 'AVRO' | 'PROTOBUF' | 'JSON';
  /** The schema text, including all referenced schemas. */
  readonly text: string;
  /** The registry's schema id. Null or absent if messages are written without framing. */
  readonly id?: number | null;
  /**
   * Protobuf only. If true (the default), the first file is the main one, as in a registry. If false, the main file is
   * the one that no other file uses.
   */
  readonly isMainFirst?: boolean;
};

/** Parses the message types of a Protobuf schema. Throws InvalidSchema. */
export function parseProtoMessageTypes({ text, isMainFirst = true }: WriterSchema): MessageTypes {
  return new MessageTypes(text, { isMainFirst });
}

export type MessageWriter = {
  /** The full names of the Protobuf message types. Empty for other formats. */
  readonly messages: readonly string[];
  /**
   * Returns the writer for a Protobuf message type, or for the first type if `message` is null. Throws InvalidSchema
   * for an unknown type. The returned writer throws ValueProblem.
   */
  writing(message: string | null): ValueWriter;
  /** Returns the Protobuf message type for the message indexes of the framing. */
  messageAt(messageIndexes: readonly number[]): string | null;
  /**
   * Returns JSON that encodes back to the same value as `payload`, or null if the decoder's usual output should be
   * used.
   */
  toEdit(payload: Uint8Array): string | null;
};

export type ValueWriter = {
  readonly write: (value: Json) => Uint8Array<ArrayBuffer>;
  /** The Protobuf message indexes, or null for other formats. */
  readonly messageIndexes: readonly number[] | null;
};

/** Compiles a schema into an encoder for JSON values. Throws InvalidSchema. */
export function createMessageWriter(schema: WriterSchema): MessageWriter {
  const { kind, text } = schema;
  switch (kind) {
    case 'AVRO': {
      const type = parseAvroDocument(text);
      const write = createAvroWriter(type);
      if (type.kind === 'bytes' && typeof schema.id === 'number') {
        return {
          ...withoutMessages,
          writing: () => ({ write: (value) => stripLengthPrefix(write(value)), messageIndexes: null }),
        };
      }
      const toEdit = rejectOnStackOverflow(() => createEditableJsonDecoder(type));
      return { ...withoutMessages, writing: () => ({ write, messageIndexes: null }), toEdit };
    }
    case 'PROTOBUF': {
      const types = parseProtoMessageTypes(schema);
      return {
        messages: schema.isMainFirst === false ? types.names : types.ownNames,
        writing: (message) => {
          const type = types.find(message);
          return { write: createProtoWriter(types, type), messageIndexes: types.messageIndexesOf(type.fullName) };
        },
        messageAt: (messageIndexes) => types.nameAt(messageIndexes),
        toEdit: () => null,
      };
    }
    case 'JSON': {
      const check = createJsonSchemaValidator(text);
      const write = (value: Json): Uint8Array<ArrayBuffer> => {
        check(value);
        return encodeUtf8(printJson(value));
      };
      return { ...withoutMessages, writing: () => ({ write, messageIndexes: null }) };
    }
  }
}

const withoutMessages = { messages: [], messageAt: () => null, toEdit: () => null };

/** Throws JsonProblem for invalid JSON, and ValueProblem if the value does not match the schema. */
export function encodeJsonText(writer: ValueWriter, json: string): Uint8Array<ArrayBuffer> {
  return writer.write(parseJson(json));
}
