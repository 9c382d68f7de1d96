// Labels and descriptions for schema types and compatibility levels, and a parser for schema references.

import type { CompatibilityLevel, SchemaKind, SubjectView } from '../../main/contract/endpoints/schemas.ts';
import { unknownValueText } from './format.ts';

export const schemaKindLabels: Readonly<Record<SchemaKind, string>> = {
  AVRO: 'Avro',
  PROTOBUF: 'Protobuf',
  JSON: 'JSON Schema',
};

export const compatibilityDescriptions: Readonly<Record<CompatibilityLevel, string>> = {
  BACKWARD: 'A new schema reads data of the latest one. Upgrade consumers first.',
  BACKWARD_TRANSITIVE: 'A new schema reads data of all earlier ones. Upgrade consumers first.',
  FORWARD: 'The latest schema reads data of a new one. Upgrade producers first.',
  FORWARD_TRANSITIVE: 'All earlier schemas read data of a new one. Upgrade producers first.',
  FULL: 'A new schema and the latest one read each other’s data. Upgrade in any order.',
  FULL_TRANSITIVE: 'A new schema and all earlier ones read each other’s data. Upgrade in any order.',
  NONE: 'Nothing is checked.',
};

export function describeCompatibility(level: string): string {
  return compatibilityDescriptions[level as CompatibilityLevel] ?? '';
}

type Levels = Pick<SubjectView, 'level' | 'builtInLevel'>;

/**
 * Describes a subject's effective compatibility level. `globalLevel` is the registry's default level, or null if it is
 * unknown.
 */
export function compatibilityLevelText({ level, builtInLevel }: Levels, globalLevel: string | null): string {
  if (level === undefined) return unknownValueText;
  if (builtInLevel !== undefined) return `${builtInLevel} (built-in default)`;
  return level ?? `${globalLevel ?? ''} (default)`.trimStart();
}

/**
 * Returns the notice to show after a subject's own compatibility level is removed. `now` holds the levels that the
 * registry reports after the removal.
 */
export function describeCompatibilityLevelRemoval(subject: string, now: Levels | null): string {
  if (now?.level === null && now.builtInLevel === undefined) return `${subject} now uses the default.`;
  const inForce = now?.level ?? now?.builtInLevel;
  const explanation =
    inForce === undefined ? '' : ` Because it has other settings, ${inForce} applies regardless of the default.`;
  return `${subject} no longer has its own compatibility level.${explanation}`;
}

/** Parses schema references, one `NAME = SUBJECT VERSION` per line, for example `customer.proto = customer.proto 1`. */
export function parseSchemaReferences(
  text: string,
):
  | { readonly references: readonly { name: string; subject: string; version: number }[] }
  | { readonly problem: string } {
  const references = [];
  for (const line of text.split('\n').map((each) => each.trim())) {
    if (line === '') continue;
    const [, name, subject, version] = /^(\S+)\s*=\s*(\S+)\s+(\d+)$/.exec(line) ?? [];
    if (name === undefined || subject === undefined) return { problem: `“${line}” is not NAME = SUBJECT VERSION.` };
    references.push({ name, subject, version: Number(version) });
  }
  return { references };
}
