// Checks that a default value in an Avro schema has the right JSON form for its type. Enum symbols and the sizes of
// fixed types are not checked. The module does no I/O.

import { isArray, isObject, JsonNumber, type Json } from '../../json/json-tree.ts';
import { resolveType, type AvroType } from './avro-types.ts';

export function isValidAvroDefault(type: AvroType, value: Json | undefined): boolean {
  const resolved = resolveType(type);
  switch (resolved.kind) {
    case 'null':
      return value === null;
    case 'boolean':
      return typeof value === 'boolean';
    case 'int':
      return isInteger(value, 32);
    case 'long':
      return isInteger(value, 64);
    case 'float':
    case 'double':
      return value instanceof JsonNumber || value === 'NaN' || value === 'Infinity' || value === '-Infinity';
    case 'bytes':
    case 'string':
    case 'enum':
    case 'fixed':
      return typeof value === 'string';
    case 'array':
      return isArray(value) && value.every((item) => isValidAvroDefault(resolved.items, item));
    case 'map':
      return isObject(value) && [...value.values()].every((item) => isValidAvroDefault(resolved.items, item));
    case 'union':
      return resolved.branches.some((branch) => isValidAvroDefault(branch, value));
    case 'record':
      return (
        isObject(value) &&
        resolved.fields.every((field) =>
          isValidAvroDefault(field.type, value.has(field.name) ? value.get(field.name) : field.default),
        )
      );
  }
}

function isInteger(value: Json | undefined, bits: number): boolean {
  if (!(value instanceof JsonNumber) || !/^-?\d+$/.test(value.text)) return false;
  const integer = BigInt(value.text);
  return BigInt.asIntN(bits, integer) === integer;
}
