// An Avro schema as data: what Java's library keeps of one, in its order. Pure.

import type { Json } from '../../json/json-tree.ts';

export const primitiveNames = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const;
export type PrimitiveName = (typeof primitiveNames)[number];

/** Attributes that Avro itself gives no meaning, `logicalType` among them. */
export type Properties = ReadonlyMap<string, Json>;

export type AvroType = Primitive | Collection | Union | Named | Reference;

export type Primitive = { readonly kind: PrimitiveName; readonly properties: Properties };
export type Collection = { readonly kind: 'array' | 'map'; readonly items: AvroType; readonly properties: Properties };
export type Union = { readonly kind: 'union'; readonly branches: readonly AvroType[] };
export type Named = RecordType | EnumType | FixedType;
/** A named type that is defined elsewhere in the schema, or around this place. */
export type Reference = { readonly kind: 'reference'; target: Named | null };

type NamedParts = {
  readonly name: AvroName;
  readonly doc: string | null;
  readonly aliases: readonly AvroName[];
  readonly properties: Properties;
};
export type RecordType = NamedParts & {
  readonly kind: 'record';
  readonly isError: boolean;
  readonly fields: readonly Field[];
};
export type EnumType = NamedParts & {
  readonly kind: 'enum';
  readonly symbols: readonly string[];
  readonly default: string | null;
};
export type FixedType = NamedParts & { readonly kind: 'fixed'; readonly size: number };

export type Field = {
  readonly name: string;
  readonly type: AvroType;
  readonly doc: string | null;
  /** undefined: none. */
  readonly default: Json | undefined;
  readonly order: string;
  readonly aliases: readonly string[];
  readonly properties: Properties;
};

/** `space` is '' for names outside any namespace. */
export type AvroName = { readonly name: string; readonly space: string };

export function avroName(given: string, space: string): AvroName {
  const dot = given.lastIndexOf('.');
  return dot < 0 ? { name: given, space } : { name: given.slice(dot + 1), space: given.slice(0, dot) };
}

export function fullName({ name, space }: AvroName): string {
  return space === '' ? name : `${space}.${name}`;
}

/** The type itself, also behind a reference. */
export function typeOf(type: AvroType): Exclude<AvroType, Reference> {
  if (type.kind !== 'reference') return type;
  if (type.target === null) throw new Error('a reference was not resolved');
  return type.target;
}

export function isPrimitiveName(name: string): name is PrimitiveName {
  return (primitiveNames as readonly string[]).includes(name);
}
