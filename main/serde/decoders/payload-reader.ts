// Reads the bytes that follow Confluent's schema id into a sink, for callers that go through many records. The module
// does no I/O.

import type { AvroPlan } from '../schemas/avro/avro-plan.ts';
import { readAvroValue } from '../schemas/avro/avro-reader.ts';
import type { ByteReader } from '../schemas/byte-reader.ts';
import type { MessageType, ProtoMessageTypes } from '../schemas/protobuf/message-types.ts';
import type { ProtoReader } from '../schemas/protobuf/proto-reader.ts';
import { listProtoNames, ProtoStream } from '../schemas/protobuf/proto-stream.ts';
import type { ValueSink } from '../schemas/value-sink.ts';

/** The texts of a `DecodeResult`: `text`, `typed` and `exactText`. The last two default to the first. */
export type TextForm = 'plain' | 'typed' | 'exact';

export type PayloadReader = {
  /** Whether the form `typed` can differ from `plain`. */
  readonly hasTypedForm: boolean;
  /** Lists the names from the schema that can appear in any form of a value that no sink receives as a tree. */
  listNames(): readonly string[];
  /**
   * Reads all remaining bytes, and returns their value if the sink builds a tree. If the sink is declined, or if this
   * returns undefined for a tree or throws, the schema's `Decoder` must decode the record instead.
   */
  read(reader: ByteReader, sink: ValueSink, form: TextForm): unknown;
};

export function createAvroPayloadReader({ plain, typed, exact }: Readonly<Record<TextForm, AvroPlan>>): PayloadReader {
  return {
    hasTypedForm: typed.hasNamed,
    listNames: () => [...typed.names, ...exact.names],
    read: (reader, sink, form) =>
      readAvroValue(form === 'plain' ? plain : form === 'exact' ? exact : typed, reader, sink),
  };
}

/** A longer list of message indexes looks like a message whose indexes are missing. */
const indexCountMax = 3;

export function createProtoPayloadReader(types: ProtoMessageTypes, treeReader: ProtoReader): PayloadReader {
  const stream = new ProtoStream(treeReader);
  const typesByIndexes = new Map<string, MessageType>();
  let firstType: MessageType | null = null;
  const findType = (indexes: readonly number[]): MessageType | null => {
    const known = typesByIndexes.get(indexes.join());
    if (known !== undefined) return known;
    const name = types.nameAt(indexes);
    if (name === null || !types.names.includes(name)) return null;
    const type = types.find(name);
    typesByIndexes.set(indexes.join(), type);
    return type;
  };
  const readType = (reader: ByteReader): MessageType | null => {
    const first = reader.byte('the message index');
    if (first === 0) return (firstType ??= findType([0]));
    if (first % 2 === 1 || first / 2 > indexCountMax) return null;
    return findType(Array.from({ length: first / 2 }, () => reader.count('the message index')));
  };
  return {
    hasTypedForm: false,
    listNames: () => listProtoNames(types.names.map((name) => types.find(name))),
    read(reader, sink) {
      const type = readType(reader);
      if (sink.buildsTree) return type === null ? undefined : treeReader.readRemaining(reader, type);
      if (type === null) sink.isDeclined = true;
      else stream.read(reader, type, sink);
      return undefined;
    },
  };
}
