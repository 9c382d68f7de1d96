// Resolves `$ref` in a bundled JSON Schema, and merges subschemas, such as the parts of an `allOf`. The module does no
// I/O.

import { isArray, isObject, type Json, type JsonObject } from '../../json/json-tree.ts';

/**
 * Resolves a `$ref` in a bundled schema. Returns `true`, the schema that allows everything, if the target does not
 * exist.
 */
export function resolveReference(root: Json, reference: string): Json {
  if (reference === '#') return root;
  const definitions = isObject(root) ? root.get('$defs') : undefined;
  return (isObject(definitions) ? definitions.get(reference.replace('#/$defs/', '')) : undefined) ?? true;
}

/**
 * Merges two JSON Schemas. Their `properties` and `required` are combined. For any other keyword, the second schema
 * wins.
 */
export function mergeSchemas(first: JsonObject, second: JsonObject): JsonObject {
  const merged = new Map([...first, ...second]);
  const [a, b] = [first.get('properties'), second.get('properties')];
  if (isObject(a) && isObject(b)) merged.set('properties', mergedProperties(a, b));
  const [needed, secondRequired] = [first.get('required'), second.get('required')];
  if (isArray(needed) && isArray(secondRequired)) merged.set('required', [...needed, ...secondRequired]);
  return merged;
}

/** Merges two `properties` objects. A property that appears in both must satisfy both of its schemas. */
function mergedProperties(first: JsonObject, second: JsonObject): JsonObject {
  const all = new Map(first);
  for (const [name, schema] of second) {
    const other = first.get(name);
    all.set(name, other === undefined || other === schema ? schema : new Map([['allOf', [other, schema]]]));
  }
  return all;
}
