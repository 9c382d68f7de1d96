// The parsed form of an Avro schema, modeled on Avro's Java library. The module does no I/O.

import type { Json } from '../../json/json-tree.ts';

export const primitiveNames = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const;
export type PrimitiveName = (typeof primitiveNames)[number];

/** Attributes outside Avro's core schema syntax, including `logicalType`. */
export type AvroProperties = ReadonlyMap<string, Json>;

export type AvroType = AvroPrimitiveType | AvroCollectionType | AvroUnionType | NamedAvroType | AvroTypeReference;

export type AvroPrimitiveType = { readonly kind: PrimitiveName; readonly properties: AvroProperties };
export type AvroCollectionType = {
  readonly kind: 'array' | 'map';
  readonly items: AvroType;
  readonly properties: AvroProperties;
};
export type AvroUnionType = { readonly kind: 'union'; readonly branches: readonly AvroType[] };
export type NamedAvroType = AvroRecordType | AvroEnumType | AvroFixedType;
/** A reference to a named type that is defined elsewhere, possibly an enclosing type. */
export type AvroTypeReference = { readonly kind: 'reference'; target: NamedAvroType | null };

type NamedParts = {
  readonly name: AvroName;
  readonly doc: string | null;
  readonly aliases: readonly AvroName[];
  readonly properties: AvroProperties;
};
export type AvroRecordType = NamedParts & {
  readonly kind: 'record';
  readonly isError: boolean;
  readonly fields: readonly AvroField[];
};
export type AvroEnumType = NamedParts & {
  readonly kind: 'enum';
  readonly symbols: readonly string[];
  readonly default: string | null;
};
export type AvroFixedType = NamedParts & { readonly kind: 'fixed'; readonly size: number };

export type AvroField = {
  readonly name: string;
  readonly type: AvroType;
  readonly doc: string | null;
  /** Undefined if the field has no default. */
  readonly default: Json | undefined;
  readonly order: string;
  readonly aliases: readonly string[];
  readonly properties: AvroProperties;
};

/** The name of an Avro type. `space` is the namespace, or '' if there is none. */
export type AvroName = { readonly name: string; readonly space: string };

export function parseAvroName(given: string, space: string): AvroName {
  const dot = given.lastIndexOf('.');
  return dot < 0 ? { name: given, space } : { name: given.slice(dot + 1), space: given.slice(0, dot) };
}

export function fullName({ name, space }: AvroName): string {
  return space === '' ? name : `${space}.${name}`;
}

/** Resolves a reference to its target. Other types are returned unchanged. */
export function resolveType(type: AvroType): Exclude<AvroType, AvroTypeReference> {
  if (type.kind !== 'reference') return type;
  if (type.target === null) throw new Error('a reference was not resolved');
  return type.target;
}

export function isPrimitiveName(name: string): name is PrimitiveName {
  return (primitiveNames as readonly string[]).includes(name);
}
