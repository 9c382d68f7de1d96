// Decodes Protobuf messages with a schema. Absent fields are omitted, and unknown fields are shown by number. The
// module does no I/O.

import { scalarWireTypes } from './proto-file.ts';
import { ByteReader, toNumberIfSafe, formatPrefixedHex, SchemaDecodeError } from '../byte-reader.ts';
import { parseProtobufBytes } from '../byte-text.ts';
import { formatProtoDuration, formatEpochNanoseconds } from '../date-times.ts';
import { DurationValue, DecodedProtoMessage, TimeValue } from '../typed-values.ts';
import type { DecodedObject } from '../value-json.ts';
import { findTextConverterForMessageType } from './connect-types.ts';
import {
  type MessageField,
  type MessageType,
  type ProtoMessageTypes,
  type ScalarName,
  type ProtoFieldValueType,
} from './message-types.ts';
import { proto2GroupWireTypes, readLengthDelimited, readTag, readUnknownField } from './proto-guess.ts';

const depthMax = 100;
const wireNames = ['varint', '8 bytes', 'length and bytes', 'group', 'end of group', '4 bytes'] as const;

/** Reads a varint without a bigint if it is short. Every integer type but the zigzag ones gives it the same value. */
function readInteger(reader: ByteReader, label: string, convert: (value: bigint) => number | bigint): number | bigint {
  const short = reader.shortVarint();
  return short >= 0 ? short : convert(reader.varint(label));
}

const toInt32 = (value: bigint): number => Number(BigInt.asIntN(32, value));
const toInt64 = (value: bigint): number | bigint => toNumberIfSafe(BigInt.asIntN(64, value));
const toUint32 = (value: bigint): number => Number(BigInt.asUintN(32, value));

export const scalarReaders: Readonly<Record<ScalarName, (reader: ByteReader) => unknown>> = {
  double: (reader) => reader.double(),
  float: (reader) => reader.float(),
  int32: (reader) => readInteger(reader, 'an int32', toInt32),
  int64: (reader) => readInteger(reader, 'an int64', toInt64),
  uint32: (reader) => readInteger(reader, 'a uint32', toUint32),
  uint64: (reader) => readInteger(reader, 'a uint64', toNumberIfSafe),
  sint32: (reader) => Number(BigInt.asIntN(32, reader.zigzag('a sint32'))),
  sint64: (reader) => reader.long('a sint64'),
  fixed32: (reader) => reader.fixed32(),
  fixed64: (reader) => toNumberIfSafe(reader.fixed64()),
  sfixed32: (reader) => reader.fixed32() | 0,
  sfixed64: (reader) => toNumberIfSafe(BigInt.asIntN(64, reader.fixed64())),
  bool: (reader) => reader.unsigned('a bool') !== 0,
  string: (reader) => reader.string(reader.unsigned('a length'), 'a string', 'a field'),
  bytes: (reader) => formatPrefixedHex(readLengthDelimited(reader)),
};

export class ProtoReader {
  readonly #types: ProtoMessageTypes;
  readonly #defaults = new Map<MessageType, DecodedObject>();

  constructor(types: ProtoMessageTypes) {
    this.#types = types;
  }

  /**
   * Decodes a message that starts at byte `from`. Throws SchemaDecodeError if the bytes do not match the message type.
   */
  read(bytes: Uint8Array, from: number, type: MessageType): unknown {
    return this.readRemaining(new ByteReader(bytes, from), type);
  }

  /** Like `read`, for all remaining bytes of a reader. */
  readRemaining(reader: ByteReader, type: MessageType): unknown {
    return this.#message(reader, type);
  }

  /** Decodes the value of a field whose tag has been read. */
  readValue(reader: ByteReader, type: ProtoFieldValueType): unknown {
    return this.#value(reader, type);
  }

  /**
   * Decodes a message's fields up to the end of the input. For a proto2 group, pass its field number as `group`.
   * Decoding then stops at the group's end tag.
   *
   * A non-repeated message field can occur twice in the input, and Protobuf requires the two values to be merged. Pass
   * the first value as `earlier`. Types with a special JSON form, such as Timestamp, are not merged: the second value
   * replaces the first.
   */
  #message(reader: ByteReader, type: MessageType, group: number | null = null, earlier?: unknown): unknown {
    if (reader.path.length > depthMax) reader.fail('the message is nested too deeply');
    const isMerged = earlier instanceof DecodedProtoMessage && !hasSpecialJsonForm(type);
    const result = isMerged ? earlier : new DecodedProtoMessage(this.#defaultsOf(type));
    while (group !== null || reader.remaining > 0) {
      const [number, wire] = readTag(reader);
      if (wire === proto2GroupWireTypes.end && number === group) break;
      const field = type.fields.get(number);
      if (field === undefined) {
        append(result, `unknown ${number}`, readUnknownField(reader, [number, wire]));
        continue;
      }
      if (field.oneof !== null && result.size > 0) clearOtherOneofMembers(result, type, field);
      reader.within(field.name, () => this.#field(reader, field, wire, result));
    }
    return this.#toJsonForm(type.fullName, result, reader.path);
  }

  #field(reader: ByteReader, field: MessageField, wire: number, result: DecodedObject): void {
    const { name, type, mapKey, isRepeated } = field;
    if (mapKey !== null) {
      const entry = this.#entry(reader, mapKey, type, wire);
      const known = result.get(name);
      result.set(name, (known instanceof Map ? (known as DecodedObject) : new Map<string, unknown>()).set(...entry));
      return;
    }
    if (isRepeated && wire === 2 && wireTypeOf(type) !== 2) {
      // A packed field holds consecutive values without tags.
      const inner = nestedReader(reader);
      while (inner.remaining > 0) append(result, name, this.#value(inner, type));
      return;
    }
    if (isRepeated) append(result, name, this.#single(reader, field, wire));
    else result.set(name, this.#single(reader, field, wire, result.get(name)));
  }

  /**
   * Decodes one value of a field. A nested message may be length-prefixed or enclosed in proto2 group tags. Both are
   * accepted, because a schema from a registry may not show which one is used.
   */
  #single(reader: ByteReader, { number, type }: MessageField, wire: number, earlier?: unknown): unknown {
    if (type.kind === 'message' && wire === proto2GroupWireTypes.start)
      return this.#message(reader, type, number, earlier);
    expectWire(reader, type, wire);
    return this.#value(reader, type, earlier);
  }

  #entry(reader: ByteReader, mapKey: ScalarName, type: ProtoFieldValueType, wire: number): readonly [string, unknown] {
    expectWire(reader, { kind: 'scalar', name: 'bytes' }, wire);
    const entry = nestedReader(reader);
    const keyType: ProtoFieldValueType = { kind: 'scalar', name: mapKey };
    // A map entry may omit its key or its value, which then has the default of its type.
    let key = this.#defaultOf(keyType);
    let value = this.#defaultOf(type);
    while (entry.remaining > 0) {
      const [number, inner] = readTag(entry);
      if (number > 2) {
        readUnknownField(entry, [number, inner]);
        continue;
      }
      const part = number === 1 ? keyType : type;
      expectWire(entry, part, inner);
      if (number === 1) key = this.#value(entry, part);
      else value = this.#value(entry, part);
    }
    return [String(key), value];
  }

  #value(reader: ByteReader, type: ProtoFieldValueType, earlier?: unknown): unknown {
    switch (type.kind) {
      case 'scalar':
        return scalarReaders[type.name](reader);
      case 'enum': {
        const number = Number(readInteger(reader, 'an enum', toInt32));
        return type.names.get(number) ?? number;
      }
      case 'message': {
        const inner = nestedReader(reader);
        const message = this.#message(inner, type, null, earlier);
        return (message instanceof Map ? findTextConverterForMessageType(type)?.read(message) : null) ?? message;
      }
    }
  }

  /**
   * Returns the default value of each field of a message type. Singular fields that track presence are left out,
   * because for them absence means "not set".
   */
  #defaultsOf(type: MessageType): DecodedObject {
    const known = this.#defaults.get(type);
    if (known !== undefined) return known;
    const defaults: DecodedObject = new Map();
    for (const field of type.fields.values()) {
      if (field.mapKey !== null) defaults.set(field.name, new Map());
      else if (field.isRepeated) defaults.set(field.name, []);
      else if (!field.hasPresence) defaults.set(field.name, this.#defaultOf(field.type));
    }
    this.#defaults.set(type, defaults);
    return defaults;
  }

  #defaultOf(type: ProtoFieldValueType): unknown {
    if (type.kind === 'enum') return type.names.get(0) ?? 0;
    if (type.kind === 'message')
      return this.#toJsonForm(type.fullName, new DecodedProtoMessage(this.#defaultsOf(type)), []);
    return scalarDefault(type.name);
  }

  /**
   * Converts well-known messages such as Timestamp and Struct to their special JSON form. Other messages, including
   * FieldMask, are returned unchanged.
   */
  #toJsonForm(name: string, fields: DecodedObject, path: ByteReader['path']): unknown {
    if (!name.startsWith('google.protobuf.')) return fields;
    const integerField = (field: string): bigint => BigInt((fields.get(field) ?? 0) as number | bigint);
    const nanoseconds = (): bigint => integerField('seconds') * 1_000_000_000n + integerField('nanos');
    const wrapped = scalarOfWrapperType(name);
    // A wrapper such as Int32Value omits its `value` field when the value is the default: false, 0 or "".
    if (wrapped !== null) return fields.get('value') ?? scalarDefault(wrapped);
    switch (name) {
      case 'google.protobuf.Timestamp': {
        const text = formatEpochNanoseconds(nanoseconds());
        return text === null ? fields : new TimeValue(text);
      }
      case 'google.protobuf.Duration':
        return new DurationValue(formatProtoDuration(nanoseconds()));
      case 'google.protobuf.Struct':
        return fields.get('fields') ?? new Map();
      case 'google.protobuf.ListValue':
        return fields.get('values') ?? [];
      case 'google.protobuf.Value': {
        const [kind] = fields;
        return kind === undefined || kind[0] === 'null_value' ? null : kind[1];
      }
      case 'google.protobuf.Any':
        return this.#any(fields, path);
      default:
        return fields;
    }
  }

  /**
   * Decodes the message inside a `google.protobuf.Any`. Returns the raw fields if its type is unknown, its bytes do
   * not match, or it is nested too deeply. `path` is the field path of the Any.
   */
  #any(fields: DecodedObject, path: ByteReader['path']): unknown {
    const url = String(fields.get('type_url') ?? '');
    const type = this.#types.findByFullName(url.slice(url.lastIndexOf('/') + 1));
    const bytes = parseProtobufBytes(String(fields.get('value') ?? '0x'));
    if (type === null || bytes === null) return fields;
    try {
      // The packed message counts as one more level, so that nested Any values cannot bypass `depthMax`.
      const reader = new ByteReader(bytes);
      reader.path.push(...path, 'value');
      const value = this.#message(reader, type);
      const members =
        value instanceof Map && !hasSpecialJsonForm(type) ? (value as DecodedObject) : new Map([['value', value]]);
      const unpacked = new DecodedProtoMessage(members instanceof DecodedProtoMessage ? members.defaults : new Map());
      unpacked.set('@type', url);
      for (const [name, member] of members) unpacked.set(name, member);
      return unpacked;
    } catch (error) {
      if (!(error instanceof SchemaDecodeError)) throw error;
      return fields;
    }
  }
}

/** Consumes a length-delimited field and returns a reader for its contents. */
function nestedReader(reader: ByteReader): ByteReader {
  return reader.nested(reader.unsigned('a length'), 'a field');
}

/** Removes the other members of a oneof from `result`. If several members are encoded, only the last one counts. */
function clearOtherOneofMembers(result: DecodedObject, type: MessageType, member: MessageField): void {
  for (const field of type.fields.values()) {
    if (field.oneof === member.oneof && field !== member) result.delete(field.name);
  }
}

function append(result: DecodedObject, name: string, value: unknown): void {
  const known = result.get(name);
  if (Array.isArray(known)) known.push(value);
  else result.set(name, [value]);
}

/** Whether the type is a well-known message with a special JSON representation. */
export function hasSpecialJsonForm({ fullName }: MessageType): boolean {
  return /^google\.protobuf\.(?:Any|Duration|FieldMask|Struct|Timestamp|(?!Enum)\w*Value)$/.test(fullName);
}

export function scalarOfWrapperType(fullName: string): ScalarName | null {
  const name = /^google\.protobuf\.(Double|Float|Int64|UInt64|Int32|UInt32|Bool|String|Bytes)Value$/.exec(
    fullName,
  )?.[1];
  return name === undefined ? null : (name.toLowerCase() as ScalarName);
}

function scalarDefault(name: ScalarName): unknown {
  if (name === 'string') return '';
  if (name === 'bool') return false;
  return name === 'bytes' ? formatPrefixedHex(new Uint8Array()) : 0;
}

export function wireTypeOf(type: ProtoFieldValueType): number {
  return type.kind === 'scalar' ? scalarWireTypes[type.name] : type.kind === 'enum' ? 0 : 2;
}

function expectWire(reader: ByteReader, type: ProtoFieldValueType, found: number): void {
  const wanted = wireTypeOf(type);
  if (wanted === found) return;
  const name = type.kind === 'scalar' ? type.name : type.fullName;
  reader.fail(`${name} must be encoded as ${wireNames[wanted]}, not as ${wireNames[found] ?? `wire type ${found}`}`);
}
