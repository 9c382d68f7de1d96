// A schema as registries answer it. Older ones and other makers leave much out: Avro has no type then, and nobody says when
// something was registered. Pure.

import type { SchemaKind, SchemaReferenceView } from '../../contract/endpoints/schemas.ts';
import { isObject, type Json } from './registry-client.ts';

export type RemoteSchema = {
  /** Null where it was asked for by its id. */
  readonly subject: string | null;
  readonly version: number | null;
  readonly id: number | null;
  /** Since 8.0. */
  readonly guid: string | null;
  readonly kind: SchemaKind;
  readonly text: string;
  readonly references: readonly SchemaReferenceView[];
  readonly registeredMs: number | null;
};

/** Null: it is none. */
export function remoteSchema(value: Json): RemoteSchema | null {
  if (!isObject(value) || typeof value['schema'] !== 'string') return null;
  const { subject, version, id, guid, schema: text, schemaType, references, ts } = value;
  const kind = schemaType === 'PROTOBUF' || schemaType === 'JSON' ? schemaType : 'AVRO';
  return {
    kind,
    text,
    subject: typeof subject === 'string' ? subject : null,
    version: numberOf(version),
    id: numberOf(id),
    guid: typeof guid === 'string' ? guid : null,
    references: listOf(references).flatMap((each) => {
      if (!isObject(each)) return [];
      const { name, subject: referred, version: number } = each;
      if (typeof name !== 'string' || typeof referred !== 'string' || typeof number !== 'number') return [];
      return [{ name, subject: referred, version: number }];
    }),
    registeredMs: numberOf(ts),
  };
}

export function listOf(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? (value as readonly Json[]) : [];
}

function numberOf(value: Json | undefined): number | null {
  return typeof value === 'number' ? value : null;
}
