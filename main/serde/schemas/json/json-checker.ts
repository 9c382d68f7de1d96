// Validates a value against a JSON Schema (drafts 4 to 2020-12) and reports what is wrong and where. The module does no
// I/O.

import { Validator, type OutputUnit, type Schema } from '@cfworker/json-schema';
import { errorMessage } from '../../../core/error-message.ts';
import { printJson, type Json } from '../../json/json-tree.ts';
import { InvalidSchema, withSchemaStackOverflowGuard } from '../invalid-schema.ts';
import { SchemaValueError, type ValuePath } from '../value-problem.ts';
import { unifyDialect } from './json-dialect.ts';
import { parseJsonSchemaDocument } from './json-document.ts';

/**
 * Compiles a JSON Schema into a function that returns a valid value as compact JSON, and throws SchemaValueError for an
 * invalid one. A schema that cannot be used, such as one with an unresolved `$ref`, causes InvalidSchema, either here or
 * when the function is called.
 */
export function createJsonSchemaValidator(text: string): (value: Json) => string {
  const { validator } = loadJsonSchema(text, { shortCircuit: false });
  return (value) => {
    const json = asInvalidSchema(() => printJson(value));
    const { valid, errors } = asInvalidSchema(() => validator.validate(JSON.parse(json)));
    if (valid) return json;
    const mostSpecific = mostSpecificError(errors);
    throw new SchemaValueError(pathOf(mostSpecific?.instanceLocation ?? '#'), describeError(mostSpecific, validator));
  };
}

/** A base for a schema without an identifier. Only with a base does an error name the rule's absolute location. */
const retrievalURI = 'https://schema.invalid/schema';

/** Parses a JSON Schema and indexes its references. Throws InvalidSchema if either fails. */
export function loadJsonSchema(
  text: string,
  { shortCircuit }: { readonly shortCircuit: boolean },
): { root: Schema; validator: Validator } {
  const root = JSON.parse(printJson(parseJsonSchemaDocument(text))) as Schema;
  const validator = asInvalidSchema(
    () => new Validator(root, { defaultDraft: unifyDialect(root), retrievalURI, shortCircuit }),
  );
  return { root, validator };
}

/**
 * Converts errors of the validator library to InvalidSchema. The library throws on a malformed or unresolved reference,
 * and on an invalid pattern.
 */
function asInvalidSchema<Result>(run: () => Result): Result {
  try {
    return withSchemaStackOverflowGuard(run);
  } catch (error) {
    const [cause = ''] = errorMessage(error).split(/\n|  Absolute URI/);
    throw new InvalidSchema(cause, { cause: error });
  }
}

/** Keywords whose errors usually just report that a nested schema failed. */
const summaryKeywords = new Set([
  ...['properties', 'patternProperties', 'items', 'prefixItems', 'allOf', '$ref', '$recursiveRef', 'dependentSchemas'],
  ...['additionalProperties', 'unevaluatedProperties', 'additionalItems', 'unevaluatedItems', 'if', 'then', 'else'],
]);

/**
 * Picks the validation error to show: the first one that is not just a summary of nested errors. If that error comes
 * from `anyOf` or `oneOf`, an error in a nested value is preferred.
 */
function mostSpecificError(errors: readonly OutputUnit[]): OutputUnit | undefined {
  const first = errors.find(({ keyword }) => !summaryKeywords.has(keyword));
  if (first?.keyword !== 'anyOf' && first?.keyword !== 'oneOf') return first ?? errors[0];
  const inside = errors.filter(({ instanceLocation }) => instanceLocation.startsWith(`${first.instanceLocation}/`));
  return inside.length === 0 ? first : mostSpecificError(inside);
}

function pathOf(location: string): ValuePath {
  return location
    .split('/')
    .slice(1)
    .map((part) => decodeURIComponent(part).replaceAll('~1', '/').replaceAll('~0', '~'))
    .map((part) => (/^\d+$/.test(part) ? Number(part) : part));
}

/** Rewrites the validator's messages in plainer terms. */
const messageRewrites: readonly (readonly [libraryMessage: RegExp, ours: string])[] = [
  [/^Instance type "(.*?)" is invalid. Expected "(.*)"\.$/, '"$2" is needed, not "$1"'],
  [/^Instance does not have required property (".*")\.$/, '$1 is missing'],
  [/^Instance does not match any subschemas\.$/, 'it fits none of the alternatives'],
  [/^Instance does not match exactly one subschema \(0 matches\)\.$/, 'it fits none of the alternatives'],
  [/^Instance does not match exactly one subschema \((\d+) .*$/, 'it fits $1 alternatives, and only one is allowed'],
  [/^False boolean schema\.$/, 'the schema does not allow this'],
];

/** Names the values that a failed `enum` or `const` allows, which the library's message omits. */
function describeAllowedValues({ keyword, absoluteKeywordLocation }: OutputUnit, validator: Validator): string | null {
  if ((keyword !== 'enum' && keyword !== 'const') || absoluteKeywordLocation === undefined) return null;
  const schema = validator.resolve(absoluteKeywordLocation.slice(0, -`/${keyword}`.length));
  if (typeof schema !== 'object') return null;
  if (keyword === 'const') return `only ${JSON.stringify(schema.const)} is allowed`;
  return `one of ${JSON.stringify(schema.enum).slice(1, -1)} is needed`;
}

function describeError(error: OutputUnit | undefined, validator: Validator): string {
  const allowedValues = error && describeAllowedValues(error, validator);
  if (allowedValues) return allowedValues;
  const libraryMessage = error?.error ?? 'the value does not fit the schema';
  const [pattern, replacement] = messageRewrites.find(([each]) => each.test(libraryMessage)) ?? [/\.$/, ''];
  return libraryMessage.replace(pattern, replacement);
}
