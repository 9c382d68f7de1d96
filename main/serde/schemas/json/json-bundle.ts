// Rewrites a JSON Schema and the schemas it refers to as one document in which every `$ref` is a pointer into `$defs`.
// The validator, the form and the generator therefore need not resolve base URIs, and cannot resolve them differently.
// Pure.

import { isArray, isObject, type Json, type JsonObject } from '../../json/json-tree.ts';
import { InvalidSchema } from '../invalid-schema.ts';
import { JsonSchemaRefResolver, locateSubschema, type JsonLocation, type JsonReference } from './json-documents.ts';

/** Keywords whose value is a schema or a list of schemas. */
const schemaKeywords: ReadonlySet<string> = new Set([
  ...['allOf', 'anyOf', 'oneOf', 'not', 'if', 'then', 'else'],
  ...['items', 'prefixItems', 'additionalItems', 'unevaluatedItems', 'contains'],
  ...['additionalProperties', 'unevaluatedProperties', 'propertyNames'],
]);
/** Keywords whose value has a schema for each name. */
const mapKeywords: ReadonlySet<string> = new Set([
  'properties',
  'patternProperties',
  'dependencies',
  'dependentSchemas',
]);
/** Keywords that only identify a schema as the target of references. */
const addressKeywords: ReadonlySet<string> = new Set([
  ...['$id', 'id', '$anchor', '$dynamicAnchor', '$recursiveAnchor', '$defs', 'definitions'],
]);
/** Dynamic references are resolved like `$ref`: an extending schema does not redirect them. */
const referenceKeywords: ReadonlySet<string> = new Set(['$ref', '$recursiveRef', '$dynamicRef']);

/**
 * Bundles a schema and its references into one document. An unresolvable `$ref` is left in place, so that validation
 * fails only for the values that reach it.
 */
export function bundleJsonSchema(document: Json, references: readonly JsonReference[]): Json {
  return new Bundler(new JsonSchemaRefResolver(document, references)).bundle();
}

class Bundler {
  readonly #documents: JsonSchemaRefResolver;
  /** The schemas that are referred to, with their names in `$defs`. */
  readonly #targets = new Map<Json, { readonly name: string; readonly location: JsonLocation }>();

  constructor(documents: JsonSchemaRefResolver) {
    this.#documents = documents;
  }

  bundle(): Json {
    const { root } = this.#documents;
    const main = this.#copy(root.json, root, root);
    const definitions = new Map<string, Json>();
    // Copying a target can add further targets, which the iterator then visits.
    for (const { name, location } of this.#targets.values())
      definitions.set(name, this.#copy(location.json, location, location));
    return isObject(main) && definitions.size > 0 ? new Map([...main, ['$defs', definitions]]) : main;
  }

  /**
   * Copies a schema, rewriting its references to point into `$defs`. `outer` is the location of the enclosing schema,
   * and `start` is the location at which copying began.
   */
  #copy(json: Json, outer: JsonLocation, start: JsonLocation): Json {
    if (isArray(json)) return json.map((each) => this.#copy(each, outer, start));
    if (!isObject(json)) return json;
    const location = locateSubschema(outer, json);
    const copyAll = (map: JsonObject): Json =>
      new Map([...map].map(([name, each]) => [name, this.#copy(each, location, start)]));
    const copy = new Map<string, Json>();
    for (const [keyword, value] of json) {
      if (referenceKeywords.has(keyword) && typeof value === 'string') {
        // Fall back to resolving against `start`, because many schemas give each subschema an `$id` but still mean the
        // whole file by "#".
        copy.set('$ref', this.#pointer(value, location) ?? this.#pointer(value, start) ?? value);
      } else if (schemaKeywords.has(keyword)) copy.set(keyword, this.#copy(value, location, start));
      else if (mapKeywords.has(keyword) && isObject(value)) copy.set(keyword, copyAll(value));
      else if (!addressKeywords.has(keyword) && !isCustomObject(keyword, value)) copy.set(keyword, value);
    }
    return copy;
  }

  /**
   * Returns the pointer to a reference's target in the bundled document, or null if the reference cannot be resolved.
   */
  #pointer(reference: string, from: JsonLocation): string | null {
    let location: JsonLocation;
    try {
      location = this.#documents.find(reference, from);
    } catch (error) {
      if (error instanceof InvalidSchema) return null;
      throw error;
    }
    if (location.json === this.#documents.root.json) return '#';
    const target = this.#targets.get(location.json) ?? { name: `schema${this.#targets.size + 1}`, location };
    this.#targets.set(location.json, target);
    return `#/$defs/${target.name}`;
  }
}

/**
 * Whether a keyword holds a custom object, such as OpenAPI's `components`. The validator would index such an object as
 * a schema and fail on the ids inside.
 */
function isCustomObject(keyword: string, value: Json): boolean {
  return isObject(value) && !['const', 'default', 'dependentRequired'].includes(keyword);
}
