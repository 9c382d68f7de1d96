// Encodes JSON as Protobuf. Accepts Protobuf's canonical JSON mapping, and also the form that the decoder displays
// (original field names, bytes as hex). Fields are written in field number order. The module does no I/O.

import { formatPrefixedHex } from '../byte-reader.ts';
import { isArray, isObject, JsonNumber, type Json, type JsonObject } from '../../json/json-tree.ts';
import { parseProtobufBytes } from '../byte-text.ts';
import { ByteWriter } from '../byte-writer.ts';
import { parseInteger } from '../decimals.ts';
import { parseDuration, parseDateTime, nanosecondsPerSecond } from '../date-times.ts';
import { formatValuePreview, ValuePathTracker, textOfNumberOrString } from '../value-problem.ts';
import { findTextConverterForMessageType } from './connect-types.ts';
import {
  type EnumType,
  type MessageField,
  type MessageType,
  type ProtoMessageTypes,
  type ScalarName,
  type ProtoFieldValueType,
} from './message-types.ts';
import { proto2GroupWireTypes } from './proto-guess.ts';
import { hasSpecialJsonForm, scalarOfWrapperType, wireTypeOf } from './proto-reader.ts';

/**
 * Returns a function that encodes JSON as the given message type. That function throws SchemaValueError if a value does
 * not match the type.
 */
export function createProtoWriter(
  types: ProtoMessageTypes,
  type: MessageType,
): (value: Json) => Uint8Array<ArrayBuffer> {
  // All nested messages share one buffer, because allocating one takes longer than encoding a small message.
  const out = new ByteWriter();
  return (value) => {
    out.truncate(0);
    new ProtoWriter(types).message(out, type, value);
    return out.toPooledBytes();
  };
}

const integerBits: ReadonlyMap<ScalarName, readonly [bits: number, isSigned: boolean]> = new Map([
  ['int32', [32, true]],
  ['sint32', [32, true]],
  ['sfixed32', [32, true]],
  ['uint32', [32, false]],
  ['fixed32', [32, false]],
  ['int64', [64, true]],
  ['sint64', [64, true]],
  ['sfixed64', [64, true]],
  ['uint64', [64, false]],
  ['fixed64', [64, false]],
]);
const lengthDelimited = 2;
/** The valid range of a Timestamp: years 1 to 9999. */
const [timestampMin, timestampMax] = [-62_135_596_800n, 253_402_300_799n];

class ProtoWriter {
  readonly #types: ProtoMessageTypes;
  readonly #tracker = new ValuePathTracker();

  constructor(types: ProtoMessageTypes) {
    this.#types = types;
  }

  message(out: ByteWriter, type: MessageType, value: Json): void {
    const wellKnownFields = this.#wellKnown(type, value);
    const fields = wellKnownFields ?? value;
    if (!isObject(fields)) return this.#fail(`an object with the fields of ${type.fullName}`, value);
    const given = this.#matchFields(type, fields);
    for (const field of type.fields.values()) {
      const one = given.get(field);
      if (one === undefined && !field.isRequired) continue;
      const write = (): void => {
        if (one !== undefined) this.#field(out, field, one.value);
        else this.#tracker.fail('this field is required');
      };
      // Leave the field name out of the error path if the value was given in a short form. The user wrote a single
      // value such as "1.5s", and never saw the fields `seconds` and `nanos`.
      if (wellKnownFields === null) this.#tracker.within(one?.name ?? field.name, write);
      else write();
    }
  }

  #fail(wanted: string, value: Json): never {
    return this.#tracker.fail(`${wanted} is needed, not ${formatValuePreview(value)}`);
  }

  /**
   * Maps each member of a JSON object to the field with that name or JSON name. A null member leaves its field unset,
   * except in fields of type Value or NullValue.
   */
  #matchFields(
    type: MessageType,
    value: JsonObject,
  ): ReadonlyMap<MessageField, { readonly name: string; readonly value: Json }> {
    const fields = indexFieldsByName(type);
    const given = new Map<MessageField, { readonly name: string; readonly value: Json }>();
    const oneofs = new Map<string, string>();
    for (const [name, each] of value) {
      const field = fields.get(name);
      if (field === undefined) {
        const names = Array.from(type.fields.values(), (one) => one.name).join(', ');
        return this.#tracker.fail(`${type.fullName} has no field "${name}". It has ${names || 'none'}`);
      }
      if (given.has(field)) this.#tracker.fail(`${field.name} is given twice`);
      if (each === null && !takesNull(field)) continue;
      const other = field.oneof === null ? undefined : oneofs.get(field.oneof);
      if (other !== undefined) this.#tracker.fail(`only one of ${other} and ${name} can be set: they are a oneof`);
      if (field.oneof !== null) oneofs.set(field.oneof, name);
      given.set(field, { name, value: each });
    }
    return given;
  }

  #field(out: ByteWriter, field: MessageField, value: Json): void {
    const { number, type, mapKey } = field;
    if (mapKey !== null) {
      if (!isObject(value)) return this.#fail('an object', value);
      for (const [key, each] of value) {
        this.#tracker.within(key, () => {
          out.varint(number * 8 + lengthDelimited);
          const lengthAt = beginLength(out);
          this.#tagged(out, 1, { kind: 'scalar', name: mapKey }, keyOf(mapKey, key));
          this.#tagged(out, 2, type, each);
          endLength(out, lengthAt);
        });
      }
      return;
    }
    if (!field.isRepeated) {
      const start = out.length;
      this.#single(out, field, value);
      if (!field.hasPresence && this.#isDefault(type, value)) out.truncate(start);
      return;
    }
    if (!isArray(value)) return this.#fail('a list', value);
    const isPacked = field.isPacked && value.length > 0;
    if (isPacked) out.varint(number * 8 + lengthDelimited);
    const lengthAt = isPacked ? beginLength(out) : null;
    for (const [index, item] of value.entries()) {
      this.#tracker.within(index, () => {
        if (field.isPacked) this.#value(out, type, item);
        else this.#single(out, field, item);
      });
    }
    if (lengthAt !== null) endLength(out, lengthAt);
  }

  #single(out: ByteWriter, { number, type, isGroup }: MessageField, value: Json): void {
    if (!isGroup || type.kind !== 'message') return this.#tagged(out, number, type, value);
    out.varint(number * 8 + proto2GroupWireTypes.start);
    this.message(out, type, value);
    out.varint(number * 8 + proto2GroupWireTypes.end);
  }

  #isDefault(type: ProtoFieldValueType, value: Json): boolean {
    if (type.kind === 'message') return false;
    if (type.kind === 'enum') return this.#enumNumber(type, value) === 0n;
    if (type.name === 'string' || type.name === 'bytes') return value === '' || value === '0x';
    if (type.name === 'bool') return value === false;
    const number = Number(value instanceof JsonNumber ? value.text : value);
    return Object.is(number, 0) || (number === 0 && integerBits.has(type.name));
  }

  #tagged(out: ByteWriter, number: number, type: ProtoFieldValueType, value: Json): void {
    out.varint(number * 8 + wireTypeOf(type));
    this.#value(out, type, value);
  }

  #value(out: ByteWriter, type: ProtoFieldValueType, value: Json): void {
    if (type.kind === 'message') {
      const lengthAt = beginLength(out);
      this.message(out, type, value);
      return endLength(out, lengthAt);
    }
    if (type.kind === 'enum') return out.varint(this.#enumNumber(type, value));
    switch (type.name) {
      case 'string':
        if (typeof value !== 'string') return this.#fail('a string', value);
        return out.protoString(this.#tracker.requireUnicode(value));
      case 'bytes': {
        const bytes = typeof value === 'string' ? parseProtobufBytes(value) : null;
        return writeLengthAndBytes(out, bytes ?? this.#fail('Base64, or 0x and pairs of hex digits,', value));
      }
      case 'bool':
        return typeof value === 'boolean' ? out.byte(value ? 1 : 0) : this.#fail('true or false', value);
      case 'float':
        return out.float(this.#number(value, Math.fround));
      case 'double':
        return out.double(this.#number(value));
      case 'sint32':
      case 'sint64':
        return out.zigzag(this.#integer(type.name, value));
      case 'fixed32':
      case 'sfixed32':
        return out.fixed32(this.#integer(type.name, value));
      case 'fixed64':
      case 'sfixed64':
        return out.fixed64(this.#integer(type.name, value));
      default:
        return out.varint(this.#integer(type.name, value));
    }
  }

  /**
   * Parses an integer and checks that it fits the type `name`. It may be in quotes, because Protobuf's JSON mapping
   * quotes 64-bit integers.
   */
  #integer(name: ScalarName, value: Json): bigint {
    const text = textOfNumberOrString(value);
    const integer = parseInteger(text) ?? this.#fail('a whole number', value);
    const [bits = 64, isSigned = true] = integerBits.get(name) ?? [];
    const fits = (isSigned ? BigInt.asIntN(bits, integer) : BigInt.asUintN(bits, integer)) === integer;
    return fits ? integer : this.#tracker.fail(`${integer} does not fit into ${name}`);
  }

  #number(value: Json, rounded = (number: number) => number): number {
    if (value === 'NaN' || value === 'Infinity' || value === '-Infinity') return Number(value);
    const text = value instanceof JsonNumber ? value.text : typeof value === 'string' && value !== '' ? value : 'x';
    const number = Number(text);
    if (Number.isNaN(number)) return this.#fail('a number', value);
    return Number.isFinite(rounded(number)) ? number : this.#tracker.fail(`${text} is too large`);
  }

  #enumNumber({ fullName, numbers }: EnumType, value: Json): bigint {
    if (value === null && fullName === 'google.protobuf.NullValue') return 0n;
    const numberForName = typeof value === 'string' ? numbers.get(value) : undefined;
    if (numberForName !== undefined) return BigInt(numberForName);
    if (value instanceof JsonNumber) return this.#integer('int32', value);
    return this.#fail(`one of ${[...numbers.keys()].join(', ')}`, value);
  }

  /**
   * Converts the short JSON form of a well-known type to its fields. For example, the Duration "1.5s" becomes seconds
   * and nanos. Returns null if the value is not in such a form.
   */
  #wellKnown(type: MessageType, value: Json): JsonObject | null {
    const connect = findTextConverterForMessageType(type);
    if (connect !== null && !isObject(value)) {
      const text = textOfNumberOrString(value);
      return connect.write(text) ?? this.#fail(`a ${connect.words},`, value);
    }
    if (!type.fullName.startsWith('google.protobuf.')) return null;
    if (scalarOfWrapperType(type.fullName) !== null) return new Map([['value', value]]);
    switch (type.fullName) {
      case 'google.protobuf.Timestamp':
        return typeof value === 'string' ? this.#timestamp(value) : null;
      case 'google.protobuf.Duration':
        if (typeof value !== 'string') return null;
        return secondsAndNanos(parseDuration(value) ?? this.#fail('a duration like "1.5s"', value));
      case 'google.protobuf.FieldMask':
        return typeof value === 'string' ? new Map([['paths', pathsOf(value)]]) : null;
      case 'google.protobuf.Struct':
        return isObject(value) ? new Map([['fields', value]]) : null;
      case 'google.protobuf.ListValue':
        return isArray(value) ? new Map([['values', value]]) : null;
      case 'google.protobuf.Value':
        return new Map([[valueField(value), value]]);
      case 'google.protobuf.Any':
        return isObject(value) && value.has('@type') ? this.#any(value) : null;
      default:
        return null;
    }
  }

  #timestamp(text: string): JsonObject {
    const time = parseDateTime(text);
    if (time === null || time.zone === null) return this.#fail('a time like "2026-01-31T12:30:00Z"', text);
    const seconds = time.nanoseconds / nanosecondsPerSecond;
    if (seconds < timestampMin || seconds > timestampMax) this.#tracker.fail('only years 1 to 9999 can be written');
    return secondsAndNanos(time.nanoseconds, true);
  }

  #any(value: JsonObject): JsonObject {
    const url = value.get('@type');
    const name = typeof url === 'string' ? url.slice(url.lastIndexOf('/') + 1) : '';
    const type = this.#types.findByFullName(name) ?? this.#tracker.fail(`the schema has no message "${name}"`);
    const inner = hasSpecialJsonForm(type)
      ? (value.get('value') ?? null)
      : new Map([...value].filter(([key]) => key !== '@type'));
    const packed = new ByteWriter();
    this.message(packed, type, inner);
    return new Map<string, Json>([
      ['type_url', url ?? ''],
      ['value', formatPrefixedHex(packed.toBytes())],
    ]);
  }
}

/** Converts a FieldMask from its JSON form to a list of paths: "user.displayName" becomes user.display_name. */
function pathsOf(mask: string): readonly string[] {
  const paths = mask.split(',').filter((path) => path !== '');
  return paths.map((path) => path.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));
}

function takesNull({ type }: MessageField): boolean {
  const name = type.kind === 'scalar' ? '' : type.fullName;
  return name === 'google.protobuf.Value' || name === 'google.protobuf.NullValue';
}

/** Converts the map keys "true" and "false" to booleans if the key type is bool. JSON keys are always strings. */
function keyOf(type: ScalarName, key: string): Json {
  return type === 'bool' && (key === 'true' || key === 'false') ? key === 'true' : key;
}

function valueField(value: Json): string {
  if (value === null) return 'null_value';
  if (value instanceof JsonNumber) return 'number_value';
  if (typeof value === 'string') return 'string_value';
  if (typeof value === 'boolean') return 'bool_value';
  return isArray(value) ? 'list_value' : 'struct_value';
}

/**
 * Splits nanoseconds into the fields `seconds` and `nanos`. In a Timestamp (`isTimestamp`), nanos is never negative. In
 * a Duration, both fields have the same sign.
 */
function secondsAndNanos(nanoseconds: bigint, isTimestamp = false): JsonObject {
  const rest = nanoseconds % nanosecondsPerSecond;
  const nanos = isTimestamp && rest < 0n ? rest + nanosecondsPerSecond : rest;
  return new Map([
    ['seconds', new JsonNumber(((nanoseconds - nanos) / nanosecondsPerSecond).toString())],
    ['nanos', new JsonNumber(nanos.toString())],
  ]);
}

const fieldsByName = new WeakMap<MessageType, ReadonlyMap<string, MessageField>>();

/** Maps each field's name and JSON name to it. If several fields share a name, the first one gets it. */
function indexFieldsByName(type: MessageType): ReadonlyMap<string, MessageField> {
  const known = fieldsByName.get(type);
  if (known !== undefined) return known;
  const fields = new Map<string, MessageField>();
  for (const field of [...type.fields.values()].toReversed()) fields.set(field.name, field).set(field.jsonName, field);
  fieldsByName.set(type, fields);
  return fields;
}

/** Reserves a byte for the length of the following bytes, and returns its position for `endLength`. */
function beginLength(out: ByteWriter): number {
  out.byte(0);
  return out.length - 1;
}

function endLength(out: ByteWriter, lengthAt: number): void {
  out.replaceWithVarint(lengthAt, out.length - lengthAt - 1);
}

function writeLengthAndBytes(out: ByteWriter, bytes: Uint8Array): void {
  out.varint(bytes.length);
  out.bytes(bytes);
}
