// Parses a JSON Schema from pasted text or a registry response. The first schema in the text is the main one, and it
// can refer to the following schemas by their `$id`. The module does no I/O.

import { isObject, JsonParseError, parseJson, type Json } from '../../json/json-tree.ts';
import { InvalidSchema } from '../invalid-schema.ts';
import { extractSchemas } from '../schema-text.ts';
import { bundleJsonSchema } from './json-bundle.ts';

/**
 * Parses text that holds one or more JSON Schemas, and bundles them into one document (see json-bundle.ts). The first
 * schema can refer to the others by `$id`. Throws InvalidSchema.
 */
export function parseJsonSchemaDocument(text: string): Json {
  const [main, ...others] = extractSchemas(text, 'JSON Schema');
  const references = others.map(({ text: schema }) => {
    const json = schemaOf(schema);
    const name = isObject(json) ? (json.get('$id') ?? json.get('id')) : null;
    if (typeof name !== 'string') throw new InvalidSchema('every schema after the first needs an "$id"');
    return { name, schema };
  });
  return bundleJsonSchema(schemaOf(main?.text ?? ''), references);
}

function schemaOf(text: string): Json {
  try {
    const schema = parseJson(text);
    if (isObject(schema) || typeof schema === 'boolean') return schema;
  } catch (error) {
    if (!(error instanceof JsonParseError)) throw error;
    throw new InvalidSchema(`this is not JSON: ${error.message}`, { cause: error });
  }
  throw new InvalidSchema('a JSON Schema is an object in braces, true or false');
}
