// Describes the input form in which a user enters a Protobuf message. The module does no I/O.

import { findTextConverterForMessageType } from '../protobuf/connect-types.ts';
import type { MessageField, MessageType, ScalarName, ProtoFieldValueType } from '../protobuf/message-types.ts';
import { scalarOfWrapperType } from '../protobuf/proto-reader.ts';
import type { FormField, InputFormDescription } from './form-type.ts';

export function buildProtobufForm(type: MessageType): InputFormDescription {
  const wrapped = scalarOfWrapperType(type.fullName);
  if (wrapped !== null) return scalarForm(wrapped);
  return wellKnown.get(type.fullName) ?? messageForm(type);
}

function messageForm({ fullName, fields }: MessageType): InputFormDescription {
  const words = fullName.slice(fullName.lastIndexOf('.') + 1);
  return { kind: 'record', words, fields: () => Array.from(fields.values(), fieldOf) };
}

const any: InputFormDescription = { kind: 'any', words: 'any JSON' };
const wellKnown: ReadonlyMap<string, InputFormDescription> = new Map<string, InputFormDescription>([
  ['google.protobuf.Timestamp', { kind: 'text', words: 'time, like 2026-01-31T12:30:00Z' }],
  ['google.protobuf.Duration', { kind: 'text', words: 'duration, like 1.5s' }],
  ['google.protobuf.FieldMask', { kind: 'text', words: 'comma-separated field names' }],
  ['google.protobuf.Struct', { kind: 'map', words: 'any properties', items: () => any }],
  ['google.protobuf.ListValue', { kind: 'list', words: 'any list', items: () => any }],
  ['google.protobuf.Value', any],
  ['google.protobuf.Any', { kind: 'any', words: 'a message as JSON, with its type as "@type"' }],
]);

function fieldOf(field: MessageField): FormField {
  const { name, jsonName, type, mapKey, isRepeated, isRequired, hasPresence, oneof } = field;
  const one = valueForm(type);
  const form: InputFormDescription =
    mapKey !== null
      ? { kind: 'map', words: `map keyed by ${mapKey}`, items: () => one }
      : isRepeated
        ? { kind: 'list', words: 'list', items: () => one }
        : one;
  const absent = isRequired
    ? null
    : mapKey !== null || isRepeated
      ? 'none'
      : hasPresence
        ? 'not set'
        : describeDefault(type);
  return { name, ...(jsonName === name ? {} : { alias: jsonName }), type: form, doc: null, absent, oneof };
}

function valueForm(type: ProtoFieldValueType): InputFormDescription {
  switch (type.kind) {
    case 'message': {
      const connect = findTextConverterForMessageType(type);
      return connect === null ? buildProtobufForm(type) : { kind: 'text', words: connect.words };
    }
    case 'enum':
      return {
        kind: 'enum',
        words: type.fullName.slice(type.fullName.lastIndexOf('.') + 1),
        symbols: [...type.numbers.keys()],
      };
    case 'scalar':
      return scalarForm(type.name);
  }
}

function scalarForm(name: ScalarName): InputFormDescription {
  if (name === 'bool') return { kind: 'truth', words: 'bool' };
  if (name === 'string') return { kind: 'text', words: 'string', isFree: true };
  if (name === 'bytes') return { kind: 'text', words: 'bytes in Base64, or as 0x and hex digits' };
  return { kind: 'number', words: name };
}

/** Describes the default value that consumers see for an unset field. */
function describeDefault(type: ProtoFieldValueType): string {
  if (type.kind === 'enum') return type.names.get(0) ?? '0';
  if (type.kind === 'message') return 'not set';
  return type.name === 'bool' ? 'false' : type.name === 'string' || type.name === 'bytes' ? 'empty' : '0';
}
