// Builds the codec for one version of a message from the codecs of its fields. Errors carry the path of the field, and
// every length is checked before anything is allocated.
//
// Hot loops use indexes instead of iterators. An iterator allocates memory until V8 has optimized the code, and on an
// idle broker V8 never does.

import { addFieldPathToError, ProtocolError, UnsupportedVersionError } from './protocol-error.ts';
import type { Field, Fields, PrimitiveKind, UnknownTaggedField } from './fields.ts';
import {
  toCallableCodec,
  compileStructReader,
  compileStructWriter,
  type ResolvedValueCodec,
  type StructCodecSpec,
  type StructField,
  type ValueCodec,
  type StructValues,
} from './struct-functions.ts';
import { includesVersion, parseVersions } from './versions.ts';
import type { WireReader } from './wire-reader.ts';
import { bytesLength, WireWriter, type Bytes } from './wire-writer.ts';

export type Codec = {
  /** The minimum encoded size of a value. */
  readonly bytesMin: number;
  readonly read: (reader: WireReader) => StructValues;
  readonly write: (writer: WireWriter, value: StructValues) => void;
};

function existsIn(versions: string | null, version: number): boolean {
  return versions !== null && includesVersion(parseVersions(versions), version);
}

function isStructFields(element: Field['element']): element is Fields {
  return element !== null && typeof element !== 'string';
}

/**
 * Returns the value that a field has when it is absent. A struct's default is frozen, because all decoded messages
 * share it.
 */
export function fieldDefault(field: Field): unknown {
  if (field.kind !== 'struct' || field.default === null) return field.default;
  return Object.freeze(structDefaults(isStructFields(field.element) ? field.element : {}));
}

/** Returns a struct with every field set to its default. */
export function structDefaults(fields: Fields): StructValues {
  const values: StructValues = {};
  for (const [name, field] of Object.entries(fields)) values[name] = fieldDefault(field);
  return values;
}

type IsDefault = (value: unknown) => boolean;

/** Returns a predicate that checks whether a value equals the field's default, in which case it can be omitted. */
export function compileDefaultValueCheck(field: Field): IsDefault {
  const isDefault = compileIsDefaultNonNull(field);
  return (value) => value === undefined || (value === null ? field.default === null : isDefault(value));
}

/** Like `compileDefaultValueCheck`, for a value that is neither undefined nor null. */
function compileIsDefaultNonNull({ kind, element, default: defaultValue }: Field): IsDefault {
  if (defaultValue === null) return () => false;
  switch (kind) {
    case 'array':
      return (value) => (value as readonly unknown[]).length === 0;
    case 'bytes':
    case 'records':
      return (value) => bytesLength(value as Bytes) === 0;
    case 'struct':
      return isDefaultStruct(isStructFields(element) ? element : {});
    case 'int64':
    case 'int64Saturating':
      // Kafka's default for `highWatermark` in a Fetch request is 2^63−1, which a JavaScript number cannot hold. The
      // schema here uses 2^53−1 instead, so treat both values as the default.
      return (value) =>
        value === defaultValue || (value === 0x7fffffffffffffffn && defaultValue === Number.MAX_SAFE_INTEGER);
    case 'float64':
      return (value) => Object.is(value, defaultValue);
    default:
      return (value) => value === defaultValue;
  }
}

function isDefaultStruct(fields: Fields): IsDefault {
  const checks = Object.entries(fields).map(([name, field]) => ({ name, isDefault: compileDefaultValueCheck(field) }));
  return (value) => {
    for (const { name, isDefault } of checks) if (!isDefault((value as StructValues)[name])) return false;
    const unknown = (value as StructValues)['unknownTaggedFields'] as readonly UnknownTaggedField[] | undefined;
    return unknown === undefined || unknown.length === 0;
  };
}

/** Builds the codec for one version of a struct or message body. */
export function compileCodec(fields: Fields, version: number, flexible: boolean): Codec {
  const all: StructField[] = [];
  const tagged: TaggedCodec[] = [];
  const missing: OptionalField[] = [];
  let bytesMin = flexible ? 1 : 0;
  for (const [name, field] of Object.entries(fields)) {
    let codec: ValueCodec | null = null;
    if (!existsIn(field.versions, version)) {
      if (!field.ignorable) missing.push({ name, isDefault: compileDefaultValueCheck(field) });
    } else if (existsIn(field.tagged, version)) {
      const inTag = toCallableCodec(compileField(field, version, flexible, true));
      tagged.push({ name, isDefault: compileDefaultValueCheck(field), tag: field.tag, codec: inTag });
    } else {
      codec = compileField(field, version, flexible, false);
      bytesMin += codec.bytesMin;
    }
    all.push({ name, default: fieldDefault(field), codec });
  }
  tagged.sort((a, b) => a.tag - b.tag);
  const struct: StructCodecSpec = {
    fields: all,
    readTagged: flexible ? (reader, values, count) => readTagged(reader, values, count, tagged) : null,
    writeRest: (writer, values) => {
      rejectUnsupportedFields(values, missing, version);
      if (flexible) writeTagged(writer, values, tagged);
      else rejectUnknownTags(values, version);
    },
  };
  return { bytesMin, read: compileStructReader(struct), write: compileStructWriter(struct) };
}

const noTags: readonly UnknownTaggedField[] = [];

type OptionalField = { readonly name: string; readonly isDefault: IsDefault };
type TaggedCodec = OptionalField & { readonly tag: number; readonly codec: ResolvedValueCodec };

function rejectUnsupportedFields(values: StructValues, missing: readonly OptionalField[], version: number): void {
  for (let index = 0; index < missing.length; index++) {
    const field = missing[index] as OptionalField;
    if (!isPresent(field, values)) continue;
    const reason = `version ${version} does not have this field, and its value is not the default`;
    throw new UnsupportedVersionError(reason).prependPath(field.name);
  }
}

function rejectUnknownTags(values: StructValues, version: number): void {
  const unknown = values['unknownTaggedFields'] as readonly UnknownTaggedField[] | undefined;
  if (unknown !== undefined && unknown.length > 0) {
    throw new UnsupportedVersionError(`version ${version} has no tagged fields`).prependPath('unknownTaggedFields');
  }
}

function readTagged(reader: WireReader, values: StructValues, count: number, tagged: readonly TaggedCodec[]): void {
  if (count * 2 > reader.remaining) throw new ProtocolError(`${count} tagged fields do not fit in the bytes left`);
  const unknown: UnknownTaggedField[] = [];
  for (let index = 0; index < count; index++) {
    const tag = reader.unsignedVarint();
    const size = reader.unsignedVarint();
    const known = tagged.find((candidate) => candidate.tag === tag);
    if (known === undefined) {
      unknown.push({ tag, data: reader.raw(size) });
      continue;
    }
    const end = reader.position + size;
    try {
      values[known.name] = known.codec.read(reader);
      if (reader.position !== end)
        throw new ProtocolError(`tagged field does not have its declared size of ${size} bytes`);
    } catch (error) {
      throw addFieldPathToError(error, known.name);
    }
  }
  if (unknown.length > 0) values['unknownTaggedFields'] = unknown;
}

function writeTagged(writer: WireWriter, values: StructValues, tagged: readonly TaggedCodec[]): void {
  const unknown = (values['unknownTaggedFields'] ?? noTags) as readonly UnknownTaggedField[];
  let count = 0;
  for (let index = 0; index < tagged.length; index++) if (isPresent(tagged[index] as TaggedCodec, values)) count++;
  writer.unsignedVarint(count + unknown.length);
  if (count + unknown.length === 0) return;
  if (unknown.length === 0) {
    for (const field of tagged) if (isPresent(field, values)) writeKnownTag(writer, field, values);
    return;
  }
  const present = tagged.filter((field) => isPresent(field, values));
  // Kafka requires tagged fields in ascending order of tag, so merge the known and unknown ones.
  const steps: { tag: number; run: () => void }[] = [
    ...present.map((field) => ({ tag: field.tag, run: () => writeKnownTag(writer, field, values) })),
    ...unknown.map((field) => ({ tag: field.tag, run: () => writeUnknownTag(writer, field) })),
  ];
  steps.sort((a, b) => a.tag - b.tag);
  for (const step of steps) step.run();
}

function isPresent({ name, isDefault }: OptionalField, values: StructValues): boolean {
  return !isDefault(values[name]);
}

function writeKnownTag(writer: WireWriter, tagged: TaggedCodec, values: StructValues): void {
  // A tagged field's size is written before its value. Encode the value separately first to learn its size.
  const scratch = new WireWriter(64);
  try {
    tagged.codec.write(scratch, values[tagged.name]);
  } catch (error) {
    throw addFieldPathToError(error, tagged.name);
  }
  writer.unsignedVarint(tagged.tag);
  writer.unsignedVarint(scratch.size);
  writer.append(scratch);
}

function writeUnknownTag(writer: WireWriter, field: UnknownTaggedField): void {
  writer.unsignedVarint(field.tag);
  writer.unsignedVarint(field.data.length);
  writer.raw(field.data);
}

function compileField(field: Field, version: number, messageFlexible: boolean, inTag: boolean): ValueCodec {
  const flexible = field.flexible === null ? messageFlexible : existsIn(field.flexible, version);
  const nullable = existsIn(field.nullable, version);
  if (field.kind === 'array') return compileArray(field, version, flexible, nullable);
  if (field.kind === 'struct') {
    const codec = compileCodec(isStructFields(field.element) ? field.element : {}, version, flexible);
    return nullable ? nullableStruct(codec, inTag) : requiredStruct(codec);
  }
  const codec = primitiveCodec(field.kind, flexible);
  return nullable ? codec : rejectNull(codec, field.kind);
}

function requiredStruct(codec: Codec): ValueCodec {
  return {
    bytesMin: codec.bytesMin,
    read: codec.read,
    write: (writer, value) => codec.write(writer, requireValues(value)),
  };
}

function requireValues(value: unknown): StructValues {
  if (typeof value !== 'object' || value === null) throw new ProtocolError('must not be null');
  return value as StructValues;
}

/**
 * Wraps a struct's codec with the prefix that marks null. The prefix is normally an int8: −1 for null and 1 otherwise.
 * In a tagged field it is a varint: 0 for null and 1 otherwise.
 */
function nullableStruct(codec: Codec, inTag: boolean): ValueCodec {
  return {
    bytesMin: 1,
    read: (reader) => {
      const isNull = inTag ? reader.unsignedVarint() === 0 : reader.int8() < 0;
      return isNull ? null : codec.read(reader);
    },
    write: (writer, value) => {
      if (inTag) writer.unsignedVarint(value === null ? 0 : 1);
      else writer.int8(value === null ? -1 : 1);
      if (value !== null) codec.write(writer, value as StructValues);
    },
  };
}

const nullableKinds: ReadonlySet<PrimitiveKind> = new Set<PrimitiveKind>(['string', 'bytes', 'records']);

/**
 * Wraps a string or bytes codec so that it rejects null. The wire format can encode null in any version, even where the
 * schema does not allow it.
 */
function rejectNull(nullable: ValueCodec, kind: PrimitiveKind): ValueCodec {
  if (!nullableKinds.has(kind)) return nullable;
  const codec = toCallableCodec(nullable);
  return {
    bytesMin: codec.bytesMin,
    read: (reader) => {
      const value = codec.read(reader);
      if (value === null) throw new ProtocolError('must not be null');
      return value;
    },
    write: (writer, value) => {
      if (value === null) throw new ProtocolError('must not be null');
      codec.write(writer, value);
    },
  };
}

function compileArray(field: Field, version: number, flexible: boolean, nullable: boolean): ValueCodec {
  const element = toCallableCodec(elementCodec(field.element, version, flexible));
  // A struct with no fields would take zero bytes in a non-flexible version. Like Kafka, assume at least one byte per
  // element, so that a huge array length is still rejected.
  const elementBytesMin = Math.max(1, element.bytesMin);
  const readElement = element.read;
  const writeElement = element.write;
  return {
    bytesMin: flexible ? 1 : 4,
    read: (reader) => {
      const count = flexible ? reader.compactArrayCount(elementBytesMin) : reader.arrayCount(elementBytesMin);
      if (count < 0) {
        if (nullable) return null;
        throw new ProtocolError('must not be null');
      }
      // Allocate the array at its exact size to save memory. V8 adds sixteen spare slots to an array that grows, and
      // cluster metadata keeps several arrays per partition.
      const values = new Array<unknown>(count);
      let index = 0;
      try {
        for (; index < count; index++) values[index] = readElement(reader);
      } catch (error) {
        throw addFieldPathToError(error, `[${index}]`);
      }
      return values;
    },
    write: (writer, value) => {
      if (value === null) {
        if (!nullable) throw new ProtocolError('must not be null');
        if (flexible) writer.unsignedVarint(0);
        else writer.int32(-1);
        return;
      }
      const values = value as readonly unknown[];
      if (flexible) writer.unsignedVarint(values.length + 1);
      else writer.int32(values.length);
      let index = 0;
      try {
        for (; index < values.length; index++) writeElement(writer, values[index]);
      } catch (error) {
        throw addFieldPathToError(error, `[${index}]`);
      }
    },
  };
}

function elementCodec(element: Field['element'], version: number, flexible: boolean): ValueCodec {
  if (element === null) throw new TypeError('an array needs an element type');
  if (typeof element !== 'string') return requiredStruct(compileCodec(element, version, flexible));
  return rejectNull(primitiveCodec(element, flexible), element);
}

function primitiveCodec(kind: PrimitiveKind, flexible: boolean): ValueCodec {
  const methodCodec = (method: keyof WireReader & keyof WireWriter, bytesMin: number) => ({
    bytesMin,
    read: method,
    write: method,
  });
  switch (kind) {
    case 'bool':
    case 'int8':
      return methodCodec(kind, 1);
    case 'int16':
    case 'uint16':
      return methodCodec(kind, 2);
    case 'int32':
    case 'uint32':
      return methodCodec(kind, 4);
    case 'int64':
    case 'float64':
      return methodCodec(kind, 8);
    case 'int64Saturating':
    case 'int64Exact':
      return { bytesMin: 8, read: kind, write: 'int64' };
    case 'uuid':
      return methodCodec(kind, 16);
    case 'string':
      return flexible ? methodCodec('compactString', 1) : methodCodec('string', 2);
    case 'bytes':
    case 'records':
      return flexible ? methodCodec('compactBytes', 1) : methodCodec('bytes', 4);
  }
}
