// Converts a JSON Schema document to a single dialect. The validator library rejects a document that declares draft 6,
// spells a draft's URI differently or mixes declarations, although a schema registry accepts all of these.

import type { Schema, SchemaDraft, SchemaObject } from '@cfworker/json-schema';

/** The values of these keywords are data, in which `$schema` and `id` are ordinary members. */
const dataKeywords = new Set(['const', 'enum', 'default', 'examples']);
/** The members of these keywords have names that the schema's author chose. */
const mapKeywords = new Set([
  'properties',
  'patternProperties',
  'definitions',
  '$defs',
  'dependencies',
  'dependentSchemas',
]);

const isObject = (value: unknown): value is SchemaObject => typeof value === 'object' && value !== null;

function detectDraft(schema: Schema): SchemaDraft {
  const name = isObject(schema) ? String(schema.$schema ?? '') : '';
  if (name.includes('draft-04')) return '4';
  if (name.includes('2019-09')) return '2019-09';
  return name.includes('2020-12') ? '2020-12' : '7';
}

/**
 * Returns the draft that applies to the whole document. Changes `root` in place: it removes every `$schema`, and gives
 * each identifier the keyword of that draft.
 */
export function unifyDialect(root: Schema): SchemaDraft {
  const draft = detectDraft(root);
  const [idKeyword, otherIdKeyword] = draft === '4' ? ['id', '$id'] : ['$id', 'id'];
  const visit = (schema: unknown): void => {
    if (!isObject(schema)) return;
    delete schema.$schema;
    if (typeof schema[otherIdKeyword] === 'string') schema[idKeyword] ??= schema[otherIdKeyword];
    for (const [keyword, value] of Object.entries<unknown>(schema)) {
      if (dataKeywords.has(keyword)) continue;
      const children = mapKeywords.has(keyword) && isObject(value) ? Object.values<unknown>(value) : [value];
      children.forEach(visit);
    }
  };
  visit(root);
  return draft;
}
