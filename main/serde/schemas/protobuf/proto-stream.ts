// Passes a Protobuf message to a sink field by field, without a tree. That is possible if no later field changes an
// earlier one, which holds for the output of serializers. A message with merged or unknown fields, or with groups, is
// declined and left to proto-reader.ts, as is the wording of every error. The module does no I/O.

import { quoteJsonString } from '../../json/exact-json.ts';
import type { ByteReader } from '../byte-reader.ts';
import { formatEpochSeconds } from '../date-times.ts';
import { TimeValue, TypedText } from '../typed-values.ts';
import { createJsonFragment, type JsonFragment, punctuation, type ValueSink } from '../value-sink.ts';
import { findTextConverterForMessageType } from './connect-types.ts';
import type { MessageField, MessageType, ProtoFieldValueType, ScalarName } from './message-types.ts';
import { type ProtoReader, scalarReaders, wireTypeOf } from './proto-reader.ts';

/** Less than the limit of proto-reader.ts, which therefore decides about every deeper message. */
const depthMax = 50;
const lengthDelimited = 2;
const [firstVarintTag, secondVarintTag] = [8, 16];
const nanosMax = 999_999_999;

/** How to read one value. `converted` is a message that is not shown as an object of its fields. */
type ValueStep = {
  readonly kind: 'string' | 'bytes' | 'scalar' | 'enum' | 'message' | 'timestamp' | 'converted';
  readonly type: ProtoFieldValueType;
  readonly wire: number;
  readonly readScalar: (reader: ByteReader) => unknown;
  readonly symbols: ReadonlyMap<number, JsonFragment>;
  /** The fields of a message by their number. They are planned when the first such message is read. */
  fields: ReadonlyMap<number, FieldStep> | null;
};

type FieldStep = {
  readonly field: MessageField;
  readonly label: JsonFragment;
  readonly value: ValueStep;
  /** Fields that replace each other share a slot. These are the members of a oneof. */
  readonly slot: number;
};

export class ProtoStream {
  readonly #treeReader: ProtoReader;
  readonly #steps = new Map<ProtoFieldValueType, ValueStep>();
  /** The slots that the messages being read have filled, from the outermost message on. */
  readonly #filledSlots: number[] = [];

  constructor(treeReader: ProtoReader) {
    this.#treeReader = treeReader;
  }

  /** Reads all remaining bytes. The sink must not build a tree. Throws SchemaDecodeError if the bytes do not match. */
  read(reader: ByteReader, type: MessageType, sink: ValueSink): void {
    const step = this.#stepOf(type);
    if (step.kind !== 'message' || !this.#message(reader, reader.at + reader.remaining, step, sink, 0))
      sink.isDeclined = true;
  }

  /** Returns false, like the methods below, to decline the message. `slotsFrom` is its part of `#filledSlots`. */
  #message(reader: ByteReader, end: number, step: ValueStep, sink: ValueSink, slotsFrom: number): boolean {
    if (reader.path.length > depthMax) return false;
    const fields = (step.fields ??= this.#planFields(step.type));
    const filled = this.#filledSlots;
    let slotsEnd = slotsFrom;
    let highestSlot = 0;
    sink.syntax(punctuation.openObject);
    while (reader.at < end) {
      const tag = reader.unsigned('a tag');
      const next = fields.get(Math.floor(tag / 8));
      if (next === undefined) return false;
      if (next.slot > highestSlot) highestSlot = next.slot;
      else if (filled.slice(slotsFrom, slotsEnd).includes(next.slot)) return false;
      if (slotsEnd > slotsFrom) sink.syntax(punctuation.comma);
      filled[slotsEnd++] = next.slot;
      sink.syntax(next.label);
      reader.path.push(next.field.name);
      if (!this.#field(reader, end, tag, next, sink, slotsEnd)) return false;
      reader.path.pop();
    }
    sink.syntax(punctuation.closeObject);
    return reader.at === end;
  }

  /** Reads all consecutive occurrences of a field. */
  #field(reader: ByteReader, end: number, tag: number, step: FieldStep, sink: ValueSink, slotsEnd: number): boolean {
    const { field, value } = step;
    const wire = tag % 8;
    if (field.mapKey !== null) {
      if (wire !== lengthDelimited) return false;
      const keys = new Set<string>();
      do {
        sink.syntax(keys.size === 0 ? punctuation.openObject : punctuation.comma);
        if (!this.#entry(reader, field.mapKey, value, keys, sink, slotsEnd)) return false;
      } while (skipTag(reader, end, tag));
      sink.syntax(punctuation.closeObject);
      return true;
    }
    if (!field.isRepeated) return wire === value.wire && this.#value(reader, value, sink, slotsEnd);
    if (wire !== value.wire && wire !== lengthDelimited) return false;
    const packedEnd = wire === value.wire ? null : readEnd(reader);
    // An empty packed field is not shown at all.
    if (packedEnd === reader.at) return false;
    let separator = punctuation.openList;
    do {
      sink.syntax(separator);
      separator = punctuation.comma;
      if (!this.#value(reader, value, sink, slotsEnd)) return false;
    } while (packedEnd === null ? skipTag(reader, end, tag) : reader.at < packedEnd);
    sink.syntax(punctuation.closeList);
    return packedEnd === null || reader.at === packedEnd;
  }

  #entry(
    reader: ByteReader,
    keyType: ScalarName,
    value: ValueStep,
    keys: Set<string>,
    sink: ValueSink,
    slotsEnd: number,
  ): boolean {
    const end = readEnd(reader);
    if (!skipTag(reader, end, firstVarintTag + wireTypeOf({ kind: 'scalar', name: keyType }))) return false;
    const keyAt = reader.at;
    const key = String(scalarReaders[keyType](reader));
    if (keys.size === keys.add(key).size) return false;
    if (keyType === 'string') {
      reader.at = keyAt;
      sink.string(reader, reader.unsigned('a length'));
    } else sink.tree(key);
    sink.syntax(punctuation.colon);
    if (!skipTag(reader, end, secondVarintTag + value.wire)) return false;
    return this.#value(reader, value, sink, slotsEnd) && reader.at === end;
  }

  #value(reader: ByteReader, step: ValueStep, sink: ValueSink, slotsEnd: number): boolean {
    switch (step.kind) {
      case 'string':
        sink.string(reader, reader.unsigned('a length'));
        return true;
      case 'scalar':
        sink.scalar(step.readScalar(reader));
        return true;
      case 'enum': {
        const number = Number(step.readScalar(reader));
        const symbol = step.symbols.get(number);
        if (symbol === undefined) sink.scalar(number);
        else sink.syntax(symbol);
        return true;
      }
      case 'message':
        return this.#message(reader, readEnd(reader), step, sink, slotsEnd);
      case 'bytes':
        sink.hex(reader, reader.unsigned('a length'), 'a field');
        return true;
      case 'timestamp':
      case 'converted': {
        if (step.kind === 'timestamp' && readUsualTimestamp(reader, sink)) return true;
        const value = this.#treeReader.readValue(reader, step.type);
        if (typeof value === 'number' || typeof value === 'boolean' || value instanceof TypedText) sink.scalar(value);
        else sink.tree(value);
        return true;
      }
    }
  }

  /** A type with two fields of the same name gets no fields, because those would be merged. */
  #planFields(type: ProtoFieldValueType): ReadonlyMap<number, FieldStep> {
    const fields = type.kind === 'message' ? [...type.fields.values()] : [];
    if (new Set(fields.map(({ name }) => name)).size < fields.length) return new Map();
    const lastMembers = new Map(fields.map(({ oneof, number }) => [oneof, number]));
    return new Map(
      fields.map((field) => {
        const slot = field.oneof === null ? field.number : (lastMembers.get(field.oneof) ?? 0);
        const label = createJsonFragment(`${quoteJsonString(field.name)}:`);
        return [field.number, { field, label, value: this.#stepOf(field.type), slot }];
      }),
    );
  }

  #stepOf(type: ProtoFieldValueType): ValueStep {
    let step = this.#steps.get(type);
    if (step === undefined) this.#steps.set(type, (step = planValue(type)));
    return step;
  }
}

function planValue(type: ProtoFieldValueType): ValueStep {
  const names = type.kind === 'enum' ? [...type.names] : [];
  return {
    kind: kindOf(type),
    type,
    wire: wireTypeOf(type),
    readScalar: scalarReaders[type.kind === 'scalar' ? type.name : 'int32'],
    symbols: new Map(names.map(([number, name]) => [number, createJsonFragment(quoteJsonString(name))])),
    fields: null,
  };
}

function kindOf(type: ProtoFieldValueType): ValueStep['kind'] {
  if (type.kind === 'enum') return 'enum';
  if (type.kind === 'scalar') return type.name === 'string' || type.name === 'bytes' ? type.name : 'scalar';
  if (isStandardTimestamp(type)) return 'timestamp';
  const isConverted = type.fullName.startsWith('google.protobuf.') || findTextConverterForMessageType(type) !== null;
  return isConverted ? 'converted' : 'message';
}

/** A schema may bring its own file with a message of this name. */
function isStandardTimestamp({ fullName, fields }: MessageType): boolean {
  if (fullName !== 'google.protobuf.Timestamp') return false;
  const declarations = Array.from(fields.values(), ({ number, name, type, isRepeated, mapKey, oneof }) =>
    type.kind === 'scalar' && !isRepeated && mapKey === null && oneof === null ? `${number} ${type.name} ${name}` : '',
  );
  return declarations.join() === '1 int64 seconds,2 int32 nanos';
}

/** Consumes nothing and returns false unless the Timestamp is a time from 1970 to 9999, with its fields in order. */
function readUsualTimestamp(reader: ByteReader, sink: ValueSink): boolean {
  const start = reader.at;
  const end = readEnd(reader);
  const seconds = skipTag(reader, end, firstVarintTag) ? reader.unsigned('an int64') : 0;
  const nanos = skipTag(reader, end, secondVarintTag) ? reader.unsigned('an int32') : 0;
  const text = reader.at === end && nanos <= nanosMax ? formatEpochSeconds(seconds, nanos, false) : null;
  if (text === null) reader.at = start;
  else sink.scalar(new TimeValue(text));
  return text !== null;
}

/** Reads a length, and returns the position at which that many bytes end. */
function readEnd(reader: ByteReader): number {
  const length = reader.unsigned('a length');
  return reader.at + length;
}

/** Consumes the next tag if there is one before `end` and it equals `tag`. */
function skipTag(reader: ByteReader, end: number, tag: number): boolean {
  const { at } = reader;
  if (at < end && reader.unsigned('a tag') === tag) return true;
  reader.at = at;
  return false;
}

/** Lists the names of the fields and enum values that can appear in messages of these types, outside of an Any. */
export function listProtoNames(roots: readonly MessageType[]): readonly string[] {
  const types = new Set<ProtoFieldValueType>(roots);
  const names = new Set<string>();
  for (const type of types) {
    if (type.kind === 'enum') for (const name of type.names.values()) names.add(name);
    if (type.kind !== 'message') continue;
    for (const field of type.fields.values()) {
      names.add(field.name);
      types.add(field.type);
    }
  }
  return [...names];
}
