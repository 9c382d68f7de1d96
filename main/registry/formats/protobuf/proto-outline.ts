// Flattens a .proto file into a list of types and fields. The module does no I/O.

import type { FlattenedSchemaEntry } from '../outline.ts';
import type { FieldDeclaration, ProtoFile, ProtoType } from '../../../serde/schemas/protobuf/proto-file.ts';
import { isMapEntry } from '../../../serde/schemas/protobuf/proto-names.ts';

export function buildProtoOutline({ types }: ProtoFile): readonly FlattenedSchemaEntry[] {
  return types.flatMap((type) => typeParts(type, ''));
}

function typeParts(type: ProtoType, prefix: string): readonly FlattenedSchemaEntry[] {
  const path = `${prefix}${type.name}`;
  if (isMapEntry(type)) return [];
  if (type.kind === 'enum') {
    const values = type.values.map((value) => `${value.name} = ${value.number}`).join(', ');
    return [{ key: path, name: path, text: `enum (${values})`, unit: null }];
  }
  const partOf = (field: FieldDeclaration, oneof: string | null): FlattenedSchemaEntry => {
    const text = `${field.label === null ? '' : `${field.label} `}${field.type} = ${field.number}`;
    const inside = oneof === null ? '' : `, in the oneof ${oneof}`;
    return { key: `${path} ${field.number}`, name: `${path}.${field.name}`, text: `${text}${inside}`, unit: null };
  };
  return [
    { key: path, name: path, text: 'message', unit: null },
    ...type.fields.map((field) => partOf(field, null)),
    ...type.oneofs.flatMap(({ name, fields }) => fields.map((field) => partOf(field, name))),
    ...type.types.flatMap((nested) => typeParts(nested, `${path}.`)),
  ];
}
