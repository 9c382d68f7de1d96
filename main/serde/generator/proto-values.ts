// Generates a Protobuf message, in the JSON form that the Protobuf decoder produces. The module does no I/O.

import { JsonNumber, printJson, type Json } from '../json/json-tree.ts';
import { formatPrefixedHex } from '../schemas/byte-reader.ts';
import { formatEpochNanoseconds } from '../schemas/date-times.ts';
import { findTextConverterForMessageType, type ProtoMessageTextConverter } from '../schemas/protobuf/connect-types.ts';
import type { MessageField, MessageType, ScalarName, ProtoFieldValueType } from '../schemas/protobuf/message-types.ts';
import { scalarOfWrapperType } from '../schemas/protobuf/proto-reader.ts';
import { singularizeName } from './avro-values.ts';
import type { FieldValueGenerator } from './field-values.ts';
import type { SizeBudget } from './size-budget.ts';

export function generateProtoValue(
  type: MessageType,
  values: FieldValueGenerator,
  budget: SizeBudget,
  name = '',
  depth = 0,
): Json {
  const connect = depth === 0 ? null : findTextConverterForMessageType(type);
  if (connect !== null) return connectValue(connect, values, name);
  const plain = wellKnownValue(type.fullName, values, name);
  if (plain !== undefined) return plain;
  const fields = [...type.fields.values()];
  // Choose one field of each oneof.
  const oneofs = new Map<string, MessageField>();
  for (const name of new Set(fields.flatMap(({ oneof }) => oneof ?? []))) {
    oneofs.set(name, values.pick(fields.filter(({ oneof }) => oneof === name)));
  }
  const isPresent = (field: MessageField): boolean =>
    field.isRequired ||
    ((field.oneof === null || oneofs.get(field.oneof) === field) &&
      (!budget.isDeep(depth) || field.type.kind !== 'message') &&
      !(field.type.kind === 'message' && field.type.fullName === 'google.protobuf.Any'));
  return new Map(fields.filter(isPresent).map((field) => [field.name, fieldValue(field, values, budget, depth + 1)]));
}

function fieldValue(field: MessageField, values: FieldValueGenerator, budget: SizeBudget, depth: number): Json {
  const { name, type, mapKey, isRepeated } = field;
  const one = (itemName: string): Json => {
    budget.spend(field, depth);
    return type.kind === 'message'
      ? generateProtoValue(type, values, budget, itemName, depth)
      : plainValue(type, values, itemName);
  };
  if (mapKey !== null) {
    const keys = [0, 1].map(() =>
      mapKey === 'string' ? values.text('word') : printJson(scalarValue(mapKey, values, 'id')),
    );
    return new Map(keys.map((key) => [key, one(name)]));
  }
  if (!isRepeated) return one(name);
  return Array.from({ length: 1 + values.random.below(3) }, () => one(singularizeName(name)));
}

function plainValue(type: Exclude<ProtoFieldValueType, MessageType>, values: FieldValueGenerator, name: string): Json {
  if (type.kind === 'scalar') return scalarValue(type.name, values, name);
  // Skip enum value 0, which by convention means "unspecified".
  const names = [...type.names].filter(([number]) => number !== 0).map(([, each]) => each);
  return names.length === 0 ? (type.names.get(0) ?? new JsonNumber('0')) : values.pick(names);
}

function scalarValue(type: ScalarName, values: FieldValueGenerator, name: string): Json {
  switch (type) {
    case 'string':
      return values.text(name);
    case 'bytes':
      return formatPrefixedHex(values.random.bytes(8));
    case 'bool':
      return values.boolean(name);
    case 'float':
    case 'double':
      return new JsonNumber(values.number(name, { isWhole: false, min: -Infinity, max: Infinity }));
    default: {
      const max = type.endsWith('32') ? 2 ** 31 - 1 : Number.MAX_SAFE_INTEGER;
      const min = type.startsWith('u') || type.startsWith('fixed') ? 0 : -max;
      return new JsonNumber(values.number(name, { isWhole: true, min, max }));
    }
  }
}

function connectValue({ kind }: ProtoMessageTextConverter, values: FieldValueGenerator, name: string): Json {
  if (kind === 'decimal') return values.number(name, { isWhole: false, min: 0, max: Infinity });
  const [date = '', time = ''] =
    formatEpochNanoseconds(BigInt(values.timestampMs(name)) * 1_000_000n, true)?.split('T') ?? [];
  return kind === 'date' ? date : time;
}

/**
 * Generates the JSON form of a well-known type such as Timestamp. Returns undefined for a type that must be generated
 * field by field.
 */
function wellKnownValue(fullName: string, values: FieldValueGenerator, name: string): Json | undefined {
  const wrapped = scalarOfWrapperType(fullName);
  if (wrapped !== null) return scalarValue(wrapped, values, name);
  switch (fullName) {
    case 'google.protobuf.Timestamp':
      return formatEpochNanoseconds(BigInt(values.timestampMs(name)) * 1_000_000n);
    case 'google.protobuf.Duration':
      return `${values.random.below(3600)}s`;
    case 'google.protobuf.FieldMask':
      return 'name';
    case 'google.protobuf.Struct':
      return new Map([['note', values.text('note')]]);
    case 'google.protobuf.ListValue':
      return [values.text('word')];
    case 'google.protobuf.Value':
      return values.text(name);
    default:
      return undefined;
  }
}
