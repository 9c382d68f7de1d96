// A JSON Schema as data for comparisons: one kind of value a node. What several keywords say at once is a combination. Pure.

export type SchemaNode =
  | { readonly kind: 'any' }
  | { readonly kind: 'never' }
  | { readonly kind: 'boolean' | 'null' }
  | StringNode
  | NumberNode
  | ObjectNode
  | ArrayNode
  | { readonly kind: 'enum'; readonly values: readonly string[] }
  | { readonly kind: 'const'; readonly value: string }
  | { readonly kind: 'not'; readonly schema: Subschema }
  | CombinedNode;

/** A schema below another one, made when it is asked for: it may hold itself. */
export type Subschema = {
  readonly node: () => SchemaNode;
  /** What stands there: equal texts are equal schemas. */
  readonly text: string;
  readonly hasDefault: boolean;
  /** Kafka Connect writes bytes and decimals as other types than it did once. */
  readonly isConnectBytes: boolean;
};

/** By keyword. */
export type Limits = ReadonlyMap<string, number>;

export type StringNode = { readonly kind: 'string'; readonly limits: Limits; readonly pattern: string | null };
export type NumberNode = {
  readonly kind: 'number';
  readonly isInteger: boolean;
  readonly limits: Limits;
  readonly multipleOf: string | null;
};
/** What may be there beside what is named: anything, nothing, or what fits a schema. */
export type Rest = 'anything' | 'nothing' | Subschema;

export type ObjectNode = {
  readonly kind: 'object';
  readonly properties: ReadonlyMap<string, Subschema>;
  readonly patterns: readonly (readonly [pattern: string, schema: Subschema])[];
  readonly required: ReadonlySet<string>;
  readonly rest: Rest;
  /** By property: others that must be there with it, or a schema for the whole. */
  readonly dependencies: ReadonlyMap<string, readonly string[] | Subschema>;
  readonly limits: Limits;
};
export type ArrayNode = {
  readonly kind: 'array';
  readonly items: Subschema | null;
  readonly tuple: readonly Subschema[];
  readonly rest: Rest;
  readonly isUnique: boolean;
  readonly limits: Limits;
};
export type Criterion = 'allOf' | 'anyOf' | 'oneOf';
export type CombinedNode = {
  readonly kind: 'combined';
  readonly criterion: Criterion;
  readonly parts: readonly Subschema[];
};

export const limitKeywords = {
  string: ['maxLength', 'minLength'],
  number: ['maximum', 'minimum', 'exclusiveMaximum', 'exclusiveMinimum'],
  object: ['maxProperties', 'minProperties'],
  array: ['maxItems', 'minItems', 'maxContains', 'minContains'],
} as const;
