// Validates a value against a JSON Schema (drafts 4 to 2020-12) and reports what is wrong and where. The module does no
// I/O.

import { Validator, type OutputUnit, type Schema, type SchemaDraft } from '@cfworker/json-schema';
import { errorMessage } from '../../../core/error-message.ts';
import { printJson, type Json } from '../../json/json-tree.ts';
import { InvalidSchema, withSchemaStackOverflowGuard } from '../invalid-schema.ts';
import { SchemaValueError, type ValuePath } from '../value-problem.ts';
import { parseJsonSchemaDocument } from './json-document.ts';

/**
 * Compiles a JSON Schema into a function that returns a valid value as compact JSON, and throws SchemaValueError for an
 * invalid one. A schema that cannot be used, such as one with an unresolved `$ref`, causes InvalidSchema, either here or
 * when the function is called.
 */
export function createJsonSchemaValidator(text: string): (value: Json) => string {
  const schema = JSON.parse(printJson(parseJsonSchemaDocument(text))) as Schema | boolean;
  const validator = asInvalidSchema(() => new Validator(schema, detectSchemaDraft(schema), false));
  return (value) => {
    const json = asInvalidSchema(() => printJson(value));
    const { valid, errors } = asInvalidSchema(() => validator.validate(JSON.parse(json)));
    if (valid) return json;
    const mostSpecific = mostSpecificError(errors);
    throw new SchemaValueError(pathOf(mostSpecific?.instanceLocation ?? '#'), describeError(mostSpecific));
  };
}

export function detectSchemaDraft(schema: Schema | boolean): SchemaDraft {
  const name = typeof schema === 'object' ? String(schema.$schema ?? '') : '';
  if (name.includes('draft-04')) return '4';
  if (name.includes('2019-09')) return '2019-09';
  return name.includes('2020-12') ? '2020-12' : '7';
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
  [/^Instance does not match any of \[(.*)\]\.$/, 'one of $1 is needed'],
  [/^Instance does not match any subschemas\.$/, 'it fits none of the alternatives'],
  [/^Instance does not match exactly one subschema \(0 matches\)\.$/, 'it fits none of the alternatives'],
  [/^Instance does not match exactly one subschema \((\d+) .*$/, 'it fits $1 alternatives, and only one is allowed'],
  [/^Instance does not match (.*)\.$/, 'only $1 is allowed'],
  [/^False boolean schema\.$/, 'the schema does not allow this'],
];

function describeError(error: OutputUnit | undefined): string {
  const libraryMessage = error?.error ?? 'the value does not fit the schema';
  const [pattern, replacement] = messageRewrites.find(([each]) => each.test(libraryMessage)) ?? [/\.$/, ''];
  return libraryMessage.replace(pattern, replacement);
}
