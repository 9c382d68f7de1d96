// Flattens an Avro schema into a list of fields, for describing changes. The module does no I/O.

import { JsonNumber, printJson } from '../../../serde/json/json-tree.ts';
import { mergeFlattenedSchemaEntries, TypeExpansionLimiter, type FlattenedSchemaEntry } from '../outline.ts';
import {
  fullName,
  resolveType,
  type AvroType,
  type AvroField,
  type NamedAvroType,
  type AvroProperties,
} from '../../../serde/schemas/avro/avro-types.ts';

export function buildAvroOutline(root: AvroType): readonly FlattenedSchemaEntry[] {
  const own = resolveType(root);
  const parts = mergeFlattenedSchemaEntries(fieldsOf(own, '', new TypeExpansionLimiter()));
  return own.kind === 'record' ? parts : [part('the schema', own, null), ...parts];
}

function fieldsOf(
  type: AvroType,
  path: string,
  walk: TypeExpansionLimiter<NamedAvroType>,
): readonly FlattenedSchemaEntry[] {
  const own = resolveType(type);
  const below = (name: string): string => (path === '' ? name : `${path}.${name}`);
  switch (own.kind) {
    case 'array':
    case 'map':
      return fieldsOf(own.items, path, walk);
    case 'union':
      return own.branches.flatMap((branch) => fieldsOf(branch, path, walk));
    case 'record':
      return walk.expand(own, () =>
        own.fields.flatMap((field) => [
          part(below(field.name), field.type, field),
          ...fieldsOf(field.type, below(field.name), walk),
        ]),
      );
    default:
      return [];
  }
}

function part(name: string, type: AvroType, field: AvroField | null): FlattenedSchemaEntry {
  const fallback = field?.default === undefined ? '' : `, default ${printJson(field.default)}`;
  return { key: name, name, text: `${typeText(type)}${fallback}`, unit: unitOf(type) };
}

function typeText(type: AvroType): string {
  const own = resolveType(type);
  switch (own.kind) {
    case 'union':
      return own.branches.map(typeText).join(' or ');
    case 'array':
      return `list of ${typeText(own.items)}`;
    case 'map':
      return `map of ${typeText(own.items)}`;
    case 'record':
      return `record ${fullName(own.name)}`;
    case 'enum':
      return `enum ${fullName(own.name)} (${own.symbols.join(', ')})`;
    case 'fixed':
      return logicalText(own.properties) ?? `${own.size} bytes`;
    default:
      return logicalText(own.properties) ?? own.kind;
  }
}

function logicalText(properties: AvroProperties): string | null {
  const type = properties.get('logicalType');
  if (typeof type !== 'string') return null;
  return type === 'decimal' ? `decimal(${numberOf(properties, 'precision')}, ${numberOf(properties, 'scale')})` : type;
}

function unitOf(type: AvroType): string | null {
  const own = resolveType(type);
  if (own.kind === 'union') return own.branches.map(unitOf).find((unit) => unit !== null) ?? null;
  if (!('properties' in own)) return null;
  const logical = own.properties.get('logicalType');
  if (logical === 'decimal') return `scale ${numberOf(own.properties, 'scale')}`;
  return typeof logical === 'string' ? (/(?:millis|micros|nanos)$/.exec(logical)?.[0] ?? null) : null;
}

function numberOf(properties: AvroProperties, name: string): string {
  const value = properties.get(name);
  return value instanceof JsonNumber ? value.text : '0';
}
