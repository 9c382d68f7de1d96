// What the registry needs of a schema, whatever its format. Pure.

import type { OutlinePart } from './outline.ts';

export { InvalidSchema } from '../../serde/schemas/invalid-schema.ts';

export const schemaTypes = ['JSON', 'PROTOBUF', 'AVRO'] as const;
export type SchemaType = (typeof schemaTypes)[number];

/** A schema that another one uses: by the name that stands in its text. */
export type SchemaReference = { readonly name: string; readonly subject: string; readonly version: number };

/** A reference with the text it leads to, the ones that it needs itself first. */
export type ResolvedReference = { readonly name: string; readonly schema: string };

/** Why data of one schema can't be read with another. */
export type Incompatibility = {
  /** As Confluent's registry names it. */
  readonly type: string;
  /** Where in the schema. */
  readonly path: string | null;
  readonly message: string;
};

export type ParseOptions = {
  readonly references: readonly ResolvedReference[];
  /** A schema that is registered now must keep all rules; older ones were perhaps registered under looser ones. */
  readonly isNew: boolean;
};

export type ParsedSchema = {
  readonly type: SchemaType;
  /** The text that is kept, and by which schemas are the same or not. */
  readonly canonical: string;
  /** The same for every way of writing the schema. */
  normalized(): string;
  /** For the `format` of a request; the canonical text for a format that it does not know. */
  formatted(format: string): string;
  /** The same for schemas that Confluent's registry takes for one, though their canonical texts differ. */
  meaning(): string;
  /** A text that holds everything it refers to, for readers of messages. */
  standalone(): string;
  /** Its fields, one after another. */
  outline(): readonly OutlinePart[];
  /** Why this schema can't read what `writer` wrote. Both have the same type. */
  incompatibilities(writer: ParsedSchema, isLenient: boolean): readonly Incompatibility[];
};
