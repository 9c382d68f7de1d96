// Defines the size limit for schema and template files, and detects whether a schema is Avro, Protobuf or JSON Schema.
// The module does no I/O.

import { findJsonValueEnd } from '../json/json-extent.ts';
import { isArray, isObject, JsonParseError, parseJson, type Json } from '../json/json-tree.ts';

/**
 * The maximum size of a schema or template file. It is limited because parsing needs many times the file's size in
 * memory.
 */
export const schemaFileBytesMax = 8 * 1024 * 1024;
export const schemaFileLimitMessage = `a schema or template can have at most ${schemaFileBytesMax / 1024 / 1024} MB`;

type Language = 'avro' | 'protobuf' | 'json';

/**
 * Infers whether a file holds an Avro, Protobuf or JSON schema, from its name and content. The file may also be a saved
 * schema registry response, which names the format in `schemaType`.
 */
export function detectSchemaLanguage(fileName: string, text: string): Language {
  if (/\.proto$/i.test(fileName)) return 'protobuf';
  if (/\.(?:avsc|avdl|avpr)$/i.test(fileName)) return 'avro';
  const first = firstDocument(text);
  if (first !== undefined) return languageOf(first);
  if (/^[ \t]*(?:(?:syntax|edition)\s*=|message\s+\w+\s*\{)/m.test(text)) return 'protobuf';
  return /"\$schema"\s*:/.test(text) ? 'json' : 'avro';
}

function firstDocument(text: string): Json | undefined {
  const start = text.search(/\S/);
  const extent = start < 0 ? null : findJsonValueEnd(text, start, true);
  try {
    return parseJson(typeof extent === 'object' && extent !== null ? text.slice(start, extent.end) : text);
  } catch (error) {
    if (error instanceof JsonParseError) return undefined;
    throw error;
  }
}

const jsonKeywords = [
  '$schema',
  '$id',
  '$ref',
  '$defs',
  'definitions',
  'properties',
  'allOf',
  'anyOf',
  'oneOf',
  'enum',
];
const jsonTypes: readonly Json[] = ['object', 'integer', 'number'];

/**
 * Infers the schema language of a JSON document, which is either a schema or a registry response with a `schemaType`.
 * Checks only top-level keywords and the `items` of an array type, because nested objects can use any keyword as a
 * property name.
 */
function languageOf(schema: Json): Language {
  if (!isObject(schema)) return typeof schema === 'boolean' ? 'json' : 'avro';
  const [type = null, registryType] = [schema.get('type'), schema.get('schemaType')];
  if (registryType === 'PROTOBUF') return 'protobuf';
  if (registryType === 'JSON') return 'json';
  if (type === 'record' || type === 'enum' || type === 'fixed' || type === 'map') return 'avro';
  if (jsonKeywords.some((keyword) => schema.has(keyword))) return 'json';
  if (type === 'array') return languageOf(schema.get('items') ?? true);
  return (isArray(type) ? type : [type]).some((each) => jsonTypes.includes(each)) ? 'json' : 'avro';
}
