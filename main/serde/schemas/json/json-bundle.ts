// Bundles a JSON Schema and the schemas that it refers to into one document. Each resolved `$ref` becomes `#` or a
// pointer into `$defs`. Code that uses the bundle therefore does not have to resolve URIs. The module does no I/O.

import { isArray, isObject, type Json, type JsonObject } from '../../json/json-tree.ts';
import { InvalidSchema } from '../invalid-schema.ts';
import {
  JsonSchemaRefResolver,
  locateSubschema,
  type JsonSchemaLocation,
  type ReferencedJsonSchema,
} from './json-documents.ts';

/** Keywords whose value is a schema or a list of schemas. */
const schemaKeywords: ReadonlySet<string> = new Set([
  ...['allOf', 'anyOf', 'oneOf', 'not', 'if', 'then', 'else'],
  ...['items', 'prefixItems', 'additionalItems', 'unevaluatedItems', 'contains'],
  ...['additionalProperties', 'unevaluatedProperties', 'propertyNames'],
]);
/** Keywords whose value is an object that maps names to schemas. */
const mapKeywords: ReadonlySet<string> = new Set([
  'properties',
  'patternProperties',
  'dependencies',
  'dependentSchemas',
]);
/**
 * Keywords that identify a schema or hold its definitions. They are not copied, because the bundle has its own `$defs`.
 */
const identifierKeywords: ReadonlySet<string> = new Set([
  ...['$id', 'id', '$anchor', '$dynamicAnchor', '$recursiveAnchor', '$defs', 'definitions'],
]);
/**
 * Keywords that refer to another schema. `$recursiveRef` and `$dynamicRef` are treated as a plain `$ref`, without
 * dynamic scope.
 */
const referenceKeywords: ReadonlySet<string> = new Set(['$ref', '$recursiveRef', '$dynamicRef']);

/**
 * Bundles a schema and its references into one document. A `$ref` that cannot be resolved is left unchanged. It
 * normally causes an error only when a value is validated against it.
 */
export function bundleJsonSchema(document: Json, references: readonly ReferencedJsonSchema[]): Json {
  return new Bundler(new JsonSchemaRefResolver(document, references)).bundle();
}

class Bundler {
  readonly #documents: JsonSchemaRefResolver;
  /** The `$ref` targets found so far, each with the name that it will have in the bundle's `$defs`. */
  readonly #targets = new Map<Json, { readonly name: string; readonly location: JsonSchemaLocation }>();

  constructor(documents: JsonSchemaRefResolver) {
    this.#documents = documents;
  }

  bundle(): Json {
    const { root } = this.#documents;
    const main = this.#copy(root.json, root, root);
    const definitions = new Map<string, Json>();
    // Copying a referenced schema can add entries to `#targets`. This loop visits the new entries too.
    for (const { name, location } of this.#targets.values())
      definitions.set(name, this.#copy(location.json, location, location));
    return isObject(main) && definitions.size > 0 ? new Map([...main, ['$defs', definitions]]) : main;
  }

  /**
   * Copies the subschema `json` and rewrites its references to point into the bundle. `outer` is the location of its
   * parent. `start` is the location where the recursive copy began: the main schema or a `$ref` target.
   */
  #copy(json: Json, outer: JsonSchemaLocation, start: JsonSchemaLocation): Json {
    if (isArray(json)) return json.map((each) => this.#copy(each, outer, start));
    if (!isObject(json)) return json;
    const location = locateSubschema(outer, json);
    const copyAll = (map: JsonObject): Json =>
      new Map([...map].map(([name, each]) => [name, this.#copy(each, location, start)]));
    const copy = new Map<string, Json>();
    for (const [keyword, value] of json) {
      if (referenceKeywords.has(keyword) && typeof value === 'string') {
        // Resolve `$ref` against the nearest `$id` first. If that fails, resolve it against the document that contains
        // `start`. Some schemas give each subschema an `$id`, but still write pointers such as "#/definitions/a"
        // relative to the whole file.
        copy.set('$ref', this.#pointer(value, location) ?? this.#pointer(value, start) ?? value);
      } else if (schemaKeywords.has(keyword)) copy.set(keyword, this.#copy(value, location, start));
      else if (mapKeywords.has(keyword) && isObject(value)) copy.set(keyword, copyAll(value));
      else if (!identifierKeywords.has(keyword) && !isCustomObject(keyword, value)) copy.set(keyword, value);
    }
    return copy;
  }

  /**
   * Returns the pointer to a reference's target in the bundled document, or null if the reference cannot be resolved.
   */
  #pointer(reference: string, from: JsonSchemaLocation): string | null {
    let location: JsonSchemaLocation;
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
 * Whether a keyword holds a non-standard object, such as OpenAPI's `components`. Such objects are dropped when a schema
 * is bundled, because the validator library would treat them as schemas and fail on `id` or `$id` members inside them.
 */
function isCustomObject(keyword: string, value: Json): boolean {
  return isObject(value) && !['const', 'default', 'dependentRequired'].includes(keyword);
}
