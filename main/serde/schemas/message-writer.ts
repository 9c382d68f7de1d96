// The door to writing: JSON as the bytes that a schema of any format makes of it. Pure.

import { bytesOfUtf8 } from '../../core/bytes.ts';
import { parseJson, printJson, type Json } from '../json/json-tree.ts';
import { avroDocument } from './avro/avro-document.ts';
import { avroEditing } from './avro/avro-editing.ts';
import { avroWriter } from './avro/avro-writer.ts';
import { jsonChecker } from './json/json-checker.ts';
import { MessageTypes } from './protobuf/message-types.ts';
import { protoWriter } from './protobuf/proto-writer.ts';

export type WritingSchema = {
  readonly kind: 'AVRO' | 'PROTOBUF' | 'JSON';
  /** With all that it refers to. */
  readonly text: string;
  /** Of Protobuf: its own file is the first one, as a registry gives them; else the one whose messages no other uses. */
  readonly isMainFirst?: boolean;
};

/** Throws InvalidSchema. */
export function protoTypes({ text, isMainFirst = true }: WritingSchema): MessageTypes {
  return new MessageTypes(text, { isMainFirst });
}

export type MessageWriter = {
  /** Of Protobuf, by full names. */
  readonly messages: readonly string[];
  /**
   * `message`: of Protobuf, null for the first one. Throws InvalidSchema for one that is not there; what it returns throws
   * ValueProblem.
   */
  writing(message: string | null): ValueWriter;
  /** Of Protobuf, the message that framing names. */
  messageAt(places: readonly number[]): string | null;
  /** A written value as JSON that is written as the same value; null: what readers show is. */
  toEdit(payload: Uint8Array): string | null;
};

export type ValueWriter = {
  readonly write: (value: Json) => Uint8Array<ArrayBuffer>;
  /** Where the Protobuf message is in its file; null for other formats. */
  readonly places: readonly number[] | null;
};

/** Throws InvalidSchema. */
export function messageWriter(schema: WritingSchema): MessageWriter {
  const { kind, text } = schema;
  switch (kind) {
    case 'AVRO': {
      const type = avroDocument(text);
      const write = avroWriter(type);
      return { ...withoutMessages, writing: () => ({ write, places: null }), toEdit: avroEditing(type) };
    }
    case 'PROTOBUF': {
      const types = protoTypes(schema);
      return {
        messages: schema.isMainFirst === false ? types.names : types.ownNames,
        writing: (message) => {
          const type = types.find(message);
          return { write: protoWriter(types, type), places: types.placesOf(type.fullName) };
        },
        messageAt: (places) => types.nameAt(places),
        toEdit: () => null,
      };
    }
    case 'JSON': {
      const check = jsonChecker(text);
      const write = (value: Json): Uint8Array<ArrayBuffer> => {
        check(value);
        return bytesOfUtf8(printJson(value));
      };
      return { ...withoutMessages, writing: () => ({ write, places: null }) };
    }
  }
}

const withoutMessages = { messages: [], messageAt: () => null, toEdit: () => null };

/** Throws JsonProblem for what is no JSON, ValueProblem for what does not fit. */
export function writeJson(writer: ValueWriter, json: string): Uint8Array<ArrayBuffer> {
  return writer.write(parseJson(json));
}
